//! The graphical tokens for cart items and vector entries, and the cards that combine them to show a version.

use super::comparison::descends;
use super::notation;
use crate::version_vectors::ghost::GhostState;
use crate::version_vectors::node::mechanism::{Cart, Item, Mechanism, Siblings, Version};
use crate::version_vectors::node::vector::{Dot, VersionVector};
use demos_engine::scene::drawing::{Color, Icon, Style, Token};
use demos_engine::sim::NodeId;

/// The color of each node. A device has the same color as its nearest server.
pub(crate) const COLORS: &[(NodeId, Color)] = &[
    (NodeId(0), Color::Gold),
    (NodeId(1), Color::Blue),
    (NodeId(2), Color::Purple),
    (NodeId(3), Color::Teal),
    (NodeId::client(0), Color::Gold),
    (NodeId::client(1), Color::Blue),
    (NodeId::client(2), Color::Purple),
];

const CART: Icon = Icon::stroked("empty cart", "M1.5 4H5l3 12h11l2.5-9H6M9 20.5v.01M18 20.5v.01");

pub(super) fn color(node: NodeId) -> Color {
    COLORS.iter().find(|(id, _)| *id == node).map_or(Color::Ink, |(_, color)| *color)
}

/// The icon of a built-in item.
fn icon(item: Item) -> Option<Icon> {
    Some(match item {
        Item::Own(_) => return None,
        Item::Book => {
            Icon::filled("book", "M1 4q6-1.5 10 1.5V21q-4-3-10-1.5zM23 4q-6-1.5-10 1.5V21q4-3 10-1.5z")
        }
        Item::Milk => Icon::filled(
            "milk",
            "M8 1h8v2.5H8zM8 4.5h8L19 9v14H5V9zM12 11q-3.5 5-3 6.5a3 2.5 0 0 0 6 0Q15.5 16 12 11z",
        ),
        Item::Bread => Icon::filled("bread", "M4 11C-1 8 2 3 12 3s13 5 8 8v10H4z"),
        Item::Eggs => Icon::filled("eggs", "M12 2c4 0 8 7 8 12a8 8 0 0 1-16 0C4 9 8 2 12 2z"),
    })
}

/// One entry of a version's vector, which describes the writes by one actor that the version includes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Counter {
    pub(super) actor: NodeId,
    /// The version includes all of the actor's writes up to this counter.
    pub(super) count: u32,
    /// The counter of the version's dot, if there is a gap between it and `count`. A dot that directly follows `count`
    /// increments `count` instead.
    pub(crate) dot: Option<u32>,
}

impl Counter {
    pub(super) fn of(actor: NodeId, vector: &VersionVector, dot: Option<Dot>) -> Self {
        let count = vector.get(actor);
        match dot.filter(|dot| dot.actor == actor && dot.counter > count) {
            Some(dot) if dot.counter == count + 1 => Self { actor, count: dot.counter, dot: None },
            dot => Self { actor, count, dot: dot.map(|dot| dot.counter) },
        }
    }

    pub(super) fn is_zero(self) -> bool {
        self.count == 0 && self.dot.is_none()
    }

    pub(super) fn includes(self, other: Self) -> bool {
        other.count <= self.count && other.dot.is_none_or(|dot| dot <= self.count || self.dot == Some(dot))
    }

    /// Returns the entry as a chip, which is hollow if the count is 0.
    pub(super) fn token(self, has_name: bool) -> Token {
        self.styled(has_name, Style::Solid)
    }

    /// Returns the entry as a chip in the given style, such as `B:1`, or with a dot `B:1, B:3` or `only B:2`.
    pub(super) fn styled(self, has_name: bool, style: Style) -> Token {
        let Self { actor, count, dot } = self;
        let entry =
            |counter| if has_name { notation::dot(Dot { actor, counter }) } else { counter.to_string() };
        let text = match dot {
            None => entry(count),
            Some(dot) if count == 0 => format!("only {}", entry(dot)),
            Some(dot) => format!("{}, {}", entry(count), entry(dot)),
        };
        Token::chip(text).style(if self.is_zero() { Style::Outline } else { style }).color(color(actor))
    }
}

/// A builder for the graphical tokens that show items, vectors, and versions at one step of a run.
pub(super) struct Tokens<'a> {
    pub(crate) ghost: &'a GhostState,
    pub(crate) mechanism: Mechanism,
    /// The nodes that have an entry in version vectors: the servers or the clients, depending on the mechanism.
    pub(super) actors: Vec<NodeId>,
    /// Whether items are words instead of icons, as in an author's own example.
    pub(super) is_plain: bool,
    /// Whether vectors are drawn. The guided run about the union needs none, and comes before they are explained.
    pub(super) has_vectors: bool,
}

impl Tokens<'_> {
    /// Returns the token for an item, in the color of the device that added it. The book has no device color
    /// because it is in the cart from the start, and neither has an item that several devices added.
    pub(super) fn item(&self, item: Item) -> Token {
        let mut additions = self.ghost.trace.additions(item);
        let addition = additions
            .next()
            .filter(|first| item != Item::Book && additions.all(|it| it.client == first.client));
        let icon = icon(item).filter(|_| !self.is_plain);
        let token = icon.map_or_else(|| Token::text(item.to_string()).bold().scaled(80), Token::icon);
        token.color(addition.map_or(Color::Ink, |edit| color(edit.client)))
    }

    /// Returns a row of the cart's items, or the icon of an empty cart.
    pub(super) fn cart(&self, cart: &Cart) -> Token {
        let items = cart.0.iter().map(|&item| self.item(item));
        match (self.is_plain, cart.0.is_empty()) {
            (true, true) => Token::note("empty").scaled(80),
            (true, false) => Token::column(items).gap(0),
            (false, true) => Token::icon(CART).color(Color::Gray),
            (false, false) => Token::row(items).gap(2),
        }
    }

    /// Returns a large picture of a cart: one icon, or several in rows of two at `scale` percent. Up to two are named.
    pub(super) fn large_cart(&self, cart: &Cart, scale: i64) -> Token {
        if self.is_plain {
            return self.cart(cart).scaled(scale.min(140));
        }

        let items: Vec<Token> = cart.0.iter().map(|&item| self.item(item)).collect();
        if items.len() > 1 {
            let rows =
                Token::column(items.chunks(2).map(|row| Token::row(row.to_vec()).gap(2))).scaled(scale);
            let names = cart.0.iter().filter(|_| items.len() == 2);
            let names = names.map(|item| Token::text(item.to_string()).bold().color(Color::Ink));
            return Token::column([rows].into_iter().chain(names)).gap(1);
        }
        let name = cart.0.first().map_or("empty".to_owned(), Item::to_string);
        Token::column([self.cart(cart).scaled(250), Token::text(name).bold().scaled(120).color(Color::Ink)])
    }

    /// The entries of a vector, one for each actor.
    pub(super) fn counters(&self, vector: &VersionVector, dot: Option<Dot>) -> Vec<Counter> {
        let actors = self.actors.iter().filter(|_| self.has_vectors);
        actors.map(|&actor| Counter::of(actor, vector, dot)).collect()
    }

    /// Returns a vector as a row of counts without the actors' names.
    pub(super) fn vector(&self, vector: &VersionVector) -> Token {
        Token::row(self.counters(vector, None).into_iter().map(|counter| counter.token(false))).gap(3)
    }

    /// Marks the `card` of a version if one of its `siblings` should have replaced it.
    pub(super) fn among(&self, siblings: &Siblings, version: &Version, card: Token) -> Token {
        let is_outdated = siblings.versions.iter().any(|new| descends(self.ghost, new, version));
        if is_outdated { card.color(Color::Red).style(Style::Dashed) } else { card }
    }

    /// Returns a version's items as one line of text, in the color of the device that wrote it.
    pub(super) fn line(&self, version: &Version) -> Token {
        Token::text(version.cart.to_string())
            .bold()
            .color(color(version.write.client))
            .key(version.write.to_string())
    }

    /// Returns a small card with a version's items and a border in the color of the device that wrote it.
    pub(super) fn version(&self, version: &Version) -> Token {
        self.cart(&version.cart).framed().color(color(version.write.client)).key(version.write.to_string())
    }
}
