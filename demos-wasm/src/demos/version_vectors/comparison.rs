//! An enlarged, entry-by-entry comparison of the two versions that best explain the current state.

use std::cmp::Ordering;

use super::ghost::Mark;
use super::mechanism::{Cart, Siblings, Version};
use super::notation;
use super::tokens::{Counter, Form, Tokens, color};
use super::vector::{Dot, Order, VersionVector};
use crate::demos::signs;
use crate::scene::drawing::{Color, Drawing, Icon, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// One of the two versions.
struct Side {
    /// The version's role or server. If the heading is empty, the cart's contents are shown instead.
    heading: String,
    color: Color,
    mark: Option<Mark>,
    cart: Cart,
    vector: VersionVector,
    dot: Option<Dot>,
    is_discarded: bool,
}

pub(super) struct Comparison {
    sides: [Side; 2],
    verdict: &'static str,
    color: Color,
}

impl Side {
    /// Creates one side of a comparison, using the siblings' shared vector if there is one, or else the version's own
    /// vector.
    fn new(heading: impl Into<String>, version: Option<&Version>, siblings: &Siblings) -> Self {
        let own = version.map(|version| &version.past).filter(|_| siblings.shared.is_empty());
        Self {
            heading: heading.into(),
            color: version.map_or(Color::Gray, |version| color(version.write.client)),
            mark: version.map(|version| version.mark),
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
pub(super) fn choose(tokens: &Tokens<'_>, servers: &[(NodeId, &Siblings)]) -> Option<Comparison> {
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
            let headings = if is_false { ["outdated", "newer"] } else { ["", ""] };
            let sides = [0, 1].map(|side| Side::new(headings[side], Some(pair[side]), stored));
            let (verdict, color) =
                if is_false { ("false conflict", Color::Red) } else { ("concurrent: keep both", Color::Ink) };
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

/// Compares a version from each of two servers, preferring versions that the other server lacks.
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
        Order::Concurrent => "concurrent: neither wins",
    };
    let sides = [(servers[0], left), (servers[1], right)];
    Comparison {
        sides: sides.map(|((id, stored), version)| Side::new(id.to_string(), version, stored)),
        verdict,
        color: Color::Ink,
    }
}

impl Comparison {
    /// The identities of the two versions.
    pub(super) fn writes(&self) -> [Option<Mark>; 2] {
        self.sides.each_ref().map(|side| side.mark)
    }

    /// Draws a card for each version at opposite ends of `area`, and the result of the comparison below the area.
    /// Returns the cards' areas.
    pub(super) fn draw(&self, drawing: &mut Drawing, tokens: &Tokens<'_>, area: Rect) -> [Rect; 2] {
        let width = drawing.pick(190, 164);
        let cards = [area.x, area.right() - width].map(|x| Rect::new(x, area.y, width, area.height));
        for ((side, card), outward) in self.sides.iter().zip(cards).zip([-1, 1]) {
            drawing.region(card, side.color, if side.is_discarded { Style::Dashed } else { Style::Outline });
            let (scale, name) = match side.cart.0.len() {
                0 => (260, "empty".to_owned()),
                1 => (280, notation::cart(&side.cart)),
                2 => (170, String::new()),
                _ => (85, String::new()),
            };
            let mut cart = tokens.cart(&side.cart, Form::Flat).scaled(scale).faded(side.is_discarded);
            if side.is_discarded {
                cart = cart.with_badge(Icon::CROSS, self.color);
            }
            let caption = if side.heading.is_empty() { &name } else { &side.heading };
            let picture = Token::column([cart, Token::text(caption).bold().color(Color::Ink)]);
            drawing.put(picture, card.center().offset(outward * drawing.pick(48, 41), 0));
        }
        entries(drawing, tokens, &self.sides, area);
        let [left, right] = self.sides.each_ref().map(|side| notation::cart(&side.cart));
        drawing.describe(format!("Comparing “{left}” on the left with “{right}” on the right"));
        let at = (area.center().x, area.bottom() + drawing.pick(24, 15));
        drawing.headline(Token::text(self.verdict).color(self.color).scaled(drawing.pick(115, 100)), at);
        cards
    }
}

/// Draws one row for each vector entry: its value in both vectors, with a comparison operator between them.
fn entries(drawing: &mut Drawing, tokens: &Tokens<'_>, sides: &[Side; 2], area: Rect) {
    let count = i64::try_from(tokens.actors.len()).unwrap_or(1).max(1);
    let margin = drawing.pick(8, 2);
    let pitch = (area.height - 2 * margin) / count;
    let counters = |actor| sides.each_ref().map(|side| Counter::of(actor, &side.vector, side.dot));
    let is_short =
        |counter: Counter| !counter.actor.is_client() && counter.dot.is_none() && counter.count < 10;
    for (row, &actor) in (0..).zip(&tokens.actors) {
        let [left, right] = counters(actor);
        let order = match (left.includes(right), right.includes(left)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (false, false) => None,
        };
        let center = Point { y: area.y + margin + pitch * row + pitch / 2, ..area.center() };
        let is_large = count == 2 && is_short(left) && is_short(right);
        let scale = if is_large { drawing.pick(170, 140) } else { 95 };
        for (counter, other, direction) in [(left, right, -1), (right, left, 1)] {
            let token = counter.token(true).scaled(scale).highlighted(count == 2 && !other.includes(counter));
            drawing.put(token, center.offset(direction * drawing.pick(108, 54), 0));
        }
        let sign = Token::icon(signs::horizontal(order));
        let is_equal = order == Some(Ordering::Equal);
        let sign = sign.color(if is_equal { Color::Gray } else { color(actor) });
        if is_large && order.is_some() && !is_equal && drawing.pick(true, false) {
            let ahead = &sides[usize::from(order == Some(Ordering::Less))].cart;
            let name = match ahead.0.first() {
                Some(item) if ahead.0.len() == 1 && sides[0].cart != sides[1].cart => item.to_string(),
                _ => if order == Some(Ordering::Less) { "right" } else { "left" }.to_owned(),
            };
            let label = Token::text(format!("{name} ahead")).bold().color(color(actor));
            drawing.put(Token::column([sign.scaled(160), label]).gap(-2), center);
        } else {
            drawing.put(sign.scaled(if count == 2 { drawing.pick(160, 130) } else { 100 }), center);
        }
    }
}
