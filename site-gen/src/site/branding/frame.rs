//! The settings for the frame around a page's text: the layout, the sidebar, the announcement and the version switcher.
//!
//! These settings come from `site.toml` or from an adapter. The default of each type is the book layout without extras.

use super::Source;
use crate::Diagnostic;
use crate::site::config::Config;
use crate::site::source::{Theme, is_built_in};
use crate::site::{Page, Site};

/// The frame of a site's pages.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Frame {
    pub(crate) layout: PageLayout,
    pub(crate) navigation: NavigationStyle,
    pub(crate) announcement: Option<Announcement>,
    pub(crate) versions: Option<Versions>,
    /// Another generator's URL for editing a page: a prefix, or a pattern in which `{path}` stands for the page's path in
    /// the content folder.
    pub(crate) edit_url: Option<String>,
}

/// The typography and proportions of pages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum PageLayout {
    /// A narrow serif column, for reading from start to end.
    #[default]
    Book,
    /// A wide, dense sans-serif column, for looking things up.
    Reference,
}

/// How the navigation is presented.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct NavigationStyle {
    /// Whether readers can collapse groups. `None` leaves the choice to the layout.
    pub(crate) fold: Option<bool>,
    /// Whether each top-level group is a tab in the header, with its own sidebar.
    pub(crate) tabs: bool,
    /// The number of levels whose groups start expanded. `None` expands the top level if the sidebar stays short.
    pub(crate) open_levels: Option<usize>,
    /// Whether each section's index page lists the section's pages below its text.
    pub(crate) list_children: bool,
}

/// How one entry of the navigation is presented.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct EntryStyle {
    /// Whether the entry's group starts expanded. `None` follows [`NavigationStyle::open_levels`].
    pub(crate) is_open: Option<bool>,
    /// A short label after the entry's name, such as "New".
    pub(crate) badge: Option<String>,
    /// The source path of the page that the entry opens as a tab, instead of its first page.
    pub(crate) tab_page: Option<String>,
}

/// A line of plain text above the header of every page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Announcement {
    pub(crate) text: String,
    /// The text's link: a URL, or a path in the content folder.
    pub(crate) url: Option<String>,
    /// The further links of another generator's announcement, which are not shown.
    pub(crate) omitted_urls: Vec<String>,
    pub(crate) source: Source,
}

/// The settings of the version switcher, which reads `versions.json` from the folder above the site.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Versions {
    /// The version or alias that readers should use. `None` means `latest`.
    pub(crate) default: Option<String>,
}

impl Frame {
    /// Fills in the settings that `site.toml` lacks from another generator's frame. `is_set` returns whether
    /// `site.toml` sets a given key.
    pub(crate) fn or(self, mut inherited: Self, is_set: impl Fn(&str) -> bool) -> Self {
        if is_set("layout") && self.layout == PageLayout::Book {
            inherited.navigation = NavigationStyle::default();
        }
        let (own, other) = (self.navigation, inherited.navigation);
        Self {
            layout: if is_set("layout") { self.layout } else { inherited.layout },
            navigation: NavigationStyle {
                fold: own.fold.or(other.fold),
                tabs: if is_set("navigation.tabs") { own.tabs } else { other.tabs },
                open_levels: own.open_levels.or(other.open_levels),
                list_children: if is_set("navigation.list_children") { own } else { other }.list_children,
            },
            announcement: if is_set("announcement") { self.announcement } else { inherited.announcement },
            versions: if is_set("versions") { self.versions } else { inherited.versions },
            edit_url: inherited.edit_url,
        }
    }

    /// Whether the sidebar is a tree of groups, rather than the book layout's plain list.
    pub(crate) fn has_tree(&self) -> bool {
        let NavigationStyle { fold, tabs, open_levels, .. } = self.navigation;
        self.layout == PageLayout::Reference || fold.is_some() || tabs || open_levels.is_some()
    }

    /// Whether readers can collapse the sidebar's groups.
    pub(crate) fn folds(&self) -> bool {
        self.has_tree() && self.navigation.fold != Some(false)
    }
}

impl Site {
    /// Whether a page asks to list its child pages below its text, or is the index of a section on a site where all do.
    pub(crate) fn lists_children(&self, page: &Page, frame: &Frame) -> bool {
        let is_section = page.is_index() && page.folder != self.home(&page.folder);
        let by_default = frame.navigation.list_children && is_section && page.flag("no_list") != Some(true);
        page.flag("list_children").unwrap_or(by_default)
    }

    /// Whether a folder's index page has a list of all of the folder's pages.
    pub(crate) fn has_listing(&self, index: &Page, frame: &Frame) -> bool {
        index.document.as_ref().is_none_or(|document| document.lists_pages)
            || self.lists_children(index, frame)
    }
}

/// Keeps the book layout for a site whose own `base.html` or `style.css` was written for it. Returns a warning if this
/// overrides a key of `site.toml`.
pub(crate) fn fit_to_theme(config: &mut Config, theme: &Theme) -> Option<Diagnostic> {
    let mut own = theme.templates.iter().filter(|(name, _)| theme.has_own_template(name));
    let is_ignored = theme.has_own_template("base.html") && !own.any(|(_, text)| text.contains("frame."));
    let has_own_style = theme.statics.get("style.css").is_some_and(|css| !is_built_in("style.css", css));
    let Config { frame, frame_keys, .. } = config;
    let is_book = frame.layout == PageLayout::Book;
    let mut keys = frame_keys.iter().filter(|(key, _)| match key.as_str() {
        "layout" => !is_book,
        key => key != "navigation.list_children",
    });
    let first = keys.next();
    if is_ignored || has_own_style && first.is_none() {
        let list_children = frame.navigation.list_children;
        frame.layout = PageLayout::Book;
        frame.navigation = NavigationStyle { list_children, ..NavigationStyle::default() };
    }
    let (key, source) = first.filter(|_| is_ignored)?;
    let message = format!("`{key}` has no effect because the site's `base.html` does not use `frame`");
    let warning = Diagnostic::warning("ignored-setting", &source.file, message)
        .hint("move your file out of the site, run `site-gen template base.html`, and reapply your changes");
    Some(Diagnostic { place: source.place.clone(), ..warning })
}
