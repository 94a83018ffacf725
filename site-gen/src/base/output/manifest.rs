//! The list of the files in an output folder, which reveals whether they have changed since they were written.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::SystemTime;
use std::{fs, io};

use serde::{Deserialize, Serialize};
use walkdir::{DirEntry, WalkDir};

use super::MARKER;
use super::added::{DOMAIN, is_version_control};
use crate::base::caching::hash::Key;
use crate::base::execution::parallel;
use crate::base::files::path::case_folded;

/// The files that a build has written, with the hash of each file's inputs and its metadata on disk.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Manifest(pub(super) BTreeMap<String, (Key, Stamp)>);

/// A file's length in bytes and its modification time. As in `make` and Git, a file counts as unchanged if its stamp is
/// unchanged.
pub(super) type Stamp = (u64, SystemTime);

pub(super) fn stamp(path: &Path) -> io::Result<Stamp> {
    let meta = fs::symlink_metadata(path)?;
    Ok((meta.len(), meta.modified()?))
}

/// Like [`stamp`], but avoids resolving the whole path.
pub(super) fn stamp_of_entry(entry: &fs::DirEntry) -> io::Result<Stamp> {
    // A listing on Windows misses a change that was made through another hard link.
    let meta = if cfg!(windows) { fs::symlink_metadata(entry.path()) } else { entry.metadata() }?;
    Ok((meta.len(), meta.modified()?))
}

impl Manifest {
    /// The number of files.
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Reads a file from `folder`, if it was written from inputs with this `key` and is unmodified.
    pub(super) fn read(&self, folder: &Path, name: &str, key: Key) -> Option<Vec<u8>> {
        let (_, known) = self.0.get(name).filter(|(known, _)| *known == key)?;
        let path = folder.join(name);
        let is_unmodified = || stamp(&path).is_ok_and(|stamp| stamp == *known);
        // Another build may replace the folder during the read.
        is_unmodified().then(|| fs::read(&path).ok())?.filter(|_| is_unmodified())
    }

    /// Returns two names that have different contents but are the same file on a case-insensitive file system.
    pub(super) fn names_differing_in_case(&self) -> Option<(&str, &str)> {
        let mut seen = foldhash::HashMap::default();
        self.0.iter().find_map(|(name, (key, _))| {
            let (first, first_key) = seen.insert(case_folded(name), (name.as_str(), key))?;
            (first_key != key).then_some((first, name.as_str()))
        })
    }

    /// Whether a folder contains exactly these files, unmodified, apart from those that a build would keep.
    pub(crate) fn describes(&self, folder: &Path) -> bool {
        let is_kept = |entry: &DirEntry| {
            is_version_control(entry.file_name())
                || entry.depth() == 1 && entry.file_name() == DOMAIN && !self.0.contains_key(DOMAIN)
        };
        let entries = WalkDir::new(folder).min_depth(1).into_iter().filter_entry(|entry| !is_kept(entry));
        let files = entries.filter(|entry| !entry.as_ref().is_ok_and(|entry| entry.file_type().is_dir()));
        // Add one for the marker file, which isn't in the manifest.
        files.count() == self.len() + 1
            && folder.join(MARKER).is_file()
            && !parallel::map(&self.0, |(name, (_, known))| stamp(&folder.join(name)).ok() == Some(*known))
                .contains(&false)
    }
}
