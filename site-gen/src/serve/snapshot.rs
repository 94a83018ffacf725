//! The sizes and modification times of the source files.
//!
//! Some mounted folders send no events, and Windows drops events without saying so when too many files change at once.
//! Comparing snapshots reveals those changes.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use walkdir::{DirEntry, WalkDir};

use super::sources::Sources;
use crate::site::source::is_generated;

/// A file's length in bytes and its modification time.
type Stamp = (u64, Option<SystemTime>);

/// The stamp of each source file, or `None` for one that a build looks for but that doesn't exist.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Snapshot(BTreeMap<PathBuf, Option<Stamp>>);

impl Snapshot {
    pub(super) fn of(sources: &Sources) -> Self {
        let entries = sources.folders.iter().flat_map(|folder| {
            // A build skips folders such as `node_modules` in the content, but may publish them from elsewhere.
            let is_read = move |entry: &DirEntry| {
                sources.may_contain_sources(entry.path())
                    && !(*folder == sources.content && is_generated(entry))
            };
            let walk = WalkDir::new(folder).into_iter();
            walk.filter_entry(move |entry| entry.depth() == 0 || is_read(entry)).flatten()
        });
        let mut snapshot = Self::of_entries(sources);
        snapshot.0.extend(entries.filter_map(|entry| {
            let stamp = stamp(entry.path())?;
            Some((entry.into_path(), Some(stamp)))
        }));
        snapshot
    }

    /// Like [`Snapshot::of`], but only for the files that are watched individually.
    pub(super) fn of_entries(sources: &Sources) -> Self {
        Self(sources.entries().map(|path| (path.clone(), stamp(path))).collect())
    }

    /// Adds the files of `other` that this snapshot doesn't know.
    pub(super) fn add_new(&mut self, mut other: Self) {
        other.0.append(&mut self.0);
        *self = other;
    }

    /// Takes a new snapshot, and returns the sources that were created, changed or removed, in order.
    pub(super) fn refresh(&mut self, sources: &Sources) -> Vec<PathBuf> {
        let old = std::mem::replace(self, Self::of(sources));
        let differs =
            |path: &&PathBuf| old.0.get(*path).copied().flatten() != self.0.get(*path).copied().flatten();
        let changed = old.0.keys().chain(self.0.keys()).filter(differs);
        let mut paths = Vec::from_iter(changed.filter(|path| sources.are_affected_by(path, true)).cloned());
        paths.sort_unstable();
        paths.dedup();
        paths
    }
}

/// Returns the stamp of the file that a build would read at `path`. A link to anything else has its own stamp, and a
/// folder has none.
fn stamp(path: &Path) -> Option<Stamp> {
    let own = path.symlink_metadata().ok().filter(|own| !own.is_dir())?;
    let target = own.is_symlink().then(|| path.metadata().ok()).flatten();
    let metadata = target.filter(|target| target.is_file()).unwrap_or(own);
    Some((metadata.len(), metadata.modified().ok()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::BuildOptions;
    use crate::pipeline::discover::discover;

    #[test]
    fn only_the_included_files_of_generated_folders_are_polled() {
        let project = tempfile::tempdir().unwrap();
        let root = project.path().canonicalize().unwrap();
        let names = ["README.md", "node_modules/included.js", "node_modules/a.js", "target/CACHEDIR.TAG"];
        let files = names.map(|name| root.join(name));
        for file in &files {
            std::fs::create_dir_all(file.parent().unwrap()).unwrap();
            std::fs::write(file, "text").unwrap();
        }

        let options = BuildOptions { config_required: false, ..BuildOptions::new(root.join("site.toml")) };
        let mut sources = Sources::of(&discover(&options).unwrap(), &options, None);
        sources.set_requested(&files[1..2]);
        let snapshot = Snapshot::of(&sources);
        assert_eq!(files.map(|file| snapshot.0.contains_key(&file)), [true, true, false, false]);
    }
}
