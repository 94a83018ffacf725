//! Wires: the links between actors.

use crate::put;
use crate::scene::drawing::layout::routing::{End, direct, path_between};
use crate::scene::drawing::paint::geometry::StrokeKind;
use crate::scene::drawing::paint::painter::Painter;
use crate::scene::drawing::traffic::messages::Message;
use crate::scene::drawing::{Color, Drawing, Point};
use crate::scene::route::{Path, Route};
use crate::scene::{DrawContext, join};
use crate::sim::{Intervention, LinkFault, NodeId};

/// The maximum number of wires that free play shows at all times. Six nodes in a full mesh have this many.
const PERMANENT_WIRES_MAX: usize = 15;
/// The maximum number of wires that are added to show cuts.
const CUT_WIRES_MAX: usize = 8;

/// The path of the link between two actors. Messages in both directions follow it.
#[derive(Debug, Clone, Copy)]
pub struct Wire {
    pub(crate) a: NodeId,
    pub(crate) b: NodeId,
    pub(crate) is_quiet: bool,
    is_idle: bool,
    bend: i64,
    ends: Option<[Point; 2]>,
}

impl Wire {
    /// A wire between the edges of two actors. It is straight unless an actor, a token, or a wall is in its way.
    pub fn new(a: NodeId, b: NodeId) -> Self {
        Self { a, b, is_quiet: false, is_idle: false, bend: 0, ends: None }
    }

    /// Curves the wire, so that its middle is this far to the right of the direction from `a` to `b`. A negative value curves it left.
    #[must_use]
    pub fn bend(self, bend: i64) -> Self {
        Self { bend, ..self }
    }

    /// Sets the points at which the wire meets `a` and `b`.
    #[must_use]
    pub fn ends(self, at_a: impl Into<Point>, at_b: impl Into<Point>) -> Self {
        Self { ends: Some([at_a.into(), at_b.into()]), ..self }
    }

    /// Hides the wire if `condition` holds, except while it carries a message or has a fault. Free play shows it anyway,
    /// unless the drawing has too many wires.
    #[must_use]
    pub fn quiet(self, condition: bool) -> Self {
        Self { is_quiet: condition, ..self }
    }

    /// Like [`Wire::quiet`], but free play also hides the wire, until the reader selects one of its nodes. Use it for a full
    /// mesh in which most links carry nothing.
    #[must_use]
    pub fn idle(self, condition: bool) -> Self {
        Self { is_quiet: condition, is_idle: condition, ..self }
    }

    /// Whether the reader has selected this link, or one of its nodes.
    fn is_selected(&self, context: &DrawContext<'_>) -> bool {
        let view = &context.view;
        view.selected.is_some_and(|node| node == self.a || node == self.b)
            || view.overlay.selected_link.is_some_and(|(a, b)| self.joins(a, b))
    }

    /// Whether the wire ends at the edges of its actors, rather than at points that the demo chose.
    pub(crate) fn joins_actors(&self) -> bool {
        self.ends.is_none()
    }

    pub(crate) fn joins(&self, a: NodeId, b: NodeId) -> bool {
        (self.a, self.b) == (a, b) || (self.a, self.b) == (b, a)
    }
}

impl From<(NodeId, NodeId)> for Wire {
    fn from((a, b): (NodeId, NodeId)) -> Self {
        Self::new(a, b)
    }
}

/// A wire with its path and the state of its link.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    pub(crate) wire: Wire,
    pub(crate) path: Path,
    /// Whether at least one direction is cut.
    pub(crate) is_cut: bool,
    pub(crate) is_cut_both_ways: bool,
    /// The link's other faults, such as `slow`, separated by commas.
    pub(crate) faults: String,
    pub(crate) is_visible: bool,
    /// Whether a lane for each direction replaces the wire's line.
    pub(crate) is_divided: bool,
}

impl Drawing {
    /// The direct path of a wire from `a` to `b`.
    pub(crate) fn route_of(&self, wire: &Wire) -> Option<Route> {
        Some(direct(self.ends_of(wire)?, wire.bend))
    }

    /// The ends of a wire; `None` unless both actors are drawn.
    pub(super) fn ends_of(&self, wire: &Wire) -> Option<[End<'_>; 2]> {
        if wire.a == wire.b {
            return None;
        }

        let a = self.find(wire.a)?;
        let b = self.find(wire.b)?;
        Some(wire.ends.map_or([End::Actor(a), End::Actor(b)], |ends| ends.map(End::Point)))
    }

    /// The demo's wires, and those that faulty links need.
    pub(super) fn all_wires(&self, context: &DrawContext<'_>) -> Vec<Wire> {
        let added =
            self.grid.as_ref().map_or_else(|| self.wires_for_cuts(context), |grid| grid.wires(context));
        self.wires.iter().copied().chain(added).filter(|wire| self.ends_of(wire).is_some()).collect()
    }

    /// In free play, a wire for each link without one that a script or the reader has cut, if its nodes are still
    /// connected in one direction or through one other actor. This leaves out the cuts that a partition's wall shows.
    fn wires_for_cuts(&self, context: &DrawContext<'_>) -> Vec<Wire> {
        if context.log.is_guided {
            return Vec::new();
        }

        let is_linked = |a, b| !context.is_blocked(a, b) || !context.is_blocked(b, a);
        // The actor in between may be `a` or `b` itself, which covers a link that still works in one direction.
        let is_connected = |a: NodeId, b: NodeId| {
            self.actors.iter().any(|actor| is_linked(a, actor.node) && is_linked(actor.node, b))
        };

        let mut wires: Vec<Wire> = Vec::new();
        for action in context.log.interventions {
            if let Intervention::Cut(a, b) = action.what
                && context.is_blocked(a, b)
                && is_connected(a, b)
                && !self.wires.iter().chain(&wires).any(|wire| wire.joins(a, b))
            {
                wires.push(Wire::new(a.min(b), a.max(b)).quiet(true));
            }
        }

        // More would clutter the drawing, so keep the latest.
        wires.split_off(wires.len().saturating_sub(CUT_WIRES_MAX))
    }

    /// Routes the wires that are in use, including a quiet one for each message that has none.
    pub(crate) fn links(&self, painter: &Painter<'_>, messages: &[Message]) -> Vec<Link> {
        let context = painter.context;
        let on_wires = || messages.iter().filter(|message| message.ends.is_none());

        let mut wires = self.all_wires(context);
        // Free play shows even the quiet wires, unless there are too many.
        let shows_quiet_wires = !context.log.is_guided && wires.len() <= PERMANENT_WIRES_MAX;
        for wire in &mut wires {
            let is_revealed = if wire.is_idle { wire.is_selected(context) } else { shows_quiet_wires };
            wire.is_quiet &= !is_revealed;
        }
        for &Message { from, to, .. } in on_wires() {
            if !wires.iter().any(|wire| wire.joins(from, to)) {
                wires.push(Wire::new(from.min(to), from.max(to)).quiet(true));
            }
        }

        let link = |wire: Wire| {
            let cuts = [context.is_blocked(wire.a, wire.b), context.is_blocked(wire.b, wire.a)];
            let is_cut = cuts.contains(&true);
            let faults = faults(context, &wire);
            // A fault reveals a quiet wire. A cut reveals it only later, if it gets a wall of its own.
            let is_visible = !wire.is_quiet || !is_cut && !faults.is_empty();
            let is_used =
                is_visible || is_cut || on_wires().any(|message| wire.joins(message.from, message.to));
            if !is_used {
                return None;
            }

            let ends = self.ends_of(&wire)?;
            let path = path_between(ends, wire.bend, &painter.obstacles, painter.bounds);
            Some(Link {
                wire,
                path,
                is_cut,
                is_cut_both_ways: cuts == [true; 2],
                faults,
                is_visible,
                is_divided: false,
            })
        };
        wires.into_iter().filter_map(link).collect()
    }
}

fn faults(context: &DrawContext<'_>, wire: &Wire) -> String {
    let links = context.log.scheduler.links();
    let has = |fault: &LinkFault| {
        !context.hides(wire.a, wire.b)
            && (links.get(wire.a, wire.b).has(*fault) || links.get(wire.b, wire.a).has(*fault))
    };
    join(LinkFault::ALL.into_iter().filter(has).map(|fault| fault.name().to_owned()), ", ")
}

impl Painter<'_> {
    /// Paints a link's line, unless lanes replace it. A live drawing also gets a target for selecting the link.
    pub(crate) fn wire(&mut self, link: &Link) {
        let a = link.wire.a.min(link.wire.b);
        let b = link.wire.a.max(link.wire.b);
        let class = match (link.is_cut, link.faults.is_empty()) {
            (true, _) => "wire cut",
            (false, false) => "wire faulty",
            (false, true) => "wire",
        };

        put!(self.html, "<g class=\"link\"");
        if self.context.view.live {
            put!(
                self.html,
                " data-key=\"{}{}\" data-do=\"link:{}:{}\"><path class=\"touch\" d=\"{}\"/>",
                a,
                b,
                a.code(),
                b.code(),
                link.path.data()
            );
        } else {
            put!(self.html, ">");
        }

        if !link.is_divided {
            self.trace(class, Color::Gray, &link.path, StrokeKind::Wire { a, b, looks_cut: link.is_cut });
        }
        put!(self.html, "</g>");
    }
}
