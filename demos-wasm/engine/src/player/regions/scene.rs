//! Renders the scene with the player's overlays, such as prediction markers and callouts.

use super::comparison::caption;
use crate::player::Player;
use crate::player::pace::{FLIGHT, Show};
use crate::run::Usage;
use crate::scene::Arrangement;
use crate::sim::{EventKind, Weight};
use crate::view::Html;
use crate::view::ring::{Callout, Overlay};

pub(super) fn picture(player: &Player, html: &mut Html) {
    if let Some(comparison) = &player.comparison {
        caption(player, comparison.option, &player.run, html);
    }
    let (cursor, selected, overlay) = (player.playback.cursor, player.selected_node(), overlay(player));
    match player.page.arrangement {
        arrangement if player.page.is_live && player.input.tool.is_some_and(|it| !it.targets_messages()) => {
            let view = player.run.context(cursor, selected, true, &overlay);
            player.run.draw(view, arrangement.unwrap_or(Arrangement::Wide), Usage::NodePicker, html);
        }
        Some(arrangement) if !player.page.is_live => player.run.static_picture(arrangement, cursor, html),
        Some(arrangement) => player.run.live_picture(arrangement, cursor, selected, &overlay, html),
        None => player.run.picture_with(cursor, selected, player.page.is_live, &overlay, html),
    }
}

pub(super) fn panel(player: &Player, html: &mut Html) {
    player.run.panel(player.playback.cursor, player.selected_node(), player.page.is_live, html);
}

fn overlay(player: &Player) -> Overlay {
    let mut overlay = Overlay { is_choosing: player.page.is_live && player.is_choosing(), ..Overlay::NONE };
    player.presenter().mark(player, &mut overlay);
    let is_playing = player.playback.is_playing;
    let skip = player.playback.director.beat().filter(|beat| is_playing && beat.show == Show::Skip);
    // A time lapse is slow enough to show its messages.
    overlay.passing = skip.filter(|beat| beat.lasts <= FLIGHT).map(|beat| (beat.to - beat.from) / 1_000);
    // While paused, omit the callout if nodes are highlighted as a mission's result, so that it doesn't cover them.
    overlay.speech = callout(player).filter(|_| is_playing || overlay.evidence.is_empty());
    overlay
}

/// The callout for an important event, which is shown until time advances.
fn callout(player: &Player) -> Option<Callout> {
    let step = player.run.position().checked_sub(1).filter(|step| *step >= player.run.opening())?;
    let record = player.run.records().get(step)?;
    // A step with a note needs no callout, because the narration already explains it.
    let is_explained = record.note.is_some() && !player.mode.is_recorded();
    if record.weight == Weight::Routine
        || record.sentence.is_empty()
        || is_explained
        || player.playback.cursor != record.at.0 * 1_000
    {
        return None;
    }
    let cause = match record.happening {
        EventKind::Arrival(message) => player.run.flights().get(message.index()),
        _ => None,
    };
    let cause = cause.map(|flight| (flight.from, flight.mark.clone()));
    Some(Callout { node: record.node, text: record.sentence.clone(), cause })
}
