//! The tree of a document: one tile for each character, in text order from left to right.
//!
//! Characters that one author typed from left to right stay on one level. Any other character hangs below its parent. Deleted characters
//! stay as tombstones. If the tiles don't fit, the tree shows those around the latest insertion.

use std::ops::Range;

use crate::crdt::Dot;
use crate::crdt_text::node::document::{Algorithm, Element, Side, find};
use crate::crdt_text::node::words::glyph;
use demos_engine::scene::drawing::{Color, Drawing, Line, Point, Rect, Style, Token};
use demos_engine::sim::NodeId;

/// The width of the mark beside a tree that is cut off.
const CUT_MARK_WIDTH: i64 = 16;

/// The colors of Ann, Ben, and Cara.
pub(crate) const COLORS: &[(NodeId, Color)] =
    &[(NodeId(0), Color::Gold), (NodeId(1), Color::Blue), (NodeId(2), Color::Purple)];

/// Colors characters by their author. The text that a run starts with is gray, so that the edits stand out.
#[derive(Clone, Copy)]
pub(super) struct Palette {
    initial_length: u32,
}

impl Palette {
    pub(crate) fn new(initial_length: u32) -> Self {
        Self { initial_length }
    }

    pub(super) fn color(self, id: Dot) -> Color {
        if id.replica == NodeId(0) && id.number <= self.initial_length {
            return Color::Gray;
        }
        COLORS.get(id.replica.index()).map_or(Color::Gray, |(_, color)| *color)
    }
}

/// Returns the CSS class that colors the text of an author.
pub(super) fn author(id: NodeId) -> &'static str {
    ["by-1", "by-2", "by-3"].get(id.index()).copied().unwrap_or("by-3")
}

pub(super) fn tile(letter: char) -> Token {
    Token::chip(glyph(letter))
}

/// For each character, the position of its parent and whether it is drawn on the same level as its parent.
fn parents(elements: &[Element], algorithm: Algorithm, palette: Palette) -> Vec<Option<(usize, bool)>> {
    let parent = |element: &Element| {
        let (id, side) = match algorithm {
            Algorithm::Fugue => (element.inserted.parent?, element.inserted.side),
            Algorithm::Rga => (element.inserted.left?, Side::Right),
        };
        let is_next = Dot { number: id.number + 1, ..id } == element.id;
        Some((
            find(elements, id)?,
            side == Side::Right && is_next && palette.color(id) == palette.color(element.id),
        ))
    };
    elements.iter().map(parent).collect()
}

/// Returns the index range of the characters to draw: at most `columns` of them, around the latest insertion.
fn window(elements: &[Element], columns: usize) -> Range<usize> {
    let latest = (0..elements.len()).max_by_key(|&index| elements[index].inserted.time).unwrap_or(0);
    let start = latest.saturating_sub(columns / 2).min(elements.len().saturating_sub(columns));
    start..elements.len().min(start + columns)
}

/// The line from a parent to a child. If a straight line would cross the tiles of the lower level, the line is routed
/// between the levels.
fn edge(parent: Point, child: Point, tile_height: i64) -> Line {
    // The tiles of a crashed editor are translucent, so a line ends at their borders.
    let inset = tile_height / 2 - 2;
    if child.y == parent.y {
        let inset = inset * (child.x - parent.x).signum();
        return Line::new((parent.x + inset, parent.y), (child.x - inset, child.y));
    }
    if child.y - parent.y < tile_height + 6 {
        return Line::new(parent, child);
    }
    let middle = (parent.y + child.y) / 2;
    let start = Line::new((parent.x, parent.y + inset), (parent.x, middle));
    start.then((child.x, middle)).then((child.x, child.y - inset))
}

/// Whether each tree grows from a fixed corner at a fixed size, so that typing moves as few tiles as possible. A guided
/// run instead centers and enlarges the tree that its note is about.
pub(super) fn is_anchored(drawing: &Drawing) -> bool {
    drawing.quiet(()).is_some()
}

/// Draws the tree of `editor` in `area`, and highlights the characters in `contested`.
pub(super) fn draw(
    drawing: &mut Drawing,
    editor: NodeId,
    area: Rect,
    elements: &[Element],
    (algorithm, palette): (Algorithm, Palette),
    contested: Option<[Dot; 2]>,
) {
    let is_alone = area.width > drawing.pick(800, 300);
    let scale = tile_scale(drawing, area, elements.len(), is_alone);
    let tile_height = drawing.size_of(&tile('a').scaled(scale)).1;
    let pitch = tile_height * 9 / 8 + 1;

    let columns = usize::try_from(area.width / pitch).unwrap_or(1);
    // A tree that is cut off leaves room for a mark on each side.
    let has_marks = elements.len() > columns || is_anchored(drawing);
    let columns = if has_marks {
        usize::try_from((area.width - 2 * CUT_MARK_WIDTH) / pitch).unwrap_or(1)
    } else {
        columns
    };
    let shown = window(elements, columns);

    let parents = parents(elements, algorithm, palette);
    let parent = |index: usize| parents[index].filter(|(parent, _)| shown.contains(parent));
    let level = |index: usize| {
        let ancestors = std::iter::successors(parent(index), |(ancestor, _)| parent(*ancestor));
        ancestors.map(|(_, continues)| i64::from(!continues)).sum::<i64>()
    };
    let deepest = shown.clone().map(level).max().unwrap_or(0);
    let drop = ((area.height - tile_height) / deepest.max(1)).min(tile_height * 2);

    // Shallow trees that are side by side start at the same height, so that the editors' texts line up.
    let rise = if is_alone { 0 } else { tile_height.min((area.height - tile_height) / 2) };
    let column = |index: usize| i64::try_from(index - shown.start).unwrap_or(0);
    let (left, top) = if is_anchored(drawing) {
        (area.x + CUT_MARK_WIDTH + pitch / 2, area.y + tile_height / 2)
    } else {
        (
            area.center().x - pitch * (column(shown.end) - 1) / 2,
            area.center().y - (drop * deepest / 2).max(rise),
        )
    };
    let center = |index: usize| Point { x: left + pitch * column(index), y: top + drop * level(index) };

    for index in shown.clone() {
        let element = &elements[index];
        let at = center(index);
        let letter = element.inserted.letter;
        let color = palette.color(element.id);
        let is_contested = contested.is_some_and(|heads| heads.contains(&element.id));
        let tile =
            tile(letter).color(color).scaled(scale).key(element.id.to_string()).highlighted(is_contested);
        if let Some((parent, _)) = parent(index) {
            drawing.line(edge(center(parent), at, tile_height).color(color).above_actors());
        }
        drawing.hold(editor, if element.is_deleted { tile.style(Style::Dashed).struck() } else { tile }, at);
    }

    for (is_cut, x) in [
        (shown.start > 0, left - pitch / 2 - CUT_MARK_WIDTH / 2),
        (shown.end < elements.len(), left + pitch * column(shown.end) - pitch / 2 + CUT_MARK_WIDTH / 2),
    ] {
        if is_cut {
            drawing.put(Token::note("…"), (x, top));
        }
    }
}

/// The scale of the tiles, in percent. A short text is enlarged if its area has room.
fn tile_scale(drawing: &Drawing, area: Rect, count: usize, is_alone: bool) -> i64 {
    match count {
        _ if is_anchored(drawing) => 100,
        ..=5 if is_alone => drawing.pick(190, 160),
        ..=5 if area.width > 400 && area.height > 120 => 150,
        _ => 100,
    }
}
