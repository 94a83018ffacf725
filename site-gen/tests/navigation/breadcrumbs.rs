//! Tests breadcrumbs.

use crate::support::generated::file_text;
use crate::support::minimal_theme::{PAGE, page, project};
use crate::support::navigation_theme::{TRACK, generated};

#[test]
fn breadcrumbs_follow_the_folders_without_a_summary() {
    let html = file_text(&generated(TRACK), "track/module-1.2-two/index.html");
    assert!(html.starts_with("../../index.html ../index.html |"), "{html}");
}

#[test]
fn breadcrumbs_follow_the_navigation_that_the_author_wrote() {
    for navigation in [
        ("docs/SUMMARY.md", "- [Keeping time](ch1/a.md)\n  - [B](ch1/b.md)"),
        ("mkdocs.yml", "nav:\n- Keeping time:\n  - ch1/a.md\n  - ch1/b.md"),
        ("zensical.toml", "[project]\nnav = [{ 'Keeping time' = ['ch1/a.md', 'ch1/b.md'] }]"),
    ] {
        let site = project(&[
            (PAGE, "{% for crumb in breadcrumbs %}{{ crumb.title }}/{% endfor %}"),
            ("book.toml", "[book]\ntitle = 'Book'\nsrc = 'docs'"),
            ("docs/ch1/a.md", "# A"),
            ("docs/ch1/b.md", "# B"),
            navigation,
        ]);
        assert_eq!(page(&site, "ch1/b/").trim(), "Home/Keeping time/", "{navigation:?}");
    }
}

#[test]
fn breadcrumbs_name_parts_that_have_no_page() {
    let site = project(&[
        (PAGE, "{% for crumb in breadcrumbs %}{{ crumb.title }}/{% endfor %}"),
        ("mkdocs.yml", "site_name: Book\nnav:\n- Begin:\n  - a.md\n  - misc/b.md"),
        ("docs/a.md", ""),
        ("docs/misc/b.md", ""),
    ]);
    assert_eq!(page(&site, "misc/b/").trim(), "Home/Begin/");
}
