//! Tests how a link finds its page or file in a native site.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::navigation_theme::{TRACK, generated};
use crate::support::program::build_cached_strictly;
use crate::support::site_in_memory::{assert_contains, built, native};
use crate::support::site_on_disk::build_files;

#[test]
fn every_form_of_destination_works_in_a_page_a_summary_and_an_image() {
    let forms = [
        "<sea/tide (1).EXT>",
        "sea/tide%20(1).EXT",
        r"sea/tide%20\(1\).EXT",
        "./sea/tide%20%281%29.EXT?raw=1",
        "</sea/tide (1).EXT>",
        "/content/sea/tide%20(1).EXT",
        "../content/sea/tide%20(1).EXT",
    ];
    let urls = ["sea/tide%20(1)", "sea/tide%20(1)/", "/sea/tide%20(1).html", "old-tides"];
    for (form, image) in forms.map(|form| (form, form)).into_iter().chain(urls.map(|url| (url, forms[0]))) {
        let link = form.replace("EXT", "md");
        let summary = format!("- [Listed]({link})\n- [May](<sea/tide (1).md#may>)");
        let files = [
            ("content/SUMMARY.md", summary.as_str()),
            ("content/sea/tide (1).md", "---\naliases: [/old-tides]\n---\n# Tides\n\n## May"),
            ("content/sea/tide (1).png", ""),
        ];
        let page = format!("[Linked]({link}) ![Chart]({})", image.replace("EXT", "png"));

        let site = native("", &page, &files).passing_strict();
        // An image whose path leaves the content folder is published like an outside image.
        let folder = if image.starts_with("../") { "_project/1/content/" } else { "" };
        let source = format!("src=\"{folder}sea/tide%20(1).png");
        let expected = ["(1)/index.html\">Linked", ">Listed</a>", "#may\">May", source.as_str()];
        assert_contains(site.text("index.html"), &expected);
    }
}

#[test]
fn an_absolute_path_starts_at_the_git_root_unless_it_resolves_in_the_content() {
    let files = ["../.git/HEAD", "content/a.pdf", "content/b.pdf", "content/project/content/b.pdf"];
    let page = "[A](/project/content/a.pdf) [B](/project/content/b.pdf)";
    let site = native("", page, &files.map(|name| (name, ""))).passing_strict();
    assert_contains(site.text("index.html"), &["\"a.pdf\">A", "\"project/content/b.pdf\">B"]);
}

#[test]
fn a_link_to_a_file_keeps_its_fragment() {
    let config = "links = [{ label = 'Tides', url = 'tides.pdf#page=2' }]";
    let files = [("content/tides.pdf", ""), ("content/404.md", "# Lost\n\n[Map](tides.pdf#page=9)")];
    let site = native(config, "[May](tides.pdf#page=4&zoom=50)", &files).passing_strict();
    assert_contains(site.text("index.html"), &["tides.pdf#page=4&amp;zoom=50\"", "tides.pdf#page=2\""]);
    assert_contains(site.text("index.md"), &["(tides.pdf#page=4&zoom=50)"]);
    assert_contains(site.text("404.html"), &["tides.pdf#page=9\""]);
}

#[test]
fn an_included_readme_links_into_the_content_folder() {
    let site = built(&[
        ("site.toml", "content = 'web/docs'"),
        (
            "README.md",
            "# Harbor\n\n[a](web/docs/a.md#fees) [b](./web/docs/b.pdf) [c](web/docs/) [d](web/docs2/a.md)",
        ),
        ("web/docs/index.md", "{{#include ../../README.md}}"),
        ("web/docs/a.md", "# A\n\n## Fees"),
        ("web/docs/b.pdf", ""),
    ]);
    let links = ["\"a/index.html#fees\">a<", "\"b.pdf\">b<", "\"index.html\">c<", "\"dead-link\">d<"];
    assert_contains(site.text("index.html"), &links);
}

#[test]
fn a_link_finds_a_download_in_the_static_folder() {
    let files = [("static/files/tides.csv", "high,low"), ("public/unlinked.csv", "")];
    let site = native("", "[Tides](/files/tides.csv) `[Not a link](/unlinked.csv)`", &files).passing_strict();
    assert_contains(site.text("index.html"), &["href=\"_project/files/tides.csv\""]);
    assert_eq!(site.text("_project/files/tides.csv"), "high,low");
    assert!(!site.has_file("unlinked"));
}

#[test]
fn a_link_finds_a_static_file_without_an_extension() {
    let site = Project::of(&[
        ("site.toml", ""),
        ("content/README.md", "# Orchard\n\nGet [this](/Makefile) and [that](/lab/LICENSE).\n"),
        ("static/Makefile", "all:"),
        ("static/lab/LICENSE", "Free"),
    ]);
    build_cached_strictly(&site);
    assert_contains(&site.read("dist/index.html"), &["href=\"_project/Makefile\""]);
    assert_eq!(site.read("dist/_project/lab/LICENSE"), "Free");
}

#[test]
fn backslashes_in_paths_are_resolved_or_named() {
    let site = build_files(&[
        ("mkdocs.yml", "docs_dir: text\\en\nnav:\n- Label: guide\\setup.md\n"),
        (
            "text/en/index.md",
            "# Home\n\n[a](guide\\setup.md#setup) ![b](.\\img\\b.png) <img src=\"img\\b.png\" alt=\"b\">\n\n{{#include guide\\c.txt}}\n",
        ),
        ("text/en/guide/setup.md", "# Setup\n\n[up](..\\..\\en\\index.md)\n\n[drive](C:\\Users\\a.png)\n"),
        ("text/en/guide/c.txt", "Included"),
        ("text/en/img/b.png", ""),
    ]);
    let html = site.text("index.html");
    assert!(
        ["\"guide/setup/index.html#setup\"", "Label", "Included"].iter().all(|part| html.contains(part)),
        "{:?}",
        site.report
    );
    assert_eq!(html.matches("src=\"img/b.png\"").count(), 2);
    assert!(
        site.report.len() == 2 && site.report.iter().all(|line| line.contains("backslash")),
        "{:?}",
        site.report
    );
}

#[test]
fn links_and_images_lead_from_the_page_to_the_named_file() {
    let html = file_text(&generated(TRACK), "track/module-1.2-two/index.html");
    for expected in [
        "href=\"../module-1.10-ten/index.html\"",
        "<a href=\"../index.html\">track",
        "<img src=\"../pic.png\" alt=\"pic\"",
    ] {
        assert!(html.contains(expected), "{expected} is missing in {html}");
    }
}

#[test]
fn a_link_by_url_leads_to_its_page() {
    let site = generated(&[
        (
            "content/t/module-1.2-b.md",
            "# B\n\n[1](/t/module-1.1-a/) [2](module-1.1-a/) [3](../module-1.1-a/#x) [4](/t/module-1.1-a.html) [5](/t/none/)\n",
        ),
        ("content/t/module-1.1-a.md", "# A\n\n## X\n"),
    ]);
    let html = file_text(&site, "t/module-1.2-b/index.html");
    assert_eq!(html.matches("<a href=\"../module-1.1-a/index.html\">").count(), 3, "{html}");
    assert!(html.contains("<a href=\"../module-1.1-a/index.html#x\">3</a>"), "{html}");
    assert!(html.contains("<span class=\"dead-link\">5</span>"), "{html}");
}
