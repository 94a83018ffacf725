//! Tests Hugo's shortcodes.

use crate::support::Project;
use crate::support::generated::{article, assert_shows};
use crate::support::migrated::{HUGO, assert_not_reported, assert_reported, home};
use crate::support::minimal_theme::{HUGO_PAGE, check, check_in, page, project, rules};
use crate::support::page::{HUGO_CONFIG, Page};
use crate::support::site_in_memory::assert_contains;

#[test]
fn a_shortcode_in_a_list_item_keeps_a_body_that_is_not_indented() {
    for (name, item, indent) in
        [("alert", " 1. Open.\n\n    ", "    "), ("details", "1. Open.\n   ", ""), ("alert", "1.  ", "    ")]
    {
        let call = format!(
            "{{{{% {name} %}}}}\nIt says:\n\n```text\n  LOW\n```\n\n- a\n  - b\n{indent}{{{{% /{name} %}}}}"
        );
        let page = format!("# Mill\n\n{item}{call}\n\n    Later {{{{< kbd Esc >}}}}\n\n2. Wait.\n");
        let site = Project::of(&[("hugo.toml", ""), ("content/_index.md", &page)]).generate();
        assert_shows(&site, ">  LOW");
        let html = article(&site, "index.html");
        let end = if name == "alert" { "</div>" } else { "</details>" };
        let after_body = html.rsplit_once("</ul>").unwrap().1.trim_start();
        assert!(after_body.starts_with(end) && after_body.contains("<kbd>Esc</kbd>"), "{html}");
        assert!(html.matches("<ol").count() == 1 && html.matches("<ul").count() == 2, "{html}");
    }
}

#[test]
fn the_variants_and_options_of_hugos_embedded_shortcodes_are_converted() {
    let page = "{{< x_simple user=\"ana\" id=\"1\" >}} {{< vimeo_simple 2 >}} {{< instagram_simple c >}} \
                {{< youtube id=d start=30 >}}\n\n{{< details summary=\"More\" open=true >}}\nText.\n{{< /details >}}";
    let (_, html) = home(&[HUGO, ("content/_index.md", page)]);
    assert_contains(
        &html,
        &["x.com/ana/status/1", "vimeo.com/2", "instagram.com/p/c/", "youtu.be/d?t=30", "<details open"],
    );
}

#[test]
fn the_diagnostic_for_a_shortcode_names_the_template_that_defines_it() {
    let page = "# A\n\n{{< parrot >}}Hello{{</ parrot >}}\n\n```\n{{% sample %}}\n```\n";
    let project = Project::of(&[HUGO, ("content/a.md", page)]);
    let report = project.build(&[]);
    assert_reported(&report, &["note[", "templates/components/parrot.html"]);
    assert_reported(&report, &["inside code", "templates/components/sample.html"]);
    project.write("site.toml", "");
    project.write("templates/components/sample.html", "answer42");
    project.write("templates/components/parrot.html", "Squawk");
    assert_not_reported(&project.build(&["--strict"]), "templates/components");
    assert!(project.text("a/index.html").contains("answer42"));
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
fn code_in_shortcodes_is_not_markdown() {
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
fn hugos_own_shortcodes_and_all_its_front_matter_are_read() {
    for (text, has, lacks) in [
        ("{{< vimeo 12 >}} {{< highlight go >}}*a*{{< /highlight >}}\n", "<code>*a*", "{{"),
        ("{{< figure src=\"data:image/png;base64,AA\" alt=\"a\" caption=\"Votes\" >}}\n", "Votes</p>", "{{"),
        ("\n\n+++\ntitle = 'T'\n+++\na\n", "<p>a", "+++"),
        ("{\n  \"title\": \"T\"\n}\na\n", "<p>a", "title"),
        ("---\nfeatures: [{title: A, icon: b.svg}]\n---\na\n", "<p>a", "<li"),
    ] {
        check_in(HUGO_PAGE, text, &[has], &[lacks], &[]);
    }
    check_in(HUGO_PAGE, "a\n\n{{% cards \"a\" %}}\n\n## B\n", &["<h2"], &[], &["`cards`"]);
}

#[test]
fn hugo_forgives_a_short_head_of_a_table_and_ends_without_a_name() {
    check_in(HUGO_PAGE, "|a|\n|-|-|\n|b|c|\n", &["<td>c"], &[], &[]);
    check_in(HUGO_PAGE, "{{< button href=\"https://a.org\" >}}Go{{</>}}\n", &[">Go</a>"], &[], &[]);
    check_in(HUGO_PAGE, "{{% highlight text %}}\n*a*\n{{% / highlight %}}\n", &["*a*"], &["{{"], &[]);
}

#[test]
fn a_title_in_html_classes_of_a_table_and_an_image_in_any_shortcode_are_what_they_seem() {
    check("<h1 align=\"center\">Name</h1>\n\ntext\n\n# Later", &["Name|", "Later"], &[], &[]);
    check(
        "|a|\n|-|\n|b|\n{.wide}\n\n{{< own \"a.png\" alt=\"A\" >}}",
        &["<img"],
        &["wide"],
        &["unsupported"],
    );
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
fn shortcode_arguments_may_contain_escaped_quotes_and_brackets() {
    Page::build(&[HUGO_CONFIG], r#"{{< figure caption="A \"quoted\" word]" src="a.png" >}}"#)
        .has(&["<img", "alt=\"A &quot;quoted&quot; word]\"", "A “quoted” word]"])
        .reports(&[]);
    Page::build(&[HUGO_CONFIG], "{{< details title=\"A \\\"quoted\\\" word\" >}}\nText\n{{< /details >}}")
        .has(&["A “quoted” word</span>"]);
}
