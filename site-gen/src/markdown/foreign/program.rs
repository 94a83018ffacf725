//! Where the pieces of JavaScript end that MDX has in its text.

use crate::markdown::DEPTH_MAX;

/// More than this, and a brace was never meant to be closed.
const EXPRESSION_MAX: usize = 32_768;
/// Likewise for a tag, without its expressions.
pub(super) const LONGEST: usize = 4_096;

/// The string that a program begins with, unless a part of it is computed.
pub(super) fn quoted(program: &str) -> Option<&str> {
    let quote = program.chars().next().filter(|first| "`\"'".contains(*first))?;
    let (end, _) = program.match_indices(quote).skip(1).find(|(at, _)| !program[..*at].ends_with('\\'))?;
    let text = &program[1..end];
    text.match_indices("${").all(|(at, _)| text[..at].ends_with('\\')).then_some(text)
}

/// The bytes of the imports and exports that a text begins with: up to a blank line outside of brackets and templates.
pub(super) fn program(text: &str) -> usize {
    let (mut depth, mut is_template, mut at, mut first_blank) = (0usize, false, 0, None);
    for line in text.split_inclusive('\n') {
        if line.trim().is_empty() {
            if depth == 0 && !is_template {
                return at - 1;
            }
            if at > *first_blank.get_or_insert(at - 1) + LONGEST {
                break;
            }
        }
        for byte in line.bytes() {
            match byte {
                b'`' => is_template = !is_template,
                b'{' | b'(' | b'[' if !is_template => depth += 1,
                b'}' | b')' | b']' if !is_template => depth = depth.saturating_sub(1),
                _ => {}
            }
        }
        at += line.len();
    }
    first_blank.filter(|_| depth > 0 || is_template).unwrap_or(text.len())
}

/// The bytes of an expression in braces that a text begins with.
pub(super) fn braces(text: &str) -> Option<usize> {
    // A string alone may hold any brace.
    if let Some(quote) = text[1..].chars().next().filter(|first| matches!(first, '"' | '\''))
        && let Some((inside, behind)) = text[2..text.floor_char_boundary(LONGEST)].split_once(quote)
        && behind.starts_with('}')
    {
        return Some(inside.len() + "{''}".len());
    }
    let mut depth = 0usize;
    for (at, byte) in text.bytes().enumerate().take(EXPRESSION_MAX) {
        match byte {
            _ if at > 0
                && matches!(text.as_bytes()[at - 1..], [b'"', _, b'"', ..] | [b'\'', _, b'\'', ..]) => {}
            b'{' if depth == DEPTH_MAX => return None,
            b'{' => depth += 1,
            b'}' if depth == 1 => return Some(at + 1),
            b'}' => depth -= 1,
            _ => {}
        }
    }
    None
}

/// The bytes of the tag that a text begins with, which may have expressions among its attributes.
pub(in crate::markdown) fn component(text: &str) -> Option<usize> {
    if !text[1..].starts_with(|first: char| first.is_ascii_alphabetic()) {
        return None;
    }
    let (mut at, mut expressions) = (1, 0);
    while at < text.len().min(LONGEST + expressions.min(EXPRESSION_MAX)) {
        match text.as_bytes()[at] {
            b'>' => return Some(at + 1),
            b'<' => return None,
            b'{' => {
                let length = braces(&text[at..])?;
                at += length;
                expressions += length;
            }
            quote @ (b'"' | b'\'') => at += text[at + 1..].find(char::from(quote))? + 2,
            _ => at += 1,
        }
    }
    None
}
