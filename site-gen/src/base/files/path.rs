//! Paths relative to the content folder, and checks on paths in the file system.

use std::fmt;
use std::path::{Component, MAIN_SEPARATOR, Path, PathBuf};

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization as _;

use crate::base::web::url::decoded;

/// A file's path relative to the content folder, with `/` as the separator on every system. It is never absolute and
/// never contains `..`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SourcePath(String);

impl SourcePath {
    /// Wraps a path that is already relative and normalized.
    #[must_use]
    pub fn new(path: impl Into<String>) -> Self {
        Self(path.into())
    }

    /// The path as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The containing folder, which is empty for the root.
    #[must_use]
    pub fn folder(&self) -> &str {
        self.0.rsplit_once('/').map_or("", |(folder, _)| folder)
    }

    /// The file's name.
    #[must_use]
    pub fn name(&self) -> &str {
        self.0.rsplit_once('/').map_or(&self.0, |(_, name)| name)
    }

    /// The file's name without its extension.
    #[must_use]
    pub fn stem(&self) -> &str {
        self.name().rsplit_once('.').map_or(self.name(), |(stem, _)| stem)
    }

    /// Whether this is a Markdown file, and therefore a page.
    #[must_use]
    pub fn is_markdown(&self) -> bool {
        let extension = self.name().rsplit_once('.').map_or("", |(_, extension)| extension);
        ["md", "markdown", "mdx"].iter().any(|known| extension.eq_ignore_ascii_case(known))
    }

    /// Whether this is its folder's index page: `README.md`, `index.md`, or Hugo's `_index.md`, ignoring case.
    #[must_use]
    pub fn is_index(&self) -> bool {
        self.is_markdown()
            && ["readme", "index", "_index"].iter().any(|name| self.stem().eq_ignore_ascii_case(name))
    }
}

impl fmt::Display for SourcePath {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// Whether `path` is inside `folder` and has no hidden component below that folder. Hidden files may contain secrets.
/// Both paths must be canonical.
pub(crate) fn is_open(folder: &Path, path: &Path) -> bool {
    path.strip_prefix(folder).is_ok_and(|inside| !inside.iter().any(is_hidden))
}

/// Returns the canonical form of a path that need not exist yet. The components that exist are resolved, and the
/// others are appended.
///
/// Unlike [`std::path::absolute`], this function follows symbolic links, and on Windows the result has the `\\?\`
/// prefix of canonical paths.
pub(crate) fn real_path(path: &Path) -> PathBuf {
    let path = std::path::absolute(Path::new(".").join(path)).unwrap_or_else(|_| path.to_path_buf());
    let existing =
        path.ancestors().find_map(|it| Some((it.canonicalize().ok()?, path.strip_prefix(it).ok()?)));
    let Some((mut real, rest)) = existing else { return path.clone() };
    for part in rest.components() {
        if part == Component::ParentDir {
            real.pop();
        } else {
            real.push(part);
            // After `..`, the path can exist again, and this component may be a symbolic link.
            real = real.canonicalize().unwrap_or(real);
        }
    }
    real
}

/// Formats a path for a message or a report. The separator is `/` on every system, and the `\\?\` prefix of canonical
/// Windows paths is omitted, as is any `.` after the first component.
#[must_use]
pub fn displayed(path: impl AsRef<Path>) -> String {
    let text = path.as_ref().display().to_string();
    let plain = match text.strip_prefix(r"\\?\") {
        Some(rest) => {
            rest.strip_prefix(r"UNC\").map_or_else(|| rest.to_owned(), |share| format!(r"\\{share}"))
        }
        None => text,
    };
    let plain = plain.replace(MAIN_SEPARATOR, "/");
    let names = plain.split('/').enumerate().filter(|(position, name)| *position == 0 || *name != ".");
    Vec::from_iter(names.map(|(_, name)| name)).join("/")
}

/// Quotes an argument of a suggested command, if the shell needs that.
#[must_use]
pub fn shell_word(text: &str) -> String {
    match text.chars().all(|character| character.is_alphanumeric() || "/.:_-=".contains(character)) {
        true => text.to_owned(),
        false if cfg!(windows) => format!("\"{text}\""),
        false => format!("'{}'", text.replace('\'', r"'\''")),
    }
}

pub(crate) fn is_hidden(name: &std::ffi::OsStr) -> bool {
    name.to_string_lossy().starts_with('.')
}

/// Whether a file is a backup or a temporary copy made by an editor or by `patch`, such as `a.md~`, `#a.md#` or `a.md.bak`.
pub(crate) fn is_backup(path: &str) -> bool {
    const EXTENSIONS: [&str; 9] =
        ["autosave", "bak", "backup", "orig", "rej", "save", "swo", "swp", "kate-swp"];
    let is_marked = |name: &str| {
        name.ends_with('~') || name.starts_with("~$") || name.starts_with('#') && name.ends_with('#')
    };
    let extension = path.rsplit_once('.').map_or("", |(_, extension)| extension);
    let is_page_copy =
        [".md.old", ".md.tmp", "___jb_old___", "___jb_tmp___"].iter().any(|end| path.ends_with(end));
    is_page_copy
        || path.split('/').any(is_marked)
        || EXTENSIONS.iter().any(|known| known.eq_ignore_ascii_case(extension))
}

/// Resolves a link that is relative to `folder` into a path relative to the content folder.
pub(crate) fn linked_path(folder: &str, written: &str) -> String {
    normal(folder, &decoded(written))
}

/// Joins `path` to `folder` and normalizes the result by removing `.` and inner `..` components. A result outside the
/// content folder keeps its leading `..`.
pub(crate) fn normal(folder: &str, path: &str) -> String {
    let mut parts: Vec<&str> = folder.split('/').filter(|part| !part.is_empty()).collect();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
            }
            part => parts.push(part),
        }
    }
    parts.join("/")
}

/// Converts a path to lowercase and normalizes its Unicode, as a case-insensitive file system does when comparing
/// paths.
pub(crate) fn case_folded(path: &str) -> String {
    if path.is_ascii() { path.to_ascii_lowercase() } else { path.to_lowercase().nfc().collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_displayed_with_slashes_and_without_the_verbatim_prefix() {
        assert_eq!(displayed(Path::new("content").join("a/b.md")), "content/a/b.md");
        if cfg!(windows) {
            assert_eq!(displayed(r"\\?\C:\book\a.md"), "C:/book/a.md");
            assert_eq!(displayed(r"\\?\UNC\server\share\a.md"), "//server/share/a.md");
        } else {
            assert_eq!(displayed(r"a\b.md"), r"a\b.md");
        }
    }
}
