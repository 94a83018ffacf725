//! Translation files, templates and scripts that use the former keys of reworded interface strings.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use site_gen::words::{Tables, say};

use super::placeholders;
use crate::support::Project;
use crate::support::site_in_memory::{assert_contains, assert_lacks};

/// The keys of the Ukrainian translation file in the last release, one per line.
const RELEASED_KEYS: &str = include_str!("released_keys.txt");

fn ukrainian() -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../templates/words/uk.toml")).unwrap()
}

#[test]
fn every_released_key_translates_a_current_string_with_the_same_placeholders() {
    let current: BTreeMap<String, String> = toml::from_str(&ukrainian()).unwrap();
    for key in RELEASED_KEYS.lines() {
        let mut tables = Tables::default();
        tables.add("de", &format!("\"{key}\" = \"übersetzt\"")).unwrap();
        let translated = current.keys().find(|english| say(tables.of("de"), english) == "übersetzt");
        assert_eq!(translated.map(|english| placeholders(english)), Some(placeholders(key)), "{key}");
    }
}

#[test]
fn a_file_with_former_keys_translates_pages_and_scripts() {
    let words = "\"Colour scheme\" = \"Farbschema\"\n\"No page says “{typed}”.\" = \"Kein {typed}\"\n\
        \"Skip to the text\" = \"Alt\"\n\"Skip to content\" = \"Neu\"\n";
    let site = Project::with("language = \"de\"", &[("templates/words/de.toml", words)]).built();
    assert_contains(site.text("index.html"), &["<legend>Farbschema</legend>", ">Neu</a>"]);
    assert_contains(site.asset("assets/words/de-"), &["\"No page contains “{typed}”.\":\"Kein {typed}\""]);
}

#[test]
fn a_sites_file_overrides_single_strings_of_the_built_in_translation() {
    let files = [("templates/words/uk.toml", "\"Colour scheme\" = \"Тема\"")];
    let site = Project::with("language = \"uk\"", &files).built();
    assert_contains(site.text("index.html"), &["<legend>Тема</legend>", "Перейти до вмісту"]);
}

#[test]
fn a_template_or_script_with_former_keys_is_still_translated() {
    let former = "\"Begun\":\"Розпочато\"";
    assert_lacks(Project::with("language = \"uk\"", &[]).built().asset("assets/words/uk-"), &[former]);
    let files =
        [("templates/mark.html", "<b>{{ \"Begun\" | say }}</b>"), ("static/progress.js", "bookSay('Begun')")];
    let site = Project::with("language = \"uk\"", &files).built();
    assert_contains(site.text("index.html"), &["<b>Розпочато</b>"]);
    assert_contains(site.asset("assets/words/uk-"), &[former]);
}
