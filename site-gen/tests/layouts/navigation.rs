//! The sidebar keeps the author's groups, and leads to every page of a large site.

use std::collections::BTreeSet;

use super::{Project, REFERENCE, build, sidebar};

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
fn a_suffix_chapter_is_outside_the_last_part() {
    let summary =
        "# Summary\n\n[Soil](soil.md)\n\n# Care\n\n- [Pruning](pruning.md)\n\n---\n\n[Terms](terms.md)\n";
    let project = Project::of(&[
        ("book.toml", "[book]\ntitle = \"Orchard\"\n[output.html.fold]\nenable = true\n"),
        ("src/SUMMARY.md", summary),
        ("src/soil.md", "# Soil\n"),
        ("src/pruning.md", "# Pruning\n"),
        ("src/terms.md", "# Terms\n"),
    ]);
    build(&project);
    let html = sidebar(&project, "soil/index.html");
    let (part, after) = html.split_once("</details>").unwrap();
    assert!(part.contains(">Pruning<") && after.contains(">Terms<"), "{html}");
}

#[test]
fn a_translated_site_keeps_the_parts_of_its_summary() {
    let project = Project::of(&[
        ("site.toml", REFERENCE),
        ("content/SUMMARY.md", "# Summary\n\n# Care\n\n- [Pruning](pruning.md)\n"),
        ("content/README.md", "# Orchard\n"),
        ("content/pruning.md", "# Pruning\n"),
        ("content/uk/README.md", "# Сад\n"),
        ("content/uk/pruning.md", "# Обрізка\n"),
    ]);
    build(&project);
    for page in ["pruning/index.html", "uk/pruning/index.html"] {
        assert!(sidebar(&project, page).contains("<summary>Care</summary>"), "{page}");
    }
}
