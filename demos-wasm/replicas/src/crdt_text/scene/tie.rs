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
    let position =
        |element: &Element| (element.inserted.parent, element.inserted.side, parent(algorithm, element));
    a.id.replica != b.id.replica && position(a) == position(b)
}

impl<'a> Branch<'a> {
    /// Collects the characters that descend from `head` through insertions by its author alone.
    fn new(algorithm: Algorithm, documents: &[&'a Document], head: &'a Element) -> Self {
        let elements = documents.get(head.id.replica.index()).map_or(&[][..], |own| own.elements(algorithm));
        let parent_of = |element: &&'a Element| elements.get(find(elements, parent(algorithm, element)?)?);
        let is_member = |element: &&'a Element| {
            let ancestors = std::iter::successors(Some(*element), parent_of);
            ancestors
                .take_while(|ancestor| ancestor.id.replica == head.id.replica)
                .any(|ancestor| ancestor.id == head.id)
        };
        Self { head, characters: elements.iter().filter(is_member).collect() }
    }

    fn tiles(&self) -> Token {
        Token::row(self.characters.iter().map(|character| tree::tile(character.inserted.letter))).gap(2)
    }

    /// The branch as one tile, abbreviated to fit in the row of a tie-break.
    fn word(&self, drawing: &Drawing, width_max: i64) -> Token {
        // Tombstones are shown only if the whole branch is deleted.
        let is_deleted = self.characters.iter().all(|character| character.is_deleted);
        let shown = self.characters.iter().filter(|character| character.is_deleted == is_deleted);
        let characters: Vec<Element> = shown.map(|character| **character).collect();

        let mut words = (2..=12).rev().map(|length| tree::word(&characters, length));
        words.find(|word| drawing.size_of(word).0 <= width_max).unwrap_or_else(|| tree::tile('…'))
    }
}

impl<'a> Tie<'a> {
    /// Finds the latest tie in the editors' documents: two characters that different editors concurrently inserted
    /// at the same position. A decided tie is returned only while the character with the latest Lamport time is in
    /// one of its branches.
    pub(super) fn latest(algorithm: Algorithm, documents: &[&'a Document]) -> Option<Self> {
        let typed_by = |index: usize| {
            documents[index]
                .elements(algorithm)
                .iter()
                .filter(move |element| element.id.replica.index() == index)
        };

        // Among all pairs of editors, find the tied characters whose Lamport times have the largest sum.
        let mut latest = None;
        let mut largest_sum = 0;
        for second in 0..documents.len() {
            for first in 0..second {
                for a in typed_by(first) {
                    for b in typed_by(second).filter(|b| are_tied(algorithm, a, b)) {
                        let sum = a.inserted.time + b.inserted.time;
                        if sum >= largest_sum {
                            latest = Some([a, b]);
                            largest_sum = sum;
                        }
                    }
                }
            }
        }
        let mut heads: [&Element; 2] = latest?;

        // A document that has both characters shows which one comes first. `None` means that the tie is undecided.
        let is_reversed = documents.iter().find_map(|document| {
            let [a, b] = heads.map(|head| find(document.elements(algorithm), head.id));
            Some(a? > b?)
        });
        if is_reversed == Some(true) {
            heads.reverse();
        }

        let branches = heads.map(|head| Branch::new(algorithm, documents, head));
        let tie = Self { algorithm, branches, is_decided: is_reversed.is_some() };
        let newest = (0..documents.len()).flat_map(typed_by).max_by_key(|element| element.inserted.time)?;
        if tie.is_decided && !tie.has(newest) { None } else { Some(tie) }
    }

    /// A tie that a replica decided when its document changed. Its branches consist only of their heads.
    pub(crate) fn decided_between(
        algorithm: Algorithm,
        before: &Document,
        after: &'a Document,
    ) -> Option<Self> {
        let elements = after.elements(algorithm);
        for (index, element) in elements.iter().enumerate() {
            let is_new = find(before.elements(algorithm), element.id).is_none();
            if is_new
                && let Some(rival) = elements.iter().position(|other| are_tied(algorithm, element, other))
            {
                let in_text_order = [index.min(rival), index.max(rival)];
                let branches =
                    in_text_order.map(|head| Branch { head: &elements[head], characters: Vec::new() });
                return Some(Self { algorithm, branches, is_decided: true });
            }
        }
        None
    }

    /// The order of a decided tie, in a few words.
    pub(crate) fn verdict(&self) -> String {
        let [first, second] = self.heads().map(|head| head.replica);
        let (_, rule) = self.criterion();
        format!("Same position: {first} before {second}, {rule}")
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
        self.branches.iter().flat_map(|branch| &branch.characters).any(|character| character.id == element.id)
    }

    /// Whether the only edits are the two tied words, each short and typed from left to right: nothing is deleted,
    /// and all other characters belong to the initial text, which is gray. If so, one fork can replace the editors'
    /// trees.
    pub(super) fn is_only_edit(&self, documents: &[&Document], palette: Palette) -> bool {
        let is_word = |branch: &Branch<'_>| {
            branch.characters.len() <= FORK_MAX
                && branch.characters.is_sorted_by_key(|character| character.id.number)
        };
        let mut elements = documents.iter().flat_map(|document| document.elements(self.algorithm));
        self.branches.iter().all(is_word)
            && elements.all(|element| {
                !element.is_deleted && (self.has(element) || palette.color(element.id) == Color::Gray)
            })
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
        let fork_index = elements.iter().take_while(|element| !self.has(element)).count();
        let (before, rest) = elements.split_at(fork_index);

        // Show a few characters on each side of the fork.
        let are_short = self.branches.iter().all(|branch| branch.characters.len() < 4);
        let context_length = drawing.pick(3, if are_short { 3 } else { 2 });
        let context = |elements: Vec<&Element>, name| {
            let tiles = elements.iter().map(|element| tree::tile(element.inserted.letter).color(Color::Gray));
            (!elements.is_empty()).then(|| Part::from(Token::row(tiles).gap(2).scaled(scale)).named(name))
        };
        let before =
            context(before.iter().skip(before.len().saturating_sub(context_length)).collect(), "before");
        let after =
            context(rest.iter().filter(|element| !self.has(element)).take(context_length).collect(), "after");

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
            connect_branch(drawing, side, color);
        }
    }

    /// The two branches in one row, with the values that order them, once the tie is decided.
    pub(super) fn row(&self, drawing: &Drawing, palette: Palette) -> Option<Part> {
        if !self.is_decided {
            return None;
        }

        let (values, rule) = self.criterion();
        let [first, second] = [0, 1].map(|side| {
            let value = Token::chip(&values[side]).style(Style::Outline).compact();
            let (value_width, _) = drawing.size_of(&value);
            let word = self.branches[side].word(drawing, drawing.pick(240, 100) - value_width);
            // Both values are next to the sign that compares them.
            let parts = if side == 0 { [word, value] } else { [value, word] };
            Token::row(parts).color(palette.color(self.heads()[side]))
        });

        let sign = Token::icon(signs::horizontal(Some(self.order())));
        let rule = Token::column([Token::text("Tie-break").bold(), Token::note(rule)]).gap(0);
        Some(Part::wrap([rule, first, sign, second]).gap(6))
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

/// Joins one branch of a fork to the text before and after it. Each line slants to the branch's row and then runs level.
fn connect_branch(drawing: &mut Drawing, side: usize, color: Color) {
    let branch = drawing.area(format!("branch {side}")).unwrap_or_default();
    let branch_y = branch.center().y;
    let slant_width: i64 = drawing.pick(40, 14);
    let gap = 4;

    let line = |x: i64, y: i64, end_x: i64| {
        let corner_x = x + (end_x - x).signum() * slant_width;
        Line::new((x, y), (corner_x, branch_y)).then((end_x, branch_y)).color(color)
    };
    if let Some(before) = drawing.area("before") {
        drawing.line(line(before.right(), before.center().y, branch.x - gap));
    }
    if let Some(after) = drawing.area("after") {
        drawing.line(line(after.x, after.center().y, branch.right() + gap));
    }
}
