//! Independently derives the correct answers to the questions in the `kubernetes` demo.

use super::*;

pub(super) const TRUTHS: &[Truth] = &[
    // Measure from the start of the partition, which is just after the lease renewals at 10 s.
    ("kubernetes", "when-elsewhere", |run| {
        let find_sentence = |words: &str| {
            let mut records = run.records()[..run.position()].iter();
            records.find(|record| record.sentence.contains(words)).map(|record| record.at.0)
        };
        let started = find_sentence("Node 2 starts pod");
        Choice::Answer(started.map_or(8, |at| usize::try_from((at - 10_100) / 60_000).expect("a few").min(7)))
    }),
    // Count the nodes drawn as leaders, because that style marks the machines that run the payment service.
    ("kubernetes", "how-many-run", |run| Choice::Answer(leaders(run).0)),
    ("kubernetes", "moved-by-itself", |run| first_if(is_broken(run, "Unique pod identity"))),
    ("kubernetes", "will-it-start", |run| first_if(leaders(run).1 == 2)),
    ("kubernetes", "taken-back", |run| {
        Choice::Answer(match leaders(run) {
            (1, ..) => 0,
            (_, 1, _) => 1,
            _ => 2,
        })
    }),
];
