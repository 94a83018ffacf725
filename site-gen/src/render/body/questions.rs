//! Adds the attributes with which `progress.js` grades a question.
//!
//! Only attributes, line breaks and `<span>`s are added, because a theme's older copy of that script reads the answer's text itself.

use std::borrow::Cow;

use pulldown_cmark::Event;

use crate::base::web::html::escaped;
use crate::markdown::Piece;
use crate::markdown::grading::{self, ChoicePlace, Key, Locale, Position};

/// The start of a marker, stored as a [`Piece::Html`] before a list item, that has the item's attributes as a choice. It
/// never appears in the output.
pub(super) const CHOICE: &str = "<!--choice";

/// Returns the pieces with each question's key on its `<details>`, and with its choices and their explanations marked.
pub(super) fn with_keys<'a>(pieces: &'a [Piece], locale: Locale<'_>) -> Cow<'a, [Piece]> {
    let mut pieces = Cow::Borrowed(pieces);
    for at in grading::choice_breaks(&pieces) {
        pieces.to_mut()[at] = Piece::Markdown(Event::HardBreak);
    }

    let mut insertions = Vec::new();
    for question in grading::questions(&pieces, locale) {
        let Ok(key) = question.key else { continue };
        if let Piece::Html(tag) = &mut pieces.to_mut()[question.details] {
            tag.insert_str("<details".len(), &attributes(&key));
        }
        insertions.extend(markup(&key));
    }
    if insertions.is_empty() {
        return pieces;
    }
    insertions.sort_by_key(|(position, _)| *position);
    Cow::Owned(inserted(pieces.into_owned(), insertions))
}

/// Whether a question's heading only numbers it, as "Question 1" and "Frage 2:" do.
pub(super) fn is_label(heading: &str) -> bool {
    let number = heading.trim_start_matches(char::is_alphabetic).trim_matches([' ', '#', '.', ':', ')']);
    number.split('.').all(|part| part.parse::<usize>().is_ok())
}

fn attributes(key: &Key) -> String {
    match key {
        Key::Choices { correct, .. } => {
            let numbers = Vec::from_iter(correct.choices.iter().map(|choice| (choice + 1).to_string()));
            format!(
                " data-correct=\"{}\"{}",
                numbers.join(" "),
                if correct.is_any { " data-any" } else { "" }
            )
        }
        Key::Number(accepted) => {
            let unit = match accepted.unit.as_str() {
                "" => String::new(),
                unit => format!(" data-unit=\"{}\"", escaped(unit)),
            };
            let group = match accepted.group_separator {
                ',' => String::new(),
                separator => format!(" data-group=\"{separator}\""),
            };
            format!(" data-min=\"{}\" data-max=\"{}\"{unit}{group}", accepted.min, accepted.max)
        }
    }
}

fn markup(key: &Key) -> Vec<(Position, String)> {
    let Key::Choices { places, reasons, .. } = key else { return Vec::new() };
    let span = |start, end, attributes: String| {
        [(start, format!("<span{attributes}>")), (end, "</span>".to_owned())]
    };
    let mut markup = Vec::new();
    for (place, number) in places.iter().zip(1..) {
        let attribute = format!(" data-choice=\"{number}\"");
        match place {
            ChoicePlace::Item(item) => markup.push((Position::before(*item), format!("{CHOICE}{attribute}"))),
            ChoicePlace::Lines(lines) => {
                markup.extend(span(Position::before(lines.start), Position::before(lines.end), attribute));
            }
        }
    }
    for reason in reasons {
        let attributes =
            format!(" data-reason=\"{}\" data-skip=\"{}\"", reason.choice + 1, reason.opening_words);
        markup.extend(span(reason.range.start, reason.range.end, attributes));
    }
    markup
}

/// Inserts HTML at sorted positions, splitting pieces of text where necessary.
fn inserted(pieces: Vec<Piece>, insertions: Vec<(Position, String)>) -> Vec<Piece> {
    let mut merged = Vec::with_capacity(pieces.len() + 2 * insertions.len());
    let mut insertions = insertions.into_iter().peekable();
    let text_piece = |text: &str| Piece::Markdown(Event::Text(text.to_owned().into()));
    for (index, piece) in pieces.into_iter().enumerate() {
        let mut written = 0;
        while let Some((position, html)) = insertions.next_if(|(position, _)| position.piece == index) {
            if let Piece::Markdown(Event::Text(text)) = &piece {
                merged.push(text_piece(&text[written..position.offset]));
                written = position.offset;
            }
            merged.push(Piece::Html(html));
        }
        merged.push(match &piece {
            Piece::Markdown(Event::Text(text)) if written > 0 => text_piece(&text[written..]),
            _ => piece,
        });
    }
    merged
}
