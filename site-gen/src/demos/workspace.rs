//! Finds the Cargo workspace in which the built-in demos are compiled.

use std::fs;
use std::path::{Path, PathBuf};

use super::sources;
use crate::Error;
use crate::base::disk_cache;

/// Returns the folder whose `demos-wasm` is compiled for a site in `root`.
///
/// This is the site's own folder if it has a `demos-wasm`, or else the checkout that this program was built in, as long
/// as its demos are unchanged. Otherwise, the program writes its embedded sources to the cache folder.
///
/// # Errors
/// Returns an error if the sources cannot be written.
pub fn workspace(root: &Path) -> Result<PathBuf, Error> {
    let checkout = Path::new(env!("INCLUDE_ROOT"));
    let folder = if root.join("demos-wasm/Cargo.toml").is_file() {
        root.to_path_buf()
    } else if sources::match_files_in(checkout) {
        checkout.to_path_buf()
    } else {
        let cache = disk_cache::folder().ok_or_else(|| {
            Error::Environment(
                "compiling the demos requires a cache folder; set `SITE_GEN_CACHE` to a folder, or use \
                 `--demos none` to show static previews instead"
                    .to_owned(),
            )
        })?;
        let folder = cache.join("demo-sources").join(sources::version());
        sources::write_workspace(&folder).map_err(with_cache_remedy)?;
        folder
    };
    folder.canonicalize().map_err(Error::io("find", &folder))
}

fn with_cache_remedy(error: Error) -> Error {
    match error {
        Error::Io { .. } => Error::Environment(format!(
            "{error}; set `SITE_GEN_CACHE` to a writable folder, or use `--demos none` to show static previews \
             instead"
        )),
        other => other,
    }
}

/// Hashes the demo sources that Cargo reads. Together with the toolchain, they determine the module.
pub(super) fn fingerprint(workspace: &Path) -> Result<blake3::Hash, Error> {
    let mut hasher = blake3::Hasher::new();
    let crate_files = walkdir::WalkDir::new(workspace.join("demos-wasm")).sort_by_file_name().into_iter();
    let is_read = |entry: &walkdir::DirEntry| {
        let name = entry.file_name().to_string_lossy();
        !(name.ends_with(".md") || matches!(&*name, "tests" | "tests.rs" | "benches"))
    };
    let crate_files =
        crate_files.filter_entry(is_read).filter_map(Result::ok).map(walkdir::DirEntry::into_path);
    let manifests = ["Cargo.toml", "Cargo.lock", "rust-toolchain.toml"].map(|name| workspace.join(name));
    for path in manifests.into_iter().chain(crate_files).filter(|path| path.is_file()) {
        let bytes = fs::read(&path).map_err(Error::io("read", &path))?;
        hasher.update(path.as_os_str().as_encoded_bytes());
        hasher.update(blake3::hash(&bytes).as_bytes());
    }
    Ok(hasher.finalize())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unwritable_cache_is_reported_with_its_variable() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let error =
            sources::write_workspace(&file.path().join("cache")).map_err(with_cache_remedy).unwrap_err();
        assert!(error.to_string().contains("set `SITE_GEN_CACHE` to a writable folder"), "{error}");
    }
}
