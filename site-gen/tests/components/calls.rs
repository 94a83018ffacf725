//! Tests the syntax, arguments, and diagnostics of component calls.

use site_gen::{BuildOptions, Severity, Silent};

use crate::support::Project;
use crate::support::site_in_memory::{Built, assert_contains, built, line, native};

const SINCE: (&str, &str) =
    ("templates/components/since.html", "<span class=\"since\">New in {{ version }}</span>\n");

const PANEL: (&str, &str) = (
    "templates/components/side-panel.html",
    "<div class=\"panel\">\n\n    <b>{{ title | default(value=\"\") }}</b>\n    {{ body }}\n</div>\n",
);

fn home(built: &Built) -> &str {
    built.text("index.html")
}

fn assert_unpublished(built: &Built, word: &str) {
    assert!(built.0.output.files.contains_key("index.html"), "{:#?}", built.problems());
    for (name, bytes) in &built.0.output.files {
        assert!(!String::from_utf8_lossy(bytes).to_lowercase().contains(word), "{name}");
    }
}

#[test]
fn every_syntax_calls_the_same_template() {
    for page in [
        "{{< side-panel title=\"Tides\" >}}\nVery *deep*.\n{{< /side-panel >}}",
        "{{% side_panel title=`Tides` %}}Very *deep*.{{% /side_panel %}}",
        "<SidePanel\n  title={'Tides'}\n>\n    Very *deep*.\n</SidePanel>",
        "<side-panel :title=\"'Tides'\">Very *deep*.</side-panel>",
        "::: side-panel Tides\nVery *deep*.\n:::",
        ":::side-panel[Tides]\nVery *deep*.\n:::",
        "1. Step\n\n   <SidePanel title=\"Tides\">\n   Very *deep*.\n   </SidePanel>",
        "> ::: side-panel title=Tides\n> Very *deep*.\n> :::",
    ] {
        let site = native("", page, &[PANEL]).passing_strict();
        assert_contains(home(&site), &["class=\"panel\"> <b>Tides</b>\n<p>Very <em>deep</em>.</p>\n</div>"]);
    }
}

#[test]
fn an_inline_call_stays_in_its_paragraph_heading_or_cell() {
    let page = "Locks {{< since version=2.10 >}} open.\n\n## Gates <Since version=\"3\" />\n\n\
                | A |\n|---|\n| <Since version=\"4|5\" /> |";
    let site = native("", page, &[SINCE]).passing_strict();
    assert_contains(
        home(&site),
        &[
            "<p>Locks <span class=\"since\">New in 2.10</span> open.</p>",
            "New in 3</span><a",
            "New in 4|5</span></td>",
        ],
    );
}

#[test]
fn a_template_gets_typed_arguments_its_parent_and_the_sites_values() {
    let template = "{{ args | join(sep=\"+\") }} {{ count + 1 }} {{ open }} {{ rows[1].name }} {{ data_id }} \
                    {{ parent.title }} {{ index }} {{ params.release.name }} {{ page.owner }} {{ site.title }}";
    let page = "---\nowner: Ana\n---\n# Harbor\n\n<SidePanel title=\"Outer\">\n\
                <Probe \"a b\" count={2} open rows={[{ name: 'x' }, { name: 'y' }]} data-id=\"7\" />\n</SidePanel>\n";
    let config = "title = \"Port\"\nparams.release.name = \"Neap\"\n";
    let site =
        native(config, "", &[PANEL, ("templates/components/probe.md", template), ("content/index.md", page)]);
    assert_contains(&site.passing_strict().words("index.html"), &["a b 3 true y 7 Outer 0 Neap Ana Port"]);
}

#[test]
fn headings_links_code_and_search_work_in_a_body() {
    let page = "<SidePanel>\n\n## Moorings\n\nSee [fees](fees.md#daily) for xebecs.\n\n```rust\nfn a() {}\n```\n\n\
                <SidePanel>Inner</SidePanel>\n\n</SidePanel>";
    let fees = ("content/fees.md", "# Fees\n\n## Daily\n\n[Back](index.md#moorings)\n");
    let site = native("", page, &[PANEL, fees]).passing_strict();
    assert_contains(
        home(&site),
        &["<h2 id=\"moorings\">", "href=\"fees/index.html#daily\"", "<span class=\"k\">fn"],
    );
    assert_eq!(home(&site).matches("class=\"panel\"").count(), 2);
    let mut texts = site.0.output.files.keys().filter(|name| name.starts_with("assets/search/texts"));
    assert!(texts.any(|name| site.text(name).contains("xebecs")));
}

#[test]
fn a_link_in_a_template_is_resolved_and_keeps_its_class() {
    let card =
        ("templates/components/tile.html", "<a class=\"tile\" href=\"{{ to }}\">\n<h3>{{ body }}</h3>\n</a>");
    let site = native("", "<Tile to=\"fees.md\">*Fees*</Tile>", &[card, ("content/fees.md", "# Fees\n")]);
    let site = site.passing_strict();
    assert_contains(home(&site), &["<a class=\"tile\" href=\"fees/index.html\">", "<em>Fees</em></h3>"]);
}

#[test]
fn a_markdown_template_uses_tabs_includes_and_values_in_code() {
    let files = [
        ("templates/components/os.md", "::: tab {{ args[0] }}\n{{ body }}\n:::\n"),
        ("templates/components/version.md", "{{ params.version }}\n"),
        ("templates/components/sample.md", "```toml\n{{ include_file(path=file) }}\n```\n"),
        ("templates/components/part.html", "<aside>{{ include_file(path=\"parts/\" ~ name) }}</aside>"),
        ("parts/a.toml", "depth = 9\n"),
        ("parts/b.md", "Needs **{{< version >}}**.\n"),
    ];
    let page = "{{< os Linux >}}\n```text\nget v{{< version >}} {{</* version */>}}\n```\n{{< /os >}}\n\
                {{< os BSD >}}\n<Sample file=\"parts/a.toml\" />\n{{< /os >}}\n\n<Part name=\"b.md\" />\n\n`<Part />`";
    let site = native("params.version = \"1_<2>\"", page, &files).passing_strict();
    assert_eq!(home(&site).matches("<div class=\"tabs\">").count(), 1);
    assert_contains(
        &site.words("index.html"),
        &["get v1_&lt;2&gt; {{&lt; version &gt;}}", "BSD depth = 9", "Needs 1_&lt;2&gt;.", "&lt;Part /&gt;"],
    );
}

#[test]
fn a_template_overrides_a_built_in_component() {
    let note = ("templates/shortcodes/note.html", "<aside class=\"own\">{{ body }}</aside>");
    for page in ["{{< note >}}\nHi\n{{< /note >}}", ":::note\nHi\n:::", "<Note>\nHi\n</Note>"] {
        let site = native("", page, &[note]).passing_strict();
        assert!(home(&site).contains("class=\"own\"") && !home(&site).contains("markdown-alert"), "{page}");
    }
}

#[test]
fn a_name_with_a_leading_underscore_is_another_component() {
    let files = [("templates/components/_param.md", "own")];
    let site = native("params.a = \"set\"", "{{< _param a >}} {{< param a >}}", &files).passing_strict();
    assert_contains(&site.words("index.html"), &["own set"]);
}

#[test]
fn arguments_stay_text() {
    let page = "<Show text=\"# <img src=x> *a* [b](c) `d` $e$ &quot;\" />";
    for (name, template) in [("show.md", "{{ text }}"), ("show.html", "<p title='{{ text }}'>{{ text }}</p>")]
    {
        let file = format!("templates/components/{name}");
        let site = native("trust_raw_html = true", page, &[(&file, template)]).passing_strict();
        let article = home(&site).split_once("</h1>").unwrap().1.split_once("</article>").unwrap().0;
        for markup in ["<img", "<em>", "href=\"c", "<code>", "<math", "<h1"] {
            assert!(!article.contains(markup), "{name}: {article}");
        }
        assert_contains(article, &["img src"]);
    }
}

#[test]
fn an_argument_cannot_become_a_script_even_if_raw_html_is_trusted() {
    for template in [
        "<a href=\"{{ to }}\">x</a>",
        "<a href={{ to }}>x</a>",
        "<b onclick=\"{{ to }}\">x</b>",
        "<script>{{ to }}</script>",
        "<script src=\"/{{ to }}\"></script>",
    ] {
        let files = [("templates/components/go.html", template)];
        let site = native("trust_raw_html = true", "<Go to=\"JavaScript:go()\" />", &files);
        let problem = site.problem("an argument");
        assert_eq!((problem.severity, line(problem)), (Severity::Error, 3), "{template}");
    }
    for template in ["[x]({{ to }})", "<{{ to }}>", "[x]\n\n[x]: {{ to }}", "<Link to=\"{{ to }}\">x</Link>"]
    {
        let files = [("templates/components/go.md", template)];
        native("trust_raw_html = true", "<Go to=\"javascript:go()\" />", &files)
            .problem("could run a script");
    }
}

#[test]
fn withheld_text_stays_withheld() {
    let files = [
        PANEL,
        ("templates/components/staff.html", "{% if params.staff %}{{ body }}{% endif %}"),
        ("templates/components/comment.html", "{{ body }}"),
        ("templates/components/remark.html", "<!-- a remark -->"),
    ];
    for page in [
        "<Staff note=\"Contraband\">\nContraband\n\n## Contraband\n</Staff>",
        "{{< comment >}}Contraband{{< /comment >}}",
        "<!-- <Remark /> Contraband -->",
        "import A from './a.js';\n\n{false && <SidePanel>\n\nContraband\n\n</SidePanel>}",
        "import A from './a.js';\n\nexport const B = () => <SidePanel>Contraband</SidePanel>;",
    ] {
        assert_unpublished(&native("params.staff = false", page, &files), "contraband");
    }
    let site = built(&[
        ("hugo.toml", "title = \"Harbor\"\n"),
        ("site.toml", ""),
        ("layouts/shortcodes/staff.html", "{{ if hugo.IsServer }}{{ .Inner }}{{ end }}"),
        ("templates/components/staff.html", "{{ body }}"),
        ("content/_index.md", "# Harbor\n\n{{< staff >}}Contraband{{< /staff >}}\n"),
    ]);
    assert_unpublished(&site, "contraband");
}

#[test]
fn diagnostics_have_the_line_that_the_author_wrote() {
    let page = "<SidePanel>\n    One [a](inside.md)\n</SidePanel>\n\n[b](after.md)\n\n{{< tide >}} <Chart x=\"1\" />\n\n\
                <!-- site-gen: allow dead-link -->\n[c](allowed.md)";
    let site = native("", page, &[PANEL]);
    let place = site.problem("inside.md").place.clone().unwrap();
    assert_eq!((place.line, place.column, place.text.as_str()), (4, 13, "    One [a](inside.md)"));
    assert_eq!((line(site.problem("after.md")), site.of_rule("dead-link").len()), (7, 2));
    assert_contains(site.problem("`tide`").hint.as_ref().unwrap(), &["templates/components/tide.html"]);
    assert_contains(site.problem("<Chart>").hint.as_ref().unwrap(), &["templates/components/Chart.html"]);
}

#[test]
fn errors_name_the_call_and_the_templates_line() {
    let site = native(
        "",
        "Text.\n\n<Since />\n\n<SidePanel title=\"x\">\n\n<Since version={now()} />",
        &[SINCE, PANEL],
    );
    let missing = site.problem("`version`");
    assert_eq!((missing.severity, line(missing)), (Severity::Error, 5));
    assert_contains(missing.hint.as_ref().unwrap(), &["since.html:1:"]);
    assert_eq!((line(site.problem("never closed")), line(site.problem("`now()`"))), (7, 9));

    let site = native("", "", &[("templates/components/bad.md", "a\n{% if %}\n")]);
    let invalid = site.of_rule("template")[0];
    assert!(invalid.file.ends_with("bad.md") && line(invalid) == 2, "{invalid:?}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_template_that_repeats_its_body_cannot_exhaust_memory() {
    let page = format!("{}x{}", "<Many>".repeat(30), "</Many>".repeat(30));
    let template = "{% for i in range(end=100) %}{{ body }}{% endfor %}";
    native("", &page, &[("templates/components/many.md", template)]).problem("too large");
}

#[test]
fn a_partial_of_the_layout_may_be_in_the_same_folder() {
    let files = [
        ("templates/head.html", "{% include \"components/meta.html\" %}"),
        ("templates/components/meta.html", "<meta name=\"port\" content=\"x\">"),
    ];
    assert_contains(home(&native("", "", &files).passing_strict()), &["name=\"port\""]);
}

#[test]
fn a_cached_build_notices_a_changed_template() {
    let project = Project::of(&[
        ("site.toml", ""),
        ("content/index.md", "# Harbor\n\n<Since version=\"1\" />\n"),
        SINCE,
    ]);
    let options = BuildOptions { cache: Some(project.join("../cache")), ..project.options() };
    for word in ["Added", "Since"] {
        project.write(SINCE.0, format!("{word} in {{{{ version }}}}"));
        site_gen::build(&options, &Silent).unwrap();
        let page = std::fs::read_to_string(options.out_dir().join("index.html")).unwrap();
        assert_contains(&page, &[&format!("{word} in 1")]);
    }
}
