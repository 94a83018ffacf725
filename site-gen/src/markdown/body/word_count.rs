//! Word counts, for reading times.

use crate::base::language::{is_ideograph, is_letter};

/// Counts the runs of non-whitespace that contain a letter or digit. In scripts without spaces, two Chinese or
/// Japanese characters, or five Thai ones, count as a word.
#[must_use]
pub fn words(text: &str) -> usize {
    if text.is_ascii() {
        // A fast path that gives the same count, without branches that depend on the text.
        let (mut words, mut is_counted) = (0, false);
        for byte in text.bytes() {
            let is_letter = byte.is_ascii_alphanumeric();
            words += usize::from(is_letter & !is_counted);
            is_counted = (is_counted | is_letter) & !matches!(byte, b'\t'..=b'\r' | b' ');
        }
        return words;
    }
    // `fifths` and `has_others` describe the current run.
    let (mut words, mut fifths, mut has_others) = (0, 0, false);
    for character in text.chars().chain([' ']) {
        match character {
            _ if character.is_ascii_alphanumeric() => has_others = true,
            _ if character.is_whitespace() => {
                words += fifths / 10 + usize::from(has_others || (1..10).contains(&fifths));
                (fifths, has_others) = (0, false);
            }
            _ if !is_letter(character) => {}
            _ if is_ideograph(character) => fifths += 5,
            '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' => fifths += 2,
            _ => has_others = true,
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn ascii_text_is_counted_like_any_other() {
        for character in (0..=127).map(char::from) {
            let text = format!("{character}a{character}b {character} c{character}{character}");
            // The dash is not a word, and makes the text take the general path.
            assert_eq!(words(&text), words(&format!("{text} —")), "{character:?}");
        }
    }

    #[test]
    fn text_without_blanks_takes_its_time_too() {
        assert_eq!(words("Raft elects a leader — 5 servers."), 6);
        assert_eq!(words("過半数の票が必要です。"), 5);
        assert_eq!(words("票"), 1);
        assert_eq!(words(&"主从复制".repeat(910)), 1820);
        assert_eq!(words("과반수가 필요합니다"), 2);
    }
}
