//! What dead links miss, and which of them have one cause.

use std::collections::BTreeMap;
use std::path::Path;

use foldhash::{HashMap, HashSet};

use super::{Contents, Site, Target, join};
use crate::Diagnostic;
use crate::base::images::OUTSIDE;
use crate::site::config::Config;
use crate::site::project::{Absence, Project};
use crate::site::publication::{Selection, Verdict};

/// Where so many files are missed in one folder, or headings on one page, that has one cause: they have moved together, or a program
/// was to write them.
pub(crate) const COMMON_CAUSE_MIN: usize = 4;

/// The paths of dead links, by their folders.
pub(crate) struct MissingTargets<'a> {
    site: &'a Site,
    by_folder: HashMap<&'a str, HashSet<&'a str>>,
    /// Folders that are missed as a whole, by the folder around them.
    gone: HashMap<&'a str, HashSet<&'a str>>,
}

impl<'a> MissingTargets<'a> {
    pub(crate) fn of(site: &'a Site) -> Self {
        let mut by_folder: HashMap<_, HashSet<_>> = HashMap::default();
        let mut gone: HashMap<_, HashSet<_>> = HashMap::default();
        for target in site.pages.iter().filter(|page| !page.is_borrowed).flat_map(|page| &page.targets) {
            if let Target::Dead(path) = target {
                let (folder, is_there) = folder(site, path);
                by_folder.entry(folder).or_default().insert(inner(site, path));
                if let Some(around) = around_gone(folder, is_there) {
                    gone.entry(around).or_default().insert(folder);
                }
            }
        }
        Self { site, by_folder, gone }
    }

    /// Whether links miss this path, or much in its folder.
    pub(super) fn has(&self, path: &str) -> bool {
        let paths = self.by_folder.get(folder(self.site, path).0);
        self.common(path).or_else(|| self.common(&format!("{path}/"))).is_some()
            || paths.is_some_and(|paths| paths.contains(inner(self.site, path)))
            || explained(self.site, path) == Some(Absence::Reported)
    }

    /// The folder of a path that isn't there at all, where several links miss something in it.
    pub(crate) fn whole_folder(&self, path: &str) -> Option<&'a str> {
        let whole = format!("{path}/");
        [path, &whole].into_iter().find_map(|path| self.common(path).filter(|_| !folder(self.site, path).1))
    }

    /// What a link to it is one of.
    pub(crate) fn cause(&self, path: &str) -> String {
        if self.site.absence(path) == Some(Absence::Generated) {
            "links to such pages".to_owned()
        } else if explained(self.site, path) == Some(Absence::Reported) {
            UNREAD.to_owned()
        } else if self.site.rejects_dead_links {
            "links to pages that have no Markdown source".to_owned()
        } else {
            self.place(path)
        }
    }

    /// The same by where it leads alone, for what may well be a slip.
    pub(crate) fn place(&self, path: &str) -> String {
        let (folder, is_there) = folder(self.site, path);
        // A program that was to fill a folder leaves several missing in it.
        let around = around_gone(folder, is_there)
            .or(is_there.then_some(folder))
            .filter(|around| self.gone.get(around).is_some_and(|gone| gone.len() > 1));
        match around.or_else(|| self.common(path)).or_else(|| self.common(&format!("{path}/"))) {
            Some(folder) => format!("dead links into `{folder}/`"),
            None => format!("links to `{}`", inner(self.site, path)),
        }
    }

    /// The folder of a path, where so much is missed in it that this has one cause.
    fn common(&self, path: &str) -> Option<&'a str> {
        let (folder, is_there) = folder(self.site, path);
        let (folder, paths) = self.by_folder.get_key_value(folder)?;
        (!folder.is_empty() && paths.len() >= if is_there { COMMON_CAUSE_MIN } else { 2 }).then_some(*folder)
    }
}

/// The folder around one that isn't there, unless that is the root.
fn around_gone(folder: &str, is_there: bool) -> Option<&str> {
    folder.rsplit_once('/').filter(|_| !is_there).map(|(around, _)| around)
}

/// So many folders of an address are looked up in what a tool has beside the content.
pub(super) const DEPTH_MAX: usize = 8;

/// What entries of the navigation are one of, where it is told already that their pages aren't read.
const UNREAD: &str = "entries for ignored pages";

/// The URLs that have no page here: what the other tool has beside the content, and the pages that are withheld.
pub(super) fn beside(selection: &Selection, config: &Config) -> BTreeMap<String, Absence> {
    let withheld = selection.verdicts.iter().filter_map(|(path, verdict)| match verdict {
        Verdict::Draft => Some((path, Absence::Draft)),
        Verdict::Withheld(_) if path.is_markdown() => Some((path, Absence::Withheld)),
        _ => None,
    });
    let names = withheld.flat_map(|(path, absence)| {
        let url = if path.is_index() { path.folder().to_owned() } else { join(path.folder(), path.stem()) };
        [(path.as_str().to_owned(), absence), (url, absence)]
    });
    names.chain(config.project.links.absent.clone()).collect()
}

/// Why there is no page at a path, by what lies beside the content.
fn explained(site: &Site, path: &str) -> Option<Absence> {
    let at = |address: &Path| {
        let address = untranslated(site, address.to_str()?).trim_end_matches(".html");
        let whole = format!("{address}/");
        let folders = whole.match_indices('/').take(DEPTH_MAX).map(|(end, _)| &whole[..end]);
        // In a folder of the content, it is a mistake after all.
        let mut folders = folders.filter(|folder| !site.folders.contains_key(*folder));
        let below = || folders.find_map(|folder| site.beside.get(&format!("{folder}/")));
        site.beside.get(address).or_else(below).copied()
    };
    let mut address = Path::new(path.trim_start_matches("../"));
    // The tool may have a folder of its own, beside the content.
    let in_its_folder = || {
        let (_, rest) = path.strip_prefix("../")?.trim_start_matches("../").split_once('/')?;
        at(Path::new(rest)).filter(|absence| *absence == Absence::Reported)
    };
    let found = at(address).or_else(|| {
        site.routes.iter().find_map(|route| {
            address = address.strip_prefix(route).ok()?;
            at(address)
        })
    });
    // No draft lies outside the content.
    found
        .filter(|absence| !matches!(absence, Absence::Draft | Absence::Withheld) || !path.starts_with("../"))
        .or_else(in_its_folder)
}

/// The paths of dead links that are no slips.
pub(super) fn absent(site: &Site, project: &Project) -> BTreeMap<String, Absence> {
    const FEEDS: [&str; 4] = ["atom.xml", "feed.xml", "index.xml", "rss.xml"];
    let absence =
        |path: &str| match project.has_tool() && FEEDS.iter().any(|feed| Path::new(path).ends_with(feed)) {
            true => Some(Absence::Generated),
            false => explained(site, path),
        };
    site.missed_files().into_iter().filter_map(|path| Some((path.to_owned(), absence(path)?))).collect()
}

/// The address by which links name a file, which may lie in a folder that a tool publishes at the root.
pub(crate) fn published_at(file: &str) -> &str {
    ["public/", OUTSIDE].iter().find_map(|folder| file.strip_prefix(folder)).unwrap_or(file)
}

impl Site {
    /// `dead-link` for the navigation in another tool's configuration.
    pub(crate) fn missing_entries(&self, contents: &Contents) -> Vec<Diagnostic> {
        let mut problems = contents.missing(self);
        for problem in &mut problems {
            problem.is_advice |= problem.cause.as_deref() == Some(UNREAD);
        }
        problems
    }

    /// Notes files of which it is told that they are left out.
    pub(crate) fn mark_reported(&mut self, reported: &[Diagnostic]) {
        self.mark_reported_files(reported.iter().map(|problem| problem.file.as_str()));
    }

    /// Like [`Site::mark_reported`], by the paths of the files.
    pub(super) fn mark_reported_files<'a>(&mut self, files: impl Iterator<Item = &'a str>) {
        let paths = files.flat_map(|file| {
            let address =
                ["/index.html", "/_index.html", ".html"].iter().find_map(|end| file.strip_suffix(end));
            address.into_iter().chain([file]).chain([published_at(file)])
        });
        self.absent.extend(paths.map(|path| (path.to_owned(), Absence::Reported)));
    }

    /// Why the path of a dead link isn't there, where that is known.
    pub(crate) fn absence(&self, path: &str) -> Option<Absence> {
        self.absent.get(path).copied()
    }
}

/// A path without the folder of its language.
fn untranslated<'a>(site: &Site, path: &'a str) -> &'a str {
    path[site.home(path).len()..].trim_start_matches('/')
}

/// A path without what only says where the site is published.
fn below_routes<'a>(site: &Site, path: &'a str) -> &'a str {
    let routes = site.routes.iter().filter(|route| !site.folders.contains_key(*route));
    routes.fold(path, |path, route| {
        path.strip_prefix(route).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path)
    })
}

/// A path without either.
fn inner<'a>(site: &Site, path: &'a str) -> &'a str {
    untranslated(site, below_routes(site, path))
}

/// The outermost folder of a path that has no pages, or else its own; and whether it has pages.
fn folder<'a>(site: &Site, path: &'a str) -> (&'a str, bool) {
    let path = below_routes(site, path);
    let mut folders = path.match_indices('/').map(|(end, _)| &path[..end]);
    let missing = folders.clone().find(|folder| !site.folders.contains_key(*folder));
    (untranslated(site, missing.or_else(|| folders.next_back()).unwrap_or_default()), missing.is_none())
}
