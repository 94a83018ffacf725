//! Recognizes styling statements in charts, where a label can start with the same word.

use rusty_mermaid_diagrams::DiagramKind;

use super::{Line, calendar};

/// CSS properties that also stand for their longhands, such as `stroke-width`.
const PROPERTIES: &str = "animation background border color cursor display fill filter font height margin opacity \
     outline padding rx ry stroke transform visibility width";

/// Prefixes of CSS properties that are ordinary words without the hyphen.
const PREFIXES: [&str; 8] = ["box-", "letter-", "line-", "max-", "min-", "text-", "white-", "word-"];

/// The lines that are not `style`, `classDef`, `linkStyle` or `class` statements.
pub(super) fn removed<'a>(kind: DiagramKind, body: &[Line<'a>]) -> Vec<Line<'a>> {
    let classes: Vec<&str> = body
        .iter()
        .filter_map(|line| match line.split() {
            ("classDef", rest) => split_targets(rest),
            _ => None,
        })
        .flat_map(|(names, _)| names.split(',').map(str::trim))
        .collect();
    // In these kinds, `class a x` is also a valid label. It is styling only if the diagram defines `x`.
    let has_bare_labels = matches!(kind, DiagramKind::Mindmap | DiagramKind::Timeline);
    let is_styling = |line: Line<'a>| {
        let (keyword, rest) = line.split();
        let Some((_, rest)) = split_targets(rest.trim_end_matches(';')) else { return false };
        match keyword {
            "style" => is_css(rest),
            "classDef" | "linkStyle" => {
                rest.starts_with("interpolate ") || !rest.starts_with(':') && rest.contains(':')
            }
            "class" if has_bare_labels => rest.split(',').all(|name| classes.contains(&name.trim())),
            "class" => !line.text.contains(':'),
            _ => false,
        }
    };
    body.iter().copied().filter(|line| !is_styling(*line)).collect()
}

/// Splits off the targets of a statement: one name, a quoted name, or a comma-separated list.
fn split_targets(text: &str) -> Option<(&str, &str)> {
    let (targets, rest) = match text.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"')?,
        None => {
            let mut spaces = text.match_indices(char::is_whitespace);
            let (end, _) = spaces.find(|(at, _)| !text[..*at].trim_end().ends_with(','))?;
            text.split_at(end)
        }
    };
    (!targets.contains(':')).then_some((targets, rest.trim()))
}

/// Whether `text` is a list of CSS declarations, such as `fill:#f9f,stroke-width:2px`.
fn is_css(text: &str) -> bool {
    let Some((property, value)) = text.split_once(':') else { return false };
    let shorthand = property.split('-').next().unwrap_or_default();
    let is_known = PROPERTIES.split(' ').any(|known| known == shorthand)
        || PREFIXES.iter().any(|prefix| property.starts_with(*prefix));
    // `style header color: 3d` is a Gantt task.
    if !is_known || calendar::after(0, value.trim()).is_some() {
        return false;
    }
    // Only a few values can contain commas. Otherwise, commas separate the fields of a Gantt task.
    let mut is_list = false;
    text.split([',', ';']).map(str::trim).filter(|part| !part.is_empty()).all(|part| {
        let Some((name, value)) = part.split_once(':') else { return is_list };
        is_list = value.contains('(') || matches!(name, "stroke-dasharray" | "font-family");
        name.chars().all(|c| c.is_ascii_alphabetic() || c == '-')
    })
}
