//! Replaces the current run with another, and keeps earlier runs so that the reader can return to them.

use std::mem::replace;

use super::challenge::Suggestion;
use super::command::Open;
use super::compare::Comparison;
use super::mode::{self, FreePlay, Mission, Mode, Showcase};
use super::playback::Playback;
use super::{PageRequest, Player, Selection};
use crate::figure::{OptionKind, OptionLabel, Settings, SettingsError, Value};
use crate::lesson::Solution;
use crate::run::DemoRun;
use crate::sim::{Intervention, Partition, Tick};

/// The maximum number of earlier runs to keep.
const EARLIER_RUNS_MAX: usize = 4;

/// A run and its settings, stored so that the player can switch to it.
pub(super) struct StoredRun {
    pub(super) run: DemoRun,
    settings: Settings,
    mode: Box<dyn Mode>,
    /// The suggestion that ended with the run.
    suggestion: Option<Suggestion>,
    /// Whether changing the main option replaced the run, so that Undo returns to it.
    is_undoable: bool,
}

/// Whether the reader has acted in a run. Entering free play is not an action.
pub(super) fn has_actions(run: &DemoRun) -> bool {
    run.interventions().iter().any(|action| action.what != Intervention::TakeOver)
}

impl Player {
    /// Executes a command that restarts the run or opens another. `value` is the text of the command's form field.
    pub(super) fn open(&mut self, open: Open<'_>, value: &str) -> PageRequest {
        if matches!(open, Open::Scenario | Open::GuidedRun | Open::FreePlay | Open::Mission(_)) {
            self.leave_suggestion();
        }

        let seeded = |seed| Settings { seed, ..self.settings.clone() };
        let next_seed = self.settings.seed.wrapping_add(1);
        match open {
            Open::Reset => self.restart(self.settings.clone()),
            Open::NewSeed => self.restart(seeded(next_seed)),
            Open::Again => {
                self.reopen(seeded(next_seed));
                self.mode.choose(&self.run, None);
            }
            Open::Seed => match value.parse() {
                Ok(seed) => self.restart(seeded(seed)),
                Err(_) => self.say("The seed must be an integer from 0 to 18446744073709551615."),
            },
            Open::Scenario => _ = self.reopen(self.settings.with_scenario(value)),
            Open::Option(name) => self.restart(self.settings_with(name, value)),
            Open::Vary(name) => self.vary(self.settings_with(name, value)),
            // Start from the default settings, because a mission defines its own option values.
            Open::Mission(id) => _ = self.reopen(Settings::default().with_scenario(id)),
            Open::Solution => self.show_solution(),
            Open::Suggestion => self.try_suggestion(),
            Open::FreePlay if self.mode.example().is_some() && self.run.is_own() => {
                self.leave_example();
                self.resume();
            }
            Open::FreePlay => self.enter_free_play_with(self.figure.free_play_options(self.run.values())),
            Open::StartOver if self.run.mission().is_some() => self.restart(self.settings.clone()),
            Open::RestartFreePlay | Open::StartOver => _ = self.restart_free_play(self.automatic_settings()),
            Open::GuidedRun => {
                self.comparison = None;
                self.input.selection = Selection::None;
                self.open_authors_run();
            }
            Open::Import => self.import(value),
            Open::EarlierRun(index) if index < self.earlier_runs.len() => self.return_to(index),
            Open::EarlierRun(_) => {}
        }

        if matches!(open, Open::Mission(_) | Open::Solution) { PageRequest::Look } else { PageRequest::None }
    }

    /// Opens the page's saved run or script, or else the guided run.
    pub(super) fn open_authors_run(&mut self) {
        if let Some(state) = self.page.saved_run.clone() {
            self.open_saved_run(&state);
        } else if let Some(example) = self.page.example.clone() {
            self.reopen(example.settings.clone());
            self.start_example(example);
        } else {
            self.reopen(self.guided_settings());
            if let Some(text) = &self.page.comparison
                && self.settings.scenario == self.page.settings.scenario
            {
                self.comparison = Comparison::read(self.figure, &self.settings, text).ok();
            }
        }
    }

    /// The current settings, without manual elections.
    pub(super) fn automatic_settings(&self) -> Settings {
        match self.figure.free_play() {
            Some(scenario) if self.run.has_manual_elections() => self.settings.with_scenario(scenario),
            _ => self.settings.clone(),
        }
    }

    /// Returns the current settings with the option `name` set to `value`, the text of its form field.
    fn settings_with(&self, name: &str, value: &str) -> Settings {
        let kind = self.figure.options().iter().find(|spec| spec.name == name).map(|spec| spec.kind);
        let value = match (kind, value.parse()) {
            (Some(OptionKind::Integer { .. }), Ok(number)) => Value::Integer(number),
            (Some(OptionKind::Flag { .. }), _) => Value::Flag(value == "true"),
            _ => Value::Text(value.to_owned()),
        };
        self.settings.with_option(name, value)
    }

    /// Starts free play in the demo's scenario for it, or else at the opening of the current scenario. The options that
    /// the page or the reader chose carry over, and so does the main option unless it is a rule. Those of a mission
    /// don't.
    pub(super) fn enter_free_play(&mut self) {
        self.enter_free_play_with(&[]);
    }

    /// Starts free play with the current settings, or with the defaults after a mission. The scenario is the demo's one
    /// for free play or manual elections, if it accepts those settings.
    ///
    /// The main option and the `kept` options keep their values in that scenario, unless they are rules or come from a
    /// mission. Links and scripts pass no `kept` options, because that would change published runs.
    fn enter_free_play_with(&mut self, kept: &[&str]) {
        let is_mission = self.run.mission().is_some();
        let guided = if is_mission { Settings::default() } else { self.settings.clone() };
        let manual = if self.run.has_manual_elections() { self.figure.manual_scenario() } else { None };

        let free_play = manual.or(self.figure.free_play()).map(|scenario| {
            let mut settings = guided.with_scenario(scenario);
            for spec in self.figure.options() {
                let is_kept = Some(spec.name) == self.figure.main_option() || kept.contains(&spec.name);
                // A guided run may disable a rule to show its purpose, but free play opens with a correct protocol.
                if is_kept && !is_mission && !spec.is_rule() {
                    settings =
                        settings.with_option(spec.name, spec.kind.value(self.run.values().get(spec.name)));
                }
            }
            settings
        });

        let playable = free_play.filter(|settings| self.figure.validate(settings).is_ok());
        if self.reopen(playable.unwrap_or_else(|| guided.clone())) {
            self.take_over(Box::new(FreePlay { guided: Some(guided) }), false);
        }
    }

    /// Continues the current run as free play.
    #[cfg(all(feature = "tools", not(target_arch = "wasm32")))]
    pub(crate) fn continue_freely(&mut self) {
        self.take_over(Box::new(FreePlay { guided: Some(self.settings.clone()) }), false);
        self.synchronize();
    }

    /// Restarts free play from the opening. If the scenario in `settings` rejects the options, uses the first
    /// scenario that accepts them and isn't superseded. If there is none, shows why `settings` were rejected and
    /// returns `false`.
    fn restart_free_play(&mut self, settings: Settings) -> bool {
        let superseded = self.figure.superseded_runs();
        let others = self.figure.scenarios().into_iter().filter(|other| !superseded.contains(&other.id));
        let others = others.map(|other| settings.with_scenario(other.id));
        let mut candidates = [settings.clone()].into_iter().chain(others);
        let playable = candidates.find(|candidate| self.figure.validate(candidate).is_ok());

        let guided = Some(self.guided_settings());
        let is_paused = self.playback.is_paused;
        let is_open = self.reopen(playable.unwrap_or(settings));
        if is_open {
            self.take_over(Box::new(FreePlay { guided }), is_paused);
        }
        is_open
    }

    /// Cancels the scenario's cues, and lets the cluster run in this mode.
    fn take_over(&mut self, mode: Box<dyn Mode>, is_paused: bool) {
        self.run.intervene(Tick(self.playback.cursor / 1_000), Intervention::TakeOver);
        self.mode = mode;
        self.input.selection = Selection::None;
        self.playback.is_paused = is_paused;
        self.resume();
    }

    pub(super) fn start_showcase(&mut self) {
        self.set_showcase(true);
        self.take_over(Box::new(Showcase), false);
    }

    /// The settings of the guided run that the reader came from. A link to free play names none, so the page's settings
    /// apply, or the defaults if the page itself shows a mission or free play.
    fn guided_settings(&self) -> Settings {
        let is_free_play = |settings: &Settings| {
            settings.scenario.is_some()
                && [self.figure.free_play(), self.figure.manual_scenario()]
                    .contains(&settings.scenario.as_deref())
        };

        let page_settings = &self.page.settings;
        let latest = self.mode.guided_settings().unwrap_or(&self.settings);
        let only_page_has_scenario = latest.scenario.is_none() && page_settings.scenario.is_some();
        if !is_free_play(latest) && !only_page_has_scenario {
            return latest.clone();
        }

        let is_mission = self
            .figure
            .missions()
            .iter()
            .any(|mission| Some(mission.id) == page_settings.scenario.as_deref());
        if is_mission || is_free_play(page_settings) { Settings::default() } else { page_settings.clone() }
    }

    /// Restarts free play with another value of its main option. If the reader had acted, Undo returns to that run.
    fn vary(&mut self, settings: Settings) {
        let had_actions = has_actions(&self.run);
        if self.restart_free_play(settings) && had_actions {
            if let Some(earlier) = self.earlier_runs.last_mut() {
                earlier.is_undoable = true;
            }
            self.say("The new value restarted the run. Undo brings your run back.");
        }
    }

    /// The index of the earlier run that Undo returns to, once the current run has no actions left.
    pub(super) fn run_before_option_change(&self) -> Option<usize> {
        let index = self.earlier_runs.iter().rposition(|earlier| earlier.is_undoable)?;
        if self.is_free() && !has_actions(&self.run) { Some(index) } else { None }
    }

    pub(super) fn return_to(&mut self, index: usize) {
        let StoredRun { run, settings, mode, suggestion, .. } = self.earlier_runs.remove(index);
        self.begin(run, settings);
        self.page.suggestion = suggestion;
        self.mode = mode;
    }

    /// Plays the mission's solution, or explains why there is none.
    fn show_solution(&mut self) {
        let Some(mission) = self.run.mission() else { return };
        let mode = Mission::of_link(&self.mode.link_fields(), true);

        if let Solution::Run(state) = mission.solution {
            let version = self.figure.version();
            let comparison = self.comparison_field();
            if self.open_link(&format!("scenario={};v={version}{comparison};{state}", mission.id)).is_none() {
                return;
            }

            self.run.seek(self.run.opening());
            self.playback.cursor = self.opening_cursor();
            self.input.selection = Selection::None;
            self.playback.is_playing = true;
        }
        self.mode = mode;
    }

    /// Restarts with these settings, staying in free play if the player is in that mode. An experiment plays at once.
    fn restart(&mut self, settings: Settings) {
        if self.mode.guided_settings().is_some() {
            self.restart_free_play(settings);
        } else if self.experiment().is_some() {
            self.replay_with(settings);
        } else {
            self.reopen(settings);
        }
    }

    /// Opens a new run. Returns `false`, and shows a notice, if the settings are invalid.
    pub(super) fn reopen(&mut self, settings: Settings) -> bool {
        let Ok(run) = self.figure.open(&settings).inspect_err(|problem| self.refuse(problem)) else {
            return false;
        };
        self.begin(run, settings);
        self.playback.cursor = self.opening_cursor();
        true
    }

    /// Makes `run` the current run, and resets the playback and input state. Every switch to another run uses this
    /// method.
    pub(super) fn begin(&mut self, run: DemoRun, settings: Settings) {
        let suggestion = self.end_suggestion_before(&run, &settings);
        let comparison = self.comparison.take().map(|comparison| (comparison, self.run.values().clone()));
        let mode = match self.mode.restarted() {
            Some(mode) if self.run.scenario() == run.scenario() => mode,
            _ => mode::initial(&run),
        };
        if self.run.roster() != run.roster() {
            self.input.groups = Partition::default();
        }

        let previous = StoredRun {
            run: replace(&mut self.run, run),
            settings: replace(&mut self.settings, settings),
            mode: replace(&mut self.mode, mode),
            suggestion,
            is_undoable: false,
        };
        self.store(previous);

        self.outline.take();
        self.page.notice.clear();
        if let Selection::Message(_) = self.input.selection {
            self.input.selection = Selection::None;
        }
        self.input.tool = None;
        self.input.event = None;
        self.input.menu = None;
        self.input.undo_points.clear();
        self.playback = Playback { speed: self.playback.speed, ..Playback::new(self.figure, &self.run) };

        if let Some((comparison, values)) = comparison {
            self.carry_over_comparison(&comparison, &values);
        }
    }

    /// Adds a replaced run to the list of earlier runs if it has branches, or actions that the current run doesn't
    /// continue. Showcases and examples are never stored. A full list drops its oldest run.
    fn store(&mut self, previous: StoredRun) {
        if previous.run.is_showcase || previous.mode.example().is_some() {
            return;
        }

        let actions = previous.run.interventions();
        let is_continued =
            previous.settings == self.settings && self.run.interventions().starts_with(actions);
        let would_lose_actions = !is_continued && has_actions(&previous.run);
        if would_lose_actions || !previous.run.branches().is_empty() {
            self.earlier_runs.push(previous);
            if self.earlier_runs.len() > EARLIER_RUNS_MAX {
                self.earlier_runs.remove(0);
            }
        }
    }

    /// Shows a notice that explains why the settings are invalid.
    pub(super) fn refuse(&mut self, problem: &SettingsError) {
        self.page.notice = self.unmet_requirement(problem).unwrap_or_else(|| problem.notice());
    }

    /// Rewrites a scenario's refusal of an option with the title and the labels that readers see. Returns `None` for
    /// any other error.
    ///
    /// This parses the text of `Values::check_requirements`, because the error arrives through the public `Figure`
    /// trait, and a new field in [`SettingsError`] would break code that constructs one.
    fn unmet_requirement(&self, problem: &SettingsError) -> Option<String> {
        let (id, _) = problem.message.strip_prefix('`')?.split_once("` can't be played")?;
        let scenario = self.figure.scenarios().iter().find(|run| run.id == id).map(|run| run.title);
        let title =
            scenario.or_else(|| Some(self.figure.missions().iter().find(|run| run.id == id)?.title))?;

        // Keep the text after “can't”, and replace the option's values and then its name with their labels.
        let key = &problem.key;
        let mut rest = problem.notice().split_once(" can't")?.1.to_owned();
        match self.figure.options().iter().find(|spec| spec.name == key)?.kind {
            OptionKind::Choice { values } => {
                for (index, value) in values.iter().enumerate() {
                    let label = OptionLabel::of_choice(self.figure.labels(), key, index);
                    rest = rest.replace(&format!("\"{value}\""), label.unwrap_or(value));
                }
            }
            OptionKind::Flag { .. } => rest = rest.replace("= true", "= on").replace("= false", "= off"),
            OptionKind::Integer { .. } => {}
        }

        let rest = rest.replace(&format!("{key} ="), &format!("“{}” set to", self.label(key)));
        Some(format!("“{title}” can't{rest}"))
    }
}
