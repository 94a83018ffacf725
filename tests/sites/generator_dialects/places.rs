//! Tests the locations of pages and files, URL assignment, and diagnostics for missing link targets.

use site_gen::Severity::{self, Error, Note, Warning};

use super::*;

fn severities(site: &Generated) -> Vec<Severity> {
    shown_diagnostics(site).iter().map(|problem| problem.severity).collect()
}

fn has_page(site: &Generated, folder: &str) -> bool {
    site.output.files.contains_key(&format!("{folder}/index.html"))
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
fn without_a_site_toml_no_url_stops_the_build() {
    let first = "---\naliases: ['../x', run.js/old]\n---\n[a](run.js) [b](run.js.md) [c](index.html)";
    let site = project(&[("README.md", first), ("run.js", ""), ("run.js.md", ""), ("index.html", "<p>")]);
    assert_eq!(severities(&site), [Note, Note]);
    assert!(has_page(&site, "run.js-1") && site.output.files.contains_key("run.js"));
    assert!(page(&site, "").contains("index-1.html") && site.output.files.contains_key("index-1.html"));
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
    let site = project(&[(VITEPRESS.0, VITEPRESS.1), first, ("docs/a.md", "A"), ("docs/b.md", "B")]);
    assert!(has_page(&site, "b") && !has_page(&site, "a"));
}

#[test]
fn hugo_has_single_mounts_and_the_files_of_its_theme_but_nothing_hidden() {
    let mount =
        |from: &str, to: &str| format!("[[module.mounts]]\nsource = '{from}'\ntarget = 'content/{to}'\n");
    let config = format!(
        "theme = 't'\n{}{}{}",
        mount("content", ""),
        mount("NEWS.md", "news.md"),
        mount(".own/a.md", "own.md")
    );
    let site = project(&[
        ("hugo.toml", &config),
        ("content/_index.md", "[n](/news/) [o](/own/) ![p](/p.png) [d]({{% ref \"/\" %}}d.json)"),
        ("NEWS.md", ""),
        (".own/a.md", ""),
        ("themes/t/static/p.png", ""),
        ("static/d.json", ""),
    ]);
    assert!(has_page(&site, "news") && !has_page(&site, "own"));
    assert_eq!(rules(&site), ["unsupported"], "{:?}", shown_diagnostics(&site));
}

#[test]
fn imports_and_images_follow_the_paths_of_typescript() {
    let site = project(&[
        ("astro.config.mjs", ""),
        ("tsconfig.json", r#"{ "compilerOptions": { "paths": { "@bits/*": ["lib/small/*"] } } }"#),
        ("src/content/docs/index.mdx", "import Bit from '@bits/a.mdx';\n\n<Bit />\n\n![p](@bits/p.png)"),
        ("lib/small/a.mdx", "Brought"),
        ("lib/small/p.png", ""),
    ]);
    assert!(page(&site, "").contains("Brought") && rules(&site).is_empty(), "{:?}", shown_diagnostics(&site));
}

#[test]
fn a_page_of_hugo_in_html_is_reported_once_as_what_it_is() {
    let html = ("content/ref/_index.html", "---\ntitle: R\n---\n<script></script>");
    let site = project(&[(HUGO.0, HUGO.1), ("content/_index.md", "[r](/ref/)"), html]);
    assert_eq!(rules(&site), ["unsupported"]);
    assert!(!site.output.files.contains_key("ref/_index.html"));
}

#[test]
fn links_with_one_cause_are_reported_once() {
    let site = project(&[(DOCUSAURUS.0, ""), ("docs/a.md", "[x](/playground) [y](/showcase)")]);
    assert_eq!(rules(&site), ["dead-link"]);
    let links = "[a](one/) [b](/cli/one/x/) [c](/cli/two/y/)";
    assert_eq!(rules(&project(&[(HUGO.0, HUGO.1), ("content/CLI/_index.md", links)])), ["dead-link"]);
    let site = project(&[("a.md", "[x](#ports)"), ("b.md", "[y](#timers)"), ("c.md", "## Ports\n## Timers")]);
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert_eq!(problem.hint.as_deref(), Some("did you mean `c.md#ports`?"));
}

#[test]
fn a_harmless_omission_is_a_note() {
    for (markdown, expected) in [
        ("<a href=\"#ideas-kim\" title=\"Ideas\">💡</a>", &[Note][..]),
        ("<img src=\"https://a.org/i.png\" alt=\"i\" width=\"16\"> Text", &[Note]),
        ("<img src=\"https://a.org/i.png\" alt=\"i\" width=\"20%\"> Text", &[Warning]),
        ("[a](app://open)", &[Note]),
        ("[a](api:one) [b](api:two)", &[Warning]),
        ("[a](tel:1) [b](vscode:extension/x)", &[]),
    ] {
        assert_eq!(severities(&project(&[("index.md", markdown)])), expected, "{markdown}");
    }
    let site = project(&[(MKDOCS.0, MKDOCS.1), ("docs/index.md", ""), ("docs/go.html", "<script></script>")]);
    assert_eq!(severities(&site), [Note]);
}

#[test]
fn a_link_that_is_no_path_gets_its_own_hint() {
    for (markdown, hint) in [
        ("[a](example.dev/x)", "`https://example.dev/x`"),
        ("[a](kim@example.org)", "`mailto:kim@example.org`"),
        ("[a](spec)\n\n[spec]: https://a.org", "`[spec]`"),
    ] {
        assert!(
            shown_diagnostics(&project(&[("index.md", markdown)]))[0].hint.as_ref().unwrap().contains(hint),
            "{hint}"
        );
    }
    assert!(shown_diagnostics(&project(&[("index.md", "[a](..up/x)")]))[0].message.contains("is broken"));
}
