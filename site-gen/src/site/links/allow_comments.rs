//! Reads comments such as `<!-- site-gen: allow dead-link -->`, and keeps the links that they allow.

use std::collections::BTreeMap;
use std::ops::Range;

use foldhash::HashMap;

use crate::base::files::path::SourcePath;
use crate::base::web::url::for_markdown;
use crate::markdown::{Document, WikiFault, WikiTarget};
use crate::site::config::Config;
use crate::site::{Page, Site, Target};

/// The prefix that marks an HTML comment as a directive for site-gen.
pub(crate) const MARK: &str = "site-gen:";

/// Turns the dead links that a comment allows into links to files, which another tool may add to the output.
pub(in crate::site) fn keep_allowed_links(site: &mut Site, config: &Config) {
    let pages = site.pages.iter().chain(&site.not_found);
    let kept = Vec::from_iter(pages.map(|page| allowed_links(site, page, config)));
    for (page, links) in site.pages.iter_mut().chain(&mut site.not_found).zip(kept) {
        for (index, url) in links {
            page.targets[index] = Target::File(url);
        }
    }
}

/// Returns the index and the URL of each dead link to keep.
fn allowed_links(site: &Site, page: &Page, config: &Config) -> Vec<(usize, String)> {
    let Some(document) = &page.document else { return Vec::new() };
    let comments = std::cell::LazyCell::new(|| allow_comment_lines(&document.text));

    let links = document.links.iter().zip(&page.targets).enumerate();
    let allowed = links.filter_map(|(index, (link, target))| match target {
        Target::Dead(path) if allows_dead_link(document, &comments, &link.span) => {
            Some((index, site.future_url(&link.destination, path, config)?))
        }
        _ => None,
    });
    allowed.collect()
}

/// Turns each allowed wiki link to a missing attachment into an ordinary link, which [`keep_allowed_links`] can keep.
pub(crate) fn keep_allowed_wiki_links(document: &Document, targets: &mut BTreeMap<String, WikiTarget>) {
    let comments = std::cell::LazyCell::new(|| allow_comment_lines(&document.text));
    let is_attachment = |name: &str| {
        let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
        extension.starts_with(char::is_alphabetic)
            && !extension.contains([' ', '/'])
            && !SourcePath::new(name).is_markdown()
    };

    for link in &document.wiki_links {
        let Some(target) = targets.get_mut(&link.written) else { continue };
        let Some(WikiFault::Missing(name, _)) = &target.fault else { continue };
        if is_attachment(name) && allows_dead_link(document, &comments, &link.span) {
            target.destination = for_markdown(name) + &target.destination;
            target.fault = None;
        }
    }
}

/// Returns the destinations of the links that a comment allows to be dead.
pub(in crate::site) fn allowed_destinations(document: &Document) -> Vec<&str> {
    let comments = allow_comment_lines(&document.text);
    let allowed = document.links.iter().filter(|link| allows_dead_link(document, &comments, &link.span));
    allowed.map(|link| link.destination.as_str()).collect()
}

fn allows_dead_link(document: &Document, comments: &HashMap<usize, &str>, span: &Range<usize>) -> bool {
    if comments.is_empty() {
        return false;
    }
    let problem = document.warning("dead-link", span.clone(), String::new());
    problem.place.as_ref().is_some_and(|place| is_allowed(comments, place.line, problem.rule))
}

/// Whether one of a page's `comments` allows `rule` on a line.
pub(crate) fn is_allowed(comments: &HashMap<usize, &str>, line: usize, rule: &str) -> bool {
    let comment_at = |line: usize| comments.get(&line).copied();
    let above = line.checked_sub(1).and_then(comment_at).filter(|comment| is_alone(comment));
    comment_at(line).into_iter().chain(above).any(|comment| allows(comment, rule))
}

/// The lines of a text that contain an allow comment, by line number.
pub(crate) fn allow_comment_lines(text: &str) -> HashMap<usize, &str> {
    (1..).zip(text.lines()).filter(|(_, line)| line.contains(MARK)).collect()
}

fn is_alone(line: &str) -> bool {
    line.trim().starts_with("<!--") && line.trim().ends_with("-->")
}

pub(crate) fn allows(line: &str, rule: &str) -> bool {
    let allowed = line.split("<!--").skip(1).filter_map(|comment| {
        let comment = comment.split("-->").next()?.trim();
        comment.strip_prefix(MARK)?.trim().strip_prefix("allow ")
    });
    allowed.flat_map(|rules| rules.split([',', ' '])).any(|name| name.trim() == rule)
}
