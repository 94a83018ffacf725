//! A tool's files in YAML, TOML or JSON, as one tree of values.

use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use crate::BuildOptions;
use crate::base::guard::{tried, yaml as read_yaml};
use crate::base::path::is_open;

/// The files of one tool. Empty where there is none.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Settings {
    /// With their texts.
    pub(super) files: Vec<(PathBuf, String)>,
    /// Of a key that several have, the first one's value.
    values: Value,
}

impl Settings {
    pub(super) fn of(options: &BuildOptions, names: &[&str]) -> Self {
        Self::about(options, names, "")
    }

    /// The same, but empty unless a word stands in them: some keys are asked for often, and are seldom there.
    pub(super) fn about(options: &BuildOptions, names: &[&str], word: &str) -> Self {
        let is_inside = |file: &PathBuf| {
            file.canonicalize()
                .is_ok_and(|file| options.root().canonicalize().is_ok_and(|root| is_open(&root, &file)))
        };
        let files = names.iter().map(|name| options.beside(name)).filter(is_inside);
        let files: Vec<_> =
            files.filter_map(|file| std::fs::read_to_string(&file).ok().map(|text| (file, text))).collect();
        if !files.iter().any(|(_, text)| text.contains(word)) {
            return Self::default();
        }
        let values = files.iter().rev().flat_map(|(file, text)| values(file, text)).collect();
        Self { files, values: Value::Object(values) }
    }

    /// Whether one of some words stands there, outside comments and not switched off.
    pub(super) fn has(&self, words: &[&str]) -> bool {
        let mut lines =
            self.files.iter().flat_map(|(_, text)| text.lines()).filter_map(|line| line.split('#').next());
        lines.any(|line| words.iter().any(|word| line.contains(word)) && !line.trim_end().ends_with("false"))
    }

    /// The value under a path of keys, such as `theme.language`.
    pub(super) fn get(&self, path: &str) -> Option<&Value> {
        path.split('.').try_fold(&self.values, member)
    }

    /// The first string under one of some paths.
    pub(super) fn text(&self, paths: &[&str]) -> Option<String> {
        paths.iter().find_map(|path| self.get(path)?.as_str()).map(str::to_owned)
    }

    /// The keys and values of a table; none for anything else.
    pub(super) fn entries(&self, path: &str) -> impl Iterator<Item = (&String, &Value)> + use<'_> {
        self.get(path).and_then(Value::as_object).into_iter().flatten()
    }

    /// The items of a list, likewise.
    pub(super) fn items(&self, path: &str) -> impl Iterator<Item = &Value> + use<'_> {
        self.get(path).and_then(Value::as_array).into_iter().flatten()
    }
}

/// The value of a key, in any case, as Hugo has it. MkDocs has its plugins in a list of tables.
pub(super) fn member<'a>(value: &'a Value, key: &str) -> Option<&'a Value> {
    let tables = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    let mut entries = tables.iter().filter_map(Value::as_object).flatten();
    entries.find(|(name, _)| name.eq_ignore_ascii_case(key)).map(|(_, value)| value)
}

fn values(file: &Path, text: &str) -> Map<String, Value> {
    let text = text.trim_start_matches('\u{feff}');
    let mut values: Map<String, Value> = match file.extension().and_then(|ending| ending.to_str()) {
        Some("toml") => toml::from_str(text).unwrap_or_default(),
        Some("json") => serde_json::from_str(text).unwrap_or_default(),
        _ => yaml(text),
    };
    match file.file_stem().and_then(|stem| stem.to_str()) {
        Some("zensical") => match values.remove("project") {
            Some(Value::Object(project)) => project,
            _ => values,
        },
        // Hugo may have a key in a file of its name.
        Some(key @ ("languages" | "markup" | "module" | "params")) if !values.contains_key(key) => {
            Map::from_iter([(key.to_owned(), Value::Object(values))])
        }
        _ => values,
    }
}

/// What can't be read costs only the outermost key that it stands under.
fn yaml(text: &str) -> Map<String, Value> {
    let read = |lines: &[String]| -> Option<Map<String, Value>> {
        tried(|| read_yaml(&lines.join("\n")).ok()).flatten()
    };
    let lines: Vec<String> = text.lines().map(without_tag).collect();
    read(&lines).unwrap_or_else(|| {
        lines.chunk_by(|_, next| !next.starts_with(char::is_alphabetic)).filter_map(read).flatten().collect()
    })
}

/// A line without a value that only Python can tell, such as `!ENV NAME` or `!!python/name:a.b`. `!ENV [NAME, b]` is `b`.
fn without_tag(line: &str) -> String {
    let Some((before, tag)) = line.split_once(" !") else { return line.to_owned() };
    let usual =
        tag.strip_prefix("ENV [").and_then(|list| list.trim_end().strip_suffix(']')?.rsplit_once(','));
    let is_value = before.trim_end().ends_with([':', '-']) && !before.contains(['"', '\'', '[', '{']);
    if is_value {
        format!("{before}{}", usual.map_or(String::new(), |(_, value)| format!(" {value}")))
    } else {
        line.to_owned()
    }
}
