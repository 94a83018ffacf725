//! A write that commits while one server is down and another is slow.

use super::{
    C1, Choices, Cue, Intervention, Judgement, NowOf, Question, Raft, S1, S4, S5, Scenario, ScenarioOf,
    all_started, applied_everywhere, ids, is_quiet, is_request, leader_or_first, list, nothing, options,
    requests, response_count, server, settled,
};
use demos_engine::sim::{LinkFault, NodeId};

/// The number of writes that are already in the logs when the scenario opens.
const EARLIER_WRITES: usize = 2;

/// Returns the servers that have stored the client's write.
fn holders(now: &NowOf<'_, Raft>) -> Vec<NodeId> {
    let writes = |id| server(now, id).log().entries().iter().filter(|entry| is_request(entry)).count();
    ids(now).filter(|&id| writes(id) > EARLIER_WRITES).collect()
}

/// Returns the servers that know that the client's write is committed.
fn informed(now: &NowOf<'_, Raft>) -> Vec<NodeId> {
    let knows = |id: &NodeId| server(now, *id).commit_index == server(now, *id).log().last_index();
    holders(now).into_iter().filter(knows).collect()
}

fn is_committed(now: &NowOf<'_, Raft>) -> bool {
    now.ghost.committed().iter().filter(|committed| is_request(&committed.entry)).count() > EARLIER_WRITES
}

/// Returns whether the cluster has a leader and is idle. A slow network always has messages in flight, so the cluster
/// also counts as idle one second after the last scripted step.
fn is_calm(now: &NowOf<'_, Raft>) -> bool {
    settled(now) && (is_quiet(now) || now.since_cue() > 1_000)
}

fn is_ready(now: &NowOf<'_, Raft>) -> bool {
    now.cues_given() >= 3 && is_calm(now)
}

/// Returns whether every running voter has committed the leader's whole log.
fn is_replicated(now: &NowOf<'_, Raft>) -> bool {
    applied_everywhere(now, server(now, leader_or_first(now)).log().last_index().0)
}

pub(super) const MAJORITY: ScenarioOf<Raft> = Scenario {
    id: "majority",
    title: "A write with one server down and one slow",
    questions: &[Question {
        id: "enough-copies",
        text: "S5 is down, and the link to S4 is about to become slow. C1 sends a write. When does \
               the leader acknowledge it?",
        choices: Choices::Answers(&[
            "When the leader has stored it",
            "When three servers have stored it",
            "When every running server has stored it",
        ]),
        judge: |_, _, _| {
            Judgement::answer(
                1,
                "The leader responded as soon as it knew that 3 of 5 servers had stored the write. Followers learned of the commit from the commit index in a later AppendEntries.",
            )
        },
    }],
    answer: "As soon as a majority has stored the entry, the leader commits it, applies it, and responds. A slow \
             or crashed minority doesn’t delay the client.",
    now_try: "When Ann has her OK, select S2, choose Crash, and write again. Which server does the leader wait for now?",
    options: &[options::NODES.is(5), options::CLIENTS.is(1), options::TIMEOUT.is(3_000)],
    requires: &[options::NODES.is(5), options::START.named("empty")],
    opening: is_ready,
    cues: &[
        Cue { when: all_started, act: |_| vec![Intervention::fire_timer(S5, None)], say: |_| String::new() },
        Cue {
            when: settled,
            act: |now| vec![Intervention::Request(leader_or_first(now), requests::WRITE); EARLIER_WRITES],
            say: |_| String::new(),
        },
        Cue {
            when: |now| now.ghost.committed().len() >= EARLIER_WRITES && is_replicated(now) && is_calm(now),
            act: |_| vec![Intervention::Crash(S5), Intervention::fire_timer(S1, None)],
            say: |_| String::new(),
        },
        Cue {
            when: is_ready,
            act: |now| {
                vec![
                    Intervention::toggle_link_fault(leader_or_first(now), S4, LinkFault::Slow),
                    Intervention::Request(C1, requests::WRITE),
                ]
            },
            say: |_| String::new(),
        },
        Cue {
            when: |now| !holders(now).is_empty(),
            act: nothing,
            say: |now| {
                let leader = leader_or_first(now);
                format!(
                    "{leader} appends the write to its log at index {} and sends it to the followers. The entry is \
                     not committed yet.",
                    server(now, leader).log().last_index()
                )
            },
        },
        Cue {
            when: |now| holders(now).len() >= 3,
            act: nothing,
            say: |now| {
                format!(
                    "{} store the entry. The leader can count a follower’s copy only when its acknowledgment \
                     arrives.",
                    list(&holders(now))
                )
            },
        },
        Cue {
            when: is_committed,
            act: nothing,
            say: |now| {
                format!(
                    "{} now knows that 3 of 5 servers, including itself, have stored the entry. It commits the \
                     entry and responds without waiting for the rest. So far, only the leader knows of the commit.",
                    leader_or_first(now)
                )
            },
        },
        Cue {
            when: |now| response_count(now) >= 1 && informed(now).len() >= 3,
            act: nothing,
            say: |now| {
                let response = if super::missions::waits(now, C1) {
                    "The leader’s response is on its way to C1"
                } else {
                    "C1 has the leader’s response"
                };
                format!(
                    "{response}. A later AppendEntries message has carried the new commit index, so {} now know that \
                     the entry is committed.",
                    list(&informed(now))
                )
            },
        },
    ],
};
