//! An append-only cache file of records that are keyed by a hash of their inputs. It holds the documents, blocks, and
//! word counts that another build may need.
//!
//! Each record has its own checksum, so a corrupted record is regenerated without affecting the others. The file is
//! compacted when most of it is unused. While one build writes to the file, concurrent builds only read it.

use std::fs::{self, File};
use std::io::{self, BufReader, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::SystemTime;

use foldhash::HashMap;

use super::hash::Key;

/// The file size at which no more records are added, in bytes. For a larger site, the remaining results are recomputed
/// in every build.
const BYTES_MAX: u64 = 1 << 30;
/// The fixed allowance for unused records, in bytes. The file is compacted when it exceeds this plus three times the
/// size of the records in use. Unused records can serve another branch or a reverted edit.
const SPARE: u64 = 64 << 20;

/// The size of the write buffer in bytes. Most records are too short to justify a system call.
const BUFFER_SIZE: usize = 256 << 10;

/// The size of a record's header, which contains its key, checksum, and length.
const HEADER_SIZE: usize = 32 + 8 + 8;

/// A cache of records in one file.
#[derive(Debug)]
pub(crate) struct CacheFile {
    open: Mutex<Open>,
}

#[derive(Debug)]
struct Open {
    file: File,
    places: HashMap<Key, Place>,
    /// The offset at which to append the next bytes, or `None` if another process is the writer or a write has failed.
    end: Option<u64>,
    /// The bytes of new records that have not been written to the file yet.
    buffer: Vec<u8>,
    /// The size of the records that the largest build used, in bytes.
    baseline_size: u64,
}

impl Open {
    /// Writes the buffer. Records that can't be written become cache misses.
    fn flush(&mut self) {
        let Some(end) = self.end else { return };
        let written = self.file.seek(SeekFrom::Start(end)).and_then(|_| self.file.write_all(&self.buffer));
        // Stop writing after a failure, because a full disk is likely to stay full.
        self.end = written.is_ok().then_some(end + self.buffer.len() as u64);
        self.buffer.clear();
    }

    /// Removes the records that are not in use by moving the others to the start of the file, and returns its new length.
    /// A concurrent reader finds a wrong checksum where a record was, which is a cache miss.
    fn compact(&mut self) -> io::Result<u64> {
        self.places.retain(|_, place| place.is_live());
        let mut places = Vec::from_iter(self.places.values_mut());
        places.sort_unstable_by_key(|place| place.start);

        let mut end = 0;
        for place in places {
            let offset = place.start - HEADER_SIZE as u64;
            if offset != end {
                let mut record = vec![0; HEADER_SIZE + place.length];
                self.file.seek(SeekFrom::Start(offset))?;
                self.file.read_exact(&mut record)?;
                self.file.seek(SeekFrom::Start(end))?;
                self.file.write_all(&record)?;
                place.start = end + HEADER_SIZE as u64;
            }
            end += place.size();
        }
        self.file.set_len(end)?;
        Ok(end)
    }

    fn size_of(&self, is_counted: impl Fn(&Place) -> bool) -> u64 {
        self.places.values().filter(|place| is_counted(place)).map(Place::size).sum()
    }
}

impl Drop for Open {
    fn drop(&mut self) {
        self.flush();
    }
}

/// The location of a record in the file.
#[derive(Debug)]
struct Place {
    start: u64,
    length: usize,
    sum: [u8; 8],
    /// Whether the current build has read or written the record.
    is_used: bool,
    /// Whether this process's largest build used the record. A server's later builds reuse whole pages, so they don't
    /// read most of the records that the site needs.
    is_in_baseline: bool,
}

impl Place {
    fn is_live(&self) -> bool {
        self.is_used || self.is_in_baseline
    }

    /// Returns the size of the record with its header, in bytes.
    fn size(&self) -> u64 {
        (HEADER_SIZE + self.length) as u64
    }
}

impl CacheFile {
    /// Opens or creates a cache file. Returns `None` on failure.
    pub(crate) fn open(path: &Path) -> Option<Self> {
        fs::create_dir_all(path.parent()?).ok()?;
        let file = File::options().read(true).write(true).create(true).truncate(false).open(path).ok()?;
        Self::of(file).ok()
    }

    /// Creates a temporary cache that is deleted when this process exits.
    pub(crate) fn temporary() -> Option<Self> {
        Self::of(tempfile::tempfile().ok()?).ok()
    }

    fn of(file: File) -> io::Result<Self> {
        let is_ours = file.try_lock().is_ok();
        if is_ours {
            // Update the modification time, because eviction keeps the most recent files.
            file.set_modified(SystemTime::now())?;
        }
        let length = file.metadata()?.len();
        let mut places = HashMap::default();
        let mut end = 0_u64;
        let mut reader = BufReader::new(&file);
        let mut head = [0; HEADER_SIZE];
        while reader.read_exact(&mut head).is_ok() {
            let (key, sum, size) = parts(&head);
            let next = end.saturating_add(HEADER_SIZE as u64).saturating_add(size);
            // Stop at a truncated or corrupted record, because nothing after it is valid.
            let Ok(bytes) = usize::try_from(size) else { break };
            let start = end + HEADER_SIZE as u64;
            if next > length {
                break;
            }
            places.insert(key, Place { start, length: bytes, sum, is_used: false, is_in_baseline: false });
            reader.seek_relative(i64::try_from(size).unwrap_or(i64::MAX))?;
            end = next;
        }
        drop(reader);
        let open = Open { file, places, end: is_ours.then_some(end), buffer: Vec::new(), baseline_size: 0 };
        Ok(Self { open: Mutex::new(open) })
    }

    /// Reads a record, if it exists and is intact.
    pub(crate) fn get(&self, key: &Key) -> Option<Vec<u8>> {
        let mut open = self.lock();
        let place = open.places.get_mut(key)?;
        place.is_used = true;
        let Place { start, length, sum, .. } = *place;
        if let Some(offset) = open.end.and_then(|end| usize::try_from(start.checked_sub(end)?).ok()) {
            return open.buffer.get(offset..offset + length).map(<[u8]>::to_vec);
        }
        let mut bytes = vec![0; length];
        open.file.seek(SeekFrom::Start(start)).ok()?;
        open.file.read_exact(&mut bytes).ok()?;
        drop(open);
        (checksum(&bytes) == sum).then_some(bytes)
    }

    /// Stores a record and returns whether that succeeded.
    pub(crate) fn add(&self, key: Key, text: &[u8]) -> bool {
        let sum = checksum(text);
        let mut open = self.lock();
        let Some(end) = open.end.filter(|end| *end < BYTES_MAX) else { return false };
        let start = end + (open.buffer.len() + HEADER_SIZE) as u64;
        for part in [&key[..], &sum, &(text.len() as u64).to_le_bytes(), text] {
            open.buffer.extend_from_slice(part);
        }
        open.places
            .insert(key, Place { start, length: text.len(), sum, is_used: true, is_in_baseline: false });
        if open.buffer.len() >= BUFFER_SIZE {
            open.flush();
        }
        open.end.is_some()
    }

    /// Whether the file has reached its maximum size. A site that fills the file is also too large for its remaining
    /// results to be kept in memory.
    pub(crate) fn is_full(&self) -> bool {
        self.lock().end.is_some_and(|end| end >= BYTES_MAX)
    }

    /// Flushes new records at the end of a build, and compacts the file if too much of it is unused.
    pub(crate) fn end_build(&self) {
        self.end_build_with(SPARE);
    }

    fn end_build_with(&self, spare: u64) {
        let mut open = self.lock();
        open.flush();

        let used = open.size_of(|place| place.is_used);
        if used >= open.baseline_size {
            open.baseline_size = used;
            open.places.values_mut().for_each(|place| place.is_in_baseline = place.is_used);
        }

        // A large site must not wait until its file is full, nor compact it to gain only a little.
        let live = open.size_of(Place::is_live);
        let max_size = spare + (3 * live).min(BYTES_MAX - 2 * spare).max(live);
        if open.end.is_some_and(|end| end > max_size) {
            open.end = open.compact().ok();
        }
        open.places.values_mut().for_each(|place| place.is_used = false);
    }

    // Poisoning is harmless, because a panicking thread leaves each record either complete or unindexed.
    fn lock(&self) -> std::sync::MutexGuard<'_, Open> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn parts(head: &[u8; HEADER_SIZE]) -> (Key, [u8; 8], u64) {
    let (mut key, mut sum, mut size) = ([0; 32], [0; 8], [0; 8]);
    key.copy_from_slice(&head[..32]);
    sum.copy_from_slice(&head[32..40]);
    size.copy_from_slice(&head[40..]);
    (key, sum, u64::from_le_bytes(size))
}

fn checksum(bytes: &[u8]) -> [u8; 8] {
    let mut sum = [0; 8];
    sum.copy_from_slice(&blake3::hash(bytes).as_bytes()[..8]);
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_persist_across_runs_unless_corrupted() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("deep/cache");
        let cache = CacheFile::open(&path).unwrap();
        for number in 0..20 {
            cache.add([number; 32], format!("text {number}").repeat(9).as_bytes());
        }
        drop(cache);
        let mut bytes = fs::read(&path).unwrap();
        bytes[HEADER_SIZE + 3] ^= 1;
        // Truncate the last record, as a crash would.
        bytes.pop();
        fs::write(&path, &bytes).unwrap();
        let cache = CacheFile::open(&path).unwrap();
        assert_eq!((cache.get(&[0; 32]), cache.get(&[19; 32]), cache.get(&[99; 32])), (None, None, None));
        assert_eq!(cache.get(&[7; 32]), Some(b"text 7".repeat(9)));
        cache.add([0; 32], b"anew");
        drop(cache);
        assert_eq!(CacheFile::open(&path).unwrap().get(&[0; 32]).as_deref(), Some(&b"anew"[..]));
    }

    #[test]
    fn a_text_is_found_before_and_after_it_is_written() {
        let cache = CacheFile::temporary().unwrap();
        let text = |number: u8| vec![number; usize::from(number) * BUFFER_SIZE / 50];
        for newest in 0..40 {
            assert!(cache.add([newest; 32], &text(newest)));
            assert!((0..=newest).all(|number| cache.get(&[number; 32]) == Some(text(number))));
        }
    }

    #[test]
    fn many_small_builds_keep_the_file_small_and_lose_no_record_in_use() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cache");
        let cache = CacheFile::open(&path).unwrap();
        let (page, index) = ([200; 32], [201; 32]);
        cache.add(page, &[7; 500]);
        cache.end_build_with(100);

        cache.add(index, b"read by every save");
        for save in 0..100 {
            assert_eq!(cache.get(&index).as_deref(), Some(&b"read by every save"[..]));
            cache.add([save; 32], &[save; 100]);
            cache.end_build_with(100);
            assert!(path.metadata().unwrap().len() < 3_000);
        }
        drop(cache);

        let cache = CacheFile::open(&path).unwrap();
        assert_eq!(cache.get(&page), Some(vec![7; 500]));
        assert_eq!((cache.get(&[0; 32]), cache.get(&[99; 32])), (None, Some(vec![99; 100])));
    }

    #[test]
    fn a_second_concurrent_user_is_read_only() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cache");
        let first = CacheFile::open(&path).unwrap();
        first.add([1; 32], b"one");
        first.end_build();
        let second = CacheFile::open(&path).unwrap();
        second.add([2; 32], b"two");
        assert_eq!((second.get(&[1; 32]).as_deref(), second.get(&[2; 32])), (Some(&b"one"[..]), None));
    }
}
