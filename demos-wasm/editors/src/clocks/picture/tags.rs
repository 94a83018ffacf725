//! Places the tags that state relations, such as “concurrent with h”, where they cover no event and no other label.

use super::grid::{Grid, ROW};
use super::labels::LETTER;
use crate::clocks::diagram::LocalClock;
use crate::clocks::sheet::ClockDocument;
use demos_engine::put;
use demos_engine::scene::drawing::Rect;
use demos_engine::view::Html;
use demos_engine::view::geometry::{Point, letters};

/// The height of a line of text above its baseline.
const ASCENT: i64 = 10;

/// The areas that a tag must avoid.
pub(super) struct Tags {
    occupied: Vec<Rect>,
    width: i64,
}

/// The area of a line of text whose baseline starts at `start`.
fn line(start: Point, width: i64) -> Rect {
    Rect::new(start.x, start.y - ASCENT, width, ASCENT + 2)
}

impl Tags {
    pub(super) fn new(drawing: &ClockDocument, grid: &Grid) -> Self {
        let mut occupied = Vec::new();
        for (process, row) in drawing.diagram().lines().iter().zip(&grid.rows) {
            let Some((_, lane)) = row else { continue };
            if process.clock != LocalClock::default() {
                occupied.push(line(Point { x: 0, y: lane.end - 8 }, grid.width));
            }
            for &event in process.events() {
                let at = drawing.diagram().place(event).and_then(|place| grid.point(place));
                let Some(at) = at.filter(|at| grid.shows(at.x, at.x)) else { continue };
                let centered = |dy: i64, width: i64| line(at.offset(-width / 2, dy), width);
                occupied.push(Rect::around(at, 26, 22));
                occupied.push(match drawing.caption(event) {
                    Some(text) => {
                        let dy = if drawing.has_caption_below(grid, event) { 25 } else { -17 };
                        centered(dy, letters(text) * LETTER / 10)
                    }
                    None => centered(-14, 24),
                });
                let first = grid.baselines[event.index()];
                let stamps = (0..).zip(drawing.labels());
                occupied
                    .extend(stamps.map(|(row, _)| centered(first + ROW * row, drawing.label_width(event))));
            }
        }
        Self { occupied, width: grid.width }
    }

    /// Writes a tag at the first free one of `starts`, which receives the tag's width and returns the possible starts of
    /// its baseline. A tag without room is omitted, since the text below the diagram states the same.
    pub(super) fn write(
        &mut self,
        html: &mut Html,
        class: &str,
        text: &str,
        starts: &dyn Fn(i64) -> Vec<Point>,
    ) {
        let width = letters(text) * LETTER / 10;
        let inside =
            starts(width).into_iter().map(|at| Point { x: at.x.min(self.width - width).max(0), ..at });
        let is_free = |at: &Point| !self.occupied.iter().any(|area| area.overlaps(line(*at, width)));
        let Some(at) = inside.into_iter().find(is_free) else { return };
        self.occupied.push(line(at, width));
        put!(html, "<text class=\"tag {}\" x=\"{}\" y=\"{}\">{}</text>", class, at.x, at.y, text);
    }
}
