//! How are demos, exercises, and widgets shown?
//!
//! In reading order:
//!
//! 1. `demo` renders a demo's figure.
//! 2. `playground` adds an overview, and a full-window page for each demo.
//! 3. `embed` shows demos on other sites.
//! 4. `exercise` renders an exercise.
//! 5. `widget` renders a widget's figure.

pub(super) mod demo;
pub(crate) mod embed;
pub(super) mod exercise;
pub(super) mod playground;
pub(super) mod widget;
