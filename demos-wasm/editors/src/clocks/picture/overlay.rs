//! Draws the overlay layer, which shows the cut, a drag in progress, and circles around the events that complete a
//! mission.

use super::SIGN;
use super::grid::{Grid, MARGIN, TOP};
use super::messages::shaft;
use crate::clocks::cut::Cut;
use crate::clocks::diagram::{Place, ProcessId};
use crate::clocks::quiz::Question;
use crate::clocks::sheet::{ClockDocument, Drag};
use demos_engine::put;
use demos_engine::view::Html;
use demos_engine::view::geometry::Point;

impl ClockDocument {
    /// Draws the overlay: the cut, the evidence for a mission, and any drag in progress.
    pub(in crate::clocks) fn over(&self, grid: &Grid, live: bool, html: &mut Html) {
        grid.frame(grid.width).open_hidden(html);
        let asked = self.quiz.as_ref().and_then(|asked| match &asked.question {
            Question::Cut(cut) => Some((cut, asked.given.is_some())),
            _ => None,
        });
        if let Some((cut, shows_verdict)) = asked {
            self.cut_line(html, grid, cut, shows_verdict, false);
        } else if let Some(cut) = &self.cut {
            self.cut_line(html, grid, cut, self.may_explain_cut(), live);
        }
        if let Some((_, evidence)) = self.mission_status() {
            for place in evidence.into_iter().filter_map(|event| self.diagram().place(event)) {
                let Some(Point { x, y }) = grid.point(place) else { continue };
                put!(html, "<circle class=\"evidence\" cx=\"{}\" cy=\"{}\" r=\"10\"/>", x, y);
            }
        }
        if let Some(pulled) = self.pulled {
            self.drag_line(html, grid, pulled);
        }
        put!(html, "</svg>");
    }

    /// The x coordinate at which a cut crosses a line, halfway between the last event inside the cut and the first
    /// outside it.
    fn frontier(&self, grid: &Grid, process: ProcessId, count: u32) -> i64 {
        let events = self.diagram().line(process).map_or(&[][..], |line| line.events());
        let count = usize::try_from(count).unwrap_or(0);
        let x = |place: Option<usize>| {
            place.and_then(|place| self.diagram().place(*events.get(place)?)).map(|place| grid.x(place.at))
        };
        match (x(count.checked_sub(1)), x(Some(count))) {
            (Some(inside), Some(outside)) => (inside + outside) / 2,
            (Some(inside), None) => (inside + 30).min(grid.width - 10),
            (None, Some(outside)) => (outside - 30).max(6),
            (None, None) => MARGIN,
        }
    }

    fn cut_line(&self, html: &mut Html, grid: &Grid, cut: &Cut, shows_verdict: bool, live: bool) {
        let mut corners = Vec::with_capacity(cut.events().len());
        for (place, &count) in cut.events().iter().enumerate() {
            let process = ProcessId::at(place);
            if let Some(y) = grid.y(process) {
                corners.push((place, Point { x: self.frontier(grid, process, count), y }));
            }
        }
        let Some((_, first)) = corners.first() else { return };
        // Without an axis, the first lane's labels are higher.
        let top = if self.is_timed() { TOP - 8 } else { TOP - 20 };
        for (class, start) in [("within", 0), ("frontier", first.x)] {
            put!(html, "<path class=\"{}\" d=\"M{} {}", class, start, top);
            if class == "within" {
                put!(html, "H{}", first.x);
            }
            for (_, Point { x, y }) in &corners {
                put!(html, "L{} {}", x, y);
            }
            put!(html, "V{}", grid.height);
            if class == "within" {
                put!(html, "H0Z");
            }
            put!(html, "\"/>");
        }

        if shows_verdict {
            for (class, messages) in [
                ("offender", cut.offenders(self.diagram(), &self.stamps)),
                ("underway", cut.under_way(self.diagram(), &self.stamps)),
            ] {
                for message in messages {
                    let Some((from, to)) = self.ends(grid, message) else { continue };
                    put!(html, "<g class=\"{}\">", class);
                    shaft(html, from, to);
                    if class == "offender" {
                        let Point { x, y } = from.towards(to, 500);
                        put!(html, "<path d=\"M-6-6 6 6M-6 6 6-6\" transform=\"translate({} {})\"/>", x, y);
                    }
                    put!(html, "</g>");
                }
            }
        }
        if live {
            for (place, Point { x, y }) in &corners {
                put!(
                    html,
                    "<g class=\"handle\" data-pull=\"c{}\" data-key=\"c{}\" transform=\"translate({} {})\">\
                     <circle class=\"touch\" r=\"22\"/><path d=\"M0-13V13M-3-5-9 0-3 5M3-5 9 0 3 5\"/></g>",
                    place,
                    place,
                    x,
                    y
                );
            }
        }
    }

    fn drag_line(&self, html: &mut Html, grid: &Grid, pulled: Drag) {
        let point = |end| self.place_of(end).and_then(|place| grid.point(place));
        let (from, to) = match pulled {
            Drag::Move(event, at) => {
                let Some(place) = self.diagram().place(event) else { return };
                (None, grid.point(Place { at, ..place }))
            }
            Drag::Message(from, to) => (point(from), point(to)),
            Drag::Nowhere(from, (x, y)) => (point(from), Some(Point { x, y })),
        };
        let Some(to) = to else { return };
        put!(html, "<g class=\"pulled\">");
        if let Some(from) = from {
            shaft(html, from, to);
        }
        put!(html, "<circle cx=\"{}\" cy=\"{}\" r=\"{}\"/></g>", to.x, to.y, SIGN);
    }
}
