//! The one place where a build asks for a module that may have to be compiled.
//!
//! Most builds wait for the compiler. The development server compiles in the background instead, continues with the
//! previous module if there is one, and builds again when the job ends.

use std::any::Any;
use std::collections::BTreeMap;
use std::panic::{self, AssertUnwindSafe};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;
use std::{fmt, thread};

use super::process_group::{self, ProcessGroup};
use crate::base::caching::hash::Key;
use crate::{Diagnostic, Error, Progress};

/// Something to compile.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Job {
    /// All the built-in families that the site needs.
    Demos,
    Simulator,
    Pack(String),
    Widget(String),
}

impl fmt::Display for Job {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Demos => write!(formatter, "the demos"),
            Self::Simulator => write!(formatter, "the simulator for exercises"),
            Self::Pack(name) => write!(formatter, "the pack `{name}`"),
            Self::Widget(name) => write!(formatter, "the widget `{name}`"),
        }
    }
}

/// A message from a background job.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Report {
    Note(String),
    Ended { job: Job, start: Instant },
}

/// The reason why a build didn't get a current module.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Delay {
    Compiling,
    Failed(String),
}

/// A value, or the errors in an author's crate.
pub(super) type CrateResult<T> = Result<T, Vec<Diagnostic>>;

/// Runs jobs. By default, it waits for each one.
#[derive(Clone, Default)]
pub(crate) struct Jobs(Option<Arc<Background>>);

impl fmt::Debug for Jobs {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Jobs").field(&self.delays()).finish()
    }
}

struct Background {
    state: Mutex<State>,
    report: Box<dyn Fn(Report) + Send + Sync>,
}

#[derive(Default)]
struct State {
    slots: BTreeMap<Job, Slot>,
    /// The modules that the current build has asked for, and that are not ready.
    delays: BTreeMap<Job, Delay>,
    /// Whether one of those modules has no previous version either.
    lacks_module: bool,
    /// The built-in families that the current build needs, and that have no previous version either.
    missing_families: Vec<&'static str>,
}

#[derive(Default)]
struct Slot {
    /// The inputs that a build last asked for, which `status` refers to.
    inputs: Key,
    status: Status,
    /// The last successful result, which may be for earlier inputs.
    module: Option<Box<dyn Any + Send>>,
    /// The tools of the latest run.
    compilers: Arc<ProcessGroup>,
}

#[derive(Default)]
enum Status {
    #[default]
    NotStarted,
    Running,
    /// Still running, but the inputs have changed, so the result will be discarded.
    Outdated,
    Ready,
    Failed(String),
    HasErrors(Vec<Diagnostic>),
}

impl Slot {
    fn is_running(&self) -> bool {
        matches!(self.status, Status::Running | Status::Outdated)
    }

    fn finish<T: Send + 'static>(&mut self, result: Result<CrateResult<T>, Error>) {
        self.status = match result {
            _ if matches!(self.status, Status::Outdated) => Status::NotStarted,
            Ok(Ok(module)) => {
                self.module = Some(Box::new(module));
                Status::Ready
            }
            Ok(Err(errors)) => Status::HasErrors(errors),
            Err(error) => Status::Failed(error.to_string()),
        };
    }
}

impl Jobs {
    /// Creates a runner that never waits. `report` is called on the jobs' threads.
    pub(crate) fn in_background(report: impl Fn(Report) + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(Background { state: Mutex::default(), report: Box::new(report) })))
    }

    pub(crate) fn are_in_background(&self) -> bool {
        self.0.is_some()
    }

    /// Returns the module for `inputs`, from `cached` or else from `compile`. While a background job is running or has
    /// failed, returns its previous module, if any.
    pub(super) fn crate_module<T: Clone + Send + 'static>(
        &self,
        job: Job,
        inputs: Key,
        progress: &dyn Progress,
        cached: impl FnOnce() -> Option<T>,
        compile: impl FnOnce(&dyn Progress) -> Result<CrateResult<T>, Error> + Send + 'static,
    ) -> Result<CrateResult<Option<T>>, Error> {
        let Some(background) = &self.0 else {
            return match cached() {
                Some(module) => Ok(Ok(Some(module))),
                None => Ok(compile(progress)?.map(Some)),
            };
        };
        let State { slots, delays, lacks_module, .. } = &mut *background.state();

        // Readers reach a demo before they run an exercise, so the demos get every core first.
        let is_queued = job == Job::Simulator && slots.get(&Job::Demos).is_some_and(Slot::is_running);
        let slot = slots.entry(job.clone()).or_default();
        if slot.inputs != inputs {
            slot.inputs = inputs;
            slot.status = if slot.is_running() { Status::Outdated } else { Status::NotStarted };
        }

        if matches!(slot.status, Status::NotStarted) {
            if let Some(module) = cached() {
                slot.finish(Ok(Ok(module)));
            } else if !is_queued {
                slot.status = Status::Running;
                slot.compilers = Arc::default();
                Arc::clone(background).start(job.clone(), Arc::clone(&slot.compilers), compile);
            }
        }

        match &slot.status {
            Status::Ready => {}
            Status::HasErrors(errors) => return Ok(Err(errors.clone())),
            Status::Failed(reason) => {
                delays.insert(job, Delay::Failed(reason.clone()));
            }
            Status::NotStarted | Status::Running | Status::Outdated => {
                delays.insert(job, Delay::Compiling);
            }
        }
        *lacks_module |= slot.module.is_none();
        Ok(Ok(slot.module.as_ref().and_then(|module| module.downcast_ref::<T>()).cloned()))
    }

    /// Like [`Jobs::crate_module`], for a built-in module, whose errors are not diagnostics.
    pub(super) fn module<T: Clone + Send + 'static>(
        &self,
        job: Job,
        inputs: Key,
        progress: &dyn Progress,
        cached: impl FnOnce() -> Option<T>,
        compile: impl FnOnce(&dyn Progress) -> Result<T, Error> + Send + 'static,
    ) -> Result<Option<T>, Error> {
        let module =
            self.crate_module(job, inputs, progress, cached, |progress| compile(progress).map(Ok))?;
        Ok(module.unwrap_or_default())
    }

    /// Gives a background job that has no previous module one to continue with.
    pub(super) fn set_previous<T: Send + 'static>(&self, job: Job, module: T) {
        if let Some(mut state) = self.state() {
            state.slots.entry(job).or_default().module.get_or_insert(Box::new(module));
        }
    }

    pub(super) fn set_missing_families(&self, families: Vec<&'static str>) {
        if let Some(mut state) = self.state() {
            state.lacks_module |= !families.is_empty();
            state.missing_families = families;
        }
    }

    /// Returns the built-in families that the latest build needed, but didn't get any version of.
    pub(crate) fn missing_families(&self) -> Vec<&'static str> {
        self.state().map(|state| state.missing_families.clone()).unwrap_or_default()
    }

    fn state(&self) -> Option<MutexGuard<'_, State>> {
        self.0.as_deref().map(Background::state)
    }

    /// Forgets which modules the previous build asked for.
    pub(crate) fn begin_build(&self) {
        if let Some(mut state) = self.state() {
            state.delays.clear();
            state.lacks_module = false;
            state.missing_families.clear();
        }
    }

    /// Lets the next build start the jobs that have failed.
    pub(crate) fn retry(&self) {
        let Some(mut state) = self.state() else { return };
        for slot in state.slots.values_mut() {
            if matches!(slot.status, Status::Failed(_) | Status::HasErrors(_)) {
                slot.status = Status::NotStarted;
            }
        }
    }

    /// Returns the jobs whose current modules the latest build didn't get.
    pub(crate) fn delays(&self) -> BTreeMap<Job, Delay> {
        self.state().map(|state| state.delays.clone()).unwrap_or_default()
    }

    /// Whether the latest build didn't even get a previous version of some module.
    pub(crate) fn lack_a_module(&self) -> bool {
        self.state().is_some_and(|state| state.lacks_module)
    }

    /// Ends the running compilers.
    pub(crate) fn stop(&self) {
        for slot in self.state().iter().flat_map(|state| state.slots.values()) {
            slot.compilers.end("the server has stopped".to_owned());
        }
    }
}

impl Background {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn start<T: Send + 'static>(
        self: Arc<Self>,
        job: Job,
        group: Arc<ProcessGroup>,
        compile: impl FnOnce(&dyn Progress) -> Result<CrateResult<T>, Error> + Send + 'static,
    ) {
        let start = Instant::now();
        thread::spawn(move || {
            let compile = || process_group::within(group, || compile(&*self));
            let result = panic::catch_unwind(AssertUnwindSafe(compile)).unwrap_or_else(|_| {
                Err(Error::Environment(format!("site-gen crashed while compiling {job}")))
            });

            self.state().slots.entry(job.clone()).or_default().finish(result);
            (self.report)(Report::Ended { job, start });
        });
    }
}

impl Progress for Background {
    fn stage(&self, name: &str) {
        self.note(&format!("{name} …"));
    }

    fn note(&self, text: &str) {
        (self.report)(Report::Note(text.to_owned()));
    }
}
