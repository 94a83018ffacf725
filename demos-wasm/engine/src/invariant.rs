//! What must hold in a demo, whatever happens.

use crate::names::capital;
use crate::sim::{NodeId, Process, World};

/// What an invariant is called and says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InvariantInfo {
    /// The name in the source, such as `Election Safety`.
    pub name: &'static str,
    /// What it says, in one sentence.
    pub meaning: &'static str,
    /// Where it is from.
    pub source: &'static str,
}

/// Something that must hold after every step.
pub struct Invariant<P: Process, W> {
    /// Name, meaning, source.
    pub info: InvariantInfo,
    /// What is wrong in this state, if anything. `at` is the node that took the last step.
    pub broken: Judge<P, W>,
}

impl<P: Process, W> Invariant<P, W> {
    /// One with this name, meaning and source; see [`InvariantInfo`].
    pub const fn new(
        name: &'static str,
        meaning: &'static str,
        source: &'static str,
        broken: Judge<P, W>,
    ) -> Self {
        Self { info: InvariantInfo { name, meaning, source }, broken }
    }
}

/// Tells readers that an invariant was broken, and how where that is known: `The invariant “one payment for one lamp” is
/// violated. Ann has paid twice.` A name with capitals, such as “Election Safety”, keeps them.
pub fn broken_promise(name: &str, how: Option<&str>) -> String {
    let name = in_sentence(name);
    let how = how.map_or_else(String::new, |how| format!(" {}.", capital(how.to_owned())));
    format!("The invariant “{name}” is violated.{how}")
}

/// An invariant's name for the middle of a sentence. A name with several capitals keeps them.
pub(crate) fn in_sentence(name: &str) -> String {
    let mut name = name.to_owned();
    if !name.bytes().skip(1).any(|letter| letter.is_ascii_uppercase())
        && let Some(first) = name.get_mut(..1)
    {
        first.make_ascii_lowercase();
    }
    name
}

/// Looks for a breach in a state; `None` while the invariant holds.
pub type Judge<P, W> = fn(world: &World<P>, ghost: &W, at: Option<NodeId>) -> Option<String>;

#[cfg(test)]
mod tests {
    use super::broken_promise;

    #[test]
    fn a_broken_invariant_reads_as_a_promise_that_broke() {
        let told = |name| broken_promise(name, Some("payment was asked twice"));
        assert_eq!(
            told("One payment for one lamp"),
            "The invariant “one payment for one lamp” is violated. Payment was asked twice."
        );
        assert_eq!(broken_promise("Election Safety", None), "The invariant “Election Safety” is violated.");
        assert_eq!(broken_promise("CAP theorem", None), "The invariant “CAP theorem” is violated.");
    }
}
