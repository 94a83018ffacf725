//! Line numbers, which a code block's info string turns on or off in the syntax of any supported generator.

use serde::{Deserialize, Serialize};

/// Whether a code block has line numbers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LineNumbers {
    /// `None` if the site's setting decides.
    is_on: Option<bool>,
    first: Option<u32>,
}

/// The options that turn line numbers on, in lowercase. Their value is a Boolean, a style or the first number.
const SWITCHES: [&str; 6] =
    ["linenums", "linenos", "showlinenumbers", "line-numbers", "linenumbers", "numberlines"];

/// The options that only set the first number.
const STARTS: [&str; 3] = ["linenostart", "startlinenumber", "startfrom"];

impl LineNumbers {
    /// Reads a code block's info string.
    pub(in crate::markdown) fn of(info: &str) -> Self {
        let mut numbers = Self::default();
        let mut is_quoted = false;
        let words = info.split(|character| {
            is_quoted ^= character == '"';
            !is_quoted && " \t,:{}".contains(character)
        });
        for word in words {
            let (name, value) = word.trim_start_matches('.').split_once('=').unwrap_or((word, ""));
            let value = value.trim_matches(['"', '\'']).split(' ').next().unwrap_or_default();
            let is = |known: &&str| known.eq_ignore_ascii_case(name.trim_start_matches('.'));
            if is(&"no-line-numbers") {
                numbers.is_on = Some(false);
            } else if SWITCHES.iter().any(is) {
                numbers.is_on = Some(!matches!(value, "false" | "0"));
                numbers.first = value.parse().ok().or(numbers.first);
            } else if STARTS.iter().any(is) {
                numbers.first = value.parse().ok();
            }
        }
        numbers
    }

    /// Returns the number of the first line, or `None` if lines are not numbered. `default` is the site's setting.
    pub(crate) fn first(self, default: bool) -> Option<u32> {
        self.is_on.unwrap_or(default).then(|| self.first.unwrap_or(1))
    }
}

/// Whether a word of an info string is an option for line numbers, rather than a language.
pub(super) fn is_option(word: &str) -> bool {
    LineNumbers::of(word).is_on.is_some()
}
