//! Lookup tables for everything that a link can name, built once for all links.

use std::path::Path;
use std::sync::OnceLock;

use foldhash::HashMap;

use super::anchors::{Anchors, letters};
use super::missing_targets::DEPTH_MAX;
use super::permalinks::{Permalinks, urlized};
use super::{Anchor, AnchorState, without_numbers};
use crate::base::files::path::{linked_path, normal};
use crate::base::web::url::is_address;
use crate::markdown::{FrontMatter, slug};
use crate::site::config::project::{Project, Redirect, UrlNames};
use crate::site::urls::redirects;
use crate::site::{Page, PageIndex, Site};

/// Lookup tables that find a page by any of the URLs or names that a link may use for it.
pub(in crate::site) struct LinkIndex<'a> {
    pub(super) by_url: HashMap<String, PageIndex>,
    /// Pages by file name or, for an index, by folder name.
    pub(super) by_name: HashMap<&'a str, Vec<PageIndex>>,
    /// The lookup table for permalinks; empty unless the project's URLs follow patterns.
    pub(super) permalinks: Permalinks<'a>,
    /// The targets of the project's redirects, by [`canonical_old_url`].
    pub(super) moved: HashMap<String, String>,
    /// A map from each folder's lowercase URL to its path on disk. Empty unless the original generator sanitizes file
    /// names in URLs.
    folders: HashMap<String, &'a str>,
    /// The anchors of each page, computed on first use.
    anchors: Vec<OnceLock<Anchors<'a>>>,
}

impl<'a> LinkIndex<'a> {
    pub(in crate::site) fn of(site: &'a Site, project: &Project) -> Self {
        let permalinks = if project.links.permalinks { Permalinks::of(site) } else { Permalinks::default() };

        let mut by_url = HashMap::default();
        let mut by_name = HashMap::<_, Vec<_>>::default();
        for (index, page) in site.pages.iter().enumerate() {
            let name = page.place.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
            by_name.entry(name).or_default().push(index);
            by_url.entry(page.url.clone()).or_insert(index);
        }

        for (index, page) in site.pages.iter().enumerate().filter(|(_, page)| !page.is_borrowed) {
            for url in site.publication(page).into_iter().flat_map(|publication| &publication.original_urls) {
                let path = url.strip_suffix("index.html").unwrap_or_else(|| url.trim_end_matches(".html"));
                by_url.entry(normal(path, "index.html")).or_insert(index);
            }
        }

        // Docusaurus URLs use a page's `id` instead of its file name, and omit numeric prefixes.
        for (index, page) in site.pages.iter().enumerate() {
            by_url.entry(without_numbers(&page.url)).or_insert(index);
            if project.is_migrated() {
                by_url.entry(as_served(&page.url)).or_insert(index);
                by_url.entry(normal(&page.place, "index.html")).or_insert(index);
            }
            if project.links.url_names != UrlNames::Unchanged {
                let served = if project.links.url_names == UrlNames::Slugs { slug } else { urlized };
                let names: Vec<_> = page.place.split('/').map(served).collect();
                by_url.entry(normal(&names.join("/"), "index.html")).or_insert(index);
            }
            for other_url in other_urls(page, project) {
                let url = format!("{}/index.html", other_url.trim_end_matches(".html"));
                by_url.entry(site.in_language(page, &url)).or_insert(index);
            }
        }

        // Iterate in reverse, so that the first redirect for a URL wins.
        let moved = project.redirects.iter().rev().map(|Redirect { from, to }| {
            let to = if is_address(to) { to.clone() } else { format!("/{}", to.trim_start_matches('/')) };
            (canonical_old_url(&without_routes(site, &linked_path("", from))), to)
        });
        let folders = site.folders.keys().filter(|_| project.links.url_names == UrlNames::Sanitized);
        Self {
            folders: folders.map(|folder| (as_served(folder), folder.as_str())).collect(),
            by_url,
            by_name,
            permalinks,
            moved: moved.collect(),
            anchors: site.pages.iter().map(|_| OnceLock::new()).collect(),
        }
    }

    /// Rewrites the folders of a URL to their spelling on disk, so that dead links to the same target are grouped.
    pub(super) fn respelled(&self, path: String) -> String {
        let ends = path.match_indices('/').take(DEPTH_MAX).map(|(end, _)| end);
        let known = ends.filter_map(|end| Some((self.folders.get(&as_served(&path[..end]))?, end))).last();
        known.map(|(folder, end)| format!("{folder}{}", &path[end..])).unwrap_or(path)
    }

    /// Resolves a URL fragment to an anchor on `page`. Returns `None` if the link should lead to the top of the page.
    pub(in crate::site) fn anchor(&self, site: &'a Site, page: PageIndex, fragment: &str) -> Option<Anchor> {
        // These fragments need no element: anchors for the top of the page, including Starlight's `_top`, and browser
        // text fragments.
        if ["", "top", "_top"].contains(&fragment) || fragment.starts_with(":~:") {
            return None;
        }
        // Skip the check if this page is a substitute for a page that could not be converted. Another diagnostic
        // already reports that page.
        if site.replaces_unconverted_page(&site.pages[page]) {
            return None;
        }
        let anchors = |page: PageIndex| self.anchors[page].get_or_init(|| Anchors::of(&site.pages[page]));
        let mut anchor = anchors(page).find(fragment);
        // Translators often translate headings but leave link fragments unchanged, so look the fragment up in the
        // original page.
        if anchor.state == AnchorState::Dead
            && let Some(original) = site.original(&site.pages[page]).map(anchors)
            && let Some(id) = anchors(page).in_place_of(original, &original.find(fragment).id)
        {
            anchor = Anchor { id: id.to_owned(), state: AnchorState::OtherDialect };
        }
        let is_title = || {
            let Page { title, document, .. } = &site.pages[page];
            let mut titles = document.iter().map(|it| it.frozen_title()).chain([title.as_str(), "readme"]);
            titles.any(|title| letters(title) == letters(fragment))
        };
        (anchor.state != AnchorState::Dead || !is_title()).then_some(anchor)
    }
}

/// The URLs at which other tools publish a page, according to its front matter.
fn other_urls(page: &Page, project: &Project) -> Vec<String> {
    // Docusaurus publishes a folder's generated index page at `category/<label>`.
    let category =
        page.is_index().then(|| format!("category/{}", slug(page.label.as_ref().unwrap_or(&page.title))));
    let Some(document) = &page.document else { return Vec::from_iter(category) };
    let FrontMatter { extra, aliases, slug, .. } = &document.front_matter;
    let string_value = |key: &str| extra.get(key)?.as_str();
    let beside = string_value("id").into_iter().chain(slug.as_deref()).map(|name| normal(&page.folder, name));
    let from_root = string_value("url").into_iter().chain(string_value("permalink")).chain(slug.as_deref());
    let from_root = from_root.chain(aliases.iter().map(String::as_str)).map(|url| normal("", url));
    let moved = aliases.iter().map(|alias| normal("", &redirects::from_root(page, alias, project)));
    beside.chain(moved).chain(from_root).chain(category).collect()
}

/// Converts a URL to lowercase and replaces its spaces with dashes.
pub(super) fn as_served(url: &str) -> String {
    url.to_lowercase().replace(' ', "-")
}

/// Normalizes an old URL by removing the parts that vary between tools and authors, such as the file extension.
pub(super) fn canonical_old_url(path: &str) -> String {
    let path = [".html", ".md", ".mdx"].iter().find_map(|suffix| path.strip_suffix(suffix)).unwrap_or(path);
    as_served(path.trim_end_matches("/index").trim_end_matches("/README"))
}

/// Removes the route prefixes from a path: `base/uk/docs/a` gives `uk/a`.
pub(super) fn without_routes(site: &Site, path: &str) -> String {
    let below = |path: &str| {
        let rest = site.links.routes.iter().fold(Path::new(path), |rest, route| rest.trim_prefix(route));
        rest.to_string_lossy().into_owned()
    };
    let path = below(path);
    let home = site.home(&path);
    normal(home, &below(path[home.len()..].trim_start_matches('/')))
}
