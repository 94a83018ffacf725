//! Renders the scene with the player's overlays, such as prediction markers.

use super::comparison::caption;
use super::{View, activity};
use crate::names::listed;
use crate::picture::{Picture, Usage};
use crate::player::clock::pace::FLIGHT_TIME;
use crate::player::input::Selection;
use crate::player::session::Phase;
use crate::put;
use crate::scene::Arrangement;
use crate::view::{Html, Overlay};

pub(super) fn picture(view: &View<'_>, html: &mut Html) {
    if let Some(comparison) = view.comparison {
        caption(view, comparison.option, view.run, html);
    }
    disabled_rules(view, html);

    let overlay = overlay(view);
    let picture = Picture { overlay: &overlay, ..with_selection(view) };
    // While a tool waits for a node, messages must not take the click.
    let awaits_node = view.input.tool.is_some() && !view.input.awaits_message();
    match view.page.arrangement {
        arrangement if awaits_node => {
            picture.draw_for(Usage::NodePicker, arrangement.unwrap_or(Arrangement::Wide), html)
        }
        Some(arrangement) => picture.draw(arrangement, html),
        None => picture.draw_for_any_width(html),
    }
}

/// Whether the words around the scene already say that a rule is off.
fn is_stated(view: &View<'_>, rule: &str) -> bool {
    if view.comparison.is_some_and(|comparison| comparison.option.name == rule) {
        return true;
    }

    let is_scenarios_own = view.session.changed_options().iter().all(|changed| changed.name != rule);
    match view.phase {
        // A built-in question states its scenario's settings, and lists any changes.
        Phase::Asking | Phase::Guided | Phase::Answered => view.session.built_in_question().is_some(),
        // A mission's task states its own too, and the options that its solution changes have controls.
        Phase::Mission => is_scenarios_own || view.run.mission().is_some_and(|it| it.solution.sets(rule)),
        // A challenge continues its lesson.
        Phase::Free => is_scenarios_own && view.suggestion.is_some(),
        Phase::RecordedOpening | Phase::Recorded => activity::searched_rule(view) == Some(rule),
        Phase::Example | Phase::Showcase => false,
    }
}

/// Names the rules that are off, so that the run isn't mistaken for one of the correct protocol.
fn disabled_rules(view: &View<'_>, html: &mut Html) {
    let mut labels = Vec::new();
    let values = view.run.values();
    for spec in view.figure.options() {
        let is_off = spec.is_rule() && !values.is_on(spec.name);
        if is_off && view.figure.depends_on_rule(values, spec.name) && !is_stated(view, spec.name) {
            labels.push(format!("“{}”", view.label(spec.name)));
        }
    }

    if !labels.is_empty() {
        let subject = if labels.len() == 1 { "Rule" } else { "Rules" };
        put!(html, "<p class=\"rules-off\">{} turned off: {}</p>", subject, listed(labels, "and"));
    }
}

/// Writes the scene's table for screen readers. During playback, it would change too fast to explore, and slow down each step.
pub(super) fn table(view: &View<'_>, html: &mut Html) {
    if view.is_live && !view.clock.is_running {
        with_selection(view).write_table(html);
    }
}

pub(super) fn panel(view: &View<'_>, html: &mut Html) {
    with_selection(view).write_panel(html);
}

fn with_selection<'a>(view: &View<'a>) -> Picture<'a> {
    Picture { selected: view.input.selected_node(), is_live: view.is_live, ..view.picture }
}

fn overlay(view: &View<'_>) -> Overlay {
    let mut overlay = Overlay { is_choosing: view.is_live && view.is_choosing(), ..Overlay::NONE };
    activity::mark(view, &mut overlay);
    if let Selection::Link(a, b) = view.input.selection {
        overlay.selected_link = Some((a, b));
    }

    // A fast-forward replaces the messages with the elapsed time, unless it is a time lapse, which is slow enough to show them.
    if let Some(interval) = view.clock.fast_forward
        && interval.duration <= FLIGHT_TIME
    {
        overlay.passing = Some((interval.end - interval.start).tick().0);
    }
    overlay
}
