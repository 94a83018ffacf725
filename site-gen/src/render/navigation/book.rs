//! The book layout's navigation, which is rendered once per folder and completed for each page. Sites that ask for a
//! tree of groups get a [`Sidebar`] instead.
//!
//! A folder's navigation shows its ancestors, their siblings and its own pages; other folders stay collapsed. Pages in
//! the same folder differ only in their relative links and in which entry is current, so the folder's HTML is stored as
//! fragments between those parts.
//!
//! A long folder is divided into [`ranges`].
//!
//! If the author has defined the navigation, every page shows it with the author's nesting. If it is too long for that,
//! the site gets a [`Sidebar`], which shows only a part.

use foldhash::HashMap;

use super::ranges::{self, RANGE_MAX};
use super::sidebar::{COMPLETE_MAX, Sidebar};
use crate::base::caching::hash::{Key, Parts};
use crate::base::execution::parallel;
use crate::base::locale::words::{Tables, say};
use crate::base::web::html::escaped;
use crate::base::web::url::is_address;
use crate::render::html::bidi;
use crate::render::interactive::playground::{self, Playground};
use crate::render::page::{aliases_attribute, name_key};
use crate::site::branding::frame::Frame;
use crate::site::config::Config;
use crate::site::navigation::Role;
use crate::site::{NavEntry, Page, PageIndex, PageKind, Site, numbered, relative_url};

/// The navigation of every folder, for each chunk of its pages.
#[derive(Debug, Default)]
pub(crate) struct Navigation {
    folders: HashMap<String, Vec<Chunk>>,
    /// The tree of each language, by the language's folder. Empty if the site uses plain lists.
    sidebars: HashMap<String, Sidebar>,
    /// For each page, a hash of the properties that other pages can display, such as its title and URL.
    names: Vec<Key>,
    /// For each folder, a combined hash of its pages' entries in `names`.
    beside: HashMap<String, Key>,
    /// The URL and title of each language's playground, by the language's folder.
    playgrounds: HashMap<String, (String, String)>,
}

/// The navigation that up to [`RANGE_MAX`] pages of a folder share.
#[derive(Debug)]
struct Chunk {
    parts: Vec<Part>,
    /// A hash of `parts`, including the URLs of the pages that they link to.
    key: Key,
}

impl Chunk {
    fn new(site: &Site, parts: Vec<Part>) -> Self {
        let mut all = Parts::default();
        for part in &parts {
            match part {
                Part::Html(text) => all.add(text),
                Part::Entry(index) | Part::Address(index) => all.add(&site.pages[*index].url),
            };
        }
        Self { parts, key: all.key() }
    }
}

#[derive(Debug)]
enum Part {
    Html(String),
    /// A placeholder for the `href` and `aria-current` attributes of the link to a page.
    Entry(PageIndex),
    /// A placeholder for the `href` attribute of a link to a page, without `aria-current`.
    Address(PageIndex),
}

impl Navigation {
    /// Renders every folder's navigation.
    #[must_use]
    pub(crate) fn new(site: &Site, config: &Config, words: &Tables, playgrounds: &[Playground<'_>]) -> Self {
        let has_tree = config.frame.has_tree();
        // A page is listed in the navigation of many folders.
        let links = &parallel::map(site.pages.iter().filter(|_| !has_tree), |page| Link {
            attributes: progress_attributes(site, page),
            title: title(page),
        });
        let folders = parallel::map(site.folders.iter().filter(|_| !has_tree), |(path, folder)| {
            let chunks = (0..folder.children.len().max(1)).step_by(RANGE_MAX).map(|own| {
                let mut writer =
                    Writer { site, frame: &config.frame, words, links, folder: path, own, parts: Vec::new() };
                writer.html("<ul>");
                let home = site.home(path);
                writer.entry(site.folders.get(home).map_or(0, |root| root.index), home);
                writer.html("</ul>");
                Chunk::new(site, writer.parts)
            });
            (path.clone(), chunks.collect())
        });

        let names = parallel::map(&site.pages, name_key);
        let beside = site.folders.iter().map(|(path, folder)| {
            let mut parts = Parts::default();
            for child in &folder.children {
                parts.add(names[*child]);
            }
            (path.clone(), parts.key())
        });

        let playgrounds = playgrounds.iter().map(|playground| {
            let title = say(words.of(site.language(&site.pages[playground.home_page])), playground::TITLE);
            (playground.home.to_owned(), (playground.url(), title.to_owned()))
        });
        let playgrounds: HashMap<_, _> = playgrounds.collect();

        let homes = site.folders.iter().filter(|(path, root)| {
            site.home(path) == path.as_str()
                && (has_tree || site.listed(&site.pages[root.index]).len() > COMPLETE_MAX)
        });
        let sidebars = homes.map(|(path, root)| {
            let words = words.of(site.language(&site.pages[root.index]));
            (path.clone(), Sidebar::new(site, config, words, root.index, playgrounds.get(path)))
        });

        Self {
            folders: folders.into_iter().collect(),
            sidebars: sidebars.collect(),
            beside: beside.collect(),
            names,
            playgrounds,
        }
    }

    /// Returns a combined hash of the titles, URLs and other displayed properties of the pages in `folder`.
    #[must_use]
    pub(crate) fn beside(&self, folder: &str) -> Key {
        self.beside.get(folder).copied().unwrap_or_default()
    }

    /// Returns a hash of the properties of `page` that other pages can display, such as its title and URL.
    pub(crate) fn name(&self, page: PageIndex) -> Key {
        self.names[page]
    }

    /// Returns a hash that changes whenever the output of [`Self::html`] changes, but is cheaper to compute than the
    /// HTML.
    pub(crate) fn key(&self, site: &Site, page: &Page, index: PageIndex) -> Key {
        if let Some(sidebar) = self.sidebar(site, page) {
            return sidebar.key(site, page, index);
        }
        let mut parts = Parts::default();
        parts.add(&page.url);
        if let Some((url, title)) = self.playgrounds.get(site.home(&page.folder)) {
            parts.add(url).add(title);
        }
        if site.listed(page).is_empty() {
            parts.add(self.stretch(site, page, index).map(|stretch| stretch.key).unwrap_or_default());
        } else {
            parts.add(listed(site, page));
        }
        parts.key()
    }

    /// Renders the navigation for a page. `index` is the page's position in the reading order. A page outside that
    /// order uses the position of the page that it belongs to.
    #[must_use]
    pub(crate) fn html(&self, site: &Site, page: &Page, index: PageIndex) -> String {
        if let Some(sidebar) = self.sidebar(site, page) {
            return sidebar.html(site, page, index);
        }
        let html = self.pages(site, page, index);
        let Some((url, title)) = self.playgrounds.get(site.home(&page.folder)) else { return html };
        let current = if page.url == *url { " aria-current=\"page\"" } else { "" };
        format!(
            "{}<li><a href=\"{}\"{current}>{}</a></li></ul>",
            html.strip_suffix("</ul>").unwrap_or("<ul>"),
            escaped(&relative_url(&page.url, url)),
            escaped(title)
        )
    }

    /// Renders the links of the tabs in the header. Empty if the site has no tabs.
    pub(crate) fn tabs(&self, site: &Site, page: &Page, index: PageIndex) -> String {
        self.sidebar(site, page).map(|sidebar| sidebar.tabs(site, page, index)).unwrap_or_default()
    }

    fn sidebar(&self, site: &Site, page: &Page) -> Option<&Sidebar> {
        self.sidebars.get(site.home(&page.folder))
    }

    /// Renders the navigation list of the author's pages, without the playground entry.
    fn pages(&self, site: &Site, page: &Page, index: PageIndex) -> String {
        if !site.listed(page).is_empty() {
            return listed(site, page);
        }
        let mut html = String::new();
        for part in self.stretch(site, page, index).into_iter().flat_map(|stretch| &stretch.parts) {
            match part {
                Part::Html(text) => html.push_str(text),
                Part::Entry(index) => html.push_str(&link_attributes(page, &site.pages[*index])),
                Part::Address(index) => {
                    let url = relative_url(&page.url, &site.pages[*index].url);
                    html.push_str(&format!(" href=\"{}\"", escaped(&url)));
                }
            }
        }
        html
    }

    fn stretch(&self, site: &Site, page: &Page, index: PageIndex) -> Option<&Chunk> {
        let siblings = site.folders.get(&page.folder).map_or(&[][..], |folder| &folder.children);
        // Siblings are sorted in reading order. The folder's index page precedes them all, so it gets the first chunk.
        let number = siblings.partition_point(|sibling| *sibling < index) / RANGE_MAX;
        let chunks = self.folders.get(&page.folder)?;
        chunks.get(number).or(chunks.last())
    }
}

/// Returns the attributes of a link from one page to another.
fn link_attributes(from: &Page, to: &Page) -> String {
    let current = if from.url == to.url { " aria-current=\"page\"" } else { "" };
    [" href=\"", &escaped(&relative_url(&from.url, &to.url)), "\"", current].concat()
}

/// Returns the attributes by which `progress.js` identifies a page's navigation entry, and counts the modules.
pub(super) fn progress_attributes(site: &Site, page: &Page) -> String {
    let kind = if page.kind == PageKind::Module { " data-kind=\"module\"" } else { "" };
    format!(" data-page=\"{}\"{kind}{}", escaped(site.original_url(page)), aliases_attribute(site, page))
}

/// Renders a page's label or title for its navigation entry, with any leading number in a separate element.
pub(crate) fn title(page: &Page) -> String {
    let title = &bidi::page_name(page, page.label.as_ref().unwrap_or(&page.title));
    match numbered(title) {
        Some((number, name)) => format!(
            "<span class=\"number\">{}</span> <span class=\"name\">{}</span>",
            escaped(number),
            escaped(name)
        ),
        None => escaped(title),
    }
}

/// Renders the author-defined navigation for the page `from`, nested under an entry for its language's home page.
fn listed(site: &Site, from: &Page) -> String {
    let listed = site.listed(from);
    let entry = |to: &Page| {
        format!("<li><a{}{}>{}</a>", link_attributes(from, to), progress_attributes(site, to), title(to))
    };

    let home = site.first_page(from).unwrap_or_default();
    let mut html = format!("<ul>{}", entry(&site.pages[home]));

    // The depth of the previous entry, whose `<li>` element has not been closed yet.
    let mut open_depth = None;
    for NavEntry { page, name, address, section, depth, role, .. } in listed {
        match open_depth {
            Some(open) if *depth <= open => html += &format!("</li>{}", "</ul></li>".repeat(open - depth)),
            _ => html += "<ul>",
        }
        open_depth = Some(*depth);

        html += &match (page, section) {
            (Some(page), _) => entry(&site.pages[*page]),
            (None, Some((page, id))) => {
                let url = relative_url(&from.url, &site.pages[*page].url);
                format!("<li><a href=\"{}#{}\">{}</a>", escaped(&url), escaped(id), escaped(name))
            }
            (None, None) if *role == Role::Part => {
                format!("<li><span class=\"part\">{}</span>", escaped(name))
            }
            (None, None) => match address {
                Some(file) if !is_address(file) => {
                    format!(
                        "<li><a href=\"{}\">{}</a>",
                        escaped(&relative_url(&from.url, file)),
                        escaped(name)
                    )
                }
                Some(url) => {
                    format!("<li><a href=\"{}\" rel=\"external\">{}</a>", escaped(url), escaped(name))
                }
                None => format!("<li><span>{}</span>", escaped(name)),
            },
        };
    }

    html + &"</li></ul>".repeat(open_depth.map_or(0, |depth| depth + 1)) + "</li></ul>"
}

/// The HTML of a page's entry that is the same in every folder.
struct Link {
    attributes: String,
    title: String,
}

struct Writer<'a> {
    site: &'a Site,
    frame: &'a Frame,
    words: &'a Tables,
    /// The link to each page.
    links: &'a [Link],
    /// The folder whose navigation is being written.
    folder: &'a str,
    /// The index, among the folder's pages, of the first page in the chunk being written.
    own: usize,
    parts: Vec<Part>,
}

impl Writer<'_> {
    fn html(&mut self, html: &str) {
        match self.parts.last_mut() {
            Some(Part::Html(text)) => text.push_str(html),
            _ => self.parts.push(Part::Html(html.to_owned())),
        }
    }

    fn entry(&mut self, index: PageIndex, folder: &str) {
        let page = &self.site.pages[index];
        let children = self.site.folders.get(folder).filter(|it| page.is_index() && !it.children.is_empty());
        let is_open = self.is_open(folder);
        let class = if children.is_some() && !is_open { " class=\"collapsed\"" } else { "" };

        self.html("<li><a");
        self.parts.push(Part::Entry(index));
        let Link { attributes, title } = &self.links[index];
        self.html(&[attributes, class, ">", title, "</a>"].concat());
        if let Some(children) = children.filter(|_| is_open) {
            self.html("<ul>");
            self.children(index, folder, &children.children);
            self.html("</ul>");
        }
        self.html("</li>");
    }

    /// Writes the entries of the open `folder`, whose index page is at `index`.
    fn children(&mut self, index: PageIndex, folder: &str, children: &[PageIndex]) {
        let site = self.site;
        let name =
            |child: PageIndex| escaped(site.pages[child].label.as_ref().unwrap_or(&site.pages[child].title));
        for row in ranges::rows(children.len(), self.current(folder, children)) {
            match children[row] {
                [first, .., last] => {
                    self.link_item("<li class=\"range\">", first, &ranges::label(&name(first), &name(last)));
                }
                [only] => self.entry(only, &site.pages[only].folder),
                [] => {}
            }
        }
        let page = &site.pages[index];
        if children.len() > RANGE_MAX && site.has_listing(page, self.frame) {
            let all = say(self.words.of(site.language(page)), "All {count} pages");
            self.link_item("<li>", index, &escaped(&all.replace("{count}", &children.len().to_string())));
        }
    }

    fn link_item(&mut self, start_tag: &str, page: PageIndex, label: &str) {
        self.html(&format!("{start_tag}<a"));
        self.parts.push(Part::Address(page));
        self.html(&format!(">{label}</a></li>"));
    }

    /// Returns a position among an open folder's entries in the range that leads to the current folder or page.
    fn current(&self, folder: &str, children: &[PageIndex]) -> usize {
        if folder == self.folder {
            return self.own;
        }
        let current = self.site.folders.get(self.folder).map_or(0, |folder| folder.index);
        children.partition_point(|child| *child <= current).saturating_sub(1)
    }

    /// Returns whether `folder` is expanded, which is the case for the current folder and its ancestors.
    fn is_open(&self, folder: &str) -> bool {
        folder.is_empty()
            || self.folder.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}
