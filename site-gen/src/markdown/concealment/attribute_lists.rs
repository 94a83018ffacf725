//! Finds attribute lists such as `{.hidden #id}`, in a line of text or in the header of a block, and the classes of
//! HTML elements.

use std::ops::Range;

use crate::markdown::html::{self, Token};
use crate::markdown::source::code::Code;

/// An attribute list in a line of text.
pub(super) struct AttributeList<'a> {
    /// The text between the braces.
    pub(super) attributes: &'a str,
    pub(super) range: Range<usize>,
    /// Whether the list directly follows a `]`.
    pub(super) follows_bracket: bool,
    /// The offset of the `[`, if the list belongs to a span such as `[text]{.hidden}`, and its start is beyond doubt.
    pub(super) span_start: Option<usize>,
}

/// Whether the text after a `{` starts like an attribute list. `{hidden}` is a placeholder.
pub(super) fn starts_list(text: &str) -> bool {
    let text = text.trim_start_matches(' ');
    text.starts_with(['.', ':', '#']) || text.starts_with("style=")
}

/// Whether the text between two braces has a class or an attribute with a value. `{ hidden: true }` is a sample.
fn is_list(text: &str) -> bool {
    let is_attribute = |word: &str| {
        word.strip_prefix('.').is_some_and(|class| class.starts_with(char::is_alphabetic))
            || word.split_once('=').is_some_and(|(name, _)| is_name(name))
    };
    starts_list(text) || !text.starts_with('{') && unquoted_words(text).any(is_attribute)
}

fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && word.chars().all(|c| c.is_alphanumeric() || "-_".contains(c))
}

fn unquoted_words(attributes: &str) -> impl Iterator<Item = &str> {
    attributes.trim_start_matches(':').split('"').step_by(2).flat_map(str::split_whitespace)
}

/// Returns the lists in one line of `text`, outside its code. After a span, any text in braces is a list.
pub(super) fn in_line<'a>(text: &'a str, line: Range<usize>, code: &Code) -> Vec<AttributeList<'a>> {
    let mut lists = Vec::new();
    if !text[line.clone()].contains('{') {
        return lists;
    }

    let mut open_brackets = Vec::new();
    let mut last_span = None;
    for (at, mark) in text[line.clone()].match_indices(['[', ']', '{']) {
        let at = line.start + at;
        let (before, rest) = (&text[line.start..at], &text[at + 1..line.end]);
        let is_escaped = !(before.len() - before.trim_end_matches('\\').len()).is_multiple_of(2);
        match mark {
            _ if is_escaped || code.contains(at) => {}
            "[" if is_half_open_interval(rest) => {}
            "[" => open_brackets.push(at),
            "]" => last_span = open_brackets.pop().map(|start| start..at + 1),
            // `{{ .hidden }}` is a template's variable.
            _ if before.ends_with('{') => {}
            _ => {
                let span_start = last_span.take().filter(|span| span.end == at).map(|span| span.start);
                // In `\sqrt[3]{x}`, the braces hold an argument.
                let is_tex = span_start
                    .is_some_and(|start| text[..start].trim_end_matches(char::is_alphabetic).ends_with('\\'));
                let follows_bracket = before.ends_with(']');
                if let Some(length) = rest.find(['{', '}'])
                    && rest[length..].starts_with('}')
                    && (starts_list(rest) || follows_bracket && !is_tex)
                {
                    let (attributes, range) = (rest[..length].trim(), at..at + length + "{}".len());
                    lists.push(AttributeList { attributes, range, follows_bracket, span_start });
                }
            }
        }
    }

    // A `[` that nothing closes may be the real start of any span after it.
    if let Some(unclosed) = open_brackets.first() {
        for list in &mut lists {
            list.span_start = list.span_start.filter(|start| start < unclosed);
        }
    }
    lists
}

/// Whether the text after a `[` continues like `[0, 1)`.
fn is_half_open_interval(text: &str) -> bool {
    let Some(end) = text.find(['[', ']', '(', ')']) else { return false };
    text[end..].starts_with(')') && text[..end].contains(',')
}

/// Returns the attributes in the text after a block's colons or fence. Other braces are part of its title.
pub(super) fn in_header(header: &str) -> &str {
    let header = header.trim_end_matches([':', ' ']);
    let mut at = 0;
    while let Some(start) = find_unquoted(header, at, '{', '`') {
        at = find_unquoted(header, start + 1, '}', '"').unwrap_or(header.len());
        let inside = &header[start + 1..at];
        let follows_title = header[..start].trim_end().contains(' ');
        if !follows_title || is_list(inside) {
            return inside;
        }
    }
    ""
}

/// Returns the offset of the first `mark`, at or after `from`, that is not between two `quote` characters.
fn find_unquoted(text: &str, from: usize, mark: char, quote: char) -> Option<usize> {
    let mut is_quoted = false;
    for (at, character) in text[from..].char_indices() {
        if character == quote {
            is_quoted = !is_quoted;
        } else if character == mark && !is_quoted {
            return Some(from + at);
        }
    }
    None
}

/// Returns the classes among some attributes, such as `a` and `b` in `.a title="x .y" class="b"`.
pub(super) fn classes(attributes: &str) -> Vec<&str> {
    let selectors = unquoted_words(attributes).filter(|word| word.starts_with(['.', '#']));
    let dotted =
        selectors.flat_map(|word| word.split('.').skip(1)).filter_map(|class| class.split('#').next());
    dotted.filter(|class| !class.is_empty()).chain(assigned_classes(attributes)).collect()
}

/// Iterates over the words that would be classes if they had a dot, such as `b` in `.a b c=d`.
pub(super) fn bare_words(attributes: &str) -> impl Iterator<Item = &str> {
    unquoted_words(attributes).filter(|word| is_name(word))
}

/// Returns the classes of a start tag, which may be incomplete.
pub(super) fn element_classes(tag: &str) -> Vec<&str> {
    let assigned = assigned_classes(tag);
    if assigned.is_empty() {
        return assigned;
    }
    match html::tokens(tag).into_iter().next() {
        Some((Token::Open(element), range)) if range.end == tag.len() => {
            let values =
                element.attributes.into_iter().filter(|(name, _)| name == "class" || name == "classname");
            values.flat_map(|(_, value)| split_classes(value)).collect()
        }
        // The tag lacks a quote or its `>`, or has an expression of JSX.
        _ => assigned,
    }
}

/// Returns the classes after each `class=` or `className=` in a text, whether or not it is well formed.
pub(super) fn assigned_classes(text: &str) -> Vec<&str> {
    let mut classes = Vec::new();
    for at in memchr::memchr_iter(b'=', text.as_bytes()) {
        let before = text[..at].trim_end();
        let is_assigned = |name: &str| {
            let (rest, end) =
                before.split_at(before.floor_char_boundary(before.len().saturating_sub(name.len())));
            end.eq_ignore_ascii_case(name) && !rest.ends_with(|c: char| c.is_alphanumeric() || c == '-')
        };
        if !is_assigned("class") && !is_assigned("classname") {
            continue;
        }

        let after = text[at + 1..].trim_start();
        let value = match after.chars().next() {
            Some(quote @ ('"' | '\'')) => after[1..].split(quote).next(),
            _ => after.split(|c: char| c.is_whitespace() || c == '=').next(),
        };
        classes.extend(split_classes(value.unwrap_or_default()));
    }
    classes
}

/// Splits the value of a `class` attribute. A mistyped quote leaves some of the markup around it in the value.
fn split_classes(value: &str) -> impl Iterator<Item = &str> {
    value.split(|c: char| c.is_whitespace() || "\"'“”‘’{}<>".contains(c)).filter(|class| !class.is_empty())
}
