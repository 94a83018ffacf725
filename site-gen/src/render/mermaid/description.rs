//! The text alternative of a diagram. Charts are described by their data, and other diagrams by their labels.

use foldhash::HashSet;
use serde_json::Value;

use super::Kind;
use super::model::{DAY_MS, items, text, times};
use super::svg::Drawing;

/// Returns the phrases that describe a diagram's contents, in reading order.
pub(super) fn parts(kind: Kind, model: &Value, drawing: &Drawing) -> Vec<String> {
    match kind {
        Kind::Gantt => in_sections(model, |task| gantt_task(task, text(&model["dateFormat"]))),
        Kind::Timeline => in_sections(model, |period| {
            let events: Vec<_> = items(&period["events"]).into_iter().map(text).collect();
            let separator = if events.is_empty() { "" } else { ": " };
            format!("{}{separator}{}", text(&period["task"]), events.join(", "))
        }),
        Kind::Journey => in_sections(model, |task| format!("{}: {}", text(&task["task"]), task["score"])),
        Kind::Pie => {
            let slices = items(&model["sections"]).into_iter().zip(percentages(model));
            let describe = |(slice, share): (&Value, String)| match slice["value"].as_f64() {
                Some(value) if model["showData"] == true => {
                    format!("{}: {value} ({share})", text(&slice["label"]))
                }
                _ => format!("{}: {share}", text(&slice["label"])),
            };
            slices.map(describe).collect()
        }
        Kind::Mindmap => vec![outline(&model["rootNode"])],
        Kind::GitGraph => items(&model["commits"]).into_iter().map(commit).collect(),
        _ => {
            let mut labels: Vec<_> =
                drawing.labels.iter().map(|label| (label.bounds(), label.text())).collect();
            labels
                .sort_by(|(a, _), (b, _)| a.middle().total_cmp(&b.middle()).then(a.left.total_cmp(&b.left)));
            let mut seen = HashSet::default();
            labels.into_iter().map(|(_, text)| text).filter(|text| seen.insert(text.clone())).collect()
        }
    }
}

/// Returns each slice's share of a pie chart, formatted as a percentage.
pub(super) fn percentages(model: &Value) -> Vec<String> {
    let values: Vec<f64> =
        items(&model["sections"]).iter().filter_map(|slice| slice["value"].as_f64()).collect();
    let total: f64 = values.iter().sum();
    values.iter().map(|value| format!("{}%", (value / total * 1000.0).round() / 10.0)).collect()
}

/// Describes each task, and names each section where it begins.
fn in_sections(model: &Value, describe: impl Fn(&Value) -> String) -> Vec<String> {
    let mut parts = Vec::new();
    let mut section = "";
    for task in items(&model["tasks"]) {
        if text(&task["section"]) != section {
            section = text(&task["section"]);
            parts.push(section.to_owned());
        }
        parts.push(describe(task));
    }
    parts
}

fn gantt_task(task: &Value, date_format: &str) -> String {
    let time = |ms: i64| {
        let format = match date_format {
            "X" => return (ms / 1000).to_string(),
            "x" => return ms.to_string(),
            format if !format.is_empty() && !format.contains(['Y', 'M', 'D']) => "%H:%M",
            format if super::model::lacks_year(format) && ms % DAY_MS == 0 => "%b %d",
            format if super::model::lacks_year(format) => "%b %d %H:%M",
            _ if ms % DAY_MS == 0 => "%Y-%m-%d",
            _ => "%Y-%m-%d %H:%M",
        };
        jiff::Timestamp::from_millisecond(ms)
            .map_or_else(|_| String::new(), |time| time.strftime(format).to_string())
    };
    let tags = [("done", "done"), ("active", "active"), ("crit", "critical"), ("milestone", "milestone")];
    let mut parts = vec![text(&task["task"]).to_owned()];
    parts.extend(tags.iter().filter(|(key, _)| task[key] == true).map(|(_, word)| (*word).to_owned()));
    let (start, end) = times(task);
    parts.push(if start == end { time(start) } else { format!("{} to {}", time(start), time(end)) });
    parts.join(", ")
}

fn outline(node: &Value) -> String {
    let children: Vec<_> = items(&node["children"]).into_iter().map(outline).collect();
    let label = text(&node["descr"]);
    if children.is_empty() { label.to_owned() } else { format!("{label} ({})", children.join("; ")) }
}

fn commit(commit: &Value) -> String {
    let (id, message) = (text(&commit["id"]), text(&commit["message"]));
    let is_generated = id.starts_with(&format!("{}-", commit["seq"]));
    let mut words = match message {
        _ if message.starts_with("merged branch ") => message.to_owned(),
        _ if is_generated => format!("commit on {}", text(&commit["branch"])),
        _ => format!("commit {id} on {}", text(&commit["branch"])),
    };
    for tag in items(&commit["tags"]) {
        words += &format!(", tagged {}", text(tag));
    }
    words
}
