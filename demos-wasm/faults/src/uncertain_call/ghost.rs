//! Ghost state: the true history, which no node can see.

use std::collections::BTreeSet;

use super::node::{Buyer, Disk, Message, Node, PAYMENT, PRICE, RequestId, Rules, SHOP, Shop};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Action, Change, CommandId, Intervention, World};

/// The facts about past payments that are needed by the invariants and guided runs but are not stored on any node.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    /// Returns the customers who were notified that their payment succeeded.
    thanked: BTreeSet<Buyer>,
    /// The customers whose payment confirmation has reached the shop, on time or late.
    heard_of: BTreeSet<Buyer>,
    /// The number of duplicate requests that the payment service recognized and did not charge.
    pub known: u16,
    /// The number of consecutive requests that the payment service processed after the shop had stopped waiting for
    /// them.
    pub in_vain: u16,
}

impl GhostState {
    /// Returns the customers who were notified that their payment succeeded.
    pub(crate) fn thanked(&self) -> impl Iterator<Item = Buyer> + '_ {
        self.thanked.iter().copied()
    }

    /// Updates the ghost state after a simulation step.
    pub(crate) fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
        for sent in &change.sent {
            if let Message::Thanks(buyer) = sent.message {
                self.thanked.insert(buyer);
            }
        }
        if let (Action::Deliver(_), Some(Message::Paid(buyer))) =
            (action, change.envelope.as_ref().map(|envelope| envelope.message))
        {
            self.heard_of.insert(buyer);
        }
        if let (Action::Fire(..), Some(Node::Payment(before))) = (action, &change.before)
            && let Some(request) = before.queue.first()
        {
            let is_waited_for =
                shop(world).is_some_and(|shop| shop.waits_for().any(|buyer| buyer == request.buyer));
            self.in_vain = if is_waited_for { 0 } else { self.in_vain.saturating_add(1) };
            if matches!(&world.node(PAYMENT).process, Node::Payment(now) if now.ledger == before.ledger) {
                self.known = self.known.saturating_add(1);
            }
        }
    }
}

/// Returns the shop's state, or `None` if the `SHOP` node has another role.
pub(crate) fn shop(world: &World<Node>) -> Option<&Shop> {
    match &world.node(SHOP).process {
        Node::Shop(shop) => Some(shop),
        Node::Payment(_) | Node::Buyer(_) => None,
    }
}

/// The payment service's unprocessed requests, oldest first.
pub(crate) fn queue(world: &World<Node>) -> &[RequestId] {
    match &world.node(PAYMENT).process {
        Node::Payment(payment) => &payment.queue,
        Node::Shop(_) | Node::Buyer(_) => &[],
    }
}

/// Returns the number of lamps that each customer has paid for, according to the ledger on the payment service's disk.
pub(crate) fn paid(world: &World<Node>) -> impl Iterator<Item = (Buyer, usize)> + '_ {
    let ledger = match &world.node(PAYMENT).disk {
        Disk::Payment(ledger) => Some(ledger),
        Disk::Shop(_) | Disk::Buyer => None,
    };
    ledger.into_iter().flat_map(|ledger| ledger.paid.iter().map(|(buyer, lamps)| (*buyer, *lamps)))
}

/// Returns the number of charge requests that are in flight or in the payment service's queue.
pub(super) fn backlog(world: &World<Node>) -> usize {
    queue(world).len()
        + world.flights().iter().filter(|flight| matches!(flight.message, Message::Charge(_))).count()
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 2] = [
    Invariant::new(
        "At-most-once payment",
        "no customer is charged twice for one order",
        "Birrell and Nelson 1984, §3",
        |world, _, _| {
            let (buyer, lamps) = paid(world).find(|(_, lamps)| *lamps > 1)?;
            Some(format!("{buyer} was charged €{} for a €{PRICE} lamp", lamps * PRICE))
        },
    ),
    Invariant::new(
        "Durability of payments",
        "every confirmed order has a charge in the ledger",
        "Birrell and Nelson 1984, §3",
        |world, ghost, _| {
            let buyer = ghost.thanked().find(|buyer| paid(world).all(|(other, _)| other != *buyer))?;
            Some(format!("{buyer}’s order was confirmed, but the ledger has no charge for it"))
        },
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness(rules: Rules) -> Liveness<Node, GhostState> {
    // Allow enough time for a retry storm to end once customers stop arriving. Each customer takes 40 ms to arrive
    // and causes at most 48 ms of work.
    let drained = 2_000 + 90 * u64::from(rules.buyers);
    let liveness = Liveness::new(
        "a new order is paid and confirmed",
        2 * drained,
        |world, ghost: &GhostState, before| {
            let newest = shop(world)?.orders().checked_sub(1).filter(|newest| u64::from(*newest) >= before);
            let is_acknowledged = ghost.thanked().any(|buyer| Some(buyer.0) == newest);
            (!is_acknowledged).then(|| "the newest order has not been confirmed".to_owned())
        },
    );
    liveness
        .since(|world, _| shop(world).map_or(0, |shop| shop.orders().into()))
        .after(|_| vec![Intervention::Request(SHOP, CommandId::USUAL)])
}
