//! Tests that following the program's advice loses nothing.

use super::run;
use crate::built::{assert_contains, assert_lacks};
use crate::project::Project;

/// Returns the first text in backticks that contains `part`.
#[track_caller]
fn suggested<'a>(printed: &'a str, part: &str) -> &'a str {
    printed
        .split('`')
        .find(|text| text.contains(part))
        .unwrap_or_else(|| panic!("no `{part}` in:\n{printed}"))
}

#[test]
fn the_error_for_an_occupied_output_folder_advises_only_another_folder() {
    let site = Project::of(&[("content/README.md", "# Bread\n"), ("content/rye/README.md", "# Rye\n")]);
    for folder in ["content", "content/rye"] {
        let printed = run(&site, &format!("build --demos none --out {folder}"), 2);
        assert!(printed.trim_end().ends_with("choose another folder with `--out`"), "{printed}");
    }
}

#[test]
fn the_advice_for_a_theme_beside_the_pages_works_despite_a_url_conflict() {
    let site = Project::of(&[
        ("site.toml", ""),
        ("README.md", "# Bread\n"),
        ("rye.md", "# Rye\n"),
        ("rye/README.md", "# More rye\n"),
    ]);
    assert_lacks(&run(&site, "check", 0), &["`content = \".\"`", "theme"]);

    site.write("templates/head.html", "<meta name=\"baker\">");
    assert_contains(&run(&site, "check", 0), &["name it with `theme`"]);

    std::fs::create_dir(site.join("look")).unwrap();
    std::fs::rename(site.join("templates"), site.join("look/templates")).unwrap();
    site.write("site.toml", "theme = 'look'");
    run(&site, "build --strict --demos none", 0);
    assert_contains(&site.read("dist/index.html"), &["baker"]);
}

#[test]
fn the_file_that_the_starter_suggests_gets_a_card() {
    let site = Project::of(&[]);
    run(&site, "init", 0);
    let home = site.read("content/README.md");
    let name = home.split('`').nth(1).unwrap();

    site.write(
        "content/README.md",
        home.replace("min |\n", &format!("min |\n| 2 | [Rye]({name}) | 1 min |\n")),
    );
    site.write(&format!("content/{name}"), "# Rye\n\nText.\n");
    run(&site, "build --demos none", 0);

    let html = site.read("dist/index.html");
    assert_contains(html.split_once("class=\"modules\"").unwrap().1, &["Rye"]);
}

#[test]
fn the_advice_for_a_template_beside_the_pages_publishes_no_other_folder() {
    let site = Project::of(&[("README.md", "# Bread\n"), ("static/app.txt", "")]);
    assert_contains(&run(&site, "template head", 2), &["name it with `theme`"]);

    std::fs::create_dir(site.join("look")).unwrap();
    site.write("site.toml", "theme = 'look'");
    assert_contains(&run(&site, "template head", 0), &["look/templates/head.html"]);
    run(&site, "build --strict --demos none", 0);
    assert!(!site.files("dist").keys().any(|name| name.ends_with(".txt") && name.contains("app")));
}

#[test]
fn a_private_index_is_told_how_to_withhold_its_folder() {
    for index in ["keys [1]/README.md", "keys [1].md"] {
        let site = Project::of(&[
            ("README.md", "# Bread"),
            (index, "---\nprivate: true\n---"),
            ("keys [1]/rye.md", "# Rye"),
        ]);
        let printed = run(&site, "check --strict", 0);
        assert_contains(&printed, &["`keys [1]/rye.md`"]);

        site.write("site.toml", suggested(&printed, "withhold.private"));
        assert_lacks(&run(&site, "build --strict --demos none", 0), &["rye.md"]);
        assert!(!site.join("dist/keys [1]").exists());
    }
}

#[test]
fn one_note_names_the_handouts_that_only_lack_a_link() {
    let site = Project::of(&[
        ("site.toml", "withhold.private = ['/staff/']"),
        ("README.md", "# Bread"),
        ("next.md", "---\ndraft: true\n---\n[Exam](exam.pdf)"),
        ("staff/a.md", "[Grades](../grades.pdf)"),
    ]);
    let omitted = ["exam.pdf", "grades.pdf", "staff/pay.pdf", "tests/sample.pdf", "server.key"];
    for file in omitted.into_iter().chain(["rye.PDF", "talk.pptx"]) {
        site.write(file, "");
    }
    let printed = run(&site, "check --strict", 0);
    assert_contains(&printed, &["`rye.PDF`, `talk.pptx`", "link to it"]);
    assert_lacks(&printed, &omitted);

    site.write("README.md", "# Bread\n\n[Rye](rye.PDF) [Talk](talk.pptx)");
    assert_lacks(&run(&site, "check --strict", 0), &["slides"]);
}

#[test]
fn a_folder_without_markdown_gets_a_note() {
    let site = Project::of(&[("bread.txt", "# Bread")]);
    assert_contains(&run(&site, "check --strict", 0), &["no Markdown files", "`README.md`"]);

    site.write("README.md", "# Bread");
    assert_lacks(&run(&site, "check --strict", 0), &["note"]);
}

#[test]
fn a_wiki_is_told_its_two_renames() {
    let site = Project::of(&[("Home.md", "Welcome"), ("Rye.md", "Text"), ("_Sidebar.md", "- [Rye](Rye)")]);
    for (old, new) in [("Home.md", "README.md"), ("_Sidebar.md", "SUMMARY.md")] {
        assert_contains(&run(&site, "check --strict", 0), &[&format!("`{old}` to `{new}`")]);
        std::fs::rename(site.join(old), site.join(new)).unwrap();
    }
    assert_lacks(&run(&site, "check --strict", 0), &["note"]);
}

#[test]
fn a_page_that_links_to_all_others_is_told_to_become_the_home_page() {
    for [first, second] in [["module-1-rye.md", "module-2-oat.md"], ["rye.md", "oat/README.md"]] {
        let site = Project::of(&[(first, "# Rye"), (second, "# Oat")]);
        site.write("plan.md", format!("# Bread\n\n[Rye]({first})"));
        assert_lacks(&run(&site, "check --strict", 0), &["rename"]);

        site.write("plan.md", format!("# Bread\n\n[Rye]({first}) [Oat]({second})"));
        assert_contains(&run(&site, "check --strict", 0), &["plan.md", "rename it to `README.md`"]);

        site.write("README.md", "---\ndraft: true\n---");
        assert_lacks(&run(&site, "check --strict", 0), &["rename"]);
    }
}

#[test]
fn an_allowed_github_image_loads_from_its_raw_url_and_links_keep_theirs() {
    let url = "https://github.com/me/blob/blob/main/rye.png";
    let page = format!("# Bread\n\n![Rye]({url}) <img alt=\"Rye\" src=\"{url}\"> [Rye]({url})");
    let site = Project::of(&[("README.md", &page)]);
    site.write("site.toml", suggested(&run(&site, "check", 0), "allow.images = "));

    run(&site, "build --strict --demos none", 0);
    let html = site.read("dist/index.html");
    assert_eq!(html.matches("src=\"https://github.com/me/blob/raw/main/rye.png\"").count(), 2);
    assert_contains(&html, &[&format!("href=\"{url}\"")]);
}

#[test]
fn a_linked_folder_is_told_an_external_key_that_covers_no_page() {
    let site = Project::of(&[
        ("README.md", "# Bread\n\n[Rye](unit/rye)"),
        ("unit/rye.md", "# Rye\n\n[One](<my labs/one/>) [Two](<my labs/two>)"),
        ("unit/my labs/one/main.py", ""),
        ("unit/my labs/two/main.py", ""),
    ]);
    let entry = suggested(&run(&site, "check", 0), "https://…").replace('…', "git.example");
    site.write("site.toml", format!("[external]\n{entry}"));

    run(&site, "build --strict --demos none", 0);
    assert_contains(&site.read("dist/unit/rye/index.html"), &["\"https://git.example/unit/my%20labs/one/\""]);
    assert_lacks(&site.read("dist/index.html"), &["git.example"]);
}

#[test]
fn among_namesakes_only_the_one_in_a_matching_folder_is_suggested() {
    for name in ["plan.yml", "plan.md", "readme.md"] {
        let site = Project::of(&[(&format!("oat/{name}"), ""), (&format!("rye/{name}"), "")]);
        site.write("weeks/one.md", format!("[Rye](rye/{name}) [Corn](corn/{name})"));
        let printed = run(&site, "check --format json", 0);
        assert_contains(&printed, &[&format!("did you mean `../rye/{name}`")]);
        assert_eq!(printed.matches("did you mean").count(), 1, "{printed}");

        site.write(&format!("rye/{name}"), "---\ndraft: true\n---");
        assert_lacks(&run(&site, "check --format json", 0), &["oat/"]);
    }
}

#[test]
fn a_readme_that_supplies_the_index_is_not_told_to_be_renamed() {
    let site = Project::of(&[("README.md", "# Bread"), ("index.md", "{{#include README.md}}")]);
    #[cfg(unix)]
    {
        site.write("rye/README.md", "# Rye");
        site.symlink("rye/index.md", "README.md");
    }
    assert_lacks(&run(&site, "check --strict", 0), &["rename"]);

    site.write("index.md", "# Cake");
    assert_contains(&run(&site, "check --strict", 1), &["rename"]);
}

#[test]
fn the_line_that_allows_images_is_printed_once() {
    let page = "# Bread\n\n![A](https://a.example/badge.svg) ![B](https://b.example/logo.png) ![C](https://c.example/c.png)";
    let site = Project::of(&[("README.md", page)]);
    for command in ["check", "build --demos none"] {
        assert_eq!(run(&site, command, 0).matches("allow.images = ").count(), 1, "{command}");
    }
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
