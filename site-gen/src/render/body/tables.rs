//! Tables and their cells.

use pulldown_cmark::{Alignment, Event, Tag, TagEnd};

use super::Writer;
use crate::base::locale::words::say;
use crate::base::web::html::escaped;
use crate::markdown::Piece;

/// The length, in bytes, from which a cell's text counts as a description.
const MIN_DESCRIPTION_BYTES: usize = 30;

impl<'a> Writer<'a> {
    /// Starts a table in its own ARIA region. Each region needs a unique name.
    pub(super) fn table(&mut self, alignments: &[Alignment], label: &'a str) {
        let label = if label.is_empty() { say(self.sheet.words, "Table") } else { label };
        let count = self.table_labels.entry(label).or_default();
        *count += 1;
        let number = if *count == 1 { String::new() } else { format!(" ({count})") };
        self.block(format!(
            "<div class=\"table\" role=\"region\" tabindex=\"0\" aria-label=\"{}{number}\">\n",
            escaped(label)
        ));
        alignments.clone_into(&mut self.alignments);
        self.events.push(Event::Start(Tag::Table(Vec::new())));
    }

    /// Starts a cell, aligned by a class. pulldown-cmark's writer would use a `style` attribute, which the content
    /// security policy forbids.
    pub(super) fn cell(&mut self) {
        let class = match self.alignments.get(self.column) {
            Some(Alignment::Left) => " class=\"align-left\"",
            Some(Alignment::Center) => " class=\"align-center\"",
            Some(Alignment::Right) => " class=\"align-right\"",
            Some(Alignment::None) | None => "",
        };
        self.column += 1;
        let scope = if self.is_header { " scope=\"col\"" } else { "" };
        let name = self.cell_name();
        let description = self.description_attribute();
        self.inline(format!("<{name}{scope}{class}{description}>"));
    }

    /// Starts a cell that is written in HTML.
    pub(super) fn raw_cell(&mut self, tag: &str) {
        let (name, rest) = tag.split_at("<td".len());
        let description = self.description_attribute();
        self.inline(format!("{name}{description}{rest}"));
    }

    /// Counts a cell. If it has the longest description, returns the attribute that gives its column a readable width.
    fn description_attribute(&mut self) -> &'static str {
        let remaining = self.cells_before_description;
        self.cells_before_description = remaining.and_then(|count| count.checked_sub(1));
        if remaining == Some(0) { " data-description" } else { "" }
    }

    pub(super) fn cell_name(&self) -> &'static str {
        if self.is_header { "th" } else { "td" }
    }
}

pub(super) fn is_raw_table(html: &str) -> bool {
    html.starts_with(Piece::RAW_TABLE)
}

pub(super) fn is_raw_cell(html: &str) -> bool {
    matches!(html.get(.."<td>".len()), Some("<td>" | "<td " | "<th>" | "<th "))
}

/// Returns the position of the cell with the most prose, given the pieces after a table's start. Only one column is
/// widened, because a table with several columns of prose would otherwise no longer fit.
pub(super) fn longest_description(pieces: &[Piece]) -> Option<usize> {
    let mut lengths = Vec::new();
    for piece in pieces {
        match (piece, lengths.last_mut()) {
            (Piece::Markdown(Event::End(TagEnd::Table)), _) => break,
            (Piece::Html(html), _) if html.starts_with("</table") || is_raw_table(html) => break,
            (Piece::Markdown(Event::Start(Tag::TableCell)), _) => lengths.push(0),
            (Piece::Html(html), _) if is_raw_cell(html) => lengths.push(0),
            (Piece::Markdown(Event::Text(text)), Some(length)) => *length += wrapping_length(text),
            (Piece::Html(text), Some(length)) if !text.starts_with('<') => {
                *length += wrapping_length(text.trim())
            }
            _ => {}
        }
    }

    (0..lengths.len()).filter(|at| lengths[*at] >= MIN_DESCRIPTION_BYTES).max_by_key(|at| lengths[*at])
}

/// Returns the length of a text in bytes, or 0 for an identifier, which can't wrap.
fn wrapping_length(text: &str) -> usize {
    if text.is_ascii() && !text.contains(' ') { 0 } else { text.len() }
}
