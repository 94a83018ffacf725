//! Merkle trees: the outline of one, or two side by side as far as they were compared, with the ranges that differ between them.

use super::comparisons::Trees;
use super::node::Part;
use crate::scene::{Align, Diagram, Item, Text, Tone, WIDTH};

/// The width of a tree, and the left edge of each.
const TREE_WIDTH: i64 = 144;
const LEFT: [i64; 2] = [8, WIDTH - 8 - TREE_WIDTH];
/// The center of the root, and the distance between levels.
const ROOT: i64 = 30;
const PITCH: i64 = 30;
/// Half the height of a box.
const HALF: i64 = 10;
const HEIGHT: i64 = ROOT + 5 * PITCH + HALF + 2;

type Level = [(Part, [u64; 2])];

/// The ranges of a level whose hashes differ, such as `768–1023`.
fn differing(level: &Level) -> Vec<String> {
    let range = |(first, count): Part| {
        if count == 1 { first.to_string() } else { format!("{first}–{}", first + count - 1) }
    };
    level.iter().filter(|(_, [one, other])| one != other).map(|(part, _)| range(*part)).collect()
}

/// The top three levels of the tree that every replica keeps, above the addresses that it covers.
pub(super) fn outline() -> Diagram {
    let description = "The Merkle tree of each replica: a root hash, 4 hashes below it, 16 below those, and so on down to 1,024 addresses";
    let mut diagram = Diagram::new(HEIGHT, description);
    let (middle, full) = (WIDTH / 2, WIDTH - 16);
    let (quarters, sixteenths, leaves) = (ROOT + 40, ROOT + 80, ROOT + 5 * PITCH);
    let center = |index: i64, count: i64| 8 + full * (2 * index + 1) / (2 * count);
    diagram.text((middle, 8), Align::Center, Text::new("Each replica’s hash tree").bold());
    diagram.item((middle, ROOT), None, Item::new("root hash").tone(Tone::Info));
    for quarter in 0..4 {
        let (x, first) = (center(quarter, 4), quarter * 256);
        diagram.line((middle, ROOT + HALF), (x, quarters - HALF), Tone::Muted, false);
        diagram.item(
            (x, quarters),
            Some(86),
            Item::new(format!("# {first}–{}", first + 255)).tone(Tone::Info),
        );
        for child in (0..4).map(|child| center(4 * quarter + child, 16)) {
            diagram.line((x, quarters + HALF), (child, sixteenths - HALF), Tone::Muted, false);
            diagram.item((child, sixteenths), Some(20), Item::new("#").tone(Tone::Info));
            for spread in [-9, -3, 3, 9] {
                diagram.line(
                    (child, sixteenths + HALF),
                    (child + spread, sixteenths + 26),
                    Tone::Muted,
                    false,
                );
            }
        }
    }
    diagram.text(
        (middle, leaves - 27),
        Align::Center,
        Text::muted("and so on: each hash (#) covers the four below it"),
    );
    diagram.item((middle, leaves), Some(full), Item::new("the addresses of orders 0–1023"));
    diagram
}

pub(super) fn draw(Trees { servers, levels }: &Trees) -> Diagram {
    let path: Vec<String> = levels.iter().map(|level| differing(level).join(" and ")).collect();
    let description = format!(
        "The Merkle trees of {} and {}: each hash covers the four below it. They differ for orders {}",
        servers[0],
        servers[1],
        path.join(", then ")
    );
    let mut diagram = Diagram::new(HEIGHT, description);
    diagram.text((WIDTH / 2, 8), Align::Center, Text::muted("orders that differ"));
    for (side, server) in servers.iter().enumerate() {
        diagram.text(
            (LEFT[side] + TREE_WIDTH / 2, 8),
            Align::Center,
            Text::new(format!("{server}: hash tree")).bold(),
        );
    }
    let mut above: &Level = &[];
    for (depth, level) in (0..).zip(levels) {
        let y = ROOT + depth * PITCH;
        for side in 0..2 {
            draw_level(&mut diagram, level, above, side, y);
        }
        let ranges = differing(level);
        let label = Some(ranges.join(", ")).filter(|label| label.chars().count() <= 9);
        let label = label.unwrap_or_else(|| format!("{} ranges", ranges.len()));
        diagram.text((WIDTH / 2, y), Align::Center, Text::new(label).tone(Tone::Bad).bold());
        above = level;
    }
    diagram
}

fn draw_level(diagram: &mut Diagram, level: &Level, above: &Level, side: usize, y: i64) {
    let slot = |level: &Level| TREE_WIDTH / i64::try_from(level.len().max(1)).unwrap_or(1);
    let center = |level: &Level, index: i64| LEFT[side] + slot(level) * index + slot(level) / 2;
    for (index, &((first, _), hashes)) in (0..).zip(level) {
        let (x, differs) = (center(level, index), hashes[0] != hashes[1]);
        let tone = if differs { Tone::Bad } else { Tone::Muted };
        if let Some((parent, _)) = (0..).zip(above).filter(|(_, ((from, _), _))| *from <= first).last() {
            diagram.line((center(above, parent), y - PITCH + HALF), (x, y - HALF), tone, false);
        }
        // Shows a byte in which the two hashes differ. A crowded level has room for only one digit.
        let zeros = (hashes[0] ^ hashes[1]).trailing_zeros() % 64;
        let digits = if level.len() > 4 {
            format!("{:x}", hashes[side] >> (zeros / 4 * 4) & 0xf)
        } else {
            format!("{:02x}", hashes[side] >> (zeros / 8 * 8) & 0xff)
        };
        let item = if differs { Item::new(Text::new(digits).bold()).filled() } else { Item::new(digits) };
        diagram.item((x, y), Some(slot(level).min(33)), item.tone(tone));
    }
}

/// The progress or the result of the comparison.
pub(super) fn summary(Trees { levels, .. }: &Trees) -> Text {
    let hashes: usize = levels.iter().map(Vec::len).sum();
    match levels.last().filter(|level| level.iter().all(|((_, count), _)| *count == 1)) {
        Some(leaves) => Text::new(format!(
            "Comparing {hashes} hashes showed a difference in {} of 1,024 orders",
            differing(leaves).len()
        ))
        .tone(Tone::Good),
        None => Text::new(format!("Hashes compared so far: {hashes}")),
    }
}
