//! Tests attribute lists, such as `{#id .class}`.

use site_gen::Severity;
use site_gen::internal::Generated;

use crate::support::Project;
use crate::support::generated::{assert_shows, files_with, reported};
use crate::support::site_in_memory::{assert_contains, home_article, line, plain_page};

fn vitepress(page: &str) -> Generated {
    Project::of(&[(".vitepress/config.mts", "export default {}"), ("index.md", page)]).generate()
}

#[test]
fn an_id_in_a_paragraph_of_its_own_is_an_anchor() {
    for list in [
        "{#sluice-gate-upstream-side}",
        "{ #sluice-gate-upstream-side .wide }",
        "{: #sluice-gate-upstream-side }",
    ] {
        let site = vitepress(&format!("# Mill\n\n{list}\n\nSee [it](#sluice-gate-upstream-side).\n"));
        assert_shows(&site, "id=\"sluice-gate-upstream-side\"");
        assert!(!files_with(&site, list).contains(&"index.html"), "{list}");
    }
    assert_shows(&vitepress("# Mill\n\n\\{#sluice}\n"), "<p>{#sluice}</p>");
}

#[test]
fn an_attribute_list_that_is_shown_as_text_gets_a_note() {
    for text in ["Open the gate. {#sluice}", "- Open the gate. {.wide}", "- {#sluice}"] {
        reported(&vitepress(&format!("# Mill\n\n{text}\n")), Severity::Note, "attribute list");
    }
}

#[test]
fn braces_that_end_a_heading_are_text() {
    let headings = [
        ("GET /trees/{id}", "get-treesid"),
        ("interface{}", "interface"),
        ("Row {n}", "row-n"),
        ("up{job=api}", "upjobapi"),
        ("Rate {job=api}", "rate-jobapi"),
        ("Path ${HOME}", "path-home"),
        ("Length ${#rows}", "length-rows"),
        ("Status $? and ${#rows}", "status--and-rows"),
        ("$dir${#rows}", "dirrows"),
        ("Spread {...rest}", "spread-rest"),
        ("Block {#if ripe}", "block-if-ripe"),
    ];
    for (text, id) in headings {
        for markdown in [format!("## {text}"), format!("{text}\n---")] {
            let site = plain_page(&markdown).passing_strict();
            assert_contains(home_article(&site), &[&format!("<h2 id=\"{id}\">"), &format!(">{text}<")]);
        }
    }
    let site = plain_page("## Rye {#rye-id}\n\n## Oats{ #oats-id .wide data-x=1 }\n\n## $n${#count}");
    assert_contains(
        home_article(&site),
        &["id=\"rye-id\">Rye<", "id=\"oats-id\">Oats<", "id=\"count\"><math"],
    );
}

#[test]
fn braces_after_an_element_are_text_or_reported() {
    let labels = plain_page("Query `up`{job=api} or **rate**{code=500}.").passing_strict();
    assert_contains(&labels.words("index.html"), &["up{job=api} or rate{code=500}."]);
    for markdown in ["Open `main`{.rs} first.", "## Files {.rs}", "{.rs}"] {
        let site = plain_page(markdown).passing_strict();
        let note = site.problem("attributes in braces");
        assert_eq!((note.severity, line(note)), (Severity::Note, 3));
    }
}

#[test]
fn attributes_in_or_under_a_table_are_reported() {
    for last_line in ["| b {: .wide} |", "{.wide}"] {
        let site = plain_page(&format!("| A |\n|---|\n| a |\n{last_line}")).passing_strict();
        assert_eq!(line(site.problem("attributes in braces")), 6);
    }
}

#[test]
fn escaped_braces_in_a_heading_are_text() {
    assert_contains(home_article(&plain_page(r"## Step \{#one\}")), &["Step {#one}<", " id=\"step-one\""]);
}
