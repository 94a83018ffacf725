//! Tests which law is violated when each rule is disabled, and the shortest history that shows the violation.

use super::{Element, Kind, Rules, Update};
use crate::crdt::ghost::counterexample::{Law, Move, smallest};
use crate::crdt::node::kind::{DisabledRule, Replication};
use crate::crdt::node::payload::Value;
use demos_engine::sim::NodeId;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

#[test]
fn with_all_rules_no_small_history_breaks_a_law() {
    for kind in Kind::ALL {
        for replication in [Replication::State, Replication::Operation] {
            let found = smallest(Rules::of(kind), replication, 4);
            assert_eq!(found.counterexample, None, "{kind:?} by {replication:?}");
            assert!(found.examined > 60, "{kind:?} by {replication:?}: {}", found.examined);
        }
    }
}

/// The first law that is violated when a rule is disabled, and the number of steps needed to violate it.
fn first(kind: Kind, broken_rule: DisabledRule, replication: Replication) -> (Law, usize) {
    let found = smallest(Rules::of(kind).without(broken_rule), replication, 6);
    let counterexample = found.counterexample.unwrap_or_else(|| {
        panic!("{broken_rule:?} breaks nothing in {} situations of {kind:?}", found.examined)
    });
    assert!(
        counterexample.law == Law::Meant || counterexample.sides[0] != counterexample.sides[1],
        "the sides differ"
    );
    (counterexample.law, counterexample.history.len())
}

#[test]
fn each_disabled_rule_violates_the_law_that_it_protects() {
    use DisabledRule::*;
    use Kind::*;
    use Replication::*;
    let expected = [
        (GCounter, SumForMax, State, (Law::Idempotent, 1)),
        (PnCounter, SumForMax, State, (Law::Idempotent, 1)),
        (GCounter, OneEntry, State, (Law::Meant, 3)),
        (PnCounter, OneEntry, State, (Law::Meant, 3)),
        (TwoPhaseSet, NoTombstones, State, (Law::Inflating, 2)),
        (LwwSet, NoTombstones, State, (Law::Inflating, 2)),
        (OrSet, NoTags, State, (Law::Inflating, 3)),
        (OrSet, NoContext, State, (Law::Inflating, 2)),
        (MvRegister, NoContext, State, (Law::Inflating, 2)),
        (LwwRegister, TiesByArrival, State, (Law::Commutative, 2)),
        (GCounter, NoDeduplication, Operation, (Law::Convergent, 3)),
        (PnCounter, NoDeduplication, Operation, (Law::Convergent, 3)),
        (OrSet, NoDeduplication, Operation, (Law::Meant, 4)),
        (MvRegister, NoDeduplication, Operation, (Law::Meant, 4)),
        (OrSet, NoCausalOrder, Operation, (Law::Convergent, 4)),
        (MvRegister, NoCausalOrder, Operation, (Law::Convergent, 4)),
        (TwoPhaseSet, NoTombstones, Operation, (Law::Meant, 3)),
        (LwwSet, NoTombstones, Operation, (Law::Meant, 4)),
        (OrSet, NoTags, Operation, (Law::Meant, 5)),
        (LwwSet, TiesByArrival, State, (Law::Meant, 5)),
        (LwwSet, TiesByArrival, Operation, (Law::Meant, 5)),
        (LwwRegister, TiesByArrival, Operation, (Law::Meant, 3)),
        (LwwSet, ClockAlone, State, (Law::Meant, 3)),
        (LwwSet, ClockAlone, Operation, (Law::Meant, 3)),
        (LwwRegister, ClockAlone, State, (Law::Meant, 3)),
        (LwwRegister, ClockAlone, Operation, (Law::Meant, 3)),
    ];
    for (kind, broken_rule, replication, law) in expected {
        assert_eq!(
            first(kind, broken_rule, replication),
            law,
            "{kind:?} with {broken_rule:?} by {replication:?}"
        );
    }
    // Check that the list covers exactly the combinations in which a rule applies.
    for kind in Kind::ALL {
        for broken_rule in DisabledRule::ALL {
            for replication in [State, Operation] {
                let listed =
                    expected.iter().any(|(k, b, r, _)| (*k, *b, *r) == (kind, broken_rule, replication));
                assert_eq!(
                    listed,
                    broken_rule.concerns(kind, replication),
                    "{kind:?} {broken_rule:?} {replication:?}"
                );
            }
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn disabling_an_irrelevant_rule_violates_nothing() {
    for kind in Kind::ALL {
        for broken_rule in DisabledRule::ALL {
            for replication in [Replication::State, Replication::Operation] {
                if !broken_rule.concerns(kind, replication) {
                    let found = smallest(Rules::of(kind).without(broken_rule), replication, 4);
                    assert_eq!(found.counterexample, None, "{kind:?} {broken_rule:?} {replication:?}");
                }
            }
        }
    }
}

#[test]
fn a_plain_integer_merged_by_max_loses_one_of_two_increments() {
    let rules = Rules::of(Kind::GCounter).without(DisabledRule::OneEntry);
    let counterexample = smallest(rules, Replication::State, 4).counterexample.unwrap();
    assert_eq!(
        counterexample.history,
        [
            Move::Update(S1, Update::Increment),
            Move::Update(S2, Update::Increment),
            Move::Merge { into: S1, from: S2 },
        ]
    );
    assert_eq!(counterexample.states[0].value(Kind::GCounter), Value::Number(1));
    assert_eq!(counterexample.meant, Some(Value::Number(2)));
}

#[test]
fn a_sum_counts_what_it_merges_twice() {
    let rules = Rules::of(Kind::GCounter).without(DisabledRule::SumForMax);
    let counterexample = smallest(rules, Replication::State, 4).counterexample.unwrap();
    assert_eq!(counterexample.history, [Move::Update(S1, Update::Increment)]);
    let values = counterexample.sides.map(|side| side.value(Kind::GCounter));
    assert_eq!(values, [Value::Number(2), Value::Number(1)], "a ⊔ a and a");
}

#[test]
fn without_a_context_a_merge_restores_removed_elements() {
    let rules = Rules::of(Kind::OrSet).without(DisabledRule::NoContext);
    let counterexample = smallest(rules, Replication::State, 4).counterexample.unwrap();
    let values = counterexample.sides.map(|side| side.value(Kind::OrSet));
    assert_eq!(values, [Value::Elements(vec![Element(1)]), Value::Elements(vec![])]);
}
