//! Tests links and URLs in a translated site.

use crate::support::minimal_theme::{page, project, rules, shown_diagnostics};
use crate::support::site_in_memory::{assert_contains, built};

#[test]
fn a_translation_links_to_its_other_languages_but_otherwise_stays_in_its_own() {
    let site = built(&[
        ("README.md", "# Harbor"),
        ("README.de.md", "# Hafen\n\n[en](README.md) [fr](README.fr.md) [Preise](fees.md)"),
        ("README.fr.md", "# Port"),
        ("fees.md", "# Fees"),
        ("fees.de.md", "# Preise"),
    ]);
    let links = ["\"../index.html\">en</a> <a href=\"../fr/index.html\">fr</a> <a href=\"fees/index.html\">"];
    assert_contains(site.text("de/index.html"), &links);
}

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
fn a_dead_link_that_translations_share_is_reported_once_with_its_other_places() {
    let text = "[x](gone.md)";
    let site = project(&[("a.md", text), ("a.uk.md", "[x](gone.md) [y](lost.md)"), ("b.md", "[x](away.md)")]);
    assert_eq!(rules(&site), ["dead-link"; 3]);
    assert!(shown_diagnostics(&site)[0].hint.as_ref().unwrap().ends_with("a.uk.md:1)"));
}

#[test]
fn a_link_that_a_translator_left_finds_the_translated_heading() {
    let site = project(&[("a.md", "# A\n## Log"), ("a.uk.md", "# А\n## Журнал\n[x](#log)")]);
    assert!(page(&site, "uk/a/").contains("#журнал\">x") && rules(&site).is_empty());
}
