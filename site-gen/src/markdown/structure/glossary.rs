//! Finds the definitions in a page with `glossary: true`, which other pages show as previews.

use pulldown_cmark::{Event, Tag};
use serde::{Deserialize, Serialize};

use super::blocks::{blocks, end_of, text};
use crate::markdown::Piece;
use crate::markdown::html::{self, Token};

/// The first paragraph below one of a glossary's headings.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Definition {
    /// The index of the heading.
    pub(crate) heading: usize,
    /// The paragraph, without its footnotes and hidden elements.
    pub(crate) pieces: Vec<Piece>,
}

/// Returns the definitions in order. Only top-level blocks count, because an enclosing element may hide its contents.
/// `unsearchable` is as in [`Document`](crate::markdown::Document), and those sections are omitted.
pub(in crate::markdown) fn definitions(pieces: &[Piece], unsearchable: &[usize]) -> Vec<Definition> {
    let mut definitions = Vec::new();
    let mut undefined = None;
    for block in blocks(pieces, 0..pieces.len()) {
        match (&pieces[block.start], undefined) {
            (Piece::HeadingStart(heading), _) => {
                undefined = Some(*heading).filter(|heading| !unsearchable.contains(&(heading + 1)));
            }
            // The text below a nested or raw heading belongs to that heading.
            _ if pieces[block.start..block.end].iter().any(starts_heading) => undefined = None,
            (Piece::Markdown(Event::Start(Tag::Paragraph)), Some(heading)) => {
                let pieces = visible(&pieces[block.start..block.end]);
                // A paragraph may have only an anchor or an image.
                if !text(&pieces).trim().is_empty() {
                    definitions.push(Definition { heading, pieces });
                    undefined = None;
                }
            }
            _ => {}
        }
    }
    definitions
}

fn starts_heading(piece: &Piece) -> bool {
    let is_heading = |name: &str| matches!(name, "h1" | "h2" | "h3" | "h4" | "h5" | "h6");
    match piece {
        Piece::HeadingStart(_) => true,
        Piece::Html(html) => html::tokens(html)
            .iter()
            .any(|(token, _)| matches!(token, Token::Open(tag) if is_heading(&tag.name))),
        _ => false,
    }
}

fn visible(paragraph: &[Piece]) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let mut at = 0;
    while let Some(piece) = paragraph.get(at) {
        match piece {
            Piece::Html(tag) if is_hidden(tag) => at = end_of(paragraph, at) - 1,
            Piece::Markdown(Event::FootnoteReference(_)) => {}
            _ => pieces.push(piece.clone()),
        }
        at += 1;
    }
    pieces
}

/// Whether a piece of HTML starts an element whose text readers don't see.
fn is_hidden(html: &str) -> bool {
    html::tokens(html).iter().any(|(token, _)| {
        let Token::Open(tag) = token else { return false };
        let style = tag.attribute("style").unwrap_or_default().replace(' ', "");
        let is_styled_away = style.contains("display:none") || style.contains("visibility:hidden");
        is_styled_away
            || tag.attribute("hidden").is_some()
            || tag.name == "template"
            || html::hides_content(&tag.name)
    })
}
