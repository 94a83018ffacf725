//! The stages of an example, which replace its player on paper: the picture at each note, with the note's text.

use super::inert::inert;
use crate::player::Player;
use crate::player::example::{Example, Stop};
use crate::player::regions::story::violations_so_far;
use crate::put;
use crate::scene::Arrangement;
use crate::view::Html;

/// The maximum number of printed pictures. The step-by-step text has every note.
const STAGES_MAX: usize = 6;

/// Renders the stages, and returns the player to the opening. The result is empty unless the player shows an example.
pub(super) fn printed_stages(player: &mut Player) -> String {
    let Some(example) = player.mode.example() else { return String::new() };
    player.page.arrangement = Some(Arrangement::Wide);

    let mut html = Html::new();
    for index in printed_stops(&example) {
        player.go_to_stop(&example, index);
        player.synchronize();
        write_stage(player, &example, index, &mut html);
    }

    player.go_to_stop(&example, 0);
    player.synchronize();
    inert(html.as_str())
}

/// Returns the index of each stage's first stop. Consecutive notes share a stage, because they have the same picture.
fn printed_stops(example: &Example) -> Vec<usize> {
    let stops = &example.stops;
    let is_later_note = |stop: &Stop| stop.at > example.opening() && !stop.note.is_empty();
    let last = stops.iter().rposition(is_later_note).unwrap_or(stops.len() - 1);

    let mut indexes = Vec::from_iter(0..=last);
    indexes.dedup_by_key(|index| stops[*index].at);
    if indexes.len() <= STAGES_MAX {
        return indexes;
    }

    (0..STAGES_MAX).map(|stage| indexes[stage * (indexes.len() - 1) / (STAGES_MAX - 1)]).collect()
}

fn write_stage(player: &Player, example: &Example, index: usize, html: &mut Html) {
    // In earlier packs, a `demo-result` has no `data-stage`, and is printed in addition to the player.
    put!(html, "<div class=\"demo-result\" data-stage>");
    if let Some(question) = player.page.predict.as_ref().filter(|_| index == 0) {
        put!(html, "<p dir=\"auto\"><strong>{}</strong></p>", question);
    }

    html.add(&player.region("picture"));
    html.add(&player.region("compare"));
    write_caption(example, index, html);

    let mut details = Html::new();
    violations_so_far(player, &mut details);
    // A panel with the nodes' cards belongs to the Lab.
    let panel = player.region("bench");
    if !panel.as_str().contains("class=\"holdings") {
        details.add(&panel);
    }
    if !details.as_str().is_empty() {
        put!(html, "<div class=\"demo-shell\"><div class=\"bench\">");
        html.add(&details.named(player.figure.names()));
        put!(html, "</div></div>");
    }
    put!(html, "</div>");
}

/// Writes the notes of a stage. They are numbered as on screen, which shows where any were left out.
fn write_caption(example: &Example, index: usize, html: &mut Html) {
    let first = &example.stops[index];
    if first.note.is_empty() {
        let caption = if first.at < example.end() { "At the start." } else { "After the last step." };
        return put!(html, "<p>{}</p>", caption);
    }

    for (number, stop) in (1..).zip(&example.stops).filter(|(_, stop)| stop.at == first.at) {
        put!(html, "<p dir=\"auto\">{}", stop.note);
        if example.note_count() > 1 {
            put!(html, " <small dir=\"ltr\">{} of {}</small>", number, example.note_count());
        }
        put!(html, "</p>");
    }
}
