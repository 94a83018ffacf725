//! A disk cache of compiled demos, stored next to Cargo's own artifacts. Cargo alone would relink each module every
//! time, because the families are one package with different features.
//!
//! An entry is keyed by a hash of its inputs and verified by a checksum. Any failure here only causes the demos to be
//! recompiled.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::profile::Profile;
use crate::base::caching::disk_cache;

/// The JavaScript bindings and WebAssembly module of each family of demos.
pub(super) type Modules = Vec<(Vec<u8>, Vec<u8>)>;

/// The maximum number of cache entries. This is enough for both build tools and a few versions of the sources.
const ENTRIES_MAX: usize = 6;

/// One cache entry.
pub(super) struct ModuleCache(disk_cache::DiskCache);

impl ModuleCache {
    /// Returns the cache entry for the given sources, tool and profile and the workspace's compiler. Returns `None` if
    /// the compiler's version can't be determined.
    pub(super) fn place(
        workspace: &Path,
        sources: &blake3::Hash,
        tool_versions: &str,
        profile: Profile,
    ) -> Option<Self> {
        let compiler = Command::new("rustc").arg("-vV").current_dir(workspace).output().ok()?;
        let mut hasher = blake3::Hasher::new();
        // These source files define the arguments and flags passed to the build tools, so they are part of the cache
        // key.
        let recipe: [&[u8]; 3] =
            [include_bytes!("bindings.rs"), include_bytes!("profile.rs"), include_bytes!("recipe.rs")];
        for part in [sources.as_bytes(), tool_versions.as_bytes(), &compiler.stdout].into_iter().chain(recipe)
        {
            hasher.update(&(part.len() as u64).to_le_bytes());
            hasher.update(part);
        }
        let target =
            std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| workspace.join("target"), PathBuf::from);
        Some(Self(disk_cache::DiskCache::new(
            &target.join(profile.cache_folder()),
            hasher.finalize().to_hex().as_str(),
            ENTRIES_MAX,
        )))
    }

    /// Reads the entry, if it exists and is intact.
    pub(super) fn read(&self) -> Option<Modules> {
        let bytes = self.0.read()?;
        let mut rest = bytes.as_slice();
        let mut modules = Modules::new();
        while !rest.is_empty() {
            let (glue, after) = piece(rest)?;
            let (module, after) = piece(after)?;
            modules.push((glue.to_vec(), module.to_vec()));
            rest = after;
        }
        Some(modules)
    }

    /// Stores a result and evicts the oldest entries.
    pub(super) fn write(&self, modules: &Modules) {
        let mut bytes = Vec::new();
        for piece in modules.iter().flat_map(|(glue, module)| [glue, module]) {
            bytes.extend((piece.len() as u64).to_le_bytes());
            bytes.extend(piece);
        }
        self.0.write(&bytes);
    }
}

/// Splits off a length-prefixed chunk, and returns it with the remaining bytes.
fn piece(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (length, rest) = bytes.split_first_chunk::<8>()?;
    rest.split_at_checked(usize::try_from(u64::from_le_bytes(*length)).ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cached_result_can_be_read_back() {
        let folder = tempfile::tempdir().unwrap();
        let cache = ModuleCache(disk_cache::DiskCache::new(folder.path(), "a", ENTRIES_MAX));
        assert_eq!(cache.read(), None);
        let modules = vec![(b"glue".to_vec(), b"\0asm".to_vec()), (Vec::new(), b"x".to_vec())];
        cache.write(&modules);
        assert_eq!(cache.read(), Some(modules));
    }

    #[test]
    fn different_sources_or_tools_use_different_entries() {
        let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
        let path = |sources: &[u8], tool: &str| {
            ModuleCache::place(workspace, &blake3::hash(sources), tool, Profile::Optimized)
                .unwrap()
                .0
                .path()
                .to_path_buf()
        };
        let paths = [path(b"a", "x"), path(b"b", "x"), path(b"a", "y")];
        assert!(paths[0] != paths[1] && paths[0] != paths[2] && paths[1] != paths[2]);
        assert_eq!(paths[0], path(b"a", "x"));
    }
}
