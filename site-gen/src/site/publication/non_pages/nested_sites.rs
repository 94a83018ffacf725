//! In a build without a configuration, skips the files that a site in a subfolder keeps outside its content folder,
//! unless a published page links to them.

use std::sync::Arc;

use super::{is_non_documentation, take_unlinked};
use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::markdown::Document;
use crate::site::config::Config;
use crate::site::publication::withhold::patterns_for;
use crate::site::publication::{Selection, Verdict};
use crate::site::{Site, is_draft};

const REASON: &str = "it is outside the content folder of the `site.toml` that it belongs to";

impl Selection {
    /// Removes the skipped pages from `documents`, and makes the other files depend on a link.
    pub(crate) fn skip_nested_files(&mut self, documents: &mut Vec<Arc<Document>>, config: &Config) {
        if self.outside_nested_content.is_empty() {
            return;
        }

        // A page such as `tests/key.md` may have been kept for a link from a page that is now skipped.
        let needs_link = |path: &SourcePath| {
            self.outside_nested_content.contains(path)
                || config.project.pages.skips_non_documentation && is_non_documentation(path.as_str())
        };
        for page in take_unlinked(documents, needs_link, |page| !is_draft(page, config)) {
            let is_nested = self.outside_nested_content.contains(&page.path);
            let reason = if is_nested { REASON } else { "no published page refers to it" };
            self.verdicts.insert(page.path.clone(), Verdict::withheld(reason));
            self.withheld_texts.insert(page.path.clone(), Arc::clone(&page.text));
        }

        for path in &self.outside_nested_content {
            if let Some(verdict @ Verdict::File) = self.verdicts.get_mut(path) {
                *verdict = Verdict::IfLinked;
            }
        }
    }
}

impl Site {
    fn skipped_nested_files(&self) -> impl Iterator<Item = &SourcePath> {
        self.publication.selection.outside_nested_content.iter().filter(|path| !self.publishes_source(path))
    }

    /// Returns a note for each skipped file. If all of the build's files need links anyway, only pages get one.
    pub(crate) fn nested_file_notes(&self, needs_links: bool) -> Vec<Diagnostic> {
        let reported = self.skipped_nested_files().filter(|path| path.is_markdown() || !needs_links);
        let notes = reported.map(|path| {
            let message = format!("this file is not published because {REASON}");
            let note = Diagnostic::warning("ignored-setting", path.as_str(), message).note();
            note.hint("to publish it, link to it from a published page").one_of("files of nested sites")
        });
        notes.collect()
    }

    /// Returns the `[withhold]` patterns for the skipped files. A folder that has no other files gets one pattern.
    pub(crate) fn nested_file_patterns(&self) -> Vec<String> {
        patterns_for(&self.skipped_nested_files().collect(), self.publication.selection.verdicts.keys())
    }
}
