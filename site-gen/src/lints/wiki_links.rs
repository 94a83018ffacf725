//! `dead-link` and `link-syntax`: a wiki link has no target, or does less than it would in a wiki.

use crate::Diagnostic;
use crate::markdown::{Document, WikiFault};
use crate::site::{Site, TOLERATED_LINKS};

pub(super) fn check(site: &Site, document: &Document) -> impl Iterator<Item = Diagnostic> {
    document.wiki_links.iter().filter_map(|link| {
        let fault = link.fault.as_ref()?;
        let (problem, hint, group) = describe(fault);
        let rule = if fault.is_dead() { "dead-link" } else { "link-syntax" };
        let message = format!("`{}` {problem}", link.written);
        let warning = document.warning(rule, link.span.clone(), message).hint(hint).one_of(group);
        let warning = if fault.is_dead() { warning.about(&link.written) } else { warning };
        Some(match fault {
            WikiFault::Withheld(path) if site.tolerates_links_to(path) => {
                warning.one_of(TOLERATED_LINKS).minor_note()
            }
            _ if fault.is_dead() => warning,
            _ => warning.note(),
        })
    })
}

/// Returns the end of a fault's message, its hint, and the label that groups such diagnostics.
fn describe(fault: &WikiFault) -> (String, &'static str, &'static str) {
    match fault {
        WikiFault::Missing(name, other) => (
            match other {
                Some(other) => format!("is broken: no page or attachment is named `{name}` or `{other}`"),
                None => format!("is broken: no page or attachment is named `{name}`"),
            },
            "correct the name, or create the file",
            "wiki links to missing files",
        ),
        WikiFault::Withheld(path) => (
            format!("points to `{path}`, which is not published"),
            "run `site-gen files` to see why, or remove this link",
            "wiki links to withheld files",
        ),
        WikiFault::Ambiguous(paths) => (
            format!("is ambiguous: it matches `{}`", paths.join("` and `")),
            "start the link with the file's folder and exact name",
            "ambiguous wiki links",
        ),
        WikiFault::EmbeddedPage => (
            "is shown as a link because pages are not embedded".to_owned(),
            "remove the `!`, or insert the text with `{{#include FILE}}`",
            "embedded pages",
        ),
        WikiFault::BlockReference => (
            "leads to the top of its page, where the block's id is shown as text".to_owned(),
            "link to a heading instead, and remove the id",
            "links to blocks",
        ),
    }
}
