//! Finds the files that a style sheet refers to, and the values that it declares.

use std::ops::Range;

use cssparser::{CowRcStr, ToCss, Token};

use super::allow_list::Resource;
use super::css_tokens::{ITEM_ENDS, split, tokens};
use super::minify;

/// A URL in a style sheet, written either as `url(…)` or as a string in an `@import` or an `image-set(…)`.
#[derive(Debug)]
pub(crate) struct Reference<'a> {
    /// The byte range of the whole token, including `url(` or the quotes.
    pub(crate) span: Range<usize>,
    /// The URL, with its CSS escapes decoded.
    pub(crate) url: CowRcStr<'a>,
    pub(crate) resource: Resource,
    /// Whether the URL is a plain string in an `image-set(…)`.
    pub(crate) is_image_set_string: bool,
}

/// Returns the URLs that a style sheet refers to, in order. Comments and strings that aren't URLs are skipped.
pub(crate) fn references(css: &str) -> Vec<Reference<'_>> {
    let mut found = Vec::new();
    // The name of each open function, in lowercase. It is empty for a plain parenthesis.
    let mut functions: Vec<String> = Vec::new();
    // The name of the at-rule that the token belongs to, in lowercase.
    let mut rule = String::new();

    let mut tokens = tokens(css);
    while let Some((token, mut span)) = tokens.next() {
        // The name may have a vendor's prefix.
        let is_in_image_set = functions.last().is_some_and(|name| name.ends_with("image-set"));
        let is_image_set_string = is_in_image_set && matches!(token, Token::QuotedString(_));

        let mut url = None;
        match token {
            Token::UnquotedUrl(text) => url = Some(text),
            Token::QuotedString(text) if is_in_image_set || rule == "import" => url = Some(text),
            Token::Function(name) if name.eq_ignore_ascii_case("url") => {
                for (argument, argument_span) in tokens.by_ref() {
                    span.end = argument_span.end;
                    match argument {
                        Token::QuotedString(text) => url = url.or(Some(text)),
                        Token::CloseParenthesis => break,
                        _ => {}
                    }
                }
            }
            Token::Function(name) => functions.push(name.to_ascii_lowercase()),
            Token::ParenthesisBlock => functions.push(String::new()),
            Token::CloseParenthesis => _ = functions.pop(),
            Token::AtKeyword(name) => rule = name.to_ascii_lowercase(),
            Token::CloseCurlyBracket => rule.clear(),
            Token::Semicolon if rule != "font-face" => rule.clear(),
            _ => {}
        }

        let resource = match rule.as_str() {
            // A namespace's URL is only a name.
            "namespace" => continue,
            "import" => Resource::Styles,
            "font-face" => Resource::Fonts,
            _ => Resource::Images,
        };
        if let Some(url) = url {
            found.push(Reference { span, url, resource, is_image_set_string });
        }
    }
    found
}

/// Writes `url("…")`, with the characters escaped that would end the string.
pub(crate) fn url(url: &str) -> String {
    format!("url({})", Token::QuotedString(url.into()).to_css_string())
}

/// A declaration and the selector list of its rule.
#[derive(Debug)]
pub(crate) struct Declaration {
    pub(crate) selectors: String,
    pub(crate) property: String,
    pub(crate) value: String,
}

/// Returns the declarations in the innermost blocks of a style sheet.
pub(crate) fn declarations(css: &str) -> Vec<Declaration> {
    let css = minify::css(css);
    let mut found = Vec::new();
    // The selectors and the items of the open block, unless it contains another block.
    let mut innermost: Option<(&str, Vec<&str>)> = None;

    let mut rest = css.as_str();
    while let Some((item, end, after)) = split(rest, ITEM_ENDS) {
        rest = after;
        if end == Token::CurlyBracketBlock {
            innermost = Some((item.trim(), Vec::new()));
        } else if let Some((_, items)) = &mut innermost {
            items.push(item);
        }

        if end == Token::CloseCurlyBracket
            && let Some((selectors, items)) = innermost.take()
        {
            for (property, value) in items.iter().filter_map(|item| item.split_once(':')) {
                found.push(Declaration {
                    selectors: selectors.to_owned(),
                    property: property.trim().to_owned(),
                    value: value.trim().trim_end_matches("!important").trim_end().to_owned(),
                });
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reference_has_its_whole_token_and_its_decoded_url() {
        let css =
            r#"@namespace url(n); @IMPORT "a"; b { c: URL( 'd)' ) url(\68ttp://e) "f" image-set("g" 1x) }"#;
        let references = references(css);
        let found: Vec<_> = references.iter().map(|it| (&css[it.span.clone()], &*it.url)).collect();
        assert_eq!(
            found,
            [("\"a\"", "a"), ("URL( 'd)' )", "d)"), (r"url(\68ttp://e)", "http://e"), ("\"g\"", "g")]
        );
    }

    #[test]
    fn a_written_url_is_read_back_whole() {
        let written = url(r##"a.svg#"),url("b"##);
        let found: Vec<_> = references(&written).iter().map(|it| it.url.to_string()).collect();
        assert_eq!(found, [r##"a.svg#"),url("b"##]);
    }

    #[test]
    fn a_brace_in_a_string_ends_no_block() {
        let found = declarations("@media print { a { content: '}'; --b: red !important } }");
        let found: Vec<_> = found.iter().map(|it| [&it.selectors, &it.property, &it.value]).collect();
        assert_eq!(found, [["a", "content", "'}'"], ["a", "--b", "red"]]);
    }
}
