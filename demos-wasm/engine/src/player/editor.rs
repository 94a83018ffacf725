//! The player for editors. It handles the question or mission, undo, announcements, keyboard shortcuts, sharing, and
//! the Lab.

use super::regions::controls::{button, choice, mark_buttons, marked, mission_buttons};
use super::share::{TOO_LARGE, image_panel, linked_states, settings_text, share_panel};
use super::{PageRequest, Part, Place, Widget, parse_settings};
use crate::editor::{DemoEntry, Document, Editor, Opening, Reply, prepare};
use crate::figure::{Settings, SettingsError};
use crate::lesson::{Choice, Choices, MissionInfo, MissionStatus, Solution};
use crate::put;
use crate::view::{Flag, Html};

/// The time for which each step of a mission's solution is shown, in microseconds.
const STEP: u64 = 1_500_000;

/// The player for an editor on a page.
pub(super) struct EditorPlayer {
    sheet: &'static dyn Editor,
    element_id: String,
    home: String,
    predict: Option<String>,
    /// The index of the initial drawing that the author embedded in the page.
    embedded: usize,
    settings: Settings,
    opening: (usize, Opening),
    paper: Box<dyn Document>,
    notice: String,
    /// The index of the reader's answer, and whether the answer was correct when it was given.
    choice: Option<(usize, bool)>,
    /// Whether the reader skipped the question.
    is_skipped: bool,
    /// The IDs of the missions that the reader has completed, in this session or an earlier one.
    solved: Vec<String>,
    /// The steps of the solution that remain to be shown; see [`Opening::mission`].
    to_show: &'static str,
    /// The number of solution steps shown so far, and the time since the last one appeared, in microseconds.
    shown: (usize, u64),
    /// Whether the mission was completed by “Show solution”.
    is_shown: bool,
    lab: bool,
    help: bool,
    pub(super) live: bool,
}

impl EditorPlayer {
    /// Opens an editor for the element `element_id`.
    ///
    /// # Errors
    /// The same as [`DemoEntry::validate`](crate::editor::DemoEntry::validate).
    pub(super) fn new(
        sheet: &'static dyn Editor,
        element_id: &str,
        settings: Settings,
        predict: Option<&str>,
    ) -> Result<Self, SettingsError> {
        let (place, opening, values) = prepare(sheet, &settings)?;
        let mut player = Self {
            sheet,
            element_id: element_id.to_owned(),
            home: String::new(),
            predict: predict.map(str::to_owned),
            embedded: place,
            paper: sheet.open(place, settings.seed, &values),
            settings,
            opening: (place, opening),
            notice: String::new(),
            choice: None,
            is_skipped: false,
            solved: Vec::new(),
            to_show: "",
            shown: (0, 0),
            is_shown: false,
            lab: false,
            help: false,
            live: true,
        };
        player.reveal_if_no_question();
        Ok(player)
    }

    /// The document that is being edited.
    pub(super) fn paper(&self) -> &dyn Document {
        &*self.paper
    }

    /// The definition of the current example drawing, with its question and conclusion.
    pub(super) fn opening(&self) -> &Opening {
        &self.opening.1
    }

    /// The page author's question, if it replaces the editor's own.
    fn author_question(&self) -> Option<&str> {
        self.predict.as_deref().filter(|_| self.opening.0 == self.embedded)
    }

    /// The possible answers. `None` for an author's question, which can't be judged automatically.
    fn choices(&self) -> Option<Choices> {
        let question = self.opening.1.info.questions.first().filter(|_| self.author_question().is_none());
        question.map(|question| question.choices)
    }

    /// The text of an answer, or `None` if there is no such answer.
    fn answer(&self, place: usize) -> Option<String> {
        match self.choices()? {
            Choices::Answers(answers) | Choices::Line(answers) => {
                answers.get(place).map(|answer| (*answer).to_owned())
            }
            Choices::Marks(items) => (place < 1 << items.len()).then(|| marked(items, place)),
            Choices::Percent => (place <= 100).then(|| format!("{place}%")),
            Choices::Server { .. } => None,
        }
    }

    /// Reveals the whole drawing if there is no question to answer.
    fn reveal_if_no_question(&mut self) {
        if self.choices().is_none() {
            self.paper.reveal();
        }
    }

    /// Opens the drawing that the settings specify.
    fn reopen(&mut self, settings: Settings) {
        match prepare(self.sheet, &settings) {
            Ok((place, opening, values)) => {
                let paper = self.sheet.open(place, settings.seed, &values);
                self.replace_document(paper, (place, opening), settings);
            }
            Err(problem) => self.notice = problem.notice(),
        }
    }

    /// Replaces the current document and settings, and resets the question to unanswered.
    fn replace_document(&mut self, paper: Box<dyn Document>, opening: (usize, Opening), settings: Settings) {
        self.paper = paper;
        self.opening = opening;
        self.settings = settings;
        (self.choice, self.is_skipped) = (None, false);
        self.notice = self.paper.describe();
        self.reveal_if_no_question();
    }

    fn execute(&mut self, command: &str, value: &str) -> PageRequest {
        let mut words = command.split(':');
        let mut word = || words.next().unwrap_or_default();
        let (verb, first, second) = (word(), word(), word());
        match verb {
            "undo" => {
                self.notice = self.paper.undo().unwrap_or_else(|| "There is nothing to undo.".to_owned())
            }
            "redo" => {
                self.notice = self.paper.redo().unwrap_or_else(|| "There is nothing to redo.".to_owned())
            }
            "scenario" => self.reopen(Settings { scenario: Some(value.to_owned()), ..Settings::default() }),
            "mission" => {
                self.reopen(Settings { scenario: Some(first.to_owned()), ..Settings::default() });
                return PageRequest::Look;
            }
            "show" if first.is_empty() => {
                self.show_solution();
                return PageRequest::Look;
            }
            "reset" => self.reopen(self.settings.clone()),
            "choose" => self.choose(first.parse().ok()),
            "play" if self.choices().is_some() => {
                (self.choice, self.is_skipped) = (None, true);
                self.paper.reveal();
                self.paper.play(None);
            }
            "lab" => self.lab = !self.lab,
            // The help is part of the lab, so open the lab too.
            "help" => (self.help, self.lab) = (!self.help || !self.lab, true),
            "share" if self.paper.text().is_none() => TOO_LARGE.clone_into(&mut self.notice),
            "share" => return PageRequest::CopyLink,
            "download" => return PageRequest::Download,
            "import" => {
                self.notice.clear();
                if !linked_states(value, &mut |state| self.load_state(state)) && self.notice.is_empty() {
                    "The pasted text isn’t a link to this demo. It must contain “#demo:”."
                        .clone_into(&mut self.notice);
                }
            }
            _ => {
                let reply = self.paper.command([verb, first, second], value);
                self.handle_reply(reply);
            }
        }
        PageRequest::None
    }

    fn handle_reply(&mut self, reply: Reply) {
        if let Reply::Said(sentence) = reply {
            self.notice = sentence;
        }
    }

    fn choose(&mut self, answer: Option<usize>) {
        let answer = answer.filter(|place| self.answer(*place).is_some());
        if answer.is_some() {
            self.paper.reveal();
            self.paper.play(answer);
        }
        self.choice =
            answer.map(|place| (place, self.paper.judge(place).right == Some(Choice::Answer(place))));
    }

    /// Restarts the mission and plays its solution step by step, or explains why the mission is impossible.
    fn show_solution(&mut self) {
        match self.opening.1.mission.map(|mission| mission.solution) {
            Some(Solution::Run(steps)) => {
                self.reopen(self.settings.clone());
                (self.to_show, self.shown) = (steps, (0, 0));
            }
            Some(Solution::Nobody(why)) => why.clone_into(&mut self.notice),
            None => {}
        }
    }

    /// Shows the next step of the solution once the previous one has been visible long enough.
    fn advance_solution(&mut self, elapsed: u64) {
        self.shown.1 += elapsed;
        if self.shown.1 < STEP || self.to_show.is_empty() {
            return;
        }
        let (step, rest) = self.to_show.split_once(';').unwrap_or((self.to_show, ""));
        (self.to_show, self.shown) = (rest, (self.shown.0 + 1, 0));
        let (command, value) = step.split_once(' ').unwrap_or((step, ""));
        self.execute(command, value);
        self.is_shown = true;
    }

    /// The mission and its current status.
    fn mission(&self) -> Option<(MissionInfo, MissionStatus)> {
        self.opening.1.mission.zip(self.paper.standing())
    }

    /// Records the mission as completed, unless the reader only watched the solution.
    fn record_solved(&mut self) {
        self.is_shown &= matches!(self.mission(), Some((_, MissionStatus::Done { .. })));
        if let Some((MissionInfo { id, .. }, MissionStatus::Done { .. })) = self.mission()
            && !self.is_shown
            && !self.solved.iter().any(|known| known == id)
        {
            self.solved.push(id.to_owned());
        }
    }

    /// The state to store in a link, or `None` if the drawing is too large.
    fn state(&self) -> Option<String> {
        let drawing = self.paper.text()?;
        let mut text = settings_text(&self.settings);
        for piece in [";scenario=", self.opening.1.info.id, ";", &drawing] {
            text.push_str(piece);
        }
        Some(text)
    }

    fn load_state(&mut self, state: &str) -> bool {
        let mut settings = parse_settings(state);
        // Fields with single-letter names encode the drawing. A link without such fields opens the unedited drawing.
        let written = settings.options.len();
        settings.options.retain(|(name, _)| name.len() > 1);
        let has_drawing = settings.options.len() < written;
        let field = |name: &str| {
            let field_value = |part: &str| {
                part.split_once('=').filter(|(key, _)| *key == name).map(|(_, it)| it.to_owned())
            };
            state.split(';').find_map(field_value)
        };
        let (place, opening, values) = match prepare(self.sheet, &settings) {
            Ok(prepared) => prepared,
            Err(problem) => {
                self.notice = problem.notice();
                return false;
            }
        };
        let mut paper = self.sheet.open(place, settings.seed, &values);
        if has_drawing && !paper.restore(&field) {
            "The diagram in this link is damaged and can’t be opened.".clone_into(&mut self.notice);
            return false;
        }
        self.replace_document(paper, (place, opening), settings);
        true
    }

    /// Renders the question or the mission's goal.
    fn ask(&self, html: &mut Html) {
        if !self.paper.is_opening() {
            return put!(
                html,
                "<p class=\"kicker\">Your version</p><p class=\"question\">{}</p>",
                self.paper.describe()
            );
        }
        let opening = self.opening();
        if let Some(mission) = opening.mission {
            return put!(
                html,
                "<p class=\"kicker\">Mission</p><p class=\"question\">{}</p><p class=\"hint\">{}</p>",
                mission.title,
                mission.task
            );
        }
        put!(html, "<p class=\"kicker\">");
        match self.choice.and_then(|(place, _)| self.answer(place)) {
            Some(answer) => put!(html, "Your prediction: {}", answer),
            None => put!(html, "Predict"),
        }
        let text = self.author_question().or(opening.info.questions.first().map(|question| question.text));
        put!(
            html,
            "</p><p class=\"question\" data-about=\"{}\">{}</p>",
            opening.about,
            text.unwrap_or_default()
        );
    }

    /// Renders the answer buttons and the verdict, or the status of the mission.
    fn story(&self, html: &mut Html) {
        if !self.paper.is_opening() {
            return;
        }
        self.answer_buttons(html);
        let mut is_over = self.author_question().is_some();
        put!(html, "<div class=\"told\" aria-live=\"polite\">");
        match self.mission() {
            Some((_, MissionStatus::Open(message))) => put!(html, "<p class=\"note\">{}</p>", message),
            Some((_, MissionStatus::Done { because, .. })) => {
                is_over = true;
                put!(
                    html,
                    "<p class=\"verdict is-right\"><strong>Mission complete.</strong> {}</p>",
                    because
                );
            }
            None => is_over |= self.verdict(html),
        }
        put!(html, "</div>");
        let missions = DemoEntry::Editor(self.sheet).missions();
        if is_over && !missions.is_empty() {
            mission_buttons(html, missions, &self.solved, self.live);
        }
    }

    fn answer_buttons(&self, html: &mut Html) {
        if let Some(Choices::Marks(items)) = self.choices().filter(|_| self.paper.awaits_change()) {
            mark_buttons(html, "Answers", items, self.choice.map(|(marks, _)| marks), self.live);
        }
        let Some(Choices::Answers(answers) | Choices::Line(answers)) = self.choices() else { return };
        put!(html, "<div class=\"answers\" role=\"group\" aria-label=\"Answers\">");
        for (place, answer) in answers.iter().enumerate() {
            let chosen = self.choice.filter(|(chosen, _)| *chosen == place);
            // Judge the answer against the current drawing, which the reader may have edited since answering.
            let (class, symbol) = match chosen.and_then(|_| self.paper.judge(place).right) {
                Some(right) if right == Choice::Answer(place) => ("right", "✓ "),
                Some(_) => ("wrong", "✗ "),
                None => ("", ""),
            };
            put!(html, "<button type=\"button\" class=\"{}\"", class);
            if self.live {
                put!(html, " data-do=\"choose:{}\"", place);
            }
            put!(
                html,
                " aria-pressed=\"{}\"{}>{}{}</button>",
                chosen.is_some(),
                Flag("disabled", !self.live),
                symbol,
                answer
            );
        }
        put!(html, "</div>");
    }

    /// Renders the verdict on the reader's answer, based on the current drawing, which may have been edited since the
    /// answer. If the reader skipped the question, renders the conclusion. Returns false if the question is still open
    /// or its outcome hasn't been shown yet.
    fn verdict(&self, html: &mut Html) -> bool {
        if self.paper.is_playing() || self.paper.awaits_change() {
            return false;
        }
        // For a multiple-selection question, the reader answers before making the edit that the question is about.
        let is_marks = matches!(self.choices(), Some(Choices::Marks(_)));
        let now_try = self.opening().now_try;
        let Some((place, was_right)) = self.choice else {
            if self.is_skipped || is_marks {
                put!(html, "<p class=\"answer\">{}</p>", self.opening().answer);
                put!(html, "<p class=\"try\"><strong>Try it:</strong> {}</p>", now_try);
            }
            return self.is_skipped || is_marks;
        };
        let judgment = self.paper.judge(place);
        let is_right = judgment.right == Some(Choice::Answer(place));
        if judgment.right.is_none() || (is_right != was_right && !is_marks) {
            let lead = match judgment.right {
                None => "After your edit, none of the answers is correct.",
                Some(_) if is_right => "After your edit, your answer is correct.",
                Some(_) => "After your edit, your answer is no longer correct.",
            };
            put!(html, "<p class=\"verdict\"><strong>{}</strong> {}</p>", lead, judgment.because);
            return true;
        }
        put!(
            html,
            "<p class=\"verdict {}\"><strong>{}</strong> {}</p><p class=\"try\"><strong>Try it:</strong> {}</p>",
            if is_right { "is-right" } else { "is-wrong" },
            if is_right { "Correct." } else { "Not quite." },
            judgment.because,
            now_try
        );
        true
    }

    /// Renders the toolbar, including the button for the lab.
    fn bar(&self, html: &mut Html) {
        self.paper.write("bar", self.live, html);
        button(html, self.live && self.paper.past().0, &"undo", &"Undo");
        match self.mission() {
            Some((_, MissionStatus::Open(_))) => button(html, self.live, &"show", &"Show solution"),
            Some((_, MissionStatus::Done { .. })) => button(html, self.live, &"share", &"Share"),
            None => {}
        }
        put!(
            html,
            "<button type=\"button\" class=\"last\" data-do=\"lab\" aria-expanded=\"{}\"{}>Lab</button>",
            self.lab,
            Flag("disabled", !self.live)
        );
    }

    fn head(&self, html: &mut Html) {
        put!(
            html,
            "<div class=\"head\"><p class=\"title\">{}</p><label class=\"pick\"><span>Example</span>\
             <select data-do=\"scenario\"{}>",
            self.sheet.info().title,
            Flag("disabled", !self.live)
        );
        for (place, opening) in self.sheet.openings().iter().enumerate() {
            choice(html, &opening.info.id, place == self.opening.0, opening.info.title);
        }
        put!(html, "</select></label>");
        button(html, self.live && self.paper.past().1, &"redo", &"Redo");
        button(html, self.live, &"reset", &"Reset");
        button(html, self.live, &"share", &"Share");
        put!(html, "</div>");
    }

    fn keys(&self, html: &mut Html) {
        put!(
            html,
            "<div class=\"help\"><button type=\"button\" data-do=\"help\"{} aria-expanded=\"{}\">{}</button>",
            Flag("disabled", !self.live),
            self.help,
            if self.help { "Hide shortcuts" } else { "Keyboard shortcuts" }
        );
        if self.help {
            put!(html, "<dl>");
            for key in self.sheet.layout().keys {
                if !key.meaning.is_empty() {
                    put!(html, "<div><dt><kbd>{}</kbd></dt><dd>{}</dd></div>", key.shown, key.meaning);
                }
            }
            put!(html, "</dl>");
        }
        put!(html, "</div>");
    }
}

impl Widget for EditorPlayer {
    fn part(&self, place: usize) -> Option<Part> {
        let layout = self.sheet.layout();
        let groups: [(&[&'static str], Place); 8] = [
            (&["ask"], Place::Front),
            (layout.layers, Place::Drawing),
            (&["story", "said"], Place::Strip),
            (layout.front, Place::Strip),
            (&["bar"], Place::Strip),
            (&["head"], Place::Lab),
            (layout.lab, Place::Lab),
            (&["share", "help"], Place::Lab),
        ];
        let mut rest = place;
        for (names, place) in groups {
            match names.get(rest) {
                Some(name) => {
                    let moves = place == Place::Drawing && self.paper.is_playing();
                    return Some(Part { name, moves, place });
                }
                None => rest -= names.len(),
            }
        }
        None
    }

    fn write(&self, name: &str, html: &mut Html) {
        let part = (0..).map_while(|place| self.part(place)).find(|part| part.name == name);
        match name {
            _ if part.is_none_or(|part| part.place == Place::Lab && !self.lab) => {}
            "ask" => self.ask(html),
            "story" => self.story(html),
            // A live region that announces the latest status message to screen readers.
            "said" => put!(html, "<p class=\"demo-now\" aria-live=\"polite\">{}</p>", self.notice),
            "bar" => self.bar(html),
            "head" => self.head(html),
            "share" => {
                share_panel(html, self.live, &self.home, self.sheet.info(), self.state().as_deref());
                image_panel(html, self.live, &["Diagram"]);
            }
            "help" => self.keys(html),
            _ => self.paper.write(name, self.live, html),
        }
    }

    fn handle(&mut self, command: &str, value: &str) -> PageRequest {
        // Stop playing the solution as soon as the reader takes an action.
        if command != "lab" {
            self.to_show = "";
        }
        let request = self.execute(command, value);
        self.record_solved();
        request
    }

    fn key(&mut self, key: &str) -> Option<PageRequest> {
        let lower = key.to_ascii_lowercase();
        let command = self.sheet.layout().keys.iter().find(|known| known.key == lower)?.command;
        Some(self.handle(command, ""))
    }

    fn say(&mut self, notice: &str) {
        notice.clone_into(&mut self.notice);
    }

    fn fragment(&self) -> String {
        let mut text = String::new();
        if let Some(state) = self.state() {
            for piece in ["demo:", &self.element_id, ":", &state] {
                text.push_str(piece);
            }
        }
        text
    }

    fn restore(&mut self, fragment: &str) -> bool {
        let state = fragment.strip_prefix("demo:").and_then(|rest| rest.split_once(':'));
        state.is_some_and(|(element, state)| element == self.element_id && self.load_state(state))
    }

    fn export(&self) -> String {
        let (mut text, fragment) = (self.sheet.info().title.to_owned(), self.fragment());
        let separator = if fragment.is_empty() { "\n" } else { "\n#" };
        for piece in [separator, &fragment, "\n"] {
            text.push_str(piece);
        }
        for sentence in self.paper.story() {
            text.push_str(&sentence);
            text.push('\n');
        }
        text
    }

    fn set_home(&mut self, home: String) {
        self.home = home;
    }

    fn solved(&self) -> String {
        self.solved.join(" ")
    }

    fn set_solved(&mut self, missions: &str) {
        self.solved = missions.split(' ').filter(|id| !id.is_empty()).map(str::to_owned).collect();
    }

    fn is_lab(&self) -> bool {
        self.lab
    }

    fn position(&self) -> usize {
        self.shown.0
    }

    fn is_busy(&self) -> bool {
        !self.to_show.is_empty() || self.paper.is_playing()
    }

    fn advance(&mut self, elapsed: u64) {
        self.advance_solution(elapsed);
        let reply = self.paper.advance(elapsed);
        self.handle_reply(reply);
    }

    fn stride(&mut self, elapsed: u64) {
        self.advance_solution(elapsed);
        // With reduced motion, skip straight to the end of the animation.
        let reply = self.paper.advance(u64::MAX);
        self.handle_reply(reply);
    }
}
