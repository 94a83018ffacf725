//! Tracks which pages include each file, and withholds the snippets that only unpublished pages include.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::non_pages::Roles;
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

    /// Whether a file is a snippet that only unpublished pages include.
    pub(crate) fn withholds_snippet(&self, file: &SourcePath) -> bool {
        self.snippets.contains(file) && !self.allows(file)
    }

    /// Finds the snippets among `documents`, and withholds those that only unpublished pages include. Returns a note
    /// for each, and an error for each other file that only they include, unless it is evidently public.
    pub(crate) fn withhold_snippets(
        &mut self,
        documents: &[Arc<Document>],
        config: &Config,
    ) -> Vec<Diagnostic> {
        if self.includers.is_empty() {
            return Vec::new();
        }

        let (drafts, published): (Vec<_>, Vec<_>) =
            documents.iter().partition(|document| is_draft(document, config));
        let drafts = BTreeSet::from_iter(drafts.into_iter().map(|draft| &draft.path));
        let roles = Roles::of(published.iter().copied().cloned().collect(), config);

        let included =
            Vec::from_iter(published.into_iter().filter(|document| {
                self.includers.contains_key(&document.path) && self.allows(&document.path)
            }));
        self.snippets = included
            .iter()
            .filter(|document| roles.is_snippet(document))
            .map(|document| document.path.clone())
            .collect();

        let mut notes = Vec::new();
        for document @ Document { path, text, .. } in included.into_iter().map(Arc::as_ref) {
            let pages = self.including_pages(path);
            let is_private = pages.iter().all(|page| drafts.contains(page) || !self.allows(page));
            let Some(example) = pages.first().filter(|_| is_private) else { continue };

            let reason = format!("only unpublished pages such as `{}` include it", example.as_str());
            if self.snippets.contains(path) {
                let message = format!("this file is withheld because {reason}");
                self.verdicts.insert(path.clone(), Verdict::Withheld(reason));
                self.withheld_texts.insert(path.clone(), Arc::clone(text));
                let note =
                    Diagnostic::warning("ignored-setting", path.as_str(), message).one_of("such snippets");
                notes.push(note.hint("to publish it, link to it from a published page").note());
            } else if !roles.is_evidently_public(document) {
                let message = format!("this file would become a page, although {reason}");
                let hint = "to keep it private, add `draft: true` to its front matter; to publish it, add `draft: false`";
                notes
                    .push(Diagnostic::error("access-rule", path.as_str(), message).at(text, 0..0).hint(hint));
            }
        }
        notes
    }
}
