//! Tests how the project and its content folder are found.

use std::fs;

use site_gen::Severity::Error;
use site_gen::internal::generate;
use site_gen::{BuildOptions, Silent};

use crate::support::Project;
use crate::support::migrated::{
    DOCUSAURUS, MKDOCS, STARLIGHT, VITEPRESS, assert_reported, check_withheld, docusaurus, report,
};
use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, configured, has_page, page, project, rules, severities, shown_diagnostics,
};
use crate::support::program::{build_cached_strictly, run};
use crate::support::site_in_memory::{assert_contains, assert_lacks};

const STRAY: [&str; 3] = ["content/plan.md", "content/customers.csv", "notes/index.md"];

#[test]
fn a_stray_content_folder_does_not_replace_the_documentation() {
    let config = docusaurus("{}", "");
    for (files, page) in [
        (&[MKDOCS][..], "docs/index.md"),
        (&[MKDOCS, ("site.toml", "")], "docs/index.md"),
        (&[(DOCUSAURUS, config.as_str())], "docs/index.md"),
        (&[(VITEPRESS, "export default {}")], "docs/index.md"),
        (&[STARLIGHT], "src/content/docs/index.md"),
        (&[("book.toml", ""), ("src/SUMMARY.md", "- [A](a.md)")], "src/a.md"),
        (&[("website/mkdocs.yml", "")], "website/docs/index.md"),
        (&[("docs/_config.yml", "")], "docs/index.md"),
    ] {
        check_withheld(files, &STRAY, &[page]);
    }
    let config = ("_config.yml", "exclude: [content/staff]");
    check_withheld(&[config], &["content/staff/a.md"], &["index.md", "content/b.md"]);
}

#[test]
fn the_configuration_names_the_source_folder() {
    let docs = docusaurus("{ path: path.join(__dirname, 'pages') }", "");
    for (config, page) in [
        (("_config.yml", "source: pages"), "pages/a.md"),
        (("_config.toml", "source = 'pages'"), "pages/a.md"),
        (
            (
                ".vitepress/config.mts",
                "import path from 'path'\nexport default { srcDir: path.resolve(__dirname, '../pages') }",
            ),
            "pages/a.md",
        ),
        ((VITEPRESS, "export default { srcDir: '../pages' }"), "pages/a.md"),
        ((DOCUSAURUS, format!("import path from 'path'\n{docs}").as_str()), "pages/a.md"),
        (
            (STARLIGHT.0, "export default { srcDir: './web', integrations: [starlight({})] }"),
            "web/content/docs/a.md",
        ),
    ] {
        check_withheld(
            &[config],
            &[&STRAY[..], &["docs/old.md", "src/content/docs/old.md"]].concat(),
            &[page],
        );
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn an_unknown_source_folder_stops_the_build_until_site_toml_names_it() {
    let docs = docusaurus("{ path: process.env.PAGES }", "");
    for (config, named) in [
        ((".vitepress/config.ts", "export default { srcDir: pick() }"), "`srcDir`"),
        ((STARLIGHT.0, "export default { srcDir: pick(), integrations: [starlight({})] }"), "`srcDir`"),
        ((DOCUSAURUS, docs.as_str()), "`path`"),
        (("mkdocs.yml", "docs_dir: !ENV [PAGES, docs]"), "`docs_dir`"),
        (("mkdocs.yml", "docs_dir: gone"), "gone"),
        (("_config.yml", "source: gone"), "gone"),
        (STARLIGHT, "`content/`"),
    ] {
        let project = Project::of(&[config, ("docs/a.md", "# A"), ("content/b.md", "# B")]);
        let output = project.try_build(&[]);
        assert!(output.status.code() == Some(1) && !project.has("index.html"), "{config:?}: {output:?}");
        assert_reported(&report(&output), &["error[config]", named, "`content = "]);

        project.write("site.toml", "content = 'docs'");
        project.build(&[]);
        assert!(project.has("a/index.html") && !project.has("b/index.html"), "{config:?}");
    }
}

#[test]
fn the_only_project_in_a_repository_is_built_from_its_root() {
    let book = [("docs/manual/book.toml", ""), ("docs/manual/src/SUMMARY.md", "- [Oars](oars.md)")];
    let project =
        Project::of(&[book[0], book[1], ("docs/manual/src/oars.md", "# Oars"), ("README.md", "zzreadme")]);
    project.build(&["--strict"]);
    assert!(project.has("oars/index.html") && project.files_with("zzreadme").is_empty());
    // A sample project is not the repository's documentation.
    check_withheld(
        &[("examples/basic/mkdocs.yml", ""), ("examples/basic/docs/index.md", "")],
        &[],
        &["README.md"],
    );
}

#[test]
fn a_configuration_may_name_its_own_folder() {
    let site = project(&[("mkdocs.yml", "docs_dir: ."), ("README.md", "[a](docs/a.md)"), ("docs/a.md", "")]);
    assert!(has_page(&site, "docs/a") && rules(&site).is_empty());
}

#[test]
fn pages_above_the_project_are_one_error_that_says_what_to_type() {
    for config in [("mkdocs.yml", "docs_dir: ../text\nnav: [a.md]"), ("book.toml", "[book]\nsrc = '../text'")]
    {
        let site = project(&[config, ("../text/a.md", ""), ("README.md", "[gone](gone.md)")]);
        assert_eq!(severities(&site), [Error]);
        assert!(shown_diagnostics(&site)[0].hint.as_ref().unwrap().contains("../text` from this folder"));
    }
}

#[test]
fn a_folder_without_markdown_gets_a_note() {
    let site = Project::of(&[("bread.txt", "# Bread")]);
    assert_contains(&run(&site, "check --strict", 0), &["no Markdown files", "`README.md`"]);

    site.write("README.md", "# Bread");
    assert_lacks(&run(&site, "check --strict", 0), &["note"]);
}

#[test]
fn after_init_renaming_the_content_folder_stops_the_build() {
    for (files, layout) in
        [(&[][..], "book"), (&[], "reference"), (&[("content/README.md", "# Pears")], "book")]
    {
        let site = Project::of(files);
        run(&site, &format!("init --layout {layout}"), 0);
        fs::rename(site.join("content"), site.join("lessons")).unwrap();
        assert_contains(&run(&site, "build --demos none", 2), &["content folder `content`"]);
    }
}

#[test]
fn a_configuration_that_names_no_folder_changes_nothing_in_the_site() {
    let application =
        ["README.md", "pumps.md", "tests/case.md", "keys.txt", "static/app.js", "templates/base.html"];
    let book = ["src/SUMMARY.md", "src/pumps.md", "src/private.md"];
    let notes = ["README.md", "pumps.md", "static/pump.png"];
    for (files, has_note) in [(&application[..], true), (&book[..], false), (&notes[..], false)] {
        let site = Project::of(&[]);
        files.iter().for_each(|name| site.write(name, "# Orchard\n\n- [Pumps](pumps.md)\n"));
        build_cached_strictly(&site);
        let before = site.files("dist");

        site.write("site.toml", "[external]\n'../' = 'https://example.org/'\n");
        // Only folders that look like a theme are worth a note.
        assert_eq!(build_cached_strictly(&site).contains("the pages are read from"), has_note, "{files:?}");
        assert!(site.files("dist") == before, "{files:?}");
    }
}

#[test]
fn a_key_counts_only_at_its_own_place_whatever_python_has_beside_it() {
    let python = "site_url: !ENV URL\nx:\n  - a: !!python/name:b.c\n  - !!python/object/apply:d\n    e: 1\n";
    for (config, title) in [
        (("hugo.toml", "[markup.x]\ntitle = true\n[params]\ntitle = 'Mill'".to_owned()), "Mill|"),
        (("hugo.yaml", "menu:\n- title: No\n  x: 1\nTitle: Mill".to_owned()), "Mill|"),
        (("mkdocs.yml", format!("{python}site_name: >-\n  Mill\ndocs_dir: content")), "Mill|"),
        (("mkdocs.yml", "site_name: !ENV NAME".to_owned()), "Front|"),
    ] {
        assert!(page(&configured((config.0, &config.1), "# Front"), "").starts_with(title), "{config:?}");
    }
}

#[test]
fn the_configuration_names_the_content_folder() {
    for config in [
        ("hugo.yaml", "contentDir: text/en"),
        ("hugo.toml", "[[module.mounts]]\nsource = 'text/en'\ntarget = 'content'"),
        (
            "docusaurus.config.js",
            "export default { presets: [['classic', { docs: { path: './text/en' } }]] }",
        ),
    ] {
        assert!(
            has_page(&project(&[config, ("text/en/a.md", ""), ("text/list.txt", "")]), "a"),
            "{config:?}"
        );
    }
}

#[test]
fn hugo_mounts_folders_of_the_project_and_no_others() {
    let mounts = "module:\n  mounts:\n  - {source: more, target: content/b}\n  - {source: art, target: static/i}\n  \
        - {source: ../far, target: content/far}\n  - {source: content, target: content}";
    let files =
        [("content/a.md", "![x](/i/x.png)"), ("more/c.md", ""), ("art/x.png", ""), ("../far/d.md", "")];
    let site = project(&[&files[..], &[("hugo.yaml", mounts)]].concat());
    assert!(has_page(&site, "b/c") && !has_page(&site, "far/d"));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn a_configuration_below_the_root_is_found_and_its_pages_reach_the_whole_project() {
    for (folder, is_asked) in [("guide", false), ("deep/manual", true)] {
        let up = "../".repeat(folder.split('/').count() + 1);
        let root = Project::of(&[("x.txt", "flour")]);
        root.write(&format!("{folder}/book.toml"), "[book]\ntitle = 'Windmill'\nsrc = 'text'");
        root.write(&format!("{folder}/text/index.md"), format!("# A\n\n{{{{#include {up}x.txt}}}}"));
        let options =
            BuildOptions { content: is_asked.then(|| root.join(folder).join("text")), ..root.options() };
        let html = page(&generate(&options, &Silent).unwrap(), "");
        assert!(html.contains("Windmill") && html.contains("flour"), "{folder}");
    }
}

#[test]
fn a_configuration_of_ours_at_the_root_keeps_that_of_the_tool_below() {
    for ours in ["", "content = 'guide/src'"] {
        let book = ("guide/book.toml", "[book]\ntitle = 'Mill'\n");
        let site = project(&[
            ("site.toml", ours),
            book,
            ("guide/src/SUMMARY.md", "- [A](a.md)"),
            ("guide/src/a.md", ""),
        ]);
        assert!(page(&site, "a/").starts_with("Mill|"), "{ours}");
    }
}

#[test]
fn docusaurus_with_nothing_but_versions_shows_the_newest() {
    let [new, old] = ["2", "1"].map(|version| format!("versioned_docs/version-{version}/a.md"));
    let site = project(&[
        (DOCUSAURUS_PAGE.0, ""),
        ("versions.json", "[\"2\", \"1\"]"),
        (&new, "new"),
        (&old, "old"),
    ]);
    assert!(page(&site, "a/").contains("new") && site.report.pages == 2);
}

#[test]
fn docs_beside_a_website_are_the_content_and_a_computed_sidebar_is_reported() {
    let site = project(&[
        ("docs/index.md", "# A"),
        ("NOTES.md", ""),
        (
            "website/docusaurus.config.ts",
            "export default { menu: { title: 'Menu' },\n  title: 'Logs', // ours\n}",
        ),
        ("website/sidebars.ts", "export default computed()"),
    ]);
    assert_eq!((site.report.pages, rules(&site)), (1, vec!["unsupported"]));
    assert!(page(&site, "").starts_with("Logs|"));
}

#[test]
fn docs_inside_a_website_are_the_content_and_pages_beside_them_are_reported() {
    let site = project(&[
        ("website/docusaurus.config.js", ""),
        ("website/docs/a.md", "Text"),
        ("website/i18n/uk/a.md", ""),
    ]);
    assert!(page(&site, "a/").contains("Text"));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn docusaurus_without_its_docs_only_gets_a_hint_about_where_to_run() {
    let site = project(&[
        ("docusaurus.config.js", "export default {}"),
        ("sidebars.js", "export default { docs: ['a'] }"),
        ("../docs/a.md", "# A"),
        ("versioned_docs/version-1/a.md", "[gone](gone.md)"),
    ]);
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert!(problem.message.contains("`../docs/`"));
    assert!(!site.output.files.keys().any(|name| name.starts_with("versioned_docs")));
}
