//! Rewrites the source of diagrams other than graphs and sequence diagrams, such as Gantt charts and mind maps.

use foldhash::HashSet;

use super::super::Kind;
use super::StandIns;
use super::styling::first_word;

/// The delimiters of a mind map's nodes, longest first.
const NODE_DELIMITERS: [(&str, &str); 6] =
    [("((", "))"), ("))", "(("), ("{{", "}}"), ("[", "]"), ("(", ")"), (")", "(")];

pub(super) fn rewrite(kind: Kind, body: &mut [String], is_repaired: bool, stand_ins: &mut StandIns) {
    let mut slices = HashSet::default();
    let has_short_offsets = body.iter().any(|line| first_word(line).0 == "dateFormat" && line.contains("ZZ"));
    let zero_offset = if has_short_offsets { "+0000" } else { "+00:00" };
    if kind == Kind::GitGraph {
        remove_options(body);
    }
    for line in body {
        let statement = line.split(" %%").next().unwrap_or_default().trim_end();
        // Mind maps and timelines keep a trailing semicolon, because it may be part of a label. Other diagram types use
        // `bare`, which omits it.
        let bare = statement.trim_end_matches(';').trim_end();
        *line = match kind {
            Kind::Mindmap => mindmap_node(statement, is_repaired, stand_ins),
            Kind::Timeline => timeline_period(statement, stand_ins),
            Kind::Gantt => gantt_statement(bare, zero_offset, stand_ins),
            Kind::Pie => pie_slice(bare, &mut slices),
            // `merman` would escape these twice.
            Kind::GitGraph => stand_ins.hide(bare, |c| matches!(c, '<' | '>' | '=' | '&')),
            Kind::Quadrant | Kind::XyChart => quoted_labels(bare, stand_ins),
            _ => bare.to_owned(),
        };
    }
}

/// Hides the characters in a statement's quoted labels that `merman` would escape twice.
fn quoted_labels(line: &str, stand_ins: &mut StandIns) -> String {
    let parts = line.split('"').enumerate().map(|(index, part)| match index % 2 {
        0 => part.to_owned(),
        _ => stand_ins.hide(part, |c| matches!(c, '<' | '>' | '=' | '&')),
    });
    Vec::from_iter(parts).join("\"")
}

/// Removes the `options` block of early Mermaid versions.
fn remove_options(body: &mut [String]) {
    let Some(start) = body.iter().position(|line| first_word(line).0 == "options") else { return };
    if let Some(length) =
        body[start..].iter().position(|line| line.split_whitespace().next_back() == Some("end"))
    {
        body[start..=start + length].fill(String::new());
    }
}

/// Removes icons and classes from a mind map node. If `is_repaired` is set, also replaces the brackets inside its label
/// with placeholders.
fn mindmap_node(line: &str, is_repaired: bool, stand_ins: &mut StandIns) -> String {
    let line =
        line.split(":::").next().and_then(|line| line.split("::icon(").next()).unwrap_or_default().trim_end();
    let is_bracket = |c: char| "()[]{}".contains(c);
    let Some(start) = line.find(is_bracket).filter(|_| is_repaired) else { return line.to_owned() };
    let (id, shape) = line.split_at(start);
    let delimited = NODE_DELIMITERS.iter().find_map(|(open, close)| {
        let label = shape.strip_circumfix(open, close)?;
        Some(format!("{id}{open}{}{close}", stand_ins.hide(label, is_bracket)))
    });
    delimited.unwrap_or_else(|| stand_ins.hide(line, is_bracket))
}

/// Replaces `:`, `#` and `;` in a timeline line with placeholders. A colon followed by a space still separates events,
/// while a time such as `02:10` stays intact.
fn timeline_period(line: &str, stand_ins: &mut StandIns) -> String {
    let is_heading = matches!(first_word(line).0, "title" | "section");
    let parts = if is_heading { vec![line] } else { line.split(": ").collect() };
    let parts: Vec<_> =
        parts.iter().map(|part| stand_ins.hide(part, |c| matches!(c, ':' | '#' | ';'))).collect();
    parts.join(": ")
}

fn gantt_statement(line: &str, zero_offset: &str, stand_ins: &mut StandIns) -> String {
    match first_word(line).0 {
        // Remove `todayMarker` so that the build doesn't depend on the date, and `tickInterval` because ticks are
        // chosen to fit the column.
        "todayMarker" | "tickInterval" => String::new(),
        "title" | "section" => stand_ins.hide(line, |c| c == '#' || c == ';'),
        _ => {
            let fields = line.split(',').map(|field| in_utc(field, zero_offset));
            with_duration_in_hours(fields.collect::<Vec<_>>().join(","))
        }
    }
}

/// Converts a task's duration to hours if it is a fraction of days or weeks, which Mermaid would round to whole days.
fn with_duration_in_hours(task: String) -> String {
    let Some(separator) = task.rfind([':', ',']) else { return task };
    let (before, duration) = task.split_at(separator + 1);
    for (unit, hours) in [('d', 24.0), ('w', 7.0 * 24.0)] {
        if let Some(number) = duration.trim().strip_suffix(unit).filter(|number| number.contains('.'))
            && let Ok(number) = number.parse::<f64>()
        {
            return format!("{before}{}h", number * hours);
        }
    }
    task
}

/// Converts a time with an offset at the end of a field to UTC. Mermaid accepts only the local offset in a task's end.
fn in_utc(field: &str, zero_offset: &str) -> String {
    let converted = field.rfind('T').and_then(|at| {
        let (before, time) = field.split_at_checked(at.checked_sub("YYYY-MM-DD".len())?)?;
        let offset = time.rfind(['+', 'Z']).or_else(|| time.rfind('-'))?;
        let format = if time[..offset].matches(':').count() > 1 { "%FT%T" } else { "%FT%R" };
        let utc = time.trim_end().parse::<jiff::Timestamp>().ok().filter(|_| !time.contains('.'))?;
        Some(format!("{before}{}{zero_offset}", utc.strftime(format)))
    });
    converted.unwrap_or_else(|| field.to_owned())
}

/// Appends zero-width spaces to a repeated pie label to make it unique. Otherwise, Mermaid would drop the slice.
fn pie_slice(line: &str, seen: &mut HashSet<String>) -> String {
    let Some((label, value)) = line.trim_start().strip_prefix('"').and_then(|rest| rest.rsplit_once('"'))
    else {
        return line.to_owned();
    };
    let mut label = label.to_owned();
    while !seen.insert(label.clone()) {
        label.push('\u{200b}');
    }
    format!("\"{label}\"{value}")
}
