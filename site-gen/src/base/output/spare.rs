//! The site that a swap has replaced, which `serve` uses as its next staging folder.
//!
//! Most of a site is unchanged after an edit. Checking that a file is still in place is much cheaper than linking it
//! into a new folder and then deleting the old one.

use std::fs;
use std::io;
use std::path::Path;

use foldhash::HashMap;

use super::held::Held;
use super::manifest::{Manifest, Stamp, stamp_of_entry};
use super::place::Place;
use crate::base::caching::hash::Key;

/// A former output folder. It is removed on drop.
#[derive(Debug)]
pub(crate) struct Spare {
    pub(super) folder: Held,
    /// The files that were written to the folder. Other programs may have changed the folder since.
    pub(super) files: Manifest,
}

impl Spare {
    /// Removes the files that `is_wanted` rejects, because they may hold text that is no longer public. This is best
    /// effort, and [`Spare::prune`] tries again.
    pub(super) fn remove_outdated(&self, is_wanted: impl Fn(&str, Key) -> bool) {
        for (name, _) in self.files.0.iter().filter(|(name, (key, _))| !is_wanted(name, *key)) {
            let path = self.folder.path().join(name);
            // Another program may have replaced one of its folders with a link.
            if fs::canonicalize(&path).is_ok_and(|real| real == path) {
                let _ = fs::remove_file(path);
            }
        }
    }

    /// Removes everything from the folder except the files that are unmodified and that `is_wanted` accepts. Returns
    /// `None` if the folder can't be used to stage a site for `place`.
    pub(super) fn prune(self, place: &Place, is_wanted: impl Fn(&str, Key) -> bool) -> Option<Self> {
        let Self { folder, mut files } = self;
        if !folder.is_in(&place.parent) {
            return None;
        }
        let wanted = files.0.iter().filter(|(name, (key, _))| is_wanted(name, *key));
        let mut unverified = HashMap::from_iter(wanted.map(|(name, (_, stamp))| (name.clone(), *stamp)));
        prune_folder(folder.path(), "", &mut unverified).ok()?;
        files.0.retain(|name, (key, _)| !unverified.contains_key(name) && is_wanted(name, *key));
        Some(Self { folder, files })
    }
}

/// Keeps the intact files of `folder` and removes their names from `unverified`. Deletes all other entries. `prefix` is
/// the folder's path within the site. Returns whether anything is left in the folder.
fn prune_folder(folder: &Path, prefix: &str, unverified: &mut HashMap<String, Stamp>) -> io::Result<bool> {
    let count = unverified.len();
    // List the folder first, because some file systems skip entries if others are deleted during a listing.
    for entry in fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()? {
        let kind = entry.file_type()?;
        let name = [prefix, &entry.file_name().to_string_lossy()].concat();
        if kind.is_dir() {
            if !prune_folder(&entry.path(), &(name + "/"), unverified)? {
                fs::remove_dir(entry.path())?;
            }
        } else if let Some(known) = unverified.get(&name)
            && kind.is_file()
            && stamp_of_entry(&entry)? == *known
        {
            unverified.remove(&name);
        } else {
            // Windows treats a symbolic link to a folder as a folder.
            fs::remove_file(entry.path()).or_else(|_| fs::remove_dir(entry.path()))?;
        }
    }
    Ok(unverified.len() < count)
}
