//! Rewrites sequence diagrams.

use foldhash::HashMap;

use super::super::font;
use super::super::library::Spacing;
use super::StandIns;
use super::styling::first_word;

/// The keywords of sequence diagram blocks, which take the rest of the line as their label.
const BLOCKS: [&str; 9] = ["alt", "and", "break", "critical", "else", "loop", "opt", "option", "par"];

/// Keywords that are also plausible names of participants.
const NAMES: [&str; 6] = ["box", "details", "link", "links", "properties", "rect"];

/// The parts of `sender->>+receiver: text`.
struct Message<'a> {
    sender: &'a str,
    receiver: &'a str,
    /// The byte offset of the `+` or `-` activation marker, or of the receiver if there is no marker.
    sign: usize,
}

fn message(line: &str) -> Option<Message<'_>> {
    let head = line.split(':').next()?;
    let (start, arrow) =
        ["->>", "->", "-x", "-)"].iter().find_map(|arrow| Some((head.find(arrow)?, arrow)))?;
    let receiver = head[start + arrow.len()..].trim_start();
    let is_block =
        BLOCKS.contains(&first_word(line).0) || matches!(first_word(line).0, "participant" | "actor");
    (!is_block).then(|| Message {
        sender: head[..start].trim_end_matches(['-', '<']).trim(),
        receiver: receiver.trim_start_matches(['+', '-']).trim(),
        sign: head.len() - receiver.len(),
    })
}

pub(super) fn rewrite(body: &mut [String], is_repaired: bool, spacing: Spacing, stand_ins: &mut StandIns) {
    if is_repaired {
        rename_keywords(body, stand_ins);
        drop_unmatched_deactivations(body);
    }

    let mut frames = 0_usize;
    for line in body {
        let (keyword, rest) = first_word(line);
        match keyword {
            "alt" | "break" | "critical" | "loop" | "opt" | "par" | "rect" => frames += 1,
            "end" => frames = frames.saturating_sub(1),
            _ => {}
        }

        let has_text = keyword.eq_ignore_ascii_case("note") || message(line).is_some();
        let is_statement = |part: &str| part.trim() == "end" || part.contains(':') && message(part).is_some();
        let has_several_statements = line.split(';').skip(1).any(is_statement);
        *line = match line.split_once(':') {
            _ if has_several_statements => continue,
            Some((head, text)) if has_text => {
                // A note over two participants is widened after the layout, when a frame can no longer grow with it.
                let is_confined = frames > 0 && keyword.eq_ignore_ascii_case("note") && head.contains(',');
                let width =
                    if is_confined { spacing.pick(6.5, 11.5, 17.0) } else { spacing.pick(10.0, 20.0, 20.0) };
                format!("{head}: {}", wrap(&protect(text, stand_ins), width, stand_ins))
            }
            None if has_text && is_repaired => format!("{line}:"),
            _ if BLOCKS.contains(&keyword) => format!("{keyword} {}", protect(rest, stand_ins)),
            _ => match line.split_once(" as ").filter(|_| matches!(keyword, "participant" | "actor")) {
                Some((head, name)) => {
                    let name = name.trim();
                    let name = name.strip_circumfix('"', '"').unwrap_or(name);
                    format!(
                        "{head} as {}",
                        wrap(&protect(name, stand_ins), spacing.pick(7.0, 14.0, 14.0), stand_ins)
                    )
                }
                None => continue,
            },
        };
    }
}

/// Replaces `#` and `;` with placeholders, because Mermaid would treat them as the end of the text.
fn protect(text: &str, stand_ins: &mut StandIns) -> String {
    stand_ins.hide(text.trim().trim_end_matches(';'), |c| c == '#' || c == ';')
}

/// Breaks lines at spaces to fit `width` ems. Mermaid's own wrapping is avoided because it splits and hyphenates
/// identifiers.
fn wrap(text: &str, width: f64, stand_ins: &StandIns) -> String {
    if text.starts_with("wrap:") || text.starts_with("nowrap:") {
        return text.to_owned();
    }
    let mut lines: Vec<String> = Vec::new();
    for paragraph in text.split("<br>") {
        let mut line = String::new();
        for word in paragraph.split(' ').filter(|word| !word.is_empty()) {
            let longer = if line.is_empty() { word.to_owned() } else { format!("{line} {word}") };
            if line.is_empty() || font::width(&stand_ins.restore(&longer), false) <= width {
                line = longer;
            } else {
                lines.push(std::mem::replace(&mut line, word.to_owned()));
            }
        }
        lines.push(line);
    }
    lines.join("<br>")
}

/// Replaces the letters of participant names that are also keywords with stand-ins.
fn rename_keywords(body: &mut [String], stand_ins: &mut StandIns) {
    for keyword in NAMES {
        let mut messages = body.iter().filter_map(|line| message(line));
        let name = messages.find_map(|message| {
            [message.sender, message.receiver].into_iter().find(|name| name.eq_ignore_ascii_case(keyword))
        });
        if let Some(name) = name.map(str::to_owned) {
            let disguised = stand_ins.hide(&name, |_| true);
            body.iter_mut().for_each(|line| *line = line.replace(&name, &disguised));
        }
    }
}

/// Removes deactivations of inactive participants. Mermaid rejects them, but they are common in the second branch of an
/// `alt`.
fn drop_unmatched_deactivations(body: &mut [String]) {
    let mut depths: HashMap<String, usize> = HashMap::default();
    for line in body {
        let (name, is_activation, removable) = match (first_word(line), message(line)) {
            (("activate", name), _) => (name, true, 0..0),
            (("deactivate", name), _) => (name, false, 0..line.len()),
            (_, Some(message)) if line[message.sign..].starts_with('+') => (message.receiver, true, 0..0),
            (_, Some(message)) if line[message.sign..].starts_with('-') => {
                (message.sender, false, message.sign..message.sign + 1)
            }
            _ => continue,
        };
        let depth = depths.entry(name.trim_end_matches(';').to_owned()).or_default();
        match (is_activation, *depth) {
            (true, _) => *depth += 1,
            (false, 0) => line.replace_range(removable, ""),
            (false, _) => *depth -= 1,
        }
    }
}
