//! Tests the choice between the book and reference layouts, and their settings.

use crate::support::Project;
use crate::support::layouts::{REFERENCE, build};
use crate::support::migrated::{BOOK, HOME, MKDOCS, built};
use crate::support::samples::with_parts;
use crate::support::site_in_memory::{assert_contains, assert_lacks, line};

#[test]
fn a_site_that_does_not_opt_in_has_no_trace_of_the_frame() {
    let home = "---\ntemplate: splash\nhero: { tagline: Quick }\ncards: [{ title: Own }]\nhide: [toc]\n---\n# Home\n\n## More\n";
    let site = with_parts("", &[("content/README.md", home)]).built();
    assert!(!site.has_file("assets/frame/"));
    assert_lacks(
        site.text("index.html"),
        &["hero", "Own", "<details", "data-layout", "version", "announcement"],
    );
    assert_contains(site.text("index.html"), &["id=\"_toc\""]);
    assert_contains(site.text("guide/index.html"), &["class=\"facts\""]);
}

#[test]
fn the_reference_layout_has_no_reading_time_and_publishes_only_the_files_it_uses() {
    let site =
        with_parts(REFERENCE, &[("content/deep.md", "# Deep\n\nSome words.\n")]).built().passing_strict();
    let page = site.text("deep/index.html");
    assert_contains(page, &["data-layout=\"reference\"", site.url("assets/frame/reference-")]);
    assert_lacks(page, &["Reading", "frame/home-", "literata"]);
    assert!(!site.has_file("frame/versions") && !site.has_file("frame/notices"));
    assert_contains(site.asset("assets/_404-"), &["@import \"frame/reference-"]);
}

#[test]
fn a_bad_value_is_an_error_at_its_line() {
    for (setting, message) in [
        ("layout = \"wide\"", "`layout` must be"),
        ("navigation = [\"a.md\"]", "`navigation` must be a table"),
        ("navigation.tab = true", "unknown key `tab`"),
        ("navigation.fold = 1", "`navigation.fold` must be"),
        ("navigation.open_levels = -1", "must be a whole number"),
        ("announcement = { url = \"guide.md\" }", "needs a `text`"),
        ("versions = [\"1.0\"]", "`versions` must be"),
        ("versions = { default = 2 }", "`versions.default`"),
    ] {
        let site = Project::with(&format!("title = \"T\"\n{setting}"), &[]).built();
        assert_eq!((line(site.problem(message)), site.0.report.failed(false)), (2, true), "{setting}");
    }
}

#[test]
fn the_reference_layout_has_no_course_sections() {
    let text = "# Guide\n\n## Prerequisites\n\nA key.[^1]\n\n## Summary\n\nDone.\n\n[^1]: Any.\n";
    let [book, reference] =
        ["", REFERENCE].map(|config| Project::with(config, &[("content/guide.md", text)]).built());
    assert_contains(book.text("guide/index.html"), &["family-prerequisites", "family-takeaways"]);
    assert_lacks(reference.text("guide/index.html"), &["family"]);
    assert_contains(reference.text("guide/index.html"), &["id=\"prerequisites\"", "class=\"footnotes\""]);
}

#[test]
fn a_demos_own_page_has_the_sites_layout() {
    let page = "# Orchard\n\n```demo\nid = \"raft-election\"\n```\n";
    for (layout, is_reference) in [("", false), (REFERENCE, true)] {
        let config = format!("{layout}playground = true");
        let project = Project::of(&[("site.toml", &config), ("content/README.md", page)]);
        build(&project);
        let html = project.read("dist/playground/raft-election/index.html");
        assert_eq!(
            (html.contains("frame/reference-"), html.contains("literata")),
            (is_reference, !is_reference)
        );
    }
}

#[test]
fn the_reference_layout_is_the_default_except_for_a_book() {
    let is_reference =
        |files: &[(&str, &str)], page| built(files).0.text(page).contains("data-layout=\"reference\"");
    assert!(is_reference(&[MKDOCS, HOME], "index.html"));
    assert!(!is_reference(&[MKDOCS, HOME, ("site.toml", "layout = 'book'")], "index.html"));
    assert!(!is_reference(&BOOK, "knots/index.html"));
    let course = [("site.toml", ""), ("config.toml", "port = 1"), ("content/index.md", "# A")];
    assert!(!is_reference(&course, "index.html"));
}
