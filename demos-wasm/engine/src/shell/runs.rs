//! Replaces the current run with another, and keeps earlier runs so that the reader can return to them.

use super::{Selection, Shell};
use crate::figure::{OptionKind, Settings, SettingsError, Value};
use crate::run::DemoRun;
use crate::sim::Groups;

/// A run that another took the place of, as it was.
pub(super) struct Left {
    pub(super) run: DemoRun,
    pub(super) settings: Settings,
    pub(super) given: bool,
}

/// So many of them are kept.
const LEFT_MAX: usize = 4;

impl Shell {
    pub(super) fn reopen(&mut self, settings: Settings) {
        match self.figure.open(&settings) {
            Ok(run) => {
                self.begin(Left { run, settings, given: false });
                self.cursor = self.opening_cursor();
            }
            Err(problem) => self.refuse(&problem),
        }
    }

    /// Shows another run in the place of this one: all ways to another run lead through here. The reader can come back to
    /// what they have done in this one, where the other doesn't hold that, too.
    pub(super) fn begin(&mut self, next: Left) {
        let beside = self.compare.take().map(|compare| (compare, self.run.values().clone()));
        if self.run.scenario() != next.run.scenario() {
            self.choice = None;
            self.question = 0;
            self.rival = None;
        }
        self.judged = None;
        self.tool = None;
        self.stepped_to = None;
        self.is_shown = false;
        self.marks.clear();
        self.director.leave();
        self.pauses.take();
        if self.run.roster() != next.run.roster() {
            self.groups = Groups::default();
        }
        if let Selection::Message(_) = self.selection {
            self.selection = Selection::None;
        }
        let was = Left {
            run: std::mem::replace(&mut self.run, next.run),
            settings: std::mem::replace(&mut self.settings, next.settings),
            given: std::mem::replace(&mut self.given, next.given),
        };
        let deeds = was.run.deeds();
        let goes_on = was.settings == self.settings && self.run.deeds().starts_with(deeds);
        if !(goes_on || deeds.is_empty()) || !was.run.branches().is_empty() {
            self.left.push(was);
            if self.left.len() > LEFT_MAX {
                self.left.remove(0);
            }
        }
        self.notice.clear();
        self.playing = false;
        self.event = None;
        self.cursor = self.run.now().0 * 1_000;
        if let Some((compare, values)) = beside {
            self.keep_beside(&compare, &values);
        }
    }

    /// Goes back to a run that another took the place of.
    pub(super) fn go_back(&mut self, place: &str) {
        if let Some(place) = place.parse().ok().filter(|place| *place < self.left.len()) {
            let left = self.left.remove(place);
            self.begin(left);
        }
    }

    /// Says why settings can't be played.
    pub(super) fn refuse(&mut self, problem: &SettingsError) {
        self.notice = problem.notice();
    }

    /// A new run from settings of which one may change.
    pub(super) fn begin_anew(&mut self, verb: &str, name: &str, value: &str) {
        let mut settings = self.settings.clone();
        match verb {
            // Another run takes another guess.
            "again" => (settings.seed, self.choice) = (settings.seed.wrapping_add(1), None),
            "new-seed" => settings.seed = settings.seed.wrapping_add(1),
            // A mission has settings of its own.
            "mission" => settings = Settings { scenario: Some(name.to_owned()), ..Settings::default() },
            "seed" => match value.parse().ok() {
                Some(seed) => settings.seed = seed,
                None => return self.say("The seed must be an integer from 0 to 18446744073709551615."),
            },
            "scenario" => settings.scenario = Some(value.to_owned()),
            "option" => {
                let Some(spec) = self.figure.options().iter().find(|spec| spec.name == name) else { return };
                let value = match spec.kind {
                    OptionKind::Integer { .. } => match value.parse::<i64>().ok() {
                        Some(number) => Value::Integer(number),
                        None => Value::Text(value.to_owned()),
                    },
                    OptionKind::Flag { .. } => Value::Flag(value == "true"),
                    OptionKind::Choice { .. } => Value::Text(value.to_owned()),
                };
                settings.options.retain(|(key, _)| key != name);
                settings.options.push((name.to_owned(), value));
            }
            _ => {}
        }
        self.reopen(settings);
    }
}
