//! The settings for the frame around a page's text: the layout, the sidebar, the announcement and the version switcher.
//!
//! These settings come from `site.toml` or from an adapter. The default of each type is the book layout without extras.

use super::branding::Source;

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
}

/// A line of plain text above the header of every page.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Announcement {
    pub(crate) text: String,
    /// The text's link: a URL, or a path in the content folder.
    pub(crate) url: Option<String>,
    pub(crate) source: Source,
}

/// The settings of the version switcher, which reads `versions.json` from the folder above the site.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Versions {
    /// The version or alias that readers should use. `None` means `latest`.
    pub(crate) default: Option<String>,
}
