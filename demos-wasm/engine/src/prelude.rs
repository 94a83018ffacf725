//! Everything that a typical demo needs: `use demos_engine::prelude::*;`.
//!
//! [`sim::Node`](crate::sim::Node) is left out, because most protocols have a type of that name.

pub use crate::figure::{
    CueOf, Demo, Info, Invariant, Liveness, MissionOf, Moment, NowOf, OptionLabel, OptionSpec, QuestionOf,
    ScenarioOf, Values,
};
pub use crate::hint::{Fault, Hint};
pub use crate::lesson::{
    Choice, Choices, Cue, FaultTool, Judgement, Mission, MissionStatus, Now, Pace, Question, Scenario,
    Showcase, Solution,
};
pub use crate::model::{Bounds, Model};
pub use crate::scene::{Align, Chart, Color, Fact, Scene, duration};
pub use crate::sim::{
    Action, Beat, Change, CommandId, Effects, Event, Groups, Intervention, Link, LinkFault, Links, NodeId,
    Process, Record, TimerId, World,
};
pub use crate::view::node_view::{MessageView, NodeStyle, NodeView};
pub use crate::{choices, explain, options};
