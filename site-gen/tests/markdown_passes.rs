//! The Markdown passes get the same inputs for a page and its includes, and agree on where code is.

use crate::built::{Built, assert_contains, assert_lacks, line};
use crate::project::Project;

/// Builds a native site with the component `Keys`, whose home page has this text under its title.
fn native(markdown: &str) -> Built {
    Project::of(&[
        ("site.toml", ""),
        ("templates/components/keys.html", "<kbd>{{ body }}</kbd>"),
        ("content/index.md", &format!("# Tides\n\n{markdown}\n")),
    ])
    .built()
}

#[test]
fn tex_macros_apply_to_included_files_and_values() {
    for page in ["{{#include parts/inner.md}}", "{{#include parts/outer.md}}", "{{% param rule %}}"] {
        let project = Project::of(&[
            ("site.toml", "[params]\nrule = '$\\rate + 1$'"),
            ("macros.tex", r"\newcommand{\rate}{R}"),
            ("content/index.md", &format!("# Tides\n\n{page}\n")),
            ("parts/outer.md", "{{#include inner.md}}\n"),
            ("parts/inner.md", "It rises by $\\rate + 1$.\n"),
        ]);
        assert_contains(project.built().passing_strict().text("index.html"), &["<mi>R</mi>"]);
    }
}

#[test]
fn the_title_of_a_code_block_sets_no_option() {
    let titles = [
        "GET /ports?tab=open",
        "a{2}",
        "a hl_lines=2",
        "a hidelines=x b",
        "a id=pier b",
        "a {#pier}",
        "a linenums b",
        "a npm2yarn b",
        "a twoslash b",
    ];
    let infos = titles
        .iter()
        .flat_map(|title| [format!("title=\"{title}\""), format!("title='{title}'"), format!("[{title}]")]);
    let site = native(
        &Vec::from_iter(infos.map(|info| format!("```text {info}\nxebec\n// @ebb\n```"))).join("\n\n"),
    );

    let html = site.text("index.html");
    for title in titles {
        assert_eq!(html.matches(&format!("code-title\">{title}<")).count(), 3, "{title}");
    }
    assert_eq!(html.matches(">xebec\n// @ebb").count(), 3 * titles.len());
    assert_lacks(html, &["<mark", "class=\"tabs\"", "id=\"pier\""]);
}

/// Samples in which backticks don't open or close a code block, although they seem to.
const FALSE_FENCES: [&str; 7] = [
    "```python\ndef f():\n    '''\n    ```python\n    f()\n    ```\n    '''\n```",
    "```md\n> ```sh\n> a\n> ```\n```",
    "```md\n- ```\n```",
    "> ```\n> unclosed",
    "- ```\n  unclosed",
    "<!--\n```\n-->",
    "Type:\n\n    ```",
];

#[test]
fn extensions_work_after_a_false_fence() {
    for sample in FALSE_FENCES {
        let site =
            native(&format!("{sample}\n\n::: tip\n<Keys>F9</Keys>\n:::\n\n=== \"Linux\"\n\n    Run it."));
        assert_contains(site.text("index.html"), &["markdown-alert-tip", "<kbd>F9", "class=\"tabs\""]);
    }
}

#[test]
fn a_component_is_shown_as_written_in_every_kind_of_code() {
    let samples = [
        "    @",
        "\t@",
        "- a\n\n      @",
        ">     @",
        "!!! tip\n\n        @",
        "A `b\nc @` d",
        "::: tip\n    @\n:::",
    ];
    let site = native(&samples.join("\n\nText.\n\n").replace('@', "<Keys>F9</Keys>"));
    assert_eq!(site.words("index.html").matches("&lt;Keys&gt;F9").count(), samples.len());
    assert_eq!(line(site.passing_strict().problem("because they are indented")), 3);
}

#[test]
fn a_component_is_expanded_in_text_that_resembles_code() {
    let texts = [
        "a\n    @",
        "- a\n\n    @",
        "!!! tip\n\n    @",
        "=== \"A\"\n    a\n=== \"B\"\n\n    @",
        "a[^1]\n\n[^1]:\n\n    @",
        "Term\n: a\n\n    @",
        "<div>\n    @\n</div>",
        "\\` @ \\`",
        "```admonish\n@\n```",
    ];
    for text in texts {
        let site = native(&text.replace('@', "<Keys>F9</Keys>"));
        assert!(site.text("index.html").contains("<kbd>F9"), "{text}");
    }
}

/// Texts with a closing fence that CommonMark doesn't accept, although another generator may.
const MISPLACED_FENCES: [&str; 2] =
    ["```js\na\n      ```\n\n@\n\n```\nb\n```", "1. a\n\n   ```\n   b\n```\n\n@"];

/// Builds one page for each text, in which `@` stands for `hidden`, and asserts that no output has the word `zzhidden`.
#[track_caller]
fn assert_withheld(config: (&str, &str), texts: &[&str], hidden: &str) {
    assert_withheld_in(&Project::of(&[config]), texts, hidden);
}

#[track_caller]
fn assert_withheld_in(project: &Project, texts: &[&str], hidden: &str) {
    for (number, text) in texts.iter().enumerate() {
        project.write(
            &format!("docs/page{number}.md"),
            format!("---\ntitle: Tides\n---\n\n{}\n\nzzshown\n", text.replace('@', hidden)),
        );
    }

    let site = project.built();
    let files_with = |word: &str| {
        let files =
            site.0.output.files.iter().filter(|(_, bytes)| String::from_utf8_lossy(bytes).contains(word));
        Vec::from_iter(files.map(|(name, _)| name))
    };
    assert!(files_with("zzshown").len() >= texts.len(), "{:#?}", site.problems());
    assert!(files_with("zzhidden").is_empty(), "{:?}", files_with("zzhidden"));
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
    assert_withheld(MKDOCS, &texts, "<span hidden>zzhidden</span>");

    // MDX has no indented code.
    texts.push("    @");
    assert_withheld(DOCUSAURUS, &texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS, &MISPLACED_FENCES, "{/* zzhidden */}");
}

const DOCUSAURUS: (&str, &str) =
    ("docusaurus.config.js", "export default { title: 'Tides', presets: ['classic'] }");
const VITEPRESS: (&str, &str) =
    ("docs/.vitepress/config.mjs", "export default { title: 'Tides', markdown: { math: true } }");
const MKDOCS: (&str, &str) = ("mkdocs.yml", "site_name: Tides");

/// Asserts that the page, the search index and the Markdown copies lack what any of the passes removes.
#[track_caller]
fn assert_withheld_by_each_pass(texts: &[&str]) {
    assert_withheld(VITEPRESS, texts, "<span v-if=\"false\">zzhidden</span>");
    assert_withheld(DOCUSAURUS, texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS, texts, "{/* zzhidden */}");

    let native = Project::of(&[("site.toml", "content = 'docs'"), ("templates/components/staff.html", "")]);
    assert_withheld_in(&native, texts, "<Staff>zzhidden</Staff>");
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
    assert_withheld(VITEPRESS, &texts, "<!-- zzhidden -->");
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
    assert_withheld(DOCUSAURUS, &texts, "<!-- zzhidden -->");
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
    assert_withheld(DOCUSAURUS, &texts, "<!-- zzhidden -->");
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
    assert_withheld(DOCUSAURUS, &texts, "<Secret>zzhidden</Secret>");
    assert_withheld(DOCUSAURUS, &texts, "{/* zzhidden */}");
}

#[test]
fn a_backtick_in_a_summary_or_a_liquid_comment_exposes_nothing() {
    let hidden = "<span hidden>zzhidden</span>";
    assert_withheld(MKDOCS, &["<details><summary>`</summary> @ `c`\n\n</details>"], hidden);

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
    assert_withheld(MKDOCS, &["*[GA]: The grave accent, `\n@ `c`"], "<span hidden>zzhidden</span>");
}

#[test]
fn backticks_in_an_html_block_expose_nothing() {
    let texts =
        ["<div>\n` @ `\n</div>", "<p>a ` @ ` b</p>", "<table>\n<tr><td>`</td>\n<td>@ `</td></tr>\n</table>"];
    assert_withheld(VITEPRESS, &texts, "<span v-if=\"false\">zzhidden</span>");
    assert_withheld(MKDOCS, &texts, "<span hidden>zzhidden</span>");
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
    assert_withheld(VITEPRESS, &texts, "<div v-if=\"false\">zzhidden</div>");
    assert_withheld(MKDOCS, &texts, "<div hidden>zzhidden</div>");
}

#[test]
fn a_typo_at_the_end_of_a_closing_shortcode_exposes_nothing() {
    let texts = ["{{< comment >}}@{{< /comment}}", "{{< comment >}}@{{< /comment\n>}}"];
    assert_withheld(("site.toml", "content = 'docs'"), &texts, "zzhidden");
}

#[test]
fn a_typo_at_the_end_of_a_closing_tag_exposes_nothing() {
    let page = "# Tides\n\nEbb <span hidden>zzhidden</spané>\n";
    let site = Project::of(&[MKDOCS, ("docs/index.md", page)]).built();
    assert_contains(site.text("index.html"), &["Ebb"]);
    assert_lacks(site.text("index.html"), &["zzhidden"]);
}

#[test]
fn a_space_may_precede_the_name_in_the_closing_tag_of_a_component() {
    let site = native("<Note>\nEbb\n</ Note>\n\nFlood");
    assert_contains(site.text("index.html"), &["</div>\n<p>Flood"]);

    assert_withheld(DOCUSAURUS, &["<Secret>@</ Secret>"], "zzhidden");
    // To a browser, this is a comment.
    assert_withheld(MKDOCS, &["<span hidden>a</ span>@</span>"], "zzhidden");
    assert_withheld(VITEPRESS, &["<my-el v-if=\"false\">a</ my-el>@</my-el>"], "zzhidden");
}

#[test]
fn quotes_nested_in_an_attribute_expose_nothing() {
    let texts = ["<div hidden data-src=\"{{ \"/a.json\" | relative_url }}\">\n@\n</div>"];
    assert_withheld(("_config.yml", "title: Tides\ntheme: minima"), &texts, "zzhidden");
}

#[test]
fn a_sample_beside_dollar_signs_brackets_or_pipes_is_still_code() {
    let built = |config, texts: &[&str], sample| {
        let page = format!("# Tides\n\n{}\n", texts.join("\n\n").replace('@', sample));
        let site = Project::of(&[config, ("docs/index.md", &page)]).built();
        assert_eq!(site.words("index.html").matches("zzsample").count(), texts.len(), "{sample}");
    };
    let texts = [
        "Set $PATH or `${a}` to `@`",
        "It costs $5; `$` is in `@`",
        "$`a`$ and $b$ are `$` and `@`",
        "[`a`][`b`] and `@`",
        "A { needs a `}`, as in `@`",
        "If a<b, `a => b` is `@`",
        "Type {name, then `}` and `@`",
        "Use $_ or `$_`, as in `@`",
        "For $n items, use `^\\d+$` and `@`",
        "Prices in US$/`$` are `@`",
        "a[i][`]`] is `@`",
        "A comment ends with `*/}`, unlike `@`",
        "| a |\n|-|\n| `a \\| @` |",
    ];
    built(VITEPRESS, &texts, "<span hidden>zzsample</span>");
    built(DOCUSAURUS, &texts, "{/* zzsample */}");

    let texts = ["| a | b |\n|-|-|\n| `a | @` | b |", "<br>\n`@`", "<div markdown>\n`@`\n</div>"];
    built(MKDOCS, &texts, "<span hidden>zzsample</span>");
}

#[test]
fn the_indentation_that_an_include_removes_is_not_code() {
    let site = Project::of(&[
        ("book.toml", "[book]\ntitle = 'Tides'"),
        ("src/SUMMARY.md", "- [Tides](README.md)\n"),
        ("src/README.md", "# Tides\n\n{{#include ../part.md:3}}\n"),
        ("part.md", "Text.\n\n    Ebb <span hidden>zzhidden</span>\n"),
    ])
    .built();
    assert_contains(site.text("index.html"), &["<p>Ebb"]);
    assert_lacks(site.text("index.html"), &["zzhidden"]);

    let site = Project::of(&[
        ("site.toml", ""),
        ("templates/components/keys.html", "<kbd>{{ body }}</kbd>"),
        ("content/index.md", "# Tides\n\n{{#include text.md}}\n\n{{#include sample.md}}\n"),
        ("text.md", "    Press <Keys>F8</Keys>\n"),
        ("sample.md", "Write:\n\n    <Keys>F9</Keys>\n"),
    ])
    .built();
    assert_contains(site.text("index.html"), &["<kbd>F8", "&lt;Keys&gt;F9"]);
}

#[test]
fn a_closing_tag_is_not_taken_for_code() {
    let texts = ["Text (\n\n@\n\n    more )", "(\nPress ` @\n)\nRun `c`.", "(@ `\nkey) Run `c`."];
    for (config, opening, closing) in [
        (("mkdocs.yml", "site_name: Tides"), "<span hidden>", "</span>"),
        (("_config.yml", "title: Tides\ntheme: minima"), "{% comment %}", "{% endcomment %}"),
    ] {
        let texts = texts.map(|text| text.replace('(', opening).replace(')', closing));
        assert_withheld(config, &texts.each_ref().map(String::as_str), "zzhidden");
    }
    for text in texts {
        let site = native(&text.replace('(', "<Keys>").replace(')', "</Keys>"));
        assert_lacks(site.text("index.html"), &["Keys&gt;"]);
    }
}

#[test]
fn an_unmatched_quote_or_bracket_does_not_swallow_later_options() {
    for word in [r#"title="a\"b""#, r#"/"/ title="a""#, r"/\[/ title=a", "title=a[1"] {
        let site = native(&format!("```text {word} {{1}}\nebb\n```"));
        assert_contains(site.text("index.html"), &["code-title\">a", "<mark class=\"line\""]);
    }
}
