//! A site's own grammars.

use site_gen::internal::Builder;
use site_gen::{BuildOptions, Severity, Silent};

use crate::support::Project;
use crate::support::site_in_memory::{assert_contains, line, native};

const CONFIG: &str = "syntaxes = ['knots.sublime-syntax']";

const FILE: &str = "knots.sublime-syntax";

const GRAMMAR: &str = "name: Knots
file_extensions: [knot, yaml]
scope: source.knot
contexts:
  main:
    - match: tie
      scope: keyword.knot
";

#[test]
fn a_grammar_is_found_by_name_extension_or_alias_and_takes_precedence() {
    for label in ["knots", "KNOT", "bowline.knot", "yaml", "yml"] {
        let page = format!("```{label}\ntie <rope>\n```\n\n```rust\nlet tie;\n```");
        let site = native(CONFIG, &page, &[(FILE, GRAMMAR)]).passing_strict();
        assert_contains(site.text("index.html"), &["\"k\">tie</span> &lt;rope&gt;", "\"k\">let</span> tie"]);
    }
}

#[test]
#[ignore = "slow: links all built-in grammars"]
fn a_grammar_can_embed_a_built_in_one() {
    let grammar = format!("{GRAMMAR}    - include: scope:source.json\n");
    let site = native(CONFIG, "```knot\ntie 12\n```", &[(FILE, &grammar)]).passing_strict();
    assert_contains(site.text("index.html"), &["\"k\">tie<", "\"n\">12<"]);
}

#[test]
fn an_edited_grammar_takes_effect_in_cached_builds() {
    let site = Project::of(&[("site.toml", CONFIG), ("content/index.md", "# A\n\n```knot\ntie rope\n```")]);
    let options = BuildOptions { cache: Some(site.join("../cache")), ..site.options() };
    let mut builder = Builder::default();

    for keyword in ["tie", "rope"] {
        site.write(FILE, GRAMMAR.replace("tie", keyword));
        site_gen::build(&options, &Silent).unwrap();
        assert_contains(&site.read("dist/index.html"), &[&format!("\"k\">{keyword}<")]);
        assert!(builder.generate(&site.options(), &Silent).unwrap().output == site.generate().output);
    }
}

#[test]
fn a_missing_or_invalid_grammar_is_an_error_that_names_its_file() {
    assert_eq!(native(CONFIG, "", &[]).problem(FILE).severity, Severity::Error);

    for (addition, reason, expected_line) in [
        ("    - match: a: b\n", "YAML", 8),
        ("    - match: (open\n", "regex", 8),
        ("    - include: hitch\n", "`hitch` is not defined", 8),
        ("    - include: scope:source.knot\n", "`main` includes itself", 5),
        ("extends: Ropes.sublime-syntax\n", "`extends`", 8),
    ] {
        let site = native(CONFIG, "```knot\ntie\n```", &[(FILE, &format!("{GRAMMAR}{addition}"))]);
        let error = site.problem(reason);
        assert!(error.file.ends_with(FILE));
        assert_eq!((error.severity, line(error)), (Severity::Error, expected_line), "{reason}");
    }
}
