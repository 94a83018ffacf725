//! Tests `site-gen files`, the build summary, and the effect of the build date.

use serde_json::json;

use crate::support::Project;
use crate::support::migrated::{HUGO, assert_reported, records, report};
use crate::support::program::{build_cached_strictly, run_cached};
use crate::support::site_in_memory::assert_lacks;

fn project() -> Project {
    Project::of(&[
        HUGO,
        ("content/a.md", "---\nurl: /old/\n---\n[Later](later.md)"),
        ("content/later.md", "---\ndate: 2090-01-01\n---\n"),
        ("content/quiet.md", "---\nbuild: {list: never}\n---\n"),
        ("static/b.txt", ""),
    ])
}

#[test]
fn every_source_file_is_listed_with_its_status_reason_and_url() {
    let project = project();
    let mut records = records(&project.command(&["files", "--format", "json"]).output().unwrap());
    records
        .iter_mut()
        .for_each(|record| record["file"] = json!(record["file"].as_str().unwrap().replace('\\', "/")));
    let entry = |file, status, reason, url: Option<&str>, original: Option<&str>| json!({"file": file, "status": status, "reason": reason, "url": url, "original_url": original});
    let quiet = Some("quiet/index.html");
    let expected = [
        entry("content/a.md", "published", "it is a page", Some("a/index.html"), Some("old/index.html")),
        entry("content/later.md", "withheld", "it is scheduled for 2090-01-01T00:00:00Z", None, None),
        entry("content/quiet.md", "unlisted", "its front matter or a cascade unlists it", quiet, quiet),
        entry("static/b.txt", "published", "it is in a static folder", Some("b.txt"), None),
    ];
    assert_eq!(records, expected);
    let text =
        String::from_utf8(project.command(&["files", "--date", "2091-01-01"]).output().unwrap().stdout)
            .unwrap();
    assert!(
        text.ends_with("3 published, 1 unlisted, 0 withheld\n")
            && text.contains("later.md -> later/index.html"),
        "{text}"
    );
    assert!(!project.join("dist").exists());
}

#[test]
fn the_listing_explains_what_the_build_itself_omits() {
    let files = [
        ("README.md", "[a](a.txt)"),
        ("a.txt", ""),
        ("b.txt", ""),
        ("c.md", "---\ndraft: true\n---\n"),
        ("tests/d.md", ""),
    ];
    let records = records(&Project::of(&files).command(&["files", "--format", "json"]).output().unwrap());
    let found: Vec<_> =
        records.iter().map(|record| format!("{} {}", record["status"], record["reason"])).collect();
    for (line, parts) in found.iter().zip([
        ["published", "page"],
        ["published", "copied"],
        ["withheld", "refers"],
        ["withheld", "draft"],
        ["withheld", "documentation"],
    ]) {
        assert!(found.len() == 5 && parts.iter().all(|part| line.contains(part)), "{found:#?}");
    }
}

#[test]
fn the_summary_counts_withheld_files_in_a_repeated_build_too() {
    let project = project();
    for _ in 0..2 {
        let output = project.try_build(&[]);
        assert_eq!(records(&output).last().unwrap()["summary"]["withheld"], 1);
        assert_reported(&report(&output), &["dead-link", "withheld"]);
    }
    let output = project.command(&["check"]).output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("1 source file withheld"), "{output:?}");
}

#[test]
fn the_date_comes_from_the_flag_or_the_environment_and_the_cache_respects_it() {
    const YEAR_2096: &str = "4000000000";
    let project = project();
    for (flag, variable, is_published) in [
        (&[][..], "", false),
        (&[], YEAR_2096, true),
        (&["--date", "2089-12-31T23:59:59Z"], YEAR_2096, false),
        (&["--date", "2090-01-01"], "", true),
        (&[], "", false),
    ] {
        let mut command = project.command(&["build", "--demos", "none", "--out", ".out"]);
        assert!(command.args(flag).env("SOURCE_DATE_EPOCH", variable).output().unwrap().status.success());
        assert_eq!(project.has("later/index.html"), is_published, "{flag:?} {variable}");
    }
}

#[test]
fn an_invalid_date_is_an_error_only_for_a_site_that_needs_one() {
    let code = |project: Project| {
        project.command(&["check"]).env("SOURCE_DATE_EPOCH", "soon").output().unwrap().status.code()
    };
    assert_eq!((code(project()), code(Project::of(&[HUGO, ("content/a.md", "")]))), (Some(2), Some(0)));
    assert_eq!(project().try_build(&["--date", "soon"]).status.code(), Some(2));
}

#[test]
fn a_style_sheet_and_its_font_are_listed_with_their_urls() {
    let site = Project::of(&[
        ("site.toml", "content = '.'\nextra_css = ['custom.css']"),
        ("README.md", "# Orchard\n"),
        ("custom.css", "@font-face { src: url(own.woff2) }"),
        ("own.woff2", "font"),
    ]);
    assert_lacks(&build_cached_strictly(&site), &["withheld"]);
    for line in run_cached(&site, "files --format json", 0).lines() {
        let file: serde_json::Value = serde_json::from_str(line).unwrap();
        assert!(site.join("dist").join(file["url"].as_str().unwrap()).is_file(), "{line}");
    }
}

#[test]
fn paths_have_no_dot_segment_if_the_content_folder_is_the_site_itself() {
    let site = Project::of(&[
        ("notes/site.toml", "content = '.'"),
        ("notes/README.md", "# Notes\n\n[Gone](gone.md)"),
    ]);
    for command in ["files notes", "check notes"] {
        let printed = run_cached(&site, command, 0);
        assert!(printed.contains("notes/README.md") && !printed.contains("/./"), "{printed}");
    }
}
