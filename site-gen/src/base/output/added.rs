//! The files that someone else has added to an output folder.
//!
//! Version control data and `CNAME` can't be rebuilt, so they are moved from the old site to the new one after a swap.
//! Any other file is removed with the old site, because it could be a stale copy of a withdrawn page.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use super::marker::Marker;
use super::{MARKER, Manifest};
use crate::base::execution::parallel;
use crate::base::files::path::displayed;
use crate::{Diagnostic, Error};

/// The folders or files of Git, Mercurial, Subversion, Jujutsu, Sapling, Bazaar, Pijul, Darcs and Fossil.
const VERSION_CONTROL: [&str; 10] =
    [".git", ".hg", ".svn", ".jj", ".sl", ".bzr", ".pijul", "_darcs", ".fslckout", "_FOSSIL_"];

/// The settings of a repository and of its host. They count as version control data, because a build can't publish them.
/// `.github` is not one, because pages may show images from it.
const REPOSITORY_SETTINGS: [&str; 4] = [".gitattributes", ".gitignore", ".gitlab-ci.yml", ".gitmodules"];

/// The file that GitHub commits to a `gh-pages` branch when its owner sets a domain.
pub(super) const DOMAIN: &str = "CNAME";

/// The maximum number of removed files that a note names.
const NAMED_MAX: usize = 50;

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

/// The files of a replaced site that its build may not have written.
#[derive(Debug, Default)]
pub(super) struct Removed {
    names: Vec<String>,
    /// Whether the site's marker listed its files. Otherwise, `names` has all of them.
    is_exact: bool,
}

impl Removed {
    /// Returns a note that names the files, if there are any. `site` is the site that has replaced them in `out`.
    pub(super) fn note(mut self, out: &Path, site: &Manifest) -> Option<Diagnostic> {
        if !self.is_exact {
            self.names.retain(|name| !site.0.contains_key(name) && !is_generated_asset(name));
        }
        self.names.sort_unstable();
        let named = Vec::from_iter(self.names.iter().take(NAMED_MAX).map(|name| format!("`{name}`")));
        let rest = match self.names.len() - named.len() {
            0 => String::new(),
            count => format!(" and {count} more"),
        };
        let advice = Vec::from_iter(BTreeSet::from_iter(self.names.iter().map(|name| advice(name))));
        let message =
            format!("removed {}{rest} from the output folder; {}", named.join(", "), advice.join("; "));
        (!named.is_empty()).then(|| Diagnostic::warning("lost-url", displayed(out), message).note())
    }
}

/// Says how to get a removed file back into the site.
fn advice(name: &str) -> &'static str {
    let mut parts = name.trim_start_matches(".well-known/").split('/');
    match parts.find(|part| part.starts_with('.')) {
        None => "to publish a file, put it in the content folder",
        Some(".htaccess") => "to publish `.htaccess`, put it in `static/` next to `site.toml`",
        Some(_) => "copy a hidden file back after each build if you need it",
    }
}

/// Whether a file is a part of the search index, or an asset whose name ends in a hash.
fn is_generated_asset(name: &str) -> bool {
    let is_hash = |part: &str| part.len() == 12 && part.bytes().all(|byte| byte.is_ascii_hexdigit());
    name.starts_with("assets/search/") || name.starts_with("assets/") && name.split(['-', '.']).any(is_hash)
}

/// Moves the version control data and the `CNAME` that were added to the site in `old` to the same paths in `out`, and
/// returns the other added files. Running it again after an interruption finishes the work.
///
/// # Errors
/// Returns an error if something could not be moved. `old` must then not be removed.
pub(super) fn move_kept(old: &Path, out: &Path) -> Result<Removed, Error> {
    let marker = Marker::read(old);
    let (mut names, mut folders) = (Vec::new(), vec![PathBuf::new()]);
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
                names.push(name);
            }
        }
    }
    Ok(Removed { names, is_exact: marker.is_some() })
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
fn move_entry(from: &Path, to: &Path) -> Result<(), Error> {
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
