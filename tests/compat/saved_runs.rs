//! The demo fences and saved runs of each release.

use site_gen::{Diagnostic, Severity, Silent};
use whole_site_tests::Project;

use crate::{RELEASES, fixture, generate, options, text};

/// Builds with `--strict`, and returns the notes about saved runs.
fn notes(root: &Project) -> Vec<Diagnostic> {
    let report = site_gen::build(&options(root.path()), &Silent).unwrap();
    assert!(!report.failed(true) && report.files_written > 0, "{report:#?}");
    for note in &report.diagnostics {
        assert_eq!((note.rule, note.severity), ("saved-run", Severity::Note));
        assert!(note.message.contains("site-gen renew"), "{note:?}");
    }
    report.diagnostics
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_fence_of_each_released_book_builds_under_strict_and_can_be_renewed() {
    // The book of 0.5.0 added no fence.
    for release in RELEASES.into_iter().filter(|release| *release != "1a235731") {
        let page = fixture(&format!("{release}/fences.md"));
        let root = Project::of(&[("site.toml", "[rules]\ndemo = \"error\"\n"), ("content/README.md", &page)]);
        let outdated = notes(&root).len();
        let html = root.read("dist/index.html");
        assert_eq!(html.matches("<figure class=\"demo\"").count(), page.matches("```demo").count());
        assert_eq!(
            html.matches("class=\"notice\"").count(),
            outdated,
            "the static previews show the notices"
        );

        let renewals = site_gen::internal::renew(&options(root.path()), &Silent).unwrap();
        assert_eq!(renewals.iter().filter(|renewal| renewal.is_renewed).count(), outdated);
        assert_eq!(notes(&root), []);
    }
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn every_released_link_builds_as_a_saved_run_under_strict() {
    for release in RELEASES {
        let links = fixture(&format!("{release}/links.txt"));
        let fence = |(link, _): (&str, &str)| {
            format!("```demo\nid = \"{}\"\nrun = \"#{link}\"\n```\n", link.split(':').nth(1).unwrap())
        };
        let page: String = links.lines().filter_map(|line| line.split_once(' ')).map(fence).collect();
        let root = Project::of(&[("site.toml", ""), ("content/README.md", &format!("# Runs\n\n{page}"))]);
        let notes = notes(&root);
        assert!(release != "620d878" || !notes.is_empty());
    }
}

#[test]
fn a_boolean_compare_sets_the_option_of_that_name() {
    let page = "# A\n\n```demo\nid = \"etcd\"\ncompare = false\n```\n";
    let site = generate(Project::of(&[("site.toml", ""), ("content/README.md", page)]).path());

    assert_eq!(site.report.diagnostics, []);
    assert!(text(&site, "index.html").contains("data-settings=\"seed=0;compare=false\""));
}

/// The duration of a demo changes between releases, so it must not decide whether a site builds.
#[test]
fn a_stated_time_that_only_demos_exceed_is_a_note() {
    let severities = |body: &str| {
        let page = format!("# A\n\n> **Time to Complete**: 1 minute\n\n{body}");
        let root = Project::of(&[("site.toml", ""), ("content/module-1-a.md", &page)]);
        let found = generate(root.path()).report.diagnostics;
        found.iter().filter(|it| it.rule == "promised-time").map(|it| it.severity).collect::<Vec<_>>()
    };
    let demo = "```demo\nid = \"raft-log\"\nscenario = \"figure-8\"\n```\n";
    assert_eq!(severities(demo), [Severity::Note]);
    assert_eq!(severities(&format!("{demo}\n{}", "word ".repeat(900))), [Severity::Warning]);
}
