//! Tests syntax highlighting with the built-in grammars.

use site_gen::Severity;

use super::block;
use crate::support::page::{PLAIN, Page, build, html_of};
use crate::support::site_in_memory::{assert_contains, native};

#[test]
fn a_real_language_without_a_grammar_is_not_reported_but_a_typo_is() {
    let blocks = ["promql", "LogQL", "traceql", "pythn"].map(|label| format!("```{label}\nup\n```\n"));
    let site = native("", &blocks.concat(), &[]);
    assert_eq!(site.of_rule("unknown-language"), [site.problem("pythn")]);
}

#[test]
fn githubs_names_for_languages_are_highlighted_like_their_file_extensions() {
    let code = |label: &str| {
        let site = native("", &format!("```{label}\nlet x = @\"a\"; // 1\n```"), &[]).passing_strict();
        site.text("index.html").split("<code>").nth(1).unwrap().split("</code>").next().unwrap().to_owned()
    };
    for (name, extension) in
        [("csharp", "cs"), ("python3", "py"), ("fsharp", "fsi"), ("objc", "m"), ("plpgsql", "sql")]
    {
        assert_eq!(code(name), code(extension), "{name}");
    }
}

#[test]
fn the_output_in_a_transcript_is_not_highlighted() {
    let html = block("console", "$ tide\nfor now, it can't\n$ echo");
    assert_contains(
        &html,
        &["<span class=\"output\">for now, it can't</span>", "<span class=\"f\">echo</span>"],
    );
}

#[test]
fn a_hash_in_a_shell_pattern_starts_no_comment() {
    for line in ["[[ $a =~ ^(b)#(c)$ ]]", "[[ $a =~ (#|b #c)<<d ]]", "[[ $a == @(b|#c)#d ]]"] {
        let html = block("bash", &format!("{line} && echo # real\nls"));
        assert_contains(&html, &["\"f\">echo</span> <span class=\"c\"># real</span>\n<span class=\"f\">ls"]);
    }
}

#[test]
fn a_template_tag_in_yaml_does_not_affect_the_next_line() {
    for line in [
        "a: {{ join \",\" .b }}",
        "a: x-{{ printf \"b: '%s\" .c }}",
        "a: \"{{ include \"b's\" . }}\"",
        "{{- if eq .a \"[\" }}",
        "{% if a == \",\" %}",
        "{{/* it, 's\n[ */}}",
        "a: {{ .b }}'s",
    ] {
        assert_contains(
            &block("yaml", &format!("{line}\ndepth: 3")),
            &["\n<span class=\"a\">depth</span>", "\"n\">3"],
        );
    }
}

#[test]
fn a_language_in_braces_and_a_php_fragment_are_highlighted() {
    for info in ["{ .python }", "{#boat .ruby}", "php"] {
        assert_contains(&block(info, "print('ketch');"), &["<span class=\"s\">'ketch'"]);
    }
    assert_contains(&block("php", "<p><?= 'ketch' ?></p>"), &["\"a\">p<", "\"s\">'ketch'"]);
}

#[test]
fn only_the_line_that_is_too_long_loses_its_highlighting() {
    let long = "f(1); ".repeat(200);
    let site = build(&[
        PLAIN,
        ("content/page.md", &format!("```js\nlet a;\n{long}\nlet b;\n```\n\n```text\n{long}\n```")),
    ]);
    let html = html_of(&site, "page");
    assert_eq!((html.matches(&long).count(), html.matches(">let</span>").count()), (2, 2), "{html}");
    let [note] = &site.report.diagnostics[..] else { panic!("{:?}", site.report.diagnostics) };
    assert_eq!((note.rule, note.severity), ("long-line", Severity::Note));
    assert_eq!(note.place.as_ref().map(|place| place.line), Some(3));
}

#[test]
fn a_long_run_of_one_kind_of_character_is_highlighted() {
    let (spaces, digits) = (" ".repeat(20_000), "1".repeat(20_000));
    Page::build(&[PLAIN], &format!("```ini\n{spaces}; é\n```\n\n```matlab\n{digits} % é\n```"))
        .has(&[&spaces, "<span class=\"c\">; é</span>", &digits, "<span class=\"c\">% é</span>"])
        .reports(&[]);
}
