//! Helpers that the tests of several subjects share. The package `whole-site-tests` includes `exercises`, `project`,
//! and `widgets` too.

pub(crate) mod code_samples;
pub mod exercises;
pub(crate) mod generated;
pub(crate) mod layouts;
pub(crate) mod migrated;
pub(crate) mod minimal_theme;
pub(crate) mod navigation_theme;
pub(crate) mod page;
pub(crate) mod program;
mod project;
pub(crate) mod protected;
pub(crate) mod samples;
pub(crate) mod server;
pub(crate) mod site_in_memory;
pub(crate) mod site_on_disk;
#[cfg(unix)]
pub(crate) mod toolchain;
pub mod widgets;

use std::collections::BTreeMap;
use std::path::Path;

pub use project::{Project, visible_entries};

/// Reads every file under a folder, except the `.DS_Store` files that macOS adds. Fixtures need their other hidden files.
pub(crate) fn fixture_files(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut files = project::files_in(folder);
    files.retain(|name, _| !name.ends_with(".DS_Store"));
    files
}

/// Reads a text file of this repository, with LF line endings.
pub(crate) fn repository_file(name: &str) -> String {
    std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(name))
        .unwrap()
        .replace('\r', "")
}

/// Removes the notes about feeds, the sitemap, the print page and unsupported keys, which are routinely reported for
/// other generators' projects.
///
/// The `migration` tests cover those notes.
fn without_standard_notes(mut site: site_gen::internal::Generated) -> site_gen::internal::Generated {
    let subjects = [
        "further pages of long lists",
        "the sitemap is not written",
        "`print.html` and its anchors",
        "these settings are not supported",
        "these front matter keys are ignored",
        "this page is added to the sidebar",
    ];
    site.report.diagnostics.retain(|found| !subjects.iter().any(|subject| found.message.contains(subject)));
    site
}
