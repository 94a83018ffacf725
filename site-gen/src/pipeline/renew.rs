//! Updates saved runs after a demo has changed.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use demos::pack::provider::{Migration, Request};

use crate::base::catalog::Failure;
use crate::base::diagnostic::Place;
use crate::base::files::path::displayed;
use crate::base::formats::text;
use crate::demos::packs::Loader;
use crate::markdown::Fence;
use crate::pipeline::discover::discover;
use crate::pipeline::stages::{self, Parsed};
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

/// Replaces the link of every outdated saved run with an up-to-date link. Nothing else in a page changes.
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

    let inputs = stages::load(found, &mut Loader::default(), options, progress)?;
    if let Some(failure) = inputs.context.demos.catalog.failures().first() {
        return Err(Error::Environment(format!("{}; run `site-gen check` for details", failure.message)));
    }
    let Parsed { context, documents, .. } = stages::parse(inputs, progress, &Cache::default());

    progress.stage("updating saved runs");
    let mut renewals = Vec::new();
    for document in documents {
        let file = context.folders.content.join(document.path.as_str());
        let mut links = BTreeMap::new();
        for (fence, demo, old) in document.fences.iter().filter_map(saved_run) {
            let Some(provided) = context.demos.catalog.find(&demo) else { continue };
            let mut request = Request::new(&demo);
            request.run = Some(old.clone());

            let line = Place::of(&document.text, fence.place_of(&old)).line;
            let to_error = |Failure { message, .. }| {
                Error::Environment(format!(
                    "{}:{line}: cannot update this saved run: {message}",
                    displayed(&file)
                ))
            };
            let new = match provided.provider().migrate(&request).map_err(to_error)? {
                Migration::Unchanged => continue,
                Migration::Renewed(link) => Some(link),
                _ => None,
            };

            let is_renewed = new.is_some();
            renewals.push(Renewal { file: file.clone(), line, demo, is_renewed });
            links.extend(new.map(|new| (old, format!("#{new}"))));
        }

        if !links.is_empty() {
            replace_links(&file, &links)?;
        }
    }
    Ok(renewals)
}

/// Rewrites a file, replacing each key of `links` with its value.
fn replace_links(file: &Path, links: &BTreeMap<String, String>) -> Result<(), Error> {
    let bytes = fs::read(file).map_err(Error::io("read", file))?;
    // Use reverse order, so that a link is replaced before any shorter link that is its prefix.
    let bytes =
        text::edit(&bytes, |text| links.iter().rev().fold(text, |text, (old, new)| text.replace(old, new)));
    fs::write(file, bytes).map_err(Error::io("write", file))
}

/// If a `demo` block has a saved run, returns the block, the demo's ID and the run's link.
fn saved_run(fence: &Fence) -> Option<(&Fence, String, String)> {
    let table: toml::Table = if fence.is_demo() { fence.code().parse().ok()? } else { return None };
    let text = |key: &str| Some(table.get(key)?.as_str()?.to_owned());
    Some((fence, text("id")?, text("run")?))
}
