//! Implements `url_style` by rewriting the URLs in finished pages to start at the host's root.
//!
//! A host that removes the trailing slash changes the meaning of relative URLs. Rewriting the finished HTML, instead of
//! changing all code that generates a URL, also covers the owner's templates and the authors' raw HTML.

use bytes::Bytes;

use crate::base::caching::hash::Key;
use crate::base::files::path::normal;
use crate::base::output::Destination;
use crate::base::web::html::escaped;
use crate::markdown::rewrite_attributes;
use crate::site::config::Config;
use crate::site::urls::url_style::UrlStyle;
use crate::site::{EMBEDDED, Site, relative_url};

/// A destination that rewrites the URLs in generated pages, then passes the pages to another destination.
pub(crate) struct AbsoluteUrls<'a> {
    destination: &'a dyn Destination,
    site: &'a Site,
    /// The base path, escaped for HTML.
    prefix: String,
    style: UrlStyle,
}

impl<'a> AbsoluteUrls<'a> {
    /// Wraps `destination` to rewrite URLs, or returns `None` if the site uses relative URLs.
    pub(crate) fn new(site: &'a Site, config: &Config, destination: &'a dyn Destination) -> Option<Self> {
        let prefix = escaped(&config.url_prefix()?.replace(' ', "%20"));
        Some(Self { destination, site, prefix, style: config.url_style })
    }

    fn page(&self, name: &str, bytes: Bytes) -> Bytes {
        let is_generated =
            (name.ends_with(".html") || name.ends_with(".htm")) && !self.site.files.contains_key(name);
        let Some(html) = is_generated.then(|| std::str::from_utf8(&bytes).ok()).flatten() else {
            return bytes;
        };
        // The URLs in a copy of a page are relative to the original.
        let name = self.site.urls.other_spellings.get(name).map_or(name, |page| &self.site.pages[*page].url);
        let folder = escaped(&relative_url("", name.rsplit_once('/').map_or("", |(folder, _)| folder)));
        rewrite_attributes(html, |element, attribute, value| {
            self.attribute(&folder, element, attribute, value)
        })
        .into()
    }

    /// The new value of an attribute on a page in `folder`; `None` if the value is unchanged.
    fn attribute(&self, folder: &str, element: &str, attribute: &str, value: &str) -> Option<String> {
        let each = |separator: &str, rewrite: &dyn Fn(&str) -> Option<String>| {
            let parts = value.split(separator).map(|part| rewrite(part).unwrap_or_else(|| part.to_owned()));
            Some(parts.collect::<Vec<_>>().join(separator))
        };
        match (element, attribute) {
            (_, "href" | "xlink:href" | "src" | "poster" | "cite" | "action")
            | ("object", "data")
            | ("section", "data-next")
            | ("script", "data-page") => self.url(folder, value),
            (_, "srcset" | "imagesrcset") if !value.contains("data:") => each(",", &|image| {
                let (url, size) = image.trim().split_once(' ').unwrap_or((image.trim(), ""));
                Some(format!("{} {size}", self.url(folder, url)?).trim_end().to_owned())
            }),
            ("meta", "content") => {
                let (delay, url) =
                    value.split_once("; url=").filter(|(delay, _)| delay.parse::<u32>().is_ok())?;
                Some(format!("{delay}; url={}", self.url(folder, url)?))
            }
            // The theme's scripts receive the URLs of other files through `data-` attributes.
            ("script", _) if attribute.starts_with("data-") => each(" ", &|word| {
                let url = self.url(folder, word)?;
                let inside = url.strip_prefix(&self.prefix)?;
                (inside.starts_with("assets/") || inside == EMBEDDED).then_some(url)
            }),
            _ => None,
        }
    }

    /// Rewrites an internal URL to start at the host's root, in the site's URL style. Returns `None` for any other URL.
    fn url(&self, folder: &str, url: &str) -> Option<String> {
        // `&#39;` is a character reference, not a fragment.
        let end = url.match_indices(['#', '?']).map(|(at, _)| at).find(|at| !url[..*at].ends_with('&'));
        let (path, suffix) = url.split_at(end.unwrap_or(url.len()));
        let has_scheme = path.split('/').next().is_some_and(|first| first.contains(':'));
        if path.is_empty() || has_scheme || path.starts_with("//") {
            return None;
        }
        let absolute = if path.starts_with('/') {
            path.starts_with(&self.prefix).then(|| path.to_owned())?
        } else {
            let is_folder = matches!(path.rsplit('/').next(), Some("" | "." | ".."));
            // A leading `..` is kept, and the browser resolves it.
            let inside = normal(folder, path);
            format!("{}{inside}{}", self.prefix, if is_folder && !inside.is_empty() { "/" } else { "" })
        };
        Some(format!("{}{suffix}", self.style.apply(&absolute)))
    }
}

impl Destination for AbsoluteUrls<'_> {
    fn reuse(&self, name: &str, key: Key) -> bool {
        self.destination.reuse(name, key)
    }

    fn larger_than(&self, limit: usize) -> Vec<(String, usize)> {
        self.destination.larger_than(limit)
    }

    /// Rewrites a page's URLs and stores it. The cache `key` is unchanged, because it already depends on the
    /// configuration.
    fn put(&self, name: &str, key: Key, bytes: Bytes) {
        self.destination.put(name, key, self.page(name, bytes));
    }

    fn add(&self, name: &str, bytes: Bytes) {
        self.destination.add(name, self.page(name, bytes));
    }
}
