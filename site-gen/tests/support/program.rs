//! Runs the `site-gen` program, and reads what it printed.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

use super::Project;

impl Project {
    /// Returns a command that runs `site-gen` in the project, with the project's own cache.
    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = program(self);
        command.args(arguments).env("SITE_GEN_CACHE", self.join("../cache"));
        command.env("XDG_DATA_HOME", self.join("../data"));
        command.env_remove("SOURCE_DATE_EPOCH").env_remove("CARGO_TARGET_DIR");
        command
    }
}

pub(crate) fn output_of(folder: &Path, arguments: &[&str]) -> Output {
    program(folder).args(arguments).output().unwrap()
}

pub(crate) fn exit_code(output: &Output) -> i32 {
    output.status.code().unwrap()
}

pub(crate) fn json_lines(output: &Output) -> Vec<Value> {
    let text = String::from_utf8(output.stdout.clone()).unwrap();
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Returns the first text in backticks that contains `part`.
#[track_caller]
pub(crate) fn suggested<'a>(printed: &'a str, part: &str) -> &'a str {
    printed
        .split('`')
        .find(|text| text.contains(part))
        .unwrap_or_else(|| panic!("no `{part}` in:\n{printed}"))
}

/// Runs the program with the project's cache, checks its exit code, and returns what it printed.
#[track_caller]
pub(crate) fn run_cached(site: &Project, line: &str, code: i32) -> String {
    let output = site.command(&Vec::from_iter(line.split(' '))).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(code), "{text}");
    text
}

#[track_caller]
pub(crate) fn build_cached_strictly(site: &Project) -> String {
    run_cached(site, "build --demos none --strict", 0)
}

/// Runs the program in `folder`, checks its exit code, and returns what it printed.
#[track_caller]
pub(crate) fn run(folder: impl AsRef<Path>, line: &str, code: i32) -> String {
    let output = program(folder).args(line.split_whitespace()).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(code), "site-gen {line}: {text}");
    text
}

/// Returns a command that runs `site-gen` in `folder`, without a cache, and without the user's data directory.
pub(crate) fn program(folder: impl AsRef<Path>) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_site-gen"));
    command.current_dir(folder).env("SITE_GEN_CACHE", "").env("XDG_DATA_HOME", env!("CARGO_TARGET_TMPDIR"));
    command
}
