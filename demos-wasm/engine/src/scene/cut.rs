//! Finds the network partition that a reader draws as a line across a scene.

use crate::sim::{NodeId, Roster};
use crate::view::geometry::Point;

/// The network partition defined by a line drawn across the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Cut {
    /// The side of each node, 0 or 1, indexed by position in the roster.
    pub(crate) sides: Vec<u8>,
    /// The links that the line crosses.
    pub(crate) crossed: Vec<(NodeId, NodeId)>,
    /// Whether the line crosses every link between the two sides.
    pub(crate) is_whole: bool,
}

impl Cut {
    /// Finds the nodes and links that a line separates, given the nodes' positions. Nodes without a position stay on side 0
    /// and keep their links.
    pub(crate) fn along(
        roster: Roster,
        [from, to]: [Point; 2],
        place: &dyn Fn(NodeId) -> Option<Point>,
    ) -> Self {
        let side = |id: NodeId| place(id).is_some_and(|at| at.is_right_of(from, to));
        let mut cut = Self { sides: Vec::new(), crossed: Vec::new(), is_whole: true };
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
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Cuts a ring of five servers, the first of which is at the top.
    fn through(from: (i64, i64), to: (i64, i64)) -> Cut {
        let ring = [(210, 80), (330, 160), (284, 289), (136, 289), (90, 160)];
        let place = |id: NodeId| Some(ring[id.index()].into());
        Cut::along(Roster { servers: 5, clients: 0 }, [from.into(), to.into()], &place)
    }

    #[test]
    fn a_line_from_edge_to_edge_separates_the_cluster_in_two() {
        let cut = through((0, 240), (420, 245));
        let is_apart: Vec<bool> = cut.sides.iter().map(|side| *side != cut.sides[0]).collect();
        assert!(cut.is_whole);
        assert_eq!(is_apart, [false, false, true, true, false]);
        assert_eq!(cut.crossed.len(), 6);
    }

    #[test]
    fn a_short_line_crosses_single_links_and_one_beside_them_none() {
        let cut = through((210, 280), (210, 298));
        assert!(!cut.is_whole);
        assert_eq!(cut.crossed, [(NodeId(2), NodeId(3))]);
        let beside = through((0, 0), (20, 40));
        assert!(beside.crossed.is_empty() && !beside.is_whole);
    }
}
