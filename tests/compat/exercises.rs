//! An author's exercise folders and series. The `exercises` step of `.ci/run` checks their verdicts and links.

use whole_site_tests::visible_entries;

use crate::{fixture_path, generate, text};

#[test]
fn every_released_folder_builds_with_its_task_and_hints() {
    let root = fixture_path("0a2a2671");
    let site = generate(&root);
    assert_eq!(site.report.diagnostics, []);
    let page = text(&site, "index.html");
    let folders = visible_entries(&root.join("exercises"));
    assert_eq!(folders.len(), 6);
    for name in folders.iter().map(|folder| folder.file_name().unwrap().display()) {
        assert!(page.contains(&format!("data-exercise=\"{name}\"")), "{name} is missing");
    }
    for (file, expected) in [
        ("task.md", "A phone, a laptop, and a tablet each keep a copy of one cart."),
        ("exercise.toml", "A shopping cart as a CRDT"),
        ("exercise.toml", "When two devices edit concurrently, neither cart is the newer one."),
    ] {
        assert!(page.contains(expected), "`{expected}` from cart/{file} is missing");
    }
}

#[test]
fn a_released_series_builds_with_its_stages_and_shared_model() {
    let site = generate(&fixture_path("bbd4cd05"));
    assert_eq!(site.report.diagnostics, []);
    let page = text(&site, "pop/index.html");
    for (source, expected) in [
        ("series", "Build a queue"),
        ("continues", "data-previous=\"queue-push\""),
        ("names", "firstJob"),
        ("the shared model", "function queueExercise"),
    ] {
        assert!(page.contains(expected), "`{expected}` from {source} is missing from {page}");
    }
    let words: String = page.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
    assert!(words.contains("(state.jobs ??= []).push(job)"), "the starter is not the previous solution");
}
