//! Ghost state for the invariants, which no node can see: the tokens that were granted or accepted, and the first lost
//! order.

use super::node::{FILE, Message, Node, Order};
use demos_engine::sim::{Change, NodeId, World};
use demos_parts::store::Revision;

/// Tracks a sequence of tokens that should be in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Tokens {
    highest: Revision,
    /// The first out-of-order token, and the highest token at that time.
    pub late: Option<(Revision, Revision)>,
}

impl Tokens {
    fn note(&mut self, token: Revision, is_late: bool) {
        if is_late && self.late.is_none() {
            self.late = Some((token, self.highest));
        }
        self.highest = self.highest.max(token);
    }
}

/// The history of tokens and orders.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Truth {
    /// The tokens granted with the lock.
    pub granted: Tokens,
    /// The tokens of the writes that the storage service accepted.
    pub written: Tokens,
    /// The first lost order, and the client that overwrote it.
    pub lost: Option<(Order, NodeId)>,
    /// The first client whose write was rejected.
    pub refused: Option<NodeId>,
}

impl Truth {
    /// Updates the ghost state after a simulation step.
    pub fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        // Skip steps in which no node ran, because a message sent in such a step is only a duplicate made by the
        // network.
        for sent in change.sent.iter().filter(|_| change.node.is_some()) {
            match sent.message {
                Message::Granted(_, token) => self.granted.note(token, token <= self.granted.highest),
                Message::Written(token) => {
                    self.written.note(token, token < self.written.highest);
                    if let Node::File(_, file) = &world.node(FILE).process
                        && let Some(order) = file.lost.first()
                    {
                        self.lost.get_or_insert((*order, sent.to));
                    }
                }
                Message::Refused(_) => {
                    self.refused.get_or_insert(sent.to);
                }
                _ => {}
            }
        }
    }
}
