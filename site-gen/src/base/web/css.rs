//! Finds the files that a style sheet refers to, and the values that it declares.

use std::ops::Range;

use super::allow_list::Resource;
use super::minify;

/// A URL in a style sheet, written either as `url(…)` or as a string in an `@import` or an `image-set(…)`.
#[derive(Debug)]
pub(crate) struct Reference<'a> {
    /// The byte range of the whole token, including `url(` or the quotes.
    pub(crate) span: Range<usize>,
    pub(crate) url: &'a str,
    pub(crate) resource: Resource,
    /// Whether the URL is a plain string in an `image-set(…)`.
    pub(crate) is_image_set_string: bool,
}

/// Returns the URLs that a style sheet refers to, in order. Comments and strings that aren't URLs are skipped.
pub(crate) fn references(css: &str) -> Vec<Reference<'_>> {
    // For each open parenthesis, whether it belongs to `image-set` or a vendor-prefixed variant.
    let mut functions: Vec<bool> = Vec::new();
    let mut found = Vec::new();
    let mut at = 0;
    let mut rule = "";

    while let Some(first) = css[at..].chars().next() {
        let rest = &css[at..];
        let mut url = None;
        let is_image_set_string = matches!(first, '"' | '\'') && functions.last() == Some(&true);
        let length = match first {
            '/' if rest.starts_with("/*") => rest[2..].find("*/").map_or(rest.len(), |end| end + 4),
            '"' | '\'' => {
                let (text, length) = string(rest, first);
                url = Some(text).filter(|_| rule == "@import" || is_image_set_string);
                length
            }
            'u' | 'U' if rest.get(..4).is_some_and(|name| name.eq_ignore_ascii_case("url(")) => {
                let (text, length) = url_token(rest);
                url = Some(text).filter(|_| rule != "@namespace");
                length
            }
            '(' => {
                let name = css.get(at.saturating_sub("image-set".len())..at);
                functions.push(name.is_some_and(|name| name.eq_ignore_ascii_case("image-set")));
                1
            }
            ')' => {
                functions.pop();
                1
            }
            '@' => {
                let end = rest[1..].find(|c: char| !c.is_ascii_alphabetic() && c != '-');
                rule = &rest[..end.map_or(rest.len(), |end| end + 1)];
                rule.len()
            }
            '}' | ';' if first == '}' || rule != "@font-face" => {
                rule = "";
                1
            }
            _ => first.len_utf8(),
        };

        let resource = match rule {
            "@import" => Resource::Styles,
            "@font-face" => Resource::Fonts,
            _ => Resource::Images,
        };
        found.extend(url.map(|url| Reference { span: at..at + length, url, resource, is_image_set_string }));
        at += length;
    }
    found
}

/// Parses the quoted string at the start of `text`. Returns its contents and its length in bytes, including the quotes.
fn string(text: &str, quote: char) -> (&str, usize) {
    let mut is_escaped = false;
    for (at, character) in text.char_indices().skip(1) {
        if character == quote && !is_escaped {
            return (&text[1..at], at + 1);
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    (&text[1..], text.len())
}

/// Parses the `url(…)` token at the start of `text`. Returns the URL and the token's length in bytes.
fn url_token(text: &str) -> (&str, usize) {
    let inside = text["url(".len()..].trim_start();
    let (url, length) = match inside.chars().next() {
        Some(quote @ ('"' | '\'')) => string(inside, quote),
        _ => {
            let end = inside.find(')').unwrap_or(inside.len());
            (inside[..end].trim_end(), end)
        }
    };
    let end = text.len() - inside.len() + length;
    (url, text[end..].find(')').map_or(text.len(), |parenthesis| end + parenthesis + 1))
}

/// A declaration and the selector list of its rule.
#[derive(Debug)]
pub(crate) struct Declaration {
    pub(crate) selectors: String,
    pub(crate) property: String,
    pub(crate) value: String,
}

/// Returns the declarations in the innermost blocks of a style sheet. As a known limitation, braces inside strings are
/// treated as block delimiters.
pub(crate) fn declarations(css: &str) -> Vec<Declaration> {
    let css = minify::css(css);
    let mut found = Vec::new();
    for (head, block) in css.split('}').filter_map(|rule| rule.rsplit_once('{')) {
        let selectors = head.rsplit(['{', ';']).next().unwrap_or_default().trim();
        found.extend(block.split(';').filter_map(|it| it.split_once(':')).map(|(property, value)| {
            Declaration {
                selectors: selectors.to_owned(),
                property: property.trim().to_owned(),
                value: value.trim().trim_end_matches("!important").trim_end().to_owned(),
            }
        }));
    }
    found
}
