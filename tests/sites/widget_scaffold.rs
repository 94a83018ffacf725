//! Tests the files that `site-gen new widget` writes. `tests/toolchain/wasm_pack.rs` compiles the widget and runs it in
//! a browser.

use std::fs;

use whole_site_tests::Project;
use whole_site_tests::repository;

#[test]
fn the_scaffold_passes_a_strict_check_and_pins_the_versions_of_this_workspace() {
    let site = Project::starter_with_widget("sun-flower");
    site.site_gen(&["check", "--strict"]);
    let read = |path| fs::read_to_string(path).unwrap();
    let manifest: toml::Table = read(site.join("widgets/sun-flower/Cargo.toml")).parse().unwrap();
    let lock = read(repository().join("Cargo.lock"));
    for (name, dependency) in manifest["dependencies"].as_table().unwrap() {
        let version =
            dependency.get("version").unwrap_or(dependency).as_str().unwrap().strip_prefix('=').unwrap();
        assert!(lock.contains(&format!("name = \"{name}\"\nversion = \"{version}\"")), "{name} {version}");
    }
}
