//! Tests that the URLs that another generator published keep working.

use crate::support::Project;
use crate::support::migrated::{
    DOCUSAURUS, HUGO, STARLIGHT, VITEPRESS, assert_reported, check_redirects, docusaurus,
};
use crate::support::minimal_theme::{project, rules};
use crate::support::site_on_disk::build_files;

#[test]
fn docusaurus_urls_follow_ids_slugs_routes_versions_and_languages() {
    let config = docusaurus("{}", "i18n: { locales: ['en', 'fr'] }");
    let files = [
        (DOCUSAURUS, config.as_str()),
        ("docs/Steps.md", "---\nid: first-steps\n---\n[Care](/docs/care)"),
        ("docs/01-guide/02-start.md", ""),
        ("docs/01-guide/1.2-notes.md", ""),
        ("docs/01-guide/moved.md", "---\nslug: /care\n---\n"),
        ("docs/01-guide/_category_.json", r#"{"label": "The Guide", "link": {"type": "generated-index"}}"#),
        ("docs/tools/tools.md", ""),
        ("i18n/fr/docusaurus-plugin-content-docs/current/tools/tools.md", ""),
    ];
    let redirects = [
        ("docs/first-steps/index.html", "Steps/"),
        ("docs/guide/start/index.html", "01-guide/02-start/"),
        ("docs/guide/1.2-notes/index.html", "01-guide/1.2-notes/"),
        ("docs/care/index.html", "care/"),
        ("docs/category/the-guide/index.html", "01-guide/"),
        ("docs/tools/index.html", "tools/tools/"),
        ("fr/docs/tools/index.html", "fr/tools/tools/"),
        ("fr/docs/first-steps/index.html", "fr/Steps/"),
    ];
    assert_eq!(check_redirects(&files, &redirects), [""; 0]);
    let config = docusaurus("{ routeBasePath: 'manual' }", "");
    check_redirects(
        &[(DOCUSAURUS, &config), ("versions.json", "[\"1.0\"]"), ("docs/a.md", "")],
        &[("manual/next/a/index.html", "a/")],
    );
}

#[test]
fn hugo_urls_follow_permalinks_slugs_and_mounts() {
    let config = "baseURL = 'https://example.org/'\n[permalinks]\nnews = '/:year/:slug/'\n";
    let files = [
        ("hugo.toml", config),
        ("content/guide/Soil Types.md", ""),
        ("content/guide/watering.md", "---\nurl: /care/\n---\n"),
        ("content/news/first.md", "---\ndate: 2020-03-01\ntitle: Late Frost!\n---\n"),
        ("content/shed/tools/index.md", "---\nslug: hand-tools\ntags: [a]\n---\n"),
    ];
    let redirects = [
        ("guide/soil-types/index.html", "guide/Soil%20Types/"),
        ("care/index.html", "guide/watering/"),
        ("2020/late-frost/index.html", "news/first/"),
        ("shed/hand-tools/index.html", "shed/tools/"),
    ];
    assert_reported(&check_redirects(&files, &redirects), &["note[lost-url] hugo.toml", "tags"]);
    let config = ("hugo.toml", "[[module.mounts]]\nsource = 'content/public'\ntarget = 'content/docs'\n");
    check_redirects(&[config, ("content/public/a.md", "")], &[("docs/a/index.html", "public/a/")]);
}

#[test]
fn a_url_that_differs_only_in_case_has_the_same_bytes_as_its_page() {
    let project = Project::of(&[HUGO, ("content/Guide/Setup.md", "# Setup")]);
    project.build(&["--strict"]);
    let html = project.text("Guide/Setup/index.html");
    assert!(
        html == project.text("guide/setup/index.html")
            && html.contains("data-page=\"../../Guide/Setup/index.html\"")
    );
}

#[test]
fn vitepress_urls_follow_rewrites() {
    let rewrites = "{ 'packages/press/intro.md': 'press/index.md', 'packages/:pkg/:page': ':pkg/:page', 'old/:rest*': 'new/:rest*' }";
    let files = [
        (VITEPRESS, &*format!("export default {{ rewrites: {rewrites} }}")),
        ("docs/index.md", "[Press](/press/) [Use](/press/use)"),
        ("docs/packages/press/intro.md", "[Home](../index.md)"),
        ("docs/packages/press/use.md", ""),
        ("docs/old/a/b.md", ""),
    ];
    let redirects = [
        ("press/index.html", "packages/press/intro/"),
        ("press/use.html", "packages/press/use/"),
        ("press/use/index.html", "packages/press/use/"),
        ("new/a/b.html", "old/a/b/"),
    ];
    assert_eq!(check_redirects(&files, &redirects), [""; 0]);
    let computed = (VITEPRESS, "export default { rewrites: (path) => path.slice(3) }");
    assert_reported(&check_redirects(&[computed, ("docs/a.md", "")], &[]), &["note[lost-url]", "`rewrites`"]);
}

#[test]
fn starlight_jekyll_and_blog_urls_are_carried_over() {
    check_redirects(
        &[STARLIGHT, ("src/content/docs/v2.0/Get Started.md", "")],
        &[("v2.0/Get Started/index.html", "v20/get-started/")],
    );
    let files = [("_config.yml", ""), ("a.md", ""), ("b.md", "---\npermalink: /about/\n---\n")];
    check_redirects(&files, &[("a.html", "a/"), ("about/index.html", "b/")]);
    let files = [
        ("mkdocs.yml", "plugins: [blog]"),
        ("docs/blog/posts/a.md", "---\ndate: 2020-03-01\n---\n# Late frost"),
    ];
    let report = check_redirects(&files, &[("blog/2020/03/01/late-frost/index.html", "blog/posts/a/")]);
    assert_reported(&report, &["note[lost-url]", "archive"]);
}

#[test]
fn an_original_url_that_another_page_has_is_reported_and_not_redirected() {
    let project = Project::of(&[
        HUGO,
        ("content/a.md", "---\nurl: /b/\n---\nFirst"),
        ("content/b.md", "---\nurl: /c/\n---\nSecond"),
    ]);
    assert_reported(&project.build(&["--strict"]), &["note[lost-url] content/a.md", "`/b/`"]);
    assert!(project.text("b/index.html").contains("Second"));
}

#[test]
fn every_language_keeps_the_url_of_its_home_page() {
    let config = docusaurus("{ routeBasePath: '/' }", "i18n: { locales: ['en', 'zh-CN'] }");
    let page = "---\nslug: /\n---\n# Home";
    let translated = "i18n/zh-CN/docusaurus-plugin-content-docs/current/intro.md";
    let files = [(DOCUSAURUS, config.as_str()), ("docs/intro.md", page), (translated, page)];
    assert_eq!(check_redirects(&files, &[("zh-CN/intro/index.html", "zh-CN/")]), [""; 0]);
    let config = ("hugo.toml", "baseURL = '/'\n[languages.en]\n[languages.fr]\n");
    check_redirects(
        &[config, ("content/_index.md", ""), ("content/_index.fr.md", "")],
        &[("en/index.html", "")],
    );
}

#[test]
fn the_urls_of_a_released_version_never_lead_to_the_unreleased_one() {
    let project = Project::of(&[
        (DOCUSAURUS, &docusaurus("{ lastVersion: process.env.PR ? 'current' : undefined }", "")),
        ("versions.json", "[\"1\"]"),
        ("versioned_docs/version-1/a.md", "# Released"),
        ("docs/a.md", "# Unreleased"),
    ]);
    project.build(&[]);
    assert!(project.has("docs/next/a/index.html") && !project.has("docs/a/index.html"));
}

#[test]
fn a_starlight_page_with_spaces_in_its_path_is_published_at_its_slug() {
    let project = Project::of(&[
        STARLIGHT,
        ("site.toml", "base_url = 'https://example.org/'"),
        ("src/content/docs/index.md", "[Keys](./Config%20File/All%20Keys.md) [Same](/config-file/all-keys/)"),
        ("src/content/docs/Config File/All Keys.md", "# Keys\n\n![Map](./map.svg)"),
        ("src/content/docs/Config File/map.svg", "<svg/>"),
    ]);
    project.build(&["--strict"]);
    let html = project.text("config-file/all-keys/index.html");
    assert!(html.contains("rel=\"canonical\" href=\"https://example.org/config-file/all-keys/"), "{html}");
    assert!(html.contains("../../Config%20File/map.svg"));
    assert!(project.text("Config File/All Keys/index.html").contains("url=../../config-file/all-keys/"));
    assert!(project.text("Config File/index.html").contains("url=../config-file/"));
    assert!(!project.text("index.html").contains("%20") && !project.text("sitemap.xml").contains("%20"));
}

#[test]
fn the_urls_that_mdbook_and_mkdocs_published_redirect() {
    let redirects = "plugins:\n- redirects:\n    redirect_maps:\n      old.md: guide.md\n";
    for (name, config, old) in [
        (
            "book.toml",
            "[book]\nsrc = 'docs'\n[output.html.redirect]\n'/old.html' = 'guide.html'\n",
            ["guide.html", "guide/v1.2.html", "moved.html", "old.html"],
        ),
        (
            "mkdocs.yml",
            &format!("use_directory_urls: false\n{redirects}"),
            ["guide.html", "guide/v1.2.html", "moved.html", "old.html"],
        ),
        ("mkdocs.yml", redirects, ["", "", "moved/index.html", "old/index.html"]),
    ] {
        let pages = [
            ("docs/README.md", "A"),
            ("docs/guide.md", "B"),
            ("docs/guide/v1.2.md", "C"),
            ("docs/moved.md", "---\nslug: new\n---\nD"),
        ];
        let site = build_files(
            &[&pages[..], &[(name, config), ("docs/own.md", "E"), ("docs/own.html", "kept")]].concat(),
        );
        for (from, to) in
            old.into_iter().zip(["guide", "v1.2", "new", "guide"]).filter(|(from, _)| !from.is_empty())
        {
            let html = site.text(from);
            assert!(
                html.contains("http-equiv=\"refresh\"") && html.contains(&format!("{to}/index.html\"")),
                "{from}"
            );
        }
        assert_eq!(
            (site.has("guide.html"), site.has("README.html"), site.text("own.html")),
            (!old[0].is_empty(), false, "kept".to_owned())
        );
    }
}

#[test]
fn vitepress_may_publish_a_folder_at_the_root() {
    let script = "export default { rewrites: { 'en/:a*': ':a*' }, sidebar: [{ text: 'Go', base: '/d/my-', items: [{ link: 'a' }] }] }";
    let pages = [("en/d/my-a.md", "# A"), ("next/a.md", "[b](/b)"), ("next/b.md", "")];
    assert_eq!(rules(&project(&[&pages[..], &[(".vitepress/config.ts", script)]].concat())), [""; 0]);
}
