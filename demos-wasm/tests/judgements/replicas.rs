//! Independently derives the correct answers to the questions in `vector-clocks`, `version-vectors`, and the CRDT
//! demos.

use super::*;

fn milk(run: &DemoRun) -> Choice {
    first_if(cell(run, "S1", "merged").contains("milk"))
}

fn two_writes(run: &DemoRun) -> Choice {
    match cell(run, "S1", "versions").as_str() {
        "1" => Choice::Answer(if cell(run, "S1", "merged").contains("milk") { 2 } else { 0 }),
        _ => Choice::Answer(1),
    }
}

fn address(run: &DemoRun) -> Choice {
    match cell(run, "S1", "reads").as_str() {
        "12 Old Street" => Choice::Answer(0),
        "7 New Road" => Choice::Answer(1),
        _ => Choice::Answer(2),
    }
}

fn after_duplicates(run: &DemoRun) -> Choice {
    let is_wrong = is_broken(run, "Every update counts once");
    Choice::Answer(if all(run, "reads").len() > 1 { 2 } else { usize::from(is_wrong) })
}

/// Returns whether a chain of messages leads from the last send of `from` to `to`. The result is computed from the
/// messages alone, independently of the vector clocks.
fn influences(run: &DemoRun, from: NodeId, to: NodeId) -> bool {
    let mut vectors: Vec<_> = run.flights().iter().filter(|flight| flight.mark.class != "ack").collect();
    vectors.sort_by_key(|flight| flight.sent_by);
    let last_send = vectors.iter().rev().find(|flight| flight.from == from).map(|flight| flight.sent_by);
    let mut informed: Vec<(NodeId, usize)> = last_send.map(|step| (from, step)).into_iter().collect();
    for flight in vectors {
        if informed.iter().any(|&(node, since)| node == flight.from && since <= flight.sent_by) {
            informed.extend(flight.ended_by.map(|step| (flight.to, step)));
        }
    }
    informed.iter().any(|(node, _)| *node == to)
}

fn relation(run: &DemoRun, first: NodeId, second: NodeId) -> Choice {
    Choice::Answer(
        [influences(run, first, second), influences(run, second, first)]
            .iter()
            .position(|it| *it)
            .unwrap_or(2),
    )
}

pub(super) const TRUTHS: &[Truth] = &[
    ("vector-clocks", "after-the-merge", |run| match cell(run, "S3", "clock").as_str() {
        "[1,3,2]" => Choice::Answer(0),
        "[2,3,1]" => Choice::Answer(1),
        "[2,3,2]" => Choice::Answer(2),
        _ => Choice::Answer(3),
    }),
    ("vector-clocks", "what-cara-knows", |run| match &cell(run, "S3", "clock")[..2] {
        "[0" => Choice::Answer(0),
        "[2" => Choice::Answer(1),
        _ => Choice::Answer(2),
    }),
    ("vector-clocks", "which-came-first", |run| relation(run, NodeId(0), NodeId(1))),
    ("vector-clocks", "never-met", |run| relation(run, NodeId(0), NodeId(2))),
    ("version-vectors", "after-the-merge", |run| {
        Choice::Answer(cell(run, "S2", "versions").parse::<usize>().expect("it is a number").clamp(1, 3) - 1)
    }),
    ("version-vectors", "two-writes", two_writes),
    ("version-vectors", "what-is-kept", two_writes),
    ("version-vectors", "is-the-milk-there", milk),
    ("version-vectors", "is-the-milk-back", milk),
    ("version-vectors", "lost-cookie", milk),
    ("version-vectors", "how-many-versions", |run| {
        Choice::Answer(cell(run, "S1", "versions").parse::<usize>().expect("it is there").clamp(1, 3) - 1)
    }),
    ("version-vectors", "taken-out", |run| {
        let cart = cell(run, "C1", "merged");
        Choice::Answer(match (cart.contains("book"), cart.contains("bread")) {
            (true, _) => 1,
            (false, true) => 0,
            (false, false) => 2,
        })
    }),
    ("crdt", "twice", after_duplicates),
    ("crdt", "count-once", after_duplicates),
    ("crdt", "added-and-removed", |run| first_if(cell(run, "S1", "reads").contains("milk"))),
    ("crdt", "fast-clock", address),
    ("crdt", "which-address", address),
    ("crdt", "how-many-likes", |run| {
        let likes = cell(run, "S2", "reads");
        Choice::Answer(
            ["5 likes", "7 likes", "11 likes"].iter().position(|it| *it == likes).expect("an answer"),
        )
    }),
    ("crdt", "what-remains", |run| {
        Choice::Answer(
            ["book", "milk"].iter().filter(|item| cell(run, "S1", "reads").contains(**item)).count(),
        )
    }),
    ("crdt", "how-much-is-sent", |run| first_if(arrived(run, "sync").next().is_some())),
    ("crdt-text", "same-position", |run| {
        let text = cell(run, "S1", "Fugue’s order") + &cell(run, "S1", "RGA’s order");
        Choice::Answer(if text.contains("Ann") && text.contains("Ben") { 1 } else { 2 })
    }),
    ("crdt-text", "two-names", |run| {
        let text = cell(run, "S1", "Fugue’s order") + &cell(run, "S1", "RGA’s order");
        let names = ["Ann", "Bob"].iter().filter(|name| text.contains(**name)).count();
        Choice::Answer(if names == 2 { 1 } else { 2 })
    }),
    ("crdt-text", "mixed-letters", |run| {
        first_if(["tea", "jam"].iter().all(|word| run.cluster().describe().contains(word)))
    }),
    ("crdt-text", "place-is-gone", |run| {
        let place = ["“cart”", "“crt”"].iter().position(|text| run.cluster().describe().contains(text));
        Choice::Answer(place.unwrap_or(2))
    }),
    ("crdt-text", "same-letter", |run| first_if(run.cluster().describe().contains("“book”"))),
];
