//! Navigation entries that select pages with a pattern, such as `decisions/0*.md`.

use std::sync::Arc;

use super::{Contents, Entry};
use crate::base::files::glob::{PatternSyntax, Patterns};
use crate::base::web::url::is_address;
use crate::markdown::Document;

impl Contents {
    /// Replaces each pattern with the pages that it matches and no other entry lists, in the order of their paths. A
    /// pattern's label becomes a group. A pattern that matches nothing is kept, to be reported as a missing page.
    pub(in crate::site) fn expand_wildcards(&mut self, documents: &[Arc<Document>]) {
        let is_pattern = |entry: &Entry| entry.path.contains('*') && !is_address(&entry.path);
        if !self.entries.iter().any(is_pattern) {
            return;
        }
        let mut paths: Vec<_> = documents.iter().map(|document| document.path.as_str()).collect();
        paths.sort_unstable();
        let written = std::mem::take(&mut self.places);
        for entry in std::mem::take(&mut self.entries) {
            let pattern =
                is_pattern(&entry).then(|| Patterns::new(PatternSyntax::Glob, vec![entry.path.clone()]).ok());
            let matching = pattern
                .flatten()
                .map(|pattern| Vec::from_iter(paths.iter().filter(|path| pattern.matches(path))));
            let Some(matching) = matching.filter(|paths| !paths.is_empty()) else {
                if written.contains_key(&entry.path) {
                    self.places.insert(entry.path.clone(), self.entries.len());
                }
                self.entries.push(entry);
                continue;
            };
            let indent = entry.indent + usize::from(entry.name.is_some());
            if entry.name.is_some() {
                self.entries.push(Entry { path: String::new(), ..entry });
            }
            for path in matching.into_iter().filter(|path| !written.contains_key(**path)) {
                self.add((*path).to_owned(), None, indent);
            }
        }
    }
}
