//! Tests that a draft's unfinished text cannot fail a build.

use super::{Project, Written, build, build_strictly};

const DRAFT: &str = "---\ndraft: true\n---\n";
const SITE: [(&str, &str); 3] = [
    ("site.toml", "rules.unsupported = 'error'"),
    ("content/index.md", "# Home"),
    ("templates/components/price.html", "{{ amount }}"),
];

/// Unfinished texts, each with the rule that reports it.
const MISTAKES: [(&str, &str); 4] = [
    ("```demo\nid = 'todo'\n```", "demo"),
    ("{{#include todo.md}}", "unsupported"),
    ("Enter <name>.", "unknown-tag"),
    ("{{< price >}}", "template"),
];

#[test]
fn a_mistake_in_a_draft_is_a_note_until_its_text_is_published() {
    for (text, rule) in MISTAKES {
        let project = Project::of(&SITE);
        project.write("content/next.md", format!("{DRAFT}{text}"));
        let site = Written::of(&project, &["--strict"]);
        assert!(site.succeeded && !site.has("next"), "{:#?}", site.report);
        site.assert_reports(&[&format!("note[{rule}] content/next.md:")]);

        project.write("content/index.md", "# Home\n\n[Next](next.md)");
        assert!(!Written::of(&project, &["--strict", "--drafts"]).succeeded, "{text}");
        project.write("content/index.md", "# Home\n\n{{#include next.md}}");
        assert!(!Written::of(&project, &["--strict"]).succeeded, "{text}");
    }
}

#[test]
fn a_mistake_in_a_drafts_snippet_is_a_note() {
    let draft = format!("{DRAFT}{{{{#include part.md}}}}");
    let snippet = MISTAKES.map(|(text, _)| text).join("\n\n");
    for file in ["content/part.md", "part.md"] {
        build_strictly(&SITE, &[("content/next.md", &draft), (file, &snippet)])
            .assert_reports(&["note[demo]"]);
    }
}

#[test]
fn a_mistake_in_a_drafts_front_matter_is_still_an_error() {
    let site = build(&SITE, &[("content/next.md", "---\ndraft: true\norder: last\n---")]);
    site.assert_reports(&["error[front-matter] content/next.md:3"]);
}

#[test]
fn an_unsupported_attachment_is_a_note_until_a_published_page_links_to_it() {
    let draft = format!("{DRAFT}[Lab](lab.ipynb) [Quiz](quiz.html)");
    let files = [
        ("content/next.md", draft.as_str()),
        ("content/lab.ipynb", "{}"),
        ("content/quiz.html", "<script>a()</script>"),
    ];
    build_strictly(&SITE, &files).assert_reports(&["note[raw-html] content/quiz.html"]);

    let site = build(&files, &[("site.toml", ""), ("content/index.md", "# Home\n\n[Quiz](quiz.html)")]);
    site.assert_reports(&["warning[raw-html] content/quiz.html"]);
}
