//! Applies the reader's faults, requests and edits to the run.

use super::command::{Action, parse_intervention};
use super::connectivity::Wake;
use super::refusals::refusal;
use super::tools::Tool;
use crate::lesson::FaultTool;
use crate::player::Player;
use crate::player::session::Destination;
use crate::run::DemoRun;
use crate::scene::Arrangement;
use crate::sim::{Groups, Intervention, MessageId, NodeId, Partition};
use crate::view::geometry::Point;

/// A partition that the Lab offers.
pub(crate) struct Preset {
    pub(crate) name: &'static str,
    /// A server's group. Clients stay in group 0.
    group_of: fn(position: usize, server_count: usize) -> usize,
}

pub(crate) const PRESETS: [Preset; 4] = [
    Preset { name: "Majority and minority", group_of: |position, count| usize::from(position > count / 2) },
    Preset { name: "Odd and even", group_of: |position, _| position % 2 },
    Preset { name: "Three groups", group_of: |position, count| position * 3 / count.max(1) },
    Preset { name: "One group", group_of: |_, _| 0 },
];

impl Player {
    /// Applies one of the reader's actions. Returns `None` if `value` is invalid, `IsolateWith` names an unknown node,
    /// or `Suggested` has no action to apply.
    pub(crate) fn act(&mut self, action: Action, value: &str) -> Option<()> {
        match action {
            Action::CrashOrRestart(id) => self.crash_or_restart_server(id),
            Action::Isolate(id) => self.isolate(id),
            Action::IsolateWith(server, client) => self.isolate_with(server, client)?,
            Action::SwitchSides(id) => self.switch_sides(id),
            Action::ToggleOnline(id) => self.toggle_online(id, Wake::OnlineNodes),
            Action::PartitionGroups => self.partition(self.input.groups),
            Action::CutLink(a, b) => self.both_ways(Intervention::Cut, a, b),
            Action::RestoreLink(a, b) => self.both_ways(Intervention::Mend, a, b),
            Action::Slash => self.slash(line(value)?),
            Action::Suggested => self.press_showcase_button()?,
            Action::Request(id, request) => self.request(id, request),
            Action::Rate(id) => self.intervene(Intervention::Rate(id, value.parse().ok()?)),
            Action::PickRequest(request) => self.pick_tool(Tool::Request(request)),
            Action::PickFault(fault) => self.pick_tool(Tool::Fault(fault)),
            Action::PickNode(id) => self.pick_node(id),
            Action::PickMessage(id) if value.is_empty() => self.pick_message(id),
            Action::PickMessage(id) => self.intervene(dropped_on(id, value)?),
        }
        Some(())
    }

    /// A showcase turns the selection of any node into this command, so it ignores a client without a notice.
    fn crash_or_restart_server(&mut self, id: NodeId) {
        if id.index() < self.run().nodes() {
            self.apply_to_node(Tool::Fault(FaultTool::Crash), id);
        }
    }

    fn press_showcase_button(&mut self) -> Option<()> {
        let (_, interventions) = self.picture().showcase()?.action?;
        for intervention in interventions {
            self.intervene(intervention);
        }
        Some(())
    }

    /// Applies an intervention, or explains why it was refused.
    pub(crate) fn intervene(&mut self, intervention: Intervention) {
        if !self.try_intervene(intervention) {
            self.page.explain_refusal(&refusal(self.run(), intervention));
        }
    }

    /// Applies an intervention and returns whether it was accepted.
    pub(crate) fn try_intervene(&mut self, intervention: Intervention) -> bool {
        let at = self.cursor().tick();
        // An intervention that is refused doesn't end an example.
        if self.session.example().is_some() && self.run().can(at, intervention) {
            self.leave_example();
        }

        let is_applied = self.session.intervene(at, intervention);
        if is_applied {
            self.clock.interrupt_step();
            self.playback().catch_up_with_run();
            self.input.event = None;
        }
        is_applied
    }

    /// Returns `None` if either node is unknown.
    fn isolate_with(&mut self, server: NodeId, client: NodeId) -> Option<()> {
        let roster = self.run().roster();
        if !roster.has(server) || !roster.has(client) {
            return None;
        }

        self.partition(separating(self.run(), &[server, client]));
        Some(())
    }

    /// Moves a node to the other group of a partition into two groups.
    fn switch_sides(&mut self, id: NodeId) {
        let mut others = other_side(self.run(), id);
        if others.is_empty() {
            return self.page.explain_refusal("The network isn’t split in two. Isolate a node first.");
        }

        // A partition only cuts links, so first restore those to the node's new group.
        for other in &others {
            self.both_ways(Intervention::Mend, id, *other);
        }

        // Separate the node and its new group from the nodes of its old group.
        others.push(id);
        self.partition(separating(self.run(), &others));
    }

    pub(crate) fn partition(&mut self, partition: Partition) {
        for intervention in partition.interventions(self.run().roster()) {
            self.intervene(intervention);
        }
    }

    pub(crate) fn both_ways(&mut self, change: fn(NodeId, NodeId) -> Intervention, a: NodeId, b: NodeId) {
        self.intervene(change(a, b));
        self.intervene(change(b, a));
    }

    /// Applies a line that the reader drew across the picture. With no tool selected, a line between two nodes' drag
    /// areas sends a request. Any other line partitions the cluster if it divides it in two, or else cuts the links
    /// that it crosses.
    fn slash(&mut self, ends: [Point; 2]) {
        self.input.known_gestures.dragging = true;
        let arrangement = self.page.arrangement.unwrap_or(Arrangement::Wide);
        if let Some((id, request)) = self.picture().dragged_request(arrangement, ends)
            && self.input.tool.is_none()
        {
            return self.request(id, request);
        }

        let cut = self.picture().cut(arrangement, ends);
        self.input.tool = None;
        // The line divides all nodes into two groups.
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

    /// Moves the node at this position in the roster to a group of the Lab's partition. `None` selects the next group.
    pub(crate) fn assign_group(&mut self, position: usize, group: Option<u8>) {
        let next = (self.input.groups.of(position) + 1) % Groups::COUNT;
        self.input.groups = self.input.groups.with(position, group.unwrap_or(next));
    }

    pub(crate) fn apply_preset(&mut self, preset: usize) {
        let Some(Preset { group_of, .. }) = PRESETS.get(preset) else { return };
        let servers = self.run().nodes();

        let mut groups = Partition::default();
        for position in 0..servers {
            groups = groups.with(position, u8::try_from(group_of(position, servers)).unwrap_or(0));
        }
        self.input.groups = groups;
    }

    /// Reverts the reader's last change, and stops the clock until the next action. A comparison or a restart
    /// can be undone only while no action has followed it, so each is then the last change.
    pub(super) fn undo(&mut self) {
        if self.session.can_undo_comparison() {
            if let Some(playhead) = self.session.undo_comparison() {
                self.playback().go_near(playhead);
            }
            return;
        }
        if let Some(index) = self.session.run_before_restart() {
            return self.open(Destination::BeforeRestart(index));
        }

        // The reader may have left an example with the Free play button, and have made no action since.
        if !self.session.is_at_bookmark() {
            let shown = self.playhead();
            let Some(before) = self.session.undo_action() else {
                return self.say("There is nothing to undo.");
            };
            // A reader who has rewound stays where they are, so the picture can't show what was undone.
            self.playback().go_to(before.min(shown));
            if shown.position <= before.position {
                self.say("Your last action, which came after this point, is undone.");
            }
        }
        // Undoing the action may have led back to the point at which the reader left an example.
        if self.session.is_at_bookmark() {
            self.open(Destination::Bookmark);
        }
    }
}

/// The partition that moves these nodes to group 1, as [`Partition::alone`] does with one. The others stay in group 0.
pub(crate) fn separating(run: &DemoRun, nodes: &[NodeId]) -> Partition {
    let mut partition = Partition::default();
    for id in nodes {
        partition = partition.with(run.roster().position(*id), 1);
    }
    partition
}

/// The nodes that a partition into exactly two groups separates from this one. Empty without such a partition,
/// or while any node's state is hidden.
pub(crate) fn other_side(run: &DemoRun, id: NodeId) -> Vec<NodeId> {
    if !run.roster().has(id) {
        return Vec::new();
    }

    // The answer could reveal whether a hidden node is cut off.
    if run.cluster().hidden().is_some() {
        return Vec::new();
    }

    let reaches = |from, to| from == to || run.links().get(from, to).up;
    let is_same_side = |a, b| reaches(id, a) == reaches(id, b);
    for a in run.roster().ids() {
        // With two groups, exactly the nodes on the same side reach each other.
        if run.roster().ids().any(|b| reaches(a, b) != is_same_side(a, b)) {
            return Vec::new();
        }
    }

    run.roster().ids().filter(|other| !reaches(id, *other)).collect()
}

/// The intervention for a message that was dragged onto `target`: another message's ID, or a verb such as `drop`.
fn dropped_on(message: MessageId, target: &str) -> Option<Intervention> {
    match target.parse() {
        Ok(other) => Some(Intervention::Swap(message, MessageId(other))),
        Err(_) => parse_intervention(&format!("{target}:{}", message.0)),
    }
}

/// Parses the two endpoints of a line, written as `x y x y`.
fn line(text: &str) -> Option<[Point; 2]> {
    let mut numbers = text.split(' ');
    let mut next = || numbers.next()?.parse::<i64>().ok();
    Some([Point { x: next()?, y: next()? }, Point { x: next()?, y: next()? }])
}
