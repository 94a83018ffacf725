//! Tests built-in demos in a site. `packs` tests an author's own demos.

#[cfg(unix)]
mod compilation;
mod fence;
mod figure_ids;
