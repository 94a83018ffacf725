//! Rewrites flowcharts.

use super::StandIns;
use super::styling::first_word;

const DIRECTIONS: [&str; 9] = ["TB", "TD", "BT", "LR", "RL", "<", ">", "^", "V"];

/// The delimiters of labels, longest first.
const DELIMITERS: [(&str, &str); 15] = [
    ("(((", ")))"),
    ("((", "))"),
    ("([", "])"),
    ("[[", "]]"),
    ("[(", ")]"),
    ("{{", "}}"),
    ("[/", "/]"),
    ("[/", "\\]"),
    ("[\\", "\\]"),
    ("[\\", "/]"),
    ("(", ")"),
    ("[", "]"),
    ("{", "}"),
    ("|", "|"),
    (">", "]"),
];

fn direction(header: &str) -> &str {
    let statement = header.split([';', '%']).next().unwrap_or_default();
    statement.split_whitespace().nth(1).unwrap_or_default()
}

/// Rejects an unknown direction, which `merman` would draw as a node.
pub(super) fn check_direction(header: &str) -> Result<(), String> {
    match direction(header) {
        word if word.is_empty() || DIRECTIONS.contains(&word.to_ascii_uppercase().as_str()) => Ok(()),
        word => Err(format!("`{word}` is not a direction; use `TD`, `BT`, `LR` or `RL`")),
    }
}

pub(super) fn rewrite(header: &mut String, body: &mut [String], is_repaired: bool, stand_ins: &mut StandIns) {
    let direction = direction(header);
    if direction.len() == 2 {
        *header =
            header.replacen(&format!(" {direction}"), &format!(" {}", direction.to_ascii_uppercase()), 1);
    }
    if !is_repaired {
        return;
    }
    let mut is_in_string = false;
    for line in std::iter::once(header).chain(body) {
        line.truncate(line.trim_end().len());
        let has_open_quote = line.matches('"').count() % 2 == 1;
        let has_labels = match first_word(line) {
            ("style" | "classDef" | "linkStyle", _) => false,
            ("subgraph", title) => title.contains('['),
            _ => true,
        };
        if has_labels && !is_in_string && !has_open_quote {
            *line = quote_labels(line, stand_ins);
        }
        is_in_string ^= has_open_quote;
    }
}

/// Quotes every label of a line, so that it can contain brackets and quotes.
fn quote_labels(line: &str, stand_ins: &mut StandIns) -> String {
    let mut quoted = String::with_capacity(line.len());
    let mut rest = line;
    while let Some(c) = rest.chars().next() {
        let follows_name = quoted.ends_with(|c: char| c.is_alphanumeric() || c == '_');
        let can_open = match c {
            // The `>` of a tag such as `<br>` doesn't open a label.
            '>' => follows_name && !quoted.contains('<'),
            _ => !quoted.ends_with('@'),
        };
        let label = DELIMITERS.iter().filter(|_| can_open).find_map(|(open, close)| {
            let after = rest.strip_prefix(open)?;
            let (label, tail) = after.split_at(label_end(after, close)?);
            Some((open, label.trim(), close, &tail[close.len()..]))
        });

        if let Some((open, label, close, tail)) = label {
            let label = label.strip_circumfix('"', '"').unwrap_or(label);
            let label = if label.is_empty() { " ".to_owned() } else { stand_ins.hide(label, |c| c == '"') };
            quoted += &format!("{open}\"{label}\"{close}");
            rest = tail;
        } else if can_open && "([{".contains(c) {
            // The label has no end, so the line cannot be repaired.
            return quoted + rest;
        } else {
            let string_length = rest.strip_prefix('"').and_then(|after| after.find('"')).map(|end| end + 2);
            let (copied, tail) =
                rest.split_at(string_length.or_else(|| edge_length(rest)).unwrap_or(c.len_utf8()));
            // `merman` rejects these characters in names, although Mermaid accepts them.
            quoted += &stand_ins.hide(copied, |c| copied.len() == 1 && "*!$'+?".contains(c));
            rest = tail;
        }
    }
    quoted
}

/// The length of the edge at the start of `text`. It includes the label of an edge such as `-- f(x) -->`.
fn edge_length(text: &str) -> Option<usize> {
    let line_length = |text: &str| text.find(|c| !"-=.".contains(c)).unwrap_or(text.len());
    let (_, close) =
        [("--", "--"), ("==", "=="), ("-.", ".-")].into_iter().find(|(open, _)| text.starts_with(open))?;
    let after = &text[line_length(text)..];
    let has_label = line_length(text) == 2 && !after.starts_with(['>', 'x', 'o']);
    let label = after.find(close).filter(|_| has_label).map_or(0, |end| end + line_length(&after[end..]));
    Some(line_length(text) + label)
}

/// The offset of the delimiter that ends a label. Delimiters in quotes or in nested brackets are skipped.
fn label_end(text: &str, close: &str) -> Option<usize> {
    let (mut depth, mut is_quoted) = (0_usize, false);
    for (at, c) in text.char_indices() {
        match c {
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            _ if depth == 0 && text[at..].starts_with(close) => return Some(at),
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            // An unmatched bracket means that the label has a shorter delimiter, as in `[/path]`.
            ')' | ']' | '}' if close.len() > 1 => return None,
            _ => {}
        }
    }
    None
}
