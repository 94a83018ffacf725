//! Tests the link that edits a page's source.

use crate::support::Project;
use crate::support::migrated::{DOCUSAURUS, HOME, VITEPRESS, assert_reported, built, docusaurus};
use crate::support::site_in_memory::{assert_contains, assert_lacks};

#[test]
fn an_edit_link_follows_a_pattern_or_the_page() {
    let files = [("content/a b.md", "# A\n"), ("content/off.md", "---\nedit_url: false\n---\n# Off\n")];
    let site = Project::with("edit_url = \"https://example.org/{path}?edit\"", &files).built();
    assert_contains(site.text("a b/index.html"), &["href=\"https://example.org/a%20b.md?edit\""]);
    assert_lacks(site.text("off/index.html"), &["Edit this page"]);
}

#[test]
fn edit_links_lead_to_the_source_of_the_page() {
    let docusaurus = docusaurus("{ editUrl: 'https://example.org/r/edit/main/' }", "");
    let vitepress = "export default { themeConfig: { editLink: { pattern: 'https://example.org/r/edit/main/docs/:path' } } }";
    let starlight = "export default { integrations: [starlight({ editLink: { baseUrl: 'https://example.org/r/edit/main' } })] }";
    let jekyll = "gh_edit_link: true\ngh_edit_repository: https://example.org/r\ngh_edit_view_mode: edit";
    for (config, page) in [
        (
            ("book.toml", "output.html.edit-url-template = 'https://example.org/r/edit/main/{path}'"),
            "src/a.md",
        ),
        (("mkdocs.yml", "repo_url: https://example.org/r\nedit_uri: edit/main/docs/"), "docs/a.md"),
        (("hugo.toml", "params.github_repo = 'https://example.org/r'"), "content/a.md"),
        (("_config.yml", jekyll), "a.md"),
        ((DOCUSAURUS, &docusaurus), "docs/a.md"),
        ((VITEPRESS, vitepress), "docs/a.md"),
        (("astro.config.mjs", starlight), "src/content/docs/a.md"),
    ] {
        let summary = [("src/SUMMARY.md", "- [A](a.md)")].into_iter().filter(|_| config.0 == "book.toml");
        let (project, _) = built(&Vec::from_iter([config, (page, "# A")].into_iter().chain(summary)));
        let link = format!("href=\"https://example.org/r/edit/main/{page}\"");
        assert!(project.text("a/index.html").contains(&link), "{link}");
    }
}

#[test]
fn a_computed_edit_link_is_reported() {
    let config = docusaurus("{ editUrl: ({ docPath }) => `https://example.org/${docPath}` }", "");
    assert_reported(&built(&[(DOCUSAURUS, &config), HOME]).1, &["`docs.editUrl`"]);
}
