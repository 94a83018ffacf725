//! Fallbacks for two features that supported versions of Safari lack: `light-dark()` (before 17.5), and alternative text
//! in `content` (before 17.4).

use cssparser::Token;

use super::css_tokens::{ITEM_ENDS, split};

const FUNCTION: &str = "light-dark(";
const UNSUPPORTED: &str = "@supports not (color:light-dark(red,red))";

/// Adds a fallback for each declaration of a minified style sheet that needs one.
///
/// A browser skips a declaration that it can't parse, so the fallback precedes it. But a custom property accepts any
/// value, so its fallback is in a conditional copy of the rule.
#[must_use]
pub(crate) fn add(sheet: &str) -> String {
    let mut text = String::with_capacity(sheet.len());
    // The selector of each open rule, and the fallbacks for its custom properties.
    let mut open_rules: Vec<(&str, String)> = Vec::new();
    let mut rest = sheet;

    while let Some((item, delimiter, after)) = split(rest, ITEM_ENDS) {
        if delimiter == Token::CurlyBracketBlock {
            open_rules.push((item, String::new()));
        } else if let Some((_, properties)) = open_rules.last_mut()
            && let Some(fallback) = with_light_colors(item).or_else(|| without_alternative_text(item))
        {
            let target = if item.starts_with("--") { properties } else { &mut text };
            target.extend([&fallback, ";"]);
        }

        text.push_str(&rest[..rest.len() - after.len()]);
        rest = after;

        if delimiter == Token::CloseCurlyBracket
            && let Some((selector, properties)) = open_rules.pop()
            && !properties.is_empty()
        {
            text.extend([UNSUPPORTED, "{", selector, "{", &properties, "}}"]);
        }
    }

    text + rest
}

/// Replaces each call of `light-dark()` with its first argument. Returns `None` if there is no call, or one is malformed.
fn with_light_colors(declaration: &str) -> Option<String> {
    let mut text = String::new();
    let mut rest = declaration;
    while let Some((before, arguments)) = rest.split_once(FUNCTION) {
        let (light, _, dark) = split(arguments, &[Token::Comma])?;
        text.extend([before, light]);
        (_, _, rest) = split(dark, &[Token::CloseParenthesis])?;
    }

    (!text.is_empty()).then(|| text + rest)
}

/// Shortens `content: "a" / "b"` to `content: "a"`. Returns `None` for any other declaration.
fn without_alternative_text(declaration: &str) -> Option<String> {
    let (value, ..) = split(declaration.strip_prefix("content:")?, &[Token::Delim('/')])?;
    Some(format!("content:{}", value.trim_end()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_property_is_preceded_by_its_light_value() {
        let declaration = "b: 0 light-dark(rgb(1,2,3),rgb(4,5,6)),1px light-dark(red,tan)";
        assert_eq!(
            add(&format!("a{{{declaration}}}")),
            format!("a{{b: 0 rgb(1,2,3),1px red;{declaration}}}")
        );
    }

    #[test]
    fn a_custom_property_is_overridden_directly_after_its_rule() {
        let rule = "/*! Ann's */@media print{a{--b: light-dark(red,tan);c{content: \"\\\"}\"}}";
        assert_eq!(add(&format!("{rule}d{{}}}}")), format!("{rule}{UNSUPPORTED}{{a{{--b: red;}}}}d{{}}}}"));
    }

    #[test]
    fn content_is_preceded_by_its_value_without_alternative_text() {
        assert_eq!(add("a{content: '/' / ''}"), "a{content: '/';content: '/' / ''}");
        assert_eq!(add("a{content: '/';grid-row: 1 / 2}"), "a{content: '/';grid-row: 1 / 2}");
    }

    #[test]
    fn conditions_and_malformed_sheets_are_unchanged() {
        for sheet in [
            "a{@supports (color:light-dark(a,b)){c: d}}",
            "a{b: light-dark(c)}",
            "}a{b: \"é",
            "a{b: url(c;d)}",
        ] {
            assert_eq!(add(sheet), sheet);
        }
    }
}
