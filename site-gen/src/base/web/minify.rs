//! Removes comments and indentation from scripts and style sheets.

use cssparser::Token;

use super::css_tokens::tokens;

/// Removes indentation, comment-only lines, and type annotations from a script. Use this only for the built-in scripts, because it could
/// change the contents of a multiline template literal.
#[must_use]
pub(crate) fn script(script: &str) -> String {
    let mut text = String::new();
    let mut is_in_block = false;
    for line in script.lines().map(str::trim) {
        // Keep a line on which code follows the comment, as in a JSDoc type cast.
        is_in_block |=
            line.starts_with("/*") && line.split_once("*/").is_none_or(|(_, rest)| rest.is_empty());
        if !is_in_block && !line.is_empty() && !line.starts_with("//") {
            let mut pieces = line.split("/** @type ");
            text.extend(pieces.next());
            text.extend(
                pieces.map(|piece| piece.split_once("*/").map_or(piece, |(_, code)| code.trim_start())),
            );
            text.push('\n');
        }
        is_in_block &= !line.ends_with("*/");
    }
    text
}

/// Minifies a style sheet without changing its meaning. Strings, unquoted URLs, and comments that begin with `/*!`,
/// such as licenses, are preserved.
#[must_use]
pub(crate) fn css(sheet: &str) -> String {
    let mut text = String::with_capacity(sheet.len());
    let mut previous = None;
    // The shortest text with the same effect as what was dropped since the previous token.
    let mut gap = "";

    for (token, span) in tokens(sheet) {
        match token {
            // A string without its closing quote ends at a line break.
            Token::WhiteSpace(_) if matches!(previous, Some(Token::BadString(_))) => text.push('\n'),
            Token::WhiteSpace(_) => gap = " ",
            // A comment separates two tokens without being a descendant combinator.
            Token::Comment(comment) if !comment.starts_with('!') => {
                if gap.is_empty() {
                    gap = "/**/";
                }
            }
            _ => {
                // A block's last declaration needs no semicolon.
                if token == Token::CloseCurlyBracket && previous == Some(Token::Semicolon) {
                    text.pop();
                }
                if previous.as_ref().is_some_and(needs_gap) && needs_gap(&token) {
                    text.push_str(gap);
                }
                text.push_str(&sheet[span]);
                previous = Some(token);
                gap = "";
            }
        }
    }
    text
}

/// Returns whether removing the space beside a token could change the style sheet's meaning.
fn needs_gap(token: &Token) -> bool {
    !matches!(token, Token::CurlyBracketBlock | Token::CloseCurlyBracket | Token::Semicolon | Token::Comma)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_are_removed_and_code_is_kept() {
        let text = "// Why.\n/** What.\n * @param */\nfunction f() {\n  // Why here.\n\n  return \"//\"; // how\n}\n";
        assert_eq!(script(text), "function f() {\nreturn \"//\"; // how\n}\n");
    }

    #[test]
    fn a_line_that_starts_with_a_type_cast_is_code() {
        let text = "/** @type {A} */ (a).b((/** @type {C} */ c) => c);\nd();\n";
        assert_eq!(script(text), "(a).b((c) => c);\nd();\n");
    }

    #[test]
    fn minifying_a_style_sheet_preserves_its_meaning() {
        for (sheet, slim) in [
            (
                "/* a */\na b > c,\nd {\n  color: red;\n  margin: 0 1px;\n}\n",
                "a b > c,d{color: red;margin: 0 1px}",
            ),
            ("a { b: c\\; }", "a{b: c\\;}"),
            ("a { content: \"/* ; */  {\\\"  }\" }", "a{content: \"/* ; */  {\\\"  }\"}"),
            ("a{b:url(x,  y/*z*/;)  c}", "a{b:url(x,  y/*z*/;) c}"),
            ("a/* x */.b /* x */ .c", "a/**/.b .c"),
            ("/*! MIT */ a { b: calc(1px + 2px) }", "/*! MIT */ a{b: calc(1px + 2px)}"),
            ("a :hover { } .\\32  b{}", "a :hover{}.\\32  b{}"),
            (".a\\ { }", ".a\\ {}"),
            ("a { b: c /* never closed", "a{b: c"),
            ("a { b: \"never closed\n c: d }", "a{b: \"never closed\nc: d}"),
        ] {
            assert_eq!(css(sheet), slim, "{sheet}");
        }
    }
}
