//! What can be asked of a node, as a short word.

use std::fmt;

/// Letters that a word may have.
const LETTERS_MAX: usize = 15;

/// What is asked of a node: a word that the demo gives a meaning, such as `add-milk`, of at most 15 letters, digits and dashes. Links
/// and the page's commands carry it as it is.
///
/// The empty word is the usual request: what a demo takes it for, or else what the node's first button asks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct CommandId([u8; LETTERS_MAX]);

impl CommandId {
    /// The usual request.
    pub const USUAL: Self = Self([0; LETTERS_MAX]);

    /// A word.
    ///
    /// # Panics
    /// When it is longer than 15 letters, or holds anything but letters without accents, digits and dashes.
    pub const fn new(word: &str) -> Self {
        match Self::read(word) {
            Some(command) => command,
            None => panic!("a command is a word of at most 15 letters, digits and dashes"),
        }
    }

    /// The same for what comes from outside; none where it is no such word.
    pub const fn read(word: &str) -> Option<Self> {
        let (word, mut letters) = (word.as_bytes(), [0; LETTERS_MAX]);
        if word.len() > LETTERS_MAX {
            return None;
        }
        let mut place = 0;
        while place < word.len() {
            if !word[place].is_ascii_alphanumeric() && word[place] != b'-' {
                return None;
            }
            letters[place] = word[place];
            place += 1;
        }
        Some(Self(letters))
    }

    /// The word.
    pub fn as_str(&self) -> &str {
        let length = self.0.iter().position(|&letter| letter == 0).unwrap_or(LETTERS_MAX);
        std::str::from_utf8(&self.0[..length]).unwrap_or_default()
    }
}

impl fmt::Display for CommandId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

impl fmt::Debug for CommandId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_the_word_that_was_written() {
        const LONGEST: CommandId = CommandId::new("remove-bread-S2");
        for word in ["", "a", "add-milk", "4294967295", LONGEST.as_str()] {
            assert_eq!(CommandId::new(word).as_str(), word);
        }
        assert_eq!(CommandId::new(""), CommandId::USUAL);
        assert_eq!(CommandId::USUAL, CommandId::default());
    }

    #[test]
    fn what_a_link_could_not_carry_is_no_command() {
        for word in ["longer-than-that", "two words", "a.b", "a;b", "a,b", "é", "\0"] {
            assert_eq!(CommandId::read(word), None, "{word}");
        }
    }
}
