//! The built-in translations of the interface.

use std::collections::BTreeSet;

use site_gen::internal::{Theme, Words};

use super::placeholders;
use crate::support::site_in_memory::{assert_contains, assert_lacks};
use crate::support::{Project, fixture_files};

/// Returns the name and strings of each built-in translation file.
fn tables() -> Vec<(String, Words)> {
    let files = fixture_files(concat!(env!("CARGO_MANIFEST_DIR"), "/../templates/words").as_ref());
    files.into_iter().map(|(name, bytes)| (name, toml::from_slice(&bytes).unwrap())).collect()
}

/// Returns the literal strings that the built-in templates and scripts translate.
fn strings_in_theme() -> BTreeSet<String> {
    let theme = Theme::read_all(&[]).unwrap();
    let mut strings = BTreeSet::new();
    for text in theme.templates.values() {
        let found = text.match_indices("\" | say").filter_map(|(end, _)| text[..end].rsplit('"').next());
        strings.extend(found.map(str::to_owned));
    }
    for text in theme.statics.values().filter_map(|bytes| std::str::from_utf8(bytes).ok()) {
        for call in ["word('", "bookSay('", "translate('", "translate(\"", "#notify(\"", "iconButton('"] {
            let quote = &call[call.len() - 1..];
            let found = text.split(call).skip(1).filter_map(|rest| rest.split(quote).next());
            strings.extend(found.filter(|string| !string.is_empty()).map(str::to_owned));
        }
    }
    strings
}

#[test]
fn every_language_has_every_string() {
    let tables = tables();
    let mut strings = strings_in_theme();
    assert!(strings.contains("Skip to content") && strings.contains("Copy code"));
    strings.extend(tables.iter().flat_map(|(_, words)| words.keys().cloned()));

    assert_eq!(tables.len(), 10);
    for (name, words) in &tables {
        let missing = Vec::from_iter(strings.iter().filter(|english| !words.contains_key(*english)));
        assert!(missing.is_empty(), "{name} lacks {missing:?}");
    }
}

#[test]
fn every_translation_has_its_placeholders_and_the_plural_forms_of_its_language() {
    for (name, words) in tables() {
        let plural_forms = match &name[..2] {
            "ja" | "ko" | "zh" => 1,
            "ru" | "uk" => 3,
            _ => 2,
        };
        for (english, translation) in &words {
            let forms = Vec::from_iter(translation.split('|'));
            assert_eq!(
                forms.len(),
                if english.contains('|') { plural_forms } else { 1 },
                "{name}: {english}"
            );
            for form in forms {
                assert!(!form.is_empty() && placeholders(form) == placeholders(english), "{name}: {english}");
            }
        }
    }
}

#[test]
fn navigation_and_alerts_are_translated_without_a_file() {
    for (tag, next, tip) in [
        ("de", "Weiter", "Tipp"),
        ("pt_BR", "Próximo", "Dica"),
        ("zh-CN", "下一页", "提示"),
        ("zh-TW", "下一頁", "提示"),
    ] {
        let home = ("content/README.md", "# Home\n\n> [!TIP]\n> [Guide](guide.md)\n");
        let site = Project::with(&format!("language = '{tag}'"), &[home]).built();
        assert_eq!(site.problems(), []);
        assert_contains(site.text("index.html"), &[next, tip]);
        assert_lacks(site.text("index.html"), &["Skip to content"]);
    }
}

#[test]
fn an_alert_without_a_title_has_a_translated_label() {
    let book = Project::of(&[
        ("book.toml", "[book]\nlanguage = 'de'"),
        ("src/SUMMARY.md", "- [A](README.md)"),
        ("src/README.md", "# A\n\n<div class=\"warning\">\n\nText.\n\n</div>\n"),
    ]);
    assert_contains(book.built().text("index.html"), &["data-label=\"Warnung\""]);
}

#[test]
fn an_authors_strings_override_the_built_in_ones_of_any_region() {
    let files = [
        ("templates/words/zh.toml", "Next = 'general next'\nClose = 'general close'"),
        ("templates/words/zh-TW.toml", "Close = 'regional close'"),
    ];
    let site = Project::with("language = 'zh-TW'", &files).built();
    assert_contains(site.text("index.html"), &["general next", "regional close", "搜尋"]);
}

#[test]
fn another_language_gets_a_note_until_it_has_a_file() {
    let site = Project::with("language = 'fi'", &[]).built().passing_strict();
    assert_contains(&site.problem("no translation for `fi`").message, &["templates/words/fi.toml"]);

    assert_eq!(Project::with("language = 'fi'", &[("templates/words/fi.toml", "")]).built().problems(), []);
    assert_eq!(Project::with("language = 'en-GB'", &[]).built().problems(), []);
}

#[test]
fn a_sites_file_overrides_single_strings_of_the_built_in_translation() {
    let files = [("templates/words/uk.toml", "\"Color scheme\" = \"Тема\"")];
    let site = Project::with("language = \"uk\"", &files).built();
    assert_contains(site.text("index.html"), &["<legend>Тема</legend>", "Перейти до вмісту"]);
}
