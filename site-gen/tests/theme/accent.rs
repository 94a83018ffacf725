//! Tests the `accent` color.

use site_gen::Severity;

use crate::support::Project;
use crate::support::site_in_memory::{assert_contains, assert_lacks, line};

/// Builds a site with `accent = value`, and returns the resulting light and dark accent colors, separated by a comma.
fn accents(value: &str) -> String {
    let site = Project::with(&format!("accent = {value}"), &[]).built().passing_strict();
    site.asset("assets/_brand-").split("light-dark(").nth(1).unwrap().split(')').next().unwrap().to_owned()
}

#[test]
fn one_accent_is_kept_where_it_is_readable_and_adapted_to_the_other_scheme() {
    for (color, is_for_light) in
        [("#00796b", true), ("#000000", true), ("#0000ff", true), ("#ffcc00", false), ("#ffffff", false)]
    {
        let both = accents(&format!("\"{color}\""));
        let (light, dark) = both.split_once(',').unwrap();
        assert_eq!(if is_for_light { light } else { dark }, color);
        // An explicit pair of colors is unchanged only if both colors are readable.
        assert_eq!(accents(&format!("{{ light = \"{light}\", dark = \"{dark}\" }}")), both);
    }
}

#[test]
fn an_accent_may_be_any_css_color() {
    let expected = accents("'#008080'");
    for color in
        ["Teal", "rgb(0, 128, 128)", "hsl(180 100% 25.1%)", "#008080cc", "oklch(54.312% 0.09271 194.769)"]
    {
        assert_eq!(accents(&format!("'{color}'")), expected, "{color}");
    }
}

#[test]
fn a_note_names_the_shade_that_replaces_a_bright_accent() {
    let site = Project::with("accent = '#fd0'", &[]).built();
    assert_contains(&site.problem("in the light scheme").message, &[&accents("'#fd0'")[..7]]);
}

#[test]
fn an_unreadable_accent_is_replaced_with_the_shades_that_a_note_names() {
    let site = Project::with("title = \"T\"\naccent = \"#777\"\n", &[]).built();
    let problem = site.problem("`#777777` is hard to read");
    assert_eq!((problem.severity, line(problem)), (Severity::Note, 2));
    assert_contains(&problem.message, &["4.0:1 in the light scheme", "3.6:1 in the dark scheme", "4.5:1"]);
    let shades = accents("'#777'");
    assert_lacks(&shades, &["#777777"]);
    assert_contains(&problem.message, &[&format!("uses `{}`", shades.replace(',', "` and `"))]);

    let site = Project::with("[accent]\nlight = \"#00796b\"\ndark = \"#00796b\"\n", &[]).built();
    assert_eq!((site.problems().len(), line(site.problem("in the dark scheme"))), (1, 3));
}
