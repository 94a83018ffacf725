//! The menus. One opens at the pointer for a node, a link, or a message, and another holds what doesn't fit in the bar.

use super::controls::{Button, button, choice};
use super::node_actions::{CLOCK_OFFSET, CLOCK_RATE, Group, NodeAction};
use super::{View, activity, shortcuts};
use crate::lesson::FaultTool;
use crate::names::capital;
use crate::player::clock::{SPEEDS, SelectableMessage, selectable_messages};
use crate::player::input::command::{Action, Command, Select, Toggle, Transport};
use crate::player::input::{Menu, Selection};
use crate::player::link::solution;
use crate::player::session::Phase;
use crate::put;
use crate::sim::{Intervention, LinkFault, MessageId, NodeId};
use crate::view::Html;

/// The maximum number of messages that a menu lists.
const MESSAGES_MAX: usize = 24;
/// The maximum number of requests in a node's short menu. If it has more, only its main ones are listed.
const REQUESTS_MAX: usize = 4;
/// The rates that a clock can be set to, in percent.
const RATES: [u16; 5] = [50, 90, 100, 110, 200];

struct Heading {
    /// The command of the element that the menu belongs to, beside which the page places it.
    anchor: Command<'static>,
    title: String,
}

/// Writes the open menu, if there is one.
pub(super) fn menu(view: &View<'_>, html: &mut Html) {
    let Some(menu) = view.input.menu else { return };
    // A node, a link, and a message each have a short menu, and a full one behind “More…”.
    let is_full_menu = menu == Menu::AllActions || view.is_lab;

    let mut items = Html::new();
    let Heading { anchor, title } = write_items(view, menu, is_full_menu, &mut items);

    // With another key, the full menu is a new element, which takes the focus.
    put!(
        html,
        "<div class=\"menu\" role=\"dialog\" tabindex=\"-1\" aria-label=\"{}\" data-key=\"{} {}\" data-anchor=\"{}\"><p>{}</p>",
        title,
        anchor,
        is_full_menu,
        anchor,
        title
    );
    html.add(&items);

    if menu == Menu::Selection && !is_full_menu && !items.as_str().is_empty() {
        button(html, Select::AllActions, "More…");
    }
    Button { class: "close", aria: ("aria-label", "Close the menu"), ..Button::new(Select::Nothing, "×") }
        .write(html);
    put!(html, "</div>");
}

/// Writes the items of a menu, and returns its heading.
fn write_items(view: &View<'_>, menu: Menu, is_full_menu: bool, html: &mut Html) -> Heading {
    // The first three menus don't depend on the selection. The others always open with one.
    match (menu, view.input.selection) {
        (Menu::Stack(from, to), _) => {
            release_link_button(view, html, (from, to));
            message_buttons(view, html, &|sender, receiver| (sender, receiver) == (from, to));
            Heading {
                anchor: Select::Stack(from, to).into(),
                title: format!("In flight from {from} to {to}"),
            }
        }
        (Menu::Shortcuts, _) => {
            put!(html, "<dl tabindex=\"0\">");
            shortcuts::entries(html);
            put!(html, "</dl>");
            Heading { anchor: Toggle::Shortcuts.into(), title: "Keyboard shortcuts".to_owned() }
        }
        (Menu::More, _) | (_, Selection::None) => {
            more_controls(view, html);
            Heading { anchor: Toggle::More.into(), title: "More controls".to_owned() }
        }
        (_, Selection::Node(id)) => {
            node_actions(view, html, id, is_full_menu);
            Heading { anchor: Action::PickNode(id).into(), title: capital(view.names.of(id)) }
        }
        (_, Selection::Link(a, b)) => {
            link_actions(view, html, (a, b), is_full_menu);
            // The scene names a link by its ends in order.
            let anchor = Select::Link(a.min(b), a.max(b)).into();
            Heading { anchor, title: format!("Link between {a} and {b}") }
        }
        (_, Selection::Message(id)) => {
            let anchor = Action::PickMessage(id).into();
            let Some(title) = view.run.message(id) else {
                return Heading { anchor, title: "That message is no longer in flight.".to_owned() };
            };
            message_actions(view, html, id, is_full_menu);
            Heading { anchor, title }
        }
    }
}

/// Writes a button for each wanted message in flight, because in the scene they are small, moving, and out of the
/// keyboard's reach.
pub(super) fn message_buttons(view: &View<'_>, html: &mut Html, is_wanted: &dyn Fn(NodeId, NodeId) -> bool) {
    let mut messages = selectable_messages(view.run);
    messages.retain(|message| is_wanted(message.from, message.to));
    // Periodic traffic comes last, and is the first to be omitted. Its newest messages have the latest state, so they lead it.
    let rank = |message: &SelectableMessage| {
        if message.is_worth_stopping_for { 0 } else { usize::MAX - message.id.index() }
    };
    let messages = crate::order::in_order(messages, rank);
    for message in messages.iter().take(MESSAGES_MAX) {
        button(html, Action::PickMessage(message.id), &message_label(view, message));
    }
    if messages.len() > MESSAGES_MAX {
        put!(
            html,
            "<p>To see the other {} messages, select a link and then More…</p>",
            messages.len() - MESSAGES_MAX
        );
    }
}

/// The label that a message has in the scene, or else its description.
fn message_label(view: &View<'_>, &SelectableMessage { id, from, to, .. }: &SelectableMessage) -> String {
    match view.run.flights().get(id.index()) {
        Some(flight) if !flight.mark.label.is_empty() => format!("{from} → {to}: {}", flight.mark.label),
        _ => view.run.message(id).unwrap_or_default(),
    }
}

/// Whether a fault is in the short menus: it is one of the demo's main faults, or the mission's solution needs it.
fn is_main(view: &View<'_>, fault: FaultTool) -> bool {
    view.figure.main_faults().contains(&fault)
        || solution(view.run).iter().any(|action| FaultTool::causing(action.what) == Some(fault))
}

/// Whether the links can only delay messages, so that the menus omit their other faults.
fn has_fifo_links(view: &View<'_>) -> bool {
    view.run.cluster().has_fifo_links()
}

/// Writes the items of the More menu.
fn more_controls(view: &View<'_>, html: &mut Html) {
    // The Lab's bar shows all of its controls, so none of them moves here.
    if !view.is_lab {
        if view.phase == Phase::Free {
            activity::main_option_in_menu(view, html);
        }
        activity::bar(view).write_menu_items(view, html);
        // A lesson offers faults and speeds only in the Lab.
        if !view.phase.is_in_control() {
            return;
        }
    }

    put!(html, "<label>Speed <select class=\"speed\" data-do=\"{}\">", Command::from(Transport::Speed));
    for (index, speed) in SPEEDS.iter().enumerate() {
        choice(html, &index, index == view.clock.speed, speed.label);
    }
    put!(html, "</select></label>");
    activity::more_controls(view, html);
    button(html, Action::PickFault(FaultTool::Partition), "Draw a partition");
    for (fault, label) in [
        (FaultTool::Drop, "Drop the next message"),
        (FaultTool::Delay, "Delay the next message"),
        (FaultTool::Duplicate, "Duplicate the next message"),
    ] {
        if is_main(view, fault) && (fault == FaultTool::Delay || !has_fifo_links(view)) {
            button(html, Action::PickFault(fault), label);
        }
    }
    if !selectable_messages(view.run).is_empty() {
        put!(html, "<p>Messages in flight</p>");
        message_buttons(view, html, &|_, _| true);
    }
}

fn node_actions(view: &View<'_>, html: &mut Html, id: NodeId, is_full_menu: bool) {
    if view.run.cluster().has_unsynced_writes(id) {
        put!(html, "<p>Has unsynced writes that a power failure would lose</p>");
    }

    let actions = view.node_actions(id);
    let request_count = actions.iter().filter(|action| matches!(action.group, Group::Request(_))).count();
    for action in &actions {
        if is_listed(view, id, action.group, request_count, is_full_menu) {
            let class = if matches!(action.group, Group::Request(_)) { "request" } else { "" };
            let button = Button::new(action.command, &action.label);
            Button { class, ..button }.enabled(action.is_enabled).write(html);
        }
    }

    if is_full_menu || needs_rare_faults(view) {
        clock_actions(view, html, id, &actions);
    }
    if is_full_menu {
        put!(html, "<div class=\"row\" role=\"group\" aria-label=\"Links\"><span>Link to</span>");
        for other in view.nodes().filter(|other| *other != id) {
            button(html, Select::Link(id, other), &other.to_string());
        }
        put!(html, "</div>");
    }
}

/// Whether a node's menu lists this kind of action. `request_count` is the number of requests that the node accepts.
fn is_listed(view: &View<'_>, id: NodeId, group: Group, request_count: usize, is_full_menu: bool) -> bool {
    match group {
        // These have their own row.
        Group::ClockOffset => false,
        _ if is_full_menu => true,
        Group::Request(_) if request_count <= REQUESTS_MAX => true,
        Group::Request(request) => view.session.outline().requests.iter().any(|(main, _)| *main == request),
        Group::Fault(FaultTool::Crash) | Group::Network => true,
        // For a paused node, this is the Resume button.
        Group::Fault(FaultTool::Pause) if view.run.is_paused(id) => true,
        Group::Fault(fault) => is_main(view, fault),
        Group::Disk => needs_rare_faults(view),
    }
}

/// Whether the mission's solution has a fault of a clock or a disk.
fn needs_rare_faults(view: &View<'_>) -> bool {
    use Intervention::{Rate, Skew, Wipe};
    solution(view.run).iter().any(|action| matches!(action.what, Rate(..) | Skew(..) | Wipe(_)))
}

fn clock_actions(view: &View<'_>, html: &mut Html, id: NodeId, actions: &[NodeAction]) {
    put!(html, "<label>{} <select data-do=\"{}\">", CLOCK_RATE, Command::from(Action::Rate(id)));
    for percent in RATES {
        choice(html, &percent, percent == view.run.scheduler().clock(id).rate(), &format!("{percent}%"));
    }
    put!(
        html,
        "</select></label><div class=\"row\" role=\"group\" aria-label=\"Adjust the clock\"><span>{}</span>",
        CLOCK_OFFSET
    );
    for action in actions.iter().filter(|action| action.group == Group::ClockOffset) {
        button(html, action.command, &action.label);
    }
    put!(html, "</div>");
}

fn link_actions(view: &View<'_>, html: &mut Html, (a, b): (NodeId, NodeId), is_full_menu: bool) {
    let links = view.run.links();
    if links.get(a, b).up || links.get(b, a).up {
        button(html, Action::CutLink(a, b), "Cut link");
    } else {
        button(html, Action::RestoreLink(a, b), "Restore link");
    }
    release_link_button(view, html, (a, b));
    release_link_button(view, html, (b, a));
    if !is_full_menu {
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
            // A FIFO link never loses, duplicates or reorders a message.
            if fault != LinkFault::Slow && has_fifo_links(view) {
                continue;
            }
            Button::new(Intervention::Trouble(from, to, fault), fault.name())
                .pressed(link.has(fault))
                .write(html);
        }
        put!(html, "</div>");
    }

    message_buttons(view, html, &|from, to| [(a, b), (b, a)].contains(&(from, to)));
}

/// Writes the button that ends the hold on a link, if it is held.
fn release_link_button(view: &View<'_>, html: &mut Html, (from, to): (NodeId, NodeId)) {
    if view.run.links().get(from, to).is_held {
        button(html, Intervention::ReleaseLink(from, to), &format!("Stop delaying {from} → {to}"));
    }
}

fn message_actions(view: &View<'_>, html: &mut Html, message: MessageId, is_full_menu: bool) {
    let Some((from, to)) = view.run.cluster().flight(message) else { return };
    if !has_fifo_links(view) {
        button(html, Intervention::Drop(message), "Drop");
    }
    if view.run.scheduler().is_held(message) {
        button(html, Intervention::Release(Some(message)), "Release");
    } else {
        button(html, Intervention::Hold(Some(message)), "Delay");
    }
    release_link_button(view, html, (from, to));
    if !has_fifo_links(view) {
        button(html, Intervention::Duplicate(message), "Duplicate");
    }
    if !is_full_menu {
        return;
    }
    button(html, Intervention::Deliver(message), "Deliver now");

    // A message moves by swapping places with its neighbor in the receiver's order of arrival.
    let row = view.run.scheduler().arrivals(to);
    let Some(place) = row.iter().position(|&id| id == message) else { return };
    for (label, neighbor) in [("Move earlier", place.checked_sub(1)), ("Move later", Some(place + 1))] {
        let neighbor = neighbor.and_then(|place| row.get(place));
        // At either end, the button is disabled, so its command is only a placeholder.
        let swap = Intervention::Swap(message, neighbor.copied().unwrap_or(message));
        Button::new(swap, label).enabled(neighbor.is_some()).write(html);
    }
}
