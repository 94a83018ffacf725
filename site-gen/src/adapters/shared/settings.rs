//! Configuration in YAML, TOML or JSON, as one tree of values.

use std::path::Path;
use std::rc::Rc;

use serde_json::{Map, Value};

use super::files::{ConfigFile, Folder};
use crate::base::guard::{self, tried};
use crate::base::values;

/// The top-level keys of a file.
pub(in crate::adapters) type Table = Map<String, Value>;

/// The merged contents of a tool's configuration files.
#[derive(Debug, Default)]
pub(in crate::adapters) struct Settings {
    pub(in crate::adapters) files: Vec<Rc<ConfigFile>>,
    pub(in crate::adapters) values: Value,
}

impl Settings {
    /// Reads the files that exist. If several have the same top-level key, the first one counts.
    pub(in crate::adapters) fn read(folder: &Folder<'_>, names: &[&str]) -> Self {
        Self::read_with(folder, names, |file| file.table().clone())
    }

    /// Like [`Settings::read`], with a function that returns the top-level keys of each file.
    pub(in crate::adapters) fn read_with(
        folder: &Folder<'_>,
        names: &[&str],
        keys: impl Fn(&ConfigFile) -> Table,
    ) -> Self {
        let files: Vec<_> = names.iter().filter_map(|name| folder.file(name)).collect();
        let values = Value::Object(files.iter().rev().flat_map(|file| keys(file)).collect());
        Self { files, values }
    }

    /// The first file, if there is any.
    pub(in crate::adapters) fn main(&self) -> Option<&ConfigFile> {
        self.files.first().map(Rc::as_ref)
    }

    /// The value at a dotted path such as `theme.language`.
    pub(in crate::adapters) fn get(&self, path: &str) -> Option<&Value> {
        values::at(&self.values, path)
    }

    /// The string at the first of `paths` that has one.
    pub(in crate::adapters) fn text(&self, paths: &[&str]) -> Option<String> {
        paths.iter().find_map(|path| self.get(path)?.as_str()).map(str::to_owned)
    }

    /// The keys and values of a table.
    pub(in crate::adapters) fn entries(
        &self,
        path: &str,
    ) -> impl Iterator<Item = (&String, &Value)> + use<'_> {
        self.get(path).and_then(Value::as_object).into_iter().flatten()
    }

    /// The items of a list.
    pub(in crate::adapters) fn items(&self, path: &str) -> impl Iterator<Item = &Value> + use<'_> {
        self.get(path).and_then(Value::as_array).into_iter().flatten()
    }
}

/// The strings of a value that is a string or a list of strings.
pub(in crate::adapters) fn strings(value: Option<&Value>) -> impl Iterator<Item = &str> {
    value.into_iter().flat_map(values::list).filter_map(Value::as_str)
}

/// Parses a file in the format that its extension names.
pub(in crate::adapters) fn parse(path: &Path, text: &str) -> Table {
    let text = text.trim_start_matches('\u{feff}');
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("toml") => toml::from_str(text).unwrap_or_default(),
        Some("json") => serde_json::from_str(text).unwrap_or_default(),
        _ => yaml(text),
    }
}

/// Parses YAML. A syntax error drops the top-level key that contains it.
fn yaml(text: &str) -> Table {
    let read =
        |lines: &[String]| -> Option<Table> { tried(|| guard::yaml(&lines.join("\n")).ok()).flatten() };
    let lines: Vec<String> = text.lines().map(without_tag).collect();
    read(&lines).unwrap_or_else(|| {
        lines.chunk_by(|_, next| !next.starts_with(char::is_alphabetic)).filter_map(read).flatten().collect()
    })
}

/// Removes a value that only Python can evaluate, such as `!ENV NAME` or `!!python/name:a.b`. `!ENV [NAME, b]` becomes `b`.
fn without_tag(line: &str) -> String {
    let Some((before, tag)) = line.split_once(" !") else { return line.to_owned() };
    let default =
        tag.strip_prefix("ENV [").and_then(|list| list.trim_end().strip_suffix(']')?.rsplit_once(','));
    let is_value = before.trim_end().ends_with([':', '-']) && !before.contains(['"', '\'', '[', '{']);
    if is_value {
        format!("{before}{}", default.map_or(String::new(), |(_, value)| format!(" {value}")))
    } else {
        line.to_owned()
    }
}
