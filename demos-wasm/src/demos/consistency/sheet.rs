//! The history on its sheet: what commands do to it, and what is said of it.

use super::examples::{EXAMPLES, Example, Task};
use super::history::{History, LENGTH, Operation, client_text, decode_names, encode_names, parse};
use super::import::import_with_notes;
use super::model::{Calls, Model, contradiction, explain, has};
use super::picture::{Scale, line};
use super::witness::Witness;
use crate::editor::{self, Document as _, Editor, Key, Layout, Opening, Reply};
use crate::figure::{Info, OptionSpec, ScenarioInfo, Values};
use crate::lesson::{Choice, Choices, Judgement, MissionInfo, QuestionInfo, Standing};
use crate::put;
use crate::sim::Generator;
use crate::view::{Flag, Html};

/// The demo `consistency`.
#[derive(Debug)]
pub struct Consistency;

const fn key(key: &'static str, command: &'static str, shown: &'static str, meaning: &'static str) -> Key {
    Key { key, command, shown, meaning }
}

const KEYS: &[Key] = &[
    key("arrowleft", "go:left", "← →", "move between operations"),
    key("arrowright", "go:right", "", ""),
    key(" ", "", "Space", "select or deselect the operation"),
    key(",", "earlier", ", .", "move the operation earlier or later"),
    key(".", "later", "", ""),
    key("delete", "delete", "Delete", "delete the operation"),
    key("backspace", "delete", "", ""),
    key("z", "undo", "Z Y", "undo, redo"),
    key("y", "redo", "", ""),
    key("escape", "let-go", "Esc", "clear the selection"),
    key("?", "help", "?", "show or hide this list"),
];

/// The models that can be marked: the strongest three.
const MARKED: [&str; 3] = [name(Model::ALL[0]), name(Model::ALL[1]), name(Model::ALL[2])];

impl Editor for Consistency {
    fn info(&self) -> Info {
        Info {
            id: "consistency",
            title: "Consistency models",
            summary: "Edit a history of reads and writes, and see which consistency models it satisfies.",
            source: "Herlihy and Wing, TOPLAS 12(3), 1990; Lamport, IEEE TC C-28(9), 1979; Ahamad and others, 1995; Lipton and \
                     Sandberg, 1988; Terry and others, PDIS 1994",
        }
    }

    fn options(&self) -> &'static [OptionSpec] {
        &[]
    }

    fn openings(&self) -> Vec<Opening> {
        EXAMPLES.iter().map(opening).collect()
    }

    fn layout(&self) -> Layout {
        Layout {
            layers: &["names", "drawing", "over", "legend", "models"],
            front: &["why", "tools"],
            lab: &["more", "log"],
            keys: KEYS,
        }
    }

    fn open(&self, opening: usize, seed: u64, _: &Values) -> Box<dyn editor::Document> {
        Box::new(Drawing::open(opening, seed))
    }
}

/// An example as the shell knows it.
fn opening(example: &Example) -> Opening {
    let Example { id, title, .. } = *example;
    let info = ScenarioInfo { id, title, questions: Vec::new() };
    let opening = Opening { info, about: "", answer: "", now_try: "", options: &[], mission: None };
    match example.task {
        Task::Answer { question, words, lesson, now_try, .. } => {
            let questions = vec![QuestionInfo { id, text: question, choices: Choices::Answers(words) }];
            Opening { info: ScenarioInfo { questions, ..opening.info }, answer: lesson, now_try, ..opening }
        }
        Task::Drag { question, lesson, now_try } => {
            let questions = vec![QuestionInfo { id, text: question, choices: Choices::Marks(&MARKED) }];
            Opening { info: ScenarioInfo { questions, ..opening.info }, answer: lesson, now_try, ..opening }
        }
        Task::Achieve { task, solution, .. } => {
            Opening { mission: Some(MissionInfo { id, title, task, options: &[], solution }), ..opening }
        }
    }
}

/// What people call a model.
pub(super) const fn name(model: Model) -> &'static str {
    match model {
        Model::Linearizable => "Linearizable",
        Model::Sequential => "Sequential",
        Model::Causal => "Causal",
        Model::Pram => "PRAM",
        Model::WritesFollowReads => "Writes follow reads",
        Model::MonotonicWrites => "Monotonic writes",
        Model::MonotonicReads => "Monotonic reads",
        Model::ReadYourWrites => "Read your writes",
    }
}

/// The model's name as the subject of a sentence.
fn property(model: Model) -> String {
    match model {
        Model::Linearizable => "Linearizability".to_owned(),
        Model::Sequential | Model::Causal | Model::Pram => format!("{} consistency", name(model)),
        _ => format!("“{}”", name(model)),
    }
}

/// The model's guarantee, and the constraint that it puts on an order.
fn meaning(model: Model) -> (&'static str, &'static str) {
    match model {
        Model::Linearizable => (
            "the store behaves like a single copy, and each operation takes effect at one instant between its request and its response",
            "an operation that finishes before another starts must come first",
        ),
        Model::Sequential => (
            "one order of all operations explains every read, but it may differ from real time",
            "each client’s operations must stay in order",
        ),
        Model::Causal => {
            ("no client sees an effect without its cause", "every cause must come before its effects")
        }
        Model::Pram => (
            "every client sees each writer’s writes in the order in which they were made",
            "each client’s operations must stay in order",
        ),
        Model::WritesFollowReads => (
            "a client that sees a write also sees what the writer had read beforehand",
            "a client’s write must come after the writes that the client has read",
        ),
        Model::MonotonicWrites => (
            "a client that sees a write also sees that writer’s earlier writes",
            "each client’s writes must be observed in order",
        ),
        Model::MonotonicReads => (
            "a client never reads an older value after a newer one",
            "each client’s reads must stay in order",
        ),
        Model::ReadYourWrites => {
            ("a client always sees its own writes", "a client’s writes must come before its later reads")
        }
    }
}

/// A history, and whether it has taken the place of the one that the opening is about.
type State = (History, bool);

/// An open drawing.
pub(super) struct Drawing {
    example: &'static Example,
    is_revealed: bool,
    now: State,
    past: Vec<State>,
    future: Vec<State>,
    /// What the history would be if the reader let go of what they drag.
    dragged: Option<History>,
    /// Which of [`Model::ALL`] the history fits.
    fits: [bool; 8],
    witness: Witness,
    /// The call that is chosen.
    pub(super) chosen: Option<usize>,
    focus: usize,
    /// The model that is explained.
    pub(super) model: Option<Model>,
    seed: u64,
    /// A log as the reader has pasted it, and what is wrong with it.
    log: (String, String),
}

impl Drawing {
    fn open(opening: usize, seed: u64) -> Self {
        let example = EXAMPLES.get(opening).unwrap_or(&EXAMPLES[0]);
        let History { clients, items, .. } = History::default();
        // Tests read all of them.
        let history = parse(example.history, clients, items).unwrap_or_default();
        let mut drawing = Self {
            example,
            is_revealed: matches!(example.task, Task::Drag { .. }),
            now: (history, false),
            past: Vec::new(),
            future: Vec::new(),
            dragged: None,
            fits: [true; 8],
            witness: Witness::default(),
            chosen: None,
            focus: 0,
            model: None,
            seed,
            log: Default::default(),
        };
        drawing.renew();
        drawing
    }

    pub(super) fn history(&self) -> &History {
        self.dragged.as_ref().unwrap_or(&self.now.0)
    }

    pub(super) fn holds(&self, model: Model) -> bool {
        Model::ALL.iter().zip(self.fits).any(|(one, fits)| *one == model && fits)
    }

    /// Whether it may show what would answer the question.
    pub(super) fn is_revealed(&self) -> bool {
        self.is_revealed || !self.is_opening()
    }

    /// The call that Tab leads to.
    pub(super) fn focus(&self) -> Option<usize> {
        self.history().operations.len().checked_sub(1).map(|last| self.focus.min(last))
    }

    /// The operations that complete the mission, if it is complete.
    pub(super) fn evidence(&self) -> Calls {
        match self.example.task {
            Task::Achieve { holds, fails, .. } if self.is_opening() && self.holds(holds) => {
                contradiction(self.history(), fails).unwrap_or(0)
            }
            Task::Achieve { .. } | Task::Answer { .. } | Task::Drag { .. } => 0,
        }
    }

    /// The model whose evidence the timeline shows: the selected one, or else the one that the example is about.
    pub(super) fn shown_model(&self) -> Model {
        self.model.unwrap_or(if self.is_opening() { self.example.models[0] } else { Model::Linearizable })
    }

    /// Whether a model is listed without expanding “Other models”.
    pub(super) fn is_featured(&self, model: Model) -> bool {
        !self.is_opening() || self.example.models.contains(&model)
    }

    /// The evidence for the shown model, unless it would give away the answer.
    pub(super) fn witness(&self) -> Option<&Witness> {
        self.is_revealed().then_some(&self.witness)
    }

    /// The scale ignores a drag in progress, so that the bar stays under the pointer.
    pub(super) fn scale(&self) -> Scale {
        Scale::of(&self.now.0)
    }

    /// Describes an operation with its times.
    pub(super) fn spoken(&self, place: usize) -> String {
        let Operation { from, to, .. } = self.history().operations[place];
        format!("{}, from time {from} to {to}", self.history().told(place))
    }

    fn select_model(&mut self, model: Option<Model>) {
        self.model = model;
        self.witness = Witness::of(self.history(), self.shown_model());
    }

    fn renew(&mut self) {
        let history = self.history();
        let all = (1 << history.operations.len()) - 1;
        let count = history.operations.len();
        self.fits = Model::ALL.map(|model| explain(history, model, all).is_some());
        self.chosen = self.chosen.filter(|place| *place < count);
        self.select_model(self.model);
    }

    /// Puts another history in the place of this one, unless something is wrong with it.
    fn change(&mut self, history: History, is_another: bool) -> Result<(), String> {
        self.dragged = None;
        let flaw = history.flaw();
        if flaw.is_none() && history != self.now.0 {
            let is_another = is_another || self.now.1;
            self.past.push(std::mem::replace(&mut self.now, (history, is_another)));
            self.future.clear();
        }
        self.renew();
        flaw.map_or(Ok(()), Err)
    }

    /// Changes one call, and says what it is now.
    fn edit(&mut self, place: usize, edit: impl FnOnce(&mut History)) -> Reply {
        let mut history = self.now.0.clone();
        edit(&mut history);
        match self.change(history, false) {
            Ok(()) if place < self.now.0.operations.len() => {
                self.focus = place;
                Reply::Said(format!("Updated: {}.", self.spoken(place)))
            }
            Ok(()) => Reply::Said(self.describe()),
            Err(flaw) => Reply::Said(format!("That edit isn’t possible: {flaw}.")),
        }
    }

    /// One more call of a client, near a time or after all others.
    fn add(&mut self, client: &str, is_write: bool, at: Option<u16>) -> Reply {
        let history = &self.now.0;
        let Some(client) = client.parse().ok().filter(|client| *client < history.clients.len()) else {
            return Reply::Quiet;
        };
        let own = history.operations.iter().filter(|one| one.client == client);
        let after = own.map(|one| one.to + 2).max().unwrap_or(1);
        let Some(from) = history.room(client, LENGTH, at.unwrap_or(after), None) else { return Reply::Quiet };
        // What one copy would give, to begin with.
        let writes = history.operations.iter().filter(|one| one.is_write && one.item == 0 && one.to < from);
        let latest = writes.max_by_key(|one| one.to).and_then(|one| one.value);
        let value = if is_write { Some(history.fresh(0)) } else { latest };
        let place = history.operations.len();
        let call = Operation { client, item: 0, is_write, value, from, to: from + LENGTH };
        self.edit(place, |history| history.operations.push(call))
    }

    /// Makes the chosen call something else: another answer, another item, a write or a read.
    fn alter(&mut self, verb: &str, word: &str) -> Reply {
        let is_write = |place: &usize| self.now.0.operations[*place].is_write;
        let Some(place) = self.chosen.filter(|place| verb != "see" || !is_write(place)) else {
            return Reply::Quiet;
        };
        self.edit(place, |history| {
            let mut one = history.operations[place];
            history.remove(place);
            match verb {
                "see" => one.value = word.parse().ok(),
                "item" => one.item = (one.item + 1) % history.items.len(),
                "flip" => one.is_write = !one.is_write,
                _ => {}
            }
            if verb != "see" {
                one.value = one.is_write.then(|| history.fresh(one.item));
            }
            history.operations.insert(place, one);
        })
    }

    fn nudge(&mut self, is_later: bool) -> Reply {
        let Some(place) = self.focus() else { return Reply::Quiet };
        let Operation { client, from, to, .. } = self.now.0.operations[place];
        let wanted = if is_later { from.saturating_add(1) } else { from.saturating_sub(1) };
        let Some(room) = self.now.0.room(client, to - from, wanted, Some(place)) else { return Reply::Quiet };
        self.edit(place, |history| {
            let one = &mut history.operations[place];
            (one.from, one.to) = (room, room + to - from);
        })
    }

    /// Moves the last call behind all others, for those who don’t drag.
    fn move_last(&mut self) -> Reply {
        let Some((last, others)) = self.now.0.operations.split_last() else { return Reply::Quiet };
        let (place, from) = (others.len(), others.iter().map(|one| one.to + 3).max().unwrap_or(0));
        let moved = Operation { from, to: from + last.to - last.from, ..*last };
        self.edit(place, |history| history.operations[place] = moved)
    }

    /// Which of the models that can be marked are out, why the weakest of those is, and why the next one isn’t.
    fn gone_out(&self) -> Judgement {
        let out = self.fits[..MARKED.len()].iter().filter(|fits| !**fits).count();
        let around = Model::ALL[out.saturating_sub(1)..=out].iter();
        let told: Vec<String> = around.map(|model| self.reason(*model)).collect();
        Judgement::answer((1 << out) - 1, told.join(" "))
    }

    /// A call follows the pointer along its line, and the models with it; a write that is pulled onto a read is what that has seen.
    fn drag(&mut self, is_over: bool, what: &str, value: &str) -> Reply {
        self.dragged = None;
        let place = what.strip_prefix('e').and_then(|place| place.parse::<usize>().ok());
        let place = place.filter(|place| *place < self.now.0.operations.len());
        let (Some(place), Some((x, y))) = (place, pointer(value)) else {
            self.renew();
            return Reply::Quiet;
        };
        let (mut history, at) = (self.now.0.clone(), self.scale().time(x));
        let pulled = history.operations[place];
        let is_under = |one: &Operation| Some(one.client) == line(y) && (one.from..=one.to).contains(&at);
        let is_others = |one: &Operation| !one.is_write && one.client != pulled.client;
        let below = history.operations.iter().position(|one| is_under(one) && is_others(one));
        let length = pulled.to - pulled.from;
        let mut changed = place;
        if let Some(read) = below.filter(|_| pulled.is_write) {
            let one = &mut history.operations[read];
            (one.item, one.value, changed) = (pulled.item, pulled.value, read);
        } else if Some(pulled.client) == line(y)
            && let Some(from) =
                history.room(pulled.client, length, at.saturating_sub(length / 2), Some(place))
        {
            let one = &mut history.operations[place];
            (one.from, one.to) = (from, from + length);
        }
        if is_over {
            return self.edit(changed, |now| *now = history);
        }
        self.dragged = Some(history);
        self.renew();
        Reply::Quiet
    }

    fn go(&mut self, is_right: bool) {
        let Some(focus) = self.focus() else { return };
        let operations = &self.history().operations;
        let when = |place: &usize| (operations[*place].from, *place);
        let others = 0..operations.len();
        let next = match is_right {
            true => others.filter(|place| when(place) > when(&focus)).min_by_key(when),
            false => others.filter(|place| when(place) < when(&focus)).max_by_key(when),
        };
        self.focus = next.unwrap_or(focus);
    }

    /// A few calls out of a seed, each answer one that somebody has written, or nothing.
    fn random(&mut self) -> Reply {
        self.seed += 1;
        let mut generator = Generator::new(self.seed);
        let mut draw = |below: usize| usize::try_from(generator.within(&(0..=below as u64 - 1))).unwrap_or(0);
        let mut history = History::default();
        for call in 0..7 {
            let (client, item) = (call % 3, draw(2));
            let (is_write, at) = (call < 3, u16::try_from(draw(24)).unwrap_or(0));
            let from = history.room(client, LENGTH, at, None).unwrap_or(0);
            let written = history.operations.iter().filter(|one| one.is_write && one.item == item);
            let values: Vec<Option<u32>> = written.map(|one| one.value).chain([None]).collect();
            let value = if is_write { Some(history.fresh(item)) } else { values[draw(values.len())] };
            history.operations.push(Operation { client, item, is_write, value, from, to: from + LENGTH });
        }
        self.place(history)
    }

    fn place(&mut self, history: History) -> Reply {
        (self.chosen, self.model) = (None, None);
        match self.change(history, true) {
            Ok(()) => Reply::Said(self.describe()),
            Err(flaw) => Reply::Said(format!("That edit isn’t possible: {flaw}.")),
        }
    }

    /// Replaces the history with the pasted one, and reports what was assumed or left out.
    fn import(&mut self) -> Reply {
        match import_with_notes(&self.log.0) {
            Ok((history, notes)) => {
                self.log.1.clear();
                self.place(history);
                let notes: String = notes.iter().map(|note| format!("; {note}")).collect();
                Reply::Said(format!("Imported the history{notes}."))
            }
            Err(flaw) => {
                self.log.1 = format!("The history was not imported: {flaw}.");
                Reply::Said(String::new())
            }
        }
    }

    /// Explains why the history satisfies or violates a model.
    fn reason(&self, model: Model) -> String {
        let history = self.history();
        if let Some(calls) = contradiction(history, model) {
            let places = (0..history.operations.len()).filter(|place| has(calls, *place));
            let told: Vec<String> = places.map(|place| history.told(place)).collect();
            let rule = meaning(model).1;
            return format!(
                "{} is violated: {}. No order explains that, because {rule}.",
                property(model),
                told.join(", ")
            );
        }
        let all = (1 << history.operations.len()) - 1;
        let mut told = Vec::new();
        for (client, order) in explain(history, model, all).unwrap_or_default() {
            let calls: Vec<String> =
                order.iter().map(|place| history.label(&history.operations[*place])).collect();
            told.push(match client {
                Some(client) => format!(
                    "This order explains the reads of {}: {}.",
                    client_text(&history.clients[client]),
                    calls.join(", ")
                ),
                None => format!("This order explains every read: {}.", calls.join(", ")),
            });
        }
        if told.is_empty() || history.operations.is_empty() {
            return format!("{} holds, because there are no reads.", property(model));
        }
        format!("{} holds. {}", property(model), told.join(" "))
    }

    /// What is explained, or can be done with the call that is chosen.
    fn why(&self, html: &mut Html) {
        put!(html, "<div class=\"why\" aria-live=\"polite\">");
        if let Some(model) = self.model.filter(|_| self.is_revealed()) {
            put!(html, "<p><strong>{}</strong>: {}.</p>", name(model), meaning(model).0);
            put!(html, "<p>{}</p>", self.reason(model));
        } else if let Some(place) = self.chosen {
            put!(html, "<p><strong>Selected:</strong> {}.</p>", self.spoken(place));
        }
        put!(html, "</div>");
    }

    fn tools(&self, live: bool, html: &mut Html) {
        let Some(one) = self.chosen.and_then(|place| self.history().operations.get(place)) else { return };
        put!(html, "<div class=\"actions\" role=\"group\" aria-label=\"Edit the selected operation\">");
        let mut buttons = vec![];
        if !one.is_write {
            let writes =
                self.history().operations.iter().filter(|other| other.is_write && other.item == one.item);
            buttons.push(("see:none".to_owned(), "Return nil".to_owned()));
            for value in writes.filter_map(|other| other.value) {
                buttons.push((format!("see:{value}"), format!("Return {value}")));
            }
        }
        let kind = if one.is_write { "Change to read" } else { "Change to write" };
        for (command, label) in [
            ("flip", kind),
            ("item", "Change key"),
            ("earlier", "Move earlier"),
            ("later", "Move later"),
            ("delete", "Delete"),
            ("let-go", "Deselect"),
        ] {
            buttons.push((command.to_owned(), label.to_owned()));
        }
        write_buttons(&buttons, live, html);
        put!(html, "</div>");
    }

    fn bar(&self, live: bool, html: &mut Html) {
        if self.awaits_change() {
            return write_buttons(&[("move-last".to_owned(), "Move it for me".to_owned())], live, html);
        }
        let client = self.focus().map_or(0, |place| self.history().operations[place].client);
        let buttons = [
            (format!("write:{client}"), "Add write".to_owned()),
            (format!("grow:{client}"), "Add read".to_owned()),
        ];
        write_buttons(&buttons, live, html);
    }

    fn log_panel(&self, live: bool, html: &mut Html) {
        put!(
            html,
            "<details class=\"share log\"><summary>Check your own history</summary>\
             <label>Paste a Jepsen history (history.edn, history.txt or log lines) or JSON lines, with up to 30 reads and writes\
             <textarea rows=\"6\" data-do=\"log\" spellcheck=\"false\"{}>{}</textarea></label>",
            Flag("disabled", !live),
            self.log.0
        );
        if !self.log.1.is_empty() {
            put!(html, "<p class=\"violation\" role=\"alert\">{}</p>", self.log.1);
        }
        write_buttons(&[("draw".to_owned(), "Check history".to_owned())], live, html);
        put!(html, "</details>");
    }
}

fn write_buttons(buttons: &[(String, String)], live: bool, html: &mut Html) {
    for (command, label) in buttons {
        put!(
            html,
            "<button type=\"button\" data-do=\"{}\"{}>{}</button>",
            command,
            Flag("disabled", !live),
            label
        );
    }
}

/// Where a pointer is.
fn pointer(value: &str) -> Option<(i64, i64)> {
    let mut numbers = value.split(' ').map(|number| number.parse().ok());
    Some((numbers.next()??, numbers.next()??))
}

impl editor::Document for Drawing {
    fn command(&mut self, [verb, first, _]: [&str; 3], value: &str) -> Reply {
        match verb {
            "pick" => {
                let place = first.parse().ok().filter(|place| *place < self.now.0.operations.len());
                self.focus = place.unwrap_or(self.focus);
                self.chosen = if self.chosen == place { None } else { place };
                self.select_model(None);
                Reply::Said(String::new())
            }
            "let-go" => {
                self.chosen = None;
                self.select_model(None);
                Reply::Said(String::new())
            }
            "model" => {
                let model = first.parse().ok().and_then(|place: usize| Model::ALL.get(place).copied());
                self.select_model(model.filter(|_| self.model != model));
                Reply::Said(String::new())
            }
            "go" => {
                self.go(first == "right");
                Reply::Quiet
            }
            "add" => match pointer(value) {
                Some((x, _)) => self.add(first, false, Some(self.scale().time(x).saturating_sub(LENGTH / 2))),
                None => Reply::Quiet,
            },
            "grow" | "write" => self.add(first, verb == "write", None),
            "see" | "item" | "flip" => self.alter(verb, first),
            "earlier" | "later" => self.nudge(verb == "later"),
            "delete" => match self.focus() {
                Some(place) => {
                    self.chosen = None;
                    self.edit(usize::MAX, |history| history.remove(place))
                }
                None => Reply::Quiet,
            },
            "pull" | "drop" => self.drag(verb == "drop", first, value),
            "move-last" => self.move_last(),
            "random" => self.random(),
            "log" => {
                value.clone_into(&mut self.log.0);
                Reply::Quiet
            }
            "draw" => self.import(),
            _ => Reply::Quiet,
        }
    }

    fn undo(&mut self) -> Option<String> {
        let was = self.past.pop()?;
        self.future.push(std::mem::replace(&mut self.now, was));
        self.renew();
        Some(format!("Undone. {}", self.describe()))
    }

    fn redo(&mut self) -> Option<String> {
        let next = self.future.pop()?;
        self.past.push(std::mem::replace(&mut self.now, next));
        self.renew();
        Some(self.describe())
    }

    fn past(&self) -> (bool, bool) {
        (!self.past.is_empty(), !self.future.is_empty())
    }

    fn is_opening(&self) -> bool {
        !self.now.1
    }

    fn judge(&self, answer: usize) -> Judgement {
        let answers = match self.example.task {
            Task::Answer { answers, .. } => answers,
            Task::Drag { .. } => return self.gone_out(),
            Task::Achieve { .. } => return Judgement { right: None, because: String::new() },
        };
        let is_right = |(model, holds): &(Model, bool)| self.holds(*model) == *holds;
        let chosen = answers.get(answer);
        let right =
            if chosen.is_some_and(is_right) { Some(answer) } else { answers.iter().position(is_right) };
        let shown = right.and_then(|right| answers.get(right)).or(chosen);
        let because = shown.map(|(model, _)| self.reason(*model)).unwrap_or_default();
        Judgement { right: right.map(Choice::Answer), because }
    }

    fn awaits_change(&self) -> bool {
        matches!(self.example.task, Task::Drag { .. }) && self.is_opening() && self.holds(Model::Linearizable)
    }

    fn reveal(&mut self) {
        self.is_revealed = true;
    }

    fn standing(&self) -> Option<Standing> {
        let Task::Achieve { holds, fails, .. } = self.example.task else { return None };
        let told = |model: Model| self.reason(model);
        self.is_opening().then(|| match (self.holds(holds), self.holds(fails)) {
            (true, false) => Standing::Done { because: told(fails), evidence: Vec::new() },
            (true, true) => Standing::Open(format!("Both models still hold. {}", told(fails))),
            (false, _) => {
                Standing::Open(format!("That edit violates the model that must still hold. {}", told(holds)))
            }
        })
    }

    fn write(&self, part: &str, live: bool, html: &mut Html) {
        match part {
            "names" => self.names(html),
            "drawing" => self.picture(live, html),
            "over" => self.over(html),
            "legend" => self.legend(html),
            "models" => self.models(live, html),
            "why" => self.why(html),
            "tools" => self.tools(live, html),
            "bar" => self.bar(live, html),
            "more" => {
                put!(
                    html,
                    "<div class=\"actions\"><p class=\"hint\">Select an empty spot on a line to add a read, or select an operation to edit it. \
                     Drag an operation to move it, or drag a write onto a read to make the read return that value.</p>"
                );
                write_buttons(&[("random".to_owned(), "Random history".to_owned())], live, html);
                put!(html, "</div>");
            }
            "log" => self.log_panel(live, html),
            _ => {}
        }
    }

    fn text(&self) -> Option<String> {
        let (History { clients, items, .. }, shop) = (&self.now.0, History::default());
        let mut text = format!("d={}", self.now.0);
        for (field, names, usual) in [("n", clients, &shop.clients), ("m", items, &shop.items)] {
            if names != usual {
                text.push_str(&format!(";{field}={}", encode_names(names)));
            }
        }
        text.push_str(if self.is_opening() { "" } else { ";o=0" });
        Some(text)
    }

    fn restore(&mut self, field: &dyn Fn(&str) -> Option<String>) -> bool {
        let shop = History::default();
        let names =
            |name: &str, usual: Vec<String>| field(name).map_or(Some(usual), |names| decode_names(&names));
        let (Some(clients), Some(items)) = (names("n", shop.clients), names("m", shop.items)) else {
            return false;
        };
        let Some(history) = field("d").and_then(|written| parse(&written, clients, items)) else {
            return false;
        };
        self.now = (history, field("o").is_some());
        self.renew();
        true
    }

    fn describe(&self) -> String {
        let history = &self.now.0;
        let calls: Vec<String> = (0..history.operations.len()).map(|place| history.told(place)).collect();
        if calls.is_empty() {
            "The history is empty.".to_owned()
        } else {
            format!("In this history, {}.", calls.join(", "))
        }
    }

    fn story(&self) -> Vec<String> {
        (0..self.now.0.operations.len()).map(|place| format!("{}.", self.spoken(place))).collect()
    }
}
