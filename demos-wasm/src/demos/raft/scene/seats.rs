//! Positions the servers and clients so that no link passes through a third node.

use super::panel::Panel;
use super::{Cluster, Focus};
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

/// The wide rings that have a layout of their own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    /// The five servers of the election demo.
    Pentagon,
    /// Six nodes, which still leave room for the leader's full caption.
    Hexagon,
    Other,
}

pub(super) struct Seats {
    /// The diameter of a server's disc.
    pub(super) disc: i64,
    pub(super) is_crowded: bool,
    pub(super) shape: Shape,
    seats: Vec<(NodeId, Seat)>,
}

impl Seats {
    /// Places all nodes, including the clients, on a ring.
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        let count = cluster.world.nodes().len();
        let is_crowded = count > ROOMY_MAX;
        let shape = match drawing.pick(count, 0) {
            5 if cluster.focus == Focus::Elections => Shape::Pentagon,
            6 => Shape::Hexagon,
            _ => Shape::Other,
        };
        let is_hexagon = shape == Shape::Hexagon;
        let (width, height) = drawing.pick((panel.area.x - 16, 420), (360, panel.area.y));
        let (disc, side, top, bottom) = if is_crowded {
            // On a phone, the crash badge covers part of the name on the smallest discs.
            let narrow = if count == 6 { (40, 76, 53, 53) } else { (30, 80, 54, 56) };
            drawing.pick(if is_hexagon { (56, 56, 72, 44) } else { (50, 102, 76, 78) }, narrow)
        } else {
            match cluster.focus {
                _ if shape == Shape::Pentagon => (74, 84, 60, 80),
                Focus::Elections => drawing.pick((62, 90, 66, 80), (50, 42, 38, 58)),
                _ => drawing.pick((60, 80, 66, 96), (46, 46, 36, 68)),
            }
        };
        // With an odd number of nodes, no node is at the very bottom of the ellipse, so scale the radius by the depth
        // of the lowest node.
        let depth = on_ring(count / 2, count, Point { x: 0, y: 0 }, (0, 1_000)).y;
        let radius = (width / 2 - side, (height - top - bottom) * 1_000 / (1_000 + depth));
        let radius =
            if count.is_multiple_of(4) || is_crowded { radius } else { (radius.0 * 104 / 100, radius.1) };
        let center = Point { x: width / 2, y: top + radius.1 };
        let seat = |index| {
            let at = on_ring(index, count, center, radius);
            // The pentagon runs counterclockwise, so that the book's first election reads from left to right.
            let at = if shape == Shape::Pentagon { Point { x: width - at.x, ..at } } else { at };
            let caption = match (shape, index) {
                (Shape::Hexagon, 0) => Side::Above,
                (Shape::Hexagon, 3) => Side::Right,
                _ if is_crowded && !is_hexagon => crowded_side(at, center, radius.0),
                _ => roomy_side(at, center),
            };
            Seat { at, caption }
        };
        let seats = cluster.world.ids().enumerate().map(|(index, id)| (id, seat(index))).collect();
        Self { disc, is_crowded, shape, seats }
    }

    pub(super) fn count(&self) -> usize {
        self.seats.len()
    }

    /// Returns the position for a badge on the upper left edge of a server's disc.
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
