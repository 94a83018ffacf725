//! `pkg/site-gen.json`, which records what a crate's package was built from. It can be checked without Rust.

use std::fs;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use walkdir::{DirEntry, WalkDir};

use super::package::{Package, SNIPPETS, with_lf};
use super::{PKG, hash};
use crate::Error;
use crate::base::hash::Parts;
use crate::base::output::MARKER;
use crate::base::path::is_hidden;
use crate::site::widgets::Target;

const FILE: &str = "site-gen.json";

/// The name of the bindings in a package that we compile, without `.js`.
pub(super) const STEM: &str = "widget";

#[derive(Serialize, Deserialize)]
struct Stamp {
    /// Sources outside the crate, relative to it: path dependencies, and the workspace's manifest and lock file.
    other_inputs: Vec<String>,
    /// A hash of the crate and of `other_inputs`.
    sources: String,
    /// A hash of the package, which a manual run of wasm-pack may have replaced.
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
        && hash_sources(folder, &stamp.other_inputs).ok()? == stamp.sources;
    is_current.then_some(package)
}

/// The sources outside the crate that its last build read.
pub(super) fn other_inputs(folder: &Path) -> Vec<PathBuf> {
    read(folder).into_iter().flat_map(|stamp| stamp.other_inputs).map(|path| folder.join(path)).collect()
}

/// Writes a package into the crate's `pkg/`. The stamp is written last, so an interrupted write is never taken as current.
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

/// A hash of every file that the compiler may read. It does not depend on where the crate is checked out.
pub(super) fn hash_sources(folder: &Path, other_inputs: &[String]) -> Result<String, Error> {
    let mut parts = Parts::default();
    for input in ["."].into_iter().chain(other_inputs.iter().map(String::as_str)) {
        let root = folder.join(input);
        parts.add(input);
        let walk = WalkDir::new(&root).follow_links(true).sort_by_file_name().into_iter();
        // A broken link has no contents. If the crate needs it, the compiler reports that.
        for entry in walk.filter_entry(is_source).flatten().filter(|entry| entry.file_type().is_file()) {
            let path = entry.path();
            parts.add(path.strip_prefix(&root).unwrap_or(path).to_string_lossy().replace('\\', "/"));
            parts.add(with_lf(fs::read(path).map_err(Error::io("read", path))?));
        }
    }
    Ok(blake3::Hash::from(parts.key()).to_hex().to_string())
}

/// Excludes hidden files, editors' backups, and the output of cargo, wasm-pack, npm and this program.
fn is_source(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    let is_output = entry.depth() == 1 && matches!(&*name, PKG | "target" | "node_modules")
        || ["CACHEDIR.TAG", MARKER].iter().any(|marker| entry.path().join(marker).exists());
    entry.depth() == 0
        || name == ".cargo"
        || !(is_output || is_hidden(entry.file_name()) || name.ends_with('~'))
}
