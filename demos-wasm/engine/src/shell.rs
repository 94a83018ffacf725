//! The former name of [`player`](crate::player), with the former names of its items.

pub use crate::player::share::renewed_link;
pub use crate::player::{
    COMPARISON_KEY, LinkError, PageRequest, Part, Place, Player as Shell, Preview as Still, REGIONS, Region,
    Selection, Widget, comparison, open, open_editor, open_run, pace, parse_settings, preview as still,
    run_of_link, share, sound_settings, trace,
};

/// The former module of static previews.
pub mod still {
    pub use crate::player::{Preview as Still, preview as still};
}
