//! Draws messages as dots in the grid layout of a large cluster, where there is no room for their payloads.

use super::messages::{MIDDLE, Message};
use crate::scene::drawing::layout::grid::Grid;
use crate::scene::drawing::layout::routing::{End, direct};
use crate::scene::drawing::links::wall::{self, Wall};
use crate::scene::drawing::paint::geometry::{AreaKind, Look};
use crate::scene::drawing::paint::painter::{ORIGIN, Painter};
use crate::scene::drawing::{Color, Drawing, Fate, Icon, Point, Rect};
use crate::scene::route::Route;
use crate::view::Html;

/// The maximum number of in-flight messages that are drawn. The legend counts the rest.
pub(crate) const DOTS_MAX: usize = 150;
/// The maximum number of in-flight messages for which whole paths are drawn. With more messages, each dot has only a
/// short tail.
const PATHS_MAX: usize = 20;

/// The result of painting the messages that travel between the nodes of a grid.
#[derive(Default)]
pub(crate) struct Dots {
    /// The SVG of the messages' paths and tails, which goes behind the actors. The dots themselves are painted into the
    /// painter's current layer.
    pub(crate) trails: Html,
    drawn: usize,
    /// The number of messages in flight that were not drawn.
    pub(crate) omitted: usize,
}

impl Drawing {
    /// Whether a message is drawn as a dot, which is the case if both of its nodes are in the grid and it has no custom
    /// endpoints.
    pub(crate) fn is_dot(&self, message: &Message) -> bool {
        let grid = self.grid.as_ref().filter(|_| message.ends.is_none());
        grid.is_some_and(|grid| grid.contains(message.from) && grid.contains(message.to))
    }

    pub(crate) fn paint_dots(
        &self,
        grid: &Grid,
        painter: &mut Painter<'_>,
        messages: &[Message],
        walls: &[Wall],
    ) -> Dots {
        let context = painter.context;
        let mut dots = Dots::default();
        let in_flight = messages.iter().filter(|message| matches!(message.fate, Fate::InFlight(_))).count();
        dots.omitted = in_flight.saturating_sub(DOTS_MAX);

        let mut front = Html::new();
        dots.trails = painter.layer(|painter| {
            for message in messages {
                let (Some(from), Some(to)) = (self.find(message.from), self.find(message.to)) else {
                    continue;
                };

                // Curve the route so that opposite directions don't overlap and messages pass beside the peers in
                // between.
                let bend = (from.center.distance(to.center) / 5).min(grid.spacing() / 2 - 4);
                let route = direct([End::Actor(from), End::Actor(to)], bend);
                let color = message
                    .style
                    .token
                    .as_ref()
                    .map_or(Color::Gray, |token| token.color.or(from.color).unwrap_or_default());

                match message.fate {
                    Fate::InFlight(_) if dots.drawn == DOTS_MAX => {}
                    Fate::InFlight(progress) => {
                        if message.style.token.is_some() && in_flight <= PATHS_MAX || message.is_delayed {
                            let class = if message.is_delayed { "wire faulty" } else { "wire" };
                            painter.path(class, color, &route.data());
                        }

                        let traveled = route.until(if message.is_delayed { MIDDLE } else { progress });
                        painter.tail(message, color, traveled);
                        front.add(&painter.layer(|painter| painter.dot(message, color, traveled.to)));
                        dots.drawn += 1;
                    }
                    Fate::Delivered if !context.log.is_guided => {}
                    Fate::Delivered => {
                        painter.path("line past", color, &route.data());
                        painter.arrowhead("line past", color, route.control, route.to);
                    }
                    Fate::Lost => {
                        let end = message.place_of_loss(&context.log).unwrap_or(MIDDLE);
                        let stop = wall::stop(walls, &route.into())
                            .filter(|_| context.is_blocked(message.from, message.to));
                        let trail = route.until(stop.unwrap_or(end));

                        painter.geometry.area(
                            AreaKind::Marker(message.id, Look::Lost),
                            Rect::around(trail.to, 0, 0),
                            String::new,
                        );
                        painter.path("trail dashed", color, &trail.data());
                        front.add(
                            &painter.layer(|painter| painter.badge(Icon::CROSS, Color::Red, trail.to, 12)),
                        );
                    }
                }
            }
        });

        painter.html.add(&front);
        dots
    }
}

impl Painter<'_> {
    /// Paints the tail of a message in flight, which shows its direction.
    fn tail(&mut self, message: &Message, color: Color, traveled: Route) {
        let has_payload = message.style.token.is_some();
        let length = self.metrics.pick(44, 28) / if has_payload { 1 } else { 2 };
        let share = (length * 1_000 / traveled.from.distance(traveled.to).max(1)).min(1_000);
        self.path(
            if has_payload { "trail" } else { "wire" },
            color,
            &traveled.reversed().until(share).data(),
        );
    }

    fn dot(&mut self, message: &Message, color: Color, at: Point) {
        let radius =
            if message.style.token.is_some() { self.metrics.pick(7, 5) } else { self.metrics.pick(4, 3) };
        self.geometry.area(AreaKind::Marker(message.id, Look::InFlight), Rect::around(at, 0, 0), String::new);
        let is_target = self.context.start_message(&mut self.html, message.id);
        self.movable(&message.id.0.to_string(), at, None, &|painter| {
            if is_target {
                painter.circle("touch", Color::Ink, ORIGIN, radius + 5);
            }
            painter.circle("solid rim", color, ORIGIN, radius);
        });
    }
}
