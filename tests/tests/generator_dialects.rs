//! Projects that were written for other tools, unedited: what is shown, and what is told.

use std::fs;

use site_gen::{BuildOptions, DemoMode, Diagnostic, Generated, Silent, generate};

/// A project without a `site.toml`. Its pages are the site's title and their body.
fn project(files: &[(&str, &str)]) -> Generated {
    let around = tempfile::tempdir().unwrap();
    let root = around.path().join("project");
    let template = "{{ site.title }}|{{ page.html | safe }}";
    for (name, text) in
        [("templates/page.html", template), ("templates/index.html", template)].iter().chain(files)
    {
        let path = root.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let options = BuildOptions {
        demos: DemoMode::None,
        config_required: false,
        ..BuildOptions::new(root.join("site.toml"))
    };
    generate(&options, &Silent).unwrap()
}

fn page(site: &Generated, folder: &str) -> String {
    String::from_utf8(site.output.files[&format!("{folder}index.html")].to_vec()).unwrap()
}

/// The diagnostics as people get them.
fn told(site: &Generated) -> Vec<Diagnostic> {
    site_gen::check::once_a_kind(&site.report.diagnostics)
}

fn rules(site: &Generated) -> Vec<&str> {
    told(site).iter().map(|diagnostic| diagnostic.rule).collect()
}

#[test]
fn aliases_and_slugs_of_a_translation_lie_in_its_language() {
    let text = "---\naliases: [old]\nslug: new/place\n---\n# A\n";
    let site = project(&[("a.md", text), ("a.ja.md", text)]);
    assert_eq!(rules(&site), [""; 0]);
    for folder in ["old/", "ja/old/"] {
        assert!(page(&site, folder).contains("\"../new/place/"));
    }
}

#[test]
fn a_folder_is_a_language_by_its_pairs_or_its_letters() {
    for (name, text, is_language) in
        [("fr/x.md", "# X", true), ("zh/y.md", "# 选举", true), ("cs/y.md", "# Sorting", false)]
    {
        let site = project(&[("x.mdx", "# X"), ("only.md", "# Only"), (name, text)]);
        assert_eq!(
            site.output.files.contains_key(&format!("{}/only/index.html", &name[..2])),
            is_language,
            "{name}"
        );
    }
}

/// Builds one page: what its HTML has, what it hasn't, and the rules of what is told.
#[track_caller]
fn check(markdown: &str, has: &[&str], lacks: &[&str], told: &[&str]) {
    let site = project(&[("index.md", markdown), ("a.png", "")]);
    let html = page(&site, "");
    has.iter().for_each(|part| assert!(html.contains(part), "no {part} in {html}"));
    lacks.iter().for_each(|part| assert!(!html.contains(part), "{part} in {html}"));
    assert_eq!(rules(&site), told, "{:?}", site.report.diagnostics);
}

#[test]
fn dollar_signs_tear_no_markup_apart() {
    check(
        "[a.$x](https://a.org), [a.$y](https://b.org), **$z** and `$w`",
        &[">a.$x</a>", ">a.$y</a>", "<strong>$z<", "<code>$w<"],
        &["\\"],
        &[],
    );
    check("[$a_1$](https://a.org) and $f[x](y)$", &["</math></a> and <math"], &["$"], &[]);
}

#[test]
fn a_definition_needs_a_blank_behind_its_colon() {
    check("Hi\n\n:tada: Done\n\nTerm\n: Meaning\n", &["<p>Hi</p>", "<p>🎉 Done</p>", "<dt>Term"], &[], &[]);
}

#[test]
fn a_code_block_shows_its_title() {
    for info in ["js title=\"a.js\"", "js [a.js]", "js {hl_lines=[9],filename=a.js}"] {
        check(&format!("```{info}\nx\n```\n"), &["code-title\">a.js<"], &[], &[]);
    }
    let nested = "=== \"A\"\n    ```js tab=\"a.js\"\n    x\n    ```\n=== \"B\"\n    b\n";
    check(nested, &["_tab-2-1\">a.js<", "_tab-1-2\">B<"], &["code-title"], &[]);
    check("```no_run\n# hidden\nrun();\n```\n", &["\"rust\""], &["hidden"], &[]);
}

#[test]
fn lines_of_code_are_marked_by_number_or_by_comment() {
    for block in [
        "{2}\na\nb",
        "text hl_lines=\"2\"\na\nb",
        "\na\n// highlight-next-line\nb",
        "\na\n# highlight-start\nb\n# highlight-end",
        "\na\nb <!-- [!code focus] -->",
    ] {
        check(&format!("```{block}\nc\n```\n"), &[">a\n<mark class=\"line\">b</mark>\nc\n<"], &[], &[]);
    }
    check("```text ins={2-99999999999}\na // [!code --]\nb\n```\n", &[">a</del>", ">b</ins>"], &[], &[]);
    check("```c {2}\n/* a\nb\n*/\n```\n", &["line\"><span class=\"c\">b</span></mark>"], &[], &[]);
}

#[test]
fn shortcodes_may_share_a_line_and_be_indented() {
    let tabs = "  {{< tabs >}}\n    {{< tab name=\"A\" >}}*a*{{< /tab >}}\n    {{< tab name=\"B\" >}}b{{< /tab >}}\n  {{< /tabs >}}\n";
    check(tabs, &["_tab-1-2\">B<", "<em>a</em>"], &["<pre"], &[]);
    check(&format!("- x\n\n{tabs}"), &["_tab-1-2\">B<", "</div>\n</li>"], &["<pre"], &[]);
    let cards = "{{< grid >}}\n\n    {{< card\n  link=\"https://a.org\" title=\"X\" >}}\n\n    words\n{{< /grid >}}\n\n    code\n";
    check(cards, &[">X</a>", "<p>words", "<code>code"], &[], &[]);
    check("`{{</* x */>}}`\n\n```\n{{%/* y */%}}\n```\n", &["{{&lt; x &gt;}}", "{{% y %}}"], &[], &[]);
}

#[test]
fn what_cannot_be_shown_is_told_once_in_a_site_with_its_count() {
    let site = project(&[("a.md", "{{< map 1 >}} {{< map 2 >}}"), ("b.md", "{{% map 3 %}} {{< poll >}}")]);
    assert_eq!(rules(&site), ["unsupported"; 2]);
    assert!(told(&site)[0].message.contains("3 times"));
}

#[test]
fn what_plugins_of_mkdocs_would_make_is_told_and_not_what_follows_from_it() {
    check(
        "[a](#pkg.Log.add)\n\n::: pkg.Log\n    options: 1\n\nEnd",
        &["<code>pkg.Log<", "End"],
        &["options"],
        &["unsupported"],
    );
    check(":material-web:{ .lg } Web `:material-x:`", &["<p>Web <code>:material-x:"], &[], &["unsupported"]);
}

#[test]
fn html_that_says_so_holds_markdown() {
    check(
        "<figure markdown>\n    ![a](a.png)\n</figure>\n\n<div markdown=\"1\">\n- b\n</div>\n\n<p>*c*</p>",
        &["<img", "<li>b", "*c*"],
        &[],
        &[],
    );
}

#[test]
fn components_are_told_and_their_imports_are_no_prose() {
    check("<Poll title=\"Hi\" />\n\n<Video id=\"x\" />\n", &["Hi"], &["<video"], &["unsupported"; 2]);
    check("Words\n\nimport A from 'a'\n\n## B {#c}\n", &["id=\"c\""], &["import"], &[]);
    check("```js\nimport A from 'a'\n```\n\n{braces}", &["import", "{braces}"], &[], &[]);
}

#[test]
fn headings_are_read_through_the_tricks_of_other_tools() {
    check(
        "---\ntitle: S\n---\n\n&nbsp;\n\n# Long\n\n## X %{#y}%\n\n[x](#y) [x](#x)",
        &["id=\"y\">X<"],
        &["<h1"],
        &[],
    );
}

#[test]
fn a_book_is_called_by_its_title_or_its_first_chapter() {
    let files = [
        ("src/SUMMARY.md", "# Summary\n- [Z](z.md)\n- [A](a.md)"),
        ("src/a.md", "# A"),
        ("src/z.md", "# Z"),
        ("book.toml", "[book]\ntitle = \"Logs\""),
    ];
    assert!(page(&project(&files), "a/").starts_with("Logs|"));
    assert!(page(&project(&files[..3]), "a/").starts_with("Z|"));
}

#[test]
fn links_find_pages_by_their_id_and_refs_from_the_root() {
    let links = "[a](../d/short) [b]({{% relref \"d/long\" %}}#Part) [dead](d/long.md)";
    let site = project(&[("b/x.md", links), ("d/long.md", "---\nid: short\n---\n## Part")]);
    assert_eq!(page(&site, "b/x/").matches("d/long/index.html").count(), 2);
    assert_eq!(rules(&site), ["dead-link"]);
}

#[test]
fn pictures_come_from_the_project_but_nothing_hidden_and_nothing_outside() {
    let text = "![a](../art/a.png) ![b](../.b/b.png) ![c](../../c.png) [d](../d.txt) `(../e.png)`";
    let site = project(&[
        ("content/index.md", text),
        ("art/a.png", "a"),
        (".b/b.png", "no"),
        ("../c.png", "no"),
        ("d.txt", "no"),
        ("e.png", "no"),
    ]);
    assert!(page(&site, "").contains("src=\"_project/1/art/a.png\""));
    assert_eq!(site.output.files.keys().filter(|url| url.starts_with("_project")).count(), 1);
    assert_eq!(Vec::from_iter(site.report.diagnostics.iter().map(|found| found.rule)), ["dead-link"; 3]);
}

#[test]
fn docs_beside_a_website_are_the_content_and_a_computed_sidebar_is_told() {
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
fn listed_pages_and_headings_that_repeat_by_design_are_no_mistakes() {
    let overloads = "# B\n## Takes\n## Returns\n## Takes\n## Returns\n";
    let site = project(&[
        ("mkdocs.yml", "nav:\n- b.md"),
        ("docs/index.md", "[a](a.md)"),
        ("docs/a.md", ""),
        ("docs/b.md", overloads),
    ]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn hugo_has_no_orphans() {
    assert_eq!(rules(&project(&[("_index.md", "[a](a.md)"), ("a.md", ""), ("b.md", "")])), [""; 0]);
}

#[test]
fn a_family_of_components_leaves_no_holes_in_sentences_and_is_told_once() {
    let text =
        "A <Terms.Quorum /> of <Terms.Node text={<b>servers</b>} /> may <Terms.Vote>elect</Terms.Vote>.";
    let site = project(&[("index.mdx", text)]);
    assert!(page(&site, "").contains("A Quorum of servers may elect."));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn shortcodes_around_words_are_links_and_formulas() {
    let text = "{{<button href=\"/a\">}}Begin{{</button>}} {{< katex />}} {{< katex >}}n^2{{< /katex >}}";
    let site = project(&[("_index.md", text), ("a.md", "")]);
    assert!(page(&site, "").contains("a/index.html\">Begin</a>") && page(&site, "").contains("<math"));
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn links_find_headings_by_the_names_that_vitepress_gives_them() {
    let text = "# A\n## log.size\n## 2. Élection\n[a](#log-size) [b](#_2-election) [dead](#log-sizes)";
    let site = project(&[("index.md", text)]);
    assert!(page(&site, "").contains("#logsize\">a</a>"));
    assert_eq!(rules(&site), ["dead-anchor"]);
}

#[test]
fn a_front_page_of_nothing_but_front_matter_needs_no_end() {
    let site = project(&[("index.md", "---\nlayout: home\nhero:\n  name: Logs\n  tagline: All in order")]);
    assert!(page(&site, "").contains("All in order") && !page(&site, "").contains("tagline:"));
    assert_eq!(rules(&site), [""; 0]);
    assert_eq!(rules(&project(&[("index.md", "---\nlayout: home\n\n# Logs\n")])), ["front-matter"]);
}

#[test]
fn hugo_may_have_a_content_folder_for_each_language() {
    let files = [
        ("content.en/_index.md", "[a](/a/)"),
        ("content.en/a.md", "# A"),
        ("content.uk/_index.md", "[a](/a/)"),
        ("README.md", ""),
    ];
    for (files, home) in [(&files[..3], ""), (&files[..], "en/")] {
        let site = project(files);
        assert_eq!(rules(&site), [""; 0]);
        for folder in [home, "uk/"] {
            assert!(page(&site, folder).contains("\"a/index.html\""));
        }
    }
}

#[test]
fn pages_in_another_markup_are_told_unless_they_are_downloads() {
    let site = project(&[("index.md", "[c](c.ipynb)"), ("a.rst", ""), ("b.rst", ""), ("c.ipynb", "")]);
    assert_eq!(rules(&site), ["unsupported"]);
    assert!(told(&site)[0].message.contains("2 times"));
}

#[test]
fn a_dead_link_that_translations_share_is_told_once_with_its_other_places() {
    let text = "[x](gone.md)";
    let site = project(&[("a.md", text), ("a.uk.md", "[x](gone.md) [y](lost.md)"), ("b.md", "[x](away.md)")]);
    assert_eq!(rules(&site), ["dead-link"; 3]);
    assert!(told(&site)[0].hint.as_ref().unwrap().ends_with("a.uk.md:1)"));
}

#[test]
fn styles_that_are_left_out_are_told_once() {
    let site = project(&[("index.md", &"<p style=\"margin: 0\">a</p>\n\n".repeat(3))]);
    assert_eq!(rules(&site), ["raw-html"]);
}

#[test]
fn pictures_are_found_where_other_tools_keep_them() {
    for (written, file) in [
        ("@site/static/a.png", "static/a.png"),
        ("/img/a.png", "website/static/img/a.png"),
        ("/relay/img/a.png", "static/img/a.png"),
        ("/a%20b.png", "public/a b.png"),
        ("~/assets/a.png", "src/assets/a.png"),
        ("img/a.png", "assets/img/a.png"),
    ] {
        let site =
            project(&[("content/b/c.md", &format!("![a]({written})")), (file, "a"), ("hugo.toml", "")]);
        assert!(page(&site, "b/c/").contains("src=\"../../_project/"), "{written}");
        assert_eq!(rules(&site), [""; 0]);
    }
    let text = "![a](@site/../a.png) ![b](@site/.b/b.png) ![c](@site/c.txt)";
    let site = project(&[("content/index.md", text), ("../a.png", ""), (".b/b.png", ""), ("c.txt", "")]);
    assert_eq!(rules(&site), ["dead-link"; 3]);
}

#[test]
fn a_front_page_shows_its_picture_or_says_that_it_is_missing() {
    for image in ["/a.png", "{ src: a.png, alt: A }", "{ file: ./a.png }", "{ light: { src: /a.png } }"] {
        check(&format!("---\nhero:\n  image: {image}\n---\n"), &["src=\"a.png\"", "width=\"160\""], &[], &[]);
    }
    check(
        "---\nhero:\n  image: /gone.png\nfeatures:\n- { icon: ⏰, title: T }\n---\n",
        &["⏰ <strong>"],
        &[],
        &["dead-link"],
    );
}

#[test]
fn a_tag_that_is_opened_in_the_head_of_a_page_ends_there() {
    for head in ["# A <b>title", "# <div>", "# A\n\n> **Complexity**: <b>low\n>\n> **Track**: one"] {
        let html = page(&project(&[("README.md", &format!("{head}\n\nText.\n"))]), "");
        assert!(html.trim_end().ends_with("<p>Text.</p>"), "{head}: {html}");
    }
}

#[test]
fn programs_get_every_place_of_what_people_are_told_once() {
    let text = "{{< map >}} [x](gone.md) ![b](https://a.org/b.svg) <b style=\"x\">y</b>\n\n```zzzz\nz\n```\n";
    let site = project(&[("site.toml", ""), ("content/a.md", text), ("content/a.uk.md", text)]);
    assert_eq!((site.report.diagnostics.len(), told(&site).len()), (10, 5));
    let json: String = site.report.diagnostics.iter().map(Diagnostic::to_json).collect();
    assert!(!json.contains("times") && !json.contains("also at"), "{json}");
}

#[test]
fn people_hear_of_every_kind_that_is_left_out() {
    let site = project(&[("a.md", "{{< a >}} {{< b >}} {{< c >}} {{< d >}} {{< e >}} {{< e >}}")]);
    let text = site_gen::diagnostic::for_people(&site.report.diagnostics, false).concat();
    assert!(text.contains("shortcode `d`") && text.ends_with("(2 times in the site)"), "{text}");
}

#[test]
fn a_site_is_called_by_its_tool_or_its_front_page_and_not_by_a_stray_note() {
    for files in [
        [("notes.md", "x"), ("docs/README.md", "# Relay — messages that arrive, however late")],
        [("README.md", "# How to help"), ("index.md", "# Relay")],
        [("mkdocs.yml", "site_name: Relay # short\ndocs_dir: pages/"), ("pages/index.md", "# Home")],
        [("zensical.toml", "[project]\nsite_name = \"Relay\""), ("docs/index.md", "# Home")],
    ] {
        assert!(page(&project(&files), "").starts_with("Relay|"), "{files:?}");
    }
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
    assert_eq!((site.report.pages, rules(&site)), (1, vec![]));
}

#[test]
fn docs_inside_a_website_are_the_content_and_pages_beside_them_are_told() {
    let site = project(&[
        ("website/docusaurus.config.js", ""),
        ("website/docs/a.md", "Text"),
        ("website/i18n/uk/a.md", ""),
    ]);
    assert!(page(&site, "a/").contains("Text"));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn breadcrumbs_follow_the_navigation_that_the_author_wrote() {
    for navigation in [
        ("docs/SUMMARY.md", "- [Keeping time](ch1/a.md)\n  - [B](ch1/b.md)"),
        ("mkdocs.yml", "nav:\n- Keeping time:\n  - ch1/a.md\n  - ch1/b.md"),
        ("zensical.toml", "[project]\nnav = [{ 'Keeping time' = ['ch1/a.md', 'ch1/b.md'] }]"),
    ] {
        let site = project(&[
            ("templates/page.html", "{% for crumb in breadcrumbs %}{{ crumb.title }}/{% endfor %}"),
            ("book.toml", "[book]\ntitle = 'Book'\nsrc = 'docs'"),
            ("docs/ch1/a.md", "# A"),
            ("docs/ch1/b.md", "# B"),
            navigation,
        ]);
        assert_eq!(page(&site, "ch1/b/").trim(), "Book/Keeping time/", "{navigation:?}");
    }
}

/// A project of one page, beside the configuration of another tool.
fn configured(config: (&str, &str), markdown: &str) -> Generated {
    project(&[config, ("content/index.md", markdown)])
}

#[test]
fn formulas_in_brackets_are_read_where_the_project_asks_for_them() {
    let text = "The \\( a*b*c \\)th, 和\\(xy zw\\)是 `\\(x\\)`\n\n> \\[\n> a % first\n> - b\n> \\]\n> End\n";
    let escaped = text.replace('\\', "\\\\").replace('*', "\\*");
    let mkdocs = ("mkdocs.yml", "markdown_extensions:\n- pymdownx.arithmatex");
    for (config, text, formulas) in [
        (mkdocs, text, 3),
        (
            ("hugo.toml", "[markup.goldmark.extensions.passthrough.delimiters]\ninline = [['\\(', '\\)']]"),
            text,
            3,
        ),
        (("book.toml", "[output.html]\nmathjax-support = true"), &escaped, 3),
        (("book.toml", "[output.html]\nmathjax-support = false"), &escaped, 0),
        (("mkdocs.yml", "# - pymdownx.arithmatex"), text, 0),
        (mkdocs, "See \\[1\\], \\[[2](https://a.org/?b=c)\\] and \\(this\n\nthat\\)", 0),
    ] {
        let site = configured(config, text);
        let html = page(&site, "");
        assert_eq!((html.matches("<math").count(), rules(&site)), (formulas, vec![]), "{config:?}: {html}");
        assert!(!html.contains('$') && html.matches("<blockquote").count() < 2, "{html}");
    }
}

#[test]
fn macros_are_told_but_not_in_code_and_not_the_anchors_that_they_might_make() {
    let config = ("mkdocs.yml", "plugins:\n- macros");
    let site = configured(config, "[a](#made)\n\n{{ table }}\n\n<p>{% if x %}</p>\n\nSince <LAST_VERSION>.");
    assert_eq!(rules(&site), ["unsupported"; 3]);
    assert_eq!(rules(&configured(config, "`{{ a }}` $x^{{2}}$\n\n```\n{% b %}\n```")), [""; 0]);
    check("Write {{ name }} there.", &["{{ name }}"], &[], &[]);
}

#[test]
fn links_into_a_generated_reference_are_their_text_and_are_told() {
    let site =
        configured(("mkdocs.yml", "plugins:\n- mkdocstrings"), "[`Log`][pkg.Log], [int][], a[i][j], [b]");
    assert!(page(&site, "").contains("<code>Log</code>, int, a[i][j], [b]"), "{}", page(&site, ""));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn paragraphs_and_empty_links_may_have_ids() {
    check(
        "[](){#one}\n\n- Text\n{ #two .wide }\n\n[a](#one) [b](#two)\n{x=1}",
        &["<p><span id=\"one\">", "id=\"two\"", "{x=1}"],
        &["wide"],
        &[],
    );
}

#[test]
fn what_no_reader_would_miss_is_not_told() {
    let site = project(&[
        ("README.md", "<b className=\"x\">[a](a.md)</b> {{< badge \"new\" >}}"),
        ("a.md", "# A"),
        ("SECURITY.md", "# Security"),
        ("coverage/report.html", "<script></script>"),
    ]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn copies_in_markdown_link_only_to_files_that_are_there() {
    let site = project(&[("index.md", "# A\n\n[all](b/) [one](b/c.md)"), ("b/c.md", "# C")]);
    assert!(site.output.files["index.md"].ends_with(b"[all](b/index.html) [one](b/c/index.md)\n"));
}

#[test]
fn norwegian_trees_of_files_and_templates_are_known() {
    let text = "[a](/a)\n\n```tree\na\n```\n\n```yaml+jinja\na: 1\n```\n";
    let site = project(&[("en/_index.md", text), ("en/a.md", "# A"), ("no/_index.md", text)]);
    assert_eq!(rules(&site), [""; 0]);
    assert!(site.output.files.contains_key("no/a/index.html"));
}

#[test]
fn drawings_and_long_navigations_speak_the_language_of_their_page() {
    let names: Vec<String> = (0..101).map(|number| format!("content/p{number}.md")).collect();
    let mut files = vec![
        ("site.toml", "language = 'uk'"),
        ("templates/index.html", "{{ nav }}{{ page.html | safe }}"),
        ("content/index.md", "```text\n┌───┐\n│ a │\n└───┘\n```\n"),
    ];
    files.extend(names.iter().map(|name| (name.as_str(), "")));
    let html = page(&project(&files), "");
    assert!(html.contains("Як текст") && html.contains("Усі сторінки (101)"), "{html}");
}

#[test]
fn a_skipped_level_is_one_mistake_whether_its_heading_is_translated_or_moved() {
    let site = project(&[
        ("site.toml", ""),
        ("content/a.md", "# A\n### Log"),
        ("content/a.fr.md", "# A\n\n### Log"),
        ("content/a.uk.md", "# A\n### Журнал"),
    ]);
    assert_eq!(rules(&site), ["skipped-level"]);
}

#[test]
fn a_page_that_asks_for_the_root_is_the_front_page_unless_there_is_one() {
    let intro = ("content/intro.md", "---\nslug: /\n---\n# Intro\n\nWelcome");
    let site = project(&[intro, ("content/b.md", "# B\n\n[back](intro.md)")]);
    assert!(page(&site, "").contains("Welcome") && page(&site, "b/").contains("\"../index.html\""));
    assert!(page(&project(&[intro, ("content/index.md", "# Home")]), "intro/").contains("Welcome"));
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_is_followed_to_a_page_of_the_project_and_to_nothing_else() {
    for (target, is_followed) in
        [("README.md", true), (".notes.md", false), ("key.txt", false), ("../other.md", false)]
    {
        let around = tempfile::tempdir().unwrap();
        let root = around.path().join("project");
        fs::create_dir_all(root.join("content")).unwrap();
        for (name, text) in [("site.toml", ""), ("content/a.md", "# A"), (target, "# Linked")] {
            fs::write(root.join(name), text).unwrap();
        }
        std::os::unix::fs::symlink(root.join(target), root.join("content/index.md")).unwrap();
        let site = generate(&BuildOptions::new(root.join("site.toml")), &Silent).unwrap();
        assert_eq!(page(&site, "").contains("Linked"), is_followed, "{target}");
        assert_eq!(rules(&site).contains(&"symlink"), !is_followed, "{target}");
    }
}

/// The navigation of the first page, with what stands under an entry in brackets.
fn navigation(files: &[(&str, &str)]) -> (String, Generated) {
    let site = project(&[files, &[("templates/index.html", "{{ nav | safe }}")]].concat());
    let html = page(&site, "").replace("<ul>", "(").replace("</ul>", ")").replace("</li><li>", " ");
    (html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect(), site)
}

#[test]
fn a_sidebar_that_is_written_out_is_the_navigation_and_other_pages_follow_it() {
    let scripts = [
        (
            "sidebars.js",
            "module.exports = { docs: [{ label: 'Go', items: ['z/b', /* 'a', */ { type: 'doc', id: 'z/c' }] }] };",
        ),
        (
            "sidebars.ts",
            "const all: Config = { docs: [{ Go: [{ type: 'autogenerated', dirName: 'z' }] }] }\nexport default all",
        ),
        ("sidebars.json", r#"{ "docs": [{ "Go": ["z/b", "z/c", "gone"] }] }"#),
        (
            "astro.config.mjs",
            "f({ no: /['(]/, x: [g({ sidebar: [{ label: `Go`, autogenerate: { directory: 'z' } }] })] })",
        ),
        (
            "docs/.vitepress/config.ts",
            "const more = [{ link: 'c.html' }, ...more]\nexport default { sidebar: { '/z/': go() } }\n\
          function go(): Item[] { return [{ text: '<b>Go</b>', base: '/z/', items: [{ text: 'B', link: 'b' }, ...more] }] }",
        ),
    ];
    let partly =
        ("sidebars.js", "export default { docs: [{ Go: ['z/b'] }, { label: 'Empty', items: computed }] }");
    for script in scripts.into_iter().chain([partly]) {
        let (shown, site) = navigation(&[
            script,
            ("site.toml", "content = 'docs'"),
            ("docs/index.md", "# H"),
            ("docs/a.md", "# A"),
            ("docs/z/01-b.md", "# B"),
            ("docs/z/c.md", "# C"),
        ]);
        let told = Vec::from_iter(script.1.contains("gone").then_some("dead-link"));
        assert_eq!((shown.as_str(), rules(&site)), ("(H(Go(B C) A))", told), "{script:?}");
    }
}

#[test]
fn categories_routes_and_numbers_of_docusaurus_are_followed() {
    let (shown, site) = navigation(&[
        ("docusaurus.config.js", "export default { baseUrl: '/logs/' }"),
        ("docs/index.md", "# H\n\n[a](/docs/a) [b](/logs/docs/z/b) [c](/docs/) [no](/blog/a)"),
        ("docs/a.md", "# A"),
        ("docs/z/1-b.md", "# B"),
        ("docs/z/_category_.json", r#"{ "label": "Go", "position": 1 }"#),
    ]);
    assert_eq!((shown.as_str(), rules(&site)), ("(H(Go A))", vec!["dead-link"]));
}

#[test]
fn a_navigation_may_lead_to_another_site_and_is_told_where_it_leads_nowhere() {
    for list in [
        ("mkdocs.yml", "nav:\n- a.md\n- gone.md\n- Us: https://a.org/x.md\n"),
        ("docs/SUMMARY.md", "\n- [A](a.md)\n- [G](gone.md)\n- [Us](https://a.org/x.md)"),
    ] {
        let (_, site) = navigation(&[("mkdocs.yml", ""), list, ("docs/a.md", "# A")]);
        assert!(page(&site, "").contains("href=\"https://a.org/x.md\""));
        let [problem] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
        assert!(problem.file.ends_with(list.0) && problem.place.as_ref().unwrap().line == 3, "{problem:?}");
    }
}

#[test]
fn a_component_of_any_length_is_told_and_leaves_no_debris() {
    let mdx = "import X from 'x'\n\n";
    for lines in [1, 2_000] {
        check(
            &format!("{mdx}<X\n raw={{`\n{}`}}\n></X>\n", "b() {}\n\n".repeat(lines)),
            &[],
            &["raw", "b()"],
            &["unsupported"],
        );
    }
    check(
        &format!("{mdx}<iframe\n src=\"https://a.org\"\n style={{{{ a: 0 }}}}\n></iframe>\n"),
        &["href=\"https://a.org"],
        &["iframe", "blockquote"],
        &[],
    );
    check(&format!("{mdx}**<X />** <b style={{RED}}>b</b>"), &["<strong>…</strong>"], &[], &["unsupported"]);
}

#[test]
fn imported_pages_code_and_pictures_are_shown() {
    let text = "import P from './_p.mdx'\nimport c from '!!raw-loader!./c.txt'\nimport a from './a.png'\n\n<P />\n\n\
        <CodeBlock>{c}</CodeBlock>\n\n<Image src={a} alt=\"a\" />\n\n<video src={useBaseUrl('/v.mp4')}></video>\n";
    let site = project(&[
        ("docusaurus.config.js", ""),
        ("docs/index.mdx", text),
        ("docs/_p.mdx", "*part*"),
        ("docs/c.txt", "# raw"),
        ("docs/a.png", ""),
        ("static/v.mp4", ""),
    ]);
    assert_eq!((site.report.pages, rules(&site)), (1, vec![]));
    for part in ["<em>part</em>", "># raw", "src=\"a.png\"", "_project/v.mp4"] {
        assert!(page(&site, "").contains(part), "{part}: {}", page(&site, ""));
    }
}

#[test]
fn tabs_have_their_titles_wherever_those_are_written() {
    let titles = ["One</label>", "Two</label>"];
    check(
        "::::tabs\n=== One\n:::tabs\n== Two\na\n== Three\nb\n:::\n=== Four\nc\n::::\n",
        &titles,
        &["=="],
        &[],
    );
    check(
        "<Tabs values={[{ label: 'One', value: 'a' }]}>\n<TabItem value=\"a\">\na\n</TabItem>\n<TabItem value=\"Two\">\nb\n</TabItem>\n</Tabs>\n",
        &titles,
        &[],
        &[],
    );
    check("== One\n", &["== One"], &[], &[]);
}

#[test]
fn what_shortcodes_hold_as_code_is_no_markdown() {
    for (name, more, code, shown) in [
        ("highlight", "sh", "# a", "<pre"),
        ("mermaid", "", "graph TD\nA-->B", "<svg"),
        ("katex", "display", "a\\,b", "<mspace"),
    ] {
        check(
            &format!("{{{{< {name} {more} >}}}}\n{code}\n{{{{< /{name} >}}}}\n\n*after*"),
            &[shown, "<em>after"],
            &["{{"],
            &[],
        );
    }
}

#[test]
fn a_site_has_the_name_and_the_root_that_its_tool_gives_it() {
    for (config, text, folder) in [
        ("hugo.toml", "title = 'Logs'", "content/en"),
        (
            "astro.config.ts",
            "const title = 'Logs';\nexport default f({ a: [g({ title })] })",
            "src/content/docs",
        ),
    ] {
        let site = project(&[
            (config, text),
            (&format!("{folder}/index.md"), "[a](/a/)"),
            (&format!("{folder}/a.md"), ""),
        ]);
        assert!(page(&site, "a/").starts_with("Logs|") && rules(&site).is_empty(), "{config}");
    }
}

#[test]
fn a_language_that_nobody_has_said_is_known_by_its_letters() {
    for (config, text, tag) in [
        ("", "选举领导", "zh"),
        ("", "指導者を選ぶ", "ja"),
        ("", "Вибір лідера", "uk"),
        ("", "A vote", "en"),
        ("language = 'en'", "选举", "en"),
    ] {
        let site = project(&[("site.toml", config), ("content/index.md", &text.repeat(5))]);
        assert!(
            String::from_utf8_lossy(&site.output.files["404.html"])
                .contains(&format!("<html lang=\"{tag}\"")),
            "{text}"
        );
    }
}

#[test]
fn nothing_is_told_of_a_badge_or_of_a_page_that_is_left_out_and_no_hint_is_a_wild_guess() {
    let site = project(&[
        ("index.md", "![CI](https://img.shields.io/x) [a](reference/cli.md)"),
        ("README.md", "<oops>"),
        ("reference/api.md", ""),
    ]);
    assert_eq!(rules(&site), ["same-url", "dead-link"]);
    assert!(!told(&site)[1].hint.as_ref().unwrap().contains("api"));
}

#[test]
fn markdown_finds_nothing_in_a_formula_of_several_lines() {
    for line in ["=", "- b", "> b", "1. b"] {
        for before in ["", "> "] {
            check(
                &format!("$$\na\n{line}\nc\n$$\n*d*")
                    .lines()
                    .map(|line| format!("{before}{line}\n"))
                    .collect::<String>(),
                &["<math", "<em>d"],
                &["$", "<li", "<h"],
                &[],
            );
        }
    }
}

#[test]
fn a_project_with_formulas_means_its_dollar_signs() {
    for text in [
        "$n$th",
        "\\begin{align}\na \\\\\n- b\n\\end{align}",
        "$By - Ax$",
        "$[pos..sz]$",
        "$\nx^2\n$",
        "$\\pi $",
        "import A from 'a'\n\n$x^{2}$",
    ] {
        let site = configured(
            ("mkdocs.yml", "markdown_extensions: [pymdownx.arithmatex]"),
            &format!("{text}\n\n$5-$6 in $A/$B"),
        );
        let html = page(&site, "");
        assert_eq!(
            (html.matches("<math").count(), html.matches('$').count(), rules(&site)),
            (1, 4, vec![]),
            "{html}"
        );
    }
}

#[test]
fn a_formula_with_macros_is_the_one_without() {
    let shown = |files: &[(&str, &str)], text: &str| {
        let site = project(&[files, &[("index.md", text)]].concat());
        assert_eq!(rules(&site), [""; 0], "{text}");
        page(&site, "").split_once("<math").unwrap().1.to_owned()
    };
    let plain = shown(&[], r"$$\frac{\pi}{b}$$");
    assert_eq!(shown(&[], r"$\newcommand{\f}[2]{\frac{#2}{#1}} \def\p{\pi}$ $$\f b\p$$"), plain);
    assert_eq!(shown(&[("macros.tex", r"\def\f#1{\frac{#1}{b}}")], r"$$\f{\pi}$$"), plain);
    assert_eq!(
        shown(&[("book.toml", "macros = 'm.txt'"), ("m.txt", r"\f:\frac{#1}{b}")], r"$$\f\pi$$"),
        plain
    );
    assert_eq!(
        shown(&[], r"$$\def\f#1{\pi#1#1b\pi}\f{a\pi}c$$"),
        shown(&[], r"$$\def\unused{one}\pi a\pi a\pi b\pi c$$")
    );
    let rows = |gap| shown(&[], &format!(r"$$\begin{{matrix}}a{gap} b\end{{matrix}}$$"));
    assert!(
        rows(r"\\[1.5ex]") == rows(r"\\") && rows(r"\cr") == rows(r"\\") && rows(r"\\[1]") != rows(r"\\")
    );
    assert!(shown(&[], r"$$\boxed{\substack{a\\b}} \text{a_b if $x^2$}$$").contains("<msup>"));
    assert_eq!(rows(r"\displaystyle c \\").matches("<mtr").count(), 2);
    for endless in [r"\def\a{\a}\a", r"\def\a#1{\a{#1#1}}\a x"] {
        check(&format!("$${endless}$$\n\n").repeat(1_000), &[], &["<math"], &["math"]);
    }
}

#[test]
fn code_stays_as_it_is_written_but_for_instructions_to_twoslash() {
    check(
        "```text twoslash\ngone\n// ---cut---\nkept\n//---cut-start---\ngone\n// ---cut-end---\ntoo\n```",
        &["kept\ntoo"],
        &["gone"],
        &[],
    );
    check("import A from 'a'\n\n<A>\n  {`f('a');\ni--;`.trim()}\n</A>", &["<pre", "i--;"], &["‘"], &[]);
    check("```md\n<<< @/a.png\n```\n", &["@/a.png"], &["~~~"], &[]);
    check("```text twoslash\n// @noErrors\na\n```\n```text\n// @kept\n```", &["@kept"], &["noErrors"], &[]);
    check("{{< highlight text >}}\n~~~~~~~~\n{{< /highlight >}}\n\n*a*", &["~~~~~~~~", "<em>a"], &[], &[]);
    check(
        "{{< code a >}}\n\n*a*\n\n{{< code text >}}\nb\n{{< /code >}}",
        &["<em>a", "<pre"],
        &[],
        &["unsupported"],
    );
}

#[test]
fn tags_end_as_their_own_tools_let_them() {
    check("<div style=\"text-align: center;\">a</div>", &["align=\"center"], &[], &[]);
    check(
        "{{<hint info>}}\na\n{{</hint>}}\n\n<div v-pre />\n\n## B { data-toc-label=\"<b>k</b>\" }",
        &["id=\"b\""],
        &["{"],
        &[],
    );
    check("import A from 'a'\n\n<A b={\"{\"}>\n\nkept\n\n<A b={\"}\"}>", &["kept"], &[], &[]);
}

#[test]
fn nothing_beside_or_inside_an_imported_page_vanishes_without_a_word() {
    for (line, part) in [("<P /> kept <br/>", ""), ("<P />", "kept\n\n<Q />")] {
        let site = project(&[
            ("docusaurus.config.js", ""),
            ("docs/index.md", &format!("import P from './_p.md'\n\n{line}")),
            ("docs/_p.md", part),
        ]);
        assert!(page(&site, "").contains("kept") && rules(&site).contains(&"unsupported"), "{line}");
    }
}

#[test]
fn a_page_may_be_the_navigation_and_public_files_lie_at_the_root() {
    let (shown, _) = navigation(&[
        ("mkdocs.yml", "  nav_file: n.md"),
        ("docs/index.md", "# H"),
        ("docs/n.md", "- Go\n    - [A](a.md)"),
        ("docs/a.md", ""),
    ]);
    assert_eq!(shown, "(H(Go(A)))");
    let site = project(&[
        ("docs/.vitepress/config.ts", ""),
        ("docs/_a.md", "[p](/p.txt)"),
        ("docs/public/p.txt", ""),
    ]);
    assert!(page(&site, "_a/").contains("\"../p.txt\""));
}

#[test]
fn no_folder_that_is_found_by_its_name_leads_out_of_the_project() {
    for link in ["content/en", "docs/.vitepress"] {
        let (root, outside) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        fs::write(outside.path().join("config.json"), r#"{ "title": "s3cret" }"#).unwrap();
        fs::create_dir(root.path().join(link).parent().unwrap()).unwrap();
        std::os::unix::fs::symlink(&outside, root.path().join(link)).unwrap();
        let options =
            BuildOptions { config_required: false, ..BuildOptions::new(root.path().join("site.toml")) };
        let files = generate(&options, &Silent).unwrap().output.files;
        assert!(files.values().all(|bytes| !String::from_utf8_lossy(bytes).contains("s3cret")), "{link}");
    }
}

#[test]
fn a_ref_finds_the_only_page_whose_path_ends_so() {
    for (written, is_found) in [
        ("b", true),
        ("d/b.md", true),
        ("/c/d/b", true),
        ("e/_index.md", true),
        ("x/b", false),
        ("twice", false),
    ] {
        let site = project(&[
            ("_index.md", &format!("[a]({{{{< relref \"{written}\" >}}}})")),
            ("c/d/b.md", "---\nslug: s\n---\n"),
            ("c/e/_index.md", ""),
            ("c/twice.md", ""),
            ("c/d/twice.md", ""),
        ]);
        assert_eq!(rules(&site).is_empty(), is_found, "{written}");
    }
}

#[test]
fn a_title_in_html_classes_of_a_table_and_a_picture_in_any_shortcode_are_what_they_seem() {
    check("<h1 align=\"center\">Name</h1>\n\ntext\n\n# Later", &["Name|", "Later"], &[], &[]);
    check("|a|\n|-|\n|b|\n{.wide}\n\n{{< own \"a.png\" alt=\"A\" >}}", &["<img"], &["wide"], &[]);
}

#[test]
fn an_arrow_may_stand_in_the_corner_of_a_drawing() {
    for arrow in ["→", "←", "↑", "↓", "►", "▼"] {
        check(&format!("```text\n{}─┐\n│─►\n```", arrow.repeat(3)), &[], &[], &[]);
    }
}

#[test]
fn only_a_link_has_an_address_to_follow() {
    check("<p href=a>b <b href=c>d</b></p>", &["<b>d"], &["href"], &[]);
}

#[test]
fn matters_of_taste_are_told_to_tracks_and_to_whoever_asks_for_them() {
    let page = ("content/index.md", "# A\n### B & C\n![](a.png) <b>[c](#b-c)\n\n```zzzz\nx\n```\n");
    let rules_with = |files: &[(&str, &str)]| {
        let site = project(&[files, &[page, ("content/a.png", "")]].concat());
        rules(&site).join(" ")
    };
    let all = "skipped-level image-alternative unbalanced-tag dead-anchor unknown-language";
    assert_eq!(rules_with(&[("site.toml", "")]), all);
    assert!(rules_with(&[("content/module-1-a.md", "")]).starts_with(all));
    assert_eq!(rules_with(&[]), "");
    assert_eq!(
        rules_with(&[("site.toml", "[rules]\nskipped-level = 'warning'"), ("hugo.toml", "")]),
        "skipped-level"
    );
}

#[test]
fn what_has_one_cause_is_told_once() {
    for (text, cause) in [
        ("[a](../std/a.html) [b](../core/b.html)", "one of 2 links that lead out"),
        ("[a](/api/x/a) [b](api/b.md)", "one of 2 dead links into `api/`"),
        ("[a](d/k.md) [b](d/l.md) [c](d/m.md) [d](d/n.md)", "one of 4 dead links into `d/`"),
        ("[a](gone.md) [b](gone.md#b)", "one of 2 links to `gone.md`"),
        ("[a](#k) [b](#l) [c](#m) [d](#n)", "one of 4 links to headings"),
        ("[a](.github/a.md) [b](code)", "one of 2 such links"),
        ("![a](https://a.org/a.png) ![b](https://b.org/b.png)", "one of 2 images"),
        ("<b style='a'>a</b> <i style='b'>b</i>\n\n<style></style>", "one of 3 styles"),
        ("a <one> b <two>", "one of 2 such tags"),
        ("a <mdi-one /> b <mdi-two class='b' />", "one of 2 icons"),
        ("{{#include a.rs}}\n{{#include b.rs}}", "one of 2 files"),
    ] {
        let site = project(&[("index.md", text), ("d/index.md", ""), ("code/a.rs", "")]);
        let [only] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
        assert!(only.message.contains(cause), "{only:?}");
    }
    assert_eq!(
        rules(&project(&[("index.md", "[a](d/k.md) [b](d/l.md) [c](#m) [d](#n)"), ("d/index.md", "")])).len(),
        4
    );
}

#[test]
fn a_hint_names_no_heading_or_page_that_is_only_a_little_alike() {
    let site = project(&[
        ("index.md", "## Server options\n[a](#client-options) [b](a/cli.md#run)"),
        ("b/cli.md", ""),
    ]);
    assert!(told(&site).iter().all(|found| found.hint.as_ref().is_none_or(|hint| !hint.contains("mean"))));
}

#[test]
fn links_lead_where_their_own_tool_takes_them() {
    let docusaurus = ("docusaurus.config.js", "export default { plugins: [{ routeBasePath: 'more' }] }");
    let hugo = ("hugo.toml", "baseURL = 'https://a.org/logs/'\n[permalinks]\nd = '/:year/:slug'");
    let mkdocs = ("mkdocs.yml", "");
    for (config, folder, link) in [
        (docusaurus, "docs", "d/Far.md"),
        (docusaurus, "docs", "@site/docs/d/Far.md"),
        (docusaurus, "docs", "/docs/d/Far"),
        (docusaurus, "docs", "../d/Far.mdx"),
        (hugo, "content", "/logs/d/far/"),
        (hugo, "content", "/old"),
        (hugo, "content", "/own/"),
        (hugo, "content", "/2020/Far.html"),
        (mkdocs, "docs", "../../docs/d/Far.md"),
        (mkdocs, "docs", "../../../../d/Far/"),
    ] {
        let site = project(&[
            config,
            (&format!("{folder}/a/b.md"), &format!("[x]({link})")),
            (&format!("{folder}/d/Far.md"), "---\naliases: [old]\nurl: /own/\n---\n"),
        ]);
        assert!(page(&site, "a/b/").contains("d/Far/index.html") && rules(&site).is_empty(), "{link}");
    }
}

#[test]
fn files_are_found_from_a_pages_address_by_an_alias_and_among_what_is_static() {
    let text =
        "![a](../a.png) ![b](@art/b.png) [c](/c.pdf) ![d](../../d.png)\n\n```\n{{#include @code/e.rs}}\n```";
    let files = ["content/d/a.png", "src/art/b.png", "static/c.pdf", "static/d.png", "code/e.rs"]
        .map(|file| (file, "x"));
    let site = project(&[&files[..], &[("hugo.toml", ""), ("content/d/p.md", text)]].concat());
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn what_is_brought_in_finds_its_pictures_and_pages_beside_itself() {
    for (config, line) in [
        ("docusaurus.config.js", "import P from './parts/_p.md'\n\n<P />"),
        ("docs/.vitepress/config.ts", "<!--@include: ./parts/_p.md{2,}-->"),
        ("mkdocs.yml", "{% include-markdown \"parts/_p.md\" %}"),
    ] {
        let part = ("docs/parts/_p.md", "\n![a](a.png) ![b](../../b.png) [c](c.md)");
        let site = project(&[
            (config, ""),
            ("docs/index.md", line),
            part,
            ("docs/parts/a.png", ""),
            ("b.png", ""),
            ("docs/parts/c.md", ""),
        ]);
        assert_eq!(rules(&site), [""; 0], "{line}");
        assert!(page(&site, "").contains("src=\"parts/a.png\""), "{line}");
    }
}

#[test]
fn headings_are_found_whatever_a_tool_makes_of_their_signs() {
    let text = "# The Title\n## $id\n## Café: a/b\n## 选举\n\n<h3>In <b>HTML</b></h3>\n<p name=\"p\">p</p>\n\n\
        [a](#$id) [b](#cafe_a_b) [c](#in-html) [d](#p) [e](#_top) [f](#user-content-p) [g](#_1)";
    check(text, &["#id\">a", "#café-ab\">b", "id=\"in-html\"", "id=\"p\""], &[], &[]);
    check("<Options of=\"a\" />\n\n[a](#made)", &[], &[], &["unsupported"]);
}

#[test]
fn a_link_that_a_translator_left_finds_the_translated_heading() {
    let site = project(&[("a.md", "# A\n## Log"), ("a.uk.md", "# А\n## Журнал\n[x](#log)")]);
    assert!(page(&site, "uk/a/").contains("#журнал\">x") && rules(&site).is_empty());
}

#[test]
fn an_entry_of_a_sidebar_may_name_a_heading_and_is_told_where_it_names_nothing() {
    let script = "export default { sidebar: [{ text: 'A', link: '/a' }, { text: 'Size', link: '/a#log-size' },\n{ text: 'G', link: '/gone' }] }";
    let (shown, site) = navigation(&[
        ("docs/.vitepress/config.ts", script),
        ("docs/index.md", "# H"),
        ("docs/a.md", "## log.size"),
    ]);
    assert_eq!(shown, "(H(A Size))");
    assert!(page(&site, "").contains("a/index.html#logsize"));
    let [problem] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
    assert!(problem.message.contains("`/gone`") && problem.place.as_ref().unwrap().line == 2);
}

#[test]
fn hidden_pages_are_published_and_not_listed() {
    for said in ["bookHidden: true", "toc_hide: true", "build: { list: never }", "sidebar: { hidden: true }"]
    {
        let hidden = format!("---\n{said}\n---\n# B");
        let next = ("templates/page.html", "{{ page.title }} {% if next %}{{ next.title }}{% endif %}");
        let (shown, site) =
            navigation(&[next, ("_index.md", "# H"), ("a.md", "# A"), ("b.md", &hidden), ("c.md", "# C")]);
        assert_eq!(
            (shown.as_str(), page(&site, "a/").trim(), page(&site, "b/").trim()),
            ("(H(A C))", "A C", "B"),
            "{said}"
        );
    }
}

#[test]
fn breadcrumbs_name_parts_that_have_no_page() {
    let site = project(&[
        ("templates/page.html", "{% for crumb in breadcrumbs %}{{ crumb.title }}/{% endfor %}"),
        ("mkdocs.yml", "site_name: Book\nnav:\n- Begin:\n  - a.md\n  - misc/b.md"),
        ("docs/a.md", ""),
        ("docs/misc/b.md", ""),
    ]);
    assert_eq!(page(&site, "misc/b/").trim(), "Book/Begin/");
}

#[test]
fn translations_of_docusaurus_are_pages_with_the_same_navigation() {
    let folder = "i18n/uk/docusaurus-plugin-content-docs/current";
    let site = project(&[
        ("templates/page.html", "{{ nav | safe }}{{ page.html | safe }}"),
        ("docusaurus.config.js", ""),
        ("sidebars.js", "export default { docs: [{ Begin: ['b', 'a'] }] }"),
        ("docs/a.md", "# A"),
        ("docs/b.md", "# B"),
        ("static/p.png", ""),
        (&format!("{folder}/a.md"), "# Перша\n\n[b](/docs/b) ![p](../../../../static/p.png) [x](gone.md)"),
    ]);
    let html = page(&site, "uk/a/");
    assert!(
        html.contains("<span>Begin")
            && html.contains(">Перша</a>")
            && html.contains("\"../b/index.html\">b<"),
        "{html}"
    );
    let [problem] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
    assert!(std::path::Path::new(&problem.file).ends_with(format!("{folder}/a.md")), "{problem:?}");
}

#[test]
fn each_language_may_have_a_sidebar_of_its_own() {
    let script = "export default { srcDir: 'src', a: { sidebar: [{ text: 'Begin', items: [{ link: '/a' }] }] },\n\
        uk: { sidebar: [{ text: 'Початок', items: [{ link: '/uk/a' }] }] } }";
    let nav = ("templates/page.html", "{{ nav | safe }}");
    let site = project(&[nav, (".vitepress/config.ts", script), ("src/a.md", "# A"), ("src/uk/a.md", "# Б")]);
    for (folder, own, other) in [("a/", "Begin", "Початок"), ("uk/a/", "Початок", "Begin")] {
        assert!(
            page(&site, folder).contains(own) && !page(&site, folder).contains(other),
            "{}",
            page(&site, folder)
        );
    }
}

#[test]
fn an_outline_has_formulas_in_plain_characters() {
    let outline = ("templates/index.html", "{% for entry in page.toc %}{{ entry.text | safe }};{% endfor %}");
    let site = project(&[
        outline,
        ("index.md", "# A\n## In $O(n^2)$\n## $\\alpha_i \\le \\frac{1}{n+1}$\n## $5 or $6"),
    ]);
    assert_eq!(page(&site, "").trim(), "In O(n²);α_i≤1/(n+1);$5 or $6;");
}

#[test]
fn one_line_ends_two_boxes_unless_the_outer_one_has_its_own() {
    let boxes = "::: details\n::: tip\na\n:::\n";
    check(&format!("{boxes}\n## After\n::: tip\nb\n:::\n"), &["</details>\n<h2"], &[], &[]);
    check(&format!("{boxes}inside\n:::\n"), &["inside</p>\n</details>"], &[":::"], &[]);
    let tabs = "::: tip\n::: tabs\n== A\n::: code-group\n```\na\n```\n== B\n::: code-group\n```\nb\n```\n:::\n\n## After";
    check(tabs, &[">B</label>"], &["=="], &[]);
    check("::: tip\na\n\n## Taken in", &[], &[], &["unbalanced-tag"]);
    check("<Tabs>\n<TabItem label=\"A\">\na\n</TabItem></Tabs>\n\n## B", &["</div>\n<h2"], &[], &[]);
}

#[test]
fn no_heading_in_html_lies_in_another() {
    let html = page(&project(&[("index.md", "<h2><div><h2><h2>a\n\nb")]), "");
    assert_eq!((html.matches("<h2").count(), html.matches("</h2").count()), (1, 1), "{html}");
}

#[test]
fn what_a_component_of_vue_holds_is_shown() {
    let text =
        "<script setup>\nimport A from 'a'\n</script>\n\n<Team>\n<template #lead>Words</template>\n</Team>\n";
    let site = project(&[("docs/.vitepress/config.ts", ""), ("docs/index.md", text), ("docs/README.md", "")]);
    assert!(page(&site, "").contains("Words") && !page(&site, "").contains("Team"));
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn code_is_code_in_a_themes_shortcode_in_a_component_and_across_lines() {
    check("{{< codeblock lang=\"sh\" >}}\n# a <b>\n{{< /codeblock >}}", &["<pre"], &["<h1"], &[]);
    check(
        "import A from 'a'\n\n<Code code={`a\nb`} lang=\"text\" />\n\n`c\n{d}` `{e}\nf` {}",
        &["a\nb", "c {d}", "{e} f"],
        &[],
        &[],
    );
    assert_eq!(rules(&configured(("hugo.toml", ""), "```\nv{{< version >}}\n```")), ["unsupported"]);
}

#[test]
fn a_page_of_a_folder_lists_its_pages_where_it_asks_for_that_or_says_nothing() {
    for text in ["---\ntitle: H\n---\n", "Hi\n\n{{% children %}}", "import D from 'd'\n\n<DocCardList />"] {
        let site = project(&[("index.md", text), ("a.md", "# A")]);
        assert!(page(&site, "").contains("a/index.html\">A<") && rules(&site).is_empty(), "{text}");
    }
}

#[test]
fn pages_that_share_an_address_in_their_own_tool_are_all_published() {
    let post = "---\nslug: report\n---\n";
    let alias = ("content/a/_index.md", "---\naliases: [/2020]\n---\n");
    let site = project(&[
        ("hugo.toml", ""),
        ("content/2020.md", post),
        ("content/2021.md", post),
        ("content/a.md", "Leaf"),
        alias,
    ]);
    assert_eq!(rules(&site), [""; 0]);
    assert!(page(&site, "a-2/").contains("Leaf"));
}

#[test]
fn a_page_may_be_a_file_in_one_language_and_a_folder_in_another() {
    let site = project(&[("en/a/index.md", "# A"), ("en/b.md", ""), ("uk/a.md", "# А"), ("uk/b.md", "")]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_themes_shortcode_brings_in_its_file_or_is_told() {
    let text = "{{< include \"samples/a.txt\" >}}\n\n{{% readfile file=\"/part.md\" %}}\n\n{{< include \"gone.txt\" >}}";
    let site = project(&[
        ("hugo.toml", ""),
        ("content/_index.md", text),
        ("static/samples/a.txt", "# raw"),
        ("part.md", "*part*"),
    ]);
    assert!(page(&site, "").contains("># raw") && page(&site, "").contains("<em>part"));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn imports_classes_and_strings_leave_no_debris() {
    check(
        "import A from 'a'\n\n<!-- keep -->\nimport B from \"b\";\n\n{\"[{ x\"} and }",
        &["[{ x and }"],
        &["import"],
        &[],
    );
    check("{.wide}\n\n![a](a.png) {#b}\n\n[b](#b)", &["id=\"b\""], &["{"], &[]);
}

#[test]
fn a_part_without_a_name_puts_nothing_under_the_page_before_it() {
    let (shown, _) = navigation(&[
        ("mkdocs.yml", "site_name: H\nnav:\n- a.md\n- '':\n  - b.md"),
        ("docs/a.md", ""),
        ("docs/b.md", ""),
    ]);
    assert_eq!(shown, "(H(A B))");
}

#[test]
fn a_table_under_the_title_loses_no_row_to_the_metadata() {
    let glossary = "# A\n\n| Term | Means |\n|-|-|\n| lease | a promise |\n| lifetime | how long |\n| time to live | the same |";
    check(glossary, &["<table", "a promise", "how long"], &[], &[]);
    let facts = ("templates/index.html", "{% for field in page.metadata %}{{ field.label }};{% endfor %}");
    let track = "# A\n\n| What | Is |\n|-|-|\n| Time | 5 min |\n| Level | low |\n| Needs | a shell |";
    assert_eq!(page(&project(&[facts, ("index.md", track)]), "").trim(), "Time;Level;Needs;");
}

#[test]
fn vitepress_may_publish_a_folder_at_the_root() {
    let script = "export default { rewrites: { 'en/:a*': ':a*' }, sidebar: [{ text: 'Go', base: '/d/my-', items: [{ link: 'a' }] }] }";
    let pages = [("en/d/my-a.md", "# A"), ("next/a.md", "[b](/b)"), ("next/b.md", "")];
    assert_eq!(rules(&project(&[&pages[..], &[(".vitepress/config.ts", script)]].concat())), [""; 0]);
}

#[test]
fn a_film_in_a_component_is_a_link_and_an_outline_is_there_anyway() {
    check(
        "<LiteYouTube id=\"a1\" title=\"Talk\" />\n\n<TOCInline toc=\"a\" />",
        &["youtu.be/a1", "Talk"],
        &[],
        &[],
    );
}

#[test]
fn a_file_with_script_in_a_project_is_told_only_where_a_link_misses_it() {
    for (text, told) in [("Open `a.html`.", vec![]), ("[a](b/a.html)", vec!["dead-link", "raw-html"])] {
        assert_eq!(rules(&project(&[("README.md", text), ("b/a.html", "<script></script>")])), told);
    }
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
fn hugos_pages_in_html_are_left_out_and_told_once() {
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
fn a_relative_alias_of_hugo_lies_beside_its_page() {
    let site = project(&[
        ("hugo.toml", ""),
        ("content/news/x.md", "---\naliases: [first, ../second, /third]\n---\n"),
        ("content/news/y/index.md", "---\naliases: [fourth]\n---\n[x](/news/first/)"),
    ]);
    for folder in ["news/first/", "second/", "third/", "news/fourth/"] {
        assert!(site.output.files.contains_key(&format!("{folder}index.html")), "{folder}");
    }
    assert!(!site.output.files.contains_key("first/index.html") && rules(&site).is_empty());
}

#[test]
fn a_link_by_hugos_pattern_finds_its_page_by_date_and_slug_or_title() {
    for (link, folder) in [
        ("/news/2023/05/launch/", "2023-05-01-x"),
        ("/news/2021/06/whats-new/", "b"),
        ("/news/2022/06/whats-new/", "c"),
    ] {
        let site = project(&[
            ("hugo.toml", "[permalinks]\nnews = '/:section/:year/:month/:slug/'"),
            ("content/a.md", &format!("[x]({link})")),
            ("content/news/2023-05-01-x/index.md", "---\nslug: launch\n---\n"),
            ("content/news/b.md", "---\ntitle: What's New\ndate: 2021-06-02\n---\n"),
            ("content/news/c.md", "+++\ntitle = \"What's New\"\ndate = 2022-06-02\n+++\n"),
        ]);
        assert!(page(&site, "a/").contains(&format!("news/{folder}/index.html")), "{link}");
    }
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
fn a_summary_in_a_folder_of_another_tool_is_no_navigation() {
    let site = project(&[
        ("hugo.toml", ""),
        ("content/old/SUMMARY.md", "- [A](a.md)\n- [Gone](gone.md)"),
        ("content/old/a.md", "# A"),
    ]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_page_that_links_and_the_navigation_miss_is_told_once() {
    for list in
        [("mkdocs.yml", "nav:\n- a.md\n- gone.md"), ("docs/SUMMARY.md", "- [A](a.md)\n- [G](gone.md)")]
    {
        let site = project(&[("mkdocs.yml", ""), list, ("docs/a.md", "[g](gone.md)")]);
        assert_eq!((site.report.diagnostics.len(), rules(&site)), (2, vec!["dead-link"]));
    }
}

#[test]
fn docusaurus_without_its_docs_is_only_told_where_to_run() {
    let site = project(&[
        ("docusaurus.config.js", "export default {}"),
        ("sidebars.js", "export default { docs: ['a'] }"),
        ("../docs/a.md", "# A"),
        ("versioned_docs/version-1/a.md", "[gone](gone.md)"),
    ]);
    let [problem] = &told(&site)[..] else { panic!("{:?}", told(&site)) };
    assert!(problem.message.contains("`../docs/`"));
    assert!(!site.output.files.keys().any(|name| name.starts_with("versioned_docs")));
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
fn a_numbered_address_is_one_that_no_page_has() {
    let [shared, numbered, plain] =
        ["x", "a-1", "a"].map(|slug| format!("---\nslug: {slug}\n---\nAt {slug}."));
    let site = project(&[
        ("hugo.toml", ""),
        ("content/a.md", &shared),
        ("content/b.md", &shared),
        ("content/c.md", &numbered),
        ("content/d.md", &plain),
    ]);
    assert_eq!(rules(&site), [""; 0]);
    for (folder, text) in [("a-2/", "At x."), ("b/", "At x."), ("a-1/", "At a-1."), ("a/", "At a.")] {
        assert!(page(&site, folder).contains(text), "{folder}");
    }
}
