//! Where the content is the project's root, skips the files that its `.gitignore` files exclude, unless a published page
//! links to them. Git's other settings differ between machines, so they don't count.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ignore::gitignore::Gitignore;

use super::take_unlinked;
use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::markdown::Document;
use crate::site::config::Config;
use crate::site::is_draft;
use crate::site::publication::notes::file_list;
use crate::site::publication::{Selection, Verdict};

impl Selection {
    /// Records the files that the `.gitignore` files in `root` and below it exclude. Returns the paths of those files.
    pub(crate) fn read_gitignore_files(&mut self, root: &Path) -> Vec<PathBuf> {
        let mut rules = BTreeMap::<&str, Gitignore>::new();
        let mut ignored = BTreeSet::new();
        let candidates = Vec::from_iter(self.verdicts.keys().filter(|path| self.allows(path)));

        for path in &candidates {
            let slashes = path.as_str().match_indices('/').map(|(slash, _)| slash);
            let ends = Vec::from_iter(slashes.chain([path.as_str().len()]));
            // Nothing in an ignored folder can be included again.
            let is_ignored = ends.iter().enumerate().any(|(depth, &end)| {
                // A deeper file overrides those above it.
                let starts = ends[..depth].iter().rev().map(|slash| slash + 1).chain([0]);
                let mut decisions = starts.filter_map(|start| {
                    let folder = &path.as_str()[..start];
                    let own = rules.entry(folder).or_insert_with(|| Gitignore::new(file_in(root, folder)).0);
                    let decision = own.matched(&path.as_str()[start..end], depth + 1 < ends.len());
                    (!decision.is_none()).then_some(decision.is_ignore())
                });
                decisions.next() == Some(true)
            });
            if is_ignored {
                ignored.insert((*path).clone());
            }
        }

        let files = rules.iter().filter(|(folder, own)| folder.is_empty() || !own.is_empty());
        let files = files.map(|(folder, _)| file_in(root, folder)).collect();
        // A folder of generated pages may ignore all of its own files.
        if candidates.iter().any(|path| path.is_markdown() && !ignored.contains(*path)) {
            self.ignored_by_git = ignored;
        }
        files
    }

    /// Removes the skipped pages from `documents`, and makes the other files depend on a link. Returns a note that names
    /// those pages.
    pub(crate) fn skip_ignored_by_git(
        &mut self,
        documents: &mut Vec<Arc<Document>>,
        config: &Config,
    ) -> Option<Diagnostic> {
        for path in &self.ignored_by_git {
            if let Some(verdict @ Verdict::File) = self.verdicts.get_mut(path) {
                *verdict = Verdict::IfLinked;
            }
        }

        // Nothing links to a generated home page or summary.
        let needs_link = |path: &SourcePath| {
            let is_entry_point = path.folder().is_empty() && (path.is_index() || path.name() == "SUMMARY.md");
            self.ignored_by_git.contains(path)
                && !is_entry_point
                && config.contents.place(path.as_str()).is_none()
        };
        let skipped = take_unlinked(documents, needs_link, |page| !is_draft(page, config));
        for page in &skipped {
            self.verdicts
                .insert(page.path.clone(), Verdict::withheld("Git ignores it, and no page links to it"));
            self.withheld_texts.insert(page.path.clone(), Arc::clone(&page.text));
        }

        let names = Vec::from_iter(skipped.iter().map(|page| page.path.as_str()));
        let message = format!("pages that `.gitignore` excludes are not published: {}", file_list(&names));
        let note = Diagnostic::warning("ignored-setting", *names.first()?, message).note();
        Some(note.hint("to publish one, link to it from a published page"))
    }
}

fn file_in(root: &Path, folder: &str) -> PathBuf {
    root.join(folder).join(".gitignore")
}
