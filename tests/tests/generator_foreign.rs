//! Blocks and calls of other tools, one page each: what is shown, and what is told.

use std::fs;

use site_gen::{BuildOptions, DemoMode, Silent, generate};

const HUGO: (&str, &str, &str) = ("hugo.toml", "title = 'Site'\n", "content/page.md");
const MKDOCS: (&str, &str, &str) = ("mkdocs.yml", "site_name: Site\n", "docs/page.md");
const VITEPRESS: (&str, &str, &str) = ("docs/.vitepress/config.js", "export default {}\n", "docs/page.md");

/// Builds a page of a tool's project: what its HTML has, what it hasn't, and a part of each message.
#[track_caller]
fn check(tool: (&str, &str, &str), markdown: &str, has: &[&str], lacks: &[&str], told: &[&str]) {
    let around = tempfile::tempdir().unwrap();
    let root = around.path().join("project");
    for (name, text) in
        [("templates/page.html", "{{ page.html | safe }}"), (tool.0, tool.1), (tool.2, markdown)]
    {
        let path = root.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let options = BuildOptions {
        demos: DemoMode::None,
        config_required: false,
        ..BuildOptions::new(root.join("site.toml"))
    };
    let site = generate(&options, &Silent).unwrap();
    let html = String::from_utf8(site.output.files["page/index.html"].to_vec()).unwrap();
    has.iter().for_each(|part| assert!(html.contains(part), "no {part} in {html}"));
    lacks.iter().for_each(|part| assert!(!html.contains(part), "{part} in {html}"));
    let messages: Vec<&str> =
        site.report.diagnostics.iter().map(|problem| problem.message.as_str()).collect();
    let is_told =
        messages.len() == told.len() && messages.iter().zip(told).all(|(said, part)| said.contains(part));
    assert!(is_told, "{messages:?}");
}

/// The heading that stands over a page, as the pieces of its document, and its title.
fn heading(markdown: &str, has_macros: bool) -> (String, String) {
    use site_gen::parse::{Dialect, ParseOptions, parse};
    let options =
        ParseOptions { dialect: Dialect { has_macros, ..Dialect::default() }, ..ParseOptions::default() };
    let document = parse(&site_gen::source::SourcePath::new("page.md"), markdown, options);
    (format!("{:?}", document.title_pieces), document.title)
}

#[test]
fn a_fence_right_under_a_tag_is_a_fence() {
    let drawn = "<center>\n```mermaid\ngraph LR\nA-->B\n```\n</center>\n";
    check(MKDOCS, drawn, &["<svg", "</center>"], &["```"], &[]);
    let in_tab = format!("=== \"One\"\n\n    {}", drawn.replace('\n', "\n    "));
    check(MKDOCS, &in_tab, &["<svg"], &["```"], &[]);
    check(MKDOCS, "<pre>\n```\nas written\n```\n</pre>\n", &["```\nas written"], &[], &[]);
}

#[test]
fn a_tab_with_a_language_holds_code_unless_it_is_said_to_hold_text() {
    let tabs = |pane: &str, tab: &str| {
        format!(
            "{{{{< tabpane {pane} >}}}}\n  {{{{< tab header=\"File:\" disabled=true />}}}}\n  {{{{< tab {tab} >}}}}\n    \
             *one* <two>\n  {{{{< /tab >}}}}\n{{{{< /tabpane >}}}}\n\n**after**\n"
        )
    };
    for (pane, tab) in
        [("", "header=A lang=text"), ("lang=text", "header=A"), ("langEqualsHeader=true", "Text")]
    {
        check(
            HUGO,
            &tabs(pane, tab),
            &[">*one* &lt;two&gt;", "File:", "<strong>after"],
            &["<em>", "{{"],
            &[],
        );
    }
    check(HUGO, &tabs("text=true", "header=A lang=en").replace(" <two>", ""), &["<em>one"], &["<pre"], &[]);
}

#[test]
fn a_comment_is_never_published() {
    let long = "hidden\n\n```\nhidden\n```\n".repeat(1_000);
    for inside in ["hidden", &long] {
        let text = format!("before {{{{< comment >}}}}{inside}{{{{< /comment >}}}} after\n");
        check(HUGO, &text, &["before", "after"], &["hidden"], &[]);
    }
}

#[test]
fn a_page_shows_the_values_of_its_front_matter() {
    let head = "---\ntitle: Votes\ndescription: A *few* <b>\nparams: {nodes: {most: 5}}\n---\n";
    let text = format!("{head}{{{{< param description >}}}} of {{{{% param \"nodes.most\" %}}}}\n");
    check(HUGO, &text, &["A *few* &lt;b&gt; of 5"], &[], &[]);
    check(
        HUGO,
        "Of {{% param nodes %}}\n",
        &[],
        &["param"],
        &["`param` is for another tool, and isn't shown"],
    );
    check(VITEPRESS, &format!("{head}On {{{{ $frontmatter.title }}}}.\n"), &["On Votes."], &[], &[]);
    assert!(heading(&format!("{head}# {{{{ $frontmatter.title }}}}\n"), true).0.contains("Votes"));
}

#[test]
fn a_link_with_an_unknown_part_is_text_and_told_once() {
    for link in [
        "[*source*][s]\n\n[s]: <{{% param repo %}}/tree/x>",
        "[*source*][s]\n\n[s]:\n  <{{% param repo %}}/tree/x>",
        "[*source*]({{< repo >}}/tree/x)",
        "The <a href=\"{{< repo >}}/tree/x\">*source*</a>",
    ] {
        check(HUGO, link, &["<em>source</em>"], &["<a", "</a", "tree", "\u{2063}"], &["shortcode"]);
    }
}

#[test]
fn nothing_is_told_where_nothing_is_lost() {
    check(HUGO, "{{< row gap=2 >}}\nwords\n{{< /row >}}\n", &["words"], &["row"], &[]);
    check(HUGO, "{{< row who=Ann >}}\nwords\n{{< /row >}}\n", &["words"], &[], &["only its text"]);
    check(HUGO, "Version {{< newest >}}\n", &[], &[], &["isn't shown"]);
}

#[test]
fn an_address_in_html_is_escaped_once() {
    for tag in [
        "<iframe src=\"https://a.org/?b=1&amp;c=2\"></iframe>",
        "<a href=\"https://a.org/?b=1&amp;c=2\">a</a>",
    ] {
        check(MKDOCS, tag, &["href=\"https://a.org/?b=1&amp;c=2\""], &["&amp;amp;"], &[]);
    }
}

#[test]
fn the_title_of_a_hero_stands_over_its_page() {
    let text = "---\ntitle: Relay\nhero:\n  title: Messages arrive\n  tagline: Even late\n---\n";
    let (over, title) = heading(text, false);
    assert!(over.contains("Messages arrive") && title == "Relay", "{over} {title}");
    check(MKDOCS, text, &["Even late"], &["<strong>"], &[]);
}

#[test]
fn diagrams_may_have_names_of_several_words_and_edges_on_the_next_line() {
    let sequence = "```mermaid\nsequenceDiagram\nparticipant Old leader\nOld leader->>+Log store: x y\n\
                    Note over Old leader, Log store: z\ndeactivate Log store\n```\n";
    check(MKDOCS, sequence, &[">Old leader</text>", ">Log store</text>", ">x y</text>"], &["\u{1}"], &[]);
    let lost = "```mermaid\nsequenceDiagram\nactor A as The voter\nloop a b\nA-x New leader : no vote\nA--xNew leader: again\nA--xJörg: too\nend\n```\n";
    check(MKDOCS, lost, &[">The voter</text>", ">New leader</text>", ">no vote</text>"], &["\u{1}"], &[]);
    check(MKDOCS, "```mermaid\nflowchart TB\na\n--> b\n  -.-> c\n```\n", &[">c</text>"], &[], &[]);
}

#[test]
fn formulas_may_have_bare_labels_and_the_names_of_tex() {
    check(MKDOCS, r"$$\tag*{A1} x$$", &["<mtext>A1</mtext></"], &[], &[]);
    check(MKDOCS, r"$$\begin{aligned} x &= 1 \tag*{A1} \\ y &= 2 \end{aligned}$$", &["<mtext>A1<"], &[], &[]);
    check(MKDOCS, r"$$\TeX \LaTeX \KaTeX$$", &[">TeX<", ">LaTeX<", ">KaTeX<"], &[], &[]);
}

#[test]
fn one_cause_is_told_to_people_once() {
    let around = tempfile::tempdir().unwrap();
    let root = around.path().join("project");
    for (name, text) in [
        ("mkdocs.yml", "site_name: Site\nplugins: [macros]\nnav:\n  - index.md\n  - cli/README.md\n"),
        ("templates/starter/index.html", "What the project hands to its own users."),
        (
            "docs/index.md",
            "# A\n\n[a](cli/a.md) [b](cli/b.md) [c](cli/)\n\n<a href=\"{{ s.url }}\">{{ s.name }}</a>\n",
        ),
    ] {
        fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
        fs::write(root.join(name), text).unwrap();
    }
    let options = BuildOptions { config_required: false, ..BuildOptions::new(root.join("site.toml")) };
    let told = site_gen::check::once_a_kind(&generate(&options, &Silent).unwrap().report.diagnostics);
    let mut rules: Vec<_> = told.iter().map(|problem| problem.rule).collect();
    rules.sort_unstable();
    assert_eq!(rules, ["dead-link", "unsupported"], "{told:#?}");
}
