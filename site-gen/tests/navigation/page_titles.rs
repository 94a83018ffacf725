//! Tests where a page's title comes from.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::minimal_theme::{MKDOCS_PAGE, PAGE, check_in, heading, page, project};
use crate::support::navigation_theme::generated;
use crate::support::program::build_cached_strictly;
use crate::support::site_in_memory::{assert_contains, native, plain_site};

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
fn a_page_is_not_named_after_one_of_its_sections() {
    let below_words = |count| format!("{}\n\n# Costs", "word ".repeat(count));
    for (text, title) in [
        (below_words(25).as_str(), "Costs"),
        (below_words(26).as_str(), "Hoses"),
        ("English | [Deutsch](README.md)\n\n# Costs\n\nLow.\n\n# Repairs", "Costs"),
        ("They drip.\n\n# Costs\n\nLow.\n\n# Repairs", "Hoses"),
        ("- [Costs](#costs)\n\n# Costs\n\nLow.\n\n# Repairs", "Hoses"),
        ("- [Costs](#costs)\n\n# Costs\n\nLow.", "Costs"),
        ("## Costs\n\nLow.\n\n## Repairs", "Hoses"),
    ] {
        let site = Project::of(&[("README.md", "# Orchard\n\n[a](hoses.md#costs)"), ("hoses.md", text)]);
        let site = site.built().passing_strict();
        assert_contains(site.text("hoses/index.html"), &[&format!("<title>{title} "), " id=\"costs\""]);
    }
}

#[test]
fn an_included_page_with_a_late_heading_keeps_its_url() {
    let site = Project::of(&[
        ("README.md", "# Orchard"),
        ("plan.md", "{{#include hoses.md}}"),
        ("hoses.md", "They drip.\n\n# Costs\n\nLow.\n\n# Repairs"),
    ]);
    assert_contains(site.built().text("hoses/index.html"), &["<title>Hoses"]);
}

#[test]
fn a_table_of_contents_or_a_shared_heading_is_not_a_title() {
    let sections = "## Background\n\nCold air sinks.\n\n### Remedy\n";
    let site = Project::of(&[
        ("Fixing-pumps.md", "## Table of Contents:\n\n- [Tools](#tools)\n\n### Tools\n"),
        ("frost.md", sections),
        ("linux/setup.md", "## Installing\n"),
        ("mac/setup.md", "## Installing\n"),
    ]);
    build_cached_strictly(&site);
    assert_contains(
        &site.read("dist/Fixing-pumps/index.html"),
        &["<title>Fixing pumps", "id=\"table-of-contents\""],
    );
    assert_contains(&site.read("dist/mac/setup/index.html"), &["<title>Installing"]);
    assert_contains(&site.read("dist/frost/index.html"), &["<title>Background"]);

    site.write("fog.md", sections);
    build_cached_strictly(&site);
    assert_contains(&site.read("dist/frost/index.html"), &["<title>Frost", "<h2 id=\"background\""]);
}

#[test]
fn a_heading_after_a_section_is_not_the_title() {
    let built = plain_site(&[
        ("content/notes.md", "## Plan\n\nWater at dawn.\n\n# Open questions\n\nWho pays?\n"),
        ("content/raw.md", "<div>\n  <h1>Pumps</h1>\n</div>\n\nTwo pumps.\n\n# License\n"),
        ("content/index.md", "## Draft 3\n\n# Irrigation\n\nText.\n"),
    ]);
    assert_contains(&built.words("notes/index.html"), &["Water at dawn. Open questions"]);
    assert_contains(&built.words("raw/index.html"), &["Two pumps. License"]);
    assert_contains(built.text("notes/index.html"), &["<title>Notes"]);
    assert!(
        built.words("index.html").trim_start().starts_with("Irrigation"),
        "{}",
        built.words("index.html")
    );
}

#[test]
fn a_hero_title_is_the_page_heading() {
    let text = "---\ntitle: Relay\nhero:\n  title: Messages arrive\n  tagline: Even late\n---\n";
    let (over, title) = heading(text, false);
    assert!(over.contains("Messages arrive") && title == "Relay", "{over} {title}");
    // MkDocs ignores these keys.
    check_in(MKDOCS_PAGE, text, &[], &["Even late"], &[]);
}

#[test]
fn a_title_is_what_was_written_without_backticks() {
    for (written, title) in [("on", "on"), ("1.10", "1.10"), ("\"`git` hooks\"", "git hooks")] {
        assert_eq!(heading(&format!("---\ntitle: {written}\n---\n"), false).1, title);
    }
}

#[test]
fn a_heading_that_opens_a_page_without_a_title_is_its_title() {
    for (text, title) in [
        ("[Back](index.md)\n\n## Calls\n\n### One", "Calls"),
        ("## Calls\n\n## Answers", "Page"),
        ("### Calls\n\n## Answers", "Page"),
        ("Some words.\n\n## Calls", "Page"),
    ] {
        let site = project(&[
            ("index.md", "# H"),
            ("page.md", text),
            (PAGE, "{{ page.title }}|{{ page.html | safe }}"),
        ]);
        let html = page(&site, "page/");
        assert!(html.starts_with(title) && html.contains("id=\"calls\"") == (title == "Page"), "{html}");
    }
}

#[test]
fn a_written_title_stays_though_it_is_the_name_of_its_file() {
    let site = project(&[
        (PAGE, "{{ page.title }}"),
        ("mkdocs.yml", "site_name: H\nnav:\n- Overview: logs.md"),
        ("docs/logs.md", "---\ntitle: Logs\n---\nText"),
    ]);
    assert_eq!(page(&site, "logs/"), "Logs");
}

#[test]
fn a_page_whose_first_heading_says_its_title_says_it_once() {
    let site = generated(&[
        ("templates/page.html", "{{ page.title }}|{{ page.title_html }}|{{ page.html }}"),
        ("content/getting-started.md", "## Getting Started\n\nText.\n"),
        ("content/install.md", "---\ntitle: Install it\n---\n### Install it!\n\nText.\n"),
        ("content/late.md", "---\ntitle: Late\n---\nText.\n\n# Late\n"),
        ("content/other.md", "---\ntitle: Other\n---\n## Another\n\nText.\n"),
        ("content/intro.md", "## Introduction\n\nText.\n"),
        ("content/prerequisites.md", "## Prerequisites\n\nText.\n"),
        ("content/quiz.md", "## Quiz\n\nText.\n"),
        ("content/SUMMARY.md", "[Introduction](intro.md)\n"),
    ]);
    let text = "<p>Text.</p>";
    let started = file_text(&site, "getting-started/index.html");
    assert_eq!(started.trim_end(), format!("Getting Started|Getting Started|{text}"));
    assert_eq!(file_text(&site, "install/index.html").trim_end(), format!("Install it|Install it!|{text}"));
    assert_eq!(file_text(&site, "late/index.html").trim_end(), format!("Late|Late|{text}"));
    assert_eq!(file_text(&site, "intro/index.html").trim_end(), format!("Introduction|Introduction|{text}"));
    assert!(!file_text(&site, "prerequisites/index.html").contains("<h2"));
    // A quiz keeps its heading even if it repeats the page's title, because the score appears under that heading.
    assert!(file_text(&site, "quiz/index.html").contains("<h2 id=\"quiz\""));
    assert!(file_text(&site, "other/index.html").starts_with("Other|Other|<h2 id=\"another\""));
}

#[test]
fn a_title_reads_the_same_in_the_page_and_wherever_it_is_named() {
    for (opening, title) in [
        ("# :rocket: Launch", "🚀 Launch"),
        ("# `:tada:` is *code* :tada:", ":tada: is code 🎉"),
        ("# Option<T> types", "Option&lt;T&gt; types"),
        ("# First<br>second", "First second"),
        ("<h1>Salt &amp; sand</h1>", "Salt &amp; sand"),
        ("---\ntitle: ':rocket: Launch'\n---", "🚀 Launch"),
    ] {
        let page = format!("{opening}\n\nText.");
        let site = plain_site(&[("content/index.md", "# Home\n\n[](a.md)"), ("content/a.md", &page)]);
        assert_contains(site.text("a/index.html"), &[&format!("<title>{title}")]);
        assert_contains(site.sidebar("index.html"), &[title]);
        assert_contains(&site.words("index.html"), &[title]);
    }
}

#[test]
fn the_outline_shows_the_emoji_and_the_references_of_a_heading() {
    let page =
        "---\nlang: de\n---\n# Beet\n\n## :tada: Eins\n\n## Zu @fig-a\n\n## Drei\n\n```text {#fig-a}\na\n```";
    let site = plain_site(&[("content/index.md", page)]);
    assert_contains(site.text("index.html"), &["#tada-eins\">🎉 Eins<", "#zu-fig-a\">Zu Abbildung 1<"]);
}

#[test]
fn an_emoji_shortcode_stays_in_the_progress_key() {
    let site = Project::of(&[("README.md", "# :rocket: Launch\n\n- [ ] Fuel")]).built();
    assert_contains(site.text("index.html"), &["<title>🚀 Launch<", "data-book=\":rocket: Launch\""]);
}

#[test]
fn a_link_to_a_title_may_name_its_emoji_shortcode() {
    let page = ("content/a.md", "---\ntitle: ':rocket: Launch'\n---\nText.");
    assert_eq!(native("", "[A](a.md#rocket-launch)", &[page]).problems(), []);
}
