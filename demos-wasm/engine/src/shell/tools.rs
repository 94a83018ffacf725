//! The tools for injecting faults and sending requests. The common ones and those that a mission needs have buttons; the rest are under “More”.

use std::cmp::Reverse;

use super::front::Phase;
use super::{Selection, Shell, share};
use crate::lesson::Solution;
use crate::names::listed;
use crate::order::in_order;
use crate::put;
use crate::sim::{CommandId, Intervention, MessageId, NodeId};
use crate::view::{Flag, Html};

/// So much of the cluster's time passes at once when a reader waits, in microseconds.
const WAIT: u64 = 1_000_000;
/// Requests that have a button of their own.
const ASKS_MAX: usize = 2;
/// How many messages in flight get a button.
const MESSAGES_LISTED: usize = 8;

/// A tool that waits for the reader to select its target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    /// Crashes a node, or restarts it.
    Crash,
    /// Isolates a node. A line drawn across the scene cuts the links that it crosses.
    Cut,
    /// Pauses a node, or resumes it.
    Pause,
    /// Takes a node's power.
    Power,
    /// Fires a node's timer.
    Hurry,
    /// Drops a message.
    Drop,
    /// Duplicates a message.
    Duplicate,
    /// Delays a message, or releases it.
    Hold,
    /// Sends a request to a node.
    Ask(CommandId),
}

/// The tools that inject faults: the name in commands, the button's label, and the prompt.
const FAULTS: [(Tool, &str, &str, &str); 8] = [
    (Tool::Crash, "crash", "Crash", "Select a node to crash or restart."),
    (Tool::Cut, "cut", "Partition", "Select a node to isolate, or drag across links to cut them."),
    (Tool::Pause, "pause", "Pause node", "Select a node to pause or resume."),
    (Tool::Power, "power", "Power failure", "Select the node that should lose power."),
    (Tool::Hurry, "hurry", "Force timeout", "Select a node to make its timer expire now."),
    (Tool::Drop, "drop", "Drop message", "Select a message to drop, or Play for the next one."),
    (
        Tool::Duplicate,
        "duplicate",
        "Duplicate message",
        "Select a message to duplicate, or Play for the next one.",
    ),
    (Tool::Hold, "hold", "Delay message", "Select a message to delay or release."),
];

impl Tool {
    /// Parses the words of a command.
    fn read(name: &str, ask: &str) -> Option<Self> {
        if name == "ask" {
            return CommandId::read(ask).map(Self::Ask);
        }
        FAULTS.iter().find(|fault| fault.1 == name).map(|fault| fault.0)
    }

    /// The words of its command.
    fn name(self) -> String {
        match self {
            Self::Ask(ask) => format!("ask:{ask}"),
            _ => FAULTS.iter().find(|fault| fault.0 == self).map_or("", |fault| fault.1).to_owned(),
        }
    }

    /// The fault tool that causes an intervention, if there is one.
    fn causing(what: Intervention) -> Option<Self> {
        match what {
            Intervention::Crash(_) | Intervention::Restart(_) => Some(Self::Crash),
            Intervention::Partition(_) | Intervention::Cut(..) | Intervention::Heal => Some(Self::Cut),
            Intervention::Pause(_) | Intervention::Resume(_) => Some(Self::Pause),
            Intervention::PowerFailure(_) => Some(Self::Power),
            Intervention::Hurry(..) => Some(Self::Hurry),
            Intervention::Drop(_) => Some(Self::Drop),
            Intervention::Duplicate(_) => Some(Self::Duplicate),
            Intervention::Hold(Some(_)) | Intervention::Release(Some(_)) => Some(Self::Hold),
            _ => None,
        }
    }

    pub(super) fn targets_messages(self) -> bool {
        matches!(self, Self::Drop | Self::Duplicate | Self::Hold)
    }
}

impl Shell {
    /// Whether to show the tools. Outside missions and the Lab, they appear when the reader selects something or takes control.
    fn has_tools(&self) -> bool {
        let has_target = self.selection != Selection::None && !self.is_choosing();
        let is_in_control = matches!(self.phase(), Phase::Own | Phase::Mission);
        self.live && (self.lab || is_in_control || has_target || self.tool.is_some())
    }

    /// Whether time passes only on request. Missions and the Lab need exact timing; elsewhere, every action starts the clock.
    fn is_stepwise(&self) -> bool {
        self.lab || self.run.mission().is_some()
    }

    /// Starts the clock after a command that has added to the run. Typing and loading a run control the clock themselves.
    pub(super) fn start_clock_after(&mut self, command: &str) {
        let verb = command.split(':').next().unwrap_or_default();
        let is_action = super::actions::DEEDS.iter().any(|(known, _)| *known == verb)
            || [
                "tool",
                "select",
                "request",
                "message",
                "slash",
                "toggle",
                "isolate",
                "cut-both",
                "mend-both",
            ]
            .contains(&verb);
        if is_action && !self.is_stepwise() {
            self.playing = self.run.next_at().is_some();
            self.until_quiet = false;
        }
    }

    /// The interventions of the mission's solution.
    fn solution(&self) -> Vec<Intervention> {
        match self.run.mission().map(|mission| mission.solution) {
            Some(Solution::Run(state)) => share::deeds_in(state).into_iter().map(|deed| deed.what).collect(),
            _ => Vec::new(),
        }
    }

    /// Tells the reader what to select.
    fn hint(&self, tool: Tool) -> String {
        match tool {
            Tool::Ask(ask) => {
                let nodes: Vec<String> = self.who_does(ask).iter().map(NodeId::to_string).collect();
                format!("Select {}.", listed(nodes, "or"))
            }
            _ if tool.targets_messages() && self.playing => "Waiting for the next message…".to_owned(),
            _ if tool.targets_messages() && self.selectable_messages().is_empty() => {
                "Select Play. The run pauses at the next message.".to_owned()
            }
            _ => FAULTS.iter().find(|fault| fault.0 == tool).map_or("", |fault| fault.3).to_owned(),
        }
    }

    /// Uses a tool on what is selected, or waits for something to be tapped.
    pub(super) fn take_up(&mut self, name: &str, ask: &str) {
        let Some(tool) = Tool::read(name, ask) else { return };
        let who = if let Tool::Ask(ask) = tool { self.who_does(ask) } else { Vec::new() };
        match self.selection {
            Selection::Message(id) if tool.targets_messages() && self.run.message(id).is_some() => {
                self.apply_to_message(tool, id)
            }
            Selection::Node(id) if !tool.targets_messages() && (who.is_empty() || who.contains(&id)) => {
                self.apply(tool, id)
            }
            Selection::Link(a, b) if tool == Tool::Cut => {
                let is_up = self.run.links().get(a, b).up || self.run.links().get(b, a).up;
                let verb = if is_up { "cut-both" } else { "mend-both" };
                self.fault(verb, &format!("{}", a.code()), &format!("{}", b.code()));
            }
            // Nobody else could be meant.
            _ if who.len() == 1 => self.apply(tool, who[0]),
            _ => {
                self.tool = if self.tool == Some(tool) { None } else { Some(tool) };
                self.playing = false;
            }
        }
    }

    /// Sends a request from a button in the scene.
    pub(super) fn request(&mut self, id: Option<NodeId>, request: &str) {
        if let (Some(id), Some(request)) = (id, CommandId::read(request)) {
            self.tool = None;
            self.apply(Tool::Ask(request), id);
        }
    }

    fn apply(&mut self, tool: Tool, id: NodeId) {
        let code = format!("{}", id.code());
        match tool {
            Tool::Crash => self.do_deed(if self.run.is_up(id) { "crash" } else { "restart" }, &code, ""),
            Tool::Cut if self.is_cut_off(id) => self.fault("heal", "", ""),
            Tool::Cut => self.fault("isolate", &code, ""),
            Tool::Pause => self.do_deed(if self.run.is_paused(id) { "resume" } else { "pause" }, &code, ""),
            Tool::Power | Tool::Hurry => self.do_deed(&tool.name(), &code, ""),
            // The tool keeps waiting for a message.
            Tool::Drop | Tool::Duplicate | Tool::Hold => self.tool = Some(tool),
            Tool::Ask(ask) if self.who_does(ask).contains(&id) => self.do_deed("write", &code, ask.as_str()),
            // The tool stays at hand, and says who can.
            Tool::Ask(ask) => {
                self.tool = Some(tool).filter(|_| !self.who_does(ask).is_empty());
                self.say(&self.wrong_node(id, ask));
            }
        }
    }

    fn apply_to_message(&mut self, tool: Tool, id: MessageId) {
        let is_release = tool == Tool::Hold && self.run.scheduler().is_held(id);
        self.do_deed(&if is_release { "release".to_owned() } else { tool.name() }, &id.0.to_string(), "");
        (self.tool, self.selection) = (None, Selection::None);
    }

    /// Applies the current tool to a message, or selects the message.
    pub(super) fn pick_message(&mut self, id: MessageId) {
        match self.tool.filter(|tool| tool.targets_messages()) {
            Some(tool) => self.apply_to_message(tool, id),
            None => self.select(Selection::Message(id)),
        }
    }

    /// Who can be asked for something.
    pub(super) fn who_does(&self, ask: CommandId) -> Vec<NodeId> {
        let does = |id: &NodeId| self.run.asks(*id).iter().any(|(known, _)| *known == ask);
        self.everybody().filter(does).collect()
    }

    /// The requests that have a button of their own, and what it is called: first those that the mission takes, and then what most can
    /// be asked for. Those of the selected node, where it takes any.
    fn asks_at_hand(&self) -> Vec<(CommandId, String)> {
        let request = |what| if let Intervention::Request(_, ask) = what { Some(ask) } else { None };
        let wanted: Vec<CommandId> = self.solution().into_iter().filter_map(request).collect();
        let chosen = self.selected_node().filter(|id| !self.run.asks(*id).is_empty());
        let mut asks: Vec<(CommandId, String, usize)> = Vec::new();
        for id in self.everybody().filter(|id| chosen.is_none_or(|chosen| chosen == *id)) {
            for (ask, label) in self.run.asks(id) {
                match asks.iter_mut().find(|(known, ..)| *known == ask) {
                    Some((.., count)) => *count += 1,
                    None => asks.push((ask, label, 1)),
                }
            }
        }
        let mut asks = in_order(asks, |(ask, _, count)| (!wanted.contains(ask), Reverse(*count)));
        let most = asks.iter().map(|(.., count)| *count).max();
        asks.retain(|(ask, _, count)| wanted.contains(ask) || Some(*count) == most);
        let needed = asks.iter().filter(|(ask, ..)| wanted.contains(ask)).count();
        asks.into_iter().take(ASKS_MAX.max(needed)).map(|(ask, label, _)| (ask, label)).collect()
    }

    /// Lets a second of the cluster's time pass at once, or less where that does the mission or breaks a promise.
    pub(super) fn pass(&mut self) {
        self.playing = false;
        let end = self.cursor + WAIT;
        while self.run.next_at().is_some_and(|next| next.0 * 1_000 <= end) {
            if !self.forward_unless_intercepted() {
                return;
            }
            self.cursor = self.cursor.max(self.run.now().0 * 1_000);
            let record = &self.run.records()[self.run.position() - 1];
            if record.solves || record.violation.is_some() || record.note.is_some() {
                return;
            }
        }
        self.cursor = end;
    }

    fn is_cut_off(&self, id: NodeId) -> bool {
        self.everybody().all(|other| other == id || !self.run.links().get(id, other).up)
    }

    /// A node was tapped: chosen as an answer, treated with the tool at hand, or selected.
    pub(super) fn tap(&mut self, id: Option<NodeId>) {
        let Some(id) = id.filter(|id| self.run.roster().has(*id)) else { return };
        if let Some(tool) = self.tool.take() {
            return self.apply(tool, id);
        }
        if self.is_choosing() && !id.is_client() {
            self.choose_server(id);
        }
        self.select(Selection::Node(id));
    }

    /// Takes back what the reader did last to the run.
    pub(super) fn take_back(&mut self) {
        if self.has_put_beside() {
            return self.take_away();
        }
        let all = self.run.deeds().len();
        while self.marks.last().is_some_and(|mark| *mark >= all) {
            self.marks.pop();
        }
        let left = self.marks.pop().or(all.checked_sub(1));
        let Some((left, deed)) = left.and_then(|left| Some((left, *self.run.deeds().get(left)?))) else {
            return self.say("There is nothing to undo.");
        };
        self.playing = false;
        self.run.undo(left);
        self.cursor = (deed.at.0 * 1_000).max(self.run.now().0 * 1_000);
    }

    pub(super) fn tools(&self, html: &mut Html) {
        if self.has_tools() {
            self.toolbar(html);
        }
        self.legend(html);
    }

    fn toolbar(&self, html: &mut Html) {
        if let Some(mission) = self.run.mission() {
            for spec in self.figure.options().iter().filter(|spec| mission.solution.sets(spec.name)) {
                self.setting(html, spec);
            }
        }
        put!(html, "<div class=\"row\" role=\"group\" aria-label=\"Faults and requests\">");
        self.tool_buttons(html);
        put!(
            html,
            "<button type=\"button\" data-do=\"pass\" title=\"Advance simulated time by one second\"{}>Wait 1 s</button>\
             <button type=\"button\" data-do=\"undo\"{}>Undo</button>",
            Flag("disabled", !self.live || self.run.next_at().is_none()),
            Flag("disabled", self.run.deeds().is_empty() && !self.has_put_beside())
        );
        // Heal comes and goes, so it follows Wait and never takes its place.
        if self.run.links().any_broken() {
            self.button(html, &"heal", &"Heal");
        }
        put!(
            html,
            "<button type=\"button\" data-do=\"more\" aria-expanded=\"{}\"{}>More</button></div>",
            self.more,
            self.inert()
        );
        match self.tool {
            Some(tool) => put!(html, "<p class=\"hint\" role=\"status\">{}</p>", self.hint(tool)),
            None if self.run.mission().is_some() && !self.playing && !self.is_done() => {
                put!(html, "<p class=\"hint\">Paused. Use a tool, then select Play or Step.</p>");
            }
            None => {}
        }
        if self.tool.is_some_and(Tool::targets_messages) {
            self.message_list(html);
        } else if self.shows_actions() {
            self.actions(html);
        }
    }

    fn tool_buttons(&self, html: &mut Html) {
        let chosen = self.selected_node();
        let is_down = chosen.is_some_and(|id| !self.run.is_up(id));
        let is_paused = chosen.is_some_and(|id| self.run.is_paused(id));
        let needed: Vec<Tool> = self.solution().into_iter().filter_map(Tool::causing).collect();
        let faults = FAULTS
            .iter()
            .filter(|fault| matches!(fault.0, Tool::Crash | Tool::Cut) || needed.contains(&fault.0));
        let faults = faults.map(|&(tool, _, label, _)| match tool {
            Tool::Crash if is_down => (tool, "Restart".to_owned(), false),
            Tool::Pause if is_paused => (tool, "Resume node".to_owned(), false),
            _ => (tool, label.to_owned(), false),
        });
        let is_busy = (is_down || is_paused) && chosen.is_some_and(|id| !self.run.asks(id).is_empty());
        let asks = self.asks_at_hand().into_iter().map(|(ask, label)| (Tool::Ask(ask), label, is_busy));
        for (tool, label, is_disabled) in faults.chain(asks) {
            put!(
                html,
                "<button type=\"button\" data-do=\"tool:{}\" aria-pressed=\"{}\"{}>{}",
                tool.name(),
                self.tool == Some(tool),
                Flag("disabled", !self.live || is_disabled),
                label
            );
            let applies = |id: &NodeId| match tool {
                Tool::Ask(ask) => self.who_does(ask).contains(id),
                _ => !tool.targets_messages(),
            };
            if let Some(id) = chosen.filter(applies) {
                put!(html, "<span class=\"visually-hidden\"> {}</span>", id);
            }
            put!(html, "</button>");
        }
    }

    /// Whether to show all actions for the selection. Links and messages have no others, and a mission may need a node's clock or disk.
    fn shows_actions(&self) -> bool {
        let is_rare = |what: &Intervention| {
            matches!(what, Intervention::Rate(..) | Intervention::Skew(..) | Intervention::Wipe(_))
        };
        self.more
            || matches!(self.selection, Selection::Link(..) | Selection::Message(_))
            || self.solution().iter().any(is_rare)
    }

    /// A button for each message in flight. In the scene they are small, they move, and a keyboard can't reach them.
    fn message_list(&self, html: &mut Html) {
        put!(html, "<div class=\"actions\" role=\"group\" aria-label=\"Messages in flight\">");
        self.message_buttons(html);
        put!(html, "</div>");
    }

    fn newest_selectable_messages(&self) -> Vec<(MessageId, NodeId, NodeId)> {
        let mut messages = self.selectable_messages();
        messages.split_off(messages.len().saturating_sub(MESSAGES_LISTED))
    }

    fn message_buttons(&self, html: &mut Html) {
        for (id, from, to) in self.newest_selectable_messages() {
            let label = self.run.flights().get(id.index()).map_or("", |flight| &flight.mark.label);
            let colon = if label.is_empty() { "" } else { ": " };
            self.button(html, &format!("message:{}", id.0), &format!("{from} → {to}{colon}{label}"));
        }
    }

    /// Every action for the selection.
    fn actions(&self, html: &mut Html) {
        put!(html, "<div class=\"actions\" role=\"group\" aria-label=\"More actions\">");
        match self.selection {
            Selection::Node(id) => self.node_actions(html, id),
            Selection::Link(a, b) => self.link_actions(html, a, b),
            Selection::Message(message) => self.message_actions(html, message),
            Selection::None => {
                put!(html, "<p class=\"hint\">Select a node, a link, or a message to act on it.</p>");
                for id in self.everybody() {
                    self.button(html, &format!("select:{}", id.code()), &id);
                }
                if !self.playing {
                    self.message_buttons(html);
                }
            }
        }
        if self.selection != Selection::None {
            self.button(html, &"deselect", &"Done");
        }
        put!(html, "</div>");
    }
}
