//! The two most telling versions, compared entry by entry. Concurrent versions fork from their common past.

use std::cmp::Ordering;

use super::ghost::Mark;
use super::mechanism::{Cart, Siblings, Version};
use super::notation;
use super::tokens::{Counter, Form, Tokens, color};
use super::vector::{Dot, Order, VersionVector};
use crate::demos::signs;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};
use crate::sim::NodeId;

/// The room for the note that says where a version is ahead.
const NOTE_WIDTH: i64 = 84;

/// One of the two versions.
struct Side {
    /// Its role or its server, if that matters.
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
    verdict: String,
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

    /// The cart with its name, if it has one item, and its heading.
    fn label(&self, tokens: &Tokens<'_>, verdict: Color) -> Token {
        let scale = if self.cart.0.len() > 2 { 85 } else { 140 };
        let cart = tokens.cart(&self.cart, Form::Flat).scaled(scale).faded(self.is_discarded);
        let cart = if self.is_discarded { cart.with_badge(Icon::CROSS, verdict) } else { cart };
        let name = self.cart.0.first().filter(|_| self.cart.0.len() == 1);
        let name = name.map(|item| Token::text(item.to_string()).bold().color(Color::Ink));
        let heading = (!self.heading.is_empty()).then(|| Token::note(&self.heading));
        let words = Token::column(name.into_iter().chain(heading)).gap(0).align_parts(Align::Start);
        Token::row([cart, words]).gap(if self.is_discarded { 12 } else { 6 })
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
            Some(Comparison { sides, verdict: verdict.to_owned(), color })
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
            Some(Comparison { sides, verdict: verdict.to_owned(), color })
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
        Order::Equal => "equal".to_owned(),
        Order::Before => format!("{} is ahead", servers[1].0),
        Order::After => format!("{} is ahead", servers[0].0),
        Order::Concurrent => "concurrent: neither wins".to_owned(),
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

    /// Draws a row for each version in `area`, with their entries aligned, and the verdict below it.
    pub(super) fn draw(&self, drawing: &mut Drawing, tokens: &Tokens<'_>, area: Rect) {
        let counters = |&actor| self.sides.each_ref().map(|side| Counter::of(actor, &side.vector, side.dot));
        let entries: Vec<[Counter; 2]> = tokens.actors.iter().map(counters).collect();
        let labels = self.sides.each_ref().map(|side| side.label(tokens, self.color));
        let label_width = labels.iter().map(|label| drawing.size_of(label).0).max().unwrap_or(0) + 10;
        let columns = [(true, drawing.pick(125, 100)), (true, 100), (false, 100)].map(|(has_name, scale)| {
            let cells =
                entries.iter().flatten().map(|it| drawing.size_of(&it.token(has_name).scaled(scale)).0);
            Columns { has_name, scale, pitch: cells.max().unwrap_or(0) + drawing.pick(16, 10) }
        });
        let count = i64::try_from(entries.len()).unwrap_or(0);
        let fitting = columns.into_iter().find(|it| label_width + count * it.pitch <= area.width);
        let columns = fitting.unwrap_or(columns[2]);
        let width = label_width + count * columns.pitch;

        let past = common_past(&entries);
        let reach = drawing.pick(70, 40);
        let past = past.filter(|past| drawing.size_of(past).0 + reach + width <= area.width);
        let fork_width = past.as_ref().map_or(0, |past| drawing.size_of(past).0 + reach);
        let has_notes = past.is_some()
            && tokens.actors.iter().all(|it| !it.is_client())
            && fork_width + width + NOTE_WIDTH <= area.width;
        let left = area.center().x - (width - fork_width + if has_notes { NOTE_WIDTH } else { 0 }) / 2;
        let rows = [area.y + 18, area.bottom() - 18];
        if let Some(past) = past {
            let origin = Point { x: left - reach, y: area.center().y };
            drawing.put(past.align(Align::End), origin);
            for (side, y) in self.sides.iter().zip(rows) {
                let branch = Line::new(origin.offset(6, 0), (left - reach / 2 - 4, y)).then((left - 8, y));
                drawing.line(branch.color(side.color).arrow());
            }
        }
        for (side, y) in rows.into_iter().enumerate().filter(|_| has_notes) {
            drawing.put(lead(&entries, side).align(Align::Start), (left + width + 4, y));
        }
        for (label, y) in labels.into_iter().zip(rows) {
            drawing.put(label.align(Align::Start), (left, y));
        }
        for (place, pair) in (0..).zip(entries) {
            columns.draw(drawing, pair, left + label_width + place * columns.pitch + columns.pitch / 2, rows);
        }
        let [upper, lower] = self.sides.each_ref().map(|side| notation::cart(&side.cart));
        drawing.describe(format!("Comparing “{upper}” with “{lower}”"));
        let at = (area.center().x, area.bottom() + drawing.pick(38, 15));
        drawing.headline(Token::text(&self.verdict).color(self.color).scaled(drawing.pick(100, 90)), at);
    }
}

/// The entries that both versions include, if each also has one that the other lacks.
fn common_past(entries: &[[Counter; 2]]) -> Option<Token> {
    let is_ahead = |side: usize| entries.iter().any(|pair| !pair[1 - side].includes(pair[side]));
    let cell = |[a, b]: &[Counter; 2]| {
        let dot = Dot { actor: a.actor, counter: a.count.min(b.count) };
        Token::chip(notation::dot(dot)).color(Color::Gray).style(Style::Outline)
    };
    (is_ahead(0) && is_ahead(1))
        .then(|| Token::column([Token::row(entries.iter().map(cell)).gap(3), Token::note("common past")]))
}

/// Names the first entry in which one side is ahead of the other.
fn lead(entries: &[[Counter; 2]], side: usize) -> Token {
    let Some(pair) = entries.iter().find(|pair| !pair[1 - side].includes(pair[side])) else {
        return Token::text("");
    };
    let actor = pair[side].actor;
    let entry = notation::dot(Dot { actor, counter: 0 });
    Token::text(format!("ahead in {}", entry.trim_end_matches(":0"))).bold().color(color(actor))
}

/// How the entries of the two vectors are drawn.
#[derive(Clone, Copy)]
struct Columns {
    has_name: bool,
    scale: i64,
    pitch: i64,
}

impl Columns {
    /// Draws one entry of both vectors, and the sign between them.
    fn draw(self, drawing: &mut Drawing, [upper, lower]: [Counter; 2], x: i64, rows: [i64; 2]) {
        for (counter, other, y) in [(upper, lower, rows[0]), (lower, upper, rows[1])] {
            let token = counter.token(self.has_name).scaled(self.scale);
            drawing.put(token.highlighted(!other.includes(counter)), (x, y));
        }
        let (sign, color) = match (upper.includes(lower), lower.includes(upper)) {
            (true, true) => (signs::vertical(Ordering::Equal), Color::Gray),
            (true, false) => (signs::vertical(Ordering::Greater), color(upper.actor)),
            (false, true) => (signs::vertical(Ordering::Less), color(upper.actor)),
            (false, false) => (signs::horizontal(None), color(upper.actor)),
        };
        let sign = Token::icon(sign).color(color).scaled(drawing.pick(120, 100));
        drawing.put(sign, (x, i64::midpoint(rows[0], rows[1])));
    }
}
