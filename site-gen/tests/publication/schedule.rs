//! Tests the dates from which pages and solutions are published.

use crate::support::Project;
use crate::support::program::run;
use crate::support::site_on_disk::{Written, build};

fn lab(front_matter: &str, word: &str) -> String {
    format!("---\n{front_matter}\n---\n# Lab\n\n::: solution\n{word}\n:::")
}

#[test]
fn a_solution_is_private_before_its_date_unless_its_page_says_otherwise() {
    let project = Project::of(&[
        ("site.toml", "solutions = 2031-03-01"),
        ("content/index.md", &lab("solutions: 01/key.pdf", "zzsite")),
        ("content/a.md", &lab("solutions: true", "zzalways")),
        ("content/b.md", &lab("solutions: false", "zznever")),
        ("content/c.md", &lab("solutions: 2031-04-01", "zzlater")),
        ("content/c.fr.md", &lab("title: C", "zzfrench")),
    ]);
    for (date, expected) in [
        ("2031-02-28T23:59:59Z", [false, true, false, false, false]),
        ("2031-03-01", [true, true, false, false, false]),
        ("2031-04-01", [true, true, false, true, true]),
    ] {
        let site = Written::of(&project, &["--date", date]);
        let words = ["zzsite", "zzalways", "zznever", "zzlater", "zzfrench"];
        assert_eq!(
            words.map(|word| !site.files_with(word).is_empty()),
            expected,
            "{date}: {:#?}",
            site.report
        );
    }
}

#[test]
fn a_snippet_does_not_publish_the_solution_that_its_page_withholds() {
    let site = build(
        &[("site.toml", "solutions = true"), ("content/_part.md", "::: solution\nzzhidden\n:::")],
        &[("content/index.md", "---\nsolutions: false\n---\n# Lab\n\n{{#include _part.md}}")],
    );
    assert!(site.succeeded && site.files_with("zzhidden").is_empty(), "{:#?}", site.report);
}

#[test]
fn a_page_and_its_translation_appear_on_their_publish_date() {
    let project = Project::of(&[
        ("site.toml", ""),
        ("content/index.md", "# Home\n\n[Exam](exam.md)"),
        ("content/exam.md", "---\npublishDate: 2031-03-01\n---\n# zzexam\n\n[Data](data.txt)"),
        ("content/exam.fr.md", "# zzexam"),
        ("content/data.txt", "zzexam"),
    ]);
    let before = Written::of(&project, &["--strict", "--date", "2031-02-27"]);
    assert!(before.succeeded && before.files_with("zzexam").is_empty(), "{:#?}", before.report);
    let after = Written::of(&project, &["--strict", "--date", "2031-03-01"]);
    assert!(after.has("exam") && after.has("fr/exam") && after.has("data.txt"), "{:#?}", after.report);
}

#[test]
fn a_malformed_date_is_an_error() {
    for (settings, front_matter) in [
        ("", "solutions: 2031-13-01"),
        ("solutions = true", "solutions: hidden"),
        ("solutions = true", "solutions: \"False\""),
        ("solutions = true", "solutions: 20300301"),
        ("solutions = true", "publishDate: soon"),
        ("solutions = 'May'", ""),
    ] {
        let project = Project::of(&[("site.toml", settings), ("content/index.md", &lab(front_matter, "a"))]);
        assert!(run(&project, "check", 1).contains("date"), "{settings}{front_matter}");
    }
}
