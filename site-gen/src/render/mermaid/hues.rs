//! The theme's categorical colors, encoded as sentinel colors that `looks` turns into classes.

use rusty_mermaid_core::Color;
use rusty_mermaid_diagrams::common::palette::PALETTE;

use super::SENTINEL;

/// The number of categorical colors in the style sheet.
pub(super) const HUES: usize = 6;

/// The blue component of the first hue. Lower values are roles.
const FIRST: u8 = 100;

/// The class of each hue. The last one is not categorical, and marks what is critical.
const CLASSES: [&str; HUES + 1] = ["hue-1", "hue-2", "hue-3", "hue-4", "hue-5", "hue-6", "hue-bad"];

/// How strongly a hue fills a shape. Ordinary text is legible on all but `Solid`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Strength {
    Solid,
    Half,
    Wash,
}

/// The color of the category with this index. Colors repeat after [`HUES`].
pub(super) fn hue(index: usize, strength: Strength) -> Color {
    encode(index % HUES, strength)
}

pub(super) fn critical(strength: Strength) -> Color {
    encode(HUES, strength)
}

/// The strength is kept in the alpha component.
fn encode(index: usize, strength: Strength) -> Color {
    Color::rgba(SENTINEL.0, SENTINEL.1, FIRST + u8::try_from(index).unwrap_or_default(), strength as u8)
}

/// The hue that replaces a color of the library's palette. Other colors are unchanged.
pub(super) fn themed(color: Color, strength: Strength) -> Color {
    let index = PALETTE.iter().position(|known| (known.r, known.g, known.b) == (color.r, color.g, color.b));
    index.map_or(color, |index| hue(index, strength))
}

/// The class of a hue, and the class that fills a shape with it; `None` for any other color.
pub(super) fn classes(color: Color) -> Option<(&'static str, &'static str)> {
    let index = color.b.checked_sub(FIRST).filter(|_| (color.r, color.g) == SENTINEL)?;
    Some((*CLASSES.get(usize::from(index))?, *["f-solid", "f-half", "f-wash"].get(usize::from(color.a))?))
}
