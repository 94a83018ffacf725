//! Tests the sidebar's groups, folding, and tabs, including those of large sites.

use std::collections::BTreeSet;

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::layouts::{REFERENCE, between, build, sidebar};
use crate::support::navigation_theme::{TRACK, generated, navigation_of};
use crate::support::program::run_cached;
use crate::support::samples::with_parts;
use crate::support::site_in_memory::{assert_contains, assert_lacks};

/// The settings that select each kind of sidebar.
const SIDEBARS: [&str; 3] = ["", REFERENCE, "navigation.tabs = true"];

/// Creates a site with `count` pages. `entry` returns the lines of `SUMMARY.md` for a page's number and link.
fn large_site(count: usize, entry: Option<fn(usize, &str) -> String>) -> Project {
    let project = Project::of(&[("content/README.md", "# Orchard\n\nWelcome.\n")]);
    (0..count)
        .for_each(|number| project.write(&format!("content/p{number}.md"), format!("# Tree {number}\n")));
    if let Some(entry) = entry {
        let lines = (0..count).map(|number| entry(number, &format!("[Tree {number}](p{number}.md)")));
        project.write("content/SUMMARY.md", "# Summary\n\n".to_owned() + &lines.collect::<String>());
    }
    project
}

/// Follows only the links in sidebars, and asserts that they lead from the home page to all `count` pages, in each kind
/// of sidebar. `check` receives every sidebar.
#[track_caller]
fn assert_reachable(project: &Project, count: usize, check: impl Fn(&str)) {
    for config in SIDEBARS {
        project.write("site.toml", config);
        build(project);
        let (mut seen, mut pending) = (BTreeSet::new(), vec!["index.html".to_owned()]);
        while let Some(page) = pending.pop() {
            let html = sidebar(project, &page);
            let links = html.split("href=\"").skip(1).map(|rest| rest.split('"').next().unwrap());
            assert!(links.clone().count() <= 210, "`{config}`: {page} has {} links", links.count());
            check(&html);
            let pages = links.map(|url| url.trim_start_matches("../")).filter(|url| url.starts_with('p'));
            pending.extend(pages.map(str::to_owned).filter(|url| seen.insert(url.clone())));
        }
        assert_eq!(seen.len(), count, "`{config}`");
    }
}

#[test]
fn parts_and_the_path_to_the_current_page_are_open() {
    let site = with_parts(REFERENCE, &[]).built();
    assert_eq!(site.groups("index.html"), [true, false, true, false]);
    assert_eq!(site.groups("deep/index.html"), [true, true, true, false]);
    assert_eq!(site.groups("api/index.html"), [true, false, true, true]);
    assert_contains(
        site.sidebar("deep/index.html"),
        &[
            "<summary>Use</summary>",
            "<a href=\"index.html\" aria-current=\"page\" data-page=\"deep/index.html\">Deep</a>",
            "<a href=\"../calls/index.html\" data-page=\"calls/index.html\">Calls <span class=\"nav-badge\">&lt;New&gt;",
            "<a href=\"https://example.org/?a&amp;b\" rel=\"external\">Forum</a>",
            "<li><span>Unwritten</span></li>",
        ],
    );
}

#[test]
fn a_group_overrides_the_number_of_open_levels() {
    let files = [
        ("content/a/one.md", "# One\n"),
        ("content/b/README.md", "---\nsidebar: { collapsed: true }\n---\n# B\n"),
        ("content/b/two.md", "# Two\n"),
        ("content/c/_category_.json", "{ \"collapsed\": false }"),
        ("content/c/three.md", "# Three\n"),
    ];
    for (levels, expected) in [(0, [false, false, true]), (1, [true, false, true])] {
        let site = Project::with(&format!("[navigation]\nopen_levels = {levels}"), &files).built();
        assert_eq!(site.groups("guide/index.html"), expected);
        assert_lacks(site.text("guide/index.html"), &["data-layout"]);
    }
}

#[test]
fn without_folding_parts_are_titles_and_every_entry_is_shown() {
    let site = with_parts("navigation.fold = false", &[]).built();
    assert!(site.groups("index.html").is_empty());
    assert_contains(
        site.sidebar("index.html"),
        &["<span class=\"group-title\">Use</span><ul>", ">Deep<", ">Calls "],
    );
}

#[test]
fn neither_the_sites_title_nor_a_groups_name_is_repeated() {
    let files = [
        ("content/README.md", "# Relay: messages that arrive\n"),
        ("content/SUMMARY.md", "- API\n  - [API](api.md)\n  - [Calls](calls.md)\n"),
    ];
    let site = with_parts(&format!("{REFERENCE}title = \"Relay\""), &files).built();
    assert_contains(site.sidebar("calls/index.html"), &[">Home</a>", ">API</a><details"]);
    assert_eq!(site.sidebar("calls/index.html").matches(">API<").count(), 1);
    assert_contains(
        between(site.text("calls/index.html"), "class=\"breadcrumbs\"", "</nav>"),
        &[">Home</a>"],
    );
}

#[test]
fn each_tab_has_its_own_sidebar() {
    let site = with_parts("navigation.tabs = true", &[]).built();
    let tabs = between(site.text("deep/index.html"), "class=\"site-tabs\"", "</nav>");
    assert_contains(
        tabs,
        &["href=\"../guide/index.html\" aria-current=\"true\">Use<", "href=\"../api/index.html\">Look"],
    );
    assert_eq!(tabs.matches("<a ").count(), 3);
    assert_contains(site.sidebar("deep/index.html"), &[">Deep<", "class=\"other-tab elsewhere\""]);
    assert_lacks(site.sidebar("deep/index.html"), &["Calls"]);
    assert_lacks(site.sidebar("api/index.html"), &["Deep"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_large_site_does_not_list_every_page_on_every_page() {
    let project = Project::with(REFERENCE, &[("content/small/last.md", "# Last\n")]);
    (0..310).for_each(|number| project.write(&format!("content/large/p{number}.md"), "Text.\n"));
    let site = project.built();
    assert_lacks(site.sidebar("small/last/index.html"), &["p0/"]);
    let sidebar = site.sidebar("large/p205/index.html");
    assert_contains(
        sidebar,
        &["../p200/", "../p299/", "aria-current", "All 310 pages", "../../small/index.html"],
    );
    assert_lacks(sidebar, &["p199/", "p301/", "last/"]);
}

#[test]
fn a_cached_page_follows_a_change_elsewhere_in_the_sidebar() {
    let project = with_parts(REFERENCE, &[]);
    assert_lacks(&project.build_cached("deep/index.html"), &["Beta"]);
    project.write("content/calls.md", "---\nsidebar: { badge: Beta }\n---\n# Calls\n");
    assert_contains(&project.build_cached("deep/index.html"), &["Beta"]);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_long_summary_keeps_its_parts() {
    let entry = |number: usize, link: &str| match number % 80 {
        0 => format!("\n# Field {}\n\n- {link}\n", number / 80),
        _ => format!("- {link}\n"),
    };
    assert_reachable(&large_site(320, Some(entry)), 320, |sidebar| {
        assert!((0..4).all(|part| sidebar.contains(&format!(">Field {part}<"))), "{sidebar}");
    });
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_page_of_a_long_folder_is_reachable_although_its_index_lists_none() {
    assert_reachable(&large_site(310, None), 310, |sidebar| assert!(!sidebar.contains(">All "), "{sidebar}"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_page_of_a_long_group_without_an_index_is_reachable() {
    let entry = |number, link: &str| format!("{}  - {link}\n", if number == 0 { "- Trees\n" } else { "" });
    assert_reachable(&large_site(310, Some(entry)), 310, |_| {});
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_one_of_hundreds_of_groups_is_reachable_although_it_links_elsewhere() {
    let entry = |number, link: &str| format!("- [Row {number}](https://example.org/{number})\n  - {link}\n");
    assert_reachable(&large_site(410, Some(entry)), 410, |_| {});
}

#[test]
fn the_navigation_distinguishes_modules_from_folders_and_other_pages() {
    let site = Project::of(&[("glossary.md", "# Glossary\n"), ("track/module-1-pumps.md", "# Pumps\n")]);
    run_cached(&site, "build --demos none", 0);
    let modules = |page: &str| site.read(page).matches("data-kind=\"module\"").count();
    assert_eq!([modules("dist/index.html"), modules("dist/track/index.html")], [0, 1]);
}

#[test]
fn the_current_page_is_marked_in_the_navigation_and_only_it() {
    let html = file_text(&generated(TRACK), "track/zebra/index.html");
    assert_eq!(html.matches("aria-current=\"page\"").count(), 1);
    assert!(html.contains("href=\"index.html\" aria-current=\"page\""), "{html}");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_long_navigation_shows_the_path_to_the_page_and_its_siblings() {
    let names: Vec<String> = (0..320).map(|number| format!("content/p{number}.md")).collect();
    let mut summary = "- [Near](near.md)\n".to_owned();
    for (number, name) in names.iter().enumerate() {
        // The second half is under a chapter that has no page.
        summary += if number == 160 { "- [Far]()\n" } else { "" };
        summary += &format!("  - [{number}]({})\n", name.trim_start_matches("content/"));
    }
    let mut files = vec![("content/SUMMARY.md", summary.as_str()), ("content/near.md", "# Near\n")];
    files.extend(names.iter().map(|name| (name.as_str(), "Text.\n")));
    let site = generated(&files);
    let list = |from: usize| (from..from + 160).map(|number| format!("{number} ")).collect::<String>();
    assert_eq!(navigation_of(&site, "p7/index.html"), format!("(Sandbox (Near ({})Far ))", list(0)));
    assert_eq!(navigation_of(&site, "p200/index.html"), format!("(Sandbox (Near Far ({})))", list(160)));
    assert!(file_text(&site, "p7/index.html").contains("<a href=\"../p160/index.html\">Far</a>"));
}

#[test]
fn a_page_stands_for_the_folder_of_its_name() {
    let site = generated(&[
        ("content/README.md", "# Front\n\n[Hello](hello.md) [Bye](bye.md)\n"),
        ("content/hello.md", "# Hello\n\n[Deeper](hello/deeper.md)\n"),
        ("content/hello/deeper.md", "# Deeper\n"),
        ("content/bye.md", "# Bye\n"),
    ]);
    assert_eq!(site.report.diagnostics, []);
    assert_eq!(navigation_of(&site, "hello/deeper/index.html"), "(Front (Hello (Deeper )Bye ))");
    assert!(file_text(&site, "hello/index.html").contains("<a href=\"deeper/index.html\">Deeper</a>"));
}
