//! Splits text into terms. `static/search-engine.js` does the same for queries, and both are tested against one table
//! (`tests/fixtures/tokens.json`), so they must change together.
//!
//! 1. **Folding**, character by character: compatibility decomposition (NFKD), removal of combining marks, and
//!    replacement of letters that have no useful decomposition (`ø` → `o`, `ß` → `ss`, `LETTERS`). Case is kept for
//!    step 3. The voicing marks of kana and the vowel signs of Indic scripts and Thai are kept, because they distinguish
//!    words. Characters that only affect layout, such as the soft hyphen, are removed. Arabic and Persian variants of a
//!    letter or digit become one character. An elided article is removed (`l'index` → `index`).
//! 2. **Compounds.** A *piece* is a run of letters and digits. An apostrophe between letters is dropped (`don't` →
//!    `dont`), and a period between digits is part of the piece (`1.31`). So is the end of `C++` or `C#`. Pieces joined by a single `-`, `_`, `.`,
//!    hyphen or zero-width non-joiner form a *compound*.
//! 3. **Terms**, all in lowercase: every piece; the parts of a camel-case piece that have two or more characters
//!    (`OrgID` → `orgid`, `org`, `id`; the plural of an acronym, such as `SLOs`, is not camel case); a version without
//!    its `v` (`v1.31` → `1.31`); and a compound of two to four pieces without its separators (`kubectl-apply` →
//!    `kubectlapply`). A term is truncated to 64 characters.
//!
//! Korean and scripts without spaces between words are split into overlapping bigrams: `過半数` → `過半`, `半数`. Queries are
//! split the same way, so a word is found at any position. The last character of a run is also a term, because no bigram
//! starts with it.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::{compose, is_combining_mark};

use crate::base::locale::language::{is_letter, is_unspaced};

/// The way in which a term was derived from the text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// A run of letters and digits.
    Piece,
    /// A word within a camel-case piece, or a version number without its leading `v`.
    Part,
    /// Two to four pieces joined without their separators, such as `kubectlapply` for `kubectl-apply`.
    Compound,
}

/// Letters that NFKD doesn't decompose, and the spellings that stand for them.
const LETTERS: [(char, &str); 20] = [
    ('ß', "ss"),
    ('æ', "ae"),
    ('Æ', "AE"),
    ('œ', "oe"),
    ('Œ', "OE"),
    ('ø', "o"),
    ('Ø', "O"),
    ('đ', "d"),
    ('Đ', "D"),
    ('ł', "l"),
    ('Ł', "L"),
    ('ı', "i"),
    ('þ', "th"),
    ('Þ', "TH"),
    ('ς', "σ"),
    // Arabic and Persian keyboards have different forms of kaf, yeh and heh.
    ('\u{643}', "\u{6a9}"),
    ('\u{64a}', "\u{6cc}"),
    ('\u{649}', "\u{6cc}"),
    ('\u{629}', "\u{647}"),
    ('\u{6d5}', "\u{647}"),
];

/// The words that French, Italian and Catalan join to the next word with an apostrophe.
const ELIDED: &str =
    "all c coll d dall dell j jusqu l lorsqu m n nell puisqu qu quell quest quoiqu s sull t un";

const LONGEST_TERM: usize = 64;
const PIECES_IN_COMPOUND_MAX: usize = 4;

/// A tokenizer that reuses its buffers across texts.
#[derive(Debug, Default)]
pub(crate) struct Tokens {
    /// The characters of the current word, after Unicode normalization and removal of accents.
    text: Vec<char>,
    /// The characters of the current piece, which is a run of letters and digits.
    letters: Vec<char>,
    term: String,
    /// The compound term built so far.
    whole: String,
}

impl Tokens {
    /// Passes each term of a text to `take`, in order. Terms are folded, lowercase and at most 64 characters long.
    pub(crate) fn each(&mut self, text: &str, mut take: impl FnMut(&str, Role)) {
        for word in text.split_ascii_whitespace() {
            match plain(word) {
                Some("") => {}
                Some(word) if word.as_bytes()[0].is_ascii_lowercase() => {
                    take(truncate_term(word), Role::Piece)
                }
                Some(word) => {
                    truncate_term(word).clone_into(&mut self.term);
                    self.term.make_ascii_lowercase();
                    take(&self.term, Role::Piece);
                }
                None => self.word(word, &mut take),
            }
        }
    }

    /// Tokenizes one whitespace-delimited word that the ASCII fast path can't handle.
    fn word(&mut self, word: &str, take: &mut impl FnMut(&str, Role)) {
        self.fold(word);
        self.remove_elisions();
        let mut at = 0;
        while at < self.text.len() {
            if is_paired(self.text[at]) {
                at = self.pairs(at, take);
            } else if is_letter(self.text[at]) {
                at = self.compound(at, take);
            } else {
                at += 1;
            }
        }
    }

    fn fold(&mut self, text: &str) {
        self.text.clear();
        for letter in text.chars() {
            // NFKD would decompose a Korean syllable into its letters.
            if letter.is_ascii() || matches!(letter, '\u{ac00}'..='\u{d7a3}') {
                self.text.push(letter);
                continue;
            }
            for letter in std::iter::once(letter).nfkd() {
                let is_vowel_sign = || matches!(letter, '\u{900}'..='\u{eff}') && letter.is_alphabetic();
                match (LETTERS.iter().find(|(from, _)| *from == letter), self.text.last_mut()) {
                    (Some((_, to)), _) => self.text.extend(to.chars()),
                    (_, Some(kana)) if matches!(letter, '\u{3099}' | '\u{309a}') => {
                        *kana = compose(*kana, letter).unwrap_or(*kana);
                    }
                    _ if is_combining_mark(letter) && !is_vowel_sign() || is_formatting(letter) => {}
                    // Both sets of Arabic digits start at a multiple of 16.
                    _ if matches!(letter, '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}') => {
                        self.text.extend(char::from_digit(u32::from(letter) % 16, 10));
                    }
                    _ => self.text.push(letter),
                }
            }
        }
    }

    /// Blanks out each elided word that precedes a vowel or `h`.
    fn remove_elisions(&mut self) {
        for at in 1..self.text.len().saturating_sub(1) {
            if !matches!(self.text[at], '\'' | '’')
                || !"aeiouyh".contains(self.text[at + 1].to_ascii_lowercase())
            {
                continue;
            }
            let start =
                self.text[..at].iter().rposition(|letter| !is_letter(*letter)).map_or(0, |end| end + 1);
            let word = || self.text[start..at].iter().map(char::to_ascii_lowercase);
            if ELIDED.split(' ').any(|elided| elided.chars().eq(word())) {
                self.text[start..=at].fill(' ');
            }
        }
    }

    /// Emits the overlapping bigrams of the run of Korean or unspaced text at `start`. A run of one character is
    /// emitted as is. Returns the index after the run.
    fn pairs(&mut self, start: usize, take: &mut impl FnMut(&str, Role)) -> usize {
        let length = self.text[start..].iter().take_while(|letter| is_paired(**letter)).count();
        for pair in self.text[start..start + length].windows(length.min(2)) {
            lower(pair, &mut self.term);
            take(&self.term, Role::Piece);
        }
        if length > 1 {
            lower(&self.text[start + length - 1..start + length], &mut self.term);
            take(&self.term, Role::Part);
        }
        start + length
    }

    /// Emits the terms of the word or compound (such as `kubectl-apply`) at `start`, and returns the index after it.
    fn compound(&mut self, start: usize, take: &mut impl FnMut(&str, Role)) -> usize {
        let mut pieces = 0;
        self.whole.clear();
        let mut at = start;

        loop {
            at = self.piece(at);
            self.parts(take);
            lower(&self.letters, &mut self.term);

            let suffix = self.symbol_suffix(at);
            if !suffix.is_empty() {
                take(truncate_term(&self.term), Role::Part);
                self.term.push_str(suffix);
                at += suffix.len();
            }
            self.whole.push_str(&self.term);

            if let Some(version) =
                self.term.strip_prefix('v').filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
            {
                take(truncate_term(version), Role::Part);
            }
            take(truncate_term(&self.term), Role::Piece);
            pieces += 1;

            let joins = matches!(self.text.get(at), Some('-' | '_' | '.' | '\u{2010}' | '\u{200c}'));
            if !joins || !self.text.get(at + 1).is_some_and(|next| is_spaced(*next)) {
                break;
            }
            at += 1;
        }

        if (2..=PIECES_IN_COMPOUND_MAX).contains(&pieces) {
            take(truncate_term(&self.whole), Role::Compound);
        }
        at
    }

    /// Returns the symbols at `at` if they complete the name of a language, as in `C++` and `F#`.
    fn symbol_suffix(&self, at: usize) -> &'static str {
        let is_word_end = |at: usize| !self.text.get(at).is_some_and(char::is_ascii_alphabetic);
        match (&self.letters[..], &self.text[at..]) {
            ([.., last], ['+', '+', ..]) if last.is_ascii_alphabetic() && is_word_end(at + 2) => "++",
            ([only], ['#', ..]) if only.is_ascii_alphabetic() && is_word_end(at + 1) => "#",
            _ => "",
        }
    }

    /// Copies the run of letters and digits at `start` into `self.letters`, and returns the index after the run.
    fn piece(&mut self, start: usize) -> usize {
        let text = &self.text;
        let is = |at: usize, class: fn(char) -> bool| text.get(at).is_some_and(|letter| class(*letter));
        let between = |at: usize, class: fn(char) -> bool| is(at - 1, class) && is(at + 1, class);
        self.letters.clear();
        let mut at = start;
        while let Some(letter) = text.get(at) {
            match letter {
                letter if is_spaced(*letter) => self.letters.push(*letter),
                '.' if between(at, char::is_numeric) => self.letters.push('.'),
                '\'' | '’' if between(at, char::is_alphabetic) => {}
                _ => break,
            }
            at += 1;
        }
        at
    }

    /// Emits the camel-case parts of `self.letters`, such as `org` and `id` for `OrgID`.
    fn parts(&mut self, take: &mut impl FnMut(&str, Role)) {
        let letters = &self.letters;
        let mut start = 0;
        for end in 1..=letters.len() {
            let is_whole = end == letters.len() && start == 0;
            if is_whole || (end < letters.len() && !begins_part(letters, end)) {
                continue;
            }
            if end - start > 1 {
                lower(&letters[start..end], &mut self.term);
                take(truncate_term(&self.term), Role::Part);
            }
            start = end;
        }
    }
}

/// Strips the surrounding punctuation from a word of ASCII letters that has no capital after its first letter. Returns
/// `None` for any other word. This is the fast path for most words, such as `leader` and `(Raft),`.
fn plain(word: &str) -> Option<&str> {
    let bytes = word.as_bytes();
    let start = bytes.iter().take_while(|byte| byte.is_ascii_punctuation()).count();
    let first = usize::from(bytes.get(start).is_some_and(u8::is_ascii_uppercase));
    let end =
        start + first + bytes[start + first..].iter().take_while(|byte| byte.is_ascii_lowercase()).count();
    let is_ignored = |byte: &u8| byte.is_ascii_punctuation() && !matches!(byte, b'+' | b'#');
    bytes[end..].iter().all(is_ignored).then(|| &word[start..end])
}

/// Returns the words of a text that are operators, such as `?.` and `=>`. They have no letters, so they yield no other
/// terms.
pub(super) fn operators(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split_ascii_whitespace().filter(|word| word.as_bytes()[0].is_ascii_punctuation());
    let words = words.map(|word| word.trim_matches(['(', ')', ',']));
    words.filter(|word| {
        (1..=4).contains(&word.len()) && word.bytes().all(|byte| b"!#$%&*+-./:<=>?@^|~".contains(&byte))
    })
}

/// Whether a character only affects how a word is displayed: the soft hyphen, the tatweel, a joiner or a direction mark.
fn is_formatting(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{61c}' | '\u{640}' | '\u{200d}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(letter, '\u{2060}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

fn is_paired(letter: char) -> bool {
    !letter.is_ascii() && is_unspaced(letter) && letter.is_alphanumeric()
}

fn is_spaced(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || (is_letter(letter) && !is_unspaced(letter))
}

/// Whether a camel-case part starts at `at`, as at the `B` of `fooBar` and the `S` of `HTTPServer`.
fn begins_part(letters: &[char], at: usize) -> bool {
    let (before, here, rest) = (letters[at - 1], letters[at], &letters[at + 1..]);
    if !here.is_uppercase() {
        return false;
    }
    let acronym_ends = || rest.first().is_some_and(|next| next.is_lowercase()) && rest != ['s'];
    !before.is_uppercase() || acronym_ends()
}

fn lower(letters: &[char], into: &mut String) {
    into.clear();
    for letter in letters {
        match letter.is_ascii() {
            true => into.push(letter.to_ascii_lowercase()),
            false => into.extend(letter.to_lowercase()),
        }
    }
}

/// Truncates a term to the maximum length.
fn truncate_term(term: &str) -> &str {
    match term.len() > LONGEST_TERM {
        true => term.char_indices().nth(LONGEST_TERM).map_or(term, |(end, _)| &term[..end]),
        false => term,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn terms(text: &str) -> Vec<String> {
        let mut terms = Vec::new();
        Tokens::default().each(text, |term, _| terms.push(term.to_owned()));
        terms
    }

    #[test]
    fn terms_match_the_table_shared_with_the_browser() {
        let table = include_str!("../../../../tests/fixtures/tokens.json");
        let table: std::collections::BTreeMap<String, Vec<String>> = serde_json::from_str(table).unwrap();
        for (text, expected) in table {
            assert_eq!(terms(&text), expected, "{text:?}");
        }
    }

    proptest::proptest! {
        #[test]
        fn plain_words_have_the_terms_that_all_the_rules_give(text in "[avsAB1 .'(_é票+#-]{0,12}") {
            let (mut quickly, mut slowly) = (Vec::new(), Vec::new());
            Tokens::default().each(&text, |term, role| quickly.push((term.to_owned(), role)));
            Tokens::default().word(&text, &mut |term, role| slowly.push((term.to_owned(), role)));
            proptest::prop_assert_eq!(quickly, slowly);
        }
    }

    #[test]
    fn a_term_is_truncated_at_a_character_boundary() {
        assert_eq!(terms(&"ж".repeat(80)), ["ж".repeat(64)]);
    }
}
