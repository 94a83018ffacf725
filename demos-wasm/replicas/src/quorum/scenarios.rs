//! Guided runs and missions. The narration is computed from the run, because readers can change R, W and the other options.

use super::node::{Address, HELPER, Message, OWNERS, Reply, Rules};
use super::{ANN, BEN, OFFICE, OFFICE_900, Options, Quorum, READ_ADDRESS};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, QuestionOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::{Groups, Intervention, NodeId};

const S1: NodeId = OWNERS[0];
const S2: NodeId = OWNERS[1];
const S3: NodeId = OWNERS[2];

/// Free play opens once both clients have read the address.
pub(super) const FREE_PLAY: ScenarioOf<Quorum> = Scenario {
    opening: |now| settled(now) && now.world.flights().is_empty(),
    ..Scenario::new("free-play", "Free play")
};

fn latest_reply<'a>(now: &NowOf<'a, Quorum>, customer: NodeId) -> Option<&'a Reply> {
    now.world.node(customer).process.told.as_ref()
}

/// Returns the delivery address that a replica stores for order 1.
fn address(now: &NowOf<'_, Quorum>, server: NodeId) -> Address {
    now.world.node(server).process.entry(1).address
}

/// Returns whether both clients have sent their first read.
fn has_begun(now: &NowOf<'_, Quorum>) -> bool {
    [ANN, BEN].iter().all(|&id| now.world.flights().iter().any(|flight| flight.from == id))
}

/// Returns whether both clients have received the result of their latest request.
fn settled(now: &NowOf<'_, Quorum>) -> bool {
    latest_reply(now, ANN).is_some() && latest_reply(now, BEN).is_some()
}

/// Delays the matching messages in flight, as a slow network would.
fn hold(
    now: &NowOf<'_, Quorum>,
    from: NodeId,
    to: &[NodeId],
    is_match: fn(&Message) -> bool,
) -> Vec<Intervention> {
    let flights = now.world.flights().iter();
    let held = flights.filter(|one| one.from == from && to.contains(&one.to) && is_match(&one.message));
    held.map(|one| Intervention::Hold(Some(one.id))).collect()
}

/// Delays Ann’s write to the second and third replicas.
fn delay_writes(now: &NowOf<'_, Quorum>) -> Vec<Intervention> {
    hold(now, ANN, &[S2, S3], |message| matches!(message, Message::Put(..)))
}

fn delay_read(now: &NowOf<'_, Quorum>, server: NodeId) -> Vec<Intervention> {
    hold(now, BEN, &[server], |message| matches!(message, Message::Get(..)))
}

fn rules(now: &NowOf<'_, Quorum>) -> Rules {
    now.world.node(BEN).process.rules
}

/// Delays Ben’s blocking read repair to these replicas.
fn delay_repairs(now: &NowOf<'_, Quorum>, replicas: &[NodeId]) -> Vec<Intervention> {
    hold(now, BEN, replicas, |message| matches!(message, Message::Put(..)))
}

/// Returns the address from Ben's latest read, and the names of the replicas in that read's quorum.
fn bens_read(now: &NowOf<'_, Quorum>) -> (&'static str, String) {
    let Some(reply) = latest_reply(now, BEN) else { return ("nothing", "no replica".to_owned()) };
    (reply.entry.address.word(), list(reply.servers.iter().copied()))
}

fn list(nodes: impl Iterator<Item = NodeId>) -> String {
    match &nodes.map(|id| id.to_string()).collect::<Vec<_>>()[..] {
        [first, second] => format!("{first} and {second}"),
        [rest @ .., last] if !rest.is_empty() => format!("{}, and {last}", rest.join(", ")),
        names => names.concat(),
    }
}

const fn scenario(id: &'static str, title: &'static str) -> ScenarioOf<Quorum> {
    Scenario { opening: has_begun, ..Scenario::new(id, title) }
}

/// The guided runs. The first is the default.
pub(super) const ALL: &[ScenarioOf<Quorum>] = &[STALE_SECOND_READ, BLOCKING_REPAIR, SLOPPY_QUORUM, CHECKSUMS];

/// The script in which Ben reads twice during Ann's write, each time from a different quorum.
const READS_TWICE: &[CueOf<Quorum>] = &[
    Cue { when: settled, act: |_| vec![Intervention::Request(ANN, OFFICE)], say: |_| String::new() },
    Cue {
        when: |now| !delay_writes(now).is_empty(),
        act: delay_writes,
        say: |_| {
            "Ann changes the delivery address from “home” to “office”. The network delays her write to S2 and S3.".to_owned()
        },
    },
    Cue {
        when: |now| address(now, S1) == Address::Office,
        act: |_| vec![Intervention::Request(BEN, READ_ADDRESS)],
        say: |_| {
            "Only S1 has the new address so far. Ben sends a read to all three replicas, and S3 is slow to respond.".to_owned()
        },
    },
    Cue { when: |_| true, act: |now| delay_read(now, S3), say: |_| String::new() },
    // This is the worst case for blocking read repair: the repair reaches only the W replicas that the read must wait
    // for.
    Cue {
        when: |now| !rules(now).repair_first || !delay_repairs(now, &OWNERS).is_empty(),
        act: |now| delay_repairs(now, &OWNERS[rules(now).write..]),
        say: |_| String::new(),
    },
    Cue {
        when: |now| latest_reply(now, BEN).is_some(),
        act: |_| vec![Intervention::Request(BEN, READ_ADDRESS)],
        say: |now| {
            format!(
                "Ben’s read returned “{}”. He reads again, and this time S1 is slow.",
                now.ghost.newest(BEN, 1).word()
            )
        },
    },
    Cue { when: |_| true, act: |now| delay_read(now, S1), say: |_| String::new() },
    Cue {
        when: |now| latest_reply(now, BEN).is_some(),
        act: |_| Vec::new(),
        say: |now| match (bens_read(now), &now.ghost.older) {
            ((address, quorum), Some(_)) => format!(
                "The read from {quorum} returns “{address}”, although Ann never changed the address back."
            ),
            ((address, quorum), None) => format!("The read from {quorum} returns “{address}”."),
        },
    },
];

/// Judges whether Ben's second read can return an older value than his first. “No” is correct only if the options rule
/// out an older value.
fn judge_second_read(now: &NowOf<'_, Quorum>) -> Judgement {
    let Rules { read, write, repair_first, strict } = rules(now);
    let (_, quorum) = bens_read(now);
    let overlaps = read + write > OWNERS.len();
    match now.ghost.older {
        Some(_) if repair_first => Judgement::answer(
            0,
            format!("With W = {write}, read repair updated too few replicas, and the second read, from {quorum}, missed them."),
        ),
        Some(_) => Judgement::answer(0, format!("The second read used {quorum}, which the write hadn’t reached yet.")),
        None if strict && read == OWNERS.len() => {
            Judgement::answer(1, "With R = 3, every read includes the replica that had the new address.")
        }
        None if strict && repair_first && overlaps => Judgement::answer(
            1,
            format!("The first read wrote its result to W = {write} replicas before returning, and any R = {read} replicas include one of them."),
        ),
        None => Judgement {
            right: None,
            because: "In this run, the second read didn’t return an older value, but these options don’t guarantee that.".to_owned(),
        },
    }
}

const fn second_read(id: &'static str, text: &'static str) -> QuestionOf<Quorum> {
    Question {
        id,
        text,
        choices: Choices::Answers(&["Yes", "No"]),
        judge: |now, _, _| judge_second_read(now),
    }
}

const STALE_SECOND_READ: ScenarioOf<Quorum> = Scenario {
    questions: &[second_read(
        "can-it-go-back",
        "Reads and writes each wait for two of three replicas. While Ann is changing an address from “home” to “office”, Ben reads \
         “office”. He reads again. Can the second read return “home”?",
    )],
    answer: "If R + W > N, every read overlaps every completed write. A write that is still in progress has no such guarantee: one read \
             may see it and the next may miss it. Quorum overlap alone doesn’t provide linearizability.",
    now_try: "Set “Read quorum” to 3. Can Ben’s second read still return the old address?",
    cues: READS_TWICE,
    ..scenario("gone-again", "Two reads during a write")
};

const BLOCKING_REPAIR: ScenarioOf<Quorum> = Scenario {
    questions: &[second_read(
        "can-it-still-go-back",
        "Now each read writes the newest value back to a write quorum before it returns. During Ann’s write, Ben reads “office”. Can his \
         next read still return “home”?",
    )],
    answer: "Blocking read repair costs an extra round trip. Together with R + W > N, it makes this register linearizable (Attiya, Bar-Noy \
             and Dolev, 1995). Dynamo repairs in the background. Cassandra’s read repair blocks by default, which keeps quorum reads \
             monotonic.",
    now_try: "Set “Write quorum” to 1. Why does the stale read come back?",
    options: &[Options::repair.named("first")],
    cues: READS_TWICE,
    ..scenario("mended-first", "Blocking read repair")
};

fn has_converged(now: &NowOf<'_, Quorum>) -> bool {
    OWNERS.iter().all(|&id| address(now, id) == Address::Office)
}

fn used_fallback(now: &NowOf<'_, Quorum>) -> bool {
    !now.world.node(HELPER).process.disk.entries.is_empty()
}

const SLOPPY_QUORUM: ScenarioOf<Quorum> = Scenario {
    questions: &[Question {
        id: "other-side",
        text: "During a network partition, Ann reaches only one of the three replicas. A fallback node stands in for a second replica, so her \
               write succeeds. Ben then reads from the two replicas on the other side. What does he get?",
        choices: Choices::Answers(&["The new address", "The old address", "No response"]),
        judge: |now, _, _| match (&now.ghost.apart, now.ghost.newest(BEN, 1)) {
            _ if rules(now).read == OWNERS.len() => {
                Judgement::answer(2, "With R = 3, the two replicas on Ben’s side aren’t a quorum.")
            }
            (Some(apart), _) => Judgement::answer(1, format!("The quorums didn’t overlap: {apart}.")),
            (None, Address::Office) => {
                Judgement::answer(0, "A replica in Ben’s quorum had received the write.")
            }
            (None, Address::Home) => {
                Judgement::answer(1, "Ann’s write couldn’t complete during the partition.")
            }
        },
    }],
    answer: "Dynamo was designed to accept writes even during failures. Any reachable nodes can form a sloppy quorum. In a hinted handoff, the fallback node later passes the writes to the intended replica. The cost is that R + W > N no longer guarantees overlap.",
    now_try: "Turn on “Strict quorum”. What happens to Ann’s write?",
    options: &[Options::strict.off()],
    cues: &[
        Cue {
            when: settled,
            act: |_| {
                vec![Intervention::Partition(
                    [1, 2, 5].into_iter().fold(Groups::default(), |all, place| all.with(place, 1)),
                )]
            },
            say: |_| {
                "A partition splits the network. Ann reaches S1 and the fallback node, and Ben reaches S2 and S3.".to_owned()
            },
        },
        Cue {
            when: |_| true,
            act: |_| vec![Intervention::Request(ANN, OFFICE)],
            say: |now| {
                format!(
                    "Ann changes the address to “office”. The write quorum is {}, and she can reach only one replica.",
                    rules(now).write
                )
            },
        },
        Cue {
            when: |now| latest_reply(now, ANN).is_some() || now.since_cue() > 1_500,
            act: |_| vec![Intervention::Request(BEN, READ_ADDRESS)],
            say: |now| {
                match latest_reply(now, ANN) {
                Some(_) if used_fallback(now) => {
                    "The fallback node stored the write on behalf of an unreachable replica, so the write succeeded. Now Ben reads.".to_owned()
                }
                Some(_) => "One acknowledgment was enough, so the write succeeded. Now Ben reads.".to_owned(),
                None => "Ann is still waiting for a quorum. Now Ben reads.".to_owned(),
            }
            },
        },
        Cue {
            when: |now| latest_reply(now, BEN).is_some() || now.since_cue() > 1_500,
            act: |_| vec![Intervention::Heal],
            say: |now| match latest_reply(now, BEN) {
                Some(reply) => {
                    format!("Ben’s read returns “{}”. Now the partition heals.", reply.entry.address.word())
                }
                None => "Ben is still waiting for a quorum. Now the partition heals.".to_owned(),
            },
        },
        Cue {
            when: |now| has_converged(now) || now.since_cue() > 2_500,
            act: |_| Vec::new(),
            say: |now| match (has_converged(now), used_fallback(now)) {
                (true, true) => {
                    "Hinted handoff and anti-entropy have brought all three replicas up to date.".to_owned()
                }
                (true, false) => "All three replicas now have the new address.".to_owned(),
                (false, _) => "The replicas haven’t converged yet.".to_owned(),
            },
        },
    ],
    ..scenario("substitute", "Sloppy quorum and hinted handoff")
};

/// Returns the number of hashes compared and the number of differences found. Each replica records its latest
/// comparison that found a difference, and the record with the most differences is used.
fn compared(now: &NowOf<'_, Quorum>) -> Option<(usize, usize)> {
    now.world.servers().filter_map(|id| now.world.node(id).process.compared).max_by_key(|(_, found)| *found)
}

/// Returns the number of tree levels examined so far by the latest comparison that found a difference.
fn depth(now: &NowOf<'_, Quorum>) -> usize {
    now.ghost.comparisons.drawn.as_ref().map_or(0, |trees| trees.levels.len())
}

const CHECKSUMS: ScenarioOf<Quorum> = Scenario {
    questions: &[Question {
        id: "how-many-sums",
        text: "Each replica stores 1,024 addresses under a tree of hashes in which every inner node has four children. One replica has missed one write. How many hashes must two replicas compare to find that write?",
        choices: Choices::Answers(&["1", "21", "1,024"]),
        judge: |now, _, _| match compared(now) {
            Some((hashes, _)) => Judgement::answer(
                1,
                format!(
                    "The replicas compared {hashes} hashes: the root, and then four on each of five levels."
                ),
            ),
            None => {
                Judgement { right: None, because: "The replicas found no difference in this run.".to_owned() }
            }
        },
    }],
    answer: "In a Merkle tree, each hash covers the hashes below it. If the roots match, all the data matches. Otherwise, the replicas \
             descend only into the subtrees that differ. This background repair is called anti-entropy (Dynamo, §4.7).",
    now_try: "Select “Change order 2”. S3 misses this write too, so how does it catch up?",
    options: &[Options::trees.named("below")],
    cues: &[
        Cue {
            when: settled,
            act: |_| vec![Intervention::Cut(ANN, S3), Intervention::Request(ANN, OFFICE_900)],
            say: |_| {
                "Ann can no longer reach S3. She changes the address of order 900 to “office”.".to_owned()
            },
        },
        Cue {
            when: |now| latest_reply(now, ANN).is_some() || now.since_cue() > 900,
            act: |_| vec![Intervention::fire_timer(S2, None)],
            say: |now| {
                let status = if latest_reply(now, ANN).is_some() {
                    "The write succeeded without S3"
                } else {
                    "Ann is still waiting for S3"
                };
                format!("{status}. Now S2 sends S3 its root hash, which covers all 1,024 addresses.")
            },
        },
        Cue {
            when: |now| depth(now) >= 2 || now.since_cue() > 500,
            act: |_| Vec::new(),
            say: |now| {
                match depth(now) {
                0 | 1 => String::new(),
                _ => "The roots differ, so the replicas compare the next four hashes, one for each quarter of the orders. Three match, so the search continues in the remaining quarter."
                    .to_owned(),
            }
            },
        },
        Cue {
            when: |now| compared(now).is_some() || now.since_cue() > 2_000,
            act: |_| Vec::new(),
            say: |now| match compared(now) {
                Some((hashes, _)) => format!(
                    "After comparing {hashes} hashes, the replicas find that order 900 differs and can repair it on S3."
                ),
                None => "The replicas found no difference.".to_owned(),
            },
        },
    ],
    ..scenario("one-in-a-thousand", "Anti-entropy with Merkle trees")
};

/// Returns the replicas that store the office as the address of order 1.
fn updated(now: &NowOf<'_, Quorum>) -> Vec<NodeId> {
    OWNERS
        .into_iter()
        .filter(|&id| {
            now.world.node(id).disk.entries.get(&1).is_some_and(|entry| entry.address == Address::Office)
        })
        .collect()
}

/// The missions of the quorum demo.
pub(super) const MISSIONS: &[MissionOf<Quorum>] = &[
    Mission {
        start: Scenario {
            opening: settled,
            ..Scenario::new("new-then-old", "Read the new value, then the old")
        },
        task: "Have Ann change the address. Then, without changing it back, make Ben read the new address and then the old one.",
        standing: |now, _, _| {
            match (&now.ghost.older, updated(now).len(), now.ghost.newest(BEN, 1)) {
            (Some(older), ..) => MissionStatus::Done { because: format!("{older}."), evidence: vec![BEN] },
            (None, 0, _) => MissionStatus::Open("No replica has the new address yet. Ann reads the current version before she writes. When she starts writing, cut her links to two replicas.".to_owned()),
            (None, count, _) if count + rules(now).read > OWNERS.len() => MissionStatus::Open(format!(
                "Too late: {count} of 3 replicas have the new address, so every read quorum includes one of them. Undo, and keep the new address from reaching so many replicas."
            )),
            (None, _, Address::Home) => MissionStatus::Open("Ben hasn’t read the new address yet. His quorum must include the replica that has it.".to_owned()),
            (None, _, Address::Office) => MissionStatus::Open(
                "Ben has read the new address. Cut his link to the replica that has it, restore his other links, and read again right away."
                    .to_owned(),
            ),
        }
        },
        solution: Solution::Run(
            "seed=0;do=18.59.w65-office,22.90.x65-2,23.90.x65-3,29.150.x66-3,30.150.w66-look,36.212.m66-3,37.212.x66-1,38.212.w66-look",
        ),
    },
    Mission {
        start: Scenario { opening: settled, ..Scenario::new("lose-a-change", "Lose an acknowledged write") },
        task: "A write is acknowledged once two replicas have stored it. Destroy every copy of an acknowledged write.",
        standing: |now, _, _| {
            if !now.ghost.lost(now.world).is_empty() {
                let because =
                    "Every disk that had the write is gone. An acknowledgment guarantees only that W copies were stored."
                        .to_owned();
                return MissionStatus::Done { because, evidence: OWNERS.to_vec() };
            }
            MissionStatus::Open(match &updated(now)[..] {
                [] => "No replica has the new address for order 1.".to_owned(),
                replicas => format!(
                    "The new address is stored on {}. A crash doesn’t erase a disk, so crash each replica that has the address and wipe its disk.",
                    list(replicas.iter().copied())
                ),
            })
        },
        solution: Solution::Run(
            "seed=0;do=18.59.x65-3,19.60.w65-office,29.185.c1,30.185.y1,31.186.c2,32.186.y2",
        ),
    },
    Mission {
        start: Scenario {
            options: &[Options::trees.named("below")],
            opening: |now| now.cues_given() == 1,
            cues: &[Cue { when: settled, act: |_| vec![Intervention::Cut(ANN, S3)], say: |_| String::new() }],
            ..Scenario::new("few-checksums", "Two differences, 21 hashes")
        },
        task: "Ann can’t reach Replica 3. Have her change two orders so that one comparison finds both differences with at most 21 hashes.",
        standing: |now, _, _| {
            match compared(now) {
            Some((hashes @ ..=21, 2..)) => MissionStatus::Done {
                because: format!("{hashes} hashes were enough, because neighboring orders share a path through the tree."),
                evidence: vec![S3],
            },
            Some((_, ..=1)) => MissionStatus::Open(
                "Too early: the replicas compared their trees while only one order differed. Crash S3, and restart it after both writes."
                    .to_owned(),
            ),
            Some((hashes, found)) => MissionStatus::Open(format!("Finding {found} differences took {hashes} hashes. Choose orders that are closer together.")),
            None => MissionStatus::Open("No comparison has found a difference yet.".to_owned()),
        }
        },
        solution: Solution::Run("seed=0;do=19.59.w65-office,29.184.w65-office-2,38.309.t2"),
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_replicas_has_a_serial_comma() {
        assert_eq!(list(NodeId::all(3)), "S1, S2, and S3");
    }
}
