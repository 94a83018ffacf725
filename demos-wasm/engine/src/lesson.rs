//! Guided runs, what readers are asked before one, and what they shall bring about by themselves.
//!
//! All of it is data of a demo. What decides them looks at the run itself: a [`Question`] is judged by what
//! came of this seed, and a [`Mission`] by the state of the cluster and what its invariants remember.

mod pace;

pub use pace::Pace;

use crate::sim::cluster::Progress;
use crate::sim::history::Record;
use crate::sim::{Intervention, Links, NodeId, Process, World};

/// What can be chosen as an answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choices {
    /// A server, tapped in the picture.
    Server {
        /// What to do, such as “Tap a server.”.
        hint: &'static str,
        /// What stands on the flag of the right one, such as `leads`.
        flag: &'static str,
    },
    /// One of two to four answers.
    Answers(&'static [&'static str]),
    /// One of several answers that have an order, such as times, by a mark on a line. The first and the last stand at its ends.
    Line(&'static [&'static str]),
    /// Any of a few things, or none, by marking them. The answer has a bit for each, the lowest for the first.
    Marks(&'static [&'static str]),
    /// A number from 0 to 100, by a mark on a line. Only what is drawn asks so: the drawing has the line, and the button that gives
    /// the answer.
    Percent,
}

/// What a reader has chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Choice {
    /// This server.
    Server(NodeId),
    /// The answer at this place.
    Answer(usize),
}

/// What became of a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Judgement {
    /// What would have been right in this run; none where nothing was, such as a leader where nobody led.
    pub right: Option<Choice>,
    /// Why, in one sentence about this run, such as “S3’s timer ran out 14 ms before S2’s.”. It follows what the reader said.
    pub because: String,
}

impl Judgement {
    /// The answer at this place was right.
    pub fn answer(place: usize, because: impl Into<String>) -> Self {
        Self { right: Some(Choice::Answer(place)), because: because.into() }
    }
}

/// A question that a guided run answers.
pub struct Question<P: Process + 'static, W: 'static> {
    /// Names it in a fence: `ask = "who-leads"`.
    pub id: &'static str,
    /// The question.
    pub text: &'static str,
    /// What can be chosen.
    pub choices: Choices,
    /// Judges a choice at the end of the guided run, from its last state and all that happened up to there.
    pub judge: fn(&Now<'_, P, W>, &[Record], Choice) -> Judgement,
}

/// A question without what judges it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QuestionInfo {
    /// Names it in a fence.
    pub id: &'static str,
    /// The question.
    pub text: &'static str,
    /// What can be chosen.
    pub choices: Choices,
}

impl<P: Process, W> Question<P, W> {
    /// Its words.
    pub(crate) fn info(&self) -> QuestionInfo {
        QuestionInfo { id: self.id, text: self.text, choices: self.choices }
    }
}

/// How near a reader is to what a mission asks for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissionStatus {
    /// Not there yet: what holds now, and what is missing, in one sentence.
    Open(String),
    /// There: why, and the nodes to look at.
    Done {
        /// Why it counts, in a sentence about this run.
        because: String,
        /// Who shows it.
        evidence: Vec<NodeId>,
    },
}

/// How it is known whether a mission can be done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Solution {
    /// What somebody did who has done it, as links write it: `do=` and `seed=`, such as `seed=7;do=31.400.c2`.
    Run(&'static str),
    /// Nobody can, and why. Holds because all states of a bounded model were visited, and none is what the mission asks for.
    Nobody(&'static str),
}

impl Solution {
    /// Declares that no run can reach the goal, and gives the reason. The variant is [`Solution::Nobody`].
    pub const fn impossible(reason: &'static str) -> Self {
        Self::Nobody(reason)
    }

    /// Whether it sets this option: then its control stands with the mission's tools. Links write `timeout=700`, drawings
    /// `set:busy 60`.
    pub fn sets(self, option: &str) -> bool {
        let Self::Run(steps) = self else { return false };
        let mut steps = steps.split(';').map(|step| step.strip_prefix("set:").unwrap_or(step));
        steps.any(|step| step.split(['=', ' ']).next() == Some(option))
    }
}

/// Something that readers try to bring about.
pub struct Mission<P: Process + 'static, W: 'static> {
    /// Where it begins: its id and title are the mission's, and its cues lead up to its opening.
    pub start: Scenario<P, W>,
    /// What is to be brought about, in one sentence.
    pub task: &'static str,
    /// How near the reader is, judged after every step from the cluster, its links, and all that happened before.
    pub standing: fn(&Now<'_, P, W>, &Links, &[Record]) -> MissionStatus,
    /// How it is known whether it can be done.
    pub solution: Solution,
}

/// A mission for those who don't know its protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissionInfo {
    /// Names it in links and fences, as a scenario.
    pub id: &'static str,
    /// Title for people.
    pub title: &'static str,
    /// What is to be brought about.
    pub task: &'static str,
    /// Options that differ from the demo's defaults, such as a rule that is off.
    pub options: &'static [(&'static str, i64)],
    /// How it is known whether it can be done.
    pub solution: Solution,
}

impl<P: Process, W> Mission<P, W> {
    /// Its words.
    pub(crate) fn info(&self) -> MissionInfo {
        let Scenario { id, title, options, .. } = self.start;
        MissionInfo { id, title, task: self.task, options, solution: self.solution }
    }
}

/// A guided run: what a fence names with `scenario = "…"`.
#[derive(Debug, Clone)]
pub struct ScenarioInfo {
    /// Name in fences and URLs.
    pub id: &'static str,
    /// Title for people.
    pub title: &'static str,
    /// What the reader can be asked before it plays; a fence picks one with `ask = "…"`.
    pub questions: Vec<QuestionInfo>,
}

/// A guided run of the real protocol, with narration and faults that are triggered by its state.
pub struct Scenario<P: Process + 'static, W: 'static> {
    /// The ID used in `demo` blocks and URLs.
    pub id: &'static str,
    /// The title that readers see.
    pub title: &'static str,
    /// Predictions that the reader can make before the run. The first is the default.
    pub questions: &'static [Question<P, W>],
    /// The conclusion, shown after the last cue.
    pub answer: &'static str,
    /// A suggested experiment.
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
    /// Whether the cue is due. Only the next cue is checked, after every step.
    pub when: fn(&Now<'_, P, W>) -> bool,
    /// The faults and client requests to apply, never the protocol's own steps.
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
    /// A cue that is due once `condition` holds. It does and says nothing yet.
    pub const fn when(condition: fn(&Now<'_, P, W>) -> bool) -> Self {
        Self { when: condition, act: |_| Vec::new(), say: |_| String::new() }
    }

    /// A cue that is due after the next step.
    pub const fn immediately() -> Self {
        Self::when(|_| true)
    }

    /// Sets the faults and requests to apply.
    #[must_use]
    pub const fn act(self, interventions: fn(&Now<'_, P, W>) -> Vec<Intervention>) -> Self {
        Self { act: interventions, ..self }
    }

    /// Sets the text, which makes the run pause.
    #[must_use]
    pub const fn say(self, text: fn(&Now<'_, P, W>) -> String) -> Self {
        Self { say: text, ..self }
    }
}

/// What a scenario looks at: the cluster after the last step, and how far the scenario has come.
pub struct Now<'a, P: Process, W> {
    /// The cluster.
    pub world: &'a World<P>,
    /// What the invariants remember.
    pub ghost: &'a W,
    /// Time, and cues given.
    pub progress: Progress,
}

impl<P: Process, W> Now<'_, P, W> {
    /// Milliseconds since the last cue.
    pub fn since_cue(&self) -> u64 {
        self.progress.now.0 - self.progress.cue_at.0
    }

    /// How many cues were given.
    pub fn cues_given(&self) -> usize {
        self.progress.cues_given
    }
}

/// A scenario's words.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioText {
    /// Id of the scenario.
    pub scenario: &'static str,
    /// What the reader can be asked before it plays; empty for a mission.
    pub questions: Vec<QuestionInfo>,
    /// What the reader is to bring about; none for a guided run.
    pub mission: Option<MissionInfo>,
    /// What they should have found out.
    pub answer: &'static str,
    /// What to try next.
    pub now_try: &'static str,
    /// How many cues it has.
    pub cues: usize,
}

impl<P: Process, W> Scenario<P, W> {
    /// A scenario that opens at once and has no questions, options or cues. Use it as the base of a struct literal:
    /// `Scenario { cues: &[…], ..Scenario::new("id", "Title") }`.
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

    /// Its words.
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

// The former name. A deprecated type alias would break `use Standing::*`.
#[doc(hidden)]
pub use MissionStatus as Standing;
