//! Tests how tables and their cells are parsed.

use crate::support::minimal_theme::{INDEX, check, page, project};
use crate::support::page::{MKDOCS_CONFIG, PLAIN, Page};
use crate::support::site_in_memory::{assert_contains, home_article, plain_page};

const TABLE: &str = "| Type | Meaning |\n|---|---|\n| `int | None` | optional |\n";

#[test]
fn mkdocs_keeps_a_pipe_inside_code() {
    Page::build(&[MKDOCS_CONFIG], TABLE).has(&["<code>int | None</code>", "optional"]).reports(&[]);
    let nested = "!!! note\n\n    `a|b` | c\n    --|--\n    ``d|`|e`` | `f\\|g`\n\n`h|i` | j\n";
    Page::build(&[MKDOCS_CONFIG], nested)
        .has(&["<th", ">a|b<", "<td", ">d|`|e<", ">f|g<", "</table>", ">h|i<"])
        .reports(&[]);
}

#[test]
fn cells_beyond_the_header_are_reported() {
    let dropped = "3: this row has more cells than the table header, so `optional` is omitted";
    Page::build(&[PLAIN], TABLE).reports(&[dropped]);
    Page::build(&[MKDOCS_CONFIG], "> a | b\n> --|--\n> c | d | optional\n").reports(&[dropped]);
    Page::build(&[PLAIN, ("t.md", TABLE)], "\n\n{{#include ../t.md}}\n").reports(&[dropped]);
}

#[test]
fn missing_and_empty_cells_are_not_reported() {
    Page::build(
        &[PLAIN],
        "| a | b |\n|--|--|\n| c |\n| d | e | |  \r\n| f | g | <!-- h -->\n| i | j \\| k |",
    )
    .reports(&[]);
}

#[test]
fn a_table_may_start_directly_under_text() {
    for (first, prefix, rule) in
        [("", "", "--- | ---"), ("", "", ":-- | --:"), ("- ", "  ", "--|--"), ("> ", "> ", "--|--")]
    {
        let site = plain_page(&format!(
            "{first}The pumps:\n{prefix}Pump | Rate\n{prefix}{rule}\n{prefix}North | 40"
        ));
        assert_contains(home_article(&site), &["The pumps:", ">Pump</th>", ">North</td>"]);
    }
    let mismatched = plain_page("The pumps:\nPump | Rate | Age\n--- | ---");
    assert_contains(&mismatched.words("index.html"), &["The pumps: Pump | Rate | Age --- | ---"]);
}

#[test]
fn a_table_under_the_title_loses_no_row_to_the_metadata() {
    let glossary = "# A\n\n| Term | Means |\n|-|-|\n| lease | a promise |\n| lifetime | how long |\n| time to live | the same |";
    check(glossary, &["<table", "a promise", "how long"], &[], &[]);
    let facts = (INDEX, "{% for field in page.metadata %}{{ field.label }};{% endfor %}");
    check(
        "# A\n\n| Step | Takes |\n|-|-|\n| Time | 5 min |\n| Level | low |",
        &["<table", "Takes"],
        &[],
        &[],
    );
    let track = "# A\n\n| Field | Value |\n|-|-|\n| Time | 5 min |\n| Level | low |\n| Needs | a shell |";
    assert_eq!(page(&project(&[facts, ("index.md", track)]), "").trim(), "Time;Level;Needs;");
}

#[test]
fn a_table_outside_of_a_cell_ends_the_one_before_it() {
    for second in ["|a|\n|-|\n", "<table></table>"] {
        check(&format!("<table><tr>\n\n{second}"), &["</tr></table></div>"], &["</div></tr>"], &[]);
    }
}
