//! The order of a whole site, where its author wrote one down: mdBook's and GitBook's `SUMMARY.md`, the `nav` of MkDocs, a sidebar.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Tag, TagEnd};
use serde_json::Value;

use super::{Missed, PageIndex, Site, join, links};
use crate::Diagnostic;
use crate::config::is_address;
use crate::parse::{Document, Piece};
use crate::source::SourcePath;

/// The most entries that stand beside each other in the navigation, because every page shows all of them.
pub(super) const BESIDE_MAX: usize = 300;

/// What to do about an entry without a page, and what all of them are called.
pub(super) const UNWRITTEN: &str = "if a program writes it, run that first; else take it off the list";
pub(super) const ENTRIES: &str = "entries without a page";

/// The list as it was written.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Contents {
    entries: Vec<Entry>,
    /// Entries by the path of their page.
    places: BTreeMap<String, usize>,
    /// Whether it is about all of the content, and not only about a folder.
    is_whole: bool,
    /// Name and text of the file that it stands in.
    source: (String, String),
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Entry {
    /// Whether it stands for all pages in a folder that aren't listed elsewhere.
    is_folder: bool,
    /// Of its page in the content folder, or the address of another site; empty for a part, or a chapter that isn't written yet.
    path: String,
    name: Option<String>,
    /// How far it is indented.
    indent: usize,
}

/// An entry of the navigation that the author wrote.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Listed {
    /// Its page; none for a part, or a chapter that isn't written yet.
    pub page: Option<PageIndex>,
    /// What stands there; a page says its own name.
    pub name: String,
    /// The other site that it leads to.
    pub address: Option<String>,
    /// The page and the anchor that it leads to, where it stands for a part of a page.
    pub section: Option<(PageIndex, String)>,
    /// How many entries it stands under.
    pub depth: usize,
}

impl Contents {
    /// Of a page that only lists others; none of any other page.
    #[must_use]
    pub(crate) fn of_summary(document: &Document) -> Option<Self> {
        Self::of_list(Some(document).filter(|document| document.path.name() == "SUMMARY.md")?)
    }

    /// Of the links, headings and bare items of a page.
    pub(super) fn of_list(document: &Document) -> Option<Self> {
        let folder = document.path.folder();
        let mut contents = Self { is_whole: folder.is_empty(), ..Self::default() };
        let mut open: Option<(usize, String)> = None;
        let mut lists = 0usize;
        let pieces = document.pieces();
        for (place, piece) in pieces.iter().enumerate() {
            match (piece, &mut open) {
                (Piece::Markdown(Event::Start(Tag::Item)), _) => {
                    let inside = pieces[place + 1..].iter().filter(|piece| {
                        !matches!(
                            piece,
                            Piece::Markdown(Event::Start(Tag::Paragraph) | Event::End(TagEnd::Paragraph))
                        )
                    });
                    if let [Piece::Markdown(Event::Text(name)), Piece::Markdown(Event::Start(Tag::List(_)))] =
                        inside.take(2).collect::<Vec<_>>()[..]
                    {
                        contents.add(String::new(), Some(name.to_string()), lists.saturating_sub(1));
                    }
                }
                (Piece::Markdown(Event::Start(Tag::List(_))), _) => lists += 1,
                (Piece::Markdown(Event::End(TagEnd::List(_))), _) => lists = lists.saturating_sub(1),
                (Piece::HeadingStart(part), _) => {
                    contents.add(String::new(), Some(document.headings[*part].text.clone()), 0);
                }
                (Piece::LinkStart(link), _) => open = Some((*link, String::new())),
                (Piece::LinkEnd, Some((link, name))) => {
                    let path = document.links[*link].destination.split('#').next().unwrap_or_default();
                    let path = match path {
                        "" => String::new(),
                        path if is_address(path) => document.links[*link].destination.clone(),
                        path => links::normal(folder, &links::decoded(path)),
                    };
                    let path = match document.links[*link].destination.split_once('#') {
                        Some((_, part)) if contents.has(&path) => format!("{path}#{}", links::decoded(part)),
                        _ => path,
                    };
                    contents.add(path, Some(std::mem::take(name)), lists.saturating_sub(1));
                    open = None;
                }
                (Piece::Markdown(Event::Text(text) | Event::Code(text)), Some((_, name))) => {
                    name.push_str(text);
                }
                _ => {}
            }
        }
        (!contents.places.is_empty())
            .then(|| contents.written_in(document.path.to_string(), document.text.to_string()))
    }

    /// An empty one that is about all of the content.
    pub(super) fn whole() -> Self {
        Self { is_whole: true, ..Self::default() }
    }

    /// With the file that [`Contents::missing`] points into.
    pub(crate) fn written_in(self, file: String, text: String) -> Self {
        Self { source: (file, text), ..self }
    }

    /// With all other pages, which another tool has in its top bar or computes: behind the last one of their folder, or else at the
    /// end. Without parts that are empty; none where it lists nothing.
    pub(super) fn with_the_rest(self) -> Option<Self> {
        self.entries.iter().find(|entry| entry.is_folder || self.has(&entry.path))?;
        let has_folders = self.entries.iter().any(|entry| entry.is_folder);
        let is_page = |entry: &Entry| self.has(&entry.path) && !entry.path.contains('#');
        let folders = self.entries.iter().zip(0..).filter(|(entry, _)| !has_folders && is_page(entry));
        let last: BTreeMap<_, usize> =
            folders.filter_map(|(entry, place)| Some((entry.path.rsplit_once('/')?.0, place))).collect();
        let mut all = Self::whole();
        for (place, Entry { is_folder, path, name, indent }) in self.entries.iter().enumerate() {
            let has_more = self.entries.get(place + 1).is_some_and(|next| next.indent > *indent);
            if *is_folder {
                all.add_folder(path.clone(), *indent);
            } else if has_more || !path.is_empty() {
                all.add(path.clone(), name.clone(), *indent);
            }
            if let Some((folder, _)) =
                path.rsplit_once('/').filter(|(folder, _)| !has_more && last.get(folder) == Some(&place))
            {
                all.add_folder(folder.to_owned(), *indent);
            }
        }
        all.add_folder(String::new(), 0);
        Some(all)
    }

    /// `dead-link`: every page that is listed, and isn't there.
    pub(crate) fn missing(&self, site: &Site) -> Vec<Diagnostic> {
        let (file, text) = &self.source;
        let paths =
            self.places.keys().map(SourcePath::new).filter(|path| path.is_markdown() && !file.is_empty());
        // With several languages, a page may lie elsewhere than the list says.
        let missing = paths.filter(|path| {
            listed_page(site, path.as_str()).is_none() && site.homes.is_empty() && path.name() != "SUMMARY.md"
        });
        let missed = std::cell::LazyCell::new(|| Missed::of(site));
        let told = missing.take(BESIDE_MAX).map(|path| {
            let problem = Diagnostic::warning(
                "dead-link",
                file,
                format!("the navigation lists `{path}`, and there is no such page"),
            );
            let place = text.find(path.as_str()).map(|start| start..start + path.as_str().len());
            let cause =
                if missed.has(path.as_str()) { missed.cause(path.as_str()) } else { ENTRIES.to_owned() };
            problem.at(text, place.unwrap_or_default()).hint(UNWRITTEN).one_of(cause)
        });
        told.collect()
    }

    /// Of the `nav` in a `mkdocs.yml`: a list of paths, of names with a path, and of names with another such list.
    #[must_use]
    pub fn of_mkdocs(text: &str) -> Self {
        // Only this part: others may have tags that nobody but Python knows.
        let mut lines = text.lines().skip_while(|line| !line.starts_with("nav:"));
        let first = lines.next().unwrap_or_default();
        let belongs = |line: &&str| line.is_empty() || line.starts_with([' ', '-', '#', '\t']);
        let nav = std::iter::once(first).chain(lines.take_while(belongs)).collect::<Vec<_>>().join("\n");
        let mut contents = Self::whole();
        if let Ok(nav) = serde_saphyr::from_str::<BTreeMap<String, Value>>(&nav) {
            nav.values().for_each(|value| contents.list(value, None, 0));
        }
        contents
    }

    /// Of the same list in a `zensical.toml`; none of any other text.
    pub(crate) fn of_zensical(text: &str) -> Option<Self> {
        let config: Value = toml::from_str(text).ok()?;
        let mut contents = Self::whole();
        contents.list(config.get("project")?.get("nav")?, None, 0);
        Some(contents)
    }

    fn list(&mut self, value: &Value, name: Option<&str>, indent: usize) {
        match value {
            Value::String(path) => self.add(
                path.trim_start_matches("./").trim_start_matches('/').to_owned(),
                name.map(str::to_owned),
                indent,
            ),
            Value::Array(items) => {
                let name = name.filter(|name| !name.trim().is_empty());
                if let Some(name) = name {
                    self.add(String::new(), Some(name.to_owned()), indent);
                }
                let inside = indent + usize::from(name.is_some());
                items.iter().for_each(|item| self.list(item, None, inside));
            }
            Value::Object(named) => {
                named.iter().for_each(|(name, value)| self.list(value, Some(name), indent))
            }
            _ => {}
        }
    }

    /// Adds an entry. A page is listed once.
    pub(super) fn add(&mut self, path: String, name: Option<String>, indent: usize) {
        if self.has(&path) {
            return;
        }
        if !path.is_empty() && !is_address(&path) {
            self.places.insert(path.clone(), self.entries.len());
        }
        self.entries.push(Entry {
            is_folder: false,
            path,
            name: name.filter(|name| !name.trim().is_empty()),
            indent,
        });
    }

    /// Adds the pages of a folder, in their own order.
    pub(super) fn add_folder(&mut self, path: String, indent: usize) {
        if !self.has(&format!("{path}/")) {
            self.places.insert(format!("{path}/"), self.entries.len());
            self.entries.push(Entry { is_folder: true, path, name: None, indent });
        }
    }

    /// Whether a page is listed.
    pub(super) fn has(&self, path: &str) -> bool {
        self.places.contains_key(path)
    }

    /// The entries for what isn't listed elsewhere in a folder: a page or a name, and how far it is indented.
    fn unlisted<'a>(
        &self,
        site: &'a Site,
        folder: &str,
        indent: usize,
    ) -> Vec<(Option<PageIndex>, &'a str, usize)> {
        let mut entries = Vec::new();
        for index in site.folders.get(folder).into_iter().flat_map(|folder| &folder.children) {
            let page = &site.pages[*index];
            let is_new = page.document.is_some() && !self.has(page.file());
            if page.is_index() && self.has(&format!("{}/", page.folder)) {
                continue;
            }
            let below =
                if page.is_index() { self.unlisted(site, &page.folder, indent + 1) } else { Vec::new() };
            if is_new || !below.is_empty() {
                entries.push((is_new.then_some(*index), page.title.as_str(), indent));
                entries.extend(below);
            }
        }
        entries
    }

    /// What an entry stands for in the navigation. Depths are indentations so far.
    fn shown(&self, site: &Site, Entry { is_folder, path, name, indent }: &Entry) -> Vec<Listed> {
        let address = is_address(path).then(|| path.clone());
        let section =
            path.split_once('#').and_then(|(path, id)| Some((listed_page(site, path)?, id.to_owned())));
        let entries = if *is_folder {
            let index = site.folders.get(path).map(|folder| folder.index);
            let index = index.filter(|index| {
                site.pages[*index].document.is_some() && !self.has(site.pages[*index].file())
            });
            [vec![(index, "", *indent)], self.unlisted(site, path, *indent)].concat()
        } else {
            vec![(
                listed_page(site, path),
                name.as_deref().or(section.as_ref().map(|(_, id)| id.as_str())).unwrap_or_default(),
                *indent,
            )]
        };
        entries
            .into_iter()
            .map(|(page, name, depth)| Listed {
                page,
                name: name.to_owned(),
                address: address.clone(),
                section: section.clone(),
                depth,
            })
            .collect()
    }

    /// The place of a page, or of the first page in a folder.
    pub(crate) fn place(&self, path: &str) -> Option<usize> {
        let folder = format!("{path}/");
        let inside = || {
            let below = self.places.range(folder.clone()..).take_while(|(path, _)| path.starts_with(&folder));
            below.map(|(_, place)| *place).min()
        };
        self.places.get(path).copied().or_else(inside)
    }

    /// What a page is called.
    pub(super) fn name(&self, path: &str) -> Option<&str> {
        self.entries[*self.places.get(path)?].name.as_deref()
    }

    /// The name of the entry that has exactly the pages of a folder under it.
    pub(super) fn folder_name(&self, folder: &str) -> Option<&str> {
        let first = self.place(folder)?;
        let prefix = format!("{folder}/");
        let count =
            self.places.range(prefix.clone()..).take_while(|(path, _)| path.starts_with(&prefix)).count();
        let mut sections = (0..first).rev().take_while(|place| self.entries[*place].path.is_empty());
        let section = sections.find(|place| {
            let indent = self.entries[*place].indent;
            let under = self.entries[place + 1..].iter().take_while(|entry| entry.indent > indent);
            let mut pages = under.filter(|entry| !entry.path.is_empty());
            pages.clone().count() == count && pages.all(|entry| entry.path.starts_with(&prefix))
        })?;
        self.entries[section].name.as_deref()
    }

    /// The list as the navigation of each language, by the folder that it begins at. A language of which the author lists no page has
    /// the navigation of the site's own.
    pub(super) fn listed(&self, site: &Site) -> BTreeMap<String, Vec<Listed>> {
        if !self.is_whole || self.entries.is_empty() {
            return BTreeMap::new();
        }
        let all: Vec<Listed> = self.entries.iter().flat_map(|entry| self.shown(site, entry)).collect();
        if site.homes.is_empty() {
            return BTreeMap::from([(String::new(), nested(site, "", all))]);
        }
        let named = self.places.keys().filter_map(|path| listed_page(site, path));
        let has_own: BTreeSet<&str> = named
            .map(|page| &site.pages[page])
            .filter(|page| page.folder != site.home(&page.folder) || !page.is_index())
            .map(|page| site.home(&page.folder))
            .collect();
        let original = in_language(site, &site.own_home, &all);
        let each = site.homes.keys().map(|home| {
            let entries = if *home == site.own_home {
                original.clone()
            } else if has_own.contains(home.as_str()) {
                let rest = Entry { is_folder: true, path: home.clone(), name: None, indent: 0 };
                let has_rest = self.has("/") && site.own_home.is_empty() && !self.has(&format!("{home}/"));
                let rest = self
                    .shown(site, &rest)
                    .into_iter()
                    .filter(|entry| has_rest && entry.page.is_none_or(|page| !site.pages[page].is_borrowed));
                in_language(site, home, &all.iter().cloned().chain(rest).collect::<Vec<_>>())
            } else {
                let moved = |page: PageIndex| site.translation(&site.pages[page], home).unwrap_or(page);
                original.iter().map(|entry| Listed { page: entry.page.map(moved), ..entry.clone() }).collect()
            };
            (home.clone(), nested(site, home, entries))
        });
        each.collect()
    }
}

/// The page of an entry. With several languages, the list may leave out the folder or the ending of the site's own.
fn listed_page(site: &Site, path: &str) -> Option<PageIndex> {
    let path = SourcePath::new(path);
    let name = if path.is_index() { "" } else { path.stem() };
    let by_place = || site.by_place.get(&join(&site.own_home, &join(path.folder(), name))).copied();
    site.page_of(&path).or_else(|| by_place().filter(|_| path.is_markdown() && !site.homes.is_empty()))
}

/// The entries for the pages of one language, the parts that they stand under, and the addresses that stand behind them.
fn in_language(site: &Site, home: &str, all: &[Listed]) -> Vec<Listed> {
    let (mut kept, mut parts) = (Vec::new(), Vec::<&Listed>::new());
    let mut is_ours = false;
    for entry in all {
        while parts.pop_if(|part| part.depth >= entry.depth).is_some() {}
        match entry.page.or(entry.section.as_ref().map(|(page, _)| *page)) {
            Some(page) => is_ours = site.home(&site.pages[page].folder) == home,
            None if entry.address.is_some() => {}
            None => {
                parts.push(entry);
                continue;
            }
        }
        if is_ours {
            kept.extend(parts.drain(..).chain([entry]).cloned());
        }
    }
    kept
}

/// Entries with their depths in place of their indentations, without the first page of their language, which stands above them. Empty
/// where too many stand beside each other: there folders do better.
fn nested(site: &Site, home: &str, entries: Vec<Listed>) -> Vec<Listed> {
    let home = site.folders.get(home).map(|root| root.index);
    let mut listed = Vec::new();
    // How far the current entry and those that it stands under are indented, and how many stand beside each so far.
    let mut open: Vec<(usize, usize)> = Vec::new();
    for entry in entries {
        let Listed { page, name, depth: indent, .. } = &entry;
        if page.is_some() && *page == home || page.is_none() && name.is_empty() {
            continue;
        }
        while open.pop_if(|(other, _)| *other > *indent).is_some() {}
        match open.last_mut() {
            Some((other, beside)) if *other == *indent => *beside += 1,
            _ => open.push((*indent, 1)),
        }
        if open.last().is_some_and(|(_, beside)| *beside > BESIDE_MAX) {
            return Vec::new();
        }
        listed.push(Listed { depth: open.len() - 1, ..entry });
    }
    listed
}

/// The places of a page's entry and of those that it stands under; none where the author doesn't list it.
pub(crate) fn trail(listed: &[Listed], page: PageIndex) -> Vec<usize> {
    let Some(current) = listed.iter().position(|entry| entry.page == Some(page)) else { return Vec::new() };
    (0..current).rev().fold(vec![current], |mut way, place| {
        if way.last().is_some_and(|below| listed[place].depth < listed[*below].depth) {
            way.push(place);
        }
        way
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::{ParseOptions, parse};
    use crate::source::SourcePath;

    #[test]
    fn a_summary_says_order_and_names() {
        let text =
            "# Summary\n\n[Preface](README.md)\n\n- [One `x`](b/one.md)\n  - [Deep](./a.md)\n- [Draft]()\n";
        let document = parse(&SourcePath::new("SUMMARY.md"), text, ParseOptions::default());
        let contents = Contents::of_summary(&document).unwrap();
        assert_eq!(
            (contents.place("README.md"), contents.place("a.md"), contents.place("b")),
            (Some(0), Some(2), Some(1))
        );
        assert_eq!(contents.name("b/one.md"), Some("One x"));
        assert_eq!(contents.place("c.md"), None);
        let indents: Vec<_> =
            contents.entries.iter().map(|entry| (entry.path.as_str(), entry.indent)).collect();
        assert_eq!(indents, [("README.md", 0), ("b/one.md", 0), ("a.md", 1), ("", 0)]);
    }

    #[test]
    fn mkdocs_navigation_is_read_beside_tags_of_python() {
        let text = "site_name: x\nnav:\n  - index.md\n  - Guide:\n    - Second: guide/b.md\n    - guide/a.md\n\
                    markdown_extensions:\n  - toc:\n      slugify: !!python/object/apply:x {}\n";
        let contents = Contents::of_mkdocs(text);
        assert_eq!((contents.place("guide/b.md"), contents.place("guide/a.md")), (Some(2), Some(3)));
        assert_eq!(contents.entries.iter().map(|entry| entry.indent).collect::<Vec<_>>(), [0, 0, 1, 1]);
        assert_eq!((contents.name("guide/b.md"), contents.name("guide/a.md")), (Some("Second"), None));
        assert_eq!(Contents::of_mkdocs("site_name: x\n").entries, []);
    }
}
