//! The front matter key `moved_from`, which forwards a page's former anchors and share links to the pages that now
//! have its content.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value;

use crate::base::catalog::Demo;
use crate::markdown::{DemoFence, DemoIds, Document};
use crate::site::config::Config;
use crate::site::links::{self, LinkIndex};
use crate::site::{
    Anchor, AnchorState, Page, PageIndex, SHARE_PREFIX, SharedRun, Site, Target, relative_url,
};
use crate::{Diagnostic, Severity};

const KEY: &str = "moved_from";

/// An element of a page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Location {
    pub(crate) page: PageIndex,
    pub(crate) id: String,
}

/// A demo's figure, which a share link can be opened in.
pub(crate) struct Figure<'a> {
    pub(crate) location: Location,
    pub(crate) ids: &'a DemoIds,
    pub(crate) fence: &'a DemoFence,
    pub(crate) demo: &'a Demo,
}

impl Figure<'_> {
    pub(crate) fn has_label(&self, label: &str) -> bool {
        self.ids.labels.iter().any(|own| own == label)
    }
}

/// The forwarding rules of one page.
#[derive(Debug, Clone, Default)]
pub(crate) struct MovedContent {
    /// The pages that name this page in `moved_from`, in reading order.
    pages: Vec<PageIndex>,
    /// The current location of each anchor that the page no longer has.
    pub(crate) anchors: BTreeMap<String, Location>,
}

/// The forwarding rules of each page that content has moved from.
pub(in crate::site) type Moves = BTreeMap<PageIndex, MovedContent>;

/// Reads `moved_from` on every page, and reports invalid values.
pub(in crate::site) fn read<'a>(
    site: &'a Site,
    config: &'a Config,
    link_index: &LinkIndex<'a>,
) -> (Moves, Vec<Diagnostic>) {
    let mut moves = Moves::new();
    let mut problems = Vec::new();
    for (index, page) in site.pages.iter().enumerate() {
        let Some(document) = page.document.as_deref() else { continue };
        let values = match document.front_matter.extra.get(KEY) {
            None | Some(Value::Null) => continue,
            Some(Value::Array(values)) => values.as_slice(),
            Some(value) => std::slice::from_ref(value),
        };

        for value in values {
            let resolve = |path: &str| links::from_page(site, page, &document.path, config, link_index, path);
            match former_page(value, index, resolve) {
                Ok(former) => moves.entry(former).or_default().pages.push(index),
                // The original page reports the problem.
                Err(_) if page.is_borrowed => {}
                Err((message, hint)) => {
                    // Another generator's theme may use the key for something else.
                    let severity = if config.project.is_foreign() { Severity::Note } else { Severity::Error };
                    let problem = document.warning("front-matter", span(document, value), message).hint(hint);
                    problems.push(Diagnostic { severity, ..problem });
                }
            }
        }
    }

    for (former, moved) in &mut moves {
        moved.pages.dedup();
        moved.anchors = forwarded_anchors(site, *former, &moved.pages);
    }
    (moves, problems)
}

/// Resolves one value of `moved_from` on the page `own`. The error is a message and a hint.
fn former_page(
    value: &Value,
    own: PageIndex,
    resolve: impl Fn(&str) -> Target,
) -> Result<PageIndex, (String, &'static str)> {
    let example = "write the path as in a link from this page, such as `../old-page.md`";
    let Some(path) = value.as_str().filter(|path| !path.trim().is_empty()) else {
        return Err((format!("`{KEY}` must be a path or a list of paths"), example));
    };
    if path.contains('#') {
        let hint = "remove the `#` and the text after it; every anchor that has moved is forwarded";
        return Err((format!("`{KEY}` must name a whole page, but `{path}` has an anchor"), hint));
    }

    match resolve(path) {
        Target::Page { page, .. } if page == own => Err((format!("`{KEY}` names this page itself"), example)),
        Target::Page { page, .. } => Ok(page),
        _ => Err((
            format!("`{KEY}` names `{path}`, which is not a page of this site"),
            "write the path as in a link from this page; if the old page no longer exists, use `aliases` instead",
        )),
    }
}

/// The span of a value in the front matter, or else of the key.
fn span(document: &Document, value: &Value) -> Range<usize> {
    let front_matter = &document.text[..document.start];
    let Some(key) = front_matter.find(KEY) else { return 0..0 };
    let end = key + KEY.len();

    if let Some(text) = value.as_str()
        && !text.trim().is_empty()
        && let Some(at) = front_matter[end..].find(text)
    {
        return end + at..end + at + text.len();
    }
    key..end
}

/// Maps the anchors that the page `former` lacks to their locations. The first page that has an anchor gets it.
fn forwarded_anchors(site: &Site, former: PageIndex, pages: &[PageIndex]) -> BTreeMap<String, Location> {
    let mut anchors = BTreeMap::new();
    let mut add = |id: String, location| {
        anchors.entry(id).or_insert(location);
    };

    let own_figures = figures(site, former);
    let mut figure_ids = site.pages[former].figure_ids();
    for figure in &own_figures {
        figure_ids.reserve(&figure.ids.id);
    }

    // A figure takes its pinned ID along. It precedes an `<a id>`, which only stands in for a figure.
    let mut unpinned = Vec::new();
    for figure in pages.iter().flat_map(|page| figures(site, *page)) {
        if figure.ids.is_pinned && figure_ids.reserve(&figure.ids.id) {
            add(figure.ids.id.clone(), figure.location);
        } else {
            unpinned.push(figure);
        }
    }

    for &page in pages {
        for id in written_ids(&site.pages[page]) {
            add(id.to_owned(), Location { page, id: id.to_owned() });
        }
    }

    // The ids of questions and figures are positions, which change when they move.
    let former_key = site.original_url(&site.pages[former]);
    for &page in [former].iter().chain(pages) {
        let key = site.original_url(&site.pages[page]);
        for question in site.pages[page].document.iter().flat_map(|document| &document.question_ids) {
            if let Some(was) = &question.was
                && was.page.as_deref().unwrap_or(key) == former_key
            {
                add(format!("_{}", was.position), Location { page, id: format!("_{}", question.position) });
            }
        }
    }

    // Number the other figures as if they were still on the former page, after those that stayed.
    for figure in unpinned {
        add(figure_ids.next(&figure.fence.id), figure.location);
    }

    // An anchor that the former page still has is not forwarded.
    let questions = site.pages[former].document.iter().flat_map(|document| &document.questions);
    let present = written_ids(&site.pages[former])
        .map(str::to_owned)
        .chain(questions.map(|question| format!("_{}", question.name)))
        .chain(own_figures.into_iter().map(|figure| figure.location.id));
    for id in present {
        anchors.remove(&id);
    }
    anchors
}

/// The ids of a page's headings and raw HTML elements.
fn written_ids(page: &Page) -> impl Iterator<Item = &str> {
    page.document.iter().flat_map(|document| {
        let headings = document.headings.iter().map(|heading| &heading.id);
        let original = document.original_ids.iter().map(|(_, id)| id);
        headings.chain(original).chain(&document.ids).map(String::as_str).filter(|id| !id.is_empty())
    })
}

/// The figures of a page's demos, in order.
pub(crate) fn figures(site: &Site, page: PageIndex) -> Vec<Figure<'_>> {
    let fences = site.pages[page].document.iter().flat_map(|document| &document.fences);
    let figures = fences.filter_map(|block| {
        let (fence, demo) = block.shown_demo()?;
        let ids = &block.demo_ids;
        Some(Figure { location: Location { page, id: ids.id.clone() }, ids, fence, demo })
    });
    figures.collect()
}

impl Site {
    /// The forwarding rules of a page and the figures that its share links can be opened in, starting with its own.
    /// `None` if no content has moved from the page.
    pub(crate) fn moved_content(&self, page: &Page) -> Option<(&MovedContent, Vec<Figure<'_>>)> {
        let (former, moved) = self.moves_from(page)?;
        let pages = [former].into_iter().chain(&moved.pages);
        Some((moved, pages.flat_map(|page| figures(self, *page)).collect()))
    }

    /// Returns the pages that questions and tasks may have moved from, according to `moved_from` and `data-was`.
    pub(crate) fn former_pages<'a>(&'a self, page: &'a Page) -> impl Iterator<Item = &'a Page> {
        // A translation need not repeat its original's front matter.
        let key = self.original_url(page);
        let is_target = move |target: &PageIndex| self.original_url(&self.pages[*target]) == key;
        let moves = self.urls.moves.iter().filter(move |(_, moved)| moved.pages.iter().any(is_target));
        let mut former = BTreeSet::from_iter(moves.map(|(former, _)| *former));

        for question in page.document.iter().flat_map(|document| &document.question_ids) {
            if let Some(url) = question.was.as_ref().and_then(|was| was.page.as_ref()) {
                let position = || self.pages.iter().position(|other| other.url == *url);
                former.extend(self.redirects.get(url).copied().or_else(position));
            }
        }

        let home = self.home(&page.folder);
        let in_language = |index: PageIndex| self.translation(&self.pages[index], home).unwrap_or(index);
        let former = BTreeSet::from_iter(former.into_iter().map(in_language));
        former.into_iter().map(|index| &self.pages[index]).filter(move |other| other.url != page.url)
    }

    fn moves_from(&self, page: &Page) -> Option<(&PageIndex, &MovedContent)> {
        self.urls.moves.iter().find(|(former, _)| self.pages[**former].url == page.url)
    }

    /// Returns the former ID of a figure on `page`, unless that anchor is forwarded to moved content.
    pub(crate) fn former_id<'a>(&self, page: &Page, ids: &'a DemoIds) -> Option<&'a str> {
        let is_forwarded =
            |id: &str| self.moves_from(page).is_some_and(|(_, moved)| moved.anchors.contains_key(id));
        ids.former.as_deref().filter(|id| !is_forwarded(id))
    }

    /// Points the site's own links at the current locations of forwarded anchors, with a note for each.
    pub(in crate::site) fn follow_moved_anchors(&mut self) -> Vec<Diagnostic> {
        let mut followed = Vec::new();
        let mut notes = Vec::new();
        for (index, page) in self.pages.iter().enumerate() {
            let Some(document) = page.document.as_deref() else { continue };
            for (position, (link, target)) in document.links.iter().zip(&page.targets).enumerate() {
                let Target::Page { page: former, anchor: Some(anchor) } = target else { continue };
                let run = link.shared_run();
                let name = run.as_ref().map_or(anchor.id.as_str().into(), SharedRun::anchor);
                let moved = self.urls.moves.get(former).and_then(|moved| moved.anchors.get(&*name));
                let Some(mut location) = moved.cloned() else { continue };
                if let Some(SharedRun { state, .. }) = run {
                    // A share link needs a figure, but the anchor may lead to a heading or an `<a id>`.
                    let is_target =
                        |figure: &Figure<'_>| figure.location == location || figure.has_label(&location.id);
                    let Some(figure) = figures(self, location.page).into_iter().find(is_target) else {
                        continue;
                    };
                    location.id = format!("{SHARE_PREFIX}{}:{state}", figure.location.id);
                }

                followed.push((index, position, location.clone()));
                if !page.is_borrowed {
                    let file = relative_url(document.path.as_str(), self.pages[location.page].file());
                    // Notes are printed without their hints, so the message names the new target.
                    let message = format!("`#{name}` has moved; link to `{file}#{}` instead", location.id);
                    notes.push(document.warning("moved-anchor", link.span.clone(), message).note());
                }
            }
        }

        for (index, position, Location { page, id }) in followed {
            let anchor = Some(Anchor { id, state: AnchorState::Found });
            self.pages[index].targets[position] = Target::Page { page, anchor };
        }
        notes
    }
}
