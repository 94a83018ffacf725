//! Converts byte ranges to lines and columns.

use std::ops::Range;

use serde::{Deserialize, Serialize};

/// A span within one line of a text file. It includes the line's text so that it can be displayed without the file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    /// The line number, starting at 1.
    pub line: usize,
    /// The column in characters, starting at 1.
    pub column: usize,
    /// The length of the span in characters, or 0 for a single position.
    pub length: usize,
    /// The line without its line ending. A long line is trimmed to the part around the span.
    pub text: String,
    /// The number of characters that were trimmed from the start of the line to produce `text`.
    pub cut: usize,
}

impl Place {
    /// Locates a byte range in a text. A multiline range is truncated at the end of its first line. Offsets past the
    /// end of the text or inside a character are rounded down to the nearest valid offset. To locate many ranges in one
    /// text, use [`Lines`].
    #[must_use]
    pub(crate) fn of(text: &str, range: Range<usize>) -> Self {
        Lines::of(text).place(text, range)
    }

    /// The byte range of the span in `text`.
    pub(super) fn bytes(&self) -> Range<usize> {
        let offset = |characters: usize| {
            self.text.char_indices().nth(characters).map_or(self.text.len(), |(at, _)| at)
        };
        let start = self.column - 1 - self.cut;
        offset(start)..offset(start + self.length)
    }
}

/// The maximum number of bytes of a source line that a `Place` stores. The limit saves memory, because a single line
/// can have ten thousand diagnostics.
const SNIPPET_BYTES_MAX: usize = 400;

/// The maximum number of bytes to keep before the span when a long line is trimmed.
const SNIPPET_BYTES_BEFORE: usize = 120;

/// An index of the lines in a text, built once for any number of lookups.
#[derive(Debug, Clone, Default)]
pub(crate) struct Lines {
    /// The byte offset at which each line starts.
    starts: Box<[usize]>,
    /// The number of characters that begin before each byte offset that is a multiple of [`STEP`].
    characters: Vec<usize>,
}

/// The interval at which character counts are recorded, in bytes.
const STEP: usize = 512;

impl Lines {
    /// Builds the line index for `text`.
    #[must_use]
    pub(crate) fn of(text: &str) -> Self {
        let newlines = memchr::memchr_iter(b'\n', text.as_bytes());
        let mut count = 0;
        let counts = text.as_bytes().chunks(STEP).map(|chunk| {
            let before = count;
            count += characters(chunk);
            before
        });
        let characters = counts.collect();
        Self { starts: std::iter::once(0).chain(newlines.map(|at| at + 1)).collect(), characters }
    }

    /// Locates a byte range like [`Place::of`]. `text` must be the text that this index was built from.
    #[must_use]
    pub(crate) fn place(&self, text: &str, range: Range<usize>) -> Place {
        let start = text.floor_char_boundary(range.start);
        let line = self.starts.partition_point(|line| *line <= start);
        let line_start = self.starts[line - 1];
        let line_end = self.starts.get(line).map_or(text.len(), |next| next - 1);
        let end = text.floor_char_boundary(range.end).clamp(start, line_end);
        let before = |at: usize| {
            let counted = at / STEP * STEP;
            self.characters.get(at / STEP).copied().unwrap_or_default()
                + characters(&text.as_bytes()[counted..at])
        };
        let snippet_range = match line_end - line_start > SNIPPET_BYTES_MAX {
            false => line_start..line_end,
            true => {
                let from =
                    text.floor_char_boundary(start.saturating_sub(SNIPPET_BYTES_BEFORE)).max(line_start);
                from..text.floor_char_boundary(from + SNIPPET_BYTES_MAX).min(line_end)
            }
        };
        Place {
            line,
            column: before(start) - before(line_start) + 1,
            length: before(end) - before(start),
            cut: before(snippet_range.start) - before(line_start),
            text: text[snippet_range].trim_end_matches('\r').to_owned(),
        }
    }
}

/// The number of UTF-8 characters that begin in these bytes.
fn characters(bytes: &[u8]) -> usize {
    // Sum in chunks whose totals fit in a byte, so that the compiler can vectorize the loop.
    let sum = |bytes: &[u8]| {
        bytes.iter().map(|byte| u8::from(byte & 0b1100_0000 != 0b1000_0000)).fold(0, u8::wrapping_add)
    };
    bytes.chunks(128).map(|bytes| usize::from(sum(bytes))).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Diagnostic;

    #[test]
    fn a_place_counts_lines_and_characters_from_one() {
        let place = Place::of("eins\nzwei drüben\r\n", 12..17);
        assert_eq!((place.line, place.column, place.text.as_str()), (2, 8, "zwei drüben"));
        let past_umlaut = Place::of("dü b", 4..5);
        assert_eq!((past_umlaut.column, past_umlaut.length), (4, 1));
    }

    #[test]
    fn a_range_over_several_lines_marks_the_rest_of_its_first() {
        let place = Place::of("ab\ncd", 1..5);
        assert_eq!((place.line, place.column, place.length), (1, 2, 1));
    }

    #[test]
    fn a_long_line_is_trimmed_around_the_span() {
        let text = format!("one\n{}here{}\nthree", "ä ".repeat(40_000), " ö".repeat(40_000));
        let start = text.find("here").unwrap();
        let diagnostic = Diagnostic::warning("x", "a.md", "wrong").at(&text, start..start + 4);
        let place = diagnostic.place.as_ref().unwrap();
        assert_eq!((place.line, place.column, place.length), (2, 80_001, 4));
        assert!(place.text.len() <= SNIPPET_BYTES_MAX && place.text.contains(" here "), "{}", place.text);
        let shown = diagnostic.to_text(false);
        assert!(shown.contains("a.md:2:80001"), "{shown}");
        let caret = shown.lines().find(|line| line.contains("^^^^")).unwrap();
        let line = shown.lines().find(|line| line.contains("here")).unwrap();
        let column = |line: &str, word: &str| line[..line.find(word).unwrap()].chars().count();
        assert_eq!(column(caret, "^^^^"), column(line, "here"), "{shown}");
    }

    #[test]
    fn indexed_lookups_match_single_lookups() {
        let text = format!("a\r\nβ{}\n\n🦀{}", "é x".repeat(500), "y".repeat(2_000));
        let lines = Lines::of(&text);
        for start in (0..text.len() + 3).step_by(7) {
            let place = lines.place(&text, start..start + 5);
            let at = text.floor_char_boundary(start);
            let line_start = text[..at].rfind('\n').map_or(0, |newline| newline + 1);
            assert_eq!(place.line, text[..at].matches('\n').count() + 1);
            assert_eq!(place.column, text[line_start..at].chars().count() + 1);
        }
    }
}
