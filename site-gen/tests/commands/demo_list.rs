//! Tests that `demos` and `new demo` lead to the built-in demos.

use super::run;
use crate::built::{assert_contains, assert_lacks};
use crate::project::Project;

#[test]
fn the_block_that_is_printed_for_a_demo_builds() {
    let site = Project::of(&[]);
    let printed = run(&site, "demos crdt", 0);

    site.write("README.md", format!("# Cart\n\n{}", &printed[printed.find("```demo").unwrap()..]));
    run(&site, "build --strict --demos none", 0);

    assert_contains(&site.read("dist/index.html"), &["data-demo=\"crdt\""]);
}

#[test]
fn the_actions_of_every_crdt_type_are_listed() {
    let folder = Project::of(&[]);
    let printed = run(&folder, "demos crdt", 0);

    assert_contains(&printed, &["NODE: Add milk", "NODE: Like", "steps with type = \""]);
}

#[test]
fn a_new_demo_mentions_the_built_in_ones_on_its_subject() {
    let site = Project::of(&[("site.toml", ""), ("content/README.md", "# Home\n")]);

    assert_contains(&run(&site, "new demo crdt", 2), &["id = \"crdt\"", "my-crdt"]);
    assert_contains(&run(&site, "new demo raft", 0), &["`raft-log`", "`site-gen demos raft-election`"]);
    assert_lacks(&run(&site, "new demo echo", 0), &["built-in"]);
}
