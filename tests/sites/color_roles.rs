//! Tests that each color in the demos is used with only one meaning.

use std::fs;

use whole_site_tests::{repository, visible_entries};

/// Each color token, with the words that indicate its meaning. A style rule may use a color only if its selector or
/// property contains one of that color's words.
const MEANINGS: [(&str, &[&str]); 7] = [
    ("leader", &["leader", "good"]),
    ("candidate", &["candidate", "asking"]),
    ("crashed", &["crashed"]),
    ("vote", &["ask", "yes", "maybe", "vote"]),
    (
        "ok",
        &[
            "lamp", "answer", "switch", "checked", "start", "right", "holds", "verdict", "instant", "point",
            "written", "second",
        ],
    ),
    (
        "bad",
        &[
            "cut",
            "gate",
            "slash",
            "no",
            "lost",
            "deleted",
            "crash",
            "broken",
            "violation",
            "switch",
            "failed",
            "lamp",
            "wrong",
            "offender",
            "straggler",
            "bad",
            "backward",
            "invalid",
            "objection",
            "mismatch",
            "fails",
            "verdict",
        ],
    ),
    (
        "warn",
        &[
            "trouble",
            "troubled",
            "fault",
            "paused",
            "notice",
            "premise",
            "flash",
            "small",
            "held",
            "slow",
            "warn",
            "straggler",
        ],
    ),
];

#[test]
fn a_color_means_the_same_wherever_it_is_used() {
    let folders = ["static/demo", "static/player"].map(|name| repository().join(name));
    let parts = folders.iter().flat_map(|folder| visible_entries(folder));
    let sheets =
        parts.chain([repository().join("static/demo.css")]).map(|path| fs::read_to_string(path).unwrap());
    let style: String =
        sheets.map(|css| css.split("@media (forced-colors").next().unwrap().to_owned()).collect();
    let mut uses = 0;
    for rule in style.split('}') {
        let Some((selector, body)) = rule.rsplit_once('{') else { continue };
        let selector = selector.rsplit(['{', '/']).next().unwrap_or(selector);
        for (color, words) in MEANINGS {
            for line in body.split(';').filter(|line| line.contains(&format!("var(--{color})"))) {
                uses += 1;
                let names = format!("{selector} {}", line.split(':').next().unwrap_or(""));
                let parts: Vec<&str> = names.split(|c: char| !c.is_ascii_alphanumeric()).collect();
                assert!(
                    words.iter().any(|word| parts.contains(word)),
                    "`{}` uses --{color}, which stands for {words:?}",
                    selector.trim()
                );
            }
        }
    }
    assert!(uses > 25, "only {uses} uses were found");
}
