//! Ghost state for the invariants. It records which writes had been committed when the shop made each request, which no
//! node can observe.

use super::RAISE;
use super::node::{FOLLOWER, LEADER, Message, Node, OFFICE, Phase, Rules, SHOP, Shop, Zxid};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, Intervention, World};

/// The ghost state, which compares the shop's reads with the writes that preceded them.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    /// The latest change that had been acknowledged to the office when the shop requested the price.
    pub(super) confirmed: Zxid,
    /// The leader's latest zxid when the shop called sync, or `None` if the next read isn't preceded by a sync.
    synced: Option<Zxid>,
    /// The first stale read: the zxid that it returned and the zxid that had been acknowledged.
    pub old: Option<(Zxid, Zxid)>,
    /// The last read after a sync, or the first such read that was stale: the zxid that it returned and the latest zxid
    /// at the time of the sync.
    pub after_sync: Option<(Zxid, Zxid)>,
    /// The zxid of the first price that the shop skipped between two consecutive reads.
    pub skipped: Option<Zxid>,
}

/// Returns the zxid of the leader's latest change.
pub(crate) fn latest(world: &World<Node>) -> Zxid {
    world.node(LEADER).process.server().map_or(0, super::node::Server::zxid)
}

/// Describes the shop's lag, or returns `None` if every write is committed and the shop shows the latest price.
pub(super) fn lag(world: &World<Node>) -> Option<String> {
    let Node::Office(writes, _) = world.node(OFFICE).process else { return None };
    let read = world.node(SHOP).process.shop()?.seen.last().map(|(zxid, _)| *zxid);
    (read != Some(writes) || latest(world) != writes).then(|| {
        format!(
            "the leader has {} of {writes} writes, and the shop has seen {}",
            latest(world),
            read.unwrap_or(0)
        )
    })
}

impl GhostState {
    /// Updates the ghost state after a simulation step.
    pub(crate) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        // A crash discards the shop's pending request.
        if !world.is_up(SHOP) {
            self.synced = None;
        }
        if let (Some(id), Some(Node::Shop(before))) = (change.node, &change.before)
            && let Node::Shop(after) = &world.node(id).process
        {
            let message = change.envelope.as_ref().map(|envelope| &envelope.message);
            self.observe_shop(world, before, after, matches!(message, Some(Message::Synced(..))));
        }
    }

    fn observe_shop(&mut self, world: &World<Node>, before: &Shop, after: &Shop, is_synced: bool) {
        if after.requests.serial() != before.requests.serial() {
            if after.phase() == Phase::Syncs {
                self.synced = Some(latest(world));
            } else if before.phase() == Phase::Syncs && !is_synced {
                self.synced = None;
            }
            if let Node::Office(_, done) = world.node(OFFICE).process {
                self.confirmed = done;
            }
        }
        let Some((read, _)) = after.seen.get(before.seen.len()).copied() else { return };
        if read < self.confirmed {
            self.old.get_or_insert((read, self.confirmed));
        }
        if let Some(there) = self.synced.take()
            && self.after_sync.is_none_or(|(read, there)| read >= there)
        {
            self.after_sync = Some((read, there));
        }
        if let Some((last, _)) = before.seen.last()
            && read > last + 1
        {
            self.skipped.get_or_insert(last + 1);
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 2] = [
    Invariant::new(
        "Transaction order",
        "every server applies the same transactions in zxid order",
        "Hunt and others 2010, §2.3",
        |world, _, _| {
            let [leader, follower] = [LEADER, FOLLOWER].map(|id| world.node(id).process.server());
            let (leader, follower) = (&leader?.log, &follower?.log);
            let place = (0..follower.len()).find(|&place| leader.get(place) != follower.get(place))?;
            Some(format!(
                "the follower has €{} as transaction {}, but the leader has no such transaction",
                follower[place],
                place + 1
            ))
        },
    ),
    Invariant::new(
        "Freshness after a sync",
        "a read after a sync reflects every write that was committed before the sync",
        "Hunt and others 2010, §2.3",
        |_, ghost, _| {
            let (read, there) = ghost.after_sync.filter(|(read, there)| read < there)?;
            Some(format!(
                "the shop’s read was at transaction {read}, although transaction {there} was committed before the shop called sync"
            ))
        },
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness(rules: Rules) -> Option<Liveness<Node, GhostState>> {
    // Issue one more write during the liveness check, to verify that the shop's watch still works.
    let liveness = Liveness::new("the shop shows the latest price", 30_000, |world, _, _| lag(world))
        .after(|_| vec![Intervention::Request(OFFICE, RAISE)]);
    rules.order.then_some(liveness)
}
