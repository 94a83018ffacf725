//! Rewrites class diagrams.

use super::StandIns;
use super::styling::first_word;

pub(super) fn rewrite(body: &mut [String], is_repaired: bool, stand_ins: &mut StandIns) {
    for line in body {
        // Markdown would turn `__init__` into a bold `init`.
        if line.contains("__") {
            *line = line.replace("__", &stand_ins.hide("__", |_| true));
        }
        // `merman` would take the closing brace for part of the member, and the following lines for more members.
        // A carriage return ends the line for it, and leaves the line numbers unchanged.
        let is_body =
            |rest: &&str| first_word(rest).0 == "class" || !(rest.trim().is_empty() || rest.contains('{'));
        if let Some(members) = line.trim_end().strip_suffix('}').filter(is_body) {
            *line = format!("{members}\r}}");
        } else if is_repaired && first_word(line).0 != "note" {
            *line = join_names(line, stand_ins).unwrap_or_else(|| line.clone());
        }
    }
}

/// Allows names of several words in a relation. `None` if the line is something else.
fn join_names(line: &str, stand_ins: &mut StandIns) -> Option<String> {
    let (relation, label) = line.split_at(line.find(':').unwrap_or(line.len()));
    let at = relation.find("--").or_else(|| relation.find(".."))?;
    let (left, right) = relation.split_at(at);
    // An `o` next to the line is an aggregation, and not a word of the name.
    let (left, left_end) = left.strip_suffix(" o").map_or((left, ""), |name| (name, " o"));
    let (arrow, right) = right.split_at(if right[2..].starts_with("o ") { 4 } else { 2 });
    let [left, right] = [left, right].map(|side| stand_ins.hide_in_words(side, ' '));
    Some(format!("{left}{left_end}{arrow}{right}{label}"))
}
