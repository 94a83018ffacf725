//! Reads text files. Pages, includes, templates and all configuration go through [`decode`].

use std::io;
use std::path::Path;

use encoding_rs::{DecoderResult, Encoding};

use crate::base::diagnostic::{Diagnostic, Place};

/// The maximum number of bytes examined to guess an encoding.
const SAMPLE_MAX: usize = 64 << 10;

/// An error from reading or decoding a text file.
#[derive(Debug)]
pub(crate) enum ReadError {
    Io(io::Error),
    /// The bytes are neither UTF-8 nor UTF-16 with a byte order mark. `place` is the first character that cannot be decoded.
    Encoding {
        message: String,
        place: Box<Place>,
    },
}

impl ReadError {
    /// Converts this error to a diagnostic for `file`.
    pub(crate) fn diagnostic(&self, file: impl Into<String>) -> Diagnostic {
        match self {
            Self::Io(error) => {
                Diagnostic::error("unreadable", file, format!("cannot read this file: {error}"))
            }
            Self::Encoding { message, place } => Diagnostic::error("encoding", file, message)
                .in_place((**place).clone())
                .hint("save the file as UTF-8"),
        }
    }

    /// Creates an encoding error positioned right after the decoded text `before`. `rest` is shown as the remainder of
    /// the line.
    fn after(before: &str, rest: &str, message: String) -> Self {
        let before = with_line_feeds(before.to_owned());
        let text = format!("{before}{}", rest.split(['\r', '\n']).next().unwrap_or_default());
        Self::Encoding {
            message,
            place: Box::new(Place::of(&text, before.len()..text.ceil_char_boundary(before.len() + 1))),
        }
    }
}

/// Reads and [decodes](decode) a file.
pub(crate) fn read(file: &Path) -> Result<String, ReadError> {
    decode(std::fs::read(file).map_err(ReadError::Io)?)
}

/// Decodes UTF-8, or UTF-16 with a byte order mark. The result has no byte order mark, and its lines end with `\n`.
pub(crate) fn decode(mut bytes: Vec<u8>) -> Result<String, ReadError> {
    if let Some(name) = unsupported_unicode(&bytes) {
        return Err(ReadError::after("", "", format!("this file looks like {name}, which is not supported")));
    }
    if let Some((encoding, length)) = Encoding::for_bom(&bytes) {
        if encoding != encoding_rs::UTF_8 {
            return decode_utf16(encoding, &bytes[length..]).map(with_line_feeds);
        }
        bytes.drain(..length);
    }
    // Use `encoding_rs`, because it validates non-ASCII text several times faster than the standard library.
    match encoding_rs::UTF_8.decode_without_bom_handling_and_without_replacement(&bytes) {
        Some(text) => Ok(with_line_feeds(text.into_owned())),
        None => Err(not_utf8(&bytes)),
    }
}

/// Creates the error for bytes that are not valid UTF-8, including a guess at their actual encoding.
fn not_utf8(bytes: &[u8]) -> ReadError {
    let (valid, rest) = bytes.split_at(Encoding::utf8_valid_up_to(bytes));
    let sample = &bytes[valid.len().saturating_sub(SAMPLE_MAX)..];
    let mut detector = chardetng::EncodingDetector::new();
    detector.feed(&sample[..sample.len().min(2 * SAMPLE_MAX)], false);
    let likely = detector.guess(None, false).name();
    let message = format!("byte 0x{:02X} is not valid UTF-8; this file looks like {likely}", rest[0]);
    ReadError::after(&String::from_utf8_lossy(valid), &String::from_utf8_lossy(rest), message)
}

/// Edits the text of a file that [`decode`] accepts, preserving its encoding, byte order mark and line endings.
pub(crate) fn edit(bytes: &[u8], change: impl FnOnce(String) -> String) -> Vec<u8> {
    let encoding = Encoding::for_bom(bytes).map_or(encoding_rs::UTF_8, |(encoding, _)| encoding);
    let text = change(encoding.decode_without_bom_handling(bytes).0.into_owned());
    if encoding == encoding_rs::UTF_8 {
        return text.into_bytes();
    }
    let to_bytes = if encoding == encoding_rs::UTF_16LE { u16::to_le_bytes } else { u16::to_be_bytes };
    text.encode_utf16().flat_map(to_bytes).collect()
}

fn decode_utf16(encoding: &'static Encoding, bytes: &[u8]) -> Result<String, ReadError> {
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let mut text = String::with_capacity(
        decoder.max_utf8_buffer_length_without_replacement(bytes.len()).unwrap_or_default(),
    );
    match decoder.decode_to_string_without_replacement(bytes, &mut text, true) {
        (DecoderResult::InputEmpty, _) => Ok(text),
        _ => Err(ReadError::after(
            &text,
            "\u{FFFD}",
            format!("this character is not valid {}", encoding.name()),
        )),
    }
}

/// Detects unsupported encodings that could be mistaken for UTF-8 or UTF-16 and decoded as garbage.
fn unsupported_unicode(bytes: &[u8]) -> Option<&'static str> {
    if bytes.starts_with(b"\xFF\xFE\0\0") || bytes.starts_with(b"\0\0\xFE\xFF") {
        return Some("UTF-32");
    }
    // In UTF-16, every other byte of ASCII text is zero.
    let pairs = bytes.chunks_exact(2).take(256);
    let with_zero = pairs.clone().filter(|pair| pair.contains(&0)).count();
    (with_zero >= 3 && 2 * with_zero > pairs.count() && Encoding::for_bom(bytes).is_none())
        .then_some("UTF-16 without a byte order mark")
}

fn with_line_feeds(text: String) -> String {
    if memchr::memchr(b'\r', text.as_bytes()).is_some() {
        text.replace("\r\n", "\n").replace('\r', "\n")
    } else {
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_keeps_the_encoding_and_the_line_endings() {
        let cases: [(&[u8], &[u8]); 3] = [
            (b"\xEF\xBB\xBFa\r\n", b"\xEF\xBB\xBFb\r\n"),
            (b"\xFF\xFEa\0\r\0", b"\xFF\xFEb\0\r\0"),
            (b"\xFE\xFF\0a\0\n", b"\xFE\xFF\0b\0\n"),
        ];
        for (before, after) in cases {
            assert_eq!(edit(before, |text| text.replace('a', "b")), after);
        }
    }
}
