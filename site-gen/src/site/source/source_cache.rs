//! The contents of source files, cached between the builds of `serve`.
//!
//! A file's contents are reused only if the file watcher has not reported it and its metadata is unchanged. The metadata covers
//! changes that the watcher reports under another name or not at all, such as a write through a link.

use std::fs::{self, Metadata};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use bytes::Bytes;
use foldhash::{HashMap, HashSet};

use super::pages::has_references;
use crate::base::caching::hash::{Key, Parts};
use crate::base::caching::results::Store;
use crate::base::files::path::real_path;
use crate::base::formats::text::{self, ReadError};
use crate::markdown::Rewritten;

/// The coarsest timestamp resolution of common file systems. A file that was modified more recently than this can
/// change again without getting a new timestamp.
const TIMESTAMP_RESOLUTION: Duration = Duration::from_secs(2);

/// Reads a page, from the cache if there is one.
pub(crate) fn read_page(file: &Path, cache: Option<&SourceCache>) -> Result<Arc<str>, ReadError> {
    let from_disk = || -> Result<Arc<str>, ReadError> {
        let text = text::read(file)?;
        // CommonMark requires NUL to be replaced with U+FFFD, because HTML cannot contain NUL.
        Ok(if text.contains('\0') { text.replace('\0', "\u{FFFD}") } else { text }.into())
    };
    let Some(cache) = cache else { return from_disk() };
    let page = || from_disk().map(|text| PageText { has_references: has_references(&text), text });
    Ok(cache.pages.get(file, page)?.text)
}

/// Reads any other file, such as an image, from the cache if there is one.
pub(crate) fn read_file(file: &Path, cache: Option<&SourceCache>) -> io::Result<Bytes> {
    let from_disk = || fs::read(file).map(Bytes::from);
    cache.map_or_else(from_disk, |cache| cache.files.get(file, from_disk))
}

/// The source files that the last build read. Unchanged contents keep their allocation, which lets later stages skip
/// hashing and comparing them.
#[derive(Debug, Default)]
pub(crate) struct SourceCache {
    pages: ByPath<PageText>,
    files: ByPath<Bytes>,
    /// The texts in which the Markdown passes found nothing to change or report, by a hash of their memory address and of
    /// the passes' other inputs. The store keeps the texts alive, so the addresses can't be reused.
    plain_texts: Store<Arc<str>>,
}

#[derive(Debug, Clone, PartialEq)]
struct PageText {
    text: Arc<str>,
    has_references: bool,
}

#[derive(Debug)]
struct ByPath<T>(Mutex<HashMap<PathBuf, Entry<T>>>);

#[derive(Debug)]
struct Entry<T> {
    contents: T,
    /// The file's canonical path, by which the watcher reports it.
    real_path: PathBuf,
    /// The file's metadata just before it was read, or `None` if the file must be read again.
    stamp: Option<Stamp>,
    is_used: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Stamp {
    length: u64,
    modified: SystemTime,
    /// The inode number and its change time (seconds and nanoseconds). They reveal changes that leave `modified` the
    /// same.
    #[cfg(unix)]
    inode: (u64, i64, i64),
}

impl Stamp {
    /// Creates a stamp, or returns `None` if the file was modified too recently for its timestamp to be reliable.
    fn of(metadata: &Metadata) -> Option<Self> {
        #[cfg(unix)]
        use std::os::unix::fs::MetadataExt as _;
        let modified = metadata.modified().ok()?;
        (modified.elapsed().ok()? > TIMESTAMP_RESOLUTION).then_some(Self {
            length: metadata.len(),
            modified,
            #[cfg(unix)]
            inode: (metadata.ino(), metadata.ctime(), metadata.ctime_nsec()),
        })
    }
}

impl SourceCache {
    /// Returns the text that a page had when it was last read.
    pub(crate) fn last_read(&self, file: &Path) -> Option<Arc<str>> {
        self.pages.entries().get(file).map(|entry| Arc::clone(&entry.contents.text))
    }

    /// Returns the cached texts that refer to no other file, keyed by memory address. The returned map keeps the texts
    /// alive, so the addresses can't be reused.
    pub(super) fn without_references(&self) -> HashMap<usize, Arc<str>> {
        let entries = self.pages.entries();
        let pages = entries.values().map(|entry| &entry.contents).filter(|page| !page.has_references);
        pages.map(|page| (page.text.as_ptr().addr(), Arc::clone(&page.text))).collect()
    }

    /// Calls `run_passes` on a text, unless it is known to leave the text alone. `settings` must hash its other inputs.
    pub(super) fn rewrite(
        &self,
        text: &Arc<str>,
        settings: Key,
        run_passes: impl FnOnce() -> Rewritten,
    ) -> Rewritten {
        let key = Parts::default().add(settings).add_value(&text.as_ptr().addr()).key();
        if self.plain_texts.get(&key).is_some() {
            return Rewritten::default();
        }

        let rewritten = run_passes();
        if rewritten.text().is_none() && rewritten.problems.is_empty() && rewritten.questions.is_empty() {
            self.plain_texts.insert(key, Arc::clone(text));
        }
        rewritten
    }

    /// Makes the next build reread each file that is in `changed` or inside a folder in `changed`. The paths must be
    /// canonical.
    pub(crate) fn invalidate(&self, changed: &[PathBuf]) {
        let changed: HashSet<&Path> = changed.iter().map(PathBuf::as_path).collect();
        self.invalidate_if(&|file| file.ancestors().any(|path| changed.contains(path)));
    }

    /// Makes the next build read every file.
    pub(crate) fn invalidate_all(&self) {
        self.invalidate_if(&|_| true);
    }

    fn invalidate_if(&self, has_changed: &dyn Fn(&Path) -> bool) {
        self.pages.invalidate_if(has_changed);
        self.files.invalidate_if(has_changed);
    }

    /// Evicts the files that the finished build did not use.
    pub(crate) fn end_build(&self) {
        self.pages.evict_unused();
        self.files.evict_unused();
        self.plain_texts.evict_unused();
    }
}

impl<T> Default for ByPath<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone + PartialEq> ByPath<T> {
    /// Returns the contents of `file`, and calls `read` only if they may have changed.
    fn get<E>(&self, file: &Path, read: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        let stamp = file.metadata().ok().and_then(|metadata| Stamp::of(&metadata));
        let cached = match self.entries().get_mut(file) {
            Some(entry) if stamp.is_some() && entry.stamp == stamp => {
                entry.is_used = true;
                return Ok(entry.contents.clone());
            }
            entry => entry.map(|entry| entry.contents.clone()),
        };
        let fresh = read()?;
        let contents = cached.filter(|cached| *cached == fresh).unwrap_or(fresh);
        let entry = Entry { contents: contents.clone(), real_path: real_path(file), stamp, is_used: true };
        self.entries().insert(file.to_owned(), entry);
        Ok(contents)
    }

    fn invalidate_if(&self, has_changed: &dyn Fn(&Path) -> bool) {
        self.entries()
            .iter_mut()
            .filter(|(file, entry)| has_changed(file) || has_changed(&entry.real_path))
            .for_each(|(_, entry)| entry.stamp = None);
    }

    fn evict_unused(&self) {
        self.entries().retain(|_, entry| std::mem::take(&mut entry.is_used));
    }

    fn entries(&self) -> MutexGuard<'_, HashMap<PathBuf, Entry<T>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::fs::File;

    use super::*;

    /// Writes a file with a fixed, old timestamp.
    fn write_old(file: &Path, text: &str) {
        fs::write(file, text).unwrap();
        let modified = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000_000_000);
        File::options().write(true).open(file).unwrap().set_modified(modified).unwrap();
    }

    /// Returns whether a file is read from disk again after `action`, which must be the same for a page and any other
    /// file. The cached contents are replaced with a marker so that a cache hit can be detected.
    fn is_read_again(write: fn(&Path, &str), action: impl FnOnce(&SourceCache, &Path)) -> bool {
        let folder = tempfile::tempdir().unwrap();
        let (file, cache) = (folder.path().join("a.md"), SourceCache::default());
        write(&file, "disk");
        read_page(&file, Some(&cache)).unwrap();
        read_file(&file, Some(&cache)).unwrap();
        cache.pages.entries().get_mut(&file).unwrap().contents.text = "marker".into();
        cache.files.entries().get_mut(&file).unwrap().contents = "marker".into();
        cache.end_build();

        action(&cache, &file);
        let text = read_page(&file, Some(&cache)).unwrap();
        assert_eq!(read_file(&file, Some(&cache)).unwrap(), text.as_bytes());
        &*text != "marker"
    }

    #[test]
    fn an_unchanged_file_is_not_read_again() {
        assert!(!is_read_again(write_old, |cache, file| cache.invalidate(&[file.with_file_name("b.md")])));
    }

    #[test]
    fn a_file_is_read_again_when_it_or_its_folder_is_reported_or_events_were_lost() {
        assert!(is_read_again(write_old, |cache, file| cache.invalidate(&[file.to_owned()])));
        assert!(is_read_again(write_old, |cache, file| cache.invalidate(&[file.parent().unwrap().into()])));
        assert!(is_read_again(write_old, |cache, _| cache.invalidate_all()));
    }

    #[test]
    fn a_file_is_reported_by_its_canonical_path_however_it_was_named() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("static")).unwrap();
        let (file, cache) = (folder.path().join("static/../a.png"), SourceCache::default());
        write_old(&file, "image");
        read_file(&file, Some(&cache)).unwrap();

        cache.invalidate(&[file.canonicalize().unwrap()]);
        assert_eq!(cache.files.entries()[&file].stamp, None);
    }

    #[test]
    fn an_unreported_change_is_found_by_its_metadata() {
        assert!(is_read_again(write_old, |_, file| write_old(file, "longer")));
        #[cfg(unix)]
        assert!(is_read_again(write_old, |_, file| {
            write_old(&file.with_extension("new"), "same");
            fs::rename(file.with_extension("new"), file).unwrap();
        }));
    }

    #[test]
    fn a_timestamp_that_is_not_clearly_in_the_past_is_not_trusted() {
        let write = |file: &Path, text: &str| {
            fs::write(file, text).unwrap();
            let modified = SystemTime::now() + Duration::from_secs(3_600);
            File::options().write(true).open(file).unwrap().set_modified(modified).unwrap();
        };
        assert!(is_read_again(write, |_, _| {}));
    }

    #[test]
    fn the_passes_skip_only_a_text_that_they_left_alone_with_the_same_settings() {
        let cache = SourceCache::default();
        let is_searched = |text: &Arc<str>, settings: u8, visible: Option<&str>| {
            let mut has_run = false;
            cache.rewrite(text, [settings; 32], || {
                has_run = true;
                Rewritten { visible: visible.map(str::to_owned), ..Rewritten::default() }
            });
            has_run
        };

        let (plain, hiding) = (Arc::from("plain"), Arc::from("plain <!-- hidden -->"));
        assert!(is_searched(&plain, 0, None));
        assert!(!is_searched(&plain, 0, None));
        assert!(is_searched(&plain, 1, None));
        for _ in 0..2 {
            assert!(is_searched(&hiding, 0, Some("plain")));
        }
    }

    #[test]
    fn a_file_that_a_build_did_not_use_is_dropped() {
        assert!(is_read_again(write_old, |cache, _| cache.end_build()));
    }
}
