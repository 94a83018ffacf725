//! Ghost state that follows each Merkle tree comparison from its first message to its last.

use std::collections::BTreeMap;

use crate::quorum::node::{Entry, Message, Node, Part};
use demos_engine::sim::{Action, Change, MessageId, NodeId, World};

/// The parts of two Merkle trees that were compared.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Trees {
    /// The replica that started the comparison, and its peer.
    pub servers: [NodeId; 2],
    /// The key ranges that were compared at each level of the trees, from the root down, with each replica's hash of
    /// each range.
    pub levels: Vec<Vec<(Part, [u64; 2])>>,
}

/// A comparison in progress. It has one message in flight at a time.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Round {
    message: MessageId,
    trees: Trees,
    /// The newest entries that either replica had when the comparison began. Both replicas must have these entries when
    /// it ends.
    owed: BTreeMap<u16, Entry>,
    is_drawn: bool,
}

/// Tracks the Merkle tree comparisons between replicas. A comparison is no longer tracked if one of its messages is
/// lost or a disk is wiped while it runs, because it then guarantees nothing.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Comparisons {
    rounds: Vec<Round>,
    /// The latest comparison that found a difference.
    pub drawn: Option<Trees>,
    /// Whether the comparison in `drawn` has ended and another has begun.
    pub is_past: bool,
    /// The violation message if a completed comparison left a replica out of date.
    pub unequal: Option<String>,
}

impl Comparisons {
    /// Updates the comparisons after a simulation step. `world` is the state after the step.
    pub(crate) fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
        if let Some(index) = self.rounds.iter().position(|round| action == Action::Deliver(round.message)) {
            let round = self.rounds.remove(index);
            self.advance(round, world, change);
        }

        self.rounds.retain(|round| {
            world.flight(round.message).is_some() && !round.trees.servers.map(Action::Wipe).contains(&action)
        });

        // A message with no hashes compared so far starts a comparison. If no node sent it, it is only a duplicate made
        // by the network.
        let first = change.sent.iter().find(|sent| matches!(sent.message, Message::Compare(0, _)));
        let Some(first) = first.filter(|_| change.node.is_some()) else { return };

        let servers = [first.from, first.to];
        let mut owed = BTreeMap::new();
        for (&order, &entry) in servers.iter().flat_map(|id| &world.node(*id).disk.entries) {
            if owed.get(&order).is_none_or(|known: &Entry| *known < entry) {
                owed.insert(order, entry);
            }
        }

        self.is_past = !self.is_drawing();
        self.rounds.push(Round {
            message: first.id,
            trees: Trees { servers, levels: Vec::new() },
            owed,
            is_drawn: false,
        });
    }

    fn is_drawing(&self) -> bool {
        self.rounds.iter().any(|round| round.is_drawn)
    }

    /// Advances a comparison whose message was just delivered. If that ends it, checks that both replicas are up to date.
    fn advance(&mut self, mut round: Round, world: &World<Node>, change: &Change<Node>) {
        let Some(envelope) = &change.envelope else { return };
        let servers = round.trees.servers;

        if let Message::Compare(_, hashes) = &envelope.message {
            let receiver = &world.node(envelope.to).process;
            let both_hashes = |part, hash| {
                servers.map(|id| if id == envelope.from { hash } else { receiver.checksum(part) })
            };
            let level = hashes.iter().map(|&(part, hash)| (part, both_hashes(part, hash))).collect();
            round.trees.levels.push(level);

            // The receiver replies only if a hash differs.
            let roots_differ = round.trees.levels.len() == 1 && !change.sent.is_empty();
            round.is_drawn |= roots_differ && !self.is_drawing();
        } else {
            // The message carries entries, so this comparison has reached the leaves. Draw it in place of any other.
            for other in &mut self.rounds {
                other.is_drawn = false;
            }
            round.is_drawn = true;
        }

        if round.is_drawn {
            self.drawn = Some(round.trees.clone());
            self.is_past = false;
        }

        if let Some(next) = change.sent.first() {
            return self.rounds.push(Round { message: next.id, ..round });
        }

        // The receiver sent no reply, so the comparison has ended.
        for (order, entry) in &round.owed {
            let is_behind =
                |id: &NodeId| world.node(*id).disk.entries.get(order).is_none_or(|stored| stored < entry);
            if let Some(behind) = servers.into_iter().find(is_behind) {
                let violation =
                    format!("{behind} still lacks a write to order {order} after a complete comparison");
                self.unequal.get_or_insert(violation);
            }
        }
    }
}
