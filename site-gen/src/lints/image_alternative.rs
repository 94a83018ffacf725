//! `image-alternative`: an image has no alternative text for readers who can't see it.

use crate::Diagnostic;
use crate::markdown::{Document, Piece};
use crate::site::Site;

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    site.pages.iter().filter_map(|page| page.document.as_deref()).flat_map(images).collect()
}

fn images(document: &Document) -> Vec<Diagnostic> {
    if !document.links.iter().any(|link| link.is_image) {
        return Vec::new();
    }
    let pieces = document.pieces();
    let silent = pieces.iter().filter_map(|piece| match piece {
        Piece::Image { link, alternative, .. } if alternative.trim().is_empty() => {
            Some(&document.links[*link])
        }
        _ => None,
    });
    // In HTML, an empty `alt` is intentional and marks the image as decorative.
    let forgotten = silent.filter(|link| document.text[..link.span.start].ends_with("]("));
    let diagnostics = forgotten.map(|link| {
        let message = format!("image `{}` has no alt text", link.destination);
        let hint = "describe the image between the square brackets";
        document.warning("image-alternative", link.span.clone(), message).hint(hint)
    });
    diagnostics.collect()
}
