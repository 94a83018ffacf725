//! Reports a mistake that was copied into translations only once, with a list of its other locations.

use foldhash::HashMap;

use super::rules::RuleId;
use crate::Diagnostic;
use crate::base::locale::language;

/// The rules whose diagnostics are merged across translations. The first quoted text in each message identifies the
/// mistake.
const COPIED: [RuleId; 4] =
    [RuleId::DeadAnchor, RuleId::DeadLink, RuleId::ImageAlternative, RuleId::SkippedLevel];

pub(super) fn merge_copies(diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let mut reported: Vec<(Diagnostic, Vec<String>)> = Vec::new();
    let mut first_indexes = HashMap::default();
    let mut by_line = HashMap::default();

    for found in diagnostics {
        if found.rule_id().is_some_and(|rule| COPIED.contains(&rule))
            && let Some(offender) = found.message.split('`').nth(1)
            && let Some(place) = &found.place
        {
            let page = without_language(&found.file);
            let index = first_indexes
                .entry((found.rule, page.clone(), offender.to_owned()))
                .or_insert(reported.len());

            // Also match headings by line number, because a translated heading has different text but usually stays on
            // the same line.
            if found.is(RuleId::SkippedLevel) {
                *index = *by_line.entry((page, place.line)).or_insert(*index);
            }
            if let Some((_, others)) = reported.get_mut(*index).filter(|(first, _)| first.file != found.file)
            {
                others.push(format!("{}:{}", found.file, place.line));
                continue;
            }
        }
        reported.push((found, Vec::new()));
    }

    let with_others = reported.into_iter().map(|(mut first, others)| {
        if !others.is_empty() {
            let hint = first.hint.map(|hint| hint + " ").unwrap_or_default();
            first.hint = Some(format!("{hint}(also at {})", others.join(", ")));
        }
        first
    });
    with_others.collect()
}

/// Returns the path without its language tag, so that `a.md`, `uk/a.md`, and `a.uk.md` give the same result.
fn without_language(file: &str) -> String {
    file.split(['/', '\\', '.']).filter(|part| !language::is_tag(part)).collect::<Vec<_>>().join("/")
}
