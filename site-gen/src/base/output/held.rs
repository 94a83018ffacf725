//! Temporary folders that a build locks, so that other builds can distinguish them from folders left behind by a killed
//! build.
//!
//! The lock is on a file next to the folder, because Windows and NFS cannot lock a folder, and Windows cannot rename a
//! folder that contains an open file. Both are inside an outer folder that Git ignores, because authors commit while
//! `serve` is running.

use std::ffi::OsStr;
use std::fs::{self, File, TryLockError};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use tempfile::TempDir;

use crate::Error;
use crate::base::execution::parallel;

/// The name prefixes of the folders that hold the new site before a swap and the old site after it.
pub(super) const NEW: &str = ".site-gen-new-";
pub(super) const OLD: &str = ".site-gen-old-";

/// The grace period between creating a folder and locking it. A younger folder is never considered abandoned.
const LOCK_DELAY_MAX: Duration = Duration::from_secs(10);

/// The name of the lock file in the outer folder.
const LOCK: &str = "lock";

/// The name of the folder for a site in the outer folder.
const SITE: &str = "site";

/// The name of the file that reserves the outer folder. It holds the name of an output folder.
const RESERVATION: &str = "reserved-for";

/// A temporary folder and its lock. Both are removed on drop, unless the folder is reserved.
#[derive(Debug)]
pub(super) struct Held {
    path: PathBuf,
    /// Declared before `outer`, so that it is closed before that is removed.
    _lock: File,
    outer: TempDir,
}

impl Held {
    pub(super) fn new(prefix: &str, around: &Path) -> Result<Self, Error> {
        let outer = tempfile::Builder::new().prefix(prefix).tempdir_in(around);
        let outer = outer.map_err(Error::io("create a folder in", around))?;
        let path = outer.path().join(SITE);
        let fill = || {
            fs::write(outer.path().join(".gitignore"), "*\n")?;
            // A terminal can end up here with a replaced folder. Git must then fail, and not find the sources' repository.
            fs::write(outer.path().join(".git"), "")?;
            fs::create_dir(&path)?;
            File::create(outer.path().join(LOCK))
        };
        let lock = fill().map_err(Error::io("write to", outer.path()))?;
        #[cfg(unix)]
        make_world_readable(&path)?;
        // If locking fails here, it also fails in `is_abandoned`, so no other build removes the folder.
        let _ = lock.try_lock();
        Ok(Self { path, _lock: lock, outer })
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Whether the folder was created in `around`.
    pub(super) fn is_in(&self, around: &Path) -> bool {
        self.outer.path().parent() == Some(around)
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

    /// Records that the folder may receive data from the output folder `out` that can't be rebuilt.
    pub(super) fn reserve(&mut self, out: &Path) -> Result<(), Error> {
        // Rename the file into place, so that a kill can't leave a reservation that names no folder.
        let (draft, file) = (self.outer.path().join("reserving"), self.outer.path().join(RESERVATION));
        fs::write(&draft, owner(self.outer.path(), out))
            .and_then(|()| fs::rename(&draft, &file))
            .map_err(Error::io("write", &file))?;
        self.outer.disable_cleanup(true);
        Ok(())
    }

    /// Ends the reservation, so that the folder can be removed.
    pub(super) fn release(&mut self) {
        // If the file stays, it is removed with the folder.
        let _ = fs::remove_file(self.outer.path().join(RESERVATION));
        self.outer.disable_cleanup(false);
    }
}

/// Identifies the output folder `out` to a temporary folder that is next to it or inside it. The result is relative, so
/// it stays valid if the project is moved.
fn owner<'a>(outer: &Path, out: &'a Path) -> &'a [u8] {
    if outer.parent() == Some(out) { b"." } else { out.file_name().unwrap_or_default().as_encoded_bytes() }
}

/// A temporary folder that a killed build has left reserved.
pub(super) struct Reservation {
    outer: PathBuf,
    /// Keeps two builds from recovering the folder at once.
    _lock: File,
}

impl Reservation {
    /// Takes over the temporary folder `outer`, if it is reserved for `out` and its build has ended.
    pub(super) fn abandoned(outer: &Path, out: &Path) -> Option<Self> {
        fs::read(outer.join(RESERVATION)).ok().filter(|name| name == owner(outer, out))?;
        let lock = File::options().write(true).open(outer.join(LOCK)).ok()?;
        // Recover even where locks are unsupported. At worst, a running build finds its work already done.
        let is_running = matches!(lock.try_lock(), Err(TryLockError::WouldBlock));
        (!is_running).then(|| Self { outer: outer.to_path_buf(), _lock: lock })
    }

    pub(super) fn site(&self) -> PathBuf {
        self.outer.join(SITE)
    }

    /// Ends the reservation, so that a later build removes the folder.
    pub(super) fn release(self) {
        // If the file stays, the next build finds nothing left to move and tries again.
        let _ = fs::remove_file(self.outer.join(RESERVATION));
    }
}

/// Whether a temporary folder or file is neither held by a running build nor reserved.
pub(super) fn is_abandoned(path: &Path) -> bool {
    let age = fs::metadata(path).and_then(|meta| meta.modified()).map(|at| at.elapsed().unwrap_or_default());
    let is_unlocked = || match File::options().write(true).open(path.join(LOCK)) {
        Ok(lock) => lock.try_lock().is_ok(),
        // The build was killed before it created the lock, or the entry is a file.
        Err(error) => matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory),
    };
    age.is_ok_and(|age| age > LOCK_DELAY_MAX) && is_unlocked() && !path.join(RESERVATION).exists()
}

/// Makes a folder world-readable. Temporary folders are private by default, but a site is public.
#[cfg(unix)]
fn make_world_readable(folder: &Path) -> Result<(), Error> {
    use std::os::unix::fs::PermissionsExt as _;
    fs::set_permissions(folder, fs::Permissions::from_mode(0o755)).map_err(Error::io("open", folder))
}

/// Whether a name is that of a temporary folder or file.
pub(super) fn is_temporary(name: &OsStr) -> bool {
    [NEW, OLD].iter().any(|prefix| name.to_string_lossy().starts_with(prefix))
}
