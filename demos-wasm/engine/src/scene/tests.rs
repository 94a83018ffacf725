use super::*;

#[test]
fn durations_use_the_largest_fitting_unit() {
    let formatted = [250, 1_000, 1_500, 40_000, 340_000].map(duration);
    assert_eq!(formatted, ["250 ms", "1 s", "1.5 s", "40 s", "5 min 40 s"]);
}
