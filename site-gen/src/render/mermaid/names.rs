//! Names that the library can't read, as names that it can.
//!
//! It knows ASCII letters only, and fails at a `Jörg` or a `用户`. So words with other letters go through it as stand-ins of
//! the same width, and come back in what it drew.

use foldhash::HashMap;
use unicode_width::UnicodeWidthStr;

use super::participants::BLANK;

/// The words of a diagram that have stand-ins.
#[derive(Debug, Default)]
pub(super) struct Names<'a> {
    /// Word → stand-in.
    known: HashMap<&'a str, String>,
    /// What every stand-in begins with, and nothing else in the diagram has in it.
    prefix: String,
    /// By their number.
    words: Vec<&'a str>,
}

impl<'a> Names<'a> {
    /// Gives a stand-in to every word of a diagram that needs one.
    pub(super) fn of(text: &'a str) -> Self {
        let mut names = Self { prefix: "w".to_owned(), ..Self::default() };
        if is_readable(text) {
            return names;
        }
        // One letter more than the longest run of it.
        let run = text.split(|letter| letter != 'w').map(str::len).max().unwrap_or_default();
        names.prefix = "w".repeat(run + 1);
        for word in
            parts(text).map(|part| part.trim_end_matches(is_between)).filter(|word| !is_readable(word))
        {
            if !names.known.contains_key(word) {
                let number = names.words.len();
                // Ends in a letter that no number has, so that none is the beginning of another.
                let stand_in = format!("{}{number}_", names.prefix);
                let width = word.width().max(stand_in.len());
                names.known.insert(word, format!("{stand_in:_<width$}"));
                names.words.push(word);
            }
        }
        names
    }

    /// Some of the diagram's text as the library can read it.
    pub(super) fn stand_ins(&self, text: &str) -> String {
        if self.words.is_empty() {
            return text.to_owned();
        }
        let mut plain = String::with_capacity(text.len());
        for part in parts(text) {
            let word = part.trim_end_matches(is_between);
            plain.push_str(self.known.get(word).map_or(word, String::as_str));
            plain.push_str(&part[word.len()..]);
        }
        plain
    }

    /// A text of the library's with the author's words.
    pub(super) fn written(&self, text: &str) -> String {
        if self.words.is_empty() {
            return text.to_owned();
        }
        let mut parts = text.split(self.prefix.as_str());
        let mut written = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let digits = part.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(part.len());
            match part[..digits].parse().ok().and_then(|number: usize| self.words.get(number)) {
                Some(word) => {
                    written.push_str(&word.replace(BLANK, " "));
                    written.push_str(part[digits..].trim_start_matches('_'));
                }
                None => {
                    written.push_str(&self.prefix);
                    written.push_str(part);
                }
            }
        }
        written
    }
}

/// Each word with the sign behind it. The `x` of an arrow such as `A--xB` is no part of the name.
fn parts(text: &str) -> impl Iterator<Item = &str> {
    let mut is_behind_line = false;
    text.split_inclusive(is_between).flat_map(move |part| {
        let (cross, word) = part.split_at(usize::from(is_behind_line && part.starts_with('x')));
        is_behind_line = part.ends_with('-');
        [cross, word]
    })
}

fn is_readable(text: &str) -> bool {
    text.is_ascii() && !text.contains(BLANK)
}

/// Whether a letter stands between words: blanks and ASCII signs do.
fn is_between(letter: char) -> bool {
    letter.is_whitespace() || (letter.is_ascii_punctuation() && letter != '_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_with_other_letters_go_and_come_back_as_wide_as_they_were() {
        let text = "Jörg->>用户: größer → wwww0_ als Jörg";
        let names = Names::of(text);
        let plain = names.stand_ins(text);
        assert!(plain.is_ascii(), "{plain}");
        assert_eq!(names.written(&plain), text);
        assert_eq!(
            names.stand_ins("ein-Stellvertreterinnenverständnis"),
            "ein-Stellvertreterinnenverständnis"
        );
        let long = "Stellvertreterinnenverständnis";
        assert_eq!(Names::of(long).stand_ins(long).len(), long.width());
    }

    #[test]
    fn ascii_stays_as_it_is() {
        let names = Names::of("Alice->>Bob: w0_");
        assert_eq!(names.stand_ins("Alice->>Bob: w0_"), "Alice->>Bob: w0_");
        assert_eq!(names.written("w0_"), "w0_");
    }
}
