//! Tests how the language of a site or folder is declared or detected.

use site_gen::Severity;

use crate::support::Project;
use crate::support::generated::files_with;
use crate::support::minimal_theme::{PAGE, SITE_TOML, page, project, rules};
use crate::support::program::run;
use crate::support::samples::{HOME_PAGE, translated_manual};
use crate::support::site_in_memory::{assert_contains, assert_lacks, built, line};

#[test]
fn a_folder_is_a_language_by_its_pairs_or_its_letters() {
    for (name, text, is_language) in
        [("fr/x.md", "# X", true), ("zh/y.md", "# 选举", true), ("cs/y.md", "# Sorting", false)]
    {
        let site = project(&[("x.mdx", "# X"), ("only.md", "# Only"), (name, text)]);
        assert_eq!(
            site.output.files.contains_key(&format!("{}/only/index.html", &name[..2])),
            is_language,
            "{name}"
        );
    }
}

#[test]
fn hugo_may_have_a_content_folder_for_each_language() {
    let files = [
        ("content.en/_index.md", "[a](/a/)"),
        ("content.en/a.md", "# A"),
        ("content.uk/_index.md", "[a](/a/)"),
        ("README.md", ""),
    ];
    for (files, home) in [(&files[..3], ""), (&files[..], "en/")] {
        let site = project(files);
        assert_eq!(rules(&site), [""; 0]);
        for folder in [home, "uk/"] {
            assert!(page(&site, folder).contains("\"a/index.html\""));
        }
    }
}

#[test]
fn norwegian_trees_of_files_and_templates_are_known() {
    let text = "[a](/a)\n\n```tree\na\n```\n\n```yaml+jinja\na: 1\n```\n";
    let site = project(&[("en/_index.md", text), ("en/a.md", "# A"), ("no/_index.md", text)]);
    assert_eq!(rules(&site), ["ignored-setting"], "only the interface is untranslated");
    assert!(site.output.files.contains_key("no/a/index.html"));
}

#[test]
fn an_undeclared_language_is_detected_from_its_letters() {
    for (config, text, tag) in [
        ("", "选举领导", "zh"),
        ("", "指導者を選ぶ", "ja"),
        ("", "Вибір лідера", "uk"),
        ("", "A vote", "en"),
        ("language = 'en'", "选举", "en"),
    ] {
        let site = project(&[("site.toml", config), ("content/index.md", &text.repeat(5))]);
        assert!(
            String::from_utf8_lossy(&site.output.files["404.html"])
                .contains(&format!("<html lang=\"{tag}\"")),
            "{text}"
        );
    }
}

#[test]
fn a_declared_language_is_one_whatever_its_folder_is_called() {
    for (config, folder, tag) in [
        (
            (
                "astro.config.mjs",
                "const locales = { root: {}, tagalog: { lang: 'tl' } }\nexport default { locales }",
            ),
            "tagalog",
            "tl",
        ),
        (
            (
                ".vitepress/config.js",
                "export default { srcDir: 'content', locales: { jp, v1: { lang: 'en' } } }",
            ),
            "jp",
            "ja",
        ),
        (("hugo.toml", "[languages.en]\n[languages.ast]"), "ast", "ast"),
        (("mkdocs.yml", "plugins:\n- i18n:\n    languages:\n    - locale: sw"), "sw", "sw"),
    ] {
        let translated = format!("content/{folder}/b.md");
        let site = project(&[
            config,
            SITE_TOML,
            ("content/a.md", ""),
            (&translated, ""),
            (PAGE, "{{ page.language }}"),
        ]);
        assert_eq!(page(&site, &format!("{folder}/b/")).trim(), tag);
        assert!(site.output.files.contains_key(&format!("{folder}/a/index.html")), "{folder}");
    }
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
        let site = built(&[("site.toml", &format!("title = \"T\"\nlanguage = \"{tag}\"\n")), HOME_PAGE]);
        let problem = site.problem(&format!("`{tag}` is not a valid language tag"));
        assert_eq!((problem.severity, line(problem)), (Severity::Warning, 2));
        assert!(problem.hint.as_ref().unwrap().contains(hint), "{problem:?}");
    }
    for tag in ["en", "pt-BR", "zh-Hant-TW", "es-419", "ast", "de-CH-1996", "pt_BR"] {
        built(&[("site.toml", &format!("language = \"{tag}\"\n")), HOME_PAGE]).passing_strict();
    }
    let site = built(&[("site.toml", ""), ("content/index.md", "---\nlang: uk.\n---\n# Home\n")]);
    assert_eq!(line(site.problem("not a valid language tag")), 2);
}

#[test]
fn an_overlong_language_tag_is_refused_with_the_limit() {
    let tag = format!("de{}", "-ab".repeat(1_000));
    for (file, text) in
        [("site.toml", format!("\nlanguage = '{tag}'")), ("a.md", format!("---\nlang: {tag}\n---\n"))]
    {
        let site = Project::of(&[("README.md", "# Orchard\n"), (file, &text)]);
        assert_contains(&run(&site, "check", 1), &[&format!("{file}:2"), "limit of 255 bytes"]);
    }
}

#[test]
fn starlights_root_locale_has_the_language_that_it_declares() {
    for default in ["defaultLocale: 'root',", ""] {
        let options = format!("{{ title: 'Mill', {default} locales: {{ root: {{ lang: 'pt-BR' }} }} }}");
        let site = Project::of(&[
            ("astro.config.mjs", &format!("export default {{ integrations: [starlight({options})] }};")),
            ("src/content/docs/index.md", "---\ntitle: Mill\n---\nText.\n"),
        ])
        .generate();
        assert!(site.report.diagnostics.is_empty(), "{:#?}", site.report.diagnostics);
        assert!(files_with(&site, "<html lang=\"pt-br\"").contains(&"404.html"), "{options}");
    }
}

#[test]
fn an_underscore_stays_in_urls_but_not_in_language_attributes() {
    let site = translated_manual("*", "zh_TW/*").built();
    assert_contains(site.text("zh_TW/care/index.html"), &["<html lang=\"zh-TW\"", "hreflang=\"zh-TW\""]);
    assert_lacks(site.text("care/index.html"), &["lang=\"zh_TW"]);
}

#[test]
fn the_language_is_that_of_most_of_the_text_unless_urls_depend_on_it() {
    let chinese = format!("# 水泵\n\n{}\nExported from an outline editor.", "- 每个月检查一次\n".repeat(3));
    let english = "# Pumps\n\nThe label on the pump says 水泵.";
    for (text, tag) in [(chinese.as_str(), "zh"), (english, "en")] {
        let site = Project::of(&[("README.md", text)]).built();
        assert_contains(site.text("index.html"), &[&format!("<html lang=\"{tag}\"")]);
    }

    for name in ["README.zh.md", "README_zh.md"] {
        let site = Project::of(&[("README.md", &chinese), (name, &chinese)]).built();
        assert!(site.has_file("zh/index.html"), "{name}");
    }
}
