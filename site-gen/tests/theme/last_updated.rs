//! `last_updated`, with real Git repositories.

use std::path::Path;
use std::process::Command;

use crate::support::Project;
use crate::support::site_in_memory::{assert_contains, assert_lacks, line};

const ON: &str = "base_url = \"https://example.org/\"\nlast_updated = true\n";

fn git(folder: &Path, date: &str, arguments: &[&str]) {
    let output = Command::new("git")
        .args(["-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"])
        .args(arguments)
        .envs(["GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"].map(|name| (name, format!("{date}T23:30:00-08:00"))))
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
}

fn commit(project: &Project, date: &str) {
    git(project.path(), date, &["add", "site.toml", "content"]);
    git(project.path(), date, &["commit", "--message", "Edit"]);
}

/// Creates a repository in which the home page was last committed in January, and the guide in March.
fn repository() -> Project {
    let project = Project::with(ON, &[]);
    git(project.path(), "2024-01-01", &["init"]);
    commit(&project, "2024-01-15");
    project.write("content/guide.md", "# Guide\n\nSecond.\n");
    commit(&project, "2024-02-15");
    project.write("content/guide.md", "# Guide\n\n[Third](<café menu.md>)\n");
    project.write("content/café menu.md", "# Menu\n");
    commit(&project, "2024-03-15");
    project
}

#[test]
fn each_page_shows_its_last_commit_and_an_uncommitted_page_shows_nothing() {
    let project = repository();
    project.write("content/README.md", "# Home\n\n[Guide](guide.md) [New](new.md)\n");
    project.write("content/new.md", "# New\n");
    let site = project.built();
    assert_eq!(site.problems(), []);
    assert_contains(site.text("index.html"), &["<time datetime=\"2024-01-15\">"]);
    assert_contains(site.text("guide/index.html"), &["<time datetime=\"2024-03-15\">"]);
    assert_lacks(site.text("new/index.html"), &["<time"]);
    assert_eq!(site.text("sitemap.xml").matches("<lastmod>2024-03-15</lastmod>").count(), 2);
}

#[test]
fn a_cached_build_notices_a_commit_although_no_file_changed() {
    let project = repository();
    project.write("content/README.md", "# Home\n\nEdited. [Guide](guide.md)\n");
    assert_contains(&project.build_cached("index.html"), &["2024-01-15"]);
    commit(&project, "2024-04-15");
    assert_contains(&project.build_cached("index.html"), &["2024-04-15"]);
}

#[test]
fn a_shallow_clone_shows_only_the_dates_that_it_knows() {
    let (origin, clone) = (repository(), Project::of(&[]));
    let url = format!("file://{}", origin.path().display());
    git(clone.path(), "2024-05-01", &["clone", "--depth", "2", &url, "."]);
    let site = clone.built().passing_strict();
    assert_lacks(site.text("index.html"), &["<time"]);
    assert_contains(site.text("guide/index.html"), &["2024-03-15"]);
    assert_contains(&site.problem("shallow clone").message, &["1 of 3 pages", "fetch-depth: 0"]);
}

#[test]
fn a_page_in_a_submodule_shows_its_commit_there() {
    let (project, module) = (repository(), Project::of(&[("part.md", "# Part\n")]));
    for arguments in [&["init"][..], &["add", "."], &["commit", "--message", "Add"]] {
        git(module.path(), "2023-06-15", arguments);
    }
    let origin = module.path().display().to_string();
    let add = ["-c", "protocol.file.allow=always", "submodule", "add", &origin, "content/shared"];
    git(project.path(), "2024-05-15", &add);
    commit(&project, "2024-05-15");
    let site = project.built();
    assert_contains(site.text("shared/part/index.html"), &["<time datetime=\"2023-06-15\">"]);
    assert_contains(site.text("guide/index.html"), &["<time datetime=\"2024-03-15\">"]);
}

#[test]
fn a_site_outside_a_repository_builds_with_a_note() {
    let site = Project::with(ON, &[]).built().passing_strict();
    assert_eq!(line(site.problem("not in a Git repository")), 2);
    assert_lacks(site.text("index.html"), &["<time"]);
}

#[test]
fn a_machine_without_git_builds_with_a_note() {
    let project = repository();
    let mut command = Command::new(env!("CARGO_BIN_EXE_site-gen"));
    command.args(["check", "--strict"]).env("PATH", project.join("content")).current_dir(project.path());
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert_contains(&String::from_utf8_lossy(&output.stderr), &["Git is not installed"]);
}
