//! `image-alternative`: an image has no alternative text for readers who can't see it.

use crate::Diagnostic;
use crate::base::execution::parallel;
use crate::markdown::{Document, Kind, descendants};
use crate::site::Site;
use crate::site::cache::Cache;

pub(super) fn check(site: &Site, cache: &Cache) -> Vec<Diagnostic> {
    let documents = site.pages.iter().filter_map(|page| page.document.as_deref());
    let illustrated = documents.filter(|document| document.links.iter().any(|link| link.is_image));
    let found = parallel::map(illustrated, |document| {
        cache.result(super::inputs("image-alternative", document).key(), || images(document))
    });
    found.concat()
}

fn images(document: &Document) -> Vec<Diagnostic> {
    let body = document.body();
    let silent = descendants(&body).filter_map(|node| match &node.kind {
        Kind::Image(image) if image.alternative.trim().is_empty() => Some(&document.links[image.link]),
        _ => None,
    });
    // In HTML, an empty `alt` is intentional and marks the image as decorative. A figure's may have become its caption.
    let forgotten = silent.filter(|link| {
        let before = document.text[..link.span.start].strip_suffix("](");
        before.is_some_and(|before| before.trim_end().ends_with("!["))
    });
    let diagnostics = forgotten.map(|link| {
        let message = format!("image `{}` has no alt text", link.destination);
        let hint = "describe the image between the square brackets";
        document.warning("image-alternative", link.span.clone(), message).about(&link.destination).hint(hint)
    });
    diagnostics.collect()
}
