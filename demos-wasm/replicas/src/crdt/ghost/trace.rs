//! The latest merge, which the narration describes but no replica stores.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::conflict::Conflict;
use super::meaning::{Record, meaning};
use crate::crdt::node::Replica;
use crate::crdt::node::context::{Context, Dot};
use crate::crdt::node::kind::{Effect, Request};
use crate::crdt::node::message::Message;
use crate::crdt::node::payload::Payload;
use demos_engine::sim::{Action, Change, Envelope, MessageId, NodeId, World};

/// All updates, and those that a replica had seen before and after its step.
pub(super) struct Updates<'a> {
    pub(crate) records: &'a [Record],
    pub(crate) before: &'a Context,
    pub(crate) after: &'a Context,
}

/// One merge, with the state before and after it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Merge {
    pub(crate) replica: NodeId,
    pub(crate) before: Payload,
    /// The message that caused the merge. `None` for a local write that lost to the stored value.
    pub(crate) cause: Option<MessageId>,
    pub(crate) after: Payload,
    /// Whether an identical copy of the message had already been delivered.
    pub(crate) is_duplicate: bool,
    /// The updates that the replica had seen afterward.
    pub(crate) seen: Context,
    pub(crate) conflict: Option<Conflict>,
}

impl Merge {
    /// Creates a merge and finds its conflict. For a message, the caller sets `cause` and `is_duplicate`.
    fn new(replica: NodeId, [before, after]: [&Replica; 2], updates: &Updates<'_>) -> Self {
        let kind = after.config().rules.kind;
        let &Updates { records, before: known, after: seen } = updates;

        let is_correct = after.value() == meaning(kind, records, seen);
        let conflict = if is_correct { Conflict::find(records, [known, seen], &after.value()) } else { None };

        let before = before.payload().clone();
        let after = after.payload().clone();
        let seen = seen.clone();
        Self { replica, before, cause: None, after, is_duplicate: false, seen, conflict }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Trace {
    /// The latest merge that changed a replica's state, discarded a write, or received a duplicate. A later update clears it.
    pub(crate) merge: Option<Arc<Merge>>,
    /// The messages in flight that have been duplicated, and their duplicates.
    copies: Vec<Twin>,
}

/// A message in flight that is one of several identical copies. `original` identifies the group of copies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Twin {
    id: MessageId,
    original: MessageId,
    /// Whether an identical message has been delivered.
    is_redundant: bool,
}

/// Hashes nothing. No invariant reads the trace, so it must not distinguish states in an exhaustive search.
impl Hash for Trace {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Trace {
    /// Updates the merge and the duplicates, and returns whether the step delivered a message again. `world` is the state
    /// after the step.
    pub(super) fn observe(
        &mut self,
        world: &World<Replica>,
        action: Action,
        change: &Change<Replica>,
        updates: &Updates<'_>,
    ) -> bool {
        match (action, &change.envelope, &change.before) {
            (Action::Duplicate(id), ..) => {
                for copy in &change.sent {
                    self.note_copy(id, copy.id);
                }
            }
            (Action::Lose(id), ..) => self.copies.retain(|twin| twin.id != id),
            (Action::Deliver(_), Some(envelope), Some(before)) => {
                let is_duplicate = self.take_twin(envelope.id);
                self.note_delivery(world, envelope, before, updates, is_duplicate);
                return is_duplicate;
            }
            (Action::Request(id, _), _, Some(before)) => {
                self.note_update(id, before, &world.node(id).process, change, updates)
            }
            _ => {}
        }
        false
    }

    fn note_copy(&mut self, of: MessageId, id: MessageId) {
        let known = self.copies.iter().find(|twin| twin.id == of).copied();
        let source = known.unwrap_or(Twin { id: of, original: of, is_redundant: false });
        if known.is_none() {
            self.copies.push(source);
        }
        self.copies.push(Twin { id, ..source });
    }

    /// Stops tracking a delivered message, and returns whether a copy of it had already arrived.
    fn take_twin(&mut self, id: MessageId) -> bool {
        let Some(index) = self.copies.iter().position(|twin| twin.id == id) else { return false };
        let delivered = self.copies.remove(index);
        for twin in self.copies.iter_mut().filter(|twin| twin.original == delivered.original) {
            twin.is_redundant = true;
        }
        delivered.is_redundant
    }

    /// Records a delivery as a merge if it changed the state, was a duplicate, or applied an operation. An
    /// operation can be applied without changing the state, as when a write loses.
    fn note_delivery(
        &mut self,
        world: &World<Replica>,
        envelope: &Envelope<Message>,
        before: &Replica,
        updates: &Updates<'_>,
        is_duplicate: bool,
    ) {
        let replica = envelope.to;
        let after = &world.node(replica).process;

        if matches!(envelope.message, Message::Acknowledge(_) | Message::Applied(_)) {
            return;
        }

        let has_changed = before.payload() != after.payload();
        if has_changed || is_duplicate || before.broadcast().log.applied != after.broadcast().log.applied {
            let merge = Merge::new(replica, [before, after], updates);
            self.merge = Some(Arc::new(Merge { cause: Some(envelope.id), is_duplicate, ..merge }));
        }
    }

    /// Forgets the merge if a local update changed the state. Otherwise, records a write that lost to the stored value.
    fn note_update(
        &mut self,
        replica: NodeId,
        before: &Replica,
        after: &Replica,
        change: &Change<Replica>,
        updates: &Updates<'_>,
    ) {
        if before.payload() != after.payload() {
            self.merge = None;
            return;
        }

        // The state is unchanged, so an effect that would raise a slot can't have exceeded the stored weight.
        let Some(update) = change.command else { return };
        let request = Request { update, clock: change.clock };
        let dot = Dot { replica, number: after.updates() };
        if let Some(Effect::Raise(..)) = before.config().rules.prepare(before.payload(), request, dot) {
            self.merge = Some(Arc::new(Merge::new(replica, [before, after], updates)));
        }
    }
}

/// Whether a message has something that its receiver lacks.
pub(crate) fn has_news(world: &World<Replica>, envelope: &Envelope<Message>) -> bool {
    let receiver = world.node(envelope.to);
    let known = &receiver.disk.payload;
    match &envelope.message {
        Message::State(state) | Message::Delta { delta: state, .. } => {
            known.joined(state, receiver.process.config().rules) != *known
        }
        Message::Operation(operation) => !receiver.disk.log.applied.contains(operation.dot),
        Message::Acknowledge(_) | Message::Applied(_) => false,
    }
}
