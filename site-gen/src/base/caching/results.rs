//! The results of a build that later builds can reuse, each keyed by a hash of all its inputs.

use std::sync::{Mutex, OnceLock, PoisonError};

use foldhash::HashMap;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::cache_file::CacheFile;
use super::hash::Key;

/// Encoded results. They are stored in the file if there is one, and otherwise in memory.
#[derive(Debug, Default)]
pub(crate) struct Results {
    pub(crate) file: OnceLock<CacheFile>,
    /// The results that are not in the file.
    pub(crate) unsaved: Store<Vec<u8>>,
}

impl Results {
    /// Returns a result, if it is cached.
    pub(crate) fn get<T: DeserializeOwned>(&self, key: Key) -> Option<T> {
        let bytes = self.file.get().and_then(|file| file.get(&key)).or_else(|| self.unsaved.get(&key))?;
        postcard::from_bytes(&bytes).ok()
    }

    pub(crate) fn insert<T: Serialize>(&self, key: Key, result: &T) {
        if let Ok(bytes) = postcard::to_vec(result)
            && !self.file.get().is_some_and(|file| file.add(key, &bytes) || file.is_full())
        {
            self.unsaved.insert(key, bytes);
        }
    }

    /// Like [`Results::insert`], for a result that must not outlive the process.
    pub(crate) fn insert_in_memory<T: Serialize>(&self, key: Key, result: &T) {
        if let Ok(bytes) = postcard::to_vec(result) {
            self.unsaved.insert(key, bytes);
        }
    }
}

/// A map that tracks which values the current build has used.
#[derive(Debug)]
pub(crate) struct Store<V>(Mutex<HashMap<Key, (V, Used)>>);

/// Whether the current build has requested a value.
type Used = bool;

impl<V> Default for Store<V> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<V: Clone> Store<V> {
    pub(crate) fn get(&self, key: &Key) -> Option<V> {
        let mut values = self.lock();
        let (value, used) = values.get_mut(key)?;
        *used = true;
        Some(value.clone())
    }

    /// Like [`Store::get`], but does not count as a use.
    pub(crate) fn peek(&self, key: &Key) -> Option<V> {
        self.lock().get(key).map(|(value, _)| value.clone())
    }

    pub(crate) fn insert(&self, key: Key, value: V) {
        self.lock().insert(key, (value, true));
    }

    pub(crate) fn evict_unused(&self) {
        self.lock().retain(|_, (_, used)| std::mem::take(used));
    }

    // Poisoning can be ignored, because no lock is held while a value is computed.
    fn lock(&self) -> std::sync::MutexGuard<'_, HashMap<Key, (V, Used)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
