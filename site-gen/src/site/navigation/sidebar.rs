//! A navigation that names pages by URL or id. It becomes [`Contents`] once the pages are known.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use foldhash::HashMap;

use super::{Contents, MISSING_ENTRIES, MISSING_HINT, MISSING_MAX, SourceFile};
use crate::Diagnostic;
use crate::base::files::path::normal;
use crate::base::web::url::decoded;
use crate::markdown::Document;
use crate::site::branding::frame::EntryStyle;
use crate::site::links::without_numbers;
use crate::site::pages::cascade::folders_above;

/// All sidebars of a project, one after the other.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Sidebar {
    pub(crate) items: Vec<SidebarItem>,
    /// The files that the items were read from.
    pub(crate) sources: Vec<SourceFile>,
    /// The index in `sources` of the file to name in the warning if no item leads to a page.
    pub(crate) defined_in: usize,
    pub(crate) unlisted: UnlistedPages,
}

/// What a sidebar does with the pages that it does not list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum UnlistedPages {
    Added,
    /// They are published, but readers reach them only through links and search.
    Omitted,
}

/// One item of a sidebar.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum SidebarItem {
    /// A page, labeled with its title.
    Page(SidebarLink),
    /// A link, a group, or both.
    Entry {
        link: Option<SidebarLink>,
        label: Option<String>,
        /// The translations of the label, as pairs of language tag and text.
        translations: Vec<(String, String)>,
        /// The entries in the group, or `None` if the entry is not a group.
        children: Option<Vec<SidebarItem>>,
        style: EntryStyle,
    },
    /// All pages of a folder that are not listed elsewhere.
    Folder(String),
    /// The place for the pages of a folder that no sidebar lists. Unlike `Folder`, the author did not ask for them.
    Remainder(String),
    /// As the first item of a group, links the group to the list of the pages in its folder.
    Index,
    /// As the first item of a tab's group, names the page that the tab opens.
    Start(SidebarLink),
    /// An additional sidebar. The heading is dropped if there is only one item under it.
    Part { heading: String, children: Vec<SidebarItem> },
}

/// The link of a sidebar item, before it is resolved to a page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SidebarLink {
    /// A URL or a page's id, as written.
    pub(crate) url: String,
    /// The base path that the sidebar prepends to `url`.
    pub(crate) base: String,
    /// The URL prefix of the pages that show this sidebar; may be empty.
    pub(crate) scope: String,
    /// Whether `scope` covers the whole site or a whole language.
    pub(crate) is_root_scope: bool,
    /// The index in [`Sidebar::sources`] of the file that contains the link.
    pub(crate) source: usize,
}

impl Sidebar {
    /// Finds the page of each item. `language` is the site's language, and `routes` are the link policy's route
    /// prefixes.
    ///
    /// # Errors
    /// Returns a warning if no item leads to a page.
    pub(crate) fn resolve(
        &self,
        documents: &[Arc<Document>],
        language: &str,
        routes: &[String],
    ) -> Result<Contents, Box<Diagnostic>> {
        let mut resolver = Resolver {
            pages: pages_by_url(documents),
            language,
            routes,
            contents: Contents::whole(),
            ranks: HashMap::default(),
            missing: Vec::new(),
        };
        resolver.add_all(&self.items, 0);

        let missing =
            resolver.missing.into_iter().take(MISSING_MAX).map(|(link, path)| (path, self.missing(link)));
        resolver.contents.into_sidebar(self.unlisted, missing.collect()).ok_or_else(|| {
            let message =
                "this sidebar is computed by code or lists no existing pages, so the navigation follows the folder structure instead";
            let hint = "list the pages in `SUMMARY.md`, or set `order` in their front matter";
            Box::new(
                Diagnostic::warning("unsupported", &self.sources[self.defined_in].name, message).hint(hint),
            )
        })
    }

    /// Returns the warning for a sidebar link that matches no page.
    fn missing(&self, SidebarLink { url, source, .. }: &SidebarLink) -> Diagnostic {
        let SourceFile { name, text } = &self.sources[*source];
        let message = format!("the navigation lists `{url}`, but that page does not exist");
        let start = ['\'', '"', '`'].iter().find_map(|quote| text.find(&format!("{quote}{url}{quote}")));
        let span = start.map_or(0..0, |start| start + 1..start + 1 + url.len());
        Diagnostic::warning("dead-link", name, message)
            .about(url)
            .at(text, span)
            .hint(MISSING_HINT)
            .one_of(MISSING_ENTRIES)
    }
}

/// Maps every lowercase URL and id that a sidebar may use for a page to the page's source path.
fn pages_by_url(documents: &[Arc<Document>]) -> HashMap<String, &str> {
    let mut pages = HashMap::default();
    for Document { path, front_matter, .. } in documents.iter().map(Arc::as_ref) {
        let id = front_matter.extra.get("id").and_then(|id| id.as_str());
        let names = [Some(path.stem()), id, path.is_index().then_some("")];
        let urls = names.into_iter().flatten().map(|name| normal(path.folder(), name));

        for url in urls.chain(front_matter.slug.iter().map(|slug| normal("", slug))) {
            // An exact URL takes precedence over one that matches only without its numbers.
            pages.entry(without_numbers(&url).to_lowercase()).or_insert(path.as_str());
            pages.insert(url.to_lowercase(), path.as_str());
        }
    }
    pages
}

struct Resolver<'a> {
    pages: HashMap<String, &'a str>,
    language: &'a str,
    routes: &'a [String],
    contents: Contents,
    /// For each listed page, a score for how well its sidebar's scope matches the page's path.
    ranks: HashMap<String, usize>,
    /// The links that match no page, each with the path that it refers to.
    missing: Vec<(&'a SidebarLink, String)>,
}

impl<'a> Resolver<'a> {
    /// Adds `items` and their descendants to `self.contents`.
    fn add_all(&mut self, items: &'a [SidebarItem], indent: usize) {
        for item in items {
            match item {
                SidebarItem::Page(link) => {
                    let path = self.claim(link);
                    self.contents.add(path, None, indent);
                }
                SidebarItem::Entry { link, label, translations, children, style } => {
                    // Each page is listed only once. If this page is listed elsewhere, a group keeps its label but
                    // loses the link.
                    let path = link.as_ref().map(|link| self.claim(link));
                    let path = path.or_else(|| self.own_folder(children.as_deref()?)).unwrap_or_default();

                    let is_shown = !path.is_empty() || label.is_some() && children.is_some();
                    if is_shown {
                        self.contents.add(path, label.clone(), indent);
                        self.contents.translate_last(translations.iter().map(|(tag, label)| (tag, label)));
                        let tab_page = self.start(children.as_deref().unwrap_or_default());
                        self.contents.style_last(EntryStyle { tab_page, ..style.clone() });
                    }
                    self.add_all(children.as_deref().unwrap_or_default(), indent + usize::from(is_shown));
                }
                // These were read with their group, by `own_folder` and `start`.
                SidebarItem::Index | SidebarItem::Start(_) => {}
                SidebarItem::Folder(path) => self.contents.add_folder(path.clone(), indent),
                SidebarItem::Remainder(path) => self.contents.add_remainder(path.clone(), indent),
                SidebarItem::Part { heading, children } => {
                    let part = self.contents.open_part(heading.clone(), indent);
                    self.add_all(children, indent + 1);
                    self.contents.close_part(part);
                }
            }
        }
    }

    /// Returns the path of the page that a tab opens, if it names one that exists.
    fn start(&mut self, children: &'a [SidebarItem]) -> Option<String> {
        let [SidebarItem::Start(link), ..] = children else { return None };

        // Undo the recording, so that a missing page is not reported here.
        let missing = self.missing.len();
        let path = self.resolve_or_record_missing(link);
        self.missing.truncate(missing);
        if path.is_empty() { None } else { Some(path) }
    }

    /// Returns the folder of a group that asks for an index, with a trailing slash. Returns `None` unless the group holds
    /// exactly the pages of one folder.
    fn own_folder(&mut self, children: &'a [SidebarItem]) -> Option<String> {
        let folder = match children.strip_prefix(&[SidebarItem::Index])? {
            [SidebarItem::Folder(folder)] => folder.clone(),
            items => {
                let missing = self.missing.len();
                // Missing links are recorded when the items are added, so don't record them here too.
                let mut listed = BTreeSet::new();
                self.collect_pages(items, &mut listed);
                self.missing.truncate(missing);

                // Find a folder that contains all listed pages, then check that it has no others.
                let holds_all =
                    |folder: &&str| listed.iter().all(|page| page.starts_with(&format!("{folder}/")));
                let folder = folders_above(listed.first()?).find(holds_all)?;
                let mut pages = self.pages.values().filter(|page| page.starts_with(&format!("{folder}/")));
                if !pages.all(|page| listed.contains(*page)) {
                    return None;
                }
                folder.to_owned()
            }
        };

        let path = format!("{folder}/");
        if folder.is_empty() || self.contents.has(&path) { None } else { Some(path) }
    }

    /// Adds the paths of the internal links in `items` and their groups to `pages`. Also records missing links.
    fn collect_pages(&mut self, items: &'a [SidebarItem], pages: &mut BTreeSet<String>) {
        for item in items {
            let (link, children) = match item {
                SidebarItem::Page(link) => (Some(link), None),
                SidebarItem::Entry { link, children, .. } => (link.as_ref(), children.as_deref()),
                _ => continue,
            };

            if let Some(link) = link {
                let path = self.resolve_or_record_missing(link);
                if !path.is_empty() && !path.contains("://") {
                    pages.insert(path);
                }
            }
            self.collect_pages(children.unwrap_or_default(), pages);
        }
    }

    /// Returns the path to list for a link, or an empty string if the page stays listed in another place. A page in
    /// several sidebars is listed in the site-wide sidebar, or else in the sidebar with the longest matching scope.
    ///
    /// If this link takes precedence, the page is removed from its earlier place. In a tie, the earlier link wins.
    fn claim(&mut self, link: &'a SidebarLink) -> String {
        let path = self.resolve_or_record_missing(link);
        let is_inside = path.starts_with(link.scope.trim_start_matches('/'));
        let rank = if !is_inside {
            0
        } else if link.is_root_scope {
            usize::MAX
        } else {
            link.scope.len()
        };
        let earlier_link_wins =
            self.contents.has(&path) && self.ranks.get(&path).is_none_or(|earlier| *earlier >= rank);
        if earlier_link_wins {
            return String::new();
        }

        self.contents.remove(&path);
        self.ranks.insert(path.clone(), rank);
        path
    }

    /// Resolves a sidebar link to a page, section, file or external URL. A link that matches no page is recorded as
    /// missing, and yields an empty path unless it looks like a download.
    fn resolve_or_record_missing(&mut self, link: &'a SidebarLink) -> String {
        let SidebarLink { url, base, .. } = link;
        if url.contains("://") {
            return url.clone();
        }

        let (written, fragment) = url.split_once('#').unwrap_or((url, ""));
        let exact = decoded(&normal("", &format!("{base}{written}")));
        let path = exact.to_lowercase();

        // Try the path as written, without its route prefixes, and below the base, each also in the language's folder.
        let mut routed = Path::new(&path);
        for route in self.routes {
            routed = routed.trim_prefix(route);
        }
        let below_base = normal(base, written).to_lowercase();
        let candidates = [&path, &*routed.to_string_lossy(), &below_base]
            .map(|path| [path.to_owned(), normal(&self.language.to_lowercase(), path)]);
        let find = |path: &String| self.pages.get(path.trim_end_matches(".md").trim_end_matches(".html"));

        match candidates.iter().flatten().find_map(find) {
            Some(page) if fragment.is_empty() => (*page).to_owned(),
            Some(page) => format!("{page}#{}", decoded(fragment)),
            None => {
                // Don't report an empty path, a template expression or an email link as missing. An empty path means
                // the home page, which is always shown above the navigation.
                let is_page = !path.is_empty() && !url.contains("${") && !url.starts_with("mailto:");
                if !is_page {
                    return String::new();
                }

                self.missing.push((link, exact.clone()));
                let extensions = [".txt", ".pdf", ".xml", ".json", ".zip", ".epub"];
                let is_file = extensions.iter().any(|extension| path.ends_with(extension));
                if is_file { exact } else { String::new() }
            }
        }
    }
}
