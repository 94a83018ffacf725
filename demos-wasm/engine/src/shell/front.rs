//! What a demo shows at rest: a question, the picture, its story, and one main button.

use super::words::violations;
use super::{Selection, Shell, Tally};
use crate::lesson::{Choice, Choices, QuestionInfo, Solution, Standing};
use crate::put;
use crate::sim::{EventKind, NodeId, Weight};
use crate::view::ring::{Overlay, Pennant, Speech};
use crate::view::{Flag, Html};
use crate::{lesson::MissionInfo, shell::pace::Show};

/// Missions that are offered at a time.
const OFFERED: usize = 3;

/// After so many deeds, or once a promise has broken, a mission that nobody can do says why.
const TRIES: usize = 6;

/// Where a reader is with a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    /// It hasn't begun, and they are asked what will come of it.
    Asking,
    /// It plays, and explains itself.
    Guided,
    /// It has come to its answer.
    Answered,
    /// They have done something to it.
    Own,
    /// They try to bring something about.
    Mission,
    /// Somebody else has played it.
    Given,
}

impl Shell {
    pub(super) fn phase(&self) -> Phase {
        let position = self.run.position();
        let has_begun = position > self.run.opening();
        if self.run.mission().is_some() {
            Phase::Mission
        } else if !has_begun {
            Phase::Asking
        } else if self.given {
            Phase::Given
        } else if self.run.deeds().iter().any(|deed| deed.step < position) {
            Phase::Own
        } else if self.run.is_guided() {
            Phase::Guided
        } else {
            Phase::Answered
        }
    }

    /// Whether the run is the reader's, to do with it what they like.
    pub(super) fn is_in_hand(&self) -> bool {
        matches!(self.phase(), Phase::Answered | Phase::Own | Phase::Mission)
    }

    /// What the author of the page asks in the place of the demo's own question.
    fn authors(&self) -> Option<&str> {
        self.predict.as_deref().filter(|_| self.embedded == self.run.scenario())
    }

    /// The question that can be answered; none where an author asks, because nobody can judge that.
    pub(super) fn question(&self) -> Option<QuestionInfo> {
        let questions = self.run.questions();
        let asked = questions.get(self.question).or(questions.first()).copied();
        asked.filter(|_| self.authors().is_none() && !self.given)
    }

    /// Whether a server is to be tapped as an answer.
    pub(super) fn is_choosing(&self) -> bool {
        let is_server = |question: QuestionInfo| matches!(question.choices, Choices::Server { .. });
        !self.playing && self.phase() == Phase::Asking && self.question().is_some_and(is_server)
    }

    pub(super) fn choose_server(&mut self, id: NodeId) {
        let choice = Some(Choice::Server(id));
        self.choose(if self.choice == choice { None } else { choice });
    }

    pub(super) fn choose(&mut self, choice: Option<Choice>) {
        if self.phase() == Phase::Asking {
            self.choice = choice;
        }
    }

    /// Judges the choice once the run has come to its answer.
    pub(super) fn judge(&mut self) {
        let end = self.judged.as_ref().map(|(end, _)| *end);
        if end.is_some_and(|end| self.run.deeds().iter().any(|deed| deed.step < end)) {
            self.judged = None;
        }
        let (Some(choice), true, None) = (self.choice, self.phase() == Phase::Answered, &self.judged) else {
            return;
        };
        let position = self.run.position();
        let last = self.run.records()[..position].iter().rposition(|record| record.note.is_some());
        let end = last.map_or(position, |step| step + 1);
        // As of the end: what came later is another matter.
        if end != position {
            self.run.seek(end);
        }
        self.judged = self.run.judge(self.question, choice).map(|judgement| (end, judgement));
        if end != position {
            self.run.seek(position);
        }
    }

    /// What the picture shows besides the cluster.
    pub(super) fn overlay(&self) -> Overlay {
        let mut overlay = Overlay { is_choosing: self.live && self.is_choosing(), ..Overlay::NONE };
        let judgement = self.judged.as_ref().filter(|(end, _)| *end <= self.run.position());
        let right = judgement.and_then(|(_, judgement)| judgement.right);
        let flag = match self.question().map(|question| question.choices) {
            Some(Choices::Server { flag, .. }) => flag,
            _ => "",
        };
        if let Some(Choice::Server(node)) = self.choice.filter(|_| !self.is_lost()) {
            let class = match judgement {
                None => "mine",
                Some(_) if right == self.choice => "right",
                Some(_) => "wrong",
            };
            overlay.pennants.push(Pennant { node, class, text: "your choice" });
        }
        if let Some(Choice::Server(node)) = right.filter(|_| right != self.choice && !self.is_lost()) {
            overlay.pennants.push(Pennant { node, class: "right", text: flag });
        }
        if let Some(Standing::Done { evidence, .. }) = self.run.standing() {
            overlay.evidence = evidence;
        }
        let beat = self.director.beat().filter(|_| self.playing);
        overlay.passing =
            beat.filter(|beat| beat.show == Show::Skip).map(|beat| (beat.to - beat.from) / 1_000);
        // Nothing lies over the evidence.
        overlay.speech = self.speech().filter(|_| self.playing || overlay.evidence.is_empty());
        overlay
    }

    /// Whether the reader has gone another way since they chose.
    fn is_lost(&self) -> bool {
        matches!(self.phase(), Phase::Own | Phase::Mission | Phase::Given)
    }

    /// What has just happened, if it matters; nothing once time goes on.
    fn speech(&self) -> Option<Speech> {
        let step = self.run.position().checked_sub(1).filter(|step| *step >= self.run.opening())?;
        let record = self.run.records().get(step)?;
        // What is explained beside the picture needn't be said in it, too.
        let is_explained = record.note.is_some() && !self.given;
        if record.weight == Weight::Routine
            || record.sentence.is_empty()
            || is_explained
            || self.cursor != record.at.0 * 1_000
        {
            return None;
        }
        let cause = match record.happening {
            EventKind::Arrival(message) => self.run.flights().get(message.index()),
            _ => None,
        };
        let cause = cause.map(|flight| (flight.from, flight.mark.clone()));
        Some(Speech { node: record.node, text: record.sentence.clone(), cause })
    }

    /// What is asked, or to be done.
    pub(super) fn asked(&self, html: &mut Html) {
        let phase = self.phase();
        if let Some(mission) = self.run.mission() {
            return put!(
                html,
                "<p class=\"kicker\">{}</p><p class=\"question\">{}</p><p class=\"hint\">{}{}</p>",
                self.dare().unwrap_or("Mission".to_owned()),
                mission.title,
                mission.task,
                if matches!(mission.solution, Solution::Nobody(_)) {
                    " This mission may be impossible. If it is, find out why."
                } else {
                    ""
                }
            );
        }
        if phase == Phase::Own {
            return put!(
                html,
                "<p class=\"kicker\">Your run</p><p class=\"question\">You have taken control. What happens next is up to you.</p>"
            );
        }
        if let Some(rule) = self.without() {
            return put!(
                html,
                "<p class=\"kicker\">Counterexample</p><p class=\"question\">Without the rule “{}”</p>",
                self.label(rule)
            );
        }
        let text =
            self.authors().or(self.question().map(|question| question.text)).unwrap_or("What will happen?");
        let choices = self.question().map(|question| question.choices);
        put!(html, "<p class=\"kicker\">");
        match (choices, self.choice) {
            (Some(choices), Some(choice)) if phase != Phase::Asking || self.is_choosing() => {
                put!(html, "Your prediction: {}", said(choices, choice));
            }
            _ => put!(html, "{}", if phase == Phase::Asking { "Predict" } else { "Question" }),
        }
        put!(html, "</p><p class=\"question\">{}</p>", text);
        if let Some(Choices::Server { hint, .. }) = choices {
            // It keeps its place, so that the picture keeps its own.
            let spent = if self.is_choosing() { "" } else { " spent" };
            put!(html, "<p class=\"hint{}\">{}</p>", spent, hint);
        }
    }

    /// The answers to choose from, what explains the run, and what became of the choice.
    pub(super) fn story(&self, html: &mut Html) {
        put!(html, "<div class=\"told\" aria-live=\"polite\">");
        if !self.notice.is_empty() {
            put!(html, "<p class=\"notice\" role=\"status\">{}</p>", self.notice);
        }
        if let Some(reason) = self.blocked_request().filter(|_| self.is_in_hand() && !self.is_done()) {
            put!(html, "<p class=\"blocked\">{}</p>", reason);
        }
        if self.is_searching() || self.without().is_none() {
            self.search_report(html);
        }
        let phase = self.phase();
        // Where a scenario tells what went wrong, the names of what was broken will do; the lab has the rest.
        let is_told = matches!(phase, Phase::Guided | Phase::Answered);
        if !self.is_done() {
            violations(&self.run, !is_told, html);
        }
        if phase == Phase::Guided {
            self.step_counter(html);
        }
        if phase != Phase::Mission {
            self.narration(html);
        }
        match phase {
            Phase::Answered => self.verdict(html),
            Phase::Mission => {
                self.standing(html);
                if !self.is_done() {
                    self.narration(html);
                }
            }
            _ => {}
        }
        put!(html, "</div>");
        match phase {
            Phase::Asking => self.answers(html),
            // Who acts on something has their hands full, and nothing may push a button away from under the pointer.
            Phase::Own if self.selection != Selection::None => {}
            Phase::Answered | Phase::Own => self.offers(html),
            Phase::Mission if self.is_done() => self.offers(html),
            _ => {}
        }
        if let Some(mission) = self.mission_without_rule() {
            put!(
                html,
                "<div class=\"offers\"><button type=\"button\" data-do=\"mission:{}\" title=\"{}\"{}>Find it yourself</button></div>",
                mission.id,
                mission.task,
                self.inert()
            );
        }
    }

    /// The mission in which the same rule is off as in the run that somebody has put here or a search has found.
    fn mission_without_rule(&self) -> Option<MissionInfo> {
        let is_off = |name: &str| self.run.values().find(name) == Some(0);
        let mut rules = self.figure.options().iter().filter(|spec| spec.is_rule() && is_off(spec.name));
        let rule = rules.next().filter(|_| self.given)?;
        self.figure.missions().into_iter().find(|mission| mission.options.contains(&(rule.name, 0)))
    }

    fn answers(&self, html: &mut Html) {
        match self.question() {
            Some(QuestionInfo { text, choices: Choices::Answers(answers), .. }) => {
                self.answer_buttons(html, "answers", text, answers);
            }
            Some(QuestionInfo { text, choices: Choices::Line(answers), .. }) => {
                self.answer_buttons(html, "answers scale", text, answers);
            }
            Some(QuestionInfo { text, choices: Choices::Marks(things), .. }) => {
                let marks = if let Some(Choice::Answer(marks)) = self.choice { Some(marks) } else { None };
                mark_buttons(html, text, things, marks, self.live);
            }
            _ => {}
        }
    }

    fn answer_buttons(&self, html: &mut Html, class: &str, text: &str, answers: &[&str]) {
        put!(html, "<div class=\"{}\" role=\"group\" aria-label=\"{}\">", class, text);
        for (place, answer) in answers.iter().enumerate() {
            put!(
                html,
                "<button type=\"button\" data-do=\"choose:{}\" aria-pressed=\"{}\"{}>{}</button>",
                place,
                self.choice == Some(Choice::Answer(place)),
                self.inert(),
                answer
            );
        }
        put!(html, "</div>");
    }

    /// What became of the choice, and what there is to learn.
    fn verdict(&self, html: &mut Html) {
        if let (Some((_, judgement)), Some(choice)) = (&self.judged, self.choice) {
            let is_right = judgement.right == Some(choice);
            put!(
                html,
                "<p class=\"verdict {}\"><strong>{}</strong> {}</p>",
                if is_right { "is-right" } else { "is-wrong" },
                if is_right { "Correct." } else { "Not quite." },
                judgement.because
            );
        }
        put!(html, "<p class=\"answer\">{}</p>", self.run.lesson().0);
    }

    /// How near the reader is to what the mission asks for.
    fn standing(&self, html: &mut Html) {
        match self.run.standing() {
            Some(Standing::Done { because, .. }) => {
                let tally = self.tally();
                let with = if tally == Tally::default() { "" } else { " with " };
                put!(
                    html,
                    "<p class=\"verdict is-right\"><strong>Mission complete{}{}.</strong> {}{}</p>",
                    with,
                    tally,
                    because,
                    self.against_rival()
                );
            }
            Some(Standing::Open(told)) => put!(html, "<p class=\"note\">{}</p>", told),
            None => {}
        }
        let has_failed = !self.run.cluster().violations().is_empty() || self.run.deeds().len() >= TRIES;
        if let (true, Some(Solution::Nobody(why))) =
            (self.is_shown || has_failed, self.run.mission().map(|mission| mission.solution))
        {
            put!(html, "<p class=\"answer\"><strong>This mission is impossible.</strong> {}</p>", why);
        }
    }

    /// Missions to go on with.
    fn offers(&self, html: &mut Html) {
        let missions = self.figure.missions();
        if missions.is_empty() {
            if self.phase() == Phase::Answered {
                put!(html, "<p class=\"try\"><strong>Try it:</strong> {}</p>", self.run.lesson().1);
            }
            return;
        }
        put!(
            html,
            "<p class=\"hint\"><strong>Try it:</strong> <span class=\"tap\">select a node to inject a fault, or </span>choose a mission.</p>"
        );
        mission_buttons(html, missions, &self.solved, self.live);
    }

    /// Whether what the mission asks for is there now.
    pub(super) fn is_done(&self) -> bool {
        matches!(self.run.standing(), Some(Standing::Done { .. }))
    }

    /// Goes back to the last thing that was explained or done, or to the beginning.
    pub(super) fn back(&mut self) {
        let position = self.run.position().min(self.run.records().len());
        let opening = self.run.opening();
        let deeds = self.run.deeds();
        let is_mark = |step: usize| {
            self.run.records()[step].note.is_some() || deeds.iter().any(|deed| deed.step == step + 1)
        };
        let before = (opening..position.saturating_sub(1)).rev().find(|step| is_mark(*step));
        self.seek(before.map_or(opening, |step| step + 1));
        if self.run.position() == opening {
            self.cursor = self.opening_cursor();
        }
    }

    /// Shows how a mission can be done, or why it can't.
    pub(super) fn show_solution(&mut self) {
        let Some(mission) = self.run.mission() else { return };
        match mission.solution {
            Solution::Nobody(_) => self.is_shown = true,
            Solution::Run(state) => {
                let version = self.figure.version();
                let rival = self.rival;
                let beside = self.beside_in_link();
                if self.take_over(&format!("scenario={};v={version}{beside};{state}", mission.id)) {
                    self.rival = rival;
                    self.is_shown = true;
                    self.run.seek(self.run.opening());
                    self.cursor = self.opening_cursor();
                    self.selection = Selection::None;
                    self.playing = true;
                }
            }
        }
    }

    /// Remembers a mission that the reader has done, and not only watched.
    pub(super) fn note_solved(&mut self) {
        let last = self.run.position().checked_sub(1).and_then(|step| self.run.records().get(step));
        if let (Some(true), Some(mission)) = (last.map(|record| record.solves), self.run.mission())
            && !(self.is_shown && self.is_as_shown())
            && !self.solved.iter().any(|id| id == mission.id)
        {
            self.solved.push(mission.id.to_owned());
        }
    }
}

/// A button for each of a few missions, those first that weren't done yet.
pub(super) fn mission_buttons(html: &mut Html, missions: Vec<MissionInfo>, solved: &[String], live: bool) {
    let is_done = |mission: &MissionInfo| solved.iter().any(|id| id == mission.id);
    let (done, open): (Vec<_>, Vec<_>) = missions.into_iter().partition(is_done);
    put!(html, "<div class=\"offers\">");
    for mission in open.iter().chain(&done).take(OFFERED) {
        put!(
            html,
            "<button type=\"button\" data-do=\"mission:{}\" title=\"{}\"{}>{}{}</button>",
            mission.id,
            mission.task,
            Flag("disabled", !live),
            mission.title,
            if is_done(mission) { " ✓" } else { "" }
        );
    }
    put!(html, "</div>");
}

/// A switch for each thing that can be marked, and one for none of them. Each gives the answer that pressing it leads to.
pub(super) fn mark_buttons(
    html: &mut Html,
    question: &str,
    things: &[&str],
    marks: Option<usize>,
    live: bool,
) {
    put!(html, "<div class=\"answers several\" role=\"group\" aria-label=\"{}\">", question);
    let now = marks.unwrap_or(0);
    for place in 0..=things.len() {
        let (label, then, is_on) = match things.get(place) {
            Some(thing) => (*thing, now ^ 1 << place, now >> place & 1 == 1),
            None => ("None", 0, marks == Some(0)),
        };
        put!(
            html,
            "<button type=\"button\" data-key=\"{}\" data-do=\"choose:{}\" aria-pressed=\"{}\"{}>{}</button>",
            place,
            then,
            is_on,
            Flag("disabled", !live),
            label
        );
    }
    put!(html, "</div>");
}

/// The things that are marked, in words.
pub(super) fn marked(things: &[&str], marks: usize) -> String {
    let places = (0..things.len()).filter(|place| marks >> place & 1 == 1);
    let things: Vec<&str> = places.map(|place| things[place]).collect();
    if things.is_empty() { "None".to_owned() } else { things.join(", ") }
}

/// What was chosen, in words.
fn said(choices: Choices, choice: Choice) -> String {
    match (choices, choice) {
        (_, Choice::Server(id)) => format!("{id}."),
        (Choices::Answers(answers) | Choices::Line(answers), Choice::Answer(place)) => {
            let answer = answers.get(place).copied().unwrap_or_default();
            format!("{answer}.")
        }
        (Choices::Marks(things), Choice::Answer(marks)) => marked(things, marks) + ".",
        (Choices::Server { .. } | Choices::Percent, Choice::Answer(_)) => String::new(),
    }
}
