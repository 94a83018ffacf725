//! Numbered figures and tables, the references to them, and their diagnostics.

use site_gen::internal::{Builder, Generated};
use site_gen::{Severity, Silent};

use crate::support::Project;
use crate::support::generated::{
    all_rules, article, assert_shows, file_text, files_with, from_content_with, only, place, reported,
};
use crate::support::layouts::between;
use crate::support::site_in_memory::assert_contains;

const IMAGE: (&str, &str) = ("ring.svg", "<svg xmlns='http://www.w3.org/2000/svg' width='8' height='8'/>");
const RING: &str = "![Five *servers*](ring.svg){#fig-ring}";
const TABLE: &str = "| Server | Vote |\n|---|---|\n| S1 | S2 |";
const DEMO: &str = "```demo {#lock-3 #fig-lock}\nid = \"lock\"\ncaption = \"A lock.\"\n```";
const DIAGRAM: &str = "```text {#fig-box title=\"A <box>\"}\n┌───┐\n│ a │\n└───┘\n```";

/// Builds a site whose home page has these blocks, the first on line 3.
fn site(blocks: &[&str], others: &[(&str, &str)]) -> Generated {
    let home = format!("# Elections\n\n{}\n", blocks.join("\n\n"));
    let config = "markdown_copies = true\none_page = true";
    from_content_with(config, &[&[("index.md", home.as_str()), IMAGE], others].concat())
}

/// Returns the text of a page's article, without its tags.
fn text(site: &Generated, url: &str) -> String {
    article(site, url).split('<').filter_map(|tag| Some(tag.split_once('>')?.1)).collect()
}

#[test]
fn labeled_items_are_numbered_by_kind_and_references_show_their_numbers() {
    let references = "See [](#fig-box), @fig-ring, [@Fig-lock], and [](#tbl-votes).";
    let caption = ": Votes in `term` 2 {#tbl-votes}";
    let site = site(&[references, "![Plain](ring.svg){#plain}", RING, TABLE, caption, DEMO, DIAGRAM], &[]);
    assert_eq!(site.report.diagnostics, []);

    let shown =
        ["See Figure 3, Figure 1, Figure 2, and Table 1.", "Table 1. Votes in term 2", "Figure 2. A lock."];
    assert_contains(&text(&site, "index.html"), &shown);
    assert_contains(
        article(&site, "index.html"),
        &[
            "<figure class=\"numbered\" id=\"fig-ring\"><link rel=\"stylesheet\" href=\"assets/numbered-figures-",
            "<img src=\"ring.svg\" alt=\"Figure 1\"",
            "<strong>Figure 1.</strong> Five <em>servers</em></figcaption>",
            "<strong>Figure 3.</strong> A &lt;box&gt;</figcaption>",
            "<span id=\"fig-lock\"></span>",
            "id=\"lock-3\" data-demo",
        ],
    );
    assert!(!file_text(&site, "index.html").contains("content=\"See"), "a reference is not a description");
}

#[test]
fn a_mention_ends_with_the_longest_label_that_it_has() {
    let figures = ["fig-2", "fig-2.1"].map(|label| RING.replace("fig-ring", label));
    let site = site(&["@fig-2. @fig-2.1. @fig-2-like @fig-21 図@fig-2を", &figures[0], &figures[1]], &[]);
    assert_contains(&text(&site, "index.html"), &["Figure 1. Figure 2. @fig-2-like @fig-21 図Figure 1を"]);
}

#[test]
fn another_tools_figure_block_is_reported_with_the_supported_syntax() {
    for block in ["::: {#fig-a}\n![A](ring.svg)\n\nFive\n:::", ":::{figure} ring.svg\nFive\n:::"] {
        let site = site(&[block], &[]);
        assert_contains(only(&site.report, "unsupported").hint.as_ref().unwrap(), &["{#fig-name}"]);
    }
}

#[test]
fn two_labeled_images_in_a_paragraph_are_not_merged() {
    let site = site(&["![A](ring.svg){#fig-a}\n![B](ring.svg){#fig-b}"], &[]);
    assert_eq!(all_rules(&site), ["ignored-setting"; 2]);
    assert!(files_with(&site, "figure 1").is_empty());
}

#[test]
fn other_tools_blocks_get_usable_hints() {
    let myst = site(&["```{figure} ring.svg\nFive\n```"], &[]);
    assert_contains(only(&myst.report, "unknown-language").hint.as_ref().unwrap(), &["{#fig-name}"]);
    let note = site(&["```{note}\nFive\n```"], &[]);
    assert_contains(only(&note.report, "unknown-language").hint.as_ref().unwrap(), &["[!NOTE]"]);
    let quarto = site(&["::: {.practice data-latex=\"\"}\nFive\n:::"], &[]);
    assert_contains(only(&quarto.report, "unsupported").hint.as_ref().unwrap(), &["/practice.html"]);
}

#[test]
fn an_image_is_described_once() {
    for (markdown, html, caption) in [
        ("![A ring](ring.svg \"Five\"){#fig-a width=50%}", "alt=\"A ring\" width=\"50%\"", "Figure 1. Five"),
        ("![Five](ring.svg){#fig-a alt=\"A ring\"}", "alt=\"A ring\"", "Figure 1. Five"),
        ("![A ring](ring.svg){#fig-a fig-cap=\"Five\"}", "alt=\"A ring\"", "Figure 1. Five"),
        ("![Five](ring.svg){#fig-a width=50% title=6\"}", "width=\"50%\"", "Figure 1. Five"),
        ("![Five](ring.svg){fig-alt=\"A ring\" #fig-a}", "alt=\"A ring\"", "Figure 1. Five"),
        ("[![Five](ring.svg)](ring.svg){#fig-a}", "alt=\"Figure 1\"", "Figure 1. Five"),
        (
            "![Five](ring.svg#only-light)\n![Five](ring.svg#only-dark){#fig-a}",
            "alt=\"Figure 1\"",
            "Figure 1. Five",
        ),
    ] {
        let site = site(&[markdown], &[]);
        assert_shows(&site, html);
        assert_contains(&text(&site, "index.html"), &[caption]);
        assert!(!article(&site, "index.html").contains("title=\"Five"), "{markdown}");
    }
    only(&site(&["![](ring.svg){#fig-a}"], &[]).report, "image-alternative");
}

#[test]
#[cfg(feature = "mermaid")]
fn a_mermaid_diagram_without_a_title_attribute_keeps_its_own_title() {
    let site = site(&["```mermaid {#fig-pie}\npie title Votes\n\"a\": 1\n```"], &[]);
    assert_shows(&site, "<strong>Figure 1.</strong> Votes</figcaption>");
    assert_eq!(article(&site, "index.html").matches("<figcaption").count(), 1);
}

#[test]
fn numbers_reach_other_pages_the_printable_page_search_and_the_markdown_copies() {
    let log = ("log.md", "# Log\n\nRecall [](index.md#fig-ring).\n");
    let quoted = format!("> {}", DIAGRAM.replace('\n', "\n> "));
    let site =
        site(&["[Log](log.md), @fig-ring, @fig-ring", RING, TABLE, "Table: Votes {#tbl-a}", &quoted], &[log]);
    let reference = "Recall Figure 1 in “Elections”.";
    assert_contains(&text(&site, "log/index.html"), &[reference]);
    assert_contains(&file_text(&site, "all/index.html"), &["-fig-ring\">Figure 1 in “Elections”</a>"]);

    for words in [reference, "Figure 1. Five servers", "Table 1. Votes", "Figure 2. A "] {
        let files = files_with(&site, &words.to_lowercase());
        assert!(files.iter().any(|file| file.starts_with("assets/search/")), "{words}: {files:?}");
    }

    assert_contains(&file_text(&site, "log/index.md"), &["[Figure 1 in “Elections”](../index.md#fig-ring)"]);
    assert_contains(
        &file_text(&site, "index.md"),
        &[
            "[Figure 1](#fig-ring), [Figure 1](#fig-ring)",
            "Figure 1. ![Five",
            "\nTable 1. Votes",
            "> Figure 2.\n> ```text",
        ],
    );
}

#[test]
fn included_figures_are_numbered_in_the_page_and_in_its_copy() {
    let part = format!(
        "See @fig-a and [](#fig-ab).\n\n![A](ring.svg){{#fig-ab}}\n\n![B](ring.svg){{#fig-a}}\n\n{TABLE}\n\n: C {{#tbl-c}}\n"
    );
    let site = site(&[RING, "{{#include _part.md}}"], &[("_part.md", &part)]);
    assert_contains(&text(&site, "index.html"), &["See Figure 3 and Figure 2."]);
    assert_contains(
        &file_text(&site, "index.md"),
        &["See [Figure 3](", "and [Figure 2](", "Figure 2. ![A]", "Figure 3. ![B]", "Table 1. C"],
    );
}

#[test]
fn names_are_in_the_language_of_their_page() {
    let page =
        ("de.md", "---\nlang: de\n---\n# Ring\n\n![Fünf](ring.svg){#fig-a}\n\n[](index.md#fig-ring)\n");
    let site = site(&[RING, "[Ring](de.md) [](de.md#fig-a)"], &[page]);
    assert_contains(&text(&site, "de/index.html"), &["Abbildung 1. Fünf", "Abbildung 1 in „Elections“"]);
    assert_contains(&text(&site, "index.html"), &["Figure 1 in “Ring”"]);
}

#[test]
fn a_reference_does_not_copy_the_title_of_a_protected_page() {
    let project = Project::of(&[
        ("site.toml", ""),
        ("static/_redirects", "/staff/* 200! Role=staff\n/staff/* /login 401!\n"),
        ("content/index.md", "# Home\n\nSee [](staff/pay.md#fig-pay)."),
        ("content/staff/pay.md", &format!("# Salaries\n\n{}", DIAGRAM.replace("fig-box", "fig-pay"))),
    ]);
    let site = project.generate();
    assert_contains(&text(&site, "index.html"), &["See Figure 1 on another page."]);
}

#[test]
fn a_reference_does_not_copy_the_title_of_an_unlisted_page() {
    let page = format!("---\nunlisted: true\n---\n# Salaries\n\n{DIAGRAM}");
    let site = site(&["See [](pay.md#fig-box)."], &[("pay.md", &page)]);
    assert_contains(&text(&site, "index.html"), &["See Figure 1 on another page."]);
}

#[test]
fn the_copy_of_an_include_keeps_code_and_addresses() {
    let part = "```text\n![A](a.svg){#fig-a}\n```\n\n![B](ring.svg){#fig-a}\n\n@fig-a, `@fig-a`, me@fig-a\n";
    let site = site(&["{{#include _part.md}}"], &[("_part.md", part)]);
    assert_contains(
        &file_text(&site, "index.md"),
        &["text\n![A]", "Figure 1. ![B]", "), `@fig-a`, me@fig-a"],
    );
}

#[test]
fn inserting_a_figure_updates_other_pages_in_an_incremental_build() {
    let project = Project::of(&[
        ("site.toml", "markdown_copies = true"),
        ("content/ring.svg", IMAGE.1),
        ("content/log.md", "# Log\n\nRecall [](index.md#fig-ring).\n"),
    ]);
    let mut builder = Builder::default();
    for (before, name) in [("", "Figure 1 in"), (DIAGRAM, "Figure 2 in")] {
        project.write("content/index.md", format!("# Elections\n\n{before}\n\n{RING}\n"));
        let warm = builder.generate(&project.options(), &Silent).unwrap();
        assert_contains(&text(&warm, "log/index.html"), &[name]);
        assert!(warm.output == project.generate().output, "{name}");
    }
}

#[test]
fn a_missing_or_repeated_label_is_reported_on_its_line() {
    let site = site(&[RING, "See [](#fig-rign).", RING, "See @fig-other."], &[]);
    let missing = reported(&site, Severity::Warning, "`#fig-rign` does not match any label");
    assert_eq!((place(missing).0, missing.hint.as_deref()), (5, Some("did you mean `#fig-ring`?")));
    assert_eq!(place(reported(&site, Severity::Note, "`#fig-ring` is already used")), (7, 29));
    assert_eq!(place(reported(&site, Severity::Note, "`@fig-other` is shown as text")), (9, 5));
    assert_eq!(site.report.diagnostics.len(), 3);
}

#[test]
fn text_that_only_resembles_a_reference_is_unchanged_and_unreported() {
    let site = site(
        &[
            RING,
            "me@fig-ring, \\@fig-ring, `@fig-ring`, @figure",
            "## [](#part)Part",
            "[](){#a}",
            "**Term**: a thing {#term}",
        ],
        &[],
    );
    assert_eq!(site.report.diagnostics, []);
    assert_contains(&text(&site, "index.html"), &["me@fig-ring, @fig-ring, @fig-ring, @figure"]);
}

#[test]
fn an_unnumbered_caption_gets_a_note() {
    for (markdown, rule) in [
        ("![A[^n]](ring.svg){#fig-a}\n\n[^n]: B", "ignored-setting"),
        ("Text\n![A](ring.svg){#fig-a}", "ignored-setting"),
        (&format!("{TABLE}\n\n:tada: Votes {{#tbl-a}}"), "ignored-setting"),
        ("![A](ring.svg){#fig:a}", "ignored-setting"),
        (&format!("{TABLE}\n\n: Votes {{#tab-a}}"), "ignored-setting"),
        (&format!("{TABLE}\n: Votes {{#tbl-a}}"), "ignored-setting"),
        ("![A](ring.svg)\n/// caption\nFive\n///", "ignored-setting"),
    ] {
        let site = site(&[markdown], &[]);
        assert_eq!(all_rules(&site), [rule], "{markdown}");
        assert!(!site.report.failed(true) && files_with(&site, "figure 1").is_empty(), "{markdown}");
        assert!(!site.output.files.keys().any(|name| name.starts_with("assets/numbered-figures-")));
    }
}

#[test]
fn a_lone_image_is_a_figure_in_any_container() {
    for container in [
        "- IMAGE\n- Other",
        "1. IMAGE\n   - Nested",
        "- Item\n  ```\n  code\n  ```\n  IMAGE",
        "> [!WARNING]\n> IMAGE",
        "> [!TIP] A *title*\n> IMAGE\n>\n> More",
        "> - IMAGE",
        "Term\n: IMAGE",
        "| A | B |\n|---|---|\n| IMAGE | Text |",
        "!!! note\n    IMAGE",
        "::: tip\nIMAGE\n:::",
        "=== \"Tab\"\n    IMAGE",
        "Text[^n]\n\n[^n]: IMAGE",
    ] {
        let markdown = container.replace("IMAGE", RING);
        for body in [markdown.as_str(), "{{#include _part.md}}"] {
            let site = site(&["See @fig-ring.", body], &[("_part.md", &markdown)]);
            assert_shows(&site, "<strong>Figure 1.</strong> Five <em>servers</em></figcaption></figure>");
            assert_contains(&text(&site, "index.html"), &["See Figure 1."]);
            assert_contains(&file_text(&site, "index.md"), &["Figure 1. ![Five"]);
            assert!(!article(&site, "index.html").contains("[!"), "{container}: {body}");
        }
    }
}

#[test]
fn the_values_beside_a_label_are_not_markup() {
    for (list, description) in [
        ("{#fig-a fig-alt=\"The `term` *column*\"}", "The `term` *column*"),
        ("{fig-alt=\"$x$, <b> and [a](b)\" #fig-a}", "$x$, &lt;b&gt; and [a](b)"),
        ("{#fig-a fig-alt=\"The set {a, b} &amp; \\\"c\\\"\"}", "The set {a, b} &amp; &quot;c&quot;"),
        ("{#fig-a fig-alt='Two **words**'}", "Two **words**"),
        ("{#fig-a\n> fig-alt=\"Two\n> lines\"}", "Two lines"),
    ] {
        let site = site(&[&format!("> ![Five](ring.svg){list}")], &[]);
        assert_shows(&site, &format!("alt=\"{description}\""));
        assert_shows(&site, "<strong>Figure 1.</strong> Five</figcaption>");
    }
    let site = site(&[TABLE, ": *Votes* {#tbl-a title=\"`a` *b*\"}"], &[]);
    assert_shows(&site, "<strong>Table 1.</strong> <em>Votes</em></figcaption>");
}

#[test]
fn a_linked_image_has_its_label_and_size_inside_or_after_the_link() {
    for image in
        ["[![A](ring.svg){#fig-a width=50%}](ring.svg)", "[![A](ring.svg)](ring.svg){#fig-a width=50%}"]
    {
        let site = site(&[image], &[]);
        assert_shows(&site, "alt=\"Figure 1\" width=\"50%\"");
        assert!(!article(&site, "index.html").contains('{'), "{image}");
    }
}

#[test]
fn a_numbered_image_does_not_float_away_from_its_caption() {
    for setting in ["align=left", "style=\"float: right\""] {
        let site = site(&[&format!("![A](ring.svg){{#fig-a {setting}}}")], &[]);
        assert_eq!(place(reported(&site, Severity::Note, "`align=")).0, 3);
        assert!(!article(&site, "index.html").contains("align="), "{setting}");
    }
}

#[test]
fn each_table_gets_its_own_caption_from_above_or_below() {
    let [ayes, noes] = ["aye", "no"].map(|cell| format!("| Vote |\n|---|\n| {cell} |"));
    for marker in [":", "Table:", "table:"] {
        let (first, unlabeled) = (format!("{marker} For {{#tbl-a}}"), format!("{marker} For"));
        let second = format!("{marker} Against {{#tbl-b}}");
        for (blocks, number) in [
            ([&first, &ayes, &second, &noes], 2),
            ([&ayes, &first, &noes, &second], 2),
            ([&first, &ayes, &noes, &second], 2),
            ([&ayes, &first, &second, &noes], 2),
            ([&unlabeled, &ayes, &second, &noes], 1),
            ([&ayes, &unlabeled, &noes, &second], 1),
        ] {
            let markdown = blocks.map(String::as_str).join("\n\n");
            // After a paragraph, a colon without a label starts a definition.
            let before = if *blocks[0] == unlabeled { "## Votes" } else { "Some text." };
            let site = site(&[before, &markdown], &[]);
            let figure = between(article(&site, "index.html"), "id=\"tbl-b\"", "</figure>");
            assert_contains(figure, &[">no<", &format!("Table {number}.</strong> Against")]);
            assert_contains(&file_text(&site, "index.md"), &[&format!("\nTable {number}. Against")]);
        }
    }
}

#[test]
fn a_link_without_text_shows_the_heading_or_the_title_that_it_leads_to() {
    let log = ("log.md", "# The `log`\n\n## :tada: Entries\n\n<a id=\"spot\"></a>");
    let links =
        "[](#terms); [](log.md); [](log.md#tada-entries); [](log.md#spot); [](https://example.org/a).";
    let site = site(&[links, "## [](#terms)Terms"], &[log]);
    assert_contains(&only(&site.report, "link-syntax").message, &["`#spot`"]);
    assert_contains(
        &text(&site, "index.html"),
        &["Terms; The log; 🎉 Entries; The log; https://example.org/a.\nTerms#"],
    );
    assert_contains(&file_text(&site, "index.md"), &["[Terms](index.md#terms); [The log](log/index.md);"]);
}

#[test]
fn a_link_without_text_shows_its_destination_if_there_is_no_title_to_show() {
    let pay = ("pay.md", "---\nunlisted: true\n---\n# Salaries\n\n## Bonus {#b}");
    let site = site(
        &["[](pay.md); [](pay.md#b); [](#fig-gone); [](gone.md); [](remark)[](#note \"Remark\")."],
        &[pay],
    );
    assert_contains(&text(&site, "index.html"), &["pay.md; pay.md#b; #fig-gone; gone.md; ."]);
}

#[test]
fn a_reference_repeats_only_the_start_of_a_long_title() {
    let page = format!("# {}\n\n{RING}", "word ".repeat(500));
    let site = site(&["A [](long.md) and [](long.md#fig-ring) B"], &[("long.md", &page)]);
    let text = text(&site, "index.html");
    let references = between(&text, "A word", " B");
    assert!(references.len() < 300 && references.ends_with("word…”"), "{references}");
}

#[test]
fn a_title_stays_text_in_the_markdown_copies() {
    let page = format!("---\ntitle: 'Vec<T>, __init__, a|b, *x* and snake_case'\n---\n{RING}");
    let site = site(&["[](a.md#fig-ring)"], &[("a.md", &page)]);
    for file in ["index.md", "a/index.md", "llms.txt"] {
        assert_contains(&file_text(&site, file), &[r"Vec\<T>, \_\_init\_\_, a\|b, \*x\* and snake_case"]);
    }
}

#[test]
fn a_caption_that_may_belong_to_either_of_two_tables_gets_a_note() {
    let site = site(&[TABLE, ": Votes {#tbl-a}", TABLE], &[]);
    assert_eq!(place(reported(&site, Severity::Note, "between two tables")).0, 7);
}

#[test]
fn a_heading_shows_its_references_in_the_language_of_its_page_wherever_it_is_named() {
    let page = format!(
        "---\nlang: de\n---\n# Zu @fig-ring\n\n## Figure 1 und @fig-ring {{#a}}\n\n## Siehe [](index.md) {{#b}}\n\n{RING}"
    );
    let site = site(&["[ ](de.md); [](de.md#a); [](de.md#b)."], &[("de.md", &page)]);
    assert_contains(
        &text(&site, "index.html"),
        &["Zu Abbildung 1; Figure 1 und Abbildung 1; Siehe Elections."],
    );
    assert_contains(&file_text(&site, "index.md"), &["[Zu Abbildung 1](de/index.md)"]);
}

#[test]
fn an_escaped_mention_does_not_affect_later_ones() {
    let site = site(&["A \\@fig-ring, B @fig-ring.", RING], &[]);
    assert_contains(&text(&site, "index.html"), &["A @fig-ring, B Figure 1."]);
}
