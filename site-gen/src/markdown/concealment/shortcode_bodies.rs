//! Erases the bodies that the project's own shortcodes hide, before any stage can publish them.

use std::collections::{BTreeMap, BTreeSet};

use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::markdown::BodyVisibility;
use crate::markdown::source::tags;

/// The visibility of each shortcode's body, by the shortcode's name.
type Bodies = BTreeMap<String, BodyVisibility>;

/// Replaces the hidden shortcode bodies in `text` with spaces, which preserves line and column numbers. Returns `None`
/// if the text has no hidden body.
pub(in crate::markdown) fn erased(text: &str, bodies: &Bodies) -> Option<String> {
    if bodies.is_empty() {
        return None;
    }
    let (mut result, mut at) = (String::new(), 0);
    for pair in tags::pairs(text, &['{']) {
        if pair.body.end > at && bodies.get(pair.opening.name).is_some_and(|body| body.is_hidden()) {
            let start = pair.body.start.max(at);
            result.push_str(&text[at..start]);
            result.extend(text[start..pair.body.end].chars().map(|c| if c == '\n' { c } else { ' ' }));
            at = pair.body.end;
        }
    }
    (at > 0).then(|| result + &text[at..])
}

/// Returns a note for the first use in a file of each shortcode whose body is withheld.
pub(in crate::markdown) fn notes(path: &SourcePath, text: &str, bodies: &Bodies) -> Vec<Diagnostic> {
    let mut seen = BTreeSet::new();
    let first_uses = tags::pairs(text, &['{']).into_iter().filter(|pair| seen.insert(pair.opening.name));
    let notes = first_uses.filter_map(|pair| {
        let reason = match bodies.get(pair.opening.name)? {
            BodyVisibility::Always => return None,
            BodyVisibility::Never if pair.opening.name == "comment" => return None,
            BodyVisibility::Never => "does not show it",
            BodyVisibility::PreviewOnly => "shows it only in some environments or configurations",
            BodyVisibility::Conditional => "shows it only under a condition that cannot be evaluated",
        };
        let message = format!(
            "the body of the shortcode `{}` is withheld because its template {reason}",
            pair.opening.name
        );
        let hint = "to publish the text, remove the shortcode's tags";
        let problem =
            Diagnostic::warning("ignored-setting", path.as_str(), message).at(text, pair.opening.range);
        Some(problem.hint(hint).one_of(format!("bodies of `{}`", pair.opening.name)).note())
    });
    notes.collect()
}
