//! The positions on the ring. Clients sit on it too, so that no wire passes through a third node.

use super::panel::Panel;
use super::{Cluster, Focus};
use crate::scene::drawing::{Drawing, Point, Rect, Side};
use crate::sim::NodeId;
use crate::view::geometry::on_ring;

/// With more nodes than this, captions are shortened.
const ROOMY_MAX: usize = 5;

/// The place of one node.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub(super) at: Point,
    pub(super) caption: Side,
}

pub(super) struct Seats {
    pub(super) center: Point,
    /// The diameter of a server.
    pub(super) disc: i64,
    pub(super) is_crowded: bool,
    seats: Vec<(NodeId, Seat)>,
}

impl Seats {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        let count = cluster.world.nodes().len();
        let is_crowded = count > ROOMY_MAX;
        let (width, height) = drawing.pick((panel.area.x - 16, 420), (360, panel.area.y));
        let (disc, side, top, bottom) = if is_crowded {
            drawing.pick((50, 102, 76, 78), (30, 80, 54, 56))
        } else {
            match cluster.focus {
                Focus::Elections => drawing.pick((84, 66, 58, 80), (50, 42, 38, 58)),
                // The outlines need room around the servers.
                Focus::Membership => drawing.pick((68, 84, 70, 92), (42, 48, 42, 62)),
                Focus::Clients | Focus::Terms => drawing.pick((72, 68, 54, 96), (46, 46, 36, 68)),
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
            Seat {
                at,
                caption: if is_crowded { crowded_side(at, center, radius.0) } else { roomy_side(at, center) },
            }
        };
        let seats = cluster.world.ids().enumerate().map(|(index, id)| (id, seat(index))).collect();
        Self { center, disc, is_crowded, seats }
    }

    pub(super) fn count(&self) -> usize {
        self.seats.len()
    }

    /// Whether an area keeps clear of every node.
    pub(super) fn is_free(&self, area: Rect) -> bool {
        !self.seats.iter().any(|(_, seat)| Rect::around(seat.at, self.disc, self.disc).overlaps(area))
    }

    /// The place of a mark on a server's upper left edge.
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
