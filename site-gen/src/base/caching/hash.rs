//! Content hashes, for cache keys and asset names.

use std::hash::{Hash, Hasher};
use std::sync::LazyLock;

/// A cache key, which is a hash of all inputs that determine a cached result.
pub(crate) type Key = [u8; 32];

/// Hashes a sequence of strings. The boundaries between the strings affect the hash.
pub(crate) fn key(parts: &[&str]) -> Key {
    let mut all = Parts::default();
    for part in parts {
        all.add(part);
    }
    all.key()
}

/// An incremental hasher that builds a cache key from a sequence of inputs.
#[derive(Default)]
pub(crate) struct Parts(blake3::Hasher);

impl Parts {
    pub(crate) fn add(&mut self, part: impl AsRef<[u8]>) -> &mut Self {
        let part = part.as_ref();
        // Include each part's length, so that the sequences `["ab", "c"]` and `["a", "bc"]` get different hashes.
        self.0.update(&(part.len() as u64).to_le_bytes());
        self.0.update(part);
        self
    }

    /// Adds a value by its `Hash` implementation, which is stable only for one executable.
    pub(crate) fn add_value(&mut self, value: &impl Hash) -> &mut Self {
        value.hash(self);
        self
    }

    pub(crate) fn key(&self) -> Key {
        *self.0.finalize().as_bytes()
    }
}

impl Hasher for Parts {
    fn write(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    fn finish(&self) -> u64 {
        self.key().iter().fold(0, |hash, byte| (hash << 8) | u64::from(*byte))
    }
}

/// Returns this executable's path, size, and modification time, for use in cache keys. A different executable may
/// produce different results.
pub(crate) fn program() -> Option<&'static str> {
    static PROGRAM: LazyLock<Option<String>> = LazyLock::new(|| {
        let path = std::env::current_exe().ok()?;
        let meta = path.metadata().ok()?;
        Some(format!("{} {} {:?}", path.display(), meta.len(), meta.modified().ok()?))
    });
    PROGRAM.as_deref()
}

/// The number of hexadecimal hash digits in an asset's file name.
pub(crate) const HASH_DIGITS: usize = 12;

/// Returns the content-hashed path of an asset. For example, `a/style.css` becomes `assets/a/style-0123456789ab.css`.
#[must_use]
pub fn hashed_name(name: &str, bytes: &[u8]) -> String {
    name_with_hash(name, blake3::hash(bytes).into())
}

/// Like [`hashed_name`], for contents that have already been hashed.
pub(crate) fn name_with_hash(name: &str, hash: Key) -> String {
    let hash = blake3::Hash::from(hash).to_hex();
    let hash = &hash[..HASH_DIGITS];
    let (folder, file) = name.rsplit_once('/').map_or(("", name), |(folder, file)| (folder, file));
    let slash = if folder.is_empty() { "" } else { "/" };
    match file.rsplit_once('.') {
        Some((stem, extension)) => format!("assets/{folder}{slash}{stem}-{hash}.{extension}"),
        None => format!("assets/{folder}{slash}{file}-{hash}"),
    }
}
