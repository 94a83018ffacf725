//! Tests which problems are errors, warnings, or notes, and which are not reported.

use site_gen::Severity::{Note, Warning};

use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, HUGO_PAGE, MDBOOK_PAGE, MKDOCS_PAGE, check_in, project, rules, severities,
    shown_diagnostics,
};
use crate::support::samples::sandbox;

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
fn nothing_is_reported_where_nothing_is_lost() {
    check_in(HUGO_PAGE, "{{< row gap=2 >}}\nwords\n{{< /row >}}\n", &["words"], &["row"], &[]);
    check_in(HUGO_PAGE, "{{< row who=Ann >}}\nwords\n{{< /row >}}\n", &["words"], &[], &["only its text"]);
    check_in(HUGO_PAGE, "Version {{< newest >}}\n", &[], &[], &["is omitted"]);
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
    let [notes] = &site_gen::internal::format_human(&site.report.diagnostics, false)[..] else { panic!() };
    assert_eq!(notes.lines().filter(|line| line.contains("index.md:")).count(), 4, "{notes}");
    assert_eq!(project(&[("module-1.1-a.md", styled)]).report.warnings(), 5);
    for lost in
        ["<script>a()</script>", "<svg height=\"400\"></svg>", "<b onclick=\"a()\">b</b>", "<Chart />"]
    {
        assert_eq!(project(&[("index.md", lost)]).report.warnings(), 1, "{lost}");
    }
}

#[test]
fn working_syntax_is_not_reported() {
    check_in(
        MKDOCS_PAGE,
        "See [a](./#1-0), /a$/ or /^\\b$/.\n\n##1.0 {#1-0}\n",
        &["href=\"#1-0\"", "/a$/"],
        &[],
        &[],
    );
    check_in(MDBOOK_PAGE, "```text,hidelines=~\n~one\ntwo\n```\n", &["two"], &["one"], &[]);
    check_in(
        (MKDOCS_PAGE.0, "nav:\n- All: a/0*.md\n- page.md\n", "docs/page.md"),
        "a",
        &[],
        &[],
        &["`a/0*.md`"],
    );
    let front = ("src/pages/index.js", "export default () => <Redirect to=\"/a\" />");
    assert_eq!(rules(&project(&[(DOCUSAURUS_PAGE.0, ""), ("docs/a.md", ""), front])), [""; 0]);
}

#[test]
fn a_rule_can_be_an_error_or_off() {
    let page = ("content/README.md", "# Home\n\n[a](nowhere.md)\n\n```zzzz\nx\n```\n");
    let rules = "[rules]\ndead-link = \"error\"\nunknown-language = \"off\"\n";
    let report = sandbox(&[page, ("site.toml", rules)]).build_to_disk();
    assert_eq!((report.errors(), report.warnings(), report.files_written), (1, 0, 0));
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
    let site = project(&[
        (MKDOCS_PAGE.0, MKDOCS_PAGE.1),
        ("docs/index.md", ""),
        ("docs/go.html", "<script></script>"),
    ]);
    assert_eq!(severities(&site), [Note]);
}
