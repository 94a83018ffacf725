//! Tests translations and the detection of a site's language.

use super::*;

#[test]
fn aliases_and_slugs_of_a_translation_lie_in_its_language() {
    let text = "---\naliases: [old]\nslug: new/place\n---\n# A\n";
    let site = project(&[("a.md", text), ("a.ja.md", text)]);
    assert_eq!(rules(&site), [""; 0]);
    for folder in ["old/", "ja/old/"] {
        assert!(page(&site, folder).contains("\"../new/place/"));
    }
}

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
fn a_dead_link_that_translations_share_is_reported_once_with_its_other_places() {
    let text = "[x](gone.md)";
    let site = project(&[("a.md", text), ("a.uk.md", "[x](gone.md) [y](lost.md)"), ("b.md", "[x](away.md)")]);
    assert_eq!(rules(&site), ["dead-link"; 3]);
    assert!(shown_diagnostics(&site)[0].hint.as_ref().unwrap().ends_with("a.uk.md:1)"));
}

#[test]
fn norwegian_trees_of_files_and_templates_are_known() {
    let text = "[a](/a)\n\n```tree\na\n```\n\n```yaml+jinja\na: 1\n```\n";
    let site = project(&[("en/_index.md", text), ("en/a.md", "# A"), ("no/_index.md", text)]);
    assert_eq!(rules(&site), ["ignored-setting"], "only the interface is untranslated");
    assert!(site.output.files.contains_key("no/a/index.html"));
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
fn a_link_that_a_translator_left_finds_the_translated_heading() {
    let site = project(&[("a.md", "# A\n## Log"), ("a.uk.md", "# А\n## Журнал\n[x](#log)")]);
    assert!(page(&site, "uk/a/").contains("#журнал\">x") && rules(&site).is_empty());
}

#[test]
fn translations_of_docusaurus_are_pages_with_the_same_navigation() {
    let folder = "i18n/uk/docusaurus-plugin-content-docs/current";
    let site = project(&[
        (PAGE, "{{ nav | safe }}{{ page.html | safe }}"),
        ("docusaurus.config.js", "export default { i18n: { locales: ['en', 'uk'] } }"),
        ("sidebars.js", "export default { docs: [{ Begin: ['b', 'a'] }] }"),
        ("docs/a.md", "# A"),
        ("docs/b.md", "# B"),
        ("static/p.png", ""),
        (&format!("{folder}/a.md"), "# Перша\n\n[b](/docs/b) ![p](../../../../static/p.png) [x](gone.md)"),
    ]);
    let html = page(&site, "uk/a/");
    assert!(
        html.contains("<summary>Begin")
            && html.contains(">Перша</a>")
            && html.contains("\"../b/index.html\">b<"),
        "{html}"
    );
    let [problem] = &shown_diagnostics(&site)[..] else { panic!("{:?}", shown_diagnostics(&site)) };
    assert!(std::path::Path::new(&problem.file).ends_with(format!("{folder}/a.md")), "{problem:?}");
}

#[test]
fn each_language_may_have_a_sidebar_of_its_own() {
    let script = "export default { srcDir: 'src', a: { sidebar: [{ text: 'Begin', items: [{ link: '/a' }] }] },\n\
        uk: { sidebar: [{ text: 'Початок', items: [{ link: '/uk/a' }] }] } }";
    let nav = (PAGE, "{{ nav | safe }}");
    let site = project(&[nav, (".vitepress/config.ts", script), ("src/a.md", "# A"), ("src/uk/a.md", "# Б")]);
    for (folder, own, other) in [("a/", "Begin", "Початок"), ("uk/a/", "Початок", "Begin")] {
        assert!(
            page(&site, folder).contains(own) && !page(&site, folder).contains(other),
            "{}",
            page(&site, folder)
        );
    }
}

#[test]
fn a_page_may_be_a_file_in_one_language_and_a_folder_in_another() {
    let site = project(&[("en/a/index.md", "# A"), ("en/b.md", ""), ("uk/a.md", "# А"), ("uk/b.md", "")]);
    assert_eq!(rules(&site), [""; 0]);
}

#[test]
fn a_tab_with_a_language_holds_code_unless_it_is_said_to_hold_text() {
    let tabs = |pane: &str, tab: &str| {
        format!(
            "{{{{< tabpane {pane} >}}}}\n  {{{{< tab header=\"File:\" disabled=true />}}}}\n  {{{{< tab {tab} >}}}}\n    \
             *one* <two>\n  {{{{< /tab >}}}}\n{{{{< /tabpane >}}}}\n\n**after**\n"
        )
    };
    for (pane, tab) in
        [("", "header=A lang=text"), ("lang=text", "header=A"), ("langEqualsHeader=true", "Text")]
    {
        check_in(
            HUGO,
            &tabs(pane, tab),
            &[">*one* &lt;two&gt;", "File:", "<strong>after"],
            &["<em>", "{{"],
            &[],
        );
    }
    check_in(
        HUGO,
        &tabs("text=true", "header=A lang=en").replace(" <two>", ""),
        &["<em>one"],
        &["<pre"],
        &[],
    );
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
