//! The facts about a run that the drawing uses.

use super::Told;
use super::node::{Command, Node, Order, Reply};
use crate::scene::Fact;
use crate::sim::{Change, World};

/// A client began a read. The numbers are the orders that the read must return.
pub(super) const READ_SENT: &str = "read-sent";
/// A read returned. The numbers are the response’s id and then the orders.
pub(super) const READ_RETURNED: &str = "read-returned";
/// A client’s order was acknowledged. The numbers are the response’s id and the order.
pub(super) const ACKNOWLEDGED: &str = "acknowledged";
/// A replica stored orders. The numbers are the id of the message that carried them and then the orders.
pub(super) const STORED: &str = "stored";
/// A replica discarded orders. The numbers are the id of the leader’s message and then the orders.
pub(super) const OVERWRITTEN: &str = "overwritten";
/// A replica became the leader.
pub(super) const PROMOTED: &str = "promoted";

pub(super) fn of(world: &World<Node>, ghost: &Told, change: &Change<Node>) -> Vec<Fact> {
    let (Some(id), Some(before)) = (change.node, &change.before) else { return Vec::new() };
    let after = &world.node(id).process;
    let with =
        |fact: Fact, orders: &[Order]| orders.iter().fold(fact, |fact, order| fact.with_number(order.number));
    let mut facts = Vec::new();
    if let Some(Command::Look(_)) = change.command {
        facts.extend(ghost.owed.get(&id).map(|owed| with(Fact::new(READ_SENT, id), owed)));
    }
    if let Some(envelope) = &change.envelope {
        let arrival = |kind, orders: &[Order]| with(Fact::new(kind, id).with_number(envelope.id.0), orders);
        facts.extend(change.replies.iter().map(|reply| match reply {
            Reply::Orders(orders) => arrival(READ_RETURNED, orders),
            Reply::Confirmed(order) => arrival(ACKNOWLEDGED, &[*order]),
        }));
        let added: Vec<Order> =
            after.orders().iter().filter(|order| !before.orders().contains(order)).copied().collect();
        facts.extend((!added.is_empty()).then(|| arrival(STORED, &added)));
        if !after.erased.is_empty() && after.erased != before.erased {
            facts.push(arrival(OVERWRITTEN, &after.erased));
        }
    }
    if before.copies.is_none() && after.copies.is_some() {
        facts.push(Fact::new(PROMOTED, id));
    }
    facts
}

/// The orders in a fact that begins with a message’s id.
pub(super) fn orders(fact: &Fact) -> &[u64] {
    fact.numbers.get(1..).unwrap_or_default()
}
