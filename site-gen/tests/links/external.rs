//! Tests links that leave the site, and the `[external]` table.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::navigation_theme::generated;
use crate::support::program::{run, suggested};
use crate::support::site_in_memory::{assert_contains, assert_lacks};
use crate::support::site_on_disk::build_files;

#[test]
fn a_linked_folder_is_told_an_external_key_that_covers_no_page() {
    let site = Project::of(&[
        ("README.md", "# Bread\n\n[Rye](unit/rye)"),
        ("unit/rye.md", "# Rye\n\n[One](<my labs/one/>) [Two](<my labs/two>)"),
        ("unit/my labs/one/main.py", ""),
        ("unit/my labs/two/main.py", ""),
    ]);
    let printed = run(&site, "check", 0);
    assert_lacks(&printed, &["https://"]);
    let key = suggested(&printed, "\"unit/");
    site.write("site.toml", format!("[external]\n{key} = 'https://git.example/unit/my%20labs/'"));

    run(&site, "build --strict --demos none", 0);
    assert_contains(&site.read("dist/unit/rye/index.html"), &["\"https://git.example/unit/my%20labs/one/\""]);
    assert_lacks(&site.read("dist/index.html"), &["git.example"]);
}

#[test]
fn one_external_prefix_repairs_all_links_that_leave_the_folder() {
    for (links, prefix) in [
        ("[a](../cakes/a.md) [b](../pies/b.md) [c](../../ovens/c.md)", "../"),
        ("[a](../../cakes/a.md) [b](../../pies/b.md)", "../../"),
        ("[a](../cakes/big/a.md) [b](../cakes/b.md)", "../cakes/"),
    ] {
        let site = Project::of(&[("README.md", &format!("# Bread\n\n{links}\n"))]);
        assert_contains(&run(&site, "check --strict", 1), &[&format!("the key `\"{prefix}\"`")]);
        site.write("site.toml", format!("external.'{prefix}' = 'https://example.org/school/baking/'"));
        run(&site, "check --strict", 0);
    }
}

#[test]
fn an_external_path_ends_as_it_is_written() {
    let config = "[external]\n'../' = 'https://example.org/o/r/blob/main/'\n'../book/' = 'https://example.org/book/'\n";
    let links = "[a](../LICENSE) [b](../src/) [c](../HACKING.md) [d](../book/Makefile) [e](../book/v1.2/) [f](../book/a.md)";
    let html = build_files(&[("site.toml", config), ("content/README.md", links)]).text("index.html");
    for end in ["main/LICENSE", "main/src/", "main/HACKING.md", "book/Makefile", "book/v1.2/", "book/a/"] {
        assert!(html.contains(&format!("{end}\"")), "{end}");
    }
}

#[test]
fn links_to_external_tracks_use_their_published_urls() {
    let config =
        "[external]\n\"../other\" = \"https://other.example/docs\"\n\"old/\" = \"https://old.example\"\n";
    let text = "# Home\n\n[a](../other/) [b](../other/module-1-x.md#part) [c](../other/sub/README.md) [d](old/x.pdf)\n";
    let deep = ("content/a/b.md", "# B\n\n[up](../../other/)\n");
    let site = generated(&[("site.toml", config), ("content/README.md", text), deep]);
    assert_eq!(site.report.diagnostics, []);
    let html = file_text(&site, "index.html");
    for expected in [
        "https://other.example/docs/\"",
        "https://other.example/docs/module-1-x/#part\"",
        "https://other.example/docs/sub/\"",
        "https://old.example/x.pdf\"",
    ] {
        assert!(
            html.contains(&format!("<a class=\"external\" href=\"{expected} rel=\"external\"")),
            "{html}"
        );
    }
    assert!(file_text(&site, "a/b/index.html").contains("href=\"https://other.example/docs/\""));
}

#[test]
fn a_link_to_html_beside_its_markdown_is_noted_unless_the_page_offers_both() {
    let notes = |links: &str| {
        let site =
            Project::of(&[("README.md", links), ("soil.md", "[Slides](soil.html)"), ("soil.html", "<p>Old")]);
        Vec::from_iter(
            site.built().passing_strict().of_rule("stale-html").iter().map(|note| note.message.clone()),
        )
    };
    assert!(matches!(&notes("[Soil](soil.html)")[..], [note] if note.ends_with("link to `soil.md`")));
    assert_eq!(notes("[Slides](soil.html), [notes](soil.md)"), [""; 0]);
}
