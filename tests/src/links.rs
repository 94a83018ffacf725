//! Checks the links of a built site by resolving them as a browser does.

use std::collections::{BTreeMap, BTreeSet};

use site_gen::internal::Output;
use url::Url;

/// Returns the URL that a page would have on a host.
fn url_of(page: &str) -> Option<Url> {
    Url::parse("http://book.example/docs/v1/").ok()?.join(page).ok()
}

/// Returns the values of an attribute in all tags, ignoring lookalike text in code.
pub fn values(html: &str, attribute: &str) -> impl Iterator<Item = String> {
    let name = format!(" {attribute}=");
    let mut values = Vec::new();
    for tag in html.split('<') {
        let mut parts = tag.split('"');
        // A tag ends at a `>` outside quotes.
        while let Some(names) = parts.next().filter(|names| !names.contains('>')) {
            let value = parts.next().unwrap_or_default();
            if names.ends_with(&name) {
                values.push(value.replace("&amp;", "&"));
            }
        }
    }
    values.into_iter()
}

/// Returns the HTML of every page in a site, by file name.
#[must_use]
pub fn pages(output: &Output) -> BTreeMap<&str, String> {
    let pages = output.files.iter().filter(|(name, _)| name.ends_with(".html"));
    pages.map(|(name, bytes)| (name.as_str(), String::from_utf8_lossy(bytes).into_owned())).collect()
}

/// Lists every internal link that points to a missing file or element, or outside the site, with its page and the
/// reason.
#[must_use]
pub fn dead(output: &Output) -> Vec<String> {
    let pages = pages(output);
    let anchors: BTreeMap<&str, BTreeSet<String>> =
        pages.iter().map(|(name, html)| (*name, values(html, "id").collect())).collect();
    let Some(root) = url_of("") else { return Vec::new() };
    let mut dead = Vec::new();
    // Skip the 404 page, because it is served at any URL and locates the site's root by itself.
    for (page, html) in pages.iter().filter(|(page, _)| **page != "404.html") {
        for link in values(html, "href").chain(values(html, "src")) {
            let Some(target) = url_of(page).and_then(|page| page.join(&link).ok()) else {
                dead.push(format!("{page}: {link} is no address"));
                continue;
            };
            let Some(name) =
                target.as_str().split(['#', '?']).next().and_then(|url| url.strip_prefix(root.as_str()))
            else {
                // A link outside the site is fine if it has another host or a scheme such as `data:`. On the same host,
                // it must not point above the site's root.
                if target.host_str() == root.host_str() {
                    dead.push(format!("{page}: {link} leads out of the site"));
                }
                continue;
            };
            let decoded =
                |text: &str| percent_encoding::percent_decode_str(text).decode_utf8_lossy().into_owned();
            let fragment = target.fragment().filter(|fragment| !fragment.is_empty());
            let known = |fragment: &str| {
                // The fragment for a run or mission starts with the demo's id, as in `demo:raft-log:seed=7`.
                let id =
                    fragment.strip_prefix("demo:").and_then(|run| run.split(':').next()).unwrap_or(fragment);
                anchors.get(name).is_none_or(|ids| ids.contains(&decoded(id)))
            };
            if !output.files.contains_key(name) && !output.files.contains_key(&decoded(name)) {
                dead.push(format!("{page}: {link} is not there"));
            } else if !fragment.is_none_or(known) {
                dead.push(format!("{page}: {link} has no such heading"));
            }
        }
    }
    dead
}
