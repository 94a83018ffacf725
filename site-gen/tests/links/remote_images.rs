//! Tests images and badges from other hosts.

use crate::support::Project;
use crate::support::generated::place;
use crate::support::migrated::{MKDOCS, assert_reported, built};
use crate::support::minimal_theme::{check, project};
use crate::support::program::{run, suggested};
use crate::support::samples::sandbox;
use crate::support::site_in_memory::assert_contains;

#[test]
fn an_allowed_github_image_loads_from_its_raw_url_and_links_keep_theirs() {
    let url = "https://github.com/me/blob/blob/main/rye.png";
    let page = format!("# Bread\n\n![Rye]({url}) <img alt=\"Rye\" src=\"{url}\"> [Rye]({url})");
    let site = Project::of(&[("README.md", &page)]);
    site.write("site.toml", suggested(&run(&site, "check", 0), "allow.images = "));

    run(&site, "build --strict --demos none", 0);
    let html = site.read("dist/index.html");
    assert_eq!(html.matches("src=\"https://github.com/me/blob/raw/main/rye.png\"").count(), 2);
    assert_contains(&html, &[&format!("href=\"{url}\"")]);
}

#[test]
fn the_line_that_allows_images_is_printed_once() {
    let page = "# Bread\n\n![A](https://a.example/badge.svg) ![B](https://b.example/logo.png) ![C](https://c.example/c.png)";
    let site = Project::of(&[("README.md", page)]);
    for command in ["check", "build --demos none"] {
        assert_eq!(run(&site, command, 0).matches("allow.images = ").count(), 1, "{command}");
    }
}

#[test]
fn the_note_for_a_remote_badge_names_the_key_that_allows_it() {
    let (_, report) = built(&[MKDOCS, ("docs/index.md", "![Build](https://example.org/badge.svg)")]);
    assert_reported(&report, &["note[", "add \"example.org\" to `allow.images`"]);
}

#[test]
fn an_image_on_another_site_is_reported_and_becomes_a_link_unless_the_policy_is_loosened() {
    let text = "# Home\n\n![A cat](https://x.example/cat.png) [![CI](https://x.example/ci.svg)](https://ci.example)\n";
    let site = sandbox(&[("content/README.md", text)]);
    let report = site.build_to_disk();
    let found: Vec<_> = report.diagnostics.iter().map(|problem| (problem.rule, place(problem))).collect();
    assert_eq!(found, [("external-image", (3, 10)), ("external-image", (3, 44))]);
    let html = site.read("dist/index.html");
    let link = "<a class=\"external\" href=\"https://x.example/cat.png\" rel=\"external\">A cat</a>";
    let badge = "<a class=\"external\" href=\"https://ci.example\" rel=\"external\">CI</a>";
    for expected in [link, badge, "style-src 'self'; img-src 'self' data:;"] {
        assert!(html.contains(expected) || html.contains(&expected.replace('\'', "&#39;")), "{html}");
    }

    site.write("site.toml", b"trust_raw_html = true\n");
    assert_eq!(site.build_to_disk().diagnostics, []);
    let html = site.read("dist/index.html");
    assert!(html.contains("<img src=\"https://x.example/cat.png\" alt=\"A cat\""), "{html}");
    assert!(
        html.contains("img-src &#39;self&#39; data: https:;")
            || html.contains("img-src 'self' data: https:;")
    );
}

#[test]
fn a_button_from_another_site_is_no_warning() {
    let text = "[![a](https://a.org/a.png)](https://a.org) ![b](https://a.org/Powered_By.png)\n\n\
        <a href=\"https://a.org\"><img src=\"https://a.org/c.png\" alt=\"c\"></a>";
    assert_eq!(project(&[("index.md", text)]).report.warnings(), 0);
    check("![a](https://a.org/a.png) [b](https://a.org)", &[], &[], &["external-image"]);
}

#[test]
fn an_image_from_elsewhere_is_a_note_by_its_size_or_its_link_however_it_is_written() {
    for (text, warnings) in [
        ("![a](https://a.org/a.png){ width=\"36\" }", 0),
        (
            "<a href=\"https://a.org\"><picture><source srcset=\"https://a.org/b.png\"><img src=\"https://a.org/a.png\"></picture> a</a>",
            0,
        ),
        ("![a](https://a.org/a.png){ width=\"360\" }", 1),
    ] {
        assert_eq!(project(&[("index.md", text)]).report.warnings(), warnings, "{text}");
    }
}
