//! Tests that diagnostics with the same cause are grouped.

use site_gen::Diagnostic;

use crate::support::minimal_theme::{project, rules, shown_diagnostics};

#[test]
fn unsupported_syntax_is_reported_once_per_site_with_a_count() {
    let site = project(&[("a.md", "{{< map 1 >}} {{< map 2 >}}"), ("b.md", "{{% map 3 %}} {{< poll >}}")]);
    assert_eq!(rules(&site), ["unsupported"; 2]);
    assert!(shown_diagnostics(&site)[0].message.contains("3 times"));
}

#[test]
fn styles_that_are_left_out_are_reported_once() {
    let site = project(&[("index.md", &"<p style=\"margin: 0\">a</p>\n\n".repeat(3))]);
    assert_eq!(rules(&site), ["raw-html"]);
}

#[test]
fn machine_output_lists_every_location_of_a_grouped_diagnostic() {
    let text = "{{< map >}} [x](gone.md) ![b](https://a.org/b.svg) <b style=\"x\">y</b>\n\n```zzzz\nz\n```\n";
    let site = project(&[("site.toml", ""), ("content/a.md", text), ("content/a.uk.md", text)]);
    assert_eq!((site.report.diagnostics.len(), shown_diagnostics(&site).len()), (10, 5));
    let json: String = site.report.diagnostics.iter().map(Diagnostic::to_json).collect();
    assert!(!json.contains("times") && !json.contains("also at"), "{json}");
}

#[test]
fn diagnostics_with_the_same_cause_are_grouped() {
    for (text, cause) in [
        ("[a](../std/a.html) [b](../core/b.html)", "one of 2 links that point outside the content folder"),
        ("[a](/api/x/a) [b](api/b.md)", "one of 2 dead links into `api/`"),
        ("[a](d/k.md) [b](d/l.md) [c](d/m.md) [d](d/n.md)", "one of 4 dead links into `d/`"),
        ("[a](gone.md) [b](gone.md#b)", "one of 2 links to `gone.md`"),
        ("[a](#k) [b](#l) [c](#m) [d](#n)", "one of 4 links to missing headings"),
        ("[a](.github/a.md) [b](code)", "one of 2 such links"),
        ("![a](https://a.org/a.png) ![b](https://b.org/b.png)", "one of 2 images"),
        ("<b style='a'>a</b> <i style='b'>b</i>\n\n<style></style>", "one of 3 styles"),
        ("a <one> b <two>", "one of 2 unknown tags"),
        (
            "a <mdi-one /> b <mdi-two class='b' />",
            "icons from other generators are not supported and are omitted (2 times",
        ),
        ("{{#include a.rs}}\n{{#include b.rs}}", "one of 2 failed includes"),
    ] {
        let site = project(&[("index.md", text), ("d/index.md", ""), ("code/a.rs", "")]);
        let [only] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
        assert!(only.message.contains(cause), "{only:?}");
    }
    assert_eq!(
        rules(&project(&[("index.md", "[a](d/k.md) [b](d/l.md) [c](#m) [d](#n)"), ("d/index.md", "")])).len(),
        4
    );
}

#[test]
fn terminal_output_reports_each_cause_once() {
    let site = project(&[
        ("mkdocs.yml", "site_name: Site\nplugins: [macros]\nnav:\n  - index.md\n  - cli/README.md\n"),
        (
            "docs/index.md",
            "# A\n\n[a](cli/a.md) [b](cli/b.md) [c](cli/)\n\n<a href=\"{{ s.url }}\">{{ s.name }}</a>\n",
        ),
    ]);
    let mut rules = rules(&site);
    rules.sort_unstable();
    assert_eq!(rules, ["dead-link", "unsupported"], "{:#?}", shown_diagnostics(&site));
}

#[test]
fn the_most_frequent_losses_are_reported_first_and_in_the_original() {
    let text = "<A />\n\n<B />\n\n<C />\n\n<D />\n\n<D />\n";
    let site = project(&[("de/x.mdx", text), ("x.mdx", text)]);
    let first = &site_gen::internal::format_human(&site.report.diagnostics, false)[0];
    assert!(first.contains("`<D>`") && !first.contains("de/x"), "{first}");
}

#[test]
fn different_mistakes_in_translations_are_not_merged_because_their_messages_start_alike() {
    let site = project(&[
        ("site.toml", ""),
        ("content/a.md", "# A\n\n![](x`1.png)\n"),
        ("content/a.uk.md", "# A\n\n![](x`2.png)\n"),
        ("content/x`1.png", ""),
        ("content/x`2.png", ""),
    ]);
    assert_eq!(rules(&site), ["image-alternative"; 2]);
}
