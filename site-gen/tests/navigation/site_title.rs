//! Tests how a site's title is inferred.

use crate::support::Project;
use crate::support::minimal_theme::{INDEX, page, project, rules};
use crate::support::program::{build_cached_strictly, run_cached};
use crate::support::site_in_memory::assert_contains;

#[test]
fn notes_without_a_home_page_are_named_after_their_folder_and_keep_their_progress() {
    let site = Project::of(&[("apples.md", "# Apples\n"), ("pears.md", "# Pears\n")]);
    for command in ["check", "init", "template base.html"] {
        run_cached(&site, command, 0);
        build_cached_strictly(&site);
        assert_contains(
            &site.read("dist/pears/index.html"),
            &["<title>Pears · project", "data-book=\"Apples\""],
        );
    }
}

#[test]
fn a_book_is_called_by_its_title_or_its_first_chapter() {
    let files = [
        ("src/SUMMARY.md", "# Summary\n- [Z](z.md)\n- [A](a.md)"),
        ("src/a.md", "# A"),
        ("src/z.md", "# Z"),
        ("book.toml", "[book]\ntitle = \"Logs\""),
    ];
    assert!(page(&project(&files), "a/").starts_with("Logs|"));
    assert!(page(&project(&files[..3]), "a/").starts_with("Z|"));
}

#[test]
fn a_site_is_called_by_its_tool_or_its_front_page_and_not_by_a_stray_note() {
    for files in [
        [("notes.md", "x"), ("docs/README.md", "# Relay — messages that arrive, however late")],
        [("README.md", "# How to help"), ("index.md", "# Relay")],
        [("mkdocs.yml", "site_name: Relay # short\ndocs_dir: pages/"), ("pages/index.md", "# Home")],
        [("zensical.toml", "[project]\nsite_name = \"Relay\""), ("docs/index.md", "# Home")],
    ] {
        assert!(page(&project(&files), "").starts_with("Relay|"), "{files:?}");
    }
}

#[test]
fn a_site_has_the_name_and_the_root_that_its_tool_gives_it() {
    for (config, text, folder) in [
        ("hugo.toml", "title = 'Logs'", "content/en"),
        (
            "astro.config.ts",
            "const title = 'Logs';\nexport default f({ a: [g({ title })] })",
            "src/content/docs",
        ),
    ] {
        let site = project(&[
            (config, text),
            (&format!("{folder}/b.md"), "[a](/a/)"),
            (&format!("{folder}/a.md"), ""),
        ]);
        assert!(page(&site, "a/").starts_with("Logs|") && rules(&site).is_empty(), "{config}");
    }
}

#[test]
fn a_site_without_a_name_is_called_as_its_package_or_folder_and_so_is_its_front_page() {
    for (file, name) in [
        (("package.json", r#"{ "name": "@acme/relay" }"#), "relay"),
        (("Cargo.toml", "[package]\nname = 'relay'"), "relay"),
        (("pyproject.toml", "[project]\nname = 'relay'"), "relay"),
        (("notes.txt", ""), "project"),
        (("site.toml", "content = '.'"), "project"),
    ] {
        let site = project(&[file, ("README.md", "Hello"), (INDEX, "{{ site.title }}|{{ page.title }}")]);
        assert_eq!(page(&site, "").trim(), format!("{name}|{name}"));
    }
}

#[test]
fn a_site_has_the_title_of_its_configuration_and_not_of_what_stands_beside_it() {
    for rest in [
        "export default define({ integrations: [starlight({ title: 'Logs' })] })",
        "const docs = starlight({ title: { de: 'Akten', en: 'Logs' } })",
        "const all = { title: 'Logs' }\nexport default define(all)",
    ] {
        let config = format!("const author = {{ title: 'Doctor' }}\n{rest}");
        let site = project(&[("astro.config.mjs", &config), ("src/content/docs/index.md", "# H")]);
        assert!(page(&site, "").starts_with("Logs|"), "{rest}");
    }
}

#[test]
fn the_heading_of_a_section_is_no_name_for_a_site() {
    let prose = "Some more words. ".repeat(6);
    for (text, name) in [
        ("# Getting started".to_owned(), "relay"),
        (format!("{prose}\n\n# Building"), "relay"),
        (format!("{prose}\n\n# The Relay"), "The Relay"),
        ("Also in [German](https://a.example)\n\n# Messages".to_owned(), "Messages"),
    ] {
        let site = project(&[("go.mod", "module a.example/relay/v2\n"), ("README.md", &text)]);
        assert!(page(&site, "").starts_with(&format!("{name}|")), "{text}");
    }
}
