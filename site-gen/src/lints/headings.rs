//! `duplicate-heading` and `skipped-level`: problems that make a page's outline hard to navigate.

use foldhash::HashSet;

use crate::Diagnostic;
use crate::markdown::Document;
use crate::site::Site;
use crate::site::cache::Cache;

pub(super) fn check(site: &Site, cache: &Cache) -> Vec<Diagnostic> {
    let documents = site.pages.iter().filter_map(|page| page.document.as_deref());
    documents
        .flat_map(|document| cache.in_memory(super::inputs("outline", document).key(), || outline(document)))
        .collect()
}

fn outline(document: &Document) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    // `above` holds the current heading's ancestors. `seen` holds the path to each earlier heading, for detecting
    // duplicates.
    let mut above: Vec<(u8, &str)> = Vec::new();
    let mut seen = HashSet::default();
    let mut repeated = Vec::new();
    let mut reported_parents = HashSet::default();

    for heading in &document.headings {
        while above.last().is_some_and(|(level, _)| *level >= heading.level) {
            above.pop();
        }
        if let Some((level, parent)) = above.last().filter(|(level, _)| heading.level > level + 1)
            && reported_parents.insert(above.clone())
        {
            let message = format!(
                "heading `{}` is at level {}, but its parent `{parent}` is at level {level}",
                heading.text, heading.level
            );
            let hint =
                format!("start the heading with {} `#` characters so that no level is skipped", level + 1);
            found.push(
                document
                    .warning("skipped-level", heading.span.clone(), message)
                    .about(&heading.text)
                    .hint(hint),
            );
        }

        above.push((heading.level, &heading.text));
        // Compare only sibling headings, because different sections may share a subheading, such as `Answer` in a quiz.
        // Headings below level 3 aren't in the outline.
        if heading.level <= 3 && !seen.insert(above.clone()) {
            let message = format!("duplicate heading `{}` in the same section", heading.text);
            let hint = format!("its anchor is `#{}`; give the heading a unique name", heading.id);
            repeated.push(document.warning("duplicate-heading", heading.span.clone(), message).hint(hint));
        }
    }

    // A single duplicate heading is probably a mistake. Several are probably intentional, as with overloads in a
    // generated reference.
    if repeated.len() == 1 {
        found.append(&mut repeated);
    }
    found
}
