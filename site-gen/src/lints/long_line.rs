//! `long-line`: the lines of a code block are too long to be highlighted.

use crate::Diagnostic;
use crate::render::highlight;
use crate::site::Site;

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let documents = site.pages.iter().filter_map(|page| page.document.as_ref());
    let fences = documents.flat_map(|document| document.fences.iter().map(move |fence| (document, fence)));
    let long = fences.filter(|(_, fence)| !fence.label.is_empty() && highlight::is_too_long(fence.code()));
    let told = long.map(|(document, fence)| {
        let message = "the lines of this block are too long to be highlighted".to_owned();
        let diagnostic = document.warning("long-line", fence.label_span.clone(), message);
        diagnostic.hint("it is shown as plain text; break them, or say `text`")
    });
    told.collect()
}
