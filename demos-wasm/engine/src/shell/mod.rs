//! What every demo gets for free: time, faults, choice, words and sharing, as a state machine without a document.
//!
//! Input comes as short commands (`crash:3`, the value of a `data-do` attribute) and as time that has passed; output is the HTML of
//! [regions](REGIONS). `web` only carries them to and from the page, and [`still`](still::still) draws the same regions at
//! build time.

mod challenge;
mod compare;
mod director;
mod editor;
mod faults;
mod front;
mod messages;
mod outline;
pub mod pace;
mod panels;
mod rules;
pub mod share;
pub mod still;
mod tools;
mod transport;
mod typing;
mod widget;
mod words;

pub use compare::{COMPARISON_KEY, comparison};
pub use share::{LinkError, parse_settings, renewed_link, run_of_link, sound_settings, trace};
pub use still::{Still, still};
pub use widget::{Part, Widget, open, open_editor, open_run};

use std::cell::OnceCell;

use crate::explore::CounterexampleSearch;
use crate::figure::{Figure, OptionKind, Settings, SettingsError, Typing, Value};
use crate::lesson::{Choice, Judgement};
use crate::put;
use crate::run::DemoRun;
use crate::sim::history::STEPS_MAX;
use crate::sim::{Groups, Intervention, MessageId, NodeId, Tick};
use crate::view::diagram::Diagram;
use crate::view::{Flag, Html, ring};
use challenge::Tally;
use compare::Compare;
use director::Director;
use front::Phase;
use tools::Tool;

/// Speeds in quarters: ¼× to 8×.
const SPEEDS: [(u64, &str); 6] = [(1, "¼×"), (2, "½×"), (4, "1×"), (8, "2×"), (16, "4×"), (32, "8×")];
/// Place of 1× in [`SPEEDS`].
const NORMAL_SPEED: usize = 2;

/// What readers do to a run: the verb of the command, and the letter by which [`Intervention`](crate::sim::Intervention)
/// is written in links.
const DEEDS: [(&str, &str); 22] = [
    ("crash", "c"),
    ("power", "v"),
    ("wipe", "y"),
    ("flush", "f"),
    ("trouble", "l"),
    ("rate", "k"),
    ("skew", "j"),
    ("restart", "r"),
    ("cut", "x"),
    ("mend", "m"),
    ("partition", "p"),
    ("heal", "h"),
    ("write", "w"),
    ("hurry", "t"),
    ("drop", "d"),
    ("deliver", "g"),
    ("duplicate", "u"),
    ("hold", "b"),
    ("release", "e"),
    ("swap", "s"),
    ("pause", "z"),
    ("resume", "a"),
];

/// What a key does.
const KEYS: [(&str, &str); 12] = [
    (" ", "play"),
    ("arrowright", "next"),
    ("arrowleft", "previous"),
    ("home", "start"),
    ("end", "end"),
    ("r", "reset"),
    ("n", "new-seed"),
    ("h", "heal"),
    ("+", "faster"),
    ("-", "slower"),
    ("?", "help"),
    ("escape", "deselect"),
];
/// What a key does to the selected server.
const OBJECT_KEYS: [(&str, &str); 4] = [("c", "toggle"), ("w", "write"), ("t", "hurry"), ("i", "isolate")];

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
    live: bool,
    /// The groups that the reader is about to separate.
    groups: Groups,
    compare: Option<Compare>,
    /// A search for a counterexample, and the rule that is off in it.
    quest: Option<(&'static str, CounterexampleSearch)>,
    /// Runs that others took the place of, the latest last.
    left: Vec<Left>,
}

/// A run that another took the place of, as it was.
struct Left {
    run: DemoRun,
    settings: Settings,
    given: bool,
}

/// So many of them are kept.
const LEFT_MAX: usize = 4;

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

    /// Carries out a command. Unknown ones do nothing: they can only come from a page that is older than the bundle.
    pub fn handle(&mut self, command: &str, value: &str) -> PageRequest {
        let (deeds, runs) = (self.run.deeds().len(), self.left.len());
        let errand = self.carry_out(command, value);
        if self.run.deeds().len() > deeds && self.left.len() == runs {
            self.marks.push(deeds);
            self.start_clock_after(command);
        }
        self.keep_up();
        errand
    }

    fn carry_out(&mut self, command: &str, value: &str) -> PageRequest {
        let mut words = command.split(':');
        let verb = words.next().unwrap_or_default();
        let first = words.next().unwrap_or_default();
        let second = words.next().unwrap_or_default();
        let third = words.next().unwrap_or_default();
        // Whoever only opens something may go on reading.
        if !["lab", "more", "tab", "help"].contains(&verb) {
            self.notice.clear();
        }
        let box_of = if verb == "type" { node(first) } else { None };
        let is_typing = std::mem::replace(&mut self.typist, box_of) == box_of;
        match verb {
            "play" | "continue" => {
                self.playing = !self.playing && self.run.next_at().is_some();
                self.until_quiet = false;
                self.tool = None;
                if self.phase() == Phase::Asking {
                    self.selection = Selection::None;
                }
            }
            "choose" => self.choose(first.parse().ok().map(Choice::Answer)),
            "mark" => self
                .choose(value.parse().ok().and_then(|mark: usize| mark.checked_sub(1)).map(Choice::Answer)),
            "back" => self.back(),
            "mission" => {
                self.begin_anew("mission", first, "");
                return PageRequest::Look;
            }
            "show" => {
                self.show_solution();
                return PageRequest::Look;
            }
            "tool" => self.take_up(first, second),
            "request" => self.request(node(first), second),
            "pass" => self.pass(),
            "more" => self.more = !self.more,
            "lab" => self.lab = !self.lab,
            "undo" if first.is_empty() => self.take_back(),
            "wait" => self.playing = false,
            "type" => {
                let is_new = !is_typing;
                let caret = second.parse().unwrap_or(usize::MAX);
                self.type_in(first, Typing::Value { value, caret, is_new });
            }
            "undo" => self.type_in(first, Typing::Undo),
            "redo" => self.type_in(first, Typing::Redo),
            "rejoin" => self.rejoin(first),
            "message" if !value.is_empty() => self.drop_card(first, value),
            "select" | "link" | "message" | "deselect" | "event" => self.pick_out(verb, first, second),
            "reset" | "again" | "new-seed" | "seed" | "scenario" | "option" => {
                self.begin_anew(verb, first, value)
            }
            "help" => self.help = !self.help,
            "share" if self.state().is_none() => self.say(share::TOO_LARGE),
            "share" => return PageRequest::CopyLink,
            "challenge" => return PageRequest::CopyChallenge,
            "download" => return PageRequest::Download,
            "import" => self.import(value),
            "branch" => self.switch_branch(first),
            "return" => self.go_back(first),
            "beside" => return self.choose_beside(first, value),
            "find" => {
                self.find_without(first);
                return PageRequest::Look;
            }
            "stop" => self.stop_search(),
            "group" => self.assign(first, value),
            "split" => self.split(first),
            "slash" => self.slash(value),
            "rate" => self.do_deed(verb, first, value),
            "trouble" => self.do_deed(verb, first, &format!("{second}-{third}")),
            _ if self.travel(verb, first, value) => {}
            _ => self.fault(verb, first, second),
        }
        PageRequest::None
    }

    /// Goes through the run, or changes how fast it is played. False for a command that does neither.
    fn travel(&mut self, verb: &str, first: &str, value: &str) -> bool {
        let here = self.run.position();
        match verb {
            "next" => self.step(),
            "previous" => self.seek(here.saturating_sub(1)),
            "start" => self.seek(0),
            "end" => self.seek(self.run.records().len()),
            "seek" => self.seek(value.parse().unwrap_or(here)),
            "goto" => self.seek(first.parse().unwrap_or(here)),
            "speed" => self.speed = value.parse().unwrap_or(NORMAL_SPEED).min(SPEEDS.len() - 1),
            "faster" => self.speed = (self.speed + 1).min(SPEEDS.len() - 1),
            "slower" => self.speed = self.speed.saturating_sub(1),
            _ => return false,
        }
        true
    }

    /// Selects something in the picture, or an event; once more, and it is let go.
    fn pick_out(&mut self, verb: &str, first: &str, second: &str) {
        match verb {
            "select" => self.tap(node(first)),
            "link" => {
                if let (Some(a), Some(b)) = (node(first), node(second)) {
                    self.select(Selection::Link(a, b));
                }
            }
            "message" => {
                self.playing = false;
                match first.parse() {
                    Ok(id) => self.pick_message(MessageId(id)),
                    Err(_) => self.selection = Selection::None,
                }
            }
            "event" => {
                let chosen = first.parse().ok();
                self.event = if self.event == chosen { None } else { chosen };
            }
            _ => self.selection = Selection::None,
        }
    }

    /// Tells the reader something about the demo itself.
    pub fn say(&mut self, notice: &str) {
        notice.clone_into(&mut self.notice);
    }

    /// What a key does while the demo has the focus. `None`: nothing, and the page may have it.
    pub fn key(&mut self, key: &str) -> Option<PageRequest> {
        let selected = self.selected_node().map(NodeId::code);
        let lower = key.to_ascii_lowercase();
        let command = match KEYS.iter().find(|(known, _)| *known == lower) {
            Some((_, verb)) => (*verb).to_owned(),
            None => match OBJECT_KEYS.iter().find(|(known, _)| *known == lower) {
                Some((_, verb)) => format!("{verb}:{}", selected?),
                None => format!("select:{}", node(key).filter(|id| id.index() < self.run.nodes())?.code()),
            },
        };
        Some(self.handle(&command, ""))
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

    fn reopen(&mut self, settings: Settings) {
        match self.figure.open(&settings) {
            Ok(run) => {
                self.begin(Left { run, settings, given: false });
                self.cursor = self.opening_cursor();
            }
            Err(problem) => self.refuse(problem),
        }
    }

    /// Shows another run in the place of this one: all ways to another run lead through here. The reader can come back to
    /// what they have done in this one, where the other doesn't hold that, too.
    fn begin(&mut self, next: Left) {
        let beside = self.compare.take().map(|compare| (compare, self.run.values().clone()));
        if self.run.scenario() != next.run.scenario() {
            self.choice = None;
            self.question = 0;
            self.rival = None;
        }
        self.judged = None;
        self.tool = None;
        self.is_shown = false;
        self.marks.clear();
        self.director.leave();
        self.pauses.take();
        if self.run.roster() != next.run.roster() {
            self.groups = Groups::default();
        }
        if let Selection::Message(_) = self.selection {
            self.selection = Selection::None;
        }
        let was = Left {
            run: std::mem::replace(&mut self.run, next.run),
            settings: std::mem::replace(&mut self.settings, next.settings),
            given: std::mem::replace(&mut self.given, next.given),
        };
        let deeds = was.run.deeds();
        let goes_on = was.settings == self.settings && self.run.deeds().starts_with(deeds);
        if !(goes_on || deeds.is_empty()) || !was.run.branches().is_empty() {
            self.left.push(was);
            if self.left.len() > LEFT_MAX {
                self.left.remove(0);
            }
        }
        self.notice.clear();
        self.playing = false;
        self.event = None;
        self.cursor = self.run.now().0 * 1_000;
        if let Some((compare, values)) = beside {
            self.keep_beside(&compare, &values);
        }
    }

    /// Goes back to a run that another took the place of.
    fn go_back(&mut self, place: &str) {
        if let Some(place) = place.parse().ok().filter(|place| *place < self.left.len()) {
            let left = self.left.remove(place);
            self.begin(left);
        }
    }

    /// Says why settings can't be played.
    fn refuse(&mut self, problem: SettingsError) {
        self.notice = problem.message;
        if let Some(hint) = problem.hint {
            self.notice.push_str("; ");
            self.notice.push_str(&hint);
        }
        // On the command line they mark what is to be written; here they would be letters.
        self.notice.retain(|letter| letter != '`');
    }

    /// A new run from settings of which one may change.
    fn begin_anew(&mut self, verb: &str, name: &str, value: &str) {
        let mut settings = self.settings.clone();
        match verb {
            // Another run takes another guess.
            "again" => (settings.seed, self.choice) = (settings.seed.wrapping_add(1), None),
            "new-seed" => settings.seed = settings.seed.wrapping_add(1),
            // A mission has settings of its own.
            "mission" => settings = Settings { scenario: Some(name.to_owned()), ..Settings::default() },
            "seed" => match value.parse().ok() {
                Some(seed) => settings.seed = seed,
                None => return self.say("The seed must be an integer from 0 to 18446744073709551615."),
            },
            "scenario" => settings.scenario = Some(value.to_owned()),
            "option" => {
                let Some(spec) = self.figure.options().iter().find(|spec| spec.name == name) else { return };
                let value = match spec.kind {
                    OptionKind::Integer { .. } => match value.parse::<i64>().ok() {
                        Some(number) => Value::Integer(number),
                        None => Value::Text(value.to_owned()),
                    },
                    OptionKind::Flag { .. } => Value::Flag(value == "true"),
                    OptionKind::Choice { .. } => Value::Text(value.to_owned()),
                };
                settings.options.retain(|(key, _)| key != name);
                settings.options.push((name.to_owned(), value));
            }
            _ => {}
        }
        self.reopen(settings);
    }

    /// Faults and clients' requests: everything that becomes part of the run.
    fn fault(&mut self, verb: &str, first: &str, second: &str) {
        match verb {
            "toggle" => {
                if let Some(id) = node(first).filter(|id| id.index() < self.run.nodes()) {
                    self.do_deed(if self.run.is_up(id) { "crash" } else { "restart" }, first, "");
                }
            }
            "isolate" => {
                if let Some(id) = node(first) {
                    let Groups(groups) = Groups::alone(self.run.roster().position(id));
                    self.do_deed("partition", &format!("{groups}"), "");
                }
            }
            "cut-both" | "mend-both" => {
                let verb = if verb == "cut-both" { "cut" } else { "mend" };
                self.do_deed(verb, first, second);
                self.do_deed(verb, second, first);
            }
            _ => self.do_deed(verb, first, second),
        }
    }

    fn do_deed(&mut self, verb: &str, first: &str, second: &str) {
        let Some((_, letter)) = DEEDS.iter().find(|(name, _)| *name == verb) else { return };
        let dash = if second.is_empty() { "" } else { "-" };
        let Ok(what) = format!("{letter}{first}{dash}{second}").parse() else { return };
        if !self.act(what) {
            self.say("That action isn’t possible right now.");
        }
    }

    /// Does something to the run. From then on it is the reader's: a guided run does nothing more by itself.
    fn act(&mut self, what: Intervention) -> bool {
        let at = Tick(self.cursor / 1_000);
        let was_guided = self.run.is_guided();
        if was_guided && !self.run.can(at, what) {
            return false;
        }
        if was_guided {
            self.run.intervene(at, Intervention::TakeOver);
        }
        let is_done = self.run.intervene(at, what);
        if is_done {
            self.cursor = self.cursor.max(self.run.now().0 * 1_000);
            self.event = None;
        }
        is_done
    }

    /// The HTML of a region; nothing for a name that isn't in [`REGIONS`].
    pub fn region(&self, name: &str) -> Html {
        let mut html = Html::new();
        if let Some(region) = REGIONS.iter().find(|region| region.name == name) {
            region.write(self, &mut html);
        }
        html
    }

    fn picture(&self, html: &mut Html) {
        self.which(html);
        self.run.picture_with(self.cursor, self.selected_node(), self.live, &self.overlay(), html);
    }

    fn bench(&self, html: &mut Html) {
        self.run.bench(self.cursor, self.selected_node(), self.live, html);
    }

    fn timeline(&self, html: &mut Html) {
        let names = if self.figure.names().is_empty() { "" } else { " named" };
        put!(html, "<div class=\"chart{}\"><ul aria-hidden=\"true\">", names);
        let scheduler = self.run.scheduler();
        for id in self.everybody() {
            let fault = ring::fault(scheduler.clock(id), scheduler.now());
            put!(html, "<li>{}<small>{}</small></li>", id, fault);
        }
        put!(
            html,
            "</ul><div class=\"run\" role=\"group\" aria-label=\"Timeline\"{}>",
            Flag("tabindex=0", self.live)
        );
        let diagram = Diagram {
            roster: self.run.roster(),
            records: self.run.records(),
            flights: self.run.flights(),
            position: self.run.position(),
            cursor: self.cursor,
            selected: self.event,
            live: self.live,
        };
        diagram.draw(html);
        put!(html, "</div></div>");
    }
}

/// Where a region stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// Always there.
    Front,
    /// A layer of a drawing: all of them lie over each other in one box, which scrolls.
    Drawing,
    /// On a phone in the strip at the foot of the window.
    Strip,
    /// Only there while the lab is open.
    Lab,
}

/// A part of the demo.
pub struct Region {
    /// Its name, which stands in the page as `data-region`.
    pub name: &'static str,
    /// Whether it changes with every frame.
    pub moves: bool,
    /// Where it stands.
    pub place: Place,
    write: fn(&Shell, &mut Html),
}

impl Region {
    const fn new(name: &'static str, place: Place, write: fn(&Shell, &mut Html)) -> Self {
        Self { name, moves: false, place, write }
    }

    const fn moving(name: &'static str, place: Place, write: fn(&Shell, &mut Html)) -> Self {
        Self { name, moves: true, place, write }
    }

    /// Writes it; nothing where it isn't to be seen.
    pub fn write(&self, shell: &Shell, html: &mut Html) {
        if self.place != Place::Lab || shell.lab {
            let mut written = Html::new();
            (self.write)(shell, &mut written);
            html.add(&written.named(shell.figure.names()));
        }
    }
}

/// The parts of the demo, in the order of reading.
pub const REGIONS: &[Region] = &[
    Region::new("ask", Place::Front, Shell::asked),
    Region::moving("picture", Place::Front, Shell::picture),
    Region::moving("compare", Place::Front, Shell::comparison),
    Region::new("bench", Place::Front, Shell::bench),
    Region::new("story", Place::Strip, Shell::story),
    Region::new("tools", Place::Strip, Shell::tools),
    Region::moving("bar", Place::Strip, Shell::bar),
    Region::moving("timeline", Place::Lab, Shell::timeline),
    Region::new("state", Place::Lab, |shell, html| shell.run.state(html)),
    Region::new("now", Place::Lab, Shell::now),
    Region::new("lamps", Place::Lab, Shell::lamps),
    Region::new("branches", Place::Lab, Shell::branches),
    Region::new("messages", Place::Lab, Shell::messages),
    Region::new("head", Place::Lab, Shell::head),
    Region::new("events", Place::Lab, Shell::events),
    Region::moving("rules", Place::Lab, Shell::rules),
    Region::new("network", Place::Lab, Shell::network),
    Region::new("share", Place::Lab, Shell::share_panel),
    Region::new("settings", Place::Lab, Shell::settings_panel),
    Region::new("help", Place::Lab, Shell::help_panel),
];

/// A node by the number people see, from 1.
fn node(text: &str) -> Option<NodeId> {
    Some(NodeId(u8::try_from(text.parse::<usize>().ok()?.checked_sub(1)?).ok()?))
}
