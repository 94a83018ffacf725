//! `dead-link`: a link or image leads to nothing.

use std::cell::LazyCell;

use super::suggestions::Files;
use crate::Diagnostic;
use crate::model::{Missed, Site, Target, relative_url};
use crate::parse::{Document, Link};
use crate::source::SourcePath;
use crate::tool::Absence;

/// So many anchors of a page are looked through for a hint.
const ANCHORS_MAX: usize = 500;

const ELSEWHERE: &str = "if it is published elsewhere, say where in `[external]` of `site.toml`";

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut dead = Vec::new();
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        dead.extend(document.links.iter().zip(&page.targets).filter_map(|(link, target)| match target {
            Target::Dead(path) => Some((document, link, path.as_str())),
            _ => None,
        }));
    }
    let missed = Missed::of(site);
    let mut files = LazyCell::new(|| Files::of(site));
    let found = dead.into_iter().map(|(document, link, path)| {
        if site.absence(path) == Some(Absence::Generated) {
            return generated(document, link);
        }
        let nearest = files.nearest(path).filter(|file| can_be_meant(site, link, file));
        // The macro in it is told, or that its target is left out.
        let is_advice = link.destination.contains("{{") || site.absence(path) == Some(Absence::Told);
        let problem = Diagnostic { is_advice, ..told(site, document, link, path, nearest) };
        match problem.cause {
            Some(_) => problem,
            None => problem.one_of(missed.cause(path)),
        }
    });
    found.collect()
}

fn generated(document: &Document, link: &Link) -> Diagnostic {
    let message = format!(
        "link to `{}` leads to a page that the project's own tool generates, and that isn't made here",
        link.destination
    );
    let problem = document.warning("dead-link", link.span.clone(), message);
    problem.hint(format!("write a page at this address; or, {ELSEWHERE}")).one_of("links to such pages")
}

/// Whether a file fits a link: no page is a picture, and a page without the heading that the link names is another one.
fn can_be_meant(site: &Site, link: &Link, file: &str) -> bool {
    let Some(page) = site.page_of(&SourcePath::new(file)) else { return true };
    let part = link
        .destination
        .split_once('#')
        .map(|(_, part)| part)
        .filter(|part| part.is_ascii() && !part.contains('%'));
    !link.is_image
        && part.is_none_or(|part| {
            site.pages[page].anchors().take(ANCHORS_MAX).any(|id| id.eq_ignore_ascii_case(part))
        })
}

fn told(site: &Site, document: &Document, link: &Link, path: &str, nearest: Option<&str>) -> Diagnostic {
    let what = if link.is_image { "image" } else { "link to" };
    let warning = |rest: &str| {
        document.warning("dead-link", link.span.clone(), format!("{what} `{}` {rest}", link.destination))
    };
    let guess =
        nearest.map(|nearest| format!("did you mean `{}`?", relative_url(document.path.as_str(), nearest)));
    let inside = path.trim_start_matches("../");
    if path.starts_with("..") {
        let problem = warning("leads out of the content folder");
        let first = &path[..path.len() - inside.len() + inside.find('/').map_or(0, |end| end + 1)];
        return match guess {
            Some(guess) => problem.hint(guess),
            None => problem
                .hint(format!("{ELSEWHERE}: `\"{first}\" = \"https://…\"`"))
                .one_of("links that lead out"),
        };
    }
    if path.split('/').any(|name| name.starts_with('.')) || site.has_only_files(path) {
        let problem = warning("leads to what isn't published: a hidden file, or a folder without pages");
        return problem.hint(ELSEWHERE).one_of("such links");
    }
    warning(&format!("leads nowhere: there is no `{path}`"))
        .hint(guess.unwrap_or_else(|| ELSEWHERE.to_owned()))
}
