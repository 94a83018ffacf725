//! The simulation core, which has three main types.
//!
//! - [`World`] defines what *can* happen. It holds the nodes, messages in flight, armed timers and disks, but no clock
//!   or random numbers.
//! - [`Scheduler`] decides what *does* happen, and when. It holds the virtual clock, a seeded generator, the link
//!   matrix and the nodes' local clocks.
//! - [`History`] records what *did* happen. It holds the seed, the reader's interventions, checkpoints and branches,
//!   and can `seek` to any point.
//!
//! A protocol is a [`Process`]: a pure state machine that is independent of how it is scheduled. Only the world knows
//! its type; all other code sees a [`Cluster`].
//!
//! The history also stores the narration of each step: a sentence, and the [`Episode`] that the step
//! belongs to. Drawing a cluster and judging a reader's answers are the job of [`ClusterView`](crate::run::ClusterView).
//!
//! | Term | Meaning |
//! |---|---|
//! | Scenario | A predefined run. Its *cues* wait for a condition, intervene, and show a *note* |
//! | Opening | The state of a scenario at which playback starts. Earlier steps only set the stage |
//! | Guided run | A scenario whose cues are narrated. A *mission* is one with a goal for the reader |
//! | Free play | A run in which the clock keeps running, and only the reader intervenes |
//! | Script | The `steps` of an author's example. A step of a script is some actions and what follows from them |
//! | Ghost state | A record of the past that invariants can read, but nodes can't |

mod choice;
pub mod clock;
pub mod cluster;
pub mod command;
pub(crate) mod episode;
mod fact;
mod fault;
pub mod fingerprint;
pub mod history;
mod input;
pub mod intervention;
pub mod look;
pub mod network;
mod partition;
pub mod process;
pub mod rng;
pub mod scheduler;
pub mod world;

#[cfg(test)]
mod tests;

pub use choice::StepInputs;
pub use clock::Clock;
pub use cluster::{Cluster, Progress, Report, Sent};
pub use command::CommandId;
pub use episode::{Beat, Episode};
pub use fact::{Fact, Logged};
pub use fault::Fault;
pub use fingerprint::Fingerprint;
pub use history::{EventKind, History, MessageRecord, Record, TimedIntervention, Violation};
pub use input::Directive;
pub use intervention::{Groups, Intervention};
pub(crate) use look::ViewState;
pub use look::{Lane, MessageMark};
pub use network::{Link, LinkFault, Links};
pub use partition::Partition;
pub(crate) use partition::uses_cuts;
pub use process::{Effect, Effects, Event, NodeContext, NodeId, Process, Roster, TimerId, Weight};
pub use rng::Rng;
pub use scheduler::{Scheduler, Step, Tick};
pub use world::{Action, Change, Disk, Envelope, MessageId, Node, StepContext, World};
