//! Tests the `withhold` setting, and the backup files that are always withheld.

use crate::support::Project;
use crate::support::migrated::{HUGO, MKDOCS, assert_reported, check_withheld, report};
use crate::support::program::run;
use crate::support::site_in_memory::assert_contains;
use crate::support::site_on_disk::{Written, build, build_strictly};

#[test]
fn only_a_mistake_in_withhold_prevents_listing_the_files() {
    for (config, code) in [
        ("withhold = ['staff/']", 1),
        ("withholds.private = ['staff/']", 1),
        ("[rules]\nconfig = 'off'\nwithhold.private = ['staff/']", 1),
        ("language = 'withhold'", 0),
    ] {
        let site = Project::of(&[("site.toml", config), ("README.md", "# Bread\n")]);
        assert_contains(&run(&site, "files", code), &[if code == 0 { "README.md" } else { "withhold" }]);
    }
}

#[test]
fn a_pattern_that_starts_with_the_content_folder_stops_the_build() {
    let site = Project::of(&[("pages/README.md", "# Bread\n"), ("pages/exam.pdf", "")]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['pages/exam.*']");
    assert_contains(&run(&site, "check", 1), &["`exam.pdf`", "write `/exam.*`"]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['/exam.*']");
    run(&site, "check --strict", 0);
}

#[test]
fn such_a_pattern_is_accepted_if_its_page_is_a_draft() {
    let site = Project::of(&[("pages/README.md", "# Bread\n"), ("pages/exam.md", "---\ndraft: true\n---\n")]);
    site.write("site.toml", "content = 'pages'\nwithhold.private = ['pages/exam.md']");
    run(&site, "check", 0);
}

#[test]
fn backups_and_the_owners_patterns_are_withheld_in_any_project() {
    let withheld =
        ["content/a.md~", "content/#a.md#", "content/a.md.bak", "content/notes/b.md", "static/style.css~"];
    check_withheld(
        &[("site.toml", "withhold.private = ['/notes/']")],
        &withheld,
        &["content/a.md", "content/c.txt"],
    );
    check_withheld(
        &[HUGO, ("site.toml", "withhold.private = ['*.psd']")],
        &["static/a.txt~", "static/b.psd"],
        &["content/c.md"],
    );
}

#[test]
fn autosave_files_and_patch_leftovers_are_withheld() {
    let withheld =
        ["content/a.md.orig", "content/a.md.rej", "content/a.md.autosave", "static/style.css.autosave"];
    check_withheld(&[("site.toml", "")], &withheld, &["content/a.md", "content/autosave.md"]);
}

#[test]
fn an_invalid_withhold_key_cannot_be_turned_off() {
    let project = Project::of(&[
        ("site.toml", "withhold.private = 'a.md'\n[rules]\nconfig = 'off'\n"),
        ("content/a.md", ""),
    ]);
    assert_reported(&report(&project.try_build(&[])), &["error[config]", "must be a list"]);
}

#[test]
fn a_pattern_ignores_a_leading_dot_case_and_unicode_form() {
    check_withheld(
        &[("site.toml", "withhold.private = ['./exams/', '*.PSD', '#1.md', 'Lo\u{308}sung.md']")],
        &["content/Exams/a.md", "content/b.psd", "content/#1.md", "content/lösung.md"],
        &["content/c.md", "content/old/exams/d.md"],
    );
}

#[test]
fn a_pattern_covers_a_linked_file_outside_the_content_folder() {
    let home = ("content/index.md", "![A](../art/a.png) ![B](../art/b.png) [C](/c.csv)");
    let config = ("site.toml", "withhold.private = ['art/a.png', '/c.csv']");
    check_withheld(&[HUGO, config, home], &["art/a.png", "static/c.csv"], &["art/b.png"]);
}

#[test]
fn a_pattern_never_removes_a_hosts_file() {
    for file in ["content/_headers", "static/_headers"] {
        let rule = (file, "/staff/*\n  Basic-Auth: ann:word");
        let site =
            build(&[("site.toml", "withhold.private = ['_*']"), ("content/index.md", "# Home")], &[rule]);
        assert!(site.has("_headers"), "{file}: {:#?}", site.report);
    }
}

#[test]
fn a_pattern_that_nearly_matches_a_published_file_stops_the_build_with_a_hint_that_works() {
    for pattern in [
        "exam/",
        "/exmas/",
        "exams/fianl.md",
        "exams/final",
        "/exams/final/",
        "exams/final.html",
        "https://example.org/exams/final/",
        "/last-test/",
        "{exams,keys}/",
        "exams/, keys/",
        r"exams\final.md",
        "content/exams/",
        "/home/ann/course/content/exams/",
        "ex/ams/",
        "Exams/_final_",
    ] {
        let project = Project::of(&[
            ("content/index.md", "# Home"),
            ("content/exams/final.md", "---\nslug: /last-test\n---\nzzexam"),
        ]);
        let with_pattern = |pattern: &str| {
            project.write("site.toml", format!("title = 'T'\nwithhold.private = ['{pattern}']"));
            Written::of(&project, &[])
        };

        let site = with_pattern(pattern);
        assert!(!site.succeeded && site.files.is_empty(), "{pattern}: {:#?}", site.report);
        site.assert_reports(&["error[config] site.toml:2", "nearly matches `exams/final.md`"]);

        let hint = site.report.iter().find_map(|line| line.split_once("; write `")).unwrap().1;
        let site = with_pattern(hint.split('`').next().unwrap());
        assert!(site.succeeded && site.files_with("zzexam").is_empty(), "{pattern}: {:#?}", site.report);
    }
}

#[test]
fn a_generators_pattern_that_nearly_matches_stops_the_build() {
    let config = format!("{}exclude_docs: Exams/", MKDOCS.1);
    let site = build(&[(MKDOCS.0, &config), ("docs/index.md", "# Home")], &[("docs/exams/a.md", "# A")]);
    site.assert_reports(&["error[config] mkdocs.yml:2", "write `/exams/`"]);
}

#[test]
fn a_pattern_that_starts_above_its_settings_folder_stops_the_build() {
    let config = "module.exports = { presets: [['classic', { docs: { exclude: ['docs/key.md'] } }]] };";
    let site =
        build(&[("docusaurus.config.js", config), ("docs/index.md", "# Home")], &[("docs/key.md", "# Key")]);
    site.assert_reports(&["error[config] docusaurus.config.js:1", "nearly matches `key.md`"]);
}

#[test]
fn a_misspelled_or_misplaced_exclusion_stops_the_build() {
    for (file, config, folder) in [
        ("mkdocs.yml", "site_name: Garden\nexclude_doc: key.md", "docs/"),
        ("_config.yml", "theme: minima\nexcludes: [key.md]", ""),
        ("hugo.toml", "[params]\nignoreFiles = ['key.md']", "content/"),
    ] {
        let [home, key] = ["index.md", "key.md"].map(|name| format!("{folder}{name}"));
        let site = build(&[(file, config), (&home, "# Home")], &[(&key, "# Key")]);
        assert!(!site.succeeded && site.files.is_empty(), "{config}: {:#?}", site.report);
        site.assert_reports(&[&format!("error[config] {file}:2"), "has no effect"]);
    }
}

#[test]
fn a_pattern_that_is_far_from_every_published_file_is_a_note() {
    let pages = ["index.md", "nodes.md", "exam2.md", "part-b.md", "guide/notes/a.md", "keys.md"]
        .map(|it| format!("content/{it}"));
    let config = "withhold.private = ['/notes/', 'exam1.md', 'part-a.md', '*.html', '/keys/', '!/keys.md']";
    let site =
        build_strictly(&pages.each_ref().map(|path| (path.as_str(), "Text")), &[("site.toml", config)]);
    site.assert_reports(&["note[ignored-setting] site.toml:1", "`/notes/`", "matches no file"]);
}

#[test]
fn a_page_that_git_ignores_needs_a_link_where_the_content_is_the_project() {
    let ignored = [
        (".gitignore", "/notes/\n*.local.md\n/api.md"),
        ("notes/.gitignore", "!pay.md"),
        ("docs/.gitignore", "todo.md\n!b.local.md"),
    ];
    let withheld = ["notes/pay.md", "docs/todo.md", "docs/a.local.md"];
    let published = ["README.md||[API](api.md)", "api.md", "todo.md", "docs/b.local.md"];
    assert_reported(&check_withheld(&ignored, &withheld, &published), &["`.gitignore`", "`notes/pay.md`"]);

    check_withheld(&[(".gitignore", "*")], &[], &["a.md", "b.md"]);
    check_withheld(&[(".gitignore", "api.md"), ("site.toml", "")], &[], &["content/a.md", "content/api.md"]);
}

#[test]
fn a_near_miss_stops_the_build_wherever_it_is_in_its_list() {
    let others = Vec::from_iter((0..250).map(|number| format!("'/old/{number}.md'"))).join(", ");
    let settings = format!("withhold.private = [{others}, '/exam/']");
    let site =
        crate::support::site_in_memory::native(&settings, "", &[("content/exams/final.md", "# Final")]);
    assert!(site.0.report.failed(false) && site.problem("nearly matches").message.contains("exams/final.md"));
}
