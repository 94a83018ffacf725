//! The record of what a `pack.wasm` was compiled from. It is a custom section at the end of the module, which runtimes ignore.

use crate::base::hash::Key;

/// A custom section (0) of 79 bytes: the length of its name, the name, and two hashes.
const HEADER: &[u8] = b"\x00\x4f\x0esite-gen.stamp";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Stamp {
    /// The author's code. If it differs, the module is stale.
    pub(super) sources: Key,
    /// The engine and the lock file. If they differ, the module still works, but is recompiled when Rust is available.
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
