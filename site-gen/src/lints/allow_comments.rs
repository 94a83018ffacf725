//! `<!-- site-gen: allow dead-link -->` silences rules on its own line, or on the next line if the comment is alone on
//! its line.

use std::collections::BTreeMap;
use std::sync::Arc;

use foldhash::HashMap;

use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::site::links::allow_comments::{MARK, allow_comment_lines, is_allowed};

/// Returns the pages that may contain an allow comment, which are the only pages that [`unsilenced`] needs.
#[must_use]
pub(crate) fn pages_with_allow_comments(
    pages: &BTreeMap<SourcePath, Arc<str>>,
) -> BTreeMap<SourcePath, String> {
    // Every rebuild searches all of the site's text, and `memmem` is faster than `str::contains`.
    let mark = memchr::memmem::Finder::new(MARK);
    let pages = pages.iter().filter(|(_, text)| mark.find(text.as_bytes()).is_some());
    pages.map(|(path, text)| (path.clone(), text.to_string())).collect()
}

/// Removes the diagnostics that are silenced by an allow comment in `pages`. The diagnostics' file names must be
/// relative to the content folder.
#[must_use]
pub(crate) fn unsilenced(
    diagnostics: Vec<Diagnostic>,
    pages: &BTreeMap<SourcePath, String>,
) -> Vec<Diagnostic> {
    // A cache of the lines that contain allow comments, keyed by file name and then by line number.
    let mut comments: HashMap<String, HashMap<usize, &str>> = HashMap::default();
    let mut is_silenced = |diagnostic: &Diagnostic| {
        let Some(place) = &diagnostic.place else { return false };
        if !comments.contains_key(&diagnostic.file) {
            let text = pages.get(&SourcePath::new(diagnostic.file.as_str()));
            comments.insert(
                diagnostic.file.clone(),
                text.map_or_else(HashMap::default, |text| allow_comment_lines(text)),
            );
        }
        is_allowed(&comments[&diagnostic.file], place.line, diagnostic.rule)
    };
    diagnostics.into_iter().filter(|diagnostic| !is_silenced(diagnostic)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::site::links::allow_comments::allows;

    #[test]
    fn a_comment_allows_only_the_rules_it_names() {
        let line = "[x](y.md) <!-- site-gen: allow dead-link, unknown-tag -->";
        assert!(allows(line, "dead-link") && allows(line, "unknown-tag"));
        assert!(!allows(line, "dead-anchor") && !allows("site-gen: allow dead-link", "dead-link"));
    }

    #[test]
    fn a_comment_on_its_own_line_applies_to_the_next_line_only() {
        let text = "<!-- site-gen: allow dead-link -->\n[x](y.md)\n[z](y.md)\n";
        let pages = BTreeMap::from([(SourcePath::new("a.md"), text.to_owned())]);
        let at = |start: usize| Diagnostic::warning("dead-link", "a.md", "").at(text, start..start + 1);
        let left = unsilenced(vec![at(35), at(45)], &pages);
        assert_eq!(left.len(), 1);
        assert_eq!(left[0].place.as_ref().map(|place| place.line), Some(3));
    }
}
