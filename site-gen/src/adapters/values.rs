//! What a tool's configuration and its shortcodes would put into a page, as far as nothing has to be run for it.

use std::path::{Path, PathBuf};

use serde_json::Value;

use super::Tool;
use super::settings::member;
use crate::Diagnostic;
use crate::markdown::{Wanted, is_plain};

/// The most bytes of such a value: a page may ask for it thousands of times.
const VALUE_MAX: usize = 1_024;

/// So many files or folders of a list count.
const FILES_MAX: usize = 16;

/// The folders of Hugo's shortcodes in a project.
pub(super) fn shortcode_folders(project: &Path) -> [PathBuf; 2] {
    ["layouts/shortcodes", "layouts/_shortcodes"].map(|folder| project.join(folder))
}

impl Tool {
    /// The value, on one line. `read` gives the text of a file that pages may bring in.
    pub(crate) fn value(
        &self,
        wanted: Wanted<'_>,
        project: &Path,
        read: impl Fn(&Path) -> Option<String>,
    ) -> Option<String> {
        let text = match wanted {
            Wanted::Value(name) => self.setting(name)?,
            Wanted::Shortcode(name) => {
                let folders = shortcode_folders(project).into_iter().filter(|_| is_plain(name));
                let mut files =
                    folders.flat_map(|folder| ["html", "md"].map(|end| folder.join(format!("{name}.{end}"))));
                self.without_calls(
                    &files
                        .find_map(|file| read(&file))
                        .filter(|text| text.len() <= VALUE_MAX && !text.contains("<script"))?,
                )?
            }
        };
        (text.len() <= VALUE_MAX && !text.trim().contains("\n\n"))
            .then(|| text.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    /// The files that MkDocs puts under every page.
    pub(crate) fn appended(&self) -> impl Iterator<Item = &str> {
        let snippets =
            self.mkdocs.get("markdown_extensions").and_then(|all| member(all, "pymdownx.snippets"));
        let files = snippets.and_then(|snippets| snippets["auto_append"].as_array());
        files.into_iter().flatten().filter_map(Value::as_str).take(FILES_MAX)
    }

    /// The folders in which plugins of MkDocs look for what is brought in.
    pub(crate) fn include_folders(&self) -> impl Iterator<Item = &str> {
        let snippets =
            self.mkdocs.get("markdown_extensions").and_then(|all| member(all, "pymdownx.snippets"));
        let said = snippets.and_then(|snippets| snippets.get("base_path")).into_iter();
        let said = said.chain(self.mkdocs.get("plugins.macros.include_dir"));
        said.flat_map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice))
            .filter_map(Value::as_str)
            .take(FILES_MAX)
    }

    /// The warning for macros that we can't find, because they stand between signs of the project's own.
    pub(super) fn unread_macros(&self) -> Option<Diagnostic> {
        let start = self.mkdocs.text(&["plugins.macros.j2_variable_start_string"])?;
        let message = format!("macros begin with `{start}` here, and are shown as they are written");
        let problem =
            Diagnostic::warning("unsupported", self.mkdocs.files.first()?.0.display().to_string(), message);
        Some(problem.hint("write what they should say"))
    }

    fn setting(&self, name: &str) -> Option<String> {
        let own = name.strip_prefix("config.").and_then(|name| self.mkdocs.get(name));
        let said =
            || self.hugo.get(&format!("params.{name}")).or_else(|| self.mkdocs.get(&format!("extra.{name}")));
        let in_language = || {
            let tag = self.hugo.text(&["defaultContentLanguage"]).unwrap_or_else(|| "en".to_owned());
            // Where there are several, each page would need its own.
            self.hugo.get(&format!("languages.{tag}.params.{name}")).filter(|_| self.locales.len() <= 1)
        };
        match own.or_else(said).or_else(in_language)? {
            Value::String(text) => Some(text.clone()),
            value @ (Value::Number(_) | Value::Bool(_)) => Some(value.to_string()),
            Value::Null | Value::Array(_) | Value::Object(_) => None,
        }
    }

    /// What a template of Go says that has nothing but text, comments and the site's parameters.
    fn without_calls(&self, template: &str) -> Option<String> {
        let mut parts = template.split("{{");
        let mut text = parts.next()?.to_owned();
        for part in parts {
            let (call, behind) = part.split_once("}}")?;
            let call = call.trim_matches(['-', ' ', '\n']);
            if !call.starts_with("/*") {
                let starts = [".Site.Params.", "site.Params.", "$.Site.Params.", ".Page.Site.Params."];
                text += &self.setting(starts.iter().find_map(|start| call.strip_prefix(start))?)?;
            }
            text += behind;
        }
        Some(text)
    }
}
