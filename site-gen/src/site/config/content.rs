//! The keys for code blocks, tabs, includes and the values that components use.

use std::path::{Component, Path, PathBuf};

use serde_json::{Map, Value as Json};
use toml::de::DeValue;

use super::project::{Project, Variables};
use super::{Reader, Value};
use crate::Diagnostic;
use crate::base::files::path::{displayed, real_path};
use crate::site::branding::Setting;

/// The values that `site.toml` sets.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ContentKeys {
    pub(super) line_numbers: Option<bool>,
    pub(super) linked_tabs: Option<bool>,
    pub(super) params: Map<String, Json>,
    pub(super) hidden_includes: Vec<String>,
    /// The number of `..` segments in `include_root`.
    pub(super) include_root: Option<Setting<usize>>,
}

impl ContentKeys {
    /// Returns the canonical folder that `include_root` names, for a `site.toml` in `root`. A folder outside the Git
    /// repository is reported instead.
    pub(crate) fn resolve_include_root(
        &self,
        root: &Path,
        problems: &mut Vec<Diagnostic>,
    ) -> Option<PathBuf> {
        let Setting { value: levels, source } = self.include_root.as_ref()?;
        let root = real_path(root);

        let mut folder = root.as_path();
        for level in 0..*levels {
            let is_repository = folder.join(".git").exists();
            let Some(parent) = folder.parent().filter(|_| !is_repository) else {
                let limit = if is_repository { "Git repository" } else { "file system" };
                let message = format!("`include_root` leaves the {limit} at `{}`", displayed(folder));
                let hint = match level {
                    0 => "remove this line, and copy the files that you need into the project".to_owned(),
                    _ => format!("use at most `include_root = \"{}\"`", vec![".."; level].join("/")),
                };
                problems.push(source.invalid("include_root", &message, &hint));
                return None;
            };
            folder = parent;
        }
        Some(folder.to_owned())
    }

    /// Overrides the settings that an adapter detected.
    pub(super) fn apply(self, project: &mut Project) {
        project.code.line_numbers = self.line_numbers.unwrap_or(project.code.line_numbers);
        project.code.linked_tabs = self.linked_tabs.unwrap_or(project.code.linked_tabs);
        project.includes.hidden = self.hidden_includes;
        if !self.params.is_empty() {
            project.includes.variables.insert(0, Variables { prefix: "", values: Json::Object(self.params) });
        }
    }
}

impl Reader<'_> {
    pub(super) fn switch(&mut self, key: &str, value: &Value<'_>) -> bool {
        let mut flag = false;
        self.flag_into(&mut flag, key, value);
        flag
    }

    /// Reads a path that stays inside the folder of `site.toml`.
    pub(super) fn inner_path(&mut self, key: &str, value: &Value<'_>) -> Option<String> {
        let path = self.string(key, value)?;
        let is_inner =
            Path::new(path).components().all(|it| matches!(it, Component::Normal(_) | Component::CurDir));
        if !is_inner || path.contains('*') {
            self.problem(
                value.span(),
                format!("`{key}` takes paths inside the project, without wildcards, such as `.generated/`"),
            );
            return None;
        }
        Some(path.to_owned())
    }

    pub(super) fn include_root(&mut self, value: &Value<'_>) -> Option<Setting<usize>> {
        let segments = self.string("include_root", value)?.split_terminator('/');
        if segments.clone().any(|segment| segment != "..") {
            let hint = "name a folder above this file, such as `\"..\"`, within the repository";
            self.invalid(value.span(), "`include_root` must consist of `..` segments".to_owned(), hint);
            return None;
        }
        Some(Setting { value: segments.count(), source: self.source(value.span()) })
    }

    pub(super) fn params(&mut self, value: &Value<'_>) -> Map<String, Json> {
        let Json::Object(params) = json(value.get_ref()) else {
            self.problem(
                value.span(),
                "`params` must be a table, as in `params.version = \"2.4\"`".to_owned(),
            );
            return Map::new();
        };
        params
    }
}

fn json(value: &DeValue<'_>) -> Json {
    match value {
        DeValue::String(text) => text.to_string().into(),
        DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix()).ok().into(),
        DeValue::Float(number) => number.as_str().parse::<f64>().ok().into(),
        DeValue::Boolean(flag) => (*flag).into(),
        DeValue::Datetime(date) => date.to_string().into(),
        DeValue::Array(items) => items.iter().map(|item| json(item.get_ref())).collect(),
        DeValue::Table(table) => {
            table.iter().map(|(name, value)| (name.get_ref().to_string(), json(value.get_ref()))).collect()
        }
    }
}
