//! Tests the announcement banner.

use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::reported;
use crate::support::migrated::{DOCUSAURUS, HOME, assert_reported, built, docusaurus};
use crate::support::site_in_memory::{assert_contains, line};

#[test]
fn an_announcement_is_text_with_a_checked_link() {
    let site = Project::with("announcement = { text = \"<b>New\", url = \"guide.md#setup\" }", &[]).built();
    assert_contains(
        site.text("index.html"),
        &["<a href=\"guide/index.html#setup\">&lt;b&gt;New</a></aside>"],
    );
    let site = Project::with("\nannouncement = { text = \"New\", url = \"gone.md\" }", &[]).built();
    assert_eq!(line(site.problem("`gone.md` does not lead to a page")), 2);
}

#[test]
fn an_announcement_reports_the_links_that_it_loses() {
    let html = "<a href=\"https://mill.example/a\">Flood</a>: <a href=\"https://mill.example/b\">act</a>";
    let docusaurus =
        format!("module.exports = {{ themeConfig: {{ announcementBar: {{ content: '{html}' }} }} }};");
    let hugo = "[params.banner]\nmessage = '[Flood](https://mill.example/a): [act](https://mill.example/b)'";
    for files in [
        [("docusaurus.config.js", docusaurus.as_str()), ("docs/a.md", "# A")],
        [("hugo.toml", hugo), ("content/_index.md", "# A")],
    ] {
        let site = Project::of(&files).generate();
        let problem = reported(&site, Severity::Note, "https://mill.example/b");
        assert!(problem.message.contains("announcement") && problem.place.is_some(), "{problem:?}");
    }
}

#[test]
fn announcements_are_shown_unless_they_are_conditional() {
    let bar = "{ announcementBar: { content: 'Gale <a href=\"https://example.org/\">warning</a>' } }";
    let shown = docusaurus("{}", &format!("themeConfig: {bar}"));
    assert!(built(&[(DOCUSAURUS, &shown), HOME]).0.text("index.html").contains("Gale warning"));
    let staged = docusaurus("{}", &format!("themeConfig: {{ ...(process.env.STAGING ? {bar} : {{}}) }}"));
    let (project, report) = built(&[(DOCUSAURUS, &staged), HOME]);
    assert_eq!(project.files_with("Gale"), [""; 0]);
    assert_reported(&report, &["`themeConfig.announcementBar`"]);

    for (text, is_shown) in [("Gale warning", true), ("{% if staging %}Gale warning{% endif %}", false)] {
        let template = format!("{{% extends 'base.html' %}}{{% block announce %}}{text}{{% endblock %}}");
        let (project, _) =
            built(&[("mkdocs.yml", "theme: {custom_dir: own}"), ("own/main.html", &template), HOME]);
        assert_eq!(project.text("index.html").contains("Gale warning"), is_shown);
    }
}
