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

#[test]
fn each_of_the_books_exercises_can_be_copied_without_its_tests_and_links() {
    let site = Project::of(&[("site.toml", "title = \"Course\"\n"), ("content/README.md", "# Course\n")]);
    for name in ["cart", "fencing", "gossip", "payments", "raft-vote", "vector-clocks"] {
        stdout(output_of(site.path(), &["new", "exercise", &format!("my-{name}"), "--from", name]));
        let original = format!("{}/../exercises/{name}/model.js", env!("CARGO_MANIFEST_DIR"));
        assert_eq!(
            site.read(&format!("exercises/my-{name}/model.js")),
            std::fs::read_to_string(original).unwrap()
        );
        assert!(!site.path().join(format!("exercises/my-{name}/tests")).exists());
    }
    assert!(site.read("exercises/my-raft-vote/task.md").contains("is less up to date than"));
    stdout(output_of(site.path(), &["build", "--strict", "--demos", "none"]));
}
