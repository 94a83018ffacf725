//! Line numbers, terminal transcripts, linked tabs, and the highlighting of templates and patterns.

use super::{assert_contains, native};

fn page(config: &str, markdown: &str) -> String {
    native(config, markdown, &[]).text("index.html").to_owned()
}

fn block(info: &str, code: &str) -> String {
    page("", &format!("```{info}\n{code}\n```"))
}

fn attributes<'a>(html: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!(" {name}=\"");
    html.split(&start).skip(1).map(|rest| rest.split('"').next().unwrap().trim_start()).collect()
}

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
    assert_eq!(attributes(&page("", shortcode), "data-line"), ["9", "10"]);
    for (info, count) in
        [("js", 1), ("js:no-line-numbers", 0), ("js linenums=\"0\"", 0), ("js {linenos=false}", 0)]
    {
        let html = page("line_numbers = true", &format!("```{info}\na\n```"));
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
fn githubs_names_for_languages_are_highlighted_like_their_file_extensions() {
    let code = |label: &str| {
        let site = native("", &format!("```{label}\nlet x = @\"a\"; // 1\n```"), &[]).passing_strict();
        site.text("index.html").split("<code>").nth(1).unwrap().split("</code>").next().unwrap().to_owned()
    };
    for (name, extension) in
        [("csharp", "cs"), ("python3", "py"), ("fsharp", "fsi"), ("objc", "m"), ("plpgsql", "sql")]
    {
        assert_eq!(code(name), code(extension), "{name}");
    }
}

#[test]
fn the_output_in_a_transcript_is_not_highlighted() {
    let html = block("console", "$ tide\nfor now, it can't\n$ echo");
    assert_contains(
        &html,
        &["<span class=\"output\">for now, it can't</span>", "<span class=\"f\">echo</span>"],
    );
}

#[test]
fn a_comment_between_commands_is_not_output() {
    let html = block("sh", "# One\n$ cat a\n# Two\n\n# Three\n$ ls");
    assert_contains(&html, &["\"c\"># One<", "\"output\"># Two<", "\"c\"># Three<"]);
}

#[test]
fn a_hash_in_a_shell_pattern_starts_no_comment() {
    for line in ["[[ $a =~ ^(b)#(c)$ ]]", "[[ $a =~ (#|b #c)<<d ]]", "[[ $a == @(b|#c)#d ]]"] {
        let html = block("bash", &format!("{line} && echo # real\nls"));
        assert_contains(&html, &["\"f\">echo</span> <span class=\"c\"># real</span>\n<span class=\"f\">ls"]);
    }
}

#[test]
fn a_template_tag_in_yaml_does_not_affect_the_next_line() {
    for line in [
        "a: {{ join \",\" .b }}",
        "a: x-{{ printf \"b: '%s\" .c }}",
        "a: \"{{ include \"b's\" . }}\"",
        "{{- if eq .a \"[\" }}",
        "{% if a == \",\" %}",
        "{{/* it, 's\n[ */}}",
        "a: {{ .b }}'s",
    ] {
        assert_contains(
            &block("yaml", &format!("{line}\ndepth: 3")),
            &["\n<span class=\"a\">depth</span>", "\"n\">3"],
        );
    }
}

#[test]
fn tabs_are_linked_by_their_key_or_by_the_site() {
    let group = |key: &str| {
        format!(
            "<Tabs{key}>\n<TabItem label=\"A\">\na\n</TabItem>\n<TabItem label=\"B\">\nb\n</TabItem>\n</Tabs>\n\n"
        )
    };
    let groups =
        [" ", " groupId=\"os\"", " syncKey={'pkg'}"].map(group).concat() + ":::tabs key:ab\n== A\na\n:::";
    let html = page("", &groups);
    assert_eq!(attributes(&html, "data-link"), ["os", "pkg", "ab"]);
    assert_eq!(
        (html.matches("assets/tabs-").count(), html.matches("type=\"radio\" name=\"_tabs").count()),
        (1, 7)
    );
    assert_eq!(attributes(&page("linked_tabs = true", &groups), "data-link"), ["", "os", "pkg", "ab"]);
    assert!(!page("", &group("")).contains("assets/tabs-"));
}

#[test]
fn an_npm_block_gets_tabs_for_other_package_managers() {
    let script = "npm i -D buoy\nnpm install\nnpm i -g buoy && npx buoy -D\nnpm run dev -- --open\nnpm audit";
    let site = native("", &format!("```sh npm2yarn\n{script}\n```"), &[]).passing_strict();
    assert_contains(
        &site.words("index.html").replace("&amp;", "&"),
        &[
            "npm npm i -D buoy",
            "Yarn yarn add --dev buoy yarn install yarn global add buoy && yarn dlx buoy -D yarn run dev --open npm audit",
            "pnpm pnpm add --save-dev buoy pnpm install pnpm add -g buoy && pnpm dlx buoy -D",
            "Bun bun add --dev buoy",
        ],
    );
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
fn a_language_in_braces_and_a_php_fragment_are_highlighted() {
    for info in ["{ .python }", "{#boat .ruby}", "php"] {
        assert_contains(&block(info, "print('ketch');"), &["<span class=\"s\">'ketch'"]);
    }
    assert_contains(&block("php", "<p><?= 'ketch' ?></p>"), &["\"a\">p<", "\"s\">'ketch'"]);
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
