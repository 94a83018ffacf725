//! `dead-anchor`: a link's `#part` names no heading of its page.

use foldhash::{HashMap, HashSet};

use super::MISSED_TOGETHER;
use super::suggestions::Guesses;
use crate::Diagnostic;
use crate::model::{Anchor, AnchorState, Page, Site, Target};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    let mut guesses = Guesses::default();
    let missed = missed(site);
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        for (link, target) in document.links.iter().zip(&page.targets) {
            let Target::Page { page, anchor: Some(anchor) } = target else { continue };
            let written = link.destination.split_once('#').map_or("", |(_, fragment)| fragment);
            let target = &site.pages[*page];
            let title = &target.title;
            let (message, hint) = match &anchor.state {
                AnchorState::Found => continue,
                // The cause is told, once.
                AnchorState::Dead if target.document.as_ref().is_some_and(|target| target.is_incomplete) => {
                    continue;
                }
                AnchorState::OtherDialect => (
                    format!("link to `#{written}` uses another tool's name for a heading of `{title}`"),
                    Some(format!("write `#{}`", anchor.id)),
                ),
                AnchorState::Dead => {
                    let nearest = guesses
                        .nearest(&anchor.id, target.anchors())
                        .filter(|other| is_alike(&anchor.id, other));
                    (
                        format!("link to `#{written}` has no heading in `{title}`"),
                        nearest.map(|nearest| format!("did you mean `#{nearest}`?")),
                    )
                }
            };
            let diagnostic = document.warning("dead-anchor", link.span.clone(), message);
            let is_advice = anchor.state == AnchorState::OtherDialect;
            let original = site.original_url(target);
            let cause = match missed.get(original).map_or(0, HashSet::len) {
                ..MISSED_TOGETHER => format!("links to `#{written}` in {}", name(site, target)),
                _ => format!("links to headings that {} lacks", name(site, target)),
            };
            found.push(Diagnostic { hint, is_advice, ..diagnostic.one_of(cause) });
        }
    }
    found
}

/// The anchors that are missed on each page and its translations, by the URL of the original.
fn missed(site: &Site) -> HashMap<&str, HashSet<&str>> {
    let mut missed: HashMap<_, HashSet<_>> = HashMap::default();
    for target in site.pages.iter().flat_map(|page| &page.targets) {
        if let Target::Page { page, anchor: Some(Anchor { id, state: AnchorState::Dead }) } = target {
            missed.entry(site.original_url(&site.pages[*page])).or_default().insert(id.as_str());
        }
    }
    missed
}

/// The file of a page; of a translation, that of its original with a word that says so.
fn name(site: &Site, page: &Page) -> String {
    match site.original(page) {
        Some(original) => format!("`{}` or a translation", site.pages[original].file()),
        None => format!("`{}`", page.file()),
    }
}

/// Whether one id is a slip for another, or has only more words. `client-options` is not `server-options`.
fn is_alike(written: &str, other: &str) -> bool {
    let has_all = |whole: &str, part: &str| {
        let words: HashSet<&str> = whole.split('-').collect();
        part.split('-').all(|word| words.contains(word))
    };
    let written = written.to_lowercase();
    // Word by word: long headings on two topics share most of their letters, and in a short word one letter is all.
    let is_slip = |(left, right): (&str, &str)| {
        left == right
            || left.len().min(right.len()) > 4 && strsim::normalized_damerau_levenshtein(left, right) >= 0.75
    };
    written.split('-').count() == other.split('-').count()
        && written.split('-').zip(other.split('-')).all(is_slip)
        || has_all(&written, other)
        || has_all(other, &written)
}
