//! `unlisted-module`: a track's index doesn't link to one of its modules.

use foldhash::HashSet;

use crate::Diagnostic;
use crate::site::{PageIndex, PageKind, Site, Target};

pub(super) fn check(site: &Site) -> Vec<Diagnostic> {
    let mut found = Vec::new();
    for folder in site.folders.values() {
        let index = &site.pages[folder.index];
        let Some(index_document) = &index.document else { continue };
        let listed = index.targets.iter().filter_map(|target| match target {
            Target::Page { page, .. } => Some(*page),
            _ => None,
        });
        let listed: HashSet<PageIndex> = listed.collect();
        for child in &folder.children {
            let is_listed = listed.contains(child);
            let module =
                site.pages[*child].document.as_ref().filter(|_| site.pages[*child].kind == PageKind::Module);
            let Some(module) = module.filter(|_| !is_listed) else { continue };
            let message = format!("this module is not linked from its index `{}`", index_document.path);
            let diagnostic = Diagnostic::warning("unlisted-module", module.path.as_str(), message);
            found.push(
                diagnostic.hint(format!("add a row with `{}` to the index's table", module.path.name())),
            );
        }
    }
    found
}
