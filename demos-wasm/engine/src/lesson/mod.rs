//! Guided runs, prediction questions and missions.
//!
//! A demo defines all of these as data, and they are evaluated against the actual run. A [`Question`] is judged by the
//! outcome for the current seed, and a [`Mission`] by the cluster's state and ghost state.

mod fault_tool;
mod pace;
mod showcase;

pub use fault_tool::FaultTool;
pub use pace::Pace;
pub use showcase::Showcase;

use crate::sim::cluster::Progress;
use crate::sim::history::Record;
use crate::sim::{Intervention, Links, NodeId, Process, World};

/// The possible answers to a question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choices {
    /// A server, which the reader selects in the picture.
    Server {
        /// An instruction, such as “Tap a server.”
        hint: &'static str,
        /// The label shown on the server that is the correct answer, such as `leads`.
        flag: &'static str,
    },
    /// One of two to four answers.
    Answers(&'static [&'static str]),
    /// One of several ordered answers, such as times, selected on a scale. The first and last answers are the ends of
    /// the scale.
    Line(&'static [&'static str]),
    /// Any subset of a few items. The answer is a bit mask whose lowest bit is the first item.
    Marks(&'static [&'static str]),
    /// A number from 0 to 100, selected on a scale. Only editors use this, and the drawing provides the scale and the
    /// submit button.
    Percent,
}

/// The reader's answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choice {
    /// The selected server.
    Server(NodeId),
    /// The index of the selected answer.
    Answer(usize),
}

/// The evaluation of an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Judgement {
    /// The correct answer for this run, or `None` if there is none, such as when no leader was elected.
    pub right: Option<Choice>,
    /// A one-sentence explanation for this run, such as “S3's timer ran out 14 ms before S2's.” It is shown after the
    /// reader's answer.
    pub because: String,
}

impl Judgement {
    /// Creates a judgment whose correct answer has the index `place`.
    pub fn answer(place: usize, because: impl Into<String>) -> Self {
        Self { right: Some(Choice::Answer(place)), because: because.into() }
    }
}

/// A prediction question that the reader answers before watching a guided run.
pub struct Question<P: Process + 'static, W: 'static> {
    /// The ID that a `demo` code block uses to select the question: `ask = "who-leads"`.
    pub id: &'static str,
    /// The text of the question.
    pub text: &'static str,
    /// The possible answers.
    pub choices: Choices,
    /// Judges an answer at the end of the guided run, given the final state and the history.
    pub judge: fn(&Now<'_, P, W>, &[Record], Choice) -> Judgement,
}

/// A question's ID, text and choices, independent of its protocol type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QuestionInfo {
    /// The ID that a `demo` code block uses to select the question.
    pub id: &'static str,
    /// The text of the question.
    pub text: &'static str,
    /// The possible answers.
    pub choices: Choices,
}

impl<P: Process, W> Question<P, W> {
    /// The question's ID, text and choices.
    pub(crate) fn info(&self) -> QuestionInfo {
        QuestionInfo { id: self.id, text: self.text, choices: self.choices }
    }
}

/// The reader's progress toward a mission's goal.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissionStatus {
    /// The mission is incomplete. Holds one sentence about the current state and what is missing.
    Open(String),
    /// The mission is complete.
    Done {
        /// One sentence that explains why this run completes the mission.
        because: String,
        /// The nodes to highlight as evidence that the goal was reached.
        evidence: Vec<NodeId>,
    },
}

/// The evidence that a mission is possible or impossible.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Solution {
    /// A solution, given as the `do=` and `seed=` fields of a link, such as `seed=7;do=31.400.c2`.
    Run(&'static str),
    /// The mission is impossible, for the given reason. An exhaustive search of a bounded model found no state that
    /// meets the goal.
    Nobody(&'static str),
}

impl Solution {
    /// Declares that no run can reach the goal, and gives the reason. The variant is [`Solution::Nobody`].
    pub const fn impossible(reason: &'static str) -> Self {
        Self::Nobody(reason)
    }

    /// Whether the solution sets this option, in which case the option's control appears among the mission's tools. A
    /// simulation's solution sets an option as `timeout=700`, and an editor's as `set:busy 60`.
    pub fn sets(self, option: &str) -> bool {
        let Self::Run(steps) = self else { return false };
        let mut steps = steps.split(';').map(|step| step.trim_prefix("set:"));
        steps.any(|step| step.split(['=', ' ']).next() == Some(option))
    }
}

/// A goal for the reader to achieve.
pub struct Mission<P: Process + 'static, W: 'static> {
    /// The starting scenario. It provides the mission's ID and title, and its cues lead to the opening state.
    pub start: Scenario<P, W>,
    /// The goal, in one sentence.
    pub task: &'static str,
    /// Evaluates the reader's progress after every step, given the cluster, its links and the history.
    pub standing: fn(&Now<'_, P, W>, &Links, &[Record]) -> MissionStatus,
    /// The evidence that the mission is possible or impossible.
    pub solution: Solution,
}

/// A mission's metadata, independent of its protocol type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissionInfo {
    /// The ID that links and `demo` code blocks use to select the mission as a scenario.
    pub id: &'static str,
    /// The display title.
    pub title: &'static str,
    /// The goal that the reader must achieve, in one sentence.
    pub task: &'static str,
    /// Options that differ from the demo's defaults, such as a disabled rule.
    pub options: &'static [(&'static str, i64)],
    /// The evidence that the mission is possible or impossible.
    pub solution: Solution,
}

impl<P: Process, W> Mission<P, W> {
    /// The mission's metadata.
    pub(crate) fn info(&self) -> MissionInfo {
        let Scenario { id, title, options, .. } = self.start;
        MissionInfo { id, title, task: self.task, options, solution: self.solution }
    }
}

/// The metadata of a guided run, which a `demo` code block selects with `scenario = "…"`.
#[derive(Debug, Clone)]
pub struct ScenarioInfo {
    /// The ID used in `demo` code blocks and URLs.
    pub id: &'static str,
    /// The display title.
    pub title: &'static str,
    /// The questions that can be asked before the run plays. A `demo` code block selects one with `ask = "…"`.
    pub questions: Vec<QuestionInfo>,
}

/// A guided run: the protocol executes normally, while scripted steps add narration and faults when their conditions
/// hold.
pub struct Scenario<P: Process + 'static, W: 'static> {
    /// The ID used in `demo` blocks and URLs.
    pub id: &'static str,
    /// The title that readers see.
    pub title: &'static str,
    /// Predictions that the reader can make before the run. The first is the default.
    pub questions: &'static [Question<P, W>],
    /// The conclusion, shown after the last cue.
    pub answer: &'static str,
    /// A suggestion for what the reader could try after the run.
    pub now_try: &'static str,
    /// Option values that replace the demo's defaults. A page can override them.
    pub options: &'static [(&'static str, i64)],
    /// Option values that the run needs. Repeat an option to allow several values.
    pub requires: &'static [(&'static str, i64)],
    /// The page opens at the first state for which this returns `true`.
    pub opening: fn(&Now<'_, P, W>) -> bool,
    /// The steps of the run, in order.
    pub cues: &'static [Cue<P, W>],
}

/// One step of a scenario: a condition, the interventions to apply, and the text to show during the pause.
pub struct Cue<P: Process, W> {
    /// Returns whether this scripted step should be triggered. After every simulation step, only the scenario's next
    /// cue is checked.
    pub when: fn(&Now<'_, P, W>) -> bool,
    /// Returns the faults and client requests to apply. A cue never performs the protocol's own steps.
    pub act: fn(&Now<'_, P, W>) -> Vec<Intervention>,
    /// The text to show. If it is empty, the run continues without a pause.
    pub say: fn(&Now<'_, P, W>) -> String,
}

/// Builds a cue from only the parts that it needs. The closures can't infer the demo's types through a chain of calls, so start from an
/// alias such as `type Cue = CueOf<MyDemo>;`.
///
/// ```
/// use demos_engine::prelude::*;
///
/// fn crash_the_first_node<D: Demo>() -> CueOf<D> {
///     CueOf::<D>::when(|now| now.since_cue() > 100)
///         .act(|_| vec![Intervention::Crash(NodeId(0))])
///         .say(|_| "S1 has crashed.".to_owned())
/// }
/// ```
impl<P: Process, W> Cue<P, W> {
    /// Creates a cue that is due once `condition` holds. It initially has no interventions and no text.
    pub const fn when(condition: fn(&Now<'_, P, W>) -> bool) -> Self {
        Self { when: condition, act: |_| Vec::new(), say: |_| String::new() }
    }

    /// Creates a cue that is triggered unconditionally after the next step.
    pub const fn immediately() -> Self {
        Self::when(|_| true)
    }

    /// Sets the faults and requests to apply.
    #[must_use]
    pub const fn act(self, interventions: fn(&Now<'_, P, W>) -> Vec<Intervention>) -> Self {
        Self { act: interventions, ..self }
    }

    /// Sets the cue's text. Playback pauses at a cue that has text.
    #[must_use]
    pub const fn say(self, text: fn(&Now<'_, P, W>) -> String) -> Self {
        Self { say: text, ..self }
    }
}

/// The state that a scenario can inspect: the cluster after the last step, and the scenario's progress.
pub struct Now<'a, P: Process, W> {
    /// The nodes and the messages in flight.
    pub world: &'a World<P>,
    /// The ghost state that the invariants use.
    pub ghost: &'a W,
    /// The current time, and the scenario's progress through its cues.
    pub progress: Progress,
}

impl<P: Process, W> Now<'_, P, W> {
    /// The time since the last cue, in milliseconds.
    pub fn since_cue(&self) -> u64 {
        self.progress.now.0 - self.progress.cue_at.0
    }

    /// The number of the scenario's cues that have been triggered so far.
    pub fn cues_given(&self) -> usize {
        self.progress.cues_given
    }
}

/// A scenario's ID, questions and conclusion, independent of its protocol type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioText {
    /// The scenario's ID.
    pub scenario: &'static str,
    /// The questions that can be asked before the run plays. Empty for a mission.
    pub questions: Vec<QuestionInfo>,
    /// The mission, or `None` for a guided run.
    pub mission: Option<MissionInfo>,
    /// The conclusion that the reader should reach.
    pub answer: &'static str,
    /// A suggestion for what to try next.
    pub now_try: &'static str,
    /// The number of cues (scripted steps) in the scenario.
    pub cues: usize,
}

impl<P: Process, W> Scenario<P, W> {
    /// Creates a scenario that opens at its first state and has no questions, options, or cues. Use it as the base of a
    /// struct literal: `Scenario { cues: &[…], ..Scenario::new("id", "Title") }`.
    pub const fn new(id: &'static str, title: &'static str) -> Self {
        Self {
            id,
            title,
            questions: &[],
            answer: "",
            now_try: "",
            options: &[],
            requires: &[],
            opening: |_| true,
            cues: &[],
        }
    }

    /// The scenario's text.
    pub(crate) fn lesson(&self) -> ScenarioText {
        ScenarioText {
            scenario: self.id,
            questions: self.questions.iter().map(Question::info).collect(),
            mission: None,
            answer: self.answer,
            now_try: self.now_try,
            cues: self.cues.len(),
        }
    }
}
