//! Tests where the file of an image is found.

use site_gen::Severity;

use crate::support::minimal_theme::{check_messages, page, project, rules, shown_diagnostics};
use crate::support::site_in_memory::{built, native};

#[test]
fn an_outside_image_may_have_any_name() {
    for image in [
        "![Pier](<../.art/a_b (1).png>)",
        r"![Pier](../.art/a\_b%20\(1\).png)",
        "![Pier](../.art/a_b%20(1).png 'Title')",
        "![Pier]\n\n[Pier]: <../.art/a_b (1).png>",
        "<img alt=\"Pier\" src=\"../.art/a_b (1).png\">",
    ] {
        let files = [(".art/a_b (1).png", "")];
        assert!(native("hidden_includes = ['.art/']", image, &files).has_file("a_b"), "{image}");
        assert!(!native("", image, &files).has_file("a_b"), "{image}");
    }
}

#[test]
fn an_image_that_only_mkdocs_shows_gets_a_warning() {
    let page = "# Harbor\n\n![Pier](old pier.png)";
    let site =
        built(&[("mkdocs.yml", "site_name: Harbor"), ("docs/index.md", page), ("docs/old pier.png", "")]);
    assert_eq!(site.problem("has a space").severity, Severity::Warning);
}

#[test]
fn a_match_by_name_skips_an_image_that_only_a_draft_shows() {
    let files =
        [("content/new/plan.md", "---\ndraft: true\n---\n![Quay](quay.png)"), ("content/new/quay.png", "")];
    for (other, dead_links) in [("", 1), ("![Quay](new/quay.png)", 0)] {
        let site = native("wiki_links = true", &format!("![Quay](quay.png) {other}"), &files);
        assert_eq!(site.of_rule("dead-link").len(), dead_links);
        assert_eq!(site.has_file("quay"), dead_links == 0);
    }
}

#[test]
fn images_come_from_the_project_but_nothing_hidden_and_nothing_outside() {
    let text = "![a](../art/a.png) ![b](../.b/b.png) ![c](../../c.png) [d](../d.txt) `(../e.png)`";
    let site = project(&[
        ("content/index.md", text),
        ("art/a.png", "a"),
        (".b/b.png", "no"),
        ("../c.png", "no"),
        ("d.txt", "no"),
        ("e.png", "no"),
    ]);
    assert!(page(&site, "").contains("src=\"_project/1/art/a.png\""));
    assert_eq!(site.output.files.keys().filter(|url| url.starts_with("_project")).count(), 1);
    assert_eq!(Vec::from_iter(site.report.diagnostics.iter().map(|found| found.rule)), ["dead-link"; 3]);
}

#[test]
fn images_are_found_where_other_tools_keep_them() {
    for (written, file) in [
        ("@site/static/a.png", "static/a.png"),
        ("/img/a.png", "website/static/img/a.png"),
        ("/relay/img/a.png", "static/img/a.png"),
        ("/a%20b.png", "public/a b.png"),
        ("~/assets/a.png", "src/assets/a.png"),
        ("img/a.png", "assets/img/a.png"),
    ] {
        let site =
            project(&[("content/b/c.md", &format!("![a]({written})")), (file, "a"), ("hugo.toml", "")]);
        assert!(page(&site, "b/c/").contains("src=\"../../_project/"), "{written}");
        assert_eq!(rules(&site), [""; 0]);
    }
    let text = "![a](@site/../a.png) ![b](@site/.b/b.png) ![c](@site/c.txt)";
    let site = project(&[("content/index.md", text), ("../a.png", ""), (".b/b.png", ""), ("c.txt", "")]);
    assert_eq!(rules(&site), ["dead-link"; 3]);
}

#[test]
fn astros_base_an_image_among_its_sources_and_a_folder_of_html_are_found() {
    let site = project(&[
        ("astro.config.mjs", "export default { base: '/manual', edit: { baseUrl: 'https://a.org/b' } }"),
        ("src/content/docs/a.md", "[a](/manual/a) ![b](/src/assets/b.svg) [c](/c)"),
        ("src/content/docs/c/index.html", ""),
        ("src/assets/b.svg", ""),
    ]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn images_of_mkdocs_theme_lie_at_the_root() {
    let config = ("mkdocs.yml", "site_name: S\ntheme:\n  custom_dir: look/\n");
    let files = [config, ("docs/index.md", "![a](a.png)"), ("look/a.png", ""), ("look/.b.png", "")];
    check_messages(&files, &[]);
    assert!(!project(&files).output.files.contains_key(".b.png"));
}

#[test]
fn imports_and_images_follow_the_paths_of_typescript() {
    let site = project(&[
        ("astro.config.mjs", ""),
        ("tsconfig.json", r#"{ "compilerOptions": { "paths": { "@bits/*": ["lib/small/*"] } } }"#),
        ("src/content/docs/index.mdx", "import Bit from '@bits/a.mdx';\n\n<Bit />\n\n![p](@bits/p.png)"),
        ("lib/small/a.mdx", "Brought"),
        ("lib/small/p.png", ""),
    ]);
    assert!(page(&site, "").contains("Brought") && rules(&site).is_empty(), "{:?}", shown_diagnostics(&site));
}
