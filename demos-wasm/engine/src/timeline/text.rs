//! Bounds, wraps and escapes untrusted text.

use crate::scene::text_width;
use crate::view::html::Escaped;

pub(super) const FONT_SIZE: i64 = 12;
pub(super) const LINE_HEIGHT: i64 = 14;
const CHARACTERS_MAX: usize = 160;

/// Shortens text, and replaces each run of spaces, control characters and bidirectional overrides with one space.
pub(super) fn clean(text: &str) -> String {
    let is_blank = |c: char| {
        c.is_whitespace()
            || c.is_control()
            || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{fffe}' | '\u{ffff}')
    };
    let end = text.char_indices().nth(CHARACTERS_MAX).map_or(text.len(), |(index, _)| index);
    let words: Vec<&str> = text[..end].split(is_blank).filter(|word| !word.is_empty()).collect();
    words.join(" ") + if end < text.len() { "…" } else { "" }
}

pub(super) fn escape(text: &str) -> String {
    Escaped(text).to_string()
}

/// Wrapped text.
#[derive(Debug)]
pub(super) struct Block {
    /// Each line, with its width.
    pub lines: Vec<(String, i64)>,
    pub width: i64,
}

impl Block {
    /// Wraps at spaces, or inside a word that is wider than a line. An ellipsis replaces whatever exceeds `lines_max`.
    pub(super) fn new(text: &str, is_bold: bool, width_max: i64, lines_max: usize) -> Self {
        let measure = |text: &str| text_width(text, is_bold, FONT_SIZE);
        let text = clean(text);
        let mut rest = text.as_str();
        let mut lines = Vec::new();
        while !rest.is_empty() {
            if measure(rest) <= width_max {
                lines.push(rest.to_owned());
                break;
            }
            let is_last = lines.len() + 1 >= lines_max;
            let room = if is_last { width_max - measure("…") } else { width_max };
            let ends = rest.char_indices().map(|(index, _)| index).skip(1);
            let end = ends.take_while(|&end| measure(&rest[..end]) <= room).last().unwrap_or(0);
            if is_last {
                lines.push(format!("{}…", rest[..end].trim_end()));
                break;
            }
            let end = if rest[end..].starts_with(' ') { end } else { rest[..end].rfind(' ').unwrap_or(end) };
            lines.push(rest[..end].to_owned());
            rest = rest[end..].trim_start();
        }
        let lines: Vec<_> = lines.iter().map(|line| (line.clone(), measure(line))).collect();
        Self { width: lines.iter().map(|&(_, width)| width).max().unwrap_or(0), lines }
    }
}
