//! Reliable causal broadcast, which operation-based replicas rely on.
//!
//! Every operation carries a [`Context`] of its dependencies: the operations that its replica had already applied. A
//! replica buffers a received operation until those dependencies have been applied (Birman, Schiper, Stephenson,
//! "Lightweight causal and atomic group multicast", 1991, §5). Duplicates are dropped. Because the network loses
//! messages, a replica retransmits every operation, regardless of origin, until all other replicas have acknowledged
//! it.

use std::fmt::Debug;
use std::hash::Hash;

use super::context::{Context, Dot};
use demos_engine::sim::NodeId;

/// An update that is broadcast to every replica.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Operation<B> {
    /// The update's ID.
    pub dot: Dot,
    /// The operations that the originating replica had already applied.
    pub past: Context,
    /// The content of the operation.
    pub body: B,
}

impl<B> Operation<B> {}

/// A replica's durable record of operations.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Log<B> {
    /// The operations that the replica has applied.
    pub applied: Context,
    /// The applied operations that may need retransmission, in the order in which they were applied.
    pub kept: Vec<Operation<B>>,
}

impl<B> Default for Log<B> {
    fn default() -> Self {
        Self { applied: Context::default(), kept: Vec::new() }
    }
}

/// The delivery guarantees of the broadcast. Both are enabled unless an option of the demo disables one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Promises {
    /// Whether each operation is delivered exactly once.
    pub once: bool,
    /// Whether operations are delivered in causal order.
    pub causal: bool,
}

impl Promises {
    /// The setting with both exactly-once and causal delivery enabled.
    pub(crate) const KEPT: Self = Self { once: true, causal: true };
}

/// One replica's broadcast state.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Broadcast<B> {
    /// The durable state, which survives a crash.
    pub log: Log<B>,
    /// The operations that arrived before their dependencies, in order of arrival.
    pub early: Vec<Operation<B>>,
    /// The operations that each replica is known to have applied, indexed by replica. The replica's own entry is
    /// unused. Lost in a crash.
    acknowledged: Vec<Context>,
    promises: Promises,
}

impl<B: Clone + Debug + Eq + Hash> Broadcast<B> {
    /// Creates the state for one replica in a group of `replicas`.
    pub(crate) fn new(replicas: u8, promises: Promises, log: Log<B>) -> Self {
        let acknowledged = vec![Context::default(); usize::from(replicas)];
        Self { log, early: Vec::new(), acknowledged, promises }
    }

    /// Records a local update that has just been applied, and returns the operation to broadcast.
    pub(crate) fn announce(&mut self, dot: Dot, body: B) -> Operation<B> {
        let operation = Operation { dot, past: self.log.applied.clone(), body };
        self.note(&operation);
        operation
    }

    /// Handles an operation from the network, and returns the operations that are now ready to apply, in order.
    pub(crate) fn receive(&mut self, operation: Operation<B>) -> Vec<Operation<B>> {
        let is_known = |known: &Operation<B>| known.dot == operation.dot;
        if self.promises.once && (self.log.applied.contains(operation.dot) || self.early.iter().any(is_known))
        {
            return Vec::new();
        }

        self.early.push(operation);
        let mut ready = Vec::new();
        while let Some(index) = self.early.iter().position(|early| self.is_ready(early)) {
            let operation = self.early.remove(index);
            self.note(&operation);
            ready.push(operation);
        }
        ready
    }

    /// Whether all of an operation's dependencies have been applied.
    fn is_ready(&self, operation: &Operation<B>) -> bool {
        !self.promises.causal || self.log.applied.includes(&operation.past)
    }

    fn note(&mut self, operation: &Operation<B>) {
        // A single replica has no peers to retransmit to.
        if !self.log.applied.contains(operation.dot) && self.acknowledged.len() > 1 {
            self.log.kept.push(operation.clone());
        }
        self.log.applied.insert(operation.dot);
    }

    /// Records the operations that another replica has applied. Discards *stable* operations, which all replicas have
    /// applied (Shapiro et al. 2011, §4.1). Returns whether the log changed.
    pub(crate) fn acknowledge(&mut self, me: NodeId, from: NodeId, applied: &Context) -> bool {
        if let Some(known) = self.acknowledged.get_mut(from.index()) {
            known.join(applied);
        }

        let length_before = self.log.kept.len();
        let others = self.acknowledged.iter().enumerate().filter(|(index, _)| *index != me.index());
        self.log.kept.retain(|kept| others.clone().any(|(_, known)| !known.contains(kept.dot)));
        self.log.kept.len() < length_before
    }

    /// Returns the operations that replica `at` hasn't acknowledged, in an order in which it can apply them.
    pub(crate) fn missing(&self, at: NodeId) -> impl Iterator<Item = &Operation<B>> {
        let known = self.acknowledged.get(at.index());
        self.log.kept.iter().filter(move |kept| known.is_none_or(|known| !known.contains(kept.dot)))
    }
}
