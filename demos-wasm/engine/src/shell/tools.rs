//! What a reader does to a cluster: a few tools that are always in the same place, and all others behind "More".

use std::cmp::Reverse;

use super::front::Phase;
use super::transport::button;
use super::{Selection, Shell, share};
use crate::lesson::Solution;
use crate::order::in_order;
use crate::put;
use crate::sim::{CommandId, Intervention, NodeId};
use crate::view::{Flag, Html};

/// So much of the cluster's time passes at once when a reader waits, in microseconds.
const WAIT: u64 = 1_000_000;
/// Requests that have a button of their own.
const ASKS_MAX: usize = 2;

/// A tool that waits for something to be tapped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    /// Crashes a node, or restarts it.
    Crash,
    /// Cuts a node off from all others; drawn across links, a line cuts those.
    Cut,
    /// Asks a node for something.
    Ask(CommandId),
}

impl Tool {
    /// From the words of a command.
    fn read(name: &str, ask: &str) -> Option<Self> {
        match name {
            "crash" => Some(Self::Crash),
            "cut" => Some(Self::Cut),
            "ask" => CommandId::read(ask).map(Self::Ask),
            _ => None,
        }
    }

    /// The same words.
    fn name(self) -> String {
        match self {
            Self::Crash => "crash".to_owned(),
            Self::Cut => "cut".to_owned(),
            Self::Ask(ask) => format!("ask:{ask}"),
        }
    }
}

impl Shell {
    /// Whether the reader has the run in hand, and needs tools.
    fn has_tools(&self) -> bool {
        let is_asked_for =
            self.selection != Selection::None || self.tool.is_some() || self.phase() != Phase::Answered;
        self.live && (self.lab || self.is_in_hand() && is_asked_for)
    }

    /// What to do with a tool.
    fn hint(&self, tool: Tool) -> String {
        match tool {
            Tool::Crash => "Tap the server that is to crash, or to restart.".to_owned(),
            Tool::Cut => {
                "Draw a line across the links that are to be cut, or tap a server to cut it off.".to_owned()
            }
            Tool::Ask(ask) => {
                let who: Vec<String> = self.who_does(ask).iter().map(NodeId::to_string).collect();
                format!("Tap {}.", who.join(" or "))
            }
        }
    }

    /// Uses a tool on what is selected, or waits for something to be tapped.
    pub(super) fn take_up(&mut self, name: &str, ask: &str) {
        let Some(tool) = Tool::read(name, ask) else { return };
        let who = if let Tool::Ask(ask) = tool { self.who_does(ask) } else { Vec::new() };
        match self.selection {
            Selection::Node(id) if who.is_empty() || who.contains(&id) => self.apply(tool, id),
            Selection::Link(a, b) if tool == Tool::Cut => {
                let is_up = self.run.links().get(a, b).up || self.run.links().get(b, a).up;
                let verb = if is_up { "cut-both" } else { "mend-both" };
                self.fault(verb, &format!("{}", a.code()), &format!("{}", b.code()));
            }
            // Nobody else could be meant.
            _ if who.len() == 1 => self.apply(tool, who[0]),
            _ => self.tool = if self.tool == Some(tool) { None } else { Some(tool) },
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
        // Who breaks something after the answer, or makes a request, wants to see what comes of it.
        let is_request = matches!(tool, Tool::Ask(ask) if self.who_does(ask).contains(&id));
        self.playing |= (is_request || self.phase() == Phase::Answered) && !self.lab;
        match tool {
            Tool::Crash => self.do_deed(if self.run.is_up(id) { "crash" } else { "restart" }, &code, ""),
            Tool::Cut if self.is_cut_off(id) => self.fault("heal", "", ""),
            Tool::Cut => self.fault("isolate", &code, ""),
            Tool::Ask(ask) if self.who_does(ask).contains(&id) => self.do_deed("write", &code, ask.as_str()),
            // The tool stays at hand, and says who can.
            Tool::Ask(ask) => {
                self.tool = Some(tool).filter(|_| !self.who_does(ask).is_empty());
                self.say(&format!("{id} can’t do that."));
            }
        }
    }

    /// Who can be asked for something.
    fn who_does(&self, ask: CommandId) -> Vec<NodeId> {
        let does = |id: &NodeId| self.run.asks(*id).iter().any(|(known, _)| *known == ask);
        self.everybody().filter(does).collect()
    }

    /// The requests that have a button of their own, and what it is called: first those that the mission takes, and then what most can
    /// be asked for. Those of the selected node, where it takes any.
    fn asks_at_hand(&self) -> Vec<(CommandId, String)> {
        let wanted: Vec<CommandId> = match self.run.mission().map(|mission| mission.solution) {
            Some(Solution::Run(state)) => {
                let requests = share::deeds_in(state).into_iter().filter_map(|deed| match deed.what {
                    Intervention::Request(_, ask) => Some(ask),
                    _ => None,
                });
                requests.collect()
            }
            _ => Vec::new(),
        };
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
        asks.into_iter().take(ASKS_MAX).map(|(ask, label, _)| (ask, label)).collect()
    }

    /// Lets a second of the cluster's time pass at once, or less where that does the mission or breaks a promise.
    pub(super) fn pass(&mut self) {
        self.playing = false;
        let end = self.cursor + WAIT;
        while self.run.next_at().is_some_and(|next| next.0 * 1_000 <= end) && self.run.forward() {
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
        if !self.has_tools() {
            return;
        }
        if let Some(mission) = self.run.mission() {
            for spec in self.figure.options().iter().filter(|spec| mission.solution.sets(spec.name)) {
                self.setting(html, spec);
            }
        }
        put!(html, "<div class=\"row\" role=\"group\" aria-label=\"Do something to the cluster\">");
        let chosen = self.selected_node();
        let is_down = chosen.is_some_and(|id| !self.run.is_up(id));
        let cannot_do =
            chosen.is_some_and(|id| (is_down || self.run.is_paused(id)) && !self.run.asks(id).is_empty());
        let asks = self.asks_at_hand().into_iter().map(|(ask, label)| (Tool::Ask(ask), label, cannot_do));
        let faults = [
            (Tool::Crash, if is_down { "Restart" } else { "Crash" }),
            (Tool::Cut, if chosen.is_some() { "Cut off" } else { "Cut" }),
        ];
        let faults = faults.map(|(tool, label)| (tool, label.to_owned(), false)).into_iter();
        for (tool, label, is_off) in faults.chain(asks) {
            put!(
                html,
                "<button type=\"button\" data-do=\"tool:{}\" aria-pressed=\"{}\"{}>{}",
                tool.name(),
                self.tool == Some(tool),
                Flag("disabled", !self.live || is_off),
                label
            );
            if let Some(id) =
                chosen.filter(|id| !matches!(tool, Tool::Ask(ask) if !self.who_does(ask).contains(id)))
            {
                put!(html, "<span class=\"visually-hidden\"> {}</span>", id);
            }
            put!(html, "</button>");
        }
        put!(
            html,
            "<button type=\"button\" data-do=\"pass\" title=\"A second passes in the cluster at once\"{}>\
             Wait 1 s</button>",
            Flag("disabled", !self.live || self.run.next_at().is_none())
        );
        put!(
            html,
            "<button type=\"button\" data-do=\"undo\"{}>Undo</button>\
             <button type=\"button\" data-do=\"more\" aria-expanded=\"{}\"{}>More</button></div>",
            Flag("disabled", self.run.deeds().is_empty() && !self.has_put_beside()),
            self.more,
            self.inert()
        );
        if let Some(tool) = self.tool {
            put!(html, "<p class=\"hint\" role=\"status\">{}</p>", self.hint(tool));
        }
        if self.more {
            self.actions(html);
        }
    }

    /// All that can be done to what is selected.
    fn actions(&self, html: &mut Html) {
        put!(html, "<div class=\"actions\" role=\"group\" aria-label=\"More that can be done\">");
        match self.selection {
            Selection::Node(id) => self.node_actions(html, id),
            Selection::Link(a, b) => self.link_actions(html, a, b),
            Selection::Message(message) => self.message_actions(html, message),
            Selection::None => {
                put!(html, "<p class=\"hint\">Choose a server, a link or a message to act on it.</p>");
                for id in self.everybody() {
                    self.button(html, &format!("select:{}", id.code()), &id);
                }
            }
        }
        if self.selection != Selection::None {
            self.button(html, &"deselect", &"Done");
        }
        button(html, self.live && self.run.links().any_broken(), &"heal", &"Heal all links");
        put!(html, "</div>");
    }
}
