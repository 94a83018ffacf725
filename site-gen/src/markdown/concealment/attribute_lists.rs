//! Finds attribute lists such as `{.hidden #id}`, in a line of text or in the header of a block.

use std::ops::Range;

use crate::markdown::source::code::Code;

/// An attribute list in a line of text.
pub(super) struct AttributeList<'a> {
    /// The text between the braces.
    pub(super) attributes: &'a str,
    pub(super) range: Range<usize>,
    /// The offset of the `[`, if the list belongs to a span such as `[text]{.hidden}`.
    pub(super) span_start: Option<usize>,
}

/// Whether the text after a `{` starts like an attribute list. `{hidden}` is a placeholder.
pub(super) fn starts_list(text: &str) -> bool {
    let text = text.trim_start_matches(' ');
    text.starts_with(['.', ':', '#']) || text.starts_with("style=")
}

/// Returns the lists in one line of `text`, outside its code.
pub(super) fn in_line<'a>(text: &'a str, line: Range<usize>, code: &Code) -> Vec<AttributeList<'a>> {
    let mut lists = Vec::new();
    if !text[line.clone()].contains('{') {
        return lists;
    }

    let mut open_brackets = Vec::new();
    let mut last_span = None;
    for (at, mark) in text[line.clone()].match_indices(['[', ']', '{']) {
        let at = line.start + at;
        match mark {
            _ if code.contains(at) => {}
            "[" => open_brackets.push(at),
            "]" => last_span = open_brackets.pop().map(|start| start..at + 1),
            // `{{ .hidden }}` is a template's variable.
            _ if text[..at].ends_with(['{', '\\']) => {}
            _ => {
                let rest = &text[at + 1..line.end];
                if let Some(length) = rest.find(['{', '}'])
                    && rest[length..].starts_with('}')
                    && starts_list(rest)
                {
                    let span_start = last_span.take().filter(|span| span.end == at).map(|span| span.start);
                    let range = at..at + length + "{}".len();
                    lists.push(AttributeList { attributes: rest[..length].trim(), range, span_start });
                }
            }
        }
    }
    lists
}

/// Returns the attributes in the text after a block's colons or fence. Other braces are part of its title.
pub(super) fn in_header(header: &str) -> &str {
    let header = header.trim_end_matches([':', ' ']);
    let is_outside_code = |at: &usize| header[..*at].matches('`').count().is_multiple_of(2);
    let Some(start) = header.match_indices('{').map(|(at, _)| at).find(is_outside_code) else { return "" };

    let rest = &header[start + 1..];
    let follows_title = header[..start].trim_end().contains(' ');
    if follows_title && !(starts_list(rest) && rest.ends_with('}')) {
        return "";
    }
    // A brace in a quoted value doesn't end the list.
    let is_outside_quotes = |at: &usize| rest[..*at].matches('"').count().is_multiple_of(2);
    &rest[..rest.match_indices('}').map(|(at, _)| at).find(is_outside_quotes).unwrap_or(rest.len())]
}

/// Returns the classes among some attributes, such as `a` and `b` in `.a title="x .y" class="b"`.
pub(super) fn classes(attributes: &str) -> Vec<&str> {
    let unquoted = attributes.trim_start_matches(':').split('"').step_by(2).flat_map(str::split_whitespace);
    let selectors = unquoted.filter(|word| word.starts_with(['.', '#']));
    let dotted =
        selectors.flat_map(|word| word.split('.').skip(1)).filter_map(|class| class.split('#').next());

    let value = ["class=", "className="].iter().find_map(|name| Some(attributes.split_once(name)?.1));
    let written = value.and_then(|value| match value.strip_prefix(['"', '\'']) {
        Some(quoted) => quoted.split(['"', '\'']).next(),
        None => value.split_whitespace().next(),
    });
    dotted.chain(written.unwrap_or_default().split_whitespace()).filter(|class| !class.is_empty()).collect()
}
