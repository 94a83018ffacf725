//! The result of a run or a search, as the host reads it.

use std::collections::BTreeMap;

use serde::Serialize;

use super::verdict;
use crate::model;
use crate::model::program::CodeError;
use crate::search::{Finding, Search, Status};
use crate::simulation::Simulation;
use crate::simulation::link;
use crate::simulation::properties::Failure;

#[derive(Clone, Default, Serialize)]
pub(crate) struct Outcome {
    pub(crate) status: &'static str,
    pub(crate) message: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) column: Option<u32>,
    /// The number of schedules that were played.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) tried: Option<u64>,
    /// The run to show, encoded as the state string of a shared link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<String>,
    /// A sentence that precedes the verdict of a shared run that may have changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) notice: Option<&'static str>,
    pub(crate) tests: Vec<TestOutcome>,
}

#[derive(Clone, Serialize)]
pub(crate) struct TestOutcome {
    name: &'static str,
    group: &'static str,
    points: f64,
    status: Status,
    tried: u64,
    total: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    scripted: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    run: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct Progress {
    phase: &'static str,
    tried: u64,
    total: u64,
    steps: u64,
    tests: Vec<TestOutcome>,
}

/// A search, with a description of what it has found so far.
pub(crate) struct Check {
    search: Search,
    /// The outcome of each finished test that didn't pass, by its index in the search's results.
    findings: BTreeMap<usize, Outcome>,
}

impl Check {
    pub(crate) fn new(search: Search) -> Self {
        Self { search, findings: BTreeMap::new() }
    }

    /// Takes up to `count` steps.
    pub(crate) fn advance(&mut self, count: u64) -> Progress {
        let search = &mut self.search;
        search.advance(count);
        for (index, result) in search.results.iter().enumerate() {
            if let Some(finding) = result.finding.as_ref().filter(|_| result.status != Status::Running) {
                self.findings.entry(index).or_insert_with(|| match finding {
                    Finding::Run(run) => Outcome::linked(run),
                    Finding::Error(error) => Outcome::error(error.clone()),
                });
            }
        }
        let phase = match (search.is_over(), search.is_shrinking()) {
            (true, _) => "done",
            (false, true) => "shrinking",
            (false, false) => "searching",
        };
        let total = search.results.iter().map(|result| result.total).sum();
        Progress { phase, tried: search.tried(), total, steps: search.steps, tests: self.tests() }
    }

    /// The result, once the search is over.
    pub(crate) fn outcome(&self) -> Option<Outcome> {
        let search = Some(&self.search).filter(|search| search.is_over())?;
        let finding = search.failure.map_or(self.findings.values().next(), |index| self.findings.get(&index));
        let outcome = match finding {
            Some(finding) => finding.clone(),
            None if search.is_check() => Outcome {
                run: search.fault_free.as_ref().map(link::encode),
                ..Outcome::passed(search.tried())
            },
            None => Outcome::linked(search.fault_free.as_ref()?),
        };
        let tests = if search.is_check() { self.tests() } else { Vec::new() };
        Some(Outcome { tried: Some(search.tried()), tests, ..outcome })
    }

    fn tests(&self) -> Vec<TestOutcome> {
        let tests = self.search.results.iter().enumerate().map(|(index, result)| TestOutcome {
            name: result.name,
            group: &result.test.group,
            points: result.test.points,
            status: result.status,
            tried: result.tried,
            total: result.total,
            scripted: result.scripted,
            message: self.findings.get(&index).map(|outcome| outcome.message.clone()),
            run: self.findings.get(&index).and_then(|outcome| outcome.run.clone()),
        });
        tests.collect()
    }
}

impl Outcome {
    pub(crate) fn error(error: CodeError) -> Self {
        let message = format!("{}.", error.with_function());
        Self { status: "error", message, line: error.line, column: error.column, ..Self::default() }
    }

    fn passed(schedules: u64) -> Self {
        let message = format!(
            "Your code passed {schedules} schedules with random requests and faults. That is good evidence, but not a proof."
        );
        Self { status: "passed", message, ..Self::default() }
    }

    fn linked(run: &Simulation) -> Self {
        Self { run: Some(link::encode(run)), ..Self::of(run) }
    }

    pub(crate) fn of(run: &Simulation) -> Self {
        model::select(run.test);
        let message = verdict::of(run).into_iter().map(|part| part.text).collect();
        let (line, column) = match run.failure() {
            Some(Failure::Error(error)) => (error.line, error.column),
            _ => (None, None),
        };
        let status = match (run.failure(), run.undecided()) {
            (Some(_), _) => "failed",
            (None, Some(_)) => "unknown",
            (None, None) => "ran",
        };
        Self { status, message, line, column, ..Self::default() }
    }
}
