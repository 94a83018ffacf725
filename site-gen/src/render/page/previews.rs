//! The definitions of the glossary terms that a page links to. `static/link-preview.js` shows them.

use std::collections::BTreeMap;

use super::RenderContext;
use crate::base::locale::language;
use crate::base::web::html::escaped;
use crate::markdown::{Kind, Reference, descendants, shortened};
use crate::render::body::Sheet;
use crate::site::pages::figure_names::TITLE_MAX;
use crate::site::pages::glossary::Term;
use crate::site::{Page, relative_url};

pub(super) const PREVIEW_SCRIPT: &str = "link-preview.js";
pub(super) const PREVIEW_SHEET: &str = "link-preview.css";

impl RenderContext<'_> {
    /// The HTML that follows the text of a page: a `<template>` for each term.
    pub(super) fn previews(&self, page: &Page) -> String {
        let terms = page.targets.iter().filter_map(|target| self.site.term(target));
        let terms = BTreeMap::from_iter(terms.map(|term| (term.preview_id(), term)));

        let mut html = String::new();
        for (id, term) in terms {
            html += &format!("<template id=\"{id}\">{}</template>\n", self.preview(&term, &page.url));
        }
        html
    }

    /// Returns the references in a term's definition, with the texts that they have on the page at `url`.
    fn references_at(&self, Term { page, document, definition }: &Term<'_>, url: &str) -> Vec<Reference> {
        let glossary = &self.site.pages[*page];
        let words = self.tables.of(&glossary.language);

        let mut references = Vec::new();
        for node in descendants(&definition.blocks) {
            if let Kind::Link { index: link, .. } = &node.kind
                && let Ok(position) = document.references.binary_search_by_key(link, |it| it.link)
            {
                let reference = &document.references[position];
                let text = self.site.reference_text(glossary, url, reference, words).unwrap_or_default();
                references.push(Reference { text, ..reference.clone() });
            }
        }
        references
    }

    /// Renders a term's definition for the page at `url`.
    fn preview(&self, term: &Term<'_>, url: &str) -> String {
        let Term { page, document, definition } = term;
        let glossary = &self.site.pages[*page];
        let heading = &document.headings[definition.heading];
        let references = self.references_at(term, url);
        let sheet = Sheet { url, references: &references, ..self.sheet(glossary, document) };

        // The page may have no formula of its own. A link in a template is loaded when the preview opens.
        let has_formula = descendants(&definition.blocks).any(|node| matches!(node.kind, Kind::Math(_)));
        let style = self.assets.get("formula.css").filter(|_| has_formula).map_or(String::new(), |sheet| {
            format!("<link rel=\"stylesheet\" href=\"{}\">", escaped(&relative_url(url, sheet)))
        });

        format!(
            "<div lang=\"{}\" dir=\"{}\">{style}{}<p><a href=\"{}#{}\">{}: {}</a></p></div>",
            escaped(&glossary.language.replace('_', "-")),
            language::direction(&glossary.language).unwrap_or("ltr"),
            sheet.html(&definition.blocks).trim(),
            escaped(&relative_url(url, &glossary.url)),
            escaped(&heading.id),
            escaped(&shortened(&glossary.title, TITLE_MAX)),
            escaped(&shortened(&heading.text, TITLE_MAX)),
        )
    }
}
