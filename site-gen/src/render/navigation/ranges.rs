//! Shortens a long list in the navigation.
//!
//! If every page listed all of its siblings, a site's total size would grow quadratically. A page therefore lists only
//! the range of entries around it. Each other range is one link, to a page that lists that range in turn.

use std::ops::Range;

/// The maximum number of entries in a range, and of ranges in a larger range.
pub(super) const RANGE_MAX: usize = 100;

/// Divides a list of `count` entries into consecutive rows. Each entry near the position `current` has its own row.
pub(crate) fn rows(count: usize, current: usize) -> Vec<Range<usize>> {
    let mut rows = Vec::new();
    divide(0..count, current.min(count.saturating_sub(1)), &mut rows);
    rows
}

fn divide(entries: Range<usize>, current: usize, rows: &mut Vec<Range<usize>>) {
    let mut length = 1;
    while length * RANGE_MAX < entries.len() {
        length *= RANGE_MAX;
    }
    for start in entries.clone().step_by(length) {
        let range = start..entries.end.min(start + length);
        if range.len() > 1 && range.contains(&current) {
            divide(range, current, rows);
        } else {
            rows.push(range);
        }
    }
}

/// Returns the label of a range, given the HTML-escaped names of its first and last entries.
pub(crate) fn label(first: &str, last: &str) -> String {
    format!("<span><bdi>{first}</bdi> … <bdi>{last}</bdi></span>")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_entry_of_a_million_is_within_three_short_lists() {
        for count in [1, 100, 101, 301, 10_000, 10_001, 1_000_000] {
            for wanted in [0, count / 3, count - 1] {
                let reached = (0..3).fold(0..count, |range, _| {
                    let rows = rows(count, range.start);
                    assert!(rows.len() <= 3 * RANGE_MAX, "{count}");
                    rows.into_iter().find(|row| row.contains(&wanted)).unwrap()
                });
                assert_eq!(reached, wanted..wanted + 1, "{count}");
            }
        }
    }
}
