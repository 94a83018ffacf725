//! Reads Hugo's configuration by merging the root file, `config/_default/` and `config/production/`, in that order.

use std::rc::Rc;

use serde_json::{Value, json};
use walkdir::WalkDir;

use crate::adapters::shared::files::{ConfigFile, Folder};
use crate::adapters::shared::settings::Settings;
use crate::base::formats::values::member;

const EXTENSIONS: [&str; 4] = ["toml", "yaml", "yml", "json"];

/// The maximum number of files to read from a configuration folder.
const FILES_MAX: usize = 500;

/// Keys that identify a `config.json` as a Hugo configuration.
const TELLTALE_KEYS: [&str; 8] = [
    "baseURL",
    "cascade",
    "contentDir",
    "defaultContentLanguage",
    "disableKinds",
    "ignoreFiles",
    "languageCode",
    "permalinks",
];

/// Reads the settings that Hugo uses for a production build. Dedicated menu files are read separately.
pub(super) fn read(folder: &Folder<'_>) -> Settings {
    let names = ["hugo", "config"]
        .into_iter()
        .flat_map(|stem| EXTENSIONS.map(|extension| format!("{stem}.{extension}")));
    // Hugo reads only the first of these files that exists.
    let root = names.filter_map(|name| folder.file(&name)).find(|file| !is_other_json(folder, file));
    let mut files = Vec::from_iter(root);
    files.extend(in_folder(folder, "config/_default"));
    if !files.is_empty() {
        files.extend(in_folder(folder, "config/production"));
    }
    let mut values = json!({});
    files.iter().for_each(|file| merge(&mut values, keys(file)));
    files.sort_by_key(|file| !is_main(file));
    Settings { files, values }
}

/// Returns whether the project has a folder that is characteristic of Hugo, such as `archetypes/`.
pub(super) fn has_own_folders(folder: &Folder<'_>) -> bool {
    ["archetypes", "layouts", "config/_default"].iter().any(|name| folder.has(name))
}

/// Whether a file is a `config.json` that belongs to a program other than Hugo.
fn is_other_json(folder: &Folder<'_>, file: &ConfigFile) -> bool {
    let has_key = |table: Value| TELLTALE_KEYS.iter().any(|key| member(&table, key).is_some());
    file.path.ends_with("config.json") && !has_own_folders(folder) && !has_key(Value::Object(file.table()))
}

fn stem(file: &ConfigFile) -> &str {
    file.path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
}

/// Returns whether a file is a main configuration file (`hugo.*` or `config.*`), whose keys are top-level settings.
fn is_main(file: &ConfigFile) -> bool {
    matches!(stem(file), "hugo" | "config")
}

fn in_folder(folder: &Folder<'_>, name: &str) -> Vec<Rc<ConfigFile>> {
    let entries = WalkDir::new(folder.join(name)).sort_by_file_name().into_iter().flatten();
    let paths = entries.map(walkdir::DirEntry::into_path).filter(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_menu = name.starts_with("menu.") || name.starts_with("menus.");
        !is_menu
            && !name.starts_with('.')
            && EXTENSIONS.iter().any(|known| path.extension() == Some(known.as_ref()))
    });
    paths.take(FILES_MAX).filter_map(|path| folder.file_inside(&path)).collect()
}

/// Returns a file's settings, nested under the key that its name implies. For example, `params.toml` provides `params`,
/// and `params.fr.toml` provides `languages.fr.params`.
fn keys(file: &ConfigFile) -> Value {
    let mut table = file.table();
    if is_main(file) {
        return Value::Object(table);
    }
    let (key, language) = stem(file).split_once('.').unwrap_or((stem(file), ""));
    let is_wrapped = table.len() == 1 && table.contains_key(key);
    let value = if is_wrapped { table.remove(key).unwrap_or_default() } else { Value::Object(table) };
    match (key, language) {
        (_, "") => json!({ key: value }),
        ("params", _) => json!({ "languages": { language: { key: value } } }),
        _ => json!({ "languages": { language: value } }),
    }
}

/// Recursively merges `new` into `old`. Table keys are matched case-insensitively, and a value that isn't a table
/// replaces the old value.
fn merge(old: &mut Value, new: Value) {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => {
            for (key, value) in new {
                let key = old.keys().find(|other| other.eq_ignore_ascii_case(&key)).cloned().unwrap_or(key);
                merge(old.entry(key).or_insert(Value::Null), value);
            }
        }
        (old, new) => *old = new,
    }
}

/// The settings of one language, which fall back to the site's settings.
#[derive(Clone, Copy)]
pub(super) struct LanguageSettings<'a> {
    pub(super) site: &'a Value,
    /// The language tag, in lowercase.
    pub(super) language: &'a str,
}

impl<'a> LanguageSettings<'a> {
    /// Returns the setting at a dotted path such as `sitemap.disable`, preferring the language's value to the site's.
    pub(super) fn get(self, path: &str) -> Option<&'a Value> {
        let own = member(self.site, "languages").and_then(|languages| member(languages, self.language));
        own.into_iter().chain([self.site]).find_map(|table| crate::base::formats::values::at(table, path))
    }

    /// Whether a Boolean setting is on.
    pub(super) fn is_on(self, path: &str) -> bool {
        self.get(path).is_some_and(|value| *value == true || *value == "true")
    }

    /// Whether the list at `path` contains `name`, ignoring case.
    pub(super) fn lists(self, path: &str, name: &str) -> bool {
        let mut names =
            crate::adapters::shared::settings::strings(self.get(path)).flat_map(str::split_whitespace);
        names.any(|other| other.eq_ignore_ascii_case(name))
    }
}
