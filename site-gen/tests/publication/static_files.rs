//! Tests which static files, downloads, and hidden files are published.

use site_gen::{BuildOptions, Silent, build};

use crate::support::Project;
use crate::support::migrated::{HUGO, VITEPRESS, assert_reported, check_withheld, records};
use crate::support::minimal_theme::{has_page, project, rules, shown_diagnostics};
use crate::support::program::run;
use crate::support::samples::sandbox;
use crate::support::site_in_memory::{assert_contains, assert_lacks, built, native};

#[test]
fn a_badge_with_a_logo_is_published() {
    let badge =
        "<svg xmlns='http://www.w3.org/2000/svg'><image href='data:image/svg+xml;base64,PHN2Zy8+'/></svg>";
    let site = native("", "![Chat](badge.svg)", &[("content/badge.svg", badge)]).passing_strict();
    assert_eq!(site.text("badge.svg"), badge);
}

#[test]
fn an_image_that_is_withheld_is_not_called_missing() {
    let files = [("content/chart.svg", "<svg onload='x'/>"), ("content/module-1-a.md", "# A\n")];
    let site = native("", "![Chart](chart.svg)", &files);
    assert_contains(&site.of_rule("dead-link")[0].message, &["`chart.svg` is not published"]);
}

#[test]
fn a_hidden_image_is_published_only_if_listed_and_under_a_visible_name() {
    for (page, image) in [("README.md", ".github/rows.png"), ("content/README.md", "../.github/rows.png")] {
        let text = format!("# Orchard\n\n![Rows]({image})\n");
        let build = |config| built(&[("site.toml", config), (page, &text), (".github/rows.png", "rows")]);
        assert!(!build("").has_file("rows"));

        let site = build("hidden_includes = ['.github/']").passing_strict();
        let url = site.url("_project/");
        assert!(!url.contains("/.") && site.text("index.html").contains(url), "{url}");
        assert_eq!(site.text(url), "rows");
    }
}

#[test]
fn a_static_html_file_that_loses_an_asset_gets_a_note() {
    for (folder, count) in [("static", 1), ("content", 0)] {
        let [html, image] = ["tour.html", "dock.png"].map(|name| format!("{folder}/talk/{name}"));
        let site = native("", "[Tour](/talk/tour.html)", &[(&html, "<img src=dock.png>"), (&image, "")]);
        assert_eq!(site.passing_strict().of_rule("lost-url").len(), count);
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
fn the_hint_for_a_hidden_image_publishes_it() {
    let site =
        Project::of(&[("README.md", "# Bread\n\n![Loaf](.art/a%20loaf.png)"), (".art/a loaf.png", "")]);
    assert_contains(&run(&site, "check --strict", 1), &["`hidden_includes`"]);
    site.write("site.toml", "hidden_includes = ['.art/']");
    run(&site, "check --strict", 0);
}

#[test]
fn a_static_folder_is_copied_without_scripts_and_without_replacing_pages() {
    let statics = [
        ("static/files/a.pdf", "paper"),
        ("static/b.html", "<script>x</script>"),
        ("static/c/index.html", "old"),
    ];
    let project = Project::of(&[&statics[..], &[HUGO, ("content/c.md", "# New")]].concat());
    let report = project.build(&["--strict"]);
    assert!(
        project.text("files/a.pdf") == "paper"
            && !project.has("b.html")
            && project.text("c/index.html").contains("New")
    );
    assert_reported(&report, &["static/b.html", "scripts"]);
    assert_reported(&report, &["static/c/index.html", "its URL"]);
    project.write("static/files/a.pdf", "revised");
    project.build(&[]);
    assert_eq!(project.text("files/a.pdf"), "revised");
}

#[test]
fn a_vitepress_public_folder_is_published_once_at_the_root() {
    for folder in ["", "docs/"] {
        let project = Project::of(&[]);
        let copied = ["guide.pdf", "CNAME", "demo/index.html"];
        project.write(&format!("{folder}.vitepress/config.ts"), "export default {}");
        project.write(&format!("{folder}index.md"), "[Linked](./public/linked.pdf)");
        for name in copied.iter().chain(&["linked.pdf"]) {
            project.write(&format!("{folder}public/{name}"), "text");
        }
        project.build(&[]);
        let files = records(&project.command(&["files", "--format", "json"]).output().unwrap());
        for name in copied {
            assert!(project.has(name) && !project.has(&format!("public/{name}")), "{folder}: {name}");
            assert!(files.iter().any(|file| file["url"] == name), "{name}: {files:?}");
        }
        assert!(project.has("linked.pdf") && project.has("public/linked.pdf"), "{folder}");
    }
}

#[test]
fn vitepress_copies_the_folder_that_public_dir_names() {
    for (value, withheld, published) in [
        ("'../files'", "docs/public/a.txt", "files/b.txt"),
        ("'files'", "docs/public/a.txt", "docs/files/b.txt"),
        ("'./public'", "docs/files/b.txt", "docs/public/a.txt"),
    ] {
        let config = format!("export default {{ vite: {{ publicDir: {value} }} }}");
        check_withheld(&[(VITEPRESS, &config)], &[withheld], &["docs/index.md", published]);
    }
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
fn hugo_has_single_mounts_and_the_files_of_its_theme_but_nothing_hidden() {
    let mount =
        |from: &str, to: &str| format!("[[module.mounts]]\nsource = '{from}'\ntarget = 'content/{to}'\n");
    let config = format!(
        "theme = 't'\n{}{}{}",
        mount("content", ""),
        mount("NEWS.md", "news.md"),
        mount(".own/a.md", "own.md")
    );
    let site = project(&[
        ("hugo.toml", &config),
        ("content/_index.md", "[n](/news/) [o](/own/) ![p](/p.png) [d]({{% ref \"/\" %}}d.json)"),
        ("NEWS.md", ""),
        (".own/a.md", ""),
        ("themes/t/static/p.png", ""),
        ("static/d.json", ""),
    ]);
    assert!(has_page(&site, "news") && !has_page(&site, "own"));
    assert_eq!(rules(&site), ["unsupported"], "{:?}", shown_diagnostics(&site));
}
