//! The positions of the devices, the panel that shows the latest merge, and the headline that states the outcome.

use crate::scene::drawing::{Actor, Arrangement, Drawing, Point, Rect, Side, Silhouette, Wire};
use crate::sim::NodeId;

/// The silhouettes of the laptop, the phone, the tablet, the desktop, and the watch.
const DEVICES: [Silhouette; 5] =
    [Silhouette::Laptop, Silhouette::Phone, Silhouette::Tablet, Silhouette::Laptop, Silhouette::Tablet];

/// A device's center and size.
type Place = ((i64, i64), (i64, i64));

const WIDE_TRIANGLE: [Place; 3] =
    [((126, 146), (200, 140)), ((440, 146), (116, 140)), ((760, 146), (188, 140))];
const NARROW_TRIANGLE: [Place; 3] = [((66, 54), (124, 92)), ((180, 200), (88, 116)), ((296, 54), (116, 92))];
/// The ends of the wires from the laptop to the phone, from the laptop to the tablet, and from the phone to the tablet.
const WIDE_WIRES: [[(i64, i64); 2]; 3] =
    [[(218, 146), (376, 146)], [(190, 70), (690, 70)], [(504, 146), (660, 146)]];
const NARROW_WIRES: [[(i64, i64); 2]; 3] =
    [[(50, 138), (130, 222)], [(124, 48), (233, 48)], [(230, 222), (310, 138)]];
const WIDE_RING: [(i64, i64); 5] = [(80, 100), (480, 100), (400, 318), (160, 318), (280, 66)];
const NARROW_RING: [(i64, i64); 5] = [(54, 104), (306, 104), (262, 250), (98, 250), (180, 46)];

pub(super) struct Layout {
    arrangement: Arrangement,
    is_triangle: bool,
    pub(super) merge_panel: Rect,
}

impl Layout {
    pub(super) fn new(drawing: &Drawing, replicas: u8) -> Self {
        let is_triangle = replicas <= 3;
        let panel = if is_triangle { Rect::new(10, 262, 860, 156) } else { Rect::new(504, 238, 372, 180) };
        let top = if is_triangle { 292 } else { 320 };
        Self {
            arrangement: drawing.arrangement(),
            is_triangle,
            merge_panel: drawing.pick(panel, Rect::new(4, top, 352, 438 - top)),
        }
    }

    /// The position of the outcome. In a narrow drawing, it is on the side of the device that merged last.
    pub(super) fn headline(&self, merger: Option<NodeId>) -> Point {
        match (self.is_triangle, self.arrangement == Arrangement::Wide) {
            (true, true) => (778, 332),
            (true, false) => (if merger == Some(NodeId(2)) { 296 } else { 64 }, 262),
            (false, true) => (717, 196),
            (false, false) => (180, 164),
        }
        .into()
    }

    /// The area below a device for its own updates.
    pub(super) fn below(&self, id: NodeId, replicas: u8) -> Rect {
        let panel = self.merge_panel;
        if self.is_row() {
            return Rect::new(WIDE_TRIANGLE[id.index()].0.0 - 80, panel.y + 26, 160, panel.height - 34);
        }
        let (width, gap) = (panel.width / i64::from(replicas), if self.is_triangle { 8 } else { 2 });
        Rect::new(panel.x + width * i64::from(id.0) + gap, panel.y + 32, width - 2 * gap, panel.height - 36)
    }

    /// Whether the devices stand side by side above the merge.
    pub(super) fn is_row(&self) -> bool {
        self.is_triangle && self.arrangement == Arrangement::Wide
    }

    pub(super) fn actor(&self, id: NodeId) -> Actor {
        let (index, is_wide) = (id.index(), self.arrangement == Arrangement::Wide);
        let ((center, size), side) = match (self.is_triangle, is_wide) {
            (true, true) => (WIDE_TRIANGLE[index], Side::Below),
            (true, false) => (NARROW_TRIANGLE[index], Side::Below),
            (false, true) => {
                ((WIDE_RING[index], (136, 120)), if index == 3 { Side::Left } else { Side::Below })
            }
            (false, false) => {
                ((NARROW_RING[index], (100, 84)), if index < 2 { Side::Above } else { Side::Below })
            }
        };
        Actor::new(id, DEVICES[index], center).size(size).caption(side)
    }

    /// The wire between two devices, of which `a` has the lower ID.
    pub(super) fn wire(&self, a: NodeId, b: NodeId) -> Wire {
        let wires = if self.arrangement == Arrangement::Wide { WIDE_WIRES } else { NARROW_WIRES };
        match wires.get(a.index() + b.index() - 1).filter(|_| self.is_triangle) {
            Some(&[from, to]) => {
                Wire::new(a, b).ends(from, to).bend(if self.is_row() && b.0 - a.0 == 2 { -34 } else { 0 })
            }
            None => Wire::new(a, b),
        }
    }
}
