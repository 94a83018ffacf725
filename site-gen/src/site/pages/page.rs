//! Pages and folders of a [`Site`](crate::site::Site).

use std::sync::Arc;

use super::time;
use crate::markdown::{Document, FigureIds};
use crate::site::Target;

/// A page's index in [`Site::pages`](crate::site::Site::pages), which is also its position in the reading order.
pub(crate) type PageIndex = usize;

/// A page of the site, either rendered from a Markdown file or generated as a folder's index.
#[derive(Debug, Clone)]
pub struct Page {
    /// The output file's path from the site root, such as `a/index.html`.
    pub url: String,
    /// The display title.
    pub title: String,
    /// The label that replaces the title in the navigation.
    pub label: Option<String>,
    /// The introductory text that a generated index page shows above its list of pages. Usually empty.
    pub introduction: String,
    /// The language of the page's text.
    pub language: String,
    /// Whether the page is a fallback in the default language for a missing translation.
    pub is_borrowed: bool,
    /// Whether the page is a translation whose original has changed since it was translated.
    pub is_outdated: bool,
    /// The kind of page.
    pub kind: PageKind,
    /// The folder that contains the page. For an index, this is the folder that it represents.
    pub folder: String,
    /// The path without its extension. For an index, this is the folder's path with a trailing slash.
    pub place: String,
    /// The page's document, or `None` for a generated index.
    pub document: Option<Arc<Document>>,
    /// The target of each of the document's links.
    pub targets: Vec<Target>,
}

/// The kind of a page, for use in templates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PageKind {
    /// A lesson: `module-….md`.
    Module,
    /// The index of a folder with modules.
    Track,
    /// The index of a folder without modules.
    Folder,
    /// Any other page.
    Page,
}

/// A folder's index and direct children.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Folder {
    /// The folder's index page.
    pub index: PageIndex,
    /// The folder's pages and the indexes of its subfolders, in reading order.
    pub children: Vec<PageIndex>,
    /// The page that the folder's sidebar entry links to, if one is configured in Docusaurus.
    pub opening: Option<PageIndex>,
}

impl Page {
    /// Returns the reading time in minutes, rounded up. It is 0 only for a page without words.
    #[must_use]
    pub fn minutes(&self) -> usize {
        time::reading_minutes(self.words())
    }

    /// Returns the number of words of prose.
    #[must_use]
    pub fn words(&self) -> usize {
        self.document.as_ref().map_or(0, |document| document.words)
    }

    /// Returns all anchors that a link's `#part` can refer to.
    pub fn anchors(&self) -> impl Iterator<Item = &str> {
        self.document.iter().flat_map(|document| {
            let headings = document.headings.iter().map(|heading| heading.id.as_str());
            let demos = document.fences.iter().filter(|fence| fence.demo.is_some());
            let demos =
                demos.flat_map(|fence| [&fence.demo_ids.id].into_iter().chain(&fence.demo_ids.former));
            headings.chain(document.ids.iter().chain(demos).map(String::as_str))
        })
    }

    /// Returns a generator of IDs for the page's figures.
    pub(crate) fn figure_ids(&self) -> FigureIds {
        FigureIds::new(self.document.as_ref().map_or(&[], |document| &document.headings))
    }

    /// Returns the target of each link that leads to a page.
    pub(crate) fn linked_pages(&self) -> impl Iterator<Item = PageIndex> {
        self.targets.iter().filter_map(|target| match target {
            Target::Page { page, .. } => Some(*page),
            _ => None,
        })
    }

    /// Returns the page's source: its Markdown file, or the folder of a generated index.
    #[must_use]
    pub fn file(&self) -> &str {
        self.document.as_ref().map_or(self.folder.as_str(), |document| document.path.as_str())
    }

    /// Whether the author has hidden the page from the navigation.
    #[must_use]
    pub fn is_hidden(&self) -> bool {
        self.document.as_ref().is_some_and(|document| {
            let classes =
                document.front_matter.extra.get("sidebar_class_name").and_then(|names| names.as_str());
            document.front_matter.is_hidden
                || classes.is_some_and(|names| names.split(' ').any(|name| name == "hidden"))
        })
    }

    /// Returns the value of a front matter key that the parser leaves to later stages.
    pub(crate) fn setting(&self, key: &str) -> Option<&serde_json::Value> {
        self.document.as_ref()?.front_matter.extra.get(key)
    }

    /// Like [`Self::setting`], for a Boolean.
    pub(crate) fn flag(&self, key: &str) -> Option<bool> {
        self.setting(key)?.as_bool()
    }

    /// Whether the page is printed without its answers.
    pub(crate) fn is_handout(&self) -> bool {
        self.flag("handout") == Some(true)
    }

    /// Whether the page is its folder's index.
    #[must_use]
    pub fn is_index(&self) -> bool {
        matches!(self.kind, PageKind::Track | PageKind::Folder)
    }

    /// Returns the relative path from this page to the site's root, such as `""`, `"../"` or `"../../"`.
    #[must_use]
    pub fn root(&self) -> String {
        "../".repeat(self.url.matches('/').count())
    }
}
