//! Tests the plugins and Markdown extensions of MkDocs.

use crate::support::Project;
use crate::support::migrated::assert_reported;
use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, MDBOOK_PAGE, MKDOCS_PAGE, check, check_in, page, project, rules,
};

#[test]
fn other_text_in_an_appended_file_is_reported() {
    let config =
        ("mkdocs.yml", "markdown_extensions: [{pymdownx.snippets: {auto_append: [all.md, gone.md]}}]");
    let report =
        Project::of(&[config, ("docs/index.md", "# A"), ("all.md", "Fair winds.")]).build(&["--strict"]);
    assert_reported(&report, &["note[", "all.md: only the link definitions"]);
    assert_reported(&report, &["note[", "gone.md", "cannot be found"]);
}

#[test]
fn lenient_python_markdown_is_parsed_as_intended() {
    for (text, has, lacks) in [
        ("!!!tip \"T\"\n    body\n", "alert-tip", "!!!"),
        ("text\n\n##Votes\n", "<h2 id=\"votes\"", "##"),
        ("## Port\n\n: Where it\nlistens.\n\n    !!! tip\n        Any.\n", "alert-tip", "<pre"),
        ("[a](https://a.org){:target=\"\\_blank\"}\n", "</a>", "blank"),
        ("!!! tip \"See [it][a]\"\n    body\n\n[a]: https://a.org\n", "href=\"https://a.org\"", "[a]"),
        ("/// admonition | T\n    type: warning\n\nbody\n///\n", "alert-warning", "type:"),
        ("`#!python a = 1` `#!/bin/sh x`\n", "<code>a = 1</code> <code>#!/bin/sh", "python"),
        ("| a |\n|---\t|\n| b |\n", "<td>b", "---"),
        ("=== \"On Linux\"\n    a\n\n[see](#on-linux)\n", "id=\"on-linux\"", "dead-link"),
    ] {
        check_in(MKDOCS_PAGE, text, &[has], &[lacks], &[]);
    }
    check_in(MKDOCS_PAGE, "A WAL.\n\n*[WAL]: write-ahead log\n", &["log\">WAL</abbr>"], &["*["], &[]);
    check_in(
        MKDOCS_PAGE,
        "text\n\n## ::: log.Entry\n",
        &["<code>log.Entry"],
        &[":::"],
        &["API documentation"],
    );
}

#[test]
fn plugin_output_is_reported() {
    check_in(DOCUSAURUS_PAGE, "```d2\na -> b\n```\n", &["<pre"], &[], &["diagrams are not supported"]);
    check_in(
        DOCUSAURUS_PAGE,
        "```go reference\nhttps://a.org/a.go\n```\n",
        &["href="],
        &["<pre"],
        &["is not fetched"],
    );
    check_in(MDBOOK_PAGE, "{{#bits 8 >\n  7:\"On\"\n}}\n\na\n", &["<p>a"], &["On"], &["`{{#bits`"]);
}

#[test]
fn content_generated_by_mkdocs_is_reported() {
    check_in(
        MKDOCS_PAGE,
        "```python exec=\"true\"\nprint(1)\n```\n",
        &["<pre"],
        &[],
        &["executable code blocks"],
    );
    check_in(MKDOCS_PAGE, "---\ntemplate: home.html\n---\n", &[], &[], &["custom template"]);
    check_in(
        (MKDOCS_PAGE.0, "plugins: [macros]\nextra:\n  v: !ENV [V, '2.1']\n", MKDOCS_PAGE.2),
        "{{ v }}",
        &["2.1"],
        &[],
        &[],
    );
}

#[test]
fn links_that_mkdocs_defines_under_every_page_are_links() {
    let config = "markdown_extensions:\n  - pymdownx.snippets:\n      auto_append: [all.md]\n";
    let site =
        project(&[("mkdocs.yml", config), ("all.md", "[B]: https://a.org\n"), ("docs/index.md", "[a][b]")]);
    assert!(page(&site, "").contains("href=\"https://a.org\"") && rules(&site).is_empty());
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
        (MKDOCS_PAGE.0, "hooks: [a.py]", MKDOCS_PAGE.2),
        "```\n{% include 'a.txt' %}\n```\n",
        &["include"],
        &[],
        &["not run"],
    );
}

#[test]
fn mkdocs_plugin_output_is_reported_without_follow_on_errors() {
    check(
        "[a](#pkg.Log.add)\n\n::: pkg.Log\n    options: 1\n\nEnd",
        &["<code>pkg.Log<", "End"],
        &["options"],
        &["unsupported"],
    );
    check(":material-web:{ .lg } Web `:material-x:`", &["<p>Web <code>:material-x:"], &[], &["unsupported"]);
}
