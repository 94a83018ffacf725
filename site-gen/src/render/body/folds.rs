//! Finds the collapsible sections that need a default summary, because the browser's own can't be styled.

use crate::markdown::Piece;

/// Whether `html` opens a `<details>` that has no `<summary>` of its own among the `following` pieces.
pub(super) fn lacks_summary(html: &str, following: &[Piece]) -> bool {
    if !is_tag(html, "<details") {
        return false;
    }

    let mut depth = 0_usize;
    for piece in following {
        match piece {
            Piece::Html(tag) if depth == 0 && is_tag(tag, "<summary") => return false,
            Piece::Html(tag) if depth == 0 && is_tag(tag, "</details") => break,
            Piece::Html(tag) if is_tag(tag, "<details") => depth += 1,
            Piece::Html(tag) if is_tag(tag, "</details") => depth -= 1,
            _ => {}
        }
    }
    true
}

/// Whether `html` starts with a tag's bracket and whole name. Trusted HTML keeps its author's capitalization.
fn is_tag(html: &str, start: &str) -> bool {
    html.split_at_checked(start.len()).is_some_and(|(name, rest)| {
        name.eq_ignore_ascii_case(start) && rest.starts_with(|next: char| next == '>' || next.is_whitespace())
    })
}
