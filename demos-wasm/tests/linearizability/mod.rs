//! Tests the linearizability checker against anomalies from the literature, brute force, and Stateright's tester, and
//! on histories as long as those from tests of real stores.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

mod anomalies;
mod differential;
mod effort;
mod random;
#[cfg(feature = "comparisons")]
mod stateright;

use demos::check::linearizability::{History, Kind, Operation, Outcome, Value, Verdict, check};

/// Whether `order` is a valid linearization of a history: it respects real time, reproduces every operation's result,
/// and includes every operation that definitely happened.
fn is_explained_by(history: &History, order: &[usize]) -> bool {
    let operations = history.operations();
    let is_noted = |operation: &Operation| match operation.kind {
        Kind::Read => matches!(operation.outcome, Outcome::Saw(_)),
        Kind::Write(_) | Kind::CompareAndSwap { .. } => {
            !matches!(operation.outcome, Outcome::Failed | Outcome::Unknown)
        }
    };
    let is_complete = operations
        .iter()
        .enumerate()
        .all(|(number, operation)| !is_noted(operation) || order.contains(&number));
    let respects_real_time = order.iter().enumerate().all(|(place, &later)| {
        order[..place].iter().all(|&earlier| {
            earlier != later
                && operations[later].returned.is_none_or(|returned| returned > operations[earlier].invoked)
        })
    });
    let mut values = std::collections::BTreeMap::new();
    let is_legal = order.iter().all(|&number| {
        let operation = &operations[number];
        let value = values.entry(operation.key).or_insert(Value::INITIAL);
        take_effect(value, operation)
    });
    is_complete && respects_real_time && is_legal
}

/// Applies an operation to a register. Returns `false` if its recorded result is impossible.
fn take_effect(value: &mut Value, operation: &Operation) -> bool {
    match (operation.kind, operation.outcome) {
        (_, Outcome::Failed) => false,
        (Kind::Read, Outcome::Saw(seen)) => seen == *value,
        (Kind::Read, _) => true,
        (Kind::Write(new), _) => {
            *value = new;
            true
        }
        (Kind::CompareAndSwap { from, .. }, Outcome::Mismatch) => from != *value,
        (Kind::CompareAndSwap { from, to }, _) => {
            let is_expected = from == *value;
            if is_expected {
                *value = to;
            }
            is_expected
        }
    }
}

/// Checks a history and verifies the order that the checker gives as evidence. Returns the length of the shortest
/// nonlinearizable prefix, or `None` if the history is linearizable.
fn judge(history: &History) -> Option<usize> {
    match check(history) {
        Verdict::Linearizable { order } => {
            assert!(is_explained_by(history, &order), "{order:?} explains nothing: {history:#?}");
            None
        }
        Verdict::Not { smallest_prefix, operation, before } => {
            assert_eq!(history.operations()[operation].returned, Some(smallest_prefix - 1));
            let earlier = history.prefix(smallest_prefix - 1);
            assert!(is_explained_by(&earlier, &before), "{before:?} explains nothing: {earlier:#?}");
            Some(smallest_prefix)
        }
        Verdict::Undecided { .. } => panic!("given up: {history:#?}"),
    }
}
