//! Tests configuration files that cannot be parsed.

use crate::support::samples::HOME_PAGE;
use crate::support::site_in_memory::built;
use crate::support::site_on_disk::build_files;

#[test]
fn a_lookalike_character_is_named_once_at_its_column() {
    for (file, text, code, place) in [
        ("site.toml", "title\u{a0}= \"T\"\n", "U+00A0", (1, 6)),
        ("site.toml", "title = \"T\"\nfooter =\u{a0}\"F\"\n", "U+00A0", (2, 9)),
        ("site.toml", "one_page = true\u{a0}\n", "U+00A0", (1, 16)),
        ("site.toml", "\u{200b}title = \"T\"\n", "U+200B", (1, 1)),
        ("site.toml", "title = “T”\n", "U+201C", (1, 9)),
        ("book.toml", "[book]\ntitle\u{a0}= \"T\"\n", "U+00A0", (2, 6)),
        ("mkdocs.yml", "site_name:\u{a0}T\n", "U+00A0", (1, 11)),
        ("content/a.md", "+++\ntitle\u{a0}= \"T\"\n+++\n", "U+00A0", (2, 6)),
    ] {
        let site = built(&[(file, text), HOME_PAGE]);
        let found = site.problem(code).place.as_ref().unwrap();
        assert_eq!((found.line, found.column), place, "{text}");
        assert_eq!(site.0.report.errors(), 1, "{:#?}", site.problems());
    }
}

#[test]
fn a_lookalike_in_a_string_is_not_blamed() {
    let site = built(&[("site.toml", "title = \"A\u{a0}“B”\" oops\n"), HOME_PAGE]);
    assert!(!site.problem("invalid TOML").message.contains("U+"));
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_configuration_that_cannot_be_parsed_stops_the_build() {
    for (name, text, place) in [
        ("mkdocs.yml", "site_name: A\nnav:\n  - Zed: first: z.md\n", ":3:"),
        ("mkdocs.yml", "- site_name\n", ":1:1"),
        ("zensical.toml", "[project]\nsite_name = \n", ":2:13"),
        ("book.toml", "[book]\ntitle = 'A\n", ":2:"),
        ("hugo.json", "{\n  \"title\" 1\n}", ":2:11"),
        ("config/_default/params.yaml", "a: 1\nb: \"c\" d\n", ":2:"),
        ("_config.yml", "a: 1\nb: c: d\n", ":2:"),
        ("netlify.toml", "[[redirects]\n", ":1:"),
        ("content/.vitepress/config.js", "export default {\n  srcExclude: ['a.md'\n}\n", ":3:1"),
        ("sidebars.js", "export default { a: ['b] }\n", ":1:22"),
        ("content/_category_.json", "{\n  \"label\": \"A\" \"b\"\n}", ":2:"),
    ] {
        build_files(&[(name, text), ("content/index.md", "# Home\n")])
            .assert_refused(&[&format!("{name}{place}")]);
    }
    let broken = "docs_dir: text\nnav: [\n";
    build_files(&[("docs/mkdocs.yml", broken), ("docs/text/index.md", "")])
        .assert_refused(&["docs/mkdocs.yml"]);
    build_files(&[("mkdocs.yml", broken), ("site.toml", "[rules]\nconfig = 'off'\n"), ("docs/index.md", "")])
        .assert_refused(&["mkdocs.yml"]);
}

#[test]
fn valid_configuration_and_files_of_other_programs_do_not_stop_the_build() {
    let config = "---\nsite_name: !!str Ferry\nplugins: [\n  search,\n]\n2020: .inf\nx:\n  'a': !!python/name:b.c\n  d: !!python/object/apply:e {\n    f: 1 }\n  g: [!ENV H]\n  i: !ENV [J, false] # k\n";
    let site = build_files(&[
        ("mkdocs.yml", config),
        ("config.yml", "{{ template }}: [\n"),
        ("docs/index.md", "# Home\n"),
    ]);
    assert!(site.text("index.html").contains("Ferry"));
    let report = &site.report;
    assert!(report.len() == 1 && report[0].contains("ignored: `2020` (line 6), `x` (line 7);"), "{report:?}");
}
