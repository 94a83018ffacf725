//! What must hold in a run, and the bounds and hints of the search for a violation.

pub mod hint;
pub mod invariant;
pub mod liveness;
pub mod model;
