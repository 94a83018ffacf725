//! Tests that front matter is either applied or reported.

use crate::support::Project;
use crate::support::layouts::{REFERENCE, build};
use crate::support::migrated::{HUGO, MKDOCS, assert_reported, built, part};

/// Builds a site with one page for each front matter, and returns each page's diagnostics as `severity:line: message`.
fn reports(config: &str, front_matters: &[&str], files: &[(&str, &str)]) -> Vec<Vec<String>> {
    let project = Project::of(&[&[("site.toml", config), ("content/README.md", "# Home\n")], files].concat());
    for (number, front_matter) in front_matters.iter().enumerate() {
        project.write(&format!("content/p{number}.md"), format!("---\n{front_matter}\n---\n# Page\n"));
    }
    let diagnostics = build(&project);
    let of_page = |number| {
        let own = diagnostics.iter().filter(|it| {
            it["rule"] == "ignored-setting"
                && it["file"].as_str().unwrap().ends_with(&format!("p{number}.md"))
        });
        own.map(|it| format!("{}:{}: {}", it["severity"], it["line"], it["message"]).replace('"', ""))
            .collect()
    };
    (0..front_matters.len()).map(of_page).collect()
}

/// Asserts that each front matter gets exactly the diagnostics that start with the given texts.
#[track_caller]
fn assert_reports(config: &str, files: &[(&str, &str)], cases: &[(&str, &[&str])]) {
    let front_matters: Vec<_> = cases.iter().map(|(front_matter, _)| *front_matter).collect();
    for ((front_matter, expected), found) in cases.iter().zip(reports(config, &front_matters, files)) {
        let is_match = found.len() == expected.len()
            && found.iter().zip(*expected).all(|(found, start)| found.starts_with(start));
        assert!(is_match, "{front_matter}\n{found:#?}");
    }
}

#[test]
fn unknown_keys_and_invalid_values_are_notes() {
    assert_reports(
        REFERENCE,
        &[],
        &[
            ("title: A\nauthor: Ann", &["note:3: `author` is ignored because it is not a known key"]),
            ("sidebar:\n  order: 1\n  badges: New", &["note:4: `sidebar.badges` is ignored"]),
            (
                "titel: A",
                &["note:2: `titel` is ignored because it is not a known key; did you mean `title`?"],
            ),
            ("sidebar.badge: New", &["note:2: `sidebar.badge` is ignored"]),
            ("layout: wide", &["note:2: `layout` is ignored because it must be `home`"]),
            ("hide: [footer]", &["note:2: `hide` is ignored because it must be a list"]),
            ("search: \"false\"", &["note:2: `search` is ignored because it must be `true` or `false`"]),
            ("edit_url: other.md", &["note:2: `edit_url` is ignored because it must be an absolute URL"]),
            ("order: 1\nweight: 2", &["note:3: `weight` is ignored because `order` is also set"]),
            ("features: [fast]", &["note:2: `features` is ignored"]),
            ("cards: [{ title: A }]", &["note:2: `cards` is ignored outside a home page"]),
            ("hero: { name: Other }", &["note:2: `hero.name` is ignored because the page has another title"]),
        ],
    );
}

#[test]
fn an_integer_of_any_length_is_accepted() {
    let page = ("content/README.md", "---\ntitle: 18446744073709551616\n---\nText\n");
    assert!(Project::of(&[page]).built().text("index.html").contains("<title>18446744073709551616"));
}

#[test]
fn a_home_page_that_loses_a_button_or_a_card_gets_a_warning() {
    assert_reports(
        "",
        &[],
        &[
            (
                "layout: home\nhero:\n  actions:\n    - label: Begin\n      url: README.md",
                &[
                    "warning:4: `hero.actions` has no `link` in item 1",
                    "note:5: `hero.actions.label` is ignored",
                    "note:6: `hero.actions.url` is ignored",
                ],
            ),
            (
                "layout: home\ncards:\n  - title: A\n    description: Ripe\n  - title: 2024",
                &["note:5: `cards.description` is ignored", "warning:6: `cards.title` is ignored"],
            ),
            ("layout: home\nhero:\n  actions:\n    - text: Coming soon", &[]),
            ("layout: home\nhero: Welcome", &["warning:3: `hero` is ignored because it must be a table"]),
        ],
    );
}

#[test]
fn a_key_that_the_sites_settings_disable_is_a_note() {
    assert_reports(
        "",
        &[("content/SUMMARY.md", "- [A](p0.md)\n- [B](p1.md)\n")],
        &[
            ("hidden: true", &["note:2: `hidden` is ignored because `SUMMARY.md` lists this page"]),
            ("sidebar_label: C", &["note:2: `sidebar_label` is ignored because `SUMMARY.md`"]),
            ("hide: [toc]", &["note:2: `hide` is ignored in the book layout"]),
            ("sidebar: { badge: New }", &["note:2: `sidebar.badge` is ignored in the book layout"]),
            ("hidden: true\nsearch: true", &[]),
        ],
    );
}

#[test]
fn keys_that_the_generator_or_a_template_reads_are_not_reported() {
    let home = "layout: home\nhero:\n  tagline: Ripe\n  image: { light: a.svg, dark: { src: a.svg }, alt: Pear }\n  \
        actions: [{ text: Begin, link: README.md }]\ncards: [{ icon: 🍐, title: A, details: B, link: README.md }]";
    assert_reports(
        REFERENCE,
        &[
            ("content/a.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"),
            ("templates/head.html", "<!-- {{ page.extra.author | default(value=\"\") }} -->"),
            ("templates/components/Season.md", "{{ page.season }}"),
        ],
        &[
            (home, &[]),
            ("description: A\norder: 2\nlang: en\nid: b\nsearch: false\nedit_url: false\nhide: [toc]", &[]),
            (
                "sidebar: { collapsed: true, badge: { text: New }, label: A }\nlist_children: true\nempty:",
                &[],
            ),
            ("author: Ann\nseason: Fall\nsoil: Clay", &["note:4: `soil` is ignored"]),
        ],
    );
}

#[test]
fn a_description_opens_the_page_if_the_projects_layout_prints_it() {
    let page = "---\ntitle: Tides\ndescription: Read the [tables](https://t.example/) and [this](gone.md).\n---\nText.";
    let body = |layout: &str| {
        let (project, _) =
            built(&[HUGO, ("layouts/_default/single.html", layout), ("content/tides.md", page)]);
        part(&project, "tides/index.html", "<main", "</main>")
    };
    let shown = body("<p>{{ .Description | markdownify }}</p>\n{{ .Content }}");
    assert!(shown.contains("href=\"https://t.example/\"") && shown.contains("and this."), "{shown}");
    assert!(!body("<meta content=\"{{ .Description }}\">\n{{ .Content }}").contains("tables"));
}

#[test]
fn unknown_front_matter_keys_of_published_pages_share_one_note() {
    let page = "---\ntitle: A\nnovel: 1\n---\n";
    let draft = ("docs/c.md", "---\ndraft: true\nsecret: 1\n---\n");
    let (_, report) = built(&[MKDOCS, ("docs/a.md", page), ("docs/b.md", page), draft]);
    assert_reported(&report, &["note[ignored-setting] docs/a.md", "them: `novel` (a.md:3 and 1 more);"]);
}

#[test]
fn invalid_front_matter_is_a_warning_in_mkdocs_unless_it_may_hide_the_page() {
    let project = Project::of(&[MKDOCS, ("docs/a.md", "---\ncrew:\n- @ada\n---\nCast off.")]);
    assert_reported(&project.build(&[]), &["warning[front-matter]", "needs quotes"]);
    assert!(project.text("a/index.html").contains("Cast off."));
    project.write("docs/a.md", "---\ncrew:\n- @ada\npassword: x\n---\nCast off.");
    assert!(!project.try_build(&[]).status.success());
}
