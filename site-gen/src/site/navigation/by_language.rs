//! Chooses the navigation that each language follows.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::listed::listed_page;
use super::{Contents, NavEntry, sidebar_pages};
use crate::Diagnostic;
use crate::base::files::path::{SourcePath, normal};
use crate::markdown::Document;
use crate::site::config::Config;
use crate::site::publication::{Selection, Visibility};
use crate::site::{Site, languages};

/// The navigations that the author wrote.
pub(in crate::site) struct Navigations {
    /// The navigation of every language that has none of its own.
    pub(in crate::site) main: Contents,
    /// The summaries of single languages, by the language's root folder.
    pub(in crate::site) translated: BTreeMap<String, Contents>,
    /// A note for each summary that another one overrides.
    pub(in crate::site) notes: Vec<Diagnostic>,
}

impl Navigations {
    /// Chooses the navigations, and removes the pages that only define them, such as `SUMMARY.md`.
    pub(in crate::site) fn take(
        documents: &mut Vec<Arc<Document>>,
        config: &Config,
        is_published: impl Fn(&SourcePath) -> bool,
    ) -> Self {
        let rules = &config.project.navigation;
        let list = documents.iter().find(|page| rules.list_page.as_deref() == Some(page.path.as_str()));
        let list = list.and_then(|list| Contents::of_list(list));
        let mut translated = take_translated(documents, config, is_published);

        let mut root = None;
        let mut nested = Vec::new();
        documents.retain(|document| {
            let Some(summary) = Contents::of_summary(document) else { return true };
            if summary.is_whole {
                root = Some(summary);
            } else if !rules.ignores_nested_summaries {
                nested.push(summary);
            }
            false
        });

        let main = root.or_else(|| translated.remove("")).or_else(|| nested.pop()).or(list);
        let main = main.unwrap_or_else(|| config.contents.clone());
        let reads_sidebars = !rules.ignores_sidebar_pages && main == Contents::default();
        let sidebars = reads_sidebars.then(|| sidebar_pages::take_sidebars(documents)).flatten();
        Self { main: sidebars.unwrap_or(main), translated, notes: nested.iter().map(overridden).collect() }
    }

    /// Returns the navigation of the language whose root folder is `home`.
    pub(in crate::site) fn of(&self, home: &str) -> &Contents {
        self.translated.get(home).unwrap_or(&self.main)
    }

    pub(in crate::site) fn all(&self) -> impl Iterator<Item = &Contents> {
        std::iter::once(&self.main).chain(self.translated.values())
    }

    /// Maps the file of each visible page that its summary and the menus omit to the file of that summary.
    pub(in crate::site) fn omitted(&self, site: &Site) -> BTreeMap<String, String> {
        let mut shown =
            BTreeSet::from_iter(site.navigation.listed.values().flatten().filter_map(|entry| entry.page));
        shown.extend(site.menus.pages());

        let others = site.pages.iter().enumerate().filter(|(index, _)| !shown.contains(index));
        let omitted = others.filter_map(|(_, page)| {
            let home = site.home(&page.folder);
            let contents = self.of(home);
            let summary = site
                .navigation
                .summaries
                .iter()
                .find(|summary| contents.is_whole && contents.is_from(&summary.path))?;
            let is_exempt = page.is_borrowed
                || page.is_hidden()
                || page.is_index() && page.folder == home
                || site.visibility(page) == Visibility::Unlisted;
            let document = page.document.as_ref().filter(|_| !is_exempt)?;
            Some((document.path.to_string(), summary.path.to_string()))
        });
        omitted.collect()
    }

    /// Returns the entries to show, by each language's root folder.
    pub(in crate::site) fn listed(&self, site: &Site) -> BTreeMap<String, Vec<NavEntry>> {
        let mut listed = self.main.listed(site);
        for (home, summary) in &self.translated {
            listed.insert(home.clone(), summary.listed_in(site, home));
        }
        listed
    }

    /// Returns a note for each page that a language's own summary lists, but that the language lacks.
    pub(in crate::site) fn untranslated(&self, site: &Site) -> Vec<Diagnostic> {
        let mut notes = Vec::new();
        for (home, summary) in &self.translated {
            let listed = summary.places.keys().filter_map(|path| listed_page(site, path));
            let pages =
                listed.filter_map(|page| Some(&site.pages[site.translation(&site.pages[page], home)?]));
            for page in pages.filter(|page| page.is_borrowed) {
                let message =
                    format!("this summary lists an untranslated page, so `{}` is shown", page.file());
                let note =
                    Diagnostic::warning("ignored-setting", summary.source.name.as_str(), message).note();
                notes.push(
                    note.hint("translate the page, or remove the entry").one_of("untranslated entries"),
                );
            }
        }
        notes
    }
}

fn overridden(summary: &Contents) -> Diagnostic {
    let message = "this summary is ignored because another one defines the navigation";
    let note = Diagnostic::warning("ignored-setting", summary.source.name.as_str(), message).note();
    note.hint("list its pages in the `SUMMARY.md` at the root of the content folder")
}

/// Removes the summaries of single languages from `documents`, and returns them by the language's root folder.
fn take_translated(
    documents: &mut Vec<Arc<Document>>,
    config: &Config,
    is_published: impl Fn(&SourcePath) -> bool,
) -> BTreeMap<String, Contents> {
    let mut summaries = BTreeMap::new();
    if documents.iter().all(|page| summary_tag(&page.path).is_none()) {
        return summaries;
    }

    // Only published pages decide which languages the site has.
    let pages =
        documents.iter().filter(|page| is_published(&page.path) && !page.path.name().starts_with("SUMMARY."));
    let (placed, homes) = languages::placed(pages.cloned().collect(), &Selection::default(), config);
    let sources = BTreeMap::from_iter(placed.iter().map(|page| (page.place.as_str(), &page.document.path)));
    let read = |document: &Document| {
        let tag = summary_tag(&document.path)?;
        let (home, _) = homes.get_key_value(tag).or_else(|| {
            homes.iter().find(|(_, language)| language.eq_ignore_ascii_case(&tag.replace('_', "-")))
        })?;
        let find = |link: &str| match sources.get(normal(home, link).as_str()) {
            Some(source) => source.to_string(),
            None => normal(document.path.folder(), link),
        };
        Some((home.clone(), Contents::of_links(document, true, find)?))
    };

    documents.retain(|document| {
        let Some((home, summary)) = read(document) else { return true };
        summaries.insert(home, summary);
        false
    });
    summaries
}

/// Returns the `de` of `de/SUMMARY.md` or `SUMMARY.de.md`, which may not be a language.
fn summary_tag(path: &SourcePath) -> Option<&str> {
    let path = languages::plain(path);
    path.strip_suffix("/SUMMARY.md").or_else(|| path.strip_circumfix("SUMMARY.", ".md"))
}
