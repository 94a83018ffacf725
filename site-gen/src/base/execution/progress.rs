//! Progress reporting for builds.

/// A listener that is notified when each build stage begins. The CLI prints a line for stages that take longer than a
/// second.
pub trait Progress: Sync {
    /// Reports the start of a stage, which ends the previous one. The name is lowercase, such as `reading content`.
    fn stage(&self, name: &str);
    /// Reports that the current stage has ended and the build is idle.
    fn rest(&self) {}
    /// Reports a message to print on a separate line, such as which tool built the demos.
    fn note(&self, text: &str) {
        let _ = text;
    }
    /// Returns the arguments of the running `site-gen` command, if there is one, so that a hint can repeat it.
    #[doc(hidden)]
    fn arguments(&self) -> Option<Vec<String>> {
        None
    }
}

/// A progress reporter that prints nothing.
#[derive(Debug, Clone, Copy, Default)]
pub struct Silent;

impl Progress for Silent {
    fn stage(&self, _name: &str) {}
}
