//! The file that marks an output folder, and records which of its files a build wrote.
//!
//! The marker is uploaded with the site, so it holds hashes rather than names, which would reveal unlisted pages.

use std::fs::{self, File};
use std::io::{self, Read as _, Seek as _, Write as _};
use std::path::{Path, PathBuf};

use foldhash::HashSet;

use super::added::{DOMAIN, version_control_path};
use super::{BuildSettings, MARKER};
use crate::Error;

const HEADER: &str = "This folder is made by site-gen, which replaces it as a whole.\n";

/// The number of hexadecimal digits that are kept of each hash.
pub(super) const HASH_LENGTH: usize = 16;

/// The files that a build wrote to a folder.
pub(super) struct Marker {
    hashes: HashSet<String>,
}

impl Marker {
    /// Marks `folder` as created by this program, with the files `names`.
    pub(super) fn write<'a>(
        folder: &Path,
        names: impl IntoIterator<Item = &'a String>,
        settings: Option<&BuildSettings>,
    ) -> Result<(), Error> {
        let mut lines = Vec::from_iter(names.into_iter().map(|name| hash(folder, name) + "\n"));
        lines.sort_unstable();
        lines.extend(settings.map(|settings| format!("{}\n", serde_json::json!(settings))));
        let path = folder.join(MARKER);
        fs::write(&path, [HEADER, &lines.concat()].concat()).map_err(Error::io("write", &path))
    }

    /// Returns `None` if the folder has no marker.
    pub(super) fn read(folder: &Path) -> Option<Self> {
        Some(Self::parse(&fs::read_to_string(folder.join(MARKER)).ok()?))
    }

    fn parse(text: &str) -> Self {
        Self { hashes: HashSet::from_iter(text.lines().skip(1).map(str::to_owned)) }
    }

    /// Whether the build wrote the file `name` in `folder`.
    pub(super) fn lists(&self, folder: &Path, name: &str) -> bool {
        self.hashes.contains(&hash(folder, name))
    }
}

/// The markers of two folders whose entries are being swapped.
///
/// Meanwhile, the output folder's marker lists the files of both sites, so that the build after an interruption
/// recognizes all of them. It is also locked, so that two builds can't mix their sites.
pub(super) struct MarkerExchange {
    staged_path: PathBuf,
    path: PathBuf,
    file: File,
    old_text: Vec<u8>,
    new_text: Vec<u8>,
}

impl MarkerExchange {
    pub(super) fn begin(staging: &Path, out: &Path) -> Result<Self, Error> {
        let path = out.join(MARKER);
        let begin = || -> io::Result<Self> {
            let staged_path = staging.join(MARKER);
            let new_text = fs::read(&staged_path)?;
            let mut file = File::options().read(true).write(true).create(true).truncate(false).open(&path)?;
            // Some file systems have no locks.
            let _ = file.lock();

            let mut old_text = Vec::new();
            file.read_to_end(&mut old_text)?;
            file.write_all(&new_text)?;
            Ok(Self { staged_path, path: path.clone(), file, old_text, new_text })
        };
        begin().map_err(Error::io("write", &path))
    }

    /// Returns the marker that the output folder had.
    pub(super) fn old(&self) -> Marker {
        Marker::parse(&String::from_utf8_lossy(&self.old_text))
    }

    /// Gives each folder the marker that the other had.
    pub(super) fn finish(&self) -> Result<(), Error> {
        self.write(&self.old_text, &self.new_text).map_err(Error::io("write", &self.path))
    }

    /// Restores both markers. This is best effort.
    pub(super) fn undo(self) {
        let _ = self.write(&self.new_text, &self.old_text);
        if self.old_text.is_empty() {
            let _ = fs::remove_file(&self.path);
        }
    }

    fn write(&self, staged_text: &[u8], text: &[u8]) -> io::Result<()> {
        let mut file = &self.file;
        file.rewind()?;
        file.write_all(text)?;
        file.set_len(text.len() as u64)?;
        fs::write(&self.staged_path, staged_text)
    }
}

/// Hashes a file's name. Version control data counts as one file, because it is kept or replaced as a whole.
/// The contents of `CNAME` count too, because a file that names another domain is the owner's.
fn hash(folder: &Path, name: &str) -> String {
    let mut hasher = blake3::Hasher::new();
    hasher.update(version_control_path(name).unwrap_or(name).as_bytes());
    if name == DOMAIN {
        hasher.update(&fs::read(folder.join(name)).unwrap_or_default());
    }
    hasher.finalize().to_hex().as_str()[..HASH_LENGTH].to_owned()
}
