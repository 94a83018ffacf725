//! Where does each element go?
//!
//! In reading order:
//!
//! 1. `part` defines the tree of containers.
//! 2. `token_layout` measures and paints a token.
//! 3. `measure` measures parts, and divides a container's space.
//! 4. `arrange` places the measured parts.
//! 5. `attach` adds labels, lines, and outlines to them.
//! 6. `routing` finds paths around obstacles.
//! 7. `peers` lays out a whole cluster, as a ring or a grid.
//! 8. `grid` is the layout of a large cluster.
//! 9. `cards` is the layout of the default scene.

pub(super) mod arrange;
pub(super) mod attach;
pub(super) mod cards;
pub(super) mod grid;
pub(super) mod measure;
pub(super) mod part;
pub(super) mod peers;
pub(super) mod routing;
#[cfg(test)]
mod tests;
pub(super) mod token_layout;
