//! Plain Markdown reads as it does on GitHub. An extension applies only where it is unmistakable, or else is reported.

use site_gen::Severity;

use crate::built::{Built, assert_contains, assert_lacks, line};
use crate::project::Project;

fn site(files: &[(&str, &str)]) -> Built {
    Project::of(&[&[("site.toml", "title = 'Orchard'\ntypography = false")], files].concat()).built()
}

/// Builds a native site whose home page has this text under its title.
fn page(markdown: &str) -> Built {
    site(&[("content/index.md", &format!("# Orchard\n\n{markdown}\n"))])
}

fn article(site: &Built) -> &str {
    site.text("index.html").split_once("<article").unwrap().1.split_once("</article>").unwrap().0
}

/// Asserts that each text, as a paragraph, is published unchanged and without a diagnostic.
#[track_caller]
fn assert_literal(texts: &[&str]) {
    let site = page(&texts.join("\n\n"));
    assert_contains(&site.words("index.html").replace("&quot;", "\""), texts);
    assert!(site.problems().is_empty(), "{:#?}", site.problems());
}

#[test]
fn braces_that_end_a_heading_are_text() {
    let headings = [
        ("GET /trees/{id}", "get-treesid"),
        ("interface{}", "interface"),
        ("Row {n}", "row-n"),
        ("up{job=api}", "upjobapi"),
        ("Rate {job=api}", "rate-jobapi"),
        ("Path ${HOME}", "path-home"),
        ("Length ${#rows}", "length-rows"),
        ("Status $? and ${#rows}", "status--and-rows"),
        ("$dir${#rows}", "dirrows"),
        ("Spread {...rest}", "spread-rest"),
        ("Block {#if ripe}", "block-if-ripe"),
    ];
    for (text, id) in headings {
        for markdown in [format!("## {text}"), format!("{text}\n---")] {
            let site = page(&markdown).passing_strict();
            assert_contains(article(&site), &[&format!("<h2 id=\"{id}\">"), &format!(">{text}<")]);
        }
    }
    let site = page("## Rye {#rye-id}\n\n## Oats{ #oats-id .wide data-x=1 }\n\n## $n${#count}");
    assert_contains(article(&site), &["id=\"rye-id\">Rye<", "id=\"oats-id\">Oats<", "id=\"count\"><math"]);
}

#[test]
fn a_heading_keeps_its_earlier_anchor() {
    let headings =
        "## GET /trees/{id}\n\n## Row {a}\n\n## Row {b}\n\n## Path ${#x}\n\n## https://a.org/__b__.py";
    let old = ["get-trees-id", "row", "row-1", "x", "httpsaorgbpy"];
    let links = old.map(|id| format!("[old](#{id})")).join(" ");
    let site = page(&format!("{headings}\n\n{links}")).passing_strict();
    for id in old {
        assert_eq!(article(&site).matches(&format!(" id=\"{id}\"")).count(), 1, "{id}");
    }
    assert_contains(article(&site), &["<h2 id=\"row-b\"><span id=\"row-1\">"]);
}

#[test]
fn braces_after_an_element_are_text_or_reported() {
    let labels = page("Query `up`{job=api} or **rate**{code=500}.").passing_strict();
    assert_contains(&labels.words("index.html"), &["up{job=api} or rate{code=500}."]);
    for markdown in ["Open `main`{.rs} first.", "## Files {.rs}", "{.rs}"] {
        let site = page(markdown).passing_strict();
        let note = site.problem("attributes in braces");
        assert_eq!((note.severity, line(note)), (Severity::Note, 3));
    }
}

#[test]
fn attributes_in_or_under_a_table_are_reported() {
    for last_line in ["| b {: .wide} |", "{.wide}"] {
        let site = page(&format!("| A |\n|---|\n| a |\n{last_line}")).passing_strict();
        assert_eq!(line(site.problem("attributes in braces")), 6);
    }
}

#[test]
fn escaped_braces_in_a_heading_are_text() {
    assert_contains(article(&page(r"## Step \{#one\}")), &["Step {#one}<", " id=\"one\""]);
}

#[test]
fn a_raw_tag_is_shown_and_reported_unless_it_is_part_of_a_block() {
    for text in [
        "Start with {% raw %} here.",
        "{% endraw %}",
        "Put {% raw %} and {% endraw %} around it.",
        "First {% endraw %} {{ a }} {% raw %} last.",
    ] {
        let site = page(text);
        assert_contains(&site.words("index.html"), &[text]);
        assert_eq!(line(site.problem("is shown as plain text")), 3, "{text}");
    }
    let blocks = page("Use `{% raw %}`: {% raw %}{% if a %}{% endraw %}\n\n{% raw %}\nText.\n{% endraw %}");
    assert_contains(&blocks.passing_strict().words("index.html"), &[": {% if a %} Text."]);
}

#[test]
fn a_shortcode_inside_a_name_is_not_an_emoji() {
    assert_literal(&[
        "std::thread::sleep",
        "user:id:42",
        "key:simple-auth:token",
        "2001:db8:1234:5::1",
        "{user}:id:{n}",
        "用户:id:名称",
    ]);
    let site = page("Done :tada: (:+1::tada:), 完成:tada: <code>:tada:</code>");
    assert_contains(&site.words("index.html"), &["Done 🎉 (👍🎉), 完成🎉 :tada:"]);
}

#[test]
fn variables_and_prices_are_not_formulas() {
    let texts = [
        "The host is $(PUMP_NAME).$(ZONE) here.",
        "The tag is ${PUMP}-$(date) or $(CC)$(FLAGS).",
        "Pass \"$@\" or \"$*\" to it.",
        "Join $dir$name and $HOME/$user.",
        "Print $name:$? at the end.",
        "Type '$' or '$' twice.",
        "The plans cost $, $$, $$$.",
        "The process $$ writes to /tmp/log.$$",
        "It costs $5-$7, or 5$/10$ abroad.",
        "价格从$5到10$不等，变量$HOME和$PATH。",
        "Pass $1 ${#rows} ~/.config/pump_rc $(CC)$(FLAGS) to it.",
        "Pass $1 $2 $3 $4 $5 $6 $7 $8 $9 $dir$name to it.",
        "滤芯是$3。\"$*\" is next.",
        "Pay $5-$7 for x^2 $(CC)$(FLAGS) today.",
        "Pay $3 + tax, then '$@'.",
        r"Pay $5 in C:\Users for Outer$Inner.",
    ];
    assert_literal(&texts);
    assert_contains(
        article(&page("Use ${#rows} or x^2 `$HOME`, $1 + `a$`.")),
        &[">$HOME</code>", ">a$</code>"],
    );
    assert_lacks(article(&page("Use ('$name') or `$HOME` `$HOME`: /bin `$HOME`.")), &["\\$"]);
    let with_macros = site(&[("macros.tex", ""), ("content/index.md", &texts[..5].join("\n\n"))]);
    assert_lacks(article(&with_macros), &["<math"]);
}

#[test]
fn a_formula_may_touch_the_text_around_it() {
    let texts = [
        r"当$n \ge 3$时",
        "需要$2f+1$台",
        "the $k$th",
        "the $(n+1)$st",
        r"5 $\mu$m",
        r"$10 \mu$m",
        "H$_2$O",
        r"3$\times$4",
        "at $(x,y)$?",
        "**$|V|$**",
        "$f$(x)",
        "an $n$-bit",
        "$s = \"a\"$",
        "so $$x + 1$$ is",
    ];
    for text in texts {
        let site = page(text).passing_strict();
        assert!(article(&site).contains("<math") && !site.words("index.html").contains('$'), "{text}");
    }
}

#[test]
fn common_commands_of_latex_are_rendered() {
    let formulas = [
        (r"\begin{split} a &= b \\ &= c \end{split}", "<mtable"),
        (r"\text{split} + 1", ">split<"),
        (r"\textcolor{red}{x} + 1", "mathcolor"),
        (r"\left< a, b \right> \bigl < c \bigr>", "⟨"),
        (r"\small x + {\Large y}", "<mi>y"),
        (r"a_1, \dotsc, \pmb{a} \cancelto{0}{x} \fbox{end}", "end"),
    ];
    for (tex, markup) in formulas {
        assert_contains(article(&page(&format!("$${tex}$$")).passing_strict()), &["<math", markup]);
    }
}

#[test]
fn a_formula_without_dollar_signs_is_reported() {
    for text in [
        r"\[ f_1 \le f_2 \]",
        r"So \(x^2\) grows.",
        r"So \\(\pi\\) is.",
        "\\begin{align}\na &= b\n\\end{align}",
    ] {
        let site = page(text);
        let problem = site.problem("not between dollar signs");
        assert_eq!((problem.rule, line(problem)), ("math", 3), "{text}");
    }
    let text = r"See \[1\], \[^2\], \(C:\Users\), `\(\pi\)` and $\begin{matrix}a\end{matrix}$.";
    assert!(page(text).problems().is_empty());
}

#[test]
fn a_table_may_start_directly_under_text() {
    for (first, prefix, rule) in
        [("", "", "--- | ---"), ("", "", ":-- | --:"), ("- ", "  ", "--|--"), ("> ", "> ", "--|--")]
    {
        let site =
            page(&format!("{first}The pumps:\n{prefix}Pump | Rate\n{prefix}{rule}\n{prefix}North | 40"));
        assert_contains(article(&site), &["The pumps:", ">Pump</th>", ">North</td>"]);
    }
    let mismatched = page("The pumps:\nPump | Rate | Age\n--- | ---");
    assert_contains(&mismatched.words("index.html"), &["The pumps: Pump | Rate | Age --- | ---"]);
}

#[test]
fn a_tab_may_follow_a_closing_fence() {
    for (prefix, end) in [("", "\t"), ("> ", " \t\r")] {
        let site = page(&format!("{prefix}```\n{prefix}open\n{prefix}```{end}\n{prefix}## Draining"));
        assert_contains(article(&site), &["<h2 id=\"draining\""]);
    }
}

#[test]
fn a_bare_url_is_linked_whole() {
    for url in ["https://a.org/pumps/__init__.py", "https://a.org/_a_/b", "https://a.org/*/b/*/c"] {
        let site = page(&format!("See {url}, or _at {url} too_."));
        assert_eq!(article(&site).matches(&format!(">{url}</a>")).count(), 2, "{}", article(&site));
    }
    let site = page("**https://a.org**, [b](https://b.org)_c_ and https://c.org，**要点**");
    assert_contains(article(&site), &["</a></strong>", "<em>c</em>", "<strong>要点</strong>"]);
}

#[test]
fn a_sentence_that_starts_like_a_container_keeps_its_words() {
    assert_literal(&[
        "??? nobody has checked the east pump",
        "!!! Never run both pumps at once.",
        "!!! warning signs were ignored",
        "!!! \"stop the pump\"",
        "??? see \"the log\"",
        "=== is \"strict\"",
        "/// Check the valve first",
    ]);
    assert_contains(&page("<--->").words("index.html"), &["&lt;---&gt;"]);
    let site = page("!!! warning Mind the gap\n\n    It is deep.\n\n??? Why two pumps?\n    One may fail.");
    assert_contains(article(&site), &["markdown-alert-warning", ">Mind the gap<", "<span>Why two pumps?<"]);
}

#[test]
fn the_first_line_keeps_its_characters() {
    for text in [
        "**Time complexity:** O(|V| + |E|)",
        "## Time: a history",
        "| Step | Cost |\n|-|-|\n| Build time | 5 s |\n| Run time | 2 s |",
    ] {
        let (first, later) = (page(text), page(&format!("Prose.\n\n{text}")));
        let shown = later.words("index.html").split_once("Prose. ").unwrap().1.to_owned();
        assert!(first.words("index.html").ends_with(&shown), "{text}: {}", first.words("index.html"));
    }
    let site = page("**Time:** 5 min | **Needs:** P(a | b), |V| | **Range:** [0, 1] | at 10:30");
    assert_contains(&site.words("index.html"), &["P(a | b), |V|", "[0, 1]", "at 10:30"]);
    assert_lacks(&site.words("index.html"), &["min |"]);
    let tight = page("**Time:** 5 min|**Range:** (0, 1\n**Level:** easy | **Status:** new");
    assert_lacks(&tight.words("index.html"), &["|"]);
}

#[test]
fn a_heading_after_a_section_is_not_the_title() {
    let built = site(&[
        ("content/notes.md", "## Plan\n\nWater at dawn.\n\n# Open questions\n\nWho pays?\n"),
        ("content/raw.md", "<div>\n  <h1>Pumps</h1>\n</div>\n\nTwo pumps.\n\n# License\n"),
        ("content/index.md", "## Draft 3\n\n# Irrigation\n\nText.\n"),
    ]);
    assert_contains(&built.words("notes/index.html"), &["Water at dawn. Open questions"]);
    assert_contains(&built.words("raw/index.html"), &["Two pumps. License"]);
    assert_contains(built.text("notes/index.html"), &["<title>Notes"]);
    assert!(
        built.words("index.html").trim_start().starts_with("Irrigation"),
        "{}",
        built.words("index.html")
    );
}

#[test]
fn a_call_in_a_template_is_reported() {
    let built = site(&[
        ("templates/components/since.md", "Added in <Pill text=\"2.0\" />."),
        ("templates/components/pill.html", "<span class=\"pill\">{{ text }}</span>"),
        ("templates/components/tip.md", "::: tip\nWrite `<Pill />`.\n:::"),
        ("content/index.md", "# Orchard\n\n{{< since >}}\n\n{{< tip >}}\n"),
    ]);
    let found = built.of_rule("template");
    assert_eq!((found.len(), line(found[0]), found[0].severity), (1, 3, Severity::Warning));
    assert_contains(&found[0].message, &["`Pill`", "since.md"]);
}

#[test]
fn an_undefined_component_in_a_title_is_treated_as_in_text() {
    let page = "# Orchard\n\n::: warning Careful <Since>2.1</Since>\nText.\n:::\n";
    let site = Project::of(&[(".vitepress/config.mts", "export default {}"), ("index.md", page)]).built();
    assert_contains(&site.words("index.html"), &["Careful 2.1"]);
    assert_eq!(line(site.problem("`<Since>`")), 3);
}

#[test]
fn a_closing_br_tag_breaks_the_line() {
    let site = crate::project::Project::of(&[("README.md", "# Home\n\none</br>two\n")]).generate();
    assert!(String::from_utf8_lossy(&site.output.files["index.html"]).contains("one<br>two"));
}
