//! A suggestion that names settings: its controls, and the difference that they made.

use super::View;
use super::colored::with_actors;
use super::controls::{button, labeled_field};
use super::lesson;
use crate::player::input::command::Open;
use crate::player::session::Suggestion;
use crate::put;
use crate::view::Html;

pub(super) fn controls(view: &View<'_>, suggestion: &Suggestion, html: &mut Html) {
    put!(html, "<div class=\"experiment\" data-key=\"experiment\">");
    lesson::suggestion(&suggestion.text, html);
    for spec in &suggestion.options {
        labeled_field(view, html, spec, Open::Option(spec.name));
    }
    if suggestion.names_seed {
        button(html, Open::NewSeed, "New seed");
    }
    put!(html, "</div>");
}

/// Writes the outcomes of the run before and after the reader changed a setting.
pub(crate) fn outcomes(view: &View<'_>, before: &str, now: &str, html: &mut Html) {
    let mut write = |class: &str, lead: &str, text: &str| {
        put!(html, "<p class=\"outcome {}\"><strong>{}</strong> ", class, lead);
        with_actors(view, text, html);
        put!(html, "</p>");
    };

    if before == now {
        write("is-current", "As before:", now);
    } else {
        write("is-earlier", "Before:", before);
        write("is-current", "Now:", now);
    }
}
