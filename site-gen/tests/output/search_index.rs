//! Tests which pages the search index lists, and its URL. `tests/sites/search.rs` checks the results of searches.

use crate::support::Project;
use crate::support::migrated::{HUGO, MKDOCS, STARLIGHT, VITEPRESS};
use crate::support::navigation_theme::generated;
use crate::support::samples::HOME;
use crate::support::site_in_memory::{assert_contains, native};
use crate::support::site_on_disk::{build, build_strictly};

#[test]
fn a_page_can_opt_out_of_search() {
    for (key, is_found) in
        [("search: false", false), ("search:\n  exclude: true", false), ("search: true", true)]
    {
        let site = native(
            "",
            "[Log](log.md)",
            &[("content/log.md", &format!("---\n{key}\n---\n# Log\n\nXebecs.\n"))],
        );
        let mut index = site.0.output.files.keys().filter(|name| name.starts_with("assets/search/"));
        assert_eq!(index.any(|name| site.text(name).contains("Xebecs")), is_found, "{key}");
        assert_contains(site.text("log/index.html"), &["Xebecs"]);
    }
}

#[test]
fn an_edit_changes_only_the_search_index_in_assets() {
    let [before, after] = ["Apples.", "Pears."].map(|text| build(&HOME, &[("content/index.md", text)]).files);
    let changed = before.iter().filter(|(name, text)| after.get(*name).is_some_and(|new| new != *text));
    let changed: Vec<_> = changed.map(|(name, _)| name.as_str()).collect();
    let assets = Vec::from_iter(changed.into_iter().filter(|name| name.starts_with("assets/")));
    assert_eq!(assets, ["assets/search/index.js"]);
    let site =
        build_strictly(&HOME, &[("static/_headers", "/*.js\n  Cache-Control: max-age=9999, immutable")]);
    site.assert_reports(&["note[host-file] static/_headers:1", "assets/search/index.js"]);
}

/// Themes have copies of the search scripts, which resolve their URLs against this one.
#[test]
fn the_search_index_keeps_its_released_url() {
    let site = build_strictly(&HOME, &[("content/search-index.js", "own")]);
    assert!(site.files.contains_key("assets/search/index.js"));
    assert_eq!(site.files["search-index.js"], "own");
}

#[test]
fn excluded_pages_and_sections_are_not_searched() {
    let sections = "# A\n\nkept\n\n## Old { data-search-exclude }\n\nquokka\n\n### Older\n\nquokka\n\n## Next\n\nquokka\n{ data-search-exclude }\n\n## Last\n\nwombat\n";
    let book =
        ("book.toml", "[book]\nsrc = 'docs'\n[output.html.search.chapter]\n'a.md' = { enable = false }");
    for (config, page, text) in [
        (MKDOCS, "docs/a.md", "---\nsearch:\n  exclude: true\n---\nquokka"),
        (MKDOCS, "docs/a.md", sections),
        ((VITEPRESS, ""), "docs/a.md", "---\nsearch: false\n---\nquokka is a long first paragraph"),
        (STARLIGHT, "src/content/docs/a.md", "---\npagefind: false\n---\nquokka"),
        (HUGO, "content/a.md", "---\nexclude_search: true\n---\nquokka"),
        (book, "docs/a.md", "quokka"),
    ] {
        let project = Project::of(&[config, (page, text), (&page.replace("a.md", "b.md"), "numbat")]);
        project.build(&[]);
        let is_indexed = |word| project.files_with(word).iter().any(|file| file.starts_with("assets/"));
        let html = project.text("a/index.html");
        assert!(html.contains("quokka") && !html.contains("data-search-exclude"), "{text}");
        assert!(
            !is_indexed("quokka") && is_indexed("numbat") && is_indexed("wombat") == (text == sections),
            "{text}"
        );
    }
}

#[test]
fn a_locally_listed_hugo_page_is_not_searchable() {
    let project = Project::of(&[HUGO, ("content/a.md", "---\nbuild: {list: local}\n---\nzzlocal")]);
    project.build(&[]);
    assert_eq!(project.files_with("zzlocal"), ["a/index.html", "a/index.md"]);
}

#[test]
#[cfg_attr(windows, ignore = "Windows allows neither `?` nor `:` in a file name")]
fn search_names_pages_by_their_urls() {
    let site = generated(&[("content/C# & 50%?.md", "# Sharp\n"), ("content/ a:b.md", "# Blank\n")]);
    let places: String = site
        .output
        .files
        .iter()
        .filter(|(name, _)| name.starts_with("assets/search/"))
        .map(|(_, bytes)| String::from_utf8_lossy(bytes).into_owned())
        .collect();
    for url in ["\"C%23%20&%2050%25%3F/index.html\"", "\"%20a%3Ab/index.html\""] {
        assert!(places.contains(url), "{url}: {places}");
    }
}
