//! Arguments and bodies stay inside the place where a template puts them.

use site_gen::Severity;
use site_gen::internal::Generated;

use crate::support::generated::{assert_shows, files_with, reported, site};

fn trusting(page: &str, template: &str) -> Generated {
    site("trust_raw_html = true", page, &[("use.html", template)])
}

#[test]
fn a_body_stays_inside_an_attribute_with_any_quotes() {
    for (template, html) in [
        ("<span title='{{ body }}'>x</span>", "<span title='it&#39;s hot'>"),
        ("<span title = \"> {{ body }}\">x</span>", "\"> it&#39;s hot\">"),
        ("<span title={{ body }}>x</span>", "<span title=it&#39;s&#32;hot>"),
        ("<PRE>{{ body }}</PRE>", "<PRE>it&#39;s hot</PRE>"),
    ] {
        assert_shows(&trusting("<Use>it's hot</Use>", template), html);
    }
}

#[test]
fn a_body_after_an_attribute_is_markdown() {
    assert_shows(&trusting("<Use>*hot*</Use>", "<b title=\"<code>\">{{ body }}</b>"), "<em>hot</em>");
}

#[test]
fn comments_stay_hidden() {
    for (name, template, body) in [
        ("use.html", "Shown<!-- {{ body }} -->", "a --> zzhidden"),
        ("use.md", "Shown <!-- {{ body }} -->", "\na\n\nzzhidden\n"),
        ("use.html", "<b title=\"{{ body }}\">Shown</b>", "a <!-- zzhidden -->"),
    ] {
        let site = site("", &format!("<Use>{body}</Use>"), &[(name, template)]);
        assert_shows(&site, "Shown");
        assert_eq!(files_with(&site, "zzhidden"), [""; 0], "{template}");
    }
}

#[test]
fn an_argument_is_one_value_in_an_attribute_without_quotes() {
    let templates = [("use.html", "<details title={{ tip }} lang=en><summary>More</summary></details>")];
    assert_shows(&site("", "<Use tip=\"Now open\" />", &templates), "title=\"Now&#32;open\" lang=\"en\">");
    assert_shows(&site("", "<Use tip=\"\" />", &templates), "<details title lang=\"en\">");
}

#[test]
fn an_argument_in_a_tag_must_be_one_name() {
    assert_shows(&trusting("<Use it=\"3\" />", "<h{{ it }} id=\"a\">x</h{{ it }}>"), "<h3 id=\"a\">x</h3>");
    for template in ["<h{{ it }}>x</h3>", "<p {{ it }}>x</p>", "<p data-{{ it }}=\"a\">x</p>"] {
        reported(&trusting("<Use it=\"3 hidden\" />", template), Severity::Error, "not a name");
    }
}

#[test]
fn an_argument_cannot_add_a_css_declaration() {
    let build = |value: &str, css: &str| {
        trusting(&format!("<Use it=\"{value}\" />"), &format!("<b style=\"{css}\">x</b>"))
    };
    for (value, css) in [
        ("red; position: fixed", "color: {{ it }}"),
        ("a'); top: 0; content: ('", "background: url('{{ it }}')"),
        ("red /*", "color: {{ it }}; top: 0"),
        ("rgb(1", "color: {{ it }}; top: 0"),
    ] {
        reported(&build(value, css), Severity::Error, "CSS declaration");
    }
    assert_shows(&build("rgb(1, 2, 3)", "color: {{ it }}"), "color: rgb(1, 2, 3)");
    assert_shows(&build("data:image/png;base64,AA", "background: url({{ it }})"), "png;base64,AA)");
    assert_shows(&build("top: 0; left: 0", "color: red; {{ it }}"), "red; top: 0; left: 0");
}

#[test]
fn a_body_cannot_end_the_markdown_code_or_link_around_it() {
    let build = |body: &str, template| site("", &format!("<Use>{body}</Use>"), &[("use.md", template)]);
    reported(&build("a `b` c", "`{{ body }}`"), Severity::Error, "end the code");
    reported(&build("\n```\nb\n```\n", "```text\n{{ body }}\n```"), Severity::Error, "end the code");
    assert_shows(&build("\n```\nb\n```\n", "````text\n{{ body }}\n````"), "```\nb\n```");
    assert_shows(&build("a b)", "[x](https://mill.example/{{ body }})"), "example/a%20b%29\"");
}

#[test]
fn urlencode_makes_one_query_value() {
    let template = "<a href=\"https://mill.example/?q={{ it | urlencode }}&amp;n={{ 2 | urlencode }}\">x</a>";
    assert_shows(
        &site("", "<Use it=\"R&D #é\" />", &[("use.html", template)]),
        "?q=R%26D%20%23%C3%A9&amp;n=2",
    );
}

#[test]
fn an_escape_filter_does_not_escape_twice() {
    let template = "<pre>{{ body | escape_html }} {{ it | escape_xml }}</pre>";
    assert_shows(&trusting("<Use it=\"&\">a & b</Use>", template), "<pre>a &amp; b &amp;</pre>");
}

#[test]
fn markup_that_the_sanitizer_removes_from_a_template_is_reported() {
    for (template, removed) in [
        ("<div data-size=\"{{ index }}\">Rye</div>", "`data-size` of `<div>`"),
        ("<span tabindex=0>Rye</span>", "`tabindex` of `<span>`"),
        ("<span href=\"/\">Rye</span>", "`href` of `<span>`"),
        ("<a href=\"/\" target=\"_blank\">Rye</a>", "`target` of `<a>`"),
        ("<a href=\"/\" aria-label=\"Home\">Rye</a>", "`aria-label` of `<a>`"),
        ("<button>Rye</button>", "element `<button>`"),
    ] {
        for name in ["use.html", "use.md"] {
            let site = site("", "<Use />\n\n<Use />", &[(name, template)]);
            assert_shows(&site, "Rye");
            let note = reported(&site, Severity::Note, removed);
            assert!(note.message.contains(name) && note.place.as_ref().unwrap().line == 3, "{note:?}");
            assert_eq!(site.report.diagnostics.len(), 1, "{:#?}", site.report.diagnostics);
        }
        assert_eq!(trusting("<Use />", template).report.diagnostics, []);
    }
}

#[test]
fn markup_that_is_published_or_quoted_is_not_reported() {
    for template in [
        (
            "use.html",
            "<p class=a aria-label=b markdown><a href=\"/\" id=c class=d title=e>Rye</a> {{ body }}</p>",
        ),
        ("use.md", "Write `<b data-size=1>`. {{ body }}"),
    ] {
        assert_eq!(site("", "<Use><b data-own>Oats</b></Use>", &[template]).report.diagnostics, []);
    }
}
