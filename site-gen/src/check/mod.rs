//! One rule a file: `Site → Diagnostics`. Rules that only need one text are told by `parse`.

mod dead_anchor;
mod dead_link;
mod external_image;
mod headings;
mod image_alternative;
mod long_line;
mod orphan_page;
mod portable_name;
mod promised_time;
mod refused_address;
mod silence;
mod suggestions;
mod translations;
mod unknown_language;
mod unlisted_module;

use std::collections::BTreeMap;

pub use promised_time::{ModuleTime, times};
pub use silence::{silencing, unsilenced};

use crate::cache::Cache;
use crate::config::Level;
use crate::model::Site;
use crate::parallel;
use crate::{Diagnostic, Severity};

/// Every rule's name, as `site.toml` and reports know it.
pub const RULES: &[&str] = &[
    "config",
    "crash",
    "dead-anchor",
    "dead-link",
    "demo",
    "diagram",
    "duplicate-heading",
    "duplicate-id",
    "encoding",
    "external-image",
    "front-matter",
    "image-alternative",
    "long-line",
    "math",
    "orphan-page",
    "portable-name",
    "promised-time",
    "raw-html",
    "same-url",
    "skipped-level",
    "style-token",
    "symlink",
    "template",
    "unbalanced-tag",
    "unknown-language",
    "unknown-tag",
    "unlisted-module",
    "unreadable",
    "unsupported",
];

/// Runs every rule over a site, but for `promised-time`, which [`times`] finds while it measures.
#[must_use]
pub fn check(site: &Site, cache: &Cache) -> Vec<Diagnostic> {
    let rules = [
        dead_link::check,
        dead_anchor::check,
        external_image::check,
        headings::check,
        image_alternative::check,
        long_line::check,
        orphan_page::check,
        portable_name::check,
        refused_address::check,
        unlisted_module::check,
    ];
    parallel::map(rules, |rule| rule(site))
        .into_iter()
        .flatten()
        .chain(unknown_language::check(site, cache))
        .collect()
}

/// Gives rules the severity the author asked for, and drops what is switched off.
#[must_use]
pub fn with_levels(diagnostics: Vec<Diagnostic>, levels: &BTreeMap<String, Level>) -> Vec<Diagnostic> {
    let leveled = diagnostics.into_iter().filter_map(|diagnostic| {
        let severity = match levels.get(diagnostic.rule) {
            None => diagnostic.severity,
            Some(Level::Error) => Severity::Error,
            Some(Level::Warning) => Severity::Warning,
            Some(Level::Off) => return None,
        };
        Some(Diagnostic { severity, ..diagnostic })
    });
    leveled.collect()
}

/// Diagnostics as people are told them: of what has one cause, the first, with how often the site has it; and the first of a
/// mistake that translations share. Reports keep them all.
#[must_use]
pub fn once_a_kind<'a>(diagnostics: impl IntoIterator<Item = &'a Diagnostic>) -> Vec<Diagnostic> {
    let mut told: Vec<(Diagnostic, usize)> = Vec::new();
    let mut firsts = BTreeMap::new();
    for found in diagnostics {
        let index = kind(found).map_or(told.len(), |kind| *firsts.entry(kind).or_insert(told.len()));
        match told.get_mut(index) {
            Some((_, count)) => *count += 1,
            None => told.push((found.clone(), 1)),
        }
    }
    let counted = told.into_iter().map(|(mut first, count)| {
        if count > 1 {
            first.message.push_str(&format!(" ({count} times in the site)"));
        }
        first
    });
    translations::told_once(counted.collect())
}

/// The text that diagnostics with one cause share; none where each has its own.
fn kind(found: &Diagnostic) -> Option<&str> {
    match found.rule {
        "raw-html" if found.place.is_some() => Some(&found.message),
        "external-image" | "math" | "unknown-language" | "unsupported" => Some(&found.message),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_is_in_the_readme_and_nothing_else_is() {
        let readme = include_str!("../../../README.md");
        let (_, table) = readme.split_once("| Rule | Default | Says that |\n|---|---|---|\n").unwrap();
        let rows = table.lines().take_while(|line| line.starts_with('|'));
        let named: Vec<&str> = rows.map(|row| row.split('`').nth(1).unwrap()).collect();
        assert_eq!(named, RULES);
    }
}
