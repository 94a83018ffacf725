//! Writes the printable pages, and skips those that the site's templates can't render.
//!
//! A printable page can be as large as the rest of the site. Its template therefore receives a placeholder for each
//! chapter's text, which is filled in from the cache while the page is streamed to its destination.

use super::printable::Printable;
use crate::Diagnostic;
use crate::base::caching::hash;
use crate::base::execution::guard::guarded;
use crate::base::execution::parallel;
use crate::base::output::Destination;
use crate::render::page::{Chapter, Chapters, PageKeys, RenderContext};
use crate::render::theme::templates::Templates;
use crate::site::source::{Theme, built_in_template};

/// The template of a printable page. It is compiled only if `one_page` is enabled, so a theme otherwise doesn't need
/// the blocks that this template fills.
pub(crate) const TEMPLATE: &str = "whole.html";

/// A template needs one of these words to read the chapters, or to capture the block that contains them.
const CHAPTER_ACCESS: [&str; 3] = ["chapters", "endfilter", "endset"];

pub(crate) struct Printer<'a> {
    pub(crate) shared: &'a RenderContext<'a>,
    pub(crate) theme: &'a Theme,
    pub(crate) templates: &'a Templates<'a>,
    pub(crate) page_keys: PageKeys<'a>,
}

impl Printer<'_> {
    /// Returns the URL of each printable page that the site's own templates can't render, with a note. This runs before
    /// the other pages link to them, so it renders no chapter unless it has to.
    pub(crate) fn failures(&self) -> Vec<(String, Diagnostic)> {
        if self.own_templates().next().is_none() {
            return Vec::new();
        }
        self.try_each(|printable| {
            if self.reads_chapters() || self.render(printable, &[], Chapter::placeholder).is_err() {
                let chapters = Chapters::new(self.shared, printable);
                let chapters = chapters.list(self.page_keys);
                self.render(printable, &chapters, Chapter::placeholder)
                    .or_else(|_| self.render(printable, &chapters, Chapter::html))?;
            }
            Ok(())
        })
    }

    /// Writes the printable pages, and returns a note for each one that was skipped.
    pub(crate) fn write(&self, destination: &dyn Destination) -> Vec<Diagnostic> {
        let failures = self.try_each(|printable| {
            let chapters = Chapters::new(self.shared, printable);
            let chapters = chapters.list(self.page_keys);
            if self.reads_chapters() {
                destination.add(&printable.url, self.render(printable, &chapters, Chapter::html)?.into());
                return Ok(());
            }

            let html = self.render(printable, &chapters, Chapter::placeholder)?;
            let key = hash::key(&[&html]);
            if !destination.reuse(&printable.url, key) {
                destination.put_parts(&printable.url, key, &mut filled(&html, &chapters));
            }
            Ok(())
        });
        failures.into_iter().map(|(_, note)| note).collect()
    }

    fn try_each(
        &self,
        work: impl Fn(&Printable) -> Result<(), Box<Diagnostic>> + Sync,
    ) -> Vec<(String, Diagnostic)> {
        let printables =
            self.shared.printables.values().filter(|_| self.theme.templates.contains_key(TEMPLATE));
        let failures = parallel::map(printables, |printable| {
            let url = &printable.url;
            let problem = match guarded(url, || work(printable)) {
                Ok(rendered) => skipped(url, *rendered.err()?),
                Err(crash) => *crash,
            };
            Some((url.clone(), problem))
        });
        failures.into_iter().flatten().collect()
    }

    fn render<'a>(
        &self,
        printable: &Printable,
        chapters: &[Chapter<'a>],
        html: fn(&Chapter<'a>) -> String,
    ) -> Result<String, Box<Diagnostic>> {
        let site = self.shared.site;
        let context = self.shared.whole(printable, chapters, html);
        self.templates.render(TEMPLATE, &context, site.language(&site.pages[printable.index]))
    }

    /// Whether the site's own templates may inspect or change a chapter's text, which rules out placeholders.
    fn reads_chapters(&self) -> bool {
        self.own_templates().any(|text| CHAPTER_ACCESS.iter().any(|word| text.contains(word)))
    }

    fn own_templates(&self) -> impl Iterator<Item = &String> {
        let templates = self.theme.templates.iter();
        templates.filter(|(name, text)| built_in_template(name) != Some(text.as_str())).map(|(_, text)| text)
    }
}

/// Returns the parts of a page, with each chapter's text in place of its placeholder.
fn filled(mut html: &str, chapters: &[Chapter<'_>]) -> impl Iterator<Item = String> {
    let mut sections = Vec::new();
    for chapter in chapters {
        if let Some((before, after)) = html.split_once(&chapter.placeholder()) {
            sections.push((before, chapter));
            html = after;
        }
    }
    sections
        .into_iter()
        .flat_map(|(before, chapter)| [before.to_owned(), chapter.html()])
        .chain([html.to_owned()])
}

/// Converts a template's error into a note about the printable page at `url`.
fn skipped(url: &str, error: Diagnostic) -> Diagnostic {
    let message = format!(
        "`one_page` adds no printable page at `{url}`, because this template fails on it: {}",
        error.message
    );
    let note = Diagnostic::warning("ignored-setting", error.file, message).note();
    Diagnostic { place: error.place, ..note }
        .hint("fix the template; if it needs front matter, which this page lacks, test for `page.kind == \"whole\"`")
}
