//! What readers are told of their guess agrees with what happened, whatever came of the run.
//!
//! [`TRUTHS`] finds the right answer in another way than the demo does: from what the page shows, from who sent what, and from the
//! lamps. A question of a new demo gets a line there.

use std::collections::BTreeSet;

use demos::figure::{Figure, OptionKind, REGISTRY, Settings, Value};
use demos::lesson::{Choice, Choices};
use demos::run::DemoRun;
use demos::sim::{EventKind, MessageRecord, NodeId, Record};
use demos::view::Html;

const SEEDS: u64 = 300;
/// With options other than the usual ones.
const SEEDS_OF_OTHERS: u64 = 8;
const STEPS_MAX: usize = 4_000;

/// Demo, question, and its right answer, at the end of the guided run.
type Truth = (&'static str, &'static str, fn(&DemoRun) -> Choice);

/// Where the run doesn't say.
const UNKNOWN: Choice = Choice::Answer(usize::MAX);

/// A run at the moment in which its question is answered; none where it never gets there with these settings.
fn answered(figure: &dyn Figure, settings: &Settings) -> Option<DemoRun> {
    let mut run = figure.open(settings).ok()?;
    while run.is_guided() && run.position() < STEPS_MAX && run.forward() {}
    // The last cue speaks after its own acts.
    while run.records().last().is_some_and(|record| record.note.is_none()) && run.position() < STEPS_MAX {
        if !run.forward() {
            break;
        }
    }
    let told = run.records().iter().rposition(|record| record.note.is_some())?;
    run.seek(told + 1);
    (!run.is_guided()).then_some(run)
}

/// What the table of states says of a node in a column.
fn cell(run: &DemoRun, node: &str, column: &str) -> String {
    let mut html = Html::new();
    run.state(&mut html);
    let html = html.into_string();
    let mut columns = html.split("<th scope=\"col\">").skip(2).filter_map(|rest| rest.split('<').next());
    let place = columns.position(|name| name == column).unwrap_or_else(|| panic!("no column {column}"));
    let row = html.split("<th scope=\"row\">").find(|row| row.starts_with(node)).expect("it is there");
    let cell = row.split("<td").nth(place + 1).expect("it is there").split_once('>').expect("it is there").1;
    cell.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text)).collect()
}

fn all(run: &DemoRun, column: &str) -> BTreeSet<String> {
    (1..=run.nodes()).map(|node| cell(run, &format!("S{node}"), column)).collect()
}

fn says(run: &DemoRun, words: &str) -> bool {
    run.records()[..run.position()].iter().any(|record| record.sentence.contains(words))
}

/// The first step in which a node did something.
fn did(run: &DemoRun, node: &str, words: &str) -> Option<usize> {
    let is_it = |record: &Record| {
        record.sentence.starts_with(&format!("{node} ")) && record.sentence.contains(&format!(" {words}"))
    };
    run.records()[..run.position()].iter().position(is_it)
}

fn is_broken(run: &DemoRun, name: &str) -> bool {
    run.verdicts().iter().any(|verdict| verdict.name == name && verdict.broken.is_some())
}

/// How many were drawn as leaders at the same time, at most and in the end, and who was the last to become one.
fn leaders(run: &DemoRun) -> (usize, usize, Option<NodeId>) {
    let (mut leading, mut most, mut last) = (BTreeSet::new(), 0, None);
    for record in &run.records()[..run.position()] {
        let (Some(node), Some(lane)) = (record.node, &record.lane) else { continue };
        if lane.class != "leader" {
            leading.remove(&node);
        } else if leading.insert(node) {
            last = Some(node);
        }
        most = most.max(leading.len());
    }
    (most, leading.len(), last)
}

/// The servers that have led, one after the other.
fn reigns(run: &DemoRun) -> usize {
    let mut terms = BTreeSet::new();
    for record in &run.records()[..run.position()] {
        if let Some(lane) = record.lane.as_ref().filter(|lane| lane.class == "leader") {
            terms.insert(lane.label.clone());
        }
    }
    terms.len()
}

fn arrived<'a>(run: &'a DemoRun, class: &'a str) -> impl Iterator<Item = &'a MessageRecord> {
    let is_over = |flight: &&MessageRecord| flight.ended_by.is_some_and(|step| step < run.position());
    run.flights().iter().filter(is_over).filter(move |flight| !flight.lost && flight.mark.class == class)
}

/// Of how many servers the leader knew that they had a write when it answered: itself and all that had acknowledged an entry.
fn holders(run: &DemoRun) -> usize {
    let Some(answer) = arrived(run, "client-answer").next() else { return 0 };
    let asked =
        arrived(run, "client-ask").filter(|ask| ask.to == answer.from && ask.ended_by < Some(answer.sent_by));
    let asked = asked.last().and_then(|ask| ask.ended_by).unwrap_or(0);
    let has_entry = |ack: &&MessageRecord| {
        arrived(run, "entries").any(|sent| sent.sent_by >= asked && sent.ended_by == Some(ack.sent_by))
    };
    let known =
        arrived(run, "ack").filter(|ack| ack.to == answer.from && ack.ended_by <= Some(answer.sent_by));
    1 + known.filter(has_entry).map(|ack| ack.from).collect::<BTreeSet<_>>().len()
}

fn server(id: Option<NodeId>) -> Choice {
    id.map_or(UNKNOWN, Choice::Server)
}

const fn first_if(is_so: bool) -> Choice {
    Choice::Answer(if is_so { 0 } else { 1 })
}

fn chosen_value(run: &DemoRun) -> Choice {
    let values = all(run, "chosen");
    Choice::Answer(match (values.contains("a"), values.contains("b")) {
        _ if is_broken(run, "Agreement") => 2,
        (true, true) => 2,
        (true, false) => 0,
        (false, _) => 1,
    })
}

/// The value and the ballot that two of three servers have accepted first. Who proposes accepts without a word, or refuses.
fn first_majority(run: &DemoRun) -> Option<(&str, &str)> {
    let mut votes = Vec::new();
    for record in run.records() {
        let Some((_, vote)) = record.sentence.split_once(" accepts ") else { continue };
        let (value, ballot) = vote.trim_end_matches('.').split_once(" in ballot ")?;
        let refusal = format!("S{} refuses ballot {ballot}:", ballot.split_once('.')?.1);
        votes.push(ballot);
        let others = votes.iter().filter(|known| **known == ballot).count();
        if others + usize::from(!says(run, &refusal)) >= 2 {
            return Some((value, ballot));
        }
    }
    None
}

fn milk(run: &DemoRun) -> Choice {
    first_if(cell(run, "S1", "merged").contains("milk"))
}

/// How often payment has taken a buyer's money.
fn charges(run: &DemoRun, buyer: &str) -> usize {
    let words = format!("takes €30 from {buyer}.");
    run.records()[..run.position()].iter().filter(|record| record.sentence.contains(&words)).count()
}

fn price_of_a_lamp(run: &DemoRun) -> Choice {
    Choice::Answer(match charges(run, "Ann") {
        0 => 2,
        1 => 0,
        _ => 1,
    })
}

/// How often somebody was taken for dead who wasn't; none where a curtain hides some of it.
fn false_alarms(run: &DemoRun) -> Option<usize> {
    let records = &run.records()[..run.position()];
    let crash = records.iter().position(|record| record.happening == EventKind::Crash);
    let alarms = records.iter().enumerate().filter(|(step, record)| {
        let is_right =
            crash.is_some_and(|crash| *step > crash) && record.sentence.contains("nothing of payment");
        record.sentence.contains("takes it for dead") && !is_right
    });
    (!run.values().is_on("curtain")).then_some(alarms.count())
}

const TRUTHS: &[Truth] = &[
    ("raft", "first-leader", |run| server(leaders(run).2)),
    ("raft", "next-leader", |run| server(leaders(run).2)),
    ("raft", "equal-timeouts", |run| match (leaders(run).2, says(run, "leads term 1")) {
        (None, _) => Choice::Answer(2),
        (Some(_), is_first) => first_if(is_first),
    }),
    // The second write is the old leader's, the third one is on the larger side.
    ("raft", "which-write", |run| first_if(cell(run, "S1", "log").contains("write of 2"))),
    ("raft", "returning-server", |run| first_if(reigns(run) == 1)),
    ("raft", "deaf-leader", |run| Choice::Answer(if reigns(run) > 1 { 0 } else { 2 })),
    ("raft", "old-entry", |run| first_if(!cell(run, "S2", "log").contains("of term 3"))),
    ("raft", "when-to-answer", |run| match holders(run) {
        0 => UNKNOWN,
        1 => Choice::Answer(0),
        most if most == run.nodes() => Choice::Answer(2),
        _ => Choice::Answer(1),
    }),
    ("raft", "other-logs", |run| {
        // Not all know the same of what is committed.
        let logs =
            all(run, "log").into_iter().map(|log| log.replace("not known to be committed", "committed"));
        Choice::Answer(if logs.collect::<BTreeSet<_>>().len() == 1 { 1 } else { 2 })
    }),
    ("raft", "old-leader-read", |run| {
        let healed = run.records().iter().position(|record| record.sentence == "All links are mended.");
        let mut answers = arrived(run, "client-answer").filter(|answer| answer.to == NodeId::client(1));
        Choice::Answer(if answers.any(|answer| answer.ended_by < healed) { 0 } else { 2 })
    }),
    ("raft", "asked-twice", |run| first_if(is_broken(run, "Linearizability"))),
    ("raft", "when-to-vote", |run| {
        let votes = run.records().iter().position(|record| record.sentence.contains("{S1, S2, S3, S4}"));
        let stores = did(run, "S4", "stores");
        first_if(stores.is_none() || stores > votes)
    }),
    ("raft", "two-leaders-two-changes", |run| first_if(!is_broken(run, "Quorum overlap"))),
    ("raft", "who-decides", |run| Choice::Answer(if says(run, "a majority of both has it") { 2 } else { 0 })),
    ("raft", "missing-entries", |run| {
        Choice::Answer(if did(run, "S3", "takes over the snapshot").is_some() { 2 } else { 1 })
    }),
    // It asks twice when it is answered twice.
    ("paxos", "how-often", |run| {
        let asked = ["ask", "entries"].into_iter().filter(|class| arrived(run, class).next().is_some());
        Choice::Answer(asked.count() - 1)
    }),
    ("paxos", "second-proposal", chosen_value),
    ("paxos", "accepted-by-one", chosen_value),
    ("paxos", "who-wins", |run| match first_majority(run) {
        Some((value, ballot)) if ballot <= "3.1" => first_if(value == "a"),
        Some(_) => Choice::Answer(2),
        None => UNKNOWN,
    }),
    ("paxos", "after-the-power-failure", |run| first_if(!is_broken(run, "Adherence to promises"))),
    ("leader-election", "two-believers", |run| first_if(leaders(run).0 < 2)),
    ("leader-election", "who-is-next", |run| match (leaders(run).1, run.values().get("algorithm")) {
        (0, _) => Choice::Answer(2),
        (_, 2) => Choice::Answer(1),
        (_, _) => Choice::Answer(0),
    }),
    ("leader-election", "one-link", |run| first_if(leaders(run).1 > 0)),
    ("uncertain-call", "how-much", price_of_a_lamp),
    ("uncertain-call", "how-much-with-ids", price_of_a_lamp),
    ("uncertain-call", "who-has-paid", |run| {
        let buyers = ["Ann", "Ben", "Cleo", "Dan", "Eve"];
        Choice::Answer(match buyers.iter().filter(|buyer| charges(run, buyer) > 0).count() {
            0 => 0,
            5 => 2,
            _ => 1,
        })
    }),
    // Somebody comes every 40 ms.
    ("uncertain-call", "when-in-order", |run| {
        let is_lamp = |record: &&Record| record.sentence.contains("hands over the lamp");
        let last = run.records()[..run.position()].iter().rfind(is_lamp);
        Choice::Answer(if last.is_some_and(|lamp| lamp.at.0 + 1_000 > run.now().0) { 1 } else { 2 })
    }),
    ("failure-detector", "what-is-wrong", |run| {
        let payment = NodeId(1);
        Choice::Answer(match (run.is_up(payment), run.is_paused(payment)) {
            (false, _) => 0,
            (true, true) => 1,
            (true, false) => 2,
        })
    }),
    ("failure-detector", "how-many-false-alarms", |run| match false_alarms(run) {
        None => UNKNOWN,
        Some(alarms) => Choice::Answer(alarms.div_ceil(2).min(2)),
    }),
    ("failure-detector", "one-broken-link", |run| {
        false_alarms(run).map_or(UNKNOWN, |alarms| first_if(alarms > 0))
    }),
    ("failure-detector", "ten-times-slower", |run| match false_alarms(run) {
        Some(0) => Choice::Answer(0),
        // Whether it goes on, the run doesn't say.
        _ => UNKNOWN,
    }),
    ("version-vectors", "two-writes", |run| match cell(run, "S1", "versions").as_str() {
        "1" => Choice::Answer(if cell(run, "S1", "merged").contains("milk") { 2 } else { 0 }),
        _ => Choice::Answer(1),
    }),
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
    ("replication", "which-survive", |run| {
        let is_kept = |order: char| all(run, "orders").iter().any(|orders| orders.contains(order));
        Choice::Answer(usize::from(is_kept('1')) + 2 * usize::from(is_kept('2')))
    }),
    ("crdt", "twice", |run| {
        let is_wrong = is_broken(run, "Specification of the type");
        Choice::Answer(if all(run, "reads").len() > 1 { 2 } else { usize::from(is_wrong) })
    }),
    ("crdt", "added-and-removed", |run| first_if(cell(run, "S1", "reads").contains('a'))),
    ("crdt", "fast-clock", |run| match cell(run, "S1", "reads").as_str() {
        "a" => Choice::Answer(0),
        "b" => Choice::Answer(1),
        _ => Choice::Answer(2),
    }),
    ("crdt", "how-much-is-sent", |run| first_if(arrived(run, "sync").next().is_some())),
    ("crdt-text", "two-names", |run| {
        let text = run.describe();
        let names = ["Ann", "Bob"].iter().filter(|name| text.contains(**name)).count();
        Choice::Answer(if names == 2 { 1 } else { 2 })
    }),
    ("crdt-text", "mixed-letters", |run| {
        first_if(["tea", "jam"].iter().all(|word| run.describe().contains(word)))
    }),
    ("crdt-text", "place-is-gone", |run| {
        let place = ["“cart”", "“crt”"].iter().position(|text| run.describe().contains(text));
        Choice::Answer(place.unwrap_or(2))
    }),
    ("crdt-text", "same-letter", |run| first_if(run.describe().contains("“book”"))),
    ("lock", "order-lost", |run| first_if(!says(run, "is gone"))),
    ("lock", "is-enough", |run| first_if(!says(run, "is gone"))),
    ("lock", "what-happens", |run| first_if(!says(run, "is gone"))),
    ("lock", "early-waking", |run| first_if(!says(run, "is gone"))),
    ("lock", "shortest-pause", |run| if says(run, "is gone") { UNKNOWN } else { Choice::Answer(5) }),
    // Cut off soon after 10 s, when all leases are renewed.
    ("kubernetes", "when-elsewhere", |run| {
        let said = |words: &str| {
            let mut records = run.records()[..run.position()].iter();
            records.find(|record| record.sentence.contains(words)).map(|record| record.at.0)
        };
        let started = said("Node 2 starts payment");
        Choice::Answer(started.map_or(8, |at| usize::try_from((at - 10_100) / 60_000).expect("a few").min(7)))
    }),
    // Machines that run payment are drawn as leaders are.
    ("kubernetes", "how-many-run", |run| Choice::Answer(leaders(run).0)),
    ("kubernetes", "moved-by-itself", |run| first_if(is_broken(run, "Uniqueness of names"))),
    ("kubernetes", "will-it-start", |run| first_if(leaders(run).1 == 2)),
    ("kubernetes", "taken-back", |run| {
        Choice::Answer(match leaders(run) {
            (1, ..) => 0,
            (_, 1, _) => 1,
            _ => 2,
        })
    }),
];

/// Every choice that there is.
fn choices(choices: Choices, run: &DemoRun) -> Vec<Choice> {
    match choices {
        Choices::Server { .. } => (0..run.nodes())
            .map(|id| Choice::Server(NodeId(u8::try_from(id).expect("it is there"))))
            .collect(),
        Choices::Answers(answers) | Choices::Line(answers) => {
            (0..answers.len()).map(Choice::Answer).collect()
        }
        Choices::Marks(things) => (0..1 << things.len()).map(Choice::Answer).collect(),
        Choices::Percent => (0..=100).map(Choice::Answer).collect(),
    }
}

/// Judges every choice at the end of a run. What is wrong is added to `problems`.
fn judge(figure: &dyn Figure, run: &DemoRun, what: &str, problems: &mut Vec<String>) {
    let family = figure.info().id;
    let family = if family.starts_with("raft-") { "raft" } else { family };
    for (place, question) in run.questions().iter().enumerate() {
        let truth = TRUTHS.iter().find(|(demo, id, _)| (*demo, *id) == (family, question.id));
        let truth = truth.map(|(.., truth)| truth(run)).filter(|truth| *truth != UNKNOWN);
        let possible = choices(question.choices, run);
        for &choice in &possible {
            let judgement = run.judge(place, choice).expect("it is there");
            let because = &judgement.because;
            let is_possible = judgement.right.is_none_or(|right| possible.contains(&right));
            let is_sentence = because.ends_with('.') && !because.ends_with("..") && !because.contains("{S");
            let is_true =
                judgement.right.is_none() || truth.is_none_or(|truth| judgement.right == Some(truth));
            if !(is_possible && is_sentence && is_true) {
                problems.push(format!(
                    "{what}, {}: {judgement:?} to {choice:?}, and in truth {truth:?}",
                    question.id
                ));
                break;
            }
        }
    }
}

fn runs() -> impl Iterator<Item = (&'static dyn Figure, &'static str)> {
    let figures = REGISTRY.iter().filter_map(|entry| entry.run());
    figures.flat_map(|figure| figure.scenarios().into_iter().map(move |scenario| (figure, scenario.id)))
}

fn report(problems: &[String]) {
    assert!(problems.is_empty(), "{} are judged wrongly:\n{}", problems.len(), problems.join("\n"));
}

#[test]
fn a_guess_is_judged_by_what_happened_with_every_seed() {
    let mut problems = Vec::new();
    for (figure, scenario) in runs() {
        for seed in 0..SEEDS {
            let settings = Settings { seed, scenario: Some(scenario.to_owned()), options: Vec::new() };
            let what = format!("{} {scenario}, seed {seed}", figure.info().id);
            let Some(run) = answered(figure, &settings) else {
                problems.push(format!("{what}: it never comes to its answer"));
                continue;
            };
            let before = problems.len();
            judge(figure, &run, &what, &mut problems);
            let is_decided = (0..run.questions().len()).all(|place| {
                run.judge(place, Choice::Answer(0)).is_some_and(|judgement| judgement.right.is_some())
            });
            if !is_decided {
                problems.push(format!("{what}: nothing is right"));
            }
            if problems.len() > before {
                break;
            }
        }
    }
    report(&problems);
}

/// Every flag the other way round, and every choice.
fn other_options(figure: &dyn Figure) -> Vec<(String, Value)> {
    let mut others = Vec::new();
    for option in figure.options() {
        let values = match option.kind {
            OptionKind::Flag { default } => vec![Value::Flag(!default)],
            OptionKind::Choice { values } => {
                values.iter().map(|value| Value::Text((*value).to_owned())).collect()
            }
            OptionKind::Integer { .. } => Vec::new(),
        };
        others.extend(values.into_iter().map(|value| (option.name.to_owned(), value)));
    }
    others
}

#[test]
fn a_guess_is_judged_by_what_happened_whatever_a_reader_has_set() {
    let mut problems = Vec::new();
    for (figure, scenario) in runs() {
        for option in other_options(figure) {
            for seed in 0..SEEDS_OF_OTHERS {
                let what = format!(
                    "{} {scenario} with {} = {:?}, seed {seed}",
                    figure.info().id,
                    option.0,
                    option.1
                );
                let settings =
                    Settings { seed, scenario: Some(scenario.to_owned()), options: vec![option.clone()] };
                // Without some rules a run never ends.
                let Some(run) = answered(figure, &settings) else { continue };
                let before = problems.len();
                judge(figure, &run, &what, &mut problems);
                if problems.len() > before {
                    break;
                }
            }
        }
    }
    report(&problems);
}
