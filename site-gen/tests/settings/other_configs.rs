//! Tests builds that don't apply a configuration for their pages.

use crate::support::Project;
use crate::support::program::{program, run};
use crate::support::site_in_memory::{assert_contains, assert_lacks};
use crate::support::site_on_disk::Written;

const WITHHOLDING: &str = "withhold.private = ['/week/exam.md']";

fn course(config: &str, text: &str) -> Project {
    Project::of(&[
        (&format!("course/{config}"), text),
        ("course/content/bread.md", "# Bread\n"),
        ("course/content/SUMMARY.md", "- [Bread](bread.md)\n- [Rye](week/rye.md)\n"),
        ("course/content/week/rye.md", "# Rye\n"),
        ("course/content/week/exam.md", "# Exam\n"),
        ("elsewhere/empty.toml", ""),
    ])
}

/// Returns a configured site inside a Jekyll project that has these settings.
fn under_jekyll(settings: &str, file: &str) -> Project {
    Project::of(&[
        ("_config.yml", &format!("theme: minima\n{settings}")),
        ("course/site.toml", "content = 'content'"),
        ("course/content/README.md", "# Bread\n"),
        (&format!("course/content/{file}"), "# Text\n"),
    ])
}

#[test]
fn a_withheld_page_stops_a_build_in_any_other_folder() {
    for (config, text) in [
        ("site.toml", WITHHOLDING),
        ("mkdocs.yml", "site_name: Bread\ndocs_dir: content\nexclude_docs: exam.md"),
        ("book.toml", "[book]\nsrc = 'content'"),
        (".vitepress/config.js", "export default { srcExclude: ['**/exam.md'] }"),
        ("_config.yml", "exclude: [content/week/exam.md]"),
        ("config.toml", "baseURL = 'https://example.org/'\nignoreFiles = ['exam']"),
    ] {
        let site = course(config, text);
        for (folder, command) in [
            ("course/content/week", "build --demos none"),
            ("elsewhere", "files ../course/content/week"),
            ("elsewhere", "files --content ../course/content"),
        ] {
            assert_contains(&run(site.join(folder), command, 1), &[config, "would publish"]);
        }
        assert!(!site.join("course/content/week/dist").exists());
        assert_lacks(&run(&site, "check course", 0), &["not applied"]);
    }
}

#[test]
fn a_wider_or_narrower_content_folder_does_not_bypass_withhold() {
    let site = course("site.toml", WITHHOLDING);
    for command in ["check", "check --content course", "check course --content course/content/week"] {
        assert_contains(&run(&site, command, 1), &["exam.md", "this command the folder `course`"]);
    }
}

#[test]
fn another_generators_project_is_not_published_as_a_content_folder() {
    let site = course("mkdocs.yml", "site_name: Bread\ndocs_dir: content\nexclude_docs: exam.md");
    assert_contains(&run(&site, "check --content course", 1), &["mkdocs.yml", "exam.md"]);
}

#[test]
fn an_unlinked_file_of_a_plain_folder_stays_private() {
    let site =
        Project::of(&[("a/site.toml", "content = '.'"), ("a/README.md", "# A\n"), ("a/marks.csv", "7")]);
    assert_contains(&run(&site, "check --content a", 1), &["marks.csv"]);

    site.write("site.toml", "title = 'School'");
    assert_contains(&run(&site, "check --content a", 1), &["marks.csv"]);

    site.write("a/README.md", "# A\n\n[Marks](marks.csv)\n");
    run(&site, "check --content a", 0);
}

#[test]
fn a_configuration_that_withholds_nothing_or_the_whole_folder_gets_a_note() {
    for (text, effect) in [("title = 'Bread'", "covers"), ("withhold.private = ['/week/']", "withholds all")]
    {
        let site = course("site.toml", text);
        for command in ["check --strict", "files"] {
            let report = run(site.join("course/content/week"), command, 0);
            assert_contains(&report, &["../../site.toml", effect, "not applied"]);
        }
    }
}

#[test]
fn a_folder_with_a_public_file_is_not_withheld_as_a_whole() {
    let site = course("site.toml", "withhold.private = ['/week/*.md']");
    site.write("course/content/week/handout.txt", "");
    assert_contains(&run(&site, "check course/content/week", 1), &["exam.md"]);
}

#[test]
fn an_invalid_configuration_stops_a_build_unless_a_nearer_one_applies() {
    let site = course("site.toml", "withhold = 'exam.md'");
    assert_contains(&run(&site, "check course/content/week", 1), &["cannot be evaluated"]);

    site.write("course/content/week/site.toml", "");
    assert_contains(&run(&site, "check course/content/week", 0), &["not applied"]);

    site.write("site.toml", "title = 'School'");
    assert_contains(&run(&site, "check", 1), &["course/site.toml", "cannot be evaluated"]);
}

#[test]
fn nothing_is_reported_with_an_explicit_configuration_or_for_other_pages() {
    let site = course("site.toml", WITHHOLDING);
    site.write("course/manual/README.md", "# Manual\n");
    for command in ["check --config elsewhere/empty.toml --content course", "check course/manual"] {
        assert_lacks(&run(&site, command, 0), &["course/site.toml"]);
    }
}

#[test]
fn a_configuration_beside_the_pages_stops_a_build_without_its_own() {
    for config in [
        ("website/site.toml", "content = '../docs'\nwithhold.private = ['exam.md']"),
        ("website/mkdocs.yml", "site_name: Bread\ndocs_dir: ../docs\nexclude_docs: exam.md"),
    ] {
        let site = Project::of(&[
            config,
            ("docs/index.md", "# Bread"),
            ("docs/exam.md", "# Exam"),
            (".git/HEAD", ""),
        ]);
        assert_contains(&run(site.join("docs"), "check", 1), &[config.0, "exam.md"]);

        site.write("staff/site.toml", "content = '../docs'");
        run(&site, "check staff", 0);
    }
}

#[test]
fn naming_a_site_as_content_does_not_publish_its_other_files() {
    let site = course("site.toml", "content = 'content'");
    site.write("course/static/site.css", "");
    site.write("course/art/loaf.png", "");
    assert_contains(&run(&site, "check --content course", 1), &["loaf.png"]);
    site.write("course/content/bread.md", "# Bread\n\n![Loaf](../art/loaf.png)");
    run(&site, "check --content course", 0);
    site.write("course/answers.md", "# Answers\n");
    assert_contains(&run(&site, "check --content course", 1), &["answers.md", "outside the content folder"]);
}

#[test]
fn a_folder_takes_only_a_configuration_inside_it() {
    let site = course("site.toml", "");
    assert_contains(&run(&site, "check course --config elsewhere/empty.toml", 2), &["`--content`"]);
    run(&site, "check course --config course/site.toml", 0);
}

#[test]
fn init_reports_a_conflicting_configuration_and_leaves_the_workflow_to_that_site() {
    let site = course("site.toml", WITHHOLDING);
    site.write(".git/HEAD", "");
    assert_contains(&run(&site, "init", 1), &["course/site.toml", "exam.md", "Nothing was created"]);
    assert!(program(&site).arg("init").output().unwrap().stdout.is_empty());

    run(&site, "init course", 0);
    assert_contains(&site.read(".github/workflows/pages.yml"), &["course/dist"]);
}

#[test]
fn a_renamed_content_folder_is_explained_and_keeps_its_withheld_pages() {
    let site = course("site.toml", &format!("{WITHHOLDING}\ncontent = 'before'"));
    assert_contains(&run(&site, "check course", 2), &["change `content` in course/site.toml:2"]);
    assert_contains(&run(site.join("course/content"), "check", 1), &["../site.toml", "exam.md"]);
}

#[test]
fn a_naming_default_stops_only_a_build_without_a_configuration() {
    for file in ["oven/__main__.py", "_art/loaf.txt", "_aside.md"] {
        let site = under_jekyll("", file);
        assert_contains(&run(&site, "check --strict course", 0), &["_config.yml", "not applied"]);
        assert_contains(&run(site.join("course/content"), "check --content .", 1), &["would publish", file]);
    }
}

#[test]
fn a_default_exclusion_stops_a_configured_site_only_if_the_owner_repeats_it() {
    for (setting, code) in [("", 0), ("exclude_docs: form.txt", 1), ("draft_docs: form.txt", 1)] {
        let site = course("mkdocs.yml", &format!("site_name: Bread\ndocs_dir: content\n{setting}"));
        site.write("course/content/templates/form.txt", "");
        site.write("staff/site.toml", "content = '../course/content'");
        assert_contains(&run(&site, "check staff", code), &["mkdocs.yml"]);
    }
}

#[test]
fn a_configured_site_that_is_stopped_gets_a_command_that_works() {
    for (settings, file) in
        [("exclude: [course/content/_key.txt]", "_key.txt"), ("", "_drafts/next.md"), ("", "_keys/one.md")]
    {
        let site = under_jekyll(settings, file);
        let report = run(&site, "build course --demos none --out ../public", 1);
        let command = report.split_once("run `site-gen ").unwrap().1.split('`').next().unwrap();
        run(&site, command, 0);
        assert_contains(&site.read("../public/index.html"), &["Bread"]);
    }
}

#[test]
fn a_page_in_an_underscore_folder_needs_a_use_by_another_published_page() {
    for (text, code) in [
        ("# Rye", 1),
        ("# Rye\n\n[One](_keys/one.md)", 0),
        ("# Rye\n\n{{#include _keys/one.md}}", 0),
        ("# Rye\n\n<!-- [One](_keys/one.md) -->", 1),
    ] {
        let site = under_jekyll("", "rye.md");
        site.write("course/content/rye.md", text);
        site.write("course/content/_keys/one.md", "# One\n\n[Two](two.md)");
        site.write("course/content/_keys/two.md", "# Two\n\n[One](one.md)");
        run(&site, "check course", code);
    }
}

#[test]
fn a_nested_sites_other_files_are_skipped_before_and_after_init() {
    for (folder, layout) in [("", "book"), ("content/", "reference")] {
        let site = Project::of(&[]);
        for (name, text) in [
            ("README.md", "# School\n\n[Plan](course/plan.md)"),
            ("next.md", "---\ndraft: true\n---\n[Marks](course/staff/marks.md)"),
            ("course/site.toml", "content = 'content'"),
            ("course/content/README.md", "# Bread\n\n![Loaf](../loaf.svg)"),
            ("course/loaf.svg", "<svg/>"),
            ("course/plan.md", "# Plan"),
            ("course/key [1].md", "# zzhidden"),
            ("course/staff/marks.md", "# zzhidden\n\n[Marks](marks.csv)"),
            ("course/staff/marks.csv", "zzhidden"),
        ] {
            site.write(&format!("{folder}{name}"), text);
        }
        let before = Written::of(&site, &["--strict"]);
        before.assert_reports(&["note[", "marks.md", "outside the content folder"]);

        run(&site, &format!("init --layout {layout}"), 0);
        assert_contains(&site.read("site.toml"), &["withhold.nested_sites", "\"/course/staff/\""]);
        for built in [before, Written::of(&site, &["--strict"])] {
            assert!(
                built.succeeded && built.has("course/plan") && built.has("course/loaf.svg"),
                "{:#?}",
                built.report
            );
            assert_eq!(built.files_with("zzhidden"), [""; 0]);
        }
    }
}

#[test]
fn the_suggested_command_keeps_the_subcommand_and_its_options() {
    let site = under_jekyll("", "_keys/one.md");
    for name in ["check", "files"] {
        let command = format!("{name} --config course/site.toml course --date 2030-01-01");
        assert_contains(&run(&site, &format!("{name} course --date 2030-01-01"), 1), &[&command]);
        run(&site, &command, 0);
    }
}

#[test]
fn a_configuration_beside_the_pages_is_not_copied() {
    let site = Project::of(&[
        ("docs/index.md", "# Bread\n"),
        ("docs/_config.yml", "theme: minima"),
        ("docs/site.toml", "title = 'Bread'"),
    ]);
    assert_contains(&run(&site, "build --demos none", 0), &["docs/site.toml", "not applied"]);
    assert!(!site.join("dist/site.toml").exists());
}
