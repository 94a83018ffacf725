//! Reads a style sheet as a flat sequence of tokens.

use std::iter;
use std::ops::Range;

use cssparser::{Parser, Token};

/// Returns every token with its byte range, including whitespace, comments, and the contents of blocks.
pub(super) fn tokens(css: &str) -> impl Iterator<Item = (Token<'_>, Range<usize>)> {
    let mut end = 0;
    iter::from_fn(move || {
        // A parser skips a block unless its caller recurses. A new one for each token enters blocks of any depth.
        let start = end;
        let mut parser = Parser::new(&css[start..]);
        let token = parser.next_including_whitespace_and_comments().ok()?.clone();
        end += parser.position().byte_index();
        Some((token, start..end))
    })
}

/// Splits `css` around the first of `delimiters` that is outside parentheses.
pub(super) fn split<'a>(css: &'a str, delimiters: &[Token]) -> Option<(&'a str, Token<'a>, &'a str)> {
    let mut depth = 0_usize;
    for (token, span) in tokens(css) {
        if depth == 0 && delimiters.contains(&token) {
            return Some((&css[..span.start], token, &css[span.end..]));
        }
        match token {
            Token::Function(_) | Token::ParenthesisBlock => depth += 1,
            Token::CloseParenthesis => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    None
}

/// The tokens that end a selector or a declaration.
pub(super) const ITEM_ENDS: &[Token] =
    &[Token::CurlyBracketBlock, Token::Semicolon, Token::CloseCurlyBracket];
