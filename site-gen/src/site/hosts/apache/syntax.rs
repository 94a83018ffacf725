//! The lines, words, sections and patterns of an `.htaccess` file.

use crate::site::hosts::pattern::escaped;

/// The requests to which a section or a directive applies.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Condition {
    Always,
    /// The request has a method that readers don't use.
    Never,
    Unknown,
    /// The URL's path matches this lookahead at its start.
    Path(String),
    /// Like `Path`, for the path of the file that is served.
    File(String),
}

/// Returns the condition of a section, given its tag without the angle brackets.
pub(super) fn section(tag: &str) -> Condition {
    let words = words(tag);
    let name = words.first().map(|name| name.to_lowercase()).unwrap_or_default();
    let file =
        |pattern: &str| Condition::File(format!("(?=.*/(?=[^/]*$).*?(?:{}))", anchored(pattern, "(?<=/)")));
    match (name.as_str(), words.get(1..).unwrap_or_default()) {
        ("files", ["~", pattern]) | ("filesmatch", [pattern]) => file(pattern),
        ("files", [glob]) => {
            let wildcards = [(r"\*", ".*"), (r"\?", "."), (r"\[!", "[^"), (r"\[", "["), (r"\]", "]")];
            let pattern =
                wildcards.iter().fold(escaped(glob), |pattern, (from, to)| pattern.replace(from, to));
            file(&format!("^{pattern}$"))
        }
        ("limit", methods) if !methods.contains(&"GET") => Condition::Never,
        ("limitexcept", methods) if methods.contains(&"GET") => Condition::Never,
        ("if", [expression]) => uri_test(expression).unwrap_or(Condition::Unknown),
        ("if" | "elseif" | "else" | "files" | "filesmatch", _) => Condition::Unknown,
        _ => Condition::Always,
    }
}

/// Parses an expression that only compares the URL's path with a regular expression, as in `%{REQUEST_URI} =~ m#^/a#`.
fn uri_test(expression: &str) -> Option<Condition> {
    let ["%{REQUEST_URI}", operator @ ("=~" | "!~"), literal] = words(expression)[..] else { return None };
    let literal = literal.trim_prefix('m');
    let delimiter = literal.chars().next()?;
    let (pattern, flags) = literal.strip_prefix(delimiter)?.rsplit_once(delimiter)?;
    Some(Condition::Path(format!("(?{}.*?(?{flags}:{pattern}))", &operator[..1])))
}

pub(super) fn path_matches(pattern: &str) -> Condition {
    Condition::Path(format!("(?=.*?(?:{pattern}))"))
}

/// Whether a pattern names a single page: it ends with an anchor or with `index.html`, and repeats only slashes.
pub(super) fn matches_one_page(pattern: &str) -> bool {
    let has_end = pattern.starts_with('=') || pattern.ends_with('$') || pattern.ends_with("index\\.html");
    let repeats = pattern.match_indices(['*', '+']).any(|(at, _)| !pattern[..at].ends_with('/'));
    has_end && !repeats && !pattern.starts_with('!')
}

/// Splits a leading `!` from a pattern. Returns the sign of the equivalent lookahead, and the rest.
pub(super) fn negation(pattern: &str) -> (char, &str) {
    pattern.strip_prefix('!').map_or(('=', pattern), |rest| ('!', rest))
}

/// Replaces each `^` anchor in a regular expression with `start`.
pub(super) fn anchored(pattern: &str, start: &str) -> String {
    let parts = pattern.char_indices().map(|(at, character)| match character {
        '^' if !pattern[..at].ends_with(['[', '\\']) => start,
        _ => &pattern[at..at + character.len_utf8()],
    });
    parts.collect()
}

/// Returns each directive with its byte offset. A backslash at the end of a line continues it.
pub(super) fn directives(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut lines = crate::site::hosts::netlify::lines(text);
    std::iter::from_fn(move || {
        let (start, mut line) = lines.next()?;
        while line.ends_with('\\')
            && let Some((offset, next)) = lines.next()
        {
            line = &text[start..offset + next.len()];
        }
        Some((start, line))
    })
}

/// Splits a directive at spaces that are neither quoted nor escaped, and removes the quotes.
pub(super) fn words(directive: &str) -> Vec<&str> {
    let (mut words, mut rest) = (Vec::new(), directive.trim());
    while let Some(first) = rest.chars().next() {
        let is_quoted = matches!(first, '"' | '\'');
        let text = if is_quoted { &rest[1..] } else { rest };
        let is_end = |&(at, character): &(usize, char)| {
            let is_delimiter = if is_quoted { character == first } else { character.is_ascii_whitespace() };
            is_delimiter && (matches!(character, '\r' | '\n') || !text[..at].ends_with('\\'))
        };
        let end = text.char_indices().find(is_end).map_or(text.len(), |(at, _)| at);
        words.extend(Some(&text[..end]).filter(|word| *word != "\\"));
        rest = text.get(end + 1..).unwrap_or_default().trim_start();
    }
    words
}
