//! Measures and paints tokens.

use crate::names::Names;
use crate::put;
use crate::scene::drawing::elements::controls::TARGET_SIZE;
use crate::scene::drawing::elements::token::Shape;
use crate::scene::drawing::paint::geometry::AreaKind;
use crate::scene::drawing::paint::painter::{Painter, TextStyle};
use crate::scene::drawing::{Align, Arrangement, Color, Icon, Point, Rect, Style, Token};
use crate::scene::text::text_width;
use crate::scene::units;

/// The settings that determine the sizes of text and tokens: the layout (wide or narrow) and the nodes' display names.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Metrics {
    pub(crate) arrangement: Arrangement,
    pub(crate) names: Names,
}

impl Metrics {
    pub(crate) fn pick<T>(self, wide: T, narrow: T) -> T {
        if self.arrangement == Arrangement::Wide { wide } else { narrow }
    }

    /// The font size for `scale`, in percent. The minimum size renders as 12 px in the smallest container that uses the
    /// arrangement.
    pub(crate) fn font(self, scale: i64) -> i64 {
        (self.pick(16, 13) * scale / 100).max(self.pick(15, 13))
    }

    fn icon(self, scale: i64) -> i64 {
        (self.pick(24, 19) * scale / 100).max(6)
    }

    pub(crate) fn named(self, text: &str) -> String {
        self.names.put(text.to_owned())
    }

    pub(crate) fn width(self, text: &str, is_bold: bool, scale: i64) -> i64 {
        text_width(&self.named(text), is_bold, self.font(scale))
    }

    /// Returns a token's width and height, given the scale `outer` of its parent, in percent.
    pub(crate) fn size(self, token: &Token, outer: i64) -> (i64, i64) {
        let scale = token.scale * outer / 100;
        let font = self.font(scale);
        let square = |side| (side, side);

        let (width, height) = match &token.shape {
            Shape::Text(text) => {
                let widths = text.lines().map(|line| self.width(line, token.is_bold, scale));
                (widths.max().unwrap_or(0), units(text.lines().count()) * line_height(font))
            }
            Shape::Chip(text) if token.is_compact && token.min_size.1 > 0 => {
                (self.width(text, true, scale), line_height(font))
            }
            Shape::Chip(text) if token.is_compact => {
                ((self.width(text, true, scale) + font / 3).max(font + 2), font * 7 / 4)
            }
            Shape::Chip(text) => ((self.width(text, true, scale) + font).max(font * 7 / 4), font * 7 / 4),
            Shape::Icon(_) | Shape::Badge(_) => square(self.icon(scale)),
            Shape::Emblem(_, text) => {
                square((self.width(text, true, scale) + font * 3 / 2).max(font * 11 / 4))
            }
            Shape::Gauge(_, text) if text.is_empty() => square(self.icon(scale)),
            Shape::Gauge(_, text) => square((self.width(text, true, scale) + font * 3 / 2).max(font * 3)),
            Shape::Block(width, height) => (*width, *height),
            Shape::Button(_) if token.is_compact => token.min_size,
            Shape::Button(label) => {
                let widths = label.lines().map(|line| text_width(&self.named(line), true, self.font(90)));
                ((widths.max().unwrap_or(0) + self.pick(28, 20)).max(TARGET_SIZE), TARGET_SIZE)
            }
            Shape::Row(parts) => self.sequence(parts, token.gap, scale, |size| size),
            Shape::Column(parts) => transpose(self.sequence(parts, token.gap, scale, transpose)),
            Shape::Frame(inner) => {
                let (width, height) = self.size(inner, scale);
                let padding = if token.is_compact { 0 } else { self.icon(scale) * 2 / 3 };
                (width + padding, height + padding)
            }
        };

        (width.max(token.min_size.0), height.max(token.min_size.1))
    }

    /// The length and thickness of a row or column. `orient` turns a part's size into its length and thickness.
    fn sequence(
        self,
        parts: &[Token],
        gap: i64,
        scale: i64,
        orient: fn((i64, i64)) -> (i64, i64),
    ) -> (i64, i64) {
        let sizes = parts.iter().map(|part| orient(self.size(part, scale)));
        let (length, thickness) = sizes.fold((0, 0), |sum, size| (sum.0 + size.0, size.1.max(sum.1)));
        (length + gap * (units(parts.len()) - 1).max(0), thickness)
    }
}

pub(crate) fn line_height(font: i64) -> i64 {
    font * 5 / 4
}

fn transpose((a, b): (i64, i64)) -> (i64, i64) {
    (b, a)
}

/// The properties that a token's parts inherit.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Inherited {
    color: Color,
    scale: i64,
    /// Whether every part is gray, because the token's owner is down.
    is_gray: bool,
    /// Whether text gets a halo in the background color, which keeps it legible where it crosses lines.
    has_halo: bool,
}

impl Inherited {
    pub(crate) fn new(color: Color) -> Self {
        Self { color, scale: 100, is_gray: false, has_halo: false }
    }

    pub(crate) fn gray(self, is_gray: bool) -> Self {
        Self { is_gray, ..self }
    }

    pub(crate) fn with_halo(self) -> Self {
        Self { has_halo: true, ..self }
    }
}

impl Painter<'_> {
    /// Paints a token with its center at `center`, and returns its area.
    pub(crate) fn token(&mut self, token: &Token, center: Point, outer: Inherited) -> Rect {
        let (width, height) = self.metrics.size(token, outer.scale);
        let rect = Rect::around(center, width, height);
        let outer = outer.gray(outer.is_gray && !token.is_durable);
        let color = if outer.is_gray { Color::Gray } else { token.color.unwrap_or(outer.color) };
        let own = Inherited { color, scale: token.scale * outer.scale / 100, ..outer };
        if token.is_faded {
            put!(self.html, "<g class=\"faded\">");
        }
        if token.is_highlighted && !outer.is_gray {
            let is_round =
                token.is_round || matches!(token.shape, Shape::Icon(_) | Shape::Badge(_) | Shape::Gauge(..));
            let glow = rect.grown(self.metrics.pick(5, 4));
            self.rect("glow", color, glow, if is_round { glow.height / 2 } else { 10 });
        }
        self.shape(token, rect, own);
        if token.is_struck {
            self.path("strike", Color::Ink, &format!("M{} {}h{}", rect.x - 4, center.y, width + 8));
        }
        if token.is_faded {
            put!(self.html, "</g>");
        }
        if token.is_slashed {
            let slash = format!("M{} {}l{width} -{height}", rect.x, rect.bottom());
            self.path("line", if outer.is_gray { Color::Gray } else { Color::Red }, &slash);
        }
        if let Some((icon, color)) = token.badge {
            let size = self.metrics.pick(20, 16);
            // Place the badge lower in a narrow drawing, where it would otherwise cover the label above the token.
            let center =
                Point { x: rect.right() + self.metrics.pick(1, 3), y: rect.y + self.metrics.pick(-1, 2) };
            self.badge(icon, color, center, size);
        }
        rect
    }

    fn shape(&mut self, token: &Token, rect: Rect, own: Inherited) {
        let color = own.color;
        let center = rect.center();
        let font = self.metrics.font(own.scale);
        let class = if token.style == Style::Solid { "on" } else { "" };
        let inscription = TextStyle { font, color, is_bold: true, class };

        match &token.shape {
            Shape::Text(text) => self.lines(token, text, rect, own),
            Shape::Chip(text) => {
                let radius = if token.is_round { rect.height / 2 } else { font / 3 };
                self.styled_rect(token.style, color, rect, radius);
                self.text(text, center, inscription);
            }
            Shape::Icon(icon) if token.style == Style::Past => {
                self.icon(*icon, "solid pale", color, center, rect.height)
            }
            Shape::Icon(icon) => self.icon(*icon, style_class(token.style), color, center, rect.height),
            Shape::Emblem(icon, text) => {
                self.icon(*icon, style_class(token.style), color, center, rect.height);
                self.text(text, center, inscription);
            }
            Shape::Badge(icon) => self.badge(*icon, color, center, rect.height),
            Shape::Block(..) => self.styled_rect(token.style, color, rect, 3),
            Shape::Button(_) => {}
            Shape::Gauge(share, text) => {
                self.gauge(color, center, rect.height / 2 - 3, *share);
                self.text(text, center, TextStyle { class: "", ..inscription });
            }
            Shape::Row(parts) => self.sequence(token, parts, rect, own, |size| size),
            Shape::Column(parts) => self.sequence(token, parts, rect, own, transpose),
            Shape::Frame(inner) => {
                match token.style {
                    Style::Outline => self.rect("hollow", color, rect, 8),
                    style => self.styled_rect(style, color, rect, 8),
                }
                self.token(inner, center, Inherited { has_halo: false, ..own });
            }
        }
    }

    fn lines(&mut self, token: &Token, text: &str, rect: Rect, own: Inherited) {
        let font = self.metrics.font(own.scale);
        let class = if own.has_halo { "halo-text" } else { "" };
        let style = TextStyle { font, color: own.color, is_bold: token.is_bold, class };
        let mut y = rect.center().y - (units(text.lines().count()) - 1) * line_height(font) / 2;
        for line in text.lines() {
            let slack = (rect.width - self.metrics.width(line, token.is_bold, own.scale)) / 2;
            self.text(line, Point { x: rect.center().x + shift(token.align, slack), y }, style);
            y += line_height(font);
        }
    }

    fn sequence(
        &mut self,
        token: &Token,
        parts: &[Token],
        rect: Rect,
        own: Inherited,
        orient: fn((i64, i64)) -> (i64, i64),
    ) {
        let (length, _) = self.metrics.sequence(parts, token.gap, own.scale, orient);
        let (_, thickness) = orient((rect.width, rect.height));
        let mut start = -length / 2;
        for part in parts {
            let size = orient(self.metrics.size(part, own.scale));
            let (dx, dy) = orient((start + size.0 / 2, shift(token.cross_align, (thickness - size.1) / 2)));
            self.token(part, rect.center().offset(dx, dy), own);
            start += size.0 + token.gap;
        }
    }

    /// Paints an icon on a disc with the diameter `size`.
    pub(crate) fn badge(&mut self, icon: Icon, color: Color, center: Point, size: i64) {
        // Move the badge inward rather than let the drawing's edge cut it.
        let (inside, origin) = (self.bounds.grown(-size / 2 - 2), self.origin);
        let at = center.offset(origin.x, origin.y);
        let at =
            Point { x: at.x.min(inside.right()).max(inside.x), y: at.y.min(inside.bottom()).max(inside.y) };
        let center = at.offset(-origin.x, -origin.y);
        self.badges.push(Rect::around(at, size - 4, size - 4));
        self.geometry.area(AreaKind::Badge, Rect::around(at, size, size), || icon.name.to_owned());
        self.circle("solid rim", color, center, size / 2 + 1);
        self.icon(icon, "on", color, center, size * 2 / 3);
    }

    pub(crate) fn styled_rect(&mut self, style: Style, color: Color, rect: Rect, radius: i64) {
        self.rect(style_class(style), color, rect, radius);
        if style == Style::Hatched {
            self.path("hatch", color, &rect.hatching(8));
        }
    }
}

fn shift(align: Align, slack: i64) -> i64 {
    match align {
        Align::Start => -slack,
        Align::Center => 0,
        Align::End => slack,
    }
}

fn style_class(style: Style) -> &'static str {
    match style {
        Style::Solid => "solid",
        Style::Outline => "tint",
        Style::Dashed => "hollow dashed",
        Style::Soft | Style::Hatched => "soft",
        Style::Past => "earlier",
    }
}
