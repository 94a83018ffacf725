//! Lists the files that are needed to compile the demos, for `src/demos/sources.rs`.

use std::io;
use std::path::Path;

const CRATES: [&str; 11] = [
    "demos-wasm",
    "demos-wasm/bindgen",
    "demos-wasm/consensus",
    "demos-wasm/editors",
    "demos-wasm/engine",
    "demos-wasm/exercise",
    "demos-wasm/faults",
    "demos-wasm/interpreter",
    "demos-wasm/page",
    "demos-wasm/parts",
    "demos-wasm/replicas",
];

/// Returns a Rust expression for a slice that pairs the path of each source file, relative to `root`, with its
/// contents.
pub(crate) fn list(root: &Path) -> io::Result<String> {
    let mut paths = ["Cargo.toml", "Cargo.lock", "rust-toolchain.toml"].map(String::from).to_vec();
    for folder in CRATES {
        paths.push(format!("{folder}/Cargo.toml"));
        let source = format!("{folder}/src");
        println!("cargo::rerun-if-changed={}", root.join(&source).display());
        add_files(root, &source, &mut paths)?;
    }
    // Demo authors need the whole engine. The book's demos are only compiled as a library, so their binaries and tests
    // are omitted.
    let is_needed = |path: &String| {
        path.starts_with("demos-wasm/engine/")
            || !path.split('/').any(|name| matches!(name, "bin" | "tests" | "tests.rs"))
    };
    paths.retain(is_needed);
    paths.sort();
    let entry = |path: &String| {
        let file = Some(root.join(path)).filter(|file| file.is_file());
        let file = file.unwrap_or_else(|| root.join(format!("{path}.in")));
        format!("({path:?}, include_bytes!({file:?})),\n")
    };
    Ok(format!("&[\n{}]", paths.iter().map(entry).collect::<String>()))
}

/// Adds the paths of the files under `folder`, relative to `root`, except for hidden files and backups.
pub(crate) fn add_files(root: &Path, folder: &str, paths: &mut Vec<String>) -> io::Result<()> {
    for entry in root.join(folder).read_dir()? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let path = format!("{folder}/{name}");
        if entry.path().is_dir() {
            add_files(root, &path, paths)?;
        } else if !name.starts_with(['.', '#']) && !name.ends_with('~') {
            paths.push(path);
        }
    }
    Ok(())
}
