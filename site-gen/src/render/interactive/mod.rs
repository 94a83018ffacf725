//! How are demos, exercises, and widgets shown?
//!
//! In reading order:
//!
//! 1. `demo` renders a demo's figure.
//! 2. `demo_styles` builds its style sheets.
//! 3. `playground` adds an overview, and a full-window page for each demo.
//! 4. `embed` shows demos on other sites.
//! 5. `exercise` renders an exercise.
//! 6. `widget` renders a widget's figure.

pub(super) mod demo;
pub(super) mod demo_styles;
pub(crate) mod embed;
pub(super) mod exercise;
pub(super) mod playground;
pub(super) mod widget;
