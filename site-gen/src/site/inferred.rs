//! Completes the configuration with values inferred from the pages: the site's language, name and sidebar.

use std::sync::Arc;

use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use super::config::Config;
use super::not_found::is_not_found;
use super::source::Theme;
use super::titles::is_generic;
use super::{Contents, is_draft};
use crate::Diagnostic;
use crate::base::language;
use crate::base::path::SourcePath;
use crate::markdown::Document;

/// Roughly how many characters of a site's name fit into the header on a phone.
const NAME_MAX: usize = 32;

/// The maximum number of words above a heading that still count as a short remark, such as a note about translations.
const REMARK_WORDS_MAX: usize = 15;

impl Config {
    /// Fills in the language, the navigation and the title. Returns a warning if the project's sidebar names none of the pages.
    pub(crate) fn completed_by(mut self, documents: &[Arc<Document>]) -> (Self, Option<Diagnostic>) {
        let published: Vec<_> =
            documents.iter().filter(|document| !is_draft(document, &self)).cloned().collect();
        let originals = published
            .iter()
            .filter(|document| !document.path.as_str().split(['/', '.']).any(language::is_tag));
        if let Some(tag) = language::by_letters(originals.map(|document| &*document.description))
            .filter(|_| !self.has_language)
        {
            tag.clone_into(&mut self.language);
        }
        self.contents.expand_wildcards(&published);
        let has_summary = documents.iter().any(|document| document.path.as_str() == "SUMMARY.md");
        let mut warning = None;
        if let Some(sidebar) = self.project.navigation.sidebar.as_ref().filter(|_| !has_summary) {
            match sidebar.resolve(documents, &self.language, &self.project.links.routes) {
                Ok(contents) => self.contents = contents,
                Err(problem) => warning = Some(*problem),
            }
        }
        (self.named_by(&published), warning)
    }

    /// If the site has no title, derives one from the title of its home page or from the project's name.
    fn named_by(self, documents: &[Arc<Document>]) -> Self {
        if !self.title.is_empty() {
            return self;
        }
        let depth = |document: &Document| document.path.as_str().matches('/').count();
        let summary =
            documents.iter().find_map(|document| Contents::of_summary(document)).unwrap_or_default();
        let first =
            documents.iter().filter(|document| !is_not_found(&document.path, &self)).min_by_key(|document| {
                let place = summary.place(document.path.as_str()).unwrap_or(usize::MAX);
                let path = &document.path;
                let is_readme = path.stem().eq_ignore_ascii_case("readme");
                (
                    path.name() == "SUMMARY.md",
                    !is_front(path),
                    depth(document),
                    !path.is_index(),
                    place,
                    is_readme,
                )
            });

        // Don't name the site after the placeholder title that an untitled home page receives.
        let named = first.filter(|document| document.title != crate::markdown::title_of_name(""));
        let project = self.project.metadata.project_name.as_deref().filter(|name| !is_generic(name));
        let named = named.filter(|document| project.is_none_or(|project| names_site(document, project)));
        let title = named.map(|document| without_slogan(&document.title)).or(self
            .project
            .metadata
            .project_name
            .as_deref());
        let title = title.unwrap_or("Documentation").to_owned();

        let is_home =
            |page: &Document| summary.place(page.path.as_str()).is_some() || is_home(page, documents);
        let lacks_home = !self.project.has_tool() && first.is_some_and(|page| !is_home(page));
        let folder = self.project.metadata.content_name.as_deref().filter(|name| !is_generic(name));
        match folder.or(project).filter(|_| lacks_home).map(str::to_owned) {
            // Readers may have progress under the first page's title, which released versions gave to such a site.
            Some(name) => Self { title: name, progress_key: Some(title), ..self },
            None => Self { title, ..self },
        }
    }

    /// Uses the key of the readers' progress as the title, if the site's own templates don't distinguish the two.
    pub(crate) fn preserve_progress(&mut self, theme: &Theme) {
        let stores_by_title = |text: &String| text.contains("data-book") && !text.contains("progress_key");
        if let Some(key) = self.progress_key.take_if(|_| theme.templates.values().any(stores_by_title)) {
            self.title = key;
        }
    }
}

/// Whether a page is the index of the content folder or of a repository's documentation.
fn is_front(path: &SourcePath) -> bool {
    path.is_index() && matches!(path.folder(), "" | "docs" | "doc")
}

/// Whether a page stands for the whole site, rather than being one of several notes.
fn is_home(page: &Document, documents: &[Arc<Document>]) -> bool {
    let folder = format!("{}/", page.path.folder());
    let is_covered = |other: &Arc<Document>| {
        other.path == page.path || page.path.is_index() && other.path.as_str().starts_with(&folder)
    };
    is_front(&page.path) || page.front_matter.is_front_page || documents.iter().all(is_covered)
}

/// Whether the home page's title is a better site name than the project's name, rather than just a section heading.
fn names_site(document: &Document, project: &str) -> bool {
    let letters = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let heading = document.headings.iter().find(|heading| heading.id == document.title_id);
    let end =
        heading.filter(|_| document.front_matter.title.is_none()).map_or(0, |heading| heading.span.start);
    let text = document.text.get(document.start..).unwrap_or_default();
    let above = crate::base::guard::catch_panic(|| {
        let events = Parser::new(text).into_offset_iter();
        Vec::from_iter(events.take_while(|(_, span)| document.start + span.start < end))
    });
    let (mut words, mut links) = (0, 0usize);
    for (event, _) in above.unwrap_or_default() {
        match event {
            Event::Start(Tag::Link { .. } | Tag::Image { .. }) => links += 1,
            Event::End(TagEnd::Link | TagEnd::Image) => links = links.saturating_sub(1),
            Event::Text(text) if links == 0 => {
                words += text.split_whitespace().filter(|word| word.contains(char::is_alphabetic)).count();
            }
            _ => {}
        }
    }
    letters(&document.title).contains(&letters(project))
        || words <= REMARK_WORDS_MAX && !is_generic(&document.title)
}

/// Removes the slogan from a long title, so that `Relay — messages that always arrive` becomes `Relay`.
fn without_slogan(title: &str) -> &str {
    let end = [" — ", " – ", " - ", " | "].into_iter().filter_map(|separator| title.find(separator)).min();
    end.filter(|end| *end > 0 && title.chars().count() > NAME_MAX).map_or(title, |end| &title[..end])
}
