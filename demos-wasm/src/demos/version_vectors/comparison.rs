//! The panel that compares the two most telling versions, entry by entry.

use std::cmp::Ordering;

use super::VersionVectors;
use super::mechanism::{Cart, Siblings, Version};
use super::notation;
use super::tokens::{Counter, Form, Tokens, color};
use super::vector::{Dot, Order, VersionVector};
use crate::demos::signs;
use crate::figure::Moment;
use crate::scene::drawing::{Color, Drawing, Icon, Line, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// One of the two versions.
struct Side {
    heading: String,
    cart: Cart,
    vector: VersionVector,
    dot: Option<Dot>,
    is_discarded: bool,
}

struct Comparison {
    sides: [Side; 2],
    verdict: &'static str,
    color: Color,
}

impl Side {
    /// A version that has a vector of its own, or else shares that of its siblings.
    fn new(heading: impl Into<String>, version: Option<&Version>, siblings: &Siblings) -> Self {
        let own = version.map(|version| &version.past).filter(|_| siblings.shared.is_empty());
        Self {
            heading: heading.into(),
            cart: version.map(|version| version.cart.clone()).unwrap_or_default(),
            vector: own.unwrap_or(&siblings.shared).clone(),
            dot: version.and_then(|version| version.dot),
            is_discarded: false,
        }
    }

    fn discarded(self) -> Self {
        Self { is_discarded: true, ..self }
    }
}

/// Finds the comparison that explains the most serious outcome on any server.
fn choose(tokens: &Tokens<'_>, servers: &[(NodeId, &Siblings)]) -> Option<Comparison> {
    let (ghost, mechanism) = (tokens.ghost, tokens.mechanism);
    let replacement = |is_lost: bool| {
        servers.iter().find_map(|&(id, stored)| {
            let old = &ghost.trace.discarded(id).iter().rfind(|old| old.is_lost == is_lost)?.version;
            let new = stored.versions.iter().find(|new| mechanism.compare(old, new) == Order::Before)?;
            let sides =
                [Side::new("discarded", Some(old), stored).discarded(), Side::new("kept", Some(new), stored)];
            let (verdict, color) =
                if is_lost { ("lost update", Color::Red) } else { ("replaced", Color::Ink) };
            Some(Comparison { sides, verdict, color })
        })
    };
    let siblings = |is_false: bool| {
        servers.iter().find_map(|&(_, stored)| {
            let mut pairs =
                stored.versions.iter().flat_map(|old| stored.versions.iter().map(move |new| [old, new]));
            let pair = pairs
                .find(|[old, new]| old.mark != new.mark && ghost.has_seen(new.mark, old.mark) == is_false)?;
            let headings = if is_false { ["outdated", "newer"] } else { ["sibling", "sibling"] };
            let sides = [0, 1].map(|side| Side::new(headings[side], Some(pair[side]), stored));
            let (verdict, color) = if is_false {
                ("false conflict", Color::Red)
            } else {
                ("concurrent:\nkeep both", Color::Ink)
            };
            Some(Comparison { sides, verdict, color })
        })
    };
    let is_different = |(_, stored): &&(NodeId, &Siblings)| *stored != servers[0].1;
    let other = servers.iter().find(is_different);
    let has_conflict = |(_, stored): &(NodeId, &Siblings)| stored.versions.len() > 1;
    (replacement(true).or_else(|| siblings(true)))
        .or_else(|| servers.first().filter(|first| has_conflict(first)).and_then(|_| siblings(false)))
        .or_else(|| other.map(|other| between(tokens, [servers[0], *other])))
        .or_else(|| replacement(false))
        .or_else(|| Some(between(tokens, [*servers.first()?, *servers.get(1)?])))
}

/// Compares a version on one server with a version on another, preferably one that the first lacks.
fn between(tokens: &Tokens<'_>, servers: [(NodeId, &Siblings); 2]) -> Comparison {
    let [left, right] = [0, 1].map(|side| {
        let versions = &servers[side].1.versions;
        versions.iter().find(|version| !servers[1 - side].1.has(version.write)).or(versions.first())
    });
    let order = match (left, right) {
        (Some(left), Some(right)) if tokens.mechanism.compares_versions() => {
            tokens.mechanism.compare(left, right)
        }
        _ => servers[0].1.context().compare(&servers[1].1.context()),
    };
    let verdict = match order {
        Order::Equal => "equal",
        Order::Before => "right is newer",
        Order::After => "left is newer",
        Order::Concurrent => "concurrent",
    };
    let sides = [(servers[0], left), (servers[1], right)];
    Comparison {
        sides: sides.map(|((id, stored), version)| Side::new(id.to_string(), version, stored)),
        verdict,
        color: Color::Ink,
    }
}

pub(super) fn draw(drawing: &mut Drawing, tokens: &Tokens<'_>, moment: &Moment<'_, VersionVectors>) {
    let servers: Vec<_> =
        moment.world.servers().map(|id| (id, moment.world.node(id).disk.siblings())).collect();
    let Some(Comparison { sides, verdict, color }) = choose(tokens, &servers) else { return };
    let panel = drawing.pick(Rect::new(632, 6, 244, 408), Rect::new(2, 322, 356, 116));
    drawing.region(panel, Color::Gray, Style::Soft);
    for (side, direction) in sides.iter().zip([-1, 1]) {
        let x = panel.center().x + direction * drawing.pick(62, 136);
        drawing
            .put(Token::text(&side.heading).bold().color(Color::Gray), (x, panel.y + drawing.pick(28, 22)));
        let scale = match side.cart.0.len() {
            0 | 1 => 220,
            2 => 180,
            _ => 100,
        };
        let mut cart = tokens.cart(&side.cart, Form::Flat).scaled(scale).faded(side.is_discarded);
        if side.is_discarded {
            cart = cart.with_badge(Icon::CROSS, color);
        }
        drawing.put(cart, (x, panel.y + drawing.pick(82, 58)));
    }
    entries(drawing, tokens, &sides, panel);
    let [left, right] = sides.map(|side| notation::cart(&side.cart));
    drawing.describe(format!("Comparing “{left}” on the left with “{right}” on the right"));
    let at = (panel.center().x, panel.bottom() - drawing.pick(38, 12));
    let verdict = verdict.replace('\n', drawing.pick("\n", " "));
    drawing.headline(Token::text(verdict).color(color).scaled(drawing.pick(108, 90)), at);
}

/// Draws one row for each entry: its value in both vectors, and the sign between them.
fn entries(drawing: &mut Drawing, tokens: &Tokens<'_>, sides: &[Side; 2], panel: Rect) {
    let count = i64::try_from(tokens.actors.len()).unwrap_or(1).max(1);
    let (top, height) = drawing.pick((130, 208), (4, 88));
    let pitch = height / count;
    for (row, &actor) in (0..).zip(&tokens.actors) {
        let [left, right] = [&sides[0], &sides[1]].map(|side| Counter::of(actor, &side.vector, side.dot));
        let order = match (left.includes(right), right.includes(left)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (false, false) => None,
        };
        let is_roomy = count == 2;
        let lift = if is_roomy { drawing.pick(18, 0) } else { 0 };
        let center = Point { x: panel.center().x, y: panel.y + top + pitch * row + pitch / 2 - lift };
        let is_long =
            actor.is_client() || left.dot.or(right.dot).is_some() || left.count.max(right.count) > 9;
        let scale = if is_long || !is_roomy { 95 } else { drawing.pick(150, 125) };
        let offset = drawing.pick(66, if is_long { 54 } else { 48 });
        for (counter, other, direction) in [(left, right, -1), (right, left, 1)] {
            let is_ahead = !other.includes(counter);
            let token = counter.token(true).scaled(scale).highlighted(is_ahead && is_roomy);
            let rect = drawing.put(token, center.offset(direction * offset, 0));
            if is_ahead && is_roomy && drawing.pick(true, false) {
                let label = if counter.dot.is_some() { "with a dot" } else { "ahead" };
                drawing.put(
                    Token::text(label).bold().color(color(actor)),
                    (rect.center().x, rect.bottom() + 19),
                );
            }
        }
        drawing.put(Token::icon(signs::horizontal(order)).scaled(if is_roomy { 140 } else { 100 }), center);
        if drawing.pick(true, false) {
            let y = panel.y + top + pitch * row - if is_roomy { 4 } else { 0 };
            drawing.line(Line::new((panel.x + 12, y), (panel.right() - 12, y)).faint());
        }
    }
}
