//! What helps a random search to find what a rule prevents: a few words from the demo, no schedule.

use crate::sim::{CommandId, Intervention, TimerId};

/// One sort of thing that a random schedule does to a run, at a place and time that it draws.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// A crash that leaves the disk as it is.
    Crash,
    /// A crash that takes back what isn't durable.
    PowerFailure,
    /// A restart of a node that is down.
    Restart,
    /// Somebody asks a node for something: a client, where there are any and the demo names what they ask.
    Request,
    /// A client asks for what it always asks for: the first for the first thing that the demo names, the second for the second.
    Habit,
    /// A timer runs out before its time.
    Hurry,
    /// One node is cut off from all others.
    Isolate,
    /// The network falls into two parts, whatever was cut before.
    Split,
    /// The network falls into two parts that one server still reaches both of, whatever was cut before.
    Bridge,
    /// One direction between two nodes is cut.
    Cut,
    /// A node freezes, or goes on.
    Freeze,
    /// A message is lost.
    Lose,
    /// A message arrives now.
    Deliver,
    /// A message is sent twice.
    Duplicate,
    /// A power failure, and a restart at once.
    Reboot,
    /// A request, and whoever got it is cut off while all others find each other again.
    AskAndIsolate,
    /// The network heals.
    Heal,
}

impl Fault {
    /// What a schedule draws from when nobody says. Healing comes by itself.
    pub const USUAL: &'static [Self] = &[
        Self::Crash,
        Self::PowerFailure,
        Self::Restart,
        Self::Request,
        Self::Hurry,
        Self::Isolate,
        Self::Split,
        Self::Cut,
        Self::Freeze,
        Self::Lose,
        Self::Deliver,
        Self::Duplicate,
        Self::Reboot,
        Self::AskAndIsolate,
    ];
}

/// Where to look for what a rule prevents. It holds with the rule in force just as well: then nothing is to be found.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Hint {
    /// The option that switches the rule off. A rule that matters to several sorts of things has a hint for each, and all but
    /// their options are the same.
    pub rule: &'static str,
    /// Options under which the rule matters at all. What somebody sets wins, and then what this says, before what the
    /// [`Model`](crate::model::Model) says.
    pub options: &'static [(&'static str, i64)],
    /// What schedules do to a run. Often enough named more than once.
    pub harms: &'static [Fault],
    /// What clients ask for; empty for whatever they can.
    pub asks: &'static [CommandId],
    /// How fast all servers' clocks but one run from the beginning, in percent; the one runs at 100. 0 where time proves
    /// nothing: then what is found is told as an order of events, else as things done at certain times.
    pub clock_max: u16,
    /// Messages held back, in percent. Each goes on when something else has reached its receiver, when a timer of its receiver
    /// has run out, or after up to three times as long as such a timer takes: in Raft a heartbeat, an election timeout or some
    /// terms later. Where its receiver has set no timer, it is one of its sender, which waits for the answer.
    pub late: u8,
    /// Which of them: those that were sent because this timer ran out; none for all.
    pub late_after: Option<TimerId>,
    /// Schedules, in percent, in which copies of old messages reach a node just after it has sent something, whole turns and restarts
    /// later: where it takes an old answer for a new one, that shows.
    pub echoes: u8,
    /// What is done before anything else, as soon as all nodes have started: for what a rule prevents only after a beginning that is
    /// rare. Without it schedules begin where a reader's run opens.
    pub opening: &'static [Intervention],
    /// The longest undisturbed stretch that a schedule may like, in events.
    pub stretch_max: u64,
}

impl Hint {
    /// Everything that there is, anywhere.
    pub const NONE: Self = Self {
        rule: "",
        options: &[],
        harms: Fault::USUAL,
        asks: &[],
        clock_max: 0,
        late: 0,
        late_after: None,
        echoes: 0,
        opening: &[],
        stretch_max: 30,
    };

    /// The same with late messages: where no rule says what to look for.
    pub const ANYTHING: Self = Self { late: 15, echoes: 10, ..Self::NONE };
}
