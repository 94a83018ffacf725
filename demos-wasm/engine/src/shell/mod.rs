//! What every demo gets for free: time, faults, choice, words and sharing, as a state machine without a document.
//!
//! Input comes as short commands (`crash:3`, the value of a `data-do` attribute) and as time that has passed; output is the HTML of
//! [regions](REGIONS). `web` only carries them to and from the page, and [`still`](still::still) draws the same regions at
//! build time.

mod actions;
mod challenge;
mod commands;
mod compare;
mod director;
mod editor;
mod faults;
mod front;
mod intercept;
mod legend;
mod messages;
mod outline;
pub mod pace;
mod panels;
mod refusals;
mod regions;
mod rules;
mod runs;
pub mod share;
pub mod still;
mod tools;
mod transport;
mod typing;
mod widget;
mod words;

pub use compare::{COMPARISON_KEY, comparison};
pub use regions::{Place, REGIONS, Region};
pub use share::{LinkError, parse_settings, renewed_link, run_of_link, sound_settings, trace};
pub use still::{Still, still};
pub use widget::{Part, Widget, open, open_editor, open_run};

use std::cell::OnceCell;

use crate::explore::CounterexampleSearch;
use crate::figure::{Figure, Settings, SettingsError};
use crate::lesson::{Choice, Judgement};
use crate::run::DemoRun;
use crate::sim::history::STEPS_MAX;
use crate::sim::{Groups, MessageId, NodeId};
use challenge::Tally;
use compare::Compare;
use director::Director;
use runs::Left;
use tools::Tool;

/// Speeds in quarters: ¼× to 8×.
const SPEEDS: [(u64, &str); 6] = [(1, "¼×"), (2, "½×"), (4, "1×"), (8, "2×"), (16, "4×"), (32, "8×")];
/// Place of 1× in [`SPEEDS`].
const NORMAL_SPEED: usize = 2;

/// What the reader has picked out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Selection {
    /// Nothing.
    None,
    /// A node.
    Node(NodeId),
    /// The link between two nodes.
    Link(NodeId, NodeId),
    /// A message on its way.
    Message(MessageId),
}

/// What the page must do after a command that the shell can't do itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PageRequest {
    /// Nothing but show the regions.
    None,
    /// Put the link to this run on the clipboard.
    CopyLink,
    /// The same with a link by which somebody else can take on what was done here.
    CopyChallenge,
    /// Give the reader the run as a file.
    Download,
    /// Bring the picture into the window: what was asked for is shown there.
    Look,
}

/// One demo on a page.
pub struct Shell {
    figure: &'static dyn Figure,
    element_id: String,
    /// Address of a page that shows the demo alone, without a fragment.
    home: String,
    predict: Option<String>,
    /// Id of the scenario that the author embedded.
    embedded: &'static str,
    /// Whether the run is one that the author has played: then the scenario's own words don't fit.
    given: bool,
    settings: Settings,
    run: DemoRun,
    playing: bool,
    /// Time passes only until what was typed has arrived.
    until_quiet: bool,
    /// In whose box something was typed by the command before.
    typist: Option<NodeId>,
    speed: usize,
    director: Director,
    /// The positions at which the guided run pauses.
    pauses: OnceCell<Vec<usize>>,
    /// Virtual time shown, in microseconds; never before the last step, never after the next.
    cursor: u64,
    selection: Selection,
    event: Option<usize>,
    /// Which of the scenario's questions is asked.
    question: usize,
    choice: Option<Choice>,
    /// What became of the choice, and the position as of which that is so.
    judged: Option<(usize, Judgement)>,
    /// What is done to whatever is tapped next.
    tool: Option<Tool>,
    /// How many deeds there were before each thing that the reader did.
    marks: Vec<usize>,
    /// Ids of missions that the reader has done, here or earlier.
    solved: Vec<String>,
    /// What the mission took whoever sent the link to it.
    rival: Option<Tally>,
    /// Whether all tools are shown, and whether the lab is open.
    more: bool,
    lab: bool,
    /// Whether the reader has asked how a mission is done, or why it can't be.
    is_shown: bool,
    notice: String,
    help: bool,
    /// Whether the key to the symbols is shown.
    legend: bool,
    /// The position that the Step button last led to. The narration then describes that step, however routine it is.
    stepped_to: Option<usize>,
    live: bool,
    /// The groups that the reader is about to separate.
    groups: Groups,
    compare: Option<Compare>,
    /// A search for a counterexample, and the rule that is off in it.
    quest: Option<(&'static str, CounterexampleSearch)>,
    /// Runs that others took the place of, the latest last.
    left: Vec<Left>,
}

impl Shell {
    /// Opens a demo for the element `element_id`; `predict` takes the place of the scenario's own question. The options may include
    /// [`COMPARISON_KEY`].
    ///
    /// # Errors
    /// As [`Figure::validate`].
    pub fn new(
        figure: &'static dyn Figure,
        element_id: &str,
        settings: Settings,
        predict: Option<&str>,
    ) -> Result<Self, SettingsError> {
        let (settings, comparison) = compare::split_comparison(settings);
        let compare = comparison.map(|text| Compare::read(figure, &settings, &text)).transpose()?;
        let run = figure.open(&settings)?;
        let mut shell = Self {
            figure,
            element_id: element_id.to_owned(),
            home: String::new(),
            predict: predict.map(str::to_owned),
            embedded: run.scenario(),
            given: false,
            settings,
            run,
            playing: false,
            until_quiet: false,
            typist: None,
            speed: NORMAL_SPEED,
            director: Director::default(),
            pauses: OnceCell::new(),
            cursor: 0,
            selection: Selection::None,
            event: None,
            question: 0,
            choice: None,
            judged: None,
            tool: None,
            marks: Vec::new(),
            solved: Vec::new(),
            rival: None,
            more: false,
            lab: false,
            is_shown: false,
            notice: String::new(),
            help: false,
            legend: false,
            stepped_to: None,
            live: true,
            groups: Groups::default(),
            compare,
            quest: None,
            left: Vec::new(),
        };
        shell.cursor = shell.opening_cursor();
        if shell.compare.is_some() {
            shell.keep_up();
        }
        Ok(shell)
    }

    /// Tells it the address of a page that shows this demo alone, for readers who want it on a page of theirs.
    pub fn set_home(&mut self, home: String) {
        self.home = home;
    }

    /// Between the opening's last step and the next one, where messages are half-way and timers have begun to run.
    fn opening_cursor(&self) -> u64 {
        let now = self.run.now().0 * 1_000;
        let next = self.run.next_at().map_or(now, |tick| tick.0 * 1_000);
        now + (next - now) * 6 / 10
    }

    /// Whether time passes by itself now.
    pub fn is_playing(&self) -> bool {
        self.playing
    }

    /// Whether it wants a frame: because time passes, or because a search goes on.
    pub fn is_busy(&self) -> bool {
        self.playing || self.is_searching()
    }

    /// Steps taken.
    pub fn position(&self) -> usize {
        self.run.position()
    }

    /// The run that is being played.
    pub fn run(&self) -> &DemoRun {
        &self.run
    }

    /// Virtual time shown, in microseconds.
    pub fn cursor(&self) -> u64 {
        self.cursor
    }

    /// The number of the latest message sent; none before the first.
    pub fn newest_message(&self) -> Option<u32> {
        let sent = self.run.flights().iter().filter(|flight| flight.sent_by < self.run.position()).count();
        u32::try_from(sent).ok()?.checked_sub(1)
    }

    /// Asks another of the scenario's questions; nothing for one that it hasn't.
    pub fn ask(&mut self, question: &str) {
        let place = self.run.questions().iter().position(|known| known.id == question);
        self.question = place.unwrap_or(self.question);
    }

    /// Tells it which missions the reader has done before.
    pub fn set_solved(&mut self, missions: &str) {
        self.solved = missions.split(' ').filter(|id| !id.is_empty()).map(str::to_owned).collect();
    }

    /// Their ids, with blanks between.
    pub fn solved(&self) -> String {
        let mut text = String::new();
        for id in &self.solved {
            text.push_str(if text.is_empty() { "" } else { " " });
            text.push_str(id);
        }
        text
    }

    /// Whether the lab is open.
    pub fn is_lab(&self) -> bool {
        self.lab
    }

    /// Tells the reader something about the demo itself.
    pub fn say(&mut self, notice: &str) {
        notice.clone_into(&mut self.notice);
    }

    fn select(&mut self, selection: Selection) {
        self.selection = if self.selection == selection { Selection::None } else { selection };
    }

    fn step(&mut self) {
        self.playing = false;
        if self.run.forward() {
            self.cursor = self.run.now().0 * 1_000;
        }
    }

    fn seek(&mut self, position: usize) {
        self.playing = false;
        self.run.seek(position.min(STEPS_MAX));
        self.cursor = self.run.now().0 * 1_000;
    }
}

/// A node by the number people see, from 1.
fn node(text: &str) -> Option<NodeId> {
    Some(NodeId(u8::try_from(text.parse::<usize>().ok()?.checked_sub(1)?).ok()?))
}
