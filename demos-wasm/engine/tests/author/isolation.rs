//! Tests the search on a bug that appears only after a long partition.

use demos_engine::cli::commands::Answer;
use demos_engine::cli::execute;

fn hunt(arguments: &str) -> Answer {
    execute(crate::chain::DEMOS, &Vec::from_iter(["hunt"].into_iter().chain(arguments.split(' ')))).unwrap()
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn hunt_finds_that_a_removed_head_overwrites_the_chain() {
    for first in [0, 1_000, 2_000] {
        let answer = hunt(&format!("--set accepts-stale=true --seed {first} --seeds 1000"));
        assert!(answer.code == 1 && answer.text.contains("no server in the chain holds it"), "{answer:?}");
    }
    assert_eq!(hunt("--seeds 200").code, 0);
}

#[test]
fn a_trace_says_when_a_timer_fired_early() {
    let text = hunt("--set accepts-stale=true --seeds 1000").text;
    let early: Vec<&str> = text.lines().filter(|line| line.ends_with(" ms early.)")).collect();
    assert!(early.iter().any(|line| line.contains("removes it from the chain")), "{text}");
    assert!(early.iter().all(|line| line.starts_with('*')), "{text}");
}
