//! The panel next to the diagram. It enlarges the latest tick, merge, or comparison, entry by entry.

use std::cmp::Ordering;

use super::relation;
use crate::vector_clocks::ghost::{Comparison, GhostState, Kind, name};
use crate::vector_clocks::node::Message;
use crate::vector_clocks::node::clock::{PROCESSES, Vector};
use crate::vector_clocks::{COLORS, EVERYONE, Ticked, VectorClocks};
use demos_engine::figure::Moment;
use demos_engine::scene::drawing::{Align, Color, Drawing, Icon, Line, Part, Style, Token, Transit, parts};
use demos_engine::sim::Intervention;
use demos_parts::signs;

const ARROW: Icon = Icon::stroked("becomes", "M3 12h18M14 5l7 7-7 7");

/// Builds the panel, which explains the selected event, or else the comparison, or else the latest event.
pub(super) fn panel(
    drawing: &Drawing,
    sheet: Sheet,
    moment: &Moment<'_, VectorClocks>,
    selected: Option<usize>,
    comparison: Option<Comparison>,
) -> Part {
    let ghost = moment.ghost;
    let (contents, color) = match (selected, comparison, ghost.events.last()) {
        (Some(event), ..) => (relation::legend(sheet, ghost, event), Color::Gray),
        (None, Some(comparison), _) => (sheet.comparison(ghost, comparison), Color::Gray),
        (None, None, Some(event)) => {
            let takes_maximum = moment.world.node(event.process).process.takes_maximum;
            (sheet.latest_event(ghost, takes_maximum, is_past(moment)), drawing.color_of(event.process))
        }
        (None, None, None) => {
            let start = sheet.row("start", None, Vector::default(), |_, cell| cell);
            (sheet.titled(Token::text("Every clock").bold(), vec![start]), Color::Gray)
        }
    };

    // The panel always has room for a merge, so that the lanes stay in place.
    let size = match sheet {
        Sheet::Upright => (208, 0),
        Sheet::Flat => drawing.pick((420, 152), (342, 120)),
        Sheet::Strip => (342, 78),
    };
    contents.min_size(size).padding(8, sheet.pick(18, 6)).framed(color, Style::Soft)
}

/// Whether a fault, a repair, or a retransmission has followed the latest event, which then no longer describes the
/// present.
pub(super) fn is_past(moment: &Moment<'_, VectorClocks>) -> bool {
    let latest = moment.log.events::<Ticked>().next_back().map_or(0, |event| event.step);
    let mut later_actions = moment.log.interventions().iter().rev().take_while(|action| action.step > latest);
    if later_actions.any(|action| !matches!(action.what, Intervention::Request(..) | Intervention::TakeOver))
    {
        return true;
    }

    // Sending is an event, so data that was sent after the latest event is a repeat of an earlier message.
    let is_resend = |transit: Transit<'_, Message>| {
        transit.sent_step > latest && matches!(transit.message, Message::Data(..))
    };
    moment.messages().any(is_resend)
}

/// Describes a comparison or a merge for screen readers. For the latest event, also draws the arrow from the
/// incremented entry to its result, if the panel has room. [`Sheet::row`] names the cells that it joins.
pub(super) fn annotate(drawing: &mut Drawing, sheet: Sheet, moment: &Moment<'_, VectorClocks>) {
    let ghost = moment.ghost;
    if let Some(comparison) = ghost.comparison {
        let [(a, first), (b, second)] = compared(ghost, comparison);
        return drawing.describe(format!("Event {a} has the vector {first}, and event {b} has {second}"));
    }

    let Some(event) = ghost.events.last() else { return };
    let id = event.process;
    let entry = id.index();
    let mut source_row = "had";
    if let Kind::Receive(send) = event.kind {
        let received = ghost.events[send].timestamp;
        let before = event.before;
        drawing.describe(format!("{id} merged {received} into {before}, which gave {}", event.timestamp));

        // A flat panel has no room for the arrow, and names the last row “+1” instead.
        if sheet != Sheet::Upright {
            return;
        }
        source_row = if moment.world.node(id).process.takes_maximum { "max" } else { "copy" };
    }

    if sheet == Sheet::Strip {
        return;
    }

    let line = Line::connector().color(COLORS[entry]).arrow();
    let line = sheet.pick(line.clone().label(Token::text("+1").bold().scaled(125)), line);
    let result_row = sheet.pick("now", "+1");
    drawing.connect(format!("{source_row} {entry}"), format!("{result_row} {entry}"), line);
}

fn compared(ghost: &GhostState, comparison: Comparison) -> [(String, Vector); 2] {
    comparison.events.map(|event| (name(event), ghost.events[event].timestamp))
}

/// The rows that explain how an event changed a clock.
struct Calculation {
    inputs: Vec<Part>,
    separator: Part,
    results: Vec<Part>,
}

/// The shape of the panel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sheet {
    /// Beside the diagram.
    Upright,
    /// Below the diagram.
    Flat,
    /// A flat panel with only a title and two rows, which leaves room for the buttons on a phone.
    Strip,
}

impl Sheet {
    pub(super) fn pick<T>(self, upright: T, flat: T) -> T {
        if self == Self::Upright { upright } else { flat }
    }

    /// Arranges parts along the panel's longer side.
    pub(super) fn along(self, parts: impl IntoIterator<Item = Part>) -> Part {
        if self == Self::Upright { Part::column(parts) } else { Part::row(parts) }
    }

    fn cell(self, entry: usize, count: u64) -> Token {
        let style = if count == 0 { Style::Outline } else { Style::Solid };
        let scale = if count < 10 { self.pick(120, 100) } else { 100 };
        Token::chip(count.to_string()).color(COLORS[entry]).style(style).scaled(scale)
    }

    /// A label, the name of an event, and a cell for each entry of `vector`, which `mark` can change. A cell is named
    /// after the label and its index, such as `had 0`, so that [`annotate`] can attach an arrow to it.
    fn row(
        self,
        label: &str,
        event: Option<usize>,
        vector: Vector,
        mark: impl Fn(usize, Token) -> Token,
    ) -> Part {
        let event = event.map(|event| Token::text(name(event)).bold().scaled(110));
        let heading = Part::from(Token::row([Token::text(label).scaled(94)].into_iter().chain(event)).gap(5));

        let cells = vector.0.into_iter().enumerate().map(|(entry, count)| {
            Part::from(mark(entry, self.cell(entry, count))).named(format!("{label} {entry}"))
        });

        Part::row([heading.align(Align::End, Align::Center)].into_iter().chain(cells))
            .gap(if self == Self::Flat { 18 } else { 6 })
    }

    /// Puts a title before a grid of rows. An upright panel also names the process of each column.
    fn titled(self, title: Token, mut rows: Vec<Part>) -> Part {
        if self == Self::Upright {
            let names = EVERYONE
                .map(|id| Part::from(Token::text(id.to_string()).scaled(94).color(COLORS[id.index()])));
            rows.insert(0, Part::row([Part::space()].into_iter().chain(names)).gap(0));
        }

        let title = Part::from(title.scaled(115)).grow(self.pick(0, 1));
        self.along([title, Part::grid(rows).gap(self.pick(12, 5))]).gap(14)
    }

    /// The rows that precede an event's increment: the previous clock and, for a receipt, the merge.
    fn calculation(self, ghost: &GhostState, index: usize, takes_maximum: bool) -> Calculation {
        let event = ghost.events[index];
        let own = event.before;
        let Kind::Receive(send) = event.kind else {
            let own_row = self.row("had", event.previous, own, |_, cell| cell);
            // Without a merge, the separator is only a space for the arrow that `annotate` draws.
            let separator = Part::space().min_size((0, self.pick(148, 46)));
            return Calculation { inputs: vec![own_row], separator, results: Vec::new() };
        };

        let received = ghost.events[send].timestamp;
        let merged =
            if takes_maximum { own.maximum(received) } else { own.overwritten(received, event.process) };

        // An entry that the merge discards is faded, or gets a cross if the clock went backward.
        let own_row =
            self.row("had", event.previous, own, |entry, cell| match own.0[entry].cmp(&merged.0[entry]) {
                Ordering::Greater => cell.with_badge(Icon::CROSS, Color::Red),
                order => cell.faded(order.is_lt()),
            });
        let received_row = self
            .row("got", Some(send), received, |entry, cell| cell.faded(received.0[entry] != merged.0[entry]));
        let separator = Token::block(self.pick(176, 150), 2).into();

        let label = if takes_maximum { "max" } else { "copy" };
        let mut results = vec![self.row(label, None, merged, |_, cell| cell)];
        if self != Self::Strip {
            let arrow_height = self.pick(44, 0);
            results.push(Part::space().min_size((0, arrow_height)));
        }
        Calculation { inputs: vec![own_row, received_row], separator, results }
    }

    /// The clock before the latest event, the merge if it was a receipt, and the clock after it.
    fn latest_event(self, ghost: &GhostState, takes_maximum: bool, is_past: bool) -> Part {
        let index = ghost.events.len() - 1;
        let event = ghost.events[index];
        let id = event.process;

        let Calculation { mut inputs, separator, mut results } =
            self.calculation(ghost, index, takes_maximum);
        let highlight_own = |entry: usize, cell: Token| cell.highlighted(entry == id.index());
        results.push(self.row(self.pick("now", "+1"), Some(index), event.timestamp, highlight_own));

        let (present_tense, past_tense) = match event.kind {
            Kind::Local => ("ticks", "ticked"),
            Kind::Send(..) => ("sends", "sent"),
            Kind::Receive(_) => ("receives", "received"),
        };
        let verb = if is_past { past_tense } else { present_tense };
        let when = is_past.then(|| Token::note("earlier").scaled(87));
        let title = Token::text(format!("{id} {verb}")).bold().color(COLORS[id.index()]);
        let is_copy = !takes_maximum && matches!(event.kind, Kind::Receive(_));

        if self == Self::Strip {
            let rule = is_copy.then(|| Token::note("copies the others’ entries"));
            let title = Token::row(when.into_iter().chain([title]).chain(rule)).gap(8);
            let [inputs, results] = [inputs, results].map(|rows| Part::grid(rows).gap(5));
            let steps = Part::row(parts![inputs, Token::icon(ARROW).color(Color::Gray), results]).gap(12);
            return Part::column(parts![title, steps.grow(1)]).gap(2);
        }

        inputs.push(separator);
        inputs.append(&mut results);
        let rule = is_copy.then(|| Token::note(format!("copies all entries\nexcept {id}’s")).scaled(87));
        self.titled(Token::column(when.into_iter().chain([title]).chain(rule)), inputs)
    }

    /// Two vectors side by side, with a sign for each entry compared so far, and the verdict after the last one.
    fn comparison(self, ghost: &GhostState, comparison: Comparison) -> Part {
        let [(a, first), (b, second)] = compared(ghost, comparison);
        let heading = |name: &str| Token::text(name).bold().scaled(self.pick(130, 110));
        let header = Part::row(parts![Part::space(), heading(&a), Part::space(), heading(&b)]).gap(14);

        let rows = EVERYONE.map(|id| {
            let entry = id.index();
            let is_compared = entry < comparison.entries;
            let left = first.0[entry];
            let right = second.0[entry];

            let cell = |count, other| self.cell(entry, count).highlighted(is_compared && count > other);
            let sign = if is_compared {
                Token::icon(signs::horizontal(Some(left.cmp(&right))))
            } else {
                Token::icon(Icon::QUESTION).color(Color::Gray)
            };

            let name = Token::text(id.to_string()).bold().color(COLORS[entry]);
            let cells = [cell(left, right), sign, cell(right, left)];
            if self == Self::Strip {
                Token::column([name, Token::row(cells)]).into()
            } else {
                Part::row([name].into_iter().chain(cells))
            }
        });

        let verdict = (comparison.entries == PROCESSES).then(|| match first.partial_cmp(&second) {
            Some(Ordering::Less) => format!("{a} before {b}"),
            Some(Ordering::Greater) => format!("{b} before {a}"),
            Some(Ordering::Equal) => "equal".to_owned(),
            None => "concurrent".to_owned(),
        });
        let verdict = Part::from(verdict.map(Part::headline));

        let title = Part::from(Token::text(format!("Compare {a} and {b}")).bold().scaled(110));
        if self == Self::Strip {
            return Part::column([Part::row([title, verdict]).gap(24), Part::row(rows).evenly()]).gap(0);
        }

        let verdict = verdict.min_size((0, 30));
        let grid = Part::grid([header].into_iter().chain(rows)).gap(self.pick(24, 9));
        self.pick(
            Part::column([title.clone(), grid.clone(), verdict.clone()]).gap(20),
            Part::row([Part::column([title, verdict]).grow(1), grid]),
        )
    }
}
