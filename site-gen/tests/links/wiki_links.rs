//! Links such as `[[Page]]`, which `wiki_links` enables.

use crate::support::Project;
use crate::support::site_in_memory::{assert_contains, assert_lacks, line, native};

fn wiki(text: &str, files: &[(&str, &str)]) -> Project {
    let home = format!("# Harbor\n\n{text}\n");
    let common = [
        ("site.toml", "wiki_links = true\nwithhold.private = ['staff/']"),
        ("README.md", &home),
        ("sea/tide-tables.md", "# Tides\n\n## In May"),
        ("img/old pier.png", ""),
    ];
    Project::of(&[&common[..], files].concat())
}

#[test]
fn a_wiki_link_gives_the_same_page_and_copy_as_a_markdown_link() {
    let cases = [
        ("[[Tide Tables]]", "[Tide Tables](sea/tide-tables.md)"),
        ("[[sea/tide-tables.md#Tides#In May | May]]", "[May](sea/tide-tables.md#in-may)"),
        ("[[tide tables|tide-tables]]", "[tide tables](sea/tide-tables.md)"),
        ("[[tide-tables|tide-tables#in-may]]", "[tide-tables](sea/tide-tables.md#in-may)"),
        ("[[tide-tables#^a1|*high* water]]", "[*high* water](sea/tide-tables.md)"),
        ("## See [[tides|Tide Tables]]", "## See [tides](sea/tide-tables.md)"),
        ("[[tide-tables|ebb &amp; flow]]", "[ebb &amp; flow](sea/tide-tables.md)"),
        ("[[#See tides]]", "[See tides](#see-tides)"),
        ("| A |\n|---|\n| [[tide-tables\\|tides]] |", "| A |\n|---|\n| [tides](sea/tide-tables.md) |"),
        ("![[tide-tables]]", "[tide-tables](sea/tide-tables.md)"),
        ("![[old pier.png|Pier]]", "![Pier](img/old%20pier.png)"),
        ("[[/img/old pier.png|alt=Pier]]", "![Pier](img/old%20pier.png)"),
        ("[[Map|https://example.org/#A]]", "[Map](https://example.org/#A)"),
    ];
    let plain = r"`[[ -e a ]]` \[[a]] [[1, 2], [3]] [[1]](sea/tide-tables.md) [[ ]]";
    let [written, expected] = [cases.map(|case| case.0), cases.map(|case| case.1)].map(|links| {
        wiki(
            &format!("{}\n\n{plain}\n\n{{{{#include _part.md}}}}", links.join("\n\n")),
            &[("_part.md", links[0])],
        )
    });
    expected.write("site.toml", "");

    let [written, expected] = [written, expected].map(|project| project.built().passing_strict());
    for file in ["index.md", "index.html"] {
        assert_eq!(written.text(file), expected.text(file));
    }
}

#[test]
fn an_embedded_image_is_published_with_its_size() {
    let site = wiki("![[old pier.png|300]] ![[Old Pier.png|Pier|40x20]]", &[]).built().passing_strict();
    assert_contains(
        site.text("index.html"),
        &[r#"pier.png" width="300""#, r#"alt="Pier" width="40" height="20""#],
    );
    assert!(site.has_file("img/old pier.png"));
}

#[test]
fn an_ambiguous_excluded_or_missing_target_is_reported_and_publishes_nothing() {
    let files = ["a/zz.pdf", "b/zz.pdf", "staff/zz.csv", "staff/zz-exam.md", "bin/zz"].map(|name| (name, ""));
    let site =
        wiki("[[zz.pdf]]\n[[zz.csv]]\n[[zz exam]]\n[[zz]]\n[[Note: none]]\n[[tide-tables#June]]", &files)
            .built();

    assert_eq!(Vec::from_iter(site.of_rule("dead-link").into_iter().map(line)), [3, 4, 5, 6, 7]);
    assert_eq!(site.of_rule("dead-anchor").len(), 1);
    assert_contains(&site.problem("ambiguous").message, &["a/zz.pdf", "b/zz.pdf"]);
    assert!(!site.has_file("zz"));
}

#[test]
fn a_link_stays_in_its_language() {
    let files = [
        ("de/README.md", "# Hafen\n\n[[tide-tables|Ebbe]] [[fees|Preise]] ![[old pier.png]]"),
        ("de/sea/tide-tables.md", "# Gezeiten"),
        ("sea/fees.md", "# Fees"),
    ];
    let site = wiki("[[tide-tables|ebb]]", &files).built().passing_strict();
    assert_contains(site.text("index.html"), &["\"sea/tide-tables/index.html\">ebb"]);
    assert_contains(
        site.text("de/index.html"),
        &["\"sea/tide-tables/index.html\">Ebbe", "\"sea/fees/index.html\">Preise"],
    );
}

#[test]
fn a_cached_page_follows_changes_to_its_targets() {
    let project = wiki("[[fees|prices]]", &[]);
    let mut builder = site_gen::internal::Builder::default();
    let mut save = |name: &str, text: &str| {
        project.write(name, text);
        let output = builder.generate(&project.options(), &site_gen::Silent).unwrap().output;
        String::from_utf8(output.files["index.html"].to_vec()).unwrap()
    };
    assert_contains(&save("a/fees.md", "# A"), &["\"a/fees/index.html\">prices"]);
    assert_lacks(&save("b/fees.md", "# B"), &["prices</a>"]);
    assert_contains(&save("a/fees.md", "---\ndraft: true\n---\n"), &["\"b/fees/index.html\">prices"]);
    assert_contains(&save("fees.md", "# Fees"), &["\"fees/index.html\">prices"]);
}

#[test]
fn a_link_never_publishes_a_file_other_than_its_target() {
    let files = ["a/Rates.csv", "a/zz.csv", "staff/key.csv", "a/staff/key.csv", "zz"].map(|name| (name, ""));
    for (link, message) in [
        ("[[rates.csv|zz.csv]]", "ambiguous"),
        ("[[staff/key.csv|zz.csv]]", "not published"),
        ("[[staff/key.csv]]", "not published"),
        ("[[./zz.csv]]", "is named `./zz.csv`"),
        ("[[/zz.csv]]", "is named `/zz.csv`"),
        ("[[zz]]", "is named `zz`"),
    ] {
        let site = wiki(link, &files).built();
        assert_eq!(line(site.problem(message)), 3);
        assert!(!site.has_file("zz") && !site.has_file(".csv"), "{link}");
    }
}

#[test]
fn a_whole_name_and_an_embedded_attachment_take_precedence() {
    let files = [("C.md", "# C"), ("C#.md", "# Sharp"), ("old pier.png.md", "# Note")];
    let site = wiki("[[C#]] ![[old pier.png#icon]]", &files).built();
    assert_contains(site.text("index.html"), &["alt=\"old pier.png\""]);
    assert_contains(site.text("index.md"), &["[C#]("]);
    assert_lacks(site.text("index.html"), &["\"C/index.html\">C#"]);
}

#[test]
fn unsupported_obsidian_syntax_is_reported() {
    let site = wiki("![[tide-tables]]\n[[tide-tables#^a1]] `%%` %\\%", &[]).built().passing_strict();
    assert_eq!(Vec::from_iter(site.of_rule("link-syntax").into_iter().map(line)), [3, 4]);
}

#[test]
fn a_label_that_names_a_page_is_not_the_target() {
    let site = wiki("[[Tide Tables|Fees]] [[Fees|https://example.org/]]", &[("Fees.md", "# Fees")]).built();
    assert_contains(
        site.text("index.html"),
        &["tide-tables/index.html\">Fees", "href=\"https://example.org/"],
    );
}

#[test]
fn an_image_needs_no_exclamation_mark_unless_it_has_a_label() {
    for (options, expected) in [
        ("", "alt=\"old pier.png\""),
        ("|width=20px, height = 10px", "width=\"20\" height=\"10\""),
        ("|height=10px|alt=Old, wet", "alt=\"Old, wet\" height=\"10\""),
        ("|the pier", "pier.png\">the pier</a>"),
    ] {
        assert_contains(
            wiki(&format!("[[old pier.png{options}]]"), &[]).built().text("index.html"),
            &[expected],
        );
    }
}

#[test]
fn a_markdown_image_finds_the_only_image_of_its_name() {
    let files =
        ["a/zz1.png", "staff/zz1.png", "staff/zz2.png", ".a/zz3.png", "a/zz4.png"].map(|name| (name, ""));
    let page = "![A](old%20pier.png) ![B](zz1.png) ![C](zz2.png) ![D](zz3.png) ![E](b/zz4.png) [F](zz4.png)";
    let site = wiki(page, &files).built();
    assert_eq!(site.problem("`img/old pier.png` is shown").severity, site_gen::Severity::Note);
    assert!(site.has_file("old pier") && !site.has_file("zz"));
}

#[test]
fn a_dead_link_names_each_side_that_could_be_its_target() {
    let site = wiki("[[Prices|Tolls#May]] ![[quay.png|Quay]]", &[]).built();
    assert!(site.problem("Tolls").message.ends_with("named `Prices` or `Tolls`"));
    assert!(site.problem("quay.png").message.ends_with("named `quay.png`"));
}

#[test]
fn a_wiki_link_to_a_remote_image_stays_a_link() {
    let site = native("wiki_links = true", "[[https://example.org/pier.png]]", &[]).passing_strict();
    assert_contains(site.text("index.html"), &["href=\"https://example.org/pier.png"]);
}

#[test]
fn the_terminal_shows_the_corrected_form_of_a_wiki_link() {
    let site = Project::of(&[("README.md", "# Home\n\n[[tides]] [[Tides]]\n"), ("tides.md", "# Tides\n")]);
    let output = site.command(&["check"]).output().unwrap();
    assert_contains(&String::from_utf8_lossy(&output.stderr), &["README.md:3", "write `[tides](tides.md)`"]);
    assert_eq!(String::from_utf8_lossy(&output.stderr).matches("wiki_links = true").count(), 1);
}

#[test]
fn a_bare_name_does_not_find_an_image_that_a_component_hides() {
    let files = [
        ("site.toml", "content = '.'\nwiki_links = true"),
        ("templates/components/solution.html", "<p>Ask your teacher.</p>"),
        ("sea/quiz.md", "# Quiz\n\n![Chart](zz.png)\n\n<Solution>\n\n![Key](../img/zz.png)\n\n</Solution>\n"),
        ("img/zz.png", ""),
    ];
    let site = wiki("![Chart](zz.png)", &files).built();
    assert_contains(site.text("sea/quiz/index.html"), &["Ask your teacher."]);
    assert!(!site.has_file("zz.png"));
}

#[test]
fn a_bare_name_finds_an_image_on_a_line_that_a_component_changes() {
    let files = [
        ("site.toml", "content = '.'\nwiki_links = true"),
        ("templates/components/keys.html", "<kbd>{{ body }}</kbd>"),
        ("templates/components/fig.html", "<img src=\"{{ src }}\" alt=\"Chart\">"),
        ("img/Chart (1).png", ""),
    ];
    let texts = [
        "![Chart](<chart (1).png>) Press <Keys>R</Keys>.",
        "![Chart (1).png](Chart%20(1).png) Press <Keys>R</Keys>.",
        "<Fig src=\"Chart (1).png\" />",
        "![Chart](<Chart (1).png>)\n\nSave `out/Chart (1).png` with <Keys>S</Keys>.",
    ];
    for text in texts {
        assert_contains(wiki(text, &files).built().text("index.html"), &["src=\"img/Chart"]);
    }
}

#[test]
fn visible_text_beside_a_component_does_not_hide_an_image_from_another_page() {
    for text in ["The chart is `zz.png`.", "[Source](https://example.org/main/img/zz.png)"] {
        let page = format!("# Keys\n\n{text} Press <Keys>R</Keys>.\n");
        let files = [
            ("site.toml", "content = '.'\nwiki_links = true"),
            ("templates/components/keys.html", "<kbd>{{ body }}</kbd>"),
            ("sea/keys.md", &page),
            ("img/zz.png", ""),
        ];
        assert_contains(wiki("![Chart](zz.png)", &files).built().text("index.html"), &["src=\"img/zz.png"]);
    }
}

#[test]
fn a_hidden_image_is_withheld_even_if_its_page_shows_the_same_name() {
    let cases = [
        ("{{#include ../parts/question.md}}", "sea/zz.png", "parts/zz.png"),
        ("![Ambiguous](zz.png)", "answers/zz.png", "img/zz.png"),
    ];
    for (question, hidden, other) in cases {
        let page = format!("# Quiz\n\n{question}\n\n<Solution>\n\n![Key](zz.png)\n\n</Solution>\n");
        let project = Project::of(&[
            ("site.toml", "wiki_links = true"),
            ("templates/components/solution.html", "<p>Ask your teacher.</p>"),
            ("content/README.md", "# Home\n"),
            ("content/parts/question.md", "![Question](zz.png)\n"),
            ("content/sea/quiz.md", &page),
            (&format!("content/{hidden}"), "answer"),
            (&format!("content/{other}"), "question"),
        ]);
        let site = project.built();
        assert_contains(site.text("sea/quiz/index.html"), &["Ask your teacher."]);
        assert!(!site.has_file(hidden), "{question}, {other}");
    }
}
