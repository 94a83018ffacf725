//! The guided runs and the missions.

pub(super) mod photo;

use std::cmp::Ordering;

use super::ghost::{Event, Kind, name};
use super::node::Message;
use super::node::clock::{PROCESSES, Vector};
use super::{ANN, BEN, CARA, EVERYONE, Options, VectorClocks, WORK, compare, send};
use demos_engine::figure::{Cue, CueOf, MissionOf, NowOf, Scenario, ScenarioOf};
use demos_engine::lesson::{Choice, Choices, Judgement, Mission, MissionStatus, Question, Solution};
use demos_engine::sim::Intervention::{self, Request};
use demos_engine::sim::NodeId;

type Now<'a> = NowOf<'a, VectorClocks>;

pub(super) const RUNS: &[ScenarioOf<VectorClocks>] = &[MERGE, CONCURRENT, CHAIN, photo::RUN];

pub(super) const FREE_PLAY: ScenarioOf<VectorClocks> =
    Scenario { opening: has_started, ..Scenario::new("free-play", "Free play") };

fn clock(now: &Now<'_>, process: NodeId) -> Vector {
    now.world.node(process).process.disk.clock
}

fn has_started(now: &Now<'_>) -> bool {
    now.world.ids().all(|id| now.world.node(id).timers().next().is_some())
}

/// Returns whether time has passed since the guided run's previous step and all application messages have left the
/// network.
fn has_arrived(now: &Now<'_>) -> bool {
    now.since_cue() > 0
        && !now.world.flights().iter().any(|flight| matches!(flight.message, Message::Data(..)))
}

const fn step(act: fn(&Now<'_>) -> Vec<Intervention>, say: fn(&Now<'_>) -> String) -> CueOf<VectorClocks> {
    Cue { when: has_arrived, act, say }
}

const fn silently(act: fn(&Now<'_>) -> Vec<Intervention>) -> CueOf<VectorClocks> {
    step(act, |_| String::new())
}

const fn pause(say: fn(&Now<'_>) -> String) -> CueOf<VectorClocks> {
    step(|_| Vec::new(), say)
}

/// Explains the latest event, if it is the receipt of a message.
fn merge(now: &Now<'_>) -> String {
    let Some(event) = now.ghost.events.last() else { return String::new() };
    let Kind::Receive(send) = event.kind else { return String::new() };

    let id = event.process;
    let own = event.before;
    let received = now.ghost.events[send].timestamp;
    let result = event.timestamp;
    let pronoun = if id == BEN { "his" } else { "her" };

    if now.world.node(id).process.takes_maximum {
        let maximum = own.maximum(received);
        format!(
            "{id} lines up {pronoun} clock {own} with the message’s {received} and keeps the larger value of each entry: {maximum}. Receiving is an event too, so {id} then adds 1 to {pronoun} own entry: {result}."
        )
    } else {
        format!(
            "Instead of keeping the larger values, {id} copies the other two entries from the message’s {received} and adds 1 to {pronoun} own. The clock changes from {own} to {result}."
        )
    }
}

const MERGE_ANSWERS: &[&str] = &["[1,3,2]", "[2,3,1]", "[2,3,2]", "[3,3,2]"];

const MERGE: ScenarioOf<VectorClocks> = Scenario {
    questions: &[Question {
        id: "after-the-merge",
        text: "A receiver keeps the larger value of each entry, and then adds 1 to its own entry. S3’s is the third. If her clock is [2,0,1] and she receives [1,3,0], what does it become?",
        choices: Choices::Answers(MERGE_ANSWERS),
        judge: |now, _, _| {
            let result = clock(now, CARA);
            let because = if now.world.node(CARA).process.takes_maximum {
                format!(
                    "S3 took the maximum of each entry. Receiving is an event too, so she added 1 to her own entry, which gave {result}."
                )
            } else {
                let known = result.0[ANN.index()];
                format!(
                    "S3 copied the message’s entries and ended with {result}, which counts {known} of S1’s events."
                )
            };

            let right = MERGE_ANSWERS.iter().position(|answer| *answer == result.to_string());
            Judgement { right: right.map(Choice::Answer), because }
        },
    }],
    answer: "A vector counts how many events of each process could have influenced this one. Taking the maximum keeps everything that either side knew, and counts nothing twice.",
    now_try: "Select two events to compare them. Can you find a concurrent pair, in which neither knew of the other?",
    opening: has_started,
    cues: &[
        step(
            |_| vec![Request(BEN, WORK)],
            |_| {
                "Each clock has one entry per process. S2 performs an event, so he adds 1 to his own entry and leaves the others alone.".to_owned()
            },
        ),
        step(
            |_| vec![Request(ANN, send(BEN))],
            |_| {
                "Sending is also an event. S1 adds 1 to her entry, and her message to S2 carries a copy of her whole vector.".to_owned()
            },
        ),
        pause(merge),
        silently(|_| vec![Request(ANN, send(CARA))]),
        step(
            |_| vec![Request(BEN, send(CARA))],
            |now| {
                format!(
                    "S3 has heard from S1, and her clock is {}. Now S2 sends her his vector. He knows more about his own events, but less about S1’s.",
                    clock(now, CARA)
                )
            },
        ),
        pause(merge),
    ],
    ..Scenario::new("merge", "Tick, send, and merge")
};

/// Returns the names and vector timestamps of the two events that are being compared.
fn compared(now: &Now<'_>) -> Option<[(String, Vector); 2]> {
    Some(now.ghost.comparison?.events.map(|event| (name(event), now.ghost.events[event].timestamp)))
}

/// Returns a sentence that explains how the two compared vectors differ at index `entry`.
fn entry(now: &Now<'_>, entry: usize) -> String {
    let Some([(a, first), (b, second)]) = compared(now) else { return String::new() };
    let id = EVERYONE[entry];
    let first = first.0[entry];
    let second = second.0[entry];

    match first.cmp(&second) {
        Ordering::Equal => {
            format!("{id}’s entry is {first} in both vectors, so neither event is ahead there.")
        }
        Ordering::Greater => {
            format!(
                "In {id}’s entry, {first} > {second}: event {a} knows more about {id} than event {b} does."
            )
        }
        Ordering::Less => {
            format!(
                "In {id}’s entry, {first} < {second}: event {b} knows more about {id} than event {a} does."
            )
        }
    }
}

/// Returns the order of the two compared vectors as the index of an answer (0 for before, 1 for after, 2 for
/// concurrent), with an explanation.
fn relation(now: &Now<'_>) -> Option<(usize, String)> {
    let [(a, first), (b, second)] = compared(now)?;
    let ordered = |earlier, later| {
        format!(
            "Event {earlier} is ahead in no entry and behind in at least one, so it happened before event {later}."
        )
    };

    Some(match first.partial_cmp(&second) {
        Some(Ordering::Less) => (0, ordered(a, b)),
        Some(Ordering::Greater) => (1, ordered(b, a)),
        Some(Ordering::Equal) | None => {
            (2, format!("Each vector is larger in one entry, so events {a} and {b} are concurrent."))
        }
    })
}

fn judge_relation(now: &Now<'_>) -> Judgement {
    match relation(now) {
        Some((answer, because)) => Judgement::answer(answer, because),
        None => Judgement { right: None, because: "No events were compared.".to_owned() },
    }
}

fn last_entry(now: &Now<'_>) -> String {
    let because = relation(now).map(|(_, because)| because).unwrap_or_default();
    format!("{} {because} The shading and the arrows show why.", entry(now, PROCESSES - 1))
}

fn is_comparing(now: &Now<'_>) -> bool {
    now.ghost.comparison.is_some()
}

const CONCURRENT: ScenarioOf<VectorClocks> = Scenario {
    questions: &[Question {
        id: "which-came-first",
        text: "The messages are hidden. Event d has the vector [2,0,0], and event f has [1,3,0]. How are the two events related?",
        choices: Choices::Answers(&["d happened before f", "f happened before d", "They are concurrent"]),
        judge: |now, _, _| judge_relation(now),
    }],
    answer: "Event f occurred later and has the larger total, but no chain of messages leads from d to f. The vectors alone reveal that.",
    now_try: "Select event d and then event g to compare them. Why is that pair not concurrent?",
    opening: is_comparing,
    cues: &[
        silently(|_| vec![Request(BEN, WORK), Request(ANN, send(BEN))]),
        silently(|_| vec![Request(ANN, send(CARA))]),
        silently(|_| vec![Request(BEN, send(CARA))]),
        silently(|_| vec![Request(ANN, compare(BEN, 0))]),
        step(|_| vec![Request(ANN, compare(BEN, 1))], |now| entry(now, 0)),
        step(|_| vec![Request(ANN, compare(BEN, 2))], |now| entry(now, 1)),
        step(|_| vec![Request(ANN, compare(BEN, 3))], last_entry),
    ],
    ..Scenario::new("compare", "Comparing two vectors")
};

const CHAIN: ScenarioOf<VectorClocks> = Scenario {
    questions: &[Question {
        id: "never-met",
        text: "S1 has never sent S3 a message. S1’s event a has the vector [1,0,0], and S3’s event e has [1,2,2]. How are the two events related?",
        choices: Choices::Answers(&["a happened before e", "e happened before a", "They are concurrent"]),
        judge: |now, _, _| judge_relation(now),
    }],
    answer: "S2 passed S1’s entry on to S3. A vector summarizes every chain of messages that leads to its event, however long the chain is.",
    now_try: "Select S1’s Event button, and then events e and f. Did one happen before the other?",
    opening: is_comparing,
    cues: &[
        silently(|_| vec![Request(ANN, send(BEN)), Request(CARA, WORK)]),
        silently(|_| vec![Request(BEN, send(CARA))]),
        silently(|_| vec![Request(ANN, compare(CARA, 0))]),
        step(|_| vec![Request(ANN, compare(CARA, 1))], |now| entry(now, 0)),
        step(|_| vec![Request(ANN, compare(CARA, 2))], |now| entry(now, 1)),
        step(|_| vec![Request(ANN, compare(CARA, 3))], last_entry),
    ],
    ..Scenario::new("chain", "A chain of messages")
};

pub(super) const MISSIONS: &[MissionOf<VectorClocks>] = &[
    Mission {
        start: Scenario { opening: has_started, ..Scenario::new("exact-vector", "Build a vector") },
        task: "Make S3’s clock read exactly [2,3,1].",
        standing: |now, _, _| exact_vector(now),
        solution: Solution::Run("seed=0;do=3.10.w1-event,w1-send-S2,7.80.w2-event,w2-send-S3"),
    },
    Mission {
        start: Scenario {
            options: &[Options::max.off()],
            opening: has_started,
            ..Scenario::new("forget", "Make a clock forget")
        },
        task: "Receivers now copy entries instead of taking the maximum. Make one entry of a clock decrease.",
        standing: |now, _, _| forgotten_entry(now),
        solution: Solution::Run("seed=0;do=3.10.w1-send-S2,6.80.w3-send-S2"),
    },
];

/// Checks whether Cara's clock is `[2,3,1]`, and otherwise chooses a hint from the clocks of Ann, Ben, and Cara.
fn exact_vector(now: &Now<'_>) -> MissionStatus {
    // The arms go backward through the solution: Ann's second event is a message to Ben, and Ben's third is a
    // message to Cara.
    let hint = match EVERYONE.map(|id| clock(now, id).0) {
        [_, _, [2, 3, 1]] => {
            let because = "One message told S3 about two of S1’s events and three of S2’s, and receiving it was her only event.";
            return MissionStatus::Done { because: because.to_owned(), evidence: vec![CARA] };
        }
        [_, _, [_, _, (1..)]] => {
            "S3’s own entry must be 1, so a single message has to bring her everything. Undo and try again."
        }
        [_, [2, 3, _], _] if !has_arrived(now) => {
            "The message is still in flight. Let time pass until it arrives."
        }
        [_, [2, 2, _], _] => "S2’s next event is his third. Have him send a message to S3.",
        [_, [2, ..2, _], _] => {
            "S2 knows about two of S1’s events. His message to S3 must be his third event."
        }
        [[2, ..], [..2, ..2, _], _] if !has_arrived(now) => {
            "The message is still in flight. Let time pass until it arrives."
        }
        [[..2, ..], [_, ..2, _], _] => {
            "S3 may have only one event, so someone must collect the counts for her. Start with S1, and make her second event a message to S2."
        }
        _ => {
            "Counts never decrease, and sending and receiving both count as events. If you have overshot, undo and try again."
        }
    };
    MissionStatus::Open(hint.to_owned())
}

/// Checks whether any event has decreased an entry of its clock, and otherwise gives a hint.
fn forgotten_entry(now: &Now<'_>) -> MissionStatus {
    // The entry-wise maximum differs from the new timestamp only if some entry was larger before.
    let has_decreased = |event: &&Event| event.before.maximum(event.timestamp) != event.timestamp;
    if let Some(event) = now.ghost.events.iter().find(has_decreased) {
        let because = format!(
            "{}’s clock went from {} to {}, so the new event no longer appears to follow the previous one.",
            event.process, event.before, event.timestamp
        );
        return MissionStatus::Done { because, evidence: vec![event.process] };
    }

    let receipt = now.ghost.events.iter().rfind(|event| matches!(event.kind, Kind::Receive(_)));
    MissionStatus::Open(match receipt {
        Some(event) => format!("Now send {} a message from a process that knows less.", event.process),
        None => "No clock knows about another process yet. Send a message.".to_owned(),
    })
}
