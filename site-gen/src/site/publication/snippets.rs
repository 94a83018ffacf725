//! Tracks which pages include each file, and withholds the Markdown files that only unpublished text includes or lists.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::non_pages::{Roles, take_unlinked};
use super::private_files::destinations;
use super::{Selection, Verdict};
use crate::Diagnostic;
use crate::base::files::path::{SourcePath, linked_path};
use crate::markdown::{Document, active_directives, commented_includes, includes};
use crate::site::config::Config;
use crate::site::is_draft;
use crate::site::source::SourceTree;

/// For each included file, the pages that include it.
pub(crate) type Includers = BTreeMap<SourcePath, BTreeSet<SourcePath>>;

impl Selection {
    /// Records the pages that withheld pages include, before the withheld ones are discarded.
    pub(crate) fn note_withheld_includes(&mut self, tree: &SourceTree) {
        let withheld = Vec::from_iter(tree.pages.iter().filter(|(path, _)| {
            // A file that a naming convention ignores is usually a part of published pages.
            matches!(self.verdicts.get(path), Some(Verdict::Draft | Verdict::Withheld(_)))
        }));
        for (path, text) in withheld {
            let commented = commented_includes(text, false);
            let written = includes(text).chain(active_directives(text, false));
            for include in written.filter(|include| !commented.contains(include.file)) {
                let places =
                    [path.folder(), ""].map(|folder| SourcePath::new(linked_path(folder, include.file)));
                if let Some(file) = places.into_iter().find(|file| tree.pages.contains_key(file)) {
                    self.includers.entry(file).or_default().insert(path.clone());
                }
            }
        }
    }

    /// Returns the pages that include `file`, directly or through snippets.
    pub(in crate::site) fn including_pages(&self, file: &SourcePath) -> BTreeSet<&SourcePath> {
        let mut found = BTreeSet::new();
        let mut waiting = Vec::from_iter(self.includers.get(file));
        while let Some(includers) = waiting.pop() {
            let snippets =
                includers.iter().filter(|path| found.insert(*path) && self.snippets.contains(*path));
            waiting.extend(snippets.filter_map(|path| self.includers.get(path)));
        }
        found.retain(|path| !self.snippets.contains(*path));
        found
    }

    /// Whether a file is withheld because only unpublished text includes or lists it.
    pub(crate) fn withholds_snippet(&self, file: &SourcePath) -> bool {
        self.snippets.contains(file) && !self.allows(file)
    }

    /// Finds the snippets among `documents`, and withholds the files that only unpublished text includes, unless they are
    /// evidently public. Returns a note for each.
    pub(crate) fn withhold_snippets(
        &mut self,
        documents: &[Arc<Document>],
        config: &Config,
    ) -> Vec<Diagnostic> {
        let hidden_includes = self.passages.hidden_includes.clone();
        if self.includers.is_empty() && hidden_includes.is_empty() {
            return Vec::new();
        }

        let (drafts, published): (Vec<_>, Vec<_>) =
            documents.iter().partition(|document| is_draft(document, config));
        let drafts = BTreeSet::from_iter(drafts.into_iter().map(|draft| &draft.path));
        let roles = Roles::of(published.iter().copied().cloned().collect(), config);

        let included = Vec::from_iter(published.into_iter().filter(|document| {
            let path = &document.path;
            (self.includers.contains_key(path) || hidden_includes.contains_key(path)) && self.allows(path)
        }));
        self.snippets = included
            .iter()
            .filter(|document| roles.is_snippet(document))
            .map(|document| document.path.clone())
            .collect();

        let mut notes = Vec::new();
        for document in included {
            let depends_on_include =
                self.snippets.contains(&document.path) || !roles.is_evidently_public(document);
            if depends_on_include {
                self.published_by_include.insert(document.path.clone());
            }

            let pages = self.including_pages(&document.path);
            let is_private = pages.iter().all(|page| drafts.contains(page) || !self.allows(page));
            // A public page may include another part of the same file.
            let reason = match (hidden_includes.get(&document.path), pages.first()) {
                (Some(page), _) => format!("private text in `{page}` includes it"),
                (None, Some(page)) if is_private => {
                    format!("only unpublished pages such as `{page}` include it")
                }
                (None, _) => continue,
            };
            if depends_on_include {
                notes.push(self.withhold_page(document, reason));
            }
        }
        notes
    }

    /// Withholds the pages whose entries in a `SUMMARY.md` are commented out, unless public text links to them. Returns a
    /// note for each.
    pub(crate) fn withhold_commented_entries(
        &mut self,
        documents: &[Arc<Document>],
        config: &Config,
    ) -> Vec<Diagnostic> {
        let mut commented = BTreeSet::new();
        for summary in documents.iter().filter(|document| document.path.name() == "SUMMARY.md") {
            let comments = summary.comments.iter().filter_map(|range| summary.text.get(range.clone()));
            commented
                .extend(comments.flat_map(destinations).map(|path| linked_path(summary.path.folder(), path)));
        }
        if commented.is_empty() || config.unlisted_chapters {
            return Vec::new();
        }

        let mut published =
            Vec::from_iter(documents.iter().filter(|document| !is_draft(document, config)).cloned());
        let roles = Roles::of(published.clone(), config);
        let is_home = |path: &SourcePath| path.is_index() && path.folder().is_empty();
        let needs_link = |path: &SourcePath| {
            commented.contains(path.as_str()) && !is_home(path) && !roles.is_in_menu(path)
        };

        let mut notes = Vec::new();
        for page in take_unlinked(&mut published, needs_link, |_| true) {
            if self.allows(&page.path) {
                notes
                    .push(self.withhold_page(&page, "its entry in `SUMMARY.md` is commented out".to_owned()));
            }
        }
        notes
    }

    /// Withholds a parsed page for a `reason`, and returns a note that says so.
    fn withhold_page(&mut self, Document { path, text, .. }: &Document, reason: String) -> Diagnostic {
        let message = format!("this file is withheld because {reason}");
        self.snippets.insert(path.clone());
        self.verdicts.insert(path.clone(), Verdict::Withheld(reason));
        self.withheld_texts.insert(path.clone(), Arc::clone(text));

        let note = Diagnostic::warning("ignored-setting", path.as_str(), message).one_of("such files").note();
        note.hint("to publish it, link to it from a published page")
    }
}
