//! The toolbar of faults and requests. The set of buttons is fixed for a run, and a tool that doesn't apply is
//! disabled, so no button ever moves.

use super::controls::{Button, choice, field, setting};
use super::{comparison, legend, selection};
use crate::names::listed;
use crate::player::mode::Phase;
use crate::player::playback::SPEEDS;
use crate::player::refusals::NO_NODE_ACCEPTS;
use crate::player::tools::{FAULTS, Fault, Tool};
use crate::player::{Player, Selection};
use crate::put;
use crate::sim::{CommandId, NodeId};
use crate::view::Html;

/// The maximum number of nodes that a hint names if all of them accept a request.
const NAMED_MAX: usize = 3;
const HEAL: &str = "M12 5v14M5 12h14";
const UNDO: &str = "M9 4L4 9l5 5M4 9h10a5 5 0 0 1 0 11h-3";
const MORE: &str = "M4 12h1m6.5 0h1m6.5 0h1";

pub(super) fn tools(player: &Player, html: &mut Html) {
    options(player, html);
    if has_tools(player) {
        put!(html, "<p class=\"hint\" role=\"status\">{}</p>", hint(player));
        put!(html, "<div class=\"toolbar\" role=\"group\" aria-label=\"Faults and requests\">");
        requests(player, html);
        faults(player, html);
        put!(html, "</div>");
        selection::actions(player, html);
    }
    legend::legend(player, html);
}

/// Whether the tools are shown. In a guided run, they appear when the reader selects something.
fn has_tools(player: &Player) -> bool {
    let has_target = player.input.selection != Selection::None && !player.is_choosing();
    let is_in_control = matches!(player.phase(), Phase::Free | Phase::Mission);
    player.page.is_live && (player.panels.lab || is_in_control || has_target || player.input.tool.is_some())
}

/// Writes the options that a mission needs (or the main option in free play), and the comparison controls.
fn options(player: &Player, html: &mut Html) {
    let (is_live, mut options) = (player.page.is_live, Html::new());
    if let Some(mission) = player.run.mission().filter(|_| is_live) {
        for spec in player.figure.options().iter().filter(|spec| mission.solution.sets(spec.name)) {
            setting(player, &mut options, spec);
        }
    }
    let main = player.main_option().filter(|_| player.is_free());
    if let Some(spec) = main {
        put!(
            options,
            "<label class=\"option\" data-key=\"main\" title=\"{}\"><span>{}</span>",
            spec.summary,
            player.label(spec.name)
        );
        field(player, &mut options, spec, player.run.values().get(spec.name), "vary");
        put!(options, "</label>");
    }
    if let Some(comparison) = &player.comparison {
        comparison::controls(player, comparison, &mut options);
    }
    let toggle = match main {
        _ if player.comparison.is_some() => Some(("beside".to_owned(), "Close", "comparison")),
        Some(spec) => {
            let name = player.figure.compared_option(player.run.values()).unwrap_or(spec.name);
            Some((format!("compare:{name}"), "Compare", ""))
        }
        None => None,
    };
    if let Some((command, label, spoken)) = toggle {
        Button { class: "versus", key: "compare", spoken, ..Button::new(&command, label) }
            .write(is_live, &mut options);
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
        Some(tool) => FAULTS.iter().find(|fault| fault.tool == tool).map_or("", |fault| fault.prompt),
        None if player.is_mission_complete() => "",
        None if player.run.mission().is_some() && !is_playing => {
            "Paused. Use a tool, then select Play or Step."
        }
        None if player.run.mission().is_some() || player.panels.lab => "",
        None if player.is_free() && !player.is_running() => "Paused. Arrange your faults, then select Play.",
        None => match player.selected_node() {
            Some(id) => return format!("The tools apply to {id}."),
            None => "Choose a tool, or drag across links to cut them.",
        },
    }
    .to_owned()
}

/// Says that a request is waiting for a node, and names the nodes that accept it.
fn request_hint(player: &Player, request: CommandId) -> String {
    let able = player.nodes_accepting(request);
    let Some(label) = player.request_label(request) else { return NO_NODE_ACCEPTS.to_owned() };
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
    let (title, is_disabled) = ("Advance simulated time by one second", player.run.next_at().is_none());
    Button { title, is_disabled, ..Button::new("pass", "Wait 1 s") }.write(true, html);
    if player.panels.lab || player.run.mission().is_none() {
        put!(html, "<select class=\"speed\" data-do=\"speed\" aria-label=\"Speed\" title=\"Speed\">");
        for (index, (_, label)) in SPEEDS.iter().enumerate() {
            choice(html, &index, index == player.playback.speed, label);
        }
        put!(html, "</select>");
    }
    put!(html, "</div>");
}

fn request_button(player: &Player, request: CommandId, label: &str, html: &mut Html) {
    let able = player.nodes_accepting(request);
    let target = player.selected_node().filter(|id| able.contains(id));
    // Look up the label again, because it can depend on the target node and its state.
    let offered = target.or(able.first().copied()).map(|id| player.run.requests(id)).unwrap_or_default();
    let label = offered.iter().find(|(known, _)| *known == request).map_or(label, |(_, label)| label);
    Button {
        spoken: &target.map(|id| id.to_string()).unwrap_or_default(),
        pressed: Some(player.input.tool == Some(Tool::Request(request))),
        is_disabled: able.is_empty()
            || target.is_some_and(|id| !player.run.is_up(id) || player.run.is_paused(id)),
        ..Button::new(&format!("tool:ask:{request}"), label)
    }
    .write(true, html);
}

/// Returns the faults that have a toolbar button: Crash, Partition, and either Drop message or, in a mission, the
/// faults that the solution needs.
pub(super) fn offered_faults(player: &Player) -> Vec<&'static Fault> {
    let mut tools = vec![Tool::Crash, Tool::Cut];
    tools.extend(player.solution().iter().filter_map(|action| Tool::causing(action.what)));
    tools.extend(player.run.mission().is_none().then_some(Tool::Drop));
    FAULTS.iter().filter(|fault| tools.contains(&fault.tool)).collect()
}

fn faults(player: &Player, html: &mut Html) {
    put!(html, "<div class=\"faults\">");
    for fault in offered_faults(player) {
        let target = player.selected_node().filter(|_| !fault.tool.targets_messages());
        let label = match (fault.tool, target) {
            (Tool::Crash, Some(id)) if !player.run.is_up(id) => "Restart",
            (Tool::Pause, Some(id)) if player.run.is_paused(id) => "Resume node",
            _ => fault.label,
        };
        Button {
            icon: fault.icon,
            spoken: &target.map(|id| id.to_string()).unwrap_or_default(),
            pressed: Some(player.input.tool == Some(fault.tool)),
            ..Button::new(&format!("tool:{}", fault.name), label)
        }
        .write(true, html);
    }
    let is_healthy = !player.run.links().any_broken();
    Button { icon: HEAL, is_disabled: is_healthy, ..Button::new("heal", "Heal") }.write(true, html);
    Button { icon: UNDO, is_disabled: !player.can_undo(), ..Button::new("undo", "Undo") }.write(true, html);
    Button { icon: MORE, expanded: Some(player.panels.more), ..Button::new("more", "More") }
        .write(true, html);
    put!(html, "</div>");
}
