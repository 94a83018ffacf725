//! Tests the 404 page.

use crate::support::generated::file_text;
use crate::support::navigation_theme::generated;
use crate::support::site_on_disk::build_files_with;

#[test]
fn an_own_404_page_is_shown_at_any_depth_and_never_names_the_site() {
    let files = [
        ("404.md", "# Lost\n\nOur own words. [Guide](guide.md#start) ![Map](map.png) [Gone](gone.md)\n"),
        ("uk/404.md", "# Elsewhere\n"),
        ("guide.md", "# Ferry\n\n## Start\n"),
        ("map.png", ""),
    ];
    for (arguments, root) in [(&[][..], ""), (&["--base-url", "https://example.org/sub/"], "/sub/")] {
        let site = build_files_with(&files, arguments);
        let html = site.text("404.html");
        for part in [
            "<h1>Lost</h1>".to_owned(),
            "Our own words".to_owned(),
            format!("href=\"{root}guide/index.html#start\""),
            format!("src=\"{root}map.png\""),
        ] {
            assert!(html.contains(&part), "no {part} in {html}");
        }
        assert!(site.has("map.png") && !site.has("404") && !site.text("guide/index.html").contains("Lost"));
        let report = &site.report;
        assert!(
            report.len() == 2 && report[0].contains("gone.md") && report[1].contains("uk/404.md"),
            "{report:?}"
        );
    }
}

#[test]
fn an_authors_own_404_stays() {
    let site = generated(&[("content/README.md", "# Home\n"), ("content/404.html", "mine")]);
    assert_eq!(file_text(&site, "404.html"), "mine");
}

#[test]
fn the_page_for_missing_urls_knows_its_root_when_the_site_has_a_url() {
    let content = ("content/README.md", "# Home\n");
    let lost =
        file_text(&generated(&[("site.toml", "base_url = \"https://x.example/b\"\n"), content]), "404.html");
    assert_eq!(lost.matches("<script src=\"/b/assets/404-").count(), 1, "{lost}");
    assert!(!lost.contains("../") && lost.contains("href=\"/b/index.html\""), "{lost}");
    assert!(lost.contains("data-style=\"/b/assets/style-"), "{lost}");
    let anywhere = file_text(&generated(&[content]), "404.html");
    assert!(anywhere.contains("<script src=\"../../assets/404-") && anywhere.contains("href=\"index.html\""));
}
