//! The panels of the Lab, the player's advanced view: timeline, event log, invariants, rules and settings.

use super::View;
use super::controls::{Button, button, choice, field, setting};
use super::sharing::{image_panel, share_panel};
use super::shortcuts;
use crate::figure::OptionSpec;
use crate::names::capital;
use crate::player::input::command::{Command, Compare, General, Open, Select, Toggle, Transport};
use crate::put;
use crate::timeline::{Marks, Recording};
use crate::view::diagram::{Relation, concurrent, relations};
use crate::view::{Flag, Html};

/// The maximum number of recent events listed in the event log.
const EVENTS_SHOWN: usize = 60;

/// Writes the timeline, the checkbox for routine events, and buttons that lead to the events beyond its ends.
pub(super) fn timeline(view: &View<'_>, html: &mut Html) {
    let View { run, names, is_live, .. } = *view;
    let records = run.records();
    let flights = run.flights();
    let hidden = run.cluster().hidden();
    let interventions = run.all_interventions();

    let recording = Recording { roster: run.roster(), records, flights, interventions, names, hidden };
    let concurrent = concurrent(&relations(records, flights, view.input.event));
    let marks = Marks { position: run.position(), concurrent: &concurrent, is_live };
    let omitted = view.input.timeline.draw(&recording, &marks, html);

    put!(
        html,
        "<p class=\"lab-timeline-tools\"><label><input type=\"checkbox\" data-do=\"{}\"{}> Show routine events",
        Command::from(Toggle::Routine),
        Flag("checked", view.input.timeline.shows_routine),
    );
    // The count could reveal whether a hidden node is still active.
    if !view.input.timeline.shows_routine && hidden.is_none() {
        put!(html, " <small>({} folded)</small>", omitted.folded);
    }
    put!(html, "</label>");

    for (step, label) in omitted.neighbors.into_iter().zip(["Earlier events", "Later events"]) {
        if let Some(step) = step {
            // `step` is a zero-based index, so the position at which it has happened is one more.
            Button { key: label, ..Button::new(Transport::GoTo(step + 1), label) }.write(html);
        }
    }
    put!(html, "</p>");
}

/// Writes the latest event. If an event is selected, also writes how many other events happened before it, after it,
/// and concurrently.
pub(super) fn now(view: &View<'_>, html: &mut Html) {
    let records = view.run.records();
    let last = view.run.past().last();
    put!(
        html,
        "<div class=\"now\"><p class=\"demo-now\" aria-live=\"{}\">{}</p>",
        if view.clock.is_playing { "off" } else { "polite" },
        last.map_or("Nothing has happened yet.", |record| &record.sentence)
    );

    if let Some(step) = view.input.event
        && let Some(record) = records.get(step)
    {
        let related = relations(records, view.run.flights(), view.input.event);
        let count = |wanted: Relation| related.iter().filter(|relation| **relation == wanted).count();
        put!(
            html,
            "<p class=\"why\">Event {} at {} ms: {} Of the other events, {} happened before this one, {} after it, \
                 and {} concurrently (circled).",
            step + 1,
            record.at.0,
            record.sentence,
            count(Relation::Before),
            count(Relation::After),
            count(Relation::Concurrent)
        );
        button(html, Select::Event(step), "Deselect");
        put!(html, "</p>");
    }
    put!(html, "</div>");
}

pub(super) fn invariants(view: &View<'_>, html: &mut Html) {
    put!(html, "<ul class=\"lamps\" aria-label=\"Safety properties, checked after every event\">");
    for verdict in view.run.verdicts() {
        let (class, symbol, state, why) = match (&verdict.broken, &verdict.undecided) {
            (Some(_), _) => ("lamp broken", "✗", "is violated", String::new()),
            (None, Some(reason)) => {
                ("lamp undecided", "?", "is undecided", format!(": undecided ({reason})"))
            }
            (None, None) => ("lamp", "✓", "holds", String::new()),
        };

        put!(
            html,
            "<li class=\"{}\" title=\"{} ({})\"><span class=\"verdict\" aria-hidden=\"true\">{}</span>\
                 <span>{}{}</span><span class=\"visually-hidden\"> {}: {}</span></li>",
            class,
            verdict.meaning,
            verdict.source,
            symbol,
            verdict.name,
            why,
            state,
            verdict.meaning
        );
    }
    put!(html, "</ul>");
}

/// Writes buttons for the branches and runs that the reader can return to.
pub(super) fn branches(view: &View<'_>, html: &mut Html) {
    let label = |event_count: usize, interventions| {
        format!("{event_count} events, {} caused by you", view.session.count_actions(interventions))
    };

    if !view.run.branches().is_empty() {
        put!(html, "<p class=\"branches\">Earlier branches: ");
        for (index, branch) in view.run.branches().iter().enumerate() {
            button(html, Transport::Branch(index), &label(branch.length, &branch.deeds));
        }
        put!(html, "</p>");
    }

    let earlier_runs = view.session.earlier_runs();
    if earlier_runs.iter().any(|earlier| earlier.has_readers_work) {
        put!(html, "<p class=\"branches\">Earlier runs: ");
        for (index, earlier) in earlier_runs.iter().enumerate().filter(|(_, it)| it.has_readers_work) {
            button(
                html,
                Open::EarlierRun(index),
                &label(earlier.run.records().len(), earlier.run.interventions()),
            );
        }
        put!(html, "</p>");
    }
}

pub(super) fn scenario(view: &View<'_>, html: &mut Html) {
    put!(
        html,
        "<details class=\"scenario\"><summary>Scenario, seed, and comparison</summary><div class=\"head\">\
             <label class=\"pick\"><span>Scenario</span><select data-do=\"{}\">",
        Command::from(Open::Scenario)
    );

    // A superseded run remains only for the links and pages that name it, so it is listed only while it is open.
    let is_listed = |id| id == view.run.scenario() || !view.figure.superseded_runs().contains(&id);
    for scenario in view.figure.scenarios().into_iter().filter(|scenario| is_listed(scenario.id)) {
        choice(html, &scenario.id, scenario.id == view.run.scenario(), scenario.title);
    }
    // These two scenarios aren't in the list, so they get an entry only while they are open.
    if view.figure.free_play() == Some(view.run.scenario()) {
        choice(html, &view.run.scenario(), true, "Free play");
    } else if view.run.has_manual_elections() {
        choice(html, &view.run.scenario(), true, "Manual elections");
    }

    put!(
        html,
        "</select></label><label class=\"pick seed\"><span>Seed</span>\
             <input type=\"number\" data-do=\"{}\" min=\"0\" value=\"{}\"></label>",
        Command::from(Open::Seed),
        view.session.settings().seed
    );

    comparison_fields(view, html);
    button(html, Open::NewSeed, "New seed");
    button(html, Open::Reset, "Reset");
    put!(html, "</div></details>");
}

/// Writes the fields that select the option to compare and its value in the second run.
fn comparison_fields(view: &View<'_>, html: &mut Html) {
    let chosen = view.comparison;
    put!(
        html,
        "<label class=\"pick\"><span>Option to compare</span><select data-do=\"{}\">",
        Command::from(Compare::Chosen)
    );
    choice(html, &"", chosen.is_none(), "None");
    for spec in view.figure.options() {
        let is_selected = chosen.is_some_and(|comparison| comparison.option.name == spec.name);
        choice(html, &spec.name, is_selected, &view.label(spec.name));
    }
    put!(html, "</select></label>");

    // A flag has only one other value, so it needs no field for the second run's value.
    if let Some(comparison) = chosen
        && !comparison.option.is_flag()
    {
        put!(html, "<label class=\"pick seed\"><span>Second value</span>");
        field(view, html, comparison.option, comparison.value(), Compare::Value(comparison.option.name));
        put!(html, "</label>");
    }
}

pub(super) fn events(view: &View<'_>, html: &mut Html) {
    put!(html, "<details class=\"events\"><summary>Event log</summary><ol tabindex=\"-1\">");
    let past = view.run.past();
    for (step, record) in past.iter().enumerate().rev().take(EVENTS_SHOWN) {
        let number = step + 1;
        put!(
            html,
            "<li value=\"{}\" class=\"{}\" data-key=\"{}\"><button type=\"button\" data-do=\"{}\">\
                 <span class=\"at\">{} ms</span> <span>{}</span></button></li>",
            number,
            if number == past.len() { "current" } else { "" },
            number,
            Command::from(Transport::GoTo(number)),
            record.at.0,
            record.sentence
        );
    }
    put!(html, "</ol></details>");
}

pub(super) fn rules(view: &View<'_>, html: &mut Html) {
    rule_switches(view, html);
    liveness(view, html);
}

/// Writes the liveness property, its assumptions, and the button that searches for a violation.
fn liveness(view: &View<'_>, html: &mut Html) {
    // The claim and the assumptions are the same for any baseline.
    let Some(property) = view.run.cluster().liveness(0) else { return };
    put!(
        html,
        "<details class=\"rules\" data-key=\"liveness\"><summary>Liveness</summary><ul><li>\
             <span>Within {} ms of the last fault, {}.</span>",
        property.within,
        property.claim
    );
    // Without the name of a rule to disable, the search looks for a stall.
    button(html, General::Find(""), "Find a stall");
    put!(html, "</li>");

    for (condition, holds) in property.assumptions.conditions {
        let status = if holds { "The current settings meet" } else { "The current settings don’t meet" };
        put!(html, "<li>This assumes that {}. {} this assumption.</li>", condition, status);
    }
    put!(html, "</ul></details>");
}

/// Writes a checkbox and a comparison button for each flag. A flag that is on by default also gets a button that
/// searches for a violation with the flag off.
fn rule_switches(view: &View<'_>, html: &mut Html) {
    if !view.figure.options().iter().any(OptionSpec::is_flag) {
        return;
    }

    put!(html, "<details class=\"rules\"><summary>Protocol rules</summary><ul>");
    for spec in view.figure.options().iter().filter(|spec| spec.is_flag()) {
        put!(
            html,
            "<li data-key=\"{}\"><label><input type=\"checkbox\" data-do=\"{}\"{}> \
                 <strong>{}</strong> <span>{}</span></label>",
            spec.name,
            Command::from(Open::Option(spec.name)),
            Flag("checked", view.run.values().is_on(spec.name)),
            view.label(spec.name),
            capital(spec.summary.to_owned())
        );

        button(html, Compare::Value(spec.name), "Side by side");
        if spec.is_rule() {
            button(html, General::Find(spec.name), "Find a counterexample");
        }
        put!(html, "</li>");
    }
    put!(html, "</ul></details>");
}

pub(super) fn share(view: &View<'_>, html: &mut Html) {
    share_panel(
        html,
        &view.page.home,
        view.figure.info(),
        view.session.link_state(view.time).as_deref(),
        None,
    );
    image_panel(html, &["Scene", "Timeline"]);
}

pub(super) fn settings(view: &View<'_>, html: &mut Html) {
    // Flags are listed under “Protocol rules”.
    if view.figure.options().iter().all(OptionSpec::is_flag) {
        return;
    }

    put!(
        html,
        "<details class=\"settings\"><summary>Settings (changing one restarts the run)</summary>\
             <div class=\"fields\">"
    );
    for spec in view.figure.options().iter().filter(|spec| !spec.is_flag()) {
        setting(view, html, spec);
    }
    put!(html, "</div></details>");
}

pub(super) fn help(view: &View<'_>, html: &mut Html) {
    put!(html, "<div class=\"help\">");
    let label = if view.page.is_help_open {
        "Hide shortcuts and timeline symbols"
    } else {
        "Shortcuts and timeline symbols"
    };
    Button::new(Toggle::Help, label).expanded(view.page.is_help_open).write(html);

    if view.page.is_help_open {
        put!(html, "<dl>");
        shortcuts::entries(html);
        put!(
            html,
            "<div><dt>●</dt><dd>a message arrives</dd></div>\
                 <div><dt>■</dt><dd>a node receives a request</dd></div>\
                 <div><dt>◆</dt><dd>a timer fires</dd></div>\
                 <div><dt>✕</dt><dd>a node crashes, or a message is lost</dd></div>\
                 <div><dt>Drag</dt><dd>draw a line across the scene to cut links; with a finger, hold first</dd></div>\
                 </dl>"
        );
    }
    put!(html, "</div>");
}
