//! The drawing as a space-time diagram: a line a process, time to the right, messages across (Lamport 1978, figure 1).
//!
//! Three layers lie over each other: the names of the lines, which stay when the rest scrolls; what has happened; and what
//! the reader is doing with it, a drag or a cut, so that a drag redraws little. A diagram is scaled to its box; one with too many
//! events for that is drawn in pixels and scrolls.

use super::causality::{Hop, Relation, knows, path, relation};
use super::cut::Cut;
use super::diagram::{EventId, LocalClock, Message, Millis, Place, ProcessId};
use super::quiz::Question;
use super::sheet::{Drawing, Pulled};
use super::words;
use crate::demos::frame::{FIT_WIDTH, Frame, arrow};
use crate::put;
use crate::scene::Color;
use crate::view::Html;
use crate::view::geometry::{Point, letters};

/// Left of the first mark of time, and right of the last event.
const MARGIN: i64 = 24;
/// The axis.
const TOP: i64 = 26;
/// From the top of a lane to its line, and from the line to the first clock under it.
const ABOVE: i64 = 34;
const BELOW: i64 = 25;
/// From one clock under an event to the next.
const ROW: i64 = 19;
/// How wide a character of 12 px is, at most, on the average of what is written here; in tenths.
const LETTER: i64 = 66;
/// Entries of a vector that still fit under an event.
const ENTRIES_MAX: usize = 6;
/// Events that are all drawn, however little of them can be seen.
const WHOLE_MAX: usize = 200;
/// Radius of an event's sign.
const SIGN: i64 = 7;
/// Radius of an event's touch target.
const TOUCH: i64 = 22;
/// The shortest time that a diagram spans, in milliseconds.
const SPAN_MIN: i64 = 400;
/// The smallest distance between neighboring events at which the diagram is still fitted to its box.
const SPACING_MIN: i64 = 16;

/// Where things are in the drawing.
pub(super) struct Grid {
    from: Millis,
    /// Pixels for a hundred milliseconds.
    unit: i64,
    /// Milliseconds from one time that a pointer can mean to the next.
    step: i64,
    /// For each process, the y coordinate of its line and the extent of its lane; `None` if it is hidden.
    rows: Vec<Option<(i64, std::ops::Range<i64>)>>,
    /// For each event, the tier below its line that holds its timestamps.
    tiers: Vec<Option<i64>>,
    tier_height: i64,
    /// The width of the column of names.
    gutter: i64,
    /// Whether the whole diagram is scaled to its box. Otherwise it scrolls.
    fits: bool,
    width: i64,
    height: i64,
    /// What is drawn of it, from left to right.
    drawn: (i64, i64),
}

impl Grid {
    pub(super) fn of(drawing: &Drawing) -> Self {
        let diagram = drawing.diagram();
        let names =
            (0..diagram.lines().len()).map(|index| letters(&drawing.name(ProcessId::at(index))) * 8 + 16);
        let gutter = names.fold(32, i64::max).min(150);
        let widest = drawing.label_width(drawing.stamps.largest());
        // Neighboring events are 100 ms apart in a drawn diagram, and 10 ms apart in a log.
        let (least, scale) = if diagram.is_log() { (44, 10) } else { (56, 1) };
        let last = drawing.stamps.order().last().and_then(|&event| diagram.place(event));
        let span = last.map_or(0, |place| i64::from(place.at) - i64::from(drawing.from));
        let after = MARGIN.max(widest / 2 + 4);
        let fitted = (FIT_WIDTH - gutter - MARGIN - after) * 100 / span.max(SPAN_MIN / scale);
        let fits = fitted >= SPACING_MIN * scale && diagram.len() <= WHOLE_MAX;
        let room = (widest + 10).max(least);
        let mut grid = Self {
            from: drawing.from,
            unit: if fits { fitted } else { room * scale },
            step: if diagram.is_log() { 1 } else { 10 },
            rows: Vec::with_capacity(diagram.lines().len()),
            tiers: vec![None; diagram.ids()],
            tier_height: ROW * i64::try_from(drawing.labels().len().max(1)).unwrap_or(1),
            gutter,
            fits,
            width: FIT_WIDTH - gutter,
            height: if drawing.is_timed() { TOP } else { TOP - 10 },
            drawn: drawing.drawn(),
        };
        if !fits {
            grid.width =
                MARGIN + span * grid.unit / 100 + if diagram.is_log() { MARGIN + 2 * room } else { after };
        }
        for (index, line) in diagram.lines().iter().enumerate() {
            if !drawing.is_shown(ProcessId::at(index)) {
                grid.rows.push(None);
                continue;
            }
            let skew_note = if line.clock == LocalClock::default() { 0 } else { ROW };
            let (top, y) = (grid.height, grid.height + ABOVE);
            grid.height =
                y + BELOW + grid.stack_labels(drawing, line.events(), widest) * grid.tier_height + skew_note
                    - 4;
            grid.rows.push(Some((y, top..grid.height)));
        }
        grid
    }

    /// Puts each event's timestamps in the first tier below its line that has room for them. Returns the number of tiers.
    fn stack_labels(&mut self, drawing: &Drawing, events: &[EventId], widest: i64) -> i64 {
        let mut free_from: Vec<i64> = Vec::new();
        for &event in events {
            let Some(place) = drawing.diagram().place(event) else { continue };
            let width = if self.fits { drawing.label_width(event) } else { widest };
            let x = self.x(place.at);
            let tier = free_from
                .iter()
                .position(|free| width == 0 || *free <= x - width / 2)
                .unwrap_or(free_from.len());
            free_from.resize(free_from.len().max(tier + 1), 0);
            free_from[tier] = x + width / 2 + 4;
            self.tiers[event.index()] = i64::try_from(tier).ok();
        }
        i64::try_from(free_from.len().max(1)).unwrap_or(1)
    }

    /// A diagram that scrolls may be narrower than its box, which its lines still fill.
    fn line_length(&self) -> String {
        if self.fits { self.width.to_string() } else { "100%".to_owned() }
    }

    /// The frame of a layer. A layer that scrolls is `width` wide.
    fn frame(&self, width: i64) -> Frame {
        let height = self.height;
        if self.fits { Frame::Fit { left: -self.gutter, height } } else { Frame::Scroll { width, height } }
    }

    /// Where a time is.
    pub(super) fn x(&self, at: Millis) -> i64 {
        MARGIN + (i64::from(at) - i64::from(self.from)) * self.unit / 100
    }

    /// What time a place is, in steps of ten milliseconds, of one in a log; never before the left edge.
    pub(super) fn time(&self, x: i64) -> Millis {
        let per_unit = 100 / self.step;
        let steps = ((x - MARGIN).max(0) * per_unit + self.unit / 2) / self.unit;
        self.from + Millis::try_from(steps * self.step).unwrap_or(0)
    }

    fn y(&self, process: ProcessId) -> Option<i64> {
        Some(self.rows.get(process.index())?.as_ref()?.0)
    }

    /// The process whose lane contains a y coordinate.
    pub(super) fn row(&self, y: i64) -> Option<ProcessId> {
        self.rows
            .iter()
            .position(|row| row.as_ref().is_some_and(|(_, lane)| lane.contains(&y)))
            .map(ProcessId::at)
    }

    /// Whether anything between two places is drawn.
    fn shows(&self, from: i64, to: i64) -> bool {
        from.max(to) >= self.drawn.0 && from.min(to) <= self.drawn.1
    }

    fn point(&self, place: Place) -> Option<Point> {
        Some(Point { x: self.x(place.at), y: self.y(place.process)? })
    }
}

impl Drawing {
    /// What is drawn: all of it, or where there is too much, what is seen and as much on either side.
    fn drawn(&self) -> (i64, i64) {
        if self.diagram().len() <= WHOLE_MAX {
            return (i64::MIN, i64::MAX);
        }
        let (left, right) = self.seen;
        (left - (right - left), right + (right - left))
    }

    /// The clocks that stand under events: places among the options. None while an answer is awaited that they would give
    /// away.
    pub(super) fn labels(&self) -> Vec<usize> {
        let gives_away = |asked: &super::sheet::Asked| {
            asked.given.is_none() && matches!(asked.question, Question::Order(..) | Question::Concurrent(..))
        };
        if self.quiz.as_ref().is_some_and(gives_away) {
            return Vec::new();
        }
        let fits = |&clock: &usize| clock != 2 || self.diagram().lines().len() <= ENTRIES_MAX;
        (0..4).filter(|&clock| self.shows[clock] && self.has_clock(clock)).filter(fits).collect()
    }

    /// Whether a clock, by its place among the options, can be read here: of a log nobody knows what time it was.
    pub(super) fn has_clock(&self, clock: usize) -> bool {
        matches!(clock, 1 | 2) || !self.diagram().is_log()
    }

    /// What a clock says of an event.
    pub(super) fn label(&self, clock: usize, event: EventId) -> String {
        match clock {
            0 => format!("{} ms", self.stamps.physical(event)),
            1 => self.stamps.lamport(event).to_string(),
            2 => words::vector(self.stamps.vector(event)),
            _ => {
                let hybrid = self.stamps.hybrid(event);
                format!("({},{})", hybrid.l, hybrid.c)
            }
        }
    }

    fn label_width(&self, event: EventId) -> i64 {
        let mut widest = 0;
        for clock in self.labels() {
            widest = widest.max(match clock {
                2 => self.stamps.vector(event).iter().map(|&count| cell_width(count) + 1).sum(),
                _ => letters(&self.label(clock, event)) * LETTER / 10,
            });
        }
        widest
    }

    /// The CSS class for the color of an event's process.
    fn color_of(&self, event: EventId) -> &'static str {
        self.diagram().place(event).map_or("", |place| color(place.process))
    }

    /// An event for those who don't see it: its name, what it does, its clocks, how it stands to the one chosen.
    pub(super) fn told(&self, event: EventId, relations: &[Relation]) -> String {
        let mut text = format!("event {}", words::event(self.diagram(), event));
        if let Some(said) = self.log.as_ref().and_then(|log| log.texts.get(event.index())) {
            text.push_str(": ");
            text.push_str(said);
        }
        for clock in self.labels() {
            text.push_str([", physical ", ", Lamport ", ", vector ", ", hybrid "][clock]);
            text.push_str(&self.label(clock, event));
        }
        if let Some(first) = self.first {
            match relations.get(event.index()) {
                Some(Relation::Before) => text.push_str(&format!(", happened before {first}")),
                Some(Relation::After) => text.push_str(&format!(", happened after {first}")),
                Some(Relation::Concurrent) => text.push_str(&format!(", concurrent with {first}")),
                Some(Relation::Same) | None => {}
            }
        }
        text
    }

    /// Whether a clock that shows real time is displayed, so that the diagram needs a time axis.
    pub(super) fn is_timed(&self) -> bool {
        self.labels().iter().any(|clock| matches!(clock, 0 | 3))
    }

    /// The names of the processes. They stay in place when the diagram scrolls.
    pub(super) fn names(&self, html: &mut Html) {
        let grid = Grid::of(self);
        grid.frame(grid.gutter).open_hidden(html);
        let x = if grid.fits { 8 - grid.gutter } else { 8 };
        for process in (0..grid.rows.len()).map(ProcessId::at) {
            if let Some(y) = grid.y(process) {
                put!(
                    html,
                    "<text class=\"name process {}\" x=\"{}\" y=\"{}\">{}</text>",
                    color(process),
                    x,
                    y + 5,
                    self.name(process)
                );
            }
        }
        put!(html, "</svg>");
    }

    /// The processes, events and messages.
    pub(super) fn picture(&self, live: bool, html: &mut Html) {
        let grid = Grid::of(self);
        let relations = self.relations();
        grid.frame(grid.width).open(html);
        let role = if live { "group" } else { "img" };
        put!(
            html,
            " role=\"{}\" aria-label=\"Space-time diagram: {}\"",
            role,
            words::describe(self.diagram())
        );
        if live && grid.drawn.0 > i64::MIN {
            // Where the page may scroll to before it asks for more.
            let (left, right) = self.seen;
            let half = (right - left) / 2;
            put!(html, " data-drawn=\"{} {}\"", left - half, right + half);
        }
        put!(html, "><g class=\"axis\">");
        self.axis(html, &grid);
        put!(html, "</g><g class=\"lanes\">");
        for (place, line) in self.diagram().lines().iter().enumerate() {
            let process = ProcessId::at(place);
            let Some(y) = grid.y(process) else { continue };
            self.cone(html, &grid, &relations, process, y);
            put!(
                html,
                "<line class=\"lane process {}\" x1=\"0\" x2=\"{}\" y1=\"{}\" y2=\"{}\"/>",
                color(process),
                grid.line_length(),
                y,
                y
            );
            if line.clock != LocalClock::default() {
                put!(
                    html,
                    "<text class=\"fault\" x=\"4\" y=\"{}\">clock {}</text>",
                    grid.rows[place].as_ref().map_or(y, |(_, lane)| lane.end - 8),
                    words::clock(line.clock)
                );
            }
            if live {
                put!(
                    html,
                    "<rect class=\"band\" data-key=\"b{}\" data-do=\"add:{}\" data-at=\"\" data-pull=\"p{}\" \
                     x=\"0\" y=\"{}\" width=\"{}\" height=\"44\"/>",
                    place,
                    place,
                    place,
                    y - 22,
                    grid.line_length()
                );
            }
        }
        put!(html, "</g><g class=\"arrows\">");
        self.trail(html, &grid);
        self.arrows(html, &grid, &relations);
        put!(html, "</g><g class=\"events\">");
        for line in self.diagram().lines() {
            for &event in line.events() {
                self.event(html, &grid, &relations, live, event);
            }
        }
        put!(html, "</g></svg>");
    }

    fn axis(&self, html: &mut Html, grid: &Grid) {
        if !self.is_timed() {
            return put!(html, "<text x=\"{}\" y=\"14\">time →</text>", grid.width - 30);
        }
        let interval = 100 * usize::try_from(54 / grid.unit + 1).unwrap_or(1);
        for mark in (grid.from..=grid.time(grid.width - MARGIN)).step_by(interval) {
            let x = grid.x(mark);
            if grid.shows(x, x) {
                put!(html, "<line x1=\"{}\" x2=\"{}\" y1=\"{}\" y2=\"{}\"/>", x, x, TOP - 8, grid.height);
                put!(html, "<text x=\"{}\" y=\"{}\">{} ms</text>", x, TOP - 12, mark);
            }
        }
    }

    /// Highlights the causal path between the compared events. If there is none, highlights everything that the first can reach.
    fn trail(&self, html: &mut Html, grid: &Grid) {
        let Some((a, b)) = self.compared() else { return };
        let point = |event| grid.point(self.diagram().place(event)?);
        let mut segments = Vec::new();
        if relation(&self.stamps, a, b) == Relation::Concurrent {
            let reaches = |event: &EventId| knows(&self.stamps, *event, a);
            for line in self.diagram().lines() {
                let start = line.events().iter().copied().find(reaches).and_then(point);
                segments.push(start.map(|start| (start, Point { x: grid.width - 8, ..start })));
            }
            let messages = self.diagram().messages().iter().filter(|message| reaches(&message.send));
            segments.extend(messages.map(|message| self.ends(grid, *message)));
        } else {
            let (from, to) = if knows(&self.stamps, b, a) { (a, b) } else { (b, a) };
            for Hop::Line(from, to) | Hop::Message(from, to) in path(self.diagram(), &self.stamps, from, to) {
                segments.push(point(from).zip(point(to)));
            }
        }
        put!(html, "<path class=\"trail\" d=\"");
        for (from, to) in segments.into_iter().flatten().filter(|(from, to)| grid.shows(from.x, to.x)) {
            put!(html, "M{} {}L{} {}", from.x, from.y, to.x, to.y);
        }
        put!(html, "\"/>");
    }

    /// Messages, and what came by way of hosts that are hidden.
    fn arrows(&self, html: &mut Html, grid: &Grid, relations: &[Relation]) {
        // A question about vectors is to be answered from them alone.
        let gives_away = |asked: &super::sheet::Asked| matches!(asked.question, Question::Vectors(..));
        if self.is_asking() && self.quiz.as_ref().is_some_and(gives_away) {
            return;
        }
        for message in self.diagram().messages() {
            self.arrow(html, grid, relations, *message, "");
        }
        for bridge in &self.bridges {
            self.arrow(html, grid, relations, *bridge, " via");
        }
        if let Some((from, to)) = self.phone_call().and_then(|call| self.ends(grid, call)) {
            put!(html, "<g class=\"outside\">");
            shaft(html, from, to);
            let Point { x, y } = from.towards(to, 600);
            put!(
                html,
                "<text class=\"row\" text-anchor=\"end\" x=\"{}\" y=\"{}\">phone call</text></g>",
                x - 8,
                y + 6
            );
        }
    }

    /// The part of a line that lies in the causal past of the event chosen, and the part in its future.
    fn cone(&self, html: &mut Html, grid: &Grid, relations: &[Relation], process: ProcessId, y: i64) {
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

    fn ends(&self, grid: &Grid, message: Message) -> Option<(Point, Point)> {
        let point = |event| grid.point(self.diagram().place(event)?);
        Some((point(message.send)?, point(message.receive)?))
    }

    fn arrow(
        &self,
        html: &mut Html,
        grid: &Grid,
        relations: &[Relation],
        message: Message,
        way: &'static str,
    ) {
        let Some((from, to)) = self.ends(grid, message).filter(|(from, to)| grid.shows(from.x, to.x)) else {
            return;
        };
        let of = |event: EventId| relations.get(event.index()).copied();
        let class = match (of(message.send), of(message.receive)) {
            _ if self.arrives_before_sent(message) => " backward",
            (None, _) | (_, None) => "",
            (Some(Relation::Before), Some(Relation::Before | Relation::Same)) => " before",
            (Some(Relation::Same | Relation::After), Some(Relation::After)) => " after",
            (Some(_), Some(_)) => " concurrent",
        };
        put!(
            html,
            "<g class=\"arrow{}{} process {}\" data-key=\"{}-{}{}\">",
            class,
            way,
            self.color_of(message.send),
            message.send.0,
            message.receive.0,
            way
        );
        shaft(html, from, to);
        put!(html, "</g>");
    }

    fn event(&self, html: &mut Html, grid: &Grid, relations: &[Relation], live: bool, event: EventId) {
        let Some(Point { x, y }) = self.diagram().place(event).and_then(|place| grid.point(place)) else {
            return;
        };
        // Where Tab leads to is always there.
        let is_focus = self.focus() == Some(event);
        if !is_focus && !grid.shows(x, x) {
            return;
        }
        let is_chosen = self.first == Some(event) || self.second == Some(event);
        let is_ringed = is_chosen || self.compared().is_some_and(|(a, b)| event == a || event == b);
        let (class, sign) = match relations.get(event.index()) {
            Some(Relation::Before) => ("before", Some("M5-7V7L-8 0Z")),
            Some(Relation::After) => ("after", Some("M-5-7V7L8 0Z")),
            Some(Relation::Concurrent) => ("apart", None),
            Some(Relation::Same) | None => ("", None),
        };
        put!(
            html,
            "<g class=\"event {}{}{} process {}\" transform=\"translate({} {})\" data-key=\"{}\"",
            class,
            if is_chosen { " chosen" } else { "" },
            if self.is_asked(event) { " asked" } else { "" },
            self.color_of(event),
            x,
            y,
            event.0
        );
        if live {
            put!(
                html,
                " data-do=\"pick:{}\" data-pull=\"e{}\" role=\"button\" tabindex=\"{}\" aria-pressed=\"{}\" \
                 aria-label=\"{}\"{}><circle class=\"touch\" r=\"{}\"/>",
                event.0,
                event.0,
                if is_focus { 0 } else { -1 },
                is_chosen,
                self.told(event, relations),
                crate::view::Flag("data-focus", is_focus),
                self.touch_radius(grid, event).unwrap_or(TOUCH)
            );
        } else {
            put!(html, ">");
        }
        match sign {
            Some(path) => put!(html, "<path d=\"{}\"/>", path),
            None => put!(html, "<circle r=\"{}\"/>", SIGN),
        }
        if is_ringed {
            put!(html, "<circle class=\"ring\" r=\"12\"/>");
        }
        put!(html, "<text y=\"-15\">{}</text></g>", event);
        self.timestamps(html, grid, event, Point { x, y }, class);
    }

    /// An event's timestamps. They are outside its button, whose accessible name already includes them.
    fn timestamps(&self, html: &mut Html, grid: &Grid, event: EventId, Point { x, y }: Point, class: &str) {
        put!(html, "<g class=\"stamps {}\" transform=\"translate({} {})\"", class, x, y);
        put!(html, " data-key=\"s{}\" data-do=\"pick:{}\" data-pull=\"e{}\">", event.0, event.0, event.0);
        let first = BELOW + grid.tiers[event.index()].unwrap_or(0) * grid.tier_height;
        if first > BELOW {
            put!(html, "<path class=\"leader-line\" d=\"M0 {}V{}\"/>", SIGN, first - 11);
        }
        for (row, clock) in (0..).zip(self.labels()) {
            let y = first + ROW * row;
            if clock == 2 {
                cells(html, self.stamps.vector(event), y);
            } else {
                put!(html, "<text class=\"stamp\" y=\"{}\">{}</text>", y, self.label(clock, event));
            }
        }
        put!(html, "</g>");
    }

    /// The radius of an event's touch target, reduced so that it doesn't cover the previous event on the line.
    fn touch_radius(&self, grid: &Grid, event: EventId) -> Option<i64> {
        let place = self.diagram().place(event)?;
        let previous =
            self.diagram().line(place.process)?.events()[..self.diagram().position(event)?].last()?;
        Some((grid.x(place.at) - grid.x(self.diagram().place(*previous)?.at) - SIGN).clamp(SIGN, TOUCH))
    }

    fn is_asked(&self, event: EventId) -> bool {
        match self.quiz.as_ref().filter(|asked| asked.given.is_none()).map(|asked| &asked.question) {
            Some(Question::Order(a, b) | Question::Lamport(a, b) | Question::Vectors(a, b)) => {
                event == *a || event == *b
            }
            Some(Question::Concurrent(a, _)) => event == *a,
            Some(Question::Cut(_)) | None => false,
        }
    }

    /// What the reader is doing: a cut, a drag.
    pub(super) fn over(&self, live: bool, html: &mut Html) {
        let grid = Grid::of(self);
        grid.frame(grid.width).open_hidden(html);
        let asked = self.quiz.as_ref().and_then(|asked| match &asked.question {
            Question::Cut(cut) => Some((cut, asked.given.is_some())),
            _ => None,
        });
        if let Some((cut, is_told)) = asked {
            self.cut_line(html, &grid, cut, is_told, false);
        } else if let Some(cut) = &self.cut {
            self.cut_line(html, &grid, cut, self.tells_of_cut(), live);
        }
        if let Some((_, evidence)) = self.achieved() {
            for place in evidence.into_iter().filter_map(|event| self.diagram().place(event)) {
                let Some(Point { x, y }) = grid.point(place) else { continue };
                put!(html, "<circle class=\"evidence\" cx=\"{}\" cy=\"{}\" r=\"10\"/>", x, y);
            }
        }
        if let Some(pulled) = self.pulled {
            self.drag_line(html, &grid, pulled);
        }
        put!(html, "</svg>");
    }

    /// Where a cut goes through a line: half-way between the last event in it and the first outside.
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

    fn cut_line(&self, html: &mut Html, grid: &Grid, cut: &Cut, is_told: bool, live: bool) {
        let mut corners = Vec::with_capacity(cut.events().len());
        for (place, &count) in cut.events().iter().enumerate() {
            let process = ProcessId::at(place);
            if let Some(y) = grid.y(process) {
                corners.push((place, Point { x: self.frontier(grid, process, count), y }));
            }
        }
        let Some((_, first)) = corners.first() else { return };
        for (class, start) in [("within", 0), ("frontier", first.x)] {
            put!(html, "<path class=\"{}\" d=\"M{} {}", class, start, TOP - 8);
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

        if is_told {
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

    fn drag_line(&self, html: &mut Html, grid: &Grid, pulled: Pulled) {
        let point = |end| self.place_of(end).and_then(|place| grid.point(place));
        let (from, to) = match pulled {
            Pulled::Move(event, at) => {
                let Some(place) = self.diagram().place(event) else { return };
                (None, grid.point(Place { at, ..place }))
            }
            Pulled::Message(from, to) => (point(from), point(to)),
            Pulled::Nowhere(from, (x, y)) => (point(from), Some(Point { x, y })),
        };
        let Some(to) = to else { return };
        put!(html, "<g class=\"pulled\">");
        if let Some(from) = from {
            shaft(html, from, to);
        }
        put!(html, "<circle cx=\"{}\" cy=\"{}\" r=\"{}\"/></g>", to.x, to.y, SIGN);
    }
}

/// The CSS class for a process's color. The first three match the processes of `vector-clocks`.
fn color(process: ProcessId) -> &'static str {
    const COLORS: [Color; ENTRIES_MAX] =
        [Color::Gold, Color::Blue, Color::Purple, Color::Teal, Color::Pink, Color::Gray];
    COLORS[process.index() % ENTRIES_MAX].class()
}

fn cell_width(count: u32) -> i64 {
    8 + 7 * letters(&count.to_string())
}

/// A vector as a centered row of cells in the colors of their processes, with its baseline at `y`.
fn cells(html: &mut Html, vector: &[u32], y: i64) {
    let mut x = -vector.iter().map(|&count| cell_width(count) + 1).sum::<i64>() / 2;
    put!(html, "<g class=\"stamp\">");
    for (index, &count) in vector.iter().enumerate() {
        let (width, zero) = (cell_width(count), if count == 0 { " zero" } else { "" });
        put!(html, "<g class=\"entry{} {}\">", zero, color(ProcessId::at(index)));
        put!(html, "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"16\" rx=\"3\"/>", x, y - 12, width);
        put!(html, "<text x=\"{}\" y=\"{}\">{}</text></g>", x + width / 2, y, count);
        x += width + 1;
    }
    put!(html, "</g>");
}

/// A line with a head, from the rim of one event's sign to the rim of another's.
fn shaft(html: &mut Html, from: Point, to: Point) {
    arrow(html, from.step(to, SIGN + 1), to.step(from, SIGN + 2));
}
