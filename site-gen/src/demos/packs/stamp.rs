//! A record of the inputs that a `pack.wasm` was compiled from. The record is stored at the end of the module in a
//! custom section, which runtimes ignore.

use crate::base::caching::hash::Key;

/// The header of a custom section (id 0) of 79 bytes. The section contains the length of its name, the name, and two
/// hashes.
const HEADER: &[u8] = b"\x00\x4f\x0esite-gen.stamp";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Stamp {
    /// A hash of the author's code. If the hash changes, the module is stale.
    pub(super) sources: Key,
    /// A hash of the engine and the lock file. If the hash changes, the module still works, but is recompiled when Rust
    /// is available.
    pub(super) dependencies: Key,
}

impl Stamp {
    pub(super) fn read(wasm: &[u8]) -> Option<Self> {
        let (rest, dependencies) = wasm.split_last_chunk()?;
        let (rest, sources) = rest.split_last_chunk()?;
        rest.ends_with(HEADER).then_some(Self { sources: *sources, dependencies: *dependencies })
    }

    pub(super) fn append_to(self, wasm: &mut Vec<u8>) {
        wasm.extend([HEADER, &self.sources, &self.dependencies].concat());
    }
}
