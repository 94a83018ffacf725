//! Runs that pages keep from other versions of a demo, found anew and written into the pages.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use demos::demos::find_run;
use demos::shell::{LinkError, renewed_link, run_of_link};

use crate::base::diagnostic::Place;
use crate::markdown::Fence;
use crate::pipeline::{parsed, read};
use crate::site::cache::Cache;
use crate::{BuildOptions, Error, Progress};

/// A run from another version of its demo, and what became of it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Renewal {
    /// The page.
    pub file: PathBuf,
    /// Counted from 1.
    pub line: usize,
    /// The demo's id.
    pub demo: String,
    /// Whether the page has a new link now; if not, the run has to be played again by hand.
    pub is_renewed: bool,
}

/// Finds all outdated runs in the fences of the content anew and writes their links in the place of the old ones. Nothing else of a
/// page changes.
///
/// # Errors
/// When the content can't be read or a page can't be written.
pub fn renew(options: &BuildOptions, progress: &dyn Progress) -> Result<Vec<Renewal>, Error> {
    let mut inputs = read(options, progress)?;
    let (documents, _) = parsed(&mut inputs.tree, &inputs.config, &Cache::default());
    progress.stage("finding runs anew");
    let mut renewals = Vec::new();
    for document in documents {
        let file = options.content_dir().join(document.path.as_str());
        let mut links = BTreeMap::new();
        for (fence, demo, old) in document.fences.iter().filter_map(outdated) {
            let new = find_run(&demo).and_then(|figure| renewed_link(figure, &old));
            let is_renewed = new.is_some();
            let line = Place::of(&document.text, fence.place_of(&old)).line;
            renewals.push(Renewal { file: file.clone(), line, demo, is_renewed });
            links.extend(new.map(|new| (old, format!("#{new}"))));
        }
        if !links.is_empty() {
            // Not the text of the document, which may lack a byte order mark.
            let mut text = fs::read_to_string(&file).map_err(Error::io("read", &file))?;
            for (old, new) in &links {
                text = text.replace(old, new);
            }
            fs::write(&file, text).map_err(Error::io("write", &file))?;
        }
    }
    Ok(renewals)
}

/// The demo and the link of a fence that keeps a run from another version.
fn outdated(fence: &Fence) -> Option<(&Fence, String, String)> {
    let table: toml::Table = if fence.is_demo() { fence.code().parse().ok()? } else { return None };
    let text = |key: &str| Some(table.get(key)?.as_str()?.to_owned());
    let (demo, link) = (text("id")?, text("run")?);
    let is_outdated = run_of_link(find_run(&demo)?, &link) == Err(LinkError::Outdated);
    is_outdated.then_some((fence, demo, link))
}
