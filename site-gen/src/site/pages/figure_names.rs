//! Names each page's figures and tables in its language, and gives references the names of their targets.

use std::sync::Arc;

use crate::base::locale::words::{Tables, Words, say};
use crate::markdown::Reference;
use crate::site::publication::Visibility;
use crate::site::{Page, Site, Target};

impl Site {
    /// Fills in the names of captions and the texts of references. It is repeated once the access rules are known.
    pub(in crate::site) fn name_figures(&mut self, tables: &Tables) {
        for index in 0..self.pages.len() {
            let page = &self.pages[index];
            let Some(document) = &page.document else { continue };
            let words = || tables.of(&page.language);
            let names = Vec::from_iter(document.captions.iter().map(|it| it.kind.name(it.number, words())));
            let texts = self.reference_texts(page, words());
            // A document is shared with the cache, so changing it makes a copy.
            if names.iter().chain(&texts).eq(document.generated_texts()) {
                continue;
            }

            let Some(document) = self.pages[index].document.as_mut().map(Arc::make_mut) else { continue };
            document.captions.iter_mut().zip(names).for_each(|(caption, name)| caption.name = name);
            document.references.iter_mut().zip(texts).for_each(|(reference, text)| reference.text = text);
        }
    }

    /// Returns the text of each reference in a page, as seen from the page's URL.
    pub(crate) fn reference_texts(&self, page: &Page, words: &Words) -> Vec<String> {
        let references = page.document.iter().flat_map(|document| &document.references);
        references.map(|reference| self.reference_text(page, reference, words).unwrap_or_default()).collect()
    }

    /// Whether other pages must not copy a page's title or text. In a native site, the flag only hides a page from navigation,
    /// but its author may expect more.
    pub(super) fn is_unlisted(&self, page: &Page) -> bool {
        self.visibility(page) == Visibility::Unlisted || page.flag("unlisted") == Some(true)
    }

    /// Returns the text of a reference on the page `from`, or `None` if it doesn't lead to a caption.
    fn reference_text(&self, from: &Page, reference: &Reference, words: &Words) -> Option<String> {
        let Target::Page { page, anchor: Some(anchor) } = from.targets.get(reference.link)? else {
            return None;
        };
        let page = &self.pages[*page];
        let caption = page.document.as_ref()?.captions.iter().find(|caption| caption.id == anchor.id)?;

        let pattern = if page.url == from.url {
            "{figure}"
        } else if self.is_unlisted(page) || self.is_restricted(page) {
            say(words, "{figure} on another page")
        } else {
            say(words, "{figure} in “{page}”")
        };
        let name = caption.kind.name(caption.number, words);
        Some(pattern.replace("{figure}", &name).replace("{page}", &page.title))
    }
}
