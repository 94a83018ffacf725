//! Regression tests for inputs that could crash the program, take over a page, or cause quadratic work or output. Work
//! is measured by its results, never by elapsed time.

use site_gen::{Diagnostic, Generated};

use crate::project::Project;

/// Builds a site from files, given by their names in `content/`.
fn built(files: &[(&str, &str)]) -> Generated {
    built_with("", files)
}

fn built_with(config: &str, files: &[(&str, &str)]) -> Generated {
    let project = Project::of(&[("site.toml", config)]);
    files.iter().for_each(|(name, text)| project.write(&format!("content/{name}"), text));
    project.generate()
}

fn page(generated: &Generated, name: &str) -> String {
    String::from_utf8(generated.output.files[name].to_vec()).unwrap()
}

fn rules(generated: &Generated) -> Vec<&str> {
    generated.report.diagnostics.iter().map(|diagnostic| diagnostic.rule).collect()
}

fn bytes(generated: &Generated) -> usize {
    generated.output.files.values().map(bytes::Bytes::len).sum()
}

#[test]
fn a_diagram_name_in_any_script_does_not_crash() {
    let site = built(&[("README.md", "# A\n\n```mermaid\nsequenceDiagram\nJörg->>Bob: hallo\n```\n")]);
    assert!(page(&site, "index.html").contains(">Jörg</text>"));
    assert!(rules(&site).is_empty(), "{:?}", site.report.diagnostics);
}

#[test]
fn page_scripts_never_select_author_content() {
    let text = "# A\n\n## _search\n\n<img name=\"currentScript\" alt=\"c\" data-engine=\"../notes.txt\">\n\n\
                <figure data-demo=\"x\" data-family=\"engine\"><a id=\"_nav\">x</a></figure>\n\n[up](#_search)\n";
    let site = built(&[("README.md", text)]);
    let html = page(&site, "index.html");
    for ours in ["_search", "_nav"] {
        assert_eq!(html.matches(&format!("id=\"{ours}\"")).count(), 1, "{ours}");
    }
    for theirs in ["currentScript", "data-engine=\"../notes", "data-demo", "data-family"] {
        assert!(!html.contains(theirs), "{theirs}");
    }
    assert!(html.contains("<h2 id=\"__search\">") && html.contains("<a href=\"#__search\">up</a>"));
}

#[test]
fn no_input_puts_forbidden_characters_in_a_page() {
    let text = "---\ntitle: \"a\\x01\"\naliases: [old]\n---\n\u{1} &#2; `\u{3}` <b title=\"\u{4}\">\u{5}</b>\n\n\
                ```\n\u{6}\n```\n\n-     !!! a\n\n- `b\n          ::: tip\n  d`\n\n::: tip\n```\n";
    let site = built_with("footer = \"\\u0000\"\nlanguage = \"\\u0001\"\n", &[("README.md", text)]);
    for name in ["index.html", "old/index.html", "404.html"] {
        let html = page(&site, name);
        assert!(
            !html.contains(|letter: char| letter.is_control() && !letter.is_whitespace()),
            "{name}: {html}"
        );
    }
    let html = page(&site, "index.html");
    assert!(
        html.contains("<p>\u{fffd} \u{fffd} <code>\u{fffd}</code> <b title=\"\u{fffd}\">\u{fffd}</b></p>")
    );
    // Admonition syntax in code stays code, and internal container markers don't leak into the output.
    assert!(html.contains("<code>!!! a") && html.contains("::: tip d</code>"), "{html}");
    assert!(!html.contains("&lt;!--") && html.matches("<pre").count() == 3, "{html}");
}

#[test]
fn no_url_can_run_script() {
    let attacks = [
        "[x](javascript:alert(1))",
        "<javascript:alert(1)>",
        "[x]\n\n[x]: JaVaScRiPt:alert(1)",
        "![x](javascript:alert(1))",
        "[x](vbscript:x)",
        "[x](data:text/html,<script>alert(1)</script>)",
        "<a href=\"javascript:alert(1)\">x</a>",
        "[x](javascript&colon;alert(1))",
        "[x](java&#10;script:alert(1))",
        "[x](<java\tscript:alert(1)>)",
    ];
    for attack in attacks {
        let text = format!("# A\n\n{attack}\n");
        let site = built(&[("README.md", &text)]);
        let html = page(&site, "index.html").to_lowercase();
        for scheme in ["=\"javascript", "=\"vbscript", "=\"data:text", "=\"java"] {
            assert!(!html.contains(scheme), "{attack}: {html}");
        }
        assert!(
            matches!(*rules(&site), ["raw-html" | "dead-link"]),
            "{attack}: {:?}",
            site.report.diagnostics
        );
    }
    let trusting = built_with("trust_raw_html = true\n", &[("README.md", "# A\n\n[x](javascript:f())\n")]);
    assert!(page(&trusting, "index.html").contains("<a href=\"javascript:f()\">"));
}

#[test]
fn files_that_run_script_are_published_where_authors_are_trusted_with_it() {
    let files = [
        ("README.md", "# A\n\n![a](a.svg) ![b](b.svg)\n"),
        ("a.svg", "<svg onload=\"alert(1)\"/>"),
        ("b.svg", "<svg><text>on</text></svg>"),
        ("c.html", "<script src=x></script>"),
    ];
    let site = built(&files);
    let published =
        |site: &Generated| ["a.svg", "b.svg", "c.html"].map(|name| site.output.files.contains_key(name));
    assert_eq!(published(&site), [false, true, false]);
    assert_eq!(rules(&site).iter().filter(|rule| **rule == "raw-html").count(), 2);
    assert_eq!(published(&built_with("trust_raw_html = true\n", &files)), [true; 3]);
}

#[test]
fn thousands_of_problems_on_one_line_keep_no_copies_of_it() {
    let text = format!("# A\n\n{}{}\n", "a<b>".repeat(10_000), "</i>".repeat(10_000));
    let site = built(&[("README.md", &text)]);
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
    let site = built(&[
        ("README.md", "# A\n"),
        ("b.md", &notes),
        ("c.md", &parts),
        ("d.md", &tags),
        ("e.md", &letters),
    ]);
    assert!(page(&site, "b/index.html").matches(">b").count() >= 30_000);
    assert_eq!(rules(&site).iter().filter(|rule| **rule == "dead-anchor").count(), 5_000);
    assert!(
        page(&site, "d/index.html").contains("&lt;a &lt;a ")
            && page(&site, "e/index.html").contains(&letters)
    );
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn output_grows_linearly_with_the_pages_of_a_folder() {
    let site = |pages: usize| {
        let names: Vec<String> = (0..pages).map(|number| format!("page-{number:05}.md")).collect();
        let files: Vec<(&str, &str)> = names.iter().map(|name| (name.as_str(), "# A\n\ntext\n")).collect();
        built(&files)
    };
    let (some, more) = (site(400), site(800));
    let growth = bytes(&more) as f64 / bytes(&some) as f64;
    assert!(growth < 2.2, "twice the pages, {growth} times the bytes");
    let html = page(&more, "page-00450/index.html");
    assert!(html.contains("href=\"../page-00449/index.html\"") && html.contains(">All 800 pages</a>"));
    assert_eq!(html.matches("aria-current=\"page\"").count(), 1);
}

#[test]
fn a_moved_folder_reports_every_dead_link_and_finds_its_pages_by_name() {
    let mut files: Vec<(String, String)> = vec![("README.md".to_owned(), "# A\n".to_owned())];
    for number in 0..300 {
        let links: String =
            (0..10).map(|link| format!("[x](old/page-{}.md)\n", (number + link) % 300)).collect();
        files.push((format!("new/page-{number}.md"), format!("# {number}\n\n{links}")));
    }
    let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let site = built(&files);
    let dead: Vec<_> = site.report.diagnostics.iter().filter(|problem| problem.rule == "dead-link").collect();
    assert_eq!(dead.len(), 3_000);
    assert!(dead.iter().all(|problem| problem.hint.as_ref().unwrap().starts_with("did you mean `page-")));
}

#[test]
fn a_formula_cannot_inject_markup() {
    let commands = [
        "operatorname",
        "operatorname*",
        "text",
        "mathrm",
        "mathop",
        "tag",
        "label",
        "eqref",
        "href",
        "url",
        "color",
    ];
    let attacks = [
        "<script/src=evil.js></script>",
        "<b/onclick=evil></b>",
        "</math></article>",
        "<b/class=x></b>",
        "</mo><b/style=top:0></b/a><mo>",
        "<!--",
        "javascript:evil",
        "_nav",
    ];
    let formulas = commands.map(|command| {
        attacks
            .map(|attack| format!("$$\\begin{{equation}}\\{command}{{{attack}}}{{x}}\\end{{equation}}$$\n\n"))
            .concat()
    });
    let html = page(&built(&[("README.md", &formulas.concat())]), "index.html");
    for markup in ["<script/", "<b/", "<!--", "<!−", "href=\"javascript"] {
        assert!(!html.contains(markup), "{markup}");
    }
    for once in ["id=\"_nav\"", "</article>"] {
        assert_eq!(html.matches(once).count(), 1, "{once}");
    }
    let harmless = r"$$\begin{align} a &< \operatorname{rank} \sqrt[3]{\hat x} \label{eq:a} \\ \textbf{b} &= \binom{n}{k} \quad \cancel{y}
        \color{red} \left( \sum_{i>0}^n \underbrace{\mathbb{R}}_z \right) \begin{cases} 1 & \text{a<b} \end{cases} \end{align}$$";
    let site = built(&[("README.md", harmless)]);
    assert_eq!(site.report.diagnostics, []);
    assert!(page(&site, "index.html").contains("assets/formula-"));
    // Formulas must align columns with classes, because the content security policy would block inline styles.
    let html = String::from_utf8_lossy(&site.output.files["index.html"]);
    assert!(
        !html.contains(" style=") && html.contains("m-right m-flush-right") && html.contains("mathcolor=\"#"),
        "{html}"
    );
}

#[test]
fn a_formula_of_any_depth_does_not_crash() {
    for (start, end) in [("{", "}"), ("\\sqrt", ""), ("x^{", "}"), ("\\left(", "\\right)")] {
        for bytes in [9_900, 100_000] {
            let depth = bytes / (start.len() + end.len());
            let site = built(&[(
                "README.md",
                &format!("```math\n{} a{}\n```\n", start.repeat(depth), end.repeat(depth)),
            )]);
            assert_eq!(rules(&site), if bytes > 10_000 { &["math"][..] } else { &[] }, "{start}");
        }
    }
}

#[test]
fn nesting_beyond_a_hundred_levels_is_text() {
    for (start, element) in
        [("a <kbd>", "<kbd>"), (":::note\n", "role=\"note\""), ("/// note\n", "role=\"note\"")]
    {
        let count = |depth| {
            page(&built(&[("README.md", &start.repeat(depth))]), "index.html").matches(element).count()
        };
        assert_eq!(count(1_000) - count(1), 99, "{start}");
    }
}

#[test]
fn xml_that_runs_script_is_left_out_whatever_it_is_called() {
    let active = "\u{feff}\n<svg xmlns='http://www.w3.org/2000/svg'><script>x</script></svg>";
    for name in ["a.xsl", "a.rss", "a.mml", "a.svgz", "a"] {
        let site = built(&[("README.md", "# A"), (name, active), ("b.atom", "<feed xmlns='x'/>")]);
        assert!(!site.output.files.contains_key(name) && site.output.files.contains_key("b.atom"), "{name}");
    }
}

#[test]
fn an_element_that_shows_no_file_names_none() {
    let site = built(&[("README.md", "<div src=no.png><p src=no.png><b src=no.png>a</b></p></div>")]);
    assert!(!page(&site, "index.html").contains("no.png"));
}

#[test]
fn a_frequently_used_import_keeps_the_output_small() {
    let long = "a".repeat(20_000);
    for (file, uses) in [
        (&*long, "<A text={P}/>\n".repeat(1_000)),
        (&*format!("{long}.md"), "<P/>\n".repeat(1_000)),
        ("p.md", "<P/>\n".repeat(5_000)),
        ("p.md", "> ".repeat(2_000) + "<P/>"),
    ] {
        let site = built(&[
            ("index.mdx", &format!("import P from '{file}'\n\n{uses}")),
            ("p.md", &"a few words\n".repeat(1_000)),
        ]);
        let message_bytes: usize = site.report.diagnostics.iter().map(|problem| problem.message.len()).sum();
        assert!(message_bytes + page(&site, "index.html").len() < 2_000_000);
        assert!(file != "p.md" || rules(&site).contains(&"unsupported"));
    }
}

/// Builds a project without `site.toml` from its files and symbolic links.
#[cfg(unix)]
fn project(files: &[(&str, &str)], links: &[(&str, &str)]) -> Generated {
    let project = Project::of(files);
    links.iter().for_each(|(name, target)| project.symlink(name, target));
    project.generate()
}

fn holds(generated: &Generated, word: &str) -> bool {
    generated.output.files.values().any(|bytes| String::from_utf8_lossy(bytes).contains(word))
}

#[test]
fn author_files_cannot_replace_built_in_assets() {
    let plain = built(&[("README.md", "# A")]);
    let html = page(&plain, "index.html");
    let loaded = plain.output.files.keys().filter(|name| html.contains(*name));
    let loaded: Vec<_> =
        loaded.filter(|name| name.starts_with("assets/")).map(|name| (name.as_str(), "theirs()")).collect();
    let site = built(&[&[("README.md", "# A")], loaded.as_slice()].concat());
    assert!(loaded.len() > 5 && !holds(&site, "theirs()"));
    assert_eq!((site.report.errors(), rules(&site)), (loaded.len(), vec!["same-url"; loaded.len()]));
}

#[cfg(unix)]
#[test]
fn where_another_tool_has_its_authors_files_nothing_is_trusted() {
    for (config, page) in [("docusaurus.config.js", "docs/index.md"), ("hugo.toml", "content/_index.md")] {
        let theirs = ["static/site.js", "static/style.css", "static/x.html"]
            .map(|name| (name, "<script>theirs()</script>"));
        let site = project(&[&[(config, ""), (page, "# A\n\n[x](/x.html)")], &theirs[..]].concat(), &[]);
        // The script and the style sheet are copied like any download, but no page loads them.
        let holding =
            site.output.files.iter().filter(|(_, bytes)| String::from_utf8_lossy(bytes).contains("theirs()"));
        assert_eq!(Vec::from_iter(holding.map(|(name, _)| name)), ["site.js", "style.css"], "{config}");
    }
}

#[cfg(unix)]
#[test]
fn symbolic_links_cannot_expose_hidden_files() {
    let text = "# A\n\n[x](a.txt) [y](g/config) [z](b.md)";
    let files =
        [("README.md", text), (".env", "hush-hush"), (".git/config", "hush-hush"), (".x/b.md", "hush-hush")];
    let site = project(&files, &[("a.txt", ".env"), ("g", ".git"), ("b.md", ".x/b.md")]);
    assert!(!holds(&site, "hush-hush") && rules(&site).contains(&"symlink"));
    let files = [("docusaurus.config.js", ""), ("docs/a.md", "# A"), (".private/current/a.md", "hush-hush")];
    assert!(!holds(
        &project(&files, &[("i18n/uk/docusaurus-plugin-content-docs", "../../.private")]),
        "hush-hush"
    ));
}

#[cfg(unix)]
#[test]
fn folders_that_link_each_other_twice_do_not_double_the_site() {
    let links =
        (0..11).flat_map(|n| ["a", "b"].map(|name| (format!("d{n}/{name}"), format!("../d{}", n + 1))));
    let links: Vec<_> = links.collect();
    let links: Vec<_> = links.iter().map(|(name, target)| (name.as_str(), target.as_str())).collect();
    let site = project(&[("README.md", "# A"), ("d11/x.md", "# X")], &links);
    assert!(site.report.pages < 300 && rules(&site).contains(&"symlink"), "{}", site.report.pages);
}

#[test]
fn names_that_would_take_long_to_compare_get_no_guess() {
    let guesses = |length: usize| {
        let name = "a".repeat(length);
        let text = format!("## {name}\n\n[x](#{name}b)\n");
        built(&[("README.md", &text)]).report.diagnostics.iter().filter(|found| found.hint.is_some()).count()
    };
    assert_eq!((guesses(100), guesses(2_000)), (1, 0));
}

#[test]
fn author_text_cannot_start_a_line_of_the_report() {
    let site = built(&[("README.md", "# A\n\n[x](a%0A::error::b.md) [y](../c%0A::error::d/e.md)")]);
    let report = site_gen::diagnostic::for_people(&site.report.diagnostics, false).join("\n");
    assert!(
        report.contains("::error::") && !report.lines().any(|line| line.trim().starts_with("::")),
        "{report}"
    );
}
