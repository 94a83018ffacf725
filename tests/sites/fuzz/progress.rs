//! Loads mutated progress files with the page's own script.

use whole_site_tests::{node, repository};

use super::cases;

#[test]
#[ignore = "landing tier: needs Node.js"]
fn a_file_of_any_kind_adds_to_what_a_reader_has_done_and_takes_nothing_away() {
    let cases = cases(1_000);
    let script = repository().join("tests/sites/fuzz/progress.mjs");
    let output = node()
        .arg(script)
        .arg(repository().join("static"))
        .args([cases.start.to_string(), cases.end.to_string()])
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    );
}
