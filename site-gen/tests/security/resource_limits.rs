//! Tests input that could crash the program, or cause quadratic work or output. Work is measured by its results, never
//! by elapsed time.

use site_gen::Diagnostic;
use site_gen::internal::Generated;

use crate::support::generated::{all_rules, file_text, from_content};
use crate::support::minimal_theme::{MDX_PAGE, VITEPRESS_PAGE, page, project, rules};

fn bytes(generated: &Generated) -> usize {
    generated.output.files.values().map(bytes::Bytes::len).sum()
}

#[test]
fn a_diagram_name_in_any_script_does_not_crash() {
    let site = from_content(&[("README.md", "# A\n\n```mermaid\nsequenceDiagram\nJörg->>Bob: hallo\n```\n")]);
    assert!(file_text(&site, "index.html").contains(">Jörg</text>"));
    assert!(all_rules(&site).is_empty(), "{:?}", site.report.diagnostics);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn thousands_of_problems_on_one_line_keep_no_copies_of_it() {
    let text = format!("# A\n\n{}{}\n", "a<b>".repeat(10_000), "</i>".repeat(10_000));
    let site = from_content(&[("README.md", &text)]);
    assert!(site.report.diagnostics.len() > 10_000);
    let snippet_bytes =
        |diagnostic: &Diagnostic| diagnostic.place.as_ref().map_or(0, |place| place.text.len());
    let snippet_bytes: usize = site.report.diagnostics.iter().map(snippet_bytes).sum();
    assert!(snippet_bytes < 500 * site.report.diagnostics.len(), "{snippet_bytes} bytes");
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn heavily_repeated_syntax_is_parsed_in_linear_time() {
    // The counts are large enough that a quadratic scan would effectively never finish.
    let many = |count: usize, part: &dyn Fn(usize) -> String| (0..count).map(part).collect::<String>();
    let notes =
        many(30_000, &|note| format!("a[^{note}]\n")) + &many(30_000, &|note| format!("\n[^{note}]: b\n"));
    let parts = many(5_000, &|part| format!("[x](#no-part-{part})\n\n## Part {part}\n\n"));
    let tags = format!("<div>\n{}\n", "<a ".repeat(200_000));
    let letters = "a".repeat(1_000_000);
    let site = from_content(&[
        ("README.md", "# A\n"),
        ("b.md", &notes),
        ("c.md", &parts),
        ("d.md", &tags),
        ("e.md", &letters),
    ]);
    assert!(file_text(&site, "b/index.html").matches(">b").count() >= 30_000);
    assert_eq!(all_rules(&site).iter().filter(|rule| **rule == "dead-anchor").count(), 5_000);
    assert!(
        file_text(&site, "d/index.html").contains("&lt;a &lt;a ")
            && file_text(&site, "e/index.html").contains(&letters)
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn output_grows_linearly_with_the_pages_of_a_folder() {
    let site = |pages: usize| {
        let names: Vec<String> = (0..pages).map(|number| format!("page-{number:05}.md")).collect();
        let files: Vec<(&str, &str)> = names.iter().map(|name| (name.as_str(), "# A\n\ntext\n")).collect();
        from_content(&files)
    };
    let (some, more) = (site(400), site(800));
    let growth = bytes(&more) as f64 / bytes(&some) as f64;
    assert!(growth < 2.2, "twice the pages, {growth} times the bytes");
    let html = file_text(&more, "page-00450/index.html");
    assert!(html.contains("href=\"../page-00449/index.html\"") && html.contains(">All 800 pages</a>"));
    assert_eq!(html.matches("aria-current=\"page\"").count(), 1);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_moved_folder_reports_every_dead_link_and_finds_its_pages_by_name() {
    let mut files: Vec<(String, String)> = vec![("README.md".to_owned(), "# A\n".to_owned())];
    for number in 0..300 {
        let links: String =
            (0..10).map(|link| format!("[x](old/page-{}.md)\n", (number + link) % 300)).collect();
        files.push((format!("new/page-{number}.md"), format!("# {number}\n\n{links}")));
    }
    let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let site = from_content(&files);
    let dead: Vec<_> = site.report.diagnostics.iter().filter(|problem| problem.rule == "dead-link").collect();
    assert_eq!(dead.len(), 3_000);
    assert!(dead.iter().all(|problem| problem.hint.as_ref().unwrap().starts_with("did you mean `page-")));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_formula_of_any_depth_does_not_crash() {
    for (start, end) in [("{", "}"), ("\\sqrt", ""), ("x^{", "}"), ("\\left(", "\\right)")] {
        for bytes in [9_900, 100_000] {
            let depth = bytes / (start.len() + end.len());
            let site = from_content(&[(
                "README.md",
                &format!("```math\n{} a{}\n```\n", start.repeat(depth), end.repeat(depth)),
            )]);
            assert_eq!(all_rules(&site), if bytes > 10_000 { &["math"][..] } else { &[] }, "{start}");
        }
    }
}

#[test]
fn nesting_beyond_a_hundred_levels_is_text() {
    for (start, element) in
        [("a <kbd>", "<kbd>"), (":::note\n", "role=\"note\""), ("/// note\n", "role=\"note\"")]
    {
        let count = |depth| {
            file_text(&from_content(&[("README.md", &start.repeat(depth))]), "index.html")
                .matches(element)
                .count()
        };
        assert_eq!(count(1_000) - count(1), 99, "{start}");
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_frequently_used_import_keeps_the_output_small() {
    let long = "a".repeat(20_000);
    for (file, uses) in [
        (&*long, "<A text={P}/>\n".repeat(1_000)),
        (&*format!("{long}.md"), "<P/>\n".repeat(1_000)),
        ("p.md", "<P/>\n".repeat(5_000)),
        ("p.md", "> ".repeat(2_000) + "<P/>"),
    ] {
        let site = from_content(&[
            ("index.mdx", &format!("import P from '{file}'\n\n{uses}")),
            ("p.md", &"a few words\n".repeat(1_000)),
        ]);
        let message_bytes: usize = site.report.diagnostics.iter().map(|problem| problem.message.len()).sum();
        assert!(message_bytes + file_text(&site, "index.html").len() < 2_000_000);
        assert!(file != "p.md" || all_rules(&site).contains(&"unsupported"));
    }
}

#[test]
fn names_that_would_take_long_to_compare_get_no_guess() {
    let guesses = |length: usize| {
        let name = "a".repeat(length);
        let text = format!("## {name}\n\n[x](#{name}b)\n");
        from_content(&[("README.md", &text)])
            .report
            .diagnostics
            .iter()
            .filter(|found| found.hint.is_some())
            .count()
    };
    assert_eq!((guesses(100), guesses(2_000)), (1, 0));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_short_name_for_a_long_text_makes_no_huge_page() {
    let long = "a".repeat(1_000);
    for (tool, text) in [
        (MDX_PAGE, format!("export const v = '{long}'\n\n{}", "{v}".repeat(9_000))),
        (VITEPRESS_PAGE, format!("---\nv: {long}\n---\n{}", "{{v}}".repeat(9_000))),
    ] {
        assert!(page(&project(&[(tool.0, tool.1), (tool.2, &text)]), "page/").len() < 2 << 20);
    }
}

#[test]
fn a_few_lines_of_configuration_are_not_multiplied() {
    let config = format!(
        "plugins:\n- redirects:\n    redirect_maps:\n      r.md: https://a.org/{}\n",
        "a".repeat(30_000)
    );
    let site = project(&[("mkdocs.yml", &config), ("docs/index.md", &"[a](r.md) ".repeat(300))]);
    assert!(page(&site, "").len() < 100_000);
    let aliases: String =
        (1..4).map(|n| format!("a{n}: &a{n} [{}]\n", format!("*a{},", n - 1).repeat(20))).collect();
    assert_eq!(
        rules(&project(&[("index.md", &format!("---\na0: &a0 [x]\n{aliases}---\n"))])),
        ["front-matter"]
    );
}

#[test]
fn thousands_of_placeholders_in_one_html_block_keep_their_text() {
    let site = crate::support::site_in_memory::plain_page(&"<x-y>\n***\n".repeat(5_000));
    assert_eq!(crate::support::site_in_memory::home_article(&site).matches("&lt;x-y&gt;").count(), 5_000);
}

#[test]
fn a_table_keeps_its_text_at_the_depth_limit() {
    for depth in 216..=221 {
        let table = ["| Head |", "|-|", "| zebra |"].map(|row| "> ".repeat(depth) + row).join("\n");
        let site = from_content(&[("README.md", &format!("# Deep\n\n{table}\n"))]);
        assert!(file_text(&site, "index.html").split_once("<main").unwrap().1.contains("zebra"), "{depth}");
    }
}
