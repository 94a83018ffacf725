//! Tests that all Markdown passes agree on where code starts and ends.

use crate::support::Project;
use crate::support::code_samples::{
    DOCUSAURUS_CONFIG, FALSE_FENCES, MKDOCS_CONFIG, VITEPRESS_CONFIG, assert_withheld, with_keys_component,
};
use crate::support::minimal_theme::{MKDOCS_PAGE, check, check_in, configured, rules};
use crate::support::site_in_memory::{assert_contains, assert_lacks, home_article, line, plain_page};

#[test]
fn extensions_work_after_a_false_fence() {
    for sample in FALSE_FENCES {
        let site = with_keys_component(&format!(
            "{sample}\n\n::: tip\n<Keys>F9</Keys>\n:::\n\n=== \"Linux\"\n\n    Run it."
        ));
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
    let site = with_keys_component(&samples.join("\n\nText.\n\n").replace('@', "<Keys>F9</Keys>"));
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
        let site = with_keys_component(&text.replace('@', "<Keys>F9</Keys>"));
        assert!(site.text("index.html").contains("<kbd>F9"), "{text}");
    }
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
    built(VITEPRESS_CONFIG, &texts, "<span hidden>zzsample</span>");
    built(DOCUSAURUS_CONFIG, &texts, "{/* zzsample */}");

    let texts = ["| a | b |\n|-|-|\n| `a | @` | b |", "<br>\n`@`", "<div markdown>\n`@`\n</div>"];
    built(MKDOCS_CONFIG, &texts, "<span hidden>zzsample</span>");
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
        let site = with_keys_component(&text.replace('(', "<Keys>").replace(')', "</Keys>"));
        assert_lacks(site.text("index.html"), &["Keys&gt;"]);
    }
}

#[test]
fn a_tab_may_follow_a_closing_fence() {
    for (prefix, end) in [("", "\t"), ("> ", " \t\r")] {
        let site = plain_page(&format!("{prefix}```\n{prefix}open\n{prefix}```{end}\n{prefix}## Draining"));
        assert_contains(home_article(&site), &["<h2 id=\"draining\""]);
    }
}

#[test]
fn code_is_code_in_a_themes_shortcode_in_a_component_and_across_lines() {
    check("{{< codeblock lang=\"sh\" >}}\n# a <b>\n{{< /codeblock >}}", &["<pre"], &["<h1"], &[]);
    check(
        "import A from 'a'\n\n<Code code={`a\nb`} lang=\"text\" />\n\n`c\n{d}` `{e}\nf` {}",
        &["a\nb", "c {d}", "{e} f"],
        &[],
        &[],
    );
    assert_eq!(rules(&configured(("hugo.toml", ""), "```\nv{{< version >}}\n```")), ["unsupported"]);
}

#[test]
fn a_fence_right_under_a_tag_is_a_fence() {
    let drawn = "<center>\n```mermaid\ngraph LR\nA-->B\n```\n</center>\n";
    check_in(MKDOCS_PAGE, drawn, &["<svg", "</center>"], &["```"], &[]);
    let in_tab = format!("=== \"One\"\n\n    {}", drawn.replace('\n', "\n    "));
    check_in(MKDOCS_PAGE, &in_tab, &["<svg"], &["```"], &[]);
    check_in(MKDOCS_PAGE, "<pre>\n```\nas written\n```\n</pre>\n", &["```\nas written"], &[], &[]);
}
