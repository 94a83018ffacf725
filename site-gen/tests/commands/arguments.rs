//! Tests arguments, usage errors, `--version`, and shell completions.

use std::fs;
use std::path::Path;

use super::{run_in, stdout};
use crate::support::Project;
use crate::support::program::{exit_code, output_of, run};
use crate::support::samples::site_with_readme;
use crate::support::site_in_memory::assert_contains;

#[test]
fn a_folder_argument_builds_the_same_site_as_running_in_that_folder() {
    for config in
        [("notes/site.toml", "title = 'Bakery'"), ("notes/mkdocs.yml", "site_name: Bakery"), ("a", "")]
    {
        let site = Project::of(&[config, ("notes/docs/index.md", "# Bread\n"), ("notes/marks.csv", "7")]);
        run(site.join("notes"), "build --demos none --out ../inside", 0);
        run(&site, "build notes/ --demos none -o outside", 0);
        run(site.join("notes/docs"), "build .. --demos none", 0);

        assert!(site.files("outside") == site.files("inside"), "{config:?}");
        assert!(site.files("notes/dist") == site.files("inside"), "{config:?}");
    }
}

#[test]
fn a_missing_folder_or_a_file_in_its_place_is_named() {
    let site = Project::of(&[("bread.md", "# Bread\n")]);
    for command in ["build", "serve -p 0", "check", "files", "renew", "build --content", "build --theme"] {
        assert_contains(&run(&site, &format!("{command} bread.md"), 2), &["bread.md", "is a file"]);
    }
    assert_contains(&run(&site, "build cakes", 2), &["cakes", "cannot open"]);
}

#[test]
fn another_generators_command_gets_a_hint() {
    let site = Project::of(&[("notes/bread.md", "")]);
    for (command, hint) in [
        ("new my-docs", "site-gen init"),
        ("new site my-docs", "site-gen init"),
        ("new page", "create a Markdown file"),
        ("check --demos none", "its own options"),
        ("watch", "site-gen serve"),
        ("dev", "site-gen serve"),
        ("clean", "delete `dist`"),
        ("gh-deploy --force", "Publishing from a branch"),
        ("notes", "site-gen build FOLDER"),
    ] {
        assert_contains(&run(&site, command, 2), &[hint]);
    }
}

#[test]
fn the_version_is_that_of_the_package() {
    let printed = String::from_utf8(output_of(Path::new("."), &["--version"]).stdout).unwrap();
    let words: Vec<&str> = printed.split_whitespace().collect();
    assert_eq!(words[..2], ["site-gen", env!("CARGO_PKG_VERSION")]);
    if let Some(commit) = words.get(2) {
        let revision = option_env!("BUILT_REVISION").unwrap_or_default();
        assert!(revision.starts_with(commit.trim_matches(['(', ')'])), "{printed}");
    }
}

#[test]
fn usage_and_environment_errors_exit_with_code_two() {
    let site = site_with_readme("# Home\n");
    assert_eq!(exit_code(&output_of(site.path(), &["bulid"])), 2);
    assert_eq!(exit_code(&output_of(site.path(), &["build", "--config", "missing.toml"])), 2);
    assert_eq!(exit_code(&output_of(site.path(), &["check", "--content", "missing"])), 2);
    fs::create_dir(site.join("dist")).unwrap();
    fs::write(site.join("dist/mine.txt"), "mine").unwrap();
    let refused = output_of(site.path(), &["build", "--demos", "none"]);
    assert_eq!(exit_code(&refused), 2);
    assert!(String::from_utf8_lossy(&refused.stderr).contains("was not created by site-gen"));
}

#[test]
fn completions_list_the_commands_for_every_shell() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = stdout(run_in(Path::new("."), &format!("completions {shell}")));
        assert!(script.contains("renew") && script.contains("base-url"), "{shell}");
    }
}
