//! Looks for a schedule that breaks an invariant, natively and in the page.
//!
//! * [`Exhaustive`]: everything that can happen within [`Bounds`], breadth first. What it finds is as short as it can be, and
//!   when it finds nothing there is nothing.
//! * [`Hunt`]: random schedules, each as a reader could play it, with faults in it. It goes deep where the first can't, and
//!   promises nothing. A demo may say where to look, by a [`Hint`].
//! * [`Shrinker`]: leaves out of what happened what the breach doesn't need; [`Trimmer`]: out of what was done, where time matters.
//! * [`CounterexampleSearch`]: one of these searches from its beginning to its end, in slices as small as its owner likes.
//!
//! All end in a [`Counterexample`]: a list of [`TimedIntervention`](crate::sim::TimedIntervention)s, which is a run like any other. It plays, it seeks, and it
//! fits into a link.
//!
//! Nothing here knows a protocol, so it is compiled once for all demos.

mod counterexample;
#[cfg(feature = "exhaustive")]
mod exhaustive;
mod random;
mod shrink;
mod stall;
#[cfg(feature = "exhaustive")]
mod used_bounds;
#[cfg(feature = "exhaustive")]
mod visited;

pub use crate::hint::{Fault, Hint};
pub use crate::model::{Bounds, Model};
pub use counterexample::{Counterexample, CounterexampleSearch, Phase, Progress};
#[cfg(feature = "exhaustive")]
pub use exhaustive::Exhaustive;
pub use random::{Find, Hunt};
pub use shrink::{Shrinker, Trimmer};
pub use stall::{RunLength, Stall, find_stall};
#[cfg(feature = "exhaustive")]
pub use used_bounds::UsedBounds;
#[cfg(feature = "exhaustive")]
pub use visited::Visited;
