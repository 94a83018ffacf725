//! Icons for drawings.

/// An icon on a grid of 24 by 24 units, as SVG path data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Icon {
    /// The icon's name for screen readers.
    pub(crate) name: &'static str,
    pub(crate) path: &'static str,
    /// Whether the path is stroked rather than filled.
    pub(crate) is_stroked: bool,
}

impl Icon {
    /// A check mark, for success or agreement.
    pub const CHECK: Self = Self::stroked("check mark", "M5 12.5l5 5 9-10.5");
    /// A cross, for failure or rejection.
    pub const CROSS: Self = Self::stroked("cross", "M6 6l12 12M18 6L6 18");
    /// A question mark, for an unknown or requested value.
    pub const QUESTION: Self =
        Self::stroked("question mark", "M7.5 8.5a4.5 4.2 0 1 1 6.6 3.7Q12 13.3 12 15M12 20v.01");
    /// A plus sign, for an addition.
    pub const PLUS: Self = Self::stroked("plus", "M12 5v14M5 12h14");
    /// A minus sign, for a removal.
    pub const MINUS: Self = Self::stroked("minus", "M5 12h14");
    /// An arrow, for a change from one value to another.
    pub const ARROW: Self = Self::stroked("becomes", "M3 12h17M14 6l6 6-6 6");
    /// A clock, for time or a timeout.
    pub const CLOCK: Self = Self::stroked("clock", "M12 2.5a9.5 9.5 0 1 0 .01 0zM12 7v5.5l3.5 2");
    /// A pause symbol, for a paused node or activity.
    pub const PAUSE: Self = Self::filled("pause", "M6 4h4.5v16H6zM13.5 4H18v16h-4.5z");
    /// A dot, for a generic item such as a vote or a coin.
    pub const DOT: Self = Self::filled("dot", "M12 2a10 10 0 1 0 .01 0z");
    /// A crown, for a leader.
    pub const CROWN: Self = Self::filled("crown", "M3 19L1.5 6.5l6 4.5L12 3.5l4.5 7.5 6-4.5L21 19z");
    /// A heart, for a heartbeat or a social media like.
    pub const HEART: Self = Self::filled(
        "heart",
        "M12 22C5 16.5 1.5 13 1.5 8.5A5.6 5.6 0 0 1 12 5.8a5.6 5.6 0 0 1 10.5 2.7c0 4.5-3.5 8-10.5 13.5z",
    );
    /// A padlock, for a lock or a lease.
    pub const LOCK: Self =
        Self::filled("lock", "M4 10h2.5V7a5.5 5.5 0 0 1 11 0v3H20v12.5H4zM9.3 10h5.4V7a2.7 2.7 0 0 0-5.4 0z");
    /// A key, such as an idempotency key.
    pub const KEY: Self =
        Self::filled("key", "M12.2 10H23v7h-3v-3h-2v3h-3v-3h-2.8a5.8 5.8 0 1 1 0-4zM6.5 10a2 2 0 1 0 .01 0z");
    /// An eye, for a watch or a read operation.
    pub const EYE: Self = Self::filled(
        "eye",
        "M.5 12Q12-2.5 23.5 12 12 26.5.5 12zM12 7.2a4.8 4.8 0 1 0 .01 0zM12 9.7a2.3 2.3 0 1 0 .01 0z",
    );
    /// A shield, for a promise or a guard.
    pub const SHIELD: Self =
        Self::filled("shield", "M2.5 2h19v10c0 5.5-4.5 9-9.5 11.5C7 21 2.5 17.5 2.5 12z");
    /// A hexagon, for a pod or another unit of work.
    pub const HEXAGON: Self = Self::filled("hexagon", "M12 .5l10.5 5.75v11.5L12 23.5 1.5 17.75V6.25z");
    /// A sheet of paper, for a file or a record.
    pub const DOCUMENT: Self = Self::filled("document", "M4 1.5h10.5L20 7v15.5H4z");

    /// Creates a custom icon whose path is filled. Areas where parts of the path overlap become holes.
    pub const fn filled(name: &'static str, path: &'static str) -> Self {
        Self { name, path, is_stroked: false }
    }

    /// Creates a custom icon whose path is stroked.
    pub const fn stroked(name: &'static str, path: &'static str) -> Self {
        Self { name, path, is_stroked: true }
    }
}
