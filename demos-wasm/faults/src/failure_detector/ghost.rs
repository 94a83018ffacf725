//! The ghost state, which no server can see: which servers crashed, which were only silent, and how other timeouts
//! would have performed.

use std::collections::BTreeSet;

use super::node::{Message, Node};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Action, Change, NodeId, TimerId, World};

/// The timeouts that are compared, in milliseconds.
pub(crate) const TIMEOUTS: [u64; 5] = [200, 300, 400, 500, 600];

/// The ghost state for the invariants and the guided runs.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    /// For each timeout in [`TIMEOUTS`], the number of false alarms that it would have raised, not counting silences
    /// that are still ongoing.
    alarms: [u16; TIMEOUTS.len()],
    /// The number of times that a healthy server was suspected.
    pub false_alarms: u16,
    /// The first `(server, peer)` pair in which the server still suspected the peer after hearing from it.
    pub unforgiven: Option<(NodeId, NodeId)>,
    /// The `(watcher, peer)` pairs in which the peer has crashed at some point since the watcher last heard from it.
    was_down: BTreeSet<(NodeId, NodeId)>,
}

impl GhostState {
    /// Updates the ghost state after a simulation step.
    pub(crate) fn observe(&mut self, world: &World<Node>, action: Action, change: &Change<Node>) {
        if let Action::Crash(id) | Action::PowerFailure(id) = action {
            self.was_down.extend(world.servers().map(|watcher| (watcher, id)));
        }
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let node = &world.node(id).process;
        match (action, &change.envelope) {
            (Action::Deliver(_), Some(envelope)) => {
                self.hear(world, id, envelope.from);
                if let Message::Alive(other) = envelope.message {
                    self.hear(world, id, other);
                }
            }
            (Action::Fire(..), _) => {
                let is_new =
                    |other: &NodeId| world.is_up(*other) && before.suspects().all(|known| known != *other);
                let alarms = node.suspects().filter(is_new).count();
                self.false_alarms =
                    self.false_alarms.saturating_add(u16::try_from(alarms).unwrap_or(u16::MAX));
            }
            _ => {}
        }
    }

    /// Returns the number of false alarms that `timeout`, which is one of [`TIMEOUTS`], would have raised so far,
    /// including ongoing silences. `clock` reads a server's local clock.
    pub(crate) fn alarms_with(
        &self,
        timeout: u64,
        world: &World<Node>,
        clock: &dyn Fn(NodeId) -> u64,
    ) -> u16 {
        let ids = || world.servers().filter(|&id| world.is_up(id));
        let pairs = ids().flat_map(|watcher| ids().map(move |other| (watcher, other)));
        let lasting = pairs.filter(|&(watcher, other)| {
            let node = &world.node(watcher).process;
            let silence = clock(watcher).saturating_sub(node.heard_at(other));
            node.knows(other) && !self.was_down.contains(&(watcher, other)) && silence > timeout
        });
        let place = TIMEOUTS.iter().position(|known| *known == timeout);
        let over = place.map_or(0, |place| self.alarms[place]);
        over.saturating_add(u16::try_from(lasting.count()).unwrap_or(u16::MAX))
    }

    fn hear(&mut self, world: &World<Node>, watcher: NodeId, heard: NodeId) {
        let node = &world.node(watcher).process;
        if node.suspects().any(|other| other == heard) {
            self.unforgiven.get_or_insert((watcher, heard));
        }
        if !world.is_up(heard) || self.was_down.remove(&(watcher, heard)) {
            return;
        }
        let silence = node.last_silence(heard).unwrap_or(0);
        for (alarms, timeout) in self.alarms.iter_mut().zip(TIMEOUTS) {
            *alarms = alarms.saturating_add(u16::from(silence > timeout));
        }
    }
}

/// Finds a running server that will never detect a peer's crash, because it has no timer for that peer and no message
/// in flight will start one. Returns the server and the peer.
pub(crate) fn overlooked(world: &World<Node>) -> Option<(NodeId, NodeId)> {
    let is_heard_of = |watcher: NodeId, dead: NodeId| {
        let mut letters = world.flights().iter().filter(|flight| flight.to == watcher);
        letters.any(|flight| flight.from == dead || flight.message == Message::Alive(dead))
    };
    let is_overlooked = |&(watcher, dead): &(NodeId, NodeId)| {
        let node = world.node(watcher);
        node.up
            && !world.is_up(dead)
            && node.process.knows(dead)
            && !node.is_armed(TimerId(dead.0))
            && node.process.suspects().all(|other| other != dead)
            && !is_heard_of(watcher, dead)
    };
    let pairs = world.servers().flat_map(|watcher| world.servers().map(move |dead| (watcher, dead)));
    pairs.into_iter().find(is_overlooked)
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 2] = [
    Invariant::new(
        "Completeness",
        "every running server eventually suspects a crashed server",
        "Chandra and Toueg 1996, §2",
        |world, _, _| {
            let (watcher, dead) = overlooked(world)?;
            Some(format!("{watcher} will never detect that {dead} has crashed"))
        },
    ),
    Invariant::new(
        "Recovery from false suspicion",
        "a suspicion is cleared when a message from the suspected server arrives",
        "Chandra and Toueg 1996, §2",
        |_, ghost, _| {
            let (watcher, heard) = ghost.unforgiven?;
            Some(format!("{watcher} has heard from {heard} but still suspects it"))
        },
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    let liveness = Liveness::new(
        "every server hears from and trusts every other server again",
        3_000,
        |world: &World<Node>, _: &GhostState, since| {
            let mut pairs =
                world.servers().flat_map(|watcher| world.servers().map(move |peer| (watcher, peer)));
            let (watcher, peer) = pairs.find(|&(watcher, peer)| {
                let node = &world.node(watcher).process;
                let is_still_suspected =
                    node.suspects().any(|id| id == peer) && world.node(watcher).is_armed(TimerId(peer.0));
                watcher != peer && (node.heard_at(peer) <= since || is_still_suspected)
            })?;
            Some(format!(
                "{watcher} either has not heard from {peer} or suspects it despite a recent heartbeat"
            ))
        },
    );
    liveness.since(|world, _| {
        let heard = |watcher| world.servers().map(move |peer| world.node(watcher).process.heard_at(peer));
        world.servers().flat_map(heard).max().unwrap_or(0)
    })
}
