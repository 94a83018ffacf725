//! Draws the version graph: two versions with their vectors face to face, arrows from the servers that accepted them,
//! and the outcome below.

use super::comparison::{self, Comparison, Outcome};
use super::drawing::{View, server_area, siblings};
use super::mechanism::{Cart, Item, Version};
use super::node::Deed;
use super::notation;
use super::tokens::{Counter, Tokens, color};
use super::vector::VersionVector;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Line, Point, Rect, Style, Token};

/// Draws the graph. `returned` is a removed item that a device shows again.
pub(super) fn draw(drawing: &mut Drawing, tokens: &Tokens<'_>, moment: &View<'_>, returned: Option<Item>) {
    let pending = comparison::pending(moment);
    let comparison = match comparison::choose(moment, tokens.mechanism, &pending) {
        None => return only_version(drawing, tokens, None),
        Some(Comparison { first: None, second, outcome: Outcome::Replaced }) => {
            return only_version(drawing, tokens, Some(second));
        }
        Some(comparison) => comparison,
    };
    let versions = [comparison.first, Some(comparison.second)];
    let counters = versions.map(|version| match (version, comparison.outcome) {
        (Some(version), _) if pending.contains(version) => Vec::new(),
        // Siblings that share one vector can be compared only with those of another server.
        (Some(version), Outcome::Unsynced(_)) if !tokens.mechanism.compares_versions() => {
            let shared = comparison::holder(moment, version).map(|id| &siblings(moment, id).shared);
            shared.map(|shared| tokens.counters(shared, None)).unwrap_or_default()
        }
        _ => own_counters(tokens, version),
    });
    let graph = Graph { tokens, comparison, counters, pending: &pending };
    let cards = [0, 1].map(|side| graph.card(drawing, side));
    graph.relations(drawing, cards[0].center().y);
    graph.origin(drawing, moment, cards);
    graph.outcome(drawing, moment, cards, returned);
}

/// Draws the cart as one large card, while the history has nothing to compare.
fn only_version(drawing: &mut Drawing, tokens: &Tokens<'_>, version: Option<&Version>) {
    let card = summary(drawing, tokens, version, drawing.pick(600, 330));
    let scale = (drawing.pick(660, 330) * 100 / drawing.size_of(&card).0).min(190);
    drawing.put(card.scaled(scale).key("origin"), drawing.pick((440, 270), (180, 310)));
}

/// Returns the entries of a version's own vector, if it has one. `None` stands for the initial empty cart.
fn own_counters(tokens: &Tokens<'_>, version: Option<&Version>) -> Vec<Counter> {
    match version {
        _ if !tokens.mechanism.compares_versions() => Vec::new(),
        Some(version) => tokens.counters(&version.past, version.dot),
        None => tokens.counters(&VersionVector::default(), None),
    }
}

fn cart_of(version: Option<&Version>) -> Cart {
    version.map(|version| version.cart.clone()).unwrap_or_default()
}

/// Returns a one-line card with a version's cart and vector. The entries lose their names if it would exceed `width`.
fn summary(drawing: &Drawing, tokens: &Tokens<'_>, version: Option<&Version>, width: i64) -> Token {
    let (cart, counters) = (cart_of(version), own_counters(tokens, version));
    let card = |has_names: bool| {
        let name = (has_names && cart.0.len() < 2)
            .then(|| Token::text(notation::cart(&cart)).bold().color(Color::Ink));
        let entries = counters.iter().map(|counter| counter.token(has_names));
        Token::row([tokens.cart(&cart).scaled(120)].into_iter().chain(name).chain(entries)).gap(6).framed()
    };
    card(drawing.size_of(&card(true)).0 <= width).color(Color::Gray)
}

struct Graph<'a> {
    tokens: &'a Tokens<'a>,
    comparison: Comparison<'a>,
    /// The entries of each version's vector. A version that has no vector has no entries.
    counters: [Vec<Counter>; 2],
    pending: &'a [Version],
}

impl Graph<'_> {
    fn version(&self, side: usize) -> Option<&Version> {
        [self.comparison.first, Some(self.comparison.second)][side]
    }

    /// Returns the first version if the second does not descend from it.
    fn rival(&self) -> Option<&Version> {
        self.comparison
            .first
            .filter(|first| !comparison::descends(self.tokens.ghost, self.comparison.second, first))
    }

    /// Whether an entry of one side's vector counts a write that the other side lacks.
    fn leads(&self, side: usize, entry: usize) -> bool {
        let [own, other] = [side, 1 - side].map(|side| self.counters[side].get(entry));
        own.zip(other).is_some_and(|(own, other)| !other.includes(*own))
    }

    fn entry_count(&self) -> i64 {
        i64::try_from(self.tokens.actors.len()).unwrap_or(i64::MAX)
    }

    /// The vertical distance between the entries of a vector.
    fn pitch(&self, drawing: &Drawing) -> i64 {
        drawing.pick(110, 92) / self.entry_count()
    }

    /// Draws a version as a large card whose entries face the other version, and returns the card's area.
    fn card(&self, drawing: &mut Drawing, side: usize) -> Rect {
        let (version, is_roomy) = (self.version(side), self.tokens.actors.len() == 2);
        let (inward, offset) = if side == 0 { (Align::End, -1) } else { (Align::Start, 1) };
        let mirrored = |mut parts: Vec<Token>| {
            parts.rotate_left(side);
            Token::row(parts)
        };
        let entry = |(entry, counter): (usize, &Counter)| {
            let (leads, is_short) =
                (self.leads(side, entry), !counter.actor.is_client() && counter.dot.is_none());
            let scale = match (is_roomy, is_short) {
                (true, true) => drawing.pick(155, 140),
                (true, false) => drawing.pick(115, 94),
                (false, _) => 94,
            };
            let is_ahead = leads && !self.leads(1 - side, entry);
            let style = if leads { Style::Solid } else { Style::Outline };
            let label = drawing.pick(is_ahead && is_short, false).then(|| Token::text("ahead").bold());
            let parts = label.into_iter().chain([counter.styled(true, style).scaled(scale)]);
            mirrored(parts.collect()).gap(8).color(color(counter.actor)).min_size(0, self.pitch(drawing))
        };
        let cart = self.tokens.large_cart(&cart_of(version), drawing.pick(180, 120));
        let mut parts = vec![cart.min_size(drawing.pick(116, 50), 0)];
        if !self.counters[side].is_empty() {
            let entries = Token::column(self.counters[side].iter().enumerate().map(entry));
            parts.push(entries.gap(0).align_parts(inward).min_size(drawing.pick(144, 84), 0));
        }
        let (width, height) = drawing.pick((296, 126), (154, 104));
        let card = mirrored(parts).framed().min_size(width, height).align(inward);
        let card = card.color(version.map_or(Color::Gray, |it| color(it.write.client)));
        let card = match (self.comparison.outcome, side) {
            _ if version.is_some_and(|it| self.pending.contains(it)) => card.style(Style::Dashed),
            (Outcome::Lost, 0) => card.color(Color::Red).with_badge(Icon::CROSS, Color::Red),
            (Outcome::Replaced, 0) | (Outcome::Merged(_), _) => {
                card.faded(true).with_badge(Icon::CROSS, Color::Gray)
            }
            _ => card,
        };
        let key = version.map_or("origin".to_owned(), |it| format!("version {}", it.write));
        let x = drawing.bounds().center().x + offset * drawing.pick(40, 15);
        drawing.put(card.key(key), (x, drawing.pick(262, 306)))
    }

    /// Draws the relation between each two entries that face each other. `y` is the middle of the cards.
    fn relations(&self, drawing: &mut Drawing, y: i64) {
        let (pitch, count) = (self.pitch(drawing), self.entry_count());
        let mut y = y - pitch * (count - 1) / 2;
        let mut relations = Vec::new();
        for (entry, (a, b)) in self.counters[0].iter().zip(&self.counters[1]).enumerate() {
            let (sign, color) = match [0, 1].map(|side| self.leads(side, entry)) {
                [false, false] => ("=", Color::Gray),
                [true, false] => (">", color(a.actor)),
                [false, true] => ("<", color(a.actor)),
                [true, true] => ("≠", color(a.actor)),
            };
            let scale = if count == 2 { drawing.pick(250, 200) } else { 125 };
            let center = Point { y, ..drawing.bounds().center() };
            drawing.region(Rect::around(center, drawing.pick(120, 60), pitch * 4 / 5), color, Style::Soft);
            drawing.put(Token::text(sign).bold().scaled(scale).color(color), center.offset(0, -scale / 80));
            relations.push(format!("{} {sign} {}", a.dot.unwrap_or(a.count), b.dot.unwrap_or(b.count)));
            y += pitch;
        }
        if !relations.is_empty() {
            let [left, right] = [0, 1].map(|side| notation::cart(&cart_of(self.version(side))));
            drawing.describe(format!("Comparing “{left}” with “{right}”: {}", relations.join(" and ")));
        }
    }

    /// Returns the label for the arrow from `old` to `new`: the edit, or the number of edits if there were several.
    fn edits(&self, old: Option<&Version>, new: &Version) -> Token {
        let ghost = self.tokens.ghost;
        let mut edits = ghost.trace.edits.iter().filter(|edit| {
            ghost.has_seen(new.mark, edit.mark) && old.is_none_or(|old| !ghost.has_seen(old.mark, edit.mark))
        });
        let text = match (edits.next().map(|edit| edit.action), edits.count()) {
            (Some(Deed::Add(item) | Deed::AddBlindly(item)), 0) => format!("add {item}"),
            (Some(Deed::Remove(item)), 0) => format!("remove {item}"),
            (_, 0) => "merge".to_owned(),
            (_, others) => format!("{} edits", others + 1),
        };
        Token::text(text).bold().color(color(new.write.client))
    }

    /// Draws where the versions came from: an arrow from the server that each was sent to, or one arrow from the
    /// first version to its descendant.
    fn origin(&self, drawing: &mut Drawing, moment: &View<'_>, cards: [Rect; 2]) {
        let (ghost, second) = (self.tokens.ghost, self.comparison.second);
        let (middle, top) = (drawing.bounds().center().x, cards[0].y - 5);
        let arrow = |line: Line, version: &Version| line.color(color(version.write.client)).thick().arrow();
        let Some(first) = self.rival() else {
            let (reach, rise) = drawing.pick((190, 40), (90, 22));
            drawing.line(arrow(Line::new((middle - reach, top), (middle + reach, top)).bend(-rise), second));
            drawing.put(self.edits(self.comparison.first, second), (middle, top - rise - 16));
            return;
        };
        let is_common = |old: &&Version| [first, second].iter().all(|new| ghost.has_seen(new.mark, old.mark));
        let ancestor = ghost.trace.versions().rfind(is_common);
        let servers = moment.world.roster().servers;
        for (version, outward) in [(first, -1), (second, 1)] {
            let Some(edit) = ghost.trace.edit(version.mark) else { continue };
            let (server, x) =
                (server_area(drawing, servers, edit.server), middle + outward * drawing.pick(166, 118));
            let start = Point { x: server.center().x, y: server.bottom() + 4 };
            let turn = start.y + drawing.pick(14, 22) + 5 * outward;
            drawing.line(arrow(Line::new(start, (start.x, turn)).then((x, turn)).then((x, top)), version));
            // A wide drawing has room outside the arrows, and a narrow one between them.
            let side = drawing.pick(outward, -outward);
            let label = self.edits(ancestor, version).scaled(drawing.pick(110, 100));
            let label = label.align(if side < 0 { Align::End } else { Align::Start });
            drawing.put(label, (x + side * drawing.pick(14, 9), top - drawing.pick(28, 18)));
        }
        let [a, b] = [first, second].map(|version| notation::cart(&version.cart));
        let is_healed = comparison::is_from_healed_partition(moment, [first, second]);
        let (origin, cause) =
            (notation::cart(&cart_of(ancestor)), if is_healed { " during a partition" } else { "" });
        drawing.describe(format!("“{a}” and “{b}” both branched from “{origin}”{cause}"));
    }

    /// Returns the verdict on the two versions, if there is one yet, and its color.
    fn verdict(&self, moment: &View<'_>) -> Option<(String, Color)> {
        let is_ahead = |side| (0..self.tokens.actors.len()).any(|entry| self.leads(side, entry));
        let fixed = |text: &str, color| Some((text.to_owned(), color));
        let ahead = |server| Some((format!("{server} is ahead"), Color::Ink));
        match self.comparison.outcome {
            Outcome::Pending => None,
            Outcome::Lost => fixed("lost update", Color::Red),
            Outcome::Kept(all) if self.rival().is_none() => {
                fixed(&format!("false conflict: {} kept", all.versions.len()), Color::Red)
            }
            Outcome::Kept(all) if all.versions.len() > 2 => fixed("concurrent: keep all", Color::Green),
            Outcome::Kept(_) => fixed("concurrent: keep both", Color::Green),
            Outcome::Merged(_) => fixed("merged", Color::Green),
            Outcome::Replaced => fixed("replaced", Color::Ink),
            Outcome::Unsynced(server) => match [0, 1].map(is_ahead) {
                [true, true] => fixed("concurrent: neither wins", Color::Ink),
                [true, false] => ahead(comparison::holder(moment, self.comparison.first?)?),
                [false, true] => ahead(server),
                [false, false] => None,
            },
        }
    }

    /// Returns a picture of the versions that the verdict concerns, unless the two cards already show that. If the union of
    /// the siblings contains the `returned` item, the picture shows the union.
    fn picture_of_outcome(&self, returned: Option<Item>) -> Option<Token> {
        let tokens = self.tokens;
        let parts: Vec<Token> = match self.comparison.outcome {
            Outcome::Kept(all) if returned.is_some_and(|item| all.union().0.contains(&item)) => {
                let icon = |item| {
                    if returned == Some(item) {
                        tokens.item(item).color(Color::Red)
                    } else {
                        tokens.item(item)
                    }
                };
                all.union().0.into_iter().map(|item| icon(item).scaled(160)).collect()
            }
            Outcome::Kept(all) if all.shared.is_empty() => {
                all.versions.iter().map(|version| tokens.cart(&version.cart).scaled(160)).collect()
            }
            Outcome::Kept(all) => {
                vec![tokens.vector(&all.shared)]
            }
            Outcome::Lost => {
                vec![tokens.version(self.comparison.first?).color(Color::Red).struck()]
            }
            Outcome::Merged(merged) => {
                let entries =
                    own_counters(tokens, Some(merged)).into_iter().map(|it| it.token(true).scaled(120));
                [tokens.cart(&merged.cart).scaled(150)].into_iter().chain(entries).collect()
            }
            Outcome::Pending | Outcome::Unsynced(_) | Outcome::Replaced => return None,
        };
        Some(Token::row(parts))
    }

    /// Draws the verdict. If a server has acted on it, the surviving branches join in a box around the verdict.
    fn outcome(&self, drawing: &mut Drawing, moment: &View<'_>, cards: [Rect; 2], returned: Option<Item>) {
        let verdict = self.verdict(moment);
        let returned = returned.filter(|_| !matches!(verdict, Some((_, Color::Red))));
        let verdict = returned.map(|item| (format!("removed {item} is back"), Color::Red)).or(verdict);
        let Some((text, color)) = verdict else { return };
        let center = Point::from(drawing.pick((440, 378), (180, 404)));
        let Some(picture) = self.picture_of_outcome(returned) else {
            let headline = Token::text(text).color(color).scaled(drawing.pick(125, 100));
            drawing.headline(headline, center.offset(0, -6));
            return;
        };
        drawing.describe(&text);
        let label = Token::text(text).bold().scaled(drawing.pick(140, 100));
        let label = label.clone().min_size(drawing.size_of(&label).0 + 14, 0);
        let boxed = |picture: Option<Token>| Token::row(picture.into_iter().chain([label.clone()])).framed();
        let mut sizes = [90, 70, 55].into_iter().map(|scale| boxed(Some(picture.clone().scaled(scale))));
        let result =
            sizes.find(|it| drawing.size_of(it).0 <= drawing.pick(486, 266)).unwrap_or_else(|| boxed(None));
        let area = drawing.put(result.color(color).key("result"), center);
        let skipped = usize::from(matches!(self.comparison.outcome, Outcome::Lost));
        for (edge, outward) in [(area.x, -1), (area.right(), 1)].into_iter().skip(skipped) {
            let corner = center.offset(outward * drawing.pick(264, 150), 0);
            let line =
                Line::new((corner.x, cards[0].bottom() + 4), corner).then((edge + outward * 5, corner.y));
            drawing.line(line.color(color).thick().arrow());
        }
    }
}
