//! Tests the content and levels of headings, and a page's outline.

use crate::support::generated::{only, place};
use crate::support::minimal_theme::{check, page, project};
use crate::support::samples::sandbox;
use crate::support::site_in_memory::{assert_contains, built, native};

#[test]
fn an_inline_outline_lists_the_requested_levels() {
    let headings = "\n\n## Ebb\n\n### Slack\n\n#### Deep\n\n## Flood\n";
    let list = "<ul>\n<li><a href=\"#ebb\">Ebb</a>\n<ul>\n<li><a href=\"#slack\">Slack</a></li>\n</ul>\n</li>\n<li><a href=\"#flood\">";
    let site = native("", &format!("<TOCInline toc={{toc}} />{headings}"), &[]).passing_strict();
    assert_contains(site.text("index.html"), &[list]);
    let site = native(
        "",
        &format!("<TOCInline\n  toc={{toc}}\n  minHeadingLevel={{3}} maxHeadingLevel={{4}}\n/>{headings}"),
        &[],
    );
    assert_contains(&site.words("index.html"), &["Slack Deep Ebb#"]);
    let site =
        built(&[("mkdocs.yml", "site_name: A\n"), ("docs/index.md", &format!("# A\n\n[TOC]{headings}"))]);
    assert_contains(site.text("index.html"), &[list]);
}

#[test]
fn skipped_levels_and_duplicate_headings_are_reported_except_for_answers() {
    let site = sandbox(&[(
        "content/README.md",
        "# Home\n\n## A\n\n#### Deep\n\n## B\n\n### Answer\n\n## C\n\n### Answer\n\n## B\n",
    )]);
    let report = site.build_to_disk();
    let skipped = only(&report, "skipped-level");
    assert_eq!(place(skipped), (5, 1));
    assert_eq!(
        skipped.hint.as_deref(),
        Some("start the heading with 3 `#` characters so that no level is skipped")
    );
    let twin = only(&report, "duplicate-heading");
    assert_eq!(place(twin), (15, 1));
    assert!(twin.hint.as_deref().unwrap().contains("`#b-1`"));
}

#[test]
fn headings_are_read_through_the_tricks_of_other_tools() {
    check(
        "---\ntitle: S\n---\n\n&nbsp;\n\n# Long\n\n## X %{#y}%\n\n[x](#y) [x](#x)",
        &["id=\"y\">X<"],
        &["<h1"],
        &[],
    );
}

#[test]
fn html_headings_are_never_nested() {
    let html = page(&project(&[("index.md", "<h2><div><h2><h2>a\n\nb")]), "");
    assert_eq!((html.matches("<h2").count(), html.matches("</h2").count()), (1, 1), "{html}");
}
