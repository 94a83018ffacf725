//! Decides which links open a preview: those to a glossary's entry, and to a numbered block, table or image.

use std::borrow::Cow;

use crate::markdown::{Caption, Definition, Document, Node};
use crate::site::{Page, PageIndex, Site, Target};

/// A passage that a link shows in place.
pub(crate) struct Preview<'a> {
    pub(crate) page: PageIndex,
    pub(crate) document: &'a Document,
    subject: Subject<'a>,
}

enum Subject<'a> {
    Term(&'a Definition),
    Numbered(&'a Caption),
}

impl<'a> Preview<'a> {
    /// Returns the ID of the preview in any page that links to it.
    pub(crate) fn id(&self) -> String {
        match self.subject {
            Subject::Term(definition) => format!("_term-{}-{}", self.page, definition.heading),
            Subject::Numbered(caption) => format!("_item-{}-{}", self.page, caption.id),
        }
    }

    /// Returns the anchor of the passage, and its name.
    pub(crate) fn place(&self) -> (&'a str, &'a str) {
        match self.subject {
            Subject::Term(definition) => {
                let heading = &self.document.headings[definition.heading];
                (&heading.id, &heading.text)
            }
            Subject::Numbered(caption) => (&caption.id, &caption.name),
        }
    }

    pub(crate) fn blocks(&self) -> Cow<'a, [Node]> {
        match self.subject {
            Subject::Term(definition) => Cow::Borrowed(&definition.blocks),
            Subject::Numbered(caption) => Cow::Owned(caption.excerpt()),
        }
    }
}

impl Site {
    /// Whether other pages may show a page's passages. A preview copies text, as the search index does.
    pub(crate) fn may_preview(&self, page: &Page) -> bool {
        self.is_searchable(page) && !self.is_unlisted(page)
    }

    /// Returns the passage that a link on the page at the URL `from` leads to, if it may be previewed.
    pub(crate) fn preview(&self, from: &str, target: &Target) -> Option<Preview<'_>> {
        let Target::Page { page: index, anchor: Some(anchor) } = target else { return None };
        let page = &self.pages[*index];
        let document =
            page.document.as_deref().filter(|it| !it.definitions.is_empty() || !it.captions.is_empty())?;

        let (subject, is_allowed) = match document.caption_with_id(&anchor.id) {
            Some(caption) if caption.has_excerpt() => {
                // An item may be in a section that is excluded from search.
                let is_shared = || document.unsearchable.is_empty() && self.may_preview(page);
                (Subject::Numbered(caption), page.url == from || is_shared())
            }
            _ => {
                let heading = document.heading_with_id(&anchor.id)?;
                let position = document.definitions.binary_search_by_key(&heading, |it| it.heading).ok()?;
                (Subject::Term(&document.definitions[position]), self.may_preview(page))
            }
        };
        is_allowed.then_some(Preview { page: *index, document, subject })
    }
}
