//! The keys of `site.toml` and the rule ids.

use whole_site_tests::Project;

use crate::{generate, text};

const RULES: &str = "config crash dead-anchor dead-link demo diagram duplicate-heading duplicate-id encoding \
    external-image front-matter image-alternative long-line math orphan-page portable-name promised-time raw-html \
    same-url skipped-level style-token symlink template unbalanced-tag unknown-language unknown-tag \
    unlisted-module unreadable unsupported blocked-resource ignored-setting pack saved-run widget \
    absolute-link exercise host-file large-file lost-url moved-anchor question unlisted-chapter access-rule \
    link-syntax duplicate-title";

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
    let root = Project::of(&[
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

/// The keys that `0c89bbb3` added.
const LATER_KEYS: &str = r##"
repo_url = "https://example.org/repository"
links = [{ label = "Header link", url = "https://example.org/header" }]
footer_links = [{ label = "Footer link", url = "https://example.org/footer" }]
logo = { light = "day.svg", dark = "night.svg" }
favicon = "tab.svg"
accent = { light = "#00796b", dark = "#5fd4c4" }
extra_css = ["own.css"]
extra_js = ["own.js"]
last_updated = false
markdown_copies = false
playground = true
emit_demos = "used"

[allow]
images = ["images.example.org"]
frames = ["frames.example.org"]
media = ["media.example.org"]
scripts = ["scripts.example.org"]
connections = ["connections.example.org"]
styles = ["styles.example.org"]
fonts = ["fonts.example.org"]

[widgets.clock]
path = "clock"
target = "no-modules"
"##;

const WIDGET_PAGE: &str = r#"# Home

```widget
id = "clock"
description = "The description"
fallback = "fallback.svg"
caption = "The caption"
width = 321
height = 123

[options]
hands = 3
```
"#;

#[test]
fn every_later_key_takes_effect() {
    let image =
        |id: &str| format!("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 8 8\" id=\"{id}\"/>");
    let root = Project::of(&[
        ("site.toml", LATER_KEYS),
        ("content/README.md", WIDGET_PAGE),
        ("content/fallback.svg", &image("fallback")),
        ("day.svg", &image("day")),
        ("night.svg", &image("night")),
        ("tab.svg", &image("tab")),
        ("own.css", ".own-style { color: red }"),
        ("own.js", "ownScript();"),
        ("clock/clock.js", "let wasm_bindgen;\nfunction mount() {}\n"),
        ("clock/clock_bg.wasm", "\0asm\x01\0\0\0"),
    ]);
    let site = generate(root.path());
    assert_eq!(site.report.diagnostics, []);
    let (page, files) = (text(&site, "index.html"), &site.output.files);
    let links = ["repository", "header", "footer"].map(|path| format!("https://example.org/{path}\""));
    let hosts = ["images", "frames", "media", "scripts", "connections", "styles", "fonts"]
        .map(|kind| format!("https://{kind}.example.org"));
    let widget = ["The description", "fallback.svg", "The caption", "321", "123"].map(String::from);
    for expected in links.iter().chain(&hosts).chain(&widget) {
        assert!(page.contains(expected), "{expected} is missing from {page}");
    }
    for content in
        ["id=\"day\"", "id=\"night\"", "id=\"tab\"", "#00796b", "#5fd4c4", ".own-style", "ownScript"]
    {
        let mut linked = files.iter().filter(|(name, _)| page.contains(name.as_str()));
        assert!(
            linked.any(|(_, file)| String::from_utf8_lossy(file).contains(content)),
            "{content} is not linked"
        );
    }
    assert!(files.contains_key("playground/index.html") && !files.contains_key("index.md"));
}

/// `exercises.rs` covers the other key that `0a2a2671` added.
#[test]
fn the_publishing_keys_take_effect() {
    let publish = |keys: &str| {
        let root = Project::of(&[
            ("site.toml", &format!("base_url = \"https://example.org/\"\n{keys}")),
            ("content/README.md", "# Home\n\n[A](a.md)\n"),
            ("content/a.md", "# A\n"),
            ("content/notes/b.md", "# B\n"),
            ("static/_headers", "/*\n"),
        ]);
        generate(root.path())
    };
    for (style, url) in
        [("index-html", "a/index.html"), ("trailing-slash", "/a/"), ("no-trailing-slash", "/a")]
    {
        let site = publish(&format!("url_style = \"{style}\""));
        assert!(text(&site, "index.html").contains(&format!("href=\"{url}\"")), "{style}");
    }
    for (key, file) in
        [("host_files = false", "_headers"), ("withhold.own = [\"/notes/\"]", "notes/b/index.html")]
    {
        assert!(publish("").output.files.contains_key(file), "{file}");
        assert!(!publish(key).output.files.contains_key(file), "{key}");
    }
}

/// `templates.rs` and `components.rs` cover the other keys that `bbd4cd05` added.
#[test]
fn the_keys_for_code_blocks_and_tabs_change_the_page() {
    let markdown = "# Home\n\n```js\none();\n```\n\n=== \"A\"\n\n    First.\n\n=== \"B\"\n\n    Second.\n";
    let page = |key: &str, value: bool| {
        let root = Project::of(&[
            ("site.toml", &format!("title = \"Site\"\n{key} = {value}")),
            ("content/README.md", markdown),
        ]);
        text(&generate(root.path()), "index.html").to_owned()
    };
    let plain = page("one_page", false);
    for key in ["line_numbers", "linked_tabs"] {
        assert!(page(key, false) == plain && page(key, true) != plain, "{key}");
    }
}

#[test]
fn the_keys_for_private_text_decide_whether_it_is_published() {
    let comment = [("content/README.md", "# Home\n\n<!-- xyzzy -->\n")];
    let chapter = [
        ("book.toml", ""),
        ("src/SUMMARY.md", "[A](a.md)\n"),
        ("src/a.md", "# A\n"),
        ("src/b.md", "# B\n\nxyzzy\n"),
    ];
    let solution = [
        ("content/README.md", "# Home\n\n```exercise\nid: a\n```\n"),
        ("a/exercise.toml", "title = \"A\"\n"),
        ("a/task.md", "The task.\n"),
        ("a/model.js", "exercise({});\n"),
        ("a/starter.js", "// Start here.\n"),
        ("a/solution.js", "// xyzzy\n"),
    ];
    for (key, default, more, files) in [
        ("comments_in_copies", false, "", &comment[..]),
        ("unlisted_chapters", false, "", &chapter),
        ("exercise_solutions", true, "exercises.a.path = \"a\"", &solution),
    ] {
        let is_published = |line: &str| {
            let root = Project::of(&[&[("site.toml", &*format!("{line}\n{more}"))], files].concat());
            generate(root.path())
                .output
                .files
                .values()
                .any(|file| String::from_utf8_lossy(file).contains("xyzzy"))
        };
        assert_eq!(is_published(""), default, "{key}");
        assert_eq!(is_published(&format!("{key} = {}", !default)), !default, "{key}");
    }
}

#[test]
fn a_site_can_include_files_of_its_repository_and_add_grammars() {
    let grammar =
        "name: Knots\nscope: source.knot\ncontexts:\n  main:\n    - match: tie\n      scope: keyword\n";
    let root = Project::of(&[
        (".git/HEAD", ""),
        ("bowline.txt", "tie it"),
        ("docs/site.toml", "include_root = \"..\"\nsyntaxes = [\"knots.sublime-syntax\"]\n"),
        ("docs/knots.sublime-syntax", grammar),
        ("docs/content/README.md", "# Home\n\n```knots\n{{#include ../../bowline.txt}}\n```\n"),
    ]);

    let site = generate(&root.join("docs"));

    assert_eq!(site.report.diagnostics, []);
    assert!(text(&site, "index.html").contains(">tie</span> it"));
}

#[test]
fn a_privacy_flag_makes_a_page_a_draft() {
    for (flag, is_published) in [
        ("private: false", true),
        ("private: true", false),
        ("publish: false", false),
        ("published: false", false),
    ] {
        let page = format!("---\n{flag}\n---\n# A\n");
        let root =
            Project::of(&[("site.toml", ""), ("content/README.md", "# Home\n"), ("content/a.md", &page)]);

        assert_eq!(generate(root.path()).output.files.contains_key("a/index.html"), is_published, "{flag}");
    }
}

#[test]
fn findings_about_publishing_keep_their_rule_ids() {
    let root = Project::of(&[
        ("site.toml", "base_url = \"https://example.org/\"\n"),
        ("content/README.md", "# Home\n\n[Gone](https://example.org/gone/) [Moved](a.md#moved) [B](b.md)\n"),
        ("content/a.md", "# A\n"),
        ("content/b.md", "---\nmoved_from: a.md\n---\n# B\n\n## Moved\n\nText.\n"),
        ("static/_headers", "/*\n"),
    ]);
    let found = generate(root.path()).report.diagnostics;
    for rule in ["absolute-link", "host-file", "moved-anchor"] {
        assert!(found.iter().any(|diagnostic| diagnostic.rule == rule), "{rule}: {found:#?}");
    }
}

#[test]
fn the_other_released_forms_of_values_are_accepted() {
    for line in [
        "logo = \"logo.svg\"",
        "accent = \"#00796b\"",
        "accent = \"#076\"",
        "accent = \"teal\"",
        "accent = \"rgb(0 121 107)\"",
        "last_updated = true",
        "layout = \"book\"",
        "hidden_includes = [\".generated/\"]",
        "ignore_access_rules = [\"/staff/*\"]",
        "announcement = \"News\"",
        "emit_demos = \"all\"",
        "widgets.clock = { path = \"clock\", target = \"web\" }",
        "packs.ring = { path = \"demos/ring\" }",
    ] {
        assert_eq!(site_gen::internal::Config::parse("site.toml", line).1, [], "{line}");
    }
}

#[test]
fn findings_about_missing_folders_keep_their_rule_ids() {
    for rule in ["exercise", "pack", "widget"] {
        let config = format!("[{rule}s.clock]\npath = \"missing\"\n");
        let root = Project::of(&[("site.toml", &config), ("content/README.md", WIDGET_PAGE)]);
        let found = generate(root.path()).report.diagnostics;
        assert!(found.iter().any(|diagnostic| diagnostic.rule == rule), "{rule}: {found:#?}");
    }
}

#[test]
fn every_released_rule_id_is_accepted_at_every_level() {
    let diagnostics = |rules: &str, level: &str| {
        let lines: String = rules.split_whitespace().map(|rule| format!("{rule} = \"{level}\"\n")).collect();
        site_gen::internal::Config::parse("site.toml", &format!("[rules]\n{lines}")).1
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
        ("link-syntax", "See [[README]]."),
        ("math", "```math\n\\nosuchcommand{x}\n```"),
        (
            "question",
            "<details data-question-id=\"not an id\"><summary>Answer</summary>\n\nYes.\n\n</details>",
        ),
        ("raw-html", "<script>alert(1)</script>"),
        ("skipped-level", "#### Deep"),
        ("style-token", "```style-tokens\n--no-such-token\n```"),
        ("unknown-language", "```no-such-language\nx\n```"),
    ] {
        let root =
            Project::of(&[("site.toml", ""), ("content/README.md", &format!("# Home\n\n{markdown}\n"))]);
        let found = generate(root.path()).report.diagnostics;
        assert!(found.iter().any(|diagnostic| diagnostic.rule == rule), "{rule}: {found:#?}");
    }
}
