//! Sidebars that are pages with nothing but a list of links, as in docsify.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::{Contents, MISSING_ENTRIES, MISSING_HINT, MISSING_MAX, UnlistedPages};
use crate::base::files::path::normal;
use crate::markdown::{Document, Kind, Node};
use crate::site::{join, parent};

/// Removes the docsify sidebar pages from `documents` and combines them into one navigation, outermost folder first.
/// Returns `None` if the sidebars link to no page.
pub(super) fn take_sidebars(documents: &mut Vec<Arc<Document>>) -> Option<Contents> {
    let (mut sidebars, pages): (Vec<_>, Vec<_>) =
        documents.iter().cloned().partition(|page| is_sidebar(page));
    sidebars.sort_by_key(|sidebar| sidebar.path.as_str().matches('/').count());
    let paths: BTreeSet<&str> = pages.iter().map(|page| page.path.as_str()).collect();
    let (mut contents, mut unresolved) = (Contents::whole(), Vec::new());
    for sidebar in &sidebars {
        contents.add_list(sidebar, |link, written| {
            let written = written.split('?').next().unwrap_or_default().trim_start_matches('/');
            // Links are relative to docsify's `index.html`, which may be in the sidebar's folder or in any ancestor.
            let folders = std::iter::successors(Some(sidebar.path.folder()), |folder| parent(folder));
            let mut candidates = folders
                .map(|folder| normal(folder, written))
                .flat_map(|path| [format!("{path}.md"), join(&path, "README.md"), path]);
            candidates.find(|path| paths.contains(path.as_str())).unwrap_or_else(|| {
                if unresolved.len() == MISSING_MAX || written.is_empty() || written.contains(':') {
                    return String::new();
                }
                let message = format!("the navigation lists `{written}`, but that page does not exist");
                let problem = sidebar.warning("dead-link", link.span.clone(), message).about(written);
                let path = normal(sidebar.path.folder(), written);
                unresolved.push((path.clone(), problem.hint(MISSING_HINT).one_of(MISSING_ENTRIES)));
                path
            })
        });
    }
    let contents = contents.into_sidebar(UnlistedPages::Added, unresolved)?;
    *documents = pages;
    Some(contents)
}

fn has_text_outside_lists(nodes: &[Node]) -> bool {
    nodes.iter().any(|node| match node.kind {
        Kind::Text(_) => true,
        Kind::List(_) => false,
        _ => has_text_outside_lists(&node.children),
    })
}

/// Whether a page is a sidebar. A page that merely describes sidebars is not one, because it also has a title or prose.
fn is_sidebar(document: &Document) -> bool {
    match document.path.name() {
        "_sidebar.md" => true,
        "sidebar.md" => {
            document.title_id.is_empty()
                && document.fences.is_empty()
                && !has_text_outside_lists(&document.body())
        }
        _ => false,
    }
}
