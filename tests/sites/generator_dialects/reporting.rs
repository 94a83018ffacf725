//! Tests which problems are reported to authors and which are suppressed.

use super::*;

#[test]
fn unsupported_syntax_is_reported_once_per_site_with_a_count() {
    let site = project(&[("a.md", "{{< map 1 >}} {{< map 2 >}}"), ("b.md", "{{% map 3 %}} {{< poll >}}")]);
    assert_eq!(rules(&site), ["unsupported"; 2]);
    assert!(shown_diagnostics(&site)[0].message.contains("3 times"));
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

#[test]
fn components_are_reported_and_their_imports_are_no_prose() {
    check("<Poll title=\"Hi\" />\n\n<Video id=\"x\" />\n", &["Hi"], &["<video"], &["unsupported"; 2]);
    check("Words\n\nimport A from 'a'\n\n## B {#c}\n", &["id=\"c\""], &["import"], &[]);
    check("```js\nimport A from 'a'\n```\n\n{braces}", &["import", "{braces}"], &[], &[]);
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
fn a_family_of_components_leaves_no_holes_in_sentences_and_is_reported_once() {
    let text =
        "A <Terms.Quorum /> of <Terms.Node text={<b>servers</b>} /> may <Terms.Vote>elect</Terms.Vote>.";
    let site = project(&[("index.mdx", text)]);
    assert!(page(&site, "").contains("A Quorum of servers may elect."));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn pages_in_another_markup_are_reported_unless_they_are_downloads() {
    let site = project(&[("index.md", "[c](c.ipynb)"), ("a.rst", ""), ("b.rst", ""), ("c.ipynb", "")]);
    assert_eq!(rules(&site), ["unsupported"]);
    assert!(shown_diagnostics(&site)[0].message.contains("2 times"));
}

#[test]
fn styles_that_are_left_out_are_reported_once() {
    let site = project(&[("index.md", &"<p style=\"margin: 0\">a</p>\n\n".repeat(3))]);
    assert_eq!(rules(&site), ["raw-html"]);
}

#[test]
fn machine_output_lists_every_location_of_a_grouped_diagnostic() {
    let text = "{{< map >}} [x](gone.md) ![b](https://a.org/b.svg) <b style=\"x\">y</b>\n\n```zzzz\nz\n```\n";
    let site = project(&[("site.toml", ""), ("content/a.md", text), ("content/a.uk.md", text)]);
    assert_eq!((site.report.diagnostics.len(), shown_diagnostics(&site).len()), (10, 5));
    let json: String = site.report.diagnostics.iter().map(Diagnostic::to_json).collect();
    assert!(!json.contains("times") && !json.contains("also at"), "{json}");
}

#[test]
fn every_kind_of_omission_is_reported() {
    let site = project(&[("a.md", "{{< a >}} {{< b >}} {{< c >}} {{< d >}} {{< e >}} {{< e >}}")]);
    let text = site_gen::diagnostic::for_people(&site.report.diagnostics, false).concat();
    assert!(text.contains("shortcode `d`") && text.contains("(2 times in the site)"), "{text}");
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
fn macros_are_reported_but_not_in_code_and_not_the_anchors_that_they_might_make() {
    let config = ("mkdocs.yml", "plugins:\n- macros");
    let site = configured(config, "[a](#made)\n\n{{ table }}\n\n<p>{% if x %}</p>\n\nSince <LAST_VERSION>.");
    assert_eq!(rules(&site), ["unsupported"; 3]);
    assert_eq!(rules(&configured(config, "`{{ a }}` $x^{{2}}$\n\n```\n{% b %}\n```")), [""; 0]);
    check("Write {{ name }} there.", &["{{ name }}"], &[], &[]);
}

#[test]
fn links_into_a_generated_reference_are_their_text_and_are_reported() {
    let site =
        configured(("mkdocs.yml", "plugins:\n- mkdocstrings"), "[`Log`][pkg.Log], [int][], a[i][j], [b]");
    assert!(page(&site, "").contains("<code>Log</code>, int, a[i][j], [b]"), "{}", page(&site, ""));
    assert_eq!(rules(&site), ["unsupported", "lost-url"]);
}

#[test]
fn harmless_omissions_are_not_reported() {
    let site = project(&[
        ("README.md", "<b className=\"x\">[a](a.md)</b> {{< badge \"new\" >}}"),
        ("a.md", "# A"),
        ("SECURITY.md", "# Security"),
        ("coverage/report.html", "<script></script>"),
    ]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_navigation_may_lead_to_another_site_and_is_reported_where_it_leads_nowhere() {
    for list in [
        ("mkdocs.yml", "nav:\n- a.md\n- gone.md\n- Us: https://a.org/x.md\n"),
        ("docs/SUMMARY.md", "\n- [A](a.md)\n- [G](gone.md)\n- [Us](https://a.org/x.md)"),
    ] {
        let (_, site) = navigation(&[("mkdocs.yml", ""), list, ("docs/a.md", "# A")]);
        assert!(page(&site, "").contains("href=\"https://a.org/x.md\""));
        let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
        assert!(
            problem.file.replace('\\', "/").ends_with(list.0) && problem.place.as_ref().unwrap().line == 3,
            "{problem:?}"
        );
    }
}

#[test]
fn a_component_of_any_length_is_reported_and_leaves_no_debris() {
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
        &["blocked-resource"],
    );
    check(&format!("{mdx}**<X />** <b style={{RED}}>b</b>"), &["<strong>…</strong>"], &[], &["unsupported"]);
}

#[test]
fn a_badge_is_a_note_an_omitted_page_is_not_checked_and_no_hint_is_a_wild_guess() {
    let site = project(&[
        ("index.md", "![CI](https://img.shields.io/x) [a](reference/cli.md)"),
        ("README.md", "<oops>"),
        ("reference/api.md", ""),
    ]);
    assert_eq!(rules(&site), ["same-url", "blocked-resource", "dead-link"]);
    assert_eq!(shown_diagnostics(&site)[1].severity, site_gen::Severity::Note);
    assert!(!shown_diagnostics(&site)[2].hint.as_ref().unwrap().contains("api"));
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
fn style_advice_is_given_for_tracks_and_on_request() {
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
fn diagnostics_with_the_same_cause_are_grouped() {
    for (text, cause) in [
        ("[a](../std/a.html) [b](../core/b.html)", "one of 2 links that point outside the content folder"),
        ("[a](/api/x/a) [b](api/b.md)", "one of 2 dead links into `api/`"),
        ("[a](d/k.md) [b](d/l.md) [c](d/m.md) [d](d/n.md)", "one of 4 dead links into `d/`"),
        ("[a](gone.md) [b](gone.md#b)", "one of 2 links to `gone.md`"),
        ("[a](#k) [b](#l) [c](#m) [d](#n)", "one of 4 links to missing headings"),
        ("[a](.github/a.md) [b](code)", "one of 2 such links"),
        ("![a](https://a.org/a.png) ![b](https://b.org/b.png)", "one of 2 images"),
        ("<b style='a'>a</b> <i style='b'>b</i>\n\n<style></style>", "one of 3 styles"),
        ("a <one> b <two>", "one of 2 unknown tags"),
        (
            "a <mdi-one /> b <mdi-two class='b' />",
            "icons from other generators are not supported and are omitted (2 times",
        ),
        ("{{#include a.rs}}\n{{#include b.rs}}", "one of 2 failed includes"),
    ] {
        let site = project(&[("index.md", text), ("d/index.md", ""), ("code/a.rs", "")]);
        let [only] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
        assert!(only.message.contains(cause), "{only:?}");
    }
    assert_eq!(
        rules(&project(&[("index.md", "[a](d/k.md) [b](d/l.md) [c](#m) [d](#n)"), ("d/index.md", "")])).len(),
        4
    );
}

#[test]
fn a_hint_suggests_no_heading_or_page_that_is_only_slightly_similar() {
    let site = project(&[
        ("index.md", "## Server options\n[a](#client-options) [b](a/cli.md#run)"),
        ("b/cli.md", ""),
    ]);
    assert!(
        shown_diagnostics(&site)
            .iter()
            .all(|found| found.hint.as_ref().is_none_or(|hint| !hint.contains("mean")))
    );
}

#[test]
fn an_entry_of_a_sidebar_may_name_a_heading_and_is_reported_where_it_names_nothing() {
    let script = "export default { sidebar: [{ text: 'A', link: '/a' }, { text: 'Size', link: '/a#log-size' },\n{ text: 'G', link: '/gone' }] }";
    let (shown, site) = navigation(&[
        ("docs/.vitepress/config.ts", script),
        ("docs/index.md", "# H"),
        ("docs/a.md", "## log.size"),
    ]);
    assert_eq!(shown, "(H(A Size))");
    assert!(page(&site, "").contains("a/index.html#logsize"));
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert!(problem.message.contains("`/gone`") && problem.place.as_ref().unwrap().line == 2);
}

#[test]
fn a_themes_shortcode_includes_its_file_or_is_reported() {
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
fn a_file_with_script_in_a_project_is_reported_only_where_a_link_misses_it() {
    for (text, expected_rules) in [("Open `a.html`.", vec![]), ("[a](b/a.html)", vec!["raw-html"])] {
        assert_eq!(
            rules(&project(&[("README.md", text), ("b/a.html", "<script></script>")])),
            expected_rules
        );
    }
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
fn a_page_that_links_and_the_navigation_miss_is_reported_once() {
    for list in
        [("mkdocs.yml", "nav:\n- a.md\n- gone.md"), ("docs/SUMMARY.md", "- [A](a.md)\n- [G](gone.md)")]
    {
        let site = project(&[("mkdocs.yml", ""), list, ("docs/a.md", "[g](gone.md)")]);
        assert_eq!((site.report.diagnostics.len(), rules(&site)), (2, vec!["dead-link"]));
    }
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

#[test]
fn a_link_with_an_unknown_part_is_text_and_reported_once() {
    for link in [
        "[*source*][s]\n\n[s]: <{{% param repo %}}/tree/x>",
        "[*source*][s]\n\n[s]:\n  <{{% param repo %}}/tree/x>",
        "[*source*]({{< repo >}}/tree/x)",
        "The <a href=\"{{< repo >}}/tree/x\">*source*</a>",
    ] {
        check_in(HUGO, link, &["<em>source</em>"], &["<a", "</a", "tree", "\u{2063}"], &["shortcode"]);
    }
}

#[test]
fn nothing_is_reported_where_nothing_is_lost() {
    check_in(HUGO, "{{< row gap=2 >}}\nwords\n{{< /row >}}\n", &["words"], &["row"], &[]);
    check_in(HUGO, "{{< row who=Ann >}}\nwords\n{{< /row >}}\n", &["words"], &[], &["only its text"]);
    check_in(HUGO, "Version {{< newest >}}\n", &[], &[], &["is omitted"]);
}

#[test]
fn terminal_output_reports_each_cause_once() {
    let site = project(&[
        ("mkdocs.yml", "site_name: Site\nplugins: [macros]\nnav:\n  - index.md\n  - cli/README.md\n"),
        (
            "docs/index.md",
            "# A\n\n[a](cli/a.md) [b](cli/b.md) [c](cli/)\n\n<a href=\"{{ s.url }}\">{{ s.name }}</a>\n",
        ),
    ]);
    let mut rules = rules(&site);
    rules.sort_unstable();
    assert_eq!(rules, ["dead-link", "unsupported"], "{:#?}", shown_diagnostics(&site));
}

#[test]
fn lost_styling_is_a_note_but_a_warning_in_a_track() {
    let styled = "<p style=\"margin: 0\">a <i class=\"fa fa-bars\"></i> <svg height=\"16\"></svg> List<int></p>\n\n<style></style>\n";
    let site = project(&[("index.md", styled)]);
    assert!(
        !site.report.failed(true) && shown_diagnostics(&site).len() == 4,
        "{:#?}",
        shown_diagnostics(&site)
    );
    let [notes] = &site_gen::diagnostic::for_people(&site.report.diagnostics, false)[..] else { panic!() };
    assert_eq!(notes.lines().filter(|line| line.contains("index.md:")).count(), 4, "{notes}");
    assert_eq!(project(&[("module-1.1-a.md", styled)]).report.warnings(), 5);
    for lost in
        ["<script>a()</script>", "<svg height=\"400\"></svg>", "<b onclick=\"a()\">b</b>", "<Chart />"]
    {
        assert_eq!(project(&[("index.md", lost)]).report.warnings(), 1, "{lost}");
    }
}

#[test]
fn the_most_frequent_losses_are_reported_first_and_in_the_original() {
    let text = "<A />\n\n<B />\n\n<C />\n\n<D />\n\n<D />\n";
    let site = project(&[("de/x.mdx", text), ("x.mdx", text)]);
    let first = &site_gen::diagnostic::for_people(&site.report.diagnostics, false)[0];
    assert!(first.contains("`<D>`") && !first.contains("de/x"), "{first}");
}

#[test]
fn a_mistake_of_a_front_page_is_reported_in_its_front_matter() {
    let site = project(&[("index.md", "---\nhero:\n  image: gone.png\n---\n\ntext\n")]);
    assert_eq!(shown_diagnostics(&site)[0].place.as_ref().map(|place| place.line), Some(3));
}

#[test]
fn a_fence_that_swallows_the_ends_of_boxes_is_the_one_mistake() {
    check_in(
        MDX,
        "<Tabs>\n<TabItem>\n````\na\n</TabItem>\n</Tabs>\n\n## B\n",
        &[],
        &[],
        &["this code fence"],
    );
    check_in(VITEPRESS, "::: code-group\n```\na\n```\n\n## B\n", &[], &[], &[]);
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
        check_in((MKDOCS.0, config, MKDOCS.2), text, &[], &[], &[expected_messages]);
    }
}

#[test]
fn a_box_of_an_unknown_name_keeps_its_title_and_is_one_kind() {
    let site = project(&[("index.md", "::: card One\na\n:::\n\n::: card Two {.wide}\nb\n:::\n")]);
    assert!(
        page(&site, "").contains(">Two</p>") && shown_diagnostics(&site).len() == 1,
        "{:?}",
        shown_diagnostics(&site)
    );
}

#[test]
fn an_image_with_script_is_reported_as_that_wherever_its_tool_keeps_it() {
    for (config, page, picture) in
        [("hugo.toml", "content/a.md", "static/i/a.svg"), (".vitepress/config.js", "a.md", "public/i/a.svg")]
    {
        let site = project(&[(config, ""), (page, "![a](/i/a.svg)"), (picture, "<svg><script/></svg>")]);
        assert_eq!((rules(&site)[0], site.report.failed(true)), ("raw-html", true), "{config}");
    }
}

#[test]
fn working_syntax_is_not_reported() {
    check_in(
        MKDOCS,
        "See [a](./#1-0), /a$/ or /^\\b$/.\n\n##1.0 {#1-0}\n",
        &["href=\"#1-0\"", "/a$/"],
        &[],
        &[],
    );
    check_in(MDBOOK, "```text,hidelines=~\n~one\ntwo\n```\n", &["two"], &["one"], &[]);
    check_in((MKDOCS.0, "nav:\n- All: a/0*.md\n- page.md\n", "docs/page.md"), "a", &[], &[], &["`a/0*.md`"]);
    let front = ("src/pages/index.js", "export default () => <Redirect to=\"/a\" />");
    assert_eq!(rules(&project(&[(DOCUSAURUS.0, ""), ("docs/a.md", ""), front])), [""; 0]);
}

#[test]
fn a_folder_that_the_navigation_and_a_link_miss_is_reported_once_at_its_own_line() {
    let config = ("mkdocs.yml", "nav:\n- fastapi/index.md\n- API: api/\n");
    let site = project(&[config, ("docs/fastapi/index.md", "[a](../api/index.md)")]);
    let entry = site.report.diagnostics.iter().find(|diagnostic| diagnostic.file.ends_with(".yml")).unwrap();
    assert_eq!((shown_diagnostics(&site).len(), entry.place.as_ref().unwrap().line), (1, 3));
}
