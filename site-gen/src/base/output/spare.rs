//! The site that a swap has replaced, which `serve` uses as its next staging folder.
//!
//! Most of a site is unchanged after an edit. Checking that a file is still in place is much cheaper than linking it
//! into a new folder and then deleting the old one.

use std::fs;
use std::io;
use std::path::Path;

use super::held::Held;
use super::manifest::{Manifest, stamp};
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
        let Self { folder, files: mut wanted } = self;
        if !folder.is_in(&place.parent) {
            return None;
        }
        wanted.0.retain(|name, (key, _)| is_wanted(name, *key));
        let mut files = Manifest::default();
        prune_folder(folder.path(), "", &mut wanted, &mut files).ok()?;
        Some(Self { folder, files })
    }
}

/// Moves each file that is intact on disk from `wanted` to `kept`, and deletes all other entries of `folder`. `prefix`
/// is the folder's path within the site. Returns whether anything is left in the folder.
fn prune_folder(folder: &Path, prefix: &str, wanted: &mut Manifest, kept: &mut Manifest) -> io::Result<bool> {
    let count = kept.len();
    // List the folder first, because some file systems skip entries if others are deleted during a listing.
    for entry in fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()? {
        let (path, kind) = (entry.path(), entry.file_type()?);
        let name = [prefix, &entry.file_name().to_string_lossy()].concat();
        if kind.is_dir() {
            if !prune_folder(&path, &(name + "/"), wanted, kept)? {
                fs::remove_dir(&path)?;
            }
        } else if let Some((key, known)) = wanted.0.remove(&name)
            && kind.is_file()
            && stamp(&path)? == known
        {
            kept.0.insert(name, (key, known));
        } else {
            // Windows treats a symbolic link to a folder as a folder.
            fs::remove_file(&path).or_else(|_| fs::remove_dir(&path))?;
        }
    }
    Ok(kept.len() > count)
}
