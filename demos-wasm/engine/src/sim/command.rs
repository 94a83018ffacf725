//! Short identifiers for the requests that a node accepts.

use std::fmt;

/// The maximum length of a command ID, in characters.
const LENGTH_MAX: usize = 15;

/// Identifies a request. The demo defines the meaning of each ID, such as `add-milk`. An ID has at most 15 letters,
/// digits, and hyphens, and appears unescaped in links and in the page's commands.
///
/// The empty ID is the default request. If the demo doesn't handle the empty ID, the request of the node's first button
/// is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct CommandId([u8; LENGTH_MAX]);

impl CommandId {
    /// The default request.
    pub const USUAL: Self = Self([0; LENGTH_MAX]);

    /// Creates a command ID.
    ///
    /// # Panics
    /// If `word` is longer than 15 characters, or contains anything other than ASCII letters, digits, and hyphens.
    pub const fn new(word: &str) -> Self {
        match Self::read(word) {
            Some(command) => command,
            None => panic!("a command is a word of at most 15 letters, digits and dashes"),
        }
    }

    /// Parses a command ID from external input. Returns `None` if it is invalid.
    pub const fn read(word: &str) -> Option<Self> {
        let (word, mut letters) = (word.as_bytes(), [0; LENGTH_MAX]);
        if word.len() > LENGTH_MAX {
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

    /// The ID as a string.
    pub fn as_str(&self) -> &str {
        let length = self.0.iter().position(|&letter| letter == 0).unwrap_or(LENGTH_MAX);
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
    fn a_command_id_round_trips() {
        const LONGEST: CommandId = CommandId::new("remove-bread-S2");
        for word in ["", "a", "add-milk", "4294967295", LONGEST.as_str()] {
            assert_eq!(CommandId::new(word).as_str(), word);
        }
        assert_eq!(CommandId::new(""), CommandId::USUAL);
        assert_eq!(CommandId::USUAL, CommandId::default());
    }

    #[test]
    fn a_command_id_must_be_valid_in_a_link() {
        for word in ["longer-than-that", "two words", "a.b", "a;b", "a,b", "é", "\0"] {
            assert_eq!(CommandId::read(word), None, "{word}");
        }
    }
}
