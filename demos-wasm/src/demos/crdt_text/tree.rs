//! The tree of a document: boxes in text order from left to right, each below its parent.
//!
//! Characters that one author typed from left to right share a box. Deleted characters stay as struck-out tombstones. If the boxes don't
//! fit, the tree shows those around the latest insertion. Below the tree, the boxes are projected onto a line of text, on which arrows
//! follow backward typing.

use std::ops::Range;

use super::document::{Algorithm, Element, Side, find};
use super::words::{glyph, quote};
use crate::demos::crdt::Dot;
use crate::scene::{Align, Diagram, Item, Text, Tone};
use crate::sim::NodeId;

/// The width of a tree.
pub(super) const WIDTH: i64 = 176;
/// The height of the boxes, including the timestamps below their last row.
pub(super) const BOXES_HEIGHT: i64 = 90;
/// The height of a tree, including the line of text below it.
pub(super) const HEIGHT: i64 = BOXES_HEIGHT + 30;
const ROW_HEIGHT: i64 = 27;
const BOX_HEIGHT: i64 = 20;
const GAP: i64 = 2;
/// The room for the ellipsis on either side of a window.
const ELLIPSIS: i64 = 12;
/// The most characters that a box shows.
const LABEL_MAX: usize = 6;

/// Consecutive characters in one box.
struct Run {
    characters: Range<usize>,
    /// The index of the parent run; `None` at the top level.
    parent: Option<usize>,
    label: Text,
}

impl Run {
    fn width(&self) -> i64 {
        (self.label.width() + 10).max(17)
    }
}

fn parent(element: &Element, algorithm: Algorithm) -> (Option<Dot>, Side) {
    match algorithm {
        Algorithm::Fugue => (element.inserted.parent, element.inserted.side),
        Algorithm::Rga => (element.inserted.left, Side::Right),
    }
}

fn runs(elements: &[Element], algorithm: Algorithm) -> Vec<Run> {
    let parents: Vec<Option<usize>> = elements
        .iter()
        .map(|element| parent(element, algorithm).0.and_then(|id| find(elements, id)))
        .collect();
    // A box ends where the tree branches, so that an edge always attaches to the first or the last character of a box.
    let continues = |place: usize| {
        let (previous, element) = (&elements[place - 1], &elements[place]);
        parents[place] == Some(place - 1)
            && (previous.id.replica, previous.is_deleted) == (element.id.replica, element.is_deleted)
            && !parents[place + 1..].contains(&Some(place - 1))
            && !parents[..place].contains(&Some(place))
    };
    let starts: Vec<usize> = (0..elements.len()).filter(|&place| place == 0 || !continues(place)).collect();
    let ends = starts.iter().copied().skip(1).chain([elements.len()]);
    let run = |(&start, end): (&usize, usize)| {
        let text: String =
            elements[start..end].iter().map(|element| glyph(element.inserted.letter)).collect();
        let parent = parents[start].map(|place| starts.partition_point(|&start| start <= place) - 1);
        Run { characters: start..end, parent, label: Text::new(quote(&text, LABEL_MAX)).bold() }
    };
    starts.iter().zip(ends).map(run).collect()
}

/// The runs that fit, starting from the one at `focus`.
fn window(runs: &[Run], focus: usize) -> Range<usize> {
    let width = |range: Range<usize>| runs[range].iter().map(|run| run.width() + GAP).sum::<i64>();
    if width(0..runs.len()) <= WIDTH {
        return 0..runs.len();
    }
    let mut shown = focus..focus + 1;
    loop {
        let left = shown.start.checked_sub(1).map(|start| start..shown.end);
        let right = (shown.end < runs.len()).then(|| shown.start..shown.end + 1);
        let wider = if shown.len() % 2 == 1 { [left, right] } else { [right, left] };
        match wider.into_iter().flatten().find(|range| width(range.clone()) <= WIDTH - 2 * ELLIPSIS) {
            Some(range) => shown = range,
            None => return shown,
        }
    }
}

/// Each pair of positions at which an author typed a character and then typed the next one in front of it.
pub(super) fn typed_backward(elements: &[Element]) -> impl Iterator<Item = (usize, usize)> {
    elements.iter().enumerate().filter_map(|(next, element)| {
        let numbered = |number| find(elements, Dot { number, ..element.id });
        let previous = numbered(element.id.number.checked_sub(1)?)?;
        let is_in_front = next < previous && elements[previous].inserted.left == element.inserted.left;
        // The first letter of an ordinary word can also land in front of the author's previous character.
        let starts_word = numbered(element.id.number + 1)
            .is_some_and(|following| elements[following].inserted.left == Some(element.id));
        (is_in_front && !starts_word).then_some((previous, next))
    })
}

/// The CSS class of an author.
pub(super) fn author(id: NodeId) -> &'static str {
    ["by-1", "by-2", "by-3"].get(id.index()).copied().unwrap_or("by-3")
}

/// The color of an author.
pub(super) fn tone(id: NodeId) -> Tone {
    Tone::Group(u32::from(id.number()))
}

/// Draws the tree with its top left corner at `(left, top)`.
pub(super) fn draw(
    diagram: &mut Diagram,
    (left, top): (i64, i64),
    elements: &[Element],
    algorithm: Algorithm,
) {
    let runs = runs(elements, algorithm);
    let latest = |run: &Run| elements[run.characters.end - 1].inserted.time;
    let Some(focus) = (0..runs.len()).max_by_key(|&index| latest(&runs[index])) else { return };
    let shown = window(&runs, focus);
    let shown_parent = |index: usize| runs[index].parent.filter(|parent| shown.contains(parent));
    let depth = |index| {
        std::iter::successors(shown_parent(index), |&parent| shown_parent(parent))
            .fold(0, |depth, _| depth + 1)
    };
    let deepest: i64 = shown.clone().map(depth).max().unwrap_or(0);
    let timestamps = if algorithm == Algorithm::Rga { 16 } else { 0 };
    let pitch = ((BOXES_HEIGHT - BOX_HEIGHT - timestamps) / deepest.max(1)).min(if deepest > 1 {
        ROW_HEIGHT
    } else {
        34
    });
    let width = |range: Range<usize>| runs[range].iter().map(|run| run.width() + GAP).sum::<i64>();
    let start = left + (WIDTH - width(shown.clone())) / 2;
    let center = |index: usize| {
        (
            start + width(shown.start..index) + runs[index].width() / 2,
            top + BOX_HEIGHT / 2 + pitch * depth(index),
        )
    };
    for index in shown.clone() {
        let (run, (x, y)) = (&runs[index], center(index));
        let first = &elements[run.characters.start];
        if let Some(parent) = shown_parent(index) {
            let (parent_x, parent_y) = center(parent);
            let edge = (runs[parent].width() / 2 - 8) * (x - parent_x).signum();
            diagram.line(
                (parent_x + edge, parent_y + BOX_HEIGHT / 2),
                (x, y - BOX_HEIGHT / 2),
                tone(first.id.replica),
                false,
            );
        }
        let item = Item::new(run.label.clone()).tone(tone(first.id.replica));
        let item = match (first.is_deleted, first.id.replica.index()) {
            (true, _) => item.discarded(),
            (false, 1) => item.filled(),
            (false, 2) => item.dashed(),
            (false, _) => item,
        };
        diagram.item((x, y), Some(run.width()), item);
        let timestamp = Text::muted(first.inserted.time.to_string());
        let has_sibling = runs.iter().filter(|other| other.parent == run.parent).count() > 1;
        if algorithm == Algorithm::Rga && has_sibling && timestamp.width() <= run.width() {
            diagram.text((x, y + BOX_HEIGHT - 1), Align::Center, timestamp);
        }
    }
    let placed: Vec<(&Run, (i64, i64))> = shown.clone().map(|index| (&runs[index], center(index))).collect();
    draw_text(diagram, (left, top + BOXES_HEIGHT + 3), elements, &placed, algorithm);
    for (is_cut, x, align) in
        [(shown.start > 0, left, Align::Start), (shown.end < runs.len(), left + WIDTH, Align::End)]
    {
        if is_cut {
            diagram.text((x, top + BOXES_HEIGHT / 2), align, Text::muted("…"));
        }
    }
}

/// Draws an arrow in reading direction from `(left, axis)`, and below it the text of each box, in the box's column.
fn draw_text(
    diagram: &mut Diagram,
    (left, axis): (i64, i64),
    elements: &[Element],
    placed: &[(&Run, (i64, i64))],
    algorithm: Algorithm,
) {
    diagram.arrow((left, axis), (left + WIDTH, axis), 0, Tone::Muted, false);
    let has_sibling = |run: &Run| placed.iter().filter(|(other, _)| other.parent == run.parent).count() > 1;
    // The guides would cross RGA's timestamps.
    let has_guides = algorithm == Algorithm::Fugue || !placed.iter().any(|(run, _)| has_sibling(run));
    for &(run, (x, y)) in placed {
        let first = &elements[run.characters.start];
        if first.is_deleted {
            continue;
        }
        if has_guides {
            diagram.line((x, y + BOX_HEIGHT / 2), (x, axis), Tone::Muted, true);
        }
        diagram.text((x, axis + 10), Align::Center, run.label.clone().tone(tone(first.id.replica)));
    }
    let column = |place: usize| {
        let found = placed.iter().find(|(run, _)| run.characters.contains(&place));
        found.filter(|_| !elements[place].is_deleted).map(|(_, (x, _))| *x)
    };
    for (previous, next) in typed_backward(elements) {
        if let (Some(from), Some(to)) = (column(previous), column(next)) {
            diagram.arrow(
                (from - 2, axis + 20),
                (to + 2, axis + 20),
                4,
                tone(elements[next].id.replica),
                false,
            );
        }
    }
}
