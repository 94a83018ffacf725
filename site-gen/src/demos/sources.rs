//! The source code of the engine and the built-in demos, embedded in the program so that no checkout is needed.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use toml::{Table, Value};

use super::toolchain::run;
use crate::Error;

/// The embedded source files, as pairs of a workspace-relative path and the file's contents. The build script generates
/// the list.
static FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/sources.rs"));

const ENGINE: &str = "demos-wasm/engine/";

/// The name of the marker file that is created once a workspace has been written completely.
const COMPLETE: &str = ".complete";

/// Returns a short hash that identifies the embedded sources.
pub(super) fn version() -> String {
    let mut hasher = blake3::Hasher::new();
    for (path, contents) in FILES {
        hasher.update(path.as_bytes()).update(blake3::hash(contents).as_bytes());
    }
    hasher.finalize().to_hex()[..16].to_owned()
}

/// Whether every embedded source file exists in `checkout` with identical contents.
pub(super) fn match_files_in(checkout: &Path) -> bool {
    FILES.iter().all(|(path, contents)| has_contents(&checkout.join(path), contents))
}

/// Writes the engine as a standalone crate. Unchanged files are left alone, so that Cargo does not recompile them.
///
/// # Errors
/// Returns an error if a file cannot be written or removed.
pub fn write_engine(folder: &Path) -> Result<(), Error> {
    // Packs compile at the same time, and one would remove the other's temporary files.
    static WRITING: Mutex<()> = Mutex::new(());
    let _lock = WRITING.lock().unwrap_or_else(PoisonError::into_inner);

    let files = || FILES.iter().filter_map(|(path, contents)| Some((path.strip_prefix(ENGINE)?, *contents)));
    for (path, contents) in files() {
        match path {
            "Cargo.toml" => write(&folder.join(path), standalone_manifest(contents)?.as_bytes())?,
            _ => write(&folder.join(path), contents)?,
        }
    }
    // Remove source files left by another version of the engine, because they could conflict with this version's
    // modules.
    for entry in walkdir::WalkDir::new(folder.join("src")).into_iter().filter_map(Result::ok) {
        if entry.file_type().is_file() && files().all(|(path, _)| folder.join(path) != entry.path()) {
            fs::remove_file(entry.path()).map_err(Error::io("remove", entry.path()))?;
        }
    }
    Ok(())
}

/// Whether [`write_workspace`] has finished writing to `folder`.
pub(super) fn is_written(folder: &Path) -> bool {
    folder.join(COMPLETE).is_file()
}

/// Writes a Cargo workspace that contains only the demos' crates. Does nothing if the folder already contains a
/// complete workspace.
pub(super) fn write_workspace(folder: &Path) -> Result<(), Error> {
    // A second thread would restore the lock file that the first has pruned.
    static WRITING: Mutex<()> = Mutex::new(());
    let _lock = WRITING.lock().unwrap_or_else(PoisonError::into_inner);
    if is_written(folder) {
        return Ok(());
    }
    for (path, contents) in FILES {
        match *path {
            // Don't pin a toolchain, because the one that compiled this program may be the only one installed.
            "rust-toolchain.toml" => {}
            path if path.ends_with("Cargo.toml") => {
                write(&folder.join(path), library_manifest(contents)?.as_bytes())?;
            }
            path => write(&folder.join(path), contents)?,
        }
    }
    // Prune the lock file of dependencies that only the omitted crates need, without changing the versions of the rest.
    let mut prune = Command::new("cargo");
    prune.args(["update", "--workspace"]).current_dir(folder);
    run(&mut prune, "could not resolve the dependencies of the demos")?;
    write(&folder.join(COMPLETE), b"")
}

/// Returns a manifest without the development dependencies, targets and workspace members whose files are not embedded.
fn library_manifest(contents: &[u8]) -> Result<String, Error> {
    let mut manifest = parse(contents)?;
    for key in ["dev-dependencies", "bench", "test", "example"] {
        manifest.remove(key);
    }
    let members = manifest.get_mut("workspace").and_then(|workspace| workspace.get_mut("members"));
    if let Some(Value::Array(members)) = members {
        let is_embedded =
            |folder: &str| FILES.iter().any(|(path, _)| *path == format!("{folder}/Cargo.toml"));
        members.retain(|member| member.as_str().is_some_and(is_embedded));
    }
    Ok(manifest.to_string())
}

/// Makes the engine's manifest standalone by filling in the values that it inherits from the workspace.
fn standalone_manifest(contents: &[u8]) -> Result<String, Error> {
    let root = FILES.iter().find(|(path, _)| *path == "Cargo.toml").map(|(_, contents)| *contents);
    let root = parse(root.unwrap_or_default())?;
    let mut manifest = parse(contents)?;
    for key in ["lints", "dev-dependencies"] {
        manifest.remove(key);
    }
    for section in ["package", "dependencies"] {
        let Some(Value::Table(values)) = manifest.get_mut(section) else { continue };
        for (key, value) in values.iter_mut().filter(|(_, value)| value.get("workspace").is_some()) {
            let inherited = root.get("workspace").and_then(|workspace| workspace.get(section)?.get(key));
            if let Some(inherited) = inherited {
                *value = inherited.clone();
            }
        }
    }
    Ok(format!("# site-gen writes this crate and overwrites any changes to it.\n\n{manifest}"))
}

fn parse(manifest: &[u8]) -> Result<Table, Error> {
    String::from_utf8_lossy(manifest).parse().map_err(|error| {
        Error::Environment(format!("this program includes an invalid Cargo.toml; reinstall it: {error}"))
    })
}

fn has_contents(path: &Path, contents: &[u8]) -> bool {
    fs::read(path).is_ok_and(|found| found == contents)
}

/// Writes a file if its contents differ. The write is atomic, because two builds may write the file at the same time.
fn write(path: &Path, contents: &[u8]) -> Result<(), Error> {
    if has_contents(path, contents) {
        return Ok(());
    }
    let folder = path.parent().unwrap_or(Path::new("."));
    fs::create_dir_all(folder).map_err(Error::io("create", folder))?;
    // `File::create_new` gives the file ordinary permissions. By default, only the owner can read a temporary file.
    let file = tempfile::Builder::new().make_in(folder, |path| fs::File::create_new(path));
    let written = file.and_then(|mut file| {
        file.write_all(contents)?;
        file.persist(path).map(drop).map_err(|failure| failure.error)
    });
    written.map_err(Error::io("write", path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_engine_is_written_as_a_crate_that_cargo_accepts() {
        let folder = tempfile::tempdir().unwrap();
        write_engine(folder.path()).unwrap();
        let mut cargo = Command::new("cargo");
        cargo.args(["metadata", "--no-deps", "--format-version", "1"]).current_dir(folder.path());
        let output = run(&mut cargo, "cargo refused the manifest").unwrap();
        let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(metadata["packages"][0]["name"], "demos-engine");
        assert_eq!(metadata["packages"][0]["version"], env!("CARGO_PKG_VERSION"));
    }

    #[test]
    fn rewriting_the_engine_restores_changed_files_and_removes_stale_ones() {
        let folder = tempfile::tempdir().unwrap();
        let path = |name: &str| folder.path().join(name);
        let modified = || fs::metadata(path("Cargo.toml")).unwrap().modified().unwrap();
        write_engine(folder.path()).unwrap();
        let (library, before) = (fs::read(path("src/lib.rs")).unwrap(), modified());
        fs::write(path("src/lib.rs"), "").unwrap();
        fs::write(path("src/obsolete.rs"), "").unwrap();
        write_engine(folder.path()).unwrap();
        assert_eq!(fs::read(path("src/lib.rs")).unwrap(), library);
        assert!(!path("src/obsolete.rs").exists());
        assert_eq!(modified(), before);
    }

    #[test]
    fn only_a_folder_with_the_same_sources_matches() {
        assert!(match_files_in(Path::new(env!("INCLUDE_ROOT"))));
        let folder = tempfile::tempdir().unwrap();
        FILES.iter().for_each(|(path, contents)| write(&folder.path().join(path), contents).unwrap());
        assert!(match_files_in(folder.path()));
        fs::write(folder.path().join("demos-wasm/src/lib.rs"), "").unwrap();
        assert!(!match_files_in(folder.path()));
    }
}
