//! Pie charts. The legend is below the pie, where long labels have room on a phone.

use rusty_mermaid_core::{Color, PathSegment, Point, Primitive, TextAnchor};
use rusty_mermaid_diagrams::pie::{self, ir::PieChart, ir::PieSlice};

use super::canvas::{self, Canvas, filled, font};
use super::{Chart, Line, empty, plain};
use crate::render::mermaid::hues::{HUES, Strength, hue};
use crate::render::mermaid::{Fault, role, theme};

/// The library leaves out slices below this share, which would be thinner than their outline.
const SHARE_DRAWN: f64 = 0.001;
/// A smaller slice has no room for its percentage, which is in the legend too.
const SHARE_LABELED: f64 = 0.04;

pub(super) fn chart(header: Line<'_>, body: &[Line<'_>]) -> Result<Chart, Fault> {
    let mut chart = read(header, body)?;
    let title = chart.title.take();
    let total = chart.total();
    if !total.is_normal() {
        return Err(empty());
    }
    let scene = pie::to_scene(&chart, &theme());
    let shares = chart.slices.iter().map(|slice| slice.value / total);
    let drawn = shares.enumerate().filter(|(_, share)| *share >= SHARE_DRAWN);
    let mut canvas = Canvas::default();
    let mut corner = Point::new(0.0, 0.0);
    // The scene starts with a wedge and a percentage for each slice.
    for (pair, (index, share)) in scene.elements().chunks_exact(2).zip(drawn) {
        let (Primitive::Path { segments, .. }, Primitive::Text { position, content, .. }) =
            (&pair[0].primitive, &pair[1].primitive)
        else {
            continue;
        };
        let [PathSegment::MoveTo(center), _, PathSegment::ArcTo { rx: radius, .. }, _] = segments[..] else {
            continue;
        };
        canvas.include(center, 2.0 * radius, 2.0 * radius);
        corner = Point::new(center.x - radius, center.y + radius);
        let style = filled(color(index), role("surface"));
        // An arc that ends where it starts is not drawn.
        canvas.push(if share > 1.0 - SHARE_DRAWN {
            Primitive::Circle { center, radius, style }
        } else {
            Primitive::Path { segments: segments.clone(), style, marker_start: None, marker_end: None }
        });
        if share >= SHARE_LABELED {
            let class = if strength(index) == Strength::Solid { "surface" } else { "ink" };
            canvas.text(position.x, position.y, content, TextAnchor::Middle, font(class));
        }
    }
    let description: Vec<String> =
        chart.slices.iter().map(|slice| entry(slice, total, chart.show_data)).collect();
    let mut y = corner.y + 20.0;
    for (index, entry) in description.iter().enumerate() {
        let entry = canvas::wrapped(entry, 44);
        canvas.rect(corner.x, y + 1.0, 13.0, 13.0, filled(color(index), hue(index, Strength::Solid)));
        canvas.text(
            corner.x + 22.0,
            y + canvas::height(&entry) / 2.0,
            &entry,
            TextAnchor::Start,
            font("ink"),
        );
        y += canvas::height(&entry) + 6.0;
    }
    Ok(Chart { title, scene: canvas.finish(), description })
}

/// Once every hue is taken, the next slices get paler ones.
fn strength(index: usize) -> Strength {
    [Strength::Solid, Strength::Half, Strength::Wash][index / HUES % 3]
}

fn color(index: usize) -> Color {
    hue(index, strength(index))
}

fn entry(slice: &PieSlice, total: f64, show_data: bool) -> String {
    let percent = slice.value / total * 100.0;
    let percent = if percent > 0.0 && percent < 1.0 { "<1%".to_owned() } else { format!("{percent:.0}%") };
    if show_data {
        format!("{}: {} ({percent})", slice.label, slice.value)
    } else {
        format!("{}: {percent}", slice.label)
    }
}

fn read(header: Line<'_>, body: &[Line<'_>]) -> Result<PieChart, Fault> {
    let mut chart = PieChart::new();
    let first = Line { text: header.split().1, start: header.place().end - header.split().1.len(), ..header };
    for line in [first].iter().chain(body) {
        let rest = line.text.strip_prefix("showData");
        chart.show_data |= rest.is_some();
        let text = rest.unwrap_or(line.text).trim_start();
        if let Some(title) = text.strip_prefix("title") {
            chart.title = Some(plain(title));
        } else if !text.is_empty() {
            let (label, value) = text.rsplit_once(':').ok_or_else(|| line.unsupported())?;
            let value = value.trim().parse().ok().filter(|value: &f64| value.is_finite() && *value >= 0.0);
            let value = value
                .ok_or_else(|| line.fault("the value of a slice must be a number that is not negative"))?;
            chart.slices.push(PieSlice { label: plain(label), value });
        }
    }
    Ok(chart)
}
