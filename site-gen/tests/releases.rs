//! Tests this repository's release workflow, tags, and line endings.

use std::fs;
#[cfg(unix)]
use std::path::Path;
use std::process::Command;

#[cfg(unix)]
use crate::support::program::exit_code;
use crate::support::{Project, repository_file};

#[test]
fn a_windows_checkout_of_this_repository_keeps_its_line_feeds() {
    let project =
        Project::of(&[(".gitattributes", &repository_file(".gitattributes")), ("a.css", "a {\n}\n")]);
    let git = |arguments: &[&str]| {
        let mut command = Command::new("git");
        let output = command
            .args(["-c", "core.autocrlf=true"])
            .args(arguments)
            .current_dir(project.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
    };
    git(&["init"]);
    git(&["add", "."]);
    fs::remove_file(project.join("a.css")).unwrap();
    git(&["checkout", "--", "a.css"]);
    assert_eq!(project.read("a.css"), "a {\n}\n");
}

#[test]
#[cfg(unix)]
fn a_release_tag_must_match_the_version() {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../.ci/check-tag");
    let check = |tag: &str| std::process::Command::new("bash").arg(&script).arg(tag).output().unwrap();
    let version = env!("CARGO_PKG_VERSION");
    assert_eq!(exit_code(&check(&format!("v{version}"))), 0);
    for tag in ["v0.0.1", "v", version, &format!("v{version}-rc1")] {
        let output = check(tag);
        let message = String::from_utf8_lossy(&output.stderr);
        assert!(
            exit_code(&output) == 1 && message.contains(&format!("tag the commit as v{version}")),
            "{tag}"
        );
    }
}

/// Returns the names of the steps that `.ci/run` can run, in alphabetical order.
fn defined_steps() -> Vec<String> {
    let script = repository_file(".ci/lib/steps.sh");
    let functions = script.lines().filter_map(|line| line.strip_circumfix("step_", "() {"));
    let mut steps = Vec::from_iter(functions.map(str::to_owned));
    steps.sort_unstable();

    assert!(steps.iter().any(|step| step == "format"), "{steps:?}");
    steps
}

#[test]
fn every_step_belongs_to_a_stage() {
    let script = repository_file(".ci/run");
    let stages = script.split_once("\ndeclare -A prerequisites").unwrap().0;
    let code = stages.lines().filter(|line| !line.starts_with('#'));
    let words = Vec::from_iter(code.flat_map(|line| line.split([' ', '\'', '"'])));

    for step in defined_steps() {
        assert!(words.contains(&step.as_str()), "add `{step}` to a stage in .ci/run");
    }
}

#[test]
fn the_release_workflow_runs_every_step_once() {
    let workflow = repository_file(".github/workflows/release.yml");
    let matrix = workflow.lines().skip_while(|line| *line != "        steps:").skip(1);
    let jobs = matrix.map_while(|line| line.trim_start().strip_prefix("- "));
    let mut listed = Vec::from_iter(jobs.flat_map(str::split_whitespace));
    listed.sort_unstable();

    assert_eq!(listed, defined_steps(), "add each new step to a job of `full` in release.yml");
    assert!(workflow.contains("- run: bash .ci/run --full ${{ matrix.steps }}\n"));
}

#[test]
fn a_manual_run_of_the_release_workflow_does_not_publish() {
    let workflow = repository_file(".github/workflows/release.yml");
    let job = workflow.split_once("\n  release:\n").unwrap().1;
    let condition = job.lines().find_map(|line| line.strip_prefix("    if: ")).unwrap();
    assert!(condition.split(" && ").any(|term| term == "github.event_name == 'push'"), "{condition}");
}
