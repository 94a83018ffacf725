//! The diagnostics for a fenced block's label and settings.

use super::native;

#[test]
fn a_demo_setting_that_is_not_toml_gets_one_error_with_the_corrected_line() {
    let site = native("", "```demo\nid: crdt\nseed: 3\n```\n```demo\ncaption = Two carts\n```", &[]);
    let lines = site.problems().iter().map(|it| it.hint.as_deref().unwrap().split('`').nth(1).unwrap());
    assert_eq!(Vec::from_iter(lines), ["id = \"crdt\"", "seed = 3", "caption = \"Two carts\""]);
}

#[test]
fn a_real_language_without_a_grammar_is_not_reported_but_a_typo_is() {
    let blocks = ["promql", "LogQL", "traceql", "pythn"].map(|label| format!("```{label}\nup\n```\n"));
    let site = native("", &blocks.concat(), &[]);
    assert_eq!(site.of_rule("unknown-language"), [site.problem("pythn")]);
}
