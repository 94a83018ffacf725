//! Tests translated, untranslated, outdated, and right-to-left pages.

use crate::support::Project;
use crate::support::generated::file_text;
use crate::support::layouts::{between, build, sidebar};
use crate::support::minimal_theme::{INDEX, page, project, rules};
use crate::support::navigation_theme::generated;
use crate::support::samples::translated_manual;
use crate::support::site_in_memory::{assert_contains, assert_lacks, built};

#[test]
fn a_sites_own_texts_are_translated_and_share_its_progress() {
    let site = translated_manual("*", "de/*");
    let words =
        "Sprinkler = 'Regner'\nBasics = 'Grundlagen'\n'For lawns' = 'Für Rasen'\n'Made here' = '<Hier>'";
    site.write("templates/words/de.toml", words);
    let built = site.built();

    let texts = ["<title>Regner", "Grundlagen", "Für Rasen", "&lt;Hier&gt;"];
    for page in ["de/index.html", "de/all/index.html"] {
        assert_contains(built.text(page), &texts);
        assert_contains(built.text(page), &["data-book=\"Sprinkler\""]);
    }
    assert_lacks(built.text("index.html"), &texts);
}

#[test]
fn a_translated_reading_time_is_text() {
    let site = Project::of(&[
        ("site.toml", "language = 'de'"),
        ("templates/words/de.toml", "'about {minutes} min' = '<etwa> {minutes} & mehr'"),
        ("content/module-1-care.md", &format!("# Pflege\n\n{}", "Wort ".repeat(900))),
    ]);
    assert_contains(site.built().text("module-1-care/index.html"), &["&lt;etwa&gt;", " &amp; mehr"]);
}

#[test]
fn an_untranslated_page_does_not_link_to_a_markdown_copy_that_it_lacks() {
    let site = translated_manual("*", "de/*").built();
    assert_contains(site.text("de/care/index.html"), &["as-markdown"]);
    assert_lacks(site.text("de/setup/index.html"), &["as-markdown"]);
}

#[test]
fn an_untranslated_page_names_its_original_as_canonical() {
    let files = [("content/README.uk.md", "# Головна\n")];
    for (config, original) in [("base_url = \"https://example.org\"", "https://example.org/"), ("", "../../")]
    {
        let site = Project::with(config, &files).built();
        let canonical = between(site.text("uk/guide/index.html"), "rel=\"canonical\" href=\"", "\"");
        assert_eq!(canonical, format!("{original}guide/index.html"));
    }
}

#[test]
fn a_main_language_in_a_folder_names_the_site_and_supplies_missing_files() {
    let site = built(&[
        ("site.toml", "language = 'en'"),
        ("content/de/SUMMARY.md", "- [Start](README.md)\n- [Kosten](fees.md)"),
        ("content/de/README.md", "# Hafen\n\n[Preise](fees.md) ![Karte](map.png)"),
        ("content/en/README.md", "# Harbor\n\n[Fees](/fees.md)"),
        ("content/en/fees.md", "# Fees"),
        ("content/en/map.png", ""),
    ])
    .passing_strict();
    assert_contains(site.text("de/index.html"), &["\"fees/index.html\">Preise", "../en/map.png"]);
    assert_contains(site.text("fees/index.html"), &["Harbor</title>", "data-book=\"Hafen\""]);
}

#[test]
fn code_in_a_right_to_left_heading_is_isolated_wherever_the_heading_is_quoted() {
    let project = Project::of(&[
        ("site.toml", "language = \"ar\""),
        ("content/README.md", "# مقدمة\n\n[نص](a.md)\n"),
        ("content/a.md", "# الدالة `run()`\n\n## الخيار `--force`\n\nنص\n"),
    ]);
    build(&project);
    let (home, page) = (project.read("dist/index.html"), project.read("dist/a/index.html"));
    assert!(between(&page, "id=\"_toc\"", "</nav>").contains("\u{2066}--force\u{2069}"), "{page}");
    assert!(sidebar(&project, "index.html").contains("\u{2066}run()\u{2069}"), "{home}");
    assert!(between(&home, "rel=\"next\"", "</a>").contains("\u{2066}run()\u{2069}"), "{home}");
}

#[test]
fn drawings_and_long_navigations_speak_the_language_of_their_page() {
    let names: Vec<String> = (0..101).map(|number| format!("content/p{number}.md")).collect();
    let mut files = vec![
        ("site.toml", "language = 'uk'"),
        (INDEX, "{{ nav }}{{ page.html | safe }}"),
        ("content/index.md", "---\nlist_children: true\n---\n```text\n┌───┐\n│ a │\n└───┘\n```\n"),
    ];
    files.extend(names.iter().map(|name| (name.as_str(), "")));
    let html = page(&project(&files), "");
    assert!(html.contains("Як текст") && html.contains("Усі сторінки (101)"), "{html}");
}

#[test]
fn a_skipped_level_is_one_mistake_whether_its_heading_is_translated_or_moved() {
    let site = project(&[
        ("site.toml", ""),
        ("content/a.md", "# A\n### Log"),
        ("content/a.fr.md", "# A\n\n### Log"),
        ("content/a.uk.md", "# A\n### Журнал"),
    ]);
    assert_eq!(rules(&site), ["skipped-level"]);
}

#[test]
fn a_page_may_be_a_file_in_one_language_and_a_folder_in_another() {
    let site = project(&[("en/a/index.md", "# A"), ("en/b.md", ""), ("uk/a.md", "# А"), ("uk/b.md", "")]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn each_language_has_every_page_and_marks_untranslated_ones() {
    let base = ("templates/base.html", include_str!("../../../templates/base.html"));
    let page_template = ("templates/page.html", include_str!("../../../templates/page.html"));
    let site = generated(&[
        base,
        page_template,
        ("content/README.md", "# Home\n\n[Guide](guide.md), [notes](notes.md)\n"),
        ("content/guide.md", "# Guide\n\n[Home](README.md)\n"),
        ("content/uk/README.md", "# Початок\n\n[Посібник](guide.md), [нотатки](notes.md)\n"),
        ("content/notes.md", "# Notes\n\n[Home](README.md)\n"),
        ("content/notes.uk.md", "# Нотатки\n\n[Guide](guide.md)\n"),
    ]);
    let guide = file_text(&site, "uk/guide/index.html");
    assert!(guide.contains("<html lang=\"uk\""), "{guide}");
    assert!(
        guide.contains("ще не перекладено") && guide.contains("<article class=\"prose\" lang=\"en\""),
        "{guide}"
    );
    assert!(
        guide.contains("<a href=\"../../guide/index.html\" lang=\"en\" hreflang=\"en\">English</a>"),
        "{guide}"
    );
    // The translated page uses the original's URL as its progress key, so progress is shared between languages.
    assert!(guide.contains("data-page=\"guide/index.html\""), "{guide}");
    let notes = file_text(&site, "uk/notes/index.html");
    assert!(
        notes.contains("<a href=\"../guide/index.html\">Guide</a>") && !notes.contains("перекладено"),
        "{notes}"
    );
    assert!(site.report.diagnostics.is_empty(), "{:?}", site.report.diagnostics);
}

#[test]
fn a_translation_whose_original_has_changed_since_says_so() {
    let site = Project::of(&[]);
    let git = |arguments: &[&str]| {
        let mut git = std::process::Command::new("git");
        git.args(["-c", "user.name=a", "-c", "user.email=a@b.example", "-c", "commit.gpgsign=false"])
            .args(arguments);
        let output = git.current_dir(site.path()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stdout).unwrap()
    };
    site.write("site.toml", "");
    site.write("content/README.md", "# Home\n");
    site.write("content/guide.md", "# Guide\n\nOne way.\n");
    git(&["init", "--quiet"]);
    git(&["add", "."]);
    git(&["commit", "--quiet", "--message", "One way"]);
    let commit = git(&["rev-parse", "HEAD"]);
    site.write("content/uk/README.md", "# Початок\n");
    site.write("content/uk/guide.md", format!("---\nen_commit: {commit}---\n# Посібник\n"));
    let is_outdated =
        || file_text(&site.generate(), "uk/guide/index.html").contains("Цей переклад може бути застарілим.");
    assert!(!is_outdated());
    site.write("content/guide.md", "# Guide\n\nAnother way.\n");
    assert!(is_outdated());
}
