//! Tests `base_url` and the URL styles. `tests/hosts` checks the URLs on a real server.

use site_gen::Severity;

use crate::support::samples::guide;
use crate::support::site_in_memory::{Built, assert_contains, line};

const BASE: &str = "base_url = \"https://example.org/port/\"\n";

fn with_links(links: &str) -> Built {
    let project = guide(BASE);
    project.write("content/index.md", format!("# Home\n\n[A](guide/a.md)\n\n{links}\n"));
    project.built()
}

#[test]
fn each_url_style_reaches_links_redirects_search_and_the_sitemap() {
    for (style, slash) in [("trailing-slash", "/"), ("no-trailing-slash", "")] {
        let site = guide(&format!("{BASE}url_style = \"{style}\"\n")).built().passing_strict();
        assert_contains(
            site.text("guide/a/index.html"),
            &[
                &format!("href=\"/port/guide/b{slash}#part\""),
                &format!("href=\"/port{slash}\""),
                &format!("rel=\"canonical\" href=\"https://example.org/port/guide/a{slash}\""),
                "href=\"#a\"",
                "href=\"https://example.com/index.html\"",
                "srcset=\"/port/guide/map.svg 1x,/port/guide/map.svg 2x\"",
                "data-index=\"/port/assets/search/index.js\"",
                "data-page=\"guide/a/index.html\"",
                "b/index.html",
            ],
        );
        assert!(!site.text("guide/a/index.html").contains("\"../"));
        assert_contains(site.text("old/index.html"), &[&format!("url=/port/guide/b{slash}\"")]);
        assert_contains(site.text("404.html"), &[&format!("href=\"/port{slash}\"")]);
        assert_contains(
            site.text("sitemap.xml"),
            &[&format!("<loc>https://example.org/port/guide/b{slash}</loc>")],
        );
        assert!(!site.text("sitemap.xml").contains("index.html"));
        let search = site.0.output.files.keys().filter(|name| name.starts_with("assets/search/"));
        let search: String = search.map(|name| site.text(name)).collect();
        assert_contains(&search, &[&format!("\"guide/b{slash}\"")]);
        assert_eq!(site.text("own.html"), "<a href=\"index.html\">Home</a>");
    }
}

#[test]
fn the_root_of_a_domain_keeps_its_slash() {
    let site = guide("base_url = \"https://example.org\"\nurl_style = \"no-trailing-slash\"\n").built();
    assert_contains(
        site.text("index.html"),
        &["href=\"https://example.org/\"", "href=\"/\"", "href=\"/guide/a\""],
    );
}

#[test]
fn urls_stay_relative_by_default_and_without_a_base_url() {
    let unset = guide("url_style = \"trailing-slash\"\n").built().passing_strict();
    assert_eq!(unset.problem("`url_style` has no effect").severity, Severity::Note);
    assert_eq!(unset.0.output, guide("").built().0.output);
    assert_contains(guide(BASE).built().text("guide/a/index.html"), &["href=\"../b/index.html#part\""]);
    assert_eq!(line(guide("\nurl_style = true\n").built().problem("`no-trailing-slash`")), 2);
}

#[test]
fn a_warm_build_follows_a_change_of_style() {
    let project = guide(BASE);
    let mut builder = site_gen::internal::Builder::default();
    builder.generate(&project.options(), &site_gen::Silent).unwrap();
    project.write("site.toml", format!("{BASE}url_style = \"trailing-slash\"\n"));
    let warm = builder.generate(&project.options(), &site_gen::Silent).unwrap();
    assert!(warm.output == project.built().0.output);
}

#[test]
fn a_link_may_start_with_the_base_path() {
    let site =
        with_links("[1](/port/guide/b/#part) [2](/port/guide/b.md) [3](/port/) ![4](/port/guide/map.svg)");
    assert_contains(
        site.passing_strict().text("index.html"),
        &[
            "\"guide/b/index.html#part\">1<",
            "\"guide/b/index.html\">2<",
            "\"index.html\">3<",
            "src=\"guide/map.svg\"",
        ],
    );
    assert_eq!(
        with_links("[1](/port/gone/) [2](/portguide/b/) [3](port/guide/b/)").of_rule("dead-link").len(),
        3
    );
}

#[test]
fn a_full_url_into_the_site_is_checked() {
    let links = ["guide/b/#part", "guide/b", "old/", "", "llms.txt", "guide/map.svg", "gone/"];
    let site = with_links(&links.map(|path| format!("[x](https://example.org/port/{path})")).join(" "))
        .passing_strict();
    let notes = site.of_rule("absolute-link");
    assert!(
        matches!(notes[..], [note] if note.message.contains("/port/gone/") && line(note) == 5),
        "{notes:#?}"
    );
}
