//! The responses that clients received, and the properties that are checked against them.

use std::collections::{BTreeMap, BTreeSet};

use super::node::{Command, Node, Order, Reply, format_orders};
use super::{ANN, BEN, ORDER};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, Intervention, NodeId, World};

/// The ghost state: the responses that clients received.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    /// The orders that were acknowledged to their clients.
    pub(super) confirmed: BTreeSet<Order>,
    /// The orders that each pending read must return: the client's own orders that were acknowledged before the read
    /// began.
    pub(super) owed: BTreeMap<NodeId, Vec<Order>>,
    /// The first violation of read-your-writes.
    pub(super) missing: Option<String>,
}

impl GhostState {
    /// Returns the acknowledged orders that no running replica has.
    pub(super) fn unavailable(&self, world: &World<Node>) -> Vec<Order> {
        let is_unavailable = |order: &Order| !holders(world, *order).any(|id| world.is_up(id));
        self.confirmed.iter().copied().filter(is_unavailable).collect()
    }

    /// Returns the acknowledged orders that are on no disk, or only on crashed replicas whose logs a new single leader
    /// will overwrite.
    pub(super) fn lost(&self, world: &World<Node>) -> Vec<Order> {
        let will_overwrite = world.node(ANN).process.rules.way.has_leader() && !leaders(world).is_empty();
        let mut lost = self.unavailable(world);
        lost.retain(|&order| will_overwrite || holders(world, order).next().is_none());
        lost
    }

    pub(super) fn observe(&mut self, change: &Change<Node>) {
        let Some(id) = change.node else { return };
        if let Some(Command::Look(_)) = change.command {
            let own = self.confirmed.iter().filter(|order| order.by == id);
            self.owed.insert(id, own.copied().collect());
        }
        for reply in &change.replies {
            match reply {
                Reply::Confirmed(order) => {
                    self.confirmed.insert(*order);
                }
                Reply::Orders(seen) => {
                    let owed = self.owed.remove(&id).unwrap_or_default();
                    let missing: Vec<Order> =
                        owed.into_iter().filter(|order| !seen.contains(order)).collect();
                    if self.missing.is_none() && !missing.is_empty() {
                        let missing = format_orders(&missing);
                        self.missing = Some(format!(
                            "{id}’s read missed {missing}, which had already been acknowledged"
                        ));
                    }
                }
            }
        }
    }
}

/// Returns the running replicas that accept orders. In the single-leader modes, only the leader of the latest epoch
/// counts.
pub(super) fn leaders(world: &World<Node>) -> Vec<NodeId> {
    let server = |id: &NodeId| &world.node(*id).process;
    let latest = world.servers().map(|id| server(&id).epoch()).max();
    let leads = |id: &NodeId| {
        let is_latest = !server(id).rules.way.has_leader() || Some(server(id).epoch()) == latest;
        world.is_up(*id) && server(id).copies.is_some() && is_latest
    };
    world.servers().filter(leads).collect()
}

/// Returns the replicas that have `order` on disk, whether or not they are running.
pub(super) fn holders(world: &World<Node>, order: Order) -> impl Iterator<Item = NodeId> {
    world.servers().filter(move |&id| world.node(id).disk.orders().contains(&order))
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 2] = [
    Invariant::new(
        "Durability",
        "an acknowledged order is never lost",
        "Liskov and Cowling 2012, §8.1",
        |world, ghost, _| {
            let lost = ghost.lost(world);
            (!lost.is_empty())
                .then(|| format!("the replicas acknowledged {} and then lost the data", format_orders(&lost)))
        },
    ),
    Invariant::new(
        "Read your writes",
        "a client’s read returns all of its own acknowledged orders",
        "Terry et al. 1994, §3.1",
        |_, ghost, _| ghost.missing.clone(),
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    Liveness::new("new orders are acknowledged and reach every replica", 5_000, unmet)
        .since(|_, ghost| ghost.confirmed.len() as u64)
        .after(|_| vec![Intervention::Request(ANN, ORDER), Intervention::Request(BEN, ORDER)])
}

/// Describes the liveness condition that is still unmet, if any. `before` is the number of orders that had been
/// acknowledged when the faults stopped.
fn unmet(world: &World<Node>, ghost: &GhostState, before: u64) -> Option<String> {
    let is_waiting =
        |id: &NodeId| world.node(*id).process.customer.as_ref().is_some_and(|client| !client.open.is_empty());
    if let Some(client) = world.ids().find(is_waiting) {
        return Some(format!("{client} is still waiting for an acknowledgment"));
    }
    if ghost.confirmed.len() as u64 <= before {
        return Some("no new order was acknowledged".to_owned());
    }
    let orders = |id| world.node(id).disk.orders().iter().collect::<BTreeSet<_>>();
    let diverged = world.servers().find(|&id| orders(id) != orders(NodeId(0)));
    diverged.map(|id| format!("{id} and S1 have different orders"))
}
