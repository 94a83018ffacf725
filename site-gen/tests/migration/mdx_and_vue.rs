//! Tests the components, imports, and expressions of MDX and Vue.

use crate::support::generated::file_text;
use crate::support::migrated::{DOCUSAURUS, HUGO, STARLIGHT, docusaurus, home};
use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, HUGO_PAGE, MDX_PAGE, VITEPRESS_PAGE, check, check_in, page, project, rules,
};
use crate::support::navigation_theme::generated;
use crate::support::page::{PLAIN, Page};
use crate::support::site_in_memory::assert_contains;

#[test]
fn the_content_of_a_vue_component_is_shown() {
    let text = "<script setup>\nimport A from 'a'\n</script>\n\n<Team>\n<template #default>Words</template>\n</Team>\n";
    let site = project(&[("docs/.vitepress/config.ts", ""), ("docs/index.md", text), ("docs/README.md", "")]);
    assert!(page(&site, "").contains("Words") && !page(&site, "").contains("Team"));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn imports_classes_and_strings_leave_no_debris() {
    check(
        "import A from 'a'\n\n<!-- keep -->\nimport B from \"b\";\n\n{\"[{ x\"} and }",
        &["[{ x and }"],
        &["import"],
        &[],
    );
    check("{.wide}\n\n![a](a.png) {#b}\n\n[b](#b)", &["id=\"b\""], &["{"], &[]);
}

#[test]
fn every_page_of_docusaurus_is_mdx_but_keeps_braces_and_indented_code() {
    let hidden = "```mdx-code-block\nimport T from '@theme/Tabs';\n\n<Tabs>\n<TabItem value=\"a\">\n```\n\n*b*\n\n\
                  ```mdx-code-block\n</TabItem>\n</Tabs>\n```\n";
    for (text, has, lacks) in [
        (hidden, "a</label>", "import"),
        ("<Link to=\"https://a.org\">go</Link> {/* no */}\n", "external\">go</a>", "no"),
        ("<details>\n    <summary>S</summary>\n\n    prose\n\n</details>\n", "<p>prose", "<pre"),
        ("a\n\n## A \\{#b}\n\n## C {#d\\_e}\n", "id=\"d_e\"", "\\"),
        ("A {set} stays.\n\n    code\n", "A {set} stays.</p>\n<div class=\"code\"", "…"),
    ] {
        check_in(DOCUSAURUS_PAGE, text, &[has], &[lacks], &[]);
    }
}

#[test]
fn components_with_a_url_or_with_code_are_links_and_code() {
    let in_list = "1. a\n\n   <Tabs>\n     <TabItem label=\"b\">\n       ```sh\n       ls\n       ```\n       - c\n         - d\n     \
                   </TabItem>\n   </Tabs>\n2. e\n";
    for (text, has, lacks) in [
        (in_list, "c\n<ul>\n<li>d", "```"),
        ("| a |\n|-|\n| <Code code={`b: *c*`} /> |\n", "<code>b: *c*</code>", "<em"),
        ("<CodeBlock title=\"a.txt\">\n*b*\n</CodeBlock>\n", "a.txt</p>", "<em"),
        ("export const v = '1.2'\nexport const c = `a\n\nb`\n\n{v}\n\n<Code code={c} />\n", "1.2</p>", "`"),
        ("<div>\n  **a** and `b`\n</div>\n", "<strong>a", "`"),
    ] {
        check_in(MDX_PAGE, text, &[has], &[lacks], &[]);
    }
    let button = "<Button\n  href=\"https://a.org\"\n>\n  Begin\n</Button>\n";
    check_in(MDX_PAGE, button, &[">Begin</a>"], &[">https"], &["shown as a plain link"]);
}

#[test]
fn components_of_vue_leave_no_debris() {
    for (text, has, lacks) in [
        (
            "<Post\n    title=\"A\"\n    :b=\"{\n  c: 1\n}\"\n>\n\nd\n\n</Post>\n",
            "<p>A</p>\n<p>d</p>",
            "Post",
        ),
        ("<Card title=\"A\">\n\t\t`b` c\n    </Card>\n", "<code>b", "`"),
        ("<script setup>\nconst a = <Chart />\n</script>\n\nb\n", "<p>b", "const"),
        ("A [Map<Key, Value>](https://a.org) of <KEY\\>.\n", "Map&lt;Key, Value&gt;", "\\"),
        (
            "<code v-pre>{{ a }}</code> <span v-pre>{{ b }}</span> {{ .C }}\n\n::: v-pre\n{{ d }}\n:::\n",
            "{{ d }}",
            ":::",
        ),
        ("```ts twoslash\n// @strict: true\nf()\n// @log: seen\n```\n", "seen", "strict"),
    ] {
        check_in(VITEPRESS_PAGE, text, &[has], &[lacks], if lacks == "Post" { &["`<Post>`"] } else { &[] });
    }
}

#[test]
fn mdx_tag_content_is_markdown_and_may_title_its_section() {
    let text = "<Details>\n<span slot=\"summary\">Where?</span>\n<p>\nHere:\n1. `<a>/b`\n2. `<a>/c`\n</p>\n</Details>\n";
    check_in(MDX_PAGE, text, &["Where?</span></summary>", "<li><code>&lt;a&gt;/c"], &["`"], &[]);
}

#[test]
fn a_sentence_goes_on_behind_a_call_or_a_component_in_it() {
    check_in(HUGO_PAGE, "[a]({{% relref\n\"page.md\" %}}#top).\n", &["a</a>."], &["]("], &[]);
    check_in(
        MDX_PAGE,
        "To <Tell label=\"a/b\">report</Tell> <Link\n  to=\"https://a.org\">it</Link>.\n",
        &["To report ", "</a>."],
        &[],
        &["`<Tell>`"],
    );
}

#[test]
fn card_components_and_shortcodes_become_cards() {
    let mdx = "<CardGrid>\n  <Card title=\"One\">\n    Body *text*.\n  </Card>\n  <LinkCard\n    title=\"Two\"\n    href=\"/b/\"\n    description=\"More.\"\n  />\n</CardGrid>\n\nAfter.";
    let hugo = "{{< cards >}}\n{{% card header=\"One\" %}}\nBody *text*.\n{{% /card %}}\n{{< card title=\"Two\" link=\"/b/\" subtitle=\"More.\" />}}\n{{< /cards >}}\n\nAfter.";
    for files in [
        [STARLIGHT, ("src/content/docs/index.mdx", mdx), ("src/content/docs/b.md", "# B")],
        [HUGO, ("content/_index.md", hugo), ("content/b.md", "# B")],
    ] {
        let html = home(&files).1.replace('\n', "");
        let first = "<div class=\"cards\"><div class=\"card\"><p class=\"card-title\">One</p><p>Body <em>text</em>.</p></div>";
        assert_contains(
            &html,
            &[first, "<a href=\"b/index.html\">Two</a></p><p>More.</p></div></div><p>After."],
        );
        assert!(
            !home(&[&files[..], &[("site.toml", "layout = 'book'")]].concat()).1.contains("class=\"card")
        );
    }
}

#[test]
fn a_card_outside_a_grid_gets_a_grid_of_its_own() {
    let (_, html) = home(&[STARLIGHT, ("src/content/docs/index.mdx", "<Card title=\"One\">Body.</Card>")]);
    assert_contains(
        &html,
        &["<div class=\"cards\"><div class=\"card\"><p class=\"card-title\">One", "Body."],
    );
}

#[test]
fn the_heading_and_inline_code_of_docusaurus_keep_their_meaning() {
    let page = "# A\n\n<Heading as=\"h2\" id=\"low\">Neap</Heading>\n\nRun <CodeInline>moor</CodeInline> at [neap](#low).";
    let (_, html) = home(&[(DOCUSAURUS, &docusaurus("{}", "")), ("docs/index.mdx", page)]);
    assert_contains(&html, &["<h2 id=\"low\">Neap", "<code>moor</code>"]);
}

#[test]
fn components_are_reported_and_their_imports_are_no_prose() {
    check("<Poll title=\"Hi\" />\n\n<Video id=\"x\" />\n", &["Hi"], &["<video"], &["unsupported"; 2]);
    check("Words\n\nimport A from 'a'\n\n## B {#c}\n", &["id=\"c\""], &["import"], &[]);
    check("```js\nimport A from 'a'\n```\n\n{braces}", &["import", "{braces}"], &[], &[]);
}

#[test]
fn a_family_of_components_leaves_no_holes_in_sentences_and_is_reported_once() {
    let text =
        "A <Terms.Quorum /> of <Terms.Node text={<b>servers</b>} /> may <Terms.Vote>elect</Terms.Vote>.";
    let site = project(&[("index.mdx", text)]);
    assert!(page(&site, "").contains("A Quorum of servers may elect."));
    assert_eq!(rules(&site), ["unsupported"]);
}

#[test]
fn a_component_of_any_length_is_reported_and_leaves_no_debris() {
    let mdx = "import X from 'x'\n\n";
    for lines in [1, 2_000] {
        check(
            &format!("{mdx}<X\n raw={{`\n{}`}}\n></X>\n", "b() {}\n\n".repeat(lines)),
            &[],
            &["raw", "b()"],
            &["unsupported"],
        );
    }
    check(
        &format!("{mdx}<iframe\n src=\"https://a.org\"\n style={{{{ a: 0 }}}}\n></iframe>\n"),
        &["href=\"https://a.org"],
        &["iframe", "blockquote"],
        &["blocked-resource"],
    );
    check(&format!("{mdx}**<X />** <b style={{RED}}>b</b>"), &["<strong>…</strong>"], &[], &["unsupported"]);
}

#[test]
fn nothing_beside_or_inside_an_imported_page_vanishes_without_a_word() {
    for (line, part) in [("<P /> kept <br/>", ""), ("<P />", "kept\n\n<Q />")] {
        let site = project(&[
            ("docusaurus.config.js", ""),
            ("docs/index.md", &format!("import P from './_p.md'\n\n{line}")),
            ("docs/_p.md", part),
        ]);
        assert!(page(&site, "").contains("kept") && rules(&site).contains(&"unsupported"), "{line}");
    }
}

#[test]
fn pages_with_components_show_what_these_hold() {
    let text = "---\ntitle: Start\n---\nimport { Tabs, TabItem } from '@tool/components';\n\n# Start\n\n\
                <Tabs>\n  <TabItem label=\"npm\">Run `npm i`.</TabItem>\n  <TabItem label=\"pnpm\">\n\n    \
                ```sh\n    pnpm i\n    ```\n\n  </TabItem>\n</Tabs>\n\n\
                <Aside type=\"caution\">\n  Mind *this*.\n</Aside>\n\n\
                <LinkCard title=\"Next\" href=\"/guide/next/\" description=\"More of it\" />\n\n\
                <Preview>\n    Shown as it is.\n</Preview>\n\n<Chart data={figures} />\n";
    let site = generated(&[
        ("templates/page.html", "{{ page.html | safe }}"),
        ("site.toml", "blocks.show = ['Preview']"),
        ("content/guide/start.mdx", text),
        ("content/guide/next.md", "# Next\n\n[Start](start.mdx)\n"),
    ]);
    let html = file_text(&site, "guide/start/index.html");
    for expected in [
        "npm</label>\n<div class=\"tab\">\n<p>Run <code>npm i</code>.</p>",
        "<span class=\"f\">pnpm</span> i",
        "<div class=\"markdown-alert-caution\" role=\"note\">\n<p class=\"alert-title\">Caution</p>\n<p>Mind <em>this</em>.</p>",
        "<p><a href=\"../next/index.html\">Next</a>: More of it</p>",
        "<p>Shown as it is.</p>",
    ] {
        assert!(html.contains(expected), "{expected}\n{html}");
    }
    assert!(!html.contains("import"), "{html}");
    let reported: Vec<_> = site.report.diagnostics.iter().map(|reported| reported.message.as_str()).collect();
    assert!(
        reported[0].contains("`<Preview>` is not supported, so only its content is shown"),
        "{reported:?}"
    );
    assert_eq!(reported[1..], ["the component `<Chart>` is not supported and is omitted"]);
}

#[test]
fn a_sentence_is_not_an_mdx_statement() {
    let text = "import A from 'a'\n\nexport default A\n\nimport duties are high";
    Page::build(&[PLAIN], text).has(&["import duties are high"]).lacks("export");
}
