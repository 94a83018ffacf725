//! The highlights that show how events are related: causal paths, concurrent pairs, and an event's past and future.

use super::grid::Grid;
use super::tags::Tags;
use crate::clocks::causality::{Hop, Relation, knows, path, relation};
use crate::clocks::diagram::{EventId, ProcessId};
use crate::clocks::sheet::ClockDocument;
use demos_engine::put;
use demos_engine::view::Html;
use demos_engine::view::geometry::Point;

type Segment = Option<(Point, Point)>;

impl ClockDocument {
    /// Highlights the causal relation between the two compared events and, if the example has one, between a second
    /// pair shown for contrast.
    pub(super) fn trail(&self, html: &mut Html, grid: &Grid) {
        let Some(compared) = self.compared() else { return };
        let tags = &mut Tags::new(self, grid);
        let in_time_order = |(a, b)| {
            let is_later = self.point(grid, a).map(|at| at.x) > self.point(grid, b).map(|at| at.x);
            if is_later { (b, a) } else { (a, b) }
        };

        // The past is shaded whatever the relation, so that readers see it grow when they add a message. A selected
        // event has its own shading.
        if self.first.is_none() {
            let is_concurrent = |&(a, b): &_| relation(&self.stamps, a, b) == Relation::Concurrent;
            let explained = self.contrast().filter(is_concurrent).unwrap_or(compared);
            self.causal_past(html, grid, tags, in_time_order(explained).1);
        }

        for (a, b) in std::iter::once(compared).chain(self.contrast()) {
            if relation(&self.stamps, a, b) != Relation::Concurrent {
                self.causal_path(html, grid, tags, a, b);
                continue;
            }
            let (earlier, later) = in_time_order((a, b));
            // A selected event's causal past is already shaded, so highlight its causal future instead.
            if self.first.is_some() {
                highlight(html, grid, self.reach(grid, a));
            }
            let Some(at) = self.point(grid, earlier) else { continue };
            let starts = |width| {
                [17, -12].into_iter().flat_map(|dy| [at.offset(18, dy), at.offset(-18 - width, dy)]).collect()
            };
            tags.write(html, "apart", &format!("concurrent with {later}"), &starts);
        }
    }

    fn point(&self, grid: &Grid, event: EventId) -> Option<Point> {
        grid.point(self.diagram().place(event)?)
    }

    /// Returns the line segments and message arrows in an event's causal future.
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
    fn causal_path(&self, html: &mut Html, grid: &Grid, tags: &mut Tags, a: EventId, b: EventId) {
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
            let beside = [380, 500, 620].map(|share| from.towards(to, share));
            let starts = |width: i64| {
                [-16 - width, 16].into_iter().flat_map(|dx| beside.map(|at| at.offset(dx, 4))).collect()
            };
            tags.write(html, "ordered", &format!("{first} before {last}"), &starts);
        }
    }

    /// Shades an event and everything that happened before it as one area.
    fn causal_past(&self, html: &mut Html, grid: &Grid, tags: &mut Tags, event: EventId) {
        let mut corners = Vec::new();
        for (line, row) in self.diagram().lines().iter().zip(&grid.rows) {
            let Some((y, lane)) = row else { continue };
            let known = line.events().iter().take_while(|it| knows(&self.stamps, event, **it)).count();
            let x = |index: usize| Some(self.point(grid, *line.events().get(index)?)?.x);
            let edge = known.checked_sub(1).and_then(x).map_or(0, |last| {
                x(known).map_or(last + 30, |next| i64::midpoint(last, next).min(last + 30)).min(grid.width)
            });
            corners.extend([(edge, lane.start - 2), (edge, y + 14)]);
        }
        let bottom = grid.height - 2;
        let (Some(&(_, top)), Some(&(right, _))) = (corners.first(), corners.last()) else { return };
        put!(html, "<path class=\"causal-past\" d=\"M0 {}", top);
        for (x, y) in corners {
            put!(html, "L{} {}", x, y);
        }
        put!(html, "L{} {}H0Z\"/>", right, bottom);
        if self.labels().is_empty() && right > 0 {
            let along = |y| (8..right.max(9)).step_by(16).map(move |x| Point { x, y });
            let starts = |_| along(bottom - 8).chain(along(bottom)).chain(along(top + 12)).collect();
            tags.write(html, "past", &format!("{event}’s past"), &starts);
        }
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
        let mut past = None;
        let mut future = None;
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
