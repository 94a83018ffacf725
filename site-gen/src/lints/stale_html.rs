//! `stale-html`: a link opens `soil.html`, which an earlier tool probably made from the page `soil.md`.

use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::base::web::url::for_markdown;
use crate::site::{PageIndex, Site, Target, relative_url};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    for (index, page) in site.pages.iter().enumerate().filter(|(_, page)| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        for (link, target) in document.links.iter().zip(&page.targets) {
            let Target::File(file) = target else { continue };
            let Some(source) = source_of(site, file) else { continue };
            // Linking to both is intentional, as with slides and their notes.
            if source == index || page.linked_pages().any(|linked| linked == source) {
                continue;
            }

            let source = site.pages[source].file();
            let message = format!(
                "link to `{}` opens that file instead of the page; if it is an old copy, link to `{}`",
                link.destination,
                for_markdown(&relative_url(document.path.as_str(), source))
            );
            found
                .push(document.warning("stale-html", link.span.clone(), message).one_of("such links").note());
        }
    }
    found
}

/// Returns the page whose source is beside an HTML file, and has the same name.
fn source_of(site: &Site, file: &str) -> Option<PageIndex> {
    let stem = file.strip_suffix(".html").or_else(|| file.strip_suffix(".htm"))?;
    ["md", "markdown"]
        .iter()
        .find_map(|extension| site.page_of(&SourcePath::new(format!("{stem}.{extension}"))))
}
