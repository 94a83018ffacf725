//! The playground: an overview of the demos that a site uses, and a full-window page for each.
//!
//! This module decides which pages exist. Their template contexts are in `page/playground.rs`.

use std::collections::BTreeSet;

use demos::pack::provider::Request;

use crate::Diagnostic;
use crate::base::catalog::Demo;
use crate::markdown::Fence;
use crate::site::config::Config;
use crate::site::{Page, PageIndex, Site};

/// The title of the overview and of its navigation entry, in English.
pub(crate) const TITLE: &str = "Playground";

/// The playground of one language.
pub(crate) struct Playground<'a> {
    /// The folder of the language; empty for the root.
    pub(crate) home: &'a str,
    /// The language's home page.
    pub(crate) home_page: PageIndex,
    /// The demos, in order of first appearance.
    pub(crate) demos: Vec<UsedDemo<'a>>,
}

/// A demo and the pages that show it, in reading order.
pub(crate) struct UsedDemo<'a> {
    pub(crate) entry: &'a Demo,
    pub(crate) pages: Vec<&'a Page>,
}

impl<'a> Playground<'a> {
    /// Returns one playground per language, or none if `site.toml` doesn't enable the playground.
    pub(crate) fn all(site: &'a Site, config: &Config) -> Vec<Self> {
        if !config.playground {
            return Vec::new();
        }
        let homes = site.homes.keys().map(String::as_str).chain(site.homes.is_empty().then_some(""));
        let playgrounds = homes.filter_map(|home| {
            Some(Self { home, home_page: site.folders.get(home)?.index, demos: used_demos(site, home) })
        });
        playgrounds.collect()
    }

    /// Returns the URL of the playground's overview page.
    pub(crate) fn url(&self) -> String {
        format!("{}/index.html", self.folder())
    }

    /// Returns the URL of a demo's full-window page.
    pub(crate) fn demo_url(&self, demo: &UsedDemo<'_>) -> String {
        format!("{}/{}/index.html", self.folder(), demo.entry.id())
    }

    fn folder(&self) -> String {
        if self.home.is_empty() { "playground".to_owned() } else { format!("{}/playground", self.home) }
    }

    /// Reports the author's pages, files and aliases that occupy a URL of the playground, or one of its folders.
    pub(crate) fn conflicts(&self, site: &Site) -> Vec<Diagnostic> {
        let urls: Vec<_> = self.demos.iter().map(|demo| self.demo_url(demo)).chain([self.url()]).collect();
        let needed: BTreeSet<&str> =
            urls.iter().flat_map(|url| [url.as_str(), url.trim_end_matches("/index.html")]).collect();
        let pages = site.pages.iter().map(|page| {
            (&page.url, page.file(), if page.document.is_some() { "this page" } else { "this folder" })
        });
        let files = site.files.keys().map(|file| (file, file.as_str(), "this file"));
        let aliases =
            site.redirects.iter().map(|(url, page)| (url, site.pages[*page].file(), "an alias of this page"));
        let taken = pages.chain(files).chain(aliases).filter(|(url, ..)| needed.contains(url.as_str()));
        let problems = taken.map(|(url, file, what)| {
            Diagnostic::error(
                "same-url",
                file,
                format!("{what} has the URL `{url}`, which the playground needs"),
            )
            .hint("rename it, or remove `playground = true` from `site.toml`")
        });
        problems.collect()
    }
}

fn used_demos<'a>(site: &'a Site, home: &str) -> Vec<UsedDemo<'a>> {
    let mut demos: Vec<UsedDemo<'a>> = Vec::new();
    for page in site.pages.iter().filter(|page| site.home(&page.folder) == home) {
        let fences = page.document.iter().flat_map(|document| &document.fences);
        for (_, entry) in fences.filter_map(Fence::shown_demo) {
            match demos.iter_mut().find(|demo| demo.entry.id() == entry.id()) {
                Some(demo) if demo.pages.last().is_some_and(|last| last.url == page.url) => {}
                Some(demo) => demo.pages.push(page),
                None => demos.push(UsedDemo { entry, pages: vec![page] }),
            }
        }
    }
    demos
}

/// Renders a demo's thumbnail: a static preview of the key moment in its first scenario, without the question and the
/// controls.
pub(crate) fn picture(demo: &Demo) -> String {
    let opening = Request::new(demo.id());
    let mut thumbnail = opening.clone();
    thumbnail.is_thumbnail = true;
    let scenarios = &demo.manifest().scenarios;
    thumbnail.settings.scenario = scenarios.iter().find(|run| !run.is_superseded).map(|run| run.id.clone());
    // Errors can be ignored here, because a failure to preview the demo's initial state is reported before rendering.
    let preview = demo.provider().preview(&thumbnail).or_else(|_| demo.provider().preview(&opening));
    let Ok(preview) = preview else { return String::new() };
    let (class, region) = match demo.manifest().is_editor {
        false => ("demo-shell", "<div class=\"picture\""),
        true => ("demo-shell sheet", "<div class=\"layers\""),
    };
    format!("<div class=\"{class}\">{}</div>", div(&preview.stage, region).unwrap_or_default())
}

/// Returns the first `div` element in `html` that begins with `start`. Counting `<div` is enough to find its end,
/// because the demo engine escapes `<` in text.
fn div<'a>(html: &'a str, start: &str) -> Option<&'a str> {
    const END: &str = "</div>";
    let html = &html[html.find(start)?..];
    let ends = html.match_indices(END).map(|(at, _)| at + END.len());
    let (end, _) = ends.zip(1..).find(|(end, closed)| html[..*end].matches("<div").count() == *closed)?;
    Some(&html[..end])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::catalog::Catalog;

    #[test]
    fn a_simulation_is_not_pictured_at_its_opening() {
        for demo in Catalog::built_in().demos().iter().filter(|demo| !demo.manifest().is_editor) {
            let opening = demo.provider().preview(&Request::new(demo.id())).unwrap().stage;
            let opening = div(&opening, "<div class=\"picture\"").unwrap();
            assert!(!picture(demo).contains(opening), "{}", demo.id());
        }
    }

    #[test]
    fn every_demo_has_a_picture_without_the_playback_controls() {
        for entry in Catalog::built_in().demos() {
            let (id, picture) = (entry.id(), picture(entry));
            assert!(picture.contains("<svg"), "{id} has no picture");
            assert!(!picture.contains("data-region=\"bar\""), "{id} has its controls");
            assert_eq!(picture.matches("<div").count(), picture.matches("</div>").count(), "{id}");
        }
    }
}
