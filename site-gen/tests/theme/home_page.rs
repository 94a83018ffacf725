//! Tests the home page: which page it is, its hero, and its cards.

use crate::support::Project;
use crate::support::layouts::{REFERENCE, between, build};
use crate::support::migrated::{
    BOOK, DOCUSAURUS, MKDOCS, assert_not_reported, assert_reported, built, docusaurus,
};
use crate::support::minimal_theme::{check, page, project, rules, shown_diagnostics};
use crate::support::program::run;
use crate::support::samples::SVG;
use crate::support::site_in_memory::{assert_contains, assert_lacks};

#[test]
fn a_wiki_is_told_its_two_renames() {
    let site = Project::of(&[("Home.md", "Welcome"), ("Rye.md", "Text"), ("_Sidebar.md", "- [Rye](Rye)")]);
    for (old, new) in [("Home.md", "README.md"), ("_Sidebar.md", "SUMMARY.md")] {
        assert_contains(&run(&site, "check --strict", 0), &[&format!("`{old}` to `{new}`")]);
        std::fs::rename(site.join(old), site.join(new)).unwrap();
    }
    assert_lacks(&run(&site, "check --strict", 0), &["note"]);
}

#[test]
fn a_page_that_links_to_all_others_is_told_to_become_the_home_page() {
    for [first, second] in [["module-1-rye.md", "module-2-oat.md"], ["rye.md", "oat/README.md"]] {
        let site = Project::of(&[(first, "# Rye"), (second, "# Oat")]);
        site.write("plan.md", format!("# Bread\n\n[Rye]({first})"));
        assert_lacks(&run(&site, "check --strict", 0), &["rename"]);

        site.write("plan.md", format!("# Bread\n\n[Rye]({first}) [Oat]({second})"));
        assert_contains(&run(&site, "check --strict", 0), &["plan.md", "rename it to `README.md`"]);

        site.write("README.md", "---\ndraft: true\n---");
        assert_lacks(&run(&site, "check --strict", 0), &["rename"]);
    }
}

#[test]
fn a_readme_that_supplies_the_index_is_not_told_to_be_renamed() {
    let site = Project::of(&[("README.md", "# Bread"), ("index.md", "{{#include README.md}}")]);
    #[cfg(unix)]
    {
        site.write("rye/README.md", "# Rye");
        site.symlink("rye/index.md", "README.md");
    }
    assert_lacks(&run(&site, "check --strict", 0), &["rename"]);

    site.write("index.md", "# Cake");
    assert_contains(&run(&site, "check --strict", 1), &["rename"]);
}

#[test]
fn markup_that_shows_nothing_does_not_end_the_hero() {
    let openings =
        ["<script setup>\nimport A from './A.vue'\n</script>", "<style>\np {}\n</style>", "<!-- A -->"];
    for config in ["", "trust_raw_html = true"] {
        let project = Project::of(&[("site.toml", config), ("content/README.md", "# Home\n")]);
        for (number, opening) in openings.iter().enumerate() {
            let text = format!("# Pears\n\n{opening}\n\nRipe in fall.\n\n{opening}\n\n[Begin](README.md)\n");
            project.write(&format!("content/p{number}.md"), format!("---\nlayout: home\n---\n{text}"));
        }
        build(&project);
        for number in 0..openings.len() {
            let page = project.read(&format!("dist/p{number}/index.html"));
            let hero = between(&page, "<div class=\"hero\">", "</div>");
            assert!(hero.contains("hero-tagline") && hero.contains("hero-actions"), "`{config}`: {page}");
        }
    }
}

#[test]
fn a_home_page_is_the_same_from_markdown_and_from_front_matter() {
    let markdown = "---\nlayout: home\n---\n# Relay\n\nAlways on time.\n\n[Begin](guide.md) · [Set up](guide.md#setup)\n\n\
        ![](logo.svg){ width=160 }\n\n- 🚀 **[Fast](guide.md)**: Very.\n- **Small**\n\nMore:\n\n- plain **item**\n";
    let front_matter = "---\nlayout: home\nhero:\n  title: Relay\n  tagline: Always on time.\n  image: logo.svg\n  \
        actions: [{ text: Begin, link: guide.md }, { text: Set up, link: guide.md#setup }]\n\
        cards: [{ icon: 🚀, title: Fast, link: guide.md, details: Very. }, { title: Small }]\n---\nMore:\n\n- plain **item**\n";
    let [first, second] = [markdown, front_matter].map(|home| {
        let site = Project::with("", &[("content/README.md", home), ("content/logo.svg", SVG)]).built();
        let page = site.text("index.html");
        assert_contains(
            page,
            &["data-hero=\"image\"", "data-sidebar=\"none\"", site.url("assets/frame/home-")],
        );
        assert_lacks(site.text("guide/index.html"), &["frame/"]);
        between(page, "<article", "</article>").to_owned()
    });
    assert_eq!(first, second);
    assert_contains(
        &first,
        &[
            "<p class=\"hero-tagline\">Always on time.</p>",
            "<p class=\"hero-actions\"><a href=\"guide/index.html\">Begin</a><a href=\"guide/index.html#setup\">",
            "<p class=\"hero-image\"><img",
            "<span class=\"card-icon\">🚀 </span><strong class=\"card-title\"><a href=\"guide/index.html\">Fast</a></strong> Very.",
        ],
    );
    assert_eq!(first.matches("class=\"cards\"").count(), 1);
}

#[test]
fn an_ordinary_page_can_have_cards_without_becoming_a_home_page() {
    let page =
        "---\nhero: Text\nfeatures: [a]\n---\n# Guide\n\n<div class=\"cards grid\">\n\n- **One**\n\n</div>\n";
    let site = Project::with(REFERENCE, &[("content/guide.md", page)]).built();
    assert_contains(site.text("guide/index.html"), &[site.url("assets/frame/home-")]);
    assert_lacks(site.text("guide/index.html"), &["data-hero", "data-sidebar"]);
}

#[test]
fn the_home_page_redirects_to_the_only_page() {
    let redirects = |files: &[(&str, &str)]| {
        let site = Project::of(&[&[("site.toml", "")], files].concat()).built();
        site.text("index.html").contains("url=bread/index.html")
    };
    let bread = ("content/bread.md", "# Bread");
    assert!(redirects(&[bread]));
    assert!(!redirects(&[bread, ("content/rye.md", "# Rye")]));
    assert!(!redirects(&[bread, ("templates/index.html", "Welcome")]));
    assert!(!redirects(&[("content/bread.md", "---\nhidden: true\n---\n# Bread")]));
}

#[test]
fn a_markdown_home_page_replaces_one_in_code() {
    let footer =
        "themeConfig: { footer: { links: [{ title: 'Help', items: [{ label: 'A', to: '/docs/a' }] }] } }";
    let (project, report) = built(&[
        (DOCUSAURUS, &docusaurus("{}", footer)),
        ("src/pages/index.js", "export default () => <main />"),
        ("src/pages/index.md", "---\nlayout: home\n---\n# Buoy\n\nStays afloat.\n\n[Begin](/docs/a)\n"),
        ("docs/a.md", "# A"),
    ]);
    assert!(project.text("index.html").contains("<p class=\"hero-tagline\">Stays afloat."));
    assert_not_reported(&report, "home page is ignored");
    assert_reported(&report, &["note[", "without the headings `Help`"]);
}

#[test]
fn the_root_of_a_book_leads_to_its_first_chapter() {
    let (project, _) = built(&BOOK);
    assert!(project.text("index.html").contains("url=sea/tides/index.html"));
    assert!(!project.text("sea/tides/index.html").contains("rel=\"prev\""));
}

#[test]
fn a_markdown_home_page_is_read_from_the_pages_folder_unless_that_may_be_excluded() {
    let pages = [("src/pages/index.md", "# Ahoy\n\nzzwelcome"), ("docs/a.md", "# A")];
    let (project, _) = built(&[(DOCUSAURUS, &docusaurus("{}", "")), pages[0], pages[1]]);
    assert!(project.text("index.html").contains("zzwelcome"));
    project.write(DOCUSAURUS, docusaurus("{}, pages: false", ""));
    project.build(&[]);
    assert_eq!(project.files_with("zzwelcome"), [""; 0]);
}

#[test]
fn a_generated_home_page_opens_with_the_tagline() {
    let (project, _) = built(&[(DOCUSAURUS, &docusaurus("{}", "tagline: 'Sail on'")), ("docs/a.md", "# A")]);
    assert!(project.text("index.html").contains("<p>Sail on</p>"));
}

#[test]
fn a_home_page_keeps_its_html_title_below_its_logo() {
    let logo = "<p align=\"center\"><img src=\"a.svg\" alt=\"Logo\"></p>";
    let title = "<h1 align=\"center\">Home</h1>";
    for (first, second, is_above) in [(logo, title, true), (title, logo, false)] {
        let page = format!("{first}\n\n{second}\n\nText.\n");
        let (project, _) = built(&[MKDOCS, ("docs/index.md", &page), ("docs/a.svg", "<svg/>")]);
        let html = project.text("index.html");
        assert!(html.contains("<h1>Home</h1>"), "{html}");
        assert_eq!(html.contains(" data-logo"), is_above);
    }
}

#[test]
fn a_front_page_of_nothing_but_front_matter_needs_no_end() {
    let site = project(&[("index.md", "---\nlayout: home\nhero:\n  name: Logs\n  tagline: All in order")]);
    assert!(page(&site, "").contains("All in order") && !page(&site, "").contains("tagline:"));
    assert_eq!(rules(&site), [""; 0]);
    assert_eq!(rules(&project(&[("index.md", "---\nlayout: home\n\n# Logs\n")])), ["front-matter"]);
}

#[test]
fn a_front_page_shows_its_image_or_says_that_it_is_missing() {
    for image in ["/a.png", "{ src: a.png, alt: A }", "{ file: ./a.png }", "{ light: { src: /a.png } }"] {
        check(&format!("---\nhero:\n  image: {image}\n---\n"), &["src=\"a.png\"", "width=\"160\""], &[], &[]);
    }
    check(
        "---\nhero:\n  image: /gone.png\nfeatures:\n- { icon: ⏰, title: T }\n---\n",
        &["⏰ <strong>"],
        &[],
        &["dead-link"],
    );
}

#[test]
fn a_page_that_asks_for_the_root_is_the_front_page_unless_there_is_one() {
    let intro = ("content/intro.md", "---\nslug: /\n---\n# Intro\n\nWelcome");
    let site = project(&[intro, ("content/b.md", "# B\n\n[back](intro.md)")]);
    assert!(page(&site, "").contains("Welcome") && page(&site, "b/").contains("\"../index.html\""));
    assert!(page(&project(&[intro, ("content/index.md", "# Home")]), "intro/").contains("Welcome"));
}

#[test]
fn a_generated_home_page_shows_the_configured_navigation() {
    let site = project(&[
        ("astro.config.mjs", "f({ sidebar: [{ label: 'Begin', items: ['v/b', 'v/a'] }] })"),
        ("src/pages/index.astro", ""),
        ("src/content/docs/v/a.md", ""),
        ("src/content/docs/v/b.md", ""),
    ]);
    let html = page(&site, "");
    assert!(html.contains("v/b/index.html\">Begin</a><p><a href=\"v/b/index.html\">B</a> · "), "{html}");
    assert!(matches!(&shown_diagnostics(&site)[..], [note] if note.file.ends_with("index.astro")));
}

#[test]
fn a_mistake_of_a_front_page_is_reported_in_its_front_matter() {
    let site = project(&[("index.md", "---\nhero:\n  image: gone.png\n---\n\ntext\n")]);
    assert_eq!(shown_diagnostics(&site)[0].place.as_ref().map(|place| place.line), Some(3));
}
