//! Updates saved runs after a demo has changed.
//!
//! A saved run is a share link in a `demo` block, such as `run = "#demo:raft:seed=5;do=3.5.c1"`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use demos::pack::provider::{Migration, Request};

use crate::base::catalog::Failure;
use crate::base::diagnostic::Place;
use crate::base::files::path::displayed;
use crate::base::formats::text;
use crate::demos::packs::{Loader, Purpose};
use crate::markdown::{Document, Fence};
use crate::pipeline::discover::discover;
use crate::pipeline::stages::{self, Inputs};
use crate::site::cache::Cache;
use crate::{BuildOptions, Error, Progress};

/// An outdated saved run, and whether it was updated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Renewal {
    /// The page's source file.
    pub file: PathBuf,
    /// The 1-based number of the line that contains the saved run's link.
    pub line: usize,
    /// The demo's id.
    pub demo: String,
    /// Whether the saved run's link was updated. If not, the author has to record the run again.
    pub is_renewed: bool,
}

/// Replaces the link of every outdated saved run with an up-to-date link, wherever that link appears in its page.
///
/// # Errors
/// Returns an error if the configuration or the content can't be read, a pack fails, or a page can't be written.
pub fn renew(options: &BuildOptions, progress: &dyn Progress) -> Result<Vec<Renewal>, Error> {
    // Saved runs in drafts are updated too.
    let options = &BuildOptions { drafts: true, ..options.clone() };
    let found = discover(options)?;
    if found.is_incomplete {
        return Err(Error::Environment(
            "cannot read the configuration; run `site-gen check` for details".to_owned(),
        ));
    }

    let inputs = stages::load(found, &mut Loader::new(Purpose::Generate), options, progress)?;
    if let Some(failure) = inputs.context.demos.catalog.failures().first() {
        return Err(Error::Environment(format!("{}; run `site-gen check` for details", failure.message)));
    }
    let documents = stages::parse(&inputs, progress, &Cache::default()).documents;

    progress.stage("updating saved runs");
    let mut renewals = Vec::new();
    for document in documents {
        let file = inputs.context.folders.content.join(document.path.as_str());
        renewals.extend(renew_page(&document, &file, &inputs)?);
    }
    Ok(renewals)
}

/// Updates the outdated saved runs of the page in `file`, and returns them.
///
/// `document` also has the blocks of the files that it includes. Such a file is rewritten only if it is a page too.
fn renew_page(document: &Document, file: &Path, inputs: &Inputs) -> Result<Vec<Renewal>, Error> {
    let mut renewals = Vec::new();
    let mut new_links = BTreeMap::new();
    for fence in &document.fences {
        let Some(SavedRun { demo, link }) = SavedRun::of(fence) else { continue };
        // A build reports an unknown demo.
        let Some(known_demo) = inputs.context.demos.catalog.find(&demo) else { continue };
        let line = Place::of(&document.text, fence.place_of(&link)).line;

        let mut request = Request::new(&demo);
        request.run = Some(link.clone());
        let migration = known_demo.provider().migrate(&request).map_err(|Failure { message, .. }| {
            Error::Environment(format!("{}:{line}: cannot update this saved run: {message}", displayed(file)))
        })?;

        let is_in_a_page = inputs.tree.pages.values().any(|text| text.contains(&link));
        let is_renewed = match migration {
            Migration::Unchanged => continue,
            // The new link is a URL fragment without its `#`.
            Migration::Renewed(fragment) if is_in_a_page => {
                new_links.insert(link, format!("#{fragment}"));
                true
            }
            // No equivalent run was found, or no page has the link's text to replace.
            _ => false,
        };
        renewals.push(Renewal { file: file.to_owned(), line, demo, is_renewed });
    }

    if !new_links.is_empty() {
        replace_links(file, &new_links)?;
    }
    Ok(renewals)
}

/// Rewrites a file, replacing each key of `links` with its value. The file keeps its encoding and line endings.
fn replace_links(file: &Path, links: &BTreeMap<String, String>) -> Result<(), Error> {
    let bytes = fs::read(file).map_err(Error::io("read", file))?;
    // Use reverse order, so that a link is replaced before any shorter link that is its prefix.
    let bytes =
        text::edit(&bytes, |text| links.iter().rev().fold(text, |text, (old, new)| text.replace(old, new)));
    fs::write(file, bytes).map_err(Error::io("write", file))
}

/// The `id` and `run` settings of a `demo` block.
struct SavedRun {
    demo: String,
    link: String,
}

impl SavedRun {
    /// Returns `None` unless `fence` is a `demo` block with valid TOML and both settings.
    fn of(fence: &Fence) -> Option<Self> {
        if !fence.is_demo() {
            return None;
        }
        let table: toml::Table = fence.code().parse().ok()?;
        let text = |key: &str| Some(table.get(key)?.as_str()?.to_owned());
        Some(Self { demo: text("id")?, link: text("run")? })
    }
}
