//! `link-syntax`: text such as `[[Page]]` or `[Plan](old plan.pdf)` names an existing file, but is not a Markdown link.

use std::cell::LazyCell;
use std::path::Path;

use foldhash::HashMap;

use crate::Diagnostic;
use crate::base::path::{SourcePath, case_folded, normal};
use crate::base::url::{decoded, for_markdown, fragment};
use crate::markdown::slug;
use crate::site::{Site, relative_url};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let files = LazyCell::new(|| FilesByName::of(site));
    let pages = site.pages.iter().filter(|page| !page.is_borrowed);
    let mut found = Vec::new();

    for document in pages.filter_map(|page| page.document.as_deref()) {
        for link in &document.unparsed_links {
            let (corrected, reason) = if link.text.starts_with('(') {
                (without_spaces(&link.text, &document.path, &files), "its path has a space")
            } else {
                (from_wiki_link(&link.text, &document.path, &files), "wiki links are not supported")
            };
            let Some(corrected) = corrected else { continue };
            let message = format!("`{}` is shown as text because {reason}", link.text);
            let problem = document.warning("link-syntax", link.span.clone(), message);
            found.push(problem.hint(format!("write `{corrected}`")).note());
        }
    }
    found
}

/// Corrects a destination such as `(a b.png "Title")`, if a file has that name.
fn without_spaces(written: &str, page: &SourcePath, files: &FilesByName<'_>) -> Option<String> {
    let inside = written.strip_prefix('(')?.strip_suffix(')')?.trim();
    let (url, title) =
        inside.split_at(inside.find(" \"").or_else(|| inside.find(" '")).unwrap_or(inside.len()));
    let path = decoded(url.split(['#', '?']).next()?);
    let by_name = || files.find(page.folder(), path.rsplit('/').next()?);
    let file = files.find(page.folder(), &path).or_else(by_name).filter(|_| !url.contains("://"))?;
    Some(format!("({}{}{title})", for_markdown(&relative_url(page.as_str(), file.as_str())), fragment(url)))
}

/// Converts a link such as `[[Page#Section|text]]` on `page` to Markdown, if its target exists.
fn from_wiki_link(written: &str, page: &SourcePath, files: &FilesByName<'_>) -> Option<String> {
    let inside = written.trim_start_matches('!').strip_prefix("[[")?.strip_suffix("]]")?;
    let (first, second) = inside.split_once('|').unwrap_or((inside, inside));

    // Obsidian puts the target first, and GitHub puts it last.
    [(first, second), (second, first)].into_iter().find_map(|(target, text)| {
        let (path, section) = target.split_once('#').unwrap_or((target, ""));
        let file = files.find(page.folder(), path.trim())?;
        let section = if file.is_markdown() { slug(section) } else { section.to_owned() };
        let url = format!("{}#{section}", relative_url(page.as_str(), file.as_str()));
        let prefix = if written.starts_with('!') && !file.is_markdown() { "!" } else { "" };
        Some(format!("{prefix}[{}]({})", text.trim(), for_markdown(url.trim_end_matches('#'))))
    })
}

/// The source files by the [`comparable`] form of their names, each with that form of its path.
struct FilesByName<'a>(HashMap<String, Vec<(String, &'a SourcePath)>>);

impl<'a> FilesByName<'a> {
    fn of(site: &'a Site) -> Self {
        let mut files = HashMap::<_, Vec<_>>::default();
        for file in site.linkable_sources() {
            files.entry(comparable(file.name())).or_default().push((comparable(file.as_str()), file));
        }
        Self(files)
    }

    /// Returns the file at `path` from `folder`, or else the first one whose path ends with `path`.
    fn find(&self, folder: &str, path: &str) -> Option<&'a SourcePath> {
        let named = self.0.get(&comparable(path.rsplit('/').next()?))?;
        let exact = comparable(&normal(folder, path));
        let ending = comparable(&normal("", path));
        let beside = named.iter().find(|(path, _)| *path == exact);
        beside
            .or_else(|| named.iter().find(|(path, _)| Path::new(path).ends_with(&ending)))
            .map(|(_, file)| *file)
    }
}

/// Removes the differences that wikis ignore: case, the extension `.md`, and hyphens for spaces.
fn comparable(path: &str) -> String {
    case_folded(path).trim_end_matches(".md").replace(' ', "-")
}
