//! Lookups in parsed YAML, TOML and JSON.

use serde_json::Value;

/// The value of a key, ignoring case. A list of tables is searched like one table.
pub(crate) fn member<'a>(value: &'a Value, key: &str) -> Option<&'a Value> {
    let mut entries = list(value).iter().filter_map(Value::as_object).flatten();
    entries.find(|(name, _)| name.eq_ignore_ascii_case(key)).map(|(_, value)| value)
}

/// The value at a dotted path such as `theme.language`.
pub(crate) fn at<'a>(value: &'a Value, path: &str) -> Option<&'a Value> {
    path.split('.').try_fold(value, member)
}

/// The items of a list. Any other value is a list of one.
pub(crate) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// A string, a number or a Boolean as text.
pub(crate) fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}
