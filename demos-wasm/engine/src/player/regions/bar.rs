//! The playback bar. It has the same slots in every phase, so its buttons never move.

use super::controls::Button;
use crate::player::Player;
use crate::player::mode::Phase;
use crate::put;
use crate::view::{Flag, Html};

const SHARE: &str = "M12 15V3M8 7l4-4 4 4M5 12v8h14v-8";
const SOLUTION: &str = "M9 21h6M9 17v-2a7 7 0 1 1 6 0v2z";

pub(super) fn bar(player: &Player, html: &mut Html) {
    let (phase, is_complete, is_live) = (player.phase(), player.is_mission_complete(), player.page.is_live);
    main_button(player, phase, is_complete).write(is_live, html);
    let second = match phase {
        Phase::Mission if is_complete && !player.playback.is_playing && !player.panels.lab => {
            Button::new("play", "Resume")
        }
        Phase::Mission => {
            Button { is_disabled: player.run.next_at().is_none(), ..Button::new("step", "Step") }
        }
        Phase::Free => Button::new("restart-free-play", "Reset"),
        _ => Button { is_disabled: phase == Phase::Asking, ..Button::new("back", "Back") },
    };
    Button { class: "second", ..second }.write(is_live, html);
    slider(player, html);
    if player.panels.lab || matches!(phase, Phase::Free | Phase::Mission) {
        let time = player.playback.cursor / 1_000;
        let time = format!("{}.{:03} s", time / 1_000, time % 1_000);
        put!(html, "<span class=\"clock\" title=\"Simulated time\">{}</span>", time);
    }
    if is_live {
        let expanded = Some(player.panels.legend);
        Button { class: "ghost", title: "Key to the symbols", expanded, ..Button::new("legend", "Key") }
            .write(true, html);
    }
    let (command, label, icon) = match phase {
        Phase::Mission if !is_complete => ("show", "Show solution", SOLUTION),
        Phase::Mission if !player.panels.lab => ("challenge", "Share", SHARE),
        _ => ("share", "Share", SHARE),
    };
    Button { class: "ghost compact", icon, ..Button::new(command, label) }.write(is_live, html);
    let (command, label) =
        if phase == Phase::Free { ("guided-run", "Guided run") } else { ("free-play", "Free play") };
    Button { class: "mode", key: "mode", ..Button::new(command, label) }.write(is_live, html);
    Button { class: "ghost", expanded: Some(player.panels.lab), ..Button::new("lab", "Lab") }
        .write(is_live, html);
    if player.panels.lab {
        step_buttons(html);
    }
}

fn main_button(player: &Player, phase: Phase, is_complete: bool) -> Button<'static> {
    let lacks_answer = phase == Phase::Asking && player.prediction().is_none() && player.question().is_some();
    let is_running = player.is_running();
    let (command, label) = match phase {
        _ if is_running => ("play", "Pause"),
        _ if player.panels.lab => ("play", "Play"),
        Phase::Asking if lacks_answer => ("play", "Skip and play"),
        Phase::Asking => ("play", "See what happens"),
        Phase::Guided => ("play", "Continue"),
        Phase::Answered => ("again", "Replay"),
        Phase::Mission if is_complete => ("reset", "Replay"),
        _ => ("play", "Play"),
    };
    let class = if is_running || lacks_answer { "main" } else { "main primary" };
    Button { class, key: "main", ..Button::new(command, label) }
}

/// Writes the slider for the position in the run. Only in the Lab does the slider reach back to before the opening, or
/// to before the reader took control.
fn slider(player: &Player, html: &mut Html) {
    let (position, last) = (player.run.position(), player.last_position());
    let first = match player.run.interventions().first() {
        _ if player.panels.lab => 0,
        Some(action) if player.is_free() => (action.step + 1).min(position),
        _ => player.run.opening(),
    };
    put!(html, "<input type=\"range\"");
    if player.page.is_live {
        put!(html, " data-do=\"seek\"");
    }
    put!(
        html,
        " aria-label=\"Position in the run\" aria-valuetext=\"event {} of {}\" min=\"{}\" max=\"{}\" value=\"{}\"{}>",
        position,
        last,
        first,
        last.max(first + 1),
        position,
        Flag("disabled", !player.page.is_live || last <= first)
    );
}

fn step_buttons(html: &mut Html) {
    for (command, name, key, icon) in [
        ("start", "First event", "Home", "M6 5h3v14H6zM20 5v14L10 12z"),
        ("previous", "Previous event", "←", "M17 5v14L7 12z"),
        ("next", "Next event", "→", "M7 5l10 7-10 7z"),
        ("end", "Latest event", "End", "M4 5l10 7-10 7zM15 5h3v14h-3z"),
    ] {
        put!(
            html,
            "<button type=\"button\" class=\"sign\" data-do=\"{}\" aria-label=\"{}\" title=\"{} ({})\">\
                 <svg viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"{}\"/></svg></button>",
            command,
            name,
            name,
            key,
            icon
        );
    }
}
