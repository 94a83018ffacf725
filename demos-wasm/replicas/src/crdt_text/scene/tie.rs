//! Draws the tie-break that gives every replica the same order when two editors insert at the same position.

use std::cmp::Ordering;

use super::tree::{self, Palette};
use crate::crdt::Dot;
use crate::crdt_text::node::document::{Algorithm, Document, Element, find};
use demos_engine::scene::drawing::{Color, Drawing, Line, Part, Rect, Style, Token, parts};
use demos_parts::signs;

/// A branch of the tree: the first character that one editor inserted at the contested position, and the characters
/// that continue from it.
struct Branch<'a> {
    head: &'a Element,
    characters: Vec<&'a Element>,
}

/// The maximum number of characters shown for each branch when a tie is drawn as a fork.
const FORK_MAX: usize = 5;

pub(crate) struct Tie<'a> {
    algorithm: Algorithm,
    /// The two competing branches. Once the tie is decided, they are in text order.
    branches: [Branch<'a>; 2],
    /// Whether some replica has received both branches and has therefore ordered them.
    is_decided: bool,
}

/// A character's parent in the tree of `algorithm`, or `None` for a child of the root.
pub(super) fn parent(algorithm: Algorithm, element: &Element) -> Option<Dot> {
    match algorithm {
        Algorithm::Fugue => element.inserted.parent,
        Algorithm::Rga => element.inserted.left,
    }
}

/// Whether two characters have the same position. Those with the same parent and side in Fugue's tree are always concurrent.
pub(super) fn are_tied(algorithm: Algorithm, a: &Element, b: &Element) -> bool {
    let position = |it: &Element| (it.inserted.parent, it.inserted.side, parent(algorithm, it));
    a.id.replica != b.id.replica && position(a) == position(b)
}

impl<'a> Branch<'a> {
    fn new(algorithm: Algorithm, documents: &[&'a Document], head: &'a Element) -> Self {
        let elements = documents.get(head.id.replica.index()).map_or(&[][..], |own| own.elements(algorithm));
        let above = |element: &&'a Element| elements.get(find(elements, parent(algorithm, element)?)?);
        let is_member = |element: &&'a Element| {
            let line = std::iter::successors(Some(*element), above);
            line.take_while(|it| it.id.replica == head.id.replica).any(|it| it.id == head.id)
        };
        Self { head, characters: elements.iter().filter(is_member).collect() }
    }

    fn tiles(&self) -> Token {
        Token::row(self.characters.iter().map(|it| tree::tile(it.inserted.letter))).gap(2)
    }

    /// The branch as one tile, abbreviated to fit in the row of a tie-break.
    fn word(&self, drawing: &Drawing, width_max: i64) -> Token {
        let is_deleted = self.characters.iter().all(|it| it.is_deleted);
        let shown = self.characters.iter().filter(|it| it.is_deleted == is_deleted);
        let characters: Vec<Element> = shown.map(|it| **it).collect();
        let mut words = (2..=12).rev().map(|length| tree::word(&characters, length));
        words.find(|it| drawing.size_of(it).0 <= width_max).unwrap_or_else(|| tree::tile('…'))
    }
}

impl<'a> Tie<'a> {
    /// Finds the latest tie in the editors' documents: two characters that different editors concurrently inserted at
    /// the same position. A decided tie is over once a character is inserted elsewhere.
    pub(super) fn latest(algorithm: Algorithm, documents: &[&'a Document]) -> Option<Self> {
        let own = |index: usize| {
            documents[index].elements(algorithm).iter().filter(move |it| it.id.replica.index() == index)
        };
        let editors = (0..documents.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let pairs = editors.flat_map(|(first, second)| {
            own(first).flat_map(move |a| {
                own(second).filter(move |b| are_tied(algorithm, a, b)).map(move |b| [a, b])
            })
        });
        let mut heads = pairs.max_by_key(|[a, b]| a.inserted.time + b.inserted.time)?;

        // A document that has both characters shows which one comes first.
        let is_reversed = documents.iter().find_map(|document| {
            let [a, b] = heads.map(|head| find(document.elements(algorithm), head.id));
            Some(a? > b?)
        });
        if is_reversed == Some(true) {
            heads.reverse();
        }

        let branches = heads.map(|head| Branch::new(algorithm, documents, head));
        let tie = Self { algorithm, branches, is_decided: is_reversed.is_some() };
        let newest = (0..documents.len()).flat_map(own).max_by_key(|it| it.inserted.time)?;
        (!tie.is_decided || tie.has(newest)).then_some(tie)
    }

    /// A tie that a replica decided when its document changed. Its branches consist only of their heads.
    pub(crate) fn decided_between(
        algorithm: Algorithm,
        before: &Document,
        after: &'a Document,
    ) -> Option<Self> {
        let elements = after.elements(algorithm);
        let mut added =
            elements.iter().enumerate().filter(|(_, it)| find(before.elements(algorithm), it.id).is_none());
        let (a, b) = added.find_map(|(index, new)| {
            Some((index, elements.iter().position(|it| are_tied(algorithm, new, it))?))
        })?;
        let branches =
            [a.min(b), a.max(b)].map(|index| Branch { head: &elements[index], characters: Vec::new() });
        Some(Self { algorithm, branches, is_decided: true })
    }

    /// The order of a decided tie, in a few words.
    pub(crate) fn verdict(&self) -> String {
        let [first, second] = self.heads().map(|head| head.replica);
        format!("Same position: {first} before {second}, {}", self.criterion().1)
    }

    /// Returns the IDs of the two characters that compete for the position, which are the first of each branch.
    pub(super) fn heads(&self) -> [Dot; 2] {
        self.branches.each_ref().map(|branch| branch.head.id)
    }

    /// The labels for the two values that decide the order, and a description of the rule that compares them.
    fn criterion(&self) -> ([String; 2], &'static str) {
        let times = self.branches.each_ref().map(|branch| branch.head.inserted.time);
        let ids = self.heads().map(|head| format!("ID {}", head.replica.number()));
        match self.algorithm {
            Algorithm::Fugue => (ids, "lower ID first"),
            Algorithm::Rga if times[0] == times[1] => (ids, "higher ID first"),
            Algorithm::Rga => (times.map(|time| format!("time {time}")), "later time first"),
        }
    }

    fn order(&self) -> Ordering {
        if self.algorithm == Algorithm::Fugue { Ordering::Less } else { Ordering::Greater }
    }

    fn has(&self, element: &Element) -> bool {
        self.branches.iter().flat_map(|branch| &branch.characters).any(|it| it.id == element.id)
    }

    /// Whether the only edits are the two tied words, each short and typed from left to right. If so, one drawing of
    /// the fork can replace the editors' trees.
    pub(super) fn is_only_edit(&self, documents: &[&Document], palette: Palette) -> bool {
        let is_word = |branch: &Branch<'_>| {
            branch.characters.len() <= FORK_MAX && branch.characters.is_sorted_by_key(|it| it.id.number)
        };
        let mut elements = documents.iter().flat_map(|document| document.elements(self.algorithm));
        self.branches.iter().all(is_word)
            && elements.all(|it| !it.is_deleted && (self.has(it) || palette.color(it.id) == Color::Gray))
    }

    /// Draws the two branches one above the other, between the characters that surround their position.
    pub(super) fn draw_fork(
        &self,
        drawing: &mut Drawing,
        palette: Palette,
        documents: &[&Document],
        area: Rect,
    ) {
        let (values, rule) = self.criterion();
        let scale = drawing.pick(140, 100);

        let elements = documents[self.heads()[0].replica.index()].elements(self.algorithm);
        let (before, rest) = elements.split_at(elements.iter().take_while(|it| !self.has(it)).count());
        let length =
            drawing.pick(3, if self.branches.iter().all(|it| it.characters.len() < 4) { 3 } else { 2 });
        let context = |elements: Vec<&Element>, name| {
            let tiles = elements.iter().map(|it| tree::tile(it.inserted.letter).color(Color::Gray));
            (!elements.is_empty()).then(|| Part::from(Token::row(tiles).gap(2).scaled(scale)).named(name))
        };
        let before = context(before.iter().skip(before.len().saturating_sub(length)).collect(), "before");
        let after = context(rest.iter().filter(|it| !self.has(it)).take(length).collect(), "after");

        let colors = self.heads().map(|head| palette.color(head));
        let [first, second] = [0, 1].map(|side| {
            let value = Token::chip(&values[side]).style(Style::Outline);
            let row = Token::row([value, self.branches[side].tiles()]).color(colors[side]);
            Part::from(row.scaled(scale)).named(format!("branch {side}"))
        });

        let rank = |side: usize, text| {
            Token::text(if self.is_decided { text } else { " " }).bold().color(colors[side])
        };
        let rule = Token::text(if self.is_decided { rule } else { "same position" }).bold().scaled(120);
        let rule = Part::from(rule).padding(0, drawing.pick(14, 0));
        let branches = Part::column(parts![rank(0, "first"), first, rule, second, rank(1, "second")]).gap(3);
        drawing.arrange_in(area, Part::row(parts![before, branches, after]).gap(drawing.pick(64, 28)));

        for (side, color) in colors.into_iter().enumerate() {
            let row = drawing.area(format!("branch {side}")).unwrap_or_default();
            let before = drawing.area("before").map(|it| (it.right(), it.center().y, row.x - 4));
            let after = drawing.area("after").map(|it| (it.x, it.center().y, row.right() + 4));
            for (x, y, edge) in before.into_iter().chain(after) {
                let corner = (x + (edge - x).signum() * drawing.pick(40, 14), row.center().y);
                drawing.line(Line::new((x, y), corner).then((edge, corner.1)).color(color));
            }
        }
    }

    /// The two branches in one row, with the values that order them, once the tie is decided.
    pub(super) fn row(&self, drawing: &Drawing, palette: Palette) -> Option<Part> {
        let (values, rule) = self.criterion();
        let [first, second] = [0, 1].map(|side| {
            let value = Token::chip(&values[side]).style(Style::Outline).compact();
            let room = drawing.pick(240, 100) - drawing.size_of(&value).0;
            let mut parts = [self.branches[side].word(drawing, room), value];
            parts.rotate_left(side);
            Token::row(parts).color(palette.color(self.heads()[side]))
        });
        let sign = Token::icon(signs::horizontal(Some(self.order())));
        self.is_decided.then(|| {
            let rule = Token::column([Token::text("Tie-break").bold(), Token::note(rule)]).gap(0);
            Part::wrap([rule, first, sign, second]).gap(6)
        })
    }

    pub(super) fn describe(&self) -> String {
        let [first, second] = self.heads().map(|head| head.replica);
        let (_, rule) = self.criterion();
        if self.is_decided {
            format!(
                "{first} and {second} inserted at the same position. {first}’s text comes first, by the rule “{rule}”"
            )
        } else {
            format!("{first} and {second} have inserted at the same position")
        }
    }
}
