//! Tests that the manual's tutorial, its example crate, and the compiled pack that the book embeds all describe the
//! same demo.

use std::fs;

use whole_site_tests::tutorial::{EXAMPLE, files, read};
use whole_site_tests::{repository, visible_entries};

#[test]
fn the_tutorial_shows_all_of_the_example() {
    let mut shown = files();
    for file in visible_entries(&repository().join(EXAMPLE).join("src")) {
        let path = format!("src/{}", file.file_name().unwrap().display());
        // The tutorial doesn't show `src/main.rs`, because `site-gen new demo` generates that file.
        if path != "src/main.rs" {
            assert_eq!(shown.remove(&path), Some(read(&format!("{EXAMPLE}/{path}"))), "{path}");
        }
    }
    assert!(shown.is_empty(), "not in the example: {:?}", shown.keys());
}

#[test]
fn the_committed_pack_names_no_folder_of_the_machine_that_compiled_it() {
    let pack = fs::read(repository().join(EXAMPLE).join("pack.wasm")).unwrap();
    let text = String::from_utf8_lossy(&pack);
    assert!(text.contains("two-phase-commit"));
    for folder in ["/home/", "/Users/", "/root/", "/tmp/"] {
        assert!(!text.contains(folder), "`{folder}` is in the pack");
    }

    // Wherever the pack was compiled, its source paths must have been remapped to these folders.
    let remapped = ["/book/", "/cargo/", "/rustc/", "/rust/deps/"];
    let strings = text.split(|character: char| !character.is_ascii_graphic());
    let paths: Vec<_> = strings.filter(|string| string.starts_with('/') && string.ends_with(".rs")).collect();
    assert!(!paths.is_empty(), "no source path was found in the pack");
    for path in paths {
        assert!(remapped.iter().any(|folder| path.starts_with(folder)), "`{path}` is in the pack");
    }
}
