//! Tests that the verdicts agree with the book's definitions, examples and quiz questions.

use super::super::history::{History, Operation};
use super::super::model::{Model, contradiction};
use Model::{
    Causal, Linearizable, MonotonicReads, MonotonicWrites, Pram, ReadYourWrites, Sequential,
    WritesFollowReads,
};

/// Builds a history without overlaps from operations such as `Ann writes x 1`, which are separated by commas.
fn history(story: &str) -> History {
    let place = |names: &mut Vec<String>, name: &str| {
        if !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
        names.iter().position(|known| known == name).unwrap()
    };

    let mut history = History { clients: Vec::new(), items: Vec::new(), operations: Vec::new() };
    for (from, operation) in (0..).step_by(2).zip(story.split(", ")) {
        let [client, verb, item, value] = operation.split(' ').collect::<Vec<_>>()[..] else { panic!() };
        history.operations.push(Operation {
            client: place(&mut history.clients, client),
            item: place(&mut history.items, item),
            is_write: verb == "writes",
            value: value.parse().ok(),
            from,
            to: from + 1,
        });
    }
    assert_eq!(history.flaw(), None);
    history
}

fn violated(story: &str) -> Vec<Model> {
    let history = history(story);
    Model::ALL.into_iter().filter(|model| contradiction(&history, *model).is_some()).collect()
}

/// The session guarantees that a history violates.
fn violated_guarantees(story: &str) -> Vec<Model> {
    violated(story).into_iter().filter(|model| *model > Pram).collect()
}

#[test]
fn linearizability_forbids_an_older_value_after_a_completed_write_or_read() {
    assert_eq!(violated("Ann writes price 1, Ben reads price 1"), []);
    assert_eq!(violated("Ann writes price 1, Ben reads price nil"), [Linearizable]);
    assert_eq!(violated("Ann writes price 1, Ann writes price 2, Ben reads price 1"), [Linearizable]);
}

#[test]
fn sequential_consistency_lets_the_reply_be_missing() {
    let posts = "Ann writes question 1, Ben reads question 1, Ben writes reply 1";
    assert_eq!(violated(&format!("{posts}, Cara reads question 1, Cara reads reply nil")), [Linearizable]);
}

#[test]
fn two_reviews_that_miss_each_other_are_causal_but_not_sequential() {
    let story =
        "Ann writes a 1, Ben writes b 1, Ann reads a 1, Ann reads b nil, Ben reads b 1, Ben reads a nil";
    assert_eq!(violated(story), [Linearizable, Sequential]);
}

#[test]
fn causal_consistency_lets_clients_disagree_about_concurrent_writes() {
    let story =
        "Ann writes x 1, Ben writes x 2, Cara reads x 1, Cara reads x 2, Dan reads x 2, Dan reads x 1";
    assert_eq!(violated(story), [Linearizable, Sequential]);
}

#[test]
fn a_reply_that_overtakes_its_question_violates_writes_follow_reads() {
    let reply = "Ben writes reply 1, Cara reads reply 1";
    for story in [
        format!("Ann writes question 1, Ben reads question 1, {reply}, Cara reads question nil"),
        // Cara sees the reply to the edited question, beside the original one.
        format!(
            "Ann writes question 1, Ann writes question 2, Ben reads question 2, {reply}, Cara reads question 1"
        ),
    ] {
        assert_eq!(violated(&story), [Linearizable, Sequential, Causal, WritesFollowReads], "{story}");
    }
}

#[test]
fn an_address_change_that_overtakes_its_purchase_violates_monotonic_writes() {
    let story = "Ann writes purchase 1, Ann writes address 1, Ben reads address 1, Ben reads purchase nil";
    assert_eq!(violated(story), [Linearizable, Sequential, Causal, Pram, MonotonicWrites]);
}

/// The missing order of Module 5.3, and the controller's duplicate pod.
#[test]
fn a_read_that_misses_its_clients_write_violates_read_your_writes() {
    assert_eq!(violated_guarantees("Ann writes order 1, Ann reads order nil"), [ReadYourWrites]);
    assert_eq!(violated_guarantees("Ann writes x 1, Ann writes x 2, Ann reads x 1"), [ReadYourWrites]);
    assert_eq!(violated_guarantees("Ann writes x 1, Ben writes x 2, Ann reads x 2"), []);
}

#[test]
fn a_read_that_goes_back_in_time_violates_monotonic_reads() {
    assert_eq!(violated_guarantees("Ann writes x 1, Ben reads x 1, Ben reads x nil"), [MonotonicReads]);
    assert_eq!(
        violated_guarantees("Ann writes x 1, Ann writes x 2, Ben reads x 2, Ben reads x 1"),
        [MonotonicWrites, MonotonicReads]
    );
}

#[test]
fn the_old_address_after_a_reload_violates_both_guarantees_of_the_quiz() {
    let change = "Ann writes address 2, Ann reads address 2";
    for story in [
        format!("{change}, Ann reads address nil"),
        format!("Ann writes address 1, {change}, Ann reads address 1"),
    ] {
        assert!(violated(&story).ends_with(&[MonotonicReads, ReadYourWrites]), "{story}");
    }
}
