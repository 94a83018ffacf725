//! The highlights that show how events are related: causal paths, concurrent pairs, and an event's past and future.

use super::grid::Grid;
use crate::demos::clocks::causality::{Hop, Relation, knows, path, relation};
use crate::demos::clocks::diagram::{EventId, ProcessId};
use crate::demos::clocks::sheet::Drawing;
use crate::put;
use crate::view::Html;
use crate::view::geometry::Point;

type Segment = Option<(Point, Point)>;

impl Drawing {
    /// Highlights the compared pair of events, and the pair that contrasts with it.
    pub(super) fn trail(&self, html: &mut Html, grid: &Grid) {
        let contrast = self.contrast();
        for (a, b) in self.compared().into_iter().chain(contrast) {
            if relation(&self.stamps, a, b) != Relation::Concurrent {
                self.causal_path(html, grid, a, b);
                continue;
            }
            if contrast.is_none() {
                highlight(html, grid, self.reach(grid, a));
            }
            // Timestamps other than Lamport's are too wide to leave room for the curve's label.
            if self.labels().iter().all(|clock| *clock == 1) {
                self.missing_link(html, grid, a, b);
            }
        }
    }

    fn point(&self, grid: &Grid, event: EventId) -> Option<Point> {
        grid.point(self.diagram().place(event)?)
    }

    /// The line segments and message arrows in an event's causal future.
    fn reach(&self, grid: &Grid, origin: EventId) -> Vec<Segment> {
        let reaches = |event: &EventId| knows(&self.stamps, *event, origin);
        let lines = self.diagram().lines().iter().map(|line| {
            let start = self.point(grid, line.events().iter().copied().find(reaches)?)?;
            Some((start, Point { x: grid.width - 8, ..start }))
        });
        let messages = self.diagram().messages().iter().filter(|message| reaches(&message.send));
        lines.chain(messages.map(|message| self.ends(grid, *message))).collect()
    }

    /// Highlights the path between two ordered events, and labels its first message.
    fn causal_path(&self, html: &mut Html, grid: &Grid, a: EventId, b: EventId) {
        let (first, last) = if knows(&self.stamps, b, a) { (a, b) } else { (b, a) };
        let hops = path(self.diagram(), &self.stamps, first, last).into_iter();
        let segments: Vec<Segment> = hops
            .map(|(Hop::Line(from, to) | Hop::Message(from, to))| {
                self.point(grid, from).zip(self.point(grid, to))
            })
            .collect();
        let crossing = segments.iter().flatten().find(|(from, to)| from.y != to.y).copied();
        highlight(html, grid, segments);
        if let Some((from, to)) = crossing.filter(|_| self.labels().is_empty()) {
            let Point { x, y } = from.towards(to, 330);
            put!(
                html,
                "<text class=\"tag ordered\" x=\"{}\" y=\"{}\">{} before {}</text>",
                x - 12,
                y + 5,
                first,
                last
            );
        }
    }

    /// Joins two concurrent events with a crossed-out curve.
    fn missing_link(&self, html: &mut Html, grid: &Grid, a: EventId, b: EventId) {
        let Some((a, b)) = self.point(grid, a).zip(self.point(grid, b)) else { return };
        let (from, to) = if a.x <= b.x { (a, b) } else { (b, a) };
        let control = Point { x: to.x + 16, y: from.y + (to.y - from.y) / 8 };
        let Point { x, y } = from.towards(control, 320).towards(control.towards(to, 320), 320);
        // If timestamps are shown, they occupy the space below the line, so put the label above it.
        let label = if self.labels().is_empty() {
            Point { x: x - 10, y: y + 6 }
        } else {
            Point { x: x + 32, y: from.y - 13 }
        };
        let (from, to) = (from.step(control, 13), to.step(control, 13));
        put!(
            html,
            "<g class=\"unrelated\"><path d=\"M{} {}Q{} {} {} {}\"/>",
            from.x,
            from.y,
            control.x,
            control.y,
            to.x,
            to.y
        );
        put!(html, "<path class=\"cross\" d=\"M{} {}l12 12m0-12l-12 12\"/>", x - 6, y - 6);
        put!(html, "<text class=\"tag\" x=\"{}\" y=\"{}\">concurrent</text></g>", label.x, label.y);
    }

    /// Highlights the parts of a line that are in the selected event's causal past and future.
    pub(super) fn cone(
        &self,
        html: &mut Html,
        grid: &Grid,
        relations: &[Relation],
        process: ProcessId,
        y: i64,
    ) {
        let (mut past, mut future) = (None, None);
        for &event in self.diagram().line(process).map_or(&[][..], |line| line.events()) {
            let Some(place) = self.diagram().place(event) else { continue };
            match relations.get(event.index()) {
                Some(Relation::Before | Relation::Same) => past = Some(grid.x(place.at)),
                Some(Relation::After) if future.is_none() => future = Some(grid.x(place.at)),
                Some(Relation::After | Relation::Concurrent) | None => {}
            }
            if self.first == Some(event) {
                future = past;
            }
        }
        let ends = [past.map(|x| ("past", 0, x)), future.map(|x| ("future", x, grid.width))];
        for (class, from, to) in ends.into_iter().flatten() {
            put!(
                html,
                "<rect class=\"cone {}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"28\"/>",
                class,
                from,
                y - 14,
                to - from
            );
        }
    }
}

fn highlight(html: &mut Html, grid: &Grid, segments: Vec<Segment>) {
    put!(html, "<path class=\"trail\" d=\"");
    for (from, to) in segments.into_iter().flatten().filter(|(from, to)| grid.shows(from.x, to.x)) {
        put!(html, "M{} {}L{} {}", from.x, from.y, to.x, to.y);
    }
    put!(html, "\"/>");
}
