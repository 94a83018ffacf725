//! Lists the source files of an author's crate, with the same result in every checkout.

use std::path::{Path, PathBuf};

use ignore::{DirEntry, WalkBuilder};

/// Lists the files at or below `root` that `is_source` accepts. Returns each file's name (relative to `root`, with `/`
/// as the separator) and path.
///
/// Files that Git ignores are left out, because they don't exist in every checkout. If Git ignores the `essential`
/// file, such as `lib.rs`, the whole crate is assumed to be uncommitted, and ignored files are listed too.
pub(super) fn list(root: &Path, essential: &str, is_source: fn(&DirEntry) -> bool) -> Vec<(String, PathBuf)> {
    let Ok(root) = root.canonicalize() else { return Vec::new() };
    let mut walk = WalkBuilder::new(&root);
    walk.follow_links(true).sort_by_file_name(Ord::cmp).filter_entry(is_source);

    let shared = files(
        &root,
        walk.standard_filters(false).parents(true).git_ignore(true).git_exclude(true).git_global(true),
    );
    let is_uncommitted = root.join(essential).is_file() && !shared.iter().any(|(name, _)| name == essential);
    if is_uncommitted { files(&root, walk.standard_filters(false)) } else { shared }
}

fn files(root: &Path, walk: &WalkBuilder) -> Vec<(String, PathBuf)> {
    // Broken symbolic links are skipped. If the crate needs one, the compiler reports the error.
    let files = walk.build().flatten().filter(|entry| entry.file_type().is_some_and(|kind| kind.is_file()));
    files
        .map(|entry| {
            let name = entry.path().strip_prefix(root).unwrap_or(entry.path());
            (name.to_string_lossy().replace('\\', "/"), entry.into_path())
        })
        .collect()
}
