//! Escapes text for HTML.

/// Escapes `&`, `<`, `>` and `"`, for element content and double-quoted attributes.
#[must_use]
pub(crate) fn escaped(text: &str) -> String {
    escape(text, "&quot;")
}

/// Escapes `&`, `<` and `>`, for element content only.
#[must_use]
pub(crate) fn escaped_text(text: &str) -> String {
    escape(text, "\"")
}

/// Appends text with `&`, `<` and `>` escaped, for element content only.
pub(crate) fn push_escaped(text: &str, html: &mut String) {
    push(text, "\"", html);
}

fn escape(text: &str, quote: &str) -> String {
    let mut html = String::with_capacity(text.len() + text.len() / 16);
    push(text, quote, &mut html);
    html
}

fn push(text: &str, quote: &str, html: &mut String) {
    let mut written = 0;
    for (at, byte) in text.bytes().enumerate() {
        let entity = match byte {
            b'&' => "&amp;",
            b'<' => "&lt;",
            b'>' => "&gt;",
            b'"' => quote,
            _ => continue,
        };
        html.push_str(&text[written..at]);
        html.push_str(entity);
        written = at + 1;
    }
    html.push_str(&text[written..]);
}
