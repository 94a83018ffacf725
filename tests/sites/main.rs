//! The whole-site tests of the default tier, which need no browser and compile nothing. They form one program, so the
//! book is built once. `cargo test NAME::` runs one module.

#![allow(clippy::unwrap_used, reason = "what cannot be set up fails its test")]

mod book_content;
mod book_output;
mod color_roles;
mod commonmark;
mod content_counts;
mod contrast;
mod fuzz;
mod layering;
mod mission_links;
mod playground;
mod search;
mod tutorial;
mod widget_scaffold;

use site_gen::DemoMode;
use whole_site_tests::static_book as built_book;

/// The demo mode with which `built_book` builds the book: static previews only.
const DEMO_MODE: DemoMode = DemoMode::None;

#[test]
fn every_test_file_is_listed_in_its_main_rs() {
    for folder in ["tests/sites", "tests/browser", "tests/toolchain", "demos-wasm/tests", "site-gen/tests"]
        .map(|name| whole_site_tests::repository().join(name))
    {
        let listed = std::fs::read_to_string(folder.join("main.rs")).unwrap();
        for path in std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()) {
            let is_module =
                path.extension().is_some_and(|ending| ending == "rs") || path.join("mod.rs").is_file();
            let line = format!("mod {};", path.file_stem().unwrap().display());
            assert!(
                !is_module || path.ends_with("main.rs") || listed.contains(&line),
                "{folder:?}: main.rs lacks `{line}`"
            );
        }
    }
}

/// The global allocator, which is the same one that the `site-gen` binary uses.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
