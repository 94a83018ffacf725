//! `question`: a question's ID or former position (`data-was`) would cause a reader's saved answer to be lost or
//! attached to the wrong question.

use std::collections::BTreeMap;

use crate::markdown::{Document, Node, QUESTION, QuestionId, descendants};
use crate::site::{Page, Site};
use crate::{Diagnostic, Severity};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    // The most recent file to use each question ID or former position (`data-was`). The keys include the language,
    // because a translation may reuse those of its original.
    let mut ids = BTreeMap::new();
    let mut former_positions = BTreeMap::new();

    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = page.document.as_deref() else { continue };
        let language = site.home(&page.folder);
        for question in &document.question_ids {
            if let Some(first) = ids.insert((language, &question.id), &document.path) {
                let message = format!("the question id `{}` is also used in `{first}`", question.id);
                found.push(error(document, question, message).hint("give each question its own id"));
            }

            let Some(was) = &question.was else { continue };
            let key = was.key(site.original_url(page));
            if let Some(first) = former_positions.insert((language, key.clone()), &document.path) {
                let message = format!("a question in `{first}` also claims to have been at `{key}`");
                found.push(error(document, question, message).hint("correct one of the `data-was` values"));
            }
            found.extend(check_former_page(site, page, document, question));
        }
    }
    found
}

/// Reports a question whose former page is unknown, or whose former position now holds a question without an id.
fn check_former_page(
    site: &Site,
    page: &Page,
    document: &Document,
    question: &QuestionId,
) -> Option<Diagnostic> {
    let was = question.was.as_ref()?;
    let url = was.page.as_deref().unwrap_or_else(|| site.original_url(page));
    let is_former = |other: &&Page| {
        site.original_url(other) == url && site.home(&other.folder) == site.home(&page.folder)
    };

    let Some(former) = site.pages.iter().find(is_former) else {
        let is_known = site.redirects.contains_key(url) || site.pages.iter().any(|other| other.url == url);
        if is_known {
            return None;
        }
        let message = format!("`data-was` names `{url}`, which is neither a page nor an alias");
        let hint = "correct the URL; if the page was removed or renamed, add its URL to the `aliases` of another page";
        return Some(document.warning(QUESTION, question.span.clone(), message).hint(hint));
    };

    let former = former.document.as_deref().filter(|former| former.question_id(&was.position).is_none())?;
    if !descendants(&former.body()).filter_map(Node::question).any(|place| place.to_string() == was.position)
    {
        return None;
    }

    let message = format!(
        "the question that is now `{}` in `{}` has no id, so it would share this question's saved answers",
        was.position, former.path
    );
    let hint = "give it a `data-question-id` too, and a `data-was` if readers have answered it elsewhere";
    Some(error(document, question, message).hint(hint))
}

fn error(document: &Document, question: &QuestionId, message: String) -> Diagnostic {
    Diagnostic { severity: Severity::Error, ..document.warning(QUESTION, question.span.clone(), message) }
}
