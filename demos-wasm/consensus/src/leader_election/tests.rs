//! Tests of the algorithms' guarantees. `tests/every_demo.rs` has the tests for all demos.

use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::explore::{Fault, Hint, RandomSearch, RunLength, find_stall};
use demos_engine::figure::{Settings, Value};
use demos_engine::run::DemoRun;
use demos_engine::sim::{Action, Intervention, NodeId};
use demos_testing::sample;

const ALGORITHMS: [&str; 3] = ["bully", "ring", "lease"];

fn settings(algorithm: &str, nodes: i64, seed: u64) -> Settings {
    let options = vec![
        ("algorithm".to_owned(), Value::Text(algorithm.to_owned())),
        ("nodes".to_owned(), Value::Integer(nodes)),
    ];
    // Select a mission, which has no scripted events, so that only the test intervenes in the run.
    Settings { seed, scenario: Some("no-leader".to_owned()), options }
}

fn open(algorithm: &str, nodes: i64, seed: u64) -> DemoRun {
    registered("leader-election").open(&settings(algorithm, nodes, seed)).unwrap()
}

fn play_until(run: &mut DemoRun, at: u64) {
    while run.now().0 < at && run.forward() {}
}

/// Returns the servers that are drawn as leaders.
fn believers(run: &DemoRun) -> Vec<NodeId> {
    let mut lanes = std::collections::BTreeMap::new();
    for record in run.records() {
        if let (Some(node), Some(lane)) = (record.node, &record.lane) {
            lanes.insert(node, lane.class);
        }
    }
    lanes.into_iter().filter(|(_, class)| *class == "leader").map(|(node, _)| node).collect()
}

fn broken(run: &DemoRun) -> Vec<String> {
    run.verdicts().into_iter().filter_map(|verdict| verdict.broken).collect()
}

/// All three algorithms assume accurate clocks and no partitions or pauses. Any node may crash, including the store.
#[test]
fn while_the_assumptions_hold_there_is_one_leader_despite_crashes() {
    for (algorithm, nodes) in ALGORITHMS.into_iter().flat_map(|algorithm| [(algorithm, 3), (algorithm, 5)]) {
        for seed in 0..sample(cases(200, 200)) {
            let mut run = open(algorithm, nodes, seed);
            let mut random = demos_engine::sim::Rng::new(seed);
            let count = run.roster().len() as u64;
            for _ in 0..12 {
                let at = run.now().0 + random.within(&(1..=400));
                play_until(&mut run, at);
                let id = run.roster().at(u8::try_from(random.within(&(0..=count - 1))).unwrap());
                let action = if run.is_up(id) { Intervention::Crash(id) } else { Intervention::Restart(id) };
                assert!(run.intervene(run.now(), action));
            }
            assert_eq!(broken(&run), Vec::<String>::new(), "{algorithm}, {nodes} servers, seed {seed}");
            for id in run.roster().ids().filter(|&id| !run.is_up(id)).collect::<Vec<_>>() {
                run.intervene(run.now(), Intervention::Restart(id));
            }
            let end = run.now().0 + 2_000;
            play_until(&mut run, end);
            assert_eq!(broken(&run), Vec::<String>::new(), "{algorithm}, {nodes} servers, seed {seed}");
            let leaders = believers(&run);
            assert_eq!(leaders.len(), 1, "{algorithm}, {nodes} servers, seed {seed}: {leaders:?}");
            if algorithm != "lease" {
                assert_eq!(leaders[0].number(), u8::try_from(nodes).unwrap(), "the highest");
            }
        }
    }
}

/// A lease requires accurate clocks and no pauses, but makes no assumptions about the network.
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn however_late_messages_are_a_lease_has_one_holder_at_a_time() {
    let faults = &[
        Fault::Crash,
        Fault::PowerFailure,
        Fault::Restart,
        Fault::Isolate,
        Fault::Split,
        Fault::Cut,
        Fault::Lose,
        Fault::Duplicate,
    ];
    let hint = Hint::ANYTHING.with_faults(faults).with_stale_percent(0);
    let figure = registered("leader-election");
    let schedules = cases(2_000, 2_000);
    let mut hunt = RandomSearch::new(figure, settings("lease", 3, 0), hint, schedules);
    while !hunt.is_over() {
        hunt.advance(10_000);
    }
    let found = hunt.take_found().map(|found| (found.seed, found.violation.evidence));
    assert_eq!((found, hunt.tried()), (None, schedules));
}

#[test]
fn after_a_crash_the_leader_is_the_next_highest_or_none_or_the_lease_holder() {
    for (algorithm, expected) in [("bully", Some(NodeId(1))), ("ring", None)] {
        let mut run = open(algorithm, 3, 1);
        run.intervene(run.now(), Intervention::Crash(NodeId(2)));
        play_until(&mut run, 3_000);
        assert_eq!(believers(&run).first().copied(), expected, "{algorithm}");
    }
    let mut run = open("lease", 3, 1);
    let first = believers(&run)[0];
    run.intervene(run.now(), Intervention::Crash(first));
    play_until(&mut run, 3_000);
    assert!(believers(&run).len() == 1 && believers(&run)[0] != first);
}

#[test]
fn a_paused_holder_is_one_of_two_leaders_but_no_lease_has_two_holders() {
    let mut run = open("lease", 3, 1);
    let first = believers(&run)[0];
    run.intervene(run.now(), Intervention::Pause(first));
    play_until(&mut run, 1_000);
    assert_eq!(believers(&run).len(), 2);
    let verdicts = run.verdicts();
    assert!(verdicts[0].broken.is_some() && verdicts[1].broken.is_none(), "{verdicts:?}");
    // The server discovers the expiry only when it resumes.
    run.intervene(run.now(), Intervention::Resume(first));
    play_until(&mut run, 1_200);
    assert!(believers(&run).len() == 1 && believers(&run)[0] != first);
    assert!(run.records().iter().all(|record| !matches!(record.action, Some(Action::Crash(_)))));
}

#[test]
fn a_note_is_shown_even_if_the_last_action_of_its_cue_is_impossible() {
    let settings = Settings { scenario: Some("frozen-holder".to_owned()), ..Settings::default() };
    let mut run = registered("leader-election").open(&settings).unwrap();
    play_until(&mut run, 5_000);
    let notes: Vec<_> = run.records().iter().filter_map(|record| record.note.as_deref()).collect();
    assert!(notes.iter().any(|note| note.starts_with("The old leader resumes")), "{notes:?}");
}

#[test]
fn a_store_that_forgets_a_running_lease_breaks_the_epoch_and_one_that_remembers_does_not() {
    let store = NodeId(3);
    for forgets in [false, true] {
        let mut run = open("lease", 3, 1);
        let first = believers(&run)[0];
        let wipe = forgets.then_some(Intervention::Wipe(store));
        let actions = [Intervention::Cut(first, store), Intervention::Crash(store)];
        for action in actions.into_iter().chain(wipe).chain([Intervention::Restart(store)]) {
            assert!(run.intervene(run.now(), action));
        }
        play_until(&mut run, 1_500);
        assert_ne!(believers(&run), [first]);
        assert_eq!(run.verdicts()[1].broken.is_some(), forgets);
    }
}

#[test]
fn failed_elections_are_counted_past_255() {
    let settings = Settings { scenario: Some("gap".to_owned()), ..Settings::default() };
    let mut run = registered("leader-election").open(&settings).unwrap();
    play_until(&mut run, 40_000);
    let because = run.judge(0, demos_engine::lesson::Choice::Answer(1)).unwrap().because;
    let attempts: u32 = because.split(' ').find_map(|word| word.parse().ok()).unwrap();
    assert!(attempts > 300, "{because}");
}

#[test]
fn every_algorithm_settles_on_one_leader_once_faults_stop() {
    let figure = registered("leader-election");
    for (algorithm, nodes) in ALGORITHMS.into_iter().flat_map(|algorithm| [(algorithm, 3), (algorithm, 5)]) {
        for seed in 0..sample(25) {
            let stall = find_stall(figure, &settings(algorithm, nodes, seed), RunLength::Short);
            assert_eq!(stall.map(|stall| stall.evidence), None, "{algorithm}, {nodes} servers, seed {seed}");
        }
    }
}

#[test]
fn the_scene_shows_the_lease_record_and_the_time_with_two_leaders() {
    let settings = Settings { scenario: Some("frozen-holder".to_owned()), ..Settings::default() };
    let mut run = registered("leader-election").open(&settings).unwrap();
    assert!(
        run.describe().contains("lease 1 to S") && !run.describe().contains("brain"),
        "{}",
        run.describe()
    );
    play_until(&mut run, 800);
    let scene = run.describe();
    assert!(scene.contains("lease 2 to S") && scene.contains("Split brain began"), "{scene}");
    assert!(scene.contains("acts as leader") && scene.contains("1 leader"), "{scene}");
}

#[test]
fn a_resumed_leader_is_shown_with_its_pause_and_its_expired_lease() {
    let settings = demos_engine::player::parse_settings("scenario=frozen-holder");
    let run = demos_engine::player::pace::guided(registered("leader-election"), &settings).unwrap();
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    for label in [
        ">paused<",
        ">stale leader<",
        ">lease expires<",
        ">lease 1 expired<",
        ">2 leaders<",
        ">conflicting writes<",
    ] {
        assert_eq!(html.as_str().matches(label).count(), 1, "{label}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn labels_fit_with_every_algorithm_and_size() {
    for (algorithm, nodes) in ALGORITHMS.into_iter().flat_map(|name| [(name, 3), (name, 4), (name, 5)]) {
        for scenario in ["cut-off", "frozen-holder"] {
            let settings = Settings { scenario: Some(scenario.to_owned()), ..settings(algorithm, nodes, 0) };
            let mut run = registered("leader-election").open(&settings).unwrap();
            while run.now().0 < 900 && run.forward() {
                if run.position().is_multiple_of(5) {
                    let problems = run.scene_problems(run.now().time());
                    assert_eq!(problems, [""; 0], "{scenario}, {algorithm}, {nodes} servers");
                }
            }
        }
    }
}
