//! `question`: a question states a correct answer that can't be graded automatically.

use std::ops::Range;

use crate::Diagnostic;
use crate::base::execution::parallel;
use crate::base::locale::words::Tables;
use crate::markdown::grading::{self, Locale, Question, SecondReading, Ungraded};
use crate::markdown::{Document, Kind, Node, QUESTION, SectionKind, descendants};
use crate::site::branding::frame::PageLayout;
use crate::site::cache::Cache;
use crate::site::config::Config;
use crate::site::{PageKind, Site};

pub(crate) fn check(site: &Site, config: &Config, tables: &Tables, cache: &Cache) -> Vec<Diagnostic> {
    let pages = site.pages.iter().filter(|page| !page.is_borrowed);
    let documents = pages.filter_map(|page| Some((page, page.document.as_deref()?)));

    let found = parallel::map(documents, |(page, document)| {
        let has_quiz = || cache.in_memory(super::inputs("quiz", document).key(), || has_quiz(document));
        if document.questions.is_empty() && !has_quiz() {
            return Vec::new();
        }
        let locale = Locale { language: &page.language, words: tables.of(site.language(page)) };
        let is_reference = config.frame.layout == PageLayout::Reference && page.kind != PageKind::Module;
        let inputs = (locale.language, locale.words, is_reference);
        let key = super::inputs(QUESTION, document).add_value(&inputs).key();
        cache.in_memory(key, || cache.result(key, || check_page(document, locale, is_reference)))
    });
    found.into_iter().flatten().collect()
}

/// A reference page has only the questions that state their answer. Their problems are notes, because the author may
/// not have meant them to be graded, and such a site must pass `--strict`.
fn check_page(document: &Document, locale: Locale<'_>, is_reference: bool) -> Vec<Diagnostic> {
    let body = document.body();
    let summaries = Vec::from_iter(descendants(&body).filter_map(summary_span).map(|span| span.start));

    let mut found = Vec::new();
    let mut searched = document.start;
    for question in grading::questions(&body, locale) {
        let span = label_span(document, &summaries, &question, searched);
        searched = span.end;
        if let Err(reason) = question.key
            && (question.is_stated() || !is_reference)
        {
            found.push(diagnostic(document, span, &question.answer, reason));
        }
    }

    if is_reference {
        return found.into_iter().map(Diagnostic::note).collect();
    }
    found.extend(revealed_answers(document, &body));
    found
}

fn has_quiz(document: &Document) -> bool {
    document
        .headings
        .iter()
        .any(|it| it.level == 2 && SectionKind::of(&it.frozen_text) == Some(SectionKind::Quiz))
}

/// Reports the choices of a quiz that are shown as a checklist, because no `<details>` follows them.
fn revealed_answers(document: &Document, body: &[Node]) -> impl Iterator<Item = Diagnostic> {
    const CHECKED: &[u8] = b"[x]";

    grading::revealed_answers(body).into_iter().map(|answer| {
        let heading = &document.headings[answer.heading].span;
        let windows = document.text.as_bytes().windows(CHECKED.len()).enumerate().skip(heading.end);
        let mark = windows.filter(|(_, bytes)| bytes.eq_ignore_ascii_case(CHECKED)).nth(answer.earlier_tasks);
        let span = mark.map_or_else(|| heading.clone(), |(at, _)| at..at + CHECKED.len());

        let message = "these choices have no `<details>`, so readers see the answer already checked";
        document
            .warning(QUESTION, span, message.to_owned())
            .hint("to grade the question, add `<details><summary>Answer</summary>…</details>` after its choices")
            .one_of("choices without an answer")
            .note()
    })
}

fn summary_span(node: &Node) -> Option<Range<usize>> {
    if let Kind::Summary(summary) = &node.kind { Some(summary.span.clone()) } else { None }
}

/// Finds a question's label in the source, after offset `searched`. Text has no span, so the search runs from the answer's
/// summary to the next one. `summaries` has the offsets of all, in order.
fn label_span(
    document: &Document,
    summaries: &[usize],
    question: &Question<'_>,
    searched: usize,
) -> Range<usize> {
    let summary = question.details.children.iter().find_map(summary_span).unwrap_or(searched..searched);
    let start = summary.end.max(searched);
    let end =
        summaries.get(summaries.partition_point(|at| *at < start)).map_or(document.text.len(), |next| *next);
    let text = document.text.get(start..end).filter(|_| !question.label.is_empty()).unwrap_or_default();
    let mut labels =
        text.match_indices(&question.label).map(|(at, label)| start + at..start + at + label.len());
    let is_in_summary = |span: &Range<usize>| document.text[span.end..].starts_with("</summary");
    labels.find(|span| !is_in_summary(span)).unwrap_or(summary)
}

fn diagnostic(document: &Document, span: Range<usize>, answer: &str, reason: Ungraded) -> Diagnostic {
    let (problem, hint) = match reason {
        Ungraded::NoSuchChoice => (
            "matches no choice",
            "list the choices above the answer, and give the number, letter or text of one",
        ),
        Ungraded::AmbiguousChoice => (
            "could mean more than one choice",
            "give only the positions, as in `Correct answer: Option 2`, or `Correct answer: A and C` if readers must pick two",
        ),
        Ungraded::NumberOrChoice => (
            "could be a number or an item of the list",
            "number the list and put it after the question if it has the choices; otherwise, put it before the question, with bullets",
        ),
        Ungraded::ContradictsTasks => ("differs from the choices marked `[x]`", "correct one of them"),
        Ungraded::AmbiguousNumber => {
            ("is not a single number or range", "write one, such as `63 ms`, `60 to 66` or `63 ± 3`")
        }
        Ungraded::UnknownSeparator => (
            "is a different number in English than in other languages",
            "set `language` in `site.toml`, or `lang` in the page's front matter",
        ),
        Ungraded::Sequence => (
            "looks like an order of the choices",
            "list each possible order as a choice, or name the correct choices from first to last",
        ),
        Ungraded::Approximate => {
            ("is approximate", "add the accepted range, as in `63 (60 to 66)` or `63 ± 3`")
        }
        Ungraded::InvalidRange => {
            ("has an invalid range", "write it from low to high, in one unit, so that it includes the answer")
        }
        Ungraded::Text => {
            ("is neither a number nor a choice", "add choices, or label an open-ended answer `Answer:`")
        }
        Ungraded::Doubtful(reading) => doubt(reading),
        Ungraded::Unlabeled => {
            let message =
                "this answer has no `Correct answer:` label, so readers must grade themselves".to_owned();
            let hint = "to grade it automatically, start it with the choice or number, as in `**Correct answer: 2**`";
            return document
                .warning(QUESTION, span, message)
                .hint(hint)
                .one_of("answers without a label")
                .note();
        }
    };

    let message = format!("the answer `{answer}` {problem}, so readers must grade themselves");
    let warning = document.warning(QUESTION, span, message).hint(hint);
    // An answer in words is probably meant to be open-ended, and a doubtful one may have no mistake.
    if matches!(reason, Ungraded::Text | Ungraded::Doubtful(_)) { warning.note() } else { warning }
}

/// Returns the problem and the hint for an answer that has a second reading.
fn doubt(reading: SecondReading) -> (&'static str, &'static str) {
    match reading {
        SecondReading::Parts => (
            "seems to have more parts",
            "give one number or all correct choices, as in `Correct answer: A and C`, and explain them in a new paragraph",
        ),
        SecondReading::Task => (
            "is not what the question asks for",
            "name as many choices as the question asks for; for an order or pairs, list each possibility as a choice",
        ),
        SecondReading::Value => (
            "could be a position or a value",
            "give the text of the correct choice, or put a list of facts before the question",
        ),
        SecondReading::NotQuantity => (
            "could be a version or a period rather than a quantity",
            "list choices, or give a value with its tolerance, as in `63 (60 to 66)`",
        ),
        SecondReading::Explanation => (
            "seems to disagree with its explanation",
            "correct one of them, or give everything that is accepted, as in `1 or 3` or `60 to 66`",
        ),
    }
}
