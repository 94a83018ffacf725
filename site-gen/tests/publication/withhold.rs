//! Tests the `withhold` setting, and the backup files that are always withheld.

use crate::support::Project;
use crate::support::migrated::{HUGO, assert_reported, check_withheld, report};
use crate::support::program::run;
use crate::support::site_in_memory::assert_contains;

#[test]
fn only_a_mistake_in_withhold_prevents_listing_the_files() {
    for (config, code) in [
        ("withhold = ['staff/']", 1),
        ("withholds.private = ['staff/']", 1),
        ("[rules]\nconfig = 'off'\nwithhold.private = ['staff/']", 1),
        ("language = 'withhold'", 0),
    ] {
        let site = Project::of(&[("site.toml", config), ("README.md", "# Bread\n")]);
        assert_contains(&run(&site, "files", code), &[if code == 0 { "README.md" } else { "withhold" }]);
    }
}

#[test]
fn a_pattern_that_starts_with_the_content_folder_stops_the_build() {
    let site = Project::of(&[("pages/README.md", "# Bread\n"), ("pages/exam.pdf", "")]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['pages/exam.*']");
    assert_contains(&run(&site, "check", 1), &["pages/exam.pdf", "write `/exam.*`"]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['/exam.*']");
    run(&site, "check --strict", 0);
}

#[test]
fn such_a_pattern_is_accepted_if_its_page_is_a_draft() {
    let site = Project::of(&[("pages/README.md", "# Bread\n"), ("pages/exam.md", "---\ndraft: true\n---\n")]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['pages/exam.md']");
    run(&site, "check", 0);
}

#[test]
fn backups_and_the_owners_patterns_are_withheld_in_any_project() {
    let withheld =
        ["content/a.md~", "content/#a.md#", "content/a.md.bak", "content/notes/b.md", "static/style.css~"];
    check_withheld(
        &[("site.toml", "withhold.private = ['/notes/']")],
        &withheld,
        &["content/a.md", "content/c.txt"],
    );
    check_withheld(
        &[HUGO, ("site.toml", "withhold.private = ['*.psd']")],
        &["static/a.txt~", "static/b.psd"],
        &["content/c.md"],
    );
}

#[test]
fn autosave_files_and_patch_leftovers_are_withheld() {
    let withheld =
        ["content/a.md.orig", "content/a.md.rej", "content/a.md.autosave", "static/style.css.autosave"];
    check_withheld(&[("site.toml", "")], &withheld, &["content/a.md", "content/autosave.md"]);
}

#[test]
fn an_invalid_withhold_key_cannot_be_turned_off() {
    let project = Project::of(&[
        ("site.toml", "withhold.private = 'a.md'\n[rules]\nconfig = 'off'\n"),
        ("content/a.md", ""),
    ]);
    assert_reported(&report(&project.try_build(&[])), &["error[config]", "must be a list"]);
}
