//! A row of cards that show each node's data: the node's name, a summary, and the individual items.

use super::{Flag, Html, RenderContext};
use crate::put;
use crate::sim::NodeId;

/// Begins the row. Write each card between [`begin_card`] and [`end_card`], then call [`end`].
pub(super) fn begin(html: &mut Html, what: &str) {
    put!(html, "<ul class=\"holdings\" aria-label=\"{}\">", what);
}

/// Begins a node's card, given the node's status class and a short summary of its data. The card's button selects the
/// node. Write each item with [`part`].
pub(super) fn begin_card(
    html: &mut Html,
    (id, class): (NodeId, &str),
    looking: &RenderContext<'_>,
    value: &str,
) {
    put!(
        html,
        "<li class=\"holding {}\" data-key=\"{}\"><p><button type=\"button\" data-do=\"select:{}\" aria-pressed=\"{}\"{}>{}\
         </button> <strong>{}</strong></p><ul>",
        class,
        id,
        id.code(),
        looking.selected == Some(id),
        Flag("disabled", !looking.live),
        id,
        value
    );
}

/// Writes one data item of a node's card, both in formal notation and in words.
pub fn part(html: &mut Html, class: &str, notation: &str, words: &str) {
    put!(html, "<li class=\"{}\"><code>{}</code> <span>{}</span></li>", class, notation, words);
}

/// Ends a card.
pub(super) fn end_card(html: &mut Html) {
    put!(html, "</ul></li>");
}

/// Ends the row.
pub(super) fn end(html: &mut Html) {
    put!(html, "</ul>");
}
