//! Tests `private: true`, `publish: false` and `published: false`.

use crate::support::Project;
use crate::support::migrated::{assert_reported, check_withheld};
use crate::support::program::{run, suggested};
use crate::support::site_in_memory::{assert_contains, assert_lacks, native};
use crate::support::site_on_disk::{Written, build, build_strictly};

const HOME: (&str, &str) = ("content/index.md", "# Home\n\n[Diary](diary.md)");

fn diary(flag: &str) -> String {
    format!("---\n{flag}\n---\n# zzdiary\n\n[Scan](scan.txt)")
}

fn build_with_flag(flag: &str, other: (&str, &str)) -> Written {
    build_strictly(&[HOME, other], &[("content/diary.md", &diary(flag)), ("content/scan.txt", "zzdiary")])
}

#[test]
fn a_flag_withholds_a_page_and_its_attachments() {
    for flag in ["private: true", "publish: false", "published: 'false'", "Private: yes\ndraft: false"] {
        let site = build_with_flag(flag, ("site.toml", "wiki_links = true"));
        assert_eq!(site.files_with("zzdiary"), [""; 0], "{flag}");
        site.assert_reports(&["note[ignored-setting] content/diary.md:2", "makes it a draft"]);
    }
}

#[test]
fn a_flagged_page_is_built_with_the_drafts() {
    let site =
        Written::of(&Project::of(&[HOME, ("content/diary.md", &diary("private: true"))]), &["--drafts"]);
    assert!(site.has("diary") && !site.reports(&["`private"]), "{:#?}", site.report);
}

#[test]
fn other_values_and_other_generators_are_unaffected() {
    for flag in ["private: false", "publish: true", "published: 2020-05-01", "published:"] {
        assert!(build_with_flag(flag, ("site.toml", "")).has("diary"), "{flag}");
    }
    assert!(build_with_flag("private: true", ("mkdocs.yml", "site_name: T\ndocs_dir: content")).has("diary"));
}

#[test]
fn a_key_that_a_template_reads_keeps_its_meaning() {
    let template =
        ("templates/head.html", "{% if page and page.extra.private %}<meta name=\"api\">{% endif %}");
    let site = build_with_flag("private: true", template);
    assert!(site.has("diary"));
    site.assert_reports(&["note[ignored-setting] content/diary.md:2", "is published despite"]);

    assert!(!build_with_flag("private: true\npublish: false", template).has("diary"));
}

#[test]
fn a_templates_comments_and_plain_text_read_no_key() {
    for text in ["{# {{ page.extra.private }} #}", "<meta data-key=\"private\">"] {
        assert!(!build_with_flag("private: true", ("templates/head.html", text)).has("diary"), "{text}");
    }
}

#[test]
fn a_flag_applies_in_malformed_front_matter() {
    for (head, is_published) in [
        ("---\ntitle: Diary\nprivate: true", false),
        ("\n---\nprivate: true\n---", false),
        ("\n\n---\npublish: 'false' # for now\n---", false),
        ("---\nprivate: false\npublished: 2020-05-01", true),
    ] {
        let site = build(&[HOME], &[("content/diary.md", &format!("{head}\n\n# Diary"))]);
        assert!(site.succeeded && site.has("diary") == is_published, "{head}: {:#?}", site.report);
    }
}

#[test]
fn a_note_says_that_another_generator_publishes_a_flagged_page() {
    let site = build_with_flag("private: true", ("mkdocs.yml", "site_name: T\ndocs_dir: content"));
    site.assert_reports(&["note[ignored-setting] content/diary.md:2", "is published despite"]);
}

#[test]
fn a_note_does_not_respell_the_flag() {
    build_with_flag("private: yes", ("site.toml", ""))
        .assert_reports(&["its `private` key makes it a draft"]);
}

#[test]
fn a_flag_below_comments_withholds_the_page_with_a_warning() {
    for (head, is_published) in [
        ("<!-- License -->\n---\ndraft: true\n---", false),
        ("<!-- A\r\nB -->\r\n\r\n[//]: # (C)\r\n+++\r\nprivate = true\r\n+++", false),
        ("<!-- License -->\n---\ntitle: a: b\npublish: false", false),
        ("<!-- License -->\n---\ndraft: false\n---", true),
        ("<!-- License -->\nText\n\n---\ndraft: true\n---", true),
        ("<!-- License -->\n---\n# Usage\n\n```yaml\ndraft: true\n```\n\n---", true),
    ] {
        let site = build(&[HOME], &[("content/diary.md", &format!("{head}\n\n# Diary"))]);
        assert!(site.succeeded && site.has("diary") == is_published, "{head}: {:#?}", site.report);
        assert_eq!(site.reports(&["warning[front-matter] content/diary.md"]), !is_published, "{head}");
    }
}

#[test]
fn a_flag_below_a_comment_respects_other_generators_and_readers_progress() {
    let pages = [("docs/index.md", "<!-- A -->\n---\ndraft: true\n---\n# Diary"), ("docs/b.md", "# B")];
    assert!(build(&pages, &[("mkdocs.yml", "site_name: T")]).text("index.html").contains("Diary"));

    let pages = [("content/a.md", "<!-- A -->\n+++\ndraft = true\n+++\n# Diary"), ("content/b.md", "# B")];
    build(&pages, &[("site.toml", "")]).assert_reports(&["`progress_key = \"Diary\"`"]);
}

#[test]
fn a_wiki_link_to_an_unpublished_page_has_the_severity_of_a_markdown_link() {
    let files = [("site.toml", "wiki_links = true"), ("content/index.md", "# Home\n\n[[diary]]")];
    for (flag, expected) in [("private: true", "note[dead-link]"), ("draft: true", "warning[dead-link]")] {
        build(&files, &[("content/diary.md", &diary(flag))]).assert_reports(&[expected]);
    }
}

#[test]
fn another_tools_key_for_visibility_is_pointed_to_draft() {
    for (key, value) in [("public", false), ("visible", false), ("unpublished", true)] {
        let site = native("", "", &[("content/exam.md", &format!("---\n{key}: {value}\n---\n# Exam\n"))]);
        assert!(site.has_file("exam"), "{key}");
        assert_contains(&site.problem(&format!("`{key}`")).message, &["`draft: true`"]);
    }
}

#[test]
fn unclosed_front_matter_after_blank_lines_is_reported_if_it_is_private() {
    let with_line = |line: &str| native("", "", &[("content/wages.md", &format!("\n\n---\n{line}\n\nText"))]);
    let site = with_line("private: true");
    assert!(!site.of_rule("front-matter").is_empty() && !site.has_file("wages"));
    assert!(with_line("Note: monthly").of_rule("front-matter").is_empty());
}

#[test]
fn a_note_names_the_page_that_includes_a_private_file() {
    for (written, file) in [("wages.md", "content/wages.md"), ("../../wages.md", "../wages.md")] {
        let page = format!("{{{{#include {written}}}}}");
        let site = native("include_root = '..'", &page, &[(file, "---\nprivate: true\n---\nText")]);
        assert_contains(&site.problem("`index.md` includes it").message, &[written]);
    }
}

#[test]
fn a_note_names_the_page_that_includes_a_file_with_a_flag_below_a_comment() {
    let file = ("content/wages.md", "<!-- License -->\n---\nprivate: true\n---\nText");
    let site = native("", "{{#include wages.md}}", &[file]);
    assert_contains(&site.problem("`index.md` includes it").message, &["`wages.md`", "`private`"]);
}

#[test]
fn a_private_index_is_told_how_to_withhold_its_folder() {
    for index in ["keys [1]/README.md", "keys [1].md"] {
        let site = Project::of(&[
            ("README.md", "# Bread"),
            (index, "---\nprivate: true\n---"),
            ("keys [1]/rye.md", "# Rye"),
        ]);
        let printed = run(&site, "check --strict", 0);
        assert_contains(&printed, &["`keys [1]/rye.md`", "if that list exists, add to it"]);

        site.write("site.toml", suggested(&printed, "withhold.private"));
        assert_lacks(&run(&site, "build --strict --demos none", 0), &["rye.md"]);
        assert!(!site.join("dist/keys [1]").exists());
    }
}

#[test]
fn the_note_about_a_private_index_names_every_page_that_its_hint_withholds() {
    let site = Project::of(&[
        ("README.md", "# Bread\n\n[Spelt](keys/spelt.md)"),
        ("keys/README.md", "---\nprivate: true\n---"),
        ("keys/rye.md", "# Rye"),
        ("keys/spelt.md", "# Spelt"),
    ]);
    assert_contains(&run(&site, "check --strict", 0), &["`keys/rye.md`", "`keys/spelt.md`"]);
}

#[test]
fn a_published_page_with_an_unknown_visibility_key_gets_a_note() {
    let site = Project::of(&[("README.md", "---\nvisible: false\n---\n# Exam\n")]);
    assert_contains(&run(&site, "check --strict", 0), &["`draft: true`", "the page is published"]);
}

#[test]
fn a_visibility_key_in_another_case_withholds_its_page() {
    let withheld = [
        "content/a.md|Draft: True",
        "content/b.md||+++\nDRAFT = true\n+++",
        "content/c.md|Unlisted: true",
        "content/e.md|drafts: true",
        "content/f.md|darft: true",
    ];
    let published =
        ["content/index.md||# Home\n\n[A](a.md)", "content/d.md|Draft: false\nraft: true\ntitle: D"];
    let report = check_withheld(&[("site.toml", "")], &withheld, &published);
    assert_reported(&report, &["note[ignored-setting] content/a.md", "`Draft` probably means `draft`"]);
    assert_reported(&report, &["content/c.md", "`Unlisted` probably means `unlisted`"]);
    assert!(report.iter().all(|line| line.starts_with("note")), "{report:#?}");
}
