//! Helpers for recognizing and percent-decoding URLs.

/// Whether a string starts with `http://` or `https://`, as a site's URL must.
#[must_use]
pub fn is_address(url: &str) -> bool {
    url.starts_with("https://") || url.starts_with("http://")
}

/// Decodes percent escapes. Returns the text unchanged if the result is not UTF-8.
pub(crate) fn decoded(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.as_bytes();
    while let Some((&byte, tail)) = rest.split_first() {
        let escape = tail.get(..2).filter(|_| byte == b'%').and_then(|hex| std::str::from_utf8(hex).ok());
        match escape.and_then(|hex| u8::from_str_radix(hex, 16).ok()) {
            Some(escaped) => {
                bytes.push(escaped);
                rest = &tail[2..];
            }
            None => {
                bytes.push(byte);
                rest = tail;
            }
        }
    }
    String::from_utf8(bytes).unwrap_or_else(|_| text.to_owned())
}

/// Returns a URL's fragment with its `#`, or an empty string. The result can be written in a Markdown link.
pub(crate) fn fragment(url: &str) -> String {
    url.find('#').map_or_else(String::new, |at| for_markdown(&url[at..]))
}

/// Percent-encodes the characters that would end the destination of a Markdown link.
pub(crate) fn for_markdown(url: &str) -> String {
    let is_balanced = url.matches('(').count() == url.matches(')').count();
    let url = url.replace(' ', "%20");
    if is_balanced { url } else { url.replace('(', "%28").replace(')', "%29") }
}
