//! Tests the files that `site-gen new exercise` writes.

use super::stdout;
use crate::support::Project;
use crate::support::program::output_of;

#[test]
fn the_scaffold_passes_a_strict_check() {
    let site = Project::of(&[]);
    stdout(output_of(site.path(), &["init"]));
    let output = stdout(output_of(site.path(), &["new", "exercise", "late-updates"]));
    assert!(output.contains("model.js"), "{output}");
    stdout(output_of(site.path(), &["build", "--strict", "--demos", "none"]));
    let page = site.read("dist/late-updates/index.html");
    assert!(page.contains("data-exercise=\"late-updates\""));
}
