//! Lists the source files of an author's crate, the same in every checkout.

use std::path::{Path, PathBuf};

use ignore::{DirEntry, WalkBuilder};

/// Which files count as sources.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Selection {
    /// Those that Git does not ignore. Another checkout has no others.
    Shared,
    /// All of them. Hashes that earlier versions recorded were made this way.
    All,
}

/// The files at or below `root` that `is_source` accepts: the name of each, relative to `root` and with `/`, and its path.
///
/// If Git ignores `essential`, a file that every such crate has, the crate is not committed at all, and all files are selected.
pub(super) fn list(
    root: &Path,
    selection: Selection,
    essential: &str,
    is_source: fn(&DirEntry) -> bool,
) -> Vec<(String, PathBuf)> {
    let Ok(root) = root.canonicalize() else { return Vec::new() };
    let is_shared = selection == Selection::Shared;
    let mut walk = WalkBuilder::new(&root);
    walk.standard_filters(false)
        .parents(is_shared)
        .git_ignore(is_shared)
        .git_exclude(is_shared)
        .git_global(is_shared);
    walk.follow_links(true).sort_by_file_name(Ord::cmp).filter_entry(is_source);
    // A broken link has no contents. If the crate needs it, the compiler reports that.
    let files = walk.build().flatten().filter(|entry| entry.file_type().is_some_and(|kind| kind.is_file()));
    let files: Vec<_> = files
        .map(|entry| {
            let name = entry.path().strip_prefix(&root).unwrap_or(entry.path());
            (name.to_string_lossy().replace('\\', "/"), entry.into_path())
        })
        .collect();
    if is_shared && root.join(essential).is_file() && !files.iter().any(|(name, _)| name == essential) {
        return list(&root, Selection::All, essential, is_source);
    }
    files
}
