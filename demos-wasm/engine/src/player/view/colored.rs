//! Colors the words of the narration like the things that they name in the scene.

use super::View;
use crate::names::capital;
use crate::player::session::Phase;
use crate::put;
use crate::scene::Color;
use crate::view::Html;

/// Writes text with each actor's name in that actor's color, and each emphasized phrase in its object's color.
pub(super) fn with_actors(view: &View<'_>, text: &str, html: &mut Html) {
    let mut phrases =
        Vec::from_iter(view.figure.colors().iter().map(|&(id, color)| (view.names.of(id), color)));
    phrases.extend(emphasized(view));
    write(&view.names.put(text.to_owned()), &phrases, html);
}

/// Writes text with each emphasized phrase in its object's color.
pub(super) fn with_emphasis(view: &View<'_>, text: &str, html: &mut Html) {
    write(&view.names.put(text.to_owned()), &emphasized(view), html);
}

/// The phrases that the scene of a guided run colors, with display names in place of node IDs.
fn emphasized(view: &View<'_>) -> Vec<(String, Color)> {
    if !matches!(view.phase, Phase::Asking | Phase::Guided | Phase::Answered) {
        return Vec::new();
    }
    view.picture.colored_words().into_iter().map(|(words, color)| (view.names.put(words), color)).collect()
}

/// Writes text with its `phrases` in color. A phrase matches whole words, also with a capital letter. The longest match
/// wins, and of equal ones the last.
fn write(text: &str, phrases: &[(String, Color)], html: &mut Html) {
    let mut spellings = Vec::new();
    for (phrase, color) in phrases.iter().filter(|(phrase, _)| !phrase.is_empty()) {
        spellings.extend([(capital(phrase.clone()), color), (phrase.clone(), color)]);
    }

    // `text[..written]` is already in the HTML.
    let mut written = 0;
    for (start, _) in text.char_indices() {
        if start < written || text[..start].ends_with(is_word_character) {
            continue;
        }

        let matching = spellings.iter().filter(|(words, _)| starts_with_word(&text[start..], words));
        if let Some((words, color)) = matching.max_by_key(|(words, _)| words.len()) {
            put!(html, "{}<span class=\"actor {}\">{}</span>", text[written..start], color.class(), words);
            written = start + words.len();
        }
    }
    put!(html, "{}", text[written..]);
}

fn starts_with_word(text: &str, word: &str) -> bool {
    text.strip_prefix(word).is_some_and(|rest| !rest.starts_with(is_word_character))
}

fn is_word_character(character: char) -> bool {
    character.is_ascii_alphanumeric()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn colored(text: &str, phrases: &[(&str, Color)]) -> String {
        let phrases = Vec::from_iter(phrases.iter().map(|&(words, color)| (words.to_owned(), color)));
        let mut html = Html::new();
        write(text, &phrases, &mut html);
        html.into_string().replace("<span class=\"actor c-", "[").replace("\">", " ").replace("</span>", "]")
    }

    #[test]
    fn a_phrase_wins_over_a_name_inside_it() {
        let phrases = [("Ann", Color::Blue), ("Ann’s write", Color::Red)];
        assert_eq!(
            colored("Ann’s write fails, so Ann waits.", &phrases),
            "[red Ann’s write] fails, so [blue Ann] waits."
        );
    }

    #[test]
    fn a_phrase_matches_whole_words_and_may_begin_a_sentence() {
        let phrases = [("tag", Color::Green), ("", Color::Red)];
        assert_eq!(colored("Tag, tags, stag, tag.", &phrases), "[green Tag], tags, stag, [green tag].");
    }
}
