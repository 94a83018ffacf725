//! Integer-only geometry, so that every target produces identical output.

use std::fmt;

/// A length in tenths of an SVG user unit. It is displayed as a decimal number of units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tenths(pub i64);

impl fmt::Display for Tenths {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, rest) = (self.0.unsigned_abs() / 10, self.0.unsigned_abs() % 10);
        write!(formatter, "{}{whole}", if self.0 < 0 { "-" } else { "" })?;
        if rest == 0 { Ok(()) } else { write!(formatter, ".{rest}") }
    }
}

/// A point whose y coordinate increases downward. In SVG user units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Point {
    /// The horizontal coordinate, increasing to the right.
    pub x: i64,
    /// The vertical coordinate, increasing downward.
    pub y: i64,
}

impl From<(i64, i64)> for Point {
    fn from((x, y): (i64, i64)) -> Self {
        Self { x, y }
    }
}

impl Point {
    /// The point moved right by `dx` and down by `dy`.
    #[must_use]
    pub fn offset(self, dx: i64, dy: i64) -> Point {
        Point { x: self.x + dx, y: self.y + dy }
    }

    /// Returns the point that is `thousandths` / 1,000 of the way from this point to `other`.
    #[must_use]
    pub fn towards(self, other: Point, thousandths: i64) -> Point {
        Point {
            x: self.x + (other.x - self.x) * thousandths / 1_000,
            y: self.y + (other.y - self.y) * thousandths / 1_000,
        }
    }

    /// The distance to `other`, rounded down.
    pub fn distance(self, other: Point) -> i64 {
        let (dx, dy) = (other.x - self.x, other.y - self.y);
        // 32 bits suffice for a picture of 6,500 units, and a 64-bit square root adds half a kilobyte to the WASM module.
        i64::from(u32::try_from(dx * dx + dy * dy).unwrap_or(u32::MAX).isqrt())
    }

    /// The point at distance `length` in the direction of `other`; `self` if the two points are equal.
    #[must_use]
    pub fn step(self, other: Point, length: i64) -> Point {
        match self.distance(other) {
            0 => self,
            distance => Point {
                x: self.x + (other.x - self.x) * length / distance,
                y: self.y + (other.y - self.y) * length / distance,
            },
        }
    }

    /// Whether the point is on or to the right of the line from `from` to `to`.
    pub fn is_right_of(self, from: Point, to: Point) -> bool {
        (to.x - from.x) * (self.y - from.y) >= (to.y - from.y) * (self.x - from.x)
    }

    /// Returns this point moved by `length`, perpendicular to and to the right of the direction from `from` to `other`.
    #[must_use]
    pub fn beside(self, other: Point, from: Point, length: i64) -> Point {
        match from.distance(other) {
            0 => self,
            distance => Point {
                x: self.x - (other.y - from.y) * length / distance,
                y: self.y + (other.x - from.x) * length / distance,
            },
        }
    }
}

/// Counts the characters in a text. Avoids `chars().count()`, whose fast path for long strings adds 1 KB to the WASM module.
pub fn letters(text: &str) -> i64 {
    let mut letters = 0;
    for byte in text.bytes() {
        // Count every byte that isn't a UTF-8 continuation byte.
        if byte & 0xc0 != 0x80 {
            letters += 1;
        }
    }
    letters
}

/// sin(0°), sin(5°) … sin(90°) in ten-thousandths.
const SINES: [i64; 19] = [
    0, 872, 1736, 2588, 3420, 4226, 5000, 5736, 6428, 7071, 7660, 8192, 8660, 9063, 9397, 9659, 9848, 9962,
    10000,
];

/// The sine, in ten-thousandths, of an angle in tenths of a degree. Interpolates linearly between the table's five-degree steps.
pub fn sine(tenths_of_degree: i64) -> i64 {
    let angle = tenths_of_degree.rem_euclid(3_600);
    let (quarter, sign) = match angle {
        0..=900 => (angle, 1),
        901..=1_800 => (1_800 - angle, 1),
        1_801..=2_700 => (angle - 1_800, -1),
        _ => (3_600 - angle, -1),
    };
    let place = usize::try_from(quarter / 50).unwrap_or(0);
    let low = SINES[place];
    let high = SINES[(place + 1).min(SINES.len() - 1)];
    sign * (low + (high - low) * (quarter % 50) / 50)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tenths_are_written_without_a_float() {
        let written: Vec<String> = [0, 5, -5, 10, 123, -120].map(|n| Tenths(n).to_string()).to_vec();
        assert_eq!(written, ["0", "0.5", "-0.5", "1", "12.3", "-12"]);
    }

    #[test]
    fn the_sine_table_is_within_a_fifth_of_a_percent_at_every_tenth_of_a_degree() {
        for angle in -3_600..7_200_i64 {
            #[expect(
                clippy::cast_precision_loss,
                clippy::disallowed_methods,
                reason = "the reference to compare with"
            )]
            let error = (angle as f64 / 10.0).to_radians().sin().mul_add(10_000.0, -(sine(angle) as f64));
            assert!(error.abs() < 20.0, "sine({angle}) is off by {error}");
        }
    }

    #[test]
    fn letters_are_characters_and_not_bytes() {
        for text in ["", "vote?", "1·w2", "→ ÄÖ"] {
            assert_eq!(letters(text), i64::try_from(text.chars().count()).expect("few"), "{text}");
        }
    }
}
