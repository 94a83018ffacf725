//! The items that the `site-gen` program and the workspace's tests need. They can change in any release.
//!
//! Code inside the library does not use these paths. List each item by name, so that the compiler finds unused code.

pub use crate::base::caching::disk_cache::folder as cache_folder;
pub use crate::base::caching::hash::hashed_name;
pub use crate::base::diagnostic::grouping::group_by_cause;
pub use crate::base::diagnostic::{format_human, nearest, with_every_place};
pub use crate::base::execution::git;
pub use crate::base::files::path::{SourcePath, displayed, shell_word};
pub use crate::base::files::saving::{create as create_file, replace as replace_file};
pub use crate::base::formats::date::BuildDate;
pub use crate::base::locale::words::Words;
pub use crate::base::output::{MARKER, Output};
pub use crate::base::web::url::is_address;
pub use crate::demos::{Bundle, WASM_BINDGEN, bundle, compile_anew, write_engine};
pub use crate::lints::ModuleTime;
pub use crate::markdown::{DemoFence, Document, Fence, Heading, Link, ParseOptions, parse, slug};
pub use crate::pipeline::demo_list::list_demos;
pub use crate::pipeline::export::export_demos;
pub use crate::pipeline::grading::{exercise_to_grade, grading_runtime};
pub use crate::pipeline::renew::{Renewal, renew};
pub use crate::pipeline::summary::{SummaryOutcome, write_summary};
pub use crate::pipeline::template_copy::{copy_template, template_names};
pub use crate::pipeline::{Build, Builder, CacheMisses, Generated, Outcome, generate};
pub use crate::render::CONTENT_SECURITY_POLICY;
pub use crate::render::search::INDEX as SEARCH_INDEX;
pub use crate::serve::{Mount, Problem, ServeOptions, Server, serve};
pub use crate::site::config::Config;
pub use crate::site::exercises::grading::GradedExercise;
pub use crate::site::publication::inventory::{FileEntry, FileStatus};
pub use crate::site::source::{SourceTree, Theme};
pub use crate::site::{Page, PageKind, Site, module_number};

/// The recognition of text diagrams.
pub mod diagram {
    pub use crate::render::diagram::{is_candidate, ragged};
}
