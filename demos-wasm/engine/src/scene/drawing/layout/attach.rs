//! Attaches labels, lines, and outlines to the things in a drawing.

use super::routing::{End, Obstacle, path_between};
use crate::scene::drawing::elements::token::Shape;
use crate::scene::drawing::{
    Actor, Align, Backdrop, Color, Drawing, Line, Point, Rect, Role, Side, Style, Token,
};
use crate::scene::route::Route;
use crate::sim::NodeId;

/// Something in a drawing that a label, a line, or an outline refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Anchor {
    /// The silhouette of a node's actor.
    Node(NodeId),
    /// The part with this [name](crate::scene::drawing::Part::named).
    Part(String),
    /// A fixed area.
    Area(Rect),
}

impl From<NodeId> for Anchor {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl From<&str> for Anchor {
    fn from(name: &str) -> Self {
        Self::Part(name.to_owned())
    }
}

impl From<String> for Anchor {
    fn from(name: String) -> Self {
        Self::Part(name)
    }
}

impl From<Rect> for Anchor {
    fn from(area: Rect) -> Self {
        Self::Area(area)
    }
}

impl From<Point> for Anchor {
    fn from(point: Point) -> Self {
        Self::Area(Rect::around(point, 0, 0))
    }
}

impl Drawing {
    /// The area of an anchor, or `None` if it isn't drawn, such as a part that a list of recent parts has omitted.
    pub fn area(&self, anchor: impl Into<Anchor>) -> Option<Rect> {
        self.locate(&anchor.into())
    }

    fn locate(&self, anchor: &Anchor) -> Option<Rect> {
        match anchor {
            Anchor::Node(node) => self.find(*node).map(Actor::body),
            Anchor::Part(name) => self.areas.iter().rfind(|(other, _)| other == name).map(|(_, area)| *area),
            Anchor::Area(area) => Some(*area),
        }
    }

    /// Adds a label next to an anchor, on `side` if that is free and otherwise on another side. It avoids everything
    /// that was added before it. Returns its area, or `None` if the anchor isn't drawn or there is no room.
    pub fn label(&mut self, label: impl Into<Token>, anchor: impl Into<Anchor>, side: Side) -> Option<Rect> {
        self.label_area(label.into(), self.area(anchor)?, side)
    }

    /// Adds a label beside `area`. It tries every side close to the area, starting with `side`, and then farther out.
    fn label_area(&mut self, label: Token, area: Rect, side: Side) -> Option<Rect> {
        let (width, height) = self.size_of(&label);
        let mut centers = Vec::new();
        for distance in [3, 14] {
            let dx = (area.width + width) / 2 + distance + 3;
            let dy = (area.height + height) / 2 + distance;
            for side in [side, side.opposite(), Side::Above, Side::Right, Side::Below, Side::Left] {
                // Centered on this side, and then shifted along it in both directions.
                let offsets = [0, 1, -1].map(|shift| match side {
                    Side::Above => (shift * width / 3, -dy),
                    Side::Below => (shift * width / 3, dy),
                    Side::Left => (-dx, shift * height / 2),
                    Side::Right => (dx, shift * height / 2),
                });
                centers.extend(offsets.map(|(dx, dy)| area.center().offset(dx, dy)));
            }
        }

        self.label_at(label, &centers)
    }

    /// Adds a label at the first of `centers` where it covers nothing, and crosses no line if that is possible.
    pub(crate) fn label_at(&mut self, label: Token, centers: &[Point]) -> Option<Rect> {
        let (width, height) = self.size_of(&label);
        let bounds = self.bounds().grown(-2);
        let occupied = self.occupied();
        let strokes = self.strokes();

        let clamped_area = |at: &Point| {
            let x = (at.x - width / 2).min(bounds.right() - width).max(bounds.x);
            Rect::new(x, at.y - height / 2, width, height)
        };
        let is_free =
            |rect: &Rect| bounds.encloses(*rect) && !occupied.iter().any(|area| area.overlaps(rect.grown(1)));
        let is_clear = |rect: &Rect| !strokes.iter().any(|stroke| stroke.crosses(*rect));

        let mut free = centers.iter().map(clamped_area).filter(is_free);
        let rect = free.clone().find(is_clear).or_else(|| free.next())?;
        Some(self.token_in(rect, label, (Align::Center, Align::Center), Role::Annotation))
    }

    /// Joins two anchors with `line`, which curves around the actors and tokens that were added before it. Returns
    /// whether both anchors are drawn.
    ///
    /// Use it for relations, such as “was copied from”. For messages, use [`traffic`](Self::traffic).
    pub fn connect(&mut self, from: impl Into<Anchor>, to: impl Into<Anchor>, line: Line) -> bool {
        let (Some(from), Some(to)) = (self.area(from), self.area(to)) else { return false };
        self.connect_areas(from, to, line);
        true
    }

    /// Routes `line` from one area to the other, and adds it with the token at its tip, if it has one.
    fn connect_areas(&mut self, from: Rect, to: Rect, mut line: Line) {
        let obstacles = self.obstacles_between([from, to]);
        let mut path = path_between([End::Area(from), End::Area(to)], 0, &obstacles, self.bounds());

        // A line that ends in a token stops at the token's edge.
        if let Some(token) = line.ending.take() {
            let (width, height) = self.size_of(&token);
            let color = token.color.unwrap_or(line.color);
            let Route { control, to: tip, .. } = path.last();
            let token_area = self.put(token.color(color), tip.step(control, width.max(height) / 2));

            let length = path.length();
            let covered_length = tip.distance(End::Area(token_area).port(control));
            path = path.until((length - covered_length).max(0) * 1_000 / length);
        }

        // An actor's silhouette would hide a line that ends inside it.
        let contains_an_end =
            |actor: &Actor| [from, to].iter().any(|end| actor.body().grown(-1).encloses(*end));
        line.is_above_actors |= self.actors.iter().any(contains_an_end);
        self.line(line.along(path));
    }

    /// The obstacles that a line between `ends` must avoid.
    fn obstacles_between(&self, ends: [Rect; 2]) -> Vec<Obstacle> {
        let mut areas = self.occupied();
        areas.retain(|area| !ends.iter().any(|end| area.encloses(*end)));

        // The space for the caption of an actor at either end is usually empty.
        let at_ends = self.actors.iter().filter(|actor| ends.iter().any(|end| end.encloses(actor.body())));
        let captions: Vec<Rect> = at_ends
            .filter(|actor| actor.has_name_inside && actor.status.is_empty())
            .filter_map(|actor| actor.caption_area(self.metrics))
            .collect();
        areas.retain(|area| !captions.contains(area));

        areas.into_iter().map(|area| Obstacle { area, is_round: false, is_solid: true }).collect()
    }

    /// Outlines a group, such as the entries that form a majority. Members are outlined separately where one outline
    /// would enclose something else, so list neighbors one after another. Returns the outlines.
    pub fn enclose(
        &mut self,
        members: impl IntoIterator<Item = impl Into<Anchor>>,
        color: Color,
    ) -> Vec<Rect> {
        let members: Vec<Rect> = members.into_iter().filter_map(|member| self.area(member)).collect();
        let mut others = self.occupied();
        others.extend(self.areas.iter().map(|(_, area)| *area));
        others.retain(|other| !members.iter().any(|member| member.overlaps(*other)));

        let mut outlines: Vec<Rect> = Vec::new();
        for member in members {
            match outlines.last_mut() {
                Some(last) if !others.iter().any(|other| other.overlaps(last.union(member))) => {
                    *last = last.union(member);
                }
                _ => outlines.push(member),
            }
        }

        for outline in &mut outlines {
            *outline = outline.grown(self.pick(5, 3));
            self.region(*outline, color, Style::Outline);
        }
        outlines
    }

    /// Declares that the picture is misleading without the part that has this [name](crate::scene::drawing::Part::named), or the token
    /// that has this [key](Token::key). The conformance suite reports it if it is missing.
    ///
    /// Derive the condition for this call from the state of the simulation, not from what the scene has drawn.
    pub fn require(&mut self, name: impl Into<String>) {
        self.required.push(name.into());
    }

    /// The essential things that aren't drawn.
    pub(crate) fn missing(&self) -> impl Iterator<Item = &String> {
        let is_drawn = |name: &String| {
            self.area(name.as_str()).is_some() || self.tokens.iter().any(|placed| placed.token.contains(name))
        };
        self.required.iter().filter(move |name| !is_drawn(name))
    }

    /// The areas of the actors, their captions, and the tokens.
    fn occupied(&self) -> Vec<Rect> {
        let actors = self
            .actors
            .iter()
            .flat_map(|actor| [Some(actor.extent()), actor.caption_area(self.metrics)])
            .flatten();
        let tokens = self.tokens.iter().map(|placed| {
            let (width, height) = self.size_of(&placed.token);
            Rect::around(placed.at, width, height)
        });
        actors.chain(tokens).collect()
    }

    /// The paths of the visible wires and of the lines, other than faint guides.
    fn strokes(&self) -> Vec<Route> {
        let wires = self.wires.iter().filter(|wire| !wire.is_quiet).filter_map(|wire| self.route_of(wire));
        let lines = self.backdrops.iter().filter_map(|backdrop| match backdrop {
            Backdrop::Line(line) if !line.is_faint() => Some(line.routes()),
            _ => None,
        });
        wires.chain(lines.flatten()).collect()
    }
}

impl Token {
    /// Whether this token or one of its parts has the key `key`.
    fn contains(&self, key: &str) -> bool {
        self.has_key() && self.identity() == key
            || match &self.shape {
                Shape::Row(parts) | Shape::Column(parts) => parts.iter().any(|part| part.contains(key)),
                Shape::Frame(inner) => inner.contains(key),
                _ => false,
            }
    }
}
