//! Reads configuration files in YAML, TOML or JSON into a single tree of values.

use std::path::Path;
use std::rc::Rc;

use serde_json::{Map, Value};

use super::files::{ConfigFile, Folder};
use crate::Diagnostic;
use crate::base::formats::values::{self, Format};

/// The placeholder that [`with_marks`] substitutes for a value from an environment variable.
pub(in crate::adapters) const COMPUTED: &str = crate::markdown::UNKNOWN;

/// The top-level keys and values of a configuration file.
pub(in crate::adapters) type Table = Map<String, Value>;

/// The merged contents of a tool's configuration files.
#[derive(Debug, Default)]
pub(in crate::adapters) struct Settings {
    pub(in crate::adapters) files: Vec<Rc<ConfigFile>>,
    pub(in crate::adapters) values: Value,
}

impl Settings {
    /// Reads the files that exist. If several files define the same top-level key, the first file takes precedence.
    pub(in crate::adapters) fn read(folder: &Folder<'_>, names: &[&str]) -> Self {
        Self::read_with(folder, names, ConfigFile::table)
    }

    /// Reads the files like [`Settings::read`], but uses `keys` to extract the table of settings from each file.
    pub(in crate::adapters) fn read_with(
        folder: &Folder<'_>,
        names: &[&str],
        keys: impl Fn(&ConfigFile) -> Table,
    ) -> Self {
        let files: Vec<_> = names.iter().filter_map(|name| folder.file(name)).collect();
        let values = Value::Object(files.iter().rev().flat_map(|file| keys(file)).collect());
        Self { files, values }
    }

    /// The errors for files that could not be read or parsed. An adapter must report these errors.
    pub(in crate::adapters) fn errors(&self) -> impl Iterator<Item = Diagnostic> {
        self.files.iter().filter_map(|file| file.table_error())
    }

    /// Creates a `config` error that points to the first occurrence of `text` in the configuration files.
    pub(in crate::adapters) fn error_at(&self, text: &str, message: String) -> Option<Diagnostic> {
        Some(self.file_with(text)?.error_at(text, message))
    }

    /// Returns the first configuration file that contains `text`, falling back to the main file.
    pub(in crate::adapters) fn file_with(&self, text: &str) -> Option<&ConfigFile> {
        self.files.iter().find(|file| file.text.contains(text)).map(Rc::as_ref).or(self.main())
    }

    /// Returns the main configuration file, which is the first file that was read.
    pub(in crate::adapters) fn main(&self) -> Option<&ConfigFile> {
        self.files.first().map(Rc::as_ref)
    }

    /// Returns the value at a dotted path such as `theme.language`. Keys are matched case-insensitively.
    pub(in crate::adapters) fn get(&self, path: &str) -> Option<&Value> {
        values::at(&self.values, path)
    }

    /// The first string found at any of `paths`.
    pub(in crate::adapters) fn text(&self, paths: &[&str]) -> Option<String> {
        paths.iter().find_map(|path| self.get(path)?.as_str()).map(str::to_owned)
    }

    /// Returns the keys and values of the table at the dotted `path`, or nothing if there is no such table.
    pub(in crate::adapters) fn entries(
        &self,
        path: &str,
    ) -> impl Iterator<Item = (&String, &Value)> + use<'_> {
        self.get(path).and_then(Value::as_object).into_iter().flatten()
    }

    /// Returns the items of the list at the dotted `path`, or nothing if there is no such list.
    pub(in crate::adapters) fn items(&self, path: &str) -> impl Iterator<Item = &Value> + use<'_> {
        self.get(path).and_then(Value::as_array).into_iter().flatten()
    }
}

/// Returns the strings in `value`, which may be a single string or a list.
pub(in crate::adapters) fn strings(value: Option<&Value>) -> impl Iterator<Item = &str> {
    value.into_iter().flat_map(values::list).filter_map(Value::as_str)
}

/// Parses a configuration file as TOML or JSON according to its extension, and otherwise as YAML.
pub(in crate::adapters) fn parse(path: &Path, text: &str) -> Result<Table, Box<Diagnostic>> {
    let name = path.display().to_string();
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("toml") => values::parse(&name, text, Format::Toml),
        Some("json") => values::parse(&name, text, Format::Json),
        _ => {
            values::parse(&name, &text.lines().map(without_tag).collect::<Vec<_>>().join("\n"), Format::Yaml)
        }
    }
}

/// Parses a file like [`ConfigFile::table`], but replaces a value such as `!ENV [NAME, default]` with [`COMPUTED`]
/// instead of its default.
pub(in crate::adapters) fn with_marks(file: &ConfigFile) -> Table {
    let lines = file.text.lines().map(|line| match line.split_once(" !ENV") {
        Some((before, _)) if without_tag(line) != line && !line.starts_with("INHERIT") => {
            format!("{before} '{COMPUTED}'")
        }
        Some((before, _)) if before.contains(['[', '{']) => with_inline_marks(line),
        _ => line.to_owned(),
    });
    parse(&file.path, &lines.collect::<Vec<_>>().join("\n")).unwrap_or_else(|_| file.table())
}

/// Replaces each `!ENV` value in a line such as `{a: !ENV [NAME, default], b: !ENV NAME}` with [`COMPUTED`].
fn with_inline_marks(line: &str) -> String {
    let mut parts = line.split(" !ENV ");
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |line, part| {
        let end = match part.starts_with('[') {
            true => part.find(']').map(|at| at + 1),
            false => part.find([',', ']', '}']),
        };
        format!("{line} '{COMPUTED}'{}", &part[end.unwrap_or(part.len())..])
    })
}

/// Replaces a value that only Python can evaluate, such as `!ENV NAME` or `!!python/name:a.b`, with null. `!ENV [NAME, b]` becomes `b`.
fn without_tag(line: &str) -> String {
    let Some((before, tag)) = line.split_once(" !") else { return line.to_owned() };
    let is_quoted = ['"', '\''].iter().any(|quote| before.matches(*quote).count() % 2 == 1);
    if !before.trim_end().ends_with([':', '-']) || is_quoted || before.contains(['[', '{']) {
        return line.to_owned();
    }
    let (name, argument) = tag.split_once(' ').unwrap_or((tag, ""));
    let argument = argument.split(" #").next().unwrap_or_default().trim();
    let continues = argument.matches(['[', '{']).count() > argument.matches([']', '}']).count();
    match argument.strip_prefix('[').and_then(|list| list.strip_suffix(']')?.rsplit_once(',')) {
        Some((_, default)) if name == "ENV" => format!("{before} {default}"),
        _ if continues => format!("{before} {argument}"),
        _ if name.starts_with('!') && !name.starts_with("!python") => line.to_owned(),
        _ => before.to_owned(),
    }
}
