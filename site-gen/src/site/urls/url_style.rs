//! The format of page URLs, for hosts that remove `index.html` or the trailing slash.

use std::path::Path;

use crate::Diagnostic;
use crate::site::config::Config;

/// The `url_style` setting, which controls the form of links to pages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum UrlStyle {
    /// URLs such as `guide/index.html`, relative to the page. This style works on most hosts and from disk.
    #[default]
    IndexHtml,
    /// URLs such as `/guide/`.
    TrailingSlash,
    /// URLs such as `/guide`.
    NoTrailingSlash,
}

impl UrlStyle {
    /// The name of each style in `site.toml`, paired with the style.
    pub(in crate::site) const NAMES: [(&'static str, Self); 3] = [
        ("index-html", Self::IndexHtml),
        ("trailing-slash", Self::TrailingSlash),
        ("no-trailing-slash", Self::NoTrailingSlash),
    ];

    /// Removes a trailing `index.html`, and possibly the slash before it, as this style requires. `url` must have no
    /// query or fragment.
    pub(crate) fn apply(self, url: &str) -> &str {
        let folder = url.strip_suffix("index.html").filter(|rest| rest.is_empty() || rest.ends_with('/'));
        let Some(folder) = folder else { return url };
        let path = folder.split_once("://").and_then(|(_, rest)| Some(&rest[rest.find('/')?..]));
        match self {
            Self::IndexHtml => url,
            Self::NoTrailingSlash if path.unwrap_or(folder) != "/" => folder.trim_end_matches('/'),
            Self::TrailingSlash | Self::NoTrailingSlash => folder,
        }
    }
}

impl Config {
    /// Returns the path component of `base_url`, which starts and ends with a slash, or `None` without a base URL.
    pub(crate) fn base_path(&self) -> Option<&str> {
        let (_, rest) = self.base_url.as_deref()?.split_once("://")?;
        Some(&rest[rest.find('/')?..])
    }

    /// Returns the configured URL style, or the default style if there is no base URL. The other styles need a base
    /// URL.
    pub(crate) fn effective_url_style(&self) -> UrlStyle {
        self.base_path().map_or(UrlStyle::IndexHtml, |_| self.url_style)
    }

    /// Returns a note about the configuration file `file` if `url_style` is ignored because there is no base URL.
    pub(crate) fn unused_url_style(&self, file: &Path) -> Option<Diagnostic> {
        (self.url_style != self.effective_url_style()).then(|| {
            let message = "`url_style` has no effect without a base URL, so links end in `index.html`";
            let note = Diagnostic::warning("ignored-setting", file.display().to_string(), message).note();
            note.hint("set `base_url`, or pass `--base-url` when you build the site for publishing")
        })
    }

    /// Returns the path that every internal URL in a page starts with, or `None` if URLs are relative.
    pub(crate) fn url_prefix(&self) -> Option<&str> {
        self.base_path().filter(|_| self.url_style != UrlStyle::IndexHtml)
    }
}
