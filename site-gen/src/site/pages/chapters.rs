//! Finds each page's chapter number, for `numbering = "chapter"`.

use std::collections::BTreeMap;

use crate::base::files::path::SourcePath;
use crate::site::config::Config;
use crate::site::{Page, Site, is_marked_as_draft, module_number, numbered};

/// The chapter of each page that has one.
pub(in crate::site) type Chapters = BTreeMap<SourcePath, Chapter>;

#[derive(Debug, Clone)]
pub(in crate::site) struct Chapter {
    pub(super) number: String,
    /// Whether no other page in the folder has the number. One may state what is another's position.
    pub(super) is_unique: bool,
}

impl Site {
    /// Gives each page the number that it states, or else its position in its folder. A page that is hidden, unpublished or only included
    /// takes no position, so that both editions agree.
    pub(in crate::site) fn chapters(&self, config: &Config) -> Chapters {
        let mut chapters = Chapters::new();
        for folder in self.folders.values() {
            let mut by_number: BTreeMap<String, Vec<&SourcePath>> = BTreeMap::new();
            let mut position = 0;
            for page in folder.children.iter().map(|index| &self.pages[*index]) {
                let Some(document) = page.document.as_ref().filter(|_| !page.is_borrowed) else { continue };
                let is_unpublished = is_marked_as_draft(document, config) || page.is_private();
                let is_included = self.publication.selection.published_by_include.contains(&document.path);
                let is_counted = !is_included && !page.is_index() && !page.is_hidden() && !is_unpublished;
                position += usize::from(is_counted);

                let stated = stated_number(&page.title).or_else(|| module_number(document.path.name()));
                if let Some(chapter) = stated.map(str::to_owned).or(is_counted.then(|| position.to_string()))
                {
                    by_number.entry(chapter).or_default().push(&document.path);
                }
            }
            for (number, paths) in by_number {
                let chapter = Chapter { number, is_unique: paths.len() == 1 };
                chapters.extend(paths.into_iter().map(|path| (path.clone(), chapter.clone())));
            }
        }
        chapters
    }

    pub(crate) fn has_chapters(&self) -> bool {
        !self.page_data.chapters.is_empty()
    }

    /// A translation has the chapter of its original.
    pub(super) fn chapter(&self, page: &Page) -> Option<&Chapter> {
        if !self.has_chapters() {
            return None;
        }
        let page = self.original(page).map_or(page, |original| &self.pages[original]);
        self.page_data.chapters.get(&page.document.as_ref()?.path)
    }
}

/// Returns the number in a title such as "2.1 Clocks", "Week 2: Raft" or "Blatt 3".
fn stated_number(title: &str) -> Option<&str> {
    if let Some((number, _)) = numbered(title) {
        return Some(number);
    }
    let (word, rest) = title.split_once(' ')?;
    let behind = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    let number = rest[..rest.len() - behind.len()].trim_end_matches('.');
    let ends_label =
        behind.is_empty() || rest[number.len()..].trim_start().starts_with([':', '.', '-', '–', '—']);
    let is_number = number.starts_with(|first: char| first.is_ascii_digit());
    (word.chars().all(char::is_alphabetic) && is_number && ends_label).then_some(number)
}
