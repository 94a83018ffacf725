//! Tests that invalid input is reported once, at its location, and never leaves a partial site.

use std::path::Path;

use site_gen::{BuildOptions, BuildReport, Diagnostic, Error, Severity, Silent, build};
use whole_site_tests::Project;

/// Creates a site with a `site.toml` and these files.
fn sandbox(files: &[(&str, &str)]) -> Project {
    Project::of(&[&[("site.toml", "title = \"Sandbox\"\n")], files].concat())
}

fn only<'a>(report: &'a BuildReport, rule: &str) -> &'a Diagnostic {
    let found: Vec<_> = report.diagnostics.iter().filter(|diagnostic| diagnostic.rule == rule).collect();
    assert_eq!(found.len(), 1, "{:#?}", report.diagnostics);
    found[0]
}

fn place(diagnostic: &Diagnostic) -> (usize, usize) {
    let place = diagnostic.place.as_ref().unwrap();
    (place.line, place.column)
}

#[test]
fn a_diagram_that_is_not_drawn_is_reported_at_its_line_and_shown_as_source() {
    let site = sandbox(&[(
        "content/README.md",
        "# Home\n\n- x\n  ```mermaid\n  graph TD\n    A -> q\n    subgraph q\n    end\n  ```\n\n```mermaid\ngraph TD\nA-->B\n```\n",
    )]);
    let report = site.build_to_disk();
    let diagnostic = only(&report, "diagram");
    assert_eq!((place(diagnostic), diagnostic.severity), ((6, 5), Severity::Warning));
    assert!(Path::new(&diagnostic.file).ends_with("content/README.md"), "{}", diagnostic.file);
    let page = site.read("dist/index.html");
    assert_eq!((page.matches("<figure class=\"diagram").count(), page.matches("<svg role=").count()), (1, 1));
    assert!(page.contains("subgraph q"));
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
    let checked = site_gen::generate(&site.options(), &Silent).unwrap().report;
    let found: Vec<_> =
        checked.diagnostics.iter().filter(|diagnostic| diagnostic.rule == "same-url").collect();
    let files: Vec<_> = found.iter().map(|found| found.file.rsplit(['/', '\\']).next().unwrap()).collect();
    assert_eq!(files, ["LICENSE", "assets", "old"], "{found:#?}");
    assert!(found[0].message.contains("`LICENSE.md`"), "{found:#?}");
    assert!(found[2].message.contains("an alias of `new.md`"), "{found:#?}");
    assert!(site.build_to_disk().failed(false));
}

#[test]
fn site_files_inside_the_content_are_not_published() {
    let site = sandbox(&[
        ("README.md", "# Home\n"),
        ("templates/mine.html", "x"),
        ("static/mine.css", "a{color:red}"),
        (".well-known/security.txt", "Contact: x"),
    ]);
    let options = BuildOptions { content: Some(site.path().to_owned()), ..site.options() };
    let published = || {
        build(&options, &Silent).unwrap();
        site.files("dist").into_keys().filter(|name| !name.starts_with("assets/")).collect::<Vec<_>>()
    };
    let ours = [".nojekyll", ".site-gen", "404.html", "index.html", "index.md", "llms-full.txt", "llms.txt"];
    let mut expected: Vec<_> = ours.into_iter().chain([".well-known/security.txt"]).collect();
    expected.sort_unstable();
    assert_eq!(published(), expected);
    assert_eq!(published(), expected, "the output of the first build is no content of the second");
}

#[test]
fn a_long_path_has_a_card_all_the_same() {
    let folder = "x".repeat(200);
    let page = format!("content/{folder}/{folder}/page.md");
    let site = sandbox(&[("site.toml", "base_url = \"https://x.example/\"\n"), (page.as_str(), "# Page\n")]);
    assert!(site.build_to_disk().files_written > 0);
}

#[test]
fn a_foreign_output_folder_is_refused_before_any_work() {
    let site = sandbox(&[("content/README.md", "# Home\n"), ("dist/thesis.txt", "years of work")]);
    assert!(matches!(build(&site.options(), &Silent), Err(Error::ForeignOutput { .. })));
    assert_eq!(site.files("dist").len(), 1);
}

#[test]
fn an_output_folder_that_holds_the_content_is_refused() {
    let site = sandbox(&[("content/README.md", "# Home\n"), (".site-gen", "")]);
    let options = BuildOptions { out: Some(site.path().to_owned()), ..site.options() };
    assert!(matches!(build(&options, &Silent), Err(Error::OutputOverSource { .. })));
    assert!(site.join("content/README.md").exists());
}

#[test]
fn a_build_that_fails_leaves_the_last_output_as_it_was() {
    let site = sandbox(&[("content/README.md", "# Home\n")]);
    assert!(site.build_to_disk().files_written > 0);
    let before = site.files("dist");
    site.write("content/bad.md", b"# Bad\n\xFF\n");
    let report = site.build_to_disk();
    assert_eq!((report.errors(), report.files_written), (1, 0));
    assert_eq!(site.files("dist"), before);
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

#[cfg(unix)]
#[test]
fn symbolic_links_out_and_in_a_circle_are_reported_and_nothing_behind_them_is_published() {
    use std::os::unix::fs::symlink;
    let secret = Project::of(&[("secret.md", "# Secret\n")]);
    let site = sandbox(&[("content/README.md", "# Home\n"), ("content/a/page.md", "# Page\n")]);
    symlink(secret.path(), site.join("content/out")).unwrap();
    symlink(site.join("content"), site.join("content/a/round")).unwrap();
    let report = site.build_to_disk();
    assert_eq!(report.diagnostics.iter().filter(|diagnostic| diagnostic.rule == "symlink").count(), 2);
    assert_eq!(report.pages, 3);
    assert!(site.files("dist").iter().all(|(_, bytes)| !bytes.windows(6).any(|window| window == b"Secret")));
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

#[test]
fn a_demo_fence_in_a_list_is_reported_at_the_line_and_column_of_each_mistake() {
    let fence = "# Demo\n\n- In a list:\n\n  ```demo\n  id = \"raft-election\"\n  nodes = 99\n  nodse = 5\n  \
                 scenario = \"split-vtoe\"\n  ```\n";
    let site = sandbox(&[("content/README.md", fence)]);
    let report = site.build_to_disk();
    let places: Vec<_> = report.diagnostics.iter().map(place).collect();
    assert_eq!(places, [(7, 11), (8, 3), (9, 14)], "{:#?}", report.diagnostics);
    let hints: Vec<_> = report.diagnostics[1..].iter().map(|diagnostic| diagnostic.hint.as_deref()).collect();
    assert_eq!(hints, [Some("did you mean `nodes`?"), Some("did you mean `split-vote`?")]);
}

#[test]
fn a_valid_demo_fence_is_a_figure_with_its_first_frame_and_story() {
    let fence = "# Demo\n\n```demo\nid = \"raft-election\"\nseed = 7\nnodes = 5\nscenario = \"split-vote\"\n\
                 predict = \"Who \\\"wins\\\"?\"\n```\n\n```demo\nid = \"raft-election\"\n```\n";
    let site = sandbox(&[("content/README.md", fence)]);
    assert_eq!(site.build_to_disk().errors(), 0);
    let html = site.read("dist/index.html");
    for expected in [
        "<figure class=\"demo\" id=\"raft-election\" data-demo=\"raft-election\" data-family=\"consensus\" \
         data-settings=\"seed=7;nodes=5;scenario=split-vote\" data-predict=\"Who &quot;wins&quot;?\">",
        "<div class=\"demo-stage\"><",
        "<details class=\"demo-story\">",
        "id=\"raft-election-2\" data-demo=\"raft-election\" data-family=\"consensus\" data-settings=\"seed=0\"",
    ] {
        assert!(html.contains(expected), "{expected} is missing");
    }
}

#[test]
fn a_dead_anchor_names_the_nearest_heading_and_the_link_still_reaches_the_page() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\nSee [this](a.md#electoins) and [that](a.md#the-log).\n"),
        ("content/a.md", "# A\n\n## Elections\n\n## The Log\n"),
    ]);
    let report = site.build_to_disk();
    let anchor = only(&report, "dead-anchor");
    assert_eq!((place(anchor), anchor.hint.as_deref()), ((3, 12), Some("did you mean `#elections`?")));
    let html = site.read("dist/index.html");
    assert!(html.contains("<a href=\"a/index.html\">this</a>"), "{html}");
    assert!(html.contains("<a href=\"a/index.html#the-log\">that</a>"), "{html}");
}

#[test]
fn a_mistake_in_a_template_is_reported_once_at_its_line() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n"),
        ("content/a.md", "# A\n"),
        ("content/b.md", "# B\n"),
        ("templates/page.html", "<p>\n{{ page.titel | upper }}\n"),
    ]);
    let report = site.build_to_disk();
    let template = only(&report, "template");
    assert!(Path::new(&template.file).ends_with("templates/page.html"));
    assert_eq!(place(template).0, 2);
}

#[test]
fn mistakes_that_templates_make_together_are_reported_at_their_files_and_lines() {
    let told = |files: &[(&str, &str)]| {
        let mut all = vec![("content/README.md", "# Home\n")];
        all.extend_from_slice(files);
        let report = sandbox(&all).build_to_disk();
        let told = report.diagnostics.iter().filter(|diagnostic| diagnostic.rule == "template");
        let told = told.map(|found| {
            let name = found.file.rsplit(['/', '\\']).next().unwrap();
            let hint = found.hint.as_ref().map_or_else(String::new, |hint| format!(" ({hint})"));
            format!("{name}:{}:{}: {}{hint}", place(found).0, place(found).1, found.message)
        });
        told.collect::<Vec<_>>()
    };
    assert_eq!(
        told(&[
            ("templates/page.html", "<p>\n{{ page.title | uper }}\n{% include \"serch.html\" %}\n"),
            ("templates/index.html", "{% extends \"base.html\" %}\n{% block mian %}{% endblock %}\n"),
        ]),
        [
            "index.html:2:10: block `mian` is not defined in any parent template",
            "page.html:2:17: unknown filter `uper`",
            "page.html:3:12: unknown template `serch.html` (did you mean `search.html`?)",
        ]
    );
    assert_eq!(
        told(&[("templates/page.html", "\n{% extends \"bas.html\" %}\n")]),
        ["page.html:2:4: cannot extend `bas.html`: template not found (did you mean `base.html`?)"]
    );
    assert_eq!(
        told(&[
            ("templates/page.html", "{% extends \"base.html\" %}\n"),
            ("templates/base.html", "{% extends \"page.html\" %}\n"),
        ])
        .len(),
        1
    );
}

#[test]
fn only_templates_are_compiled_and_one_that_nothing_uses_is_reported_with_the_name_it_may_have_meant() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n"),
        ("templates/page.html~", "{% broken"),
        ("templates/README.md", "{% broken"),
        ("templates/pgae.html", "<p>mine</p>"),
        ("templates/parts.html", "{% component mine() %}x{% endcomponent mine %}"),
        ("templates/head.html", "<meta name=\"mine\" content=\"{% include \"word.html\" %}\">\n"),
        ("templates/word.html", "word"),
    ]);
    let report = site.build_to_disk();
    let told = only(&report, "template");
    let hint = "did you mean `page.html`? If not: to make it a component, move it to `templates/components/`";
    assert_eq!((told.severity, told.hint.as_deref()), (Severity::Warning, Some(hint)));
    assert!(Path::new(&told.file).ends_with("templates/pgae.html"), "{told:?}");
    let page = site.read("dist/index.html");
    assert!(page.contains("<meta name=\"mine\" content=\"word\">\n</head>"), "{page}");
}

#[test]
fn a_rule_can_be_an_error_or_off() {
    let page = ("content/README.md", "# Home\n\n[a](nowhere.md)\n\n```zzzz\nx\n```\n");
    let rules = "[rules]\ndead-link = \"error\"\nunknown-language = \"off\"\n";
    let report = sandbox(&[page, ("site.toml", rules)]).build_to_disk();
    assert_eq!((report.errors(), report.warnings(), report.files_written), (1, 0, 0));
}

#[test]
fn a_page_that_nothing_links_to_is_reported_and_one_in_a_generated_index_is_not() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n[a](a/README.md)\n"),
        ("content/a/README.md", "# A\n\n[self](README.md)\n"),
        ("content/a/lost.md", "# Lost\n\n[self](#lost) [home](../README.md)\n"),
        ("content/b/found.md", "# Found\n"),
    ]);
    let report = site.build_to_disk();
    let orphan = only(&report, "orphan-page");
    assert!(Path::new(&orphan.file).ends_with("content/a/lost.md"), "{orphan:?}");
    assert!(orphan.hint.as_deref().unwrap().contains("`a/README.md`"), "{orphan:?}");
}

#[test]
fn a_module_that_its_index_leaves_out_is_reported_once_and_with_the_row_to_add() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n| Module |\n|---|\n| [One](module-1-one.md) |\n"),
        ("content/module-1-one.md", "# One\n"),
        ("content/module-2-two.md", "# Two\n"),
    ]);
    let report = site.build_to_disk();
    assert_eq!(report.diagnostics.len(), 1, "{:#?}", report.diagnostics);
    let unlisted = only(&report, "unlisted-module");
    assert!(unlisted.file.ends_with("module-2-two.md") && unlisted.message.contains("`README.md`"));
    assert!(unlisted.hint.as_deref().unwrap().contains("`module-2-two.md`"));
}

#[test]
fn a_promised_time_that_the_page_contradicts_is_reported_with_its_parts() {
    let told = |time: &str, text: &str| {
        let module = format!("# Module 1\n\n> **Time to Complete**: {time}\n\n{text}\n");
        let index = ("content/README.md", "# Home\n\n[1](module-1-x.md)\n");
        let report = sandbox(&[index, ("content/module-1-x.md", &module)]).build_to_disk();
        report.diagnostics.into_iter().map(|diagnostic| (place(&diagnostic), diagnostic.message)).next()
    };
    // Reading times assume 200 words a minute.
    let words = |minutes: usize| "word ".repeat(200 * minutes - 50);
    let message =
        |promised: &str, what: &str| format!("this module's stated time is {promised} minutes, but {what}");
    let open = message("15 to 20", "its content outside collapsed sections takes about 21 min: text 21 min");
    assert_eq!(told("15-20 min", &words(21)), Some(((3, 25), open)));
    let all = message("90", "its entire content takes about 29 min: text 29 min");
    assert_eq!(told("~1.5 hours", &words(29)), Some(((3, 25), all)));
    assert_eq!(told("15-20 min", &words(20)), None);
    assert_eq!(told("15-20 min", &words(5)), None);
    assert_eq!(told("two weeks", "word"), None);

    let question = "Why?\n\n<details>\n<summary>Answer</summary>\n\n**Correct answer: 1**\n\n</details>\n\n";
    let both = format!("{}\n\n{}", words(19), question.repeat(3));
    let parts = message(
        "15 to 20",
        "its content outside collapsed sections takes about 21 min: text 19 min, questions 2 min",
    );
    assert_eq!(told("15-20 min", &both), Some(((3, 25), parts)));
    let folded = format!("{}\n\n<details>\n<summary>More</summary>\n\n{}\n\n</details>", words(19), words(9));
    assert_eq!(told("15-20 min", &folded), None);
    let marked = folded.replace("More", "More (9 minutes)");
    assert_eq!(told("15-20 min", &marked), None);
    let less = message("20 to 25", "its content outside collapsed sections takes about 19 min: text 19 min");
    assert_eq!(told("20-25 min", &marked), Some(((3, 25), less)));
    let exercise = format!("{}\n\n## Exercise\n\n### Do it (9 minutes)\n\n{}", words(19), words(9));
    assert_eq!(told("15-20 min", &exercise), None);
}

#[test]
fn a_stated_time_that_the_former_rates_accept_is_only_a_note() {
    let severities = |file: &str, page: &str, words: usize| {
        let page = page.replace("TEXT", &"word ".repeat(words));
        let report = sandbox(&[("content/README.md", "# Home\n"), (file, &page)]).build_to_disk();
        let found = report.diagnostics.iter().filter(|found| found.rule == "promised-time");
        found.map(|found| found.severity).collect::<Vec<_>>()
    };
    let timed = "# A\n\n> **Time to Complete**: 20 minutes\n\nTEXT\n";
    let collapsed = "# A\n\n<details>\n<summary>More (20 minutes)</summary>\n\nTEXT\n\n</details>\n";
    for page in [timed, collapsed] {
        assert_eq!(severities("content/module-1-a.md", page, 200 * 20), []);
        assert_eq!(severities("content/module-1-a.md", page, 220 * 20), [Severity::Note]);
        assert_eq!(severities("content/module-1-a.md", page, 220 * 22), [Severity::Warning]);
    }
    // Pages other than modules were not checked.
    assert_eq!(severities("content/a.md", timed, 200 * 20), []);
    assert_eq!(severities("content/a.md", timed, 200 * 30), [Severity::Note]);
    assert_eq!(severities("content/a.md", timed, 200 * 10), [Severity::Note]);
    assert_eq!(severities("content/a.md", &timed.replace("to Complete", "to bake"), 200 * 10), []);
}

#[test]
fn a_wrong_duration_on_a_collapsed_section_is_reported_at_its_summary() {
    let page = |time: &str| {
        let words = "word ".repeat(200 * 4);
        let text =
            format!("# Home\n\n<details>\n<summary>Deeper ({time})</summary>\n\n{words}\n\n</details>\n");
        sandbox(&[("content/README.md", &text)]).build_to_disk()
    };
    let report = page("2 minutes");
    let told = only(&report, "promised-time");
    assert_eq!(place(told), (4, 1));
    assert_eq!(
        told.message,
        "this collapsible section's stated time is 2 minutes, but it takes about 4 min: text 4 min"
    );
    assert_eq!(told.hint.as_deref(), Some("change the stated time to `(4 minutes)`"));
    assert_eq!(page("4 min").diagnostics, []);
    assert_eq!(page("ask Ann").diagnostics, []);
}

#[test]
fn skipped_levels_and_duplicate_headings_are_reported_except_for_answers() {
    let site = sandbox(&[(
        "content/README.md",
        "# Home\n\n## A\n\n#### Deep\n\n## B\n\n### Answer\n\n## C\n\n### Answer\n\n## B\n",
    )]);
    let report = site.build_to_disk();
    let skipped = only(&report, "skipped-level");
    assert_eq!(place(skipped), (5, 1));
    assert_eq!(
        skipped.hint.as_deref(),
        Some("start the heading with 3 `#` characters so that no level is skipped")
    );
    let twin = only(&report, "duplicate-heading");
    assert_eq!(place(twin), (15, 1));
    assert!(twin.hint.as_deref().unwrap().contains("`#b-1`"));
}

#[test]
fn missing_alt_text_is_reported_unless_the_image_is_decorative() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n![](a.png) ![shown](a.png) <img src=\"a.png\" alt=\"\">\n"),
        ("content/a.png", "png"),
    ]);
    assert_eq!(place(only(&site.build_to_disk(), "image-alternative")), (3, 5));
}

#[test]
fn a_list_of_tokens_has_the_values_of_the_sites_layout() {
    let site = sandbox(&[("content/README.md", "# Look\n\n```style-tokens\n--serif text\n```\n")]);
    site.write("site.toml", "title = \"Sandbox\"\nlayout = \"reference\"\n");
    site.build_to_disk();

    let html = site.read("dist/index.html");
    assert!(html.contains("<span class=\"value\">var(--sans)</span>"), "{html}");
    assert!(html.contains("font-family=\"var(--serif)\""), "{html}");
}

#[test]
fn a_token_that_the_style_sheet_does_not_have_is_an_error_at_its_place() {
    let page = ("content/look.md", "# Look\n\n```style-tokens\n--ink   text\n--acent links\n```\n");
    let report = sandbox(&[page]).build_to_disk();
    let found: Vec<_> = report.diagnostics.iter().filter(|problem| problem.rule == "style-token").collect();
    assert_eq!(found.len(), 1, "{found:#?}");
    let place = found[0].place.as_ref().unwrap();
    assert_eq!((place.line, place.column), (5, 1));
    assert!(Path::new(&found[0].file).ends_with("content/look.md"), "{found:#?}");
    assert_eq!(found[0].hint.as_deref(), Some("did you mean `--accent`?"));
    assert!(Path::new(&found[0].file).ends_with("content/look.md"), "{}", found[0].file);
    let allowed = "# Look\n\n```style-tokens\n--acent links <!-- site-gen: allow style-token -->\n```\n";
    let report = sandbox(&[("content/look.md", allowed)]).build_to_disk();
    assert!(report.diagnostics.iter().all(|problem| problem.rule != "style-token"), "{report:#?}");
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
fn a_link_with_the_wrong_case_gets_the_correct_path_as_a_hint() {
    let site = sandbox(&[
        ("content/README.md", "# Home\n\n[a](T/guide.md) [b](a/guide.md) [c](t/guide.md)\n"),
        ("content/a/guide.md", "# A\n"),
        ("content/t/guide.md", "# T\n"),
    ]);
    let hint = only(&site.build_to_disk(), "dead-link").hint.clone().unwrap();
    assert!(hint.starts_with("did you mean `t/guide.md`?"), "{hint}");
}

#[test]
fn an_image_on_another_site_is_reported_and_becomes_a_link_unless_the_policy_is_loosened() {
    let text = "# Home\n\n![A cat](https://x.example/cat.png) [![CI](https://x.example/ci.svg)](https://ci.example)\n";
    let site = sandbox(&[("content/README.md", text)]);
    let report = site.build_to_disk();
    let found: Vec<_> = report.diagnostics.iter().map(|problem| (problem.rule, place(problem))).collect();
    assert_eq!(found, [("external-image", (3, 10)), ("external-image", (3, 44))]);
    let html = site.read("dist/index.html");
    let link = "<a class=\"external\" href=\"https://x.example/cat.png\" rel=\"external\">A cat</a>";
    let badge = "<a class=\"external\" href=\"https://ci.example\" rel=\"external\">CI</a>";
    for expected in [link, badge, "style-src 'self'; img-src 'self' data:;"] {
        assert!(html.contains(expected) || html.contains(&expected.replace('\'', "&#39;")), "{html}");
    }

    site.write("site.toml", b"trust_raw_html = true\n");
    assert_eq!(site.build_to_disk().diagnostics, []);
    let html = site.read("dist/index.html");
    assert!(html.contains("<img src=\"https://x.example/cat.png\" alt=\"A cat\""), "{html}");
    assert!(
        html.contains("img-src &#39;self&#39; data: https:;")
            || html.contains("img-src 'self' data: https:;")
    );
}
