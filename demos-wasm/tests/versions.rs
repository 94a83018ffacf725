//! Whoever changes how a demo behaves raises its version, so that nobody's link plays another run as if it were the same.
//!
//! `versions.txt` keeps a line for each guided run: demo, scenario, [version](demos::figure::Figure::version), a fingerprint of its
//! course (who does what, when, and which messages go where, under faults), and one of the states that the reader is shown. Another
//! course always needs another version. Another state needs one, too, unless only its words have changed. Then
//! `UPDATE_GOLDEN=1 cargo test -p demos-wasm versions::` keeps the new lines.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use std::collections::BTreeMap;
use std::fmt::Write;
use std::hash::Hasher;
use std::path::Path;

use demos::figure::{Figure, REGISTRY, Settings};
use demos::run::DemoRun;
use demos::sim::{Fingerprint, Generator, Groups, Intervention, NodeId, Tick};
use demos::view::Html;

const SEEDS: u64 = 40;
const STEPS: usize = 400;

/// Something that a reader could do, drawn at random.
fn intervention(run: &DemoRun, generator: &mut Generator) -> Option<Intervention> {
    let roster = run.roster();
    let mut draw = |count: usize| usize::try_from(generator.within(&(0..=count as u64 - 1))).unwrap();
    let node: NodeId = roster.ids().nth(draw(roster.len()))?;
    Some(match draw(10) {
        0 if run.is_up(node) => Intervention::Crash(node),
        0 => Intervention::Restart(node),
        1 => Intervention::Partition(Groups::alone(roster.position(node))),
        2 => Intervention::Heal,
        3 => Intervention::Hurry(node, None),
        4 => Intervention::Pause(node),
        5 => Intervention::Resume(node),
        _ => {
            let asks = run.cluster().asks(node);
            Intervention::Request(node, asks.get(draw(asks.len().max(1)))?.0)
        }
    })
}

/// Fingerprints of the courses that a guided run takes with some seeds, and of where they lead.
fn fingerprints(figure: &dyn Figure, scenario: &str) -> (u64, u64) {
    let (mut course, mut states) = (Fingerprint::default(), Fingerprint::default());
    for seed in 0..SEEDS {
        let settings = Settings { seed, scenario: Some(scenario.to_owned()), options: Vec::new() };
        let mut run = figure.open(&settings).unwrap();
        let mut generator = Generator::new(seed);
        while run.position() < STEPS {
            // The first seed is the guided run as it is.
            let what =
                (seed > 0 && generator.chance(10)).then(|| intervention(&run, &mut generator)).flatten();
            if !what.is_some_and(|what| run.intervene(Tick(run.now().0), what)) && !run.forward() {
                break;
            }
        }
        for record in run.records() {
            course.write(format!("{:?} {:?} {:?}", record.at, record.node, record.happening).as_bytes());
        }
        for flight in run.flights() {
            let (from, to, ended) = (flight.from, flight.to, flight.ended_by);
            course.write(format!("{from} {to} {} {ended:?} {}", flight.sent_by, flight.lost).as_bytes());
        }
        let mut state = Html::new();
        run.state(&mut state);
        // What the reader reads, not how it is marked up.
        for text in state.as_str().split('<').filter_map(|piece| piece.split_once('>')) {
            states.write(text.1.as_bytes());
        }
    }
    (course.finish(), states.finish())
}

#[test]
fn what_plays_differently_has_another_version() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/versions.txt");
    let kept = std::fs::read_to_string(&file).unwrap_or_default();
    let kept: BTreeMap<[&str; 2], Vec<&str>> = kept
        .lines()
        .map(|line| line.split(' ').collect::<Vec<_>>())
        .map(|words| ([words[0], words[1]], words[2..].to_vec()))
        .collect();
    let is_update = std::env::var_os("UPDATE_GOLDEN").is_some();
    let (mut lines, mut problems) = (String::new(), Vec::new());
    for figure in REGISTRY.iter().filter_map(|entry| entry.run()) {
        let id = figure.info().id;
        for scenario in figure.scenarios() {
            let (course, states) = fingerprints(figure, scenario.id);
            let now = [figure.version().to_string(), format!("{course:016x}"), format!("{states:016x}")];
            writeln!(lines, "{id} {} {}", scenario.id, now.join(" ")).unwrap();
            let Some(before) = kept.get(&[id, scenario.id]).filter(|before| **before != now) else {
                continue;
            };
            let name = format!("{id}, {}", scenario.id);
            if before[0] == now[0] && before[1] != now[1] {
                problems.push(format!(
                    "{name} takes another course than in version {}: raise `Demo::VERSION`",
                    now[0]
                ));
            } else if !is_update {
                problems.push(format!(
                    "{name} isn't as kept: raise `Demo::VERSION` unless only words have changed, and keep it with \
                     UPDATE_GOLDEN=1"
                ));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    if is_update {
        std::fs::write(&file, &lines).unwrap();
    }
    assert_eq!(
        std::fs::read_to_string(&file).unwrap_or_default(),
        lines,
        "UPDATE_GOLDEN=1 keeps the runs there are"
    );
}
