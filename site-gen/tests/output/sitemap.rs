//! Tests the sitemap, canonical URLs, and the generated `robots.txt`.

use crate::support::generated::file_text;
use crate::support::navigation_theme::generated;

#[test]
fn a_published_site_names_its_urls_and_one_without_url_names_none() {
    let files = [
        ("content/README.md", "# Home\n\n[a](a/щ%20x.md)\n"),
        ("content/a/щ x.md", "---\naliases: [old]\n---\n# A\n"),
        ("templates/base.html", "{{ page.canonical }}"),
    ];
    let config = ("site.toml", "base_url = \"https://book.example/v1\"\n");
    let published = generated(&[&files[..], &[config]].concat());
    let url = "https://book.example/v1/a/%D1%89%20x/index.html";
    assert_eq!(file_text(&published, "a/щ x/index.html"), url);
    assert!(file_text(&published, "old/index.html").contains(&format!("rel=\"canonical\" href=\"{url}\"")));
    let map = file_text(&published, "sitemap.xml");
    assert!(map.contains(&format!("<url><loc>{url}</loc></url>")), "{map}");
    assert_eq!(map.matches("<loc>").count(), 3, "{map}");
    assert!(file_text(&published, "robots.txt").ends_with("Sitemap: https://book.example/v1/sitemap.xml\n"));

    let unpublished = generated(&files);
    assert_eq!(file_text(&unpublished, "a/щ x/index.html"), "");
    for name in ["sitemap.xml", "robots.txt"] {
        assert!(!unpublished.output.files.contains_key(name), "{name}");
    }
}

#[test]
fn an_authors_own_robots_txt_stays() {
    let site = generated(&[
        ("site.toml", "base_url = \"https://book.example\"\n"),
        ("content/README.md", "# Home\n"),
        ("content/robots.txt", "mine"),
    ]);
    assert_eq!(file_text(&site, "robots.txt"), "mine");
}
