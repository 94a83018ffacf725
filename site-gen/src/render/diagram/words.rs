//! Extracts a diagram's words in reading order: frame by frame, rather than across adjacent frames.

use foldhash::HashMap;

use super::boxes::Frame;
use super::grid::Grid;

/// The maximum length of a diagram's text alternative, in characters. The full text remains available beside the
/// diagram.
const LONGEST: usize = 900;

/// Returns a diagram's text frame by frame, separated by semicolons, for use as its text alternative.
pub(super) fn in_reading_order(grid: &Grid, frames: &[Frame]) -> String {
    let mut groups: Vec<Vec<String>> = Vec::new();
    // Maps each frame that contains words to its index in `groups`.
    let mut places: HashMap<usize, usize> = HashMap::default();
    for row in 0..grid.rows.len() {
        for (column, _, text) in grid.stretches(row) {
            let text = text.trim().to_owned();
            if !text.contains(crate::base::locale::language::is_letter) {
                continue;
            }
            let frame = frames.iter().position(|frame| frame.contains(row, column));
            let place = frame.map_or(groups.len(), |frame| *places.entry(frame).or_insert(groups.len()));
            if place == groups.len() {
                groups.push(Vec::new());
            }
            groups[place].push(text);
        }
    }
    let label = groups.into_iter().map(|words| words.join(" ")).collect::<Vec<_>>().join("; ");
    match label.char_indices().nth(LONGEST) {
        Some((end, _)) => format!("{}…", label[..end].trim_end()),
        None if label.is_empty() => "Diagram".to_owned(),
        None => label,
    }
}

#[cfg(test)]
mod tests {
    use super::super::boxes;
    use super::*;

    #[test]
    fn frames_side_by_side_are_read_one_after_the_other() {
        let grid = Grid::read("  Before\n┌────┐ ┌────┐\n│ a  │ │ c  │\n│ b  │ │ d  │\n└────┘ └────┘\n");
        assert_eq!(in_reading_order(&grid, &boxes::find(&grid)), "Before; a b; c d");
    }
}
