//! Tests that the verdict on a reader's guess matches what happened, for any outcome of the run.
//!
//! [`TRUTHS`] derives each correct answer independently of the demo, from the page's content, the messages, and the
//! invariant indicators. Add an entry there for each new demo's questions.

mod calls;
mod coordination;
mod leases;
mod paxos;
mod raft;
mod replicas;
mod replication;

use std::collections::BTreeSet;

use demos::conformance::cases;
use demos::figure::{Figure, OptionKind, Settings, Value};
use demos::lesson::{Choice, Choices};
use demos::run::DemoRun;
use demos::sim::{EventKind, MessageRecord, NodeId, Record};
use demos::view::Html;

use crate::selected;

const SEEDS: u64 = 300;
/// The number of seeds for runs with nondefault options.
const SEEDS_PER_OPTION: u64 = 8;
const STEPS_MAX: usize = 4_000;

/// A demo ID, a question ID, and a function that derives the correct answer from the finished guided run.
type Truth = (&'static str, &'static str, fn(&DemoRun) -> Choice);

/// The placeholder for a correct answer that can't be determined from the run.
const UNKNOWN: Choice = Choice::Answer(usize::MAX);

/// Plays a run until its question is answered. Returns `None` if that never happens with these settings.
fn answered(figure: &dyn Figure, settings: &Settings) -> Option<DemoRun> {
    let mut run = figure.open(settings).ok()?;
    while run.is_guided() && run.position() < STEPS_MAX && run.forward() {}
    // Continue to the final narration, which is recorded after the last scripted interventions.
    while run.records().last().is_some_and(|record| record.note.is_none()) && run.position() < STEPS_MAX {
        if !run.forward() {
            break;
        }
    }
    let last_note = run.records().iter().rposition(|record| record.note.is_some())?;
    run.seek(last_note + 1);
    (!run.is_guided()).then_some(run)
}

/// Returns the text in the state table for the given node and column.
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

fn narration_contains(run: &DemoRun, words: &str) -> bool {
    run.records()[..run.position()].iter().any(|record| record.sentence.contains(words))
}

/// Returns the index of the first step whose narration is about `node` and contains `words`.
fn find_step(run: &DemoRun, node: &str, words: &str) -> Option<usize> {
    let is_match = |record: &Record| {
        record.sentence.starts_with(&format!("{node} ")) && record.sentence.contains(&format!(" {words}"))
    };
    run.records()[..run.position()].iter().position(is_match)
}

fn is_broken(run: &DemoRun, name: &str) -> bool {
    run.verdicts().iter().any(|verdict| verdict.name == name && verdict.broken.is_some())
}

/// Returns the largest number of nodes drawn as leaders at the same time, the number of leaders at the end of the run,
/// and the last node to become a leader.
fn leaders(run: &DemoRun) -> (usize, usize, Option<NodeId>) {
    let (mut leading, mut max_leaders, mut last) = (BTreeSet::new(), 0, None);
    for record in &run.records()[..run.position()] {
        let (Some(node), Some(lane)) = (record.node, &record.lane) else { continue };
        if lane.class != "leader" {
            leading.remove(&node);
        } else if leading.insert(node) {
            last = Some(node);
        }
        max_leaders = max_leaders.max(leading.len());
    }
    (max_leaders, leading.len(), last)
}

fn arrived<'a>(run: &'a DemoRun, class: &'a str) -> impl Iterator<Item = &'a MessageRecord> {
    let is_over = |flight: &&MessageRecord| flight.ended_by.is_some_and(|step| step < run.position());
    run.flights().iter().filter(is_over).filter(move |flight| !flight.lost && flight.mark.class == class)
}

fn server(id: Option<NodeId>) -> Choice {
    id.map_or(UNKNOWN, Choice::Server)
}

const fn first_if(condition: bool) -> Choice {
    Choice::Answer(if condition { 0 } else { 1 })
}

const TRUTHS: &[&[Truth]] = &[
    calls::TRUTHS,
    coordination::TRUTHS,
    leases::TRUTHS,
    paxos::TRUTHS,
    raft::TRUTHS,
    replicas::TRUTHS,
    replication::TRUTHS,
];

/// Returns every answer that a reader could give to a question.
fn choices(choices: Choices, run: &DemoRun) -> Vec<Choice> {
    match choices {
        Choices::Server { .. } => (0..run.nodes())
            .map(|id| Choice::Server(NodeId(u8::try_from(id).expect("it is there"))))
            .collect(),
        Choices::Answers(answers) | Choices::Line(answers) => {
            (0..answers.len()).map(Choice::Answer).collect()
        }
        Choices::Marks(items) => (0..1 << items.len()).map(Choice::Answer).collect(),
        Choices::Percent => (0..=100).map(Choice::Answer).collect(),
    }
}

/// Checks the demo's verdict on every possible answer against the independently derived answer, and adds any mismatches
/// to `problems`.
fn judge(figure: &dyn Figure, run: &DemoRun, what: &str, problems: &mut Vec<String>) {
    let family = figure.info().id;
    let family = if family.starts_with("raft-") { "raft" } else { family };
    for (place, question) in run.questions().iter().enumerate() {
        let truth =
            TRUTHS.iter().copied().flatten().find(|(demo, id, _)| (*demo, *id) == (family, question.id));
        let truth = truth.map(|(.., truth)| truth(run)).filter(|truth| *truth != UNKNOWN);
        let possible = choices(question.choices, run);
        for &choice in &possible {
            let judgment = run.judge(place, choice).expect("it is there");
            let because = &judgment.because;
            let is_possible = judgment.right.is_none_or(|right| possible.contains(&right));
            let is_sentence = because.ends_with('.') && !because.ends_with("..") && !because.contains("{S");
            let is_true = judgment.right.is_none() || truth.is_none_or(|truth| judgment.right == Some(truth));
            if !(is_possible && is_sentence && is_true) {
                problems.push(format!(
                    "{what}, {}: {judgment:?} to {choice:?}, and in truth {truth:?}",
                    question.id
                ));
                break;
            }
        }
    }
}

fn runs() -> impl Iterator<Item = (&'static dyn Figure, &'static str)> {
    let figures = selected().filter_map(|entry| entry.run());
    figures.flat_map(|figure| figure.scenarios().into_iter().map(move |scenario| (figure, scenario.id)))
}

fn report(problems: &[String]) {
    assert!(problems.is_empty(), "{} are judged wrongly:\n{}", problems.len(), problems.join("\n"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_guess_is_judged_by_what_happened_with_every_seed() {
    let mut problems = Vec::new();
    for (figure, scenario) in runs() {
        for seed in 0..cases(SEEDS / 10, SEEDS) {
            let settings = Settings { seed, scenario: Some(scenario.to_owned()), options: Vec::new() };
            let what = format!("{} {scenario}, seed {seed}", figure.info().id);
            let Some(run) = answered(figure, &settings) else {
                problems.push(format!("{what}: it never comes to its answer"));
                continue;
            };
            let before = problems.len();
            judge(figure, &run, &what, &mut problems);
            let is_decided = (0..run.questions().len()).all(|place| {
                run.judge(place, Choice::Answer(0)).is_some_and(|judgment| judgment.right.is_some())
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

/// Returns the option values to test: the inverse of each flag's default, and every value of each choice option.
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
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_guess_is_judged_by_what_happened_whatever_a_reader_has_set() {
    let mut problems = Vec::new();
    for (figure, scenario) in runs() {
        for option in other_options(figure) {
            for seed in 0..cases(2, SEEDS_PER_OPTION) {
                let what = format!(
                    "{} {scenario} with {} = {:?}, seed {seed}",
                    figure.info().id,
                    option.0,
                    option.1
                );
                let settings =
                    Settings { seed, scenario: Some(scenario.to_owned()), options: vec![option.clone()] };
                // Skip runs that never reach their answer, which can happen if a protocol rule is disabled.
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
