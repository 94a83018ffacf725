//! Tests specific to this demo. `tests/every_demo.rs` has the tests for all demos, and `tests/coordination` compares
//! the store with real etcd responses.

use super::node::{DESKS, STORE, price};
use super::{Etcd, RAISE};
use crate::registered;
use demos_engine::conformance::cases;
use demos_engine::figure::{Settings, Value};
use demos_engine::lesson::Choice;
use demos_engine::run::DemoRun;
use demos_engine::sim::Intervention;
use demos_testing::harness::{Harness, assert_final_scene};

/// Plays a guided run to its end. `off` names a rule to disable, or is empty.
fn played(scenario: &str, seed: u64, off: &str) -> DemoRun {
    let options = (!off.is_empty()).then(|| (off.to_owned(), Value::Flag(false))).into_iter().collect();
    let settings = Settings { seed, scenario: Some(scenario.to_owned()), options };
    let mut run = registered("etcd").open(&settings).unwrap();
    while run.is_guided() && run.forward() {}
    run
}

#[test]
fn each_question_has_the_answer_that_its_rules_give_with_every_seed() {
    for (scenario, off, right) in [
        ("away", "", 0),
        ("away", "resume", 2),
        ("compacted", "", 1),
        ("compacted", "told", 2),
        ("race", "", 0),
        ("race", "compare", 1),
        ("owner", "", 1),
        ("owner", "attach", 0),
    ] {
        for seed in 0..cases(50, 50) {
            let run = played(scenario, seed, off);
            let judgment = run.judge(0, Choice::Answer(0)).unwrap();
            let because = judgment.because;
            assert_eq!(
                judgment.right,
                Some(Choice::Answer(right)),
                "{scenario} without {off}, seed {seed}: {because}"
            );
        }
    }
}

#[test]
fn a_write_whose_response_is_lost_is_not_retried() {
    let mut run = Harness::<Etcd>::open(&[], 0);
    let stored = |run: &Harness<Etcd>| {
        price(run.world().node(STORE).process.server().unwrap().store.versions()).unwrap().0
    };
    run.request(DESKS[0], RAISE);
    while stored(&run) == 10 && run.0.forward() {}
    run.apply(Intervention::Cut(STORE, DESKS[0]));
    run.apply(Intervention::Heal);
    run.wait(2_000);
    assert!(run.has_logged("doesn’t retry"));
    assert_eq!(stored(&run), 11);
}

#[test]
fn the_final_scene_shows_cause_and_outcome() {
    assert_final_scene::<Etcd>(
        "away",
        &[
            "shows €14 and waits for revision 7",
            "broke the watch has healed",
            "3 revisions were replayed",
            "Caught up",
        ],
    );
    assert_final_scene::<Etcd>("compacted", &["missed revision 4", "missed revision 5", "Listed again"]);
    assert_final_scene::<Etcd>("race", &["write of €11 failed with a conflict", "the price is €12"]);
    assert_final_scene::<Etcd>("owner", &["at revision 5", "key has a lease"]);
}

#[test]
fn a_pause_shows_the_shop_behind_the_partition() {
    let mut run = registered("etcd").open(&Settings::default()).unwrap();
    let mut pauses = Vec::new();
    while run.is_guided() && run.forward() {
        if run.records().last().is_some_and(|record| record.note.is_some()) {
            pauses.push(run.describe());
        }
    }
    let is_behind = |scene: &String| {
        ["A partition separates", "shows €11", "2 changes behind"].iter().all(|words| scene.contains(words))
    };
    assert!(pauses.iter().any(is_behind), "{pauses:#?}");
}
