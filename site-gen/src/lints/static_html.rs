//! `lost-url`: a linked HTML file from `static/` is published without a file that it loads.

use std::collections::BTreeSet;

use crate::Diagnostic;
use crate::base::files::images::OUTSIDE;
use crate::base::files::path::linked_path;
use crate::markdown::{Request, requests_in};
use crate::site::{Site, Target};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut seen = BTreeSet::new();
    let mut notes = Vec::new();
    for page in &site.pages {
        let Some(document) = &page.document else { continue };
        for (link, target) in document.links.iter().zip(&page.targets) {
            if let Target::File(file) = target
                && file.starts_with(OUTSIDE)
                && seen.insert(file)
                && let Some(asset) = missing_asset(site, file)
            {
                let message =
                    format!("`{}` loads `{asset}`, which is not published with it", link.destination);
                let note = document.warning("lost-url", link.span.clone(), message).note();
                notes.push(
                    note.hint("move it and its files into the content folder").one_of("such HTML files"),
                );
            }
        }
    }
    notes
}

/// Returns the first relative URL in an HTML file whose target is missing.
fn missing_asset(site: &Site, file: &str) -> Option<String> {
    let (folder, name) = file.rsplit_once('/')?;
    name.rsplit('.').next().filter(|extension| ["htm", "html"].contains(extension))?;
    let html = String::from_utf8_lossy(site.files.get(file)?);

    requests_in(&html).into_iter().find_map(|(request, _)| {
        let Request::Load(_, url) = request else { return None };
        let path = url.split(['#', '?']).next()?;
        let is_relative = !path.is_empty() && !path.starts_with('/') && !path.contains(':');
        (is_relative && !site.files.contains_key(&linked_path(folder, path))).then_some(url)
    })
}
