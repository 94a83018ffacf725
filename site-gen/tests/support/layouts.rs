//! Builds sites into `dist`, and reads their sidebars.

use serde_json::Value;

use super::Project;
use super::program::program;

pub(crate) const REFERENCE: &str = "layout = \"reference\"\n";

/// Builds a site into `dist`, and returns its diagnostics.
#[track_caller]
pub(crate) fn build(project: &Project) -> Vec<Value> {
    let output = program(project).args(["build", "--demos", "none", "--format", "json"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let lines = String::from_utf8(output.stdout).unwrap();
    let objects = lines.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    objects.filter(|object| object["rule"].is_string()).collect()
}

/// Returns the text between `start` and the next `end`.
#[track_caller]
pub(crate) fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = text.split_once(start).unwrap_or_else(|| panic!("no `{start}` in:\n{text}"));
    rest.split_once(end).unwrap().0
}

/// Returns the HTML of the sidebar of a built page.
pub(crate) fn sidebar(project: &Project, page: &str) -> String {
    between(&project.read(&format!("dist/{page}")), "id=\"_nav\"", "</nav>").to_owned()
}
