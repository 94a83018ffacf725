//! The files that someone else has added to an output folder.
//!
//! Version control data and `CNAME` can't be rebuilt, so they are moved from the old site to the new one after a swap.
//! Any other file leaves the site, because it could be a stale copy of a withdrawn page. See [`Removed`].

use std::ffi::OsStr;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use super::MARKER;
use super::marker::Marker;
use super::removed::Removed;
use crate::Error;
use crate::base::execution::parallel;
use crate::base::files::path::displayed;

/// The folders or files of Git, Mercurial, Subversion, Jujutsu, Sapling, Bazaar, Pijul, Darcs and Fossil.
const VERSION_CONTROL: [&str; 10] =
    [".git", ".hg", ".svn", ".jj", ".sl", ".bzr", ".pijul", "_darcs", ".fslckout", "_FOSSIL_"];

/// The settings of a repository and of its host. They count as version control data, because a build can't publish them.
/// `.github` is not one, because pages may show images from it.
const REPOSITORY_SETTINGS: [&str; 4] = [".gitattributes", ".gitignore", ".gitlab-ci.yml", ".gitmodules"];

/// The file that GitHub commits to a `gh-pages` branch when its owner sets a domain.
pub(super) const DOMAIN: &str = "CNAME";

pub(super) fn is_version_control(name: &OsStr) -> bool {
    VERSION_CONTROL.iter().chain(&REPOSITORY_SETTINGS).any(|known| name == *known)
}

/// Whether a folder is the root of a working copy.
pub(super) fn is_checkout(folder: &Path) -> bool {
    VERSION_CONTROL.iter().any(|name| folder.join(name).exists())
}

/// If a `/`-separated path is or is inside version control data, returns the path of that data.
pub(crate) fn version_control_path(path: &str) -> Option<&str> {
    let ends = path.match_indices('/').map(|(end, _)| end).chain([path.len()]);
    let (end, _) = ends.zip(path.split('/')).find(|(_, name)| is_version_control(name.as_ref()))?;
    Some(&path[..end])
}

/// Moves the version control data and the `CNAME` that were added to the site in `old` to the same paths in `out`, and
/// sets the other added files aside. Running it again after an interruption finishes the work.
///
/// # Errors
/// Returns an error if something could not be moved. `old` must then not be removed.
pub(super) fn move_kept(old: &Path, out: &Path) -> Result<Option<Removed>, Error> {
    let marker = Marker::read(old);
    let (mut others, mut folders) = (Vec::new(), vec![PathBuf::new()]);
    // Go level by level, so that a repository at the root is back before the rest of the site is read.
    while !folders.is_empty() {
        let listings = parallel::map(std::mem::take(&mut folders), |folder| entries(old, &folder));
        for (path, is_folder) in listings.into_iter().collect::<Result<Vec<_>, _>>()?.into_iter().flatten() {
            let name = displayed(&path);
            let is_added =
                || name != MARKER && !marker.as_ref().is_some_and(|marker| marker.lists(old, &name));
            let is_kept = path.file_name().is_some_and(is_version_control)
                // The site's own `CNAME` takes precedence.
                || name == DOMAIN && !out.join(DOMAIN).exists();
            if is_kept && is_added() {
                move_entry(&old.join(&path), &out.join(&path))?;
            } else if is_folder {
                folders.push(path);
            } else if is_added() {
                others.push(path);
            }
        }
    }
    Removed::take(others, old, out)
}

/// Returns the path from `root` of each entry of `folder`, and whether it is a folder.
fn entries(root: &Path, folder: &Path) -> Result<Vec<(PathBuf, bool)>, Error> {
    let describe = |entry: io::Result<fs::DirEntry>| -> io::Result<(PathBuf, bool)> {
        let entry = entry?;
        Ok((folder.join(entry.file_name()), entry.file_type()?.is_dir()))
    };
    let path = root.join(folder);
    match fs::read_dir(&path).and_then(|entries| entries.map(describe).collect::<io::Result<Vec<_>>>()) {
        // A folder that can't be listed can't be removed either.
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::PermissionDenied) => {
            Ok(Vec::new())
        }
        listing => listing.map_err(Error::io("read", &path)),
    }
}

/// Moves a file or folder, and never overwrites another.
pub(super) fn move_entry(from: &Path, to: &Path) -> Result<(), Error> {
    let moved = match to.symlink_metadata() {
        Ok(_) => Err(io::Error::from(ErrorKind::AlreadyExists)),
        Err(_) => to.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::rename(from, to)),
    };
    moved.map_err(|error| {
        Error::Environment(format!(
            "cannot put `{}` back at `{}`: {error}; move it yourself, or delete it if you no longer need it",
            displayed(from),
            displayed(to)
        ))
    })
}
