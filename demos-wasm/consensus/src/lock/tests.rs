//! Tests specific to this demo. The tests shared by all demos are in `tests/every_demo.rs`.

use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::figure::{Settings, Value};
use demos_engine::run::DemoRun;
use demos_engine::sim::{Intervention, NodeId, Rng};

const CLIENTS: [NodeId; 2] = [NodeId(2), NodeId(3)];

fn open(scenario: &str, seed: u64, off: &[&str]) -> DemoRun {
    let options = off.iter().map(|rule| ((*rule).to_owned(), Value::Flag(false))).collect();
    let settings = Settings { seed, scenario: Some(scenario.to_owned()), options };
    registered("lock").open(&settings).unwrap()
}

fn broken(run: &DemoRun) -> Vec<&'static str> {
    run.verdicts().iter().filter(|verdict| verdict.broken.is_some()).map(|verdict| verdict.name).collect()
}

#[test]
fn each_safeguard_behaves_as_described_with_every_seed() {
    let late = ["Write order", "Durability of orders"];
    for (scenario, off, expected) in [
        ("frozen", &[][..], &late[..]),
        ("looked", &[], &late),
        ("refused", &[], &[]),
        ("refused", &["fencing"], &late),
        ("read-first", &[], &late[1..]),
    ] {
        for seed in 0..cases(50, 50) {
            let mut run = open(scenario, seed, off);
            while run.is_guided() && run.forward() {}
            assert_eq!(broken(&run), expected, "{scenario} without {off:?}, seed {seed}");
        }
    }
}

/// Only crashes and restarts clients. No client is paused, and all clocks are accurate.
#[test]
fn the_lock_is_enough_without_pauses_or_clock_errors() {
    for seed in 0..cases(100, 100) {
        let mut run = open("lose-an-order", seed, &[]);
        let mut random = Rng::new(seed);
        for _ in 0..8 {
            run.seek(run.position() + usize::try_from(random.within(&(1..=40))).unwrap());
            let client = CLIENTS[usize::try_from(random.within(&(0..=1))).unwrap()];
            run.intervene(run.now(), Intervention::Crash(client));
            run.seek(run.position() + 10);
            run.intervene(run.now(), Intervention::Restart(client));
        }
        assert_eq!(broken(&run), [""; 0], "seed {seed}");
    }
}

#[test]
fn the_scene_shows_the_cause_and_the_outcome() {
    for (scenario, expected, absent) in [
        ("frozen", &["its lease has expired", "contains lamp", "overwrote the desk order"][..], "rejected"),
        ("refused", &["contains desk", "has seen is 4", "token 2 is lower than 4"], "overwrote"),
        ("read-first", &["contains desk", "overwrote the lamp order"], "rejected"),
    ] {
        let mut run = open(scenario, 0, &[]);
        while run.is_guided() && run.forward() {}
        let scene = run.describe().to_lowercase();
        assert!(
            expected.iter().all(|words| scene.contains(words)) && !scene.contains(absent),
            "{scenario}: {scene}"
        );
    }
}

#[test]
fn the_narration_mentions_the_lease_check_only_if_the_client_makes_one() {
    for (scenario, has_check) in [("frozen", false), ("looked", true)] {
        let mut run = open(scenario, 0, &[]);
        while run.is_guided() && run.forward() {}
        let mut notes = run.records().iter().filter_map(|record| record.note.as_deref());
        assert_eq!(notes.any(|note| note.contains("checked")), has_check, "{scenario}");
    }
}

#[test]
fn the_holder_keeps_its_padlock_until_the_service_releases_the_lock() {
    let mut run = open("frozen", 0, &[]);
    while run.is_guided() && run.forward() {}
    let mut html = demos_engine::view::Html::new();
    run.static_picture(demos_engine::scene::Arrangement::Wide, run.now().time(), &mut html);
    assert!(run.describe().contains("holds the lock") && html.as_str().contains(">lock<"));
}

#[test]
fn tokens_are_mentioned_only_while_fencing_is_on() {
    for (scenario, has_fencing) in [("frozen", false), ("looked", false), ("refused", true)] {
        let mut run = open(scenario, 0, &[]);
        let mut html = demos_engine::view::Html::new();
        while run.is_guided() && run.forward() {
            run.picture(run.now().time(), None, false, &mut html);
        }
        let mut text = html.into_string().replace("class=\"token", "");
        text.extend(run.records().iter().filter_map(|record| record.note.as_deref()));
        assert_eq!(text.contains("token"), has_fencing, "{scenario}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn labels_fit_when_the_file_is_long() {
    for scenario in ["frozen", "refused", "read-first"] {
        let mut run = open(scenario, 0, &[]);
        while run.now().0 < 8_000 && run.forward() {
            assert_eq!(run.scene_problems(run.now().time()), [""; 0], "{scenario} at {}", run.now());
        }
        assert!(run.describe().contains(" more"), "{}", run.describe());
    }
}
