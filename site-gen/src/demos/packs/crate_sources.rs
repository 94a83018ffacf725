//! The files that a pack's crate is compiled from.

use std::fs;
use std::path::{Path, PathBuf};

use toml::{Table, Value};

use crate::Error;
use crate::base::caching::hash::{Key, Parts};
use crate::demos::crate_files;

/// The name of the folder in which the generator keeps the engine's source.
const ENGINE_FOLDER: &str = ".engine";

/// A crate and its path dependencies.
#[derive(Debug)]
pub(crate) struct CrateSources {
    /// The canonical paths of the crate and then its path dependencies, excluding the engine.
    crates: Vec<PathBuf>,
    /// The path at which the crate expects the engine that this program provides.
    pub(super) engine: Option<PathBuf>,
}

impl CrateSources {
    /// Finds the crate in `folder` and its path dependencies. Unreadable manifests are left for Cargo to report.
    pub(crate) fn find(folder: &Path) -> Self {
        let mut sources = Self { crates: Vec::new(), engine: None };
        sources.add(folder);
        sources
    }

    fn add(&mut self, folder: &Path) {
        if folder.ends_with(ENGINE_FOLDER) {
            self.engine = Some(folder.to_path_buf());
            return;
        }
        let Some(folder) = folder.canonicalize().ok().filter(|folder| !self.crates.contains(folder)) else {
            return;
        };
        self.crates.push(folder.clone());
        let manifest = fs::read_to_string(folder.join("Cargo.toml")).ok().and_then(|text| text.parse().ok());
        for path in path_dependencies(&manifest.unwrap_or_default()) {
            self.add(&folder.join(path));
        }
    }

    /// Returns the `src` folder of each crate. Every file in these folders counts as a source file.
    pub(crate) fn folders(&self) -> impl Iterator<Item = PathBuf> {
        self.crates.iter().map(|folder| folder.join("src"))
    }

    /// Returns the paths of each crate's `Cargo.toml` and `build.rs`, whether or not the files exist.
    pub(crate) fn files(&self) -> impl Iterator<Item = PathBuf> {
        self.crates.iter().flat_map(|folder| ["Cargo.toml", "build.rs"].map(|name| folder.join(name)))
    }

    /// A hash of the sources that doesn't depend on the checkout's location or line endings.
    pub(super) fn hash(&self) -> Result<Key, Error> {
        let mut parts = Parts::default();
        for folder in &self.crates {
            let top = self.files().filter(|file| file.parent() == Some(folder) && file.is_file());
            let top = top.filter_map(|path| Some((path.file_name()?.to_str()?.to_owned(), path)));
            let is_source = |entry: &ignore::DirEntry| !is_junk(&entry.file_name().to_string_lossy());
            let sources = crate_files::list(&folder.join("src"), "lib.rs", is_source);
            for (name, path) in
                top.chain(sources.into_iter().map(|(name, path)| (format!("src/{name}"), path)))
            {
                parts
                    .add(name)
                    .add(without_carriage_returns(fs::read(&path).map_err(Error::io("read", &path))?));
            }
        }
        Ok(parts.key())
    }
}

pub(super) fn without_carriage_returns(mut bytes: Vec<u8>) -> Vec<u8> {
    bytes.retain(|byte| *byte != b'\r');
    bytes
}

/// Whether a file is a temporary or hidden file from an editor or the operating system.
fn is_junk(name: &str) -> bool {
    name.starts_with(['.', '#']) || name.ends_with('~')
}

fn path_dependencies(manifest: &Table) -> Vec<&str> {
    let targets = manifest.get("target").and_then(Value::as_table).into_iter().flat_map(Table::values);
    let sections = std::iter::once(manifest).chain(targets.filter_map(Value::as_table));
    let tables =
        sections.flat_map(|section| ["dependencies", "build-dependencies"].map(|key| section.get(key)));
    let dependencies = tables.flatten().filter_map(Value::as_table).flat_map(Table::values);
    dependencies.filter_map(|dependency| dependency.get("path")?.as_str()).collect()
}
