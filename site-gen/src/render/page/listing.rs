//! The list of a folder's pages on its index page.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::Serialize;

use super::RenderContext;
use crate::base::web::html::escaped;
use crate::render::html::bidi;
use crate::site::{NavEntry, Page, PageIndex, PageKind, relative_url};

/// An entry of the template variable `children`.
#[derive(Hash, Serialize)]
pub(super) struct Child<'a> {
    title: Cow<'a, str>,
    url: String,
    kind: PageKind,
    minutes: usize,
    description: String,
    metadata: BTreeMap<&'a str, &'a str>,
}

impl RenderContext<'_> {
    /// Returns the pages in an index page's folder. For another page that sets `list_children`, returns the pages
    /// directly below it in the navigation. A page that asks for a list in its text falls back to its siblings.
    pub(super) fn child_pages(&self, page: &Page) -> Vec<PageIndex> {
        let site = self.site;
        if page.is_index() {
            return site.folders.get(&page.folder).map(|folder| folder.children.clone()).unwrap_or_default();
        }
        let asks_in_text = page.document.as_ref().is_some_and(|document| document.lists_pages);
        if page.flag("list_children") != Some(true) && !asks_in_text {
            return Vec::new();
        }
        let is_other = |entry: &&NavEntry| entry.page.is_none_or(|index| site.pages[index].url != page.url);
        let mut entries = site.listed(page).iter().skip_while(is_other);
        let depth = entries.next().map_or(0, |own| own.depth + 1);
        let below = entries.take_while(|entry| entry.depth >= depth);
        let mut pages: Vec<_> =
            below.filter(|entry| entry.depth == depth).filter_map(|entry| entry.page).collect();
        if pages.is_empty() && asks_in_text {
            let siblings = site.folders.get(&page.folder).into_iter().flat_map(|folder| &folder.children);
            pages.extend(siblings.filter(|index| site.pages[**index].url != page.url));
        }
        pages
    }

    /// Returns the template variable `children`.
    pub(super) fn children(&self, page: &Page) -> Vec<Child<'_>> {
        let children = self.child_pages(page).into_iter().map(|index| {
            let child = &self.site.pages[index];
            let is_quoted = self.site.may_quote(page, child);
            let document = child.document.as_ref().filter(|_| is_quoted);
            let metadata = document.into_iter().flat_map(|document| &document.metadata);
            Child {
                title: bidi::page_name(child, &child.title),
                url: relative_url(&page.url, &child.url),
                kind: child.kind,
                minutes: child.minutes(),
                description: if is_quoted { self.description(child) } else { String::new() },
                metadata: metadata.map(|field| (field.label.as_str(), field.value.as_str())).collect(),
            }
        });
        children.collect()
    }

    /// Renders an index page's introduction and the list of the pages in its folder.
    pub(super) fn listing(&self, page: &Page) -> String {
        let mut html = match page.introduction.as_str() {
            "" => String::new(),
            _ => format!("<p>{}</p>\n", escaped(&self.description(page))),
        };
        html.push_str("<ul class=\"listing\">\n");
        if let Some(written) = self.written_listing(page) {
            return html + &written + "</ul>\n";
        }
        for child in self.children(page) {
            html.push_str(&format!("<li><a href=\"{}\">{}</a>", escaped(&child.url), escaped(&child.title)));
            if !child.description.is_empty() {
                html.push_str(&format!("<p>{}</p>", escaped(&child.description)));
            }
            html.push_str("</li>\n");
        }
        html + "</ul>\n"
    }

    /// Renders the top two levels of the author-defined navigation as list items for a home page. Returns `None` for
    /// other pages, or if the author has not defined a navigation.
    pub(super) fn written_listing(&self, page: &Page) -> Option<String> {
        let site = self.site;
        let listed = site.listed(page);
        if listed.is_empty() || !page.is_index() || page.folder != site.home(&page.folder) {
            return None;
        }
        // A group without a page of its own links to its first page.
        let link = |group: &[NavEntry]| {
            let to = &site.pages[group.iter().find_map(|entry| entry.page)?];
            let name = group[0].page.map_or(&group[0].name, |_| to.label.as_ref().unwrap_or(&to.title));
            Some(format!("<a href=\"{}\">{}</a>", escaped(&relative_url(&page.url, &to.url)), escaped(name)))
        };
        let items = listed.chunk_by(|_, next| next.depth > 0).filter_map(|group| {
            let below: Vec<_> = group[1..].chunk_by(|_, next| next.depth > 1).filter_map(link).collect();
            let about =
                match group[0].page.filter(|own| below.is_empty() && site.may_quote(page, &site.pages[*own]))
                {
                    Some(own) => escaped(&self.description(&site.pages[own])),
                    None => below.join(" · "),
                };
            let about = if about.is_empty() { about } else { format!("<p>{about}</p>") };
            Some(format!("<li>{}{about}</li>\n", link(group)?))
        });
        Some(items.collect())
    }
}
