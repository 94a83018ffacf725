//! Reports a mistake that was copied into translations only once, with a list of its other locations.

use foldhash::HashMap;

use super::rules::RuleId;
use crate::Diagnostic;
use crate::base::locale::language;

/// The first report of a mistake.
struct Original {
    diagnostic: Diagnostic,
    /// The `file:line` of each copy in another translation.
    copies: Vec<String>,
}

/// Removes each diagnostic that repeats an earlier one in another translation of its page, and adds its location to the
/// hint of the earlier one.
pub(super) fn merge_copies(diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let mut originals: Vec<Original> = Vec::new();
    // Both map a mistake to the index of its original. A new mistake gets the index at which it is about to be added.
    let mut by_subject = HashMap::default();
    let mut by_line = HashMap::default();

    for diagnostic in diagnostics {
        if let Some(subject) = &diagnostic.subject
            && let Some(place) = &diagnostic.place
        {
            let page = without_language(&diagnostic.file);
            let mistake = (diagnostic.rule, page.clone(), subject.clone());
            let index = by_subject.entry(mistake).or_insert(originals.len());

            // Also match headings by line number, because a translated heading has different text but usually stays on
            // the same line.
            if diagnostic.is(RuleId::SkippedLevel) {
                *index = *by_line.entry((page, place.line)).or_insert(*index);
            }

            // The same mistake twice in one file is not a copy.
            if let Some(original) = originals.get_mut(*index)
                && original.diagnostic.file != diagnostic.file
            {
                original.copies.push(format!("{}:{}", diagnostic.file, place.line));
                continue;
            }
        }
        originals.push(Original { diagnostic, copies: Vec::new() });
    }
    originals.into_iter().map(Original::into_diagnostic).collect()
}

impl Original {
    fn into_diagnostic(self) -> Diagnostic {
        let Self { mut diagnostic, copies } = self;
        if !copies.is_empty() {
            let hint = diagnostic.hint.map(|hint| hint + " ").unwrap_or_default();
            diagnostic.hint = Some(format!("{hint}(also at {})", copies.join(", ")));
        }
        diagnostic
    }
}

/// Returns the path without its language tag, so that `a.md`, `uk/a.md`, and `a.uk.md` give the same result.
fn without_language(file: &str) -> String {
    file.split(['/', '\\', '.']).filter(|part| !language::is_tag(part)).collect::<Vec<_>>().join("/")
}
