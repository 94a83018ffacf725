//! Titles, quotes, collapsible sections, images, line breaks, footnotes, includes, inline outlines and diagrams, and
//! keeping a page out of search.

use super::{Project, assert_contains, built, native};

/// The header of a GIF of 300 by 100 pixels.
const GIF: &[u8] = b"GIF89a\x2c\x01\x64\x00\0\0\0\0\0\0";
/// The header of a JPEG of 300 by 100 pixels, whose Exif orientation turns it by a quarter.
const TURNED_JPEG: &[u8] =
    b"\xff\xd8\xff\xe1\0\x22Exif\0\0MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0\
    \xff\xc0\0\x11\x08\0\x64\x01\x2c\x03\0\0\0\0\0\0\0\0\0";

#[test]
fn an_image_gets_the_dimensions_that_its_author_did_not_set() {
    let svg = |attributes: &str| {
        format!("<?xml version=\"1.0\"?>\n<svg stroke-width=\"2\" {attributes}></svg>").into_bytes()
    };
    for (name, bytes, list, expected) in [
        ("a.gif", GIF.to_vec(), "", " width=\"300\" height=\"100\""),
        ("a.gif", GIF.to_vec(), "{ width=60 }", " width=\"60\" height=\"20\""),
        ("a.gif", GIF.to_vec(), "{ height=10 }", " height=\"10\" width=\"30\""),
        ("a.gif", GIF.to_vec(), "{ width=\"50%\" }", " width=\"50%\""),
        ("a.jpg", TURNED_JPEG.to_vec(), "", " width=\"100\" height=\"300\""),
        ("a.svg", svg("width='30pt'\nheight=\"20px\""), "", " width=\"40\" height=\"20\""),
        ("a.svg", svg("width=\"100%\" viewBox=\"0 0 4 1\""), "", " width=\"1000\" height=\"250\" data-fluid"),
        ("a.png", b"damaged".to_vec(), "", ""),
    ] {
        let project = Project::of(&[("content/index.md", &format!("# Harbor\n\n![Map]({name}){list}\n"))]);
        project.write(&format!("content/{name}"), bytes);
        assert_contains(project.built().text("index.html"), &[&format!("alt=\"Map\"{expected} loading")]);
    }
}

#[test]
fn a_line_break_between_ideographs_adds_no_space_next_to_markup() {
    for text in ["**港**\n町", "港\n[町](index.md)", "`港`\n*町*", "<b>港</b>\n町", "港\n町"] {
        let site = native("", text, &[]);
        assert_contains(&site.words("index.html"), &["港町"]);
        assert!(!site.text("index.html").contains("港 町"), "{text}");
    }
    assert_contains(&native("", "「港」\n町 **a**\n町", &[]).words("index.html"), &["「港」町 a 町"]);
}

#[test]
fn a_footnote_reference_in_a_title_links_to_its_note() {
    let page =
        "# Tides[^a]\n\n:::note[Neap[^c]]\nText[^b].\n:::\n\n[^a]: One.\n\n[^b]: Three.\n\n[^c]: Two.\n";
    let site = built(&[("content/index.md", page)]).passing_strict();
    assert_contains(
        site.text("index.html"),
        &["Tides<sup class=\"footnote-reference\"><a id=\"_note-1-1\" href=\"#_note-1\">"],
    );
    assert_contains(&site.words("index.html"), &["Neap2", "One. ↩ Two. ↩ Three. ↩"]);
}

#[test]
fn an_include_works_in_quotes_lists_and_cells_of_a_native_site() {
    for page in [
        "> [!TIP]\n> {{#include ../parts/a.md}}",
        "1. > {{#include ../parts/a.md}}",
        "- --8<-- \"parts/a.md\"",
        "| A |\n|---|\n| {{#include ../parts/a.md}} |",
    ] {
        let site = native("", page, &[("parts/a.md", "Drop anchor.\n")]).passing_strict();
        assert_contains(&site.words("index.html"), &["Drop anchor."]);
    }
    let site = native("", "Write `{{#include ../parts/a.md}}`.", &[("parts/a.md", "Drop anchor.\n")]);
    assert_contains(&site.words("index.html"), &["{{#include"]);
}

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

#[cfg(feature = "mermaid")]
#[test]
fn a_note_fits_its_box_and_a_label_has_its_own_direction() {
    let diagram =
        |source: &str| native("", &format!("```mermaid\n{source}\n```"), &[]).text("index.html").to_owned();
    let width = |text: &str| {
        let html = diagram(&format!("sequenceDiagram\nA->>B: x\nNote over A,B: {text}"));
        let rect =
            html.split("<rect").find(|rect| rect.split('>').next().unwrap().contains("f-note")).unwrap();
        rect.split(" width=\"").nth(1).unwrap().split('"').next().unwrap().parse::<f64>().unwrap()
    };
    // Each of these characters is 16 pixels wide.
    assert!(width(&"潮".repeat(30)) > 480.0 && width("潮") < 300.0);
    let html = diagram("sequenceDiagram\nloop\nNote over A,B: The pilot boards before the ship enters\nend");
    assert_contains(&html, &[">The pilot boards before</text>"]);
    let html = diagram("flowchart LR\nA[\"שלום!\"] --> B[Port]");
    assert_contains(&html, &["direction=\"rtl\">שלום!</text>"]);
    assert_eq!(html.matches("direction=\"rtl\"").count(), 1);
}

#[test]
fn a_page_can_opt_out_of_search() {
    for (key, is_found) in
        [("search: false", false), ("search:\n  exclude: true", false), ("search: true", true)]
    {
        let site = native(
            "",
            "[Log](log.md)",
            &[("content/log.md", &format!("---\n{key}\n---\n# Log\n\nXebecs.\n"))],
        );
        let mut index = site.0.output.files.keys().filter(|name| name.starts_with("assets/search/"));
        assert_eq!(index.any(|name| site.text(name).contains("Xebecs")), is_found, "{key}");
        assert_contains(site.text("log/index.html"), &["Xebecs"]);
    }
}

#[test]
fn a_self_closed_player_does_not_hide_the_text_after_it() {
    for config in ["", "trust_raw_html = true"] {
        for name in ["video", "audio"] {
            let page = format!("<{name} controls />\n\nMoor.\n\n<{name} controls />No player.</{name}>\n");
            let site = native(config, &page, &[]);
            let (before, after) = site.text("index.html").split_once("<p>Moor.").unwrap();
            assert_contains(before, &[&format!("</{name}>")]);
            assert_contains(after, &[&format!("No player.</{name}>")]);
            assert_eq!(site.problems(), []);
        }
    }

    let unclosed = native("", "<video controls>\n\nMoor.\n", &[]);
    assert_eq!(unclosed.problem("never closed, so it hides the text after it").rule, "unbalanced-tag");
}

#[test]
fn only_a_real_end_tag_keeps_a_self_closed_player_open() {
    for config in ["", "trust_raw_html = true"] {
        for text in ["`</video>`", "```html\n</video>\n```", "<!-- </video> -->", "\\</video>", "</video-js>"]
        {
            let site = native(config, &format!("<video controls />\n\nMoor.\n\n{text}\n"), &[]);
            let (before, _) = site.text("index.html").split_once("<p>Moor.").unwrap();
            assert!(before.contains("</video>"), "{text}");
        }
    }
}

#[test]
fn a_caption_track_can_be_the_default() {
    let page = "<video controls>\n<track src=\"en.vtt\" default>\n</video>\n";
    let site = native("", page, &[("content/en.vtt", "WEBVTT\n")]);
    assert_contains(site.text("index.html"), &["<track src=\"en.vtt\" default>"]);
}

#[test]
fn only_a_numbered_module_title_is_split_and_every_title_keeps_its_markup() {
    for (start, is_split) in
        [("Module loading", false), ("Module IDs", false), ("Module 2.1", true), ("Module IV", true)]
    {
        let site = native("", "", &[("content/a.md", &format!("# {start}: the `<tide>` tag: a tour\n"))]);
        let html = site.text("a/index.html");
        assert_eq!(html.contains("eyebrow"), is_split, "{start}");
        assert_contains(html, &[" the <code>&lt;tide&gt;</code> tag: a tour</h1>"]);
    }
}

#[test]
fn an_apostrophe_closes_only_an_open_quotation() {
    let site = native("language = \"it\"", "Un po' di '*alta*<br>marea' da T'.\n\n'Ndrina\n\nVa' via.", &[]);
    assert_contains(site.text("index.html"), &["Un po’ di “<em>", "marea” da T’.", "Va’ via."]);
}

#[test]
fn a_collapsible_section_without_a_summary_gets_a_translated_one() {
    for (inside, supplied) in [
        ("Tide.", 1),
        ("<details><summary>Inner</summary>Tide.</details>", 1),
        ("<details>Tide.</details>\n\n<SUMMARY>Late</SUMMARY>", 1),
        ("<!-- Note -->\n<summary>Own</summary>", 0),
    ] {
        for config in ["language = \"es\"", "language = \"es\"\ntrust_raw_html = true"] {
            let site = native(config, &format!("Why?\n\n<details>\n\n{inside}\n\n</details>"), &[]);
            let html = site.text("index.html");
            assert_eq!(html.matches("<details><summary>Detalles</summary>").count(), supplied, "{inside}");
            assert!(!html.contains("data-question"), "{inside}");
        }
    }
}
