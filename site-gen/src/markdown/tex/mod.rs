//! TeX formulas.

pub(super) mod equations;
pub(super) mod macros;
pub(super) mod math;
