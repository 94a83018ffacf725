//! The panel next to the diagram. It enlarges the latest tick, merge, or comparison, with one column for each entry.

use std::cmp::Ordering;

use super::clock::{PROCESSES, Vector};
use super::ghost::{Comparison, Event, GhostState, Kind, name};
use super::{COLORS, EVERYONE, VectorClocks};
use crate::demos::signs;
use crate::figure::Moment;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};

/// The left edge of the panel in a wide drawing.
pub(super) const LEFT: i64 = 646;

pub(super) fn draw(drawing: &mut Drawing, moment: &Moment<'_, VectorClocks>) {
    let ghost = moment.ghost;
    let subject = ghost.events.last().filter(|_| ghost.comparison.is_none());
    drawing.region(
        drawing.pick(Rect::new(LEFT, 26, 218, 368), Rect::new(2, 316, 356, 122)),
        subject.map_or(Color::Gray, |event| drawing.color_of(event.process)),
        Style::Soft,
    );
    if drawing.pick(true, false) {
        for (entry, process) in EVERYONE.into_iter().enumerate() {
            let heading = Token::text(process.to_string()).bold().color(COLORS[entry]);
            drawing.put(heading, (cell_at(drawing, 0, entry).x, 92));
        }
    }
    match (ghost.comparison, ghost.events.last()) {
        (Some(comparison), _) => compare(drawing, ghost, comparison),
        (None, Some(event @ Event { kind: Kind::Receive(send), .. })) => {
            let takes_maximum = moment.world.node(event.process).process.takes_maximum;
            merge(drawing, event, (*send, ghost.events[*send].timestamp), takes_maximum);
        }
        (None, Some(event)) => tick(drawing, event),
        (None, None) => {
            title(drawing, Token::text("Every clock"));
            row(drawing, 0, "start", Vector::default(), |_, cell| cell);
        }
    }
}

fn cell_at(drawing: &Drawing, row: usize, entry: usize) -> Point {
    let y = drawing.pick([128, 176, 254, 346], [333, 359, 392, 421])[row];
    Point { x: drawing.pick([742, 788, 834], [246, 286, 326])[entry], y }
}

fn title(drawing: &mut Drawing, title: Token) {
    drawing.put(title.bold().scaled(115), drawing.pick((753, 54), (76, 350)));
}

fn label(drawing: &mut Drawing, row: usize, label: Token) {
    let at = cell_at(drawing, row, 0).offset(-26, 0);
    drawing.put(label.align(Align::End), at);
}

fn cell(drawing: &Drawing, entry: usize, count: u64) -> Token {
    let style = if count == 0 { Style::Outline } else { Style::Solid };
    let scale = if count < 10 { drawing.pick(120, 100) } else { 100 };
    Token::chip(count.to_string()).color(COLORS[entry]).style(style).scaled(scale)
}

fn row(drawing: &mut Drawing, row: usize, name: &str, vector: Vector, mark: impl Fn(usize, Token) -> Token) {
    label(drawing, row, Token::text(name));
    for (entry, count) in vector.0.into_iter().enumerate() {
        drawing.put(mark(entry, cell(drawing, entry, count)), cell_at(drawing, row, entry));
    }
}

/// Draws the resulting clock in row `below`: the vector in row `above`, with the process's own entry incremented.
fn increment(drawing: &mut Drawing, event: &Event, above: usize, below: usize) {
    let own = usize::from(event.process.0);
    row(drawing, below, drawing.pick("after", "+1"), event.timestamp, |entry, cell| {
        cell.highlighted(entry == own)
    });
    let (from, to) = (cell_at(drawing, above, own), cell_at(drawing, below, own));
    let clearance = drawing.pick(27, 14);
    if to.y - from.y > 3 * clearance {
        let line = Line::new(from.offset(0, clearance), to.offset(0, -clearance - 2));
        drawing.line(line.color(COLORS[own]).arrow());
    }
    if drawing.pick(true, false) {
        drawing.put(
            Token::text("+1").bold().scaled(125).color(COLORS[own]),
            from.towards(to, 490).offset(-24, 0),
        );
    }
}

fn tick(drawing: &mut Drawing, event: &Event) {
    let verb = if event.kind == Kind::Local { "ticks" } else { "sends" };
    title(drawing, Token::text(format!("{} {verb}", event.process)).color(drawing.color_of(event.process)));
    row(drawing, 0, "before", event.before, |_, cell| cell);
    increment(drawing, event, 0, 2);
    if event.kind != Kind::Local && drawing.pick(true, false) {
        row(drawing, 3, "message", event.timestamp, |_, cell| cell);
        for (entry, color) in COLORS.into_iter().enumerate() {
            let (from, to) = (cell_at(drawing, 2, entry), cell_at(drawing, 3, entry));
            drawing.line(Line::new(from.offset(0, 30), to.offset(0, -27)).color(color).arrow());
        }
    }
}

fn merge(drawing: &mut Drawing, event: &Event, (send, received): (usize, Vector), takes_maximum: bool) {
    let (id, own) = (event.process, event.before);
    let merged = if takes_maximum { own.maximum(received) } else { own.overwritten(received, id) };
    title(drawing, Token::text(format!("{id} receives")).color(drawing.color_of(id)));
    let is_lost = |entry: usize| merged.0[entry] < own.0[entry];
    row(drawing, 0, "before", own, |entry, cell| {
        if is_lost(entry) {
            cell.with_badge(Icon::CROSS, Color::Red)
        } else {
            cell.faded(own.0[entry] != merged.0[entry])
        }
    });
    label(drawing, 1, Token::text("message"));
    for (entry, count) in received.0.into_iter().enumerate() {
        // These cells are attached to the receiver so that they are animated from the message into the panel.
        let token =
            cell(drawing, entry, count).faded(count != merged.0[entry]).key(format!("{send} {entry}"));
        drawing.hold(id, token, cell_at(drawing, 1, entry));
        if drawing.pick(true, false) {
            let (from, to) = (cell_at(drawing, 1, entry), cell_at(drawing, 2, entry));
            drawing.line(Line::new(from.offset(0, 32), to.offset(0, -25)).color(COLORS[entry]).arrow());
        }
    }
    let (left, right) = (cell_at(drawing, 1, 0), cell_at(drawing, 1, PROCESSES - 1));
    let (margin, below) = drawing.pick((20, 24), (16, 16));
    drawing.line(Line::new(left.offset(-margin, below), right.offset(margin, below)).color(Color::Ink));
    row(drawing, 2, if takes_maximum { "max" } else { "copy" }, merged, |_, cell| cell);
    increment(drawing, event, 2, 3);
    drawing.describe(format!("{id} merged {received} into {own}, which gave {}", event.timestamp));
}

fn compare(drawing: &mut Drawing, ghost: &GhostState, Comparison { events, entries }: Comparison) {
    let [(a, first), (b, second)] = events.map(|event| (name(event), ghost.events[event].timestamp));
    title(drawing, Token::text(format!("Compare {a} and {b}")).scaled(drawing.pick(100, 90)));
    let last_row = drawing.pick(2, 3);
    for (row, name, own, other) in [(0, &a, first, second), (last_row, &b, second, first)] {
        label(drawing, row, Token::text(name).bold().scaled(140));
        for (entry, count) in own.0.into_iter().enumerate() {
            let token = cell(drawing, entry, count).highlighted(entry < entries && count > other.0[entry]);
            drawing.put(token, cell_at(drawing, row, entry));
        }
    }
    for (entry, color) in COLORS.into_iter().enumerate() {
        let (top, bottom) = (cell_at(drawing, 0, entry), cell_at(drawing, last_row, entry));
        let order = first.0[entry].cmp(&second.0[entry]);
        let sign = if entry < entries {
            Token::icon(signs::vertical(order)).scaled(150).color(color)
        } else {
            Token::icon(Icon::QUESTION).color(Color::Gray)
        };
        drawing.put(sign, top.towards(bottom, 500));
        if entry < entries && order != Ordering::Equal && drawing.pick(true, false) {
            let ahead = if order == Ordering::Greater { &a } else { &b };
            drawing.put(Token::text(format!("{ahead}\nahead")).scaled(90).color(color), bottom.offset(0, 48));
        }
    }
    drawing.describe(format!("Event {a} has the vector {first}, and event {b} has {second}"));
    if entries == PROCESSES {
        let verdict = match first.partial_cmp(&second) {
            Some(Ordering::Less) => format!("{a} before {b}"),
            Some(Ordering::Greater) => format!("{b} before {a}"),
            Some(Ordering::Equal) => "equal".to_owned(),
            None => "concurrent".to_owned(),
        };
        drawing.headline(verdict, drawing.pick((753, 362), (76, 400)));
    }
}
