//! The toolbar of faults and requests. The set of buttons is fixed for a run, and a tool that doesn't apply is
//! disabled, so no button ever moves.

use super::controls::{Button, choice};
use super::{comparison, selection};
use crate::lesson::FaultTool;
use crate::names::listed;
use crate::player::command::{Action, Command, General, Toggle, Transport};
use crate::player::outline::solution;
use crate::player::playback::SPEEDS;
use crate::player::refusals::{NO_NODE_ACCEPTS, nodes_accepting, request_label};
use crate::player::tools::{FAULTS, Tool};
use crate::player::{Player, Selection};
use crate::put;
use crate::sim::{CommandId, Intervention, NodeId};
use crate::view::Html;

/// The maximum number of nodes that a hint names if all of them accept a request.
const NAMED_MAX: usize = 3;
const HEAL: &str = "M12 5v14M5 12h14";
const UNDO: &str = "M9 4L4 9l5 5M4 9h10a5 5 0 0 1 0 11h-3";
const MORE: &str = "M4 12h1m6.5 0h1m6.5 0h1";

pub(in crate::player) fn tools(player: &Player, html: &mut Html) {
    options(player, html);
    if has_tools(player) {
        put!(html, "<p class=\"hint\" role=\"status\">{}</p>", hint(player));
        put!(html, "<div class=\"toolbar\" role=\"group\" aria-label=\"Faults and requests\">");
        requests(player, html);
        faults(player, html);
        put!(html, "</div>");
        selection::actions(player, html);
    }
}

/// Whether the tools are shown. In a guided run, they appear when the reader selects something.
fn has_tools(player: &Player) -> bool {
    let has_target = player.input.selection != Selection::None && !player.is_choosing();
    player.page.is_live
        && (player.panels.lab || player.is_in_control() || has_target || player.input.tool.is_some())
}

/// Writes the mode's options, and the controls of an open comparison.
fn options(player: &Player, html: &mut Html) {
    let mut options = Html::new();
    player.presenter().options(player, &mut options);
    if let Some(comparison) = &player.comparison {
        comparison::controls(player, comparison, &mut options);
    }
    if !options.as_str().is_empty() {
        put!(html, "<div class=\"options\">");
        html.add(&options);
        put!(html, "</div>");
    }
}

/// A hint about what the reader can do next.
fn hint(player: &Player) -> String {
    let is_playing = player.playback.is_playing;
    match player.input.tool {
        Some(Tool::Request(request)) => return request_hint(player, request),
        Some(tool) if tool.targets_messages() && is_playing => {
            "Waiting for a message between connected nodes…"
        }
        Some(tool) if tool.targets_messages() && player.selectable_messages().is_empty() => {
            match player.run.next_at() {
                Some(_) => "Select Play. The run pauses at the next message.",
                None => "No message is in flight. Send a request first.",
            }
        }
        Some(Tool::Fault(fault)) => fault.info().prompt,
        None if player.is_mission_complete() => "",
        None if player.run.mission().is_some() && !is_playing => {
            "Paused. Use a tool, then select Play or Step."
        }
        None if player.run.mission().is_some() || player.panels.lab => "",
        None if player.is_free() && !player.is_running() => "Paused. Arrange your faults, then select Play.",
        None => match player.selected_node() {
            Some(id) => return format!("The tools apply to {id}."),
            None => "Choose a tool, or draw a line to separate nodes.",
        },
    }
    .to_owned()
}

/// Says that a request is waiting for a node, and names the nodes that accept it.
fn request_hint(player: &Player, request: CommandId) -> String {
    let able = nodes_accepting(&player.run, request);
    let Some(label) = able.first().and_then(|id| request_label(&player.run, *id, request)) else {
        return NO_NODE_ACCEPTS.to_owned();
    };
    let role = if able.iter().all(|id| id.is_client()) { "client" } else { "target" };
    let nodes = if able.len() > NAMED_MAX && able.len() == player.run.roster().len() {
        "any node".to_owned()
    } else {
        listed(able.iter().map(NodeId::to_string).collect(), "or")
    };
    format!("“{label}” needs a {role}: select {nodes} in the picture.")
}

/// Writes the buttons for the demo's main requests, and the time controls.
fn requests(player: &Player, html: &mut Html) {
    put!(html, "<div class=\"requests\">");
    for (request, label) in &player.outline().requests {
        request_button(player, *request, label, html);
    }
    put!(html, "</div><div class=\"time\">");
    let wait =
        Button { title: "Advance simulated time by one second", ..Button::new(Transport::Pass, "Wait 1 s") };
    wait.enabled(player.run.next_at().is_some()).write(html);
    if player.panels.lab || player.run.mission().is_none() {
        put!(
            html,
            "<select class=\"speed\" data-do=\"{}\" aria-label=\"Speed\" title=\"Speed\">",
            Command::from(Transport::Speed)
        );
        for (index, (_, label)) in SPEEDS.iter().enumerate() {
            choice(html, &index, index == player.playback.speed, label);
        }
        put!(html, "</select>");
    }
    put!(html, "</div>");
}

fn request_button(player: &Player, request: CommandId, label: &str, html: &mut Html) {
    let able = nodes_accepting(&player.run, request);
    let target = player.selected_node().filter(|id| able.contains(id));
    // Look up the label again, because it can depend on the target node and its state.
    let current = target.or(able.first().copied()).and_then(|id| request_label(&player.run, id, request));
    let spoken = &target.map(|id| id.to_string()).unwrap_or_default();
    Button { spoken, ..Button::new(Action::PickRequest(request), current.as_deref().unwrap_or(label)) }
        .pressed(player.input.tool == Some(Tool::Request(request)))
        .enabled(
            !able.is_empty() && target.is_none_or(|id| player.run.is_up(id) && !player.run.is_paused(id)),
        )
        .write(html);
}

/// The faults that have a toolbar button: the demo's main ones or, in a mission, Crash, Partition, and those that the
/// solution needs.
pub(super) fn offered_faults(player: &Player) -> Vec<FaultTool> {
    let mut tools = match player.run.mission() {
        Some(_) => vec![FaultTool::Crash, FaultTool::Partition],
        None => player.figure.main_faults().to_vec(),
    };
    tools.extend(solution(&player.run).iter().filter_map(|action| FaultTool::causing(action.what)));
    FAULTS.iter().map(|fault| fault.tool).filter(|tool| tools.contains(tool)).collect()
}

fn faults(player: &Player, html: &mut Html) {
    put!(html, "<div class=\"faults\">");
    for fault in offered_faults(player) {
        let target = player.selected_node().filter(|_| !Tool::Fault(fault).targets_messages());
        let label = target.map_or(fault.info().label, |id| fault.on_node(&player.run, id).1);
        let spoken = &target.map(|id| id.to_string()).unwrap_or_default();
        let button =
            Button { icon: fault.info().icon, spoken, ..Button::new(Action::PickFault(fault), label) };
        button.pressed(player.input.tool == Some(Tool::Fault(fault))).write(html);
    }
    let is_broken = player.run.links().any_broken();
    Button { icon: HEAL, ..Button::new(Intervention::Heal, "Heal") }.enabled(is_broken).write(html);
    Button { icon: UNDO, ..Button::new(General::Undo, "Undo") }.enabled(player.can_undo()).write(html);
    Button { icon: MORE, ..Button::new(Toggle::More, "More") }.expanded(player.panels.more).write(html);
    put!(html, "</div>");
}
