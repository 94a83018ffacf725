//! Tests `site-gen build` and `site-gen check`.

use std::fs;

use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::{only, place};
use crate::support::program::{exit_code, json_lines, output_of, run};
use crate::support::samples::{sandbox, site_with_readme};
use crate::support::site_in_memory::assert_contains;

const WITH_ERROR: &str = "# Home\n\n```demo\nid = \"no-such-demo\"\n```\n";

#[test]
fn a_tree_without_configuration_builds_into_dist() {
    let site = site_with_readme("# Home\n");
    let output = output_of(site.path(), &["build", "--demos", "none"]);
    assert_eq!(exit_code(&output), 0, "{}", String::from_utf8_lossy(&output.stderr));
    assert!(site.join("dist/index.html").exists());
}

#[test]
fn check_reports_as_build_does_and_writes_nothing() {
    let site = site_with_readme(WITH_ERROR);
    let checked = output_of(site.path(), &["check", "--format", "json"]);
    let built = output_of(site.path(), &["build", "--demos", "none", "--format", "json"]);
    assert_eq!((exit_code(&checked), exit_code(&built)), (1, 1));
    assert_eq!(json_lines(&checked), json_lines(&built));
    assert!(!site.join("dist").exists());
}

#[test]
fn check_reports_how_long_each_module_takes() {
    let site = site_with_readme("# Home\n\n[1](module-1-x.md)\n");
    let text = format!("# Module 1\n\n> **Time to Complete**: 5-10 minutes\n\n{}\n", "word ".repeat(200 * 7));
    fs::write(site.join("content/module-1-x.md"), text).unwrap();
    let told = String::from_utf8(output_of(site.path(), &["check"]).stderr).unwrap().replace('\\', "/");
    let expected = "content/module-1-x.md: stated time 5 to 10 minutes, estimated 7 min: text 7 min\n";
    assert!(told.contains(expected), "{told}");
    let lines = json_lines(&output_of(site.path(), &["check", "--format", "json"]));
    let [module, summary] = lines.as_slice() else { panic!("{lines:?}") };
    assert_eq!((&module["module"]["minutes"], &module["module"]["promised"][1]), (&7.into(), &10.into()));
    assert_eq!(summary["summary"]["warnings"], 0);
}

#[test]
fn check_lists_the_place_of_every_warning() {
    let site = Project::of(&[]);
    for number in 0..40 {
        site.write(&format!("p{number}.md"), "[Gone](gone.md)\n\n<details>");
    }

    let printed = run(&site, "check", 0);
    for number in 0..40 {
        for line in [1, 3] {
            assert_eq!(printed.matches(&format!("p{number}.md:{line}:")).count(), 1, "{printed}");
        }
    }
    assert_contains(&run(&site, "build --demos none", 0), &["`site-gen check` lists them all"]);
}

#[test]
fn two_builds_give_identical_bytes_and_name_no_folder_of_this_machine() {
    let files = [
        ("content/README.md", "# Home\n\n[a](a.md)\n\n```rust\nfn main() {}\n```\n"),
        ("content/a.md", "# A\n"),
    ];
    let (first, second) = (sandbox(&files), sandbox(&files));
    first.build_to_disk();
    second.build_to_disk();
    assert!(first.files("dist") == second.files("dist"));
    let folder = first.path().to_str().unwrap().as_bytes().to_vec();
    for (name, bytes) in first.files("dist") {
        assert!(!bytes.windows(folder.len()).any(|window| window == folder), "{name}");
    }
}

#[test]
fn all_problems_are_reported_in_one_run() {
    let site = sandbox(&[
        ("site.toml", "title = \"x\"\nlangauge = \"en\"\n"),
        ("content/README.md", "# Home\n\n[a](module-1-raft.md)\n"),
        ("content/module-1-rafts.md", "# Raft\n"),
        ("content/twice.md", "# One\n"),
        ("content/twice/README.md", "# Two\n"),
        ("content/demo.md", "# Demo\n\n```demo\nid = \"raft-electoin\"\n```\n"),
    ]);
    site.write("content/bytes.md", b"# Bytes\n\nna\xEFve\n");
    let report = site.build_to_disk();
    let config = only(&report, "config");
    assert_eq!((place(config), config.hint.as_deref()), ((2, 1), Some("did you mean `language`?")));
    let link = only(&report, "dead-link");
    assert_eq!((link.severity, place(link)), (Severity::Warning, (3, 5)));
    assert!(link.hint.as_deref().unwrap().starts_with("did you mean `module-1-rafts.md`?"));
    assert!(only(&report, "same-url").message.contains("twice/index.html"));
    let demo = only(&report, "demo");
    assert_eq!((place(demo), demo.hint.as_deref()), ((4, 6), Some("did you mean `raft-election`?")));
    assert_eq!(place(only(&report, "encoding")), (3, 3));
    assert_eq!((report.errors(), report.files_written), (4, 0));
    assert!(!site.join("dist").exists());
}
