//! Tests the ids of headings, and links to them.

use crate::support::Project;
use crate::support::generated::{only, place};
use crate::support::migrated::{HUGO, MKDOCS, VITEPRESS};
use crate::support::minimal_theme::{MKDOCS_PAGE, VITEPRESS_PAGE, check, check_in, page, project, rules};
use crate::support::samples::sandbox;

#[test]
fn headings_keep_the_ids_of_their_generator() {
    let text =
        "# Tips & tricks\n\n## Example\n\n## Example\n\n## Crème brûlée\n\n## 1. Fast -- slow\n\n## 选举\n";
    for (config, page, ids) in [
        (MKDOCS, "docs/a.md", &["tips-tricks", "example_1", "creme-brulee", "1-fast-slow", "_1"][..]),
        ((VITEPRESS, ""), "docs/a.md", &["tips-tricks", "creme-brulee", "_1-fast-slow"]),
        (HUGO, "content/a.md", &["1-fast--slow"]),
    ] {
        let project = Project::of(&[config, (page, text)]);
        project.build(&[]);
        let html = project.text("a/index.html");
        for id in ids.iter().chain(&["tips--tricks", "example", "example-1", "crème-brûlée"]) {
            assert_eq!(html.matches(&format!(" id=\"{id}\"")).count(), 1, "{id} with {config:?}");
        }
    }
}

#[test]
fn blackfriday_anchors_treat_marks_and_capitals_as_go_does() {
    let config = "markup.goldmark.parser.autoHeadingIDType = 'blackfriday'";
    let project = Project::of(&[("hugo.toml", config), ("content/a.md", "## İstemci\n\n## ผู้สนับสนุน")]);
    project.build(&[]);
    let html = project.text("a/index.html");
    assert!(html.contains("id=\"istemci\"") && html.contains("id=\"ผ-สน-บสน-น\""), "{html}");
}

#[test]
fn a_dead_anchor_names_the_nearest_heading_and_the_link_still_reaches_the_page() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\nSee [this](a.md#electoins) and [that](a.md#the-log).\n"),
        ("content/a.md", "# A\n\n## Elections\n\n## The Log\n"),
    ]);
    let report = site.build_to_disk();
    let anchor = only(&report, "dead-anchor");
    assert_eq!((place(anchor), anchor.hint.as_deref()), ((3, 12), Some("did you mean `#elections`?")));
    let html = site.read("dist/index.html");
    assert!(html.contains("<a href=\"a/index.html\">this</a>"), "{html}");
    assert!(html.contains("<a href=\"a/index.html#the-log\">that</a>"), "{html}");
}

#[test]
fn links_find_headings_by_the_names_that_vitepress_gives_them() {
    let text = "# A\n## log.size\n## 2. Élection\n[a](#log-size) [b](#_2-election) [dead](#log-sizes)";
    let site = project(&[("index.md", text)]);
    assert!(page(&site, "").contains("#logsize\">a</a>"));
    assert_eq!(rules(&site), ["dead-anchor"]);
}

#[test]
fn paragraphs_and_empty_links_may_have_ids() {
    check(
        "[](){#one}\n\n- Text\n{ #two .wide }\n\n[a](#one) [b](#two)\n{x=1}",
        &["<p><span id=\"one\">", "id=\"two\"", "{x=1}"],
        &["wide"],
        &[],
    );
}

#[test]
fn headings_are_found_however_a_tool_treats_their_punctuation() {
    let text = "# The Title\n## $id\n## Café: a/b\n## 选举\n\n<h3>In <b>HTML</b></h3>\n<p name=\"p\">p</p>\n\n\
        [a](#$id) [b](#cafe_a_b) [c](#in-html) [d](#p) [e](#_top) [f](#user-content-p) [g](#_1)";
    check(text, &["#id\">a", "#café-ab\">b", "id=\"in-html\"", "id=\"p\""], &[], &[]);
    check("<Options of=\"a\" />\n\n[a](#made)", &[], &[], &["unsupported"]);
}

#[test]
fn a_badge_is_no_part_of_a_headings_name_and_a_fence_may_have_an_id() {
    let text = "See [a](#votes).\n\n## <Badge text=\"new\" /> Votes\n";
    check_in(VITEPRESS_PAGE, text, &["id=\"votes\"", "<sup>new</sup>"], &[], &[]);
    check_in(MKDOCS_PAGE, "[a](#b.c)\n\n``` { .ini #b.c }\nd\n```\n", &["id=\"b.c\""], &[], &[]);
}

#[test]
fn vitepress_leaves_emoji_out_of_anchors_and_spells_entities() {
    let text = "# T\n\n## :bread: Baking\n\n## In &rarr; out\n\n[a](#baking) [b](#in-rarr-out)";
    check_in(VITEPRESS_PAGE, text, &[], &["#in-rarr-out", "\"#baking"], &[]);
}
