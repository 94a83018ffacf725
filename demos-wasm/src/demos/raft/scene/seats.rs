//! Positions the servers and clients so that no link passes through a third node.

use super::panel::Panel;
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
    /// Whether the servers are in a line instead of on a ring.
    pub(super) is_line: bool,
    pub(super) shape: Shape,
    seats: Vec<(NodeId, Seat)>,
}

impl Seats {
    pub(super) fn new(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
        if cluster.focus == Focus::Membership {
            Self::line(drawing, cluster)
        } else {
            Self::ring(drawing, cluster, panel)
        }
    }

    /// Places the servers in a line. S1 goes between the other original servers and the later ones, because the guided
    /// runs keep it in both configurations, which then cover neighboring seats.
    fn line(drawing: &Drawing, cluster: Cluster<'_>) -> Self {
        let mut ids: Vec<NodeId> = cluster.world.ids().collect();
        let count = units(ids.len());
        ids[..if count > 3 { 3 } else { 2 }].rotate_left(1);
        let pitch =
            drawing.pick(if count == 5 { 184 } else { (860 / count).min(240) }, (396 / count).min(110));
        // The fifth of five servers is often absent, so the other four get most of the width.
        let center = drawing.pick((if count == 5 { 500 } else { 440 }, 186), (72, 206)).into();
        let seat = |(place, id): (i64, NodeId)| {
            let along = pitch * (2 * place + 1 - count) / 2;
            let at = drawing.pick(Point::offset(center, along, 0), Point::offset(center, 0, along));
            let at = Point { x: at.x.min(816), ..at };
            (id, Seat { at, caption: drawing.pick(Side::Below, Side::Right) })
        };
        Self {
            disc: drawing.pick((pitch / 2).min(72), (pitch - 20).min(42)),
            is_crowded: ids.len() > ROOMY_MAX,
            is_line: true,
            shape: Shape::Other,
            seats: (0..).zip(ids).map(seat).collect(),
        }
    }

    /// Places all nodes, including the clients, on a ring.
    fn ring(drawing: &Drawing, cluster: Cluster<'_>, panel: &Panel) -> Self {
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
            let side = if cluster.focus == Focus::Elections { 88 } else { 102 };
            drawing.pick(if is_hexagon { (56, 56, 72, 44) } else { (50, side, 76, 78) }, narrow)
        } else {
            match cluster.focus {
                _ if shape == Shape::Pentagon => (66, 62, 62, 80),
                Focus::Elections => drawing.pick((62, 66, 66, 80), (50, 42, 38, 58)),
                _ => drawing.pick((60, 80, 66, 96), (46, 46, 36, 68)),
            }
        };
        // With an odd number of nodes, no node is at the very bottom of the ellipse, so scale the radius by the depth
        // of the lowest node.
        let depth = on_ring(count / 2, count, Point { x: 0, y: 0 }, (0, 1_000)).y;
        let radius = (width / 2 - side, (height - top - bottom) * 1_000 / (1_000 + depth));
        let radius =
            if count.is_multiple_of(4) || is_crowded { radius } else { (radius.0 * 104 / 100, radius.1) };
        // The pentagon keeps its distance from the names in the panel.
        let center = Point { x: width / 2 - if shape == Shape::Pentagon { 8 } else { 0 }, y: top + radius.1 };
        let seat = |index| {
            let at = on_ring(index, count, center, radius);
            let caption = match (shape, index) {
                (Shape::Hexagon, 0) => Side::Above,
                (Shape::Hexagon, 3) => Side::Right,
                _ if is_crowded && !is_hexagon => crowded_side(at, center, radius.0),
                _ => roomy_side(at, center),
            };
            Seat { at, caption }
        };
        let seats = cluster.world.ids().enumerate().map(|(index, id)| (id, seat(index))).collect();
        Self { disc, is_crowded, is_line: false, shape, seats }
    }

    pub(super) fn count(&self) -> usize {
        self.seats.len()
    }

    /// The nodes in the order of their seats.
    pub(super) fn order(&self) -> Vec<NodeId> {
        self.seats.iter().map(|(id, _)| *id).collect()
    }

    /// The distance between neighboring seats in a line.
    pub(super) fn pitch(&self) -> i64 {
        self.seats[0].1.at.distance(self.seats[1].1.at)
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
