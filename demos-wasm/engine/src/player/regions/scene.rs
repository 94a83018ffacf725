//! Renders the scene with the player's overlays, such as prediction markers and callouts.

use super::comparison::caption;
use crate::player::Player;
use crate::player::pace::FLIGHT_TIME;
use crate::run::Usage;
use crate::scene::Arrangement;
use crate::sim::{EventKind, Weight};
use crate::view::Html;
use crate::view::ring::{Callout, Overlay};

pub(super) fn picture(player: &Player, html: &mut Html) {
    if let Some(comparison) = &player.comparison {
        caption(player, comparison.option, &player.run, html);
    }

    let (run, selected, overlay) = (&player.run, player.selected_node(), overlay(player));
    let is_live = player.page.is_live;
    // While a tool waits for a node, messages must not take the click.
    let awaits_node = player.input.tool.is_some_and(|tool| !tool.targets_messages());
    if is_live && awaits_node {
        let context = run.context(player.shown_time(), selected, is_live, &overlay);
        run.draw(context, player.page.arrangement.unwrap_or(Arrangement::Wide), Usage::NodePicker, html);
        return;
    }

    match player.page.arrangement {
        Some(arrangement) if is_live => {
            run.live_picture(arrangement, player.cursor(), selected, &overlay, html)
        }
        Some(arrangement) => run.static_picture(arrangement, player.cursor(), html),
        // Until the page has chosen an arrangement, a static preview has both.
        None => run.picture_with(player.cursor(), selected, is_live, &overlay, html),
    }
}

pub(super) fn panel(player: &Player, html: &mut Html) {
    player.run.panel(player.cursor(), player.selected_node(), player.page.is_live, html);
}

fn overlay(player: &Player) -> Overlay {
    let mut overlay = Overlay { is_choosing: player.page.is_live && player.is_choosing(), ..Overlay::NONE };
    player.effective_mode().mark(player, &mut overlay);

    // A fast-forward replaces the messages with the elapsed time, unless it is a time lapse, which is slow enough to show them.
    if let Some(interval) = player.playback.fast_forward()
        && interval.duration() <= FLIGHT_TIME
    {
        overlay.passing = Some((interval.end() - interval.start()).tick().0);
    }

    // While paused, omit the callout if nodes are highlighted as a mission's result, so that it doesn't cover them.
    if player.playback.is_playing() || overlay.evidence.is_empty() {
        overlay.speech = callout(player);
    }
    overlay
}

/// The callout for an important event, which is shown until time advances.
fn callout(player: &Player) -> Option<Callout> {
    let record = player.last_record()?;
    let is_now = player.run.position() > player.run.opening() && player.shown_time() == record.at.time();
    let is_important = record.weight != Weight::Routine && !record.sentence.is_empty();
    // A step with a note needs no callout, because the narration already explains it. Notes don't apply to a recorded
    // run.
    let is_explained = record.note.is_some() && !player.mode.is_recorded();
    if !is_now || !is_important || is_explained {
        return None;
    }

    let cause = match record.happening {
        EventKind::Arrival(message) => player.run.flights().get(message.index()),
        _ => None,
    };
    let cause = cause.map(|flight| (flight.from, flight.mark.clone()));
    Some(Callout { node: record.node, text: record.sentence.clone(), cause })
}
