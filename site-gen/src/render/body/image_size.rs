//! The dimensions of images. They reserve an image's space, so that the text below it doesn't move when it loads.

use crate::markdown::Attributes;
use crate::site::{Site, Target};

/// The number of bytes at the start of a file that are searched for an SVG's root tag or a JPEG's orientation.
const HEADER_BYTES: usize = 8_192;

/// The size of an image, in CSS pixels.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Size {
    width: f64,
    height: f64,
    /// The width of the `viewBox`, if the image has no other size, so that browsers stretch it to fill its container.
    fluid_width: Option<f64>,
}

/// Returns the size of the image that a link refers to, if it is one of the site's files.
pub(crate) fn of(site: &Site, target: &Target) -> Option<Size> {
    let Target::File(url) = target else { return None };
    let bytes = site.files.get(url)?;
    let header = &bytes[..bytes.len().min(HEADER_BYTES)];
    let size = if url.to_ascii_lowercase().ends_with(".svg") {
        of_svg(&String::from_utf8_lossy(header))?
    } else {
        let size = imagesize::blob_size(bytes).ok()?;
        let [width, height] =
            [size.width, size.height].map(|side| u32::try_from(side).map_or(0.0, f64::from));
        let (width, height) =
            if is_on_its_side(header) == Some(true) { (height, width) } else { (width, height) };
        Size { width, height, fluid_width: None }
    };
    [size.width, size.height].iter().all(|side| (1.0..1e6).contains(side)).then_some(size)
}

impl Size {
    /// Returns the attributes that complete `given`, which has the author's own `width` and `height`, if any.
    pub(crate) fn missing_attributes(self, given: &Attributes) -> String {
        let Self { width, height, fluid_width } = self;
        let pixels = |name| given.get(name).map(str::parse::<f64>);
        let shown_width = match (pixels("width"), pixels("height")) {
            (Some(Ok(given)), _) => given,
            (None, Some(Ok(given))) => given * width / height,
            _ => 0.0,
        };

        // Browsers report a small natural size for a fluid image, so scripts can't tell that it has been reduced.
        let scalable = if fluid_width.is_some_and(|full| full > shown_width) { " data-scalable" } else { "" };
        match (pixels("width"), pixels("height")) {
            (None, None) => {
                let fluid = if fluid_width.is_some() { " data-fluid" } else { "" };
                format!(" width=\"{width:.0}\" height=\"{height:.0}\"{fluid}")
            }
            (Some(Ok(given)), None) => format!(" height=\"{:.0}\"{scalable}", given * height / width),
            (None, Some(Ok(given))) => format!(" width=\"{:.0}\"{scalable}", given * width / height),
            _ => scalable.to_owned(),
        }
    }
}

fn of_svg(text: &str) -> Option<Size> {
    let (tag, _) = text[text.find("<svg")?..].split_once('>')?;
    let length = |name| {
        let value = attribute(tag, name)?.trim();
        let units = [("px", 1.0), ("pt", 96.0 / 72.0), ("in", 96.0), ("cm", 96.0 / 2.54), ("mm", 9.6 / 2.54)];
        let mut units = units.into_iter().chain([("em", 16.0), ("", 1.0)]);
        units.find_map(|(unit, pixels)| Some(value.strip_suffix(unit)?.parse::<f64>().ok()? * pixels))
    };
    let view_box = attribute(tag, "viewBox").and_then(|list| {
        let mut sides = list.split([' ', ',']).filter(|number| !number.is_empty()).skip(2);
        Some((sides.next()?.parse::<f64>().ok()?, sides.next()?.parse::<f64>().ok()?))
    });
    let (width, height, fluid_width) = match (length("width"), length("height"), view_box) {
        (Some(width), Some(height), _) => (width, height, None),
        (Some(width), None, Some((x, y))) => (width, width * y / x, None),
        (None, Some(height), Some((x, y))) => (height * x / y, height, None),
        // Enlarge a small box, so that rounding its sides keeps their ratio.
        (None, None, Some((x, y))) => (1_000.0, 1_000.0 * y / x, Some(x)),
        _ => return None,
    };
    Some(Size { width, height, fluid_width })
}

/// The quoted value of an attribute in a start tag.
fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.match_indices(name).filter(|(at, _)| tag[..*at].ends_with(char::is_whitespace)).find_map(|(at, _)| {
        let value = tag[at + name.len()..].trim_start().strip_prefix('=')?.trim_start();
        value.strip_prefix(['"', '\''])?.split(['"', '\'']).next()
    })
}

/// Whether the Exif data of a JPEG tells browsers to turn it by a quarter, as in many photos from phones.
fn is_on_its_side(header: &[u8]) -> Option<bool> {
    const ORIENTATION: usize = 0x112;
    const ENTRY_BYTES: usize = 12;
    let start = memchr::memmem::find(header.strip_prefix(b"\xff\xd8")?, b"Exif\0\0")?;
    let tiff = &header[2 + start + b"Exif\0\0".len()..];
    let number = |at: usize, length: usize| {
        let bytes = tiff.get(at..at.checked_add(length)?)?.iter();
        let append = |sum: usize, byte: &u8| (sum << 8) | usize::from(*byte);
        Some(if tiff.starts_with(b"MM") { bytes.fold(0, append) } else { bytes.rev().fold(0, append) })
    };
    let directory = number(4, 4)?;
    let mut entries = (0..number(directory, 2)?).map(|index| directory + 2 + ENTRY_BYTES * index);
    let entry = entries.find(|entry| number(*entry, 2) == Some(ORIENTATION))?;
    Some((5..=8).contains(&number(entry + 8, 2)?))
}
