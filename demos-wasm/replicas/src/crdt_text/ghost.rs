//! The invariants that are checked after every step, and their ghost state.
//!
//! The ghost state observes keystrokes, visible text and messages. It therefore knows which operations have reached
//! each replica and where each character was typed, without trusting the replicas or the contents of operations.

use super::node::document::{Edit, Element, find};
use super::node::words::name;
use super::node::{Config, Key, Message, Replica, Stroke};
use crate::crdt::{Context, Dot};
use demos_engine::figure::{Invariant, InvariantInfo, Liveness};
use demos_engine::sim::{Action, Change, Envelope, NodeId, World};

/// The ghost state's record of a broadcast operation.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Announced {
    dot: Dot,
    /// The key that produced the operation.
    key: Key,
    /// The operations that had already reached the author's replica.
    past: Context,
    edit: Edit,
    /// The *left origin*, which is the preceding character at the time of typing. `None` at the start of the text, or
    /// if the operation isn't an insertion.
    left: Option<Dot>,
    /// The *right origin*, which is the following character and may be a tombstone.
    right: Option<Dot>,
}

/// The history of operations and deliveries that the invariants are checked against. Replicas can't read it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct GhostState {
    announced: Vec<Announced>,
    /// For each replica, the operations that it should have applied: its own, and those that have arrived along with
    /// all their dependencies.
    reached: Vec<Context>,
    /// For each replica, the operations in `reached`, plus those that arrived before their dependencies and are
    /// buffered in memory.
    heard: Vec<Context>,
    /// The first replica that changed the relative order of existing characters, if any.
    reordered: Option<NodeId>,
    /// Whether the last step changed a document or should have changed one. No other step can violate an invariant.
    changed: bool,
}

fn elements(replica: &Replica) -> &[Element] {
    replica.document().elements(replica.config().algorithm)
}

impl GhostState {
    /// Updates the ghost state with the operation that a step broadcast or delivered. `world` is the state after the
    /// step.
    pub(crate) fn observe(&mut self, world: &World<Replica>, action: Action, change: &Change<Replica>) {
        self.changed = false;
        self.reached.resize(world.nodes().len(), Context::default());
        self.heard.resize(world.nodes().len(), Context::default());

        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        // A crash discards the buffered operations, and a wipe also discards the applied ones.
        if !world.node(id).up {
            if action == Action::Wipe(id) {
                self.reached[id.index()] = Context::default();
            }
            self.heard[id.index()] = self.reached[id.index()].clone();
            return;
        }

        let after = &world.node(id).process;
        let is_new = match &change.envelope {
            Some(Envelope { message: Message::Operation(operation), .. }) => {
                self.note_arrival(id, operation.dot)
            }
            Some(Envelope { message: Message::Applied(_), .. }) => false,
            None => change
                .command
                .is_some_and(|Stroke { key, .. }| self.note_announcement(id, key, after, change)),
        };

        self.changed = is_new || before.document() != after.document();
        if self.changed && self.reordered.is_none() && !keeps_order(elements(before), elements(after)) {
            self.reordered = Some(id);
        }
    }

    /// Records the operation that a keystroke broadcast. Returns whether there was one.
    fn note_announcement(&mut self, id: NodeId, key: Key, after: &Replica, change: &Change<Replica>) -> bool {
        let sent = change.sent.first().map(|envelope| &envelope.message);
        let Some(Message::Operation(operation)) = sent else { return false };
        let dot = operation.dot;
        let edit = operation.body;
        let past = self.reached[id.index()].clone();

        // Only an insertion has an element, and therefore neighbors.
        let index = find(elements(after), dot);
        let id_at = |index: usize| elements(after).get(index).map(|element| element.id);
        let left = index.and_then(|index| id_at(index.checked_sub(1)?));
        let right = index.and_then(|index| id_at(index + 1));

        self.announced.push(Announced { dot, key, past, edit, left, right });
        self.reached[id.index()].insert(dot);
        self.heard[id.index()].insert(dot);
        true
    }

    /// Records that an operation arrived at a replica. Returns whether that operation, or any operation waiting for it,
    /// became ready to apply.
    fn note_arrival(&mut self, id: NodeId, dot: Dot) -> bool {
        self.heard[id.index()].insert(dot);
        let mut is_new = false;
        while let Some(ready) = self.ready(id) {
            self.reached[id.index()].insert(ready);
            is_new = true;
        }
        is_new
    }

    /// Returns a buffered operation whose dependencies have all reached the replica, if there is one.
    fn ready(&self, id: NodeId) -> Option<Dot> {
        let reached = &self.reached[id.index()];
        let mut waiting = self.heard[id.index()].dots().filter(|dot| !reached.contains(*dot));
        waiting.find(|dot| self.of(*dot).is_some_and(|announced| reached.includes(&announced.past)))
    }

    /// Returns the number of operations that all replicas have broadcast so far.
    pub(crate) fn operations(&self) -> usize {
        self.announced.len()
    }

    /// Describes a place in a replica's text where concurrently typed words are interleaved, if there is one.
    pub(crate) fn shuffled(&self, replica: &Replica) -> Option<String> {
        find_interleaving(elements(replica), self, false)
            .or_else(|| find_interleaving(elements(replica), self, true))
    }

    /// Whether concurrently typed words are interleaved in this order of characters.
    pub(super) fn is_interleaved(&self, elements: &[Element]) -> bool {
        [true, false]
            .into_iter()
            .any(|is_backwards| find_interleaving(elements, self, is_backwards).is_some())
    }

    /// Whether the operations from index `operations` onward come from several replicas, none of which had seen the
    /// others' operations.
    pub(crate) fn worked_apart(&self, operations: usize) -> bool {
        let since = self.announced.get(operations..).unwrap_or_default();
        let same_author = |one: &Announced, other: &Announced| one.dot.replica == other.dot.replica;
        let saw_only_own = |one: &Announced| {
            since.iter().all(|other| same_author(one, other) || !one.past.contains(other.dot))
        };
        since.iter().any(|one| !same_author(one, &since[0])) && since.iter().all(saw_only_own)
    }

    /// Whether two concurrent edits both contribute to a replica's text, as deletions or as visible insertions.
    pub(super) fn combines_concurrent_edits(&self, replica: &Replica) -> bool {
        let contributes = |operation: &&Announced| {
            // A deletion contributes if its character is still hidden, and an insertion if it is still visible.
            let character = replica.document().character(operation.dot);
            let is_deletion = matches!(operation.edit, Edit::Delete(_));
            character.is_some_and(|character| character.is_deleted == is_deletion)
        };
        let edits: Vec<&Announced> = self.announced.iter().filter(contributes).collect();

        // Deleting a character that the other editor never saw is only a correction.
        let affects = |one: &Announced, other: &Announced| match one.edit {
            Edit::Delete(id) => other.past.contains(id),
            Edit::Insert(_) | Edit::Undo { .. } => true,
        };

        for (index, &later) in edits.iter().enumerate() {
            for &earlier in &edits[..index] {
                // The edits are in the order in which they were made, so `earlier` can't have seen `later`.
                let are_concurrent = !later.past.contains(earlier.dot);
                if are_concurrent && affects(earlier, later) && affects(later, earlier) {
                    return true;
                }
            }
        }
        false
    }

    /// The character that was deleted most recently.
    pub(super) fn last_deleted(&self) -> Option<Dot> {
        self.announced
            .iter()
            .rev()
            .find_map(|operation| if let Edit::Delete(id) = operation.edit { Some(id) } else { None })
    }

    /// Whether an editor that had both of these characters has since deleted, undone or redone anything.
    pub(super) fn is_revised_after(&self, characters: [Dot; 2]) -> bool {
        let mut revisions =
            self.announced.iter().filter(|operation| !matches!(operation.edit, Edit::Insert(_)));
        revisions.any(|operation| characters.iter().all(|dot| operation.past.contains(*dot)))
    }

    fn of(&self, dot: Dot) -> Option<&Announced> {
        self.announced.iter().find(|announced| announced.dot == dot)
    }

    /// Whether the author of `operation` had seen the operation `other`. Every operation has seen itself.
    fn knows(&self, operation: Dot, other: Dot) -> bool {
        operation == other || self.of(operation).is_some_and(|announced| announced.past.contains(other))
    }
}

/// Whether the characters common to both lists are in the same order.
fn keeps_order(one: &[Element], other: &[Element]) -> bool {
    let mut previous = None;
    for index in one.iter().filter_map(|element| find(other, element.id)) {
        if previous.is_some_and(|previous| index <= previous) {
            return false;
        }
        previous = Some(index);
    }
    true
}

/// Returns the replica that took the last step, if that step changed its document or should have changed it.
fn changed<'a>(world: &'a World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<&'a Replica> {
    if !ghost.changed {
        return None;
    }
    Some(&world.node(at?).process)
}

/// The first running replica, other than `at`, that satisfies a predicate.
fn find_other_replica(
    world: &World<Replica>,
    at: Option<NodeId>,
    predicate: impl Fn(NodeId, &Replica) -> bool,
) -> Option<NodeId> {
    world.ids().find(|id| Some(*id) != at && world.node(*id).up && predicate(*id, &world.node(*id).process))
}

/// The invariants of collaborative text editing, which are checked after every step.
pub(crate) const INVARIANTS: &[Invariant<Replica, GhostState>] = &[
    Invariant {
        info: InvariantInfo {
            name: "Convergence",
            meaning: "replicas that have received the same operations show the same text",
            source: "Shapiro et al., SSS 2011, definition 2",
        },
        broken: converges,
    },
    Invariant {
        info: InvariantInfo {
            name: "Completeness",
            meaning: "the text contains exactly the characters that were typed and not deleted, ignoring undone operations",
            source: "Attiya et al., PODC 2016, the strong list specification; Yu, Elvinger, Ignat, OPODIS 2019",
        },
        broken: nothing_lost,
    },
    Invariant {
        info: InvariantInfo {
            name: "List order",
            meaning: "any two characters keep the same relative order on every replica",
            source: "Attiya et al., PODC 2016, the strong list specification",
        },
        broken: one_order,
    },
    Invariant {
        info: InvariantInfo {
            name: "Forward non-interleaving",
            meaning: "text typed from left to right is never split by a concurrent insertion",
            source: "after Weidner and Kleppmann 2023",
        },
        broken: forwards,
    },
    Invariant {
        info: InvariantInfo {
            name: "Backward non-interleaving",
            meaning: "text typed from right to left at one position is never split by a concurrent insertion",
            source: "after Weidner and Kleppmann 2023",
        },
        broken: backwards,
    },
];

fn converges(world: &World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<String> {
    let replica = changed(world, ghost, at)?;
    let reached = &ghost.reached[at?.index()];
    let other = find_other_replica(world, at, |id, peer| {
        *reached == ghost.reached[id.index()] && replica.document() != peer.document()
    })?;
    Some(format!("{} and {other} have received the same operations but have different documents", at?))
}

/// Checks that a replica has exactly the characters whose insertions have reached it, and that each is a tombstone
/// if and only if its insertion is undone or a deletion of it is in effect.
fn nothing_lost(world: &World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<String> {
    let replica = changed(world, ghost, at)?;
    let reached = &ghost.reached[at?.index()];
    let known = || ghost.announced.iter().filter(|announced| reached.contains(announced.dot));

    // Editors undo only their own edits, so an operation's undos and redos alternate.
    let is_undo = |edit: Edit, of: Dot| matches!(edit, Edit::Undo { operation, .. } if operation == of);
    let is_in_effect =
        |of: Dot| known().filter(|announced| is_undo(announced.edit, of)).count().is_multiple_of(2);
    let deletions = |id: Dot| known().filter(move |announced| announced.edit == Edit::Delete(id));
    let is_deleted =
        |id: Dot| !is_in_effect(id) || deletions(id).any(|announced| is_in_effect(announced.dot));

    let typed = || known().filter(|announced| matches!(announced.key, Key::Letter(_)));
    let is_intact = |announced: &Announced| {
        let element = find(elements(replica), announced.dot).map(|index| elements(replica)[index]);
        element.is_some_and(|element| {
            Key::Letter(element.inserted.letter) == announced.key
                && element.is_deleted == is_deleted(announced.dot)
        })
    };

    if elements(replica).len() == typed().count() && typed().all(is_intact) {
        return None;
    }
    Some(format!("the text that {} sees does not match what was typed", replica.id()))
}

fn one_order(world: &World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<String> {
    if let Some(id) = ghost.reordered {
        return Some(format!("{id} reordered existing characters"));
    }

    let replica = changed(world, ghost, at)?;
    let other = find_other_replica(world, at, |_, peer| !keeps_order(elements(replica), elements(peer)))?;
    Some(format!("{} and {other} have characters in different orders", at?))
}

fn forwards(world: &World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<String> {
    find_interleaving(elements(changed(world, ghost, at)?), ghost, false)
}

fn backwards(world: &World<Replica>, ghost: &GhostState, at: Option<NodeId>) -> Option<String> {
    find_interleaving(elements(changed(world, ghost, at)?), ghost, true)
}

/// Finds two characters that were typed next to each other but are now separated by a character whose author had seen
/// neither, and describes the interleaving.
///
/// Each character is paired with its left origin, or with its right origin if `is_backwards` is set.
fn find_interleaving(elements: &[Element], ghost: &GhostState, is_backwards: bool) -> Option<String> {
    for (index, element) in elements.iter().enumerate() {
        let typed = ghost.of(element.id)?;
        let origin = if is_backwards { typed.right } else { typed.left };
        let Some(origin) = origin.and_then(|origin| find(elements, origin)) else { continue };
        // Backward typing means that both characters were typed after the same one.
        if is_backwards && ghost.of(elements[origin].id)?.left != typed.left {
            continue;
        }

        let first = &elements[index.min(origin)];
        let last = &elements[index.max(origin)];
        let between = &elements[index.min(origin) + 1..index.max(origin)];
        let is_concurrent = |character: &&Element| {
            !ghost.knows(character.id, first.id) && !ghost.knows(character.id, last.id)
        };
        if let Some(separator) = between.iter().find(is_concurrent) {
            let [separator, first, last] =
                [separator, first, last].map(|character| name(&character.inserted.letter.to_string(), 1));
            // The sentence has its own article, so “a space” becomes “space”.
            let separator = separator.trim_start_matches("a ");
            return Some(format!("the concurrently typed {separator} appears between {first} and {last}"));
        }
    }
    None
}

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness(config: &Config) -> Liveness<Replica, GhostState> {
    let unmet = |world: &World<Replica>, ghost: &GhostState, _| {
        let behind = world.ids().find(|&id| world.node(id).process.count() < ghost.operations())?;
        Some(format!("{behind} has not applied all {} operations", ghost.operations()))
    };
    Liveness::new("every editor applies every operation", 3 * config.gossip.end(), unmet)
}
