//! `link-syntax`: text such as `[[Page]]` or `[Plan](old plan.pdf)` names an existing file, but is not a Markdown link;
//! or an image is the source of a diagram.

use std::cell::LazyCell;

use crate::Diagnostic;
use crate::base::files::media::is_diagram_source;
use crate::base::files::path::SourcePath;
use crate::base::web::url::{decoded, for_markdown, fragment};
use crate::markdown::Document;
use crate::site::{FilesByName, Page, Site, Target, relative_url};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let files = LazyCell::new(|| FilesByName::of_site(site));
    let pages = site.pages.iter().filter(|page| !page.is_borrowed);

    // A summary is not a page, so no other rule reports the entries that it loses.
    let lost = site.navigation.summaries.iter().flat_map(|summary| super::wiki_links::check(site, summary));
    let mut found = Vec::from_iter(lost.map(|problem| Diagnostic { rule: "link-syntax", ..problem.note() }));

    found.extend(pages.clone().flat_map(diagram_sources));

    for document in pages.filter_map(|page| page.document.as_ref()).chain(&site.navigation.summaries) {
        for link in &document.unparsed_links {
            let (corrected, reason) = if link.text.starts_with('(') {
                (without_spaces(&link.text, &document.path, &files), "its path has a space")
            } else {
                (from_wiki_link(&link.text, &document.path, &files), "wiki links are disabled")
            };
            let Some(corrected) = corrected else { continue };
            let message = format!("`{}` is shown as text because {reason}", link.text);
            let problem = document.warning("link-syntax", link.span.clone(), message);
            found.push(if link.text.starts_with('(') {
                let problem = problem.hint(format!("write `{corrected}`"));
                if site.links.accepts_spaces && is_image(document, link.span.start) {
                    problem
                } else {
                    problem.note()
                }
            } else {
                let hint = format!("set `wiki_links = true` in `site.toml`, or write `{corrected}`");
                problem.hint(hint).note().one_of("wiki links")
            });
        }
    }
    found
}

/// Reports the images that a plugin of another generator would draw.
fn diagram_sources(page: &Page) -> Vec<Diagnostic> {
    let Some(document) = &page.document else { return Vec::new() };
    let mut notes = Vec::new();
    for (link, target) in document.links.iter().zip(&page.targets) {
        if link.is_image
            && !link.is_unchecked
            && matches!(target, Target::File(file) if is_diagram_source(file))
        {
            let message = format!(
                "`{}` is shown as a link, not as an image; export it as SVG or PNG",
                link.destination
            );
            notes.push(
                document.warning("link-syntax", link.span.clone(), message).note().one_of("diagram sources"),
            );
        }
    }
    notes
}

/// Whether the destination at the offset `start` follows `![…]`.
fn is_image(document: &Document, start: usize) -> bool {
    let label = document.text.get(..start).and_then(|before| before.rsplit_once('['));
    label.is_some_and(|(before, _)| before.ends_with('!'))
}

/// Corrects a destination such as `(a b.png "Title")`, if a file has that name.
fn without_spaces(written: &str, page: &SourcePath, files: &FilesByName<'_>) -> Option<String> {
    let inside = written.strip_circumfix('(', ')')?.trim();
    let (url, title) =
        inside.split_at(inside.find(" \"").or_else(|| inside.find(" '")).unwrap_or(inside.len()));
    let path = decoded(url.split(['#', '?']).next()?);
    let by_name = || files.find(page, path.rsplit('/').next()?);
    let file = files.find(page, &path).or_else(by_name).filter(|_| !url.contains("://"))?;
    Some(format!("({}{}{title})", for_markdown(&relative_url(page.as_str(), file.as_str())), fragment(url)))
}

/// Converts a link such as `[[Page#Section|text]]` on `page` to Markdown, if exactly one file matches.
fn from_wiki_link(written: &str, page: &SourcePath, files: &FilesByName<'_>) -> Option<String> {
    let target = files.wiki_target(page, written);
    (target.names_file && !target.is_dead()).then(|| target.markdown(&target.destination))
}
