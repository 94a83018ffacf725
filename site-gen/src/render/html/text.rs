//! Replaces the characters that HTML forbids.

use demos::view::html::is_forbidden;

/// Replaces each character that HTML forbids with U+FFFD. Such characters can reach a page through its text, entities,
/// settings and names.
#[must_use]
pub(crate) fn without_forbidden_chars(html: String) -> String {
    // Fast path: every forbidden character contains one of these bytes in UTF-8, and the search for these bytes can be
    // vectorized.
    let is_suspect =
        |byte: u8| (byte < b' ') & (byte != b'\n') | (byte == 0x7F) | (byte == 0xC2) | (byte >= 0xEF);
    let has_any = html.as_bytes().chunks(64).zip((0..).step_by(64)).any(|(bytes, start)| {
        bytes.iter().fold(false, |any, byte| any | is_suspect(*byte))
            && html[html.floor_char_boundary(start)..html.ceil_char_boundary(start + 64)]
                .contains(is_forbidden)
    });
    if has_any { html.replace(is_forbidden, "\u{FFFD}") } else { html }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_forbidden_character_is_found_at_any_position() {
        for letter in ('\0'..=char::MAX).filter(|letter| is_forbidden(*letter)) {
            for before in [0, 61, 62, 63, 64].map(|length| "a".repeat(length)) {
                assert_eq!(
                    without_forbidden_chars(format!("{before}{letter}é")),
                    format!("{before}\u{FFFD}é")
                );
            }
        }
    }
}
