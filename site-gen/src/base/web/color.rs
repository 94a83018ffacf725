//! sRGB colors and their contrast, as WCAG 2.2 defines it.

use std::fmt;

/// An opaque color.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Color(pub(crate) [u8; 3]);

impl Color {
    /// Parses `#rrggbb` or `#rgb`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        if text.starts_with('#') && matches!(text.len(), 4 | 7) { Self::parse_css(text) } else { None }
    }

    /// Parses any visible CSS color. Its opacity is dropped, and it is clipped to sRGB.
    pub(crate) fn parse_css(text: &str) -> Option<Self> {
        let rgba = color::parse_color(text).ok()?.to_alpha_color::<color::Srgb>().to_rgba8();
        (rgba.a > 0).then_some(Self([rgba.r, rgba.g, rgba.b]))
    }

    /// The relative luminance, from 0 for black to 1 for white.
    pub(crate) fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| match f64::from(channel) / 255.0 {
            value if value <= 0.04045 => value / 12.92,
            value => ((value + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    /// The contrast ratio, from 1 to 21.
    pub(crate) fn contrast(self, other: Self) -> f64 {
        let (one, other) = (self.luminance(), other.luminance());
        (one.max(other) + 0.05) / (one.min(other) + 0.05)
    }

    /// Returns a darker shade of the same hue. An `amount` of 255 gives black.
    pub(crate) fn darkened(self, amount: u8) -> Self {
        Self(self.0.map(|channel| scaled(channel, u8::MAX - amount, u8::MAX)))
    }

    /// Returns a lighter tint of the same hue. An `amount` of 255 gives white.
    pub(crate) fn lightened(self, amount: u8) -> Self {
        // Adding only white would turn a dark color gray, so the channels are also amplified.
        let peak = self.0.into_iter().fold(1, u8::max);
        let amplified = self.0.map(|channel| scaled(channel, peak.saturating_add(amount), peak));
        Self(amplified.map(|channel| channel + scaled(u8::MAX - channel, amount, u8::MAX)))
    }
}

/// Computes `value * numerator / denominator`, saturating at 255. Integer arithmetic ensures that every machine
/// computes the same color.
fn scaled(value: u8, numerator: u8, denominator: u8) -> u8 {
    u8::try_from(u32::from(value) * u32::from(numerator) / u32::from(denominator)).unwrap_or(u8::MAX)
}

impl fmt::Display for Color {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(formatter, "#{red:02x}{green:02x}{blue:02x}")
    }
}
