//! Tests variables in pages, Liquid tags, and MkDocs macros.

use crate::support::Project;
use crate::support::migrated::{assert_reported, home, records};
use crate::support::minimal_theme::{
    HUGO_PAGE, MKDOCS_PAGE, VITEPRESS_PAGE, check, check_in, configured, heading, page, project, rules,
};
use crate::support::site_in_memory::{assert_contains, line, plain_page};
use crate::support::site_on_disk::build_files;

const STATEMENTS: &str = "extra: {release: 7, key: !ENV [KEY, zzhidden]}\nplugins:\n- macros:\n    include_dir: parts\n    \
    j2_block_start_string: '((%'\n    j2_block_end_string: '%))'\n";

const OTHERS: &str = "    j2_variable_start_string: '(('\n    j2_variable_end_string: '))'\n    \
    j2_comment_start_string: '((#'\n    j2_comment_end_string: '#))'\n";

fn with_delimiters(config: &str, page: &str) -> Project {
    let template = "---\nzzport (( release ))\n((# zzhidden #))\n((% if false %))zzhidden((% endif %))\n";
    Project::of(&[
        ("mkdocs.yml", config),
        ("docs/index.md", page),
        ("parts/a.txt", template),
        ("parts/b.md", "zzpart (( release )) ((# zzhidden #))\n"),
        ("parts/c.md", "zzhidden\n"),
    ])
}

#[test]
fn custom_delimiters_work_and_the_default_ones_are_text() {
    let page = "# A\n\nGet (( release )), not {{ release }}.\n\n```\n((% include 'a.txt' %))\n```\n\n\
        ((% include \"b.md\" %))\n\n((% if false %))\n((% include 'c.md' %))\n((% endif %))\n\n\
        ((% raw %))\n```\n((% include 'c.md' %)) (( release ))\n```\n((% endraw %))\n";
    let project = with_delimiters(&format!("{STATEMENTS}{OTHERS}"), page);
    project.build(&["--strict"]);
    let html = project.text("index.html");
    for text in ["Get 7, not {{ release }}.", "zzport 7", "zzpart 7", "%)) (( release ))"] {
        assert!(html.contains(text), "{text} in {html}");
    }
    assert!(!html.contains("raw %"));
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
}

#[test]
fn what_is_not_expanded_is_reported_with_its_line() {
    let page = "# A\n\n(( key ))\n\n```\n((% include 'gone.txt' %))\n```\n";
    let project = with_delimiters(&format!("{STATEMENTS}{OTHERS}"), page);
    let records = records(&project.try_build(&[]));
    for (text, line) in [("(( key ))", 3), ("gone.txt", 6)] {
        let found = records.iter().find(|it| it["message"].as_str().is_some_and(|it| it.contains(text)));
        assert!(found.is_some_and(|it| it["line"] == line && it["severity"] == "warning"), "{records:?}");
    }
    assert_eq!(project.files_with("zzhidden"), [""; 0]);
}

#[test]
fn custom_statements_work_with_default_variables() {
    let page = "# A\n\nGet {{ release }}. ((% raw %)){{ other }} {{ release }}((% endraw %))\n\n```\n((% include 'gone.txt' %))\n```\n";
    let project = with_delimiters(STATEMENTS, page);
    assert_reported(&project.build(&["--strict"]), &["note[", "index.md", "gone.txt"]);
    assert!(project.text("index.html").contains("<p>Get 7. {{ other }} {{ release }}</p>"));
}

#[test]
fn a_raw_tag_is_shown_and_reported_unless_it_is_part_of_a_block() {
    for text in [
        "Start with {% raw %} here.",
        "{% endraw %}",
        "Put {% raw %} and {% endraw %} around it.",
        "First {% endraw %} {{ a }} {% raw %} last.",
    ] {
        let site = plain_page(text);
        assert_contains(&site.words("index.html"), &[text]);
        assert_eq!(line(site.problem("is shown as plain text")), 3, "{text}");
    }
    let blocks =
        plain_page("Use `{% raw %}`: {% raw %}{% if a %}{% endraw %}\n\n{% raw %}\nText.\n{% endraw %}");
    assert_contains(&blocks.passing_strict().words("index.html"), &[": {% if a %} Text."]);
}

#[test]
fn a_parameter_comes_from_the_page_then_the_nearest_cascade_then_the_site() {
    let text = "[{{< param a >}} {{< param b >}} {{< param c >}} {{< param d >}} {{< param e >}}]\n";
    let site = build_files(&[
        ("hugo.toml", "[params]\nd = 'site'\ne = 'site'\n[cascade.params]\nc = 'config'\nd = 'config'\n"),
        (
            "content/_index.md",
            "---\ncascade:\n- { target: { path: /other/** }, e: other }\n- { b: home, c: home }\n---\n",
        ),
        ("content/s/_index.md", "---\ncascade:\n  params: { a: section, B: section }\n---\n"),
        ("content/s/p.md", &format!("---\na: page\n---\n{text}")),
    ]);
    assert!(site.text("s/p/index.html").contains("[page section home config site]"), "{:?}", site.report);
}

#[test]
fn liquid_links_variables_and_code_are_evaluated_outside_raw_blocks() {
    let page = "---\ntitle: Home\nport: Leith\n---\n1. TOC\n{:toc}\n\n\
        [One]({{ site.baseurl }}{% link b.md %}) [Two]({{ '/b.html' | relative_url }}) {{ site.boat }} in {{ page.port }}\n\n\
        {% raw %}`{{ site.boat }}`{% endraw %}\n\n{% highlight text %}\n*code*\n{% endhighlight %}\n\n\
        {: .warning }\nRocks.\n\nClear.";
    let (_, html) =
        home(&[("_config.yml", "baseurl: /base\nboat: Tern"), ("index.md", page), ("b.md", "---\n---\n# B")]);
    assert_contains(
        &html,
        &["b/index.html\">One<", "b/index.html\">Two<", "Tern in Leith", "{{ site.boat }}", "*code*"],
    );
    assert_contains(&html.replace('\n', ""), &["Warning</p><p>Rocks.</p></div><p>Clear."]);
    assert!(!html.contains("TOC"));
}

#[test]
fn the_tags_of_kramdowns_extensions_are_not_shown() {
    let page =
        "---\n---\n{::options parse_block_html=\"true\" /}\n\nA {::nomarkdown}<b>buoy</b>{:/} and `{:/}`.";
    let (project, html) = home(&[("_config.yml", ""), ("index.md", page)]);
    assert_contains(&html, &["<p>A <b>buoy</b> and <code>{:/}</code>.</p>"]);
    assert!(!html.contains("options"));
    assert_reported(&project.build(&[]), &["note[", "`{::options}`"]);
}

#[test]
fn a_page_shows_the_values_of_its_front_matter() {
    let head = "---\ntitle: Votes\ndescription: A *few* <b>\nparams: {nodes: {most: 5}}\n---\n";
    let text = format!("{head}{{{{< param description >}}}} of {{{{% param \"nodes.most\" %}}}}\n");
    check_in(HUGO_PAGE, &text, &["A *few* &lt;b&gt; of 5"], &[], &[]);
    check_in(
        HUGO_PAGE,
        "Of {{% param nodes %}}\n",
        &[],
        &["param"],
        &["finds no text or number for `nodes`"],
    );
    check_in(VITEPRESS_PAGE, &format!("{head}On {{{{ $frontmatter.title }}}}.\n"), &["On Votes."], &[], &[]);
    assert!(heading(&format!("{head}# {{{{ $frontmatter.title }}}}\n"), true).0.contains("Votes"));
}

#[test]
fn braces_between_raw_and_its_end_are_meant() {
    let tool = (MKDOCS_PAGE.0, "plugins: [macros]\n", MKDOCS_PAGE.2);
    check_in(tool, "{% raw %}{{ a }}{% endraw %}\n\n{{ b }}\n", &["{{ a }}"], &["raw"], &["macro"]);
}

#[test]
fn values_of_the_configuration_and_shortcodes_that_only_say_them_are_filled_in() {
    let hugo = project(&[
        ("hugo.toml", "[params]\nversion = '1.2'\n"),
        ("layouts/shortcodes/tag.html", "{{/* why */}}v{{- .Site.Params.version -}}\n"),
        ("layouts/shortcodes/runs.html", "{{ now }}"),
        (
            "content/index.md",
            "{{< param version >}} `{{< tag >}}` {{< runs >}}\n\n```\nget {{< tag >}}\n```\n",
        ),
    ]);
    let mkdocs = project(&[
        ("mkdocs.yml", "plugins: [macros]\nextra: {version: '1.2', tag: v1.2}\n"),
        ("docs/index.md", "{{ version }} `{{tag}}` {{ runs }}\n\n```\nget {{ tag }}\n```\n"),
    ]);
    for site in [hugo, mkdocs] {
        let html = page(&site, "");
        assert!(html.contains("1.2 <code>v1.2</code>") && html.contains("get v1.2"), "{html}");
        assert_eq!(site.report.diagnostics.len(), 1, "{:?}", site.report.diagnostics);
    }
}

#[test]
fn macros_are_reported_but_not_in_code_and_not_the_anchors_that_they_might_make() {
    let config = ("mkdocs.yml", "plugins:\n- macros");
    let site =
        configured(config, "[a](#made)\n\n{{ table }}\n\n<p>{% show x %}</p>\n\nSince <LAST_VERSION>.");
    assert_eq!(rules(&site), ["unsupported"; 3]);
    assert_eq!(rules(&configured(config, "`{{ a }}` $x^{{2}}$\n\n```\n{% b %}\n```")), [""; 0]);
    check("Write {{ name }} there.", &["{{ name }}"], &[], &[]);
}
