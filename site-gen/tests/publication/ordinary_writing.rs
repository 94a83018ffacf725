//! Tests that writing which only resembles a marker is neither stopped nor dropped.

use crate::support::site_in_memory::native;
use crate::support::site_on_disk::{assert_shows_only, build};

#[test]
fn a_marker_counts_only_where_it_would_work() {
    for passage in [
        "## Hidden files {#hidden}\n\nzzshown",
        "For j<i the row is hidden behind zzshown.",
        "For j <i the row is hidden behind zzshown.",
        "::: tip Pass `{ hidden: true }` to hide a column\nzzshown\n:::",
        "::: tip Set {hidden} or { hidden: true }\nzzshown\n:::",
        "::: {.callout-warning title=\"Keep your private key .secret\"}\nzzshown\n:::",
        "- Open the editor <!-- new --> first.\n- Choose File --> zzshown",
        "| a | b |\n|-|-|\n| c <!-- new --> | File --> zzshown |",
        "<!-- toc -->\n- a\n<!-- tocstop -->\n\n## Order\n\ndig --> sow -->\nzzshown",
        "::: tip Write {{ .hidden }} or { a = 1, hidden }\nzzshown\n:::",
        "[zzshown]{hidden} is a placeholder, and $\\sqrt[3]{private}$ a formula.",
        "!!! Mind the gap\nzzshown",
        "[!private][a] zzshown\n\n[a]: https://example.org",
        "```{r solution}\nzzshown\n```",
        "Write `<p class=\"staff-only\">` or `<private>`, zzshown.",
        "::: teacher-note\nzzshown\n:::",
        "```rust\n{{#include ../main.rs:all}}\n```",
    ] {
        let files = [
            ("templates/components/teacher-note.html", "<aside class=\"teacher-note\">{{ body }}</aside>"),
            ("main.rs", "// ANCHOR: all\nzzshown();\n// ANCHOR: all\n"),
        ];
        let site = native("", passage, &files);
        assert!(!site.0.report.failed(false), "{passage}: {:#?}", site.problems());
        assert!(site.words("index.html").contains("zzshown"), "{passage}");
    }
}

#[test]
fn a_body_or_a_subject_is_not_a_flag() {
    for page in [
        "---\ntitle: Login\n---\n\nUsername: student\nPassword: ask your tutor\n\nzzshown",
        "---\ntitle: Login\n---\nStatus: private\n\nzzshown",
        "---\ntags: [java, public, private]\ndraft: false\n---\nzzshown",
    ] {
        assert_shows_only(&build(&[("site.toml", "")], &[("content/a.md", page)]), &["zzshown"]);
    }
}

#[test]
fn a_plugin_that_only_encodes_addresses_does_not_stop_the_build() {
    let files =
        [("_config.yml", "title: T\nplugins: [jekyll-email-protect]"), ("index.md", "---\n---\nzzshown")];
    assert_shows_only(&build(&files, &[]), &["zzshown"]);
}
