//! Progress reporting for builds.

/// Receives a notification when each stage begins. The CLI prints a line for stages that take longer than a second.
pub trait Progress: Sync {
    /// Reports the start of a stage, which ends the previous one. The name is lowercase, such as `reading content`.
    fn stage(&self, name: &str);
    /// Reports that the last stage has ended and no other follows for now.
    fn rest(&self) {}
    /// Reports information that deserves its own line, such as which tool built the demos.
    fn note(&self, text: &str) {
        let _ = text;
    }
}

/// A progress reporter that prints nothing.
#[derive(Debug, Clone, Copy, Default)]
pub struct Silent;

impl Progress for Silent {
    fn stage(&self, _name: &str) {}
}
