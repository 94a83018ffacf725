//! Tests how diagnostics are printed, as text and as JSON.

use std::fs;

use serde_json::Value;

use crate::support::Project;
use crate::support::program::{exit_code, json_lines, output_of, run};
use crate::support::samples::{WITH_WARNING, site_with_readme};
use crate::support::site_in_memory::assert_contains;

#[test]
fn the_printed_diagnostics_add_up_to_the_summary() {
    let pages = [("content/a.md", "# A"), ("content/b.md", "# B"), ("content/c.md", "# C")];
    let project = Project::of(&pages);
    project.write("site.toml", "rules.orphan-page = 'off'");
    project.write("_headers", "/:page/*\n  Basic-Auth: a:b\n");
    project.write("content/index.md", "# Home\n\n{{#include x.md}}\n\n{{#include y.md}}\n");
    let output = project.command(&["build", "--demos", "none"]).output().unwrap();
    let report = String::from_utf8(output.stderr).unwrap();
    assert_eq!((report.matches("error[").count(), report.matches("warning[").count()), (1, 1), "{report}");
    assert_contains(&report, &["4 errors, 2 warnings", "… and 3 more errors", "… and 1 more warning "]);
}

#[test]
fn people_get_warnings_on_standard_error_with_the_line_and_a_caret() {
    let output = output_of(site_with_readme(WITH_WARNING).path(), &["build", "--demos", "none"]);
    assert_eq!((exit_code(&output), output.stdout.len()), (0, 0));
    let text = String::from_utf8(output.stderr).unwrap();
    for expected in ["warning[dead-link]", "content/README.md:3:9", "Go [on](module-1.md).", "^^^^^^^^^^^"] {
        assert!(text.contains(expected), "{expected} is missing in {text}");
    }
}

#[test]
fn json_output_has_one_object_per_line_and_a_summary_last() {
    let site = site_with_readme(WITH_WARNING);
    let output = output_of(site.path(), &["build", "--demos", "none", "--format", "json"]);
    let lines = json_lines(&output);
    assert_eq!(lines.len(), 2);
    assert_eq!(lines[0]["severity"], "warning");
    assert_eq!((&lines[0]["line"], &lines[0]["column"]), (&Value::from(3), &Value::from(9)));
    let summary = &lines[1]["summary"];
    assert_eq!(
        (&summary["pages"], &summary["errors"], &summary["warnings"]),
        (&1.into(), &0.into(), &1.into())
    );
    let files = summary["files_written"].as_u64().unwrap();
    assert!(files > 1, "{files}");
}

#[test]
fn paths_in_messages_are_as_the_author_would_type_them_from_here() {
    let site = site_with_readme(WITH_WARNING);
    fs::write(site.join("site.toml"), "titel = \"x\"\n").unwrap();
    let folder = site.path().file_name().unwrap().to_str().unwrap();
    let config = format!("{folder}/site.toml");
    let output =
        output_of(site.path().parent().unwrap(), &["check", "--config", &config, "--format", "json"]);
    let lines = json_lines(&output);
    let files: Vec<_> =
        lines.iter().filter_map(|line| Some(line["file"].as_str()?.replace('\\', "/"))).collect();
    assert_eq!(files, [format!("{folder}/content/README.md"), config]);
}

#[test]
fn a_long_list_of_notes_says_how_many_it_omits() {
    let links = Vec::from_iter((0..47).map(|row| format!("[Row](row {row}.txt)"))).join("\n\n");
    let site = Project::of(&[("README.md", &format!("# Orchard\n\n{links}\n"))]);
    (0..47).for_each(|row| site.write(&format!("row {row}.txt"), ""));
    assert_contains(&run(&site, "check", 0), &["… and 17 more"]);
}
