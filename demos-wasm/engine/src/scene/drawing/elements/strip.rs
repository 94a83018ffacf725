//! Strips: rows of small marks that scroll together, such as the events on a time axis.

use crate::put;
use crate::scene::drawing::layout::token_layout::Inherited;
use crate::scene::drawing::paint::painter::{ORIGIN, Painter};
use crate::scene::drawing::{Backdrop, Color, Drawing, Point, Rect, Token};
use crate::sim::NodeId;

impl Drawing {
    /// Adds marks behind the actors and tokens, each at its center. They may overlap, and later ones are on top. `scrolled` is
    /// how far they have moved to the left so far, so that the page can move them all with one transform. Not a stable
    /// interface.
    #[doc(hidden)]
    pub fn strip(&mut self, scrolled: i64, marks: Vec<(Token, Point)>) {
        self.backdrops.push(Backdrop::Strip(scrolled, marks));
    }

    /// Lets a click in `area`, such as a node's row, choose that node while a question asks for one. Not a stable interface.
    #[doc(hidden)]
    pub fn choice_area(&mut self, area: Rect, node: NodeId) {
        self.backdrops.push(Backdrop::Choice(area, node));
    }
}

impl Painter<'_> {
    pub(crate) fn strip(&mut self, scrolled: i64, marks: &[(Token, Point)]) {
        put!(self.html, "<g class=\"scrolled\" transform=\"translate({} 0)\">", -scrolled);
        self.origin = Point { x: -scrolled, y: 0 };
        for (token, at) in marks {
            self.token(token, at.offset(scrolled, 0), Inherited::new(Color::Ink));
        }
        self.origin = ORIGIN;
        put!(self.html, "</g>");
    }

    pub(crate) fn choice_area(&mut self, area: Rect, node: NodeId) {
        if self.context.view.overlay.is_choosing {
            put!(self.html, "<g data-do=\"select:{}\">", node.code());
            self.rect("touch", Color::Ink, area, 6);
            put!(self.html, "</g>");
        }
    }
}
