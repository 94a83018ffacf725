//! Compatibility aliases for [`player`](crate::player) and its items.

#![allow(deprecated, reason = "the whole module is deprecated")]

use crate::editor::DemoEntry;
use crate::figure::{Settings, SettingsError};
pub use crate::player::share::{renewed_link, sound_settings};
pub use crate::player::{
    COMPARISON_KEY, LinkError, PageRequest, Part, Place, REGIONS, Region, Selection, Widget, comparison,
    open, open_editor, open_run, pace, parse_settings, run_of_link, share, trace,
};
use crate::player::{Player, Preview, preview};

#[deprecated = "renamed to `player::Player`"]
pub type Shell = Player;

#[deprecated = "renamed to `player::Preview`"]
pub type Still = Preview;

#[deprecated = "renamed to `player::preview`"]
pub fn still(
    entry: DemoEntry,
    settings: &Settings,
    ask: Option<&str>,
    predict: Option<&str>,
    run: Option<&str>,
) -> Result<Preview, SettingsError> {
    preview(entry, settings, ask, predict, run)
}

/// Compatibility aliases for static previews.
pub mod still {
    pub use super::{Still, still};
}
