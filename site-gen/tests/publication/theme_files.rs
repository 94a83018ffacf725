//! Tests that exclusions also apply to a `static/` folder that is part of the theme.

use crate::support::Project;
use crate::support::generated::files_with;
use crate::support::program::run;
use crate::support::site_in_memory::{assert_contains, built};

#[test]
fn what_jekyll_excludes_stays_unpublished_once_the_site_has_a_configuration() {
    let private = [
        ("static/answers.txt", "zzprivate"),
        ("static/style.css", ".zzprivate { color: red }"),
        ("static/robots.txt", "# zzprivate"),
        ("static/exam.txt", "---\npublished: false\n---\nzzprivate"),
        ("static/plan.md", "---\ndraft: true\n---\nzzprivate"),
    ];
    for (config, home) in [("", "index.md"), ("content = 'docs'", "docs/index.md")] {
        let project = Project::of(&private);
        project.write("_config.yml", "exclude: [static/answers.txt, static/style.css, static/robots.txt]");
        project.write("site.toml", config);
        project.write(home, "# Garden");
        project.write("static/extra.css", ".beds { color: green }");
        project.write("static/_fonts/serif.woff2", "");

        let site = project.built().passing_strict();
        assert_eq!(files_with(&site.0, "zzprivate"), [""; 0]);
        assert!(site.has_file("assets/extra-") && site.has_file("assets/style-"));
        assert!(site.has_file("assets/_fonts/serif-"), "the owner wrote no exclusion for it");
        assert!(site.of_rule("ignored-setting").is_empty(), "{:#?}", site.problems());

        let list = run(&project, "files", 0);
        private.iter().for_each(|(name, _)| assert_contains(&list, &[&format!("withheld   {name} (")]));
    }
}

#[test]
fn withhold_covers_every_static_folder_by_any_of_its_paths() {
    for (settings, pattern, file) in [
        ("content = '.'", "*.txt", "static/answers.txt"),
        ("", "/answers.txt", "static/answers.txt"),
        ("", "static/answers.txt", "static/answers.txt"),
        ("", "../static/answers.txt", "static/answers.txt"),
        ("theme = 'look'", "*.txt", "look/static/answers.txt"),
    ] {
        let config = format!("{settings}\nwithhold.notes = ['{pattern}']");
        let site = built(&[("site.toml", &config), ("content/README.md", "# Garden"), (file, "")]);
        assert!(site.has_file("index.html") && !site.has_file("answers"), "{config}");
        assert!(site.problems().iter().all(|it| !it.message.contains("matches no file")), "{config}");
    }
}

#[test]
fn a_withheld_logo_in_the_theme_is_listed_as_published() {
    let config = "content = '.'\nlogo = 'static/logo.svg'\nwithhold.art = ['*.svg']";
    let logo = "<svg xmlns='http://www.w3.org/2000/svg' width='8' height='8'/>";
    let project = Project::of(&[("site.toml", config), ("README.md", "# Garden"), ("static/logo.svg", logo)]);
    assert_contains(&run(&project, "files", 0), &["the site's branding uses it"]);
}

#[test]
fn a_themes_file_that_only_a_draft_links_to_is_withheld() {
    let draft = "---\ndraft: true\n---\n[Key](../static/key.pdf) ![Leaf](../static/leaf.png)";
    let site = built(&[
        ("content/README.md", "# Garden"),
        ("content/exam.md", draft),
        ("static/key.pdf", "zzprivate"),
        ("static/leaf.png", ""),
        ("static/extra.css", "a { background: url(leaf.png) }"),
    ]);
    assert!(site.has_file("assets/leaf") && files_with(&site.0, "zzprivate").is_empty());
}
