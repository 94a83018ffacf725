//! Places the lanes, the columns and the devices. Nothing here changes during a run, so devices never move.

use super::lessons::Lesson;
use super::{Size, View, units};
use demos_engine::scene::drawing::{Point, Rect, Silhouette};
use demos_engine::sim::NodeId;

/// The silhouettes of the laptop, the phone, the tablet, the desktop, and the watch.
const SILHOUETTES: [Silhouette; 5] =
    [Silhouette::Laptop, Silhouette::Phone, Silhouette::Tablet, Silhouette::Laptop, Silhouette::Tablet];

/// One device and its lane.
pub(super) struct Lane {
    pub(super) y: i64,
    pub(super) silhouette: Silhouette,
    pub(super) body: Rect,
    /// The left edge of the bezel, where the lane ends.
    pub(super) end: i64,
}

/// The columns of cards.
#[derive(Clone, Copy)]
pub(super) struct Grid {
    pub(super) card: Size,
    /// The center of the first column.
    first: i64,
    pub(super) pitch: i64,
    pub(super) columns: i64,
}

pub(super) struct Layout {
    pub(super) height: i64,
    pub(super) lanes: Vec<Lane>,
    pub(super) grid: Grid,
    /// Whether the piles of folded cards fit before the first column. Otherwise, they take its place.
    pub(super) has_room_for_piles: bool,
    is_wide: bool,
}

impl Layout {
    pub(super) fn new(moment: &View<'_>, lesson: Option<Lesson>) -> Self {
        let drawing = moment.drawing();
        let count = moment.world.nodes().len();

        // The first lane, the distance to the next, and the heights of a screen and of a card.
        let (top, pitch, screen_height, card_height) = match count {
            2 => drawing.pick((104, 228, 116, 76), (112, 216, 88, 60)),
            3 => drawing.pick((74, 145, 92, 60), (86, 146, 84, 52)),
            _ => drawing.pick((52, 108, 72, 54), (62, 110, 60, 48)),
        };
        let grid = |card, first, pitch, columns| Grid { card, first, pitch, columns };
        // An author's words and amounts are wider than icons, so they get fewer columns, and wider cards and screens.
        let has_words = moment.names.is_own() && lesson.is_none();
        let grid = match lesson {
            None if has_words => {
                drawing.pick(grid((116, card_height), 102, 134, 3), grid((94, card_height), 74, 104, 1))
            }
            None => drawing.pick(grid((100, card_height), 98, 124, 4), grid((62, card_height), 60, 72, 2)),
            Some(Lesson::LostWrite) => drawing.pick(grid((108, 68), 78, 130, 4), grid((64, 52), 36, 72, 3)),
            Some(Lesson::LikesTwice) => drawing.pick(grid((112, 84), 60, 146, 4), grid((54, 62), 28, 59, 4)),
            Some(Lesson::RepairedCart) => {
                drawing.pick(grid((140, 84), 84, 200, 3), grid((98, 66), 51, 103, 2))
            }
        };

        let lane = |id: NodeId| {
            // A phone's bezel is too tall for a crowded picture. A device that an author has renamed is a plain screen.
            let is_plain =
                moment.names.is_renamed(id) || (count > 3 && SILHOUETTES[id.index()] == Silhouette::Phone);
            let silhouette = if is_plain { Silhouette::Tablet } else { SILHOUETTES[id.index()] };
            let screen = match (lesson, silhouette) {
                _ if has_words => (drawing.pick(252, 164), screen_height),
                (None, _) => (drawing.pick(164, 132), screen_height),
                (Some(_), Silhouette::Phone) => drawing.pick((128, 148), (94, 104)),
                (Some(_), _) => (drawing.pick(164, 96), screen_height),
            };
            let x = match lesson {
                None if has_words => drawing.pick(622, 256),
                None => drawing.pick(672, 275),
                Some(_) => drawing.pick(672, 296),
            };
            Lane::around(silhouette, Point { x, y: top + pitch * units(id.index()) }, screen)
        };

        Self {
            height: drawing.pick(436, 440) + if count > 4 { pitch } else { 0 },
            lanes: moment.world.ids().map(lane).collect(),
            grid,
            has_room_for_piles: lesson.is_none(),
            is_wide: drawing.is_wide(),
        }
    }

    pub(super) fn lane(&self, id: NodeId) -> &Lane {
        &self.lanes[id.index()]
    }

    /// Whether there are only two lanes, which leaves a wide gap between them.
    pub(super) fn is_pair(&self) -> bool {
        self.lanes.len() == 2
    }

    /// The height that is halfway between the first lane and the last.
    pub(super) fn middle(&self) -> i64 {
        (self.lanes[0].y + self.lanes[self.lanes.len() - 1].y) / 2
    }

    /// The left edge of the devices.
    pub(super) fn right(&self) -> i64 {
        self.lanes.iter().map(|lane| lane.body.x).min().unwrap_or(0)
    }

    /// The center of the visible column with this index.
    pub(super) fn x(&self, index: i64) -> i64 {
        self.grid.first + index * self.grid.pitch
    }

    pub(super) fn card(&self, id: NodeId, index: i64) -> Rect {
        Rect::around((self.x(index), self.lane(id).y).into(), self.grid.card.0, self.grid.card.1)
    }

    pub(super) fn pile(&self, id: NodeId) -> Rect {
        let (x, width) = if self.is_wide { (6, 28) } else { (2, 18) };
        Rect::new(x, self.card(id, 0).y, width, self.grid.card.1)
    }
}

impl Lane {
    /// The lane of a device whose screen has this center and size.
    fn around(silhouette: Silhouette, center: Point, (width, height): Size) -> Self {
        let screen = Rect::around(center, width, height);
        // A laptop's base extends a fourteenth of its width beyond each side of the bezel.
        let (side, bezel, top, bottom) = match silhouette {
            Silhouette::Laptop => ((width + 12) / 12 + 6, 6, 6, 18),
            Silhouette::Phone => (6, 6, 14, 14),
            _ => (8, 8, 8, 8),
        };
        let body = Rect::new(screen.x - side, screen.y - top, width + 2 * side, height + top + bottom);
        Self { y: center.y, silhouette, body, end: screen.x - bezel }
    }
}
