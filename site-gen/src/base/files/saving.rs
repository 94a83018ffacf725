//! Writes an author's files. A full disk never leaves a partial file.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

use tempfile::NamedTempFile;

/// Creates a file that must not exist yet, and removes it again if it cannot be written completely.
///
/// # Errors
/// Returns an error if the file exists or cannot be written.
pub fn create(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let written = File::create_new(path)?.write_all(bytes);
    written.inspect_err(|_| drop(fs::remove_file(path)))
}

/// Replaces a file by a rename, preserving its permissions and any symbolic link to it.
///
/// # Errors
/// Returns an error if the file is missing, read-only or cannot be written. It is then unchanged.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let path = path.canonicalize()?;
    let permissions = path.metadata()?.permissions();
    if permissions.readonly() {
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, "the file is read-only"));
    }
    let mut file = NamedTempFile::new_in(path.parent().unwrap_or(&path))?;
    file.write_all(bytes)?;
    file.as_file().set_permissions(permissions)?;
    // Some file systems report a full disk only now.
    file.as_file().sync_all()?;
    file.persist(&path)?;
    Ok(())
}
