//! A cluster whatever its protocol: what scheduler, history and search know of a [`World`](super::World).
//!
//! They are compiled once, for all demos. What is compiled for each protocol is the world itself and
//! [`DemoCluster`](crate::demo_cluster::DemoCluster), which makes a cluster of it.

use std::ops::RangeInclusive;

use super::Intervention;
use super::command::CommandId;
use super::fact::Fact;
use super::history::{Record, Violation};
use super::look::{Lane, MessageMark};
use super::network::Links;
use super::process::{NodeId, Roster, TimerId, Weight};
use super::scheduler::Tick;
use super::world::{Action, Disk, MessageId, StepContext};

/// A message that set out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sent {
    /// Its number.
    pub id: MessageId,
    /// Who sent it.
    pub from: NodeId,
    /// Who shall get it.
    pub to: NodeId,
    /// The message that it is a second copy of.
    pub copy_of: Option<MessageId>,
    /// How it looks; only when words were asked for.
    pub mark: Option<MessageMark>,
}

/// What one action changed.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Report {
    /// The node that took the step, none for pure network events.
    pub node: Option<NodeId>,
    /// Messages that set out, in order.
    pub sent: Vec<Sent>,
    /// Timers armed, with the range asked for, in local milliseconds.
    pub armed: Vec<(NodeId, TimerId, RangeInclusive<u64>)>,
    /// Timers disarmed.
    pub cancelled: Vec<(NodeId, TimerId)>,
    /// What became of the node's disk.
    pub disk: Disk,
    /// One sentence; empty when no words were asked for, and for pure network events.
    pub sentence: String,
    /// How much it matters.
    pub weight: Weight,
}

/// Where a run stands in its scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Progress {
    /// Time of the last step.
    pub now: Tick,
    /// When the last cue was given; 0 before the first.
    pub cue_at: Tick,
    /// How many cues were given.
    pub cues_given: usize,
}

/// A running cluster, and the scenario that it plays.
pub trait Cluster {
    /// The same once more.
    fn box_clone(&self) -> Box<dyn Cluster>;
    /// Who takes part.
    fn roster(&self) -> Roster;
    /// Performs an action. `None` when it can't happen now, and nothing has changed then. Where somebody listens, the report
    /// has words in it.
    fn apply(&mut self, action: Action, context: StepContext) -> Option<Report>;
    /// What can happen without a fault or a request.
    #[cfg(feature = "exhaustive")]
    fn enabled(&self) -> Vec<Action>;
    /// Whether a node is up.
    fn is_up(&self, node: NodeId) -> bool;
    /// Whether a node has unsynced writes that a power failure would lose.
    fn has_unsynced_writes(&self, node: NodeId) -> bool;
    /// A node's armed timers.
    fn timers(&self, node: NodeId) -> Vec<TimerId>;
    /// Whether a timer is one of the protocol's [`DEADLINES`](super::Process::DEADLINES).
    fn is_deadline(&self, timer: TimerId) -> bool;
    /// From where and to where a message is under way; none once it has ended.
    fn flight(&self, message: MessageId) -> Option<(NodeId, NodeId)>;
    /// All messages under way, oldest first, with from and to.
    fn flights(&self) -> Vec<(MessageId, NodeId, NodeId)>;
    /// How many messages were sent so far.
    fn messages_sent(&self) -> u32;
    /// A number for everything that decides what can happen, and be broken, from here on.
    #[cfg(feature = "exhaustive")]
    fn fingerprint(&self) -> u64;
    /// A hash of the nodes' states and the messages in flight, for the fingerprints in links.
    fn digest(&self) -> u64 {
        0
    }
    /// The first breach of each invariant that was broken so far, in the order in which they were.
    fn violations(&self) -> &[Violation];

    /// How many cues its scenario has.
    fn cues(&self) -> usize;
    /// Whether the scenario's opening picture is reached.
    fn has_opened(&self, progress: Progress) -> bool;
    /// Whether it is time for a cue.
    fn cue_is_due(&self, cue: usize, progress: Progress) -> bool;
    /// What is done in a cue.
    fn cue_acts(&self, cue: usize, progress: Progress) -> Vec<Intervention>;
    /// What is said in a cue; empty when the run goes on without a pause.
    fn cue_says(&self, cue: usize, progress: Progress) -> String;
    /// A text as readers get it: with the nodes' names, and with what their fields hold where it asks for one.
    fn in_words(&self, text: String) -> String;
    /// Whether it is what the run's mission asks for.
    fn is_solved(&self, progress: Progress, links: &Links, past: &[Record]) -> bool;

    /// What can be asked of a node now, and what that is called on a button.
    fn asks(&self, node: NodeId) -> Vec<(CommandId, String)>;
    /// How a node's line looks from now on.
    fn lane(&self, node: NodeId) -> Lane;
    /// What the last step adds to the event log. Only called after steps that were taken with words.
    fn facts(&self) -> &[Fact] {
        &[]
    }
    /// The content of a message that the last step sent, if that step was narrated.
    #[doc(hidden)]
    fn sent_content(&self, _message: MessageId) -> Option<std::rc::Rc<dyn std::any::Any>> {
        None
    }
}
