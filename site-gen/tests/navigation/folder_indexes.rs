//! Tests the lists of pages and module cards on a folder's index.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::layouts::between;
use crate::support::migrated::{DOCUSAURUS, HOME, assert_in_order, built, docusaurus, part, sidebar};
use crate::support::minimal_theme::{page, project, rules};
use crate::support::navigation_theme::{TRACK, generated};
use crate::support::samples::with_parts;
use crate::support::site_in_memory::{assert_contains, assert_lacks, native};

/// Builds a track with modules 1.1 and 1.10 whose index page contains `table`, and returns the body of that index page.
fn index_with(table: &str) -> String {
    let index = format!("# Track\n\n{table}\n");
    let site = generated(&[
        ("content/track/README.md", &index),
        ("content/track/module-1.1-one.md", "# Module 1.1: One\n"),
        ("content/track/module-1.10-ten.md", "# Module 1.10: Ten\n"),
        ("content/other/module-2.1-far.md", "# Module 2.1: Far\n"),
    ]);
    file_text(&site, "track/index.html").rsplit_once("</ul>|").unwrap().1.to_owned()
}

#[test]
fn a_folder_without_readme_gets_an_index_that_lists_its_pages() {
    let site = generated(TRACK);
    assert_eq!(site.report.pages, 7);
    let html = file_text(&site, "index.html");
    assert!(html.contains("<ul class=\"listing\">\n<li><a href=\"track/index.html\">Track</a>"), "{html}");
}

#[test]
fn the_module_list_of_an_index_becomes_cards_that_keep_every_cell() {
    let html = index_with(
        "| # | Module | Complexity | Time | Description | Tools |\n|---|---|---|---|---|---|\n\
         | 1.1 | [One](module-1.1-one.md) | `[QUICK]` | 25-30 min | What `etcd` is | etcd |\n\
         | 1.10 | **[Ten](module-1.10-ten.md)** | `[COMPLEX]` | ~1.5 hours | | |",
    );
    let expected = "<ul class=\"modules\">\n\
        <li class=\"module-card\" data-page=\"track/module-1.1-one/index.html\">\n\
        <span class=\"number\">1.1</span>\n\
        <a class=\"module-title\" href=\"module-1.1-one/index.html\">One</a>\n\
        <span class=\"time\">25-30 min</span>\n\
        <span class=\"complexity\">QUICK</span>\n\
        <p class=\"description\">What <code>etcd</code> is</p>\n\
        <p class=\"cell\"><span class=\"label\">Tools:</span> etcd</p>\n\
        </li>\n\
        <li class=\"module-card\" data-page=\"track/module-1.10-ten/index.html\">\n\
        <span class=\"number\">1.10</span>\n\
        <a class=\"module-title\" href=\"module-1.10-ten/index.html\">Ten</a>\n\
        <span class=\"time\">~1.5 hours</span>\n\
        <span class=\"complexity\">COMPLEX</span>\n\
        </li>\n\
        </ul>\n";
    assert_eq!(html, expected);
}

#[test]
fn a_module_list_without_numbers_takes_them_from_the_file_names() {
    let html = index_with(
        "| Module | What You'll Learn |\n|---|---|\n| [One](module-1.1-one.md): a start | much |\n\
         | [Module 1.10: Ten](module-1.10-ten.md) | more |",
    );
    assert!(
        html.contains("<span class=\"number\">1.1</span>\n<span class=\"module-title\"><a href="),
        "{html}"
    );
    assert!(!html.contains("<span class=\"number\">1.10</span>"), "{html}");
    assert!(
        html.contains(": a start</span>") && html.contains("<p class=\"description\">much</p>"),
        "{html}"
    );
}

#[test]
fn a_table_with_one_module_and_another_row_stays_a_table() {
    for row in ["| [Far](../other/module-2.1-far.md) |", "| soon |", "| [Again](module-1.1-one.md) |"] {
        let html = index_with(&format!("| Module |\n|---|\n| [One](module-1.1-one.md) |\n{row}"));
        assert!(html.contains("<table>") && !html.contains("module-card"), "{row}: {html}");
    }
}

#[test]
fn the_index_of_a_track_offers_missions_of_demos_that_are_played_and_of_those_that_are_drawn() {
    let module = "# One\n\n```demo\nid = \"latency\"\n```\n\n```demo\nid = \"kubernetes\"\n```\n";
    let site = generated(&[
        ("content/track/README.md", "# Track\n"),
        ("content/track/module-1.1-one.md", module),
        ("templates/index.html", "{% for question in questions %}{{ question.url | safe }}\n{% endfor %}"),
    ]);
    let index = file_text(&site, "track/index.html");
    let offered: Vec<&str> = index.lines().collect();
    for mission in ["latency:seed=0;scenario=harmful-hedging", "kubernetes:seed=0;scenario=same-name"] {
        let link = format!("module-1.1-one/index.html#demo:{mission}");
        assert!(offered.contains(&&*link), "{offered:#?}");
    }
}

#[test]
fn a_section_lists_its_children_below_its_text_unless_it_opts_out() {
    let files = [
        ("content/a/README.md", "# A\n\nIntroduction.\n"),
        ("content/a/one.md", "# One\n\nFirst, read this short page.\n"),
        ("content/b/README.md", "---\nlist_children: false\n---\n# B\n"),
        ("content/b/two.md", "# Two\n"),
    ];
    let site = Project::with("navigation.list_children = true", &files).built();
    assert_contains(
        between(site.text("a/index.html"), "Introduction.</p>", "</article>"),
        &[">One</a><p>First, read"],
    );
    assert_lacks(site.text("b/index.html"), &["listing"]);
    assert!(!site.problems().iter().any(|problem| problem.file.ends_with("one.md")));
    assert_lacks(site.text("index.html"), &["listing"]);

    let site = with_parts("", &[("content/api.md", "---\nlist_children: true\n---\n# API\n")]).built();
    assert_eq!(
        between(site.text("api/index.html"), "<ul class=\"listing\">", "</ul>").trim(),
        "<li><a href=\"../calls/index.html\">Calls</a></li>"
    );
}

#[test]
fn a_schedule_keeps_its_cards_unless_most_rows_are_about_something_else() {
    let with_rows = |rows: &str| {
        let table = format!("| Week |\n|---|\n| [Knots](module-1-knots.md) |\n{rows}");
        native("", &table, &[("content/module-1-knots.md", "# Knots")])
    };
    let schedule = with_rows("| Midterm |\n| [Sails](module-2-sails.md) |");
    assert_contains(schedule.text("index.html"), &["\"module-title\">Midterm<", ">Sails</span>"]);
    assert_lacks(with_rows("| Rope |\n| Wax |").text("index.html"), &["module-card"]);
}

#[test]
fn a_category_with_a_generated_index_links_to_the_list_of_its_pages() {
    let sidebars =
        "export default { all: [{ type: 'category', label: 'Sails', link: { type: 'generated-index' },
        items: ['rig/main', 'rig/jib'] }] }";
    let config = docusaurus("{}", "");
    let pages = [("docs/rig/jib.md", "# Jib"), ("docs/rig/main.md", "# Mainsail")];
    let (project, _) = built(&[(DOCUSAURUS, &config), ("sidebars.js", sidebars), HOME, pages[0], pages[1]]);
    assert_in_order(
        &sidebar(&project, "index.html"),
        &["href=\"rig/index.html\"", "Sails", "Mainsail", "Jib"],
    );
}

#[test]
fn a_hugo_section_lists_its_pages_unless_the_theme_does_not() {
    for (theme, lists) in [("theme = 'docsy'", true), ("theme = 'hextra'", false)] {
        let pages =
            [("content/a/_index.md", "Choose."), ("content/a/b.md", "---\ntitle: Bowline\n---\nTie.")];
        let (project, _) = built(&[("hugo.toml", theme), pages[0], pages[1]]);
        assert_eq!(part(&project, "a/index.html", "<main", "</main>").contains("class=\"listing"), lists);
    }
}

#[test]
fn a_card_list_on_an_ordinary_page_lists_the_pages_beside_it() {
    let pages = [("docs/rig/all.mdx", "# All\n\n<DocCardList />"), ("docs/rig/jib.md", "# Jib")];
    let (project, _) = built(&[(DOCUSAURUS, &docusaurus("{}", "")), pages[0], pages[1]]);
    assert!(part(&project, "rig/all/index.html", "class=\"listing", "</ul>").contains(">Jib<"));
}

#[test]
fn a_page_of_a_folder_lists_its_pages_where_it_asks_for_that_or_says_nothing() {
    for text in ["---\ntitle: H\n---\n", "Hi\n\n{{% children %}}", "import D from 'd'\n\n<DocCardList />"] {
        let site = project(&[("index.md", text), ("a.md", "# A")]);
        assert!(page(&site, "").contains("a/index.html\">A<") && rules(&site).is_empty(), "{text}");
    }
}
