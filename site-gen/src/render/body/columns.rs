//! Measures text blocks, so that the style sheet can fit them to a narrow window without a script.

use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// A narrower block fits any window. The style sheet relies on this limit: it reads a leading 1 as 100.
const MIN_COLUMNS: usize = 20;
/// A block of this width has the smallest font in any narrow window.
const MAX_COLUMNS: usize = 109;
/// The `tab-size` of code blocks.
const TAB_SIZE: usize = 4;

/// Returns the `data-columns` attribute with a leading space, or an empty string if the block always fits.
pub(crate) fn attribute(columns: usize) -> String {
    if columns < MIN_COLUMNS {
        return String::new();
    }
    format!(" data-columns=\"{}\"", columns.min(MAX_COLUMNS))
}

/// Returns the width of a block's longest line. `first_number` is the first line's number, if lines are numbered.
pub(crate) fn count(text: &str, first_number: Option<u32>) -> usize {
    let gutter = first_number.map_or(0, |first| {
        let last = first as usize + text.lines().count().saturating_sub(1);
        next_tab_stop(last.to_string().len() + " ".len())
    });
    gutter + text.lines().map(line_width).max().unwrap_or(0)
}

fn line_width(line: &str) -> usize {
    let widths = line.trim_end().split('\t').map(text_width);
    widths.reduce(|column, width| next_tab_stop(column) + width).unwrap_or(0)
}

fn text_width(text: &str) -> usize {
    if text.is_ascii() {
        return text.len();
    }
    // A column is 0.6em wide and an ideograph 1em, so three ideographs take five columns instead of a terminal's six.
    let ideographs = text.chars().filter(|letter| letter.width() == Some(2) && letter.is_alphabetic());
    text.width().saturating_sub(ideographs.count() / 3)
}

fn next_tab_stop(column: usize) -> usize {
    (column + 1).next_multiple_of(TAB_SIZE)
}
