//! The keys of `site.toml` and the rule ids.

use crate::{generate, site, text};

const RULES: &str = "config crash dead-anchor dead-link demo diagram duplicate-heading duplicate-id encoding \
    external-image front-matter image-alternative long-line math orphan-page portable-name promised-time raw-html \
    same-url skipped-level style-token symlink template unbalanced-tag unknown-language unknown-tag \
    unlisted-module unreadable unsupported";

const EVERY_KEY: &str = r#"
content = "pages"
theme = "look"
title = "The title"
description = "The description"
language = "de"
base_url = "https://example.org/base/"
footer = "The footer"
edit_url = "https://example.org/edit/"
one_page = true
trust_raw_html = true
typography = false

[external]
"../other/" = "https://example.org/other/"

[rules]
dead-anchor = "off"
"#;

#[test]
fn every_released_key_takes_effect() {
    let module = "# One\n\n\"Quoted\" [out](../other/) [lost](#nowhere)\n\n<p style=\"color: red\">Raw</p>\n";
    let root = site(&[
        ("site.toml", EVERY_KEY),
        ("pages/README.md", "# Track\n\n- [One](module-1-one.md)\n- [Two](module-2-two.md)\n"),
        ("pages/module-1-one.md", module),
        ("pages/module-2-two.md", "# Two\n\nText.\n"),
        ("look/templates/head.html", "<meta name=\"from-theme\" content=\"{{ site.description }}\">"),
    ]);
    let site = generate(root.path());
    assert_eq!(site.report.diagnostics, []);
    let page = text(&site, "module-1-one/index.html");
    for expected in [
        "<meta name=\"from-theme\" content=\"The description\">",
        "The title",
        "lang=\"de\"",
        "https://example.org/base/module-1-one/",
        "The footer",
        "https://example.org/edit/module-1-one.md",
        "style=\"color: red\"",
        "href=\"https://example.org/other/\"",
    ] {
        assert!(page.contains(expected), "{expected} is missing from {page}");
    }
    assert!(!page.contains("„Quoted"), "typography is off");
    assert!(site.output.files.contains_key("all/index.html"));
}

#[test]
fn every_released_rule_id_is_accepted_at_every_level() {
    let diagnostics = |rules: &str, level: &str| {
        let lines: String = rules.split_whitespace().map(|rule| format!("{rule} = \"{level}\"\n")).collect();
        site_gen::config::Config::parse("site.toml", &format!("[rules]\n{lines}")).1
    };
    for level in ["error", "warning", "off"] {
        assert_eq!(diagnostics(RULES, level), []);
    }
    assert_eq!(diagnostics("no-such-rule", "off").len(), 1);
}

#[test]
fn findings_keep_their_rule_ids() {
    for (rule, markdown) in [
        ("dead-anchor", "[a](#nowhere)"),
        ("dead-link", "[a](nowhere.md)"),
        ("demo", "```demo\nid = \"no-such-demo\"\n```"),
        ("duplicate-heading", "## A\n\nText.\n\n## A\n\nText."),
        ("external-image", "![A cat](https://example.org/cat.png)"),
        ("math", "```math\n\\nosuchcommand{x}\n```"),
        ("raw-html", "<script>alert(1)</script>"),
        ("skipped-level", "#### Deep"),
        ("style-token", "```style-tokens\n--no-such-token\n```"),
        ("unknown-language", "```no-such-language\nx\n```"),
    ] {
        let root = site(&[("site.toml", ""), ("content/README.md", &format!("# Home\n\n{markdown}\n"))]);
        let found = generate(root.path()).report.diagnostics;
        assert!(found.iter().any(|diagnostic| diagnostic.rule == rule), "{rule}: {found:#?}");
    }
}
