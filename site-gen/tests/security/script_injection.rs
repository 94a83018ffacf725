//! Tests that an author's text and files cannot run scripts or take over a page.

use site_gen::internal::Generated;

#[cfg(unix)]
use crate::support::generated::with_symlinks;
use crate::support::generated::{all_rules, file_text, from_content, from_content_with, holds};
use crate::support::minimal_theme::{project, rules};

#[test]
fn page_scripts_never_select_author_content() {
    let text = "# A\n\n## _search\n\n<img name=\"currentScript\" alt=\"c\" data-engine=\"../notes.txt\">\n\n\
                <figure data-demo=\"x\" data-family=\"engine\"><a id=\"_nav\">x</a></figure>\n\n[up](#_search)\n";
    let site = from_content(&[("README.md", text)]);
    let html = file_text(&site, "index.html");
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
    let site = from_content_with("footer = \"\\u0000\"\nlanguage = \"\\u0001\"\n", &[("README.md", text)]);
    for name in ["index.html", "old/index.html", "404.html"] {
        let html = file_text(&site, name);
        assert!(
            !html.contains(|letter: char| letter.is_control() && !letter.is_whitespace()),
            "{name}: {html}"
        );
    }
    let html = file_text(&site, "index.html");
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
        let site = from_content(&[("README.md", &text)]);
        let html = file_text(&site, "index.html").to_lowercase();
        for scheme in ["=\"javascript", "=\"vbscript", "=\"data:text", "=\"java"] {
            assert!(!html.contains(scheme), "{attack}: {html}");
        }
        assert!(
            matches!(*all_rules(&site), ["raw-html" | "dead-link"]),
            "{attack}: {:?}",
            site.report.diagnostics
        );
    }
    let trusting =
        from_content_with("trust_raw_html = true\n", &[("README.md", "# A\n\n[x](javascript:f())\n")]);
    assert!(file_text(&trusting, "index.html").contains("<a href=\"javascript:f()\">"));
}

#[test]
fn files_that_run_script_are_published_where_authors_are_trusted_with_it() {
    let files = [
        ("README.md", "# A\n\n![a](a.svg) ![b](b.svg)\n"),
        ("a.svg", "<svg onload=\"alert(1)\"/>"),
        ("b.svg", "<svg><text>on</text></svg>"),
        ("c.html", "<script src=x></script>"),
    ];
    let site = from_content(&files);
    let published =
        |site: &Generated| ["a.svg", "b.svg", "c.html"].map(|name| site.output.files.contains_key(name));
    assert_eq!(published(&site), [false, true, false]);
    assert_eq!(all_rules(&site).iter().filter(|rule| **rule == "raw-html").count(), 2);
    assert_eq!(published(&from_content_with("trust_raw_html = true\n", &files)), [true; 3]);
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
    let html = file_text(&from_content(&[("README.md", &formulas.concat())]), "index.html");
    for markup in ["<script/", "<b/", "<!--", "<!−", "href=\"javascript"] {
        assert!(!html.contains(markup), "{markup}");
    }
    for once in ["id=\"_nav\"", "</article>"] {
        assert_eq!(html.matches(once).count(), 1, "{once}");
    }
    let harmless = r"$$\begin{align} a &< \operatorname{rank} \sqrt[3]{\hat x} \label{eq:a} \\ \textbf{b} &= \binom{n}{k} \quad \cancel{y}
        \color{red} \left( \sum_{i>0}^n \underbrace{\mathbb{R}}_z \right) \begin{cases} 1 & \text{a<b} \end{cases} \end{align}$$";
    let site = from_content(&[("README.md", harmless)]);
    assert_eq!(site.report.diagnostics, []);
    assert!(file_text(&site, "index.html").contains("assets/formula-"));
    // Formulas must align columns with classes, because the content security policy would block inline styles.
    let html = String::from_utf8_lossy(&site.output.files["index.html"]);
    assert!(
        !html.contains(" style=") && html.contains("m-right m-flush-right") && html.contains("mathcolor=\"#"),
        "{html}"
    );
}

#[test]
fn xml_that_runs_script_is_left_out_whatever_it_is_called() {
    let active = "\u{feff}\n<svg xmlns='http://www.w3.org/2000/svg'><script>x</script></svg>";
    for name in ["a.xsl", "a.rss", "a.mml", "a.svgz", "a"] {
        let site = from_content(&[("README.md", "# A"), (name, active), ("b.atom", "<feed xmlns='x'/>")]);
        assert!(!site.output.files.contains_key(name) && site.output.files.contains_key("b.atom"), "{name}");
    }
}

#[test]
fn an_element_that_shows_no_file_names_none() {
    let site = from_content(&[("README.md", "<div src=no.png><p src=no.png><b src=no.png>a</b></p></div>")]);
    assert!(!file_text(&site, "index.html").contains("no.png"));
}

#[test]
fn author_files_cannot_replace_built_in_assets() {
    let plain = from_content(&[("README.md", "# A")]);
    let html = file_text(&plain, "index.html");
    let loaded = plain.output.files.keys().filter(|name| html.contains(*name));
    let loaded: Vec<_> =
        loaded.filter(|name| name.starts_with("assets/")).map(|name| (name.as_str(), "theirs()")).collect();
    let site = from_content(&[&[("README.md", "# A")], loaded.as_slice()].concat());
    assert!(loaded.len() > 5 && !holds(&site, "theirs()"));
    assert_eq!((site.report.errors(), all_rules(&site)), (loaded.len(), vec!["same-url"; loaded.len()]));
}

#[cfg(unix)]
#[test]
fn where_another_tool_has_its_authors_files_nothing_is_trusted() {
    for (config, page) in [("docusaurus.config.js", "docs/index.md"), ("hugo.toml", "content/_index.md")] {
        let theirs = ["static/site.js", "static/style.css", "static/x.html"]
            .map(|name| (name, "<script>theirs()</script>"));
        let site =
            with_symlinks(&[&[(config, ""), (page, "# A\n\n[x](/x.html)")], &theirs[..]].concat(), &[]);
        // The script and the style sheet are copied like any download, but no page loads them.
        let holding =
            site.output.files.iter().filter(|(_, bytes)| String::from_utf8_lossy(bytes).contains("theirs()"));
        assert_eq!(Vec::from_iter(holding.map(|(name, _)| name)), ["site.js", "style.css"], "{config}");
    }
}

#[test]
fn author_text_cannot_start_a_line_of_the_report() {
    let site = from_content(&[("README.md", "# A\n\n[x](a%0A::error::b.md) [y](../c%0A::error::d/e.md)")]);
    let report = site_gen::internal::format_human(&site.report.diagnostics, false).join("\n");
    assert!(
        report.contains("::error::") && !report.lines().any(|line| line.trim().starts_with("::")),
        "{report}"
    );
}

#[test]
fn script_is_withheld_under_any_name_that_a_host_may_serve_as_html() {
    for name in ["a.html.en", "a", "a.html."] {
        let site = project(&[("content/index.md", ""), (&format!("content/{name}"), "<script>x</script>")]);
        assert!(!site.output.files.contains_key(name), "{name}");
    }
}

#[test]
fn a_file_with_script_in_a_project_is_reported_only_where_a_link_misses_it() {
    for (text, expected_rules) in [("Open `a.html`.", vec![]), ("[a](b/a.html)", vec!["raw-html"])] {
        assert_eq!(
            rules(&project(&[("README.md", text), ("b/a.html", "<script></script>")])),
            expected_rules
        );
    }
}

#[test]
fn an_image_with_script_is_reported_as_that_wherever_its_tool_keeps_it() {
    for (config, page, picture) in
        [("hugo.toml", "content/a.md", "static/i/a.svg"), (".vitepress/config.js", "a.md", "public/i/a.svg")]
    {
        let site = project(&[(config, ""), (page, "![a](/i/a.svg)"), (picture, "<svg><script/></svg>")]);
        assert_eq!((rules(&site)[0], site.report.failed(true)), ("raw-html", true), "{config}");
    }
}
