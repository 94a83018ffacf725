//! The result of a run or a search, as the host reads it.

use serde::Serialize;

use super::verdict;
use crate::model::Model;
use crate::program::CodeError;
use crate::properties::Failure;
use crate::simulation::Simulation;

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
    pub(crate) tests: Vec<TestResult>,
}

#[derive(Clone, Serialize)]
pub(crate) struct TestResult {
    name: &'static str,
    group: &'static str,
    pub(crate) status: TestStatus,
    pub(crate) tried: u64,
    pub(crate) total: u64,
    /// The number of schedules that have completed the test's script, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) scripted: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) run: Option<String>,
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum TestStatus {
    Waiting,
    Running,
    Passed,
    Failed,
}

impl TestResult {
    pub(crate) fn new(name: &'static str, test: &'static Model, total: u64) -> Self {
        let scripted = (!test.script.is_empty()).then_some(0);
        let (group, status) = (test.group.as_str(), TestStatus::Waiting);
        Self { name, group, status, tried: 0, total, scripted, message: None, run: None }
    }
}

impl Outcome {
    pub(crate) fn error(error: CodeError) -> Self {
        let message = format!("{}.", error.with_function());
        Self { status: "error", message, line: error.line, column: error.column, ..Self::default() }
    }

    pub(crate) fn passed(schedules: u64) -> Self {
        let message = format!(
            "Your code passed {schedules} schedules with random requests and faults. That is good evidence, but not a proof."
        );
        Self { status: "passed", message, ..Self::default() }
    }

    pub(crate) fn of(run: &Simulation) -> Self {
        let message = verdict::of(run).into_iter().map(|part| part.text).collect();
        let (line, column) = match run.failure() {
            Some(Failure::Error(error)) => (error.line, error.column),
            _ => (None, None),
        };
        let status = if run.failure().is_some() { "failed" } else { "ran" };
        Self { status, message, line, column, ..Self::default() }
    }
}
