//! Tests the aliases `cargo book` and `cargo site-gen`, whose hints must work in the clone.

use crate::support::Project;
use crate::support::program::program;
use crate::support::server::{self, Served};
use crate::support::site_in_memory::{assert_contains, assert_lacks};

/// Runs the program as the aliases do, and returns what it printed.
fn run_alias(clone: &Project, line: &str) -> String {
    let mut program = program(clone);
    let output = program.env("SITE_GEN_CARGO_ALIAS", "1").args(line.split(' ')).output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

#[test]
fn both_aliases_run_one_program_and_only_the_preview_has_fast_demos() {
    let config: toml::Table = include_str!("../../../.cargo/config.toml").parse().unwrap();
    let book = config["alias"]["book"].as_str().unwrap();
    let site_gen = config["alias"]["site-gen"].as_str().unwrap();

    assert_eq!(book.replace(" --config env.SITE_GEN_FAST_DEMOS='1'", ""), format!("{site_gen} serve --open"));
    assert_contains(site_gen, &["env.SITE_GEN_CARGO_ALIAS='1'"]);
}

#[test]
fn hints_name_the_alias_and_the_site() {
    let clone =
        Project::of(&[("../notes/README.md", "# Notes\n"), ("../notes/a.md", "---\ndraft: true\n---\n")]);

    for (line, hint) in [
        ("init ../track", "`cargo book ../track` to"),
        ("init ../track", "`cargo site-gen build ../track` writes it to `../track/dist`"),
        ("new exercise sum --config ../track/site.toml", "`cargo book --config ../track/site.toml`"),
        (
            "template --config ../track/site.toml",
            "`cargo site-gen template NAME --config ../track/site.toml`",
        ),
        ("check ../notes", "`cargo site-gen files ../notes`"),
        ("new demo echo --config ../notes/site.toml", "`cargo site-gen init ../notes`"),
        ("watch", "`cargo book`"),
    ] {
        let printed = run_alias(&clone, line);

        assert_contains(&printed, &[hint]);
        assert_lacks(&printed, &["`site-gen "]);
    }
}

#[test]
fn a_command_in_an_authors_text_is_quoted_unchanged() {
    let line = "Run `site-gen build`, as [here](gone.md).";
    let clone = Project::of(&[("../notes/README.md", &format!("# Notes\n\n{line}\n"))]);

    assert_contains(&run_alias(&clone, "check ../notes"), &[line]);
}

#[test]
fn init_suggests_the_preview_first_and_its_page_mentions_the_alias() {
    let clone = Project::of(&[]);
    let printed = run_alias(&clone, "init track");

    assert_contains(printed.split_once("To publish").unwrap().0, &["to preview"]);
    assert_contains(&clone.read("track/content/module-1-electing-a-leader.md"), &["`cargo site-gen demos "]);
}

#[test]
fn hints_in_the_error_overlay_name_the_alias() {
    let clone = Project::of(&[("README.md", "# Notes\n"), ("site.toml", "[exercises.sum]\npath = 'gone'\n")]);
    let served = Served::of(server::command(clone.path()).env("SITE_GEN_CARGO_ALIAS", "1"));
    let state = served.events().find(|line| line.contains("problems")).unwrap();

    assert_contains(&state, &["`cargo site-gen "]);
}
