//! Tests which Markdown files become pages.

use site_gen::Severity::Note;

#[cfg(unix)]
use crate::support::Project;
use crate::support::minimal_theme::{
    VITEPRESS_PAGE, check_messages, has_page, page, project, rules, severities,
};

#[cfg(unix)]
#[test]
fn an_editors_lock_link_is_ignored() {
    let project = Project::of(&[("site.toml", ""), ("content/index.md", "# Home")]);
    project.symlink("content/.#index.md", "ada@host.1:2");
    assert_eq!(project.build(&["--strict"]), [""; 0]);
}

#[test]
fn packages_earlier_outputs_and_templates_of_mkdocs_are_no_content() {
    let site = project(&[
        ("mkdocs.yml", "theme:\n  custom_dir: 'docs/look'"),
        ("docs/index.md", "# A"),
        ("docs/look/main.html", "<script></script>"),
        ("docs/node_modules/b/README.md", "# B"),
        ("docs/old/.site-gen", ""),
        ("docs/old/index.md", "# A"),
    ]);
    assert_eq!((site.report.pages, rules(&site)), (1, vec!["ignored-setting"]));
    assert!(site.report.diagnostics[0].message.contains("belong to another theme"));
}

#[test]
fn a_readme_beside_an_index_is_a_page_where_its_tool_makes_one() {
    for (config, folder, is_page) in [
        (("hugo.toml", ""), "content", true),
        (("docs/.vitepress/config.ts", ""), "docs", true),
        (("docs/.vitepress/config.ts", "export default { srcExclude: ['README.md'] }"), "docs", false),
        (("mkdocs.yml", ""), "docs", false),
    ] {
        let index = if config.0 == "hugo.toml" { "_index" } else { "index" };
        let site = project(&[
            config,
            (&format!("{folder}/{index}.md"), "Front [a](README.md) [b](./README)"),
            (&format!("{folder}/README.md"), "Notes"),
        ]);
        assert_eq!(site.output.files.contains_key("readme/index.html"), is_page, "{config:?}");
        assert_eq!(page(&site, "").matches("readme/index.html").count(), if is_page { 2 } else { 0 });
        assert!(page(&site, "").contains("Front") && rules(&site).is_empty(), "{config:?}");
    }
}

#[test]
fn excluded_files_and_templates_are_not_pages() {
    for config in [
        ("mkdocs.yml", "exclude_docs: |\n  *.tmp.md  # notes\n  /parts/\n  a/*\n  !a/kept.md"),
        ("docs/.vitepress/config.js", "export default { srcExclude: ['**/*.tmp.md', 'parts/**'] }"),
    ] {
        let pages = ["docs/b/x.tmp.md", "docs/parts/c/d.md", "docs/a/kept.md"].map(|path| (path, ""));
        let site = project(&[&pages[..], &[config]].concat());
        assert_eq!(
            ["b/x.tmp", "parts/c/d", "a/kept"].map(|path| has_page(&site, path)),
            [false, false, true]
        );
    }
    let site =
        project(&[(VITEPRESS_PAGE.0, VITEPRESS_PAGE.1), ("docs/index.md", ""), ("docs/[name].md", "")]);
    assert_eq!((site.report.pages, rules(&site)), (1, vec!["unsupported"]));
}

#[test]
fn other_peoples_packages_and_notes_for_programs_are_pages_only_by_a_link() {
    let site = project(&[
        ("README.md", "[a](vendor/a)"),
        ("vendor/a/README.md", ""),
        ("vendor/b/README.md", "[dead](x.md)"),
        ("third_party/c.rst", ""),
        ("env/pyvenv.cfg", ""),
        ("env/d.md", ""),
        ("AGENTS.md", ""),
    ]);
    assert_eq!(
        ["vendor/a", "vendor/b", "env/d", "AGENTS"].map(|path| has_page(&site, path)),
        [true, false, false, false]
    );
    assert_eq!((rules(&site), site.report.warnings()), (vec!["unsupported"], 0));
}

#[test]
fn a_pattern_for_new_pages_stops_no_build() {
    let site = project(&[("index.md", "# A"), ("new/page.md", "---\ndate: {{ .Date }}\n---\n")]);
    assert_eq!((site.report.errors(), site.report.warnings()), (0, 1));
}

#[test]
fn outside_hugo_an_index_wins_over_one_with_an_underscore() {
    let files = [
        (VITEPRESS_PAGE.0, VITEPRESS_PAGE.1),
        ("docs/a/_index.md", "Old"),
        ("docs/a/index.md", "New"),
        ("docs/b/_index.md", "Old"),
        ("docs/b/index.md", "New"),
    ];
    check_messages(&files, &["one of 2"]);
    assert!(page(&project(&files), "a/").contains("New"));
}

#[test]
fn data_of_tests_and_other_markup_in_a_repository_are_notes() {
    let site = project(&[("README.md", ""), ("tests/case.md", "[x](gone)"), ("man/tool.adoc", "")]);
    assert_eq!((severities(&site), has_page(&site, "tests/case")), (vec![Note, Note], false));
}

#[test]
fn a_file_that_is_only_included_is_not_a_page() {
    let book = project(&[
        ("book.toml", ""),
        ("src/SUMMARY.md", "- [A](a.md)\n- [B](b.md)\n- [Draft](later.md)"),
        ("src/a.md", "{{#include deep/part.md}}\n\n{{#include b.md}}"),
        ("src/b.md", "B"),
        ("src/deep/part.md", "[b](b.md)"),
    ]);
    assert!(has_page(&book, "b") && !has_page(&book, "deep/part"));
    assert_eq!(severities(&book), [Note]);
    let first = ("docs/index.md", "<!--@include: a.md-->\n\n<!--@include: b.md-->\n\n[b](./b)");
    let site =
        project(&[(VITEPRESS_PAGE.0, VITEPRESS_PAGE.1), first, ("docs/a.md", "A"), ("docs/b.md", "B")]);
    assert!(has_page(&site, "b") && !has_page(&site, "a"));
}
