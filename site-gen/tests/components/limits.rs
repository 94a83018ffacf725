//! The limits that `docs/components.md` states.

use site_gen::Severity;

use crate::support::generated::{assert_shows, reported, site};

#[test]
fn calls_nest_32_levels_deep() {
    let nested = |depth| {
        let page = format!("{}core{}", "<Wrap>".repeat(depth), "</Wrap>".repeat(depth));
        site("", &page, &[("wrap.md", "({{ body }})")])
    };
    assert_shows(&nested(32), "(core)");
    let site = nested(33);
    reported(&site, Severity::Error, "nested more than 32 levels deep");
    assert_eq!(site.report.diagnostics.len(), 1);
}

#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_file_has_at_most_20000_calls() {
    let site = site("", &"<Dot />\n".repeat(20_002), &[("dot.md", "")]);
    let problem = reported(&site, Severity::Error, "more than 20,000 calls");
    assert_eq!((problem.place.as_ref().unwrap().line, site.report.diagnostics.len()), (20_003, 1));
}

/// Each template throws an error after it has passed the limit, so a check after rendering would report that instead.
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn rendering_stops_at_a_limit() {
    let (row, repeat) = ("x".repeat(1_000), "{% for i in range(end=34000) %}");
    for (template, limit) in [
        (format!("{repeat}{row}{{% endfor %}}"), "32 MiB"),
        (format!("{{% set all %}}{repeat}{{{{ row }}}}{{% endfor %}}{{% endset %}}"), "32 MiB"),
        (format!("{repeat}{{% set inner = range(end=40) %}}{{% endfor %}}"), "1,000,000 numbers"),
    ] {
        let template = template + "{{ throw(message=\"too late\") }}";
        let site = site("", &format!("<Grid row=\"{row}\" />"), &[("grid.html", &template)]);
        let problem = reported(&site, Severity::Error, limit);
        assert!(problem.file.ends_with("index.md") && problem.message.contains("`Grid`"), "{problem:?}");
    }
}

#[test]
fn range_counts_in_both_directions() {
    let template = "{{ range(start=1, end=8, step_by=3) }} {{ range(start=3, end=0, step_by=-2) }}";
    assert_shows(&site("", "<Count />", &[("count.md", template)]), "[1, 4, 7] [3, 1]");
    reported(
        &site("", "<Count />", &[("count.md", "{{ range(end=1, step_by=0) }}")]),
        Severity::Error,
        "`step_by`",
    );
}

/// Work that is quadratic in the number of lines would keep this test from finishing.
#[test]
#[cfg_attr(not(slow_tests), ignore = "slow")]
fn a_template_may_output_many_lines() {
    let template = "<p>{% for i in range(end=100000) %}\nrye{% endfor %}\noats</p>";
    assert_shows(&site("", "<Sack />", &[("sack.html", template)]), "rye rye oats</p>");
}
