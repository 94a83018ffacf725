//! `portable-name`: a file's name is not valid on every system. The published files must match the sources wherever the
//! site is built, checked out, or served.

use foldhash::HashMap;
use unicode_normalization::UnicodeNormalization as _;

use crate::Diagnostic;
use crate::site::{Page, Site};

/// The names that Windows reserves for devices, with any extension.
const DEVICES: [&str; 4] = ["con", "prn", "aux", "nul"];
const NUMBERED_DEVICES: [&str; 2] = ["com", "lpt"];

/// Files at the root that a build may generate.
const GENERATED: [&str; 5] = ["404.html", "llms-full.txt", "llms.txt", "robots.txt", "sitemap.xml"];

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = collisions(site);
    let pages = site.pages.iter().filter(|page| page.document.is_some()).map(Page::file);
    for file in pages.chain(site.files.keys().map(String::as_str)) {
        let named = |message: String| Diagnostic::warning("portable-name", file, message);
        let mut names = file.split('/').enumerate();
        if let Some((depth, reason)) = names.find_map(|(depth, name)| Some((depth, unwritable(name)?))) {
            let path = file.split('/').take(depth + 1).collect::<Vec<_>>().join("/");
            let hint =
                if path == file { "rename it".to_owned() } else { format!("rename the folder `{path}`") };
            let problem = named(format!("this path is not valid on Windows: {reason}")).hint(hint);
            found.push(problem.one_of(format!("files in `{path}`")));
        }
    }
    found
}

/// A path in the output.
#[derive(Clone, Copy)]
struct Published<'a> {
    url: &'a str,
    /// The source file; `None` for a generated one.
    file: Option<&'a str>,
    is_folder: bool,
}

/// Reports output paths that are equivalent on macOS and Windows, where one file would overwrite the other.
fn collisions(site: &Site) -> Vec<Diagnostic> {
    let pages =
        site.pages.iter().filter(|page| !page.is_borrowed).map(|page| (page.url.as_str(), page.file()));
    let files = site.files.keys().map(|file| (file.as_str(), file.as_str()));
    let redirects = site.redirects.iter().map(|(url, page)| (url.as_str(), site.pages[*page].file()));
    let written = pages.chain(files).chain(redirects).map(|(url, file)| (url, Some(file)));
    let mut seen: HashMap<String, Published<'_>> = HashMap::default();
    let mut found = Vec::new();
    for (url, file) in GENERATED.into_iter().map(|url| (url, None)).chain(written) {
        let folders =
            url.match_indices('/').map(|(end, _)| Published { url: &url[..end], file, is_folder: true });
        for this in folders.chain([Published { url, file, is_folder: false }]) {
            let other = *seen.entry(folded(this.url)).or_insert(this);
            found.extend(collision(this, other));
        }
    }
    found
}

fn collision(this: Published<'_>, other: Published<'_>) -> Option<Diagnostic> {
    let file = this.file.filter(|_| !(this.is_folder && other.is_folder))?;
    let difference = match other.file {
        Some(source) if source != file && folded(source) == folded(file) => {
            format!("this name differs from `{source}`")
        }
        // Identical URLs are either reported by `same-url`, or come from a file that replaces a generated file.
        _ if this.url == other.url => return None,
        Some(source) => format!("the URL `{}` differs from `{}` (of `{source}`)", this.url, other.url),
        None => format!("the URL `{}` differs from the generated `{}`", this.url, other.url),
    };
    let message = format!("{difference} only in case, so the two collide on case-insensitive file systems");
    Some(Diagnostic::warning("portable-name", file, message).hint("rename one of them"))
}

/// The form in which a case-insensitive file system compares a path.
fn folded(path: &str) -> String {
    if path.is_ascii() { path.to_ascii_lowercase() } else { path.to_lowercase().nfc().collect() }
}

/// The reason that Windows rejects a file or folder name, if it does.
fn unwritable(name: &str) -> Option<String> {
    let stem = name.split('.').next().unwrap_or(name).trim_end().to_lowercase();
    let numbered = NUMBERED_DEVICES.iter().filter_map(|device| stem.strip_prefix(device));
    let is_device = DEVICES.contains(&stem.as_str())
        || numbered.into_iter().any(|number| matches!(number.as_bytes(), [b'0'..=b'9']));
    let odd =
        name.chars().find(|c| c.is_control() || matches!(c, '<' | '>' | ':' | '"' | '|' | '?' | '*' | '\\'));
    match odd {
        Some(odd) => Some(format!("`{}` is not allowed in file names", odd.escape_default())),
        None if is_device => Some(format!("`{stem}` is a reserved device name")),
        None if name.ends_with(['.', ' ']) => {
            Some("file names cannot end with a period or a space".to_owned())
        }
        None => None,
    }
}

#[cfg(test)]
mod tests {
    use super::unwritable;

    #[test]
    fn names_that_windows_rejects_are_detected() {
        for name in ["con.md", "COM1", "aux.tar.gz", "a:b.md", "a\tb.md", "why?.md", "end.", "nul .txt"] {
            assert!(unwritable(name).is_some(), "{name}");
        }
        for name in ["console.md", "com.md", "com10.md", ".well-known", "größe.md", "a b.md", "lpt-1"] {
            assert_eq!(unwritable(name), None, "{name}");
        }
    }
}
