//! Renders a drawing as SVG and as text for screen readers.

use super::messages::Traffic;
use super::painter::{ORIGIN, Painter};
use super::peers::Placement;
use super::token_layout::Inherited;
use super::wall::{self, Link, Segment};
use super::{Backdrop, Color, Drawing, Fate, Placed, Point, Rect, Role, Style, Token};
use crate::put;
use crate::scene::{Layout, Stage, duration, join};
use crate::sim::{EventKind, NodeId};
use crate::view::Html;

impl Drawing {
    /// Paints the drawing. `class` is appended to the classes of its `svg` element.
    pub(crate) fn layout(&self, stage: &Stage<'_>, class: &str, description: &str) -> Layout {
        let mut painter = Painter {
            stage,
            metrics: self.metrics,
            bounds: self.bounds(),
            html: Html::new(),
            origin: ORIGIN,
            obstacles: Vec::new(),
            strokes: Vec::new(),
            labels: Vec::new(),
        };
        // Paint fixed elements first, so that walls and messages can avoid them.
        let shapes = |painter: &mut Painter<'_>, is_above: bool| {
            let in_layer = |shape: &&Backdrop| self.is_above_actors(shape) == is_above;
            self.backdrops.iter().filter(in_layer).for_each(|shape| painter.backdrop(shape));
        };
        let backdrops = painter.layer(|painter| shapes(painter, false));
        let inner_lines = painter.layer(|painter| shapes(painter, true));
        let actors = painter.layer(|painter| self.actors.iter().for_each(|actor| painter.actor(actor)));
        let tokens = painter.layer(|painter| {
            self.tokens.iter().for_each(|placed| self.paint_token(painter, placed));
            self.actors.iter().for_each(|actor| painter.ring_caption(actor));
        });
        let links = self.links(stage);
        let walls = wall::place(self, &painter, &links);
        let wires = painter.layer(|painter| paint_links(painter, &links, &walls));
        let mut all_walls = self.grid.as_ref().map(|grid| grid.walls(stage)).unwrap_or_default();
        all_walls.extend(&walls);
        let dots =
            self.grid.as_ref().map(|grid| grid.paint(self, &mut painter, &all_walls)).unwrap_or_default();
        let half = if self.grid.is_some() { self.pick(5, 4) } else { self.pick(6, 5) };
        let barriers = painter.layer(|painter| all_walls.iter().for_each(|wall| painter.wall(*wall, half)));
        self.paint_predictions(&mut painter);
        let mut traffic = Traffic::paint(self, &walls, &mut painter);
        traffic.trails.add(&dots.trails);
        // Don't label the partition walls in a grid, because the grid's legend already describes the partition.
        label_faults(&mut painter, &links, if self.grid.is_some() { &[] } else { &walls });

        let mut svg = Html::new();
        put!(
            svg,
            "<svg class=\"demo-drawing {}{}{}\" viewBox=\"0 0 {} {}\" role=\"{}\" aria-label=\"{}\">",
            self.arrangement().class(),
            class,
            if stage.view.overlay.is_choosing { " choosing" } else { "" },
            painter.bounds.width,
            painter.bounds.height,
            if stage.view.live { "group" } else { "img" },
            description
        );
        for layer in [&wires, &backdrops, &traffic.trails, &barriers] {
            hidden_layer(&mut svg, "back", layer);
        }
        put!(svg, "<g>");
        svg.add(&actors);
        put!(svg, "</g>");
        hidden_layer(&mut svg, "back", &inner_lines);
        hidden_layer(&mut svg, "tokens", &tokens);
        hidden_layer(&mut svg, "front", &painter.html);
        put!(svg, "<line class=\"slash\"/></svg>");
        let anchors = self.actors.iter().map(|actor| (actor.node, actor.center)).collect();
        let faults = self.faults(&painter);
        Layout {
            svg,
            bounds: painter.bounds,
            anchors,
            messages: [traffic.drawn, dots.drawn].concat(),
            labels: painter.labels,
            faults,
        }
    }

    /// Whether a shape is inside an actor, whose silhouette would otherwise hide it.
    fn is_above_actors(&self, shape: &Backdrop) -> bool {
        match shape {
            Backdrop::Line(line) => line.is_above_actors,
            Backdrop::Region(rect, ..) => self.actors.iter().any(|actor| actor.body().encloses(*rect)),
            Backdrop::Outline(..) | Backdrop::Area(..) => false,
        }
    }

    fn links(&self, stage: &Stage<'_>) -> Vec<Link> {
        let link = |wire: &super::Wire| {
            let route = self.route_of(wire)?;
            let is_cut = !stage.hides(wire.a, wire.b) && !stage.log.is_connected(wire.a, wire.b);
            Some(Link { wire: *wire, route, is_cut })
        };
        let in_grid = self.grid.as_ref().map(|grid| grid.wires(stage)).unwrap_or_default();
        self.wires.iter().chain(&in_grid).filter_map(link).collect()
    }

    fn paint_token(&self, painter: &mut Painter<'_>, Placed { token, at, role }: &Placed) {
        let stage = painter.stage;
        let (width, height) = self.size_of(token);
        let plain = Inherited::new(Color::Ink).with_halo();
        match *role {
            Role::Held(node) if stage.hidden == Some(node) => return,
            Role::Held(node) => {
                let is_down = stage.outage(node) == "crashed";
                let color = self.find(node).and_then(|actor| actor.color).unwrap_or(self.color_of(node));
                let inherited = Inherited::new(color).gray(is_down);
                put!(painter.html, "<g class=\"token{}\"", if is_down { " faded" } else { "" });
                let key = format!("{} {}", node.code(), token.identity());
                painter.movable(&key, *at, self.arrival(stage, node), &|painter| {
                    painter.token(token, ORIGIN, inherited);
                });
            }
            Role::Annotation if token.has_key() => {
                put!(painter.html, "<g class=\"token\"");
                painter.movable(&token.identity(), *at, None, &|painter| {
                    painter.token(token, ORIGIN, plain);
                });
            }
            Role::Annotation | Role::Headline => {
                put!(
                    painter.html,
                    "<g class=\"{}\">",
                    if *role == Role::Headline { "conclusion" } else { "label" }
                );
                painter.token(token, *at, plain);
                put!(painter.html, "</g>");
            }
        }
        painter.obstacles.push(Rect::around(*at, width, height));
    }

    /// Marks the node that the reader predicted, and the node that was the correct answer.
    fn paint_predictions(&self, painter: &mut Painter<'_>) {
        for pennant in &painter.stage.view.overlay.pennants {
            let Some(body) = self.find(pennant.node).map(super::Actor::body) else { continue };
            let color = match pennant.class {
                "right" => Color::Green,
                "wrong" => Color::Red,
                _ => Color::Ink,
            };
            let token = Token::chip(pennant.text).color(color).scaled(90);
            let (width, height) = self.size_of(&token);
            let (dx, dy) = ((body.width + width) / 2 + 8, (body.height + height) / 2 + 8);
            let nearby = [(0, -dy), (0, dy), (dx, 0), (-dx, 0), (dx, -dy), (-dx, -dy), (dx, dy), (-dx, dy)];
            let offsets =
                [2, 3].into_iter().flat_map(|halves| nearby.map(|(x, y)| (x * halves / 2, y * halves / 2)));
            let mut centers = offsets.map(|(x, y)| body.center().offset(x, y));
            let center = centers.find(|center| painter.is_free(Rect::around(*center, width, height)));
            let rect = painter.token(&token, center.unwrap_or(body.center()), Inherited::new(color));
            painter.obstacles.push(rect);
        }
    }

    /// Returns the point at which a message has just reached `node`, if one has. The node's new tokens are animated
    /// from that point.
    fn arrival(&self, stage: &Stage<'_>, node: NodeId) -> Option<Point> {
        let records = stage.log.records;
        let now = records.last()?.at;
        let latest = records
            .iter()
            .rev()
            .take_while(|record| record.at == now)
            .find(|record| record.node == Some(node))?;
        let EventKind::Arrival(id) = latest.happening else { return None };
        let shown = self.messages.iter().find(|message| message.id == id).and_then(|message| message.ends);
        shown.map(|[_, to]| to).or_else(|| Some(self.route(stage.log.message(id)?.0.from, node)?.at(800)))
    }

    /// Describes the layout problems that don't involve labels, such as clipped or overlapping actors.
    fn faults(&self, painter: &Painter<'_>) -> Vec<String> {
        let stage = painter.stage;
        let mut faults: Vec<String> =
            self.missing().map(|name| format!("“{name}” is essential but not drawn")).collect();
        for (index, actor) in self.actors.iter().enumerate() {
            if !painter.bounds.encloses(actor.body()) {
                faults.push(format!("{} is clipped", stage.title(actor.node)));
            }
            for other in self.actors[..index]
                .iter()
                .filter(|other| other.body().grown(-4).overlaps(actor.body().grown(-4)))
            {
                faults.push(format!("{} overlaps {}", stage.title(actor.node), stage.title(other.node)));
            }
        }
        let is_moving = |message: &&super::Message| {
            matches!(message.fate, Fate::InFlight(_)) && message.payload.is_some() && message.ends.is_none()
        };
        for message in self.messages.iter().filter(is_moving) {
            for node in [message.from, message.to].into_iter().filter(|node| self.find(*node).is_none()) {
                faults.push(format!("{} has a message in flight but is not drawn", stage.title(node)));
            }
        }
        faults
    }

    /// Appends a text description of the drawing, for screen readers.
    pub(crate) fn spoken(&self, stage: &Stage<'_>, sentences: &mut Vec<String>) {
        let words = |role: Role| {
            join(
                self.tokens.iter().filter(|placed| placed.role == role).map(|placed| placed.token.spoken()),
                ", ",
            )
        };
        sentences.extend(self.grid.as_ref().map(|grid| grid.summary(self, stage)));
        for actor in &self.actors {
            if self.sentences.is_empty() && actor.placement != Placement::Grid {
                let held = if stage.hidden == Some(actor.node) {
                    String::new()
                } else {
                    words(Role::Held(actor.node))
                };
                sentences.push(join([actor.spoken(stage), held], ": "));
            } else if !stage.status(actor.node).is_empty() {
                sentences.push(format!("{}: {}", actor.node, stage.status(actor.node)));
            }
        }
        sentences.extend(self.sentences.iter().chain(&self.summaries).cloned());
        let links = self.links(stage);
        let cut = links
            .iter()
            .filter(|link| link.is_cut)
            .map(|link| format!("{} and {}", link.wire.a, link.wire.b));
        let cut = join(cut, "; ");
        sentences.extend((!cut.is_empty()).then(|| format!("A partition separates {cut}")));
        sentences.push(words(Role::Headline));
    }
}

fn hidden_layer(svg: &mut Html, class: &str, layer: &Html) {
    put!(svg, "<g class=\"{}\" aria-hidden=\"true\">", class);
    svg.add(layer);
    put!(svg, "</g>");
}

fn paint_links(painter: &mut Painter<'_>, links: &[Link], walls: &[Segment]) {
    for link in links {
        let is_faulty = !painter.link_faults(&link.wire).is_empty();
        // Show a normally hidden link if it is the only cut link or there are several walls, because a short partition
        // wall is unclear without the link that it crosses.
        let needs_wire =
            link.is_cut && (walls.len() > 1 || links.iter().filter(|link| link.is_cut).count() == 1);
        if !link.wire.is_quiet || is_faulty || needs_wire {
            let class = match (link.is_cut, is_faulty) {
                (true, _) => "wire cut",
                (false, true) => "wire faulty",
                (false, false) => "wire",
            };
            painter.wire(&link.wire, link.route, class);
        }
    }
}

/// Labels the partition, link faults, and skipped time, wherever there is room.
fn label_faults(painter: &mut Painter<'_>, links: &[Link], walls: &[Segment]) {
    let stage = painter.stage;
    if let (Some(wall), Some(link)) = (walls.first(), links.iter().find(|link| link.is_cut)) {
        let (a, b, state) = (link.wire.a, link.wire.b, stage.log.scheduler.links());
        let label = match (state.get(a, b).up, state.get(b, a).up) {
            (false, true) => format!("{a} → {b} cut"),
            (true, false) => format!("{b} → {a} cut"),
            _ => "partition".to_owned(),
        };
        painter.wall_label(*wall, &label);
    }
    for link in links.iter().filter(|link| !link.is_cut) {
        let faults = painter.link_faults(&link.wire);
        if !faults.is_empty() {
            painter.floating_label(&faults, Color::Gray, &|width, height| link.route.margins(width, height));
        }
    }
    if let Some(passing) = stage.view.overlay.passing {
        let Rect { width: right, height: bottom, .. } = painter.bounds;
        painter.floating_label(
            &format!("fast-forwarding {}", duration(passing)),
            Color::Gray,
            &|width, height| {
                let columns = [right - width / 2 - 6, width / 2 + 6, right / 2];
                [bottom - height, height].into_iter().flat_map(|y| columns.map(|x| Point { x, y })).collect()
            },
        );
    }
}

impl Painter<'_> {
    fn backdrop(&mut self, backdrop: &Backdrop) {
        match backdrop {
            Backdrop::Region(rect, color, Style::Outline) => self.rect("group", *color, *rect, 10),
            Backdrop::Region(rect, color, Style::Dashed) => self.rect("line dashed", *color, *rect, 10),
            Backdrop::Region(rect, color, Style::Soft) => self.rect("wash", *color, *rect, 12),
            Backdrop::Region(rect, color, style) => self.styled_rect(*style, *color, *rect, 3),
            Backdrop::Outline(data, color) => self.path("group", *color, data),
            Backdrop::Area(data, color) => self.path("wash", *color, data),
            Backdrop::Line(line) => self.line(line),
        }
    }
}
