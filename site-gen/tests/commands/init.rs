//! Tests the starter sites that `site-gen init` writes. What it infers from existing pages is tested in
//! `navigation/site_title.rs` and `course/progress.rs`.

use super::{WORKFLOW, hosted_repository, run_in, stdout};
use crate::support::Project;
use crate::support::layouts::build;
use crate::support::program::{program, run};
use crate::support::site_in_memory::assert_contains;

#[test]
fn the_file_that_the_starter_suggests_gets_a_card() {
    let site = Project::of(&[]);
    run(&site, "init", 0);
    let home = site.read("content/README.md");
    let name = home.split('`').nth(1).unwrap();

    site.write(
        "content/README.md",
        home.replace("min |\n", &format!("min |\n| 2 | [Rye]({name}) | 1 min |\n")),
    );
    site.write(&format!("content/{name}"), "# Rye\n\nText.\n");
    run(&site, "build --demos none", 0);

    let html = site.read("dist/index.html");
    assert_contains(html.split_once("class=\"modules\"").unwrap().1, &["Rye"]);
}

#[test]
fn the_starter_site_ignores_its_output_and_has_no_warnings() {
    let site = Project::of(&[]);
    stdout(run_in(site.path(), "init"));
    assert!(site.read(".gitignore").lines().any(|line| line == "/dist"));
    stdout(run_in(site.path(), "check --strict"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn existing_pages_keep_their_text_and_their_navigation() {
    let page = "# Pruning\n\nCut above a bud.\n";
    for files in [
        &[("README.md", "# Notes\n"), ("pruning.md", page)][..],
        &[("site.toml", ""), ("README.md", "# Notes\n"), ("pruning.md", page)],
        &[("content/index.md", "# Notes\n"), ("content/pruning.md", page)],
        &[("site.toml", "content = 'docs'"), ("docs/index.md", "# Notes\n"), ("docs/pruning.md", page)],
        &[("mkdocs.yml", "site_name: Notes"), ("docs/index.md", "# Notes\n"), ("docs/pruning.md", page)],
        &[
            ("src/SUMMARY.md", "- [Notes](README.md)\n- [Pruning](pruning.md)"),
            ("src/README.md", "# Notes\n"),
            ("src/pruning.md", page),
        ],
        // This application's files must not be published as a theme.
        &[("README.md", "# Notes\n"), ("pruning.md", page), ("static/server.js", "")],
    ] {
        for layout in ["book", "reference"] {
            let site = Project::of(files);
            let pages = || {
                Vec::from_iter(
                    site.generate().output.files.into_keys().filter(|name| name.ends_with(".html")),
                )
            };
            let before = pages();
            let report = stdout(run_in(site.path(), &format!("init --layout {layout}")));
            assert!(report.contains("already has pages"), "{report}");
            assert_eq!(pages(), before, "{files:?}");
            assert!(site.join("site.toml").exists(), "{files:?}: {report}");
            let built = site.built();
            assert!(!built.has_file("server"));
            let home = built.text("index.html");
            assert!(home.contains("pruning/index.html") && !home.contains("My "), "{files:?}");
            assert!(site.join(WORKFLOW).exists() && !site.join("content/SUMMARY.md").exists());
        }
    }
}

#[test]
fn existing_files_are_not_overwritten() {
    let files = [("site.toml", "title = 'Pears'\n"), (".gitignore", "*.log\n"), (WORKFLOW, "name: Mine\n")];
    let site = Project::of(&files);

    stdout(run_in(site.path(), "init"));

    for (name, text) in files {
        assert_eq!(site.read(name), text);
    }
}

#[test]
fn the_steps_that_are_left_to_the_author_are_named() {
    let site = Project::of(&[
        (".gitignore", "*.log\n"),
        (".github/workflows/old.yml", "uses: actions/deploy-pages@v4"),
    ]);
    assert_contains(
        &stdout(run_in(site.path(), "init")),
        &["Add `/dist`", "old.yml` also deploys", "Settings"],
    );
    assert_eq!(site.read(".gitignore"), "*.log\n");
}

#[test]
fn the_output_of_a_build_is_not_an_existing_page() {
    let site = Project::of(&[("pruning.md", "# Pruning\n")]);
    site.build_to_disk();
    assert_contains(&stdout(run_in(site.path(), "init")), &["such as `pruning.md`"]);
}

#[test]
fn the_next_step_names_the_new_folder() {
    let parent = Project::of(&[]);
    assert!(stdout(run_in(parent.path(), "init track")).contains("`site-gen serve --open` in `track` to"));
    assert!(stdout(run_in(parent.path(), "init")).contains("`site-gen serve --open` to"));
}

#[test]
fn the_sample_edit_url_leads_to_the_folder_of_the_pages() {
    for (page, folder, path) in [
        ("README.md", ".", ""),
        ("content/README.md", ".", "content/"),
        ("notes/README.md", "notes", "notes/"),
        ("README.md", "new", "new/content/"),
    ] {
        let repository = Project::of(&[(".git/HEAD", ""), (page, "# Notes\n")]);
        stdout(run_in(repository.path(), &format!("init {folder}")));

        let config = repository.read(&format!("{folder}/site.toml"));
        assert!(config.contains(&format!("/edit/main/{path}\"")), "{page} in {folder}: {config}");
    }
}

#[test]
fn the_sample_urls_name_the_sites_repository_and_branch() {
    for layout in ["book", "reference"] {
        let site = hosted_repository();
        stdout(run_in(site.path(), &format!("init --layout {layout}")));

        let config = site.read("site.toml");
        assert!(config.contains("\"https://github.com/ann/notes/edit/trunk/content/\""), "{config}");
        assert!(!config.contains("github.com/me/"), "{config}");
    }
}

#[test]
fn the_reference_starter_has_no_diagnostics_and_gets_no_course_pages_later() {
    let project = Project::of(&[]);
    for arguments in [&["init", "--layout", "reference"][..], &["init"]] {
        assert!(program(&project).args(arguments).output().unwrap().status.success(), "{arguments:?}");
    }
    assert_eq!(build(&project), [] as [serde_json::Value; 0]);
    assert!(project.read("dist/index.html").contains("data-layout=\"reference\" data-hero"));
    assert!(project.join(".gitignore").exists() && project.join(".github/workflows/pages.yml").exists());
    assert!(!project.join("content/module-1-electing-a-leader.md").exists());
}
