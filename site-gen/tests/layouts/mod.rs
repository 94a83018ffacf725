//! Tests of the navigation, front matter, home pages and the starter sites.

mod front_matter;
mod navigation;
mod pages;
mod printable;

use serde_json::Value;

use crate::program;
use crate::project::Project;

const REFERENCE: &str = "layout = \"reference\"\n";

/// Builds a site into `dist`, and returns its diagnostics.
#[track_caller]
fn build(project: &Project) -> Vec<Value> {
    let output = program(project).args(["build", "--demos", "none", "--format", "json"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let lines = String::from_utf8(output.stdout).unwrap();
    let objects = lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    objects.filter(|object| object["rule"].is_string()).collect()
}

/// Returns the text between `start` and the next `end`.
#[track_caller]
fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = text.split_once(start).unwrap_or_else(|| panic!("no `{start}` in:\n{text}"));
    rest.split_once(end).unwrap().0
}

/// Returns the HTML of the sidebar of a built page.
fn sidebar(project: &Project, page: &str) -> String {
    between(&project.read(&format!("dist/{page}")), "id=\"_nav\"", "</nav>").to_owned()
}
