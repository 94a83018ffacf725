//! Tests links that are resolved by another generator's rules.

use crate::support::minimal_theme::{
    DOCUSAURUS_PAGE, HUGO_PAGE, MDX_PAGE, check, check_in, check_messages, page, project, rules,
};

#[test]
fn links_find_pages_by_their_id_and_refs_from_the_root() {
    let links = "[a](../d/short) [b]({{% relref \"d/long\" %}}#Part) [dead](d/long.md)";
    let site = project(&[("b/x.md", links), ("d/long.md", "---\nid: short\n---\n## Part")]);
    assert_eq!(page(&site, "b/x/").matches("d/long/index.html").count(), 2);
    assert_eq!(rules(&site), ["dead-link"]);
}

#[test]
fn a_ref_finds_the_only_page_whose_path_ends_so() {
    for (written, is_found) in [
        ("b", true),
        ("d/b.md", true),
        ("/c/d/b", true),
        ("e/_index.md", true),
        ("x/b", false),
        ("twice", false),
    ] {
        let site = project(&[
            ("_index.md", &format!("[a]({{{{< relref \"{written}\" >}}}})")),
            ("c/d/b.md", "---\nslug: s\n---\n"),
            ("c/e/_index.md", ""),
            ("c/twice.md", ""),
            ("c/d/twice.md", ""),
        ]);
        assert_eq!(rules(&site).is_empty(), is_found, "{written}");
    }
}

#[test]
fn only_a_link_has_a_url_to_follow() {
    check("<p href=a>b <b href=c>d</b></p>", &["<b>d"], &["href"], &[]);
}

#[test]
fn links_lead_where_their_own_tool_takes_them() {
    let docusaurus = ("docusaurus.config.js", "export default { plugins: [{ routeBasePath: 'more' }] }");
    let hugo = ("hugo.toml", "baseURL = 'https://a.org/logs/'\n[permalinks]\nd = '/:year/:slug'");
    let mkdocs = ("mkdocs.yml", "");
    for (config, folder, link) in [
        (docusaurus, "docs", "d/Far.md"),
        (docusaurus, "docs", "@site/docs/d/Far.md"),
        (docusaurus, "docs", "/docs/d/Far"),
        (docusaurus, "docs", "../d/Far.mdx"),
        (hugo, "content", "/logs/d/far/"),
        (hugo, "content", "/old"),
        (hugo, "content", "/own/"),
        (hugo, "content", "/2020/Far.html"),
        (mkdocs, "docs", "../../docs/d/Far.md"),
        (mkdocs, "docs", "../../../../d/Far/"),
    ] {
        let site = project(&[
            config,
            (&format!("{folder}/a/b.md"), &format!("[x]({link})")),
            (&format!("{folder}/d/Far.md"), "---\naliases: [old]\nurl: /own/\n---\nText"),
        ]);
        assert!(page(&site, "a/b/").contains("d/Far/index.html") && rules(&site).is_empty(), "{link}");
    }
}

#[test]
fn files_are_found_from_a_pages_url_by_an_alias_and_among_what_is_static() {
    let text =
        "![a](../a.png) ![b](@art/b.png) [c](/c.pdf) ![d](../../d.png)\n\n```\n{{#include @code/e.rs}}\n```";
    let files = ["content/d/a.png", "src/art/b.png", "static/c.pdf", "static/d.png", "code/e.rs"]
        .map(|file| (file, "x"));
    let site = project(&[&files[..], &[("hugo.toml", ""), ("content/d/p.md", text)]].concat());
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_link_by_hugos_pattern_finds_its_page_by_date_and_slug_or_title() {
    for (link, folder) in [
        ("/news/2023/05/launch/", "2023-05-01-x"),
        ("/news/2021/06/whats-new/", "b"),
        ("/news/2022/06/whats-new/", "c"),
    ] {
        let site = project(&[
            ("hugo.toml", "[permalinks]\nnews = '/:section/:year/:month/:slug/'"),
            ("content/a.md", &format!("[x]({link})")),
            ("content/news/2023-05-01-x/index.md", "---\nslug: launch\n---\n"),
            ("content/news/b.md", "---\ntitle: What's New\ndate: 2021-06-02\n---\n"),
            ("content/news/c.md", "+++\ntitle = \"What's New\"\ndate = 2022-06-02\n+++\n"),
        ]);
        assert!(page(&site, "a/").contains(&format!("news/{folder}/index.html")), "{link}");
    }
}

#[test]
fn a_url_means_what_a_browser_makes_of_it_in_the_tools_own_site() {
    for (config, content, from, link, to) in [
        ("astro.config.mjs", "src/content/docs", "a", "/x/netrecon/", "../x/net.recon/"),
        ("docusaurus.config.js", "docs", "x/y/index", "./net.recon", "../net.recon/"),
        ("hugo.toml", "content", "x/a", "../", "../"),
    ] {
        let [page_file, target, index] =
            [from, "x/net.recon", if config == "hugo.toml" { "x/_index" } else { "x/index" }]
                .map(|name| format!("{content}/{name}.md"));
        let site =
            project(&[(config, ""), (&page_file, &format!("[a]({link})")), (&target, "b"), (&index, "c")]);
        let html = page(&site, &format!("{}/", from.trim_end_matches("/index")));
        assert!(html.contains(&format!("href=\"{to}index.html\"")), "{config}: {html}");
    }
}

#[test]
fn urls_in_expressions_are_found_or_reported_once() {
    let table = "<table>\n    <tr><td>\n        <img\n          src={require(\"./a.png\").default}\n        />\n    </td></tr>\n</table>\n";
    for (text, count) in [
        (table, 1),
        ("<Images all={[import('./a.png'), import('./b.png')]} />", 2),
        ("export const at = './a.png'\n\n<img src={at} />", 1),
    ] {
        let site = project(&[
            (DOCUSAURUS_PAGE.0, ""),
            (DOCUSAURUS_PAGE.2, text),
            ("docs/a.png", ""),
            ("docs/b.png", ""),
        ]);
        let notes = Vec::from_iter(text.starts_with("<Images").then_some("unsupported"));
        assert_eq!((page(&site, "page/").matches("<img").count(), rules(&site)), (count, notes), "{text}");
    }
    check_in(MDX_PAGE, "<a href={SITE.URL}>a</a>\n", &[], &["SITE"], &["computed"]);
}

#[test]
fn starlight_leaves_a_link_to_a_sibling_to_the_browser() {
    let [from, to] = ["a", "x"].map(|name| format!("src/content/docs/x/{name}.md"));
    let site = project(&[("astro.config.mjs", ""), (&from, "[b](../x/)"), (&to, "c")]);
    assert!(page(&site, "x/a/").contains("href=\"../x/index.html\""), "{}", page(&site, "x/a/"));
}

#[test]
fn hugos_urls_are_followed() {
    let links = "[a](/Salt-Pepper) [b](/oven/) [c]({{% relref yeast %}}) [d](../slow-bread/) ![e](e.png)";
    let files = [
        ("hugo.toml", "[permalinks]\nblog = '/blog/:slug/'\n"),
        ("content/blog/p.md", &format!("---\nslug: other\n---\n{links}")),
        ("content/blog/p/e.png", ""),
        ("content/blog/q.md", "---\ntitle: Slow bread\n---\nText"),
        ("content/Salt & Pepper.md", "Text"),
        ("content/oven.en.md", "Text"),
        ("content/deep/_index.en.md", "Depth"),
        ("content/deep/yeast.md", "Text"),
    ];
    check_messages(&files, &[]);
    assert!(page(&project(&files), "deep/").contains("Depth"));
}

#[test]
fn a_ref_is_looked_for_beside_its_bundle_and_may_have_a_line_of_its_own() {
    let text = "[a]({{% relref \"x/y.md\" %}}) [b]({{% relref\n\"z\" %}})";
    let others = ["content/a/x/y.md", "content/b/x/y.md", "content/b/z.md"].map(|name| (name, "Text"));
    check_messages(
        &[&others[..], &[(HUGO_PAGE.0, HUGO_PAGE.1), ("content/a/p/index.md", text)]].concat(),
        &[],
    );
}
