//! The question of an editor's example, and the reader's answer, which a link to their edits carries.

use super::EditorPlayer;
use super::sheet::Sheet;
use crate::lesson::{Choice, Choices, QuestionInfo};
use crate::player::link::{SOLUTION_FLAG, field, has_flag};
use crate::player::view::lesson;

/// The outcome of the question when it was answered or skipped. Later edits don't change it.
pub(super) struct Outcome {
    /// Whether the reader's answer was correct, or `None` if there was no answer or no correct one.
    pub(super) is_right: Option<bool>,
    /// The index of the correct answer, or of the reader's if none was correct.
    pub(super) answer: usize,
    /// The explanation of `answer`. An edit has changed the outcome if it has changed this text.
    pub(super) because: String,
    /// Whether the drawing had been edited by then.
    is_after_edits: bool,
}

impl Outcome {
    /// Judges the reader's answer against the drawing as it is now.
    fn of(sheet: &Sheet) -> Self {
        // `judge` needs an answer even if the reader gave none.
        let chosen = sheet.choice.unwrap_or(0);
        let correct = sheet.document.judge(chosen).right;
        let is_right = match (sheet.choice, correct) {
            (Some(own), Some(correct)) => Some(correct == Choice::Answer(own)),
            _ => None,
        };

        let answer = if let Some(Choice::Answer(index)) = correct { index } else { chosen };
        let because = sheet.document.judge(answer).because;
        Self { is_right, answer, because, is_after_edits: sheet.is_edited() }
    }

    /// Whether the current drawing has the same outcome. An explanation states the outcome, so the two are compared.
    fn still_holds(&self, sheet: &Sheet) -> bool {
        sheet.document.judge(self.answer).because == self.because
    }
}

/// The state of the question in a link to an edited example. An edit can change the right answer, so the order matters.
#[derive(Clone, Copy)]
enum LinkedAnswer {
    /// The recipient is asked the question.
    Open,
    /// The recipient sees the outcome without a verdict.
    Skipped,
    /// This answer is judged against the unedited example.
    BeforeEdits(usize),
    /// This answer is judged against the link's drawing.
    AfterEdits(usize),
}

impl LinkedAnswer {
    fn of(sheet: &Sheet) -> Self {
        let Some(answer) = sheet.choice else {
            return if sheet.is_skipped { Self::Skipped } else { Self::Open };
        };
        // The answer has yet to be judged, so the current drawing will decide.
        let Some(outcome) = &sheet.outcome else { return Self::AfterEdits(answer) };

        if !outcome.is_after_edits {
            Self::BeforeEdits(answer)
        } else if outcome.still_holds(sheet) {
            Self::AfterEdits(answer)
        } else {
            // The verdict was about a drawing between the example and the current one, which a link doesn't hold.
            Self::Skipped
        }
    }

    /// The value of the field `a`.
    fn text(self) -> String {
        match self {
            Self::Open => "open".to_owned(),
            Self::Skipped => "skipped".to_owned(),
            Self::BeforeEdits(index) => format!("before.{index}"),
            Self::AfterEdits(index) => format!("after.{index}"),
        }
    }

    fn parse(text: &str) -> Option<Self> {
        match text.split_once('.').unwrap_or((text, "")) {
            ("open", _) => Some(Self::Open),
            ("skipped", _) => Some(Self::Skipped),
            ("before", index) => Some(Self::BeforeEdits(index.parse().ok()?)),
            ("after", index) => Some(Self::AfterEdits(index.parse().ok()?)),
            _ => None,
        }
    }
}

impl EditorPlayer {
    /// The example's question. `None` if it has none, or if the author has replaced it or its drawing, because then
    /// it can't be judged automatically.
    pub(crate) fn built_in_question(&self) -> Option<QuestionInfo> {
        if self.has_own_lesson() { self.sheet.opening.info.questions.first().copied() } else { None }
    }

    /// The possible answers to that question.
    pub(super) fn choices(&self) -> Option<Choices> {
        Some(self.built_in_question()?.choices)
    }

    /// The text of an answer, or `None` if there is no such answer.
    pub(super) fn answer(&self, index: usize) -> Option<String> {
        lesson::answer(self.choices()?, Choice::Answer(index))
    }

    /// Reveals the whole drawing if there is no question to answer.
    pub(super) fn reveal_if_no_question(&mut self) {
        if self.choices().is_none() {
            self.sheet.document.reveal();
        }
    }

    pub(super) fn skip_question(&mut self) {
        self.sheet.choice = None;
        self.sheet.is_skipped = true;
        self.sheet.outcome = None;
        self.sheet.document.reveal();
        self.sheet.document.play(None);
    }

    pub(super) fn choose(&mut self, answer: Option<usize>) {
        let answer = answer.filter(|index| self.answer(*index).is_some());
        if answer.is_some() {
            self.sheet.document.reveal();
            self.sheet.document.play(answer);
        }
        self.sheet.choice = answer;
        self.sheet.outcome = None;
    }

    /// The verdict on the reader's answer, if there is one.
    pub(super) fn is_right(&self) -> Option<bool> {
        self.sheet.outcome.as_ref()?.is_right
    }

    /// Records the outcome as soon as the question can be judged.
    pub(super) fn record_outcome(&mut self) {
        // The question is about an edit that the reader hasn't made, or has undone. That gives a wrong answer another chance.
        if self.sheet.document.awaits_change() {
            if self.is_right() != Some(true) {
                self.sheet.outcome = None;
            }
            return;
        }

        // A multiple-selection question is closed by the edit, with or without an answer.
        let is_closed = self.sheet.choice.is_some()
            || self.sheet.is_skipped
            || matches!(self.choices(), Some(Choices::Marks(_)));
        let has_original_drawing = self.sheet.document.is_opening();
        if self.sheet.outcome.is_none() && is_closed && has_original_drawing {
            self.sheet.outcome = Some(Outcome::of(&self.sheet));
        }
    }

    /// Whether the drawing is an edited example whose question is shown.
    fn has_edited_question(&self) -> bool {
        self.choices().is_some() && self.sheet.document.is_opening() && self.sheet.is_edited()
    }

    /// The state of a reader's link, or `None` if the drawing is too large. An unedited example opens with its question.
    pub(super) fn link_state(&self) -> Option<String> {
        let mut state = self.state()? + &self.sheet.document.selection();
        if self.has_edited_question() {
            state += &format!(";a={}", LinkedAnswer::of(&self.sheet).text());
        }
        if self.sheet.is_from_solution {
            state += &format!(";{SOLUTION_FLAG}");
        }
        Some(state)
    }

    /// Opens a reader's link, with the verdict that its sender saw. Returns `false`, and shows a notice, if it is invalid.
    pub(super) fn open_link(&mut self, state: &str) -> bool {
        if !self.load_state(state) {
            return false;
        }
        self.sheet.has_played_solution = has_flag(state, SOLUTION_FLAG);
        self.sheet.is_from_solution = self.sheet.has_played_solution;
        if !self.has_edited_question() {
            return true;
        }
        let Ok(unedited) = Sheet::open(self.editor, self.sheet.settings.clone()) else { return true };

        // A link in the 0.10 format has no answer. If its edits change the right one, the question must not be asked.
        let has_same_answer = unedited.document.judge(0).right == self.sheet.document.judge(0).right;
        let default = if has_same_answer { LinkedAnswer::Open } else { LinkedAnswer::Skipped };
        match field(state, "a").and_then(LinkedAnswer::parse).unwrap_or(default) {
            LinkedAnswer::Open => {}
            LinkedAnswer::AfterEdits(index) => self.close_question(Some(index)),
            LinkedAnswer::BeforeEdits(index) => self.answer_and_edit(unedited, Some(index), state),
            LinkedAnswer::Skipped => self.answer_and_edit(unedited, None, state),
        }
        true
    }

    fn answer_and_edit(&mut self, unedited: Sheet, answer: Option<usize>, state: &str) {
        self.show(unedited);
        self.close_question(answer);
        self.sheet.restore(state);
        self.page.say(&self.sheet.document.describe());
        self.record_outcome();
    }

    /// Answers or skips the question, and jumps to the end of its animation.
    fn close_question(&mut self, answer: Option<usize>) {
        if answer.is_some() {
            self.choose(answer)
        } else {
            self.skip_question()
        }
        self.advance_document(u64::MAX);
    }
}
