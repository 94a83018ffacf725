//! Where does a link lead?
//!
//! Read this file first, and then:
//!
//! 1. `index` holds everything that a link can name, and `resolver` looks up each link.
//! 2. `fallbacks`, `by_name` and `permalinks` find targets that are not at the written path.
//! 3. `anchors`, `share_links` and `missions` resolve fragments.
//! 4. `missing_targets` groups dead links by cause, and `allow_comments` keeps the ones that an author allows.
//! 5. `repository` finds the pages behind links to the site's own repository.

pub(crate) mod allow_comments;
mod anchors;
mod by_name;
mod fallbacks;
mod index;
pub(super) mod missing_targets;
mod missions;
mod permalinks;
mod repository;
mod resolver;
mod share_links;

use std::collections::{BTreeMap, BTreeSet};

pub(crate) use anchors::letters;
pub(crate) use by_name::FilesByName;
pub(super) use fallbacks::Fallbacks;
pub(super) use index::LinkIndex;
pub(crate) use missions::{MISSION_PREFIX, mission_targets};
pub(crate) use repository::{Repository, is_repository_link};
pub(super) use resolver::{from_page, from_root, moved, targets};
pub(crate) use share_links::{SHARE_PREFIX, SharedRun};

use super::PageIndex;
use super::config::project::MissingReason;
use crate::base::web::url::decoded;

/// What a site needs to resolve links, and to explain the dead ones.
#[derive(Debug, Clone, Default)]
pub(crate) struct LinkData {
    /// The folders from which a path is tried again if it leads nowhere.
    pub(super) fallbacks: Fallbacks,
    /// The repository that holds the sources. A link to a page's source there can lead to the page instead.
    pub(crate) repository: Repository,
    /// The URL prefixes, such as `docs`, that absolute links may start with even though no content folder has that
    /// name.
    pub(super) routes: Vec<String>,
    /// Whether the original generator accepts an unescaped space in a link's destination.
    pub(crate) accepts_spaces: bool,
    /// Whether the original generator rejects dead links, which implies that every link target existed in its output.
    pub(super) rejects_dead_links: bool,

    /// The reason that each known but unpublished URL is missing, whether or not a link leads there. These are the
    /// original generator's URLs outside the content, and the URLs of drafts and withheld pages.
    pub(super) unpublished_urls: BTreeMap<String, MissingReason>,
    /// The targets of dead links that are not the author's mistakes, each with its reason. Most reasons come from
    /// `unpublished_urls`.
    pub(super) absent: BTreeMap<String, MissingReason>,
    /// The folders that dead links point to and that contain files but no pages.
    pub(super) only_files: BTreeSet<String>,
}

/// The target of a link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Target {
    /// A page of the site.
    Page {
        /// The index of the target page.
        page: PageIndex,
        /// The anchor; `None` for the top of the page.
        anchor: Option<Anchor>,
    },
    /// A copied or machine-readable file, by its URL from the site root.
    File(String),
    /// An external URL, written by the author or derived from `[external]`.
    External(String),
    /// An external image, which the content security policy blocks.
    Blocked(String),
    /// Any other URL with a scheme, such as `mailto:`.
    Other(String),
    /// A URL that would run script, on a site that does not trust raw HTML.
    Refused,
    /// A target that does not exist, as a path from the content folder.
    Dead(String),
}

/// The fragment of a link, after it has been checked against the target page's anchors.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Anchor {
    /// The anchor to link to, either as written or as corrected.
    pub id: String,
    /// The result of looking up the anchor on the target page.
    pub state: AnchorState,
}

/// The result of looking up a link's fragment among a page's anchors.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AnchorState {
    /// The anchor exists.
    Found,
    /// The anchor matches the id that another tool would generate for a heading.
    OtherDialect,
    /// The anchor does not exist.
    Dead,
}

/// Returns the first path segment of a relative link. Returns `None` if the link is absolute, is only a fragment, or
/// starts with `..`.
pub(super) fn first_segment(destination: &str) -> Option<String> {
    if has_scheme(destination) || destination.starts_with(['/', '#']) {
        return None;
    }
    let path = decoded(destination.split(['#', '?']).next()?);
    let path = path.trim_start_matches("./");
    let step = path.split('/').next()?;
    (!step.is_empty() && step != "..").then(|| step.to_owned())
}

/// Returns the URL of `to` relative to `from`, where both are paths from the site root. The result always includes the
/// file name.
#[must_use]
pub(crate) fn relative_url(from: &str, to: &str) -> String {
    let same = from.bytes().zip(to.bytes()).take_while(|(from, to)| from == to).count();
    let shared = from.as_bytes()[..same].iter().rposition(|byte| *byte == b'/').map_or(0, |slash| slash + 1);
    let steps = from[shared..].bytes().filter(|byte| *byte == b'/').count();
    encoded(&("../".repeat(steps) + &to[shared..]))
}

/// Removes the numeric prefixes from a path: `01-guide/2_start` gives `guide/start`.
pub(super) fn without_numbers(path: &str) -> String {
    let names = path.split('/').map(|name| {
        let rest = name.trim_start_matches(|c: char| c.is_ascii_digit());
        rest.strip_prefix(['-', '_', '.']).filter(|_| rest != name).unwrap_or(name)
    });
    names.collect::<Vec<_>>().join("/")
}

fn has_scheme(destination: &str) -> bool {
    let Some((scheme, _)) = destination.split_once(':') else { return false };
    scheme.starts_with(|first: char| first.is_ascii_alphabetic())
        && scheme.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '+' | '-' | '.'))
}

fn encoded(path: &str) -> String {
    if path.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'/' | b'.' | b'-' | b'_')) {
        return path.to_owned();
    }
    let mut url = String::with_capacity(path.len());
    for character in path.chars() {
        match character {
            // Control characters must be escaped too, because browsers strip tabs and newlines from URLs.
            '\0'..=' ' | '"' | '<' | '>' | '#' | '?' | '%' | '\\' | '^' | '`' | '{' | '|' | '}' | '\x7f' => {
                url.push_str(&format!("%{:02X}", u32::from(character)));
            }
            // Amazon S3 reads a plus sign in a path as a space.
            '+' => url.push_str("%2B"),
            // A colon in the first segment would be parsed as a scheme.
            ':' if !url.contains('/') => url.push_str("%3A"),
            other => url.push(other),
        }
    }
    url
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::files::path::normal;

    #[test]
    fn urls_are_relative_and_name_the_file() {
        assert_eq!(relative_url("index.html", "a/index.html"), "a/index.html");
        assert_eq!(relative_url("a/x/index.html", "a/y/index.html"), "../y/index.html");
        assert_eq!(relative_url("a/x/index.html", "index.html"), "../../index.html");
        assert_eq!(relative_url("a/index.html", "a/index.html"), "index.html");
        assert_eq!(relative_url("index.html", "a b/c#1.png"), "a%20b/c%231.png");
        assert_eq!(relative_url("index.html", "a\tb/c\n.png"), "a%09b/c%0A.png");
    }

    #[test]
    fn normalized_paths_keep_leading_parent_segments() {
        assert_eq!(normal("a/b", "../c/./d.md"), "a/c/d.md");
        assert_eq!(normal("a", "../../x/"), "../x");
        assert_eq!(normal("", "../../x/y.md"), "../../x/y.md");
    }

    #[test]
    fn valid_percent_escapes_are_decoded_and_invalid_ones_kept() {
        assert_eq!(decoded("a%20b%2"), "a b%2");
        assert_eq!(decoded("%D1%89"), "щ");
        assert_eq!(decoded("%FF"), "%FF");
    }
}
