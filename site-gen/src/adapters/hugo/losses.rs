//! Reports the content files that this generator publishes differently from Hugo.

use std::collections::BTreeMap;

use super::publisher::{Entry, Kind};
use crate::Diagnostic;
use crate::adapters::shared::publisher::Verdicts;
use crate::base::files::path::{SourcePath, normal};
use crate::site::publication::Verdict;

/// Returns a note for each image or download whose URL changes. Hugo publishes such a file below its bundle's URL or
/// its language's `prefix`.
pub(super) fn moved_files<'a>(
    entries: &'a [Entry<'a>],
    verdicts: &Verdicts,
    prefix: impl Fn(&'a Entry<'a>) -> &'a str,
) -> Vec<Diagnostic> {
    let bundles = entries.iter().filter(|entry| entry.is_bundle_index()).filter_map(|entry| {
        let Some(Verdict::Page(page)) = verdicts.get(&entry.source.path) else { return None };
        Some(((entry.source.path.folder(), prefix(entry)), SourcePath::new(page.original_urls.first()?)))
    });
    let bundles: BTreeMap<_, _> = bundles.collect();
    let files = entries.iter().filter(|entry| verdicts.get(&entry.source.path) == Some(&Verdict::File));
    let notes = files.filter_map(|entry| {
        let path = &entry.source.path;
        let original = match bundles.get(&(path.folder(), prefix(entry))) {
            Some(page) => normal(page.folder(), path.name()),
            None => normal(prefix(entry), entry.logical.as_str()),
        };
        let message = format!("the original URL of this file, `/{original}`, is not carried over");
        let note = Diagnostic::warning("lost-url", entry.source.name(), message).one_of("such files").note();
        let hint = "to keep its URL, move the file to that path below `static/`";
        (!original.eq_ignore_ascii_case(path.as_str())).then(|| note.hint(hint))
    });
    notes.collect()
}

/// Returns a note if a published page has only front matter. In Hugo, a template usually supplies the text of such a
/// page.
pub(super) fn empty_page(entry: &Entry<'_>, verdicts: &Verdicts) -> Option<Diagnostic> {
    let text = entry.source.text().trim();
    let has_no_body = ["---", "+++"].iter().any(|fence| {
        let inside = text.strip_circumfix(fence, fence);
        inside.is_some_and(|inside| !inside.lines().any(|line| line.trim_end() == *fence))
    });
    let is_published = matches!(verdicts.get(&entry.source.path), Some(Verdict::Page(_)));
    (has_no_body && is_published && entry.kind == Kind::Page).then(|| {
        let message = "this page has no text, and a template that would supply it is not run";
        let note =
            Diagnostic::warning("ignored-setting", entry.source.name(), message).one_of("such pages").note();
        note.hint("add text, or remove the page; a missing translation shows the original text")
    })
}
