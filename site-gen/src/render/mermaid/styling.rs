//! Removes the styling that the library would reject or misread as content. Flowcharts are read by `flow.rs`, which applies theirs.

use rusty_mermaid_diagrams::DiagramKind;

/// The sequence diagram statements that an `end` closes and the library draws.
const FRAGMENTS: [&str; 6] = ["alt", "break", "critical", "loop", "opt", "par"];

/// Common color names. Mermaid reads the first word after `box` as a color if it is one.
const COLORS: &str = "aqua beige black blue brown coral cyan gold gray green grey ivory lavender lime magenta maroon navy olive \
     orange pink purple red salmon silver teal transparent violet white yellow";

/// Replaces styling with spaces, so that every line stays at its position in the source.
pub(super) fn removed(kind: DiagramKind, text: &str) -> String {
    let keywords: &[&str] = match kind {
        DiagramKind::Sequence => &["link", "links", "properties", "details"],
        DiagramKind::State | DiagramKind::Er => &["style", "classDef", "class", "click"],
        DiagramKind::Class => &["style", "classDef", "cssClass", "click", "link", "callback"],
        _ => return text.to_owned(),
    };
    // For each open block, whether it is only styling.
    let mut blocks = Vec::new();
    // Inside the attributes of an entity or class, and inside a note, a keyword is an ordinary word.
    let mut is_text = false;
    let lines = text.split_inclusive('\n').map(|line| {
        let statement = line.trim().trim_end_matches(';');
        let (first, rest) = statement.split_once(char::is_whitespace).unwrap_or((statement, ""));
        let is_name = rest.trim_start().starts_with(['-', '.', '<', '*', '|', '}', '{', ':']);
        let is_styling = match (kind, first) {
            (DiagramKind::Sequence, "box" | "rect") if !is_name => {
                blocks.push(true);
                true
            }
            (DiagramKind::Sequence, "end") => blocks.pop().unwrap_or(false),
            (DiagramKind::Sequence, _) if FRAGMENTS.contains(&first) => {
                blocks.push(false);
                false
            }
            _ => keywords.contains(&first) && !rest.is_empty() && !is_name && !is_text,
        };
        let opens_text = match kind {
            DiagramKind::State => first == "note" && !rest.contains(':'),
            _ => kind != DiagramKind::Sequence && statement.ends_with('{') && first != "namespace",
        };
        is_text = opens_text || is_text && !matches!(statement, "}" | "end note");
        match kind {
            _ if is_styling => line.bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect(),
            DiagramKind::Sequence => line.to_owned(),
            _ => without_classes(line),
        }
    });
    lines.collect()
}

/// Replaces each `:::name` with spaces.
fn without_classes(line: &str) -> String {
    let mut parts = line.split(":::");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let name = part.split("--").next().unwrap_or_default();
        let length = name.find(|c: char| !c.is_alphanumeric() && !"_-,".contains(c)).unwrap_or(name.len());
        plain += &" ".repeat(":::".len() + length);
        plain += &part[length..];
    }
    plain
}

/// Adds the title of each `box` in `source` to `text`, as a note across the box's participants. `text` has the same lines.
pub(super) fn with_box_titles(source: &str, text: &str) -> String {
    let mut titled = String::with_capacity(text.len());
    let mut open: Option<(&str, Vec<&str>)> = None;
    for (written, line) in source.lines().zip(text.lines()) {
        let mut words = line.split_whitespace();
        if let Some(rest) = written.trim().strip_prefix("box ").filter(|_| line.trim().is_empty()) {
            open = Some((without_color(rest.trim()), Vec::new()));
        } else if let (Some((_, members)), Some("participant" | "actor")) = (&mut open, words.next()) {
            members.extend(words.next());
        } else if let Some((title, members)) = open.take_if(|_| written.trim() == "end")
            && let (Some(first), Some(last)) = (members.first(), members.last())
            && !title.is_empty()
        {
            let ends = if first == last { (*first).to_owned() } else { format!("{first},{last}") };
            titled += &format!("Note over {ends}: {title}");
        }
        titled += line;
        titled.push('\n');
    }
    titled
}

fn without_color(text: &str) -> &str {
    if ["rgb(", "rgba(", "hsl(", "hsla("].iter().any(|function| text.starts_with(function)) {
        return text.split_once(')').map_or(text, |(_, title)| title.trim());
    }
    let (first, title) = text.split_once(' ').unwrap_or((text, ""));
    let first = first.to_ascii_lowercase();
    let name = first.trim_start_matches("light").trim_start_matches("dark");
    if COLORS.split(' ').any(|color| color == name) { title.trim() } else { text }
}
