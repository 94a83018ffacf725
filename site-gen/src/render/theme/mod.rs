//! What does the theme contribute to a page?
//!
//! In reading order:
//!
//! 1. `templates` compiles and runs the templates.
//! 2. `translations` publishes the interface's strings for scripts.
//! 3. `tokens` reads the design tokens.

pub(super) mod templates;
pub(crate) mod tokens;
pub(crate) mod translations;
