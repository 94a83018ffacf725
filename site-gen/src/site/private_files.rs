//! Withholds the images and downloads that only unpublished text mentions, such as the figures of a draft.
//!
//! Files are recognized by name, so that a mention counts in any syntax.

use std::collections::BTreeSet;
use std::sync::Arc;

use foldhash::HashSet;

use super::config::Config;
use super::host_files::is_host_file;
use super::publication::{Selection, Verdict};
use super::source::{SourceTree, Theme};
use super::{Page, Site, is_draft, linked_files};
use crate::Diagnostic;
use crate::base::path::SourcePath;
use crate::base::url::decoded;
use crate::markdown::Document;

const REASON: &str = "only unpublished text refers to it";

/// Returns the words of a text, with paths split into their names. Of a name with spaces, only the last word is returned.
pub(super) fn words(text: &str) -> impl Iterator<Item = String> {
    let is_separator = |c: char| c.is_whitespace() || "/\\()<>[]{}\"'`#?=,;:|*".contains(c);
    let words =
        text.split(is_separator).map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty());
    words.filter_map(move |word| decoded(word).rsplit(is_separator).next().map(str::to_owned))
}

/// Returns the words of a text that look like file names with an extension.
pub(super) fn names(text: &str) -> impl Iterator<Item = String> {
    text.split_whitespace()
        .filter(|part| part.contains('.'))
        .flat_map(words)
        .filter(|word| word.contains('.'))
}

/// Returns the texts of the drafts, and the comments and other hidden parts of the remaining pages.
pub(crate) fn hidden_texts(documents: &[Arc<Document>], config: &Config) -> Vec<Arc<str>> {
    let texts = documents.iter().flat_map(|document| match is_draft(document, config) {
        true => vec![Arc::clone(&document.text)],
        false => hidden_parts(document).map(Arc::from).collect(),
    });
    texts.collect()
}

fn hidden_parts(document: &Document) -> impl Iterator<Item = &str> {
    let ranges = document.hidden.iter().map(|(range, _)| range).chain(&document.comments);
    ranges.filter_map(|range| document.text.get(range.clone()))
}

/// Returns the words that a page publishes, and those that its source has more often than its hidden parts do.
fn visible_words(document: &Document) -> Vec<String> {
    let mut hidden = foldhash::HashMap::<String, usize>::default();
    hidden_parts(document).flat_map(words).for_each(|name| *hidden.entry(name).or_default() += 1);
    let is_visible =
        |name: &String| hidden.get_mut(name).filter(|count| **count > 0).map(|count| *count -= 1).is_none();
    let published = document.published_text();
    words(&document.text).filter(is_visible).chain(words(&published)).collect()
}

impl Selection {
    /// Records the names that withheld pages mention, before those pages are discarded.
    pub(crate) fn note_withheld_references(&mut self, tree: &SourceTree) {
        let withheld = tree.pages.iter().filter(|(path, _)| !self.allows(path));
        self.mentioned_by_withheld = withheld.flat_map(|(_, text)| names(text)).collect();
    }
}

impl Site {
    /// Removes each file that `hidden` or a withheld page mentions, unless a published page or file mentions it too.
    /// Another generator's project is left alone, because that generator decides which files are copied.
    pub(crate) fn withhold_private_files(
        &mut self,
        hidden: &[Arc<str>],
        config: &Config,
        theme: &Theme,
    ) -> Vec<Diagnostic> {
        let mut linked = linked_files(self.pages.iter().chain(&self.not_found));
        linked.extend(self.menus.files());
        let unlinked =
            self.files.keys().filter(|path| !linked.contains(path.as_str()) && !is_host_file(path));
        let mut private: Vec<_> =
            unlinked.filter_map(|path| Some((path.clone(), names(path).last()?))).collect();
        if self.has_tool || private.is_empty() {
            return Vec::new();
        }
        let mentioned: BTreeSet<_> = hidden.iter().flat_map(|text| names(text)).collect();
        private.retain(|(_, name)| {
            mentioned.contains(name) || self.selection.mentioned_by_withheld.contains(name)
        });
        if private.is_empty() {
            return Vec::new();
        }
        let public = self.mentioned_names(|_| true, |_| true, config, theme);
        let notes = private.into_iter().filter(|(_, name)| !public.contains(name)).map(|(path, _)| {
            self.files.remove(&path);
            self.selection.verdicts.insert(SourcePath::new(&path), Verdict::withheld(REASON));
            let note = Diagnostic::warning(
                "ignored-setting",
                path,
                format!("this file is withheld because {REASON}"),
            );
            note.hint("to publish it, link to it from a published page").one_of("such files").note()
        });
        notes.collect()
    }

    /// Returns the words of the settings and templates, and of the pages and files that the two predicates accept.
    pub(super) fn mentioned_names(
        &self,
        is_public: impl Fn(&Page) -> bool,
        is_public_file: impl Fn(&str) -> bool,
        config: &Config,
        theme: &Theme,
    ) -> HashSet<String> {
        let in_files =
            self.files.iter().filter(|(path, _)| is_public_file(path)).flat_map(|(path, bytes)| {
                // Drawing programs store a file's name in the file.
                let own = words(path).last();
                std::str::from_utf8(bytes)
                    .into_iter()
                    .flat_map(words)
                    .filter(move |name| Some(name) != own.as_ref())
            });
        let settings =
            format!("{:?}{:?}{:?}", config.branding, config.project.includes.variables, self.listed);
        let statics = theme.statics.iter().filter(|(path, _)| is_public_file(path));
        let statics = statics.filter_map(|(_, bytes)| std::str::from_utf8(bytes).ok());
        let texts = statics.chain(theme.templates.values().chain([&settings]).map(String::as_str));
        let pages = self.pages.iter().chain(&self.not_found).filter(|page| is_public(page));
        let in_pages = pages.filter_map(|page| page.document.as_deref()).flat_map(visible_words);
        let mut mentioned: HashSet<_> = in_pages.chain(in_files).chain(texts.flat_map(words)).collect();
        mentioned.extend(self.menus.files().flat_map(words));
        mentioned
    }
}
