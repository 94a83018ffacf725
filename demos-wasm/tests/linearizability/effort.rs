//! Measures the search effort on long histories by counting configurations, because counts are the same on every
//! machine.

use demos::check::just_in_time::{Verdict, verdict};
use demos::check::linearizability::{
    CONFIGURATIONS_MAX, History, Key, Kind, Outcome, Value, Verdict as Judged, check, check_within,
};
use demos::sim::Rng;

use super::random::{self, Shape};

/// A thousand operations from twenty clients that are never idle. One in ten has an unknown outcome.
const LONG: Shape = Shape { clients: 20, operations: 1_000, keys: 1, values: 5, unknown: 10, fabricated: 0 };

/// Returns the most configurations that the checker visits for a single history in each of three groups: linearizable
/// histories, histories with one corrupted read, and histories in which 1% of outcomes are fabricated.
fn efforts(shape: Shape, seeds: std::ops::Range<u64>) -> [usize; 3] {
    let mut max_efforts = [0; 3];
    for seed in seeds {
        let history = random::history(&mut Rng::new(seed), shape);
        let fabricated = random::history(&mut Rng::new(seed), Shape { fabricated: 1, ..shape });
        let cases = [
            (&history, Some(true)),
            (&random::with_corrupted_read(&history), Some(false)),
            (&fabricated, None),
        ];
        for (place, (history, expected)) in cases.into_iter().enumerate() {
            let (verdict, visited) = check_within(history, CONFIGURATIONS_MAX, &mut |_| {});
            assert!(expected.is_none_or(|expected| verdict.is_linearizable() == expected), "seed {seed}");
            max_efforts[place] = max_efforts[place].max(visited);
        }
    }
    max_efforts
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_thousand_operations_of_twenty_clients_take_few_configurations() {
    // Test histories with almost no repeated values first, then histories with a few recurring values, which are harder
    // to check.
    let max_efforts = efforts(Shape { values: 1_000_000, ..LONG }, 0..5);
    assert!(max_efforts.iter().all(|&visited| visited < 10_000), "{max_efforts:?}");
    let max_efforts = efforts(LONG, 0..1);
    assert!(max_efforts.iter().all(|&visited| visited < 200_000), "{max_efforts:?}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn five_thousand_operations_of_twenty_clients_are_judged_whatever_is_wrong_with_them() {
    let long = Shape { operations: 5_000, ..LONG };
    let [right, corrupted, _] = efforts(Shape { values: 1_000_000, ..long }, 0..1);
    assert!(right < 10_000 && corrupted < 20_000, "{right}, {corrupted}");
    // The checker can refute the corrupted read from the operations shortly before it, so doing so takes little more
    // effort than finding a valid order.
    let history = random::history(&mut Rng::new(0), long);
    let (verdict, visited) =
        check_within(&random::with_corrupted_read(&history), CONFIGURATIONS_MAX, &mut |_| {});
    assert!(matches!(verdict, Judged::Not { .. }) && visited < 60_000, "{visited}");
}

#[test]
fn a_search_is_given_up_after_a_fixed_number_of_configurations_and_says_how_far_it_came() {
    let history = random::history(&mut Rng::new(0), Shape { operations: 3_000, ..LONG });
    let mut reports = Vec::new();
    let (verdict, visited) = check_within(&history, 5_000, &mut |progress| reports.push(progress));
    let Judged::Undecided { reached } = verdict else { panic!("{verdict:?}") };
    assert_eq!(visited, 5_000);
    assert!((100..history.events()).contains(&reached), "{reached}");
    assert!(
        reports.len() == 1 && reports[0].event <= reached && reports[0].configurations < 5_000,
        "{reports:?}"
    );
    assert_eq!(check_within(&history, 5_000, &mut |_| {}), (verdict, visited));
}

#[test]
#[ignore = "minutes: cargo test --profile bench -p demos-wasm -- --ignored --nocapture a_table"]
fn a_table_of_efforts() {
    println!("values, unknown: most configurations if linearizable, one read spoilt, 1 % made up");
    for (values, unknown) in
        [2, 5, 20, 1_000_000].into_iter().flat_map(|values| [0, 10, 40].map(|unknown| (values, unknown)))
    {
        let max_efforts = efforts(Shape { values, unknown, ..LONG }, 0..8);
        println!("{values}, {unknown} %: {max_efforts:?}");
    }
}

/// Builds a history of `count` concurrent writes that never complete, as when a partitioned leader keeps accepting
/// writes. Also returns the indices of the writes.
fn open_writes(count: u32) -> (History, Vec<usize>) {
    let mut history = History::new();
    let writes = (1..=count).map(|value| history.invoke(value, Key(0), Kind::Write(Value(value)))).collect();
    (history, writes)
}

#[test]
fn the_forward_checker_is_undecided_with_too_many_states() {
    let (mut history, writes) = open_writes(40);
    assert_eq!(verdict(&history), Verdict::Linearizable, "nobody was told anything");
    for write in writes {
        history.complete(write, Outcome::Done);
        assert_ne!(verdict(&history), Verdict::NotLinearizable);
    }
    assert_eq!(verdict(&history), Verdict::Undecided);
    let read = history.invoke(0, Key(0), Kind::Read);
    history.complete(read, Outcome::Saw(Value(41)));
    assert!(!check(&history).is_linearizable(), "nobody wrote 41");
    assert_eq!(verdict(&history), Verdict::Undecided, "and it doesn't say that all is well");
}

#[test]
fn the_forward_checker_is_undecided_with_too_many_pending_operations() {
    let judged = |count| {
        let (mut history, _) = open_writes(count);
        let read = history.invoke(0, Key(1), Kind::Read);
        history.complete(read, Outcome::Saw(Value::INITIAL));
        verdict(&history)
    };
    assert_eq!(judged(64), Verdict::Linearizable);
    assert_eq!(judged(65), Verdict::Undecided);
}

#[test]
fn a_violation_on_one_key_outweighs_an_undecided_key() {
    let (mut history, _) = open_writes(65);
    let read = history.invoke(0, Key(1), Kind::Read);
    history.complete(read, Outcome::Saw(Value(1)));
    assert_eq!(verdict(&history), Verdict::NotLinearizable);
}
