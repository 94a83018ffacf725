//! The playback bar, and the Lab's controls for scenario and seed.

use super::front::Phase;
use super::{SPEEDS, Shell};
use crate::put;
use crate::view::{Flag, Html};
use std::fmt::Display;

impl Shell {
    /// ` disabled` in a still.
    pub(super) fn inert(&self) -> Flag {
        Flag("disabled", !self.live)
    }

    /// A button for a command; inert in a still.
    pub(super) fn button(&self, html: &mut Html, command: &dyn Display, label: &dyn Display) {
        button(html, self.live, command, label);
    }

    /// The playback controls: one main button, always in the same place, and what goes with it. The Lab adds single steps and the speed.
    pub(super) fn bar(&self, html: &mut Html) {
        let (phase, is_done) = (self.phase(), self.is_done());
        self.main_button(html);
        if phase == Phase::Mission && !is_done {
            if self.live && !self.lab {
                button(html, self.run.next_at().is_some(), &"step", &"Step");
            }
            self.button(html, &"show", &"Show solution");
        } else if phase == Phase::Mission && !self.playing && !self.lab {
            self.button(html, &"play", &"Keep playing");
        } else if phase != Phase::Mission && !self.lab {
            button(html, self.live && phase != Phase::Asking, &"back", &"Back");
        }
        if self.lab {
            self.step_buttons(html);
        }
        if self.lab || self.is_in_hand() {
            let time = self.cursor / 1_000;
            let time = format!("{}.{:03} s", time / 1_000, time % 1_000);
            put!(html, "<span class=\"clock\" title=\"Simulated time\">{}</span>", time);
        }
        self.slider(html);
        if self.lab {
            self.speed_menu(html);
        }
        match phase {
            _ if self.lab => self.button(html, &"share", &"Share"),
            Phase::Mission if is_done => self.button(html, &"challenge", &"Share"),
            Phase::Answered | Phase::Own => self.button(html, &"share", &"Share"),
            _ => {}
        }
        self.legend_button(html);
        put!(
            html,
            "<button type=\"button\" data-do=\"lab\" aria-expanded=\"{}\"{}>Lab</button>",
            self.lab,
            self.inert()
        );
    }

    fn main_button(&self, html: &mut Html) {
        let phase = self.phase();
        let lacks_answer = phase == Phase::Asking && self.choice.is_none() && self.question().is_some();
        let (command, label) = match phase {
            _ if self.playing => ("play", "Pause"),
            _ if self.lab => ("play", "Play"),
            Phase::Asking if lacks_answer => ("play", "Skip and play"),
            Phase::Asking => ("play", "See what happens"),
            Phase::Guided => ("play", "Continue"),
            Phase::Answered => ("again", "Replay"),
            Phase::Mission if self.is_done() => ("reset", "Replay"),
            _ => ("play", "Play"),
        };
        put!(
            html,
            "<button type=\"button\" class=\"main{}\" data-key=\"main\" data-do=\"{}\"{}>{}</button>",
            if self.playing || lacks_answer { "" } else { " primary" },
            command,
            self.inert(),
            label
        );
    }

    fn step_buttons(&self, html: &mut Html) {
        for (command, name, key, icon) in [
            ("start", "First event", "Home", "M6 5h3v14H6zM20 5v14L10 12z"),
            ("previous", "Previous event", "←", "M17 5v14L7 12z"),
            ("next", "Next event", "→", "M7 5l10 7-10 7z"),
            ("end", "Latest event", "End", "M4 5l10 7-10 7zM15 5h3v14h-3z"),
        ] {
            put!(
                html,
                "<button type=\"button\" class=\"sign\" data-do=\"{}\" aria-label=\"{}\" title=\"{} ({})\"{}>\
                 <svg viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"{}\"/></svg></button>",
                command,
                name,
                name,
                key,
                self.inert(),
                icon
            );
        }
    }

    /// The position in the run. Only the Lab goes back to before the opening.
    fn slider(&self, html: &mut Html) {
        let (position, last) = (self.run.position(), self.last_position());
        let first = if self.lab { 0 } else { self.run.opening() };
        put!(
            html,
            "<input type=\"range\" data-do=\"seek\" aria-label=\"Position in the run\" \
             aria-valuetext=\"event {} of {}\" min=\"{}\" max=\"{}\" value=\"{}\"{}>",
            position,
            last,
            first,
            last.max(first + 1),
            position,
            Flag("disabled", !self.live || last <= first)
        );
    }

    fn speed_menu(&self, html: &mut Html) {
        put!(html, "<select class=\"speed\" data-do=\"speed\" aria-label=\"Speed\"{}>", self.inert());
        for (index, (_, label)) in SPEEDS.iter().enumerate() {
            choice(html, &index, index == self.speed, label);
        }
        put!(html, "</select>");
    }

    pub(super) fn head(&self, html: &mut Html) {
        put!(
            html,
            "<details class=\"scenario\"><summary>Scenario, seed, and comparison</summary><div class=\"head\">\
             <label class=\"pick\"><span>Scenario</span><select data-do=\"scenario\"{}>",
            self.inert()
        );
        for scenario in self.figure.scenarios() {
            choice(html, &scenario.id, scenario.id == self.run.scenario(), scenario.title);
        }
        put!(
            html,
            "</select></label><label class=\"pick seed\"><span>Seed</span>\
             <input type=\"number\" data-do=\"seed\" min=\"0\" value=\"{}\"{}></label>",
            self.settings.seed,
            self.inert()
        );
        self.beside(html);
        for (command, label) in [("new-seed", "New seed"), ("reset", "Reset")] {
            self.button(html, &command, &label);
        }
        put!(html, "</div></details>");
    }
}

/// A button for a command.
pub(super) fn button(html: &mut Html, live: bool, command: &dyn Display, label: &dyn Display) {
    put!(
        html,
        "<button type=\"button\" data-do=\"{}\"{}>{}</button>",
        command,
        Flag("disabled", !live),
        label
    );
}

/// One choice of a `select`.
pub(super) fn choice(html: &mut Html, value: &dyn Display, is_chosen: bool, label: &str) {
    put!(html, "<option value=\"{}\"{}>{}</option>", value, Flag("selected", is_chosen), label);
}
