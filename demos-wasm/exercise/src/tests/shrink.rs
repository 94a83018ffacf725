//! A failure among many requests and faults shrinks to those that it needs.

use demos_engine::sim::Action;
use serde_json::{Value, json};

use super::counter::{Flaws, failure, search, with};
use crate::simulation::properties::Failure;

/// What is left of a failure.
#[derive(Debug, PartialEq)]
struct Remains {
    property: &'static str,
    requests: usize,
    crashes: usize,
    duplicates: usize,
}

fn shrink(flaws: Flaws, faults: Value, is_untimed: bool, seed: u64) -> Remains {
    let test = json!({
        "name": "Faults", "faults": faults, "untimed": is_untimed, "minRequests": 8, "maxRequests": 12, "maxMessages": 5000,
        "schedules": 300,
    });
    with(flaws, json!([test]), || {
        let search = search(json!({ "mode": "check", "seed": seed }), 1000);
        let run = failure(&search);
        let Some(Failure::Safety { name, .. } | Failure::Liveness { name, .. }) = run.failure() else {
            panic!("no property is violated");
        };
        let count =
            |is: fn(&Action) -> bool| run.log.iter().filter_map(|entry| entry.action).filter(is).count();
        Remains {
            property: name,
            requests: count(|action| matches!(action, Action::Request(..))),
            crashes: count(|action| matches!(action, Action::Crash(_))),
            duplicates: count(|action| matches!(action, Action::Duplicate(_))),
        }
    })
}

#[test]
fn a_safety_violation_shrinks_to_two_requests_and_a_crash() {
    let flaws = Flaws { is_volatile: true, ..Flaws::default() };
    for (is_untimed, seed) in [false, true].into_iter().flat_map(|it| (0..5).map(move |seed| (it, seed))) {
        let remains = shrink(flaws, json!({ "crash": ["store"], "delay": true }), is_untimed, seed);
        assert_eq!(
            remains,
            Remains { property: "Unique", requests: 2, crashes: 1, duplicates: 0 },
            "{is_untimed} {seed}"
        );
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_stall_shrinks_to_one_request_even_if_it_depends_on_a_random_timeout() {
    let silent = Flaws { never_retries: true, ..Flaws::default() };
    let sluggish = Flaws { is_sluggish: true, ..Flaws::default() };
    for (case, (flaws, is_untimed)) in
        [(silent, false), (silent, true), (sluggish, true)].into_iter().enumerate()
    {
        for seed in 0..5 {
            let remains = shrink(flaws, json!({ "loss": true, "duplication": true }), is_untimed, seed);
            let expected = Remains { property: "Answered", requests: 1, crashes: 0, duplicates: 0 };
            assert_eq!(remains, expected, "case {case}, seed {seed}");
        }
    }
}
