//! Which files are pages, and which are published.

use super::*;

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
    assert_eq!((site.report.pages, rules(&site)), (1, vec![]));
}

#[test]
fn what_hugo_withholds_is_not_published() {
    let site = project(&[
        ("hugo.toml", ""),
        ("content/_index.md", "![Logo](parts/logo.png)"),
        ("content/never.md", "---\nbuild: {render: never}\n---\nhush"),
        ("content/older.md", "+++\n[_build]\nrender = false\n+++\nhush"),
        ("content/parts/index.md", "---\nheadless: true\n---\nhush"),
        ("content/parts/logo.png", "shown"),
        ("content/plan/index.md", "---\ndraft: true\n---\nhush"),
        ("content/plan/notes.md", "hush"),
        ("content/plan/data/costs.csv", "hush"),
        ("content/next/_index.md", "---\ncascade: {draft: true}\n---\nhush"),
        ("content/next/deep/a.md", "hush"),
        ("content/next/ready.md", "---\ndraft: false\n---\nReady"),
    ]);
    for (name, bytes) in &site.output.files {
        assert!(!String::from_utf8_lossy(bytes).contains("hush"), "{name}");
    }
    assert!(page(&site, "next/ready/").contains("Ready") && site.output.files.contains_key("parts/logo.png"));
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_readme_beside_an_index_is_a_page_where_its_tool_makes_one() {
    for (config, folder, is_page) in [
        (("hugo.toml", ""), "content", true),
        (("docs/.vitepress/config.ts", ""), "docs", true),
        (("docs/.vitepress/config.ts", "export default { srcExclude: ['README.md'] }"), "docs", false),
        (("mkdocs.yml", ""), "docs", false),
    ] {
        let site = project(&[
            config,
            (&format!("{folder}/index.md"), "Front [a](README.md) [b](./README)"),
            (&format!("{folder}/README.md"), "Notes"),
        ]);
        assert_eq!(site.output.files.contains_key("readme/index.html"), is_page, "{config:?}");
        assert_eq!(page(&site, "").matches("readme/index.html").count(), if is_page { 2 } else { 0 });
        assert!(page(&site, "").contains("Front") && rules(&site).is_empty(), "{config:?}");
    }
}

#[test]
fn templates_and_styles_of_a_web_application_are_not_ours() {
    for config in ["pyproject.toml", "mkdocs.yml"] {
        let site = project(&[
            (config, ""),
            ("docs/index.md", "# Shop\n\n![cart](../static/cart.png)"),
            ("templates/base.html", "{% load static %}"),
            ("static/style.css", "theirs"),
            ("static/cart.png", ""),
        ]);
        assert_eq!(rules(&site), [""; 0], "{config}");
        assert!(site.output.files.values().all(|bytes| **bytes != *b"theirs"), "{config}");
    }
}

#[test]
fn what_is_brought_in_brings_in_files_itself_and_is_told_by_its_own_kinds() {
    let site = project(&[
        ("docusaurus.config.js", ""),
        ("docs/index.mdx", "import Part from './parts/_outer.mdx'\n\n<Part />\n\n<Chart />\n"),
        ("docs/parts/_outer.mdx", "import Part from './_inner.mdx'\n\nouter\n\n<Part />\n"),
        ("docs/parts/_inner.mdx", "inner\n\n<Chart />\n"),
    ]);
    assert!(page(&site, "").contains("<p>outer</p>\n<p>inner</p>"), "{}", page(&site, ""));
    let [chart] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
    assert!(chart.message.contains("<Chart>") && chart.hint.as_ref().unwrap().contains("_inner.mdx"));
}

#[test]
fn files_that_bring_each_other_in_come_to_an_end() {
    let lines: String =
        (1..60).map(|slashes| format!("{{{{#include .{}index.md}}}}\n", "/".repeat(slashes))).collect();
    let site = project(&[("index.md", &lines)]);
    assert!(page(&site, "").len() < 1 << 20 && rules(&site) == ["unsupported"]);
}

#[test]
fn progress_is_offered_only_where_there_are_modules() {
    for (name, is_offered) in [("module-1.1-a.md", true), ("a.md", false)] {
        let built_in = (INDEX, include_str!("../../../templates/index.html"));
        assert_eq!(page(&project(&[(name, "# A"), built_in]), "").contains("\"_progress\""), is_offered);
    }
}

#[test]
fn a_list_between_scissors_brings_in_each_file() {
    let list = "--8<--\na.txt\n; b.txt\nb.txt\n--8<--\n\nafter\n";
    let site = project(&[("mkdocs.yml", ""), ("docs/index.md", list), ("a.txt", "one"), ("b.txt", "two")]);
    assert!(page(&site, "").ends_with("<p>one\ntwo</p>\n<p>after</p>\n"), "{}", page(&site, ""));
}
