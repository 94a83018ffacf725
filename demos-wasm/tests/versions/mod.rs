//! Checks that a demo gets a new version whenever its behavior changes, so that an old link never silently plays a
//! different run.
//!
//! `DEMO.txt` has a line for each guided run and mission: its id, the demo's version, and the two halves of a
//! [fingerprint](demos::run::RunFingerprint) over many runs with random faults. The fingerprint doesn't cover wording
//! or drawings. `DEMOS=lock UPDATE_EXPECT=1 cargo test -p demos-wasm versions:: -- --include-ignored` rewrites one
//! demo's file.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

mod command;
mod links;

use std::hash::Hasher;
use std::path::Path;

use demos::editor::DemoEntry;
use demos::figure::{Figure, Settings};
use demos::run::DemoRun;
use demos::sim::{Fingerprint, Groups, Intervention, NodeId, Rng};

const SCENARIO_SEEDS: u64 = 40;
/// The number of seeds per mission. A few are enough, because a mission starts from fixed settings and uses the same
/// protocol as the guided runs.
const MISSION_SEEDS: u64 = 4;
const STEPS: usize = 400;

/// Returns a random intervention that a reader could make.
fn intervention(run: &DemoRun, generator: &mut Rng) -> Option<Intervention> {
    let roster = run.roster();
    let mut draw = |count: usize| usize::try_from(generator.within(&(0..=count as u64 - 1))).unwrap();
    let node: NodeId = roster.ids().nth(draw(roster.len()))?;
    Some(match draw(10) {
        0 if run.is_up(node) => Intervention::Crash(node),
        0 => Intervention::Restart(node),
        1 => Intervention::Partition(Groups::alone(roster.position(node))),
        2 => Intervention::Heal,
        3 => Intervention::fire_timer(node, None),
        4 => Intervention::Pause(node),
        5 => Intervention::Resume(node),
        _ => {
            // Sort the commands, so that reordering a demo's buttons doesn't change the fingerprint.
            let mut commands: Vec<_> = run.requests(node).into_iter().map(|(command, _)| command).collect();
            commands.sort_unstable();
            Intervention::Request(node, *commands.get(draw(commands.len().max(1)))?)
        }
    })
}

/// Computes the golden file's line for a guided run or a mission.
fn line(figure: &dyn Figure, scenario: &str, seeds: u64) -> String {
    let (mut events, mut states) = (Fingerprint::default(), Fingerprint::default());
    for seed in 0..seeds {
        let settings = Settings { seed, scenario: Some(scenario.to_owned()), options: Vec::new() };
        let mut run = figure.open(&settings).unwrap();
        let mut generator = Rng::new(seed);
        while run.position() < STEPS {
            // The first seed plays the guided run without interventions.
            let what =
                (seed > 0 && generator.chance(10)).then(|| intervention(&run, &mut generator)).flatten();
            if !what.is_some_and(|what| run.intervene(run.now(), what)) && !run.forward() {
                break;
            }
        }
        let fingerprint = run.fingerprint(run.position());
        events.write_u64(fingerprint.events);
        states.write_u64(fingerprint.states);
    }
    format!("{scenario} {} {:016x} {:016x}\n", figure.version(), events.finish(), states.finish())
}

/// Returns the IDs of the scenarios whose event fingerprint has changed although the demo's version hasn't.
fn needs_new_version<'a>(recorded: &str, current: &'a str) -> Vec<&'a str> {
    let changed = current.lines().filter_map(|line| {
        let new: Vec<&str> = line.split(' ').collect();
        let mut old = recorded.lines().map(|line| line.split(' ').collect::<Vec<_>>());
        old.any(|old| old[..2] == new[..2] && old[2] != new[2]).then_some(new[0])
    });
    changed.collect()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_demo_that_plays_differently_has_a_new_version() {
    for figure in crate::selected().filter_map(DemoEntry::run) {
        let id = figure.info().id;
        let scenarios = figure.scenarios().into_iter().map(|it| line(figure, it.id, SCENARIO_SEEDS));
        let missions = figure.missions().into_iter().map(|it| line(figure, it.id, MISSION_SEEDS));
        let current: String = scenarios.chain(missions).collect();
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/versions/{id}.txt"));
        let recorded = std::fs::read_to_string(&file).unwrap_or_default();
        let changed = needs_new_version(&recorded, &current);
        assert!(changed.is_empty(), "{id}: the events of {changed:?} have changed; raise `Demo::VERSION`");
        // If only this differs, raise `Demo::VERSION` if the protocol computes other values, but not after a refactoring.
        expect_test::expect_file![file].assert_eq(&current);
    }
}

#[test]
fn only_changed_events_in_the_same_version_are_refused() {
    let recorded = "a 1 e s\nb 1 e s\nc 1 e s\n";
    assert_eq!(needs_new_version(recorded, "a 1 E s\nb 2 E S\nc 1 e S\nd 1 E S\n"), ["a"]);
}
