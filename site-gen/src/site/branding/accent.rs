//! Checks the accent color against the theme's backgrounds, and derives the color for the other scheme.

use super::{Schemes, Setting};
use crate::Diagnostic;
use crate::base::web::color::Color;
use crate::base::web::css;

/// The minimum contrast ratio that WCAG level AA requires for text.
const CONTRAST_MIN: f64 = 4.5;

/// The design tokens of the backgrounds that links appear on.
const BACKGROUNDS: [&str; 3] = ["--paper", "--paper-raised", "--paper-sunk"];

/// The light or dark color scheme, with the background colors that the accent color must be readable against.
struct Scheme {
    name: &'static str,
    backgrounds: Vec<Color>,
    /// The target contrast of a derived color. It is above the minimum, because text at the minimum looks dim,
    /// especially on a dark background.
    comfortable: f64,
}

impl Scheme {
    /// Returns the light and dark schemes of a style sheet. Undeclared backgrounds default to white and black.
    fn both(style: &str) -> [Self; 2] {
        let declared = css::declarations(style);
        let pairs = BACKGROUNDS.into_iter().filter_map(|token| {
            let value = &declared.iter().find(|declaration| declaration.property == token)?.value;
            let (light, dark) = value.strip_circumfix("light-dark(", ')')?.split_once(',')?;
            Color::parse(light).zip(Color::parse(dark))
        });
        let (mut light, mut dark): (Vec<_>, Vec<_>) = pairs.unzip();
        if light.is_empty() {
            (light, dark) = (vec![Color([u8::MAX; 3])], vec![Color([0; 3])]);
        }
        [
            Self { name: "light", backgrounds: light, comfortable: 5.0 },
            Self { name: "dark", backgrounds: dark, comfortable: 7.0 },
        ]
    }

    /// Returns the lowest contrast ratio between `color` and any of the scheme's backgrounds.
    fn contrast(&self, color: Color) -> f64 {
        self.backgrounds.iter().map(|background| color.contrast(*background)).fold(f64::MAX, f64::min)
    }

    fn is_readable(&self, color: Color) -> bool {
        self.contrast(color) >= CONTRAST_MIN
    }

    /// Lightens or darkens `color` just enough to reach the contrast ratio `contrast` against the scheme's backgrounds.
    fn adjusted(&self, color: Color, contrast: f64) -> Color {
        let is_dark = self.backgrounds.iter().all(|background| background.luminance() < 0.2);
        let shade = |amount| if is_dark { color.lightened(amount) } else { color.darkened(amount) };
        (0..u8::MAX).map(shade).find(|shade| self.contrast(*shade) >= contrast).unwrap_or(shade(u8::MAX))
    }

    /// Returns `color` if it is readable, and otherwise a readable shade of it.
    fn variant(&self, color: Color) -> Color {
        if self.is_readable(color) { color } else { self.adjusted(color, self.comfortable) }
    }

    /// Formats a color's contrast, as in "3.1:1 in the light scheme". The ratio is rounded down, so that 4.49 does not
    /// appear to pass.
    fn describe(&self, color: Color) -> String {
        format!("{:.1}:1 in the {} scheme", (self.contrast(color) * 10.0).floor() / 10.0, self.name)
    }
}

/// Returns readable accent colors for the light and dark schemes, and adds a note for each configured color that is
/// replaced. `style` is the text of the theme's `style.css`.
pub(super) fn resolve(
    accent: &Schemes<Setting<Color>>,
    style: &str,
    problems: &mut Vec<Diagnostic>,
) -> [Color; 2] {
    let [light, dark] = &Scheme::both(style);
    match &accent.dark {
        // No color suits both schemes, so deriving only the dark shade is the normal case.
        None if light.is_readable(accent.light.value) => {}
        None => problems.extend(replacement_note(&accent.light, &[light, dark])),
        Some(for_dark) => {
            problems.extend(replacement_note(&accent.light, &[light]));
            problems.extend(replacement_note(for_dark, &[dark]));
        }
    }
    [light.variant(accent.light.value), dark.variant(accent.dark.as_ref().unwrap_or(&accent.light).value)]
}

/// Names the shades that replace a color in those of `schemes` in which it is not readable.
fn replacement_note(
    Setting { value: color, source }: &Setting<Color>,
    schemes: &[&Scheme],
) -> Option<Diagnostic> {
    let schemes = Vec::from_iter(schemes.iter().filter(|scheme| !scheme.is_readable(*color)));
    if schemes.is_empty() {
        return None;
    }

    let ratios = Vec::from_iter(schemes.iter().map(|scheme| scheme.describe(*color))).join(" and ");
    let shades =
        Vec::from_iter(schemes.iter().map(|scheme| format!("`{}`", scheme.variant(*color)))).join(" and ");
    let message = format!(
        "the accent color `{color}` is hard to read, so the site uses {shades}: its contrast is {ratios}, but text \
         needs {CONTRAST_MIN}:1"
    );
    Some(
        source
            .ignored(message)
            .hint("to choose the shades, set `accent = { light = \"…\", dark = \"…\" }` in `site.toml`"),
    )
}
