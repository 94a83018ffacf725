//! What dead links miss, and which of them have one cause.

use foldhash::{HashMap, HashSet};

use super::{Site, Target};

/// Where so many files are missed in one folder, or headings on one page, that has one cause: they have moved together, or a program
/// was to write them.
pub(crate) const MISSED_TOGETHER: usize = 4;

/// The paths of dead links, by their folders.
pub(crate) struct Missed<'a> {
    site: &'a Site,
    by_folder: HashMap<&'a str, HashSet<&'a str>>,
}

impl<'a> Missed<'a> {
    pub(crate) fn of(site: &'a Site) -> Self {
        let mut by_folder: HashMap<_, HashSet<_>> = HashMap::default();
        for target in site.pages.iter().filter(|page| !page.is_borrowed).flat_map(|page| &page.targets) {
            if let Target::Dead(path) = target {
                by_folder.entry(folder(site, path).0).or_default().insert(untranslated(site, path));
            }
        }
        Self { site, by_folder }
    }

    /// Whether links miss this path, or much in its folder.
    pub(super) fn has(&self, path: &str) -> bool {
        let paths = self.by_folder.get(folder(self.site, path).0);
        self.common(path).is_some()
            || paths.is_some_and(|paths| paths.contains(untranslated(self.site, path)))
    }

    /// What a link to it is one of.
    pub(crate) fn cause(&self, path: &str) -> String {
        match self.common(path).or_else(|| self.common(&format!("{path}/"))) {
            Some(folder) => format!("dead links into `{folder}/`"),
            None => format!("links to `{}`", untranslated(self.site, path)),
        }
    }

    /// The folder of a path, where so much is missed in it that this has one cause.
    fn common(&self, path: &str) -> Option<&'a str> {
        let (folder, is_there) = folder(self.site, path);
        let (folder, paths) = self.by_folder.get_key_value(folder)?;
        (!folder.is_empty() && paths.len() >= if is_there { MISSED_TOGETHER } else { 2 }).then_some(*folder)
    }
}

/// A path without the folder of its language.
fn untranslated<'a>(site: &Site, path: &'a str) -> &'a str {
    path[site.home(path).len()..].trim_start_matches('/')
}

/// The outermost folder of a path that has no pages, or else its own; and whether it has pages.
fn folder<'a>(site: &Site, path: &'a str) -> (&'a str, bool) {
    let mut folders = path.match_indices('/').map(|(end, _)| &path[..end]);
    let missing = folders.clone().find(|folder| !site.folders.contains_key(*folder));
    (untranslated(site, missing.or_else(|| folders.next_back()).unwrap_or_default()), missing.is_none())
}
