//! The timeline of a run that is being played. The layout is reused until the steps that it shows change.

use std::cell::RefCell;

use super::excerpt::{Excerpt, Recording};
use super::geometry::Point;
use super::layout::{Layout, NUMBERS};
use super::plan::Plan;
use super::{Arrangement, svg};
use crate::put;
use crate::view::{Flag, Html};

const LEGEND: &str = "● receipt\u{2003}◆ timer\u{2003}■ request\u{2003}✕ crash or lost message";
const LEGEND_WIDTH: i64 = 360;
const LEGEND_HEIGHT: i64 = 16;

/// The marks that are drawn over a timeline. They change without a new layout.
pub(crate) struct Marks<'a> {
    /// The number of steps taken. Later steps are faded.
    pub position: usize,
    /// Whether to circle each step of the run. May be empty.
    pub concurrent: &'a [bool],
    /// Whether a click selects a step.
    pub is_live: bool,
}

/// The parts of a run that a timeline leaves out.
pub(crate) struct Omitted {
    pub folded: usize,
    /// The index of the nearest step on the previous page, and on the next.
    pub neighbors: [Option<usize>; 2],
}

#[derive(Default)]
pub(crate) struct RunView {
    pub shows_routine: bool,
    drawn: RefCell<Option<Drawn>>,
}

struct Drawn {
    excerpt: Excerpt,
    body: String,
    names: String,
    header: i64,
    size: Point,
    /// The position of each step along the lanes, and across them if it has a lane.
    events: Vec<(i64, Option<i64>)>,
}

impl RunView {
    /// Writes the page of the run that contains the current step. The lanes' names are beside a part that scrolls.
    pub(crate) fn draw(&self, run: &Recording<'_>, marks: &Marks<'_>, html: &mut Html) -> Omitted {
        let excerpt = Excerpt::new(run, marks.position, self.shows_routine, marks.is_live);
        let omitted = Omitted { folded: excerpt.folded, neighbors: excerpt.neighbors };
        let is_current = |drawn: &Drawn| {
            drawn.excerpt.origins == excerpt.origins && drawn.excerpt.timeline == excerpt.timeline
        };
        let drawn = self.drawn.take().filter(is_current).unwrap_or_else(|| Drawn::new(excerpt).with_legend());
        let names = svg::open(Arrangement::Wide, (0, drawn.header), drawn.size.across, "Nodes");
        html.write(format_args!("<div class=\"lab-timeline\">{names}{}</svg>", drawn.names));
        put!(html, "<div role=\"group\" aria-label=\"Timeline\"{}>", Flag("tabindex=0", marks.is_live));
        drawn.write(drawn.header, marks, html);
        put!(html, "</svg></div></div>");
        self.drawn.replace(Some(drawn));
        omitted
    }
}

impl Drawn {
    fn new(excerpt: Excerpt) -> Self {
        let plan = Plan::compact(&excerpt.timeline);
        let layout = Layout::new(&plan);
        let event =
            |step| (layout.times[plan.columns[step]], layout.event(&plan, step).map(|event| event.across));
        let mut names = svg::names(&plan, &layout);
        let (x, y) = (layout.header / 2, NUMBERS / 2 + 6);
        names.push_str(&format!("<text class=\"timeline-number\" x=\"{x}\" y=\"{y}\">ms</text>"));
        Self {
            body: svg::write(&plan, &layout, &excerpt.origins),
            names,
            header: layout.header,
            size: layout.size,
            events: (0..plan.columns.len()).map(event).collect(),
            excerpt,
        }
    }

    /// Adds a row that explains the symbols. It is part of the picture, so that a saved timeline has it too.
    fn with_legend(mut self) -> Self {
        let (x, y) = (self.header + LEGEND_WIDTH / 2, self.size.across + LEGEND_HEIGHT / 2);
        self.body.push_str(&format!("<text class=\"timeline-number\" x=\"{x}\" y=\"{y}\">{LEGEND}</text>"));
        self.size.across += LEGEND_HEIGHT;
        self.size.time = self.size.time.max(self.header + LEGEND_WIDTH);
        self
    }

    /// Writes the picture from the position `start` on, without the names and the closing tag.
    fn write(&self, start: i64, marks: &Marks<'_>, html: &mut Html) {
        let tag = svg::open(Arrangement::Wide, (start, self.size.time), self.size.across, svg::LABEL);
        html.write(format_args!("{tag}{}", self.body));

        let origins = &self.excerpt.origins;
        let taken = origins.partition_point(|origin| origin.index < marks.position);
        let last = taken.checked_sub(1);
        let before = last.map_or(self.header, |step| self.events[step].0);
        let after = self.events.get(taken).map_or(self.size.time, |(time, _)| *time);
        let between = before.midpoint(after);

        // A folded step has no column, so it is marked between its neighbors.
        let has_column = last.is_some_and(|step| origins[step].index + 1 == marks.position);
        let (class, center, reach) = if has_column { ("", before, 14) } else { (" is-folded", between, 1) };
        let future = if taken < origins.len() { between.max(center + reach) } else { self.size.time };
        put!(
            html,
            "<g class=\"timeline-marks\"><rect class=\"timeline-future\" x=\"{}\" width=\"{}\" height=\"{}\"/>\
             <rect class=\"timeline-current{}\" x=\"{}\" y=\"2\" width=\"{}\" height=\"{}\" rx=\"6\"/>",
            future,
            (self.size.time - future).max(0),
            self.size.across,
            class,
            center - reach,
            2 * reach,
            self.size.across - 4
        );

        for (origin, (time, across)) in origins.iter().zip(&self.events) {
            if let (Some(true), Some(across)) = (marks.concurrent.get(origin.index), across) {
                put!(
                    html,
                    "<circle class=\"timeline-concurrent\" cx=\"{}\" cy=\"{}\" r=\"10\"/>",
                    time,
                    across
                );
            }
        }
        put!(html, "</g>");
    }
}
