//! Tests that a page's Markdown copy has the text of its includes, but none of the text that they hide.

use crate::support::Project;
use crate::support::migrated::{DOCUSAURUS, HUGO, VITEPRESS, built, check_passages, docusaurus};
use crate::support::minimal_theme::project;
use crate::support::site_in_memory::{assert_contains, assert_lacks, line};
use crate::support::site_on_disk::{DOCUSAURUS_CLASSIC, Written, build};

/// Builds a native site with this page and other files, and returns the page's copy.
#[track_caller]
fn copy(config: &str, page: &str, files: &[(&str, &str)]) -> String {
    checked(&build(&[("site.toml", config), ("content/index.md", &format!("# Mill\n\n{page}\n"))], files))
}

#[track_caller]
fn checked(site: &Written) -> String {
    assert_eq!(site.files_with("zzhidden"), [""; 0]);
    let copy = site.text("index.md");
    assert!(site.text("llms-full.txt").contains(&copy));
    copy.trim_start_matches("# Mill").trim().to_owned()
}

#[test]
fn every_form_of_include_is_expanded_in_place() {
    let files = [
        ("a.md", "---\nowner: zzhidden\n---\nRye\nOats\n"),
        ("outer.md", "> {{#include a.md}}\n"),
        ("b.rs", "// zzhidden\n// ANCHOR: one\n/* <!-- kept --> */\n// ANCHOR_END: one\n"),
    ];
    for (page, expected) in [
        ("{{#include a.md}}\n\nEnd", "Rye\nOats\n\nEnd"),
        ("- {{#include outer.md}}", "- > Rye\n  > Oats"),
        ("Mill {{#include a.md:4}} first.", "Mill Rye first."),
        ("!!! note\n    --8<-- \"a.md\"", "!!! note\n    Rye\n    Oats"),
        ("<!--@include: a.md-->", "Rye\nOats"),
        ("```rust\n{{#include b.rs:one}}\n```", "```rust\n/* <!-- kept --> */\n```"),
        ("<<< b.rs#one", "~~~rs\n/* <!-- kept --> */\n~~~"),
        ("Write `{{#include a.md}}`.", "Write `{{#include a.md}}`."),
    ] {
        assert_eq!(copy("", page, &files), expected);
    }
}

#[test]
fn the_links_of_an_included_file_reach_their_targets() {
    let part = "[Sacks](../sacks.md#sizes) ![Plan](plan.svg) [Rye][own] [Oats][page]\n\n[own]: https://a.org/1\n\
                [shared]: https://a.org/2\n";
    let files = [
        ("content/_parts/a.md", part),
        ("content/_parts/plan.svg", "<svg/>"),
        ("content/sacks.md", "## Sizes"),
    ];
    let copy = copy("", "{{#include _parts/a.md}}\n\n[Corn][shared]\n\n[page]: https://a.org/3", &files);
    for part in ["(sacks/index.md#sizes)", "(_parts/plan.svg)", "a.org/1", "a.org/2", "a.org/3"] {
        assert!(copy.contains(part), "{part}: {copy}");
    }
}

#[test]
fn an_included_file_keeps_its_hidden_text() {
    let template = ("templates/components/staff.html", "");
    for part in [
        "Rye <!-- zzhidden -->",
        "Rye\n\n<!--\n{{#include secret.md}}\n-->",
        "Rye <!-- {{#include secret.md}} {{< param code >}} -->",
        "Rye\n\n[//]: # (zzhidden)",
        "Rye {{< comment >}}zzhidden{{< /comment >}}",
        "Rye\n\n::: staff\nzzhidden\n\n{{#include secret.md}}\n:::",
    ] {
        for keeps_comments in [false, true] {
            let config = format!("comments_in_copies = {keeps_comments}\nparams.code = 'zzhidden'");
            let files = [template, ("a.md", part), ("secret.md", "zzhidden")];
            let copy = copy(&config, "{{#include a.md}}\n\nOats", &files);
            assert!(copy.starts_with("Rye") && copy.ends_with("Oats"), "{part}: {copy}");
        }
    }
    let page = ("docs/index.md", "import Part from './_part.mdx';\n\n# Mill\n\n<Part />\n");
    let part = ("docs/_part.mdx", "export const a = 'zzhidden';\n\nRye {/* zzhidden */}\n");
    assert_eq!(checked(&build(&[DOCUSAURUS_CLASSIC], &[page, part])), "Rye");
}

#[test]
fn an_include_with_text_that_the_page_omits_stays_a_directive() {
    let directive = "{{#include a.md}}";
    for (page, part) in [
        (directive, "Rye\n\n[^old]: zzhidden\n## Heading"),
        (directive, "Rye\n\n[^old]: Old\n\n    {{#include secret.md}}"),
        (directive, "Rye\n\n[^old  note]: zzhidden"),
        (directive, "Rye\n\n[^a]: Rye\n\n    [^b]: Rye\n\n    zzhidden"),
        (directive, "!!! tip\n    Rye\n\n    [//]: # (zzhidden)"),
        ("{{#include a.md}}\n\n[wiki]: https://a.org/zzhidden", "Rye\n\n[^old]: See [wiki]"),
        ("{{#include open.md}}\n\n{{#include a.md}}\n\n-->", "zzhidden"),
        ("<script>\n{{#include a.md}}\n</script>", "zzhidden"),
        ("```rust\n{{#include a.md}}\n```", "# let zzhidden = 1;\nlet rye = 2;"),
        ("Step 1 is not in May.\n\n{{#include a.md}}", "[^1]: Step 1 is in May."),
        ("Let the mill run.\n\n```rust\n{{#include a.md}}\n```", "# let mill = run;\nrun();"),
    ] {
        let files = [("a.md", part), ("secret.md", "zzhidden"), ("open.md", "Rye\n\n<!--"), ("b.md", "Oats")];
        let copy = copy("", &format!("{page}\n\n{{{{#include b.md}}}}"), &files);
        assert!(copy.contains(directive) && copy.ends_with("Oats"), "{part}: {copy}");
    }
}

#[test]
fn markup_does_not_prevent_expansion() {
    for part in [
        "## Rye {#grain}\n\n1. Oats &amp; corn\n2. [x] $y^2$\n\n| Sack |\n|---|\n| 5 |",
        "> [!NOTE]\n> Rye[^why]\n\n[^why]: Oats",
        "!!! danger \"Dust\"\n    Rye\n\n=== \"Oats\"\n    <kbd>Corn</kbd> <a href=\"https://a.org\">Mill</a>",
        "```md title=\"Sample\"\n[^old]: Example\n```\n\nRye",
    ] {
        assert!(
            copy("", "{{#include a.md}}\n\n[^old]: zzhidden", &[("a.md", part)]).contains(part),
            "{part}"
        );
    }
}

#[test]
fn an_include_in_hidden_text_is_not_expanded() {
    for page in [
        "Text <!-- {{#include secret.md}} -->",
        "Text <!-- a\n{{#include secret.md}}\nb -->",
        "<!--\n{{#include secret.md}}\n-->",
        "{{< comment >}}\n{{#include secret.md}}\n{{< /comment >}}",
        "[^old]: {{#include secret.md}}",
        "[^old]: Old\n{{#include secret.md}}",
        "[^old]: Old\n\n    {{#include secret.md}}\n    {{#include secret.md}}",
        "[//]: # ({{#include secret.md}})",
    ] {
        for config in ["", "comments_in_copies = true"] {
            let files = [("secret.md", "zzhidden"), ("a.md", "Rye")];
            assert!(
                copy(config, &format!("{page}\n\n{{{{#include a.md}}}}"), &files).ends_with("Rye"),
                "{page}"
            );
        }
    }
}

#[test]
fn an_include_that_stays_unexpanded_gets_a_note() {
    let page = "# Mill\n\n{{#include a.md}}\n\n{{#include b.md}}\n\n[^old]: {{#include secret.md}}\n";
    let files = [("a.md", "Rye"), ("b.md", "Oats :smile:"), ("secret.md", "zzhidden")];
    let lines = |config: &str| {
        let files = files.map(|(name, text)| (format!("content/_{name}"), text));
        let project = Project::of(&[("site.toml", config)]);
        project.write("content/index.md", page.replace("include ", "include _"));
        files.iter().for_each(|(name, text)| project.write(name, text));
        let site = project.built();
        let notes = site.problems().iter().filter(|problem| problem.message.contains("Markdown copy"));
        Vec::from_iter(notes.map(|note| (note.severity, line(note))))
    };
    assert_eq!(lines(""), [(site_gen::Severity::Note, 5)]);
    assert_eq!(lines("markdown_copies = false"), []);
}

#[test]
fn markdown_copies_can_be_turned_off_without_leaving_links_to_them() {
    let project = Project::with("", &[]);
    assert_contains(&project.build_cached("llms.txt"), &["(guide/index.md)"]);
    project.write("site.toml", "markdown_copies = false");
    assert_contains(&project.build_cached("llms.txt"), &["(guide/index.html)"]);
    assert!(!project.join("dist/llms-full.txt").exists() && !project.join("dist/guide/index.md").exists());
    assert_lacks(&project.build_cached("guide/index.html"), &["index.md", "as-markdown"]);

    project.write("content/guide.md", "# Guide\n\n[All](/llms-full.txt) [List](/llms.txt)\n");
    let site = project.built();
    assert_eq!((site.problems().len(), site.problem("llms-full.txt").rule), (1, "dead-link"));
    assert_lacks(site.text("guide/index.html"), &["href=\"../llms-full.txt"]);
}

#[test]
fn markdown_copies_omit_comments_but_keep_code() {
    let config = docusaurus("{}", "");
    let page = "# A\n\n{/* zznote\n\nzznote */}\n\nOne {/* zznote */}two <!-- zznote -->[b](b.md).\n\n\
                <!--\nzznote\n-->\n\n`{/* code */}`\n\n```\n<!-- code -->\n```\n";
    let project = Project::of(&[(DOCUSAURUS, &config), ("docs/index.md", page), ("docs/b.md", "")]);
    project.build(&[]);
    assert_eq!(project.files_with("zznote"), [""; 0]);
    let copy = project.text("index.md");
    for expected in ["One two [b](b/index.md).", "`{/* code */}`", "<!-- code -->"] {
        assert!(copy.contains(expected), "{expected}: {copy}");
    }
    let project = Project::of(&[HUGO, ("content/a.md", "A {{% comment %}}zznote{{% /comment %}}")]);
    project.build(&[]);
    assert_eq!(project.files_with("zznote"), [""; 0]);
}

#[test]
fn a_native_site_keeps_comments_out_of_its_copies_unless_it_asks_for_them() {
    let passages = [
        "zzshown <!-- zzhidden --> `<!-- zzshown -->`",
        "<div>\n<!-- zzhidden\n\nzzhidden -->\n</div>",
        "- zzshown\n  <!-- zzhidden -->",
        "[//]: # (zzhidden)\n\n[zzshown][a]\n\n[a]: https://example.org/",
        "{{#include ../part.md}}",
    ];
    check_passages(&[("site.toml", ""), ("part.md", "<!-- zzhidden -->")], "content/index.md", &passages);
    let project =
        Project::of(&[("site.toml", "comments_in_copies = true"), ("content/index.md", "A <!-- zznote -->")]);
    project.build(&[]);
    assert_eq!(project.files_with("zznote"), ["index.md", "llms-full.txt"]);
}

#[test]
fn a_markdown_copy_has_heading_ids_in_the_standard_syntax() {
    let page = "# Tides %{#top}%\n\n## Neap%{#low}%\n\n`%{#code}%`";
    let (project, _) = built(&[(VITEPRESS, "export default {}"), ("docs/index.md", page)]);
    assert_eq!(project.text("index.md"), "# Tides {#top}\n\n## Neap {#low}\n\n`%{#code}%`\n");
}

#[test]
fn markdown_copies_link_only_to_existing_files() {
    let site = project(&[("index.md", "# A\n\n[all](b/) [one](b/c.md)"), ("b/c.md", "# C")]);
    assert!(site.output.files["index.md"].ends_with(b"[all](b/index.html) [one](b/c/index.md)\n"));
}
