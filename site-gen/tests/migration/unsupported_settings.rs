//! Tests that every setting of another generator is either applied or reported.

use crate::support::migrated::{
    BOOK, DOCUSAURUS, HOME, STARLIGHT, VITEPRESS, assert_not_reported, assert_reported, built, docusaurus,
    part,
};
use crate::support::site_on_disk::build_files_with;

#[test]
fn hugos_parameters_menu_names_and_host_files_are_accounted_for() {
    let config = "baseURL = 'https://example.org'\nparams = { release = '7.1', rel = 1 }
        menu.main = [{ identifier = 'crew', name = 'Crew Handbook' }]
        outputFormats.Moves.baseName = '_redirects'\noutputs.home = ['HTML', 'Moves']";
    let (project, report) = built(&[
        ("hugo.toml", config),
        ("layouts/shortcodes/latest.html", "{{ site.Params.release }}"),
        ("content/crew/watch.md", "# Watch\n\nUse {{< latest >}}."),
        ("content/other.md", "# Other"),
    ]);
    assert_reported(&report, &["`params.rel`"]);
    assert_not_reported(&report, "params.release");
    assert_reported(&report, &["note[host-file]", "`static/_redirects`"]);
    assert!(
        part(&project, "crew/watch/index.html", "class=\"breadcrumbs\"", "</nav>").contains("Crew Handbook")
    );
}

#[test]
fn the_note_about_the_base_url_quotes_the_configured_url() {
    let docusaurus = docusaurus("{}", "url: 'https://a.example', baseUrl: '/b/'");
    for files in [
        [("mkdocs.yml", "site_name: A\nsite_url: https://a.example/b"), ("docs/a.md", "# A")],
        [("hugo.toml", "baseURL = 'https://a.example/b/'"), ("content/a.md", "# A")],
        [(DOCUSAURUS, &docusaurus), ("docs/a.md", "# A")],
        [
            (VITEPRESS, "export default { sitemap: { hostname: 'https://a.example/b/' }, base: '/b/' }"),
            ("docs/a.md", "# A"),
        ],
        [
            ("astro.config.mjs", "export default { site: 'https://a.example', base: 'b' }"),
            ("src/content/docs/a.md", "# A"),
        ],
    ] {
        assert_reported(&built(&files).1, &["`base_url = \"https://a.example/b/\"`", "`url_style`"]);
    }
}

#[test]
fn a_supported_value_is_not_reported_and_another_is_reported_by_its_key() {
    let report = |outline: &str, delimiter: &str| {
        let config = format!(
            "export default {{ markdown: {{ attrs: {{ leftDelimiter: '{delimiter}', rightDelimiter: '}}%' }} }},
                themeConfig: {{ outline: {outline} }} }}"
        );
        built(&[(VITEPRESS, &config), ("docs/index.md", "# A")]).1
    };
    assert_not_reported(&report("[2, 3]", "%{"), "settings are not supported");
    for outline in ["[2, 4]", "'deep'"] {
        assert_reported(
            &report(outline, "[["),
            &["`markdown.attrs.leftDelimiter` (line 1), `themeConfig.outline` (line 2);"],
        );
    }
}

#[test]
fn a_script_that_needs_attributes_is_not_sent_to_extra_js() {
    let attributes = "{ src: 'https://stats.example/a.js', 'data-site': 'X' }";
    let starlight = format!(
        "export default {{ integrations: [starlight({{ head: [{{ tag: 'script', attrs: {attributes} }}] }})] }}"
    );
    for (file, config, page) in [
        (VITEPRESS, format!("export default {{ head: [['script', {attributes}]] }}"), "docs/index.md"),
        (DOCUSAURUS, docusaurus("{}", &format!("scripts: [{attributes}]")), "docs/index.md"),
        (STARLIGHT.0, starlight, "src/content/docs/index.md"),
    ] {
        let (_, report) = built(&[(file, &config), (page, "# A")]);
        assert_reported(&report, &["a.js", "`data-site`", "`templates/head.html`", "`allow.connections`"]);
        assert_not_reported(&report, "extra_js");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn an_unknown_setting_gets_one_note_with_its_line_in_every_generator() {
    let docusaurus = docusaurus("{\nnovel: 1 }", "\nthemeConfig: { other: true }");
    let starlight = "export default { integrations: [starlight({ title: 'A',\nnovel: 1 })],\nother: true }";
    let sites: [(&[(&str, &str)], &str); 7] = [
        (
            &[("book.toml", "[output.html]\nnovel = 1\nother = 1"), BOOK[0], BOOK[1], BOOK[2]],
            "output.html.novel",
        ),
        (&[("mkdocs.yml", "theme:\n  features: [novel]\nother: 1"), HOME], "theme.features.novel"),
        (&[("hugo.toml", "[params]\nnovel = 1\nother = 1"), ("content/a.md", "# A")], "params.novel"),
        (&[("_config.yml", "title: A\nnovel: 1\nother: 1"), ("index.md", "# A")], "novel"),
        (&[(DOCUSAURUS, &docusaurus), HOME], "docs.novel"),
        (
            &[(VITEPRESS, "export default { themeConfig: {\nnovel: 1,\nother: 1 } }"), HOME],
            "themeConfig.novel",
        ),
        (&[("astro.config.mjs", starlight), ("src/content/docs/index.md", "# A")], "starlight.novel"),
    ];
    for (files, key) in sites {
        let (_, report) = built(files);
        let notes: Vec<_> =
            report.iter().filter(|line| line.contains("settings are not supported")).collect();
        assert_eq!(notes.len(), 1, "{report:?}");
        assert_reported(&report, &["note[", files[0].0, &format!("`{key}` (line 2), "), "other` (line 3);"]);
    }
}

#[test]
fn a_setting_that_a_page_uses_as_a_variable_is_not_reported() {
    let config = ("mkdocs.yml", "plugins: [macros]\nextra: {release: 7, consent: {title: A}}");
    let (_, report) = built(&[config, ("docs/index.md", "Get {{ release }}.")]);
    assert_reported(&report, &["ignored: `extra.consent` (line 2);"]);
}

#[test]
fn an_option_that_would_change_the_site_is_reported_even_if_its_table_is_known() {
    let hugo =
        "enableEmoji = false\ntemplateMetrics = true\nsitemap = { filename = 'map.xml', disable = false }";
    let jekyll = "markdown_ext: txt\nkramdown: {smart_quotes: 'apos,apos,quot,quot', footnote_nr: 1}";
    let docusaurus = docusaurus(
        "{}, sitemap: { ignorePatterns: ['/a'], priority: 1 }",
        "\nfuture: { v4: true, experimental_router: 'hash' }",
    );
    let sites: [(&[(&str, &str)], &str); 3] = [
        (
            &[("hugo.toml", hugo), ("content/a.md", "# A")],
            "`enableEmoji` (line 1), `sitemap.filename` (line 3)",
        ),
        (
            &[("_config.yml", jekyll), ("index.md", "# A")],
            "`markdown_ext` (line 1), `kramdown.smart_quotes` (line 2)",
        ),
        (
            &[(DOCUSAURUS, &docusaurus), HOME],
            "`sitemap.ignorePatterns` (line 1), `future.experimental_router` (line 2)",
        ),
    ];
    for (files, keys) in sites {
        assert_reported(&built(files).1, &[&format!("ignored: {keys};")]);
    }
}

#[test]
fn words_in_values_and_comments_enable_no_syntax() {
    for (name, config, page) in [
        (
            "mkdocs.yml",
            "site_description: Rust macros, pymdownx.arithmatex and pymdownx.mark\n",
            "docs/index.md",
        ),
        ("mkdocs.yml", "plugins:\n  - macros:\n      enabled: false\n", "docs/index.md"),
        ("book.toml", "[book]\nsrc = 'docs'\ndescription = 'On mathjax-support'\n", "docs/index.md"),
        ("hugo.toml", "title = 'A passthrough for \\('\n", "content/_index.md"),
    ] {
        let site = build_files_with(
            &[(name, config), (page, "# Home\n\nWrite {{ name }}, ==b==, \\(x\\) and \\\\(y\\\\).\n")],
            &["--strict"],
        );
        let html = site.text("index.html");
        assert!(html.contains("{{ name }}, ==b==") && !html.contains("<math"), "{config}");
    }
}
