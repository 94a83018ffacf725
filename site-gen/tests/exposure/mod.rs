//! Tests that protected and unpublished text stays out of the output, and that the host's rules keep working.

mod access_rules;
mod apache;
mod attachments;
mod drafts;
mod host_settings;
mod markdown_copies;
mod missed_urls;
mod namesakes;
mod preview;
mod privacy_flags;
mod redirect_rules;
mod releases;
mod unpublished_text;

use crate::project::Project;
use crate::written::Written;

const DOCUSAURUS: (&str, &str) =
    ("docusaurus.config.js", "export default { title: 'T', presets: [['classic', { docs: {} }]] }");

/// Builds the files of `base` and `more`. A later file replaces an earlier one.
fn build(base: &[(&str, &str)], more: &[(&str, &str)]) -> Written {
    Written::of(&Project::of(&[base, more].concat()), &[])
}

/// Like [`build`], but requires that `--strict` passes.
#[track_caller]
fn build_strictly(base: &[(&str, &str)], more: &[(&str, &str)]) -> Written {
    let site = Written::of(&Project::of(&[base, more].concat()), &["--strict"]);
    assert!(site.succeeded, "{more:?}: {:#?}", site.report);
    site
}
