//! The actions for the selected node, link or message, beyond those in the toolbar.

use super::controls::{Button, button, choice};
use super::toolbar::offered_faults;
use crate::lesson::FaultTool;
use crate::player::command::{Action, Command, Select};
use crate::player::outline::solution;
use crate::player::tools::Tool;
use crate::player::{Player, Selection};
use crate::put;
use crate::sim::{CommandId, Intervention, LinkFault, MessageId, NodeId};
use crate::view::{Flag, Html};

/// The maximum number of in-flight messages that get a button.
const MESSAGES_LISTED: usize = 8;
/// The maximum number of request buttons for a node outside the Lab. A node with more requests offers them in a menu.
const REQUEST_BUTTONS_MAX: usize = 2;
/// The rates that a clock can be set to, in percent.
const RATES: [u16; 5] = [50, 90, 100, 110, 200];
/// The offsets that can be added to a clock, in milliseconds, and their labels.
const SKEWS: [(i32, &str); 4] = [(-300, "Clock −300 ms"), (-30, "−30 ms"), (30, "+30 ms"), (300, "+300 ms")];

pub(super) fn actions(player: &Player, html: &mut Html) {
    if player.input.tool.is_some_and(Tool::targets_messages) {
        // List the messages as buttons, because in the scene they are small, moving, and unreachable by keyboard.
        put!(html, "<div class=\"actions in-flight\" role=\"group\" aria-label=\"Messages in flight\">");
        message_buttons(player, html);
        return put!(html, "</div>");
    }
    if !is_open(player) {
        return;
    }
    put!(html, "<div class=\"actions\" role=\"group\" aria-label=\"More actions\">");
    match player.input.selection {
        Selection::Node(id) => node_actions(player, html, id),
        Selection::Link(a, b) => link_actions(player, html, a, b),
        Selection::Message(message) => message_actions(player, html, message),
        Selection::None => {
            put!(html, "<p class=\"hint\">Select an item in the picture to act on it.</p>");
            for id in player.nodes() {
                button(html, Action::PickNode(id), &id.to_string());
            }
            if !player.playback.is_playing {
                message_buttons(player, html);
            }
        }
    }
    if player.input.selection != Selection::None {
        button(html, Select::Nothing, "Done");
    }
    put!(html, "</div>");
}

/// Whether the actions for the selection are shown. They are always shown while the More panel is open. Otherwise, they
/// are shown for links and for messages in flight, which have no other controls, and for a node if the mission needs
/// clock or disk faults.
fn is_open(player: &Player) -> bool {
    let is_rare =
        |what| matches!(what, Intervention::Rate(..) | Intervention::Skew(..) | Intervention::Wipe(_));
    player.panels.more
        || match player.input.selection {
            Selection::None => false,
            Selection::Node(_) => solution(&player.run).iter().any(|action| is_rare(action.what)),
            Selection::Link(..) => true,
            Selection::Message(id) => player.run.cluster().flight(id).is_some(),
        }
}

fn message_buttons(player: &Player, html: &mut Html) {
    let messages = player.selectable_messages();
    for (id, from, to) in &messages[messages.len().saturating_sub(MESSAGES_LISTED)..] {
        let label = player.run.flights().get(id.index()).map_or("", |flight| &flight.mark.label);
        let colon = if label.is_empty() { "" } else { ": " };
        button(html, Action::PickMessage(*id), &format!("{from} → {to}{colon}{label}"));
    }
}

/// Writes the actions for a node. Actions that are also in the toolbar appear here only in the Lab.
fn node_actions(player: &Player, html: &mut Html, id: NodeId) {
    let has_unsynced = player.run.cluster().has_unsynced_writes(id);
    let warning = if has_unsynced { " has unsynced writes that a power failure would lose" } else { "" };
    put!(html, "<p class=\"hint\"><strong>{}</strong>{}</p>", id, warning);
    let (is_up, is_paused) = (player.run.is_up(id), player.run.is_paused(id));
    node_requests(player, html, id, is_up && !is_paused);
    let in_toolbar = if player.panels.lab { Vec::new() } else { offered_faults(player) };
    for (tool, is_enabled) in [
        (FaultTool::Crash, true),
        (FaultTool::PowerFailure, is_up),
        (FaultTool::Pause, is_up || is_paused),
        (FaultTool::Timeout, is_up && !is_paused),
        (FaultTool::Partition, true),
    ] {
        match tool.on_node(&player.run, id) {
            _ if in_toolbar.contains(&tool) => {}
            (Some(what), label) => Button::new(what, label).enabled(is_enabled).write(html),
            (None, _) => button(html, Action::Isolate(id), "Isolate"),
        }
    }
    // Clients can't be wiped: a client that forgot its serial numbers would get old responses to new requests.
    Button::new(Intervention::Wipe(id), "Wipe disk").enabled(!is_up && !id.is_client()).write(html);
    put!(html, "<label class=\"rate\">Clock rate <select data-do=\"{}\">", Command::from(Action::Rate(id)));
    for percent in RATES {
        choice(html, &percent, percent == player.run.scheduler().clock(id).rate(), &format!("{percent}%"));
    }
    put!(html, "</select></label><span class=\"row\" role=\"group\" aria-label=\"Adjust the clock\">");
    for (offset, label) in SKEWS {
        button(html, Intervention::Skew(id, offset), label);
    }
    put!(html, "</span>");
}

fn node_requests(player: &Player, html: &mut Html, id: NodeId, is_enabled: bool) {
    let mut requests = player.run.requests(id);
    let in_toolbar =
        |request: CommandId| player.outline().requests.iter().any(|(known, _)| *known == request);
    requests.retain(|(request, _)| player.panels.lab || !in_toolbar(*request));
    if player.panels.lab || requests.len() <= REQUEST_BUTTONS_MAX {
        for (request, label) in requests {
            Button::new(Intervention::Request(id, request), &label).enabled(is_enabled).write(html);
        }
        return;
    }
    put!(
        html,
        "<select data-do=\"{}\" aria-label=\"Other requests\"{}><option selected disabled>Other requests…</option>",
        Command::from(Action::Send(id)),
        Flag("disabled", !is_enabled)
    );
    for (request, label) in requests {
        choice(html, &request, false, &label);
    }
    put!(html, "</select>");
}

fn link_actions(player: &Player, html: &mut Html, a: NodeId, b: NodeId) {
    let links = player.run.links();
    put!(html, "<p class=\"hint\"><strong>{} – {}</strong></p>", a, b);
    if links.get(a, b).up || links.get(b, a).up {
        button(html, Action::CutLink(a, b), "Cut link");
    } else {
        button(html, Action::RestoreLink(a, b), "Restore link");
    }
    for (from, to) in [(a, b), (b, a)] {
        let link = links.get(from, to);
        put!(
            html,
            "<div class=\"direction\" role=\"group\" aria-label=\"{} to {}\"><span>{} → {}</span>",
            from,
            to,
            from,
            to
        );
        let toggle = if link.up { Intervention::Cut(from, to) } else { Intervention::Mend(from, to) };
        Button::new(toggle, "cut").pressed(!link.up).write(html);
        for fault in LinkFault::ALL {
            Button::new(Intervention::Trouble(from, to, fault), fault.name())
                .pressed(link.has(fault))
                .write(html);
        }
        put!(html, "</div>");
    }
}

fn message_actions(player: &Player, html: &mut Html, message: MessageId) {
    let Some(words) = player.run.message(message) else {
        return put!(html, "<p class=\"hint\">That message is no longer in flight.</p>");
    };
    put!(html, "<p class=\"hint\"><strong>{}</strong></p>", words);
    button(html, Intervention::Drop(message), "Drop");
    button(html, Intervention::Deliver(message), "Deliver now");
    button(html, Intervention::Duplicate(message), "Duplicate");
    if player.run.scheduler().is_held(message) {
        button(html, Intervention::Release(Some(message)), "Release");
    } else {
        button(html, Intervention::Hold(Some(message)), "Delay");
    }
    let Some((_, to)) = player.run.cluster().flight(message) else { return };
    let row = player.run.scheduler().arrivals(to);
    let Some(place) = row.iter().position(|&id| id == message) else { return };
    for (label, neighbor) in [("Move earlier", place.checked_sub(1)), ("Move later", Some(place + 1))] {
        let neighbor = neighbor.and_then(|place| row.get(place));
        let swap = Intervention::Swap(message, neighbor.copied().unwrap_or(message));
        Button::new(swap, label).enabled(neighbor.is_some()).write(html);
    }
}
