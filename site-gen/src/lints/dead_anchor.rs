//! `dead-anchor`: a link's `#part` matches no heading, mission or demo on the target page.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use foldhash::{HashMap, HashSet};

use super::share_link;
use super::suggestions::Guesses;
use crate::Diagnostic;
use crate::markdown::{CaptionKind, Document, Link};
use crate::site::urls::moved_content::figures;
use crate::site::{Anchor, AnchorState, Page, PageIndex, Site, Target, letters, relative_url};
use crate::site::{COMMON_CAUSE_MIN, MISSION_PREFIX, SHARE_PREFIX, mission_targets};

/// The maximum number of bytes after a URL to search for the end of its link.
const LOOKAHEAD_MAX: usize = 100;

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    let mut guesses = Guesses::default();
    let missed = missed(site);
    let owners = LazyCell::new(|| owners(site));
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        let (home, folder) = (site.home(&page.folder), &page.folder);
        for (link, target) in document.links.iter().zip(&page.targets) {
            let Target::Page { page, anchor: Some(anchor) } = target else { continue };
            let written = link.destination.split_once('#').map_or("", |(_, fragment)| fragment);
            let target = &site.pages[*page];
            let title = &target.title;
            let (message, hint) = match &anchor.state {
                AnchorState::Found => {
                    if written.starts_with(SHARE_PREFIX) {
                        found.extend(share_link::check(site, document, link, *page, &anchor.id));
                    }
                    continue;
                }
                // Some of the target page's content could not be generated, which may explain the missing heading and
                // has already been reported.
                AnchorState::Dead if target.document.as_ref().is_some_and(|target| target.is_incomplete) => {
                    continue;
                }
                AnchorState::OtherDialect => (
                    format!(
                        "link to `#{written}` uses another generator's anchor format for a heading in `{title}`"
                    ),
                    Some(format!("use `#{}` instead", anchor.id)),
                ),
                AnchorState::Dead if written.starts_with(MISSION_PREFIX) => (
                    format!("link to `#{written}` does not match any mission in `{title}`"),
                    Some(mission_hint(target)),
                ),
                AnchorState::Dead if written.starts_with(SHARE_PREFIX) => (
                    format!("link to `#{written}` does not match any demo in `{title}`"),
                    Some(share_hint(site, *page)),
                ),
                AnchorState::Dead if CaptionKind::of(written).is_some() => (
                    format!("link to `#{written}` does not match any label in `{title}`"),
                    label_hint(target, &anchor.id, &mut guesses),
                ),
                AnchorState::Dead => {
                    let nearest = guesses
                        .nearest(&anchor.id, target.anchors())
                        .filter(|other| is_similar(&anchor.id, other));
                    (
                        format!("link to `#{written}` does not match any heading in `{title}`"),
                        nearest.map(|nearest| format!("did you mean `#{nearest}`?")),
                    )
                }
            };

            let diagnostic =
                document.warning("dead-anchor", link.span.clone(), message).about(format!("#{written}"));
            let is_advice = anchor.state == AnchorState::OtherDialect;
            let original = site.original_url(target);
            let is_bare = hint.is_none() && link.destination.starts_with('#');
            let owner = is_bare.then(|| *owners.get(&(home, letters(&anchor.id)))?).flatten();
            // A matching heading in another folder is probably a coincidence. The exception is an anchor with spaces,
            // which was written for a preprocessor that searches every page.
            let is_text = written.contains(' ');
            let owner = owner.filter(|(page, id)| {
                is_text || site.pages[*page].folder == *folder && id.eq_ignore_ascii_case(&anchor.id)
            });
            let owner =
                owner.map(|(page, id)| (relative_url(document.path.as_str(), site.pages[page].file()), id));

            let cause = match missed.get(original).map_or(0, HashSet::len) {
                // An anchor that is a heading's literal text was written for a preprocessor that searches the whole
                // book.
                count if owner.is_some() && count < COMMON_CAUSE_MIN || !is_advice && is_text => {
                    "links to headings on other pages".to_owned()
                }
                ..COMMON_CAUSE_MIN => format!("links to `#{written}` in {}", name(site, target)),
                _ => format!("links to missing headings in {}", name(site, target)),
            };

            let hint = hint.or_else(|| owner.map(|(file, id)| format!("did you mean `{file}#{id}`?")));
            let diagnostic = Diagnostic { hint, is_advice, ..diagnostic };
            found.push(match is_placeholder(document, link) {
                true => diagnostic.one_of("placeholder links around a symbol").note(),
                false => diagnostic.one_of(cause),
            });
        }
    }
    found
}

/// Suggests the label of a figure or a table in `page` that is nearest to `label`.
fn label_hint(page: &Page, label: &str, guesses: &mut Guesses) -> Option<String> {
    let captions = page.document.iter().flat_map(|document| &document.captions);
    let nearest = guesses.nearest(label, captions.map(|caption| caption.id.as_str()))?;
    Some(format!("did you mean `#{nearest}`?"))
}

/// Lists the missions that a link to this page can name.
fn mission_hint(page: &Page) -> String {
    let links: BTreeSet<_> =
        mission_targets(page).iter().map(|mission| format!("`#{MISSION_PREFIX}{}`", mission.name)).collect();
    if links.is_empty() {
        return "link to a page that shows the mission's demo, without `showcase`".to_owned();
    }
    format!("the page has these missions: {}", Vec::from_iter(links).join(", "))
}

/// Lists the figures that a share link to this page can name.
fn share_hint(site: &Site, page: PageIndex) -> String {
    let starts: Vec<_> = figures(site, page)
        .iter()
        .map(|figure| format!("`#{SHARE_PREFIX}{}:`", figure.location.id))
        .collect();
    if starts.is_empty() {
        return "link to a page that shows the demo".to_owned();
    }
    format!("a share link to this page starts with {}", starts.join(" or "))
}

/// Maps each heading, keyed by its language and the letters of its ID, to its page and ID. The value is `None` if
/// several pages have that heading.
fn owners(site: &Site) -> HashMap<(&str, String), Option<(PageIndex, &str)>> {
    let mut owners = HashMap::default();
    for (index, page) in site.pages.iter().enumerate() {
        for heading in page.document.iter().flat_map(|document| &document.headings) {
            let key = (site.home(&page.folder), letters(&heading.id));
            let owner = owners.entry(key).or_insert(Some((index, heading.id.as_str())));
            *owner = owner.filter(|(first, _)| *first == index);
        }
    }
    owners
}

/// Whether an HTML link exists only to give a symbol a tooltip, as in tables of contributors.
fn is_placeholder(document: &Document, link: &Link) -> bool {
    // A link in included content has no source span, so only its destination and title can be checked.
    if link.span.is_empty() {
        return link.destination.starts_with('#') && !link.title.is_empty();
    }
    let behind = document.text.get(link.span.end..).unwrap_or_default();
    let inside = behind[..behind.floor_char_boundary(LOOKAHEAD_MAX)].split_once("</a>");
    inside.and_then(|(inside, _)| inside.split_once('>')).is_some_and(|(tag, text)| {
        link.destination.starts_with('#') && tag.contains("title=") && !text.contains(char::is_alphanumeric)
    })
}

/// Returns the missing anchors that links refer to, keyed by the target page's URL. Translations are counted under the
/// URL of their original.
fn missed(site: &Site) -> HashMap<&str, HashSet<&str>> {
    let mut missed: HashMap<_, HashSet<_>> = HashMap::default();
    for target in site.pages.iter().flat_map(|page| &page.targets) {
        if let Target::Page { page, anchor: Some(Anchor { id, state: AnchorState::Dead }) } = target {
            missed.entry(site.original_url(&site.pages[*page])).or_default().insert(id.as_str());
        }
    }
    missed
}

/// Formats a page's file name for a message. A translation is described as the original's file name followed by "or a
/// translation".
fn name(site: &Site, page: &Page) -> String {
    match site.original(page) {
        Some(original) => format!("`{}` or a translation", site.pages[original].file()),
        None => format!("`{}`", page.file()),
    }
}

/// Whether one ID is a typo of another or differs only by extra words. IDs that differ by a whole word, such as
/// `client-options` and `server-options`, don't match.
fn is_similar(written: &str, other: &str) -> bool {
    let has_all = |whole: &str, part: &str| {
        let words: HashSet<&str> = whole.split('-').collect();
        part.split('-').all(|word| words.contains(word))
    };
    let written = written.to_lowercase();
    // Compare word by word, because long headings on different topics share most of their letters, and one letter can
    // change a short word entirely.
    let is_typo = |(left, right): (&str, &str)| {
        left == right
            || left.len().min(right.len()) > 4 && strsim::normalized_damerau_levenshtein(left, right) >= 0.75
    };
    written.split('-').count() == other.split('-').count()
        && written.split('-').zip(other.split('-')).all(is_typo)
        || has_all(&written, other)
        || has_all(other, &written)
}
