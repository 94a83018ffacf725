//! Tests that stray backticks, quotes, and typos in tags do not expose hidden text.

use crate::support::Project;
use crate::support::code_samples::{
    DOCUSAURUS_CONFIG, FALSE_FENCES, MKDOCS_CONFIG, VITEPRESS_CONFIG, assert_withheld, assert_withheld_in,
    with_keys_component,
};
use crate::support::site_in_memory::{assert_contains, assert_lacks};

/// Texts with a closing fence that CommonMark doesn't accept, although another generator may.
const MISPLACED_FENCES: [&str; 2] =
    ["```js\na\n      ```\n\n@\n\n```\nb\n```", "1. a\n\n   ```\n   b\n```\n\n@"];

/// Asserts that the page, the search index and the Markdown copies lack what any of the passes removes.
#[track_caller]
fn assert_withheld_by_each_pass(texts: &[&str]) {
    assert_withheld(VITEPRESS_CONFIG, texts, "<span v-if=\"false\">zzhidden</span>");
    assert_withheld(DOCUSAURUS_CONFIG, texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS_CONFIG, texts, "{/* zzhidden */}");

    let native = Project::of(&[("site.toml", "content = 'docs'"), ("templates/components/staff.html", "")]);
    assert_withheld_in(&native, texts, "<Staff>zzhidden</Staff>");
}

#[test]
fn hidden_text_outside_code_is_in_no_output() {
    let after_fences = FALSE_FENCES.map(|sample| format!("{sample}\n\n@"));
    let mut texts = Vec::from_iter(after_fences.iter().map(String::as_str));
    texts.extend([
        "\\` @ \\`",
        "```admonish\n@\n```",
        "<section>\n\n    @\n\n</section>",
        "- a\n\n      @",
        "a `\n@\nb `",
        "`run\n<name>` a\nb @ `c`",
    ]);

    texts.extend(MISPLACED_FENCES);
    texts.extend(["$$\na`\n$$\n@ `b`", "| a | b | c |\n|-|-|-|\n| ` | @ | ` |", "| ` | @ | ` |\n|-|-|-|"]);

    let vitepress = ("docs/.vitepress/config.mjs", "export default { title: 'Tides' }");
    assert_withheld(vitepress, &texts, "<div v-if=\"false\">zzhidden</div>");
    assert_withheld(MKDOCS_CONFIG, &texts, "<span hidden>zzhidden</span>");

    // MDX has no indented code.
    texts.push("    @");
    assert_withheld(DOCUSAURUS_CONFIG, &texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS_CONFIG, &MISPLACED_FENCES, "{/* zzhidden */}");
}

#[test]
fn a_backtick_in_a_formula_exposes_nothing() {
    let texts = [
        "$a`b$ @ `c`",
        "$a`b$ @ `",
        "$a`b$ @ $c`d$",
        "$`a`b`$ @ `c`",
        "$`\\alpha`b`$ @\n`c`",
        "$\\alpha`b$ @\n`c`",
        "> $\\alpha`b$\n> @ `c`",
        "So $$\\alpha`b$$ @ `c`",
        "$/a,$\\alpha`b$ @\n`c`",
        "## $a`b$ @ `c`",
        "a[^1]\n\n[^1]: $a`b$ @ `c`",
    ];
    assert_withheld_by_each_pass(&texts);
    assert_withheld(VITEPRESS_CONFIG, &texts, "<!-- zzhidden -->");
}

#[test]
fn backticks_in_different_cells_expose_nothing() {
    let texts = [
        "| a | b | c |\n|-|-|-|\n| ` | @ | ` |",
        "| ` | @ | ` |\n|-|-|-|",
        "| a | b | c | d |\n|-|-|-|-|\n| ` | @ | ` |",
        "| a | b | c |\n|-|-|-|\n` | @ | `",
        "| a | b |\n|-|-|\n| `a @ | b` | c |",
        "> | a | b |\n> |-|-|\n> | ` @ | ` |",
    ];
    assert_withheld_by_each_pass(&texts);
    assert_withheld(DOCUSAURUS_CONFIG, &texts, "<!-- zzhidden -->");
}

#[test]
fn a_backtick_in_a_link_or_an_attribute_exposes_nothing() {
    let texts = [
        "[a](https://example.com/`) @ `c`",
        "[a][b`c] @ `d`\n\n[b`c]: https://example.com",
        "[a]: https://example.com \"`\"\n@ `c` [a]",
        "[a]: https://example.com\n  '`'\n@ `c` [a]",
        "## a ` @ {#b title=\"`\"}",
        "> a <i\n> title=\"`\">b</i> @ `c`",
    ];
    assert_withheld_by_each_pass(&texts);
    assert_withheld(DOCUSAURUS_CONFIG, &texts, "<!-- zzhidden -->");
}

#[test]
fn a_backtick_that_a_pass_removes_exposes_nothing() {
    let texts = [
        "a {/* ` */} @ `c`",
        "a {/* } ` */} @ `c`",
        "{/*\na\n\nb ` c\n*/} @ `d`",
        "a <Badge text={'`'} /> @ `c`",
        "a {{< ad \"`\" >}} @ `c`",
    ];
    assert_withheld(DOCUSAURUS_CONFIG, &texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS_CONFIG, &texts, "{/* zzhidden */}");
}

#[test]
fn a_backtick_in_a_summary_or_a_liquid_comment_exposes_nothing() {
    let hidden = "<span hidden>zzhidden</span>";
    assert_withheld(MKDOCS_CONFIG, &["<details><summary>`</summary> @ `c`\n\n</details>"], hidden);

    let jekyll = ("_config.yml", "title: Tides\ntheme: minima");
    assert_withheld(jekyll, &["a {% comment %}`{% endcomment %} @ `c`"], hidden);
}

#[test]
fn the_end_of_a_span_from_an_earlier_line_exposes_nothing() {
    assert_withheld_by_each_pass(&[
        "a `b\nc` @ `d`",
        "<b>a `b\nc` @ `d`</b>",
        "a `b\nc` {% x %} @ `d`",
        "a `b\n<i>c` @ `d`</i>",
    ]);
}

#[test]
fn a_backtick_in_an_abbreviation_exposes_nothing() {
    assert_withheld(MKDOCS_CONFIG, &["*[GA]: The grave accent, `\n@ `c`"], "<span hidden>zzhidden</span>");
}

#[test]
fn backticks_in_an_html_block_expose_nothing() {
    let texts =
        ["<div>\n` @ `\n</div>", "<p>a ` @ ` b</p>", "<table>\n<tr><td>`</td>\n<td>@ `</td></tr>\n</table>"];
    assert_withheld(VITEPRESS_CONFIG, &texts, "<span v-if=\"false\">zzhidden</span>");
    assert_withheld(MKDOCS_CONFIG, &texts, "<span hidden>zzhidden</span>");
}

#[test]
fn backticks_in_an_html_block_of_an_included_file_expose_nothing() {
    let native = [("site.toml", "content = 'docs'"), ("templates/components/staff.html", "")];
    let mdbook = [("book.toml", "[book]\nsrc = 'docs'"), ("docs/SUMMARY.md", "- [Tides](page0.md)")];
    for (files, hidden) in [(native, "<Staff>zzhidden</Staff>"), (mdbook, "<span hidden>zzhidden</span>")] {
        let project = Project::of(&files);
        project.write("part.md", format!("  <div>\n  ` {hidden} `\n  </div>\n"));
        assert_withheld_in(&project, &["{{#include ../part.md}}"], "");
    }
}

#[test]
fn a_comment_that_opens_within_a_line_cannot_shield_a_later_paragraph() {
    let texts =
        ["<p>Comments start with `<!--`.</p>\n\n@\n\nThey end with `-->`.", "a <!-- b\n\n@\n\nc --> d"];
    assert_withheld(VITEPRESS_CONFIG, &texts, "<div v-if=\"false\">zzhidden</div>");
    assert_withheld(MKDOCS_CONFIG, &texts, "<div hidden>zzhidden</div>");
}

#[test]
fn a_typo_at_the_end_of_a_closing_shortcode_exposes_nothing() {
    let texts = ["{{< comment >}}@{{< /comment}}", "{{< comment >}}@{{< /comment\n>}}"];
    assert_withheld(("site.toml", "content = 'docs'"), &texts, "zzhidden");
}

#[test]
fn a_typo_at_the_end_of_a_closing_tag_exposes_nothing() {
    let page = "# Tides\n\nEbb <span hidden>zzhidden</spané>\n";
    let site = Project::of(&[MKDOCS_CONFIG, ("docs/index.md", page)]).built();
    assert_contains(site.text("index.html"), &["Ebb"]);
    assert_lacks(site.text("index.html"), &["zzhidden"]);
}

#[test]
fn a_space_may_precede_the_name_in_the_closing_tag_of_a_component() {
    let site = with_keys_component("<Note>\nEbb\n</ Note>\n\nFlood");
    assert_contains(site.text("index.html"), &["</div>\n<p>Flood"]);

    assert_withheld(DOCUSAURUS_CONFIG, &["<Secret>@</ Secret>"], "zzhidden");
    // To a browser, this is a comment.
    assert_withheld(MKDOCS_CONFIG, &["<span hidden>a</ span>@</span>"], "zzhidden");
    assert_withheld(VITEPRESS_CONFIG, &["<my-el v-if=\"false\">a</ my-el>@</my-el>"], "zzhidden");
}

#[test]
fn quotes_nested_in_an_attribute_expose_nothing() {
    let texts = ["<div hidden data-src=\"{{ \"/a.json\" | relative_url }}\">\n@\n</div>"];
    assert_withheld(("_config.yml", "title: Tides\ntheme: minima"), &texts, "zzhidden");
}
