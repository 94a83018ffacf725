//! `exclude_docs`, `draft_docs` and the `exclude` plugin.

use crate::Diagnostic;
use crate::adapters::shared::exclusions::{Setting, verbatim};
use crate::adapters::shared::settings::{Settings, without_tag};
use crate::base::glob::PatternSyntax;
use crate::site::project::{Exclusion, ExclusionScope};

pub(super) fn read(settings: &Settings, diagnostics: &mut Vec<Diagnostic>) -> Vec<Exclusion> {
    let mut all = Vec::new();
    for (key, scope) in [("exclude_docs", ExclusionScope::AllFiles), ("draft_docs", ExclusionScope::Drafts)] {
        let setting = Setting { key, syntax: PatternSyntax::Gitignore, scope };
        if settings.get(key).is_some_and(serde_json::Value::is_null) && has_tag(settings, key) {
            diagnostics.extend(setting.not_literal(settings));
        }
        all.extend(setting.read(settings, settings.get(key), lines, diagnostics));
    }
    let plugins = super::enabled(settings, "plugins");
    for (_, options) in plugins.into_iter().filter(|(name, _)| *name == "exclude") {
        let setting = |key, syntax| Setting { key, syntax, scope: ExclusionScope::AllFiles };
        all.extend(setting("glob", PatternSyntax::Fnmatch).read(
            settings,
            options.get("glob"),
            verbatim,
            diagnostics,
        ));
        let anchored = |pattern: &str| vec![format!("^(?:{pattern})")];
        all.extend(setting("regex", PatternSyntax::Regex).read(
            settings,
            options.get("regex"),
            anchored,
            diagnostics,
        ));
    }
    all
}

/// Whether a top-level key is null only because its value, such as `!ENV NAME`, was removed before parsing.
fn has_tag(settings: &Settings, key: &str) -> bool {
    let mut lines = settings.files.iter().flat_map(|file| file.text.lines());
    lines.any(|line| line.starts_with(key) && without_tag(line) != line)
}

/// The patterns in a block of text. The MkDocs manual puts comments after them.
fn lines(text: &str) -> Vec<String> {
    text.lines().filter_map(|line| line.split(" #").next()).map(|line| line.trim().to_owned()).collect()
}
