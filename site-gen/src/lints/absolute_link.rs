//! `absolute-link`: a link starts with the site's `base_url`, but the site publishes nothing at the linked URL.

use foldhash::HashSet;

use crate::Diagnostic;
use crate::base::files::path::linked_path;
use crate::site::config::Config;
use crate::site::{EMBEDDED, Site, Target};

/// Names of files and folders that a build may generate, at any depth.
const GENERATED: [&str; 8] =
    ["404.html", "all", "index.md", "llms-full.txt", "llms.txt", "playground", "robots.txt", "sitemap.xml"];

pub(crate) fn check(site: &Site, config: &Config) -> Vec<Diagnostic> {
    let Some(base) = &config.base_url else { return Vec::new() };
    let urls = site.pages.iter().map(|page| &page.url).chain(site.files.keys()).chain(site.redirects.keys());
    let urls: HashSet<&str> = urls.map(String::as_str).collect();
    let exists = |path: &str| {
        ["", "/index.html", ".html"]
            .iter()
            .any(|end| urls.contains(format!("{path}{end}").trim_start_matches('/')))
            || path.starts_with(EMBEDDED)
            || path.split('/').any(|name| GENERATED.contains(&name))
    };
    let mut notes = Vec::new();
    for page in site.pages.iter().filter(|page| !page.is_borrowed) {
        let Some(document) = &page.document else { continue };
        for (link, target) in document.links.iter().zip(&page.targets) {
            let Target::External(url) = target else { continue };
            let path = link.destination.strip_prefix(base).and_then(|rest| rest.split(['#', '?']).next());
            if path.is_some_and(|path| !exists(&linked_path("", path))) {
                let message = format!("`{url}` is under the site's base URL, but the site has nothing there");
                let note =
                    document.warning("absolute-link", link.span.clone(), message).note().one_of("such links");
                notes.push(note.hint("correct the link, unless something else is published at that URL"));
            }
        }
    }
    notes
}
