//! Converts MultiMarkdown's metadata, the `key: value` lines at the top of a page, to front matter.

use serde_json::{Map, Value};

use super::SourceTree;
use crate::Diagnostic;
use crate::markdown::flags;

/// The keys that affect how a page is published, besides the privacy flags. The others are dropped.
const KEYS: [&str; 4] = ["title", "description", "draft", "password"];

impl SourceTree {
    /// Replaces the metadata of each page with front matter that has as many lines, and reports the dropped keys.
    pub(crate) fn convert_bare_metadata(&mut self) {
        for (path, text) in &mut self.pages {
            let (entries, length) = entries(text);
            if entries.is_empty() {
                continue;
            }
            let (known, others): (Vec<_>, Vec<_>) = entries.into_iter().partition(|(key, value)| {
                KEYS.contains(&key.as_str()) || flags::privacy(key, value).is_some()
            });
            self.problems.extend(others.first().map(|(key, _)| {
                let message =
                    format!("the `{key}:` line at the top of this page is metadata, so it is not published");
                let note = Diagnostic::warning("ignored-setting", path.as_str(), message)
                    .one_of("such lines")
                    .note();
                note.hint("to publish it as text, put a heading or a blank line above it")
            }));
            let mut values =
                Map::from_iter(known.into_iter().map(|(key, value)| (key, Value::String(value))));
            // Front matter in JSON is recognized by this key.
            let is_draft = values
                .get("draft")
                .and_then(Value::as_str)
                .is_some_and(|it| !it.eq_ignore_ascii_case("false"));
            values.insert("draft".to_owned(), is_draft.into());
            let blank_lines = "\n".repeat(text[..length].lines().count());
            *text = format!("{}{blank_lines}{}", Value::Object(values), &text[length..]).into();
        }
    }
}

/// Returns the lowercase keys and the values at the top of a text, and the length of their lines.
fn entries(text: &str) -> (Vec<(String, String)>, usize) {
    let (mut entries, mut length) = (Vec::<(String, String)>::new(), 0);
    let is_key =
        |key: &str| !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric() || "_-".contains(c));
    for line in text.split_inclusive('\n').take_while(|line| !line.trim().is_empty()) {
        if line.starts_with("    ") || line.starts_with('\t') {
            let Some((_, value)) = entries.last_mut() else { break };
            *value += &format!(" {}", line.trim());
        } else {
            let Some((key, value)) = line.trim_start().split_once(':').filter(|(key, _)| is_key(key)) else {
                break;
            };
            entries.push((key.to_lowercase(), value.trim().to_owned()));
        }
        length += line.len();
    }
    (entries, length)
}
