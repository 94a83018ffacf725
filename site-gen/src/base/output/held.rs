//! Temporary folders that a build locks, so that other builds can distinguish them from folders left behind by a killed
//! build.
//!
//! The lock is on a file next to the folder, because Windows and NFS cannot lock a folder, and Windows cannot rename a
//! folder that contains an open file.

use std::fs::{self, File, TryLockError};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tempfile::{NamedTempFile, TempDir};

use crate::Error;
use crate::base::parallel;

/// The grace period between creating a folder and locking it. A younger folder is never considered abandoned.
const LOCK_DELAY_MAX: Duration = Duration::from_secs(10);

/// A temporary folder and its lock file. Both are removed on drop, unless `keep` is called to preserve the folder.
pub(super) struct Held {
    folder: TempDir,
    _lock: NamedTempFile,
}

impl Held {
    pub(super) fn new(prefix: &str, around: &Path) -> Result<Self, Error> {
        let folder = tempfile::Builder::new().prefix(prefix).tempdir_in(around);
        let folder = folder.map_err(Error::io("create a folder in", around))?;
        #[cfg(unix)]
        make_world_readable(folder.path())?;
        let name = folder.path().file_name().unwrap_or_default();
        let lock = tempfile::Builder::new().prefix(name).rand_bytes(0).suffix(".lock").tempfile_in(around);
        let lock = lock.map_err(Error::io("create a file in", around))?;
        // If locking fails here, it also fails in `is_abandoned`, so no other build removes the folder.
        let _ = lock.as_file().try_lock();
        Ok(Self { folder, _lock: lock })
    }

    pub(super) fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Removes the folder using many threads, because it may hold an old site with thousands of folders and the work is
    /// I/O-bound. Failed removals are retried on drop.
    pub(super) fn clear(self) {
        // Remove files while descending, and then folders from the bottom up.
        let mut folders = vec![self.path().to_path_buf()];
        let mut levels = Vec::new();
        while !folders.is_empty() {
            let inside = parallel::map(&folders, |folder| {
                let entries = fs::read_dir(folder).into_iter().flatten().filter_map(Result::ok);
                let (folders, files): (Vec<_>, Vec<_>) =
                    entries.partition(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
                files.iter().for_each(|file| drop(fs::remove_file(file.path())));
                Vec::from_iter(folders.iter().map(fs::DirEntry::path))
            });
            levels.push(std::mem::replace(&mut folders, inside.concat()));
        }
        for level in levels.iter().skip(1).rev() {
            parallel::waiting(level, |folder| drop(fs::remove_dir(folder)));
        }
    }

    pub(super) fn keep(self) -> PathBuf {
        self.folder.keep()
    }
}

/// Whether a temporary folder or its lock file is no longer held by a running build.
pub(super) fn is_abandoned(path: &Path) -> bool {
    let age = fs::metadata(path).and_then(|meta| meta.modified()).map(|at| at.elapsed().unwrap_or_default());
    let is_unlocked = || match File::options().write(true).open(path.with_extension("lock")) {
        Ok(lock) => lock.try_lock().is_ok(),
        // If there is no lock file, check for a lock on the folder itself, which older versions of `site-gen` use.
        Err(error) => {
            error.kind() == ErrorKind::NotFound
                && !File::open(path).is_ok_and(|it| matches!(it.try_lock(), Err(TryLockError::WouldBlock)))
        }
    };
    age.is_ok_and(|age| age > LOCK_DELAY_MAX) && is_unlocked()
}

/// Makes a folder world-readable. Temporary folders are private by default, but a site is public.
#[cfg(unix)]
fn make_world_readable(folder: &Path) -> Result<(), Error> {
    use std::os::unix::fs::PermissionsExt as _;
    fs::set_permissions(folder, fs::Permissions::from_mode(0o755)).map_err(Error::io("open", folder))
}
