//! Jekyll's rules that the comparison with Jekyll itself cannot check.

use super::withheld::check;
use super::*;

#[test]
fn every_name_of_the_configuration_is_recognized() {
    let withheld = ["_drafts/a.md", "_posts/2090-01-01-b.md", "c.md|published: false", "staff/d.md"];
    for config in [("_config.yaml", "exclude: [staff]"), ("_config.toml", "exclude = ['staff']")] {
        check(&[config], &withheld, &["index.md"]);
    }
}

#[test]
fn the_exclusions_of_a_production_configuration_apply() {
    let files = [
        ("_config.yml", ""),
        ("_config.prod.yml", "exclude: [a.md]"),
        ("_config.dev.yml", "exclude: [b.md]"),
    ];
    check(&files, &["a.md"], &["b.md"]);
}

#[test]
fn an_html_page_is_reported_and_never_copied() {
    let withheld = ["about.html|title: About", "soon.html|published: false", "vendor/bundle/gem/README.md"];
    let report =
        check(&[("_config.yml", "")], &withheld, &["index.md||[Soon](soon.html)", "files/paper.pdf"]);
    assert_reported(&report, &["warning[unsupported]", "about.html"]);
    assert!(!report.iter().any(|line| line.contains("soon.html: this page")), "{report:#?}");
}

#[test]
fn a_post_whose_date_cannot_be_read_is_withheld() {
    let report = check(&[("_config.yml", "")], &["_posts/2020-01-01-a.md|date: next spring"], &["index.md"]);
    assert_reported(&report, &["warning[front-matter]", "2020-01-01-a.md", "`date`"]);
}
