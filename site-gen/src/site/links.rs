//! Where a link leads: resolved against the file it stands in, as GitHub does.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::OnceLock;

use foldhash::{HashMap, HashSet};
use unicode_normalization::UnicodeNormalization as _;

use super::missing_targets::DEPTH_MAX;
use super::permalinks::{Permalinks, urlized};
use super::{NAME_MAX, Page, PageIndex, Site, redirects};
use crate::adapters::{Kind, Tool};
use crate::base::images::{outside_url, shared_url};
use crate::base::path::{SourcePath, linked_path, normal};
use crate::base::url::{decoded, is_address};
use crate::markdown::{FrontMatter, Heading, Link, authors_id, is_harmless_address, slug};
use crate::site::config::Config;

/// Where a link leads.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Target {
    /// A page of the site.
    Page {
        /// Which.
        page: PageIndex,
        /// The anchor on it; none for its beginning.
        anchor: Option<Anchor>,
    },
    /// A file that is copied, or written for programs, by its URL from the root.
    File(String),
    /// An address outside the site, written by the author or found in `[external]`.
    External(String),
    /// An image on another site, which the pages' policy doesn't let them show.
    Blocked(String),
    /// Something else with a scheme, such as `mailto:`.
    Other(String),
    /// An address that would run script: nowhere, unless authors are trusted with it.
    Refused,
    /// Nothing: what isn't there, as a path from the content folder.
    Dead(String),
}

/// The part behind `#`, checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Anchor {
    /// The anchor to link to: the one written, or the one that was meant.
    pub id: String,
    /// How far it can be trusted.
    pub state: AnchorState,
}

/// Whether an anchor exists.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnchorState {
    /// It does.
    Found,
    /// It is what another tool would have called this heading.
    OtherDialect,
    /// It doesn't.
    Dead,
}

/// What links can name, found once for all of them.
pub(super) struct Named<'a> {
    by_url: HashMap<String, PageIndex>,
    /// By the name of their file, or of the folder that they stand for.
    by_name: HashMap<&'a str, Vec<PageIndex>>,
    /// Empty unless Hugo makes addresses by a pattern.
    permalinks: Permalinks<'a>,
    /// Where the tool's redirects lead, by [`old_address`].
    moved: HashMap<String, String>,
    /// Folders by what Hugo calls them in addresses; empty for other tools.
    folders: HashMap<String, &'a str>,
    /// Of each page that a link has asked about.
    anchors: Vec<OnceLock<Anchors<'a>>>,
}

impl<'a> Named<'a> {
    pub(super) fn of(site: &'a Site, tool: &Tool) -> Self {
        let permalinks = if tool.has_permalinks { Permalinks::of(site) } else { Permalinks::default() };
        let (mut by_url, mut by_name) = (HashMap::default(), HashMap::<_, Vec<_>>::default());
        for (index, page) in site.pages.iter().enumerate() {
            by_name
                .entry(page.place.trim_end_matches('/').rsplit('/').next().unwrap_or_default())
                .or_default()
                .push(index);
            by_url.entry(page.url.clone()).or_insert(index);
        }
        // Docusaurus has a page's `id` in its address, in place of the file's name, and no numbers before names.
        for (index, page) in site.pages.iter().enumerate() {
            by_url.entry(without_numbers(&page.url)).or_insert(index);
            if tool.kind.is_some() {
                by_url.entry(as_served(&page.url)).or_insert(index);
                by_url.entry(normal(&page.place, "index.html")).or_insert(index);
            }
            // Astro makes of each name what GitHub makes of a heading, and Hugo leaves out most signs.
            if matches!(tool.kind, Some(Kind::Starlight | Kind::Hugo)) {
                let served = |name| if tool.is(Kind::Hugo) { urlized(name) } else { slug(name) };
                let names: Vec<_> = page.place.split('/').map(served).collect();
                by_url.entry(normal(&names.join("/"), "index.html")).or_insert(index);
            }
            for address in other_addresses(page, tool) {
                by_url
                    .entry(
                        site.in_language(page, &format!("{}/index.html", address.trim_end_matches(".html"))),
                    )
                    .or_insert(index);
            }
        }
        // Backwards, so that the first for an address stays.
        let moved = tool.redirects.iter().rev().map(|(from, to)| {
            let to = if is_address(to) { to.clone() } else { format!("/{}", to.trim_start_matches('/')) };
            (old_address(&without_routes(site, tool, &linked_path("", from))), to)
        });
        let folders = site.folders.keys().filter(|_| tool.is(Kind::Hugo));
        Self {
            folders: folders.map(|folder| (as_served(folder), folder.as_str())).collect(),
            by_url,
            by_name,
            permalinks,
            moved: moved.collect(),
            anchors: site.pages.iter().map(|_| OnceLock::new()).collect(),
        }
    }

    /// An address with its folders spelled as on the disk, so that links which miss one thing say so.
    fn respelled(&self, path: String) -> String {
        let ends = path.match_indices('/').take(DEPTH_MAX).map(|(end, _)| end);
        let known = ends.filter_map(|end| Some((self.folders.get(&as_served(&path[..end]))?, end))).last();
        known.map(|(folder, end)| format!("{folder}{}", &path[end..])).unwrap_or(path)
    }

    /// What a `#part` names on a page; none for its beginning.
    pub(super) fn anchor(&self, site: &'a Site, page: PageIndex, fragment: &str) -> Option<Anchor> {
        // Starlight's name for the top, GitHub's for a README, and what browsers search for.
        if ["", "top", "_top"].contains(&fragment) || fragment.starts_with(":~:") {
            return None;
        }
        // The cause is told, once.
        if site.stands_in(&site.pages[page]) {
            return None;
        }
        let anchors = |page: PageIndex| self.anchors[page].get_or_init(|| Anchors::of(&site.pages[page]));
        let mut anchor = anchors(page).find(fragment);
        // Translators change headings, and leave links as they are.
        if anchor.state == AnchorState::Dead
            && let Some(original) = site.original(&site.pages[page]).map(anchors)
            && let Some(id) = anchors(page).in_place_of(original, &original.find(fragment).id)
        {
            anchor = Anchor { id: id.to_owned(), state: AnchorState::OtherDialect };
        }
        let is_title = || fragment == "readme" || letters(fragment) == letters(&site.pages[page].title);
        (anchor.state != AnchorState::Dead || !is_title()).then_some(anchor)
    }
}

/// Where other tools publish a page, by what its front matter says.
fn other_addresses(page: &Page, tool: &Tool) -> Vec<String> {
    // Docusaurus' page for a folder without one.
    let category =
        page.is_index().then(|| format!("category/{}", slug(page.label.as_ref().unwrap_or(&page.title))));
    let Some(document) = &page.document else { return Vec::from_iter(category) };
    let FrontMatter { extra, aliases, slug, .. } = &document.front_matter;
    let said = |key: &str| extra.get(key)?.as_str();
    let beside = said("id").into_iter().chain(slug.as_deref()).map(|name| normal(&page.folder, name));
    let from_root = said("url").into_iter().chain(said("permalink")).chain(slug.as_deref());
    let from_root = from_root.chain(aliases.iter().map(String::as_str)).map(|address| normal("", address));
    let moved = aliases.iter().map(|alias| normal("", &redirects::from_root(page, alias, tool)));
    beside.chain(moved).chain(from_root).chain(category).collect()
}

/// An address as Hugo and Astro make it of a file's name.
fn as_served(url: &str) -> String {
    url.to_lowercase().replace(' ', "-")
}

/// An address without what tools and authors write in several ways.
fn old_address(path: &str) -> String {
    let path = [".html", ".md", ".mdx"].iter().find_map(|ending| path.strip_suffix(ending)).unwrap_or(path);
    as_served(path.trim_end_matches("/index").trim_end_matches("/README"))
}

/// `base/uk/docs/a` → `uk/a`.
fn without_routes(site: &Site, tool: &Tool, path: &str) -> String {
    let below = |path: &str| {
        let rest =
            tool.routes.iter().fold(Path::new(path), |rest, route| rest.strip_prefix(route).unwrap_or(rest));
        rest.to_string_lossy().into_owned()
    };
    let path = below(path);
    let home = site.home(&path);
    normal(home, &below(path[home.len()..].trim_start_matches('/')))
}

/// The old addresses in the tool's configuration that lead to pages.
pub(super) fn moved<'a>(site: &'a Site, config: &Config, named: &Named<'a>) -> Vec<(String, PageIndex)> {
    let Some(first) = site.pages.first() else { return Vec::new() };
    let found = config.tool.redirects.iter().filter_map(|(from, _)| {
        let old = without_routes(site, &config.tool, &linked_path("", from));
        match Resolver::of(site, first, &SourcePath::new(""), config, named).redirected(&old, "")? {
            Target::Page { page, .. } => Some((old, page)),
            _ => None,
        }
    });
    found.collect()
}

/// So many redirects in a row are followed: they may lead in a circle.
const REDIRECTS_MAX: usize = 5;

/// Where each link of a page leads.
pub(super) fn targets<'a>(
    site: &'a Site,
    page: &'a Page,
    config: &'a Config,
    named: &Named<'a>,
) -> Vec<Target> {
    let Some(document) = &page.document else { return Vec::new() };
    let resolver = Resolver::of(site, page, &document.path, config, named);
    // Hugo looks for what `ref` and `relref` name from the root, too, beside a page's bundle, and then anywhere.
    let refs = LazyCell::new(|| -> HashSet<&str> {
        let arguments =
            document.text.match_indices("ref").map(|(at, sign)| &document.text[at + sign.len()..]);
        let arguments = arguments
            .filter(|rest| rest.starts_with(char::is_whitespace))
            .map(|rest| &rest[..rest.floor_char_boundary(NAME_MAX)]);
        let named = arguments.map(str::trim_start).filter_map(|rest| match rest.strip_prefix(['"', '`']) {
            Some(quoted) => quoted.split(['"', '`', '#']).next(),
            None => rest.split([' ', '\n', '%', '>', '#']).next().filter(|_| config.tool.is(Kind::Hugo)),
        });
        named.collect()
    });
    // What was brought in names files as its own file does, or else as the page does.
    let resolved = |link: &'a Link| {
        let own =
            link.folder.as_deref().map(|folder| Resolver { folder, ..resolver }.resolve(&link.destination));
        own.filter(|target| !matches!(target, Target::Dead(_)))
            .unwrap_or_else(|| resolver.resolve(&link.destination))
    };
    let targets = document.links.iter().map(|link| match resolved(link) {
        Target::Dead(_) if link.destination.split('#').next().is_some_and(|path| refs.contains(path)) => {
            let from = |start: &str| {
                resolver.resolve(&format!("{start}{}", link.destination.trim_start_matches('/')))
            };
            let beside = || {
                Some(from("../"))
                    .filter(|target| document.path.stem() == "index" && !matches!(target, Target::Dead(_)))
            };
            match from("/") {
                dead @ Target::Dead(_) => {
                    beside().or_else(|| resolver.anywhere(&link.destination)).unwrap_or(dead)
                }
                target => target,
            }
        }
        Target::External(url) if link.is_image && !(config.trust_raw_html && url.starts_with("https://")) => {
            Target::Blocked(url)
        }
        Target::Other(url) if !config.trust_raw_html && !is_harmless_address(&url) => Target::Refused,
        target => target,
    });
    targets.collect()
}

/// The first step of a relative link that leads down or stays: a name in the same folder.
pub(super) fn first_step(destination: &str) -> Option<String> {
    if has_scheme(destination) || destination.starts_with(['/', '#']) {
        return None;
    }
    let path = decoded(destination.split(['#', '?']).next()?);
    let path = path.trim_start_matches("./");
    let step = path.split('/').next()?;
    (!step.is_empty() && step != "..").then(|| step.to_owned())
}

/// The URL of one file of the site as seen from another, both from the root. Always names the file.
#[must_use]
pub fn relative_url(from: &str, to: &str) -> String {
    let same = from.bytes().zip(to.bytes()).take_while(|(from, to)| from == to).count();
    let shared = from.as_bytes()[..same].iter().rposition(|byte| *byte == b'/').map_or(0, |slash| slash + 1);
    let steps = from[shared..].bytes().filter(|byte| *byte == b'/').count();
    encoded(&("../".repeat(steps) + &to[shared..]))
}

#[derive(Clone, Copy)]
struct Resolver<'a, 's> {
    site: &'s Site,
    page: &'a Page,
    source: &'a SourcePath,
    /// What relative links begin at.
    folder: &'a str,
    external: &'a BTreeMap<String, String>,
    /// The site's own, whose folder the addresses of its pages may leave out.
    language: &'a str,
    tool: &'a Tool,
    has_base_url: bool,
    named: &'a Named<'s>,
    /// How many redirects have led here.
    redirects: usize,
}

impl<'a, 's> Resolver<'a, 's> {
    fn of(
        site: &'s Site,
        page: &'a Page,
        source: &'a SourcePath,
        config: &'a Config,
        named: &'a Named<'s>,
    ) -> Self {
        Self {
            site,
            page,
            source,
            folder: source.folder(),
            external: &config.external,
            language: &config.language,
            tool: &config.tool,
            has_base_url: config.base_url.is_some(),
            named,
            redirects: 0,
        }
    }

    fn resolve(&self, destination: &str) -> Target {
        if destination.starts_with("http://")
            || destination.starts_with("https://")
            || destination.starts_with("//")
        {
            return Target::External(destination.to_owned());
        }
        // Docusaurus' way to say that something is no page.
        let destination = destination
            .strip_prefix("pathname://")
            .filter(|path| path.starts_with('/') && !path.starts_with("//"))
            .unwrap_or(destination);
        if has_scheme(destination) {
            return Target::Other(destination.to_owned());
        }
        let (path, fragment) = destination.split_once('#').unwrap_or((destination, ""));
        let path = decoded(path.split('?').next().unwrap_or_default());
        let fragment = decoded(fragment);
        if path.is_empty() {
            let page = self.site.page_of(self.source);
            return page.map_or_else(|| Target::Dead(path), |page| self.in_page(page, &fragment));
        }
        let base = if path.starts_with('/') { "" } else { self.folder };
        let written = path;
        let path = normal(base, &written);
        // Hugo and Astro leave a link to a folder as it is, and a browser follows it from the page's address.
        let is_by_browser = matches!(self.tool.kind, Some(Kind::Hugo | Kind::Starlight))
            && written.split('/').all(|step| ["", ".."].contains(&step))
            && !written.starts_with('/');
        let is_by_browser =
            is_by_browser || self.tool.is(Kind::MkDocs) && written == "./" && !fragment.is_empty();
        let is_by_browser = is_by_browser
            || self.tool.is(Kind::Starlight) && written.starts_with("../") && written.ends_with('/');
        let from_address =
            || self.page_by_address(&normal(self.page.url.trim_end_matches("index.html"), &written));
        if let Some(page) = is_by_browser.then(from_address).flatten().or_else(|| self.page_at(&path)) {
            return self.in_page(page, &fragment);
        }
        if let Some(file) = self.site.file_of(outside_url(&path).as_deref().unwrap_or(&path)) {
            return Target::File(file.to_owned());
        }
        if let Some(target) = self.published_elsewhere(&path, &fragment) {
            return target;
        }
        let shared = || Some(Target::File(self.site.file_of(&shared_url(&written))?.to_owned()));
        let meant = self.other_meanings(&path, &written);
        let found = meant
            .iter()
            .find_map(|path| self.at(path, &fragment).or_else(|| self.untranslated(path, &fragment)));
        let ours = || meant.iter().find(|path| self.is_ours(path)).cloned().map(Target::File);
        let by_pattern = || {
            let home = self.site.home(&self.page.folder);
            let page = meant.iter().find_map(|path| self.named.permalinks.find(home, path))?;
            Some(self.in_page(page, &fragment))
        };
        let moved = || {
            self.redirected(
                meant.iter().find(|path| self.named.moved.contains_key(&old_address(path)))?,
                &fragment,
            )
        };
        let found = found.or_else(shared).or_else(ours).or_else(moved).or_else(by_pattern);
        // Docusaurus' alias is the project, wherever the page lies.
        found.unwrap_or_else(|| {
            Target::Dead(
                written
                    .strip_prefix("@site/")
                    .map_or_else(|| self.named.respelled(path), |rest| normal("", rest)),
            )
        })
    }

    /// Where a redirect leads, if anywhere. As in a browser, its own `#part` wins over the link's.
    fn redirected(&self, old: &str, fragment: &str) -> Option<Target> {
        let to = self.named.moved.get(&old_address(old)).filter(|_| self.redirects < REDIRECTS_MAX)?;
        let to = if fragment.is_empty() || to.contains('#') {
            to.clone()
        } else {
            format!("{to}#{}", encoded(fragment))
        };
        match (Self { redirects: self.redirects + 1, ..*self }).resolve(&to) {
            Target::Dead(_) => None,
            // The link hasn't asked for it, and can't mend it.
            Target::Page { page, anchor: Some(Anchor { state: AnchorState::Dead, .. }) }
                if fragment.is_empty() =>
            {
                Some(Target::Page { page, anchor: None })
            }
            target => Some(target),
        }
    }

    /// Whether a build writes this file for programs that read the site.
    fn is_ours(&self, path: &str) -> bool {
        match path {
            "llms.txt" | "llms-full.txt" => true,
            "sitemap.xml" | "robots.txt" => self.has_base_url,
            _ => path.strip_suffix(".md").is_some_and(|stem| {
                let url = format!("{stem}.html");
                let page = self.named.by_url.get(&url).map(|index| &self.site.pages[*index]);
                page.is_some_and(|page| page.url == url && page.document.is_some() && !page.is_borrowed)
            }),
        }
    }

    /// The only page of this language whose path ends so, with or without `.md`.
    fn anywhere(&self, destination: &str) -> Option<Target> {
        let (path, fragment) = destination.split_once('#').unwrap_or((destination, ""));
        let path = path
            .trim_matches(['.', '/'])
            .trim_end_matches(".md")
            .trim_end_matches("/index")
            .trim_end_matches("/_index");
        let mut found = self.named.by_name.get(path.rsplit('/').next()?)?.iter().filter(|index| {
            let page = &self.site.pages[**index];
            Path::new(&page.place).ends_with(path)
                && self.site.home(&page.folder) == self.site.home(&self.page.folder)
        });
        found.next().filter(|_| found.next().is_none()).map(|page| self.in_page(*page, fragment))
    }

    /// What the folder of a language lacks, its original has.
    fn untranslated(&self, path: &str, fragment: &str) -> Option<Target> {
        let home = self.site.home(path);
        let rest = path.strip_prefix(home)?.strip_prefix('/').filter(|_| !home.is_empty())?;
        if let Some(file) = self.site.file_of(rest) {
            return Some(Target::File(file.to_owned()));
        }
        let original = self.page_at(rest).or_else(|| self.page_by_address(rest))?;
        // Its translation may lie beside it.
        let page = self.site.translation(&self.site.pages[original], home).unwrap_or(original);
        Some(self.in_page(page, fragment))
    }

    fn page_at(&self, path: &str) -> Option<PageIndex> {
        let page = self.site.page_of(&SourcePath::new(path));
        page.or_else(|| self.site.folders.get(path).map(|folder| folder.index))
    }

    /// The paths that a link may mean to other tools, the likeliest first: they follow it from the address of its page, from the first
    /// page of its language, or from the root of a site or a project that has more than the content.
    fn other_meanings(&self, path: &str, written: &str) -> Vec<String> {
        let mut paths = vec![path.to_owned()];
        if !written.starts_with('/') {
            paths.push(normal(self.page.url.rsplit_once('/').map_or("", |(folder, _)| folder), written));
            if matches!(self.tool.kind, Some(Kind::Docusaurus | Kind::Hugo)) {
                paths.push(normal("", written));
            }
            // The files of `p.md` may lie in `p/`, whatever its address.
            if self.tool.is(Kind::Hugo) {
                paths.push(normal(&self.page.place, written));
            }
            // Without a slash behind its address, the page of a folder lies beside that folder.
            if self.page.is_index() && matches!(self.tool.kind, Some(Kind::Docusaurus | Kind::Starlight)) {
                paths.push(normal(self.folder, &format!("../{written}")));
            }
        }
        // VitePress may publish a folder at the root.
        if self.tool.has_rewrites && written.starts_with('/') {
            paths.push(normal(self.source.folder().split('/').next().unwrap_or_default(), path));
        }
        for path in paths.clone() {
            // In a browser no address leads above the root. Books lie beside each other.
            let is_clamped = self.tool.kind.is_some() && !self.tool.is(Kind::MdBook);
            let inside = without_routes(self.site, self.tool, path.trim_start_matches("../"));
            if is_clamped || !path.starts_with("..") || inside != path.trim_start_matches("../") {
                paths.push(inside);
            }
        }
        let translated: Vec<_> = paths.iter().map(|path| self.site.in_language(self.page, path)).collect();
        let own = paths
            .iter()
            .filter_map(|path| Some(path.strip_prefix(self.language)?.strip_prefix('/')?.to_owned()));
        let own: Vec<_> = own.collect();
        // Where the site's own language has a folder, its addresses may lack it.
        let own = [own, paths.iter().map(|path| normal(&self.site.own_home, path)).collect()].concat();
        // Docusaurus keeps a reader in their language.
        match self.tool.is(Kind::Docusaurus) {
            true => [translated, paths, own].concat(),
            false => [paths, translated, own].concat(),
        }
    }

    /// The page or file at a path or an address.
    fn at(&self, path: &str, fragment: &str) -> Option<Target> {
        let page = self.page_at(path).or_else(|| self.page_by_address(path));
        let file = || self.site.file_of(path).or_else(|| self.site.file_of(&normal(path, "index.html")));
        page.map(|page| self.in_page(page, fragment)).or_else(|| Some(Target::File(file()?.to_owned())))
    }

    /// The page of a link that names an address and no file. Other tools don't mind how a page's file ends, or capitals.
    fn page_by_address(&self, address: &str) -> Option<PageIndex> {
        let endings: &[&str] = if self.tool.kind.is_some() { &[".html", ".md", ".mdx"] } else { &[".html"] };
        let address = endings.iter().find_map(|ending| address.strip_suffix(ending)).unwrap_or(address);
        let (folder, name) = address.rsplit_once('/').unwrap_or(("", address));
        let url = normal(
            if ["index", "_index", "README"].contains(&name) { folder } else { address },
            "index.html",
        );
        let served = || self.tool.kind.and_then(|_| self.named.by_url.get(&as_served(&url)));
        let readme = (name == "README").then(|| self.named.by_url.get(&normal(folder, "readme/index.html")));
        readme.flatten().or_else(|| self.named.by_url.get(&url)).or_else(served).copied()
    }

    /// A page, in the language of this one where a link can't have meant another: its text lies beside the original's, or is it.
    fn in_page(&self, page: PageIndex, fragment: &str) -> Target {
        let home = self.site.home(&self.page.folder);
        let is_elsewhere = self.page.is_borrowed || self.site.home(self.source.folder()) != home;
        let own = is_elsewhere.then(|| self.site.translation(&self.site.pages[page], home)).flatten();
        let page = own.unwrap_or(page);
        Target::Page { page, anchor: self.named.anchor(self.site, page, fragment) }
    }

    /// Where the longest matching prefix of `[external]` says that a path is published: `x.md` as `x/`.
    fn published_elsewhere(&self, path: &str, fragment: &str) -> Option<Target> {
        let as_folder = format!("{path}/");
        let matching = self.external.iter().filter(|(prefix, _)| as_folder.starts_with(prefix.as_str()));
        let (prefix, address) = matching.max_by_key(|(prefix, _)| prefix.len())?;
        let rest = as_folder[prefix.len()..].trim_end_matches('/');
        let rest = match rest.strip_suffix(".md") {
            Some("README" | "index") => String::new(),
            Some(page) => format!("{}/", page.trim_end_matches("/README").trim_end_matches("/index")),
            None if rest.is_empty() || rest.rsplit('/').next().is_some_and(|name| name.contains('.')) => {
                rest.to_owned()
            }
            None => format!("{rest}/"),
        };
        let fragment = if fragment.is_empty() { String::new() } else { format!("#{fragment}") };
        Some(Target::External(format!("{address}{}{fragment}", encoded(&rest))))
    }
}

/// What a link's `#part` can name on a page.
struct Anchors<'a> {
    ids: BTreeSet<&'a str>,
    headings: &'a [Heading],
    /// The Markdown that they stand in.
    text: &'a str,
    /// Headings by what Python-Markdown calls them, once somebody has written one that isn't there.
    python: OnceLock<HashMap<String, &'a Heading>>,
    /// Likewise, by what VitePress calls them.
    vitepress: OnceLock<HashMap<String, &'a Heading>>,
    /// Likewise, ids by their letters alone: tools differ in what they make of all else.
    by_letters: OnceLock<HashMap<String, &'a str>>,
    /// Likewise, by those of the page that it translates.
    by_original: OnceLock<HashMap<&'a str, &'a str>>,
}

impl<'a> Anchors<'a> {
    fn of(page: &'a Page) -> Self {
        let headings = page.document.as_deref().map_or(&[][..], |document| &document.headings);
        Self {
            ids: page.anchors().collect(),
            headings,
            text: page.document.as_deref().map_or("", |document| &document.text),
            python: OnceLock::new(),
            vitepress: OnceLock::new(),
            by_letters: OnceLock::new(),
            by_original: OnceLock::new(),
        }
    }

    fn find(&self, fragment: &str) -> Anchor {
        let found = |id: &str, state| Anchor { id: id.to_owned(), state };
        let id = authors_id(fragment.trim_start_matches("user-content-"));
        // GitHub doesn't mind capitals either.
        if let Some(id) = self.ids.get(id.as_str()).or_else(|| self.ids.get(id.to_lowercase().as_str())) {
            return found(id, AnchorState::Found);
        }
        let python = self.python.get_or_init(|| python_slugs(self.headings));
        match python.get(&fragment.to_lowercase()) {
            // It has an id of its own, and the link names it by its text; or a badge has left a dash at its end.
            Some(heading)
                if !heading.id.starts_with(&slug(&heading.text))
                    || heading.id.trim_matches('-') == fragment =>
            {
                found(&heading.id, AnchorState::Found)
            }
            Some(heading) => found(&heading.id, AnchorState::OtherDialect),
            None => match self.vitepress().get(fragment.to_lowercase().trim_end_matches('-')) {
                Some(heading) => found(&heading.id, AnchorState::Found),
                None => match self.by_letters().get(&letters(fragment)) {
                    Some(id) => found(id, AnchorState::OtherDialect),
                    None => found(fragment, AnchorState::Dead),
                },
            },
        }
    }

    /// The heading of a translation that stands where one of its original does, if both have the same outline.
    fn in_place_of(&self, original: &Self, id: &str) -> Option<&'a str> {
        let places = self.by_original.get_or_init(|| {
            let levels =
                |anchors: &Self| anchors.headings.iter().map(|heading| heading.level).collect::<Vec<_>>();
            let pairs = original.headings.iter().zip(self.headings);
            let pairs = pairs.map(|(theirs, ours)| (theirs.id.as_str(), ours.id.as_str()));
            if levels(self) == levels(original) { pairs.collect() } else { HashMap::default() }
        });
        places.get(id).copied()
    }

    fn by_letters(&self) -> &HashMap<String, &'a str> {
        self.by_letters.get_or_init(|| {
            let texts =
                self.headings.iter().rev().map(|heading| (letters(&heading.text), heading.id.as_str()));
            let ids = self.ids.iter().map(|id| (letters(id), *id));
            ids.chain(texts).filter(|(letters, _)| !letters.is_empty()).collect()
        })
    }

    fn vitepress(&self) -> &HashMap<String, &'a Heading> {
        // Backwards, so that the first of a name stays.
        let slugs = self.headings.iter().rev().map(|heading| (vitepress_slug(&heading.text), heading));
        // It leaves out `:smile:`, and takes `&rarr;` for a word.
        let others = self.headings.iter().rev().flat_map(|heading| {
            let is_emoji = |word: &&str| word.len() > 2 && word.starts_with(':') && word.ends_with(':');
            let words: Vec<_> = heading.text.split(' ').filter(|word| !is_emoji(word)).collect();
            let written = self
                .text
                .get(heading.span.clone())
                .filter(|line| line.len() <= NAME_MAX && line.contains('&'));
            written
                .map(vitepress_slug)
                .into_iter()
                .chain([vitepress_slug(&words.join(" "))])
                .map(move |slug| (slug, heading))
        });
        self.vitepress.get_or_init(|| others.chain(slugs).collect())
    }
}

/// The letters and digits of a name, small and without accents.
pub(crate) fn letters(name: &str) -> String {
    name.to_lowercase().nfkd().filter(|c| c.is_alphanumeric()).collect()
}

/// What VitePress calls a heading: no accents, runs of blanks and punctuation as one dash, `_` before a first digit.
fn vitepress_slug(text: &str) -> String {
    let plain: String = text.to_lowercase().nfkd().filter(|c| !('\u{300}'..='\u{36f}').contains(c)).collect();
    let words = plain.split(|c: char| c.is_whitespace() || c.is_ascii_punctuation() || "“”‘’".contains(c));
    let slug = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
    if slug.starts_with(|first: char| first.is_ascii_digit()) { format!("_{slug}") } else { slug }
}

/// What Python-Markdown calls a heading: ASCII only, runs of blanks and dashes as one dash.
fn python_slug(text: &str) -> String {
    let lower = text.to_lowercase();
    let kept: String =
        lower.chars().filter(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | ' ')).collect();
    let words = kept.split(['-', ' ']).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// Headings by what Python-Markdown calls them: repeats are numbered `_1`, `_2`.
fn python_slugs(headings: &[Heading]) -> HashMap<String, &Heading> {
    let mut slugs = HashMap::default();
    // What the last heading of each name was called.
    let mut last: HashMap<String, String> = HashMap::default();
    for heading in headings {
        let slug = last.entry(python_slug(&heading.text)).or_insert_with_key(String::clone);
        while slug.is_empty() || slugs.contains_key(slug) {
            *slug = match slug.rsplit_once('_').and_then(|(base, n)| Some((base, n.parse::<usize>().ok()?))) {
                Some((base, repeats)) => format!("{base}_{}", repeats + 1),
                None => format!("{slug}_1"),
            };
        }
        slugs.insert(slug.clone(), heading);
    }
    slugs
}

/// `01-guide/2_start` → `guide/start`.
pub(super) fn without_numbers(path: &str) -> String {
    let names = path.split('/').map(|name| {
        let rest = name.trim_start_matches(|c: char| c.is_ascii_digit());
        rest.strip_prefix(['-', '_', '.']).filter(|_| rest != name).unwrap_or(name)
    });
    names.collect::<Vec<_>>().join("/")
}

fn has_scheme(destination: &str) -> bool {
    let Some((scheme, _)) = destination.split_once(':') else { return false };
    scheme.starts_with(|first: char| first.is_ascii_alphabetic())
        && scheme.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '+' | '-' | '.'))
}

fn encoded(path: &str) -> String {
    if path.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'/' | b'.' | b'-' | b'_')) {
        return path.to_owned();
    }
    let mut url = String::with_capacity(path.len());
    for character in path.chars() {
        match character {
            // Browsers leave a tab out.
            '\0'..=' ' | '"' | '<' | '>' | '#' | '?' | '%' | '\\' | '^' | '`' | '{' | '|' | '}' | '\x7f' => {
                url.push_str(&format!("%{:02X}", u32::from(character)));
            }
            // A colon in the first step would read as a scheme.
            ':' if !url.contains('/') => url.push_str("%3A"),
            other => url.push(other),
        }
    }
    url
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urls_are_relative_and_name_the_file() {
        assert_eq!(relative_url("index.html", "a/index.html"), "a/index.html");
        assert_eq!(relative_url("a/x/index.html", "a/y/index.html"), "../y/index.html");
        assert_eq!(relative_url("a/x/index.html", "index.html"), "../../index.html");
        assert_eq!(relative_url("a/index.html", "a/index.html"), "index.html");
        assert_eq!(relative_url("index.html", "a b/c#1.png"), "a%20b/c%231.png");
        assert_eq!(relative_url("index.html", "a\tb/c\n.png"), "a%09b/c%0A.png");
    }

    #[test]
    fn paths_are_normal_and_what_leads_out_says_so() {
        assert_eq!(normal("a/b", "../c/./d.md"), "a/c/d.md");
        assert_eq!(normal("a", "../../x/"), "../x");
        assert_eq!(normal("", "../../x/y.md"), "../../x/y.md");
    }

    #[test]
    fn percent_escapes_are_read_and_broken_ones_left() {
        assert_eq!(decoded("a%20b%2"), "a b%2");
        assert_eq!(decoded("%D1%89"), "щ");
        assert_eq!(decoded("%FF"), "%FF");
    }

    #[test]
    fn python_markdowns_slugs_squeeze_dashes() {
        assert_eq!(python_slug("Fast & Slow -- Paths"), "fast-slow-paths");
    }

    #[test]
    fn python_markdowns_repeats_are_numbered_with_an_underscore() {
        let heading =
            |text: &str, id: &str| Heading { level: 2, text: text.to_owned(), id: id.to_owned(), span: 0..0 };
        let headings = [heading("Quiz", "quiz"), heading("Quiz", "quiz-1"), heading("Quiz", "quiz-2")];
        let slugs = BTreeMap::from_iter(python_slugs(&headings));
        let ids: Vec<_> = slugs.iter().map(|(slug, heading)| (slug.as_str(), heading.id.as_str())).collect();
        assert_eq!(ids, [("quiz", "quiz"), ("quiz_1", "quiz-1"), ("quiz_2", "quiz-2")]);
    }
}
