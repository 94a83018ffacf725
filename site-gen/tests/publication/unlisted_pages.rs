//! Tests pages that are published, but left out of the navigation or the sitemap.

use crate::support::Project;
use crate::support::migrated::{DOCUSAURUS, HOME, HUGO, built, part};
use crate::support::minimal_theme::{PAGE, navigation, page};

#[test]
fn a_folder_outside_the_navigation_keeps_its_url_but_is_not_advertised() {
    let (project, _) = built(&[
        ("site.toml", "base_url = 'https://example.org/'"),
        ("mkdocs.yml", "nav: [index.md, {Brief: long.md}]"),
        HOME,
        ("docs/long.md", "# A long heading"),
        ("docs/attic/old.md", "# Old"),
    ]);
    let sitemap = project.text("sitemap.xml");
    assert!(project.has("attic/index.html") && sitemap.contains("/attic/old/"));
    assert!(!sitemap.contains("/attic/<") && !sitemap.contains("/attic/index"), "{sitemap}");
    assert!(project.files_with("attic/index.html").iter().all(|file| !file.contains("search")));
    assert!(part(&project, "index.html", "rel=\"next\"", "</a>").ends_with("Brief"));
}

#[test]
fn an_unlisted_page_is_only_reached_by_its_url() {
    let sidebar = ("sidebars.js", "export default { docs: ['a', 'quokka'] }");
    for files in [
        &[
            (DOCUSAURUS, ""),
            sidebar,
            ("docs/a.md", "# A"),
            ("docs/quokka.md", "---\nunlisted: true\n---\n# Quokka"),
        ][..],
        &[HUGO, ("content/a.md", "# A"), ("content/quokka.md", "---\nbuild: {list: never}\n---\n# Quokka")],
    ] {
        let project = Project::of(files);
        project.build(&["--base-url", "https://example.org/"]);
        let mut found = project.files_with("uokka");
        found.retain(|file| file != "docs/quokka/index.html");
        assert_eq!(found, ["quokka/index.html"]);
        assert!(
            project.text("quokka/index.html").contains("noindex")
                && !project.text("a/index.html").contains("noindex")
        );
    }
}

#[test]
fn hidden_pages_are_published_and_not_listed() {
    for setting in
        ["bookHidden: true", "toc_hide: true", "build: { list: never }", "sidebar: { hidden: true }"]
    {
        let hidden = format!("---\n{setting}\n---\n# B");
        let next = (PAGE, "{{ page.title }} {% if next %}{{ next.title }}{% endif %}");
        let (shown, site) =
            navigation(&[next, ("_index.md", "# H"), ("a.md", "# A"), ("b.md", &hidden), ("c.md", "# C")]);
        assert_eq!(
            (shown.as_str(), page(&site, "a/").trim(), page(&site, "b/").trim()),
            ("(H(A C))", "A C", "B"),
            "{setting}"
        );
    }
}

#[test]
fn a_hidden_section_with_most_of_the_site_has_its_pages_listed() {
    let hidden = "---\nbookHidden: true\n---\nText";
    let (shown, _) = navigation(&[
        ("hugo.toml", "title = 'H'"),
        ("content/most/_index.md", hidden),
        ("content/most/a.md", "# A"),
        ("content/most/b.md", "# B"),
        ("content/most/c.md", "# C"),
        ("content/few/_index.md", hidden),
        ("content/few/d.md", "# D"),
    ]);
    assert_eq!(shown, "(H(A B C))");
}
