//! Applies the reader's faults, requests and edits to the run.

use super::Player;
use super::command::{Action, Edit, parse_intervention};
use super::refusals::{isolation_warning, refusal};
use super::runs::has_actions;
use super::tools::Tool;
use crate::figure::Typing;
use crate::lesson::FaultTool;
use crate::scene::Arrangement;
use crate::sim::{CommandId, Groups, Intervention, MessageId, NodeId, Partition, Tick};
use crate::view::geometry::Point;

/// The playing time after which the reason for a refusal may be out of date, in real microseconds.
const REFUSAL_LIFETIME: u64 = 3_000_000;

/// A preset partition: its name, and a function that maps a server's index and the number of servers to that server's
/// group.
type Preset = (&'static str, fn(usize, usize) -> usize);

pub(super) const PRESETS: [Preset; 4] = [
    ("Majority and minority", |position, servers| usize::from(position > servers / 2)),
    ("Odd and even", |position, _| position % 2),
    ("Three groups", |position, servers| position * 3 / servers.max(1)),
    ("One group", |_, _| 0),
];

impl Player {
    /// Applies one of the reader's actions. Returns `None` if `value` is invalid, `IsolateWith` names an unknown node,
    /// or `Suggested` has no action to apply.
    pub(super) fn act(&mut self, action: Action, value: &str) -> Option<()> {
        match action {
            Action::CrashOrRestart(id) if id.index() < self.run.nodes() => {
                self.apply_to_node(Tool::Fault(FaultTool::Crash), id)
            }
            Action::CrashOrRestart(_) => {}
            Action::Isolate(id) => self.isolate(id),
            Action::IsolateWith(server, client) => {
                let roster = self.run.roster();
                if !roster.has(server) || !roster.has(client) {
                    return None;
                }
                self.partition(Partition::alone(roster.position(server)).with(roster.position(client), 1));
            }
            Action::SwitchSides(id) => self.switch_sides(id),
            Action::ToggleOnline(id) => self.toggle_online(id),
            Action::PartitionGroups => self.partition(self.input.groups),
            Action::CutLink(a, b) => self.both_ways(Intervention::Cut, a, b),
            Action::RestoreLink(a, b) => self.both_ways(Intervention::Mend, a, b),
            Action::Slash => self.slash(line(value)?),
            Action::Suggested => {
                let (_, interventions) = self.run.showcase()?.action?;
                for intervention in interventions {
                    self.intervene(intervention);
                }
            }
            Action::Request(id, request) => self.request(id, request),
            Action::Send(id) => self.request(id, CommandId::read(value)?),
            Action::Rate(id) => self.intervene(Intervention::Rate(id, value.parse().ok()?)),
            Action::PickRequest(request) => self.pick_tool(Tool::Request(request)),
            Action::PickFault(fault) => self.pick_tool(Tool::Fault(fault)),
            Action::PickNode(id) => self.pick_node(id),
            Action::PickMessage(id) if value.is_empty() => self.pick_message(id),
            // The message was dragged onto another message, whose ID is the value, or onto a verb such as `drop`.
            Action::PickMessage(id) => self.intervene(match value.parse() {
                Ok(other) => Intervention::Swap(id, MessageId(other)),
                Err(_) => parse_intervention(&format!("{value}:{}", id.0))?,
            }),
        }
        Some(())
    }

    /// Applies an intervention, or explains why it was refused.
    pub(super) fn intervene(&mut self, intervention: Intervention) {
        if !self.try_intervene(intervention) {
            self.explain_refusal(&refusal(&self.run, intervention));
        }
    }

    /// Gives the reason for a refusal, until playback may have made it untrue.
    pub(super) fn explain_refusal(&mut self, reason: &str) {
        self.say(reason);
        self.input.refusal_left = REFUSAL_LIFETIME;
    }

    /// Applies an intervention and returns whether it was accepted. The first intervention in a guided or recorded run
    /// takes control of it, which cancels its remaining cues.
    fn try_intervene(&mut self, intervention: Intervention) -> bool {
        let at = Tick(self.playback.cursor / 1_000);
        if self.mode.example().is_some() && self.run.can(at, intervention) {
            self.leave_example();
        }

        let must_take_over = self.run.is_guided() || (self.mode.is_recorded() && self.run.follows_script());
        if must_take_over {
            // Check first, so that a refused intervention doesn't cancel the cues.
            if !self.run.can(at, intervention) {
                return false;
            }
            self.run.intervene(at, Intervention::TakeOver);
        }

        let is_applied = self.run.intervene(at, intervention);
        if is_applied {
            self.interrupt_step();
            self.playback.cursor = self.playback.cursor.max(self.run.now().0 * 1_000);
            self.input.event = None;
        }
        is_applied
    }

    /// Adds a node to those that were taken offline, before its links are cut.
    fn mark_offline(&mut self, id: NodeId) {
        let offline = self.nodes().filter(|other| self.run.view.is_offline(self.run.links(), *other));
        self.run.view.switched_off = offline.chain([id]).collect();
    }

    pub(super) fn isolate(&mut self, id: NodeId) {
        self.mark_offline(id);
        self.partition(Partition::alone(self.run.roster().position(id)));
        if self.page.notice.is_empty() {
            self.page.notice = isolation_warning(&self.run, id).unwrap_or_default();
        }
    }

    /// The nodes that a partition into exactly two groups separates from this one. Empty without such a partition,
    /// or while any node's state is hidden.
    pub(super) fn other_side(&self, id: NodeId) -> Vec<NodeId> {
        if !self.run.roster().has(id) {
            return Vec::new();
        }

        let reaches = |from, to| from == to || self.run.links().get(from, to).up;
        // In a split, two nodes reach each other exactly if both or neither are reachable from `id`.
        let is_split =
            self.nodes().all(|a| self.nodes().all(|b| reaches(a, b) == (reaches(id, a) == reaches(id, b))));
        let is_revealed = self.run.cluster().hidden().is_none();
        if !is_split || !is_revealed {
            return Vec::new();
        }

        self.nodes().filter(|other| !reaches(id, *other)).collect()
    }

    /// Moves a node to the other group of a partition into two groups.
    fn switch_sides(&mut self, id: NodeId) {
        let others = self.other_side(id);
        if others.is_empty() {
            return self.explain_refusal("The network isn’t split in two. Isolate a node first.");
        }

        // A partition only cuts links, so first restore those to the node's new group.
        for other in &others {
            self.both_ways(Intervention::Mend, id, *other);
        }

        let roster = self.run.roster();
        let mut groups = Partition::alone(roster.position(id));
        for other in &others {
            groups = groups.with(roster.position(*other), 1);
        }
        self.partition(groups);
    }

    pub(super) fn partition(&mut self, partition: Partition) {
        for intervention in partition.interventions(self.run.roster()) {
            self.intervene(intervention);
        }
    }

    pub(super) fn both_ways(&mut self, change: fn(NodeId, NodeId) -> Intervention, a: NodeId, b: NodeId) {
        self.intervene(change(a, b));
        self.intervene(change(b, a));
    }

    /// Applies a line that the reader drew across the picture. With no tool selected, a line between two nodes' drag
    /// areas sends a request. Any other line partitions the cluster if it divides it in two, or else cuts the links
    /// that it crosses.
    fn slash(&mut self, ends: [Point; 2]) {
        self.input.has_dragged = true;
        let arrangement = self.page.arrangement.unwrap_or(Arrangement::Wide);
        if let Some((id, request)) = self.run.dragged_request(arrangement, self.playback.cursor, ends)
            && self.input.tool.is_none()
        {
            return self.request(id, request);
        }

        let cut = self.run.cut(arrangement, self.playback.cursor, ends);
        self.input.tool = None;
        if cut.is_whole {
            let mut groups = Partition::default();
            for (position, side) in cut.sides.iter().enumerate() {
                groups = groups.with(position, *side);
            }
            return self.partition(groups);
        }

        for (a, b) in cut.crossed {
            self.both_ways(Intervention::Cut, a, b);
        }
    }

    pub(super) fn assign_group(&mut self, position: usize, group: Option<u8>) {
        let next = (self.input.groups.of(position) + 1) % Groups::COUNT;
        self.input.groups = self.input.groups.with(position, group.unwrap_or(next));
    }

    pub(super) fn apply_preset(&mut self, preset: usize) {
        let Some((_, group_of)) = PRESETS.get(preset) else { return };
        let servers = self.run.nodes();

        let mut groups = Partition::default();
        for position in 0..servers {
            groups = groups.with(position, u8::try_from(group_of(position, servers)).unwrap_or(0));
        }
        self.input.groups = groups;
    }

    /// Whether there is an action, a comparison, a change of the main option, or an exit from an example to undo.
    pub(super) fn can_undo(&self) -> bool {
        self.can_undo_comparison()
            || has_actions(&self.run)
            || self.run_before_option_change().is_some()
            || self.is_at_bookmark()
    }

    /// Reverts the reader's last action, and stops the clock until the next one.
    pub(super) fn undo(&mut self) {
        if self.can_undo_comparison() {
            return self.undo_comparison();
        }
        if let Some(index) = self.run_before_option_change() {
            self.return_to(index);
            self.playback.is_playing = false;
            return;
        }

        if !self.is_at_bookmark() {
            self.undo_action();
        }
        // Undoing the action may have led back to the point at which the reader left an example.
        if self.is_at_bookmark() {
            self.return_to_bookmark();
        }
    }

    /// Removes the interventions of the reader's last action, and pauses at its time. One action can make several
    /// interventions, so `undo_points` holds the index of the first. Without such a point, one intervention is removed.
    fn undo_action(&mut self) {
        let count = self.run.interventions().len();
        self.input.undo_points.retain(|point| *point < count);
        let index = match self.input.undo_points.pop().or(count.checked_sub(1)) {
            Some(index) if self.can_undo() => index,
            _ => return self.say("There is nothing to undo."),
        };

        let at = self.run.interventions()[index].at;
        self.playback.is_playing = false;
        self.run.undo(index);
        self.playback.cursor = at.max(self.run.now()).0 * 1_000;
    }

    /// Handles input from a text box. `typist` is the node whose box received the previous command, if that was typing.
    pub(super) fn edit(&mut self, edit: Edit, value: &str, typist: Option<NodeId>) {
        let (Edit::Type(id, ..) | Edit::Undo(id) | Edit::Redo(id) | Edit::Rejoin(id)) = edit;
        if !self.run.roster().has(id) {
            return;
        }

        match edit {
            Edit::Type(_, caret, start) => {
                let caret = caret.unwrap_or(usize::MAX);
                // Delete a selection first, so that the new text reuses none of its characters.
                if let Some(start) = start {
                    let rest: String =
                        value.chars().take(start.min(caret)).chain(value.chars().skip(caret)).collect();
                    self.send_typing(id, Typing::Value { value: &rest, caret: start, is_new: true });
                }

                // A change of several characters, such as a paste, is undone separately from earlier typing.
                let typing = |is_new| Typing::Value { value, caret, is_new };
                let is_bulk = self.run.on_text_input(id, typing(false)).0.len() > 1;
                // If a selection was deleted, that has already started the undo step.
                let starts_undo_step = start.is_none() && (is_bulk || typist != Some(id));
                self.send_typing(id, typing(starts_undo_step));
                self.input.typist = Some(id);
                // A composition has ended, even if it changed nothing.
                self.playback.is_playing |= std::mem::take(&mut self.playback.is_suspended);
            }
            Edit::Undo(_) => self.send_typing(id, Typing::Undo),
            Edit::Redo(_) => self.send_typing(id, Typing::Redo),
            Edit::Rejoin(_) => self.rejoin(id),
        }
    }

    /// Sends a node the requests that its demo derives from an edit.
    fn send_typing(&mut self, id: NodeId, typing: Typing<'_>) {
        let (requests, notice) = self.run.on_text_input(id, typing);
        for request in requests {
            if !self.try_intervene(Intervention::Request(id, request)) {
                return self.explain_refusal(&refusal(&self.run, Intervention::Request(id, request)));
            }
        }
        self.say(notice);
    }

    /// Flips a node's online switch. Unlike a partition, it leaves the links between other nodes as they are.
    fn toggle_online(&mut self, id: NodeId) {
        if !self.run.roster().has(id) {
            return;
        }

        if self.run.view.is_offline(self.run.links(), id) {
            // A device synchronizes as soon as it is online, but a server's timers may start an election.
            let layout = self.run.layout(self.playback.cursor, crate::scene::Arrangement::Wide);
            return if layout.is_some_and(|layout| layout.has_switches) {
                self.rejoin(id)
            } else {
                self.reconnect(id)
            };
        }

        self.mark_offline(id);
        for other in self.nodes().filter(|other| *other != id) {
            self.both_ways(Intervention::Cut, id, other);
        }
    }

    /// Restores a node's links to the nodes that the reader hasn't taken offline.
    fn reconnect(&mut self, id: NodeId) {
        let view = &self.run.view;
        let links = self.run.links();
        let is_off = |other: &NodeId| view.switched_off.contains(other) && links.is_isolated(*other);
        let peers: Vec<NodeId> = self.nodes().filter(|other| *other != id && !is_off(other)).collect();

        self.run.view.switched_off.retain(|other| *other != id);
        for other in peers {
            self.both_ways(Intervention::Mend, id, other);
        }
    }

    /// Reconnects a node, and fires every node's timer so that the nodes synchronize immediately.
    fn rejoin(&mut self, id: NodeId) {
        self.reconnect(id);
        for other in self.nodes() {
            if self.run.is_up(other) && !self.run.is_paused(other) {
                self.intervene(Intervention::fire_timer(other, None));
            }
        }
    }
}

/// Parses the two endpoints of a line, written as `x y x y`.
fn line(text: &str) -> Option<[Point; 2]> {
    let mut numbers = text.split(' ');
    let mut next = || numbers.next()?.parse::<i64>().ok();
    Some([Point { x: next()?, y: next()? }, Point { x: next()?, y: next()? }])
}
