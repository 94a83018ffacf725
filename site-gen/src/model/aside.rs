//! Markdown of a plain repository that isn't written for its readers: other people's packages, patterns for new pages, and notes for programs.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::linked_path;
use crate::Diagnostic;
use crate::parse::Document;

/// Whether a file is such, by its path.
pub(crate) fn is_aside(path: &str) -> bool {
    let (folders, name) = path.rsplit_once('/').unwrap_or(("", path));
    ["AGENTS.md", "CLAUDE.md"].contains(&name)
        || folders.split('/').any(|folder| ["archetypes", "third_party", "vendor"].contains(&folder))
}

/// Takes those pages away that no link leads to from the others, and says so.
pub(crate) fn set_aside(documents: &mut Vec<Arc<Document>>) -> Vec<Diagnostic> {
    let (aside, mut waiting): (Vec<_>, Vec<_>) =
        documents.iter().cloned().partition(|document| is_aside(document.path.as_str()));
    let mut aside: BTreeMap<_, _> = aside.iter().map(|document| (document.path.as_str(), document)).collect();
    while let Some(document) = waiting.pop().filter(|_| !aside.is_empty()) {
        for link in &document.links {
            let written = link.destination.split(['#', '?']).next().unwrap_or_default();
            let path =
                linked_path(if written.starts_with('/') { "" } else { document.path.folder() }, written);
            for ending in ["", ".md", "/README.md", "/index.md"] {
                waiting.extend(aside.remove(format!("{path}{ending}").as_str()).cloned());
            }
        }
    }
    documents.retain(|document| !aside.contains_key(document.path.as_str()));
    let message = "this isn't written for the project's readers, and is left out";
    let told = aside.into_keys().map(|path| Diagnostic::warning("unsupported", path, message));
    told.map(|problem| problem.hint("link to it from a page to have it published").note()).collect()
}
