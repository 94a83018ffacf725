//! Draws the tie-break that gives every replica the same order when two editors insert at the same position.

use super::document::{Algorithm, Document, Element, find};
use super::tree::{self, Palette};
use crate::demos::crdt::Dot;
use crate::demos::signs;
use crate::scene::drawing::{Align, Color, Drawing, Icon, Rect, Style, Token};

/// A branch of the tree: the first character that one editor inserted at the contested position, and the characters
/// that continue from it.
struct Branch<'a> {
    head: &'a Element,
    characters: Vec<&'a Element>,
}

pub(super) struct Tie<'a> {
    algorithm: Algorithm,
    /// The two competing branches. Once the tie is decided, they are in text order.
    branches: [Branch<'a>; 2],
    /// Whether some replica has both branches.
    is_decided: bool,
}

fn parent(algorithm: Algorithm, element: &Element) -> Option<Dot> {
    match algorithm {
        Algorithm::Fugue => element.inserted.parent,
        Algorithm::Rga => element.inserted.left,
    }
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

    fn word(&self, palette: Palette, length_max: usize) -> Token {
        let tile = |element: &&Element| tree::tile(element.inserted.letter).color(palette.color(element.id));
        let is_cut = self.characters.len() > length_max;
        let tiles = self.characters.iter().take(length_max - usize::from(is_cut)).map(tile);
        Token::row(tiles.chain(is_cut.then(|| Token::note("…")))).gap(2)
    }
}

impl<'a> Tie<'a> {
    /// The latest tie in the editors' documents.
    pub(super) fn latest(algorithm: Algorithm, documents: &[&'a Document]) -> Option<Self> {
        let own = |index: usize| {
            documents[index].elements(algorithm).iter().filter(move |it| it.id.replica.index() == index)
        };
        // Siblings in Fugue's tree are always concurrent.
        let position = |it: &Element| (it.inserted.parent, it.inserted.side, parent(algorithm, it));
        let editors = (0..documents.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
        let pairs = editors.flat_map(|(first, second)| {
            own(first).flat_map(move |a| {
                own(second).filter(move |b| position(a) == position(b)).map(move |b| [a, b])
            })
        });
        let mut heads = pairs.max_by_key(|[a, b]| a.inserted.time + b.inserted.time)?;
        let is_reversed = documents.iter().find_map(|document| {
            let [a, b] = heads.map(|head| find(document.elements(algorithm), head.id));
            Some(a? > b?)
        });
        if is_reversed == Some(true) {
            heads.reverse();
        }
        let branches = heads.map(|head| Branch::new(algorithm, documents, head));
        Some(Self { algorithm, branches, is_decided: is_reversed.is_some() })
    }

    /// The characters that compete for the position.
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

    /// Draws the two branches with the values that order them. If `area` is short, only that row is drawn.
    pub(super) fn draw(&self, drawing: &mut Drawing, palette: Palette, area: Rect) {
        let ((values, rule), is_tall) = (self.criterion(), area.height > 100);
        let (center, scale) =
            (area.center().offset(0, if is_tall { 4 } else { 0 }), if is_tall { 150 } else { 100 });
        let order = if self.algorithm == Algorithm::Fugue {
            std::cmp::Ordering::Less
        } else {
            std::cmp::Ordering::Greater
        };
        let sign = if self.is_decided { signs::horizontal(Some(order)) } else { Icon::QUESTION };
        let sign = drawing.put(Token::icon(sign).scaled(scale), center);
        let sides = [(-1, Align::End, "first"), (1, Align::Start, "second")];
        for ((branch, value), (direction, align, rank)) in self.branches.iter().zip(&values).zip(sides) {
            let (color, gap) = (palette.color(branch.head.id), drawing.pick(14, 5));
            let value = Token::chip(value).color(color).style(Style::Outline).scaled(scale).align(align);
            let value = drawing.put(value, center.offset(direction * (sign.width / 2 + gap), 0));
            let word = branch.word(palette, drawing.pick(5, 3)).scaled(scale).align(align);
            let word = drawing.put(word, value.center().offset(direction * (value.width / 2 + gap + 4), 0));
            if is_tall && self.is_decided {
                drawing.put(Token::text(rank).bold().color(color), (word.center().x, word.bottom() + 15));
            }
        }
        drawing.region(area, Color::Gray, Style::Soft);
        if is_tall {
            let title = if self.is_decided {
                format!("tie at the same position: {rule}")
            } else {
                "both typed at the same position".to_owned()
            };
            drawing.put(Token::text(title).bold().scaled(115), (center.x, area.y + 21));
        }
        let [first, second] = self.heads().map(|head| head.replica);
        drawing.describe(if self.is_decided {
            format!("{first} and {second} inserted at the same position. {first}’s text comes first, by the rule “{rule}”")
        } else {
            format!("{first} and {second} have inserted at the same position")
        });
    }
}
