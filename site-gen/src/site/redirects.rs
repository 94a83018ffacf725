//! Aliases: old addresses of a page, each the URL of a file that only leads on.

use std::collections::BTreeMap;

use foldhash::{HashMap, HashSet};

use super::{Page, PageIndex, Site};
use crate::Diagnostic;
use crate::base::path::{SourcePath, normal};
use crate::markdown::{Document, is_plain};
use crate::site::EMBEDDED;
use crate::site::project::{Project, UrlForm};

/// Files that a build makes beside the pages.
const OURS: &[&str] = &["404.html", "sitemap.xml", "robots.txt"];

/// Every alias that is free, by its URL; and what is wrong with the others. `moved` has those of a tool's configuration.
pub(super) fn redirects(
    site: &Site,
    project: &Project,
    moved: Vec<(String, PageIndex)>,
) -> (BTreeMap<String, PageIndex>, Vec<Diagnostic>) {
    let pages: HashMap<&str, &Page> = site.pages.iter().map(|page| (page.url.as_str(), page)).collect();
    let mut redirects: BTreeMap<String, PageIndex> = BTreeMap::new();
    let mut problems = Vec::new();
    for (index, page) in site.pages.iter().enumerate() {
        let Some(document) = page.document.as_ref().filter(|_| !page.is_borrowed) else { continue };
        for alias in &document.front_matter.aliases {
            let Some(url) = url(&from_root(page, alias, project)) else {
                let message = format!("the alias `{alias}` is not a valid path relative to the site root");
                let problem = problem(document, alias, "front-matter", message);
                problems.push(problem.hint("use a path such as `old/page/` or `old/page.html`"));
                continue;
            };
            let url = site.in_language(page, &url);
            let taken = if url == page.url {
                Some("this page itself".to_owned())
            } else if let Some(other) = pages.get(url.as_str()) {
                Some(format!("the page `{}`", other.title))
            } else if site.files.contains_key(&url)
                || OURS.contains(&url.as_str())
                || url.starts_with(EMBEDDED)
            {
                Some("a file".to_owned())
            } else {
                let other = redirects.get(&url).filter(|other| **other != index);
                other.map(|other| format!("an alias of `{}`", site.pages[*other].title))
            };
            match taken {
                None => {
                    redirects.insert(url, index);
                }
                Some(what) => {
                    let message = format!("the alias `{alias}` conflicts with {what} at `{url}`");
                    let problem = problem(document, alias, "same-url", message);
                    problems.push(problem.hint("remove the alias, or rename the conflicting page or file"));
                }
            }
        }
    }
    add_free(site, &mut redirects, moved.into_iter().chain(published_urls(site, project)).collect());
    (redirects, problems)
}

/// The URL at which the project's own tool published each page. For an index, that is already ours.
fn published_urls(site: &Site, project: &Project) -> Vec<(String, PageIndex)> {
    let ending = match project.links.published_urls {
        Some(UrlForm::File) => ".html",
        Some(UrlForm::Folder) => "/index.html",
        None => return Vec::new(),
    };
    let urls = site.pages.iter().enumerate().filter_map(|(index, page)| {
        let source = &page.document.as_ref()?.path;
        let place = if page.place.is_empty() { source.stem() } else { page.place.trim_end_matches('/') };
        let is_index = source.is_index()
            || page.is_index()
                && SourcePath::new(format!("{}.md", source.stem().split('.').next()?)).is_index();
        (!is_index).then(|| (format!("{place}{ending}"), index))
    });
    urls.filter(|(url, index)| *url != site.pages[*index].url).collect()
}

/// Adds old addresses where nothing is in their way, on a disk that doesn't mind capitals either. What is there wins, as with hosts.
fn add_free(site: &Site, redirects: &mut BTreeMap<String, PageIndex>, moved: Vec<(String, PageIndex)>) {
    if moved.is_empty() {
        return;
    }
    let folders_of = |url: &str| Vec::from_iter(url.match_indices('/').map(|(end, _)| url[..end].to_owned()));
    let urls = site.pages.iter().map(|page| &page.url).chain(site.files.keys()).chain(redirects.keys());
    let mut files: HashSet<_> =
        urls.map(String::as_str).chain(OURS.iter().copied()).map(str::to_lowercase).collect();
    let mut folders: HashSet<_> =
        site.pages.iter().flat_map(|page| folders_of(&page.url.to_lowercase())).collect();
    folders.extend(site.files.keys().chain(redirects.keys()).flat_map(|url| folders_of(&url.to_lowercase())));
    for (old, page) in moved {
        let Some(url) = url(&old).filter(|url| url.len() <= super::NAME_MAX && !url.starts_with(EMBEDDED))
        else {
            continue;
        };
        let small = url.to_lowercase();
        let above = folders_of(&small);
        if !folders.contains(&small)
            && !above.iter().any(|folder| files.contains(folder))
            && files.insert(small)
        {
            folders.extend(above);
            redirects.insert(url, page);
        }
    }
}

/// An alias as a path from the root. To Hugo, one without a slash before it lies beside its page.
pub(super) fn from_root(page: &Page, alias: &str, project: &Project) -> String {
    let alias = alias.trim();
    if !project.links.relative_aliases || alias.is_empty() || alias.starts_with('/') {
        return alias.to_owned();
    }
    normal(page.url.rsplitn(3, '/').nth(2).unwrap_or_default(), alias)
}

fn problem(document: &Document, alias: &str, rule: &'static str, message: String) -> Diagnostic {
    let diagnostic = Diagnostic::error(rule, document.path.as_str(), message);
    match document.text.find(alias).filter(|_| !alias.is_empty()) {
        Some(start) => diagnostic.at(&document.text, start..start + alias.len()),
        None => diagnostic,
    }
}

/// The file that an old address names: `old/` and `old` and `old.md` are `old/index.html`.
fn url(alias: &str) -> Option<String> {
    let path = alias.trim().trim_matches('/');
    if !is_plain(path) {
        return None;
    }
    let name = path.rsplit('/').next().unwrap_or(path);
    let folder = &path[..path.len() - name.len()];
    Some(match name.rsplit_once('.') {
        Some((_, "html" | "htm")) => path.to_owned(),
        Some((stem, "md")) if stem.eq_ignore_ascii_case("readme") || stem == "index" => {
            format!("{folder}index.html")
        }
        Some((stem, "md")) => format!("{folder}{stem}/index.html"),
        _ => format!("{path}/index.html"),
    })
}

#[cfg(test)]
mod tests {
    use super::url;

    #[test]
    fn old_addresses_name_the_file_that_answered_them() {
        for (alias, expected) in [
            ("old/", "old/index.html"),
            ("/a/old", "a/old/index.html"),
            ("module-1.1-x.md", "module-1.1-x/index.html"),
            ("module-1.1-x", "module-1.1-x/index.html"),
            ("a/README.md", "a/index.html"),
            ("old.html", "old.html"),
        ] {
            assert_eq!(url(alias).as_deref(), Some(expected), "{alias}");
        }
    }

    #[test]
    fn an_alias_never_leads_out_of_the_site() {
        for alias in ["", "/", "../x", "a/../../x", "https://x.example/", "a//b", "a?b", "..\\x"] {
            assert_eq!(url(alias), None, "{alias}");
        }
    }
}
