//! `Documents → Site`: which pages there are, in what order, at which URLs, and what links to what.

pub(crate) mod active_content;
pub(crate) mod cache;
pub(crate) mod config;
mod docsify;
pub(crate) mod history;
mod languages;
mod links;
mod missing_targets;
mod navigation;
mod non_pages;
mod order;
mod permalinks;
mod redirects;
mod sidebar;
pub(crate) mod source;
mod time;
mod titles;
mod unpublished;
mod url_conflicts;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use unicode_normalization::UnicodeNormalization as _;

pub use languages::Homes;
pub(crate) use links::letters;
pub use links::{Anchor, AnchorState, Target, relative_url};
pub(crate) use missing_targets::{MISSED_TOGETHER, Missed, published_at};
pub(crate) use navigation::trail;
pub use navigation::{Contents, Listed};
pub(crate) use non_pages::{is_aside, set_aside, set_parts_aside};
pub use order::module_number;
pub(crate) use order::numbered;
pub(crate) use sidebar::sidebar;
pub use time::Time;
pub(crate) use titles::is_generic;
pub(crate) use unpublished::is_html_page;

use crate::Diagnostic;
use crate::adapters::{Absence, Kind};
use crate::base::guard::tried;
use crate::base::images::OUTSIDE;
use crate::base::path::SourcePath;
use crate::base::{language, parallel};
use crate::markdown::{Document, title_of_name};
use crate::site::config::Config;
use languages::Placed;
use titles::Called;

/// The folder of pages that show a demo alone.
pub(crate) const EMBEDDED: &str = "embed/";

/// A page's place in [`Site::pages`], which is its place in the reading order.
pub type PageIndex = usize;

/// The most bytes of a name from another tool that many pages repeat.
const NAME_MAX: usize = 255;

/// Everything there is to read, placed and connected.
#[derive(Debug, Clone, Default)]
pub struct Site {
    /// Every page, generated indexes included, in reading order.
    pub pages: Vec<Page>,
    /// Every folder that holds pages at any depth, by path; the root is `""`.
    pub folders: BTreeMap<String, Folder>,
    /// Files that are copied: path in the content folder, which is also their URL.
    pub files: BTreeMap<String, bytes::Bytes>,
    /// Old addresses: the URL of a file that only leads on → the page it leads to.
    pub redirects: BTreeMap<String, PageIndex>,
    /// Where each language begins; empty for a site in one.
    pub homes: Homes,
    /// The navigation that the author wrote, by the folder that each language begins at.
    listed: BTreeMap<String, Vec<Listed>>,
    /// The folder that the site's own language begins at.
    own_home: String,
    /// Folders without pages that links lead to.
    only_files: BTreeSet<String>,
    /// What dead links miss through no mistake of their authors.
    absent: BTreeMap<String, Absence>,
    /// What the other tool has beside the content, and the addresses of drafts.
    beside: BTreeMap<String, Absence>,
    /// What links from the root may begin with, though no folder is called so.
    routes: Vec<String>,
    /// Whether the other tool would have refused dead links, so that it must have had their pages.
    had_all_pages: bool,
    /// Folders whose own page is in HTML, and left out.
    unread_indexes: BTreeSet<String>,
    /// Pages that the author's navigation names; all, where it can't be read.
    pub in_navigation: BTreeSet<PageIndex>,
    /// Pages by the path of their Markdown.
    by_source: BTreeMap<SourcePath, PageIndex>,
    /// Pages by their place without its ending, which translations share but for the folder of their language.
    by_place: BTreeMap<String, PageIndex>,
}

/// One page.
#[derive(Debug, Clone)]
pub struct Page {
    /// File name from the site's root, such as `a/index.html`.
    pub url: String,
    /// Title for people.
    pub title: String,
    /// In place of the title in the navigation.
    pub label: Option<String>,
    /// What stands over the list of a generated index; mostly empty.
    pub introduction: String,
    /// The language that its text is in.
    pub language: String,
    /// Whether it stands where a translation is missing, in the site's own language.
    pub is_borrowed: bool,
    /// Whether its original has changed since it was translated.
    pub is_outdated: bool,
    /// What it is.
    pub kind: PageKind,
    /// The folder it lies in; an index lies in its own.
    pub folder: String,
    /// Its path without the ending; an index has that of its folder, with a slash.
    pub place: String,
    /// Its text; none for a generated index.
    pub document: Option<Arc<Document>>,
    /// Where each of the document's links leads.
    pub targets: Vec<Target>,
}

/// What a page is, for templates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PageKind {
    /// A lesson: `module-….md`.
    Module,
    /// The index of a folder with modules.
    Track,
    /// The index of a folder without.
    Folder,
    /// Any other page.
    Page,
}

/// A folder: its index and what lies directly in it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Folder {
    /// The page that stands for it.
    pub index: PageIndex,
    /// Its pages and the indexes of its folders, in reading order.
    pub children: Vec<PageIndex>,
    /// The page that its name in a sidebar leads to, where Docusaurus is told one.
    pub opening: Option<PageIndex>,
}

impl Page {
    /// Minutes to read it, at least one; 0 for a page without words.
    #[must_use]
    pub fn minutes(&self) -> usize {
        time::to_read(self.words())
    }

    /// Words of prose.
    #[must_use]
    pub fn words(&self) -> usize {
        self.document.as_ref().map_or(0, |document| document.words)
    }

    /// Everything on it that a link's `#part` can name.
    pub fn anchors(&self) -> impl Iterator<Item = &str> {
        self.document.iter().flat_map(|document| {
            let headings = document.headings.iter().map(|heading| heading.id.as_str());
            let demos = document.fences.iter().filter_map(|fence| fence.demo.as_ref());
            headings.chain(document.ids.iter().map(String::as_str)).chain(demos.map(|demo| demo.id.as_str()))
        })
    }

    /// What it was made from: its Markdown, or the folder of a generated index.
    #[must_use]
    pub fn file(&self) -> &str {
        self.document.as_ref().map_or(self.folder.as_str(), |document| document.path.as_str())
    }

    /// Whether its author keeps it out of the navigation.
    #[must_use]
    pub fn is_hidden(&self) -> bool {
        self.document.as_ref().is_some_and(|document| {
            let classes =
                document.front_matter.extra.get("sidebar_class_name").and_then(|names| names.as_str());
            document.front_matter.is_hidden
                || classes.is_some_and(|names| names.split(' ').any(|name| name == "hidden"))
        })
    }

    /// Whether the page stands for its folder.
    #[must_use]
    pub fn is_index(&self) -> bool {
        matches!(self.kind, PageKind::Track | PageKind::Folder)
    }

    /// The prefix that leads from this page to the site's root: `""`, `"../"`, `"../../"` …
    #[must_use]
    pub fn root(&self) -> String {
        "../".repeat(self.url.matches('/').count())
    }
}

/// The files that pages show or link to.
fn linked_files(pages: &[Page]) -> BTreeSet<&str> {
    let targets = pages.iter().flat_map(|page| &page.targets);
    targets
        .filter_map(|target| match target {
            Target::File(path) => Some(path.as_str()),
            _ => None,
        })
        .collect()
}

/// The navigation that the author wrote. A `SUMMARY.md` is no page.
fn take_contents(documents: &mut Vec<Arc<Document>>, config: &Config) -> Contents {
    let list_page = config.tool.list_page();
    let list = documents.iter().find(|document| list_page.as_deref() == Some(document.path.as_str()));
    let mut contents =
        list.and_then(|list| Contents::of_list(list)).unwrap_or_else(|| config.contents.clone());
    documents.retain(|document| match Contents::of_summary(document) {
        Some(summary) => {
            // Elsewhere, one in a folder came with pages from another project.
            let is_read = matches!(config.tool.kind, None | Some(Kind::MdBook | Kind::MkDocs));
            if is_read || document.path.folder().is_empty() {
                contents = summary;
            }
            false
        }
        None => true,
    });
    let may_be_docsify =
        matches!(config.tool.kind, None | Some(Kind::Jekyll)) && contents == Contents::default();
    may_be_docsify.then(|| docsify::take_sidebars(documents)).flatten().unwrap_or(contents)
}

impl Site {
    /// Places documents in a site and resolves their links.
    #[must_use]
    pub fn new(
        documents: Vec<Arc<Document>>,
        files: BTreeMap<SourcePath, Vec<u8>>,
        config: &Config,
    ) -> (Self, Vec<Diagnostic>) {
        let beside = missing_targets::beside(&documents, config);
        let (mut documents, bundles) = match config.tool.is(Kind::Hugo) && !config.drafts {
            true => unpublished::published(&documents, config),
            false => (documents, unpublished::Bundles::default()),
        };
        documents.retain(|document| config.drafts || !document.front_matter.draft);
        // For addresses that lead nowhere the site has a page already, which other tools take from `404.md`. Beside `403.md` it's a
        // page like any other.
        let is_number = |path: &SourcePath| path.stem().bytes().all(|byte| byte.is_ascii_digit());
        let is_missing = |path: &SourcePath| {
            path.stem() == "404" && (path.folder().is_empty() || language::is_tag(path.folder()))
        };
        if documents.iter().all(|document| is_missing(&document.path) || !is_number(&document.path)) {
            documents.retain(|document| !is_missing(&document.path));
        }
        // To Docusaurus and Starlight, what begins with `_` is a part of other pages.
        let has_parts = matches!(config.tool.kind, Some(Kind::Docusaurus | Kind::Starlight));
        documents.retain(|document| {
            !has_parts || !document.path.as_str().split('/').any(|name| name.starts_with('_'))
        });
        let contents = take_contents(&mut documents, config);
        let mut site = Self {
            files: files.into_iter().map(|(path, bytes)| (path.as_str().to_owned(), bytes.into())).collect(),
            beside,
            routes: config.tool.routes.clone(),
            had_all_pages: config.tool.refuses_dead_links(),
            ..Self::default()
        };
        let mut problems = Vec::new();
        if config.tool.is(Kind::VitePress) {
            site.lift_public();
        }
        if config.tool.is(Kind::Hugo) {
            problems.extend(site.take_html_pages());
            site.excuse(&problems);
        }
        let (placed, homes) = languages::placed(documents, config);
        let own = homes.iter().find(|(_, tag)| tag.eq_ignore_ascii_case(&config.language));
        site.own_home = own.map(|(home, _)| home.clone()).unwrap_or_default();
        site.homes = homes;
        let mut shelves = shelve(placed, config, &mut problems);
        problems.extend(site.take_categories(&mut shelves));
        site.add_folder("", config, &contents, &mut shelves);
        if config.tool.is(Kind::Hugo) {
            site.list_hidden_sections();
        }
        let is_foreign = config.tool.kind.is_some() || config.tool.is_bare;
        if is_foreign {
            site.part_urls();
        }
        site.listed = contents.listed(&site);
        let has_sidebar = config.tool.sidebar_file().is_some();
        let is_named = |page: &Page| has_sidebar || page.is_hidden() || contents.place(page.file()).is_some();
        site.in_navigation = (0..site.pages.len()).filter(|index| is_named(&site.pages[*index])).collect();
        let moved = site.targets(config);
        site.absent.extend(missing_targets::absent(&site, &config.tool));
        // That of another tool's configuration is no file of the content.
        if contents != config.contents {
            // To mdBook, a chapter without a file is a draft.
            let told =
                |problem: Diagnostic| if config.tool.is(Kind::MdBook) { problem.note() } else { problem };
            problems.extend(contents.missing(&site).into_iter().map(told));
        }
        site.keep_linked_files_in(OUTSIDE);
        site.withhold_files(&bundles);
        problems.extend(site.unread_pages());
        problems.extend(site.settle_addresses(&config.tool, moved, is_foreign));
        (site, problems)
    }

    /// Moves what Docusaurus is told of each folder from the files to its shelf.
    fn take_categories(&mut self, shelves: &mut BTreeMap<String, Shelf>) -> Vec<Diagnostic> {
        let mut problems = Vec::new();
        for (path, shelf) in shelves {
            let mut names = ["_category_.json", "_category_.yml"].into_iter();
            let Some((name, bytes)) = names.find_map(|name| self.files.remove_entry(&join(path, name)))
            else {
                continue;
            };
            match tried(|| crate::base::guard::yaml(&String::from_utf8_lossy(&bytes)).ok()).flatten() {
                Some(category) => shelf.category = category,
                None => problems.push(
                    Diagnostic::warning("config", name, "this is neither JSON nor YAML")
                        .hint("mend it, or its folder keeps its own name and place"),
                ),
            }
        }
        problems
    }

    /// Puts the files of VitePress' `public/` at the root, too.
    fn lift_public(&mut self) {
        let public = self
            .files
            .iter()
            .filter_map(|(path, bytes)| Some((path.strip_prefix("public/")?.to_owned(), bytes.clone())));
        for (path, bytes) in public.filter(|(path, _)| !path.ends_with("index.html")).collect::<Vec<_>>() {
            self.files.entry(path).or_insert(bytes);
        }
    }

    /// Pages in another markup. One that is linked is meant as a download.
    fn unread_pages(&self) -> Vec<Diagnostic> {
        let linked = linked_files(&self.pages);
        let unlinked = self.files.keys().filter(|file| !linked.contains(file.as_str()));
        let unread = unlinked.filter_map(|file| {
            let ending = [".rst", ".adoc", ".ipynb"].into_iter().find(|ending| file.ends_with(ending))?;
            let message = format!("a `{ending}` file isn't Markdown, and doesn't become a page");
            Some(
                Diagnostic::warning("unsupported", file.as_str(), message)
                    .hint("convert it to Markdown, or link it"),
            )
        });
        unread.collect()
    }

    /// The paths that dead links name.
    pub(crate) fn missed_files(&self) -> BTreeSet<&str> {
        let targets = self.pages.iter().flat_map(|page| &page.targets);
        let dead = targets.filter_map(|target| match target {
            Target::Dead(path) => Some(path.as_str()),
            _ => None,
        });
        dead.collect()
    }

    /// Forgets files that no page shows or links to.
    pub fn keep_linked_files(&mut self) {
        self.keep_linked_files_in("");
    }

    fn keep_linked_files_in(&mut self, folder: &str) {
        let mut linked = linked_files(&self.pages);
        linked.extend(self.listed.values().flatten().filter_map(|entry| entry.address.as_deref()));
        self.files.retain(|path, _| !path.starts_with(folder) || linked.contains(path.as_str()));
    }

    /// The page written in this file. Letters with accents are the same, in one character or in two.
    #[must_use]
    pub fn page_of(&self, source: &SourcePath) -> Option<PageIndex> {
        let exact = self.by_source.get(source).copied();
        if exact.is_some() || source.as_str().is_ascii() {
            return exact;
        }
        let mut pages = self.by_source.iter();
        pages.find(|(path, _)| same_name(path.as_str(), source.as_str())).map(|(_, page)| *page)
    }

    /// The file of this path, likewise.
    #[must_use]
    pub fn file_of(&self, path: &str) -> Option<&str> {
        let exact = self.files.get_key_value(path).map(|(path, _)| path);
        let similar = || self.files.keys().find(|file| same_name(file, path)).filter(|_| !path.is_ascii());
        exact.or_else(similar).map(String::as_str)
    }

    /// Whether a file has given way to another that stands for its folder, or to our page for missing addresses.
    pub(crate) fn has_left_out(&self, file: &str) -> bool {
        let path = SourcePath::new(file);
        self.by_source
            .get(&path)
            .map_or(path.stem() == "404" && path.is_markdown(), |page| self.pages[*page].file() != file)
    }

    /// Whether a file is a page or is published, or a link misses it for a reason that is told.
    pub(crate) fn is_named(&self, file: &str) -> bool {
        self.by_source.contains_key(&SourcePath::new(file))
            || self.files.contains_key(file)
            || self.absent.contains_key(file)
    }

    /// Every page's source, in order.
    pub fn sources(&self) -> impl Iterator<Item = &SourcePath> {
        self.by_source.keys()
    }

    /// The folder that a page's language begins at.
    #[must_use]
    pub fn home(&self, folder: &str) -> &str {
        languages::home_of(&self.homes, folder)
    }

    /// A URL from the root, moved into the folder of a page's language: translators copy slugs and aliases as they are.
    fn in_language(&self, page: &Page, url: &str) -> String {
        let home = self.home(&page.folder);
        if self.home(url) == home { url.to_owned() } else { join(home, url) }
    }

    /// The language of everything around a page's text.
    #[must_use]
    pub fn language<'a>(&'a self, page: &'a Page) -> &'a str {
        self.homes.get(self.home(&page.folder)).unwrap_or(&page.language)
    }

    fn text_language(&self, folder: &str, placed: Option<&Placed>, config: &Config) -> String {
        let said = placed.and_then(|placed| placed.document.front_matter.language.clone());
        let home = placed.and_then(|placed| placed.borrowed.as_deref()).unwrap_or_else(|| self.home(folder));
        said.or_else(|| self.homes.get(home).cloned()).unwrap_or_else(|| config.language.clone())
    }

    /// The same page in another language, by the folder that this begins at.
    #[must_use]
    pub fn translation(&self, page: &Page, home: &str) -> Option<PageIndex> {
        let below = |folder: &str| if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let rest = page.place.strip_prefix(&below(self.home(&page.folder)))?;
        self.by_place.get(&format!("{}{rest}", below(home))).copied()
    }

    /// The same page in the site's own language.
    #[must_use]
    pub fn original(&self, page: &Page) -> Option<PageIndex> {
        self.translation(page, &self.own_home).filter(|_| !self.homes.is_empty())
    }

    /// The URL of a page in the site's own language: what a reader has done holds in every language.
    #[must_use]
    pub fn original_url<'a>(&'a self, page: &'a Page) -> &'a str {
        self.original(page).map_or(page.url.as_str(), |index| self.pages[index].url.as_str())
    }

    /// The navigation that the author wrote, in the language of a page; empty where folders are the navigation.
    #[must_use]
    pub fn listed(&self, page: &Page) -> &[Listed] {
        self.listed.get(self.home(&page.folder)).map_or(&[], Vec::as_slice)
    }

    /// The first page in the language of a page.
    #[must_use]
    pub fn first_page(&self, page: &Page) -> Option<PageIndex> {
        self.folders.get(self.home(&page.folder)).map(|root| root.index)
    }

    /// The pages before and behind a page: as the author lists them, else in reading order, without those that are hidden.
    #[must_use]
    pub fn neighbours(&self, index: PageIndex) -> [Option<PageIndex>; 2] {
        let page = &self.pages[index];
        let (home, listed) = (self.first_page(page), self.listed(page));
        let place = listed.iter().position(|entry| entry.page == Some(index));
        let is_shown = |other: &PageIndex| !self.pages[*other].is_hidden();
        let (before, behind) = match place {
            Some(place) => (&listed[..place], &listed[place + 1..]),
            None if home == Some(index) && !listed.is_empty() => (&[][..], listed),
            None if page.is_hidden() => return [None; 2],
            None => return [(0..index).rfind(is_shown), (index + 1..self.pages.len()).find(is_shown)],
        };
        let before = before.iter().rev().find_map(|entry| entry.page);
        [before.or(home.filter(|_| place.is_some())), behind.iter().find_map(|entry| entry.page)]
    }

    /// The pages above a page, from the first of its language down to the nearest: as the author nests them, else by folders.
    #[must_use]
    pub fn ancestors(&self, page: &Page) -> Vec<PageIndex> {
        self.breadcrumbs(page).into_iter().map(|(index, _)| index).collect()
    }

    /// The same, each with its name in the navigation. A part without a page keeps its name, and leads to the first page in it.
    #[must_use]
    pub fn breadcrumbs(&self, page: &Page) -> Vec<(PageIndex, &str)> {
        let named = |index: PageIndex| {
            let Page { label, title, .. } = &self.pages[index];
            (index, label.as_ref().unwrap_or(title).as_str())
        };
        let listed = self.listed(page);
        let way = self.by_place.get(&page.place).map(|index| trail(listed, *index)).unwrap_or_default();
        let Some((_, above)) = way.split_first() else {
            return self.indexes_above(page).into_iter().map(named).collect();
        };
        let chapters = above.iter().rev().filter_map(|place| match &listed[*place] {
            Listed { page: Some(index), .. } => Some(named(*index)),
            Listed { name, .. } => {
                Some((listed[*place..].iter().find_map(|below| below.page)?, name.as_str()))
            }
        });
        self.first_page(page).map(named).into_iter().chain(chapters).collect()
    }

    fn indexes_above(&self, page: &Page) -> Vec<PageIndex> {
        let home = self.home(&page.folder);
        let mut ancestors = Vec::new();
        let mut folder = Some(page.folder.as_str());
        if page.is_index() {
            folder = parent(&page.folder).filter(|_| page.folder != home);
        }
        while let Some(path) = folder {
            ancestors.extend(self.folders.get(path).map(|folder| folder.index));
            folder = parent(path).filter(|_| path != home);
        }
        ancestors.reverse();
        ancestors
    }

    /// Adds a folder's index and everything below it, in reading order.
    fn add_folder(
        &mut self,
        path: &str,
        config: &Config,
        contents: &Contents,
        shelves: &mut BTreeMap<String, Shelf>,
    ) {
        let Some(shelf) = shelves.remove(path) else {
            // A site without pages still has a front page.
            if path.is_empty() {
                self.add_page(index_page(self, path, None, false, config, contents, config.language.clone()));
                self.folders.insert(String::new(), Folder::default());
            }
            return;
        };
        let names = order::ordered(path, self.home(path), &shelf, shelves, contents, &config.menu);
        let has_modules = shelf.pages.keys().any(|name| order::is_module(name));
        let language = self.text_language(path, shelf.index.as_ref(), config);
        let index =
            self.add_page(index_page(self, path, shelf.index, has_modules, config, contents, language));
        self.by_source.extend(shelf.also.into_iter().map(|path| (path, index)));
        self.folders.insert(path.to_owned(), Folder { index, ..Folder::default() });
        let mut pages = shelf.pages;
        for name in names {
            let child = match pages.remove(&name) {
                Some(placed) => {
                    let language = self.text_language(path, Some(&placed), config);
                    let page = leaf_page(self, &placed, config, contents, language);
                    self.add_page(Page { url: self.in_language(&page, &page.url), ..page })
                }
                None => {
                    let child = self.pages.len();
                    self.add_folder(&join(path, &name), config, contents, shelves);
                    child
                }
            };
            if config.tool.is(Kind::Hugo) {
                self.hide_if_empty(child);
            }
            // Another language isn't a part of this one; where each has a folder, the first page leads to all.
            let is_language =
                path.is_empty() && self.homes.contains_key(&name) && self.homes.contains_key("");
            let is_listed = !is_language && !self.pages[child].is_hidden();
            if let Some(folder) = self.folders.get_mut(path).filter(|_| is_listed) {
                folder.children.push(child);
            }
        }
        self.follow_category(path, &shelf.category);
        if config.tool.is(Kind::Starlight) {
            self.name_group(index, contents);
        }
    }

    /// Whether a page has others under it.
    fn has_children(&self, page: &Page) -> bool {
        page.is_index() && self.folders.get(&page.folder).is_some_and(|folder| !folder.children.is_empty())
    }

    /// Keeps a page without text and without pages under it out of the navigation: a layout of Hugo's would fill it.
    fn hide_if_empty(&mut self, index: PageIndex) {
        let is_alone = !self.has_children(&self.pages[index]);
        if let Some(document) = &mut self.pages[index].document
            && is_alone
            && document.text.get(document.start..).is_some_and(|text| text.trim().is_empty())
        {
            Arc::make_mut(document).front_matter.is_hidden = true;
        }
    }

    /// Lists the pages of a hidden section in its place, where they are most of their language's: the theme made it the menu.
    fn list_hidden_sections(&mut self) {
        let mut totals: BTreeMap<String, usize> = BTreeMap::new();
        for page in self.pages.iter().filter(|page| !page.is_hidden()) {
            *totals.entry(self.home(&page.folder).to_owned()).or_default() += 1;
        }
        // How many pages are listed under each. A folder comes after those in it.
        let mut sizes = vec![0; self.pages.len()];
        for path in self.folders.keys().rev().cloned().collect::<Vec<_>>() {
            let Folder { index, children, .. } = self.folders[&path].clone();
            sizes[index] = children.iter().map(|child| 1 + sizes[*child]).sum();
            let home = self.home(&path);
            let is_most = path != home && totals.get(home).is_some_and(|total| 2 * sizes[index] > *total);
            let above = parent(&path).filter(|_| is_most && self.pages[index].is_hidden());
            if let Some(above) = above.and_then(|above| self.folders.get_mut(above)) {
                above.children.extend(children);
                above.children.sort_unstable();
            }
        }
    }

    /// To Starlight the label of an index, such as "Overview", is for an entry in its folder's group. Here the index is the group,
    /// unless the sidebar names it or its folder.
    fn name_group(&mut self, index: PageIndex, contents: &Contents) {
        let page = &self.pages[index];
        let home = self.home(&page.folder);
        let is_listed = |path: &str| {
            contents.has(path)
                || path.strip_prefix(home).is_some_and(|rest| contents.has(rest.trim_start_matches('/')))
        };
        if page.folder != home
            && self.has_children(page)
            && !is_listed(page.file())
            && !is_listed(&page.place)
        {
            let folder = page.folder.rsplit('/').next().filter(|_| is_generic(&page.title));
            self.pages[index].label = folder.map(title_of_name);
        }
    }

    /// Gives a folder the name, the page and the description that Docusaurus is told.
    fn follow_category(&mut self, path: &str, category: &serde_json::Value) {
        let Some(folder) = self.folders.get_mut(path) else { return };
        let link = &category["link"];
        let id = link["id"].as_str().and_then(|id| id.rsplit('/').next());
        let is_meant = |Document { path, front_matter, .. }: &Document| {
            let own = front_matter.extra.get("id").and_then(|id| id.as_str());
            Some(own.unwrap_or(&links::without_numbers(path.stem()))) == id
        };
        let mut children = folder.children.iter().copied().filter(|_| id.is_some());
        let page = children.find(|child| {
            !self.pages[*child].is_index() && self.pages[*child].document.as_deref().is_some_and(is_meant)
        });
        folder.opening = page.or((link["type"] == "generated-index").then_some(folder.index));
        if self.pages[folder.index].document.is_none() {
            link["description"]
                .as_str()
                .unwrap_or_default()
                .clone_into(&mut self.pages[folder.index].introduction);
        }
        let label = category["label"].as_str().filter(|label| (1..=NAME_MAX).contains(&label.len()));
        let Some(label) = label.map(titles::plain) else { return };
        for index in page.into_iter().chain([folder.index]) {
            match &mut self.pages[index] {
                Page { document: None, title, .. } => title.clone_from(&label),
                page => page.label = Some(label.clone()),
            }
        }
    }

    fn add_page(&mut self, page: Page) -> PageIndex {
        let index = self.pages.len();
        if let Some(document) = page.document.as_ref().filter(|_| !page.is_borrowed) {
            self.by_source.insert(document.path.clone(), index);
        }
        self.by_place.insert(page.place.clone(), index);
        self.pages.push(page);
        index
    }

    /// Resolves all links. Returns the old addresses that another tool leads to pages.
    fn targets(&mut self, config: &Config) -> Vec<(String, PageIndex)> {
        let named = links::Named::of(self, &config.tool);
        let targets: Vec<Vec<Target>> =
            parallel::map(&self.pages, |page| links::targets(self, page, config, &named));
        let moved = links::moved(self, config, &named);
        let mut listed = self.listed.clone();
        for (page, id) in listed.values_mut().flatten().filter_map(|entry| entry.section.as_mut()) {
            *id = named.anchor(self, *page, id).map(|anchor| anchor.id).unwrap_or_default();
        }
        self.listed = listed;
        for (page, targets) in self.pages.iter_mut().zip(targets) {
            page.targets = targets;
        }
        let has_files = |path: &&str| {
            let inside = format!("{path}/");
            self.files.range(inside.clone()..).next().is_some_and(|(file, _)| file.starts_with(&inside))
        };
        self.only_files = self.missed_files().into_iter().filter(has_files).map(str::to_owned).collect();
        moved
    }

    /// Whether the path of a dead link is a folder with files, and without pages.
    pub(crate) fn has_only_files(&self, path: &str) -> bool {
        self.only_files.contains(path)
    }
}

/// Whether two paths differ only in how their accents are written, as a Mac and a keyboard do.
fn same_name(left: &str, right: &str) -> bool {
    !left.is_ascii() && left.nfc().eq(right.nfc())
}

/// A folder's documents before they have an order.
#[derive(Debug, Default)]
struct Shelf {
    index: Option<Placed>,
    /// Files that would have been its index, too: links to them lead there.
    also: Vec<SourcePath>,
    /// By file name.
    pages: BTreeMap<String, Placed>,
    /// Names of the folders in it that hold pages.
    folders: BTreeSet<String>,
    /// What Docusaurus is told of it: `label`, `position` and `link`.
    category: serde_json::Value,
}

fn shelve(placed: Vec<Placed>, config: &Config, problems: &mut Vec<Diagnostic>) -> BTreeMap<String, Shelf> {
    let mut shelves: BTreeMap<String, Shelf> = BTreeMap::new();
    // Elsewhere a README beside an index is for those who read the repository.
    let has_readme_pages = config.tool.has_readme_pages();
    for placed in placed {
        let mut folder = placed.place.folder().to_owned();
        let shelf = shelves.entry(folder.clone()).or_default();
        if !placed.place.is_index() {
            shelf.pages.insert(placed.place.name().to_owned(), placed);
        } else if let Some(first) = shelf.index.take() {
            // Only Hugo knows `_index.md`.
            let gives_way = first.is_readme()
                || first.place.stem() == "_index" && !placed.is_readme() && !config.tool.is(Kind::Hugo);
            let (kept, left) = if gives_way { (placed, first) } else { (first, placed) };
            if has_readme_pages && left.is_readme() && !kept.is_readme() {
                let place = SourcePath::new(join(&folder, "readme.md"));
                shelf.pages.insert(left.place.name().to_owned(), Placed { place, ..left });
            } else {
                problems.push(left_out(&left.document.path, &kept.document.path, config));
                shelf.also.push(left.document.path.clone());
            }
            shelf.index = Some(kept);
        } else {
            shelf.index = Some(placed);
        }
        while let Some(above) = parent(&folder).map(str::to_owned) {
            let name = folder[above.len()..].trim_start_matches('/').to_owned();
            shelves.entry(above.clone()).or_default().folders.insert(name);
            folder = above;
        }
    }
    lift(&mut shelves);
    if let Some(root) = shelves.get_mut("").filter(|root| root.index.is_none()) {
        let mut asking = root.pages.extract_if(.., |_, placed| placed.document.front_matter.is_front_page);
        root.index = asking.next().map(|(_, placed)| placed);
    }
    shelves
}

/// The warning for a second index of a folder.
fn left_out(left: &SourcePath, kept: &SourcePath, config: &Config) -> Diagnostic {
    let problem =
        Diagnostic::warning("same-url", left.as_str(), format!("`{kept}` stands for this folder already"));
    // At the top of another tool's content, nobody meant it as a page.
    let is_advice = config.tool.kind.is_some() && left.as_str().eq_ignore_ascii_case("readme.md");
    let problem = problem.hint("this page is left out; rename it to have both");
    Diagnostic { is_advice, ..problem.one_of(format!("`{}` beside `{}`", left.name(), kept.name())) }
}

/// Lets `guide.md` stand for the folder `guide` beside it, as its address does, unless a page in there does.
fn lift(shelves: &mut BTreeMap<String, Shelf>) {
    let without = shelves.iter().filter(|(path, shelf)| !path.is_empty() && shelf.index.is_none());
    for path in without.map(|(path, _)| path.clone()).collect::<Vec<_>>() {
        let above = parent(&path).and_then(|above| shelves.get_mut(above));
        let index = above.and_then(|above| {
            let is_its = |placed: &Placed| {
                join(placed.place.folder(), placed.place.stem()) == path
                    && placed.document.front_matter.slug.is_none()
            };
            let (name, _) = above.pages.iter().find(|(_, placed)| is_its(placed))?;
            let name = name.clone();
            above.pages.remove(&name)
        });
        if let Some(shelf) = shelves.get_mut(&path) {
            shelf.index = index;
        }
    }
}

fn index_page(
    site: &Site,
    path: &str,
    placed: Option<Placed>,
    has_modules: bool,
    config: &Config,
    contents: &Contents,
    language: String,
) -> Page {
    let is_borrowed = placed.as_ref().is_some_and(|placed| placed.borrowed.is_some());
    let (document, title, label) = match placed.map(|placed| titles::called(site, &placed, config, contents))
    {
        Some(Called { document, title, label }) => (Some(document), config.set(&language, &title), label),
        None if path.is_empty() => (None, config.title.clone(), None),
        None => {
            let name = contents.name(&format!("{path}/")).or_else(|| contents.folder_name(path));
            let by_folder = || title_of_name(path.rsplit('/').next().unwrap_or(path));
            (None, name.map_or_else(by_folder, str::to_owned), None)
        }
    };
    Page {
        url: join(path, "index.html"),
        title,
        label,
        introduction: String::new(),
        language,
        is_borrowed,
        is_outdated: false,
        kind: if has_modules { PageKind::Track } else { PageKind::Folder },
        folder: path.to_owned(),
        place: join(path, ""),
        document,
        targets: Vec::new(),
    }
}

fn leaf_page(site: &Site, placed: &Placed, config: &Config, contents: &Contents, language: String) -> Page {
    let Called { document, title, label } = titles::called(site, placed, config, contents);
    let Placed { place, borrowed, .. } = placed;
    let folder = place.folder();
    let is_module = order::is_module(place.name());
    let address = match document.front_matter.slug.as_deref() {
        Some(slug) if slug.contains('/') => slug.trim_start_matches('/').to_owned(),
        Some(slug) => join(folder, slug),
        None => join(folder, place.stem()),
    };
    Page {
        url: join(&address, "index.html"),
        title: config.set(&language, &title),
        label,
        introduction: String::new(),
        language,
        is_borrowed: borrowed.is_some(),
        is_outdated: false,
        kind: if is_module { PageKind::Module } else { PageKind::Page },
        folder: folder.to_owned(),
        place: join(folder, place.stem()),
        document: Some(document),
        targets: Vec::new(),
    }
}

/// A name in a folder; the root's is empty.
fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.to_owned() } else { format!("{folder}/{name}") }
}

/// The folder a folder lies in; none for the root.
fn parent(folder: &str) -> Option<&str> {
    (!folder.is_empty()).then(|| folder.rsplit_once('/').map_or("", |(parent, _)| parent))
}
