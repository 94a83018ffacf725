//! Finds the folder that holds a generator's configuration, if that is not the project's root.

use std::collections::BTreeSet;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};

use walkdir::{DirEntry, WalkDir};

use super::nested::CONFIGS;
use super::shared::files::{Files, Folder};
use super::{Detection, content_folder, detect, jekyll};
use crate::base::files::path::is_hidden;
use crate::site::is_non_documentation;
use crate::site::source::has_pages;

/// The subfolders in which repositories commonly keep a documentation site and its configuration.
const USUAL: [&str; 7] = ["docs", "doc", "documentation", "website", "book", "guide", "site"];

/// The folders whose projects are samples or dependencies, and not the repository's own documentation.
const SAMPLES: [&str; 10] = [
    "demo",
    "example",
    "exampleSite",
    "examples",
    "node_modules",
    "samples",
    "target",
    "template",
    "templates",
    "themes",
];

/// The maximum depth of a project's folder in a repository.
const DEPTH_MAX: usize = 3;

/// Returns whether a folder contains a file that is unambiguously a site generator's configuration.
pub(super) fn is_site(folder: &Folder<'_>) -> bool {
    detect(folder).any(|found| found.config.is_some() && !found.is_ambiguous)
}

/// Returns the main configuration file of the generator whose project is in `path`.
pub(crate) fn config_in(path: &Path) -> Option<PathBuf> {
    let files = Files::new(path);
    let folder = Folder { path: path.to_owned(), files: &files };
    let has_content = |found: &Detection| {
        found.named_content.is_some() || found.default_content.iter().any(|name| folder.has(name))
    };
    detect(&folder).filter(|found| !found.is_ambiguous || has_content(found)).find_map(|found| found.config)
}

fn subfolder<'a>(root: &Folder<'a>, name: &str) -> Option<Folder<'a>> {
    Some(Folder { path: root.subfolder(name)?, files: root.files })
}

/// Returns the nearest folder between the content folder and the root that contains a generator's configuration.
pub(super) fn above<'a>(root: &Folder<'a>, content: &Path) -> Option<Folder<'a>> {
    let [content, top] = [content, &root.path].map(|path| path.canonicalize().unwrap_or_default());
    let inside = content.strip_prefix(top).ok()?;
    let folder_at = |path: &Path| subfolder(root, &path.to_str()?.replace(MAIN_SEPARATOR, "/"));
    let mut between = inside.ancestors().skip(1).filter_map(folder_at);
    // Jekyll keeps its configuration among the pages.
    let own = || folder_at(inside).filter(|folder| !is_site(root) && jekyll::is_in(folder));
    between.find(is_site).or_else(own)
}

/// Returns the subfolder that holds the repository's site. Returns `None` if there isn't exactly one, or if the root is
/// a site itself.
pub(super) fn below<'a>(root: &Folder<'a>, is_declared: bool) -> Option<Folder<'a>> {
    let has_own_content = content_folder::conventional(root).is_some();
    let is_configured = !matches!(content_folder::configured(root, root), Ok(None));
    if is_site(root) || is_configured || is_declared {
        return None;
    }
    let has_content = |folder: &Folder<'_>| match content_folder::configured(root, folder) {
        Ok(content) => {
            content.or_else(|| content_folder::conventional(folder)).is_some_and(|it| root.contains(&it))
                || detect(folder).any(|found| found.is_broken)
        }
        Err(_) => true,
    };
    let sites = |names: Vec<String>| -> Vec<_> {
        names.iter().filter_map(|name| subfolder(root, name)).filter(is_site).filter(has_content).collect()
    };
    let mut found = sites(USUAL.map(str::to_owned).into());
    if found.is_empty() && !has_own_content {
        found = sites(candidates(root));
        // Pages in `docs/` that belong to no generator are more likely to be the repository's documentation.
        let docs = root.join("docs");
        found.retain(|site| {
            let content = content_folder::configured(root, site).ok().flatten();
            !has_pages(&docs)
                || site.path.starts_with(&docs)
                || content.is_some_and(|it| it.starts_with(&docs))
        });
    }
    found.pop().filter(|_| found.is_empty())
}

/// Lists the folders that have a file named like a generator's configuration.
fn candidates(root: &Folder<'_>) -> Vec<String> {
    let is_searched = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        let is_sample = SAMPLES.contains(&&*name) || is_non_documentation(&format!("{name}/"));
        entry.depth() == 0 || name == ".vitepress" || !is_hidden(entry.file_name()) && !is_sample
    };
    let entries = WalkDir::new(&root.path).max_depth(DEPTH_MAX + 1).into_iter().filter_entry(is_searched);
    let configs = entries.flatten().filter(|entry| {
        let stem = entry.path().file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        stem == ".vitepress" || CONFIGS.contains(&stem)
    });
    let folders = configs.filter_map(|entry| {
        Some(entry.path().parent()?.strip_prefix(&root.path).ok()?.to_str()?.replace('\\', "/"))
    });
    BTreeSet::from_iter(folders).into_iter().collect()
}
