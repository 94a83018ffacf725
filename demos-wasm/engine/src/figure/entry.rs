//! A demo's entry in a registry, which hides the type of its protocol from the player.

use super::{Demo, Info};
use crate::demo_cluster::DemoCluster;
use crate::hint::Hint;
use crate::lesson::{FaultTool, Mission, MissionInfo, Pace, Question, Scenario, ScenarioInfo};
use crate::model::Model;
use crate::names::Names;
use crate::run::DemoRun;
use crate::scene::Color;
use crate::settings::{OptionLabel, OptionSpec, Settings, SettingsError, Values, names};
use crate::sim::{NodeId, Process};

/// A registry entry for a simulation, independent of its protocol type.
pub trait Figure: Sync {
    /// The demo's ID, title, summary and source.
    fn info(&self) -> Info;
    /// The version of the demo's behavior; see [`Demo::VERSION`].
    fn version(&self) -> u32;
    /// The demo's options.
    fn options(&self) -> &'static [OptionSpec];
    /// The labels of the options; see [`Demo::LABELS`].
    fn labels(&self) -> &'static [OptionLabel] {
        &[]
    }
    /// The actors' colors; see [`Demo::COLORS`].
    fn colors(&self) -> &'static [(NodeId, Color)] {
        &[]
    }
    /// The name of the option whose control appears in free play; see [`Demo::MAIN_OPTION`].
    fn main_option(&self) -> Option<&'static str> {
        None
    }
    /// The option that free play's Compare button varies; see [`Demo::compared_option`].
    fn compared_option(&self, _values: &Values) -> Option<&'static str> {
        None
    }
    /// The requests that have a button in free play; see [`Demo::MAIN_REQUESTS`].
    fn main_requests(&self) -> &'static [&'static str] {
        &[]
    }
    /// The faults that have a button in free play; see [`Demo::MAIN_FAULTS`].
    fn main_faults(&self) -> &'static [FaultTool] {
        FaultTool::DEFAULT
    }
    /// The guided runs that are not listed; see [`Demo::SUPERSEDED_RUNS`].
    fn superseded_runs(&self) -> &'static [&'static str] {
        &[]
    }
    /// The playback settings; see [`Demo::PACE`].
    fn pace(&self) -> Pace {
        Pace::NORMAL
    }
    /// Whether messages in flight are laid out as cards.
    fn cards(&self) -> bool;
    /// The display names of the nodes.
    fn names(&self) -> Names;
    /// The option values under which the invariants hold in every run; see [`Demo::SAFE_OPTIONS`].
    fn sound(&self) -> &'static [(&'static str, &'static str)];
    /// The bounded model for exhaustive search.
    fn model(&self) -> Model;
    /// Hints that guide a random search to the violations that the demo's rules prevent.
    fn hints(&self) -> &'static [Hint];
    /// The guided runs. The first is the default if the `demo` code block selects none.
    fn scenarios(&self) -> Vec<ScenarioInfo>;
    /// The ID of the scenario that free play starts from; see [`Demo::free_play`].
    fn free_play(&self) -> Option<&'static str> {
        None
    }
    /// The options that the Free play button keeps; see [`Demo::free_play_options`].
    #[doc(hidden)]
    fn free_play_options(&self, _values: &Values) -> &'static [&'static str] {
        &[]
    }
    /// The ID of the scenario with manual elections; see [`Demo::manual_scenario`].
    #[doc(hidden)]
    fn manual_scenario(&self) -> Option<&'static str> {
        None
    }
    /// The demo's missions. A `demo` code block or a link selects a mission in the same way as a scenario.
    fn missions(&self) -> Vec<MissionInfo>;
    /// Validates settings without running anything.
    ///
    /// # Errors
    /// Reports the first key that is unknown, out of range or of the wrong type.
    fn validate(&self, settings: &Settings) -> Result<(), SettingsError>;
    /// Starts a run, positioned at its scenario's opening state.
    ///
    /// # Errors
    /// The same as [`Figure::validate`].
    fn open(&self, settings: &Settings) -> Result<DemoRun, SettingsError>;
}

/// Turns a [`Demo`] into a registry entry.
#[derive(Debug)]
pub struct Entry<D: Demo>(std::marker::PhantomData<fn() -> D>);

impl<D: Demo> Entry<D> {
    /// The registry entry for `D`.
    pub const NEW: Self = Self(std::marker::PhantomData);
}

/// A scenario, its mission if it has one, and the values of all options.
type Prepared<P, W> = (&'static Scenario<P, W>, Option<&'static Mission<P, W>>, Values);

// The code below has as few type parameters as possible, so that demos with the same protocol share one instantiation.

fn prepare<P: Process, W>(
    demo: &'static str,
    specs: &'static [OptionSpec],
    scenarios: &'static [Scenario<P, W>],
    unlisted: [Option<&'static Scenario<P, W>>; 2],
    missions: &'static [Mission<P, W>],
    settings: &Settings,
) -> Result<Prepared<P, W>, SettingsError> {
    let id = settings.scenario.as_deref();
    let mission = missions.iter().find(|mission| Some(mission.start.id) == id);
    let guided = scenarios.iter().find(|scenario| id.is_none_or(|id| scenario.id == id));
    let unlisted = unlisted.into_iter().flatten().find(|scenario| Some(scenario.id) == id);
    let Some(scenario) = mission.map(|mission| &mission.start).or(guided).or(unlisted) else {
        let known = scenarios.iter().chain(missions.iter().map(|mission| &mission.start));
        return Err(SettingsError::no_scenario(demo, settings, names(known.map(|known| known.id))));
    };
    let values = Values::resolve(specs, scenario.options, &settings.options)?;
    values.check_requirements(specs, scenario.id, scenario.requires)?;
    Ok((scenario, mission, values))
}

impl<D: Demo> Entry<D> {
    fn prepare(settings: &Settings) -> Result<Prepared<D::Process, D::GhostState>, SettingsError> {
        let unlisted = [D::free_play(), D::manual_scenario(settings)];
        prepare(D::INFO.id, D::OPTIONS, D::scenarios(), unlisted, D::missions(), settings)
    }
}

impl<D: Demo> Figure for Entry<D> {
    fn info(&self) -> Info {
        D::INFO
    }

    fn version(&self) -> u32 {
        D::VERSION
    }

    fn options(&self) -> &'static [OptionSpec] {
        D::OPTIONS
    }

    fn labels(&self) -> &'static [OptionLabel] {
        D::LABELS
    }

    fn colors(&self) -> &'static [(NodeId, Color)] {
        D::COLORS
    }

    fn main_option(&self) -> Option<&'static str> {
        D::MAIN_OPTION
    }

    fn compared_option(&self, values: &Values) -> Option<&'static str> {
        D::compared_option(values)
    }

    fn main_requests(&self) -> &'static [&'static str] {
        D::MAIN_REQUESTS
    }

    fn main_faults(&self) -> &'static [FaultTool] {
        D::MAIN_FAULTS
    }

    fn superseded_runs(&self) -> &'static [&'static str] {
        D::SUPERSEDED_RUNS
    }

    fn pace(&self) -> Pace {
        D::PACE
    }

    fn cards(&self) -> bool {
        D::CARDS
    }

    fn names(&self) -> Names {
        Names(D::NAMES)
    }

    fn sound(&self) -> &'static [(&'static str, &'static str)] {
        D::SAFE_OPTIONS
    }

    fn model(&self) -> Model {
        D::MODEL
    }

    fn hints(&self) -> &'static [Hint] {
        D::HINTS
    }

    fn scenarios(&self) -> Vec<ScenarioInfo> {
        let info = |scenario: &Scenario<D::Process, D::GhostState>| ScenarioInfo {
            id: scenario.id,
            title: scenario.title,
            questions: scenario.questions.iter().map(Question::info).collect(),
        };
        D::scenarios().iter().map(info).collect()
    }

    fn free_play(&self) -> Option<&'static str> {
        D::free_play().map(|scenario| scenario.id)
    }

    fn free_play_options(&self, values: &Values) -> &'static [&'static str] {
        D::free_play_options(values)
    }

    fn manual_scenario(&self) -> Option<&'static str> {
        D::manual_scenario(&Settings::default()).map(|scenario| scenario.id)
    }

    fn missions(&self) -> Vec<MissionInfo> {
        D::missions().iter().map(Mission::info).collect()
    }

    fn validate(&self, settings: &Settings) -> Result<(), SettingsError> {
        Self::prepare(settings).map(|_| ())
    }

    fn open(&self, settings: &Settings) -> Result<DemoRun, SettingsError> {
        let (scenario, mission, values) = Self::prepare(settings)?;
        let demo = D::new(&values);
        let links = demo.links();
        let cluster = DemoCluster::new(demo, values, scenario, mission);
        Ok(DemoRun::new(Box::new(cluster), links, settings.seed))
    }
}
