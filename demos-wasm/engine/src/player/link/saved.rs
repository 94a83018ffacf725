//! Runs that authors save in their pages as links.

use super::{Link, Replay, Replayed, actions_text, end_of, fragments_in, settings_text};
use crate::figure::Figure;

/// The reason that a link does not play as it was saved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkError {
    /// The text contains no playable run of this demo.
    Unplayable,
    /// The protocol has changed since the link was made; [`migrate_link`](crate::player::migrate_link) updates it.
    Outdated,
}

/// A saved run, prepared for a page.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SavedRun {
    /// The seed, options, scenario, version, actions, end, and comparison, in the format that [`preview`](crate::player::preview()) and
    /// the player accept.
    pub state: String,
    /// The result of replaying the run on the current version; never [`Replay::Incomplete`].
    pub replay: Replay,
}

/// Reads the saved run from the link in `text`. If the link is from another version of the demo and can't be replayed,
/// falls back to the guided run.
///
/// Returns `None` if `text` holds no link, or a link from the current version that can't be played in full.
pub fn saved_run(figure: &dyn Figure, text: &str) -> Option<SavedRun> {
    fragments_in(text).find_map(|fragment| read_saved_run(figure, &Link::parse(&fragment.state)))
}

fn read_saved_run(figure: &dyn Figure, link: &Link) -> Option<SavedRun> {
    let replayed = match link.replay(figure) {
        Ok(replayed) => replayed,
        // A link from another version of the demo may hold a run that is too long for this one.
        Err(_) if link.is_old(figure) => link.guided_run(figure).ok()?,
        Err(_) => return None,
    };
    if replayed.replay == Replay::Incomplete || link.checked_comparison(figure, &replayed).is_err() {
        return None;
    }
    Some(SavedRun { state: saved_state(figure, link, &replayed), replay: replayed.replay })
}

/// Returns the state that reopens a replayed link with the same notice. A page recognizes it by its `do` field, so unlike a
/// reader's link, it has that field even without an action.
fn saved_state(figure: &dyn Figure, link: &Link, Replayed { run, settings, replay }: &Replayed) -> String {
    // Any version other than the current one triggers the notice again.
    let other_version = if figure.version() == 0 { 1 } else { 0 };
    let version = if *replay == Replay::Same { figure.version() } else { other_version };
    let mut state = format!("{};scenario={};v={version};do=", settings_text(settings), run.scenario());
    if *replay == Replay::Guided {
        // This is not a valid action, so it selects the guided run.
        return state + "none";
    }

    state.push_str(&actions_text(run.interventions(), &[]));
    for change in link.recording.iter().flat_map(|recording| &recording.switches) {
        state.push_str(&change.to_string());
    }
    if let Some(end) = end_of(run) {
        state.push_str(&format!(";at={end};t={}", link.time().micros()));
    }
    if let Some(comparison) = &link.comparison {
        state.push_str(&format!(";beside={comparison}"));
    }
    if link.is_free_play {
        state.push_str(";free");
    }
    state
}

/// The [state](SavedRun::state) of a saved run that still plays as it was saved.
///
/// # Errors
/// If `text` contains no playable link to this demo, or the protocol has changed since the link was created.
pub fn run_of_link(figure: &'static dyn Figure, text: &str) -> Result<String, LinkError> {
    let saved = saved_run(figure, text).ok_or(LinkError::Unplayable)?;
    if saved.replay == Replay::Same { Ok(saved.state) } else { Err(LinkError::Outdated) }
}
