//! Places and paints messages.

use super::geometry::{AreaKind, Look};
use super::network::{Journey, Network};
use super::painter::{ORIGIN, Painter};
use super::token::Shape;
use super::token_layout::Inherited;
use super::track::{Track, nearby};
use super::{Backdrop, Color, Drawing, Fate, Icon, Point, Rect, Role, Token};
use crate::put;
use crate::scene::route::{Path, Route};
use crate::scene::{Stage, units};
use crate::sim::{MessageId, NodeId};
use crate::view::Html;

/// The maximum number of payloads on one wire. Further messages are dots, or are omitted in free play.
const PAYLOADS_PER_WIRE_MAX: i64 = 3;
/// The length of wire that each payload needs in free play.
const PAYLOAD_ROOM: i64 = 130;
/// The number of equal payloads in flight above which a narrow drawing shows only one. The others are dots.
const COPIES_MAX: usize = 4;
/// The diameter of the cross that marks a loss without a payload.
const CROSS_SIZE: i64 = 16;

/// A message that a demo has chosen to show.
#[derive(Debug, Clone)]
pub(super) struct Message {
    pub(super) id: MessageId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) fate: Fate,
    pub(super) is_duplicate: bool,
    pub(super) is_delayed: bool,
    pub(super) payload: Option<Token>,
    /// The endpoints of the message's path, if it doesn't follow a wire.
    pub(super) ends: Option<[Point; 2]>,
}

impl Message {
    /// A lost message that the demo doesn't draw itself.
    pub(super) fn lost(id: MessageId, from: NodeId, to: NodeId) -> Self {
        Self {
            id,
            from,
            to,
            fate: Fate::Lost,
            is_duplicate: false,
            is_delayed: false,
            payload: None,
            ends: None,
        }
    }

    pub(super) fn look(&self) -> Look {
        match self.fate {
            Fate::InFlight(_) => Look::InFlight,
            Fate::Delivered => Look::Delivered,
            Fate::Lost => Look::Lost,
        }
    }

    /// Whether the message has reached a paused node, which will receive it when it resumes.
    pub(super) fn is_waiting(&self, stage: &Stage<'_>) -> bool {
        self.fate == Fate::InFlight(1_000) && stage.outage(self.to) == "paused"
    }

    fn shares_wire(&self, other: &Self) -> bool {
        let link = |it: &Self| (it.from.min(it.to), it.from.max(it.to));
        self.ends.is_none() && other.ends.is_none() && link(self) == link(other)
    }
}

/// A message whose payload or cross was drawn, with its color and area.
type Shown<'a> = (&'a Message, Color, Rect);

/// The painted messages of a drawing.
pub(super) struct Traffic<'a> {
    drawing: &'a Drawing,
    network: &'a Network,
    /// The SVG of the messages' trails and arrows, which is drawn behind the actors.
    pub(super) trails: Html,
    /// The messages in flight that were drawn.
    pub(super) drawn: Vec<MessageId>,
    payloads: Vec<Shown<'a>>,
    /// The messages in flight that still need a dot, with their colors and progress.
    dots: Vec<(&'a Journey, Color, i64)>,
}

impl<'a> Traffic<'a> {
    /// Paints payloads and their labels into the painter's current layer.
    pub(super) fn paint(drawing: &'a Drawing, network: &'a Network, painter: &mut Painter<'_>) -> Self {
        let (trails, drawn, payloads, dots) = Default::default();
        let mut traffic = Self { drawing, network, trails, drawn, payloads, dots };
        let journeys = &network.journeys;
        for journey in journeys {
            traffic.message(painter, journey, drawing.pick(false, true) && is_extra_copy(journey, journeys));
        }
        traffic.paint_labels(painter);
        traffic
    }

    /// Labels the payloads. The copies of a broadcast share one label.
    fn paint_labels(&self, painter: &mut Painter<'_>) {
        let (mut written, is_guided) = (Vec::new(), painter.stage.is_guided());
        let labeled = self.payloads.iter().map(|shown| {
            let (text, color) = label(shown, painter);
            let is_own = shown.0.fate == Fate::Delivered && !is_guided;
            (shown, color, (text, shown.0.payload.as_ref().filter(|_| is_own).map(Token::identity)))
        });
        let labeled: Vec<_> = labeled.collect();
        for ((message, ..), color, key) in &labeled {
            if key.0.is_empty() || written.contains(&key) {
                continue;
            }
            // In free play, the label goes to whichever copy has a clear place for it.
            let (mut copies, mut others, count) = (Vec::new(), Vec::new(), painter.labels.len());
            for ((other, _, area), _, other_key) in &labeled {
                let is_copy =
                    other.id == message.id || !is_guided && other.from == message.from && other_key == key;
                copies.extend(is_copy.then_some(*area));
                others.extend((other_key != key).then_some(*area));
            }
            // On another line or next to another payload, the label would describe that instead.
            let (lines, is_optional) =
                (painter.strokes.clone(), !is_guided && !message.is_delayed && !message.is_duplicate);
            let is_misplaced = |place: Rect, own: Rect| {
                lines.iter().any(|it| it.crosses(place.grown(2)) && !it.crosses(own))
                    || others.iter().any(|it| it.grown(16).overlaps(place))
            };
            painter.floating_label(key.0, *color, &|width, height| {
                let places =
                    copies.iter().flat_map(|it| label_centers(*it, width, height).map(|at| (at, *it)));
                let places = places.filter(|(at, own)| {
                    !is_optional || !is_misplaced(Rect::around(*at, width, height), *own)
                });
                places.map(|(at, _)| at).collect()
            });
            written.extend((painter.labels.len() > count).then_some(key));
        }
    }

    /// Paints the messages in flight that have no payload or no room for it. Call it last, so that the dots avoid all
    /// labels without displacing any.
    pub(super) fn paint_dots(&mut self, painter: &mut Painter<'_>) {
        let mut areas = Vec::new();
        for (Journey { message, path, .. }, color, progress) in std::mem::take(&mut self.dots) {
            let anywhere = || self.clear_spot(painter, path, progress, 1_000, 6);
            let spot = if painter.stage.is_guided() || message.is_delayed {
                anywhere()
            } else {
                let mut spots = nearby(progress, 0, 1_000).map(|at| path.at(at));
                let free = spots
                    .find(|at| painter.is_free(Rect::around(*at, 12, 12)) && !covers_text(painter, *at, 6));
                free.or_else(|| self.is_featured(painter, message).then(anywhere)?)
            };
            let Some(at) = spot else { continue };
            painter.geometry.area(
                AreaKind::Marker(message.id, Look::InFlight),
                Rect::around(at, 10, 10),
                String::new,
            );
            self.group(painter, message, at, None, &|painter| painter.circle("solid rim", color, ORIGIN, 5));
            areas.push((message, color, Rect::around(at, 10, 10)));
        }
        // If no narrated message has room for its payload, one of their dots gets a label.
        if self.payloads.iter().all(|it| !self.is_featured(painter, it.0))
            && let Some(&(message, color, area)) = areas.iter().find(|it| self.is_featured(painter, it.0))
            && let Some((record, _)) = painter.stage.log.message(message.id)
        {
            painter.obstacles.extend(areas.iter().map(|it| it.2));
            painter.floating_label(&record.mark.label, color, &|width, height| {
                label_centers(area, width, height).to_vec()
            });
        }
    }

    /// Whether a message has a payload, and free play narrates it.
    fn is_featured(&self, painter: &Painter<'_>, message: &Message) -> bool {
        let stage = painter.stage;
        message.payload.is_some() && !stage.is_guided() && self.drawing.is_narrated(stage, message.id)
    }

    /// The point nearest to `progress`, and not beyond `end`, at which a mark with this radius covers no text or payload.
    fn clear_spot(
        &self,
        painter: &Painter<'_>,
        path: &Path,
        progress: i64,
        end: i64,
        radius: i64,
    ) -> Option<Point> {
        let is_clear = |at: &Point| {
            painter.bounds.grown(-radius).contains(*at)
                && !covers_text(painter, *at, radius)
                && !self.payloads.iter().any(|it| it.2.grown(radius).contains(*at))
        };
        [0, 14, -14, 28, -28, 42, -42].into_iter().find_map(|offset| {
            let nearby = (0..20).flat_map(|step| [progress - step * 30, progress + step * 30]);
            nearby.filter(|at| (0..=end).contains(at)).map(|at| path.beside(at, offset)).find(is_clear)
        })
    }

    fn message(&mut self, painter: &mut Painter<'_>, journey: &'a Journey, is_dot: bool) {
        let Journey { message, path, wall_at, .. } = journey;
        let sender = self.drawing.find(message.from).and_then(|actor| actor.color).unwrap_or_default();
        let color = message.payload.as_ref().and_then(|token| token.color).unwrap_or(sender);
        let size = message.payload.as_ref().map_or((10, 10), |token| painter.metrics.size(token, 100));
        let track = Track::new(path, size);
        let wanted = match message.fate {
            Fate::InFlight(_) if message.is_delayed => 500,
            Fate::InFlight(progress) => track.first + (track.last - track.first) * progress / 1_000,
            Fate::Delivered if message.ends.is_none() && !painter.stage.is_guided() => track.last,
            Fate::Lost if painter.stage.outage(message.to) == "crashed" => track.last,
            Fate::Delivered | Fate::Lost => 500,
        };
        // A narrated message that has become a dot keeps its share of the wire, or another would be taken for it.
        let dots = self.dots.iter().map(|it| &it.0.message).filter(|it| self.is_featured(painter, it));
        let others = self.payloads.iter().map(|it| it.0).chain(dots);
        let neighbors = others.filter(|other| other.shares_wire(message)).count();
        let is_sparse = !painter.stage.is_guided() && !message.is_delayed && !message.is_duplicate;
        let limit = if is_sparse { (track.length / PAYLOAD_ROOM).max(1) } else { PAYLOADS_PER_WIRE_MAX };
        let token = message
            .payload
            .as_ref()
            .filter(|_| !is_dot && units(neighbors) < limit.min(PAYLOADS_PER_WIRE_MAX));
        let room = token.and_then(|token| {
            let has_badge = message.fate == Fate::Lost || has_badge(token);
            let fits = |rect: Rect| {
                painter.is_free(rect.grown(1)) && (!has_badge || painter.is_free(badge_area(rect)))
            };
            let room = if is_sparse {
                self.find_clear_room(painter, journey, &track, wanted, &fits)
            } else {
                // Only the first payload on a wire may go beside it, so that payloads don't pile up.
                let sides = [0, 1, -1, 2, -2].into_iter().take(if neighbors == 0 { 5 } else { 1 });
                { sides }
                    .find_map(|side| track.find_room(wanted, *wall_at, (side * track.aside(), 900), &fits))
            };
            Some((token, room?))
        });
        let is_moving = message.look() == Look::InFlight;
        if is_sparse && is_moving && room.is_none() && neighbors > 0 {
            return;
        }
        let progress = room.map_or(wall_at.unwrap_or(wanted), |(_, (progress, _))| progress);
        let trail = painter.layer(|painter| {
            track.paint_trail(
                painter,
                journey,
                color,
                wall_at.unwrap_or(progress),
                room.map(|(_, (_, rect))| rect),
            );
        });
        self.trails.add(&trail);
        match (room, message.fate) {
            (Some((token, (_, rect))), _) => self.payload(painter, message, token, color, rect),
            (None, Fate::InFlight(own)) => {
                self.dots.push((journey, color, if message.payload.is_some() { progress } else { own }));
            }
            (None, Fate::Lost) => self.cross(painter, journey, color, progress),
            (None, Fate::Delivered) => {}
        }
    }

    /// Finds a position that `fits`, touches the message's own path, and keeps off other actors and arrows. If it can, it
    /// also keeps off idle wires and axes.
    fn find_clear_room(
        &self,
        painter: &Painter<'_>,
        Journey { message, path, wall_at, .. }: &Journey,
        track: &Track<'_>,
        wanted: i64,
        fits: &dyn Fn(Rect) -> bool,
    ) -> Option<(i64, Rect)> {
        // Each line, and whether it is an arrow.
        let mut lines: Vec<(Route, bool)> = Vec::new();
        for other in self.network.journeys.iter().filter(|it| it.message.id != message.id) {
            let is_foreign = !other.message.shares_wire(message);
            let is_arrow = other.message.payload.is_some() || other.message.ends.is_some();
            lines.extend(other.path.parts().filter(|_| is_foreign).map(|part| (part, is_arrow)));
        }
        for link in self.network.links.iter().filter(|it| it.is_visible) {
            let is_foreign = !link.wire.joins(message.from, message.to);
            lines.extend(link.path.parts().filter(|_| is_foreign).map(|part| (part, false)));
        }
        for backdrop in &self.drawing.backdrops {
            let Backdrop::Line(line) = backdrop else { continue };
            for route in line.routes() {
                let is_along = [300, 700].iter().all(|at| route.crosses(Rect::around(path.at(*at), 12, 12)));
                lines.extend((!is_along).then_some((route, message.ends.is_some() && !line.is_faint())));
            }
        }
        let find = |offset: i64, margin: i64| {
            let is_strict = margin > 0;
            track.find_room(wanted, *wall_at, (offset, if is_strict { track.last } else { 900 }), &|rect| {
                let mut others =
                    self.drawing.actors.iter().filter(|it| ![message.from, message.to].contains(&it.node));
                fits(rect)
                    && (!is_strict || painter.is_free(rect.grown(2 * margin)))
                    && path.parts().any(|part| part.crosses(rect.grown(2)))
                    && !others.any(|actor| actor.body().grown(6 + 3 * margin).overlaps(rect))
                    && !lines
                        .iter()
                        .any(|(line, is_arrow)| (is_strict || *is_arrow) && line.crosses(rect.grown(margin)))
            })
        };
        let aside = track.aside() * 3 / 4;
        // Rather than lose its payload, the narrated message may move further aside, or graze another arrow.
        let count = if self.drawing.is_narrated(painter.stage, message.id) { 7 } else { 4 };
        let attempts =
            [(0, 3), (0, 0), (aside, 0), (-aside, 0), (2 * aside, 0), (-2 * aside, 0), (0, -aside)];
        attempts.into_iter().take(count).find_map(|(offset, margin)| find(offset, margin))
    }

    /// Marks a lost message that has no payload, or no room for it. At a wall, one cross serves for its neighbors.
    fn cross(&mut self, painter: &mut Painter<'_>, journey: &'a Journey, color: Color, progress: i64) {
        let Journey { message, path, wall_at, .. } = journey;
        let mut at = self
            .clear_spot(painter, path, progress, wall_at.unwrap_or(1_000), 9)
            .or_else(|| self.clear_spot(painter, path, progress, 1_000, 9))
            .unwrap_or(path.at(progress));
        if wall_at.is_some() && !painter.stage.is_guided() {
            let mut lost =
                self.payloads.iter().filter(|it| it.0.fate == Fate::Lost && it.0.from == message.from);
            if lost.any(|it| it.2.grown(30).contains(path.at(progress))) {
                return;
            }
            // The sender may be too close to its wall for the cross to fit between them.
            if self.drawing.find(message.from).is_some_and(|sender| sender.body().grown(9).contains(at)) {
                let beyond = (progress + 7_000 / path.length()).min(1_000);
                at = self.clear_spot(painter, path, beyond, beyond, 9).unwrap_or(at);
            }
        }
        let area = Rect::around(at, CROSS_SIZE, CROSS_SIZE);
        painter.geometry.area(AreaKind::Marker(message.id, Look::Lost), area, String::new);
        painter.badge(Icon::CROSS, Color::Red, at, CROSS_SIZE);
        painter.obstacles.push(area);
        self.payloads.push((message, color, area));
    }

    fn payload(
        &mut self,
        painter: &mut Painter<'_>,
        message: &'a Message,
        token: &Token,
        color: Color,
        rect: Rect,
    ) {
        let is_lost = message.fate == Fate::Lost;
        let shown = if is_lost {
            token.clone().faded(true).with_badge(Icon::CROSS, Color::Red)
        } else {
            token.clone()
        };
        let from = matches!(message.fate, Fate::InFlight(_)).then(|| self.source(message, token)).flatten();
        let is_pale = message.fate == Fate::Delivered && !painter.stage.is_guided();
        painter.geometry.area(AreaKind::Payload(message.id, message.look()), rect, || token.spoken());
        self.group(painter, message, rect.center(), from, &|painter| {
            // Paint an opaque background, so that the link's line doesn't show through a payload that has gaps or is
            // translucent.
            painter.rect(
                "screen",
                color,
                Rect::around(ORIGIN, rect.width - 4, rect.height - 4),
                rect.height / 3,
            );
            put!(painter.html, "<g class=\"{}\">", if is_pale { "delivered" } else { "" });
            painter.token(&shown, ORIGIN, Inherited::new(color));
            put!(painter.html, "</g>");
        });
        painter.obstacles.push(rect.grown(2));

        self.payloads.push((message, color, rect.grown(if is_lost { 3 } else { 0 })));
    }

    /// Returns the point from which a payload's animation starts: the sender's token with the same key, or else the
    /// start of the message's path or the sender itself.
    fn source(&self, message: &Message, payload: &Token) -> Option<Point> {
        let key = payload.identity();
        let mut held =
            self.drawing.tokens.iter().rev().filter(|placed| placed.role == Role::Held(message.from));
        let original = held.find(|placed| placed.token.identity() == key).map(|placed| placed.at);
        original
            .or(message.ends.map(|[from, _]| from))
            .or(self.drawing.find(message.from).map(|actor| actor.center))
    }

    /// Paints the SVG group that contains a message. Readers can select the group while the message is in flight.
    fn group(
        &mut self,
        painter: &mut Painter<'_>,
        message: &Message,
        at: Point,
        from: Option<Point>,
        paint: &dyn Fn(&mut Painter<'_>),
    ) {
        if !matches!(message.fate, Fate::InFlight(_)) {
            put!(painter.html, "<g class=\"trace\"");
            return painter.movable(&format!("trace {}", message.id.0), at, None, &|painter| paint(painter));
        }
        self.drawn.push(message.id);
        let is_target = painter.stage.start_message(&mut painter.html, message.id);
        // A large target next to an actor would take the actor's clicks.
        let is_near = self.drawing.actors.iter().any(|actor| actor.body().grown(21).contains(at));
        painter.movable(&message.id.0.to_string(), at, from, &|painter| {
            if is_target {
                painter.circle("touch", Color::Ink, ORIGIN, if is_near { 12 } else { 21 });
            }
            paint(painter);
        });
    }
}

/// Whether a message is one of many equal ones from its sender or to its receiver, and not the one with the longest path.
fn is_extra_copy(journey: &Journey, all: &[Journey]) -> bool {
    let key = |Journey { message, .. }: &Journey| {
        let is_plain = message.look() == Look::InFlight && !message.is_delayed && !message.is_duplicate;
        message.payload.as_ref().filter(|_| is_plain).map(Token::identity)
    };
    let (own, rank) = (key(journey), |it: &Journey| (it.path.length(), it.message.id.0));
    let Message { from, to, .. } = journey.message;
    let is_related = |it: &&Journey| it.message.from == from || it.message.to == to;
    let copies: Vec<_> = all.iter().filter(is_related).filter(|it| own.is_some() && key(it) == own).collect();
    copies.len() > COPIES_MAX && copies.iter().any(|other| rank(other) > rank(journey))
}

/// A message's label and its color. A guided run names a delivered message, because its narration refers to it, and
/// leaves a bare cross to the narration.
fn label<'a>(&(message, color, area): &Shown<'a>, painter: &Painter<'_>) -> (&'a str, Color) {
    let stage = painter.stage;
    let is_on_peer = || painter.things.iter().any(|it| it.is_round && it.area.grown(10).overlaps(area));
    let (own, is_guided) =
        (message.payload.as_ref().map_or("", |token| &token.message_label), stage.is_guided());
    match message.fate {
        Fate::Lost if is_guided && message.payload.is_none() => ("", Color::Red),
        // Beside a peer, “lost” alone could be the outcome of an election.
        Fate::Lost if area.width <= CROSS_SIZE && !is_guided && is_on_peer() => ("message lost", Color::Red),
        Fate::Lost => ("lost", Color::Red),
        _ if message.is_delayed => ("delayed", Color::Gray),
        _ if message.is_duplicate => ("duplicate", Color::Gray),
        _ if own.is_empty() && !is_guided && message.is_waiting(stage) => ("waiting", Color::Gray),
        Fate::Delivered if message.ends.is_none() && !is_guided => ("delivered", Color::Gray),
        _ => (own, color),
    }
}

/// The positions for a label of this size around an area: at its sides, and then at its corners.
fn label_centers(area: Rect, width: i64, height: i64) -> [Point; 8] {
    let (dx, dy, x) = ((area.width + width) / 2 + 5, (area.height + height) / 2 + 4, width / 2 + 4);
    let offsets = [(0, -dy), (0, dy), (dx, 0), (-dx, 0), (x, -dy), (-x, -dy), (x, dy), (-x, dy)];
    offsets.map(|(dx, dy)| area.center().offset(dx, dy))
}

fn covers_text(painter: &Painter<'_>, at: Point, radius: i64) -> bool {
    painter.labels.iter().any(|(area, _)| area.grown(radius).contains(at))
}

fn has_badge(token: &Token) -> bool {
    token.badge.is_some()
        || match &token.shape {
            Shape::Row(parts) | Shape::Column(parts) => parts.iter().any(has_badge),
            _ => false,
        }
}

/// The area of the badge on a token's corner.
fn badge_area(token: Rect) -> Rect {
    Rect::around(Point { x: token.right() + 2, y: token.y }, 18, 18)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_label_is_offered_positions_beside_its_line_first() {
        for to in [(300, 0), (0, 300), (200, 200), (-250, 140)].map(Point::from) {
            let route = Route::straight(ORIGIN, to);
            assert!(route.crosses(Rect::around(route.at(500), 40, 17)));
            assert!(!route.crosses(Rect::around(route.margins(40, 17)[0], 42, 19)), "{to:?}");
        }
    }
}
