//! Rules for walls: they cross exactly the links that are cut, and cover nothing.

use super::Frame;
use super::shapes::{self, Segment};
use crate::scene::drawing::paint::geometry::{AreaKind, Look, StrokeKind};
use crate::scene::drawing::{Point, Rect};
use crate::sim::NodeId;

const HELP: &str = "leave more space around the actors and their captions, and remove `suggest_wall`, `Wire::bend`, and \
    `Wire::ends`, so that the engine can place the wall and the wires.";

impl Frame<'_> {
    /// Reports walls that are needless, mostly missing or misplaced, or that cover a fixed element.
    pub(super) fn check_walls(&mut self) {
        // A boundary is a wall's whole course, including its gaps. `walls` are the stretches that are painted.
        let walls = self.segments(StrokeKind::Wall);
        let boundaries = self.segments(StrokeKind::Boundary);
        let cells = self.segments(StrokeKind::CellWall);

        let has_wall = !walls.is_empty() || !cells.is_empty();
        if has_wall && !self.has_cut() {
            self.report("a wall is drawn, but no link is cut".to_owned(), HELP);
        }
        if shapes::length(&walls) * 2 < shapes::length(&boundaries) {
            self.report("most of a wall is missing, because it has no room".to_owned(), HELP);
        }

        self.check_crossings(&walls, &boundaries);
        if cells.is_empty() {
            self.check_separation(&boundaries);
        }

        let points = shapes::samples(&walls);
        for area in self.areas {
            let is_movable =
                matches!(area.kind, AreaKind::Badge | AreaKind::Marker(..) | AreaKind::Moving(..));
            if !is_movable && points.iter().any(|at| shapes::contains(area, 0, *at)) {
                self.report(format!("a wall covers {}", self.area_name(area)), HELP);
            }
        }
    }

    fn segments(&self, kind: StrokeKind) -> Vec<Segment> {
        self.strokes
            .iter()
            .filter(|stroke| stroke.kind == kind)
            .flat_map(|stroke| stroke.segments.clone())
            .collect()
    }

    fn is_up(&self, from: NodeId, to: NodeId) -> bool {
        self.run.links().get(from, to).up
    }

    fn has_cut(&self) -> bool {
        let ids = || self.run.roster().ids();
        ids().any(|from| ids().any(|to| !self.is_up(from, to)))
    }

    /// Reports wires whose look or course contradicts the state of their link, and message trails and arrows between
    /// actors that cross a wall.
    fn check_crossings(&mut self, walls: &[Segment], boundaries: &[Segment]) {
        let hidden = self.run.cluster().hidden();
        for stroke in self.strokes {
            let crosses = || shapes::cross(&stroke.segments, walls);
            let fault = match stroke.kind {
                StrokeKind::Wire { a, b, looks_cut } => {
                    // A hidden node's wires must look intact, or they would reveal its state.
                    let works =
                        (self.is_up(a, b) && self.is_up(b, a)) || hidden == Some(a) || hidden == Some(b);
                    match (works, looks_cut) {
                        (false, false) => "is cut, but looks intact",
                        (false, true) if !shapes::cross(&stroke.segments, boundaries) => {
                            "is cut, but crosses no wall"
                        }
                        (true, true) => "works, but looks cut",
                        (true, false) if crosses() => "works, but crosses a wall",
                        _ => continue,
                    }
                }
                StrokeKind::Trail { look: Look::Lost, .. } if crosses() => "continues past a wall",
                StrokeKind::Trail { .. } if crosses() => "passes through a wall",
                StrokeKind::Arrow if crosses() && self.joins_actors(&stroke.segments) => {
                    "joins two actors through a wall"
                }
                _ => continue,
            };
            self.report(format!("{} {fault}", self.stroke_name(stroke)), HELP);
        }
    }

    fn joins_actors(&self, line: &[Segment]) -> bool {
        let is_at_actor =
            |end: &Point| self.actors().iter().any(|(_, body)| body.overlaps(Rect::around(*end, 24, 24)));
        shapes::ends(line).is_some_and(|ends| ends.iter().all(is_at_actor))
    }

    /// Whether a node has one wire, which crosses a wall, and has exchanged messages only over that wire.
    fn has_only_a_walled_wire(&self, node: NodeId, boundaries: &[Segment]) -> bool {
        let mut wires = self.strokes.iter().filter_map(|stroke| match stroke.kind {
            StrokeKind::Wire { a, b, .. } if a == node || b == node => Some((stroke, [a, b])),
            _ => None,
        });
        let (Some((wire, ends)), None) = (wires.next(), wires.next()) else { return false };

        let sent = self.run.flights().iter().filter(|flight| flight.sent_by < self.run.position());
        let mut own = sent.filter(|flight| flight.from == node || flight.to == node);
        shapes::cross(&wire.segments, boundaries)
            && own.all(|flight| ends.contains(&flight.from) && ends.contains(&flight.to))
    }

    /// Checks that a wall stands between any two actors that can't reach each other, even through other actors. The
    /// wall must cross the straight line between them, or the only wire that one of them uses.
    fn check_separation(&mut self, boundaries: &[Segment]) {
        for node in self.marked_offline.iter().filter(|node| !self.run.links().is_isolated(**node)) {
            self.report(format!("{node} looks offline, but has a link that works"), HELP);
        }
        if !self.has_cut() {
            return;
        }

        let mut actors = self.actors();
        actors.retain(|(node, _)| !self.marked_offline.contains(node));
        for (index, &(a, from)) in actors.iter().enumerate() {
            // Find the actors that `a` is connected to, by links that work in either direction.
            let mut reached = vec![a];
            let is_next = |reached: &[NodeId], node: NodeId| {
                !reached.contains(&node)
                    && reached.iter().any(|other| self.is_up(*other, node) || self.is_up(node, *other))
            };
            while let Some((node, _)) = actors.iter().find(|(node, _)| is_next(&reached, *node)) {
                reached.push(*node);
            }

            for &(b, to) in actors[..index].iter().filter(|(b, _)| !reached.contains(b)) {
                let is_walled = |node| self.has_only_a_walled_wire(node, boundaries);
                if !shapes::cross(&[[from.center(), to.center()]], boundaries)
                    && !is_walled(a)
                    && !is_walled(b)
                {
                    self.report(format!("a partition separates {b} from {a}, but no wall does"), HELP);
                }
            }
        }
    }
}
