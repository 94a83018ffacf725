//! A site that is written file by file while it is built, so that it never has to fit into memory.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Component, Path};
use std::sync::{Mutex, OnceLock, PoisonError};
use std::time::SystemTime;

use bytes::Bytes;
use serde::{Deserialize, Serialize};
use walkdir::WalkDir;

use super::{Destination, Held, MARKER, Place, keeps_its_place, mark};
use crate::Error;
use crate::base::hash::Key;
use crate::base::parallel;

/// The files that a build has written: what each was made from, and how it looked on disk.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Manifest(BTreeMap<String, (Key, Stamp)>);

/// A file's length in bytes and its last change. As for `make` and git, a file is the same while these are.
type Stamp = (u64, SystemTime);

fn stamp(path: &Path) -> io::Result<Stamp> {
    let meta = fs::symlink_metadata(path)?;
    Ok((meta.len(), meta.modified()?))
}

/// Writes a file that isn't there yet.
fn written(path: &Path, parts: impl Iterator<Item = impl AsRef<[u8]>>) -> io::Result<Stamp> {
    let mut file = File::create_new(path)?;
    for part in parts {
        file.write_all(part.as_ref())?;
    }
    // Some systems date a file when it is closed.
    drop(file);
    stamp(path)
}

impl Manifest {
    /// The number of files.
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether a folder holds these files, untouched, and no others.
    pub(crate) fn describes(&self, folder: &Path) -> bool {
        let entries = WalkDir::new(folder).min_depth(1).into_iter();
        let files = entries.filter(|entry| !entry.as_ref().is_ok_and(|entry| entry.file_type().is_dir()));
        // The marker is none of the site's.
        files.count() == self.len() + 1
            && folder.join(MARKER).is_file()
            && !parallel::map(&self.0, |(name, (_, known))| stamp(&folder.join(name)).ok() == Some(*known))
                .contains(&false)
    }
}

/// A new site in a folder of its own. It takes the old one's place with [`Staged::commit`], and is removed if it is dropped before.
///
/// A file that the old site has already becomes a hard link to that one; they are one file only until the old site goes.
pub(crate) struct Staged {
    place: Place,
    fresh: Held,
    before: Manifest,
    now: Mutex<Manifest>,
    /// Two threads may bring the same file, and then take turns: by the first byte of its key.
    turns: [Mutex<()>; 256],
    /// The first write that failed.
    failure: OnceLock<Error>,
}

impl Staged {
    /// Begins a site for the folder `out`. `before` is what is known of the site there, and may be empty or out of date.
    ///
    /// # Errors
    /// When the folder is not ours or cannot be written.
    pub(crate) fn begin(out: &Path, before: Manifest) -> Result<Self, Error> {
        let place = Place::of(out)?;
        place.sweep();
        let fresh = match place.fresh() {
            Err(error) if place.folder.is_dir() && keeps_its_place(&error) => place.fresh_within()?,
            fresh => fresh?,
        };
        Ok(Self {
            place,
            fresh,
            before,
            now: Mutex::default(),
            turns: [const { Mutex::new(()) }; 256],
            failure: OnceLock::new(),
        })
    }

    /// Puts the site in its place.
    ///
    /// # Errors
    /// When a file could not be written or the folder can't be replaced; the folder is then as it was.
    pub(crate) fn commit(self) -> Result<Manifest, Error> {
        let Self { place, fresh, now, failure, .. } = self;
        if let Some(failure) = failure.into_inner() {
            return Err(failure);
        }
        mark(fresh.path())?;
        if fresh.path().starts_with(&place.folder) {
            place.exchange_within(&fresh)?;
        } else {
            match place.exchange(&fresh) {
                Err(error) if place.folder.is_dir() && keeps_its_place(&error) => {
                    place.exchange_within(&place.copy_within(&fresh)?)?;
                }
                outcome => outcome?,
            }
        }
        fresh.clear();
        Ok(now.into_inner().unwrap_or_else(PoisonError::into_inner))
    }

    /// Makes a file of the new site by `create`, which has to fail where there is one already, and says how the new one looks.
    fn create(
        &self,
        name: &str,
        key: Key,
        mut create: impl FnMut(&Path) -> io::Result<Stamp>,
    ) -> Result<(), Error> {
        // Whatever a name was made from: nothing outside the folder is ever written.
        if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(Error::Environment(format!("refusing to write `{name}` outside the output folder")));
        }
        let path = self.fresh.path().join(name);
        let _turn = self.turns[usize::from(key[0])].lock();
        let created = create(&path).or_else(|error| {
            match (error.kind(), path.parent()) {
                (ErrorKind::NotFound, Some(parent)) => fs::create_dir_all(parent)?,
                // It may be a link into the old site, which must stay as it is.
                (ErrorKind::AlreadyExists, _) => fs::remove_file(&path)?,
                _ => return Err(error),
            }
            create(&path)
        });
        let stamp = created.map_err(Error::io("write", &path))?;
        self.now.lock().unwrap_or_else(PoisonError::into_inner).0.insert(name.to_owned(), (key, stamp));
        Ok(())
    }
}

impl Destination for Staged {
    fn reuse(&self, name: &str, key: Key) -> bool {
        let old = self.place.folder.join(name);
        let known =
            self.before.0.get(name).filter(|known| known.0 == key && stamp(&old).ok() == Some(known.1));
        known.is_some_and(|known| {
            self.create(name, key, |path| fs::hard_link(&old, path).map(|()| known.1)).is_ok()
        })
    }

    fn put(&self, name: &str, key: Key, bytes: Bytes) {
        // The same bytes keep their date, so that tools that upload a site leave them alone.
        let old = self.place.folder.join(name);
        let link = |path: &Path| fs::hard_link(&old, path).and_then(|()| stamp(path));
        if is_same(&old, &bytes) && self.create(name, key, link).is_ok() {
            return;
        }
        if let Err(error) = self.create(name, key, |path| written(path, std::iter::once(&bytes))) {
            self.failure.get_or_init(|| error);
        }
    }

    fn put_parts(&self, name: &str, key: Key, parts: &mut dyn Iterator<Item = String>) {
        if let Err(error) = self.create(name, key, |path| written(path, &mut *parts)) {
            self.failure.get_or_init(|| error);
        }
    }
}

/// Whether a file, with no symbolic link on the way to it, holds these bytes.
fn is_same(path: &Path, bytes: &[u8]) -> bool {
    let is_candidate = |meta: fs::Metadata| meta.is_file() && meta.len() == bytes.len() as u64;
    fs::symlink_metadata(path).is_ok_and(is_candidate)
        && fs::read(path).is_ok_and(|known| known == bytes)
        && fs::canonicalize(path).is_ok_and(|real| real == path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_threads_may_bring_the_same_file() {
        let folder = tempfile::tempdir().unwrap();
        let staged = Staged::begin(&folder.path().join("out"), Manifest::default()).unwrap();
        parallel::map(0..5_000, |_| staged.add("a/b.js", "the same".into()));
        assert_eq!(staged.commit().unwrap().len(), 1);
    }
}
