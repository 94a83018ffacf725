//! The ghost state, which no node can see: the full history of changes, and the first anomaly of each kind.

use super::RAISE;
use super::node::{DESKS, Message, Node, PRICE, Rules, SHOP, STORE, Server, Shop, key_of, price};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, Intervention, NodeId, World};
use demos_parts::store::{Revision, Version};

/// The ghost state of the etcd demo: every change to the store, and the first occurrence of each anomaly.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    pub(super) changes: Vec<Version>,
    /// The first revision that the shop skipped without an error, although it received later ones.
    pub missed: Option<Revision>,
    /// Whether the shop has received a compaction error, which notifies it that it missed changes.
    pub was_told: bool,
    /// The first lost update: the client that overwrote a price increase without having seen it, and the price that it
    /// wrote.
    pub undone: Option<(NodeId, u32)>,
    /// The first client whose write was rejected because another write came first.
    pub beaten: Option<NodeId>,
    /// The first client whose key was deleted while the client was still running and registered as online.
    pub mistaken: Option<NodeId>,
}

/// The store’s current revision.
pub(super) fn revision(world: &World<Node>) -> u64 {
    world.node(STORE).process.server().map_or(0, |server| server.store.revision().0.into())
}

/// Describes the first unmet recovery condition. The price must have been written after revision `since`, the watcher
/// must have caught up, and exactly the registered clients must have a key.
pub(super) fn unrecovered(world: &World<Node>, since: u64) -> Option<String> {
    let store = &world.node(STORE).process.server()?.store;
    let shop = world.node(SHOP).process.shop()?;

    if price(store.versions()).is_none_or(|(_, written)| u64::from(written.0) <= since) {
        return Some("the price was not written".to_owned());
    }
    if shop.next != store.revision().next() || price(&shop.heard) != price(store.versions()) {
        return Some(format!(
            "the shop waits for revision {}, and etcd is at revision {}",
            shop.next,
            store.revision()
        ));
    }

    let is_wrong = |id: &NodeId| {
        let client = world.node(*id).process.desk();
        client.is_some_and(|client| client.is_open != store.get(&key_of(*id)).is_some())
    };
    DESKS.into_iter().find(is_wrong).map(|id| format!("{id}’s key doesn’t match that client’s online status"))
}

impl GhostState {
    /// Records the changes and anomalies of one step. `world` is the state after that step.
    pub(crate) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let from = change.envelope.as_ref().map_or(id, |envelope| envelope.from);

        match (before, &world.node(id).process) {
            (Node::Server(_, before), Node::Server(_, after)) => {
                self.observe_store(from, after);

                // Note a client that had a lease and has lost its key, although it is running and registered.
                let is_open = |id: NodeId| {
                    world.is_up(id) && world.node(id).process.desk().is_some_and(|desk| desk.is_open)
                };
                let deleted = before
                    .leases
                    .keys()
                    .find(|&&desk| after.store.get(&key_of(desk)).is_none() && is_open(desk));
                self.mistaken = self.mistaken.or(deleted.copied());

                let is_refusal =
                    change.sent.iter().any(|sent| matches!(sent.message, Message::Answer(false, _)));
                if is_refusal {
                    self.beaten.get_or_insert(from);
                }
            }
            (Node::Shop(_, before), Node::Shop(_, after)) => self.observe_shop(before, after),
            _ => {}
        }
    }

    /// Records the store's new changes. A price that isn't one more than the previous price is a lost update.
    fn observe_store(&mut self, from: NodeId, server: &Server) {
        let last = self.changes.last().map_or(Revision::NONE, |version| version.revision);
        for version in server.store.versions().iter().filter(|version| version.revision > last) {
            let earlier = if version.key == PRICE { price(&self.changes) } else { None };
            self.changes.push(version.clone());
            if let (Some((earlier, _)), Some((now, _))) = (earlier, price(&self.changes))
                && now != earlier + 1
            {
                self.undone.get_or_insert((from, now));
            }
        }
    }

    /// Records a compaction error, or the first revision that the shop moved past without receiving it.
    fn observe_shop(&mut self, before: &Shop, after: &Shop) {
        // `next` is `NONE` while the shop lists all keys, which it does when it starts and after a compaction
        // error.
        if before.next == Revision::NONE || before.next == after.next {
            return;
        }
        if after.next == Revision::NONE {
            self.was_told = true;
            return;
        }

        let is_expected = |version: &&Version| (before.next..after.next).contains(&version.revision);
        let received = &after.heard[before.heard.len()..];
        let mut expected = self.changes.iter().filter(is_expected).enumerate();
        if let Some((_, version)) = expected.find(|(index, version)| received.get(*index) != Some(*version)) {
            self.missed.get_or_insert(version.revision);
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 3] = [
    Invariant::new(
        "Reliable watches",
        "a watcher receives every event in order, or an error",
        "etcd, API guarantees",
        |_, ghost, _| {
            ghost.missed.map(|revision| format!("the shop skipped revision {revision} without an error"))
        },
    ),
    Invariant::new(
        "No lost updates",
        "every price increase is based on the latest price",
        "etcd, API guarantees",
        |_, ghost, _| {
            let (desk, price) = ghost.undone?;
            Some(format!("{desk} wrote €{price} based on a stale read, so an increase was lost"))
        },
    ),
    Invariant::new(
        "Lease expiry",
        "a client’s key is deleted when its lease expires",
        "etcd, API guarantees",
        |world, _, _| {
            let server = world.node(STORE).process.server()?;
            let has_orphaned_key = |desk: &NodeId| {
                !server.leases.contains_key(desk) && server.store.get(&key_of(*desk)).is_some()
            };
            DESKS
                .into_iter()
                .find(has_orphaned_key)
                .map(|desk| format!("{desk}’s lease has expired, but its key still exists"))
        },
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness(rules: Rules) -> Option<Liveness<Node, GhostState>> {
    let claim =
        "writes succeed, the watcher catches up, and a client has a key if and only if it is registered";
    let liveness = Liveness::new(claim, 4_000, |world, _, since| unrecovered(world, since))
        .since(|world, _| revision(world))
        .after(|_| vec![Intervention::Request(DESKS[0], RAISE)]);

    // Check liveness only if `attach` is on. Otherwise, a key is expected to outlive its client.
    if rules.attach { Some(liveness) } else { None }
}
