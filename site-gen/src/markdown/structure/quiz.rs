//! Questions and answers. A question takes one of four forms: an ordered list item, a heading, a bold paragraph, or the
//! `<summary>` itself. The answer is always a `<details>`.

use pulldown_cmark::{Event, Tag};

use super::blocks::{Block, text};
use super::{Mark, PendingMarks, grading};
use crate::markdown::{Heading, Piece};

/// A summary with more words than this is the question itself, not a button label.
const MAX_BUTTON_WORDS: usize = 8;

/// The number of blocks before an answer that are searched for its choices.
const MAX_PROMPT_BLOCKS: usize = 16;

/// Marks the questions among the blocks of a quiz. `count` is the number of questions on the page so far.
pub(super) fn questions(
    pieces: &[Piece],
    headings: &[Heading],
    blocks: &[Block],
    count: &mut usize,
    pending_marks: &mut PendingMarks,
) {
    let mut quiz = Quiz { pieces, headings, blocks, count, pending_marks };
    let mut at = 0;
    // The index of the block that starts the pending question, whose answer has not been reached yet.
    let mut asked = None;
    // The index of the first block that may belong to the next question.
    let mut free = 0;

    while let Some(block) = blocks.get(at) {
        if let Some(end) = quiz.under_heading(at) {
            quiz.question(at, end);
            at = end;
            asked = None;
            free = end;
            continue;
        }

        if block.is_details(pieces) {
            if let Some((start, answer)) = quiz.with_choices(free, at) {
                // Saved answers are identified by positions, in which a hint counts as a question.
                *quiz.count += blocks[at..answer].iter().filter(|hint| hint.is_details(pieces)).count();
                at = answer;
                quiz.question(asked.map_or(start, |asked: usize| asked.min(start)), at + 1);
            } else {
                let start = if is_asked_by_summary(pieces, block) { at } else { asked.unwrap_or(at) };
                quiz.question(start, at + 1);
            }
            asked = None;
            free = at + 1;
        } else if quiz.items(block) || block.is_rule(pieces) || quiz.level(at).is_some() {
            asked = None;
            free = at + 1;
        } else if asked.is_none() && quiz.starts_question(at) {
            asked = Some(at);
        }
        at += 1;
    }
}

/// A question outside a quiz.
pub(super) struct InlineQuestion {
    /// The index of its first piece.
    start: usize,
    answer: Block,
    /// Whether it is a prompt to pause, or has a question mark and a bold "Correct answer".
    is_standard: bool,
}

/// Finds the questions outside quizzes. These are questions whose answer names the correct choice or number, and
/// prompts to pause and predict. If `is_open` is set, collapsible sections are searched too, but only one level deep.
pub(super) fn inline_questions(pieces: &[Piece], blocks: &[Block], is_open: bool) -> Vec<InlineQuestion> {
    let mut found = Vec::new();
    // The blocks after the last `<details>`, and after the last one that is not a question's hint.
    let (mut free, mut unanswered) = (0, 0);
    for (at, block) in blocks.iter().enumerate().filter(|(_, block)| block.is_details(pieces)) {
        let count = found.len();
        let question = |first: &Block, is_standard| InlineQuestion {
            start: first.start,
            answer: block.clone(),
            is_standard,
        };
        found.extend(standard_start(pieces, &blocks[free..at], block).map(|first| question(first, true)));
        if found.len() == count && is_open {
            found.extend(inline_questions(pieces, &block.inside(pieces), false));
        }
        let is_answer = is_answer(pieces, block);
        if found.len() == count && is_answer {
            found.extend(
                other_start(pieces, &blocks[unanswered..at], block).map(|first| question(first, false)),
            );
        }
        free = at + 1;
        if is_answer || found.len() > count {
            unanswered = free;
        }
    }
    found
}

/// Marks a page's inline questions. Readers' saved answers are identified by the numbers of the standard questions, so
/// the others are numbered after them.
pub(super) fn mark_inline_questions(questions: Vec<InlineQuestion>, pending_marks: &mut PendingMarks) {
    let (mut standard, mut other) = (0, questions.iter().filter(|question| question.is_standard).count());
    for InlineQuestion { start, answer, is_standard } in questions {
        let count = if is_standard { &mut standard } else { &mut other };
        *count += 1;
        pending_marks.mark(start, Mark::AskStart(*count));
        pending_marks.mark(answer.start, Mark::Answer);
        pending_marks.mark(answer.end, Mark::QuestionEnd);
    }
}

fn standard_start<'a>(pieces: &[Piece], before: &'a [Block], details: &Block) -> Option<&'a Block> {
    if names_correct_answer(pieces, details) {
        // Only the choices and at most one remark may come between the question and its answer.
        before.iter().rev().take(3).find(|block| is_question(pieces, block))
    } else {
        before.last().filter(|last| is_pause(pieces, last))
    }
}

/// Returns the first block of a question that ends with its choices or a question mark, and states its answer.
fn other_start<'a>(pieces: &[Piece], before: &'a [Block], details: &Block) -> Option<&'a Block> {
    let before = &before[before.len().saturating_sub(MAX_PROMPT_BLOCKS)..];
    let start = start_before_choices(pieces, before).or_else(|| {
        let last = before.iter().rposition(|block| !is_filler(pieces, block))?;
        is_question(pieces, &before[last]).then_some(last)
    })?;
    let prompt = &before[start..];
    // Otherwise, the task marks of any checklist above a collapsible section would count as an answer.
    let is_asked = grading::has_label(pieces, details)
        || prompt.iter().any(|block| block.text(pieces).contains(['?', '？']))
        || summary(pieces, details).to_lowercase().contains("answer");
    (is_asked && grading::states_answer(pieces, prompt, details)).then(|| &before[start])
}

/// If some blocks end with choices, returns the index of the block that asks the question.
fn start_before_choices(pieces: &[Piece], blocks: &[Block]) -> Option<usize> {
    let is_heading = |block: &Block| matches!(pieces[block.start], Piece::HeadingStart(_));
    let is_rule = |block: &Block| pieces[block.start] == Piece::Markdown(Event::Rule);
    let first = blocks.iter().rposition(|block| is_heading(block) || is_rule(block));
    let first = first.map_or(0, |at| at + usize::from(is_rule(&blocks[at])));
    let choices = grading::range_of_choices(pieces, &blocks[first..])?;
    if blocks.iter().any(|block| block.start >= choices.end && !is_filler(pieces, block)) {
        return None;
    }
    let holder = blocks.iter().position(|block| block.end > choices.start)?;
    let has_own_question = choices.start > blocks[holder].start + 1;
    let is_text = |block: &Block| {
        is_heading(block)
            || matches!(pieces[block.start], Piece::Markdown(Event::Start(Tag::Paragraph | Tag::List(_))))
    };
    let question = blocks[first..holder].iter().rposition(is_text).filter(|_| !has_own_question);
    Some(question.map_or(holder, |at| first + at))
}

/// Whether a block is a hint or whitespace, which may come between a question and its answer.
fn is_filler(pieces: &[Piece], block: &Block) -> bool {
    let is_blank = matches!(pieces[block.start], Piece::Html(_)) && block.is_rule(pieces);
    is_blank || block.is_details(pieces) && !is_answer(pieces, block)
}

/// The lowercase phrases that start the answer of a standard inline question. Adding one would renumber questions.
const CORRECT_ANSWER_PREFIXES: [&str; 2] = ["correct answer", "правильн"];

/// Whether an answer starts by naming the correct choice, as in `**Correct answer: 2**`.
fn names_correct_answer(pieces: &[Piece], details: &Block) -> bool {
    let inside = details.inside(pieces);
    let first = inside.iter().find(|block| {
        matches!(pieces[block.start], Piece::Markdown(Event::Start(Tag::Paragraph)))
            && matches!(pieces.get(block.start + 1), Some(Piece::Markdown(Event::Start(Tag::Strong))))
    });
    first.is_some_and(|block| {
        let text = block.text(pieces).trim().to_lowercase();
        text.contains(':') && CORRECT_ANSWER_PREFIXES.iter().any(|start| text.starts_with(start))
    })
}

fn is_question(pieces: &[Piece], block: &Block) -> bool {
    let is_text =
        matches!(pieces[block.start], Piece::HeadingStart(_) | Piece::Markdown(Event::Start(Tag::Paragraph)));
    is_text && block.text(pieces).contains('?')
}

/// Whether a paragraph prompts the reader to think before opening the answer: `**Pause and predict:** …`, `**Predict**:
/// …`.
fn is_pause(pieces: &[Piece], block: &Block) -> bool {
    let is_bold = matches!(pieces.get(block.start + 1), Some(Piece::Markdown(Event::Start(Tag::Strong))));
    let text = block.text(pieces).to_lowercase();
    is_bold && (text.starts_with("pause") || text.starts_with("predict"))
}

/// Returns the text of a question without the author's numbering. Empty if the block contains only the number.
pub(super) fn wording(pieces: &[Piece], block: &Block) -> String {
    let first = match &pieces[block.start] {
        Piece::Markdown(Event::Start(Tag::Item | Tag::List(_))) => {
            let inside = block.inside(pieces);
            return inside.first().map_or_else(String::new, |block| wording(pieces, block));
        }
        _ if block.is_details(pieces) => summary(pieces, block),
        _ => block.text(pieces),
    };
    let words = first.split_whitespace().collect::<Vec<_>>().join(" ");
    let numberless =
        words.trim_start_matches(|letter: char| letter.is_ascii_digit() || ". )".contains(letter));
    let is_label = numberless.split(' ').count() <= 2 && numberless.to_lowercase().starts_with("question");
    if is_label { String::new() } else { numberless.to_owned() }
}

struct Quiz<'a> {
    pieces: &'a [Piece],
    headings: &'a [Heading],
    blocks: &'a [Block],
    count: &'a mut usize,
    pending_marks: &'a mut PendingMarks,
}

impl Quiz<'_> {
    /// Returns the end of the question that starts with the heading at block `at`. The heading must have exactly one
    /// answer under it.
    fn under_heading(&self, at: usize) -> Option<usize> {
        let level = self.level(at)?;
        let following = &self.blocks[at + 1..];
        let next = (at + 1..self.blocks.len())
            .position(|other| self.level(other).is_some_and(|other| other <= level));
        let mut inside = &following[..next.unwrap_or(following.len())];
        while let Some((last, rest)) = inside.split_last()
            && last.is_rule(self.pieces)
        {
            inside = rest;
        }
        let answers = inside.iter().filter(|block| is_answer(self.pieces, block)).count();
        (answers == 1).then_some(at + 1 + inside.len())
    }

    /// If the `<details>` at block `at` follows choices, returns the indexes of the question's first block and of its
    /// answer, which may come after hints. The question starts no earlier than block `free`.
    fn with_choices(&self, free: usize, at: usize) -> Option<(usize, usize)> {
        let Self { pieces, blocks, .. } = *self;
        let free = free.max(at.saturating_sub(MAX_PROMPT_BLOCKS));
        let start = free + start_before_choices(pieces, &blocks[free..at])?;
        let answer = at + blocks[at..].iter().position(|block| !is_filler(pieces, block))?;
        let is_stated = blocks[answer].is_details(pieces)
            && grading::states_answer(pieces, &blocks[start..at], &blocks[answer]);
        is_stated.then_some((start, answer))
    }

    fn level(&self, at: usize) -> Option<u8> {
        match self.pieces[self.blocks[at].start] {
            Piece::HeadingStart(index) => self.headings.get(index).map(|heading| heading.level),
            _ => None,
        }
    }

    /// Marks the list items that contain an answer. Returns whether there were any.
    fn items(&mut self, list: &Block) -> bool {
        let mut found = false;
        for item in list.items(self.pieces) {
            let inside = item.inside(self.pieces);
            let answers: Vec<_> = inside.into_iter().filter(|block| is_answer(self.pieces, block)).collect();
            if answers.is_empty() {
                continue;
            }
            found = true;
            *self.count += 1;
            self.pending_marks.mark(item.start, Mark::QuestionItem(*self.count));
            answers.iter().for_each(|answer| self.pending_marks.mark(answer.start, Mark::Answer));
        }
        found
    }

    /// Whether a block starts a question whose answer follows: it is bold, has a question mark, or is the only item of
    /// a list that the answer interrupts.
    fn starts_question(&self, at: usize) -> bool {
        let block = &self.blocks[at];
        match &self.pieces[block.start] {
            Piece::Markdown(Event::Start(Tag::Paragraph)) => {
                let is_bold = matches!(
                    self.pieces.get(block.start + 1),
                    Some(Piece::Markdown(Event::Start(Tag::Strong)))
                );
                is_bold || block.text(self.pieces).trim_end().ends_with('?')
            }
            Piece::Markdown(Event::Start(Tag::List(Some(_)))) => {
                let follows = self.blocks.get(at + 1).is_some_and(|next| next.is_details(self.pieces));
                follows && block.items(self.pieces).len() == 1
            }
            _ => false,
        }
    }

    /// Marks a range of blocks as one question, and marks the answers in it.
    fn question(&mut self, from: usize, to: usize) {
        let blocks = &self.blocks[from..to];
        let (Some(first), Some(last)) = (blocks.first(), blocks.last()) else { return };
        *self.count += 1;
        self.pending_marks.mark(first.start, Mark::QuestionStart(*self.count));
        for answer in blocks.iter().filter(|block| is_answer(self.pieces, block)) {
            self.pending_marks.mark(answer.start, Mark::Answer);
        }
        self.pending_marks.mark(last.end, Mark::QuestionEnd);
    }
}

fn is_answer(pieces: &[Piece], block: &Block) -> bool {
    block.is_details(pieces) && !summary(pieces, block).trim().to_lowercase().starts_with("hint")
}

pub(super) fn is_asked_by_summary(pieces: &[Piece], details: &Block) -> bool {
    let summary = summary(pieces, details);
    summary.contains('?') || summary.split_whitespace().count() > MAX_BUTTON_WORDS
}

/// Returns the summary text of a `<details>`, or an empty string if it has no summary.
pub(super) fn summary(pieces: &[Piece], details: &Block) -> String {
    let inside = details.inside(pieces);
    let is_summary =
        |block: &&Block| matches!(&pieces[block.start], Piece::Html(html) if html.starts_with("<summary"));
    inside.iter().find(is_summary).map_or_else(String::new, |block| text(&pieces[block.start..block.end]))
}
