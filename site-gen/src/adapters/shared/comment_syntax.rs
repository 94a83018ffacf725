//! Recognizes the tools that have no adapter, but whose comments must not be published.

use std::path::Path;

use super::files::{Folder, ProjectPaths};
use crate::markdown::CommentSyntax;

/// Returns the comments that a project's pages may have.
pub(in crate::adapters) fn detect(site: &ProjectPaths<'_>) -> CommentSyntax {
    // A tool's files may be above the content folder, or in a subfolder if a whole repository is the content.
    let above =
        site.content.ancestors().take_while(|path| path.starts_with(&site.root.path)).map(Path::to_owned);
    let below = site.content.read_dir().into_iter().flatten().flatten();
    let below =
        below.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir())).map(|entry| entry.path());
    let paths = above.chain([site.content.clone(), site.root.path.clone()]).chain(below);
    let folders = Vec::from_iter(paths.map(|path| Folder { path, ..site.root.clone() }));

    let is_myst = |folder: &Folder<'_>| {
        let is_sphinx =
            |name| folder.has(name) && folder.file(name).is_some_and(|file| file.text.contains("myst"));
        // `_toc.yml` is Jupyter Book's.
        folder.has("myst.yml")
            || folder.has("_toc.yml")
            || is_sphinx("conf.py")
            || is_sphinx("source/conf.py")
    };
    CommentSyntax {
        percent_pairs: site.config.wiki_links || folders.iter().any(|folder| folder.has(".obsidian")),
        percent_lines: folders.iter().any(is_myst),
    }
}
