//! Places nodes as discs on an ellipse.

use super::Placed;
use crate::put;
use crate::scene::canvas::{Canvas, Layer, Rect};
use crate::scene::card::node_tags;
use crate::scene::text::LINE;
use crate::scene::{Align, Card, Text, Tone, WIDTH, units};
use crate::view::geometry::{Point, on_ring};

const DISC: i64 = 25;
/// The radius of the timer arc, which is also the outer radius of a node.
pub(super) const OUTER: i64 = DISC + 5;
/// The circumference of the timer arc.
const CIRCUMFERENCE: u64 = 189;

/// Draws the ring and returns its height.
pub(super) fn draw(
    cards: &[Card],
    radius: i64,
    canvas: &mut Canvas<'_>,
    top: i64,
    placed: &mut Vec<Placed>,
) -> i64 {
    let lines = cards.iter().map(|card| card.caption().len()).max().unwrap_or(0).max(1);
    let room = OUTER + 3 + units(lines) * LINE;
    let center = Point { x: WIDTH / 2, y: top + room + radius };
    let spots: Vec<Point> =
        (0..cards.len()).map(|index| on_ring(index, cards.len(), center, (134, radius))).collect();
    let bottom = spots.iter().map(|spot| spot.y).max().unwrap_or(center.y) + room;
    for (card, &spot) in cards.iter().zip(&spots) {
        let rect = Rect::around(spot, 2 * OUTER, 2 * OUTER);
        draw_disc(card, canvas, rect);
        placed.extend(card.node.map(|node| Placed { node, rect, tier: 0 }));
    }
    for (card, &spot) in cards.iter().zip(&spots) {
        draw_caption(card, canvas, spot, if spot.y < center.y { -1 } else { 1 }, (top, bottom));
    }
    for (card, &spot) in cards.iter().zip(&spots) {
        let Some(node) = card.node else { continue };
        for text in node_tags(canvas.stage, node).iter().filter(|text| !text.is_empty()) {
            let size = canvas.tag_size(text);
            let inward = if spot.y < center.y { 1 } else { -1 };
            if let Some(rect) = canvas.find_room(size, (top, bottom), &mut around(spot, size, inward)) {
                canvas.tag("tag solid", text, rect, None);
            }
        }
    }
    bottom - top
}

fn draw_disc(card: &Card, canvas: &mut Canvas<'_>, rect: Rect) {
    let stage = canvas.stage;
    let center = rect.center();
    let is_hidden = card.is_hidden(stage);
    let is_down = card.node.is_some_and(|node| stage.outage(node) == "crashed");
    let tone = if is_hidden || is_down { Tone::Neutral } else { card.tone };
    match card.node {
        Some(node) => canvas.open_node(node, tone, (rect, OUTER), &card.spoken(stage)),
        None => put!(canvas.main, "<g class=\"panel{}\">", tone.class()),
    }
    put!(canvas.main, "<g class=\"round{}\">", if tone == Tone::Good { " filled" } else { "" });
    canvas.circle(Layer::Main, if tone == Tone::Warn { "card thick" } else { "card" }, center, DISC);
    let badge = if is_hidden { Text::new("?") } else { card.badge.clone() };
    let y = center.y - if badge.is_empty() { LINE / 2 } else { LINE - 1 };
    canvas.text(Layer::Main, &card.heading(stage), (center.x, y), Align::Center);
    canvas.text(Layer::Main, &badge, (center.x, y + LINE - 2), Align::Center);
    put!(canvas.main, "</g>");
    if let Some(left) = card.timer.filter(|_| !is_hidden && !is_down) {
        put!(
            canvas.main,
            "<circle class=\"timer\" r=\"{}\" stroke-dasharray=\"{} 400\" transform=\"translate({} {}) rotate(-90)\"/>",
            OUTER,
            left * CIRCUMFERENCE / 1_000,
            center.x,
            center.y
        );
    }
    put!(canvas.main, "</g>");
    canvas.reserve(rect);
}

/// Writes the caption outside the ring if there is room, and otherwise beside the disc.
fn draw_caption(card: &Card, canvas: &mut Canvas<'_>, spot: Point, outward: i64, rows: (i64, i64)) {
    let mut lines = card.caption();
    lines.retain(|line| !line.is_empty() && !card.is_hidden(canvas.stage));
    let Some(width) = lines.iter().map(|line| canvas.named(line).width()).max() else { return };
    let size = (width, units(lines.len()) * LINE);
    let preferred = Point { x: spot.x, y: spot.y + outward * (OUTER + 2 + size.1 / 2) };
    let rect = canvas.find_room(size, rows, &mut around(spot, size, outward));
    let rect = rect.unwrap_or(Rect::around(preferred, size.0, size.1).inside_scene());
    for (index, line) in (0..).zip(&lines) {
        canvas.text(Layer::Front, line, (rect.center().x, rect.y + index * LINE), Align::Center);
    }
}

/// Candidate centers for a label of this size next to a disc: first above or below the disc, depending on `side`, and
/// then elsewhere.
fn around(spot: Point, (width, height): (i64, i64), side: i64) -> impl Iterator<Item = Point> {
    let (across, along) = (OUTER + 3 + width / 2, OUTER + 2 + height / 2);
    let away = if spot.x < WIDTH / 2 { -1 } else { 1 };
    let shifted = move |side: i64| [0, 12, 24, 36, -12, -24].map(|shift| (away * shift, side * along));
    let beside = [0, 20, -20].into_iter().flat_map(move |y| [(away * across, y), (-away * across, y)]);
    let offsets = shifted(side).into_iter().chain(beside).chain(shifted(-side));
    offsets.map(move |(x, y)| Point { x: spot.x + x, y: spot.y + y })
}
