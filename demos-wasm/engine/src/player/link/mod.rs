//! Share links, which have the form `#demo:ELEMENT:STATE`. `Link` is the state of a simulation's link.
//!
//! The *state* is a list of fields, separated by semicolons. It has only characters that need no escaping in a URL.

mod actions;
mod fragment;
mod legacy;
mod replay;
mod saved;
mod switches;
mod tally;
mod trace;

pub(crate) use actions::{follows_directly, is_too_long};
pub use fragment::{Fragment, fragments_in};
pub use replay::Replay;
pub(crate) use replay::{Refusal, Replayed, end_of, fingerprint};
pub use saved::{LinkError, SavedRun, run_of_link, saved_run};
pub(crate) use switches::SwitchChange;
pub(crate) use tally::{Tally, matches_solution};
pub use trace::trace;
pub(crate) use trace::{export_heading, marked_trace};

use std::fmt;

use crate::figure::{Figure, OptionSpec, Settings, SettingsError, Value};
use crate::lesson::Solution;
use crate::run::DemoRun;
use crate::sim::TimedIntervention;
use crate::time::SimTime;
use actions::{actions_text, parse_actions};

/// Marks a link to a mission whose solution the sender has asked for. Editors use it too.
pub(crate) const SOLUTION_FLAG: &str = "shown";

/// What a link to a simulation holds. Each comment begins with the name of the field.
#[derive(Clone, Default)]
pub(crate) struct Link {
    /// `seed`, `scenario`, and any field that isn't listed here, which is an option.
    pub(crate) settings: Settings,
    /// `beside`: the option and value of a comparison, as [`parse_comparison`] reads them.
    pub(crate) comparison: Option<String>,
    /// `v`: the demo's version. The oldest links have none.
    pub(crate) version: Option<u32>,
    /// `fp`: the run's [`fingerprint`].
    pub(crate) fingerprint: Option<String>,
    /// `None` in a link to the opening of a scenario, which has the same meaning in every version.
    pub(crate) recording: Option<Recording>,
    /// `found`: whether the run is a counterexample that a search has found.
    pub(crate) is_counterexample: bool,
    /// [`SOLUTION_FLAG`]: whether the sender has asked for the mission's solution.
    pub(crate) is_solution_shown: bool,
    /// `try`: whether the reader is following the scenario's suggestion.
    pub(crate) follows_suggestion: bool,
    /// `free`: whether the run is free play.
    pub(crate) is_free_play: bool,
    /// `beat`: a challenger's score in a mission.
    pub(crate) rival: Option<Tally>,
}

/// What the sender of a link did, and how far they had played.
#[derive(Clone, Default)]
pub(crate) struct Recording {
    /// `at`: the number of steps taken. `None` selects the opening.
    pub(crate) position: Option<usize>,
    /// `t`: the time shown, in microseconds. Zero selects the time of the last step.
    pub(crate) time: SimTime,
    /// `do`: the interventions.
    pub(crate) interventions: Vec<TimedIntervention>,
    /// The interventions that begin an action of the reader, although they look like part of the previous one. `do` marks them
    /// by repeating the time.
    pub(crate) action_starts: Vec<TimedIntervention>,
    /// `off`: the changes of the online switches, by ascending step.
    pub(crate) switches: Vec<SwitchChange>,
    /// Whether `do` has an intervention that can't be read.
    pub(crate) is_damaged: bool,
}

impl Link {
    /// Parses the state of a link. Its settings aren't checked until it is [replayed](Link::replay).
    pub(crate) fn parse(state: &str) -> Self {
        let has_recording = ["at", "t", "do"].into_iter().any(|name| field(state, name).is_some());
        Self {
            settings: parse_settings(state),
            comparison: field(state, "beside").map(str::to_owned),
            // An unreadable version counts as 0.
            version: field(state, "v").map(|text| text.parse().unwrap_or(0)),
            fingerprint: field(state, "fp").map(str::to_owned),
            recording: if has_recording { Some(Recording::parse(state)) } else { None },
            is_counterexample: has_flag(state, "found"),
            is_solution_shown: has_flag(state, SOLUTION_FLAG),
            follows_suggestion: has_flag(state, "try"),
            is_free_play: has_flag(state, "free"),
            rival: field(state, "beat").and_then(Tally::read),
        }
    }

    /// The solution of a run's mission. `None` if there is no mission, or if it is impossible.
    pub(crate) fn to_solution(run: &DemoRun) -> Option<Self> {
        let mission = run.mission()?;
        let Solution::Run(state) = mission.solution else { return None };
        let mut link = Self::parse(state);
        link.settings.scenario = Some(mission.id.to_owned());
        Some(link)
    }

    pub(crate) fn time(&self) -> SimTime {
        self.recording.as_ref().map_or(SimTime::ZERO, |recording| recording.time)
    }
}

impl Recording {
    fn parse(state: &str) -> Self {
        let written = field(state, "do").unwrap_or_default();
        let mut action_starts = Vec::new();
        let interventions = parse_actions(written, &mut action_starts);
        let written_count = written.split(',').filter(|action| !action.is_empty()).count();
        Self {
            position: field(state, "at").and_then(|text| text.parse().ok()),
            time: SimTime::from_micros(field(state, "t").and_then(|text| text.parse().ok()).unwrap_or(0)),
            switches: state
                .split(';')
                .filter_map(|field| SwitchChange::parse(field, &interventions))
                .collect(),
            is_damaged: interventions.len() < written_count,
            interventions,
            action_starts,
        }
    }
}

/// Writes the state that [`Link::parse`] reads.
impl fmt::Display for Link {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&settings_text(&self.settings))?;
        if let Some(comparison) = &self.comparison {
            write!(formatter, ";beside={comparison}")?;
        }
        if let Some(scenario) = &self.settings.scenario {
            write!(formatter, ";scenario={scenario}")?;
        }
        if let Some(version) = self.version {
            write!(formatter, ";v={version}")?;
        }

        // The fingerprint comes before the actions, so that a truncated link can be detected.
        if let Some(fingerprint) = &self.fingerprint {
            write!(formatter, ";fp={fingerprint}")?;
        }
        if let Some(recording) = &self.recording {
            for change in &recording.switches {
                change.fmt(formatter)?;
            }
            if let Some(position) = recording.position {
                write!(formatter, ";at={position};t={}", recording.time.micros())?;
            }
            if !recording.interventions.is_empty() {
                write!(
                    formatter,
                    ";do={}",
                    actions_text(&recording.interventions, &recording.action_starts)
                )?;
            }
        }

        for (is_set, flag) in [
            (self.is_counterexample, "found"),
            (self.is_solution_shown, SOLUTION_FLAG),
            (self.follows_suggestion, "try"),
            (self.is_free_play, "free"),
        ] {
            if is_set {
                write!(formatter, ";{flag}")?;
            }
        }
        if let Some(rival) = self.rival {
            write!(formatter, ";beat={}", rival.code())?;
        }
        Ok(())
    }
}

/// The interventions that solve a run's mission. Empty if there is no mission or no solution.
pub(crate) fn solution(run: &DemoRun) -> Vec<TimedIntervention> {
    match Link::to_solution(run) {
        Some(Link { recording: Some(recording), .. }) => recording.interventions,
        _ => Vec::new(),
    }
}

/// Parses the option that a comparison varies, and its value in the second run, as in `nodes:3`.
pub(crate) fn parse_comparison(
    figure: &dyn Figure,
    text: &str,
) -> Result<(&'static OptionSpec, Value), SettingsError> {
    let Some((name, value)) = text.split_once(':') else {
        return Err(SettingsError::new(
            "beside",
            format!("the comparison `beside={text}` is missing a value"),
            Some("specify an option and its value, such as `beside=nodes:3`".to_owned()),
        ));
    };
    Ok((find_option(figure, name)?, parse_value(value)))
}

pub(crate) fn find_option(figure: &dyn Figure, name: &str) -> Result<&'static OptionSpec, SettingsError> {
    let option = figure.options().iter().find(|spec| spec.name == name);
    option.ok_or_else(|| SettingsError::no_option(name, figure.options()))
}

/// Parses settings such as `seed=7;nodes=5;scenario=split-vote` from an element's `data-settings` or a shared link.
/// An invalid seed is 0, and a field without a value is skipped. [`Figure::validate`] reports any other mistake.
pub fn parse_settings(text: &str) -> Settings {
    let mut settings = Settings::default();
    for (key, value) in text.split(';').filter_map(|part| part.split_once('=')) {
        match key {
            "seed" => settings.seed = value.parse().unwrap_or(0),
            "scenario" => settings.scenario = Some(value.to_owned()),
            // These describe the run rather than its settings; see `Link`.
            "v" | "fp" | "at" | "t" | "do" | "beat" | "beside" => {}
            _ => settings.options.push((key.to_owned(), parse_value(value))),
        }
    }
    settings
}

/// Returns the settings with every rule enabled, and with any other options that the demo's invariants require.
pub fn safe_settings(figure: &dyn Figure, settings: &Settings) -> Settings {
    let rules = figure.options().iter().filter(|option| option.is_rule());
    let mut settings = settings.clone();
    settings.options.extend(rules.map(|rule| (rule.name.to_owned(), Value::Flag(true))));
    let needed = figure.sound().iter().map(|(name, value)| ((*name).to_owned(), parse_value(value)));
    settings.options.extend(needed);
    settings
}

pub(crate) fn parse_value(text: &str) -> Value {
    match (text, text.parse::<i64>().ok()) {
        ("true", _) => Value::Flag(true),
        ("false", _) => Value::Flag(false),
        (_, Some(number)) => Value::Integer(number),
        (_, None) => Value::Text(text.to_owned()),
    }
}

/// Formats the seed and the explicitly set options, such as `seed=7;nodes=5`.
pub(crate) fn settings_text(settings: &Settings) -> String {
    let mut text = format!("seed={}", settings.seed);
    for (name, value) in &settings.options {
        text.push_str(&format!(";{name}={value}"));
    }
    text
}

/// Returns the value of the field `name` in a link's `;`-separated list of fields.
pub(crate) fn field<'state>(state: &'state str, name: &str) -> Option<&'state str> {
    state.split(';').find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
}

/// Whether a link has this field without a value.
pub(crate) fn has_flag(state: &str, name: &str) -> bool {
    state.split(';').any(|field| field == name)
}
