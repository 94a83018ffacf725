//! Tests formulas and diagrams in other generators' projects.

use super::*;

#[test]
fn dollar_signs_do_not_split_markup() {
    check(
        "[a.$x](https://a.org), [a.$y](https://b.org), **$z** and `$w`",
        &[">a.$x</a>", ">a.$y</a>", "<strong>$z<", "<code>$w<"],
        &["\\"],
        &[],
    );
    check("[$a_1$](https://a.org) and $f[x](y)$", &["</math></a> and <math"], &["$"], &[]);
}

#[test]
fn shortcodes_around_words_are_links_and_formulas() {
    let text = "{{<button href=\"/a\">}}Begin{{</button>}} {{< katex />}} {{< katex >}}n^2{{< /katex >}}";
    let site = project(&[("_index.md", text), ("a.md", "")]);
    assert!(page(&site, "").contains("a/index.html\">Begin</a>") && page(&site, "").contains("<math"));
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn formulas_in_brackets_are_read_where_the_project_asks_for_them() {
    let text = "The \\( a*b*c \\)th, 和\\(xy zw\\)是 `\\(x\\)`\n\n> \\[\n> a % first\n> - b\n> \\]\n> End\n";
    let escaped = text.replace('\\', "\\\\").replace('*', "\\*");
    let mkdocs = ("mkdocs.yml", "markdown_extensions:\n- pymdownx.arithmatex");
    for (config, text, formulas) in [
        (mkdocs, text, 3),
        (
            ("hugo.toml", "[markup.goldmark.extensions.passthrough.delimiters]\ninline = [['\\(', '\\)']]"),
            text,
            3,
        ),
        (("book.toml", "[output.html]\nmathjax-support = true"), &escaped, 3),
        (("book.toml", "[output.html]\nmathjax-support = false"), &escaped, 0),
        (("mkdocs.yml", "# - pymdownx.arithmatex"), text, 0),
        (mkdocs, "See \\[1\\], \\[[2](https://a.org/?b=c)\\] and \\(this\n\nthat\\)", 0),
    ] {
        let site = configured(config, text);
        let html = page(&site, "");
        assert_eq!((html.matches("<math").count(), rules(&site)), (formulas, vec![]), "{config:?}: {html}");
        assert!(!html.contains('$') && html.matches("<blockquote").count() < 2, "{html}");
    }
}

#[test]
fn markdown_finds_nothing_in_a_formula_of_several_lines() {
    for line in ["=", "- b", "> b", "1. b"] {
        for before in ["", "> "] {
            check(
                &format!("$$\na\n{line}\nc\n$$\n*d*")
                    .lines()
                    .map(|line| format!("{before}{line}\n"))
                    .collect::<String>(),
                &["<math", "<em>d"],
                &["$", "<li", "<h"],
                &[],
            );
        }
    }
}

#[test]
fn a_project_with_formulas_means_its_dollar_signs() {
    for text in [
        "$n$th",
        "\\begin{align}\na \\\\\n- b\n\\end{align}",
        "$By - Ax$",
        "$[pos..sz]$",
        "$\nx^2\n$",
        "$\\pi $",
        "import A from 'a'\n\n$x^{2}$",
    ] {
        let site = configured(
            ("mkdocs.yml", "markdown_extensions: [pymdownx.arithmatex]"),
            &format!("{text}\n\n$5-$6 in $A/$B"),
        );
        let html = page(&site, "");
        assert_eq!(
            (html.matches("<math").count(), html.matches('$').count(), rules(&site)),
            (1, 4, vec![]),
            "{html}"
        );
    }
}

#[test]
fn a_formula_with_macros_is_the_one_without() {
    let shown = |files: &[(&str, &str)], text: &str| {
        let site = project(&[files, &[("index.md", text)]].concat());
        assert_eq!(rules(&site), [""; 0], "{text}");
        page(&site, "").split_once("<math").unwrap().1.to_owned()
    };
    let plain = shown(&[], r"$$\frac{\pi}{b}$$");
    assert_eq!(shown(&[], r"$\newcommand{\f}[2]{\frac{#2}{#1}} \def\p{\pi}$ $$\f b\p$$"), plain);
    assert_eq!(shown(&[("macros.tex", r"\def\f#1{\frac{#1}{b}}")], r"$$\f{\pi}$$"), plain);
    assert_eq!(
        shown(&[("book.toml", "macros = 'm.txt'"), ("m.txt", r"\f:\frac{#1}{b}")], r"$$\f\pi$$"),
        plain
    );
    assert_eq!(
        shown(&[], r"$$\def\f#1{\pi#1#1b\pi}\f{a\pi}c$$"),
        shown(&[], r"$$\def\unused{one}\pi a\pi a\pi b\pi c$$")
    );
    let rows = |gap| shown(&[], &format!(r"$$\begin{{matrix}}a{gap} b\end{{matrix}}$$"));
    assert!(
        rows(r"\\[1.5ex]") == rows(r"\\") && rows(r"\cr") == rows(r"\\") && rows(r"\\[1]") != rows(r"\\")
    );
    assert!(shown(&[], r"$$\boxed{\substack{a\\b}} \text{a_b if $x^2$}$$").contains("<msup>"));
    assert_eq!(rows(r"\displaystyle c \\").matches("<mtr").count(), 2);
    for endless in [r"\def\a{\a}\a", r"\def\a#1{\a{#1#1}}\a x"] {
        check(&format!("$${endless}$$\n\n").repeat(1_000), &[], &["<math"], &["math"]);
    }
}

#[test]
fn an_arrow_may_stand_in_the_corner_of_a_drawing() {
    for arrow in ["→", "←", "↑", "↓", "►", "▼"] {
        check(&format!("```text\n{}─┐\n│─►\n```", arrow.repeat(3)), &[], &[], &[]);
    }
}

#[test]
fn an_outline_has_formulas_in_plain_characters() {
    let outline = (INDEX, "{% for entry in page.toc %}{{ entry.text | safe }};{% endfor %}");
    let site = project(&[
        outline,
        ("index.md", "# A\n## In $O(n^2)$\n## $\\alpha_i \\le \\frac{1}{n+1}$\n## $5 or $6"),
    ]);
    assert_eq!(page(&site, "").trim(), "In O(n²);α_i≤1/(n+1);$5 or $6;");
}

#[test]
fn diagrams_may_have_names_of_several_words_and_edges_on_the_next_line() {
    let sequence = "```mermaid\nsequenceDiagram\nparticipant Old leader\nOld leader->>+Log store: x y\n\
                    Note over Old leader, Log store: z\ndeactivate Log store\n```\n";
    check_in(MKDOCS, sequence, &[">Old leader</text>", ">Log store</text>", ">x y</text>"], &["\u{1}"], &[]);
    let lost = "```mermaid\nsequenceDiagram\nactor A as The voter\nloop a b\nA-x New leader : no vote\nA--xNew leader: again\nA--xJörg: too\nend\n```\n";
    check_in(MKDOCS, lost, &[">The voter</text>", ">New leader</text>", ">no vote</text>"], &["\u{1}"], &[]);
    check_in(MKDOCS, "```mermaid\nflowchart TB\na\n--> b\n  -.-> c\n```\n", &[">c</text>"], &[], &[]);
}

#[test]
fn formulas_may_have_bare_labels_and_the_names_of_tex() {
    check_in(MKDOCS, r"$$\tag*{A1} x$$", &["<mtext>A1</mtext></"], &[], &[]);
    check_in(
        MKDOCS,
        r"$$\begin{aligned} x &= 1 \tag*{A1} \\ y &= 2 \end{aligned}$$",
        &["<mtext>A1<"],
        &[],
        &[],
    );
    check_in(MKDOCS, r"$$\TeX \LaTeX \KaTeX$$", &[">TeX<", ">LaTeX<", ">KaTeX<"], &[], &[]);
}
