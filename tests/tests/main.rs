//! All files here are one program: the book is built once, and no core waits for the last test of a file.
//! `cargo test NAME::` runs one of them.

#![allow(clippy::unwrap_used, reason = "what cannot be set up fails its test")]

mod authoring;
mod book;
mod browser_branding;
mod browser_clocks;
mod browser_demo;
mod browser_engines;
mod browser_labels;
mod browser_layout;
mod browser_loading;
mod browser_look;
mod browser_patch;
mod browser_player;
mod browser_progress;
mod browser_replicas;
mod browser_search;
mod browser_serve;
mod browser_shell;
mod browser_site;
mod browser_text;
mod budget;
mod bundle;
mod commonmark;
mod contrast;
mod counts;
mod fuzz;
mod generator_bad_input;
mod generator_dialects;
mod generator_markdown;
mod generator_playground;
mod generator_site;
mod markdown_features;
mod search;
mod site;
mod tutorial;
mod widgets;

#[test]
fn no_file_of_tests_is_forgotten() {
    for folder in ["tests/tests", "demos-wasm/tests"].map(|name| whole_site_tests::repository().join(name)) {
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

/// As the program has it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
