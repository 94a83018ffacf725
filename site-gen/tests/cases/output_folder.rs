//! Tests what a build does with the files that someone else has put in the output folder.

use std::fs;
use std::process::Command;

use super::{Project, assert_contains};

const RELEASED_MARKER: &str = "This folder is made by site-gen, which replaces it as a whole.\n";

fn site() -> Project {
    Project::of(&[("site.toml", ""), ("content/index.md", "# Harbor\n"), ("content/old.md", "# Old\n")])
}

/// Builds the site with a cache, and returns the messages.
fn build(site: &Project) -> String {
    let output = site.command(&["build", "--demos", "none", "--strict"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).unwrap()
}

fn git(site: &Project, folder: &str, line: &str) -> String {
    let mut command = Command::new("git");
    command.args(["-c", "user.name=Ann", "-c", "user.email=ann@example.org", "-c", "commit.gpgsign=false"]);
    command.args(line.split(' '));
    let output = command.current_dir(site.join(folder)).output().unwrap();
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_repository_or_a_worktree_in_the_output_folder_keeps_its_commits() {
    for setup in
        [&["init dist"][..], &["init", "commit --allow-empty -m Start", "worktree add -b pages dist"]]
    {
        let site = site();
        setup.iter().for_each(|line| drop(git(&site, "", line)));
        build(&site);
        git(&site, "dist", "add --all");
        git(&site, "dist", "commit -m Publish");
        site.write("content/old.md", "# Old\n\nEdited.\n");
        assert!(!build(&site).contains("removed"));
        assert_contains(&git(&site, "dist", "log --oneline"), &["Publish"]);
        assert_contains(&git(&site, "dist", "status --porcelain"), &[" M old/index.html"]);
    }
}

#[test]
fn a_domain_file_is_kept_only_if_the_build_did_not_write_it() {
    let site = site();
    site.write("dist/CNAME", "added.example");
    for text in ["# One", "# Two"] {
        site.write("content/old.md", text);
        build(&site);
        assert_eq!(site.read("dist/CNAME"), "added.example");
    }
    site.write("static/CNAME", "source.example");
    assert_contains(&build(&site), &["removed `CNAME`"]);
    assert_eq!(site.read("dist/CNAME"), "source.example");
    fs::remove_file(site.join("static/CNAME")).unwrap();
    assert!(!build(&site).contains("removed") && !site.join("dist/CNAME").exists());
}

#[test]
fn a_domain_that_the_owner_changed_in_the_output_is_kept() {
    let site = site();
    site.write("static/CNAME", "source.example");
    build(&site);
    site.write("dist/CNAME", "changed.example");
    fs::remove_file(site.join("static/CNAME")).unwrap();
    build(&site);
    assert_eq!(site.read("dist/CNAME"), "changed.example");
}

#[test]
fn a_note_names_the_added_files_that_were_removed_and_is_not_repeated() {
    let site = site();
    build(&site);
    site.write("dist/verify.html", "");
    site.write("dist/old/plan.pdf", "");
    site.write("dist/.hg/requires", "mine");
    fs::remove_file(site.join("content/old.md")).unwrap();
    assert_contains(&build(&site), &["dist: removed `old/plan.pdf`, `verify.html` from"]);
    assert!(!site.join("dist/old").exists() && site.join("dist/.hg/requires").exists());
    assert!(!build(&site).contains("removed"));
}

#[test]
fn the_output_of_a_released_version_is_replaced() {
    let site = site();
    site.write("dist/.site-gen", RELEASED_MARKER);
    for name in ["index.html", "assets/style-0123456789ab.css", "verify.html", "CNAME", ".git/HEAD"] {
        site.write(&format!("dist/{name}"), "before");
    }
    assert_contains(&build(&site), &["removed `verify.html` from"]);
    assert_eq!([site.read("dist/CNAME"), site.read("dist/.git/HEAD")], ["before", "before"]);
    assert_contains(&site.read("dist/index.html"), &["Harbor"]);
}

#[test]
fn a_repository_with_other_files_is_still_refused() {
    let site = site();
    site.write("dist/.git/HEAD", "");
    site.write("dist/thesis.txt", "years of work");
    assert!(matches!(
        site_gen::build(&site.options(), &site_gen::Silent),
        Err(site_gen::Error::ForeignOutput { .. })
    ));
}

#[test]
fn the_marker_does_not_reveal_the_names_of_pages() {
    let site = site();
    site.write("content/surprise.md", "---\nunlisted: true\n---\n# Party\n");
    build(&site);
    assert!(site.join("dist/surprise").exists() && !site.read("dist/.site-gen").contains("surprise"));
}
