//! Checks that the colors of actors and of terms can be told apart, including by readers with red-green color blindness.

use std::fs;

use whole_site_tests::repository;

use super::{BACKGROUNDS, Color, contrast_failures, linear, style, tokens};

const ACTORS: [&str; 5] = ["actor-blue", "actor-gold", "actor-purple", "actor-teal", "actor-pink"];
/// Gold has a lighter shade for solid shapes.
const ACTOR_FILLS: [&str; 5] = ["actor-blue", "actor-gold-fill", "actor-purple", "actor-teal", "actor-pink"];
const TERMS: [&str; 6] = ["term-1", "term-2", "term-3", "term-4", "term-5", "term-6"];

/// The minimum distance in Oklab between two colors of a palette. A distance of about 0.02 is just noticeable.
const PALETTE_DISTANCE_MIN: f64 = 0.08;
/// The minimum distance between an actor's color and one with a fixed meaning, such as green for success.
const RESERVED_DISTANCE_MIN: f64 = 0.06;

type Matrix = [[f64; 3]; 3];

// Transformations of linear RGB. The deficiencies are those of Machado, Oliveira and Fernandes (2009), at full severity.
const NORMAL: Matrix = [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]];
const DEUTERANOPIA: Matrix = [[0.3673, 0.8606, -0.2280], [0.2801, 0.6725, 0.0474], [-0.0118, 0.0429, 0.9689]];
const PROTANOPIA: Matrix = [[0.1523, 1.0526, -0.2049], [0.1145, 0.7863, 0.0992], [-0.0039, -0.0481, 1.0520]];

fn multiply(matrix: &Matrix, vector: [f64; 3]) -> [f64; 3] {
    matrix.map(|row| row.iter().zip(vector).map(|(weight, value)| weight * value).sum())
}

/// Returns the Oklab coordinates of a color as it appears with `vision`.
fn perceived(color: Color, vision: &Matrix) -> [f64; 3] {
    const TO_LMS: Matrix = [[0.4122, 0.5363, 0.0514], [0.2119, 0.6807, 0.1074], [0.0883, 0.2817, 0.6300]];
    const TO_LAB: Matrix = [[0.2105, 0.7936, -0.0041], [1.9780, -2.4286, 0.4506], [0.0259, 0.7828, -0.8087]];

    let simulated = multiply(vision, color.map(linear)).map(|channel| channel.clamp(0.0, 1.0));
    multiply(&TO_LAB, multiply(&TO_LMS, simulated).map(f64::cbrt))
}

fn distance(one: Color, other: Color, vision: &Matrix) -> f64 {
    let coordinates = perceived(one, vision).into_iter().zip(perceived(other, vision));
    coordinates.map(|(one, other)| (one - other).powi(2)).sum::<f64>().sqrt()
}

/// Returns the theme's style sheet, followed by the `:root` rule of the sheet for drawings.
fn sheets() -> String {
    let drawing = fs::read_to_string(repository().join("static/drawing.css")).unwrap();
    style() + drawing.split_once('}').unwrap().0
}

fn assert_distinct(pairs: &[(&str, &str)], vision: &Matrix, minimum: f64) {
    let sheets = sheets();
    let tokens = tokens(&sheets);

    let mut similar = Vec::new();
    for &(one, other) in pairs {
        for (index, scheme) in ["light", "dark"].into_iter().enumerate() {
            let distance = distance(tokens[one][index], tokens[other][index], vision);
            if distance < minimum {
                similar.push(format!("{one} and {other} are {distance:.3} apart in {scheme}"));
            }
        }
    }
    assert!(similar.is_empty(), "closer than {minimum}: {similar:#?}");
}

fn assert_palettes_are_distinct(vision: &Matrix) {
    let mut pairs = Vec::new();
    for palette in [&ACTORS[..], &ACTOR_FILLS, &TERMS] {
        for (index, &one) in palette.iter().enumerate() {
            pairs.extend(palette[index + 1..].iter().map(|&other| (one, other)));
        }
    }
    assert_distinct(&pairs, vision, PALETTE_DISTANCE_MIN);
}

#[test]
fn palettes_are_distinct_with_normal_vision() {
    assert_palettes_are_distinct(&NORMAL);
}

#[test]
fn palettes_are_distinct_with_deuteranopia() {
    assert_palettes_are_distinct(&DEUTERANOPIA);
}

#[test]
fn palettes_are_distinct_with_protanopia() {
    assert_palettes_are_distinct(&PROTANOPIA);
}

#[test]
fn actors_are_distinct_from_colors_with_a_fixed_meaning() {
    let pairs = ACTORS.map(|actor| ["ink", "data-gray", "ok", "bad"].map(|reserved| (actor, reserved)));
    assert_distinct(&pairs.concat(), &NORMAL, RESERVED_DISTANCE_MIN);
}

/// Text on a solid shape is `--paper-raised`, except on gold.
#[test]
fn text_in_or_on_an_actors_color_is_readable() {
    let sheets = sheets();
    let tokens = tokens(&sheets);
    let faint: Vec<String> = ACTORS
        .into_iter()
        .flat_map(|actor| BACKGROUNDS.map(|paper| (actor, paper)))
        .chain([("on-gold", "actor-gold-fill")])
        .flat_map(|(text, fill)| contrast_failures(text, tokens[text], (fill, tokens[fill]), 4.5))
        .collect();
    assert!(faint.is_empty(), "{faint:#?}");
}
