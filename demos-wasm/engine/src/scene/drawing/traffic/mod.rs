//! How are messages drawn?
//!
//! In reading order:
//!
//! 1. `transit` gives a demo the recent messages.
//! 2. `message_style` is how the demo describes each of them.
//! 3. `selection` decides which ones a frame shows.
//! 4. `messages` paints those at rest.
//! 5. `moving` paints those in motion.
//! 6. `track` moves a payload along its path.
//! 7. `dots` paints messages in a large cluster.

pub(super) mod dots;
pub(super) mod message_style;
pub(super) mod messages;
pub(super) mod moving;
pub(super) mod selection;
pub(super) mod track;
pub(super) mod transit;
