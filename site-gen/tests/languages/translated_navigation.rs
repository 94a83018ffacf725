//! Tests each language's summary and sidebar.

use site_gen::internal::Generated;

use crate::support::Project;
use crate::support::layouts::{REFERENCE, build, sidebar};
use crate::support::migrated::{VITEPRESS, assert_not_reported, assert_reported, built, part};
use crate::support::minimal_theme::{PAGE, navigation, page, project, shown_diagnostics};
use crate::support::samples::translated_manual;
use crate::support::site_in_memory::{Built, assert_contains, assert_lacks, line};

const GERMAN: &str = "# Inhalt\n\n# Grundlagen\n\n- [Pflege](care.md)\n- [Aufbau](setup.md)\n";

fn with_locales() -> (Project, Vec<String>) {
    let config = "import { en } from './en'\nimport { fr } from './fr'\nexport default { locales: {
        root: { label: 'English', lang: 'en', ...en }, fr: { label: 'Français', lang: 'fr', ...fr },
        it: { label: 'Italiano', link: 'https://it.example/' } } }";
    let locale = |name: &str, home: &str| {
        format!(
            "export const {name} = {{ themeConfig: {{ nav: [
                {{ text: 'Learn', link: '{home}start' }}, {{ text: 'Calls', link: '{home}calls/' }},
                {{ text: 'More', items: [{{ text: 'Forum', link: 'https://forum.example/{name}' }}] }},
                ...(process.env.STAFF ? [{{ text: 'Staff', link: 'https://staff.example/' }}] : []) ],
              sidebar: {{ '{home}calls/': [{{ text: 'Moor', link: '{home}calls/boat/moor' }}],
                '{home}': [{{ text: 'Start', link: '{home}start' }}, ...generated] }} }} }}
            export const search = {{ {name}: {{}} }}"
        )
    };
    let home =
        "---\nlayout: home\nhero:\n  actions: [{ text: ' ', link: 'https://www.shop.example/a?b' }]\n---\n";
    built(&[
        (VITEPRESS, config),
        ("docs/.vitepress/en.ts", &locale("en", "/")),
        ("docs/.vitepress/fr.ts", &locale("fr", "/fr/")),
        ("docs/index.md", home),
        ("docs/start.md", "# Start"),
        ("docs/calls/index.md", "# All calls"),
        ("docs/calls/boat/moor.md", "# Moor"),
        ("docs/fr/index.md", "# Accueil"),
        ("docs/fr/start.md", "# Début"),
        ("docs/fr/calls/index.md", "# Appels"),
        ("docs/fr/calls/boat/moor.md", "# Amarrer"),
    ])
}

#[track_caller]
fn assert_in_order(site: &Built, page: &str, labels: &[&str]) {
    let html = site.text(page);
    assert_contains(html, labels);
    assert!(labels.iter().map(|label| html.find(label)).is_sorted(), "{labels:?} in {html}");
}

/// Returns the navigation of a language's home page, in the format of [`navigation`].
fn navigation_in(site: &Generated, home: &str) -> String {
    let html = page(site, home).replace("<ul>", "(").replace("</ul>", ")").replace("</li><li>", " ");
    html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect()
}

#[test]
fn a_translated_site_keeps_the_parts_of_its_summary() {
    let project = Project::of(&[
        ("site.toml", REFERENCE),
        ("content/SUMMARY.md", "# Summary\n\n# Care\n\n- [Pruning](pruning.md)\n"),
        ("content/README.md", "# Orchard\n"),
        ("content/pruning.md", "# Pruning\n"),
        ("content/uk/README.md", "# Сад\n"),
        ("content/uk/pruning.md", "# Обрізка\n"),
    ]);
    build(&project);
    for page in ["pruning/index.html", "uk/pruning/index.html"] {
        assert!(sidebar(&project, page).contains("<summary>Care</summary>"), "{page}");
    }
}

#[test]
fn imported_locales_supply_the_navigation_bar_and_links_to_other_sites() {
    let (project, report) = with_locales();
    let page = project.text("start/index.html");
    assert!(page.contains("https://forum.example/en") && page.contains(">Italiano<"), "{page}");
    assert!(project.files_with("staff.example").is_empty());
    assert_reported(&report, &["note[", "a computed link is omitted"]);
    assert_reported(&report, &["fr.ts: ", "`locales.fr.themeConfig.nav`"]);
    assert!(project.text("index.html").contains(">shop.example<"));
}

#[test]
fn an_unlisted_page_joins_the_computed_sidebar_of_its_url_and_is_reported() {
    let (project, report) = with_locales();
    let sidebar = |file: &str| part(&project, file, "id=\"_nav\"", "</nav>");
    assert!(sidebar("calls/index.html").contains("Moor"));
    assert!(sidebar("fr/calls/index.html").contains("Moor"));
    assert!(!sidebar("fr/start/index.html").contains("Appels"));
    let tabs = part(&project, "start/index.html", "site-tabs", "</nav>");
    assert!(tabs.find("Learn").unwrap() < tabs.find("Calls").unwrap(), "{tabs}");
    assert_reported(&report, &["note[", "calls/index.md: this page is added to the sidebar"]);
    assert_not_reported(&report, "start.md");
}

#[test]
fn each_language_follows_its_own_summary() {
    for (english, german) in [("*", "de/*"), ("*", "*.de"), ("en/*", "de/*")] {
        let site = translated_manual(english, german);
        let before = site.built();
        site.write(&format!("content/{}.md", german.replace('*', "SUMMARY")), GERMAN);
        let after = site.built().passing_strict();

        assert_in_order(&after, "index.html", &["Basics", "Setup", "Later", "Care"]);
        assert_eq!(after.words("index.html"), before.words("index.html"));
        assert_in_order(&after, "de/index.html", &["Grundlagen", "Pflege", "Aufbau"]);
        assert_lacks(after.text("de/index.html"), &["Basics", "../setup/"]);
        assert!(!after.has_file("SUMMARY"));
        assert_contains(&after.problem("untranslated page").message, &["setup.md"]);
    }
}

#[test]
fn the_root_keeps_its_summary_if_its_language_also_has_a_folder() {
    let site = translated_manual("*", "de/*");
    site.write("content/en/setup.md", "# Setup");
    site.write("content/en/care.md", "# Care");
    site.write("content/en/SUMMARY.md", "- [Start](README.md)\n- [Care](care.md)");
    let site = site.built();

    assert_contains(&site.problem("untranslated page").message, &["README.md"]);
    assert_in_order(&site, "index.html", &["Basics", "Setup", "Care"]);
}

#[test]
fn a_translated_summary_does_not_publish_a_draft_or_its_snippet() {
    let site = translated_manual("*", "de/*");
    site.write("content/de/plan.md", "---\ndraft: true\n---\n# Plan\n\n{{#include prices.md}}");
    site.write("content/de/prices.md", "Zehn Euro.");
    site.write("content/de/SUMMARY.md", format!("{GERMAN}- [Geheim](plan.md)\n- [Geheim](prices.md)\n"));
    let site = site.built();

    assert!(!site.has_file("plan/") && !site.has_file("prices/"));
    assert_lacks(site.text("de/index.html"), &["Geheim"]);
    assert_eq!(line(site.problem("lists `de/plan.md`")), 7);
}

#[test]
fn a_summary_in_a_subfolder_does_not_replace_the_main_one() {
    let site = translated_manual("*", "de/*");
    site.write("content/fr/SUMMARY.md", "- [Entretien](care.md)");
    let site = site.built();
    assert_in_order(&site, "index.html", &["Basics", "Setup", "Care"]);
    assert_contains(&site.problem("this summary is ignored").file, &["fr/SUMMARY.md"]);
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
fn topics_are_sidebars_and_each_language_has_its_own_names_and_pages() {
    let config = "import topics from 'starlight-sidebar-topics'\nexport default f({ plugins: [topics([{ label: 'Guides', \
                  link: '/g/a', items: [{ label: 'First', translations: { es: 'Primero' }, autogenerate: { directory: 'g' } }] }])] })";
    let (shown, site) = navigation(&[
        ("astro.config.mjs", config),
        ("src/content/docs/index.md", "# H"),
        ("src/content/docs/g/a.md", "---\ntitle: '`A`'\nlinkTitle: '![i](x) No'\n---\n"),
        ("src/content/docs/es/g/a.md", "---\nlang: es\n---\n# Uno"),
        ("src/content/docs/es/g/b.md", "# Dos"),
    ]);
    assert_eq!(shown, "(H(Guides(First(A))))");
    assert_eq!(navigation_in(&site, "es/"), "(H(Guides(Primero(Uno Dos))))");
}

#[test]
fn a_translation_without_a_title_is_called_as_the_navigation_or_its_original() {
    let config = "nav:\n- Guide:\n  - Listen: a.md\n  - Talk: b.md\n  - c.md\nplugins:\n  - i18n:\n      languages:\n        \
                  - locale: de\n          nav_translations:\n            Guide: Anleitung\n            Listen: Horchen\n  - x: !!python/name:y";
    let pages = ["a", "a.de", "b", "b.de", "c", "c.de"].map(|name| format!("docs/{name}.md"));
    let mut files = vec![("mkdocs.yml", config), ("docs/index.md", "# H")];
    files.extend(pages.iter().map(|name| (name.as_str(), "Text")));
    assert_eq!(navigation_in(&navigation(&files).1, "de/"), "(H(Anleitung(Horchen Talk C)))");
}

#[test]
fn entries_with_one_label_keep_their_own_translations() {
    let config = "export default f({ sidebar: [\
        { label: 'Log', translations: { es: 'Uno' }, items: [{ label: 'Log', translations: { es: 'Dos' }, slug: 'a' }, \
        { label: 'Log', translations: { es: 'Tres' }, slug: 'b' }] }] })";
    let (_, site) = navigation(&[
        ("astro.config.mjs", config),
        ("src/content/docs/index.md", "# H"),
        ("src/content/docs/a.md", "# A"),
        ("src/content/docs/b.md", "# B"),
        ("src/content/docs/es/a.md", "---\nlang: es\n---\n# A"),
    ]);
    assert_eq!(navigation_in(&site, "es/"), "(H(Uno(Dos Tres)))");
}
