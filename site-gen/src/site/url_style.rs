//! The format of page URLs, for hosts that remove `index.html` or the trailing slash.

use std::path::Path;

use super::config::Config;
use crate::Diagnostic;

/// The value of `url_style`.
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
    /// Each style by its name in `site.toml`.
    pub(super) const NAMES: [(&'static str, Self); 3] = [
        ("index-html", Self::IndexHtml),
        ("trailing-slash", Self::TrailingSlash),
        ("no-trailing-slash", Self::NoTrailingSlash),
    ];

    /// Shortens a URL without a query or fragment, if it names an `index.html`.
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
    /// The path of `base_url`, which starts and ends with a slash.
    pub(crate) fn base_path(&self) -> Option<&str> {
        let (_, rest) = self.base_url.as_deref()?.split_once("://")?;
        Some(&rest[rest.find('/')?..])
    }

    /// The style that URLs are written in. Only the default works without a base URL.
    pub(crate) fn effective_url_style(&self) -> UrlStyle {
        self.base_path().map_or(UrlStyle::IndexHtml, |_| self.url_style)
    }

    /// A note at the configuration `file`, if `url_style` has no effect.
    pub(crate) fn unused_url_style(&self, file: &Path) -> Option<Diagnostic> {
        (self.url_style != self.effective_url_style()).then(|| {
            let message = "`url_style` has no effect without a base URL, so links end in `index.html`";
            let note = Diagnostic::warning("ignored-setting", file.display().to_string(), message).note();
            note.hint("set `base_url`, or pass `--base-url` when you build the site for publishing")
        })
    }

    /// The path that every URL in a page starts with; `None` if URLs are relative.
    pub(crate) fn url_prefix(&self) -> Option<&str> {
        self.base_path().filter(|_| self.url_style != UrlStyle::IndexHtml)
    }
}
