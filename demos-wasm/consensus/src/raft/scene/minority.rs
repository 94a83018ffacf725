//! The smaller side of a partition, while it explains why an entry didn't commit.

use super::repair::Repair;
use super::{Cluster, Event, Focus, set};
use crate::raft::node::configuration::Servers;
use crate::raft::node::server::Server;
use demos_engine::scene::drawing::{Drawing, Line, Point, Token};
use demos_engine::sim::{Intervention, NodeId};

/// How far the line of a healed partition extends beyond the ring.
const OVERHANG: i64 = 26;

pub(super) struct Minority {
    pub(super) servers: Servers,
    /// For each node on the ring, whether it is on this side.
    side: Vec<bool>,
    pub(super) is_healed: bool,
}

impl Minority {
    /// The side of the latest partition that lacks a majority, and has an entry that it can't commit or has deleted.
    /// After the partition heals, it remains until the next write.
    pub(super) fn of(cluster: &Cluster<'_>, repair: &Repair) -> Option<Self> {
        // The columns of a membership scene count each configuration's majority.
        if cluster.focus == Focus::Membership {
            return None;
        }

        let interventions = cluster.log.interventions();
        let position = interventions.iter().rposition(|it| matches!(it.what, Intervention::Partition(_)))?;
        let Intervention::Partition(groups) = interventions[position].what else { return None };

        let healing = interventions[position..].iter().find(|it| it.what == Intervention::Heal);
        let latest_write = cluster.events().find(|logged| *logged.event == Event::Appended);
        if healing.zip(latest_write).is_some_and(|(healing, write)| write.step > healing.step) {
            return None;
        }

        let all = set(cluster.world.servers());
        let side_of = |server: &Server| {
            set(all.iter().filter(|id| groups.of(id.index()) == groups.of(server.id.index())))
        };
        let is_stranded = |server: &&Server| {
            let (side, log) = (side_of(server), server.log());
            let last = log.last_index();
            let is_stuck = log.get(last).is_some_and(|entry| !cluster.is_committed(last, entry))
                && cluster.holders(server, last).except(side).is_empty();
            let has_deleted = healing.is_some() && repair.deletions.iter().any(|it| it.server == server.id);
            let is_cut_off = all.except(side).iter().all(|other| !cluster.log.is_connected(server.id, other));
            !server.configuration.is_quorum(side)
                && (is_stuck || has_deleted)
                && (is_cut_off || healing.is_some())
        };
        // Only a server that has led can have had entries of its own.
        let has_led =
            |server: &&Server| cluster.ghost.leaders().iter().any(|elected| elected.id == server.id);
        let stranded = cluster.servers().filter(has_led).find(is_stranded)?;

        let group = groups.of(stranded.id.index());
        let side = (0..cluster.world.nodes().len()).map(|position| groups.of(position) == group).collect();
        Some(Self { servers: side_of(stranded), side, is_healed: healing.is_some() })
    }

    /// Draws a dashed line where the wall of a healed partition was, if one straight line separates the two sides.
    pub(super) fn draw_former_wall(&self, drawing: &mut Drawing, cluster: &Cluster<'_>) {
        if !self.is_healed {
            return;
        }

        let ids: Vec<NodeId> = cluster.world.ids().collect();
        let mut gaps: Vec<Point> = Vec::new();
        for one in 0..ids.len() {
            let next = (one + 1) % ids.len();
            if self.side[one] != self.side[next]
                && let Some((a, b)) = drawing.area(ids[one]).zip(drawing.area(ids[next]))
            {
                gaps.push(a.center().towards(b.center(), 500));
            }
        }

        if let [from, to] = gaps[..] {
            let line = Line::new(from.step(to, -OVERHANG), to.step(from, -OVERHANG));
            drawing.line(line.thick().dashed().label(Token::note("healed\npartition").bold()));
        }
    }

    pub(super) fn description(&self) -> String {
        let tense = if self.is_healed { "was" } else { "is" };
        format!("The minority of the partition {tense} {}", self.servers)
    }
}
