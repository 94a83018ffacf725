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

use std::cmp::Reverse;
use std::collections::BTreeMap;

pub use promised_time::{ModuleTime, times};
pub use silence::{silencing, unsilenced};

use foldhash::{HashMap, HashSet};

use crate::base::{language, parallel};
use crate::site::cache::Cache;
use crate::site::config::Level;
use crate::site::{MISSED_TOGETHER, Site};
use crate::{Diagnostic, Severity};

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

/// Rules of which every finding is a matter of taste.
const ADVICE: [&str; 6] = [
    "duplicate-heading",
    "image-alternative",
    "long-line",
    "orphan-page",
    "skipped-level",
    "unknown-language",
];

/// Rules whose notes are caused by a change in the generator, not in the site. They never become warnings by default.
const UPGRADE_NOTES: [&str; 2] = ["promised-time", "saved-run"];

/// Gives rules the severity the author asked for, and drops what is switched off: without `wants_advice`, also matters of taste that
/// nobody has asked for by their rule.
#[must_use]
pub fn with_levels(
    diagnostics: Vec<Diagnostic>,
    levels: &BTreeMap<String, Level>,
    wants_advice: bool,
) -> Vec<Diagnostic> {
    let leveled = diagnostics.into_iter().filter_map(|diagnostic| {
        let severity = match levels.get(diagnostic.rule) {
            None if !wants_advice && (diagnostic.is_advice || ADVICE.contains(&diagnostic.rule)) => {
                return None;
            }
            None if UPGRADE_NOTES.contains(&diagnostic.rule) => diagnostic.severity,
            None if wants_advice && diagnostic.place.is_some() => diagnostic.severity.min(Severity::Warning),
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
    counted(diagnostics.into_iter().cloned().collect()).into_iter().map(|(first, _)| first).collect()
}

/// The same in the order for people: what a site has most of, then whatever says something new. An original speaks for its translations.
pub(crate) fn commonest_first<'a>(diagnostics: impl IntoIterator<Item = &'a Diagnostic>) -> Vec<Diagnostic> {
    let mut all: Vec<Diagnostic> = diagnostics.into_iter().cloned().collect();
    all.sort_by_cached_key(|found| {
        found.file.split(['/', '\\', '.']).filter(|part| language::is_tag(part)).count()
    });
    let mut said = HashSet::default();
    let told = counted(all).into_iter().map(|(first, count)| {
        let is_new = said.insert((first.message.clone(), first.hint.clone()));
        (Reverse((count, is_new)), first)
    });
    let mut told: Vec<_> = told.collect();
    told.sort_by_key(|(rank, _)| *rank);
    told.into_iter().map(|(_, first)| first).collect()
}

/// The first of each kind, and how many it stands for.
fn counted(all: Vec<Diagnostic>) -> Vec<(Diagnostic, usize)> {
    // How many there are of each kind, and whether all say the same.
    let mut kinds: HashMap<_, (usize, bool, &str)> = HashMap::default();
    for (found, kind) in all.iter().filter_map(|found| Some((found, kind(found)?))) {
        let (count, is_same, first) = kinds.entry(kind).or_insert((0, true, &found.message));
        *count += 1;
        *is_same &= *first == found.message;
    }
    let firsts = translations::told_once(all.clone()).into_iter().filter_map(|mut first| {
        let Some(kind) = kind(&first) else { return Some((first, 1)) };
        let (count, is_same, _) = kinds.remove(&kind)?;
        match count {
            1 => {}
            _ if is_same => first.message += &format!(" ({count} times in the site)"),
            _ => first.message += &format!(" (one of {count} {})", kind.1),
        }
        Some((first, count))
    });
    firsts.collect()
}

/// What diagnostics with one cause share; none where each has its own.
fn kind(found: &Diagnostic) -> Option<(&'static str, String, Severity)> {
    let repeats = ["diagram", "duplicate-id", "math", "raw-html", "unknown-language", "unsupported"]
        .contains(&found.rule);
    Some((
        found.rule,
        found.cause.clone().or_else(|| repeats.then(|| found.message.clone()))?,
        found.severity,
    ))
}

#[cfg(test)]
mod tests {
    use crate::base::rules::RULES;

    #[test]
    fn every_rule_is_in_the_readme_and_nothing_else_is() {
        let readme = include_str!("../../../README.md");
        let (_, table) = readme.split_once("| Rule | Default | Says that |\n|---|---|---|\n").unwrap();
        let rows = table.lines().take_while(|line| line.starts_with('|'));
        let named: Vec<&str> = rows.map(|row| row.split('`').nth(1).unwrap()).collect();
        assert_eq!(named, RULES);
    }
}
