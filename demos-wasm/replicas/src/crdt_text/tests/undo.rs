//! Tests that a restored character keeps its identity under concurrent insertions, deletions, undos and redos.

#![expect(
    clippy::disallowed_types,
    reason = "a set that is only asked whether it holds a state, never walked"
)]

use std::collections::HashSet;
use std::rc::Rc;

use super::oracle::text;
use super::{BOTH, Edit, Operation};
use crate::crdt_text::node::document::Algorithm;
use crate::crdt_text::node::{Config, Key, Message, Replica, Stroke};
use crate::crdt_text::requests::ask;
use crate::registered;
use demos_engine::conformance::depth;
use demos_engine::figure::Settings;
use demos_engine::sim::{Effect, Event, Intervention, NodeId, Process};

/// Editors whose message delivery the test controls.
#[derive(Debug, Clone)]
struct Editors {
    replicas: Vec<Replica>,
    operations: Vec<Operation<Edit>>,
}

impl Editors {
    /// Creates two editors that share a text typed by the first.
    fn on(base: &str, algorithm: Algorithm) -> Self {
        let config = Rc::new(Config { replicas: 2, algorithm, gossip: 1..=1 });
        let replicas = NodeId::all(2).map(|id| Replica::new(id, config.clone())).collect();
        let mut editors = Self { replicas, operations: Vec::new() };
        for letter in base.chars() {
            editors.press(0, None, Key::Letter(letter));
        }
        editors.meet();
        editors
    }

    /// Presses a key, and returns whether it produced an operation.
    fn press(&mut self, who: usize, at: Option<usize>, key: Key) -> bool {
        let before = self.operations.len();
        for effect in self.replicas[who].react(Event::Command(Stroke { at, key })) {
            if let Effect::Send { message: Message::Operation(operation), .. } = effect {
                self.operations.push(operation);
            }
        }
        self.operations.len() > before
    }

    /// Delivers the next operation that a replica lacks, if there is one.
    fn deliver(&mut self, to: usize) -> bool {
        let is_new = |it: &&Operation<Edit>| !self.replicas[to].applied().contains(it.dot);
        let Some(operation) = self.operations.iter().find(is_new).cloned() else { return false };
        let from = operation.dot.replica;
        self.replicas[to].react(Event::Receive { from, message: Message::Operation(operation) });
        true
    }

    fn meet(&mut self) {
        while self.deliver(0) || self.deliver(1) {}
    }

    fn texts(&self) -> [String; 2] {
        [self.replicas[0].text(), self.replicas[1].text()]
    }
}

/// A step in a test case.
#[derive(Debug, Clone, Copy)]
enum Step {
    /// Makes an editor move its caret to a position, if one is given, and then press a key a number of times.
    Press(usize, Option<usize>, Key, usize),
    /// Delivers all operations to all replicas.
    Meet,
}

use Step::{Meet, Press};

/// The undo test cases. Each has a description, the initial text, the steps, and the expected text after all operations
/// are delivered.
const CASES: &[(&str, &str, &[Step], &str)] = &[
    (
        "a deletion undone brings back the letter that was typed, so its typing can be undone",
        "cat",
        &[
            Press(0, Some(0), Key::Letter('X'), 1),
            Meet,
            Press(1, Some(0), Key::Delete, 1),
            Meet,
            Press(1, None, Key::Undo, 1),
            Meet,
            Press(0, None, Key::Undo, 1),
        ],
        "cat",
    ),
    (
        "typing undone stays undone when a deletion of the same letter is undone later",
        "cat",
        &[
            Press(0, Some(0), Key::Letter('X'), 1),
            Meet,
            Press(1, Some(0), Key::Delete, 1),
            Meet,
            Press(0, None, Key::Undo, 1),
            Meet,
            Press(1, None, Key::Undo, 1),
        ],
        "cat",
    ),
    (
        "a letter that two delete and both bring back is there once",
        "boook",
        &[
            Press(0, Some(2), Key::Backspace, 1),
            Press(1, Some(2), Key::Backspace, 1),
            Press(0, None, Key::Undo, 1),
            Press(1, None, Key::Undo, 1),
        ],
        "boook",
    ),
    (
        "the same, when each hears of the other's deletion first",
        "boook",
        &[
            Press(0, Some(2), Key::Backspace, 1),
            Press(1, Some(2), Key::Backspace, 1),
            Meet,
            Press(0, None, Key::Undo, 1),
            Press(1, None, Key::Undo, 1),
        ],
        "boook",
    ),
    (
        "a letter that two delete stays away while one of them wants it gone",
        "boook",
        &[
            Press(0, Some(2), Key::Backspace, 1),
            Press(1, Some(2), Key::Backspace, 1),
            Meet,
            Press(0, None, Key::Undo, 1),
        ],
        "book",
    ),
    (
        "deletions that overlap, both undone",
        "cat",
        &[
            Press(0, Some(0), Key::Delete, 2),
            Press(1, Some(3), Key::Backspace, 2),
            Meet,
            Press(0, None, Key::Undo, 2),
            Press(1, None, Key::Undo, 2),
        ],
        "cat",
    ),
    (
        "what is typed inside a word that goes and comes back is inside it",
        "[abc]",
        &[
            Press(0, Some(1), Key::Delete, 3),
            Press(1, Some(3), Key::Letter('x'), 1),
            Meet,
            Press(0, None, Key::Undo, 3),
        ],
        "[abxc]",
    ),
    (
        "letters go from around another's and come back around it",
        "",
        &[
            Press(0, None, Key::Letter('a'), 1),
            Press(0, None, Key::Letter('c'), 1),
            Meet,
            Press(1, Some(1), Key::Letter('b'), 1),
            Press(0, None, Key::Undo, 2),
            Meet,
            Press(0, None, Key::Redo, 2),
        ],
        "abc",
    ),
];

#[test]
fn undo_keeps_the_identity_of_every_character() {
    for algorithm in BOTH {
        for (claim, base, steps, expected) in CASES {
            let mut editors = Editors::on(base, algorithm);
            for step in *steps {
                match *step {
                    Press(who, at, key, times) => {
                        for time in 0..times {
                            assert!(editors.press(who, at.filter(|_| time == 0), key), "{claim}: {key:?}");
                        }
                    }
                    Meet => editors.meet(),
                }
            }
            editors.meet();
            assert_eq!(editors.texts(), [*expected; 2], "{algorithm:?}: {claim}");
        }
    }
}

/// The keystrokes to try in each of the two editors.
const KEYS: [(Option<usize>, Key); 5] = [
    (Some(1), Key::Letter('x')),
    (Some(0), Key::Delete),
    (None, Key::Backspace),
    (None, Key::Undo),
    (None, Key::Redo),
];

/// Explores every execution with up to `left` more operations. At each step, either editor receives the next message or
/// handles a key.
fn try_all(editors: &Editors, algorithm: Algorithm, left: usize, seen: &mut HashSet<Vec<Replica>>) {
    let keys = if left > 0 { &KEYS[..] } else { &[] };
    for who in 0..2 {
        for key in std::iter::once(None).chain(keys.iter().map(Some)) {
            let mut next = editors.clone();
            let happened = match key {
                None => next.deliver(who),
                Some(&(at, key)) => next.press(who, at, key),
            };
            if !happened || !seen.insert(next.replicas.clone()) {
                continue;
            }
            let specified = text(&next.operations, next.replicas[who].applied(), algorithm);
            assert_eq!(next.replicas[who].text(), specified, "{algorithm:?}: {:?}", next.operations);
            let [one, other] = [&next.replicas[0], &next.replicas[1]];
            let agree = one.applied() != other.applied() || one.document() == other.document();
            assert!(agree, "{algorithm:?}: {:?}", next.operations);
            try_all(&next, algorithm, left - usize::from(key.is_some()), seen);
        }
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn two_editors_match_the_specification_for_any_five_operations() {
    let (operations, states) = depth((4, 18_043), (5, 202_557));
    for algorithm in BOTH {
        let mut seen = HashSet::new();
        try_all(&Editors::on("ab", algorithm), algorithm, operations, &mut seen);
        assert_eq!(seen.len(), states, "{algorithm:?}");
    }
}

#[test]
fn the_description_of_an_undo_names_its_target() {
    let mut run = registered("crdt-text").open(&Settings::default()).unwrap();
    let start = run.position();
    for (who, at, key) in [
        (0, Some(0), Key::Delete),
        (0, None, Key::Undo),
        (0, None, Key::Redo),
        (1, None, Key::Undo),
        (1, None, Key::Redo),
        (1, None, Key::Backspace),
    ] {
        let pressed = Intervention::Request(NodeId(who), ask(Stroke { at, key }));
        assert!(run.intervene(run.now(), pressed));
        while run.flights().iter().any(|flight| flight.ended_by.is_none()) {
            run.forward();
        }
    }
    let sentences = run.records()[start..].iter().map(|record| record.sentence.as_str());
    let sentences: Vec<&str> = sentences.filter(|sentence| !sentence.contains("acknowledg")).collect();
    assert_eq!(
        sentences,
        [
            "Ann deletes “H” and now sees “i !”.",
            "Ben applies an operation (Ann deletes “H”) and now sees “i !”.",
            "Ann undoes the deletion of “H” and now sees “Hi !”.",
            "Ben applies an operation (Ann undoes the deletion of “H”) and now sees “Hi !”.",
            "Ann redoes the deletion of “H” and now sees “i !”.",
            "Ben applies an operation (Ann redoes the deletion of “H”) and now sees “i !”.",
            "Ben has nothing to undo.",
            "Ben has nothing to redo.",
            "Ben has nothing to delete at the cursor.",
        ]
    );
}
