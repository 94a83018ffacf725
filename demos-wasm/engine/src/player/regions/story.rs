//! The narration, the answers, the verdict and the conclusion.

use super::controls::{Button, button, changed_settings, mark_buttons, mission_buttons};
use crate::explore::Phase as SearchPhase;
use crate::invariant::in_sentence;
use crate::lesson::{Choice, Choices, MissionInfo, MissionStatus, QuestionInfo, Solution};
use crate::names::{capital, first_sentence, listed};
use crate::player::Player;
use crate::player::challenge::Tally;
use crate::player::mode::Phase;
use crate::put;
use crate::run::DemoRun;
use crate::sim::history::Violation;
use crate::sim::{Record, Weight};
use crate::view::Html;

/// The number of reader actions after which the player reveals why a mission is impossible. The explanation appears
/// sooner if an invariant is violated.
const TRIES: usize = 6;

pub(super) fn story(player: &Player, html: &mut Html) {
    let (phase, is_complete) = (player.phase(), player.is_mission_complete());
    put!(html, "<div class=\"told\" aria-live=\"polite\">");
    if !player.notice.is_empty() {
        put!(html, "<p class=\"notice\" role=\"status\">{}</p>", player.notice);
    }
    let can_act = matches!(phase, Phase::Answered | Phase::Free | Phase::Mission) && !is_complete;
    if let Some(reason) = player.blocked_request().filter(|_| can_act) {
        put!(html, "<p class=\"blocked\">{}</p>", reason);
    }
    if player.is_searching() || player.disabled_rule().is_none() {
        search_report(player, html);
    }
    if phase == Phase::Guided {
        step_counter(player, html);
    }
    if !is_complete {
        // Omit a violation's details during a guided run, whose notes already explain it.
        violations(&player.run, !matches!(phase, Phase::Guided | Phase::Answered), html);
    }
    mission_status(player, html);
    if !is_complete {
        narration(player, html);
    }
    if phase == Phase::Answered {
        verdict(player, html);
    }
    put!(html, "</div>");
    if phase == Phase::Asking {
        answers(player, html);
    } else if phase == Phase::Answered || is_complete {
        put!(html, "<div class=\"conclusion\">");
        conclusion(player, html);
        put!(html, "</div>");
        missions(player, html);
    }
    if let Some(mission) = mission_without_rule(player) {
        put!(html, "<div class=\"offers\">");
        let command = format!("mission:{}", mission.id);
        Button { title: mission.task, ..Button::new(&command, "Find it yourself") }
            .write(player.page.is_live, html);
        put!(html, "</div>");
    }
}

/// Writes a paragraph in which each actor's name is shown in that actor's color.
pub(super) fn paragraph(player: &Player, class: &str, text: &str, html: &mut Html) {
    let (names, text) = (player.figure.names(), player.figure.names().put(text.to_owned()));
    let mut actors = Vec::new();
    for &(id, color) in player.figure.colors() {
        actors.extend([(capital(names.of(id)), color), (names.of(id), color)]);
    }
    put!(html, "<p class=\"{}\">", class);
    let (mut written, mut is_in_word) = (0, false);
    for (start, letter) in text.char_indices() {
        let is_word_start =
            !std::mem::replace(&mut is_in_word, letter.is_ascii_alphanumeric()) && start >= written;
        let is_here = |name: &str| {
            let rest = text[start..].strip_prefix(name);
            rest.is_some_and(|rest| !rest.starts_with(|next: char| next.is_ascii_alphanumeric()))
        };
        let here = actors.iter().filter(|(name, _)| is_word_start && is_here(name));
        if let Some((name, color)) = here.max_by_key(|(name, _)| name.len()) {
            put!(html, "{}<span class=\"actor {}\">{}</span>", text[written..start], color.class(), name);
            written = start + name.len();
        }
    }
    put!(html, "{}</p>", text[written..]);
}

/// The latest step since the run's opening that has a note or is an important event.
pub(super) fn latest_event(run: &DemoRun) -> Option<&Record> {
    let past = run.records().get(run.opening()..run.position())?;
    past.iter().rfind(|record| {
        record.note.is_some() || record.weight == Weight::Important && !record.sentence.is_empty()
    })
}

/// Writes “Step 2 of 5” during a guided run.
fn step_counter(player: &Player, html: &mut Html) {
    let pauses = &player.outline().pauses;
    let is_at_note = latest_event(&player.run).is_some_and(|record| record.note.is_some());
    let step = pauses.partition_point(|pause| *pause <= player.run.position()) + usize::from(!is_at_note);
    if !pauses.is_empty() {
        put!(html, "<p class=\"step\">Step {} of {}</p>", step.clamp(1, pauses.len()), pauses.len());
    }
}

/// Writes the scenario's latest note or, if something has happened since the note, the latest event. This keeps the
/// text consistent with the current picture.
fn narration(player: &Player, html: &mut Html) {
    let is_stepped = player.playback.stepped_to == Some(player.run.position());
    let record = player.last_record().filter(|_| is_stepped).or_else(|| latest_event(&player.run));
    // A message tool also stops playback at routine steps, which have no narration.
    let is_current = record.zip(player.last_record()).is_some_and(|(shown, last)| std::ptr::eq(shown, last));
    if !is_current && !player.playback.is_playing && !player.panels.lab && player.has_message_target() {
        return paragraph(player, "said", "Paused so that you can select a message.", html);
    }
    let Some(record) = record else {
        if player.is_free() {
            let summary = player.figure.info().summary;
            put!(html, "<p class=\"invitation\">{}</p>", first_sentence(summary));
        } else if !player.playback.is_playing && player.run.position() != player.run.opening() {
            // The reader has stepped to a position before the first important event. The opening has its question.
            let last = player.last_record();
            caption(player, last.map_or("Nothing has happened yet.", |record| &record.sentence), html);
        }
        return;
    };
    match &record.note {
        Some(note) if matches!(player.phase(), Phase::Guided | Phase::Answered) => {
            paragraph(player, "note", note, html)
        }
        _ => caption(player, &record.sentence, html),
    }
}

/// Writes an event's sentence. Screen readers skip it while the Lab is open, because the Lab announces every event.
fn caption(player: &Player, sentence: &str, html: &mut Html) {
    if !player.panels.lab {
        return paragraph(player, "said", sentence, html);
    }
    put!(html, "<div aria-hidden=\"true\">");
    paragraph(player, "said", sentence, html);
    put!(html, "</div>");
}

fn answers(player: &Player, html: &mut Html) {
    let Some(QuestionInfo { text, choices, .. }) = player.question() else { return };
    let chosen = if let Some(Choice::Answer(index)) = player.prediction() { Some(index) } else { None };
    let (class, answers) = match choices {
        Choices::Answers(answers) => ("answers", answers),
        Choices::Line(answers) => ("answers scale", answers),
        Choices::Marks(items) => return mark_buttons(html, text, items, chosen, player.page.is_live),
        Choices::Server { .. } | Choices::Percent => return,
    };
    put!(html, "<div class=\"{}\" role=\"group\" aria-label=\"{}\">", class, text);
    for (index, answer) in answers.iter().enumerate() {
        let command = format!("choose:{index}");
        Button { pressed: Some(chosen == Some(index)), ..Button::new(&command, answer) }
            .write(player.page.is_live, html);
    }
    put!(html, "</div>");
}

fn verdict(player: &Player, html: &mut Html) {
    let Some(judgment) = player.verdict() else { return };
    let is_right = judgment.right == player.prediction();
    let (class, word) = if is_right { ("is-right", "Correct.") } else { ("is-wrong", "Not quite.") };
    put!(html, "<p class=\"verdict {}\"><strong>{}</strong> {}</p>", class, word, judgment.because);
}

/// Writes the scenario's conclusion and suggestion, or explains why they don't apply.
fn conclusion(player: &Player, html: &mut Html) {
    let changes = changed_settings(player, "set to");
    if !changes.is_empty() {
        return put!(html, "<p class=\"changed\">This run was played with {}.</p>", changes);
    }
    let (answer, now_try) = player.run.lesson();
    // Omit the conclusion for a mission, whose status already explains the result.
    if !answer.is_empty() && player.run.mission().is_none() {
        paragraph(player, "answer", &answer, html);
    }
    if !now_try.is_empty() {
        let pointer = if names_setting(player, &now_try) { " Settings are in the Lab." } else { "" };
        put!(html, "<p class=\"try\"><strong>Try it:</strong> {}{}</p>", now_try, pointer);
    }
}

/// Whether a suggestion starts with “Set”, or quotes the label of an option or of one of its choices.
fn names_setting(player: &Player, suggestion: &str) -> bool {
    let is_quoted = |label: &&str| suggestion.contains(&format!("“{label}”"));
    let mut labels = player.figure.labels().iter();
    suggestion.starts_with("Set ")
        || labels.any(|label| is_quoted(&label.text) || label.choices.iter().any(is_quoted))
}

fn missions(player: &Player, html: &mut Html) {
    let missions = player.figure.missions();
    if !missions.is_empty() {
        put!(html, "<div class=\"next-missions\">");
        mission_buttons(html, missions, &player.solved, player.page.is_live);
        put!(html, "</div>");
    }
}

/// Renders the reader's progress toward the mission's goal.
fn mission_status(player: &Player, html: &mut Html) {
    match player.run.standing() {
        Some(MissionStatus::Done { because, .. }) => {
            let tally = player.tally();
            let with = if tally == Tally::default() { "" } else { " with " };
            put!(
                html,
                "<p class=\"verdict is-right\"><strong>Mission complete{}{}.</strong> {}{}</p>",
                with,
                tally,
                because,
                player.result_against_rival()
            );
        }
        Some(MissionStatus::Open(message)) => paragraph(player, "note", &message, html),
        None => {}
    }
    let has_failed =
        !player.run.cluster().violations().is_empty() || player.run.interventions().len() >= TRIES;
    if let (true, Some(Solution::Nobody(why))) =
        (player.is_solution_shown() || has_failed, player.run.mission().map(|mission| mission.solution))
    {
        put!(html, "<p class=\"answer\"><strong>This mission is impossible.</strong> {}</p>", why);
    }
}

/// Returns the mission that disables the same rule as the current recorded run, if there is one.
fn mission_without_rule(player: &Player) -> Option<MissionInfo> {
    let is_off = |name: &str| player.run.values().find(name) == Some(0);
    let mut rules = player.figure.options().iter().filter(|spec| spec.is_rule() && is_off(spec.name));
    let rule = rules.next().filter(|_| player.is_recorded())?;
    player.figure.missions().into_iter().find(|mission| mission.options.contains(&(rule.name, 0)))
}

/// Writes one statement that lists the invariants that a run has violated so far, in order of violation.
pub(super) fn violations(run: &DemoRun, with_evidence: bool, html: &mut Html) {
    let (violations, verdicts) = (run.cluster().violations(), run.verdicts());
    let name = |violation: &Violation| verdicts[violation.invariant].name;
    if violations.is_empty() {
        return;
    }
    put!(html, "<p class=\"violation\" role=\"alert\">");
    if let [only] = violations {
        let is_stall = only.invariant == run.cluster().text().invariants.len();
        put!(html, "{}", run.describe_violation(only, with_evidence || is_stall));
    } else if with_evidence {
        put!(html, "Invariants violated:");
        for violation in violations {
            put!(html, " <span><b>{}:</b> {}.</span>", name(violation), capital(violation.evidence.clone()));
        }
    } else {
        let names =
            violations.iter().map(|violation| format!("“{}”", in_sentence(name(violation)))).collect();
        put!(html, "The invariants {} are violated.", listed(names, "and"));
    }
    put!(html, "</p>");
}

fn search_report(player: &Player, html: &mut Html) {
    let Some((rule, search)) = &player.search else { return };
    let progress = search.progress();
    put!(html, "<p class=\"quest\" role=\"status\">");
    if rule.is_empty() {
        put!(html, "Liveness: ");
    } else {
        put!(html, "Without the rule “{}”: ", player.label(rule));
    }
    let states = counted(progress.states, "state");
    let schedules = counted(progress.schedules, "schedule");
    match progress.phase {
        SearchPhase::Searching => {
            put!(html, "checked {} in {} so far…", states, schedules)
        }
        SearchPhase::Shrinking => {
            let actions = search.found().map_or(0, |found| found.deeds.len() as u64);
            put!(html, "found a counterexample; minimizing it… {} left.", counted(actions, "action"));
        }
        SearchPhase::Found => put!(html, "found a counterexample after checking {}.", states),
        SearchPhase::Nothing => put!(html, "found no violation in {}.", schedules),
        SearchPhase::Stopped => put!(html, "stopped after checking {}, with no violation found.", states),
    }
    if !search.is_over() {
        button(html, player.page.is_live, &"stop", &"Stop");
    }
    put!(html, "</p>");
}

/// Formats a count with its noun: `1 state`, `12,345 states`.
fn counted(count: u64, what: &str) -> String {
    format!("{} {what}{}", grouped(count), if count == 1 { "" } else { "s" })
}

fn grouped(number: u64) -> String {
    if number < 1_000 {
        return format!("{number}");
    }
    let (rest, before) = (number % 1_000, grouped(number / 1_000));
    format!("{before},{}{}{}", rest / 100, rest / 10 % 10, rest % 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn search_counts_have_separators_and_plurals() {
        let counted = [0, 1, 999, 1_000, 12_045, 3_000_009].map(|count| counted(count, "state"));
        let expected =
            ["0 states", "1 state", "999 states", "1,000 states", "12,045 states", "3,000,009 states"];
        assert_eq!(counted, expected);
    }
}
