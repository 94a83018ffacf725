//! Matches the names of components, and suggests the right one for a misspelled name.

use super::ComponentTemplates;
use super::templates::stem;
use crate::base::diagnostic::nearest;
use crate::base::diagnostic::rules::RuleId;
use crate::{Diagnostic, Severity};

const HINT_START: &str = "to define it, create `templates/components/";
const HINT_END: &str = ".html` beside `site.toml`";

/// The usual names of components that only arrange their bodies.
pub(in crate::markdown) const LAYOUT_TERMS: [&str; 10] =
    ["center", "col", "container", "div", "grid", "group", "raw", "row", "section", "wrap"];

/// Returns the hint for a shortcode or component that has no template.
pub(in crate::markdown) fn definition_hint(name: &str) -> String {
    format!("{HINT_START}{name}{HINT_END}")
}

/// Corrects a [`definition_hint`] in `problem` for a site whose `templates/` is not its theme, because its pages are in the
/// same folder. `theme` is the folder that the configuration names, if any.
pub(crate) fn refer_to_theme(problem: &mut Diagnostic, theme: Option<&str>) {
    let start = HINT_START.replace("`templates/", &format!("`{}/templates/", theme.unwrap_or("theme")));
    let end = if theme.is_some() { ".html`" } else { ".html`, and set `theme = \"theme\"` in `site.toml`" };
    for text in problem.hint.iter_mut().chain([&mut problem.message]).filter(|text| text.contains(HINT_START))
    {
        *text = text.replace(HINT_START, &start).replace(HINT_END, end);
    }
}

/// Normalizes a name, so that `<FeatureCard>` finds `feature-card.html`. A leading underscore is kept, because themes use
/// it to tell their own shortcode from a built-in one.
pub(in crate::markdown) fn key(name: &str) -> String {
    let prefix = if name.starts_with('_') { "_" } else { "" };
    format!("{prefix}{}", name.replace(['-', '_'], "").to_lowercase())
}

/// Whether a name differs from a known one by a single typo, or by two if it is long.
pub(in crate::markdown) fn is_misspelling(written: &str, known: &str) -> bool {
    let typos = match known.len() {
        0..3 => 0,
        3..8 => 1,
        _ => 2,
    };
    written.len().abs_diff(known.len()) <= typos && strsim::osa_distance(written, known) <= typos
}

/// Whether a name that resembles a known one is likely to mean another component: it is a layout term, or the two differ
/// only as `cards` and `card`, or `col2` and `col3`, do.
pub(in crate::markdown) fn is_distinct(written: &str, known: &str) -> bool {
    let is_plural = |plural: &str, singular: &str| matches!(plural.strip_prefix(singular), Some("s" | "es"));
    LAYOUT_TERMS.contains(&written)
        || is_plural(written, known)
        || is_plural(known, written)
        || written.trim_end_matches(char::is_numeric) == known.trim_end_matches(char::is_numeric)
}

/// If `message` is Tera's error for an undefined field, returns the most similar of the fields that it lists.
pub(super) fn nearest_field(message: &str) -> Option<&str> {
    let (before, fields) = message.split_once("` is not defined. Available fields: ")?;
    nearest(before.rsplit('`').next()?, fields.split(", "))
}

impl ComponentTemplates {
    /// If `problem` has a [`definition_hint`] for a name that resembles one of these components, suggests the component.
    /// A likely typo also becomes a warning. The parser can't do this, because it doesn't know the templates.
    /// `is_original` tells whether a migrated project defines a name for its original generator.
    pub(crate) fn suggest(&self, problem: &mut Diagnostic, is_original: impl Fn(&str) -> bool) {
        if problem.is(RuleId::HiddenText) {
            return;
        }
        let mut texts = problem.hint.iter().chain(Some(&problem.message));
        let name = texts.find_map(|text| Some(text.split_once(HINT_START)?.1.split_once(HINT_END)?.0));
        let name = name.filter(|name| !self.defines(name) && !is_original(name));
        let Some(written) = name.map(key) else { return };
        if let Some((known, template)) = self.names.iter().find(|(known, _)| is_misspelling(&written, known))
        {
            let earlier = problem.hint.take().map(|hint| format!(" If not: {hint}")).unwrap_or_default();
            problem.hint = Some(format!("did you mean `{}`?{earlier}", stem(template)));
            if !is_distinct(&written, known) {
                problem.severity = problem.severity.min(Severity::Warning);
                problem.is_advice = false;
            }
        }
    }
}
