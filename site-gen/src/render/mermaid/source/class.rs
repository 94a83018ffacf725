//! Rewrites class diagrams.

use super::StandIns;
use super::styling::first_word;

pub(super) fn rewrite(body: &mut [String], stand_ins: &mut StandIns) {
    for line in body {
        // Hide double underscores, because Markdown would turn `__init__` into a bold `init`.
        if line.contains("__") {
            *line = line.replace("__", &stand_ins.hide("__", |_| true));
        }
        // Move a closing brace onto its own line, because `merman` would parse it as part of the member and the
        // following lines as more members. A carriage return breaks the line for `merman` without changing the line
        // numbers.
        let is_body =
            |rest: &&str| first_word(rest).0 == "class" || !(rest.trim().is_empty() || rest.contains('{'));
        if let Some(members) = line.trim_end().strip_suffix('}').filter(is_body) {
            *line = format!("{members}\r}}");
        } else if !matches!(first_word(line).0, "class" | "note") {
            *line = join_names(line, stand_ins).unwrap_or_else(|| line.clone());
        }
    }
}

/// Replaces the spaces in a relation's class names with placeholders, so that a name can have several words. Returns
/// `None` if the line is not a relation.
fn join_names(line: &str, stand_ins: &mut StandIns) -> Option<String> {
    let (relation, label) = line.split_at(line.find(':').unwrap_or(line.len()));
    let at = relation.find("--").or_else(|| relation.find(".."))?;
    let (left, right) = relation.split_at(at);
    // An `o` next to the relation's line marks an aggregation, and is not part of the class name.
    let (left, left_end) = left.strip_suffix(" o").map_or((left, ""), |name| (name, " o"));
    let (arrow, right) = right.split_at(if right[2..].starts_with("o ") { 4 } else { 2 });
    let [left, right] = [left, right].map(|side| stand_ins.hide_in_words(side, ' '));
    Some(format!("{left}{left_end}{arrow}{right}{label}"))
}
