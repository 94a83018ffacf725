//! Tests `site-gen renew`, which regenerates saved runs.

use std::fs;

use serde_json::Value;

use crate::support::Project;
use crate::support::program::{exit_code, json_lines, output_of, program};
use crate::support::samples::site_with_readme;

#[test]
fn a_saved_run_of_another_version_gets_a_note_until_it_is_renewed() {
    let page = "\u{feff}# Home\n\n> ```demo\n> id = \"raft-election\"\n> run = \"#demo:raft:seed=5;one-vote=false;v=0;do=3.5.c1\"\n> ```\n";
    let site = site_with_readme(page);
    let built = output_of(site.path(), &["build", "--strict", "--demos", "none"]);
    assert_eq!(exit_code(&built), 0);
    assert!(String::from_utf8_lossy(&built.stderr).contains("site-gen renew"));
    let checked = output_of(site.path(), &["check", "--format", "json"]);
    let problem = &json_lines(&checked)[0];
    assert_eq!((&problem["line"], &problem["column"]), (&Value::from(5), &Value::from(9)));
    assert!(problem["severity"] == "note" && problem["rule"] == "saved-run", "{problem}");
    assert!(problem["hint"].as_str().unwrap().contains("site-gen renew"), "{problem}");

    let renewed = output_of(site.path(), &["renew"]);
    let told = String::from_utf8_lossy(&renewed.stderr).into_owned();
    assert_eq!(exit_code(&renewed), 0, "{told}");
    assert!(told.contains("content/README.md:5: saved run of `raft-election`: updated"), "{told}");
    assert_eq!(
        json_lines(&output_of(site.path(), &["check", "--format", "json"])).len(),
        1,
        "only the summary is left"
    );
    let text = fs::read_to_string(site.join("content/README.md")).unwrap();
    let (before, after) = text.split_once("run = \"#demo:raft-election:").unwrap();
    assert!(
        page.starts_with(before) && after.contains("one-vote=false") && after.ends_with("\"\n> ```\n"),
        "{text}"
    );
    assert_eq!(exit_code(&output_of(site.path(), &["renew"])), 0, "and there is nothing more to do");
    assert_eq!(fs::read_to_string(site.join("content/README.md")).unwrap(), text);
}

#[test]
fn a_run_that_cannot_be_regenerated_is_kept_and_reported() {
    let page = "# Home\n\n```demo\nid = \"raft-election\"\nrun = \"#demo:raft:seed=5;do=3.5.g900\"\n```\n";
    let site = site_with_readme(page);
    let renewed = output_of(site.path(), &["renew"]);
    let told = String::from_utf8_lossy(&renewed.stderr).into_owned();
    assert_eq!(exit_code(&renewed), 1, "{told}");
    assert!(
        told.contains("README.md:5: saved run of `raft-election`: could not be updated; recreate it"),
        "{told}"
    );
    assert_eq!(fs::read_to_string(site.join("content/README.md")).unwrap(), page);
}

#[test]
fn a_run_in_an_included_file_counts_as_updated_only_if_that_file_is_rewritten() {
    let block =
        "```demo\nid = \"raft-election\"\nrun = \"#demo:raft:seed=5;one-vote=false;v=0;do=3.5.c1\"\n```\n";
    for (file, is_page) in [("content/part.md", true), ("part.md", false)] {
        let site = site_with_readme(&format!("# Home\n\n{{{{#include ../{file}}}}}\n"));
        site.write(file, block);
        site.write("content/same-link.md", block);
        let renewed = output_of(site.path(), &["renew"]);
        assert_eq!(site.read(file) != block, is_page, "{file}");
        assert_eq!(exit_code(&renewed) == 0, is_page, "{}", String::from_utf8_lossy(&renewed.stderr));
    }
}

#[test]
fn a_link_that_cannot_be_updated_is_kept_even_if_its_prefix_is_updated() {
    let short = "#demo:raft:seed=5;v=0;do=3.5.c1";
    let long = format!("{short},4.6.g900");
    let block = |link: &str| format!("```demo\nid = \"raft-election\"\nrun = \"{link}\"\n```\n");
    let site = site_with_readme(&format!("# Home\n\n{}\n{}", block(short), block(&long)));
    assert_eq!(exit_code(&output_of(site.path(), &["renew"])), 1);
    let page = site.read("content/README.md");
    assert!(!page.contains(&block(short)) && page.contains(&block(&long)), "{page}");
}

#[test]
fn a_link_in_prose_is_updated_only_if_it_is_the_whole_saved_run() {
    let short = "#demo:raft:seed=5;v=0;do=3.5.c1";
    let url = format!("https://example.org/{short}");
    let same = format!("[Same]({short}), **{url}**. “{url}” {url}—see {url}。 {url}--see {url}\\\nNext");
    let longer = format!("[Longer]({short},4.6.c2) [Escaped]({short}\\,4.6.c2)");
    let block = format!("```demo\nid = \"raft-election\"\nrun = \"{short}\"\n```\n");
    let site = site_with_readme(&format!("# Home\n\n{block}\n{same} {longer}\n"));
    assert_eq!(exit_code(&output_of(site.path(), &["renew"])), 0);
    let page = site.read("content/README.md");
    assert!(page.matches(short).count() == 2 && page.contains(&longer), "{page}");
}

#[test]
fn a_run_after_a_component_is_reported_at_its_source_line() {
    let block = "```demo\nid = \"raft-election\"\nrun = \"#demo:raft:seed=5;v=0;do=3.5.c1\"\n```\n";
    let site = site_with_readme(&format!("# Home\n\n<Aside />\n\n{block}\n{{{{#include ../part.md}}}}\n"));
    site.write("templates/components/aside.md", "One.\n\nTwo.\n\nThree.\n");
    site.write("part.md", block);
    let messages = String::from_utf8(output_of(site.path(), &["renew"]).stderr).unwrap();
    for expected in [":7: saved run of `raft-election`: updated", "`raft-election`: could not be updated"] {
        assert!(messages.contains(expected), "{messages}");
    }
}

#[test]
fn an_included_run_is_reported_at_the_include_even_if_a_later_link_is_updated() {
    let block = |more| {
        format!("```demo\nid = \"raft-election\"\n{more}run = \"#demo:raft:seed=5;v=0;do=3.5.c1\"\n```\n")
    };
    let site = site_with_readme(&format!("# Home\n\n{{{{#include ../part.md}}}}\n\n{}", block("")));
    site.write("part.md", block("caption = \"A follower times out and starts an election of its own.\"\n"));
    let messages = String::from_utf8(output_of(site.path(), &["renew"]).stderr).unwrap();
    for (line, result) in [(3, "could not be updated"), (7, "updated")] {
        assert!(messages.contains(&format!(":{line}: saved run of `raft-election`: {result}")), "{messages}");
    }
}

#[test]
fn renew_refuses_a_project_whose_configuration_cannot_be_read() {
    let site = Project::of(&[("mkdocs.yml", "nav: [\n"), ("docs/index.md", "# Home\n")]);
    let output = program(&site).arg("renew").output().unwrap();
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn only_the_run_of_a_link_is_updated() {
    let state = "seed=5;v=0;do=3.5.c1";
    for start in [
        "https://example.org/raft/#demo:raft-election:",
        "#demo:raft-election-2@fig-vote:",
        "demo:raft-election:",
    ] {
        let prose = format!("[Run](https://example.org/raft/#{}", &start[start.find("demo:").unwrap()..]);
        let page = format!(
            "# Home\n\n```demo\nid = 'raft-election'\nrun = '{start}{state}'\n```\n\n{prose}{state})\n"
        );
        let site = site_with_readme(&page);
        assert_eq!(exit_code(&output_of(site.path(), &["renew"])), 0, "{start}");

        let renewed = site.read("content/README.md");
        let new_state = renewed.split_once(start).unwrap().1.split('\'').next().unwrap();
        assert_ne!(new_state, state);
        assert_eq!(renewed, page.replace(state, new_state));
    }
}

#[cfg(unix)]
#[test]
fn a_page_that_cannot_be_written_stays_whole() {
    let block = "```demo\nid = 'raft-election'\nrun = '#demo:raft:seed=5;v=0;do=3.5.c1'\n```\n\n";
    let page = format!("# Home\n\n{block}{}", "A paragraph.\n\n".repeat(1000));
    let site = site_with_readme(&page);
    // A limit on the size of files stands in for a full disk.
    let mut shell = std::process::Command::new("bash");
    shell.args(["-c", "trap '' XFSZ; ulimit -f 4; \"$0\" renew", env!("CARGO_BIN_EXE_site-gen")]);
    let output = shell.current_dir(site.path()).env("SITE_GEN_CACHE", "").output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("cannot write"), "{output:?}");
    assert_eq!(site.read("content/README.md"), page);
    assert_eq!(site.files("content").len(), 1);
}
