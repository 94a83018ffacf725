//! Tests which files become pages and which are published.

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
    assert_eq!((site.report.pages, rules(&site)), (1, vec!["ignored-setting"]));
    assert!(site.report.diagnostics[0].message.contains("belong to another theme"));
}

#[test]
fn pages_that_hugo_withholds_are_not_published() {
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
fn templates_and_styles_of_a_web_application_are_not_used_as_a_theme() {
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
fn included_files_can_include_others_and_have_their_own_diagnostics() {
    let site = project(&[
        ("docusaurus.config.js", ""),
        ("docs/index.mdx", "import Part from './parts/_outer.mdx'\n\n<Part />\n\n<Chart />\n"),
        ("docs/parts/_outer.mdx", "import Part from './_inner.mdx'\n\nouter\n\n<Part />\n"),
        ("docs/parts/_inner.mdx", "inner\n\n<Chart />\n"),
    ]);
    assert!(page(&site, "").contains("<p>outer</p>\n<p>inner</p>"), "{}", page(&site, ""));
    let [chart] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert!(chart.message.contains("<Chart>") && chart.hint.as_ref().unwrap().contains("_inner.mdx"));
}

#[test]
fn cyclic_includes_terminate() {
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
fn a_snippet_list_includes_each_file() {
    let list = "--8<--\na.txt\n; b.txt\nb.txt\n--8<--\n\nafter\n";
    let site = project(&[("mkdocs.yml", ""), ("docs/index.md", list), ("a.txt", "one"), ("b.txt", "two")]);
    assert!(page(&site, "").ends_with("<p>one\ntwo</p>\n<p>after</p>\n"), "{}", page(&site, ""));
}

fn has_page(site: &Generated, folder: &str) -> bool {
    site.output.files.contains_key(&format!("{folder}/index.html"))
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
fn a_cascade_withholds_its_targets_alone() {
    let cascade = "cascade:\n- target: {path: '/a/{plan,idea}*', kind: page}\n  draft: true\n- _target: {path: /b/**}\n  \
        build: {render: never}\n- target: {environment: development}\n  draft: true\n";
    for (config, index) in [(cascade, String::new()), ("", format!("---\n{cascade}---\n"))] {
        let pages = ["content/a/plans.md", "content/a/open.md", "content/b/c/d.md"].map(|path| (path, ""));
        let site = project(&[&pages[..], &[("hugo.yaml", config), ("content/_index.md", &index)]].concat());
        assert_eq!(["a/plans", "a/open", "b/c/d"].map(|path| has_page(&site, path)), [false, true, false]);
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
    let site = project(&[(VITEPRESS.0, VITEPRESS.1), ("docs/index.md", ""), ("docs/[name].md", "")]);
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
fn a_pattern_for_new_pages_stops_no_build() {
    let site = project(&[("index.md", "# A"), ("new/page.md", "---\ndate: {{ .Date }}\n---\n")]);
    assert_eq!((site.report.errors(), site.report.warnings()), (0, 1));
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
fn spans_in_included_text_stay_within_the_page() {
    let long = "é".repeat(99);
    for part in [
        format!("<div>\n<p>{long}</p>\n<img src=\"gone.png\">\n</div>"),
        format!("<details><summary>{long} ![](gone.png)</summary></details>"),
        format!("!!! note \"{long} ![](gone.png)\"\n    a"),
    ] {
        let site =
            project(&[("mkdocs.yml", ""), ("docs/index.md", "--8<-- \"a.md\"\n\n\né\n"), ("a.md", &part)]);
        let lines: Vec<_> = shown_diagnostics(&site)
            .iter()
            .map(|diagnostic| (diagnostic.rule, diagnostic.place.as_ref().unwrap().line))
            .collect();
        assert_eq!(lines, [("dead-link", 1)], "{part}");
    }
}

#[test]
fn a_file_is_included_by_any_name_and_is_never_a_demo() {
    let text = "import { Content as B } from './_b.mdx'\n\n<B />\n\n{{< code file=\"a.demo\" >}}\n";
    let site = project(&[("index.mdx", text), ("_b.mdx", "words"), ("a.demo", "kubectl")]);
    assert!(
        page(&site, "").contains("words") && page(&site, "").contains("kubectl") && rules(&site).is_empty()
    );
}

#[test]
fn plugins_of_mkdocs_include_a_block_of_code_or_a_page() {
    let code = "class A {\n  // vote {\n  if (a) { b(); }\n  // }\n}\n";
    for (line, has, lacks) in [
        ("[T](../A.txt) inside_block:vote", "if (a) { b(); }", "vote"),
        ("[T](../A.txt) block:vote", "// vote {", "class A"),
        ("[T](../A.txt) lines:1", "class A", "vote"),
        ("{% include 'part.md' %}", "<em>a", "{%"),
    ] {
        let site =
            project(&[("mkdocs.yml", ""), ("docs/index.md", line), ("A.txt", code), ("docs/part.md", "*a*")]);
        assert!(
            page(&site, "").contains(has) && !page(&site, "").contains(lacks),
            "{line}: {}",
            page(&site, "")
        );
    }
}

#[test]
fn imported_code_is_shown_with_its_title_however_its_tag_is_broken() {
    for tag in ["<Code\n  code={a}\n  title=\"T\"\n/>", "<CodeBlock title=\"T\">\n  {a}\n</CodeBlock>"] {
        let text = format!("import a from './\\_a.txt?raw'\n\n{tag}\n\nafter\n");
        let html = page(&project(&[("index.mdx", &text), ("_a.txt", "votes")]), "");
        assert!(["votes", ">T<", "<p>after"].iter().all(|part| html.contains(part)), "{html}");
    }
}

#[test]
fn links_that_mkdocs_defines_under_every_page_are_links() {
    let config = "markdown_extensions:\n  - pymdownx.snippets:\n      auto_append: [all.md]\n";
    let site =
        project(&[("mkdocs.yml", config), ("all.md", "[B]: https://a.org\n"), ("docs/index.md", "[a][b]")]);
    assert!(page(&site, "").contains("href=\"https://a.org\"") && rules(&site).is_empty());
}

#[cfg(unix)]
#[test]
fn no_symbolic_link_makes_secrets_the_content_or_the_configuration() {
    for (link, target, beside) in [
        ("content", ".git", "README.md"),
        ("website/content", "../../outside", "website/hugo.toml"),
        ("mkdocs.yml", "../outside/config", "docs/index.md"),
    ] {
        let secret = "site_name: secret";
        let root = Project::of(&[(beside, ""), (".git/config", secret), ("../outside/config", secret)]);
        root.symlink(link, target);
        let files = root.generate().output.files;
        assert!(files.values().all(|bytes| !String::from_utf8_lossy(bytes).contains("secret")), "{link}");
    }
}

#[test]
fn script_is_withheld_under_any_name_that_a_host_may_serve_as_html() {
    for name in ["a.html.en", "a", "a.html."] {
        let site = project(&[("content/index.md", ""), (&format!("content/{name}"), "<script>x</script>")]);
        assert!(!site.output.files.contains_key(name), "{name}");
    }
}

#[test]
fn a_few_lines_of_configuration_are_not_multiplied() {
    let config = format!(
        "plugins:\n- redirects:\n    redirect_maps:\n      r.md: https://a.org/{}\n",
        "a".repeat(30_000)
    );
    let site = project(&[("mkdocs.yml", &config), ("docs/index.md", &"[a](r.md) ".repeat(300))]);
    assert!(page(&site, "").len() < 100_000);
    let aliases: String =
        (1..4).map(|n| format!("a{n}: &a{n} [{}]\n", format!("*a{},", n - 1).repeat(20))).collect();
    assert_eq!(
        rules(&project(&[("index.md", &format!("---\na0: &a0 [x]\n{aliases}---\n"))])),
        ["front-matter"]
    );
}

#[test]
fn mkdocs_plugins_search_their_configured_folders() {
    for (config, text) in [
        ("plugins:\n- macros: {include_dir: parts}", "{% include 'a.txt' %}"),
        ("markdown_extensions:\n- pymdownx.snippets: {base_path: [parts]}", "--8<-- \"a.txt\""),
        ("", "<!--codeinclude-->\n[A](../parts/a.txt)\n<!--/codeinclude-->"),
    ] {
        let site = project(&[("mkdocs.yml", config), ("docs/index.md", text), ("parts/a.txt", "votes")]);
        assert!(page(&site, "").contains("votes") && rules(&site).is_empty(), "{text}");
    }
    check_in(
        (MKDOCS.0, "hooks: [a.py]", MKDOCS.2),
        "```\n{% include 'a.txt' %}\n```\n",
        &["include"],
        &[],
        &["not run"],
    );
}

#[test]
fn docusaurus_with_nothing_but_versions_shows_the_newest() {
    let [new, old] = ["2", "1"].map(|version| format!("versioned_docs/version-{version}/a.md"));
    let site =
        project(&[(DOCUSAURUS.0, ""), ("versions.json", "[\"2\", \"1\"]"), (&new, "new"), (&old, "old")]);
    assert!(page(&site, "a/").contains("new") && site.report.pages == 2);
}
