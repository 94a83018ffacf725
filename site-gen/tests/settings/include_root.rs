//! Tests that `include_root` lets a site read from its repository, and no further.

use crate::support::Project;
use crate::support::program::run;
use crate::support::site_in_memory::{assert_contains, assert_lacks};

/// Returns a repository whose site, in `docs/`, has this configuration and home page.
fn repository(config: &str, page: &str) -> Project {
    Project::of(&[
        (".git/HEAD", ""),
        (".env", "zzsecret"),
        ("../outside.txt", "zzsecret"),
        ("README.md", "![Loaf](art/loaf.png) [Rye](docs/content/rye.md)\n"),
        ("art/loaf.png", ""),
        ("src/oven.txt", "preheat"),
        ("docs/site.toml", config),
        ("docs/content/README.md", &format!("# Bread\n\n{page}\n")),
        ("docs/content/rye.md", "# Rye\n"),
    ])
}

#[test]
fn the_hint_for_a_file_in_the_repository_publishes_it() {
    let setting = "include_root = \"..\"";
    for (page, shown) in [
        ("{{#include ../../src/oven.txt}}", "preheat"),
        ("![Loaf](../../art/loaf.png)", "src=\"_project/2/art/loaf.png"),
        ("{{#include ../../README.md}}", "src=\"_project/2/art/loaf.png"),
    ] {
        let site = repository("", &format!("{page}\n\n[Rye](rye.md)"));
        assert_contains(&run(&site, "check --strict docs", 1), &[setting]);

        site.write("docs/site.toml", setting);
        run(&site, "build --strict --demos none docs", 0);
        assert_contains(&site.read("docs/dist/index.html"), &[shown]);
    }
}

#[test]
fn only_the_boundary_moves() {
    for (path, reason) in [
        ("../../.env", "are never read"),
        ("../../../outside.txt", "outside the project"),
        ("src/oven.txt", "`src/oven.txt`"),
    ] {
        let site = repository(
            "include_root = '../'\nhidden_includes = ['.env']",
            &format!("{{{{#include {path}}}}}"),
        );
        assert_contains(&run(&site, "build --demos none docs", 0), &[reason]);
        assert_lacks(&site.read("docs/dist/index.html"), &["zzsecret", "preheat"]);
    }
}

#[test]
fn the_folder_must_be_above_the_site_and_in_its_repository() {
    for (value, message) in
        [("../..", "leaves the Git repository"), ("../src", "`..` segments"), ("/", "`..` segments")]
    {
        let site = repository(&format!("include_root = '{value}'"), "{{#include ../../../outside.txt}}");
        assert_contains(&run(&site, "check docs", 1), &[message, "site.toml:1", "outside the project"]);
    }
}

#[test]
fn a_withhold_pattern_with_the_wrong_base_is_still_an_error() {
    for pattern in ["content/rye.md", "docs/content/rye.md"] {
        let site = repository(&format!("include_root = '..'\nwithhold.private = ['{pattern}']"), "");
        assert_contains(&run(&site, "check docs", 1), &["write `/rye.md`"]);
    }
}

#[test]
fn a_path_that_reenters_the_content_folder_does_not_publish_a_withheld_image() {
    let page = "![A](../content/staff/marks.png) ![B](../../docs/content/staff/marks.png)";
    let site = repository("include_root = '..'\nwithhold.private = ['/staff/']", page);
    site.write("docs/content/staff/marks.png", "");

    assert_contains(&run(&site, "build --demos none docs", 0), &["dead-link"]);
    assert!(!site.files("docs/dist").keys().any(|name| name.ends_with("marks.png")));
}

#[test]
fn a_path_that_reenters_the_content_folder_obeys_another_generators_exclusions() {
    for key in ["exclude_docs", "draft_docs"] {
        let page = "![A](../content/staff/marks.png) ![B](../../docs/content/staff/marks.png)";
        let site = repository("include_root = '..'", page);
        site.write("docs/mkdocs.yml", format!("site_name: Bread\ndocs_dir: content\n{key}: staff/"));
        site.write("docs/content/staff/marks.png", "");

        run(&site, "build --demos none docs", 0);
        assert!(!site.files("docs/dist").keys().any(|name| name.ends_with("marks.png")), "{key}");
    }
}
