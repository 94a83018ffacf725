//! Compares the linearizability checker with Stateright's `LinearizabilityTester`.

use std::collections::BTreeMap;

use demos::check::linearizability::{History, Kind, Outcome, Value, check};
use demos::sim::Rng;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

use super::random;

/// A map of registers as a Stateright sequential specification, which defines each operation's effect and result in
/// isolation.
#[derive(Clone, Debug, Default, PartialEq)]
struct Registers(BTreeMap<u32, Value>);

#[derive(Clone, Copy, Debug, PartialEq)]
enum Returned {
    Seen(Value),
    Done,
    Failed,
}

impl SequentialSpec for Registers {
    type Op = (u32, Kind);
    type Ret = Returned;

    fn invoke(&mut self, (key, kind): &Self::Op) -> Returned {
        let value = self.0.entry(*key).or_insert(Value::INITIAL);
        match *kind {
            Kind::Read => Returned::Seen(*value),
            Kind::Write(new) => {
                *value = new;
                Returned::Done
            }
            Kind::CompareAndSwap { from, .. } if from != *value => Returned::Failed,
            Kind::CompareAndSwap { to, .. } => {
                *value = to;
                Returned::Done
            }
        }
    }
}

/// Returns whether Stateright considers the history linearizable. Each Stateright thread performs one operation at a
/// time and stops after an unknown outcome, exactly like the processes in the random histories.
fn by_stateright(history: &History) -> bool {
    let mut events: Vec<(usize, usize, bool)> = Vec::new();
    for (number, operation) in history.operations().iter().enumerate() {
        events.push((operation.invoked, number, false));
        events.extend(operation.returned.map(|returned| (returned, number, true)));
    }
    events.sort_unstable();
    let mut tester = LinearizabilityTester::new(Registers::default());
    for (_, number, is_return) in events {
        let operation = &history.operations()[number];
        if is_return {
            let returned = match operation.outcome {
                Outcome::Saw(value) => Returned::Seen(value),
                Outcome::Mismatch | Outcome::Failed => Returned::Failed,
                Outcome::Done | Outcome::Unknown => Returned::Done,
            };
            tester.on_return(operation.process, returned).unwrap();
        } else {
            tester.on_invoke(operation.process, (operation.key.0, operation.kind)).unwrap();
        }
    }
    tester.is_consistent()
}

#[test]
fn the_verdict_matches_stateright_on_100_000_histories() {
    let (mut compared, mut not) = (0, 0);
    let mut seed = 0;
    while compared < 100_000 {
        seed += 1;
        let mut generator = Rng::new(!seed);
        let shape = random::small(&mut generator, 6);
        let history = random::history(&mut generator, shape);
        // Stateright can't represent an operation that definitely failed.
        if history.operations().iter().any(|operation| operation.outcome == Outcome::Failed) {
            continue;
        }
        let expected = by_stateright(&history);
        assert_eq!(check(&history).is_linearizable(), expected, "seed {seed}: {history:#?}");
        compared += 1;
        not += usize::from(!expected);
    }
    assert!((20_000..80_000).contains(&not), "{not} aren't linearizable");
}
