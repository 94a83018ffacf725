//! How are pages joined for printing?
//!
//! In reading order:
//!
//! 1. `printable` decides which pages to join.
//! 2. `single_page` adapts the ids and links of each.
//! 3. `printer` writes the result.

pub(super) mod printable;
pub(super) mod printer;
pub(super) mod single_page;
