//! Pages and folders of a [`Site`](super::Site).

use std::sync::Arc;

use super::{Target, time};
use crate::markdown::Document;

/// A page's place in [`Site::pages`](super::Site::pages), which is its place in the reading order.
pub type PageIndex = usize;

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
