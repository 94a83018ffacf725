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

use std::path::Path;

use site_gen::DemoMode;
use whole_site_tests::{repository, static_book as built_book, visible_entries};

/// The demo mode with which `built_book` builds the book: static previews only.
const DEMO_MODE: DemoMode = DemoMode::None;

#[test]
fn every_test_file_is_listed_in_its_main_rs() {
    for folder in ["tests/sites", "tests/browser", "tests/toolchain", "demos-wasm/tests", "site-gen/tests"] {
        assert_lists_its_modules(&repository().join(folder).join("main.rs"));
    }
}

/// Asserts that a `main.rs` or `mod.rs` declares every module in its folder, and that its subfolders' do too.
fn assert_lists_its_modules(file: &Path) {
    let listed = std::fs::read_to_string(file).unwrap();
    for path in visible_entries(file.parent().unwrap()) {
        if path.join("mod.rs").is_file() {
            assert_lists_its_modules(&path.join("mod.rs"));
        } else if path == file || path.extension().is_none_or(|extension| extension != "rs") {
            continue;
        }

        let line = format!("mod {};", path.file_stem().unwrap().display());
        assert!(listed.contains(&line), "{} lacks `{line}`", file.display());
    }
}

/// The global allocator, which is the same one that the `site-gen` binary uses.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
