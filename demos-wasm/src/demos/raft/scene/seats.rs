//! The positions on the ring. Clients sit on it too, so that no wire passes through a third node.

use super::Cluster;
use super::panel::Panel;
use crate::scene::drawing::{Drawing, Point, Rect, Side};
use crate::sim::NodeId;
use crate::view::geometry::on_ring;

/// With more nodes than this, captions are shortened and include the tallies.
const ROOMY_MAX: usize = 5;

/// The place of one node.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub(super) at: Point,
    pub(super) caption: Side,
    /// The center of its tally, unless that is part of the caption.
    pub(super) tally: Option<Point>,
    /// The center of the tally's label, if there is room for one.
    pub(super) tally_label: Option<Point>,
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
            drawing.pick((62, 62, 50, 121), (40, 46, 35, 78))
        };
        // With an odd count, the lowest nodes are above the bottom of the ellipse.
        let depth = on_ring(count / 2, count, Point { x: 0, y: 0 }, (0, 1_000)).y;
        let radius = (width / 2 - side, (height - top - bottom) * 1_000 / (1_000 + depth));
        let radius =
            if count.is_multiple_of(4) || is_crowded { radius } else { (radius.0 * 104 / 100, radius.1) };
        let center = Point { x: width / 2, y: top + radius.1 };
        let seat = |index| {
            let at = on_ring(index, count, center, radius);
            if is_crowded {
                crowded_seat(at, center, radius.0)
            } else {
                roomy_seat(drawing, at, center, disc)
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

    pub(super) fn of(&self, id: NodeId) -> Seat {
        self.seats.iter().find(|(node, _)| *node == id).unwrap_or(&self.seats[0]).1
    }
}

fn roomy_seat(drawing: &Drawing, at: Point, center: Point, disc: i64) -> Seat {
    let (caption, tally, direction) = if at.x == center.x && at.y < center.y {
        (Side::Right, at.offset(-disc / 2 - drawing.pick(59, 46), drawing.pick(-26, -16)), 1)
    } else {
        let (caption, direction) = if at.y <= center.y { (Side::Above, -1) } else { (Side::Below, 1) };
        let outward = if direction < 0 { (at.x - center.x).signum() * drawing.pick(10, 4) } else { 0 };
        (caption, at.offset(outward, direction * (disc / 2 + drawing.pick(53, 43))), direction)
    };
    Seat {
        at,
        caption,
        tally: Some(tally),
        tally_label: drawing.pick(Some(tally.offset(0, direction * 27)), None),
    }
}

fn crowded_seat(at: Point, center: Point, radius: i64) -> Seat {
    let is_beside = (at.x - center.x).abs() * 10 > radius * 7;
    let caption = match (is_beside, at.x < center.x, at.y < center.y) {
        (true, true, _) => Side::Left,
        (true, false, _) => Side::Right,
        (false, _, true) => Side::Above,
        (false, _, false) => Side::Below,
    };
    Seat { at, caption, tally: None, tally_label: None }
}
