//! Tests that mistakes are reported with their location and their root cause.

use site_gen::Severity;

use super::{Project, built, line};

const HOME: (&str, &str) = ("content/index.md", "# Home\n");

#[test]
fn a_malformed_summary_entry_is_reported_at_its_line() {
    let summary = "# Summary [draft]\n\n- [Start](start.md)\n- [High tide](high tide.md)\n- [Ebb](ebb.md\n- [Flood] (flood.md)\n\
                   - Neap](neap.md)\n- [Later]()\n- [`a[0](x)`](start.md)\n\n<!--\n- [Old](old.md\n-->\n";
    let site = built(&[
        ("book.toml", "[book]\ntitle = \"T\"\n"),
        ("src/SUMMARY.md", summary),
        ("src/start.md", "# Start\n"),
    ]);
    let malformed: Vec<_> =
        site.problems().iter().filter(|problem| problem.message.contains("not a valid link")).collect();
    assert_eq!(malformed.iter().map(|problem| line(problem)).collect::<Vec<_>>(), [4, 5, 6, 7]);
    assert!(
        malformed
            .iter()
            .all(|problem| problem.file.ends_with("SUMMARY.md") && problem.severity == Severity::Warning)
    );
    assert!(malformed[0].hint.as_ref().unwrap().contains("(<high tide.md>)"));
}

#[test]
fn an_invalid_language_tag_is_a_warning_with_a_suggestion() {
    for (tag, hint) in [
        ("uk.", "`uk`?"),
        ("pt_BR.UTF-8", "`pt-BR`?"),
        ("English", "`en`?"),
        ("jp", "`ja`?"),
        ("en--US", "such as"),
    ] {
        let site = built(&[("site.toml", &format!("title = \"T\"\nlanguage = \"{tag}\"\n")), HOME]);
        let problem = site.problem(&format!("`{tag}` is not a valid language tag"));
        assert_eq!((problem.severity, line(problem)), (Severity::Warning, 2));
        assert!(problem.hint.as_ref().unwrap().contains(hint), "{problem:?}");
    }
    for tag in ["en", "pt-BR", "zh-Hant-TW", "es-419", "ast", "de-CH-1996", "pt_BR"] {
        built(&[("site.toml", &format!("language = \"{tag}\"\n")), HOME]).passing_strict();
    }
    let site = built(&[("site.toml", ""), ("content/index.md", "---\nlang: uk.\n---\n# Home\n")]);
    assert_eq!(line(site.problem("not a valid language tag")), 2);
}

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
        let site = built(&[(file, text), HOME]);
        let found = site.problem(code).place.as_ref().unwrap();
        assert_eq!((found.line, found.column), place, "{text}");
        assert_eq!(site.0.report.errors(), 1, "{:#?}", site.problems());
    }
}

#[test]
fn a_lookalike_in_a_string_is_not_blamed() {
    let site = built(&[("site.toml", "title = \"A\u{a0}“B”\" oops\n"), HOME]);
    assert!(!site.problem("invalid TOML").message.contains("U+"));
}

#[test]
fn outputs_that_differ_only_in_case_are_reported() {
    for (files, expected) in [
        (&[("content/API.md", "# A\n"), ("content/api/README.md", "# B\n")][..], "API/index.html"),
        (&[("content/API.md", "# A\n"), ("content/api/a.md", "# B\n")], "API/index.html"),
        (&[("content/guide.md", "---\naliases: [/Guide/]\n---\n# G\n")], "Guide/index.html"),
        (&[("content/a.md", "---\nslug: B\n---\n# A\n"), ("content/b.md", "# B\n")], "B/index.html"),
        (&[("content/LICENSE", "Text\n"), ("content/license.md", "# L\n")], "LICENSE"),
        (&[("content/LLMs.txt", "Text\n")], "the generated `llms.txt`"),
    ] {
        let project = Project::of(&[&[("site.toml", ""), HOME], files].concat());
        let site = project.built();
        let problems = site.of_rule("portable-name");
        assert_eq!(problems.len(), 1, "{files:?}: {problems:#?}");
        assert!(problems[0].message.contains(expected), "{problems:#?}");
    }
}

#[test]
fn a_failed_include_names_its_cause() {
    let project = Project::of(&[("site.toml", ""), (".env", ""), ("parts/a.md", ""), ("../other.md", "")]);
    project.write("large.txt", "a".repeat((1 << 20) + 1));
    project.write("latin.txt", b"caf\xE9");
    for (file, cause) in [
        ("gone.md", "it was not found"),
        (".gone", "it was not found"),
        (".env", "it is hidden"),
        ("parts", "it is not a file"),
        ("large.txt", "it is larger than 1 MiB"),
        ("latin.txt", "it cannot be read as text"),
        // The message doesn't reveal which files exist outside the project.
        ("../../other.md", "it is outside the project"),
        ("../../gone.md", "it is outside the project"),
    ] {
        project.write("content/index.md", format!("# Home\n\n{{{{#include {file}}}}}\n"));
        assert_eq!(
            project.built().problem("cannot include").message,
            format!("cannot include `{file}`: {cause}")
        );
    }
}

#[test]
fn the_printed_diagnostics_add_up_to_the_summary() {
    let pages = [("content/a.md", "# A"), ("content/b.md", "# B"), ("content/c.md", "# C")];
    let project = Project::of(&pages);
    project.write("site.toml", "rules.orphan-page = 'off'");
    project.write("_headers", "/:page/*\n  Basic-Auth: a:b\n");
    project.write("content/index.md", "# Home\n\n{{#include x.md}}\n\n{{#include y.md}}\n");
    let output = project.command(&["build", "--demos", "none"]).output().unwrap();
    let report = String::from_utf8(output.stderr).unwrap();
    assert_eq!((report.matches("error[").count(), report.matches("warning[").count()), (1, 1), "{report}");
    super::assert_contains(
        &report,
        &["4 errors, 2 warnings", "… and 3 more errors", "… and 1 more warning "],
    );
}
