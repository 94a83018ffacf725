//! JSON in a few characters, for labels and narration.

use serde_json::Value;

use crate::model::model;
use crate::program::Json;

/// How many changed fields a sentence names.
const CHANGES_MAX: usize = 2;

/// Cuts a text to at most `length` characters.
pub(crate) fn shortened(text: &str, length: usize) -> String {
    let text = text.replace(char::is_control, " ");
    if text.chars().count() <= length {
        return text;
    }
    text.chars().take(length.saturating_sub(1)).chain(['…']).collect()
}

/// A property's name for the middle of a sentence. A first word such as “S1” or “Ann” keeps its capital.
pub(crate) fn uncapitalized(name: &str) -> String {
    let mut text = name.to_owned();
    let is_node = name.split(' ').next().is_some_and(|word| model().find(word).is_some());
    if let Some(first) = text.get_mut(..1).filter(|_| !is_node) {
        first.make_ascii_lowercase();
    }
    text
}

/// A value without quotation marks, such as `{id: 7, items: [milk]}`.
pub(crate) fn plain(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(_) => format!("[{}]", parts(value).join(", ")),
        Value::Object(_) => format!("{{{}}}", parts(value).join(", ")),
        _ => value.to_string(),
    }
}

/// The elements of an array or the entries of an object. Any other value is its only part.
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

/// Describes a change of state, as the predicate of a sentence: “sets term to 2”.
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
