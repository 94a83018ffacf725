//! The positions of the devices, the merge and the outcome.

use crate::scene::drawing::{Actor, Arrangement, Drawing, Point, Rect, Side, Silhouette};
use crate::sim::NodeId;

/// The silhouettes of the laptop, the phone, the tablet, the desktop, and the watch.
const DEVICES: [Silhouette; 5] =
    [Silhouette::Laptop, Silhouette::Phone, Silhouette::Tablet, Silhouette::Laptop, Silhouette::Tablet];

/// A device's center, its size, and the side on which its name is drawn.
type Place = ((i64, i64), (i64, i64), Side);

const WIDE_TRIANGLE: [Place; 3] = [
    ((114, 88), (164, 116), Side::Below),
    ((724, 104), (108, 156), Side::Right),
    ((410, 306), (124, 136), Side::Left),
];
const NARROW_TRIANGLE: [Place; 3] = [
    ((74, 52), (140, 96), Side::Below),
    ((314, 60), (86, 112), Side::Below),
    ((176, 262), (104, 104), Side::Right),
];
const WIDE_RING: [(i64, i64); 5] = [(80, 100), (480, 100), (400, 318), (160, 318), (280, 66)];
const NARROW_RING: [(i64, i64); 5] = [(54, 104), (306, 104), (262, 250), (98, 250), (180, 46)];

pub(super) struct Layout {
    arrangement: Arrangement,
    is_triangle: bool,
    pub(super) merge_panel: Rect,
    pub(super) headline: Point,
}

impl Layout {
    pub(super) fn new(drawing: &Drawing, replicas: u8) -> Self {
        let is_triangle = replicas <= 3;
        let (panel, headline) = if is_triangle {
            (Rect::new(556, 250, 300, 128), drawing.pick((430, 160), (62, 254)))
        } else {
            (Rect::new(560, 150, 314, 150), drawing.pick((717, 110), (180, 164)))
        };
        Self {
            arrangement: drawing.arrangement(),
            is_triangle,
            merge_panel: drawing.pick(panel, Rect::new(4, 320, 352, 116)),
            headline: headline.into(),
        }
    }

    pub(super) fn actor(&self, id: NodeId) -> Actor {
        let (index, is_wide) = (id.index(), self.arrangement == Arrangement::Wide);
        let is_lower = matches!(index, 2 | 3);
        let (center, size, side) = match (self.is_triangle, is_wide) {
            (true, true) => WIDE_TRIANGLE[index],
            (true, false) => NARROW_TRIANGLE[index],
            (false, true) => (WIDE_RING[index], (136, 120), if is_lower { Side::Left } else { Side::Below }),
            (false, false) => {
                (NARROW_RING[index], (100, 84), if index < 2 { Side::Above } else { Side::Below })
            }
        };
        Actor::new(id, DEVICES[index], center).size(size).caption(side)
    }
}
