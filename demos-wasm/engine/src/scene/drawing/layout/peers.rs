//! Automatic layout for up to 64 peers: a ring for a small cluster, and a grid for a large one.

use super::grid::Grid;
use super::token_layout::Inherited;
use crate::scene::drawing::paint::painter::Painter;
use crate::scene::drawing::{Actor, Drawing, Part, Point, Rect, Silhouette, Token, Wire};
use crate::scene::text::text_width;

use crate::scene::NodeStatus;
use crate::sim::NodeId;

/// The maximum number of peers on a ring.
const RING_MAX: usize = 9;
/// The maximum number of peers for which all wires are drawn. On a larger ring, a wire is drawn only while it is in
/// use.
const WIRED_MAX: usize = 5;

/// The least space between the captions of two peers on one line, so that they don't read as one phrase.
const CAPTION_GAP: i64 = 24;

/// The method by which an actor is positioned, which determines how its caption is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Placement {
    /// The demo positions the actor and leaves room for the caption.
    Manual,
    /// The actor is on a ring with this center. The caption goes wherever there is room, between these
    /// x coordinates if there are any.
    Ring(Point, Option<(i64, i64)>),
    /// The actor is in a grid. The legend replaces the caption.
    Grid,
}

impl Actor {
    /// Creates an actor for [`Drawing::peers`], which chooses its position and size. A server is drawn as a disc, and a
    /// client as a person.
    pub fn peer(node: NodeId) -> Self {
        Self::new(node, if node.is_client() { Silhouette::Person } else { Silhouette::Disc }, (0, 0))
    }
}

impl Drawing {
    /// Arranges [peers](Actor::peer) in `area`, with the links between them. Call it once, and add messages with [`Drawing::messages`].
    ///
    /// Up to nine peers form a ring. More form a grid of numbered discs, where a message is a dot in its payload's color, a partition is
    /// a wall between the cells, and a legend counts the peers that have each [status](Actor::status).
    pub fn peers(&mut self, area: Rect, peers: impl IntoIterator<Item = Actor>) {
        let peers: Vec<Actor> = peers.into_iter().collect();
        if peers.len() <= RING_MAX { self.ring(area, peers) } else { self.grid(area, peers) }
    }

    fn ring(&mut self, area: Rect, peers: Vec<Actor>) {
        let diameter =
            self.pick(68, 48).min(area.width.min(area.height) / if peers.len() > 6 { 7 } else { 5 });
        // The margins leave room for the captions.
        let margin = self.pick((122, 22), (18, 36));
        let width = (area.width - 2 * margin.0).min(area.height * 3 / 2 + diameter);
        let ring = Rect::around(area.center(), width, area.height - 2 * margin.1);
        // If there are only two peers, place them along the area's longer side.
        let degrees = if peers.len() == 2 && area.width > area.height { 270 } else { 0 };
        let ids: Vec<NodeId> = peers.iter().map(|peer| peer.node).collect();
        let (metrics, is_arranged) = (self.metrics, self.is_arranged);
        let sized = peers.into_iter().map(|mut peer| {
            let name = metrics.named(&peer.name.clone().unwrap_or_else(|| peer.node.to_string()));
            peer.has_name_inside &= text_width(&name, true, metrics.font(120)) + 6 <= diameter;
            let side = if peer.silhouette == Silhouette::Disc { diameter } else { diameter * 5 / 6 };
            peer.size((side, side))
        });
        self.arrange_in(ring, Part::ring(sized, degrees));
        // Only a demo's own use of containers makes the conformance suite strict.
        self.is_arranged = is_arranged;
        let servers = ids.iter().filter(|id| !id.is_client()).count();
        for (index, &a) in ids.iter().enumerate() {
            for &b in ids[..index].iter().filter(|b| !a.is_client() || !b.is_client()) {
                self.wire(Wire::new(b, a).quiet(servers > WIRED_MAX || a.is_client() && servers > 1));
            }
        }
    }

    fn grid(&mut self, area: Rect, peers: Vec<Actor>) {
        let grid = Grid::new(area, peers.iter().map(|peer| peer.node).collect(), self.metrics);
        let diameter = grid.diameter(self.metrics);
        let font = self.metrics.font(90);
        let has_prefix = text_width("S64", true, font) + 8 <= diameter;
        for (index, mut peer) in peers.into_iter().enumerate() {
            (peer.center, peer.placement) = (grid.cell(index).center(), Placement::Grid);
            // Display names don't fit in a grid, so label each node with its ID or number. Screen readers still read
            // the full name.
            let id = peer.node.to_string();
            let is_plain = self.metrics.named(&id) == id;
            let label = if has_prefix && is_plain { id } else { peer.node.number().to_string() };
            peer.has_name_inside = peer.silhouette == Silhouette::Disc;
            let fits = |name: &String| text_width(&self.metrics.named(name), true, font) + 4 <= diameter;
            peer.name = peer.name.take().filter(fits).or(Some(label));
            self.actor(peer.size((diameter, diameter)));
        }
        self.grid = Some(std::sync::Arc::new(grid));
    }
}

impl Painter<'_> {
    /// Whether free play has cut a peer on a ring off from most other nodes, so that it needs room for a wall.
    pub(crate) fn stands_apart(&self, actor: &Actor) -> bool {
        let (context, roster) = (self.context, self.context.log.scheduler.links().roster);
        let blocked =
            roster.ids().filter(|other| *other != actor.node && context.is_blocked(actor.node, *other));
        matches!(actor.placement, Placement::Ring(..))
            && !context.log.is_guided
            && 2 * blocked.count() > roster.ids().count()
    }

    /// Whether `area` covers the middle of a link that was cut in free play.
    fn covers_cut(&self, area: Rect, a: &Actor, b: &Actor) -> bool {
        !self.context.log.is_guided
            && area.contains(a.center.towards(b.center, 500))
            && (self.context.is_blocked(a.node, b.node) || self.context.is_blocked(b.node, a.node))
    }

    /// The captions that show a running peer's status beside its fault, such as unsynced writes or a slow clock. The
    /// better shape comes first.
    fn captions_with_fault(&self, actor: &Actor, is_at_side: bool) -> Vec<Token> {
        let is_running = self.context.node_status(actor.node) == NodeStatus::Running;
        if !is_running || self.context.status(actor.node).is_empty() {
            return Vec::new();
        }

        let mut lines = self.caption_lines(actor);
        let fault = lines.pop();
        lines.extend(actor.status_lines());
        lines.extend(fault);

        let row = Token::row(lines.iter().cloned()).gap(6);
        // Only one line fits above or below the ring.
        if is_at_side { vec![Token::column(lines).gap(0), row] } else { vec![row] }
    }

    /// Paints as many lines of a caption as fit beside a peer on a ring, preferably on the outside, off the
    /// regions, and off the middle of a cut link, where its wall goes.
    pub(crate) fn ring_caption(&mut self, actor: &Actor, actors: &[Actor]) {
        let Placement::Ring(center, span) = actor.placement else { return };
        let (left, right) = span.unwrap_or((0, self.bounds.width));
        let extent = actor.body().grown(8);

        let across = actor.center.x - center.x;
        let down = actor.center.y - center.y;
        let x_sign = if across < 0 { -1 } else { 1 };
        let y_sign = if down < 0 { -1 } else { 1 };
        let is_at_side = across.abs() > 20;
        // In halves of the full offset. The inside comes last, because messages travel there.
        let sides: &[(i64, i64)] = if is_at_side {
            &[(2, 0), (0, 2), (1, 2), (2, 1), (2, -1), (1, -2), (0, -2), (-2, 0)]
        } else {
            &[(0, 2), (2, 0), (-2, 0), (0, -2)]
        };
        let gaps: &[i64] = if self.stands_apart(actor) { &[9, 0] } else { &[0] };

        // A caption with both a status and a fault is too large for the inside, so there the fault stands alone.
        let outside = &sides[..if is_at_side { 5 } else { 3 }];
        let mut choices = Vec::new();
        for caption in self.captions_with_fault(actor, is_at_side) {
            choices.push((caption, outside));
        }
        let mut lines = self.caption_lines(actor);
        while !lines.is_empty() {
            choices.push((Token::column(lines.iter().cloned()).gap(0), sides));
            lines.pop();
        }

        for (caption, sides) in choices {
            let (width, height) = self.metrics.size(&caption, 100);

            // A caption is unambiguous only beside its own peer, so that side comes first, even inside the wall.
            let beside = gaps.iter().zip([&sides[0]; 2]).filter(|_| is_at_side);
            let others = gaps.iter().flat_map(|gap| sides.iter().map(move |side| (gap, side)));
            let rects = beside.chain(others).map(|(gap, side)| {
                let dx = (extent.width + width) / 2 + 4 + gap;
                let dy = (extent.height + height) / 2 + 1 + gap;
                let at = actor.center.offset(x_sign * side.0 * dx / 2, y_sign * side.1 * dy / 2);
                let x = at.x.min(right - width / 2 - 3).max(left + width / 2 + 3);
                (Rect::around(Point { x, ..at }, width, height), extent.grown(*gap))
            });

            let free = rects
                .filter(|(rect, peer)| self.is_free(*rect) && !rect.overlaps(*peer))
                .map(|(rect, _)| rect);
            let touches_caption = |rect: &Rect| {
                let line = Rect::around(rect.center(), rect.width + 2 * CAPTION_GAP, rect.height);
                self.captions.iter().any(|(_, other)| other.overlaps(line))
            };
            let is_clear = |rect: &Rect| {
                self.regions.iter().all(|region| region.contains(actor.center) || !region.overlaps(*rect))
                    && !actors.iter().any(|other| self.covers_cut(*rect, actor, other))
            };

            if let Some(rect) = free.min_by_key(|rect| (touches_caption(rect), !is_clear(rect))) {
                self.token(
                    &caption,
                    rect.center(),
                    Inherited::new(actor.paint(self.context).color).with_halo(),
                );
                return self.occupied.push(rect);
            }
        }
    }
}
