//! Markdown of a plain repository that isn't written for its readers: other people's packages, patterns for new pages, data of
//! tests, and notes for programs. And in another tool's project, what is only a part of other pages.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use foldhash::HashSet;

use super::navigation::take_contents;
use crate::Diagnostic;
use crate::base::path::SourcePath;
use crate::base::path::linked_path;
use crate::markdown::Document;
use crate::site::config::Config;

const FOLDERS: [&str; 9] = [
    "__snapshots__",
    "__tests__",
    "archetypes",
    "fixtures",
    "test",
    "testdata",
    "tests",
    "third_party",
    "vendor",
];

/// Whether a file is such, by its path.
pub(crate) fn is_non_documentation(path: &str) -> bool {
    let (folders, name) = path.rsplit_once('/').unwrap_or(("", path));
    ["AGENTS.md", "CLAUDE.md"].contains(&name) || folders.split('/').any(|folder| FOLDERS.contains(&folder))
}

/// Takes those pages away that no link leads to from the others, and says so.
pub(crate) fn remove_non_documentation(documents: &mut Vec<Arc<Document>>) -> Vec<Diagnostic> {
    let (aside, mut waiting): (Vec<_>, Vec<_>) =
        documents.iter().cloned().partition(|document| is_non_documentation(document.path.as_str()));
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
    let message = "this file is not published because it does not appear to be documentation for readers";
    let reported = aside.into_keys().map(|path| Diagnostic::warning("unsupported", path, message));
    reported.map(|problem| problem.hint("to publish it, link to it from a page").note()).collect()
}

/// Takes away what pages have `brought` in, unless it is meant as a page, too. To mdBook only its summary can say so.
pub(crate) fn remove_partials(
    documents: &mut Vec<Arc<Document>>,
    brought: &BTreeSet<SourcePath>,
    config: &Config,
) -> Vec<Diagnostic> {
    if !config.project.has_tool() || brought.is_empty() {
        return Vec::new();
    }
    let mut all = documents.clone();
    let contents = take_contents(&mut all, config);
    let is_book = config.project.pages.summary_defines_pages && all.len() < documents.len();
    // Links aren't resolved yet. By names alone, a part may stay a page, and no page is lost.
    let links = all.iter().flat_map(|document| &document.links).map(|link| link.destination.as_str());
    let mentions = config.project.navigation.mentions.iter().map(String::as_str);
    let named: HashSet<String> = links.chain(mentions).map(name_in).collect();
    let is_page = |Document { path, front_matter, .. }: &Document| {
        contents.place(path.as_str()).is_some()
            || path.name() == "SUMMARY.md"
            || path.is_index() && (!is_book || path.folder().is_empty())
            || !is_book && (front_matter.title.is_some() || named.contains(&name_in(path.name())))
    };
    let parts = documents.extract_if(.., |document| brought.contains(&document.path) && !is_page(document));
    let reported = parts.map(|part| {
        let message =
            "this file is not published as a separate page because it is only included by other pages";
        let problem = Diagnostic::warning("unsupported", part.path.as_str(), message).note();
        // Nor would the other tool have published it.
        let is_advice = is_book || part.path.as_str().split('/').any(|name| name.starts_with('_'));
        Diagnostic { is_advice, ..problem.hint("to publish it, add it to the navigation") }
    });
    reported.collect()
}

/// `../a/Name.md#part` → `name`.
fn name_in(address: &str) -> String {
    let path = linked_path("", address.split(['#', '?']).next().unwrap_or_default());
    path.rsplit('/').next().and_then(|name| name.split('.').next()).unwrap_or_default().to_lowercase()
}
