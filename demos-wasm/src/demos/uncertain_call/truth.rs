//! What has really happened, which nobody in the protocol can see.

use std::collections::BTreeSet;

use super::node::{Buyer, Disk, Message, Node, PAYMENT, RequestId, SHOP, Shop};
use crate::sim::{Action, Change, World};

/// What the invariants and the guided runs remember.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Truth {
    /// Who was told that the payment has worked.
    thanked: BTreeSet<Buyer>,
    /// Of whose payment the shop has heard, in time or not.
    heard_of: BTreeSet<Buyer>,
    /// How often payment knew a request, and took nothing.
    pub known: u16,
    /// How many requests in a row payment has worked on that nobody waited for any more.
    pub in_vain: u16,
}

impl Truth {
    /// Who was told that the payment has worked.
    pub fn thanked(&self) -> impl Iterator<Item = Buyer> + '_ {
        self.thanked.iter().copied()
    }

    /// Takes note of a step.
    pub fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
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

/// The shop, as far as it is one.
pub fn shop(world: &World<Node>) -> Option<&Shop> {
    match &world.node(SHOP).process {
        Node::Shop(shop) => Some(shop),
        Node::Payment(_) | Node::Buyer(_) => None,
    }
}

/// What payment hasn’t got round to, oldest first.
pub fn queue(world: &World<Node>) -> &[RequestId] {
    match &world.node(PAYMENT).process {
        Node::Payment(payment) => &payment.queue,
        Node::Shop(_) | Node::Buyer(_) => &[],
    }
}

/// Who has paid, and for how many lamps: what payment has on record.
pub fn paid(world: &World<Node>) -> impl Iterator<Item = (Buyer, usize)> + '_ {
    let ledger = match &world.node(PAYMENT).disk {
        Disk::Payment(ledger) => Some(ledger),
        Disk::Shop(_) | Disk::Buyer => None,
    };
    ledger.into_iter().flat_map(|ledger| ledger.paid.iter().map(|(buyer, lamps)| (*buyer, *lamps)))
}

/// The number of requests that the payment service has queued or has yet to receive.
pub(super) fn backlog(world: &World<Node>) -> usize {
    queue(world).len()
        + world.flights().iter().filter(|flight| matches!(flight.message, Message::Charge(_))).count()
}

/// How far a payment has come. The shop can't tell these apart until a response arrives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    RequestInFlight,
    RequestLost,
    RequestQueued,
    ResponseInFlight,
    ResponseLost,
    ResponseReceived,
}

impl Fate {
    pub(super) fn of(world: &World<Node>, truth: &Truth, buyer: Buyer) -> Self {
        let mut in_flight = world.flights().iter().map(|flight| flight.message);
        match paid(world).any(|(other, _)| other == buyer) {
            true if truth.heard_of.contains(&buyer) => Self::ResponseReceived,
            true if in_flight.any(|message| message == Message::Paid(buyer)) => Self::ResponseInFlight,
            true => Self::ResponseLost,
            false if queue(world).iter().any(|id| id.buyer == buyer) => Self::RequestQueued,
            false if in_flight.any(|message| matches!(message, Message::Charge(id) if id.buyer == buyer)) => {
                Self::RequestInFlight
            }
            false => Self::RequestLost,
        }
    }
}

/// Describes what became of a payment that timed out.
pub fn fate(world: &World<Node>, truth: &Truth, buyer: Buyer) -> &'static str {
    match Fate::of(world, truth, buyer) {
        Fate::ResponseReceived => "paid: response too late",
        Fate::ResponseInFlight => "paid: response in flight",
        Fate::ResponseLost => "paid: response lost",
        Fate::RequestQueued => "unpaid: request queued",
        Fate::RequestInFlight => "unpaid: request in flight",
        Fate::RequestLost => "unpaid: request lost",
    }
}
