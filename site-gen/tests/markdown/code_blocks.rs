//! Tests the titles, line numbers, marked lines, and copied text of code blocks.

use super::{attributes, block, home_html};
use crate::support::Project;
use crate::support::code_samples::with_keys_component;
use crate::support::generated::assert_shows;
use crate::support::minimal_theme::check;
use crate::support::samples::mdbook;
use crate::support::site_in_memory::{Built, assert_contains, assert_lacks};

#[test]
fn line_numbers_follow_the_fence_and_then_the_site() {
    for (info, first) in [
        ("js linenums", Some("1")),
        ("js linenums=\"9\"", Some("9")),
        ("{ .js linenums=\"4 2\" }", Some("4")),
        ("js showLineNumbers", Some("1")),
        ("js showLineNumbers startLineNumber=5", Some("5")),
        ("js:line-numbers=3 {1}", Some("3")),
        ("js {linenos=table,linenostart=7}", Some("7")),
        ("js title=\"about linenums\"", None),
        ("js", None),
    ] {
        assert_eq!(attributes(&block(info, "a\nb"), "data-line").first().copied(), first, "{info}");
    }
    let shortcode = "{{< highlight go \"linenos=true,linenostart=9\" >}}\na\nb\n{{< /highlight >}}";
    assert_eq!(attributes(&home_html("", shortcode), "data-line"), ["9", "10"]);
    for (info, count) in
        [("js", 1), ("js:no-line-numbers", 0), ("js linenums=\"0\"", 0), ("js {linenos=false}", 0)]
    {
        let html = home_html("line_numbers = true", &format!("```{info}\na\n```"));
        assert_eq!(
            (attributes(&html, "data-line").len(), html.matches("assets/code-").count()),
            (count, count),
            "{info}"
        );
    }
}

#[test]
fn only_the_commands_of_a_transcript_are_copied() {
    for (label, transcript, commands) in [
        ("console", "$ tide --now\nhigh\n\n$ tide -n\n> low", "tide --now\ntide -n"),
        ("bash", "# Check it\n$ tide\nhigh", "tide"),
        ("console", "$ tide \\\n    --now |\n  head\nhigh", "tide \\\n    --now |\n  head"),
        ("console", "$ tide \\\n  > log\nok", "tide \\\n  > log"),
        ("console", "$ cat <<'END' | sh\n$ one\nit's\nEND\ndone", "cat <<'END' | sh\n$ one\nit's\nEND"),
        ("console", "$ for a in b; do\n> echo $a\n> done\nb", "for a in b; do\necho $a\ndone"),
        ("console", "$ echo \"a\nb\"\na\nb", "echo \"a\nb\""),
        ("console", "$ echo it's\nout\n$ ls\na", "echo it's\nls"),
        ("shell-session", "ana@db:~/x$ ls\na\n[root@db etc]# id\n0\n(env) $ pip -V\n9", "ls\nid\npip -V"),
        ("console", "➜  dock git:(main) make test\nok\n➜  dock git:(fix/a) ✗ ls\na", "make test\nls"),
        (
            "zsh",
            "➜  ~ cd dock\n➜  dock ls -l\na\n➜ tide now\n➜ dock git:(main) id",
            "cd dock\nls -l\ntide now\nid",
        ),
        ("console", "% brew list\n100% done", "brew list"),
        ("console", "# apt update\nHit:1", "apt update"),
        ("console", "$ cat a\n# remark\n$ sudo -i\n# id\n0", "cat a\nsudo -i\nid"),
        ("pwsh-session", "PS C:\\x> dir `\n>> -Name\na", "dir `\n-Name"),
        ("doscon", "C:\\x>dir\na", "dir"),
        ("pycon", ">>> if a:\n...     b\n1", "if a:\n    b"),
    ] {
        let html = block(label, transcript);
        let entities = [("&quot;", "\""), ("&#39;", "'"), ("&lt;", "<"), ("&gt;", ">")];
        let copied = attributes(&html, "data-copy").concat();
        assert_eq!(
            entities.iter().fold(copied, |text, (from, to)| text.replace(from, to)),
            commands,
            "{transcript}"
        );
    }
    for (label, script) in [
        ("console", "# install it\nnpm install"),
        ("bash", "ls\n$ x"),
        ("sh", "/bin/tide # now"),
        ("php", "$ a"),
    ] {
        assert!(!block(label, script).contains("data-copy"), "{script}");
    }
}

#[test]
fn a_comment_between_commands_is_not_output() {
    let html = block("sh", "# One\n$ cat a\n# Two\n\n# Three\n$ ls");
    assert_contains(&html, &["\"c\"># One<", "\"output\"># Two<", "\"c\"># Three<"]);
}

#[test]
fn python_prompts_and_removed_lines_are_not_copied() {
    for (info, code, copied) in [
        ("python", ">>> if tide:\n...     sail()\nTrue", Some("if tide:\n    sail()")),
        ("py", "def sail():\n    '''\n    >>> sail()\n    '''", None),
        ("js", "row(); // [!code --]\nsail(); // [!code ++]", Some("sail();")),
        ("console del={1}", "$ row\n$ sail\nok", Some("sail")),
        ("js {1}", "row();", None),
    ] {
        assert_eq!(attributes(&block(info, code), "data-copy").first().copied(), copied, "{info}");
    }
}

#[test]
fn an_unlabeled_block_loses_its_prompts_only_if_it_has_nothing_but_commands() {
    for (info, code, copied) in [
        ("", "$ tide\n\n# Then\n$ sail \\\n  --north", Some("tide\nsail \\\n  --north")),
        ("", "$depth = 4;\nsail($depth);", None),
        ("", "$ marks the end\n^ marks the start", None),
        ("", "$ 12.50\n$  3.00", None),
        ("", "# Tides", None),
        ("text", "$ tide", None),
    ] {
        assert_eq!(attributes(&block(info, code), "data-copy").first().copied(), copied, "{code}");
    }
}

#[test]
fn a_text_block_states_the_width_at_which_it_is_displayed() {
    let line = "~".repeat(40);
    for (info, code, columns) in [
        ("", format!("a\n{line}   "), Some("40")),
        ("text", format!("<\t{line}"), Some("44")),
        ("text linenums=\"99\"", format!("{line}\na"), Some("48")),
        ("", "港".repeat(30), Some("50")),
        ("", line.repeat(5), Some("109")),
        ("", "~".repeat(19), None),
        ("sh", line, None),
    ] {
        assert_eq!(attributes(&block(info, &code), "data-columns").first().copied(), columns, "{code}");
    }
}

#[test]
fn a_language_can_have_a_prefix_that_hides_lines() {
    let page = "```python\n~setup()\n  ~indented()\nrun()\n```\n\n```python,hidelines=!!\n!!local()\n~flipped\n```\n\n```sh\n~/bin/go\n```";
    let words =
        mdbook("[output.html.code.hidelines]\npython = \"~\"\n", page).built().words("tides/index.html");
    assert_contains(&words, &["run()", "~flipped", "~/bin/go"]);
    assert!(["setup", "indented", "local"].iter().all(|hidden| !words.contains(hidden)), "{words}");
}

#[test]
fn a_cached_page_follows_a_new_prefix() {
    let project = mdbook("", "```python\n~setup()\nrun()\n```");
    let mut builder = site_gen::internal::Builder::default();
    let mut words =
        || Built(builder.generate(&project.options(), &site_gen::Silent).unwrap()).words("tides/index.html");
    assert!(words().contains("setup"));
    project.write("book.toml", "[book]\ntitle = \"Harbor\"\n[output.html.code.hidelines]\npython = \"~\"\n");
    assert!(!words().contains("setup"));
}

#[test]
fn the_title_of_a_code_block_sets_no_option() {
    let titles = [
        "GET /ports?tab=open",
        "a{2}",
        "a hl_lines=2",
        "a hidelines=x b",
        "a id=pier b",
        "a {#pier}",
        "a linenums b",
        "a npm2yarn b",
        "a twoslash b",
    ];
    let infos = titles
        .iter()
        .flat_map(|title| [format!("title=\"{title}\""), format!("title='{title}'"), format!("[{title}]")]);
    let site = with_keys_component(
        &Vec::from_iter(infos.map(|info| format!("```text {info}\nxebec\n// @ebb\n```"))).join("\n\n"),
    );

    let html = site.text("index.html");
    for title in titles {
        assert_eq!(html.matches(&format!("code-title\">{title}<")).count(), 3, "{title}");
    }
    assert_eq!(html.matches(">xebec\n// @ebb").count(), 3 * titles.len());
    assert_lacks(html, &["<mark", "class=\"tabs\"", "id=\"pier\""]);
}

#[test]
fn an_unmatched_quote_or_bracket_does_not_swallow_later_options() {
    for word in [r#"title="a\"b""#, r#"/"/ title="a""#, r"/\[/ title=a", "title=a[1"] {
        let site = with_keys_component(&format!("```text {word} {{1}}\nebb\n```"));
        assert_contains(site.text("index.html"), &["code-title\">a", "<mark class=\"line\""]);
    }
}

#[test]
fn a_prompt_may_follow_the_names_of_environments() {
    for prompt in [
        "(env)$ ",
        "(base) (env) $ ",
        "(env)ana@mill:~$ ",
        "[env] $ ",
        "(env) % ",
        "(env) C:\\mill>",
        "(env)PS> ",
    ] {
        let page = format!("# Mill\n\n```console\n$ start\n(2 rows) # done\n{prompt}grind\n```\n");
        assert_shows(&Project::of(&[("content/index.md", &page)]).generate(), "data-copy=\"start\ngrind\"");
    }
}

#[test]
fn a_code_block_shows_its_title() {
    for info in ["js title=\"a.js\"", "js [a.js]", "js {hl_lines=[9],filename=a.js}"] {
        check(&format!("```{info}\nx\n```\n"), &["code-title\">a.js<"], &[], &[]);
    }
    let nested = "=== \"A\"\n    ```js tab=\"a.js\"\n    x\n    ```\n=== \"B\"\n    b\n";
    check(nested, &["_tab-2-1\">a.js<", "_tab-1-2\">B<"], &["code-title"], &[]);
    check("```no_run\n# hidden\nrun();\n```\n", &["\"rust\""], &["hidden"], &[]);
}

#[test]
fn lines_of_code_are_marked_by_number_or_by_comment() {
    for block in [
        "{2}\na\nb",
        "text hl_lines=\"2\"\na\nb",
        "\na\n// highlight-next-line\nb",
        "\na\n# highlight-start\nb\n# highlight-end",
        "\na\nb <!-- [!code focus] -->",
    ] {
        check(&format!("```{block}\nc\n```\n"), &[">a\n<mark class=\"line\">b</mark>\nc\n<"], &[], &[]);
    }
    check("```text ins={2-99999999999}\na // [!code --]\nb\n```\n", &[">a</del>", ">b</ins>"], &[], &[]);
    check("```c {2}\n/* a\nb\n*/\n```\n", &["line\"><span class=\"c\">b</span></mark>"], &[], &[]);
}

#[test]
fn code_stays_as_it_is_written_but_for_instructions_to_twoslash() {
    check(
        "```text twoslash\ngone\n// ---cut---\nkept\n//---cut-start---\ngone\n// ---cut-end---\ntoo\n```",
        &["kept\ntoo"],
        &["gone"],
        &[],
    );
    check("import A from 'a'\n\n<A>\n  {`f('a');\ni--;`.trim()}\n</A>", &["<pre", "i--;"], &["‘"], &[]);
    check("```md\n<<< @/a.png\n```\n", &["@/a.png"], &["~~~"], &[]);
    check("```text twoslash\n// @noErrors\na\n```\n```text\n// @kept\n```", &["@kept"], &["noErrors"], &[]);
    check("{{< highlight text >}}\n~~~~~~~~\n{{< /highlight >}}\n\n*a*", &["~~~~~~~~", "<em>a"], &[], &[]);
    check(
        "{{< code a >}}\n\n*a*\n\n{{< code text >}}\nb\n{{< /code >}}",
        &["<em>a", "<pre"],
        &[],
        &["unsupported"],
    );
}

#[test]
fn an_arrow_may_stand_in_the_corner_of_a_drawing() {
    for arrow in ["→", "←", "↑", "↓", "►", "▼"] {
        check(&format!("```text\n{}─┐\n│─►\n```", arrow.repeat(3)), &[], &[], &[]);
    }
}
