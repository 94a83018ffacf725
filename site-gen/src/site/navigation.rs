//! The order of a whole site, where its author wrote one down: mdBook's and GitBook's `SUMMARY.md`, the `nav` of MkDocs, a sidebar.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Tag, TagEnd};
use serde_json::Value;

use super::titles::plain;
use super::{Missed, NAME_MAX, PageIndex, Site, join, parent};
use crate::Diagnostic;
use crate::base::path::{SourcePath, normal};
use crate::base::url::{decoded, is_address};
use crate::markdown::{Document, Link, Piece};

/// The most entries that stand beside each other in the navigation, because every page shows all of them.
pub(super) const BESIDE_MAX: usize = 300;

/// What to do about an entry without a page, and what all of them are called.
pub(super) const UNWRITTEN: &str = "if a program writes it, run that first; else take it off the list";
pub(super) const ENTRIES: &str = "entries without a page";

/// A name in other languages, by their tags in lower case.
type Translations = BTreeMap<String, String>;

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
    /// Whether a name may stand alone: for a chapter that isn't written yet, or over a part that isn't indented.
    has_bare_names: bool,
    /// For all entries with a name, as MkDocs has them.
    by_name: BTreeMap<String, Translations>,
    /// The paths in a sidebar that are no page's, each with its warning. A file may lie there.
    unfound: Vec<(String, Diagnostic)>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Entry {
    /// Whether it stands for all pages in a folder that aren't listed elsewhere.
    is_folder: bool,
    /// Of its page in the content folder, or the address of another site; empty for a part, or a chapter that isn't written yet.
    path: String,
    name: Option<String>,
    translations: Translations,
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
    /// The other site that it leads to, or a file of this one.
    pub address: Option<String>,
    /// The page and the anchor that it leads to, where it stands for a part of a page.
    pub section: Option<(PageIndex, String)>,
    /// How many entries it stands under.
    pub depth: usize,
    /// Whether it comes from a folder, and not from the author's list.
    pub is_added: bool,
    /// Whether it is meant to lead nowhere.
    is_bare: bool,
    translations: Translations,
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
        contents.add_list(document, |_, path| normal(folder, path));
        (!contents.places.is_empty())
            .then(|| contents.written_in(document.path.to_string(), document.text.to_string()))
    }

    /// Adds them. `find` gives the path that a link means.
    pub(super) fn add_list(&mut self, document: &Document, mut find: impl FnMut(&Link, &str) -> String) {
        let mut open: Option<(usize, String)> = None;
        let mut lists = 0usize;
        self.has_bare_names = true;
        let pieces = document.pieces();
        for (place, piece) in pieces.iter().enumerate() {
            match (piece, &mut open) {
                (Piece::Markdown(Event::Start(Tag::Item)), _) => {
                    let inside = pieces[place + 1..].iter().filter(|piece| {
                        !matches!(
                            piece,
                            Piece::Markdown(
                                Event::Start(Tag::Paragraph | Tag::Strong)
                                    | Event::End(TagEnd::Paragraph | TagEnd::Strong)
                            )
                        )
                    });
                    if let [Piece::Markdown(Event::Text(name)), Piece::Markdown(Event::Start(Tag::List(_)))] =
                        inside.take(2).collect::<Vec<_>>()[..]
                    {
                        self.add(String::new(), Some(name.to_string()), lists.saturating_sub(1));
                    }
                }
                (Piece::Markdown(Event::Start(Tag::List(_))), _) => lists += 1,
                (Piece::Markdown(Event::End(TagEnd::List(_))), _) => lists = lists.saturating_sub(1),
                (Piece::HeadingStart(part), _) => {
                    self.add(String::new(), Some(document.headings[*part].text.clone()), 0);
                }
                (Piece::LinkStart(link), _) => open = Some((*link, String::new())),
                (Piece::LinkEnd, Some((link, name))) => {
                    let path = document.links[*link].destination.split('#').next().unwrap_or_default();
                    let path = match path {
                        "" => String::new(),
                        path if is_address(path) => document.links[*link].destination.clone(),
                        path => find(&document.links[*link], &decoded(path)),
                    };
                    let path = match document.links[*link].destination.split_once('#') {
                        Some((_, part)) if self.has(&path) => format!("{path}#{}", decoded(part)),
                        _ => path,
                    };
                    self.add(path, Some(std::mem::take(name)), lists.saturating_sub(1));
                    open = None;
                }
                (Piece::Markdown(Event::Text(text) | Event::Code(text)), Some((_, name))) => {
                    name.push_str(text);
                }
                _ => {}
            }
        }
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
    pub(super) fn with_the_rest(self, unfound: Vec<(String, Diagnostic)>) -> Option<Self> {
        let is_page = |entry: &Entry| self.has(&entry.path) && SourcePath::new(&entry.path).is_markdown();
        self.entries.iter().find(|entry| entry.is_folder || is_page(entry))?;
        // The first and the last page of each folder that isn't listed as a whole.
        let mut ends: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
        for (place, entry) in self.entries.iter().enumerate().filter(|(_, entry)| is_page(entry)) {
            let mut above = std::iter::successors(parent(&entry.path), |folder| parent(folder));
            if let Some((folder, _)) = entry.path.rsplit_once('/')
                && !above.any(|folder| self.has(&format!("{folder}/")))
            {
                ends.entry(folder).or_insert((place, place)).1 = place;
            }
        }
        let mut all = Self { unfound, ..Self::whole() };
        for (place, Entry { is_folder, path, name, translations, indent }) in self.entries.iter().enumerate()
        {
            let has_more = self.entries.get(place + 1).is_some_and(|next| next.indent > *indent);
            if *is_folder {
                all.add_folder(path.clone(), *indent);
            } else if has_more || !path.is_empty() {
                all.add(path.clone(), name.clone(), *indent);
                all.translate_last(translations.iter());
            }
            let page = SourcePath::new(path);
            if let Some((first, _)) = ends.get(page.folder()).filter(|(_, last)| !has_more && *last == place)
            {
                // An index that is listed alone stands for its folder.
                all.add_folder(
                    page.folder().to_owned(),
                    indent + usize::from(*first == place && page.is_index()),
                );
            }
        }
        all.add_folder(String::new(), 0);
        Some(all)
    }

    /// `dead-link`: every page that is listed, and isn't there.
    pub(crate) fn missing(&self, site: &Site) -> Vec<Diagnostic> {
        let (file, text) = &self.source;
        let is_gone = |path: &str| {
            !path.contains('#')
                && path.strip_suffix('/').is_none_or(|folder| !site.folders.contains_key(folder))
                && listed_file(site, path).is_none()
        };
        let paths = self.places.keys().map(SourcePath::new);
        let paths = paths.filter(|path| !file.is_empty() && (path.is_markdown() || is_gone(path.as_str())));
        let missing =
            paths.filter(|path| listed_page(site, path.as_str()).is_none() && path.name() != "SUMMARY.md");
        let missed = std::cell::LazyCell::new(|| Missed::of(site));
        let told = missing.take(BESIDE_MAX).map(|path| {
            let problem = Diagnostic::warning(
                "dead-link",
                file,
                format!("the navigation lists `{path}`, and there is no such page"),
            );
            let mut starts = text.match_indices(path.as_str()).map(|(start, _)| start);
            let start = starts.find(|start| !text[..*start].ends_with(char::is_alphanumeric));
            let place = start.map(|start| start..start + path.as_str().len());
            let mut paths = [path.to_string(), format!("{path}index.md")].into_iter();
            let cause =
                paths.find(|path| missed.has(path)).map_or(ENTRIES.to_owned(), |path| missed.cause(&path));
            problem.at(text, place.unwrap_or_default()).hint(UNWRITTEN).one_of(cause)
        });
        let unfound = self.unfound.iter().filter(|(path, _)| {
            listed_file(site, path).is_none() && !site.folders.contains_key(path.as_str())
        });
        let unfound = unfound.map(|(path, problem)| {
            let mut paths = ["", ".md", ".html"].into_iter().map(|ending| format!("{path}{ending}"));
            match paths.find(|path| missed.has(path)) {
                Some(path) => problem.clone().one_of(missed.cause(&path)),
                None => problem.clone(),
            }
        });
        told.chain(unfound).collect()
    }

    /// Of the `nav` in a `mkdocs.yml`: a list of paths, of names with a path, and of names with another such list.
    #[must_use]
    pub fn of_mkdocs(text: &str) -> Self {
        let mut contents = Self::whole();
        contents.list(&yaml_part(text, "nav:")["nav"], None, 0);
        contents.merge_home();
        // Those of the plugin static-i18n.
        let plugin = &yaml_part(text, "- i18n:")[0]["i18n"];
        for language in plugin["languages"].as_array().into_iter().flatten() {
            let tag = language["locale"].as_str().unwrap_or_default();
            for (name, other) in language["nav_translations"].as_object().into_iter().flatten() {
                let other = translation(tag, other.as_str().unwrap_or_default());
                contents
                    .by_name
                    .entry(plain(name))
                    .or_default()
                    .extend(other.map(|(tag, other)| (tag, plain(&other))));
            }
        }
        contents
    }

    /// Of the same list in a `zensical.toml`; none of any other text.
    pub(crate) fn of_zensical(text: &str) -> Option<Self> {
        let config: Value = toml::from_str(text).ok()?;
        let mut contents = Self::whole();
        contents.list(config.get("project")?.get("nav")?, None, 0);
        contents.merge_home();
        Some(contents)
    }

    /// Makes one of the first page and a part "Home" that begins with it: that page stands above all parts.
    fn merge_home(&mut self) {
        if let [Entry { name: Some(name), path, .. }, first, ..] = &mut self.entries[..]
            && path.is_empty()
            && name.eq_ignore_ascii_case("home")
            && first.indent == 1
            && ["index.md", "README.md"].contains(&first.path.as_str())
        {
            first.name = Some(name.clone());
            self.dissolve(0);
        }
    }

    /// Takes a part's name away, and puts what stands under it in its place.
    fn dissolve(&mut self, place: usize) {
        let Some((part, rest)) = self.entries[place..].split_first_mut() else { return };
        part.name = None;
        rest.iter_mut().take_while(|entry| entry.indent > part.indent).for_each(|entry| entry.indent -= 1);
    }

    /// Adds a part, and returns its place for [`Contents::close_part`].
    pub(super) fn open_part(&mut self, name: String, indent: usize) -> usize {
        self.add(String::new(), Some(name), indent);
        self.entries.len() - 1
    }

    /// Does without the last part where it has only one entry, which has a name of its own.
    pub(super) fn close_part(&mut self, place: usize) {
        let inside = self.entries[place].indent + 1;
        let groups = self.entries[place + 1..].chunk_by(|_, next| next.indent > inside);
        let mut groups =
            groups.filter(|group| group.iter().any(|entry| entry.is_folder || !entry.path.is_empty()));
        if groups.next().is_none_or(|first| !first[0].is_folder) && groups.next().is_none() {
            self.dissolve(place);
        }
    }

    fn list(&mut self, value: &Value, name: Option<&str>, indent: usize) {
        match value {
            Value::String(path) => {
                let path = path.trim_start_matches("./").trim_start_matches('/');
                // To literate-nav, `a/*.md` is all of a folder.
                let folder =
                    path.find('*').map(|star| &path[..path[..star].rfind('/').map_or(0, |slash| slash + 1)]);
                self.add(folder.unwrap_or(path).to_owned(), name.map(plain), indent);
            }
            Value::Array(items) => {
                let name = name.filter(|name| !name.trim().is_empty());
                if let Some(name) = name {
                    self.add(String::new(), Some(plain(name)), indent);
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
            path,
            name: name.filter(|name| !name.trim().is_empty()),
            indent,
            ..Entry::default()
        });
    }

    /// Takes a page off the list, so that it can be added elsewhere. What stands under it keeps its name.
    pub(super) fn remove(&mut self, path: &str) {
        if let Some(place) = self.places.remove(path) {
            self.entries[place].path.clear();
        }
    }

    /// Adds the pages of a folder, in their own order.
    pub(super) fn add_folder(&mut self, path: String, indent: usize) {
        if !self.has(&format!("{path}/")) {
            self.places.insert(format!("{path}/"), self.entries.len());
            self.entries.push(Entry { is_folder: true, path, indent, ..Entry::default() });
        }
    }

    /// Notes what the last entry is called in other languages, by their tags.
    pub(super) fn translate_last(
        &mut self,
        others: impl Iterator<Item = (impl AsRef<str>, impl AsRef<str>)>,
    ) {
        if let Some(last) = self.entries.last_mut() {
            last.translations
                .extend(others.filter_map(|(tag, other)| translation(tag.as_ref(), other.as_ref())));
        }
    }

    /// Those of a page's own entry.
    pub(super) fn translations(&self, path: &str) -> Option<&Translations> {
        Some(&self.entries[*self.places.get(path)?].translations)
    }

    /// A name in the language that begins at a folder. The folder `zh-cn` may be the language `zh`, and the other way round.
    pub(super) fn translated<'a>(
        &'a self,
        site: &Site,
        home: &str,
        name: &str,
        own: Option<&'a Translations>,
    ) -> Option<&'a str> {
        let (others, tag) = (self.by_name.get(name).or(own)?, site.homes.get(home)?.to_lowercase());
        let wider = || others.get(tag.split_once('-')?.0);
        let narrower = || others.range(format!("{tag}-")..format!("{tag}.")).next().map(|(_, name)| name);
        others.get(&tag).or_else(wider).or_else(narrower).map(String::as_str)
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
        let Some(folder) = site.folders.get(folder) else { return entries };
        let is_new = |index: &PageIndex| !self.has(site.pages[*index].file());
        for index in &folder.children {
            let page = &site.pages[*index];
            if page.is_index() && self.has(&format!("{}/", page.folder)) {
                continue;
            }
            let mut below =
                if page.is_index() { self.unlisted(site, &page.folder, indent + 1) } else { Vec::new() };
            let opening = site.folders.get(&page.folder).and_then(|folder| folder.opening);
            let own = page
                .document
                .as_ref()
                .map(|_| *index)
                .or(opening.filter(|_| !below.is_empty()))
                .filter(is_new);
            below.retain(|(other, ..)| own.is_none() || *other != own);
            if own.is_some() || !below.is_empty() {
                entries.push((own, page.title.as_str(), indent));
                entries.extend(below);
            }
        }
        entries
    }

    /// What an entry stands for in the navigation. Depths are indentations so far.
    fn shown(
        &self,
        site: &Site,
        Entry { is_folder, path, name, translations, indent }: &Entry,
    ) -> Vec<Listed> {
        let added = |(page, name, depth): (_, &str, _)| Listed {
            page,
            name: name.to_owned(),
            address: None,
            section: None,
            depth,
            is_added: true,
            is_bare: false,
            translations: Translations::new(),
        };
        let is_new = |index: &PageIndex| !self.has(site.pages[*index].file());
        if *is_folder {
            let index = site.folders.get(path).map(|folder| folder.index);
            let index = index.filter(|index| site.pages[*index].document.is_some()).filter(is_new);
            return [(index, "", *indent)]
                .into_iter()
                .chain(self.unlisted(site, path, *indent))
                .map(added)
                .collect();
        }
        // MkDocs' `api/`.
        if let Some((path, folder)) = path.strip_suffix('/').and_then(|path| site.folders.get_key_value(path))
        {
            let name = name.as_ref().unwrap_or(&site.pages[folder.index].title);
            let own = (Some(folder.index).filter(is_new), name.as_str(), *indent);
            return [own].into_iter().chain(self.unlisted(site, path, indent + 1)).map(added).collect();
        }
        let address = is_address(path).then(|| path.clone()).or_else(|| listed_file(site, path));
        if address.is_none() && self.unfound.iter().any(|(other, _)| other == path) {
            return Vec::new();
        }
        let section =
            path.split_once('#').and_then(|(path, id)| Some((listed_page(site, path)?, id.to_owned())));
        let name = name.as_ref().or(section.as_ref().map(|(_, id)| id)).cloned().unwrap_or_default();
        vec![Listed {
            page: listed_page(site, path),
            name,
            address,
            section,
            depth: *indent,
            is_added: false,
            is_bare: self.has_bare_names && path.is_empty(),
            translations: translations.clone(),
        }]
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
        // Only a sidebar has all other pages, and may be several in one.
        let is_sidebar = self.has("/");
        let joined = |entries| if is_sidebar { joined(site, entries) } else { entries };
        if site.homes.is_empty() {
            return BTreeMap::from([(String::new(), nested(site, "", joined(all)))]);
        }
        let named = self.places.keys().filter_map(|path| listed_page(site, path));
        let has_own: BTreeSet<&str> = named
            .map(|page| &site.pages[page])
            .filter(|page| page.folder != site.home(&page.folder) || !page.is_index())
            .map(|page| site.home(&page.folder))
            .collect();
        let in_language = |home: &str, all: &[Listed]| {
            joined(only(all, |page| site.home(&site.pages[page].folder) == home))
        };
        let original = in_language(&site.own_home, &all);
        // What only a translation has is listed only there.
        let is_foreign = |page: PageIndex| {
            let page = &site.pages[page];
            page.is_borrowed && site.original(page).is_some_and(|original| site.pages[original].is_borrowed)
        };
        let each = site.homes.keys().map(|home| {
            let mut entries = if *home == site.own_home {
                original.clone()
            } else if has_own.contains(home.as_str()) {
                let rest = Entry { is_folder: true, path: home.clone(), ..Entry::default() };
                let has_rest = is_sidebar && site.own_home.is_empty() && !self.has(&format!("{home}/"));
                let rest = self
                    .shown(site, &rest)
                    .into_iter()
                    .filter(|entry| has_rest && entry.page.is_none_or(|page| !site.pages[page].is_borrowed));
                in_language(home, &all.iter().cloned().chain(rest).collect::<Vec<_>>())
            } else {
                let moved = |page: PageIndex| site.translation(&site.pages[page], home).unwrap_or(page);
                original.iter().map(|entry| Listed { page: entry.page.map(moved), ..entry.clone() }).collect()
            };
            if is_sidebar {
                entries = only(&entries, |page| !is_foreign(page));
            }
            for Listed { name, translations, .. } in &mut entries {
                if let Some(translated) = self.translated(site, home, name, Some(translations)) {
                    translated.clone_into(name);
                }
            }
            (home.clone(), nested(site, home, entries))
        });
        each.collect()
    }
}

/// An item of [`Translations`]; none for a name that is empty or too long.
fn translation(tag: &str, name: &str) -> Option<(String, String)> {
    (1..=NAME_MAX)
        .contains(&name.trim().len())
        .then(|| (tag.replace('_', "-").to_lowercase(), name.to_owned()))
}

/// The page of an entry. With several languages, the list may leave out the folder or the ending of the site's own.
fn listed_page(site: &Site, path: &str) -> Option<PageIndex> {
    let path = SourcePath::new(path);
    let name = if path.is_index() { "" } else { path.stem() };
    let by_place = || site.by_place.get(&join(&site.own_home, &join(path.folder(), name))).copied();
    site.page_of(&path).or_else(|| by_place().filter(|_| path.is_markdown() && !site.homes.is_empty()))
}

/// The published file of an entry, or one that every build writes.
fn listed_file(site: &Site, path: &str) -> Option<String> {
    let mut paths = [path.to_owned(), join(path.trim_end_matches('/'), "index.html")].into_iter();
    paths.find(|file| {
        !path.is_empty() && (site.files.contains_key(file) || ["llms.txt", "llms-full.txt"].contains(&path))
    })
}

/// The part of a YAML file that begins with a line. Other parts may have tags that nobody but Python knows.
fn yaml_part(text: &str, start: &str) -> Value {
    let is_item = start.starts_with('-');
    let mut lines =
        text.lines().skip_while(|line| !if is_item { line.trim_start() } else { line }.starts_with(start));
    let first = lines.next().unwrap_or_default();
    let indent = |line: &str| line.len() - line.trim_start().len();
    let own = indent(first);
    let belongs = |line: &&str| {
        let rest = line.trim_start();
        rest.is_empty() || rest.starts_with('#') || indent(line) > own || !is_item && rest.starts_with('-')
    };
    let part = std::iter::once(first).chain(lines.take_while(belongs)).collect::<Vec<_>>().join("\n");
    crate::base::guard::yaml(&part).unwrap_or_default()
}

/// Lets a part lead to the index that would be added under it with the same name.
fn with_indexes(site: &Site, entries: Vec<Listed>) -> Vec<Listed> {
    let (mut kept, mut above) = (Vec::<Listed>::new(), Vec::<usize>::new());
    for entry in entries {
        while above.pop_if(|place| kept[*place].depth >= entry.depth).is_some() {}
        // The index of a folder's own entry comes without a name, and has nothing under it.
        let index = entry.page.filter(|_| entry.is_added && entry.name.is_empty());
        match (above.last().map(|place| &mut kept[*place]), index) {
            (Some(part @ Listed { page: None, .. }), Some(index))
                if part.name == *site.pages[index].label.as_ref().unwrap_or(&site.pages[index].title) =>
            {
                part.page = Some(index);
            }
            _ => {
                above.push(kept.len());
                kept.push(entry);
            }
        }
    }
    kept
}

/// Makes one of outermost entries with one name: a group and the page or the folder that is called like it. Two groups that the
/// author wrote stay two.
fn joined(site: &Site, entries: Vec<Listed>) -> Vec<Listed> {
    let mut groups: Vec<Vec<Listed>> = Vec::new();
    let mut by_name: BTreeMap<String, usize> = BTreeMap::new();
    for group in with_indexes(site, entries).chunk_by(|_, next| next.depth > 0) {
        let (head, below) = (&group[0], &group[1..]);
        let page = head.page.map(|page| &site.pages[page]);
        let name = page.map_or(&head.name, |page| page.label.as_ref().unwrap_or(&page.title)).to_lowercase();
        if name.is_empty() || head.depth > 0 || head.address.is_some() || head.section.is_some() {
            groups.push(group.to_vec());
            continue;
        }
        // The author's group has the place, also where the folder comes first.
        let is_folder = |first: &usize| groups[*first][0].is_added && groups[*first][0].page.is_none();
        if let Some(first) = by_name
            .get(&name)
            .copied()
            .filter(|first| !head.is_added && !below.is_empty() && is_folder(first))
        {
            let added = std::mem::take(&mut groups[first]);
            by_name.insert(name, groups.len());
            groups.push([group, &added[1..]].concat());
            continue;
        }
        let fits = |first: &&mut Vec<Listed>| {
            first[0].page.and(head.page).is_none() && (head.is_added || first.len() == 1 || below.is_empty())
        };
        match by_name.get(&name).map(|first| &mut groups[*first]).filter(fits) {
            Some(first) => {
                first[0].page = first[0].page.or(head.page);
                first.extend_from_slice(below);
            }
            None => {
                by_name.entry(name).or_insert(groups.len());
                groups.push(group.to_vec());
            }
        }
    }
    groups.concat()
}

/// The entries for some pages, the parts that they stand under, and the addresses that stand behind them.
fn only(all: &[Listed], is_kept: impl Fn(PageIndex) -> bool) -> Vec<Listed> {
    let (mut kept, mut parts) = (Vec::new(), Vec::<&Listed>::new());
    let mut is_ours = false;
    for entry in all {
        while parts.pop_if(|part| part.depth >= entry.depth).is_some() {}
        match entry.page.or(entry.section.as_ref().map(|(page, _)| *page)) {
            Some(page) => is_ours = is_kept(page),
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

/// The entries that lead somewhere, or have one under them that does, or aren't meant to.
fn without_empty(entries: impl DoubleEndedIterator<Item = Listed>) -> Vec<Listed> {
    let mut kept: Vec<Listed> = Vec::new();
    // The depth of the next one that is kept.
    let mut below = 0;
    for entry in entries.rev() {
        let leads_on = entry.page.is_some() || entry.address.is_some() || entry.section.is_some();
        if leads_on || entry.is_bare || below > entry.depth {
            below = entry.depth;
            kept.push(entry);
        }
    }
    kept.reverse();
    kept
}

/// Entries with their depths in place of their indentations, without the first page of their language, which stands above them. Empty
/// where too many stand beside each other: there folders do better.
fn nested(site: &Site, home: &str, entries: Vec<Listed>) -> Vec<Listed> {
    let home = site.folders.get(home).map(|root| root.index);
    let mut listed = Vec::new();
    // How far the current entry and those that it stands under are indented, and how many stand beside each so far.
    let mut open: Vec<(usize, usize)> = Vec::new();
    let is_shown =
        |entry: &Listed| if entry.page.is_some() { entry.page != home } else { !entry.name.is_empty() };
    for entry in without_empty(entries.into_iter().filter(is_shown)) {
        let indent = &entry.depth;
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
    use crate::base::path::SourcePath;
    use crate::markdown::{ParseOptions, parse};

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
