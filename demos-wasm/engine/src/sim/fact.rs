//! Entries that a demo adds to the event log, so that a scene can show the past without changing the protocol's state.

use super::process::NodeId;
use super::scheduler::Tick;

/// Something that happened in one step, such as “a lease was granted” or “a write was overwritten”.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Fact {
    /// The kind of event, in the demo's own vocabulary, such as `granted`.
    pub kind: &'static str,
    /// The node that the fact concerns.
    pub node: NodeId,
    /// Text for the scene.
    pub text: String,
    /// Numbers for the scene; their meaning depends on `kind`.
    pub numbers: Vec<u64>,
    /// The index of the step. The engine sets it.
    pub step: usize,
    /// The time of the step. The engine sets it.
    pub at: Tick,
}

impl Fact {
    /// A fact without text or numbers.
    pub fn new(kind: &'static str, node: NodeId) -> Self {
        Self { kind, node, text: String::new(), numbers: Vec::new(), step: 0, at: Tick(0) }
    }

    /// Sets the text.
    #[must_use]
    pub fn with_text(self, text: impl Into<String>) -> Self {
        Self { text: text.into(), ..self }
    }

    /// Appends a number.
    #[must_use]
    pub fn with_number(mut self, number: impl Into<u64>) -> Self {
        self.numbers.push(number.into());
        self
    }

    /// The number at `index`, or 0 if there is none.
    pub fn number(&self, index: usize) -> u64 {
        self.numbers.get(index).copied().unwrap_or(0)
    }
}
