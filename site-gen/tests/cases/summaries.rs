//! A summary gives the navigation that it shows.

use super::{built, native};
use crate::built::{assert_contains, assert_lacks};

#[test]
fn a_heading_below_a_link_is_a_part() {
    for title in ["", "# Contents\n\n"] {
        let summary = format!("{title}[Home](index.md)\n\n# Boats\n\n- Small\n  - [Skiff](skiff.md)");
        let site = native("", "", &[("content/SUMMARY.md", &summary), ("content/skiff.md", "# Skiff")]);
        assert_contains(site.text("index.html"), &["<span class=\"part\">Boats</span></li><li><span>Small"]);
        assert_lacks(site.text("index.html"), &["\"part\">Contents"]);
    }
}

#[test]
fn a_link_without_an_extension_does_not_change_the_progress_key() {
    let site = built(&[
        ("site.toml", ""),
        ("content/SUMMARY.md", "- [Anchors](anchors)\n- [Buoys](buoys.md)"),
        ("content/anchors.md", "# Anchors"),
        ("content/buoys.md", "# Buoys"),
    ]);
    assert_contains(site.passing_strict().text("buoys/index.html"), &["data-book=\"Buoys\"", ">Anchors</a>"]);
}

#[test]
fn omitted_pages_without_links_and_lost_entries_get_notes() {
    let files = [
        ("content/SUMMARY.md", "- [Home](index.md)\n- [[Nowhere]]"),
        ("content/a.md", "# A"),
        ("content/b.md", "# B"),
        ("content/sea/c.md", "# C"),
        ("content/linked.md", "# Linked"),
        ("content/hidden.md", "---\nhidden: true\n---\n# Hidden"),
    ];
    let site = native("wiki_links = true", "[[linked]]", &files).passing_strict();
    assert_eq!(site.of_rule("unlisted-chapter").len(), 3);
    assert!(site.problem("`SUMMARY.md` does not list").file.ends_with("a.md"));
    assert!(site.problem("Nowhere").file.ends_with("SUMMARY.md"));
}

#[test]
fn chapters_that_share_a_title_get_a_note() {
    let site = built(&["README.md", "a.md", "b.md"].map(|name| (name, "# Sailing"))).passing_strict();
    assert_eq!(site.problem("`Sailing`").rule, "duplicate-title");
}
