//! What counts toward a module's reading time.

use super::{Built, assert_contains, native};

const SENTENCE: &str = "Check each rope and coil it before the tide turns.\n";

fn module(opening: &str, label: &str, line: &str) -> Built {
    let page = format!("# Ropes\n\n{opening}\n\n```{label}\n{}```\n", line.repeat(99));
    native("", "[Ropes](module-1.md)", &[("content/module-1.md", &page)])
}

#[test]
fn prose_in_a_plain_block_counts_but_code_and_logs_do_not() {
    let log = "2024-05-01 10:00:03 GET /ropes/7 200 in 13 ms\n";
    for (label, line, minutes) in
        [("text", SENTENCE, 5), ("", SENTENCE, 5), ("sh", SENTENCE, 1), ("", log, 1)]
    {
        assert_contains(
            module("Read.", label, line).text("module-1/index.html"),
            &[&format!("about {minutes} min")],
        );
    }
}

#[test]
fn a_stated_time_that_only_plain_blocks_exceed_gets_a_note() {
    let site = module("> **Time to Complete**: 2 minutes", "text", SENTENCE).passing_strict();
    assert_eq!(site.problem("takes about 5 min").rule, "promised-time");
}
