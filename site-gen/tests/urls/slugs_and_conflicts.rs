//! Tests slugs, and pages or files that compete for one URL.

use site_gen::Severity::Note;
use site_gen::{Severity, Silent};

use crate::support::Project;
use crate::support::generated::{only, place};
use crate::support::minimal_theme::{has_page, page, project, rules, severities};
use crate::support::samples::{HOME_PAGE, sandbox};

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
        let project = Project::of(&[&[("site.toml", ""), HOME_PAGE], files].concat());
        let site = project.built();
        let problems = site.of_rule("portable-name");
        assert_eq!(problems.len(), 1, "{files:?}: {problems:#?}");
        assert!(problems[0].message.contains(expected), "{problems:#?}");
    }
}

#[test]
fn a_file_that_would_have_to_be_a_folder_is_reported_with_both_names() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n[l](LICENSE.md)\n"),
        ("content/LICENSE", "MIT"),
        ("content/LICENSE.md", "# Licence\n\n[home](README.md)\n"),
        ("content/assets", "not a folder"),
        ("content/old", "a file"),
        ("content/new.md", "---\naliases: [old/]\n---\n# New\n\n[l](LICENSE)\n"),
    ]);
    let checked = site_gen::internal::generate(&site.options(), &Silent).unwrap().report;
    let found: Vec<_> =
        checked.diagnostics.iter().filter(|diagnostic| diagnostic.rule == "same-url").collect();
    let files: Vec<_> = found.iter().map(|found| found.file.rsplit(['/', '\\']).next().unwrap()).collect();
    assert_eq!(files, ["LICENSE", "assets", "old"], "{found:#?}");
    assert!(found[0].message.contains("`LICENSE.md`"), "{found:#?}");
    assert!(found[2].message.contains("an alias of `new.md`"), "{found:#?}");
    assert!(site.build_to_disk().failed(false));
}

#[test]
fn a_slug_that_leads_out_is_an_error_at_its_line_and_nothing_is_written_there() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n[a](a.md)\n"),
        ("content/a.md", "---\ntitle: A\nslug: \"../../escaped/here\"\n---\n# A\n"),
    ]);
    let report = site.build_to_disk();
    let slug = only(&report, "front-matter");
    assert_eq!((slug.severity, place(slug)), (Severity::Error, (3, 1)));
    assert_eq!((report.files_written, site.join("escaped").exists()), (0, false));
}

#[test]
fn pages_that_share_a_url_in_their_own_tool_are_all_published() {
    let post = "---\nslug: report\n---\nText";
    let alias = ("content/a/_index.md", "---\naliases: [/2020]\n---\n");
    let site = project(&[
        ("hugo.toml", ""),
        ("content/2020.md", post),
        ("content/2021.md", post),
        ("content/a.md", "Leaf"),
        alias,
    ]);
    assert_eq!((rules(&site), site.report.warnings()), (vec!["lost-url"], 0));
    assert!(page(&site, "a-2/").contains("Leaf"));
}

#[test]
fn a_numbered_url_is_one_that_no_page_has() {
    let [shared, numbered, plain] =
        ["x", "a-1", "a"].map(|slug| format!("---\nslug: {slug}\n---\nAt {slug}."));
    let site = project(&[
        ("hugo.toml", ""),
        ("content/a.md", &shared),
        ("content/b.md", &shared),
        ("content/c.md", &numbered),
        ("content/d.md", &plain),
    ]);
    assert_eq!((rules(&site), site.report.warnings()), (vec!["lost-url"], 0));
    for (folder, text) in [("a-2/", "At x."), ("b/", "At x."), ("a-1/", "At a-1."), ("a/", "At a.")] {
        assert!(page(&site, folder).contains(text), "{folder}");
    }
}

#[test]
fn without_a_site_toml_no_url_stops_the_build() {
    let first = "---\naliases: ['../x', run.js/old]\n---\n[a](run.js) [b](run.js.md) [c](index.html)";
    let site = project(&[("README.md", first), ("run.js", ""), ("run.js.md", ""), ("index.html", "<p>")]);
    assert_eq!(severities(&site), [Note, Note]);
    assert!(has_page(&site, "run.js-1") && site.output.files.contains_key("run.js"));
    assert!(page(&site, "").contains("index-1.html") && site.output.files.contains_key("index-1.html"));
}
