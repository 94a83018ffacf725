//! `external-image`: an image lies on another site, where the pages' policy doesn't let them fetch it.

use std::ops::Range;

use crate::Diagnostic;
use crate::model::{Site, Target};

/// What the addresses of badges and buttons have in them.
const BADGES: [&str; 10] = [
    "shields.io/",
    "badge",
    "/license/",
    "travis-ci.",
    "codecov.io/",
    "coveralls.io/",
    "button",
    "powered-by",
    "get-it-from",
    "get-it-on",
];

/// So many bytes behind an image's address are looked through for the end of a link around it.
const BEHIND_MAX: usize = 300;

/// The most pixels of an icon's side.
const ICON_MAX: u32 = 48;

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        for (link, target) in document.links.iter().zip(&page.targets) {
            let Target::Blocked(_) = target else { continue };
            // A badge shows its words, and a copy of it would go stale: there is nothing to do.
            let address = link.destination.to_lowercase().replace('_', "-");
            if BADGES.iter().any(|sign| address.contains(sign)) {
                continue;
            }
            let tag = tag_around(&document.text, &link.span);
            let message = match ["source", "video", "audio"].iter().any(|name| tag.starts_with(name)) {
                true => format!("`{}` lies on another site, and isn't played in the page", link.destination),
                false => format!("image `{}` lies on another site, and is shown as a link", link.destination),
            };
            let hint = "copy it into the content folder: pages fetch nothing from elsewhere";
            let problem = document.warning("external-image", link.span.clone(), message).hint(hint);
            // In a link it is most likely a button, which still leads where it did.
            found.push(match ends_a_link(document.text.get(link.span.end..).unwrap_or_default()) {
                true => problem.one_of("images in links").note(),
                false if is_icon(tag) => problem.one_of("icons").note(),
                false => problem.one_of("images on other sites"),
            });
        }
    }
    found
}

/// Whether the text behind an image's address closes the image and then a link, in Markdown or in HTML.
fn ends_a_link(behind: &str) -> bool {
    let behind = &behind[..behind.floor_char_boundary(BEHIND_MAX)];
    let rest = behind.split_once([')', '>']).unwrap_or_default().1.trim_start();
    [behind, rest].iter().any(|rest| ["](", "][", "</a>"].iter().any(|end| rest.starts_with(end)))
}

/// What stands between the brackets of the tag that an address is in; empty in Markdown.
fn tag_around<'a>(text: &'a str, address: &Range<usize>) -> &'a str {
    let [from, start, to] =
        [address.start.saturating_sub(BEHIND_MAX), address.start, address.end + BEHIND_MAX]
            .map(|at| text.floor_char_boundary(at));
    let open =
        text[from..start].rfind('<').map(|at| from + at + 1).filter(|open| !text[*open..start].contains('>'));
    open.and_then(|open| text[open..to].split('>').next()).unwrap_or_default()
}

fn is_icon(tag: &str) -> bool {
    let sizes = tag
        .split_whitespace()
        .filter_map(|word| word.strip_prefix("width=").or(word.strip_prefix("height=")));
    let pixels =
        sizes.map(|size| size.trim_matches(['"', '\'', '/', '{', '}']).trim_end_matches("px").parse());
    pixels.map(|pixels| pixels.unwrap_or(u32::MAX)).max().is_some_and(|pixels| pixels <= ICON_MAX)
}
