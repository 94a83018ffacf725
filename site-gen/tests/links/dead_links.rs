//! Tests how dead links are reported, grouped, and allowed.

use crate::support::Project;
use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, HUGO_PAGE, SITE_TOML, check_in, check_messages, configured, page, project, rules,
    shown_diagnostics,
};
use crate::support::program::run;
use crate::support::site_in_memory::{assert_contains, assert_lacks, native};

#[cfg(unix)]
#[test]
fn a_badly_named_folder_is_reported_once() {
    check_messages(&[("content/a /x.md", "X"), ("content/a /y.md", "Y")], &["rename the folder `a `"]);
}

#[test]
fn entries_and_links_into_unread_folders_are_not_reported_again() {
    let files = [
        (DOCUSAURUS_PAGE.0, DOCUSAURUS_PAGE.1),
        ("sidebars.js", "export default { a: ['page', { type: 'link', label: 'News', href: '/news' }] }"),
        ("docs/page.md", "[a](../site/src/pages/news.md)"),
        ("src/pages/news.md", "News"),
    ];
    check_messages(&files, &["`src/pages/` is ignored because it is outside"]);
}

#[test]
fn a_missing_folder_is_one_cause_below_the_base_path() {
    let config = "site_url: https://example.org/base/\nnav:\n  - index.md\n  - api/c.md\n";
    let files = [("mkdocs.yml", config), ("docs/index.md", "[a](/base/api/a/) [b](/base/api/b/)")];
    check_messages(&files, &["3 dead links into `api/`); if `api/` is generated"]);
}

#[test]
fn hints_explain_the_urls_of_jekyll_collections_and_static_files() {
    let site = Project::of(&[
        ("_config.yml", "collections: {labs: {output: true}}"),
        ("site.toml", ""),
        ("index.md", "# Home\n\n[a](/labs/files/vimrc) [b](/labs/two/)"),
        ("_labs/one.md", "---\ntitle: One\n---\nText"),
        ("_labs/files/vimrc", "set number"),
        ("static/clip.mp4", ""),
    ]);
    let hints = ["did you mean `/_labs/files/vimrc`?", "the key `labs/two`", "its files are published"];
    assert_contains(&run(&site, "check", 0), &hints);
}

#[test]
fn a_link_to_a_draft_says_so() {
    let draft = ("content/soon.md", "---\ndraft: true\n---\nText");
    check_messages(
        &[(HUGO_PAGE.0, HUGO_PAGE.1), (HUGO_PAGE.2, "[a](/soon/)"), draft],
        &["points to a draft"],
    );
}

#[test]
fn a_link_to_a_local_file_and_a_small_image_are_notes() {
    let text = "[a](file:///etc/a)\n\n<img src=\"https://example.org/a.png\" alt=\"a\" width=\"48\">";
    let all = shown_diagnostics(&project(&[("index.md", text)]));
    assert!(all.len() == 2 && all.iter().all(|one| one.severity == site_gen::Severity::Note), "{all:?}");
}

#[test]
fn an_allowed_dead_link_is_kept_unless_it_names_a_source_or_a_withheld_file() {
    let page = "# Fees\n\n<!-- site-gen: allow dead-link -->\n\
        [A](api/#all) [B](gone.md) [C](staff/pay.csv) [D](plan/) [E](/content/staff/pay.csv)\n[F](api/)";
    let files = [
        ("content/fees.md", page),
        ("content/staff/pay.csv", ""),
        ("content/plan.md", "---\ndraft: true\n---\n"),
    ];
    let site = native("withhold.private = ['staff/']", "", &files);
    assert_contains(
        site.text("fees/index.html"),
        &["\"../api/index.html#all\">A", ">B</span>", ">C</span>", ">D</span>", ">E</span>", ">F</span>"],
    );
}

#[test]
fn an_allowed_dead_link_keeps_its_query_but_not_a_refused_target() {
    let page = "<!-- site-gen: allow dead-link -->\n[A](api/?q=knot#all) [B](/tour.html) [C](a.pdf?raw=1)";
    let site = native("", page, &[("static/tour.html", "<script>go()</script>"), ("content/a.pdf", "")]);
    assert_contains(site.text("index.html"), &["api/index.html?q=knot#all\">A", ">B</span>", "a.pdf\">C"]);
}

#[test]
fn an_allowed_dead_link_is_kept_in_a_summary_and_a_wiki_link_unless_it_is_hidden() {
    let allow = "<!-- site-gen: allow dead-link -->";
    let summary = format!("- [Home](index.md)\n- [Charts](api/charts.html) {allow}");
    let page = format!("[[tides.pdf]] [[Unwritten]] ![Pier](.art/pier.png) {allow}");
    let site = native(
        "wiki_links = true",
        &page,
        &[("content/SUMMARY.md", &summary), ("content/.art/pier.png", "")],
    );
    assert_contains(site.text("index.html"), &["href=\"api/charts.html", "href=\"tides.pdf"]);
    assert_lacks(site.text("index.html"), &["href=\"Unwritten", "src=\".art"]);
}

#[test]
fn a_link_to_a_file_that_the_build_writes_is_not_dead() {
    for (config, file, is_there) in [
        ("", "llms.txt", true),
        ("", "llms-full.txt", true),
        ("", "b/index.md", true),
        ("", "c/index.md", false),
        ("", "sitemap.xml", false),
        ("base_url = 'https://a.org/'", "sitemap.xml", true),
    ] {
        let text = format!("[x](/{file})");
        let site = project(&[("site.toml", config), ("content/a.md", &text), ("content/b.md", "# B")]);
        assert_eq!(site.output.files.contains_key(file), is_there, "{file}");
        assert_eq!(page(&site, "a/").contains(&format!("href=\"../{file}\"")), is_there, "{file}");
        assert_eq!(rules(&site).contains(&"dead-link"), !is_there, "{file}");
    }
}

#[test]
fn a_link_to_a_file_reported_as_omitted_is_not_reported_again() {
    let site = project(&[
        (
            "docusaurus.config.js",
            "export default { plugins: [{ path: 'more', routeBasePath: 'extra' }], versions: { '1.0': { path: 'one' } } }",
        ),
        (
            "docs/a.md",
            "[a](/blog/post) [b](/about) [c](/extra/c) [d](/docs/1.0/a) [e](e.html) [f](/docs/one/a)",
        ),
        ("docs/e.html", "<script></script>"),
        ("blog/post.md", ""),
        ("src/pages/about.md", ""),
        ("more/c.md", ""),
        ("versioned_docs/version-1.0/a.md", ""),
    ]);
    assert!(!rules(&site).contains(&"dead-link"), "{:?}", shown_diagnostics(&site));
}

#[test]
fn links_to_pages_that_a_tool_generates_are_reported_as_such_and_once() {
    for (config, links) in [
        ("hugo.toml", "[a](/tags/x/) [b](/categories/) [c](/news/index.xml)"),
        ("astro.config.mjs", "[a](/shop) [b](/people/ann)"),
    ] {
        let pages = [("src/pages/shop.astro", ""), ("src/pages/people/[name].astro", "")];
        let site = project(&[&pages[..], &[(config, ""), SITE_TOML, ("content/a.md", links)]].concat());
        let dead =
            Vec::from_iter(shown_diagnostics(&site).into_iter().filter(|found| found.rule != "lost-url"));
        let [only] = &dead[..] else { panic!("{dead:?}") };
        assert!(only.message.contains("original generator"), "{only:?}");
    }
}

#[test]
fn folders_that_are_missing_in_one_folder_have_one_cause() {
    let site = project(&[("index.md", "[a](ref/a/x.md) [b](ref/b/y.md)"), ("ref/index.md", "")]);
    assert_eq!(rules(&site), ["dead-link"]);
}

#[test]
fn links_with_one_cause_are_reported_once() {
    let site = project(&[(DOCUSAURUS_PAGE.0, ""), ("docs/a.md", "[x](/playground) [y](/showcase)")]);
    assert_eq!(rules(&site), ["dead-link"]);
    let links = "[a](one/) [b](/cli/one/x/) [c](/cli/two/y/)";
    assert_eq!(
        rules(&project(&[(HUGO_PAGE.0, HUGO_PAGE.1), ("content/CLI/_index.md", links)])),
        ["dead-link"]
    );
    let site = project(&[("a.md", "[x](#ports)"), ("b.md", "[y](#timers)"), ("c.md", "## Ports\n## Timers")]);
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert_eq!(problem.hint.as_deref(), Some("did you mean `c.md#ports`?"));
}

#[test]
fn links_into_a_generated_reference_are_their_text_and_are_reported() {
    let site =
        configured(("mkdocs.yml", "plugins:\n- mkdocstrings"), "[`Log`][pkg.Log], [int][], a[i][j], [b]");
    assert!(page(&site, "").contains("<code>Log</code>, int, a[i][j], [b]"), "{}", page(&site, ""));
    assert_eq!(rules(&site), ["unsupported", "lost-url"]);
}

#[test]
fn a_page_that_links_and_the_navigation_miss_is_reported_once() {
    for list in
        [("mkdocs.yml", "nav:\n- a.md\n- gone.md"), ("docs/SUMMARY.md", "- [A](a.md)\n- [G](gone.md)")]
    {
        let site = project(&[("mkdocs.yml", ""), list, ("docs/a.md", "[g](gone.md)")]);
        assert_eq!((site.report.diagnostics.len(), rules(&site)), (2, vec!["dead-link"]));
    }
}

#[test]
fn a_link_with_an_unknown_part_is_text_and_reported_once() {
    for link in [
        "[*source*][s]\n\n[s]: <{{% param repo %}}/tree/x>",
        "[*source*][s]\n\n[s]:\n  <{{% param repo %}}/tree/x>",
        "[*source*]({{< repo >}}/tree/x)",
        "The <a href=\"{{< repo >}}/tree/x\">*source*</a>",
    ] {
        check_in(HUGO_PAGE, link, &["<em>source</em>"], &["<a", "</a", "tree", "\u{2063}"], &["shortcode"]);
    }
}

#[test]
fn a_folder_that_the_navigation_and_a_link_miss_is_reported_once_at_its_own_line() {
    let config = ("mkdocs.yml", "nav:\n- fastapi/index.md\n- API: api/\n");
    let site = project(&[config, ("docs/fastapi/index.md", "[a](../api/index.md)")]);
    let entry = site.report.diagnostics.iter().find(|diagnostic| diagnostic.file.ends_with(".yml")).unwrap();
    assert_eq!((shown_diagnostics(&site).len(), entry.place.as_ref().unwrap().line), (1, 3));
}
