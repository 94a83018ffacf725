//! Draws the tree of a document, in text order from left to right.
//!
//! A guided run has a tile for each character, and free play joins them into words. Deleted characters stay as
//! tombstones. A tree that doesn't fit abbreviates its words, and then folds its least important parts into
//! excerpts of their text.

use super::spans::{Span, SpanTree};
use crate::crdt::Dot;
use crate::crdt_text::node::document::{Algorithm, Element};
use crate::crdt_text::node::words::{glyph, quote};
use demos_engine::scene::drawing::{Align, Color, Drawing, Icon, Line, Rect, Style, Token};
use demos_engine::sim::NodeId;

/// The maximum lengths of a word, in characters, in the order in which they are tried.
const WORD_LENGTHS: [usize; 8] = [40, 24, 16, 12, 9, LEGIBLE_LENGTH, 4, 1];
/// Only folded spans are abbreviated to fewer characters than this.
const LEGIBLE_LENGTH: usize = 6;
/// The minimum space between two rows, through which the edges pass.
const ROW_GAP: i64 = 6;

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

/// One tile for several characters. If there are more than `length_max`, an ellipsis replaces the middle ones.
pub(super) fn word(elements: &[Element], length_max: usize) -> Token {
    let letters =
        |part: &[Element]| part.iter().map(|element| glyph(element.inserted.letter)).collect::<String>();
    let text = if elements.len() > length_max {
        // The ellipsis takes one place. The head and the tail share the rest, and the head gets any odd one.
        let head_length = length_max / 2;
        let tail_length = (length_max - 1) / 2;
        format!(
            "{}…{}",
            letters(&elements[..head_length]),
            letters(&elements[elements.len() - tail_length..])
        )
    } else {
        letters(elements)
    };
    Token::chip(quote(&text, usize::MAX))
}

fn span_color(span: &Span, elements: &[Element], palette: Palette) -> Color {
    match elements[span.range.clone()].first() {
        Some(first) if !span.is_folded => palette.color(first.id),
        _ => Color::Gray,
    }
}

/// The tile of a span: a dot for the root, an excerpt for a folded span, or else a word, struck out if it is deleted.
fn span_tile(span: &Span, elements: &[Element], length_max: usize) -> Token {
    let characters = &elements[span.range.clone()];
    let Some(first) = characters.first() else { return Token::icon(Icon::DOT).scaled(60) };

    let tile = if span.is_folded {
        let live: Vec<Element> = characters.iter().filter(|element| !element.is_deleted).copied().collect();
        if live.is_empty() {
            Token::chip("…").style(Style::Dashed).compact()
        } else {
            word(&live, length_max).style(Style::Outline).compact()
        }
    } else if first.is_deleted {
        word(characters, length_max.max(LEGIBLE_LENGTH)).style(Style::Dashed).struck()
    } else {
        word(characters, length_max.max(LEGIBLE_LENGTH))
    };
    tile.key(first.id.to_string())
}

/// The line from a parent's tile to a child's. It leaves the end of the parent that the child is attached to.
fn edge(parent: Rect, child: Rect, row_gap: i64) -> Line {
    let y = parent.center().y;
    if child.center().y == y {
        return Line::new((parent.right(), y), (child.x, y));
    }

    let inset = parent.width.min(parent.height) / 2;
    let from_x = if child.x < parent.x { parent.x + inset } else { parent.right() - inset };
    let to_x = child.center().x;
    let turn_y = child.y - row_gap / 2;
    Line::new((from_x, parent.bottom()), (from_x, turn_y)).then((to_x, turn_y)).then((to_x, child.y))
}

/// Whether each tree grows from a fixed corner at a fixed size, so that typing moves as few tiles as possible. A guided
/// run instead centers and enlarges the tree that its note is about.
pub(super) fn is_anchored(drawing: &Drawing) -> bool {
    drawing.quiet(()).is_some()
}

/// What the trees of all editors have in common.
#[derive(Clone, Copy)]
pub(super) struct TreeStyle {
    pub(super) algorithm: Algorithm,
    pub(super) palette: Palette,
    /// The characters that compete for a position, which are highlighted.
    pub(super) contested: Option<[Dot; 2]>,
    pub(super) last_deleted: Option<Dot>,
}

/// Draws the tree of `editor` in `area`. It compresses the tree until it fits, places one tile for each span from
/// left to right in the span's row, and joins each tile to its parent.
pub(super) fn draw(
    drawing: &mut Drawing,
    editor: NodeId,
    area: Rect,
    elements: &[Element],
    style: TreeStyle,
) {
    let is_full_width = area.width > drawing.pick(800, 300);
    let scale = tile_scale(drawing, area, elements.len(), is_full_width);
    let (_, tile_height) = drawing.size_of(&tile('a').scaled(scale));
    let gap = if is_anchored(drawing) { 8 } else { tile_height / 8 };

    let tile = |span: &Span, word_length| span_tile(span, elements, word_length).scaled(scale);
    let width = |tree: &SpanTree, word_length| {
        tree.spans.iter().map(|span| drawing.size_of(&tile(span, word_length)).0 + gap).sum::<i64>() - gap
    };

    // Counting the spans first avoids measuring a large tree after every fold.
    let spans_max = usize::try_from(area.width / tile_height).unwrap_or(0);
    let fits = |tree: &SpanTree, word_length| {
        tree.spans.len() <= spans_max && width(tree, word_length) <= area.width
    };
    let row_max = (area.height - tile_height) / (tile_height + ROW_GAP);

    // A guided run keeps one tile for each character as long as they fit.
    let mut tree = SpanTree::new(elements, style.algorithm, style.last_deleted);
    if is_anchored(drawing) || !fits(&tree, 1) || tree.rows().iter().any(|row| *row > row_max) {
        tree.join_words(elements, style.palette, style.contested.as_slice().as_flattened());
    }
    let word_length = compress(&mut tree, row_max, &fits);

    let rows = tree.rows();
    let deepest = rows.iter().copied().max().unwrap_or(0);
    let row_height = ((area.height - tile_height) / deepest.max(1)).min(tile_height * 2);

    // Shallow trees that are side by side start at the same height, so that the editors' texts line up.
    let rise_min = if is_full_width { 0 } else { tile_height.min((area.height - tile_height) / 2) };
    let mut x = area.x;
    let mut first_row_y = area.y + tile_height / 2;
    if !is_anchored(drawing) {
        x = area.center().x - width(&tree, word_length) / 2;
        first_row_y = area.center().y - (row_height * deepest / 2).max(rise_min);
    }

    let color = |span| span_color(span, elements, style.palette);
    let is_contested = |element: &Element| style.contested.is_some_and(|heads| heads.contains(&element.id));
    let mut tile_areas = Vec::new();
    for (span, row) in tree.spans.iter().zip(rows) {
        let tile = tile(span, word_length)
            .color(color(span))
            .highlighted(elements[span.range.clone()].iter().any(is_contested));
        let tile_area = drawing.hold(editor, tile.align(Align::Start), (x, first_row_y + row_height * row));
        x = tile_area.right() + gap;
        tile_areas.push(tile_area);
    }

    for (span, tile_area) in tree.spans.iter().zip(&tile_areas).rev() {
        if let Some(parent) = span.parent {
            let line = edge(tile_areas[parent], *tile_area, row_height - tile_height);
            drawing.line(line.color(color(span)).above_actors());
        }
    }
}

/// Folds a tree until its width `fits` and it has no row below `row_max`, or nothing more can be folded. Returns
/// the longest word length at which it fits, or else the shortest one.
fn compress(tree: &mut SpanTree, row_max: i64, fits: &dyn Fn(&SpanTree, usize) -> bool) -> usize {
    let [.., shortest] = WORD_LENGTHS;
    // Fold older spans to keep words legible. Fold the latest ones only if even the shortest words don't fit.
    while !fits(tree, LEGIBLE_LENGTH) && tree.fold_older() {}
    while !fits(tree, shortest) && tree.fold(&|_| true) {}

    // Reduce the depth by folding spans below the first row.
    let mut rows = tree.rows();
    while rows.iter().any(|row| *row > row_max) && tree.fold(&|index| rows[index] > 0) {
        rows = tree.rows();
    }
    WORD_LENGTHS.into_iter().find(|length| fits(tree, *length)).unwrap_or(shortest)
}

/// The scale of the tiles, in percent. A short text is enlarged if its area has room.
fn tile_scale(drawing: &Drawing, area: Rect, count: usize, is_full_width: bool) -> i64 {
    match count {
        _ if is_anchored(drawing) => drawing.pick(94, 100),
        ..=5 if is_full_width => drawing.pick(190, 160),
        ..=5 if area.width > 400 && area.height > 120 => 150,
        _ => 100,
    }
}
