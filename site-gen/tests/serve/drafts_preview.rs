//! Tests how the server previews drafts and scheduled pages, and keeps them out of the uploaded folder.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};

use crate::support::Project;
use crate::support::program::program;
use crate::support::server::{Served, book, command};

/// Runs the server until it has finished its first build.
fn preview(project: &Project, arguments: &[&str]) {
    let mut command = program(project);
    command.args(["serve", "--demos", "none", "--port", "0"]).args(arguments).stderr(Stdio::piped());
    let mut server = command.spawn().unwrap();
    let mut lines = BufReader::new(server.stderr.take().unwrap()).lines();
    let has_started = lines.any(|line| line.unwrap().contains("serving on"));
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(has_started);
}

#[test]
fn a_preview_of_unpublished_pages_is_saved_only_on_request() {
    for (key, options) in
        [("draft: true", &["--drafts"][..]), ("publishDate: 2190-01-01", &["--date", "2191-01-01"])]
    {
        let project = Project::of(&[
            ("hugo.toml", "baseURL = 'https://example.org/'"),
            ("content/_index.md", "# Home"),
            ("content/next.md", &format!("---\n{key}\n---\n# Next")),
        ]);
        preview(&project, &[]);
        preview(&project, options);
        assert!(project.join("dist/index.html").exists() && !project.join("dist/next").exists(), "{key}");
        preview(&project, &[options, &["--out", "staging"]].concat());
        assert!(project.join("staging/next/index.html").exists(), "{key}");
    }
}

#[test]
fn drafts_and_a_base_url_can_be_requested() {
    let book = book();
    fs::write(book.join("content/draft.md"), "---\ndraft: true\n---\n# A draft\n").unwrap();
    let build = |more: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_site-gen"));
        command.args(["build", "--demos", "none"]).args(more).current_dir(book.path()).output().unwrap()
    };
    assert!(build(&["--drafts", "--base-url", "https://x.example/b"]).status.success());
    assert!(book.join("dist/draft/index.html").exists());
    let sitemap = fs::read_to_string(book.join("dist/sitemap.xml")).unwrap();
    assert!(sitemap.contains("https://x.example/b/draft/index.html"), "{sitemap}");
    assert!(build(&[]).status.success());
    assert!(!book.join("dist/draft").exists() && !book.join("dist/sitemap.xml").exists());
    let refused = build(&["--base-url", "x.example"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("https://"));
}

#[test]
fn a_post_is_withdrawn_when_a_meta_file_makes_it_a_draft() {
    let site = Project::of(&[
        ("mkdocs.yml", "plugins: [meta, blog]\n"),
        ("docs/index.md", "# Home\n"),
        ("docs/blog/posts/a.md", "---\ndate: 2020-01-01\n---\n# Frost\n"),
    ]);
    let mut served = Served::start(site.path());
    served.wait_for_page("/blog/posts/a/", Some("Frost"));
    site.write("docs/blog/posts/.meta.yml", "draft: true\n");
    served.wait_for_page("/blog/posts/a/", None);
    site.write("docs/blog/posts/.meta.yml", "draft: false\n");
    served.wait_for_page("/blog/posts/a/", Some("Frost"));
}

#[test]
fn the_date_decides_which_pages_are_served_in_every_build() {
    for (date, status) in [("2099-01-01", 404), ("2101-01-01", 200)] {
        let site = Project::of(&[]);
        site.write("hugo.toml", "title = \"T\"\n");
        site.write("content/_index.md", "# Home\n");
        site.write("content/later.md", "---\ntitle: Later\npublishDate: 2100-01-01\n---\nText\n");
        let mut served = Served::of(command(site.path()).args(["--date", date]));
        assert_eq!(served.get("/later/").status, status, "{date}");
        site.write("content/_index.md", "# Home\n\nEdited\n");
        served.wait_until_shown("Edited");
        assert_eq!(served.get("/later/").status, status, "{date}");
    }
}
