//! Draws the history of a CRDT. Each device has a lane, with its earlier states along it as cards, and its screen at the
//! end. An arrow leaves the card whose state a message carried.
//!
//! In reading order:
//!
//! 1. `layout` places the lanes, the columns and the devices, and `window` chooses the columns that are visible.
//! 2. `state` draws a state, slot by slot, with `items` and `clock`.
//! 3. `lanes` and `arrows` draw the past, `devices` the present, and `messages` what is in flight.
//! 4. `comparison` shows why a merge kept what it did, and `lessons` adds what only one guided run needs.
//! 5. `description` puts a card into words.

mod arrows;
mod clock;
mod comparison;
mod description;
mod devices;
mod items;
mod lanes;
mod layout;
mod lessons;
mod messages;
pub(super) mod proof;
mod state;
mod window;

use super::demo::Crdt;
use super::ghost::history::{History, Serial};
use super::node::Config;
use super::node::kind::Update;
use demos_engine::figure::Moment;
use demos_engine::scene::Scene;
use demos_engine::scene::drawing::{Color, Drawing, Point, Rect, Token};
use layout::Layout;
use lessons::Lesson;
use state::Renderer;
use window::Window;

type View<'a> = Moment<'a, Crdt>;
/// A width and a height.
type Size = (i64, i64);

/// One frame, while it is being drawn.
struct Picture<'a> {
    drawing: Drawing,
    moment: &'a View<'a>,
    history: &'a History,
    lesson: Option<Lesson>,
    layout: &'a Layout,
    window: &'a Window,
    renderer: &'a Renderer<'a>,
    /// The slots of cards that get a ring.
    rings: Vec<(Serial, usize, Color)>,
    /// The hatched areas of the absences that have ended.
    past_absences: Vec<Rect>,
    /// The areas that an optional label must avoid.
    taken: Vec<Rect>,
}

/// Draws the scene. `updates` are those that free play offers.
pub(super) fn draw(config: &Config, updates: &[Update], moment: &View<'_>) -> Scene {
    let lesson = Lesson::of(moment);
    let layout = Layout::new(moment, lesson);
    let drawing = moment.drawing().with_height(layout.height, layout.height);
    let absences = moment.log.absences();
    let window = Window::new(moment, &layout, lesson, &absences);
    let renderer = Renderer::new(config, updates, moment, &window, lesson);

    let mut picture = Picture {
        drawing,
        moment,
        history: &moment.ghost.history,
        lesson,
        layout: &layout,
        window: &window,
        renderer: &renderer,
        rings: Vec::new(),
        past_absences: Vec::new(),
        taken: Vec::new(),
    };
    picture.devices(updates);
    let labels = picture.absences(&absences);
    picture.comparison();
    picture.lesson();
    picture.lanes();
    for (label, places) in labels {
        picture.label(&label, &places);
    }
    picture.links(&absences);
    picture.messages();
    picture.drawing.into()
}

impl Picture<'_> {
    /// Adds a token that optional labels avoid.
    fn put(&mut self, token: Token, at: impl Into<Point>) -> Rect {
        let area = self.drawing.put(token, at);
        self.taken.push(area);
        area
    }

    /// Adds an optional label at the first of `places` that is free, and returns whether there was one.
    fn label(&mut self, token: &Token, places: &[Point]) -> bool {
        let (width, height) = self.drawing.size_of(token);
        for place in places {
            let x = place.x.min(self.drawing.bounds().width - width / 2 - 2).max(width / 2 + 2);
            let area = Rect::around(Point { x, ..*place }, width, height);
            if !self.taken.iter().any(|other| other.overlaps(area)) {
                self.put(token.clone(), area.center());
                return true;
            }
        }
        false
    }
}

/// The first of `forms` that fits in `size`. List the most detailed one first.
fn fit(drawing: &Drawing, size: Size, forms: impl IntoIterator<Item = Token>) -> Option<Token> {
    forms.into_iter().find(|form| {
        let (width, height) = drawing.size_of(form);
        width <= size.0 && height <= size.1
    })
}

/// Converts a count to the type of coordinates.
fn units(count: usize) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}
