//! A disk cache shared between runs of this program. Each result is a separate file that is named by a hash of its
//! inputs and verified by a checksum. Any failure here only causes the result to be recomputed.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

/// A handle to a cache entry, which may not exist yet.
pub(crate) struct DiskCache {
    path: PathBuf,
    /// The maximum number of files in the entry's folder.
    max_files: usize,
}

impl DiskCache {
    /// Creates a handle to the entry `name` in `folder`, which need not exist yet. The folder keeps at most `most`
    /// entries.
    pub(crate) fn new(folder: &Path, name: &str, max_files: usize) -> Self {
        Self { path: folder.join(name), max_files }
    }

    /// The entry's path.
    #[cfg(test)]
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Reads the entry, if it exists and is intact.
    pub(crate) fn read(&self) -> Option<Vec<u8>> {
        let mut bytes = fs::read(&self.path).ok()?;
        let (sum, rest) = bytes.split_first_chunk::<32>()?;
        if blake3::hash(rest) != *sum {
            return None;
        }
        // Update the modification time, so that recently used entries are evicted last.
        let _ = fs::File::options().append(true).open(&self.path).and_then(|file| file.set_modified(now()));
        bytes.drain(..32);
        Some(bytes)
    }

    /// Stores a result and evicts the oldest entries. Errors are ignored because they only slow down the next run.
    pub(crate) fn write(&self, bytes: &[u8]) {
        let _ = self.try_write(bytes);
    }

    fn try_write(&self, bytes: &[u8]) -> io::Result<()> {
        let folder = self.path.parent().unwrap_or(Path::new("."));
        fs::create_dir_all(folder)?;
        // Two processes may write at once, so each file must appear atomically.
        let mut file = tempfile::NamedTempFile::new_in(folder)?;
        file.write_all(blake3::hash(bytes).as_bytes())?;
        file.write_all(bytes)?;
        file.persist(&self.path)?;
        keep_latest(folder, self.max_files);
        Ok(())
    }
}

/// Removes a folder's oldest files until at most `max_files` remain.
pub(crate) fn keep_latest(folder: &Path, max_files: usize) {
    let entries = fs::read_dir(folder).into_iter().flatten().filter_map(Result::ok);
    let mut entries: Vec<_> =
        entries.filter_map(|entry| Some((entry.metadata().ok()?.modified().ok()?, entry.path()))).collect();
    entries.sort_unstable();
    let too_many = entries.len().saturating_sub(max_files);
    for (_, path) in entries.iter().take(too_many) {
        // Cleanup is best effort.
        let _ = fs::remove_file(path);
    }
}

fn now() -> std::time::SystemTime {
    std::time::SystemTime::now()
}

/// The cache folder. This is the path in `SITE_GEN_CACHE` if that variable is set, and otherwise a folder in the
/// system's cache location. Returns `None` if the variable is empty or the system has no such location.
#[must_use]
pub fn folder() -> Option<PathBuf> {
    let variable = |name: &str| std::env::var_os(name).map(PathBuf::from);
    if let Some(configured) = variable("SITE_GEN_CACHE") {
        return Some(configured).filter(|configured| !configured.as_os_str().is_empty());
    }
    let home = || std::env::home_dir().filter(|home| home.is_absolute());
    let caches = match std::env::consts::OS {
        "windows" => variable("LOCALAPPDATA"),
        "macos" => home().map(|home| home.join("Library/Caches")),
        _ => variable("XDG_CACHE_HOME")
            .filter(|path| path.is_absolute())
            .or_else(|| Some(home()?.join(".cache"))),
    };
    Some(caches?.join("site-gen"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn intact_entries_are_read_and_corrupted_ones_are_not() {
        let folder = tempfile::tempdir().unwrap();
        let cache = DiskCache::new(&folder.path().join("deep"), "a", 3);
        assert_eq!(cache.read(), None);
        cache.write(b"something");
        assert_eq!(cache.read().as_deref(), Some(&b"something"[..]));
        let mut bytes = fs::read(&cache.path).unwrap();
        bytes[33] ^= 1;
        fs::write(&cache.path, &bytes).unwrap();
        assert_eq!(cache.read(), None);
        fs::write(&cache.path, &bytes[..20]).unwrap();
        assert_eq!(cache.read(), None);
    }

    #[test]
    fn only_the_latest_are_kept() {
        let folder = tempfile::tempdir().unwrap();
        for number in 0..9 {
            let name = number.to_string();
            DiskCache::new(folder.path(), &name, 6).write(b"x");
            // Set the modification times explicitly, because files written in quick succession may get the same
            // timestamp.
            let time = std::time::UNIX_EPOCH + std::time::Duration::from_secs(number + 1);
            fs::File::options()
                .write(true)
                .open(folder.path().join(name))
                .unwrap()
                .set_modified(time)
                .unwrap();
        }
        let mut names: Vec<_> =
            fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        assert_eq!(names, ["3", "4", "5", "6", "7", "8"]);
    }
}
