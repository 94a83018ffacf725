//! Reports the plugins whose effect on the set of published pages we do not know.

use super::exclusions::undecided;
use super::files::{ConfigFile, Located};
use crate::Diagnostic;

/// A plugin with one of these in its name exists to hide content.
const HIDING: [&str; 10] = [
    "draft",
    "encrypt",
    "exclude",
    "file-filter",
    "password",
    "private",
    "protect",
    "pub-meta",
    "select-files",
    "unpublish",
];

/// An error for each of the unknown plugins in `names` that hides content, and one note for the others.
pub(in crate::adapters) fn report(
    site: &Located<'_>,
    file: &ConfigFile,
    mut names: Vec<&str>,
) -> Vec<Diagnostic> {
    names.sort_unstable();
    names.dedup();
    let hides = |name: &&str| HIDING.iter().any(|word| name.to_lowercase().replace('_', "-").contains(word));
    let (hiding, others): (Vec<&str>, Vec<&str>) = names.into_iter().partition(hides);
    let mut found: Vec<_> = hiding.into_iter().filter_map(|name| hiding_plugin(site, file, name)).collect();
    if let Some(first) = others.first() {
        let names = Vec::from_iter(others.iter().map(|name| format!("`{name}`"))).join(", ");
        let problem = file
            .error_at(first, format!("these plugins are not run, so they cannot add or hide pages: {names}"));
        let hint = "if one of them hides pages, list those in `[withhold]` in `site.toml`";
        found.push(Diagnostic { rule: "ignored-setting", ..problem.hint(hint).note() });
    }
    found
}

/// The error for a plugin that hides content, unless `site.toml` settles it.
pub(in crate::adapters) fn hiding_plugin(
    site: &Located<'_>,
    file: &ConfigFile,
    name: &str,
) -> Option<Diagnostic> {
    undecided(site, file, name, format!("cannot evaluate the plugin `{name}`, which may hide content"))
}
