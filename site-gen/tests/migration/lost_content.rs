//! Tests that content is reported if the original generator publishes it and `site-gen` does not.

use crate::support::Project;
use crate::support::migrated::{DOCUSAURUS, HUGO, MKDOCS, STARLIGHT, VITEPRESS, docusaurus};
use crate::support::minimal_theme::{HUGO_PAGE, MKDOCS_PAGE, check_in, project, rules, shown_diagnostics};

const PAGE: (&str, &str) = ("content/a.md", "# A");

fn lines_with(files: &[(&str, &str)], arguments: &[&str], text: &str) -> Vec<String> {
    Project::of(files).build(arguments).into_iter().filter(|line| line.contains(text)).collect()
}

/// Asserts that a project gets exactly one note containing `text`, and gets none once the file `variant` is added.
#[track_caller]
fn assert_only_first(files: &[(&str, &str)], variant: (&str, &str), text: &str) {
    let found = lines_with(files, &[], text);
    assert!(found.len() == 1 && found[0].starts_with("note"), "{found:?}");
    assert_eq!(lines_with(&[files, &[variant]].concat(), &[], text), [""; 0]);
}

#[test]
fn feeds_and_other_output_formats_are_reported() {
    assert_only_first(&[HUGO, PAGE], ("hugo.toml", "disableKinds = ['RSS']"), "RSS feeds");
    assert_only_first(&[("hugo.toml", "outputs.home = ['HTML', 'JSON']"), PAGE], HUGO, "format `json`");
}

#[test]
fn the_print_page_of_a_book_is_reported() {
    let book = [("book.toml", ""), ("src/SUMMARY.md", "- [A](a.md)"), ("src/a.md", "# A")];
    assert_only_first(&book, ("book.toml", "output.html.print.enable = false"), "print.html");
}

#[test]
fn a_sitemap_that_cannot_be_written_is_reported() {
    let base_url = ("site.toml", "base_url = 'https://example.org/'");
    let page = ("docs/index.md", "# A");
    assert_only_first(&[HUGO, PAGE], base_url, "the sitemap");
    assert_only_first(&[("mkdocs.yml", "site_url: https://example.org/"), page], MKDOCS, "the sitemap");
    assert_only_first(
        &[(DOCUSAURUS, &docusaurus("{}", "url: 'https://a.org'")), page],
        base_url,
        "the sitemap",
    );
    assert_only_first(&[(VITEPRESS, "export default { sitemap: {} }"), page], base_url, "the sitemap");
}

#[test]
fn a_template_for_robots_txt_is_reported() {
    let rules = "User-agent: *\nDisallow: /";
    for template in ["layouts/robots.txt", "themes/plain/layouts/robots.txt"] {
        let site = [("hugo.toml", "enableRobotsTXT = true\ntheme = 'plain'"), PAGE, (template, rules)];
        assert_only_first(&site, ("static/robots.txt", rules), "rules for crawlers are not published");
    }
}

#[test]
fn an_unknown_language_is_reported() {
    let site = [("mkdocs.yml", "theme: {language: deutsch}"), ("docs/index.md", "# A")];
    assert_only_first(&site, ("mkdocs.yml", "theme: {language: de}"), "mkdocs.yml: the language `");
}

#[test]
fn the_files_of_a_bundle_with_another_url_are_reported() {
    let site = [HUGO, ("content/a/index.md", "---\nslug: b\n---\n"), ("content/a/data.csv", "1")];
    assert_only_first(&site, ("content/a/index.md", "# A"), "`/b/data.csv`");
}

#[test]
fn the_files_of_the_default_language_are_reported_if_they_move() {
    let languages =
        "baseURL = '/'\nlanguages.en.contentDir = 'content/en'\nlanguages.pl.contentDir = 'content/pl'\n";
    let pages = [("content/en/a.md", "# A"), ("content/pl/a.md", "# A"), ("content/en/docs/a.pdf", "1")];
    let prefixed = format!("defaultContentLanguageInSubdir = true\n{languages}");
    assert_only_first(
        &[&pages[..], &[("hugo.toml", languages)]].concat(),
        ("hugo.toml", &prefixed),
        "docs/a.pdf",
    );
}

#[test]
fn a_page_that_only_a_template_could_fill_is_reported() {
    let site = [HUGO, ("content/a.md", "---\nuntranslated: 1\n---\n")];
    assert_only_first(&site, ("content/a.md", "---\ntitle: A\n---\nText\n\n---\n"), "has no text");
}

#[test]
fn a_language_without_pages_is_reported() {
    let config = "export default { integrations: [starlight({ locales: { root: { lang: 'en' }, fr: { lang: 'fr' } } })] }";
    let site = [("astro.config.mjs", config), ("src/content/docs/index.md", "# A")];
    assert_only_first(&site, ("src/content/docs/fr/index.md", "# A"), "a language without pages");
}

#[test]
fn pages_that_are_written_in_code_are_reported() {
    let site = [
        STARLIGHT,
        ("src/content/docs/index.md", "# A"),
        ("src/pages/team.astro", ""),
        ("src/pages/_a.ts", ""),
    ];
    assert_eq!(lines_with(&site, &[], "(`team.astro`)").len(), 1);
    let config = docusaurus("{}", "");
    let site = [(DOCUSAURUS, config.as_str()), ("docs/index.md", "# A"), ("src/pages/users/index.js", "")];
    assert_eq!(lines_with(&site, &[], "(`users/index.js`)").len(), 1);
}

#[test]
fn the_inventory_of_an_api_reference_is_reported() {
    let site = [("mkdocs.yml", "plugins: [mkdocstrings]"), ("docs/index.md", "# A")];
    assert_only_first(&site, MKDOCS, "objects.inv");
}

#[test]
fn a_page_of_hugo_in_html_is_reported_once_as_what_it_is() {
    let html = ("content/ref/_index.html", "---\ntitle: R\n---\n<script></script>");
    let site = project(&[(HUGO_PAGE.0, HUGO_PAGE.1), ("content/_index.md", "[r](/ref/)"), html]);
    assert_eq!(rules(&site), ["unsupported"]);
    assert!(!site.output.files.contains_key("ref/_index.html"));
}

#[test]
fn pages_in_another_markup_are_reported_unless_they_are_downloads() {
    let site = project(&[("index.md", "[c](c.ipynb)"), ("a.rst", ""), ("b.rst", ""), ("c.ipynb", "")]);
    assert_eq!(rules(&site), ["unsupported"]);
    assert!(shown_diagnostics(&site)[0].message.contains("2 times"));
}

#[test]
fn every_kind_of_omission_is_reported() {
    let site = project(&[("a.md", "{{< a >}} {{< b >}} {{< c >}} {{< d >}} {{< e >}} {{< e >}}")]);
    let text = site_gen::internal::format_human(&site.report.diagnostics, false).concat();
    assert!(text.contains("shortcode `d`") && text.contains("(2 times in the site)"), "{text}");
}

#[test]
fn hugos_pages_in_html_are_left_out_and_reported_once() {
    let html = "---\ntitle: T\n---\n<p id=\"dates\">x</p>";
    let site = project(&[
        ("hugo.toml", ""),
        ("content/_index.html", html),
        ("content/team.html", html),
        ("content/plain.html", "<p>x</p>"),
        ("content/a.md", "[when](/#dates)"),
    ]);
    let there = ["_index.html", "team.html", "plain.html"].map(|name| site.output.files.contains_key(name));
    assert_eq!((there, rules(&site)), ([false, false, true], vec!["unsupported"]));
}

#[test]
fn raw_or_empty_output_is_reported() {
    for (config, text, expected_messages) in [
        (
            "plugins:\n- macros: {j2_variable_start_string: '[[', j2_variable_end_string: ']]'}",
            "[[ a ]] {{ b }}",
            "cannot expand the macro `[[ a ]]`",
        ),
        ("", "{%\n  include-markdown \"*.md\" exclude=\"a.md\"\n%}\n", "`include-markdown` is not supported"),
        ("", "```\n--8<-- \"https://a.org/a\"\n```\n", "another site"),
        ("", "<div class=\"mxgraph\"></div>\n", "draw.io"),
    ] {
        check_in((MKDOCS_PAGE.0, config, MKDOCS_PAGE.2), text, &[], &[], &[expected_messages]);
    }
}
