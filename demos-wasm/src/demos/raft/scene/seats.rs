//! The positions of the servers and the clients. No wire passes through a third node.

use super::panel::{Formation, Panel};
use super::{Cluster, Focus, units};
use crate::scene::drawing::{Drawing, Point, Side};
use crate::sim::NodeId;
use crate::view::geometry::on_ring;

/// The maximum number of nodes for which captions are shown in full.
const ROOMY_MAX: usize = 5;

/// The position of a node and of its caption.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub(super) at: Point,
    pub(super) caption: Side,
}

pub(super) struct Seats {
    pub(super) formation: Formation,
    pub(super) center: Point,
    /// The diameter of a server.
    pub(super) disc: i64,
    pub(super) is_crowded: bool,
    /// Whether six nodes share a wide ring, which still has room for the leader's full caption.
    pub(super) is_hexagon: bool,
    seats: Vec<(NodeId, Seat)>,
}

impl Seats {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        match panel.formation {
            Formation::Ring => Self::ring(drawing, cluster, panel),
            Formation::Column => Self::by_rows(drawing, cluster, panel),
        }
    }

    /// Places each server at the start of its row, and the clients to the left of the servers.
    fn by_rows(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        let servers = cluster.servers().count();
        let clients = units(cluster.world.nodes().len() - servers);
        let center = Point { x: 250, y: panel.rows.center().y };
        let seat = |id: NodeId| {
            if id.is_client() {
                // The clients continue the servers' clockwise order, so that a partition of neighboring nodes can be
                // drawn as one straight wall.
                let y = center.y
                    - (2 * i64::from(id.number()) - 1 - clients) * if clients == 2 { 85 } else { 60 };
                return Seat { at: Point { x: 40, y }, caption: Side::Below };
            }
            Seat { at: Point { x: drawing.pick(138, 68), y: panel.row(id).center().y }, caption: Side::Right }
        };
        let disc = drawing.pick((panel.row_height - 8).min(46), 34);
        let seats = cluster.world.ids().map(|id| (id, seat(id))).collect();
        Self {
            formation: panel.formation,
            center,
            disc,
            is_crowded: servers > ROOMY_MAX,
            is_hexagon: false,
            seats,
        }
    }

    /// Places all nodes, including the clients, on a ring.
    fn ring(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        let count = cluster.world.nodes().len();
        let is_crowded = count > ROOMY_MAX;
        let is_hexagon = count == 6 && drawing.pick(true, false);
        let (width, height) = drawing.pick((panel.area.x - 16, 420), (360, panel.area.y));
        let (disc, side, top, bottom) = if is_crowded {
            drawing.pick(if is_hexagon { (48, 72, 84, 56) } else { (50, 102, 76, 78) }, (30, 80, 54, 56))
        } else {
            match cluster.focus {
                Focus::Elections => drawing.pick((62, 90, 66, 80), (50, 42, 38, 58)),
                _ => drawing.pick((60, 80, 66, 96), (46, 46, 36, 68)),
            }
        };
        // With an odd count, the lowest nodes are above the bottom of the ellipse.
        let depth = on_ring(count / 2, count, Point { x: 0, y: 0 }, (0, 1_000)).y;
        let radius = (width / 2 - side, (height - top - bottom) * 1_000 / (1_000 + depth));
        let radius =
            if count.is_multiple_of(4) || is_crowded { radius } else { (radius.0 * 104 / 100, radius.1) };
        let center = Point { x: width / 2, y: top + radius.1 };
        let seat = |index| {
            let at = on_ring(index, count, center, radius);
            let caption = match (is_hexagon, index) {
                (true, 0) => Side::Above,
                (true, 3) => Side::Right,
                _ if is_crowded && !is_hexagon => crowded_side(at, center, radius.0),
                _ => roomy_side(at, center),
            };
            Seat { at, caption }
        };
        let seats = cluster.world.ids().enumerate().map(|(index, id)| (id, seat(index))).collect();
        Self { formation: Formation::Ring, center, disc, is_crowded, is_hexagon, seats }
    }

    pub(super) fn count(&self) -> usize {
        self.seats.len()
    }

    /// The position of a mark on a server's upper left edge.
    pub(super) fn corner(&self, id: NodeId) -> Point {
        self.of(id).at.offset(-self.disc * 2 / 5, -self.disc * 2 / 5)
    }

    pub(super) fn of(&self, id: NodeId) -> Seat {
        self.seats.iter().find(|(node, _)| *node == id).unwrap_or(&self.seats[0]).1
    }
}

fn roomy_side(at: Point, center: Point) -> Side {
    match (at.y <= center.y, at.x == center.x) {
        (true, true) => Side::Right,
        (true, false) => Side::Above,
        (false, _) => Side::Below,
    }
}

fn crowded_side(at: Point, center: Point, radius: i64) -> Side {
    let is_beside = (at.x - center.x).abs() * 10 > radius * 7;
    match (is_beside, at.x < center.x, at.y < center.y) {
        (true, true, _) => Side::Left,
        (true, false, _) => Side::Right,
        (false, _, true) => Side::Above,
        (false, _, false) => Side::Below,
    }
}
