//! The ghost state: the clients’ reads and writes, and the replicas in each quorum.

pub(crate) mod comparisons;

use std::collections::{BTreeMap, BTreeSet};

use super::node::{Address, Entry, HELPER, Node, OWNERS};
use super::{ANN, BEN, OFFICE, READ_ADDRESS};
use comparisons::Comparisons;
use demos_engine::check::just_in_time::{Verdict, verdict_on};
use demos_engine::check::linearizability::{History, Key, Kind, Outcome, Value};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, Intervention, NodeId, World};

/// An acknowledged write and its quorum.
type AcknowledgedWrite = (Entry, BTreeSet<NodeId>);

/// The history of all operations, and the first violation of each invariant.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    history: History,
    /// For each client, its latest operation in the history, and the latest write to the same order that was
    /// acknowledged before the operation began.
    latest: BTreeMap<NodeId, (usize, Option<AcknowledgedWrite>)>,
    /// The latest acknowledged write to each order.
    done: BTreeMap<u16, AcknowledgedWrite>,
    /// The newest version of each order that each client has read.
    newest: BTreeMap<(NodeId, u16), Entry>,
    /// The violation message if a read quorum did not overlap an earlier write quorum.
    pub apart: Option<String>,
    /// The violation message if a client read an older version than it had read before.
    pub older: Option<String>,
    /// The violation message if the history is not linearizable.
    pub wrong: Option<String>,
    /// Whether too many operations are pending to decide linearizability.
    pub is_undecided: bool,
    /// The Merkle tree comparisons.
    pub comparisons: Comparisons,
}

fn value(address: Address) -> Value {
    Value(u32::from(address == Address::Office))
}

fn names(servers: &BTreeSet<NodeId>) -> String {
    servers.iter().map(NodeId::to_string).collect::<Vec<_>>().join(" and ")
}

impl GhostState {
    /// Returns the orders whose latest acknowledged write is no longer on any disk.
    pub(crate) fn lost(&self, world: &World<Node>) -> Vec<u16> {
        let is_lost = |order: u16, entry: Entry| {
            world
                .servers()
                .all(|id| world.node(id).disk.entries.get(&order).is_none_or(|known| *known < entry))
        };
        let lost = self.done.iter().filter(|(order, (entry, _))| is_lost(**order, *entry));
        lost.map(|(order, _)| *order).collect()
    }

    /// Returns the address in the newest version of `order` that `customer` has read, or `Address::Home` if that client
    /// hasn't read the order.
    pub(crate) fn newest(&self, customer: NodeId, order: u16) -> Address {
        self.newest.get(&(customer, order)).map_or(Address::Home, |entry| entry.address)
    }

    /// Updates the ghost state after a simulation step. `world` is the state after the step.
    pub(crate) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let node = &world.node(id).process;

        // A new request number means that the client has just started an operation.
        if let Some(operation) = &node.operation
            && node.disk.asked != before.disk.asked
        {
            let command = operation.command;
            let kind = command.change.map_or(Kind::Read, |address| Kind::Write(value(address)));
            let number = self.history.invoke(id.0.into(), Key(command.order.into()), kind);
            self.latest.insert(id, (number, self.done.get(&command.order).cloned()));
        }

        for reply in &change.replies {
            let Some((operation, prior_write)) = self.latest.get(&id).cloned() else { continue };
            let order = reply.command.order;
            let entry = reply.entry;

            if reply.command.change.is_some() {
                self.history.complete(operation, Outcome::Done);
                if self.done.get(&order).is_none_or(|(known, _)| *known < entry) {
                    self.done.insert(order, (entry, reply.servers.clone()));
                }
            } else {
                self.history.complete(operation, Outcome::Saw(value(entry.address)));
                let missed = prior_write.filter(|(_, servers)| servers.is_disjoint(&reply.servers));
                self.check_read(id, order, entry, missed, &reply.servers);
            }

            self.check_linearizability(id, order);
        }
    }

    /// Checks a completed read for quorum overlap and monotonicity. `missed` is an earlier write whose quorum is disjoint
    /// from the read quorum, `servers`.
    fn check_read(
        &mut self,
        id: NodeId,
        order: u16,
        entry: Entry,
        missed: Option<AcknowledgedWrite>,
        servers: &BTreeSet<NodeId>,
    ) {
        if let Some((_, stored)) = missed {
            let violation = || {
                format!(
                    "{id} read from {}, but the write was acknowledged by {}",
                    names(servers),
                    names(&stored)
                )
            };
            self.apart.get_or_insert_with(violation);
        }

        let newest = self.newest.entry((id, order)).or_insert(entry);
        if entry < *newest {
            let violation = format!(
                "{id} read “{}” for order {order}, and then the older value “{}”",
                newest.address.word(),
                entry.address.word()
            );
            self.older.get_or_insert(violation);
        }
        *newest = entry.max(*newest);
    }

    /// Checks the history of `order` after client `id` has completed an operation. If a client has already read
    /// versions out of order, that more specific message describes the violation.
    fn check_linearizability(&mut self, id: NodeId, order: u16) {
        if self.wrong.is_some() {
            return;
        }

        let verdict = verdict_on(&self.history, Key(order.into()));
        self.is_undecided = verdict == Verdict::Undecided;
        if verdict == Verdict::NotLinearizable {
            let violation = || format!("{id} read a stale address for order {order}");
            self.wrong = Some(self.older.clone().unwrap_or_else(violation));
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 3] = [
    Invariant::new(
        "Quorum overlap",
        "every read quorum includes a replica that acknowledged the latest write",
        "DeCandia et al. 2007, §4.5",
        |_, ghost, _| ghost.apart.clone(),
    ),
    Invariant::new(
        "Linearizability",
        "reads and writes behave as if there were a single copy of the data",
        "Herlihy and Wing 1990, §2",
        |_, ghost, _| ghost.wrong.clone(),
    ),
    Invariant::new(
        "Convergence",
        "after a complete comparison, both replicas have every write that either one had beforehand",
        "DeCandia et al. 2007, §4.7",
        |_, ghost, _| ghost.comparisons.unequal.clone(),
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    let requests =
        |_: &World<Node>| vec![Intervention::Request(ANN, OFFICE), Intervention::Request(BEN, READ_ADDRESS)];
    Liveness::new("reads and writes complete, and the replicas converge", 8_000, unmet).after(requests)
}

/// Describes the liveness condition that is still unmet, if any.
fn unmet(world: &World<Node>, _: &GhostState, _: u64) -> Option<String> {
    let node = |id| &world.node(id).process;
    if let Some(client) = [ANN, BEN].into_iter().find(|&id| node(id).told.is_none()) {
        return Some(format!("{client} is still waiting for a quorum"));
    }
    if !node(HELPER).disk.hints.is_empty() {
        return Some(format!("{HELPER} still holds a hinted write"));
    }

    let diverged = OWNERS.into_iter().find(|&id| node(id).disk.entries != node(OWNERS[0]).disk.entries);
    diverged.map(|id| format!("{id} and {} have different data", OWNERS[0]))
}
