//! Groups diagnostics that have the same cause, so that each cause is reported once.

use std::cmp::Reverse;

use foldhash::{HashMap, HashSet};

use super::rules::RuleId;
use super::{Diagnostic, Severity, translations};
use crate::base::locale::language;

/// Keeps only the first diagnostic for each cause, and appends the number of occurrences to its message. A mistake that
/// several translations share is also reported only once.
#[must_use]
pub fn group_by_cause<'a>(diagnostics: impl IntoIterator<Item = &'a Diagnostic>) -> Vec<Diagnostic> {
    counted(diagnostics.into_iter().cloned().collect()).into_iter().map(|(first, _)| first).collect()
}

/// Like [`group_by_cause`], but sorts the most common causes first. A diagnostic in an original page is preferred to one
/// in a translation.
pub(crate) fn most_common_first<'a>(
    diagnostics: impl IntoIterator<Item = &'a Diagnostic>,
) -> Vec<Diagnostic> {
    let mut all: Vec<Diagnostic> = diagnostics.into_iter().cloned().collect();
    all.sort_by_cached_key(|found| {
        found.file.split(['/', '\\', '.']).filter(|part| language::is_tag(part)).count()
    });
    let mut seen = HashSet::default();
    let reported = counted(all).into_iter().map(|(first, count)| {
        let is_new = seen.insert((first.message.clone(), first.hint.clone()));
        (Reverse((count, is_new)), first)
    });
    let mut reported: Vec<_> = reported.collect();
    reported.sort_by_key(|(rank, _)| *rank);
    reported.into_iter().map(|(_, first)| first).collect()
}

/// Groups diagnostics by cause, and returns the first diagnostic of each group with the group's size.
fn counted(all: Vec<Diagnostic>) -> Vec<(Diagnostic, usize)> {
    // Track the number of diagnostics of each kind, and whether they all have the same message.
    let mut kinds: HashMap<_, (usize, bool, &str)> = HashMap::default();
    for (found, kind) in all.iter().filter_map(|found| Some((found, kind(found)?))) {
        let (count, is_same, first) = kinds.entry(kind).or_insert((0, true, &found.message));
        *count += 1;
        *is_same &= *first == found.message;
    }
    let representatives = translations::merge_copies(all.clone()).into_iter().filter_map(|mut first| {
        let Some(kind) = kind(&first) else { return Some((first, 1)) };
        let (count, is_same, _) = kinds.remove(&kind)?;
        match count {
            1 => {}
            _ if is_same => first.message += &format!(" ({count} times in the site)"),
            _ => first.message += &format!(" (one of {count} {})", kind.1),
        }
        Some((first, count))
    });
    representatives.collect()
}

/// Returns the key that diagnostics with the same cause share, or `None` if this diagnostic is never grouped.
fn kind(found: &Diagnostic) -> Option<(&'static str, String, Severity)> {
    use RuleId::{Diagram, DuplicateId, Math, RawHtml, UnknownLanguage, Unsupported};
    let repeats = matches!(
        found.rule_id(),
        Some(Diagram | DuplicateId | Math | RawHtml | UnknownLanguage | Unsupported)
    );
    let cause = match &found.cause {
        Some(cause) => cause,
        None if repeats || found.is_unpublished => &found.message,
        None => return None,
    };
    let scope = if found.is_unpublished { " in unpublished pages" } else { "" };
    Some((found.rule, format!("{cause}{scope}"), found.severity))
}
