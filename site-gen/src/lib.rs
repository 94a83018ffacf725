//! A static site generator for Markdown with interactive demos. Start with [`build`].

mod adapters;
mod base;
mod demos;
#[doc(hidden)]
pub mod internal;
mod lints;
mod markdown;
mod pipeline;
mod render;
mod serve;
mod site;

pub use base::diagnostic::{Diagnostic, Place, Severity};
pub use base::execution::error::Error;
pub use base::execution::options::{BuildOptions, DemoMode};
pub use base::execution::progress::{Progress, Silent};
pub use pipeline::{BuildReport, build};

pub(crate) use base::formats::date::BuildDate;
pub(crate) use base::output::Output;
pub(crate) use lints::ModuleTime;
pub(crate) use pipeline::{Build, Builder, CacheMisses, Generated, Outcome};
