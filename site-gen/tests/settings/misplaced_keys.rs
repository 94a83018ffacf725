//! Tests the advice for a setting that is appended to `site.toml`, below a table.

use site_gen::internal::Config;

use crate::support::Project;
use crate::support::program::run;
use crate::support::site_in_memory::{assert_contains, line};

/// What may follow a key on its line. Each key accepts at least one of these.
const VALUES: [&str; 15] = [
    " = false",
    " = 'en'",
    " = 'https://example.org/'",
    " = '#076'",
    " = '..'",
    " = 'book'",
    " = 'used'",
    " = 'chapter'",
    " = 'index-html'",
    " = ['a.css']",
    " = [{ label = 'A', url = 'a.md' }]",
    ".tabs = true",
    ".images = ['example.org']",
    ".oven.path = 'oven'",
    " = {}",
];

const TABLES: [&str; 18] = [
    "[navigation]",
    "[allow]",
    "[params]",
    "[params.shop]",
    "[[params.bakers]]",
    "[external]",
    "[withhold]",
    "[rules]",
    "[versions]",
    "[exercises]",
    "[exercises.a]\npath = 'a'",
    "[packs.a]\npath = 'a'",
    "[widgets.a]\npath = 'a'",
    "[announcement]\ntext = 'A'",
    "[logo]\nlight = 'a.svg'\ndark = 'b.svg'",
    "[accent]\nlight = '#000'\ndark = '#fff'",
    "[[links]]\nlabel = 'A'\nurl = 'a.md'",
    "[[footer_links]]\nlabel = 'A'\nurl = 'a.md'",
];

fn problems(text: &str) -> Vec<site_gen::Diagnostic> {
    Config::parse("site.toml", text).1
}

/// Returns the keys that the error for an unknown key lists.
fn keys() -> Vec<String> {
    let hint = problems("zzzzzz = 1").remove(0).hint.unwrap();
    assert_contains(&hint, &["valid keys are `"]);
    hint.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn every_key_below_every_table_gets_the_advice_to_move_it() {
    for key in keys() {
        let mut settings = VALUES.map(|value| format!("{key}{value}")).to_vec();
        settings.retain(|setting| problems(setting).is_empty());
        assert!(!settings.is_empty(), "add a value for `{key}`");

        for text in settings.iter().flat_map(|setting| TABLES.map(|table| format!("{table}\n{setting}\n"))) {
            let found = problems(&text);
            assert!(!found.is_empty(), "{text}");
            for problem in found {
                assert_eq!(line(&problem), text.lines().count(), "{text}");
                assert!(problem.hint.is_some_and(|hint| hint.contains("move this line")), "{text}");
            }
        }
    }
}

#[test]
fn the_manual_lists_every_key() {
    let manual = include_str!("../../../docs/configuration.md");
    let names: String = manual.lines().filter_map(|row| row.split('|').nth(1)).collect();
    let names = names.replace(['[', ']'], "").replace(".NAME", "");
    for key in keys() {
        assert_contains(&names, &[&format!("`{key}`")]);
    }
}

#[test]
fn below_params_only_a_setting_that_withholds_stops_the_build() {
    for (setting, code) in [
        ("footer = 'Bakers'", 0),
        ("exercise_solutions = true", 0),
        ("exercise_solutions = false", 1),
        ("withhold.private = ['staff/']", 1),
    ] {
        let config = format!("rules.config = 'off'\n[params]\n{setting}");
        let site = Project::of(&[("site.toml", &config), ("content/README.md", "# Bread\n")]);
        assert_contains(&run(&site, "build --strict --demos none", code), &["above the first table"]);
        assert_eq!(site.join("dist/index.html").exists(), code == 0, "{setting}");
    }
}

#[test]
fn a_name_that_is_clearly_meant_for_its_table_gets_no_advice() {
    for text in [
        "params.title = 'A'",
        "params = { withhold = ['tax'] }",
        "[widgets.logo]\npath = 'a'",
        "[withhold]\nexercises = ['/exercises/']\nwithhold = ['a.md']",
    ] {
        assert_eq!(problems(text), [], "{text}");
    }
}

#[test]
fn a_dotted_key_is_sent_to_its_existing_table() {
    let found = problems("[allow]\nframes = []\n[rules]\nallow.images = []");
    assert_contains(found[0].hint.as_ref().unwrap(), &["below `[allow]`", "omit `allow.`", "merge"]);
}
