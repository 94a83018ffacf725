//! Detects an SVG or PNG logo that would disappear in the dark color scheme.

use std::io::Cursor;

use crate::base::caching::hash::Parts;
use crate::base::caching::memo::Memo;
use crate::base::web::color::Color;

/// Up to this luminance, a color's contrast with the default dark background is below 2:1.
const MAX_DARK_LUMINANCE: f64 = 0.065;

/// The maximum size of a decoded image, in bytes.
const MAX_IMAGE_BYTES: usize = 16 << 20;

const SHAPES: [&str; 7] = ["<path", "<circle", "<rect", "<ellipse", "<poly", "<line", "<text"];

/// Whether an image is known to have only dark colors.
pub(super) fn is_dark(bytes: &[u8]) -> bool {
    static KNOWN: Memo<bool> = Memo::new();

    *KNOWN.get(Parts::default().add(bytes).key(), || match std::str::from_utf8(bytes) {
        Ok(svg) => is_dark_svg(&svg.to_ascii_lowercase()),
        Err(_) => is_dark_png(bytes) == Some(true),
    })
}

/// A shape without a color is black, so an SVG is dark unless it names another color, embeds an image or adapts itself.
fn is_dark_svg(svg: &str) -> bool {
    let properties = ["fill", "stroke", "color"].into_iter().flat_map(|name| svg.match_indices(name));
    let mut paints = properties.filter_map(|(at, name)| {
        let value = svg[at + name.len()..].trim_start().strip_prefix(['=', ':'])?;
        let value = value.trim_start_matches([' ', '"', '\'']).split(['"', '\'', ';', '}']).next()?;
        // An editor's own settings, such as `pagecolor`, paint nothing.
        (!svg[..at].ends_with(char::is_alphabetic)).then_some(value.trim())
    });

    SHAPES.iter().any(|shape| svg.contains(shape))
        && !svg.contains("<image")
        && !svg.contains("color-scheme")
        && paints.all(is_dark_paint)
}

fn is_dark_paint(paint: &str) -> bool {
    let functional = || {
        let channels = paint.strip_circumfix("rgb(", ')')?.split([',', ' ']);
        let channels: Vec<u8> = channels.filter_map(|channel| channel.parse().ok()).collect();
        channels.try_into().ok().map(Color)
    };
    // A gradient's stops are checked separately.
    paint.starts_with("url(")
        || matches!(paint, "none" | "transparent" | "black" | "currentcolor")
        || Color::parse(paint)
            .or_else(functional)
            .is_some_and(|color| color.luminance() <= MAX_DARK_LUMINANCE)
}

fn is_dark_png(bytes: &[u8]) -> Option<bool> {
    let mut decoder = png::Decoder::new(Cursor::new(bytes));
    decoder.set_transformations(png::Transformations::ALPHA | png::Transformations::normalize_to_color8());
    let mut reader = decoder.read_info().ok()?;
    let mut pixels = vec![0; reader.output_buffer_size().filter(|size| *size <= MAX_IMAGE_BYTES)?];
    let frame = reader.next_frame(&mut pixels).ok()?;

    let opaque = pixels.chunks_exact(frame.color_type.samples()).filter_map(|pixel| match *pixel {
        [gray, 128..=255] => Some(Color([gray; 3])),
        [red, green, blue, 128..=255] => Some(Color([red, green, blue])),
        _ => None,
    });

    // Up to 2% of the pixels may be lighter, as smoothed edges are.
    let count = opaque.clone().count();
    let mut light = opaque.filter(|color| color.luminance() > MAX_DARK_LUMINANCE);
    Some(count > 0 && light.nth(count / 50).is_none())
}
