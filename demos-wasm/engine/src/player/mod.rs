//! The player: playback, faults, lessons and sharing, as a state machine without access to the DOM.
//!
//! Its input is elapsed time and short commands such as `crash:3`, which are the values of `data-do` attributes. Its output is the
//! HTML of a fixed list of [regions](REGIONS). A [preview](preview()) renders the same regions at build time.

mod actions;
mod challenge;
mod command;
mod compare;
mod dispatch;
mod editor;
mod inspection;
mod mode;
mod outline;
pub mod pace;
mod playback;
mod preview;
mod refusals;
mod regions;
mod runs;
mod search;
pub mod share;
mod tools;
mod widget;

pub use compare::{COMPARISON_KEY, comparison};
pub use inspection::Inspection;
pub(crate) use inspection::inspect;
pub(crate) use preview::thumbnail;
pub use preview::{Preview, preview};
pub use regions::{Place, REGIONS, Region};
pub use share::{LinkError, migrate_link, parse_settings, run_of_link, safe_settings, trace};
pub use widget::{Part, Widget, open, open_editor, open_run};

use std::cell::OnceCell;

use crate::explore::CounterexampleSearch;
use crate::figure::{Figure, OptionLabel, Settings, SettingsError};
use crate::run::DemoRun;
use crate::scene::Arrangement;
use crate::sim::{MessageId, NodeId, Partition, Record};
use crate::timeline::RunView;
use compare::Comparison;
use mode::Mode;
use outline::Outline;
use playback::Playback;
use runs::StoredRun;
use tools::Tool;

/// The reader's selection in the scene.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Selection {
    /// Nothing is selected.
    #[default]
    None,
    /// A node is selected.
    Node(NodeId),
    /// The link between two nodes is selected.
    Link(NodeId, NodeId),
    /// A message in flight is selected.
    Message(MessageId),
}

/// An action that the page must perform after a command, because the player can't.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PageRequest {
    /// The page only needs to redraw the player's regions.
    None,
    /// Copy the link to this run.
    CopyLink,
    /// Copy a link that challenges another reader to this mission.
    CopyChallenge,
    /// Download the run's trace as a text file.
    Download,
    /// Scroll the scene into view.
    Look,
}

/// The configuration of the page element in which the player is embedded.
#[derive(Default)]
struct Embedding {
    element_id: String,
    /// The URL of the page that shows this demo alone.
    home: String,
    /// The scenario that the author embedded.
    scenario: &'static str,
    /// The ID of the built-in question that the author chose.
    question: String,
    /// A prediction question written by the page's author, which replaces the built-in question.
    predict: Option<String>,
    /// Whether the player is interactive; false in a static preview.
    is_live: bool,
    /// The layout, wide or narrow, that the page shows. `None` in a static preview, which draws both.
    arrangement: Option<Arrangement>,
}

/// The reader's current selection and pending action.
#[derive(Default)]
struct Input {
    selection: Selection,
    /// The step that is selected in the timeline.
    event: Option<usize>,
    /// The tool that is waiting for a target.
    tool: Option<Tool>,
    /// The node whose text box received the previous command.
    typist: Option<NodeId>,
    /// The partition that is being prepared in the Lab.
    groups: Partition,
    /// The undo stack. Each entry is the number of interventions that the run had before one of the reader's actions.
    undo_points: Vec<usize>,
}

/// The open or closed state of each optional panel.
#[derive(Default)]
struct Panels {
    more: bool,
    lab: bool,
    help: bool,
    legend: bool,
}

/// The interactive player for one simulation on a page.
pub struct Player {
    figure: &'static dyn Figure,
    page: Embedding,
    settings: Settings,
    run: DemoRun,
    /// The run's pause positions and request buttons. They are computed on first use, because that requires playing a
    /// copy of the run.
    outline: OnceCell<Outline>,
    mode: Mode,
    playback: Playback,
    input: Input,
    panels: Panels,
    timeline: RunView,
    /// The second run of a side-by-side comparison, if one is open. A comparison is possible in any mode.
    comparison: Option<Comparison>,
    /// A search for a counterexample, and the rule that it disables.
    search: Option<(&'static str, CounterexampleSearch)>,
    /// Runs that were replaced, oldest first.
    earlier_runs: Vec<StoredRun>,
    /// The IDs of the missions that the reader has completed.
    solved: Vec<String>,
    notice: String,
}

impl Player {
    /// Opens a demo for the element `element_id`. `predict` replaces the scenario's own question. The options may
    /// include [`COMPARISON_KEY`].
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    pub fn new(
        figure: &'static dyn Figure,
        element_id: &str,
        settings: Settings,
        predict: Option<&str>,
    ) -> Result<Self, SettingsError> {
        let (settings, comparison) = compare::split_comparison(settings);
        let comparison = comparison.map(|text| Comparison::read(figure, &settings, &text)).transpose()?;
        let run = figure.open(&settings)?;
        let mut player = Self {
            figure,
            page: Embedding {
                element_id: element_id.to_owned(),
                scenario: run.scenario(),
                predict: predict.map(str::to_owned),
                is_live: true,
                ..Embedding::default()
            },
            settings,
            mode: Mode::initial(&run),
            run,
            outline: OnceCell::new(),
            playback: Playback::default(),
            input: Input::default(),
            panels: Panels::default(),
            timeline: RunView::default(),
            comparison,
            search: None,
            earlier_runs: Vec::new(),
            solved: Vec::new(),
            notice: String::new(),
        };
        player.playback.cursor = player.opening_cursor();
        if player.comparison.is_some() {
            player.synchronize();
        }
        Ok(player)
    }

    /// Sets the URL of the page that shows this demo alone, which readers can embed.
    pub fn set_home(&mut self, home: String) {
        self.page.home = home;
    }

    /// Whether simulated time is passing.
    pub fn is_playing(&self) -> bool {
        self.playback.is_playing
    }

    /// Whether the player needs animation frames, for playback or for a search.
    pub fn is_busy(&self) -> bool {
        self.playback.is_playing || self.is_searching()
    }

    /// The number of steps taken.
    pub fn position(&self) -> usize {
        self.run.position()
    }

    /// The run that is being played.
    pub fn run(&self) -> &DemoRun {
        &self.run
    }

    /// The simulated time that is shown, in microseconds.
    pub fn cursor(&self) -> u64 {
        self.playback.cursor
    }

    /// The ID of the latest message sent, if any.
    pub fn newest_message(&self) -> Option<u32> {
        let sent = self.run.flights().iter().filter(|flight| flight.sent_by < self.run.position()).count();
        u32::try_from(sent).ok()?.checked_sub(1)
    }

    /// Selects the scenario's question with this ID. An unknown ID is ignored.
    pub fn ask(&mut self, question: &str) {
        if self.run.questions().iter().any(|known| known.id == question) {
            question.clone_into(&mut self.page.question);
        }
    }

    /// Sets the IDs of the missions that the reader has completed, separated by spaces.
    pub fn set_solved(&mut self, missions: &str) {
        self.solved = missions.split(' ').filter(|id| !id.is_empty()).map(str::to_owned).collect();
    }

    /// The IDs of the completed missions, separated by spaces.
    pub fn solved(&self) -> String {
        self.solved.join(" ")
    }

    /// Whether the Lab is open.
    pub fn is_lab(&self) -> bool {
        self.panels.lab
    }

    /// Shows a status message from the player, such as the reason that an action was rejected.
    pub fn say(&mut self, notice: &str) {
        notice.clone_into(&mut self.notice);
    }

    /// The IDs of all nodes: first the servers, then the clients.
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.run.roster().ids()
    }

    fn selected_node(&self) -> Option<NodeId> {
        if let Selection::Node(id) = self.input.selection { Some(id) } else { None }
    }

    /// The step that led to the current position.
    fn last_record(&self) -> Option<&Record> {
        self.run.records().get(self.run.position().checked_sub(1)?)
    }

    /// The display label of an option.
    fn label(&self, option: &str) -> String {
        OptionLabel::of_option(self.figure.labels(), option)
    }

    /// Updates the selection, the verdict on the prediction, the completed missions and the comparison to match the
    /// current position.
    fn synchronize(&mut self) {
        let (roster, sent) = (self.run.roster(), self.run.flights().len());
        let exists = match self.input.selection {
            Selection::None => true,
            Selection::Node(id) => roster.has(id),
            Selection::Link(a, b) => roster.has(a) && roster.has(b),
            Selection::Message(message) => message.index() < sent,
        };
        if !exists {
            self.input.selection = Selection::None;
        }
        self.judge();
        self.record_solved_mission();
        if let Some(comparison) = &mut self.comparison {
            comparison.follow(&self.run, self.playback.cursor);
        }
    }
}
