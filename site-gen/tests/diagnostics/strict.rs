//! Tests `--strict`, which fails a build that has warnings.

use crate::support::Project;
use crate::support::program::{exit_code, output_of, run, run_cached};
use crate::support::samples::{WITH_WARNING, site_with_readme};
use crate::support::site_in_memory::{assert_contains, assert_lacks};

#[test]
fn strict_makes_warnings_fail_and_writes_nothing() {
    let site = site_with_readme(WITH_WARNING);
    assert_eq!(exit_code(&output_of(site.path(), &["build", "--demos", "none", "--strict"])), 1);
    assert!(!site.join("dist").exists());
}

#[test]
fn a_failure_that_only_strict_causes_names_the_flag() {
    let site = Project::of(&[("README.md", "# Orchard\n\n[Gone](gone.md)\n")]);
    assert_contains(&run_cached(&site, "build --demos none --strict", 1), &["nothing written; `--strict`"]);
    assert_lacks(&run_cached(&site, "build --demos none", 0), &["--strict"]);
}

#[test]
fn a_note_does_not_fail_a_strict_build() {
    let site = Project::of(&[("site.toml", ""), ("content/index.md", "---\nauthor: Ann\n---\n# Orchard\n")]);
    assert_contains(&run(&site, "build --demos none --strict", 0), &["note:", "`author` is ignored"]);
    assert!(site.join("dist/index.html").exists());
}
