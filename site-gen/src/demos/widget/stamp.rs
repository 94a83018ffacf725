//! `pkg/site-gen.json`, which records the sources that a crate's package was built from. Checking this record doesn't
//! require Rust.

use std::fs;
use std::path::{Path, PathBuf};

use ignore::DirEntry;
use serde::{Deserialize, Serialize};

use super::package::{Package, SNIPPETS, with_lf};
use super::{PKG, hash};
use crate::Error;
use crate::base::caching::hash::Parts;
use crate::base::files::path::is_hidden;
use crate::base::output::MARKER;
use crate::demos::crate_files;
use crate::site::config::widgets::Target;

const FILE: &str = "site-gen.json";

/// The file name of the bindings in a package that `site-gen` compiles, without `.js`.
pub(super) const STEM: &str = "widget";

#[derive(Serialize, Deserialize)]
struct Stamp {
    /// Sources outside the crate, relative to it: path dependencies, and the workspace's manifest and lock file.
    other_inputs: Vec<String>,
    /// A hash of the crate and of `other_inputs`.
    sources: String,
    /// A hash of the package, to detect whether a manual run of wasm-pack has replaced it.
    package: String,
}

fn read(folder: &Path) -> Option<Stamp> {
    serde_json::from_slice(&fs::read(folder.join(PKG).join(FILE)).ok()?).ok()
}

/// The package of the crate in `folder`, if it was built from the current sources.
pub(super) fn current(folder: &Path, target: Target) -> Option<Package> {
    let stamp = read(folder)?;
    let package = Package::read(&folder.join(PKG), STEM).ok()?;
    let is_current = package.target == target
        && hash(&package.files) == stamp.package
        && hash_sources(folder, &stamp.other_inputs).is_ok_and(|hash| hash == stamp.sources);
    is_current.then_some(package)
}

/// Returns the paths of the build inputs outside the crate, as recorded by its last build.
pub(super) fn other_inputs(folder: &Path) -> Vec<PathBuf> {
    read(folder).into_iter().flat_map(|stamp| stamp.other_inputs).map(|path| folder.join(path)).collect()
}

/// Hashes the crate in `folder`, and the other inputs of its last build.
pub(super) fn hash_known_sources(folder: &Path) -> Result<String, Error> {
    hash_sources(folder, &read(folder).map(|stamp| stamp.other_inputs).unwrap_or_default())
}

/// Writes a package into the crate's `pkg/`. The stamp is written last, so a partially written package is never
/// considered up to date.
pub(super) fn save(
    folder: &Path,
    package: &Package,
    other_inputs: Vec<String>,
    sources: String,
) -> Result<(), Error> {
    let pkg = folder.join(PKG);
    let snippets = pkg.join(SNIPPETS);
    if snippets.is_dir() {
        fs::remove_dir_all(&snippets).map_err(Error::io("remove", &snippets))?;
    }
    let stamp = Stamp { other_inputs, sources, package: hash(&package.files) };
    let stamp = format!("{:#}\n", serde_json::json!(stamp)).into_bytes();
    for (name, bytes) in
        package.files.iter().map(|(name, bytes)| (name.as_str(), bytes)).chain([(FILE, &stamp)])
    {
        let path = pkg.join(name);
        let parent = path.parent().unwrap_or(&pkg);
        fs::create_dir_all(parent).map_err(Error::io("create", parent))?;
        fs::write(&path, bytes).map_err(Error::io("write", &path))?;
    }
    Ok(())
}

/// Hashes the files that the compiler may read. Files that Git ignores are excluded, so the hash is the same in every
/// checkout.
pub(super) fn hash_sources(folder: &Path, other_inputs: &[String]) -> Result<String, Error> {
    let mut parts = Parts::default();
    for input in ["."].into_iter().chain(other_inputs.iter().map(String::as_str)) {
        parts.add(input);
        for (name, path) in crate_files::list(&folder.join(input), "Cargo.toml", is_source) {
            parts.add(name).add(with_lf(fs::read(&path).map_err(Error::io("read", &path))?));
        }
    }
    Ok(blake3::Hash::from(parts.key()).to_hex().to_string())
}

/// Whether an entry counts as a source. Hidden files other than `.cargo`, editor backups, and the output of cargo,
/// wasm-pack, npm and site-gen do not count.
fn is_source(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    let is_output = entry.depth() == 1 && matches!(&*name, PKG | "target" | "node_modules")
        || ["CACHEDIR.TAG", MARKER].iter().any(|marker| entry.path().join(marker).exists());
    entry.depth() == 0
        || name == ".cargo"
        || !(is_output || is_hidden(entry.file_name()) || name.ends_with('~'))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates a temporary repository with a crate in `widget/`, and with `ignored` as the contents of `.gitignore`.
    fn repository(ignored: &str) -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        for folder in [".git", "widget/src"] {
            fs::create_dir_all(root.path().join(folder)).unwrap();
        }
        for (name, text) in [(".gitignore", ignored), ("widget/Cargo.toml", ""), ("widget/src/lib.rs", "")] {
            fs::write(root.path().join(name), text).unwrap();
        }
        root
    }

    fn changes_hash(root: &Path, file: &str) -> bool {
        let folder = root.join("widget");
        let before = hash_sources(&folder, &[]).unwrap();
        fs::write(folder.join(file), "changed").unwrap();
        hash_sources(&folder, &[]).unwrap() != before
    }

    #[test]
    fn a_file_that_git_ignores_is_not_a_source() {
        let root = repository("*.log\n/widget/src/scratch.rs\n");
        assert!(!changes_hash(root.path(), "build.log"));
        assert!(!changes_hash(root.path(), "src/scratch.rs"));
        assert!(changes_hash(root.path(), "src/lib.rs"));
    }

    #[test]
    fn a_crate_that_git_ignores_as_a_whole_still_has_sources() {
        for ignored in ["*\n", "/widget\n"] {
            assert!(changes_hash(repository(ignored).path(), "src/lib.rs"), "{ignored}");
        }
    }
}
