//! Timelines. They run from top to bottom, so that one of any length fits the text column.

use rusty_mermaid_core::{Point, Primitive, TextAnchor};

use super::canvas::{self, Canvas, bold, filled, font, stroked, wrapped};
use super::{Chart, Line, empty, plain};
use crate::render::mermaid::hues::{Strength, hue};
use crate::render::mermaid::{Fault, role, words};

/// The space between the axis and the text beside it, and inside an event's box, in pixels.
const GAP: f64 = 16.0;
const PADDING: f64 = 7.0;

enum Entry {
    Section(String),
    Period { name: String, events: Vec<String> },
}

pub(super) fn chart(body: &[Line<'_>]) -> Result<Chart, Fault> {
    let (mut title, mut entries) = (None, Vec::new());
    for line in body {
        match line.split() {
            ("title", text) => title = Some(plain(text)),
            ("section", text) => entries.push(Entry::Section(wrapped(&words::read(text), 36))),
            _ => read_period(*line, &mut entries)?,
        }
    }
    if entries.is_empty() {
        return Err(empty());
    }
    let description = entries.iter().map(|entry| match entry {
        Entry::Period { name, events } if !events.is_empty() => format!("{name}: {}", events.join(", ")),
        Entry::Period { name, .. } | Entry::Section(name) => name.clone(),
    });
    let description = description.map(|text| text.replace('\n', " ")).collect();
    Ok(Chart { title, scene: draw(&entries).finish(), description })
}

/// Reads `period : event : event`, or `: event` to continue the previous period. A colon without a space after it is text.
fn read_period(line: Line<'_>, entries: &mut Vec<Entry>) -> Result<(), Fault> {
    let text = line.text.strip_suffix(':').unwrap_or(line.text);
    let (name, rest) =
        text.strip_prefix(':').map(|rest| ("", rest)).or_else(|| text.split_once(": ")).unwrap_or((text, ""));
    if !name.is_empty() {
        entries.push(Entry::Period { name: wrapped(&words::read(name), 14), events: Vec::new() });
    }
    let Some(Entry::Period { events, .. }) = entries.last_mut() else {
        return Err(line.fault("this event has no time period before it"));
    };
    events.extend(
        rest.split(": ").map(|event| wrapped(&words::read(event), 34)).filter(|event| !event.is_empty()),
    );
    Ok(())
}

/// The axis is at `x = 0`, with periods to its left and events to its right.
fn draw(entries: &[Entry]) -> Canvas {
    let events = entries.iter().flat_map(|entry| match entry {
        Entry::Period { events, .. } => &events[..],
        Entry::Section(_) => &[],
    });
    let width = events.map(|event| canvas::width(event)).fold(0.0, f64::max) + 2.0 * PADDING;
    let has_sections = entries.iter().any(|entry| matches!(entry, Entry::Section(_)));
    let mut canvas = Canvas::default();
    let (mut y, mut color) = (0.0_f64, 0);
    for (index, entry) in entries.iter().enumerate() {
        let top = y;
        color += usize::from(index > 0 && (!has_sections || matches!(entry, Entry::Section(_))));
        let (solid, wash) = (hue(color, Strength::Solid), hue(color, Strength::Wash));
        match entry {
            Entry::Section(name) => {
                y += canvas::height(name) + GAP;
                canvas.text(GAP, (top + y - PADDING) / 2.0, name, TextAnchor::Start, bold());
                canvas.line(Point::new(0.0, top), Point::new(0.0, y), stroked(solid, 2.0));
            }
            Entry::Period { name, events } => {
                canvas.text(-GAP, top + PADDING + canvas::height(name) / 2.0, name, TextAnchor::End, bold());
                for event in events {
                    let height = canvas::height(event) + 2.0 * PADDING;
                    canvas.rect(GAP, y, width, height, filled(wash, solid));
                    canvas.text(GAP + PADDING, y + height / 2.0, event, TextAnchor::Start, font("ink"));
                    y += height + 5.0;
                }
                y = y.max(top + canvas::height(name) + 2.0 * PADDING) + 10.0;
                canvas.line(Point::new(0.0, top), Point::new(0.0, y), stroked(solid, 2.0));
                let center = Point::new(0.0, top + PADDING + canvas::LINE / 2.0);
                canvas.push(Primitive::Circle { center, radius: 6.0, style: filled(solid, role("surface")) });
            }
        }
    }
    canvas
}
