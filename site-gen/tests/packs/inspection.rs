//! Tests that `site-gen check` reports a pack's findings for the runs that pages show.

use super::module::{Behavior, Module, ok};
use crate::support::Project;

fn site(inspection: Behavior) -> Project {
    let module = Module::new("ring", "picture");
    Project::with_pack(&module.on("inspect", inspection).bytes())
}

#[test]
fn nondeterminism_is_a_warning_at_the_block() {
    let outcome = site(ok(&["nondeterminism", "two runs differ"])).run(&["check", "--strict"]);
    assert_eq!(outcome.code, 1, "{}", outcome.stderr);
    for part in ["README.md:3:", "the demo `ring` is not deterministic: two runs differ", "BTreeMap"] {
        assert!(outcome.stderr.contains(part), "{part}\n{}", outcome.stderr);
    }
}

#[test]
fn a_clipped_label_or_a_failed_inspection_is_reported_without_failing_the_site() {
    for (inspection, expected) in [
        (ok(&["layout", "“total” is clipped"]), "on line 3 does not fit its scene: “total” is clipped"),
        (Behavior::Panic("src/scene.rs:7:5: no token"), "could not be checked: the pack `my-pack` panicked"),
    ] {
        let stderr = site(inspection).succeed(&["check", "--strict"]).stderr;
        assert!(stderr.contains(expected), "{stderr}");
    }
}

#[test]
fn an_editor_is_not_inspected() {
    let module = Module::new("ring", "picture")
        .on("manifest", ok(&["demo", "ring", "editor", "true"]))
        .on("inspect", ok(&["nondeterminism", "two runs differ"]));
    let stderr = Project::with_pack(&module.bytes()).succeed(&["check"]).stderr;
    assert!(!stderr.contains("the demo `ring`"), "{stderr}");
}

#[test]
fn a_link_that_a_packs_editor_cannot_open_is_reported() {
    let module = Module::new("ring", "picture").on("manifest", ok(&["demo", "ring", "editor", "true"]));
    let site = Project::with_pack(&module.bytes());
    site.write("content/README.md", site.read("content/README.md") + "\n[Open it](#demo:ring:d=damaged)\n");

    let stderr = site.succeed(&["check"]).stderr;
    assert!(stderr.contains("its run is incomplete or damaged"), "{stderr}");
}
