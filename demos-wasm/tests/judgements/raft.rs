//! Independently derives the correct answers to the questions in the Raft demos.

use super::*;

/// Counts the terms in the run that had a leader.
fn leadership_count(run: &DemoRun) -> usize {
    let mut terms = BTreeSet::new();
    for record in &run.records()[..run.position()] {
        if let Some(lane) = record.lane.as_ref().filter(|lane| lane.class == "leader") {
            terms.insert(lane.label.clone());
        }
    }
    terms.len()
}

/// Counts the servers that the leader knew to have stored a write when it responded to the client: the leader itself
/// and every follower that had acknowledged the entry.
fn holders(run: &DemoRun) -> usize {
    let Some(response) = arrived(run, "client-answer").next() else { return 0 };
    let asked = arrived(run, "client-ask")
        .filter(|ask| ask.to == response.from && ask.ended_by < Some(response.sent_by));
    let asked = asked.last().and_then(|ask| ask.ended_by).unwrap_or(0);
    let has_entry = |ack: &&MessageRecord| {
        arrived(run, "entries").any(|sent| sent.sent_by >= asked && sent.ended_by == Some(ack.sent_by))
    };
    let known =
        arrived(run, "ack").filter(|ack| ack.to == response.from && ack.ended_by <= Some(response.sent_by));
    1 + known.filter(has_entry).map(|ack| ack.from).collect::<BTreeSet<_>>().len()
}

fn first_election(run: &DemoRun) -> Choice {
    match (leaders(run).2, narration_contains(run, "becomes the leader of term 1")) {
        (None, _) => Choice::Answer(2),
        (Some(_), is_first) => first_if(is_first),
    }
}

fn copies_of_five(run: &DemoRun) -> Choice {
    match holders(run) {
        0 => UNKNOWN,
        1 => Choice::Answer(0),
        3 => Choice::Answer(1),
        _ => Choice::Answer(2),
    }
}

pub(super) const TRUTHS: &[Truth] = &[
    ("raft", "first-leader", |run| server(leaders(run).2)),
    ("raft", "after-the-crash", |run| match leaders(run).2 {
        Some(new) if leadership_count(run) > 1 => {
            Choice::Answer(if cell(run, &new.to_string(), "log").contains("write of 1") { 2 } else { 1 })
        }
        _ => Choice::Answer(0),
    }),
    ("raft", "next-leader", |run| server(leaders(run).2)),
    ("raft", "first-to-notice", |run| {
        let mut after_crash =
            run.records()[..run.position()].iter().skip_while(|record| !record.sentence.contains("crashes"));
        let timeout = after_crash.find(|record| record.sentence.contains("reaches its election timeout"));
        server(timeout.and_then(|record| record.node))
    }),
    ("raft", "five-writes", |run| {
        let log = leaders(run).2.map(|leader| cell(run, &leader.to_string(), "log")).unwrap_or_default();
        Choice::Answer(if log.contains("write of 5") { 2 } else { usize::from(log.contains("write of")) })
    }),
    ("raft", "equal-timeouts", first_election),
    ("raft", "when-elected", first_election),
    ("raft", "whose-write", |run| first_if(cell(run, "S5", "log").contains("write of 2"))),
    // The second write goes to the old leader, and the third to the majority side.
    ("raft", "which-write", |run| first_if(cell(run, "S1", "log").contains("write of 2"))),
    ("raft", "returning-server", |run| first_if(leadership_count(run) == 1)),
    ("raft", "deaf-leader", |run| Choice::Answer(if leadership_count(run) > 1 { 0 } else { 2 })),
    ("raft", "behind-candidate", |run| {
        Choice::Answer(if leaders(run).2 == NodeId::read("S5") { 2 } else { 1 })
    }),
    ("raft", "old-entry", |run| first_if(!cell(run, "S2", "log").contains("from term 3"))),
    ("raft", "when-to-answer", |run| match holders(run) {
        0 => UNKNOWN,
        1 => Choice::Answer(0),
        count if count == run.nodes() => Choice::Answer(2),
        _ => Choice::Answer(1),
    }),
    ("raft", "enough-copies", copies_of_five),
    ("raft", "when-ok", copies_of_five),
    ("raft", "other-logs", |run| {
        // Ignore commit status when comparing logs, because servers may differ in which entries they know to be
        // committed.
        let logs =
            all(run, "log").into_iter().map(|log| log.replace("not known to be committed", "committed"));
        Choice::Answer(if logs.collect::<BTreeSet<_>>().len() == 1 { 1 } else { 2 })
    }),
    ("raft", "conflicting-entry", |run| {
        Choice::Answer(if cell(run, "S2", "log").contains("x=3") { 2 } else { 1 })
    }),
    ("raft", "old-leader-read", |run| {
        let healed = run.records().iter().rposition(|record| record.happening == EventKind::Network);
        let mut responses = arrived(run, "client-answer").filter(|response| response.to == NodeId::client(1));
        Choice::Answer(if responses.any(|response| response.ended_by < healed) { 0 } else { 2 })
    }),
    ("raft", "asked-twice", |run| first_if(is_broken(run, "Linearizability"))),
    ("raft", "when-to-vote", |run| {
        let votes = run.records().iter().position(|record| record.sentence.contains("{S1, S2, S3, S4}"));
        let stores = find_step(run, "S4", "stores");
        first_if(stores.is_none() || stores > votes)
    }),
    ("raft", "old-and-new-candidate", |run| first_if(is_broken(run, "Election Safety"))),
    ("raft", "two-leaders-two-changes", |run| first_if(!is_broken(run, "Quorum overlap"))),
    ("raft", "who-decides", |run| {
        Choice::Answer(if narration_contains(run, "a majority of both configurations") { 2 } else { 0 })
    }),
    ("raft", "missing-entries", |run| {
        Choice::Answer(if find_step(run, "S3", "installs the snapshot").is_some() { 2 } else { 1 })
    }),
];
