//! The ring: a picture of the nodes, their links, and the messages in flight, described as plain data.

use super::geometry::{Point, on_ring};
use super::node_view::{Block, NodeStyle};
use crate::sim::{Clock, MessageMark, NodeId, Roster, Tick};

#[doc(inline)]
pub use crate::scene::draw_ring as draw;

/// The width of the picture, in SVG user units.
pub const WIDTH: i64 = 420;
/// The height of the picture, in SVG user units.
pub const HEIGHT: i64 = 392;

const CENTER: Point = Point { x: WIDTH / 2, y: HEIGHT / 2 };

/// The appearance of a node in the ring.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeMark {
    /// The node's ID.
    pub id: NodeId,
    /// The CSS class, such as `follower`, `leader`, or `crashed`. It selects the color and the outline.
    pub class: &'static str,
    /// A short text below the caption.
    pub inside: String,
    /// A word or two next to the node, on the side away from the other nodes.
    pub caption: String,
    /// The remaining fraction of the node's timer, in thousandths; `None` if the node has no timer.
    pub timer: Option<u64>,
    /// Whether the node has unsynced writes that a power failure would lose.
    pub unsynced: bool,
    /// The node's log, drawn as blocks below it.
    pub log: Vec<Block>,
    /// The description for screen readers.
    pub words: String,
}

impl NodeMark {
    /// Creates the mark for a node whose state is hidden from the reader. The node is drawn behind a curtain.
    pub fn hidden(id: NodeId) -> Self {
        Self {
            id,
            class: NodeStyle::Hidden.class(),
            inside: String::new(),
            caption: String::new(),
            timer: None,
            unsynced: false,
            log: Vec::new(),
            words: format!("{id}, behind a curtain"),
        }
    }
}

/// A message in flight.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MovingMessage {
    /// The message's ID.
    pub id: u32,
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The fraction of the distance covered, in thousandths.
    pub progress: u64,
    /// The message's appearance.
    pub mark: MessageMark,
}

/// A small flag next to a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pennant {
    /// The node that the flag marks.
    pub node: NodeId,
    /// The CSS class, which determines the color: `mine`, `right`, or `wrong`.
    pub class: &'static str,
    /// A label of one or two words.
    pub text: &'static str,
}

/// A callout that describes the latest event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Callout {
    /// The node at which the event occurred; `None` for a network event.
    pub node: Option<NodeId>,
    /// The text of the callout.
    pub text: String,
    /// The sender and appearance of the message that caused the event, if any.
    pub cause: Option<(NodeId, MessageMark)>,
}

/// The annotations that a picture shows over the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Overlay {
    /// Flags for the reader's predictions and their outcomes.
    pub pennants: Vec<Pennant>,
    /// The nodes whose state shows that a mission is complete.
    pub evidence: Vec<NodeId>,
    /// The callout for the latest event.
    pub speech: Option<Callout>,
    /// The duration being fast-forwarded, in milliseconds. Messages aren't drawn during a fast-forward.
    pub passing: Option<u64>,
    /// Whether the reader is choosing a server.
    pub is_choosing: bool,
}

impl Overlay {
    /// No annotations.
    pub const NONE: Self =
        Self { pennants: Vec::new(), evidence: Vec::new(), speech: None, passing: None, is_choosing: false };
}

#[doc(hidden)]
#[deprecated = "renamed to `Callout`"]
pub type Speech = Callout;

/// Returns a short label for a clock's rate or offset, or an empty string if the clock is correct.
pub fn fault(clock: Clock, now: Tick) -> String {
    let rate = clock.rate();
    if rate != 100 {
        let (whole, tenths) = (rate / 100, rate % 100 / 10);
        return if tenths == 0 { format!("×{whole}") } else { format!("×{whole}.{tenths}") };
    }
    let ahead = clock.ahead(now);
    if ahead > 0 {
        format!("+{ahead} ms")
    } else if ahead < 0 {
        format!("−{} ms", -ahead)
    } else {
        String::new()
    }
}

/// The network partition defined by a line drawn across the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cut {
    /// The side of each node, 0 or 1, indexed by position in the roster.
    pub sides: Vec<u8>,
    /// The links that the line crosses.
    pub crossed: Vec<(NodeId, NodeId)>,
    /// Whether the line crosses every link between the two sides.
    pub is_whole: bool,
}

/// Finds the nodes and links that the line between `ends` separates. The ends are in SVG user units.
pub fn cut(roster: Roster, ends: [Point; 2]) -> Cut {
    let servers = roster.ids().filter(|id| !id.is_client()).count();
    cut_between(roster, ends, &|id| Some(place(id, servers)))
}

/// Finds the nodes and links that a line separates, given the nodes' positions. Nodes without a position stay on side 0
/// and keep their links.
pub(crate) fn cut_between(
    roster: Roster,
    [from, to]: [Point; 2],
    place: &dyn Fn(NodeId) -> Option<Point>,
) -> Cut {
    let side = |id: NodeId| place(id).is_some_and(|at| at.is_right_of(from, to));
    let mut cut = Cut { sides: Vec::new(), crossed: Vec::new(), is_whole: true };
    for b in roster.ids() {
        cut.sides.push(u8::from(side(b)));
        // Clients have no links with each other.
        let earlier = roster.ids().filter(|a| !a.is_client() && roster.position(*a) < roster.position(b));
        for a in earlier.filter(|a| side(*a) != side(b)) {
            match (place(a), place(b)) {
                (Some(at), Some(other)) if from.is_right_of(at, other) != to.is_right_of(at, other) => {
                    cut.crossed.push((a, b))
                }
                _ => cut.is_whole = false,
            }
        }
    }
    cut.is_whole &= !cut.crossed.is_empty();
    cut
}

/// The maximum length of a caption, in characters. It is lower for clients, which are closer to each other and to the edge.
pub fn caption_letters_max(id: NodeId) -> i64 {
    if id.is_client() { 12 } else { 24 }
}

/// The position of a node. Servers are on an ellipse, and clients in the corners and at the sides.
pub(crate) fn place(id: NodeId, servers: usize) -> Point {
    const CLIENTS: [(i64, i64); 6] = [(-1, 1), (1, 1), (-1, -1), (1, -1), (-1, 0), (1, 0)];
    if !id.is_client() {
        return on_ring(id.index(), servers, CENTER, (126, 116));
    }
    let (x, y) = CLIENTS[id.index() % CLIENTS.len()];
    CENTER.offset(x * 182, y * 140)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn roster() -> Roster {
        Roster { servers: 5, clients: 2 }
    }

    fn through(from: (i64, i64), to: (i64, i64)) -> Cut {
        cut(roster(), [Point { x: from.0, y: from.1 }, Point { x: to.0, y: to.1 }])
    }

    #[test]
    fn a_line_from_edge_to_edge_separates_the_cluster_in_two() {
        // The line separates the two bottom servers from the others.
        let cut = through((0, 240), (420, 225));
        let roster = roster();
        let apart = |id: NodeId| cut.sides[roster.position(id)] != cut.sides[0];
        assert!(cut.is_whole);
        let foot = [NodeId(2), NodeId(3)];
        assert!(roster.ids().all(|id| apart(id) == foot.contains(&id) || id.is_client()), "{cut:?}");
        let links = cut.crossed.iter().filter(|(_, b)| !b.is_client()).count();
        assert_eq!(links, 6);
    }

    #[test]
    fn a_short_line_crosses_single_links_and_one_beside_them_none() {
        let cut = through((210, 280), (210, 298));
        assert!(!cut.is_whole);
        assert_eq!(cut.crossed, [(NodeId(2), NodeId(3))]);
        let beside = through((0, 0), (20, 40));
        assert!(beside.crossed.is_empty() && !beside.is_whole);
    }

    #[test]
    fn nodes_do_not_overlap() {
        for servers in 1..=9 {
            let ids = Roster { servers, clients: 6 }.ids();
            let places: Vec<Point> = ids.map(|id| place(id, usize::from(servers))).collect();
            for (rank, at) in places.iter().enumerate() {
                assert!((24..=WIDTH - 24).contains(&at.x) && (24..=HEIGHT - 24).contains(&at.y), "{at:?}");
                assert!(places[..rank].iter().all(|other| at.distance(*other) > 50), "{rank} of {servers}");
            }
        }
    }

    #[test]
    fn a_clocks_fault_is_a_rate_or_else_an_offset() {
        let mut clock = Clock::default();
        assert_eq!(fault(clock, Tick(5)), "");
        clock.jump(300);
        assert_eq!(fault(clock, Tick(5)), "+300 ms");
        clock.jump(-330);
        assert_eq!(fault(clock, Tick(5)), "−30 ms");
        for (rate, words) in [(200, "×2"), (110, "×1.1"), (50, "×0.5")] {
            clock.set_rate(Tick(5), rate);
            assert_eq!(fault(clock, Tick(9)), words);
        }
    }
}
