//! Short summaries of JSON values, for labels and narration.

use serde_json::Value;

use crate::model::model;
use crate::program::Json;

/// The maximum number of changed fields that a sentence names.
const CHANGES_MAX: usize = 2;

/// Truncates text to at most `length` characters, including the ellipsis, and replaces control characters with spaces.
pub(crate) fn shortened(text: &str, length: usize) -> String {
    let text = text.replace(char::is_control, " ");
    if text.chars().count() <= length {
        return text;
    }
    text.chars().take(length.saturating_sub(1)).chain(['…']).collect()
}

/// Lowercases the first letter of a property's name, for use within a sentence. A leading node name such as “S1” or
/// “Ann” keeps its capital.
pub(crate) fn uncapitalized(name: &str) -> String {
    let mut text = name.to_owned();
    let is_node = name.split(' ').next().is_some_and(|word| model().find(word).is_some());
    if let Some(first) = text.get_mut(..1).filter(|_| !is_node) {
        first.make_ascii_lowercase();
    }
    text
}

/// Formats a value without quotation marks, such as `{id: 7, items: [milk]}`.
pub(crate) fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(_) => format!("[{}]", parts(value).join(", ")),
        Value::Object(_) => format!("{{{}}}", parts(value).join(", ")),
        _ => value.to_string(),
    }
}

/// Formats each element of an array or each entry of an object. Any other value produces a single part.
pub(crate) fn parts(value: &Value) -> Vec<String> {
    match value {
        Value::Array(items) => items.iter().map(plain).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(key, value)| format!("{key}: {}", plain(value))).collect()
        }
        _ => vec![plain(value)],
    }
}

/// A top-level field of a state, or a field of its `disk`.
#[derive(PartialEq)]
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) value: Value,
    pub(crate) is_durable: bool,
}

pub(crate) fn fields(state: &Json) -> Vec<Field> {
    let Value::Object(state) = state.value() else { return Vec::new() };
    let mut fields = Vec::new();
    for (name, value) in state {
        let is_durable = name == "disk";
        match value {
            Value::Object(disk) if is_durable => {
                fields.extend(disk.into_iter().map(|(name, value)| Field { name, value, is_durable }));
            }
            value => fields.push(Field { name, value, is_durable }),
        }
    }
    fields
}

/// Describes a change of state as a verb phrase, such as “sets term to 2”.
pub(crate) fn changes(before: &Json, after: &Json) -> String {
    let before = fields(before);
    let changed = fields(after).into_iter().filter(|field| !before.contains(field)).take(CHANGES_MAX);
    let describe =
        |field: Field| format!("{} to {}", shortened(&field.name, 20), shortened(&plain(&field.value), 30));
    let changed: Vec<String> = changed.map(describe).collect();
    if changed.is_empty() {
        "changes its state".to_owned()
    } else {
        format!("sets {}", changed.join(" and "))
    }
}

/// A message's `type`, which may be empty, and the values of its other fields.
pub(crate) fn message(message: &Json) -> (String, Vec<String>) {
    match message.value() {
        Value::Object(mut fields) => {
            let kind =
                fields.shift_remove("type").map(|kind| shortened(&plain(&kind), 16)).unwrap_or_default();
            let values = fields
                .values()
                .flat_map(|value| if value.is_array() { parts(value) } else { vec![plain(value)] });
            (kind, values.collect())
        }
        other => (String::new(), parts(&other)),
    }
}
