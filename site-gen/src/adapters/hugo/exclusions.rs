//! What the configuration hides: `ignoreFiles`, the filters of mounts, and `cascade`.

use serde_json::{Value, json};

use super::mounts::{self, Declared};
use crate::Diagnostic;
use crate::adapters::shared::exclusions::{Setting, verbatim};
use crate::adapters::shared::files::Located;
use crate::adapters::shared::settings::Settings;
use crate::base::glob::PatternSyntax;
use crate::base::values::{self, member};
use crate::site::project::{Exclusion, ExclusionScope};

/// The settings that apply only to the published site.
const PRODUCTION: &[&str] = &[
    "config/production/hugo.toml",
    "config/production/hugo.yaml",
    "config/production/config.toml",
    "config/production/config.yaml",
];

/// The keys that filter the files of a mount.
const FILTERS: [&str; 3] = ["excludeFiles", "includeFiles", "files"];

pub(super) fn read(
    site: &Located<'_>,
    settings: &Settings,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<Exclusion> {
    let production = Settings::read(&site.folder, PRODUCTION);
    diagnostics.extend(production.errors());
    let setting =
        Setting { key: "ignoreFiles", syntax: PatternSyntax::Regex, scope: ExclusionScope::AllFiles };
    let ignored = [settings, &production]
        .map(|settings| setting.read(settings, settings.get(setting.key), verbatim, diagnostics));
    let mut all: Vec<_> = ignored
        .into_iter()
        .flatten()
        .map(|rule| Exclusion { relative_to: Some(site.folder.path.clone()), ..rule })
        .collect();

    let is_filtered = |mount: &Declared<'_>| FILTERS.iter().any(|key| member(mount.entry, key).is_some());
    for mount in mounts::under(settings, "content") {
        // A folder may be mounted once per language. What one of its mounts publishes is not hidden.
        if mounts::under(settings, "content")
            .filter(|other| other.source == mount.source)
            .all(|other| is_filtered(&other))
        {
            let rules = filters(settings, mount.entry, diagnostics).into_iter();
            all.extend(
                rules.map(|rule| Exclusion { relative_to: Some(site.folder.join(mount.source)), ..rule }),
            );
        }
    }
    all
}

/// Reads the filters of a mount. In `files`, a pattern that starts with `! ` excludes, and any other includes.
fn filters(settings: &Settings, mount: &Value, diagnostics: &mut Vec<Diagnostic>) -> Vec<Exclusion> {
    let mut read = |key, is_allow_list, expand: fn(&str) -> Vec<String>| {
        let setting = Setting { key, syntax: PatternSyntax::CaselessGlob, scope: ExclusionScope::AllFiles };
        Some(Exclusion { is_allow_list, ..setting.read(settings, member(mount, key), expand, diagnostics)? })
    };
    let rules = [
        read("excludeFiles", false, verbatim),
        read("includeFiles", true, verbatim),
        read("files", false, |pattern| pattern.strip_prefix("! ").map(verbatim).unwrap_or_default()),
        read("files", true, |pattern| if pattern.starts_with("! ") { Vec::new() } else { verbatim(pattern) }),
    ];
    rules.into_iter().flatten().collect()
}

/// The cascades of the languages and of the site, as one list.
pub(super) fn cascade(settings: &Settings) -> Value {
    let mut all = Vec::new();
    for (tag, language) in settings.entries("languages") {
        for mut rule in member(language, "cascade")
            .into_iter()
            .flat_map(values::list)
            .filter_map(Value::as_object)
            .cloned()
        {
            let mut target =
                rule.remove("target").or_else(|| rule.remove("_target")).unwrap_or_else(|| json!({}));
            if let Value::Object(target) = &mut target {
                target.insert("lang".to_owned(), json!(tag));
            }
            rule.insert("target".to_owned(), target);
            all.push(Value::Object(rule));
        }
    }
    all.extend(settings.get("cascade").into_iter().flat_map(values::list).cloned());
    Value::Array(all)
}
