//! Reads `[packs.NAME]`, `[widgets.NAME]`, `[exercises.NAME]` and `emit_demos`.

use std::collections::BTreeMap;

use super::pack_config::{EmitDemos, NAME_RULE, PackConfig, is_valid_name};
use super::widgets::{Target, Widget};
use super::{Reader, Value};
use crate::base::diagnostic::Place;
use crate::site::exercises::{Entry, NAME_LENGTH_MAX};

/// What a table such as `[widgets.NAME]` accepts.
struct Kind {
    noun: &'static str,
    /// What `path` names.
    path_rule: &'static str,
    keys: &'static [&'static str],
    is_valid_name: fn(&str) -> bool,
    name_rule: &'static str,
}

const PACK: Kind = Kind {
    noun: "pack",
    path_rule: "a crate folder or a `.wasm` file",
    keys: &["path"],
    is_valid_name,
    name_rule: NAME_RULE,
};
const WIDGET: Kind = Kind {
    noun: "widget",
    path_rule: "a folder",
    keys: &["path", "target"],
    is_valid_name: is_word,
    name_rule: "use ASCII letters, digits, `-` and `_`",
};
const EXERCISE: Kind = Kind {
    noun: "exercise",
    path_rule: "a folder",
    keys: &["path"],
    is_valid_name: |name| is_word(name) && name.len() <= NAME_LENGTH_MAX,
    name_rule: "use up to 80 ASCII letters, digits, `-` and `_`",
};

fn is_word(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

/// A table with a valid name and a `path`, which is at `place`.
struct Named<'v, 'i> {
    name: String,
    path: String,
    place: Place,
    target: Option<&'v Value<'i>>,
}

impl Reader<'_> {
    pub(super) fn emit_demos(&mut self, value: &Value<'_>) -> EmitDemos {
        match value.get_ref().as_str() {
            Some("all") => {}
            Some("used") => return EmitDemos::Used,
            _ => self.problem(value.span(), "`emit_demos` must be `\"all\"` or `\"used\"`".to_owned()),
        }
        EmitDemos::All
    }

    pub(super) fn packs(&mut self, value: &Value<'_>) -> Vec<PackConfig> {
        let tables = self.named_tables(&PACK, value).into_iter();
        tables
            .map(|Named { name, path, place, .. }| PackConfig { name, path, place, file: self.file.into() })
            .collect()
    }

    pub(super) fn exercises(&mut self, value: &Value<'_>) -> BTreeMap<String, Entry> {
        let tables = self.named_tables(&EXERCISE, value).into_iter();
        tables.map(|Named { name, path, place, .. }| (name, Entry { path, place, loaded: None })).collect()
    }

    pub(super) fn widgets(&mut self, value: &Value<'_>) -> BTreeMap<String, Widget> {
        let mut widgets = BTreeMap::new();
        for Named { name, path, place, target } in self.named_tables(&WIDGET, value) {
            let target = target.map(|value| self.target(value)).unwrap_or_default();
            widgets.insert(name, Widget { path, target, place });
        }
        widgets
    }

    fn target(&mut self, value: &Value<'_>) -> Target {
        match value.get_ref().as_str() {
            Some("no-modules") => {}
            Some("web") => return Target::Web,
            _ => self.problem(value.span(), "`target` must be `\"no-modules\"` or `\"web\"`".to_owned()),
        }
        Target::NoModules
    }

    /// Reads all tables of one kind. Invalid entries are reported and left out.
    fn named_tables<'v, 'i>(&mut self, kind: &Kind, value: &'v Value<'i>) -> Vec<Named<'v, 'i>> {
        let noun = kind.noun;
        let hint = format!("write `[{noun}s.NAME]`, followed by `path = \"FOLDER\"`");
        let Some(tables) = value.get_ref().as_table() else {
            self.invalid(value.span(), format!("`{noun}s` must be a table"), &hint);
            return Vec::new();
        };

        let mut valid = Vec::new();
        for (key, entry) in tables {
            let name = key.get_ref().to_string();
            if !(kind.is_valid_name)(&name) {
                self.invalid(key.span(), format!("`{name}` is not a valid {noun} name"), kind.name_rule);
                continue;
            }

            let table = entry.get_ref().as_table();
            if let Some(table) = table {
                self.reject_other_keys(&format!("[{noun}s.{name}]"), table, kind.keys);
            }
            let Some(written) = table.and_then(|table| table.get("path")) else {
                self.invalid(key.span(), format!("the {noun} `{name}` has no `path`"), &hint);
                continue;
            };

            let Some(path) = written.get_ref().as_str().filter(|path| !path.is_empty()) else {
                self.problem(written.span(), format!("`path` must name {}", kind.path_rule));
                continue;
            };

            let place = Place::of(self.text, written.span());
            let target = table.and_then(|table| table.get("target"));
            valid.push(Named { name, path: path.to_owned(), place, target });
        }
        valid
    }
}
