//! The menus. One opens at the pointer for a node, a link, or a message, and another holds what doesn't fit in the bar.

use super::controls::{Button, button, choice};
use super::shortcuts;
use crate::lesson::FaultTool;
use crate::names::capital;
use crate::player::command::{Action, Command, Select, Toggle, Transport};
use crate::player::outline::solution;
use crate::player::playback::SPEEDS;
use crate::player::{Menu, Player, Selection};
use crate::put;
use crate::scene::Arrangement;
use crate::sim::{Intervention, LinkFault, MessageId, NodeId};
use crate::view::Html;

/// The maximum number of messages that a menu lists.
const MESSAGES_MAX: usize = 24;
/// The maximum number of requests in a node's short menu. If it has more, only its main ones are listed.
const REQUESTS_MAX: usize = 4;
/// The rates that a clock can be set to, in percent.
const RATES: [u16; 5] = [50, 90, 100, 110, 200];
/// The offsets that can be added to a clock, in milliseconds, and their labels.
const SKEWS: [(i32, &str); 4] = [(-300, "−300 ms"), (-30, "−30 ms"), (30, "+30 ms"), (300, "+300 ms")];

/// Writes the open menu, if there is one. `data-anchor` is the command of the element that it belongs to.
pub(super) fn menu(player: &Player, html: &mut Html) {
    let Some(menu) = player.input.menu else { return };
    let (mut items, is_complete) = (Html::new(), menu == Menu::AllActions || player.panels.lab);
    let (anchor, title): (Command<'_>, String) = match (menu, player.input.selection) {
        (Menu::Stack(from, to), _) => {
            message_buttons(player, &mut items, &|sender, receiver| (sender, receiver) == (from, to));
            (Select::Stack(from, to).into(), format!("In flight from {from} to {to}"))
        }
        (Menu::Shortcuts, _) => {
            put!(items, "<dl tabindex=\"0\">");
            shortcuts::entries(&mut items);
            put!(items, "</dl>");
            (Toggle::Shortcuts.into(), "Keyboard shortcuts".to_owned())
        }
        (Menu::More, _) | (_, Selection::None) => {
            more_controls(player, &mut items);
            (Toggle::More.into(), "More controls".to_owned())
        }
        (_, Selection::Node(id)) => {
            node_actions(player, &mut items, id, is_complete);
            (Action::PickNode(id).into(), capital(player.figure.names().of(id)))
        }
        (_, Selection::Link(a, b)) => {
            link_actions(player, &mut items, (a, b), is_complete);
            (Select::Link(a.min(b), a.max(b)).into(), format!("Link between {a} and {b}"))
        }
        (_, Selection::Message(id)) => {
            let title =
                player.run.message(id).inspect(|_| message_actions(player, &mut items, id, is_complete));
            (
                Action::PickMessage(id).into(),
                title.unwrap_or_else(|| "That message is no longer in flight.".to_owned()),
            )
        }
    };
    put!(
        html,
        "<div class=\"menu\" role=\"dialog\" tabindex=\"-1\" aria-label=\"{}\" data-key=\"{} {}\" data-anchor=\"{}\"><p>{}</p>",
        title,
        anchor,
        is_complete,
        anchor,
        title
    );
    html.add(&items);
    if menu == Menu::Selection && !is_complete && !items.as_str().is_empty() {
        button(html, Select::AllActions, "More…");
    }
    Button { class: "close", aria: ("aria-label", "Close the menu"), ..Button::new(Select::Nothing, "×") }
        .write(html);
    put!(html, "</div>");
}

/// Writes a button for each wanted message in flight, because in the scene they are small, moving, and out of the
/// keyboard's reach.
pub(super) fn message_buttons(player: &Player, html: &mut Html, is_wanted: &dyn Fn(NodeId, NodeId) -> bool) {
    let mut messages = player.selectable_messages();
    messages.retain(|(_, from, to)| is_wanted(*from, *to));
    let messages = crate::order::in_order(messages, |(id, ..)| !player.is_worth_stopping_for(*id));
    for (id, from, to) in messages.iter().take(MESSAGES_MAX) {
        let label = player.run.flights().get(id.index()).map_or("", |flight| &flight.mark.label);
        let label = if label.is_empty() {
            player.run.message(*id)
        } else {
            Some(format!("{from} → {to}: {label}"))
        };
        button(html, Action::PickMessage(*id), &label.unwrap_or_default());
    }
    if messages.len() > MESSAGES_MAX {
        put!(
            html,
            "<p>To see the other {} messages, select a link and then More…</p>",
            messages.len() - MESSAGES_MAX
        );
    }
}

/// Whether a fault is in the short menus: it is one of the demo's main faults, or the mission's solution needs it.
fn is_main(player: &Player, fault: FaultTool) -> bool {
    player.figure.main_faults().contains(&fault)
        || solution(&player.run).iter().any(|action| FaultTool::causing(action.what) == Some(fault))
}

fn more_controls(player: &Player, html: &mut Html) {
    if !player.panels.lab {
        put!(html, "<div class=\"overflow\">");
        player.presenter().overflow(player, html);
        put!(html, "</div>");
    }

    put!(html, "<label>Speed <select class=\"speed\" data-do=\"{}\">", Command::from(Transport::Speed));
    for (index, (_, label)) in SPEEDS.iter().enumerate() {
        choice(html, &index, index == player.playback.speed, label);
    }
    put!(html, "</select></label>");
    player.presenter().more_controls(player, html);
    button(html, Action::PickFault(FaultTool::Partition), "Draw a partition");
    for (fault, label) in [
        (FaultTool::Drop, "Drop the next message"),
        (FaultTool::Delay, "Delay the next message"),
        (FaultTool::Duplicate, "Duplicate the next message"),
    ] {
        if is_main(player, fault) {
            button(html, Action::PickFault(fault), label);
        }
    }
    if !player.selectable_messages().is_empty() {
        put!(html, "<p>Messages in flight</p>");
        message_buttons(player, html, &|_, _| true);
    }
}

fn node_actions(player: &Player, html: &mut Html, id: NodeId, is_complete: bool) {
    let run = &player.run;
    let (is_up, is_paused) = (run.is_up(id), run.is_paused(id));
    if run.cluster().has_unsynced_writes(id) {
        put!(html, "<p>Has unsynced writes that a power failure would lose</p>");
    }
    let requests = if is_up && !is_paused { run.requests(id) } else { Vec::new() };
    for (request, label) in &requests {
        let is_main = player.outline().requests.iter().any(|(main, _)| main == request);
        if is_complete || is_main || requests.len() <= REQUESTS_MAX {
            Button { class: "request", ..Button::new(Action::Request(id, *request), label) }.write(html);
        }
    }
    for (fault, is_listed) in [
        (FaultTool::Crash, true),
        (FaultTool::Pause, is_paused || is_up && (is_complete || is_main(player, FaultTool::Pause))),
        (FaultTool::PowerFailure, is_up && (is_complete || is_main(player, FaultTool::PowerFailure))),
        (FaultTool::Timeout, is_up && !is_paused && (is_complete || is_main(player, FaultTool::Timeout))),
    ] {
        if let ((Some(what), label), true) = (fault.on_node(run, id), is_listed) {
            button(html, what, label);
        }
    }
    if run.view.is_offline(run.links(), id) {
        button(html, Action::ToggleOnline(id), "Reconnect");
    } else {
        if let Some(client) = own_client(player, id) {
            button(html, Action::IsolateWith(id, client), &format!("Isolate with {client}"));
        }
        button(html, Action::Isolate(id), "Isolate");
        if let Some(other) = player.other_side(id).first() {
            button(html, Action::SwitchSides(id), &format!("Move to {other}’s side"));
        }
    }
    let is_rare =
        |what| matches!(what, Intervention::Rate(..) | Intervention::Skew(..) | Intervention::Wipe(_));
    if is_complete || solution(run).iter().any(|action| is_rare(action.what)) {
        disk_and_clock_actions(player, html, id);
    }
    if is_complete {
        put!(html, "<div class=\"row\" role=\"group\" aria-label=\"Links\"><span>Link to</span>");
        for other in player.nodes().filter(|other| *other != id) {
            button(html, Select::Link(id, other), &other.to_string());
        }
        put!(html, "</div>");
    }
}

/// The one client among several that is wired only to this server. Isolating the server alone would leave it without requests.
fn own_client(player: &Player, server: NodeId) -> Option<NodeId> {
    let wires = player.run.layout(player.playback.cursor, Arrangement::Wide)?.wires;
    let is_own = |client: &NodeId| {
        let mut ends = wires.iter().filter(|(a, b)| a == client || b == client).peekable();
        ends.peek().is_some() && ends.all(|(a, b)| *a == server || *b == server)
    };
    let clients = player.nodes().filter(|id| id.is_client() && *id != server);
    let (own, others): (Vec<_>, Vec<_>) = clients.partition(is_own);
    own.first().copied().filter(|_| own.len() == 1 && !others.is_empty() && !server.is_client())
}

fn disk_and_clock_actions(player: &Player, html: &mut Html, id: NodeId) {
    // Clients can't be wiped: a client that forgot its serial numbers would get old responses to new requests.
    if !id.is_client() {
        Button::new(Intervention::Wipe(id), "Wipe disk").enabled(!player.run.is_up(id)).write(html);
    }
    put!(html, "<label>Clock rate <select data-do=\"{}\">", Command::from(Action::Rate(id)));
    for percent in RATES {
        choice(html, &percent, percent == player.run.scheduler().clock(id).rate(), &format!("{percent}%"));
    }
    put!(
        html,
        "</select></label><div class=\"row\" role=\"group\" aria-label=\"Adjust the clock\"><span>Move the clock</span>"
    );
    for (offset, label) in SKEWS {
        button(html, Intervention::Skew(id, offset), label);
    }
    put!(html, "</div>");
}

fn link_actions(player: &Player, html: &mut Html, (a, b): (NodeId, NodeId), is_complete: bool) {
    let links = player.run.links();
    if links.get(a, b).up || links.get(b, a).up {
        button(html, Action::CutLink(a, b), "Cut link");
    } else {
        button(html, Action::RestoreLink(a, b), "Restore link");
    }
    if !is_complete {
        return;
    }
    for (from, to) in [(a, b), (b, a)] {
        let link = links.get(from, to);
        put!(
            html,
            "<div class=\"row\" role=\"group\" aria-label=\"{} to {}\"><span>{} → {}</span>",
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
    message_buttons(player, html, &|from, to| [(a, b), (b, a)].contains(&(from, to)));
}

fn message_actions(player: &Player, html: &mut Html, message: MessageId, is_complete: bool) {
    button(html, Intervention::Drop(message), "Drop");
    if player.run.scheduler().is_held(message) {
        button(html, Intervention::Release(Some(message)), "Release");
    } else {
        button(html, Intervention::Hold(Some(message)), "Delay");
    }
    button(html, Intervention::Duplicate(message), "Duplicate");
    if !is_complete {
        return;
    }
    button(html, Intervention::Deliver(message), "Deliver now");
    let Some((_, to)) = player.run.cluster().flight(message) else { return };
    let row = player.run.scheduler().arrivals(to);
    let Some(place) = row.iter().position(|&id| id == message) else { return };
    for (label, neighbor) in [("Move earlier", place.checked_sub(1)), ("Move later", Some(place + 1))] {
        let neighbor = neighbor.and_then(|place| row.get(place));
        let swap = Intervention::Swap(message, neighbor.copied().unwrap_or(message));
        Button::new(swap, label).enabled(neighbor.is_some()).write(html);
    }
}
