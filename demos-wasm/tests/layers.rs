//! Checks that modules depend only on lower layers, so that the simulation is independent of the page and there are no
//! cycles.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use std::path::{Path, PathBuf};

/// The engine's modules in layer order, lowest first. Unlisted modules are above all of these layers.
const LAYERS: [&str; 14] = [
    "order",
    "sim",
    "names",
    "narration",
    "view",
    "scene",
    "settings",
    "options",
    "invariant",
    "liveness",
    "lesson",
    "hint",
    "model",
    "run",
];

/// A re-export that keeps a released path working. Its module doesn't use the item.
const RELEASED_PATH: &str = "pub use crate::scene::draw_ring as draw;";

/// The folders that only group modules, which the crate's root re-exports.
const GROUPS: [&str; 4] = ["configuration", "properties", "running", "wording"];

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if entry.is_dir() {
            files.extend(sources(&entry));
        } else {
            files.push(entry);
        }
    }
    files
}

/// Returns the top-level module that a file belongs to, such as `sim`.
fn module(file: &Path, root: &Path) -> String {
    let mut parts = file.strip_prefix(root).unwrap().iter().map(|part| part.to_str().unwrap());
    parts.find(|part| !GROUPS.contains(part)).unwrap().trim_end_matches(".rs").to_owned()
}

#[test]
fn no_module_uses_one_above_it() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("engine/src");
    let files = sources(&root);
    let modules: Vec<String> = files.iter().map(|file| module(file, &root)).collect();
    for layer in LAYERS {
        assert!(modules.iter().any(|module| module == layer), "the layer `{layer}` no longer exists");
    }
    let mut seen = 0;
    for (file, name) in files.iter().zip(&modules) {
        let Some(layer) = LAYERS.iter().position(|layer| layer == name) else { continue };
        let text = std::fs::read_to_string(file).unwrap();
        let is_exempt = |line: &str| line.trim_start().starts_with("//") || line == RELEASED_PATH;
        for line in text.lines().filter(|line| !is_exempt(line)) {
            for path in line.split("crate::").skip(1) {
                let used =
                    path.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap();
                // Macros are also invoked through `crate::` paths, so check that the name refers to a module.
                let is_module = modules.iter().any(|known| known == used);
                let is_below = LAYERS[..=layer].contains(&used);
                assert!(
                    !is_module || is_below,
                    "{} uses {used}, which stands above it: {line}",
                    file.display()
                );
                seen += usize::from(is_module);
            }
        }
    }
    assert!(seen > 30, "{seen} uses are too few to mean anything");
}
