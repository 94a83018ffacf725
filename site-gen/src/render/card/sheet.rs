//! What a card is drawn on: a byte a pixel, which says an ink and how much of the pixel it covers. That is a PNG with a palette, and
//! takes a fraction of the time of one in full colour.

use ab_glyph_rasterizer::{Rasterizer, point};
use tiny_skia_path::{Path, PathSegment, Point, Stroke};

/// What sites that show cards ask for, in pixels.
pub(super) const WIDTH: u16 = 1200;
/// See [`WIDTH`].
pub(super) const HEIGHT: u16 = 630;

/// Red, green and blue.
pub(super) type Rgb = [u8; 3];

/// The steps from bare paper to full ink, both included.
const SHADES: u8 = 32;

/// What shapes are filled with.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ink {
    /// Hides what lies under it.
    Paper,
    Text,
    Soft,
    Line,
    Accent,
    Leader,
    Follower,
}

/// The token of the style sheet for each [`Ink`], in their order.
pub(super) const TOKENS: [&str; 7] =
    ["--paper", "--ink", "--ink-soft", "--line-strong", "--accent", "--leader", "--follower"];

/// A card that is being drawn.
pub(super) struct Sheet {
    pixels: Vec<u8>,
}

impl Sheet {
    /// Bare paper.
    pub(super) fn new() -> Self {
        Self { pixels: vec![0; usize::from(WIDTH) * usize::from(HEIGHT)] }
    }

    /// Fills a shape. Where two inks meet in a pixel, the one that covers more of it stays.
    pub(super) fn fill(&mut self, path: Option<Path>, ink: Ink) {
        let Some((covered, [left, top])) = path.as_ref().and_then(coverage) else { return };
        covered.for_each_pixel_2d(|x, y, covered| {
            #[expect(clippy::cast_possible_truncation, reason = "at most `SHADES`")]
            let shade = (covered.min(1.0) * f32::from(SHADES - 1) + 0.5) as u8;
            let [x, y] =
                [(x, left), (y, top)].map(|(offset, edge)| offset.wrapping_add_signed(edge) as usize);
            if shade == 0 || x >= WIDTH.into() || y >= HEIGHT.into() {
                return;
            }
            let pixel = &mut self.pixels[y * usize::from(WIDTH) + x];
            match (ink, *pixel % SHADES) {
                (Ink::Paper, before) => *pixel -= before - before.min(SHADES - 1 - shade),
                (_, before) if shade >= before => *pixel = ink as u8 * SHADES + shade,
                _ => {}
            }
        });
    }

    /// Draws a line, dashed if `how` says so.
    pub(super) fn stroke(&mut self, path: Option<Path>, ink: Ink, how: &Stroke) {
        let dashed = match &how.dash {
            Some(dashes) => path.and_then(|path| path.dash(dashes, 1.0)),
            None => path,
        };
        self.fill(dashed.and_then(|path| path.stroke(how, 1.0)), ink);
    }

    /// As PNG, with a colour for each of [`TOKENS`].
    pub(super) fn png(&self, colours: &[Rgb]) -> Option<Vec<u8>> {
        let (paper, full) = (colours.first()?, u16::from(SHADES - 1));
        let mut palette = Vec::new();
        for colour in colours {
            for shade in 0..=full {
                for (ink, paper) in colour.iter().zip(paper) {
                    let mixed = (u16::from(*ink) * shade + u16::from(*paper) * (full - shade)) / full;
                    palette.push(u8::try_from(mixed).ok()?);
                }
            }
        }
        let mut bytes = Vec::new();
        let mut encoder = png::Encoder::new(&mut bytes, WIDTH.into(), HEIGHT.into());
        encoder.set_color(png::ColorType::Indexed);
        encoder.set_palette(palette);
        encoder.set_deflate_compression(png::DeflateCompression::FdeflateUltraFast);
        encoder.set_filter(png::Filter::Up);
        let mut writer = encoder.write_header().ok()?;
        writer.write_image_data(&self.pixels).and_then(|()| writer.finish()).ok()?;
        Some(bytes)
    }
}

/// How much of each pixel a shape covers, from this left and top on; none for one that is far larger than a card.
fn coverage(path: &Path) -> Option<(Rasterizer, [i32; 2])> {
    let area = path.bounds().outset(1.0, 1.0)?.round_out()?;
    if area.width().max(area.height()) > 2 * u32::from(WIDTH) {
        return None;
    }
    let mut covered = Rasterizer::new(area.width() as usize, area.height() as usize);
    let corner = area.to_rect();
    let at = |Point { x, y }| point(x - corner.left(), y - corner.top());
    let mut segments = path.segments();
    segments.set_auto_close(true);
    let mut from = point(0.0, 0.0);
    for segment in segments {
        let to = match segment {
            PathSegment::MoveTo(to)
            | PathSegment::LineTo(to)
            | PathSegment::QuadTo(_, to)
            | PathSegment::CubicTo(_, _, to) => at(to),
            PathSegment::Close => continue,
        };
        match segment {
            PathSegment::LineTo(_) => covered.draw_line(from, to),
            PathSegment::QuadTo(by, _) => covered.draw_quad(from, at(by), to),
            PathSegment::CubicTo(one, other, _) => covered.draw_cubic(from, at(one), at(other), to),
            PathSegment::MoveTo(_) | PathSegment::Close => {}
        }
        from = to;
    }
    Some((covered, [area.left(), area.top()]))
}
