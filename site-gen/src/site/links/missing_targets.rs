//! Groups the targets of dead links by common cause.

use std::collections::BTreeMap;
use std::path::Path;

use foldhash::{HashMap, HashSet};

use crate::Diagnostic;
use crate::base::files::images::OUTSIDE;
use crate::base::files::path::SourcePath;
use crate::site::config::Config;
use crate::site::config::project::{MissingReason, Project};
use crate::site::publication::{Selection, Verdict};
use crate::site::{Site, Target, join};

/// The number of missing files in a folder, or headings on a page, that suggests a common cause: they moved together,
/// or a program was meant to generate them.
pub(crate) const COMMON_CAUSE_MIN: usize = 4;

/// The target paths of a site's dead links, grouped by folder to detect common causes.
pub(crate) struct MissingTargets<'a> {
    site: &'a Site,
    by_folder: HashMap<&'a str, HashSet<&'a str>>,
    /// The folders that dead links point into and that don't exist at all, grouped by parent folder.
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
                if let Some(around) = parent_of_missing(folder, is_there) {
                    gone.entry(around).or_default().insert(folder);
                }
            }
        }
        Self { site, by_folder, gone }
    }

    /// Whether `path` is known to be missing: dead links point to it or to several paths in its folder, or its omission
    /// has already been reported.
    pub(in crate::site) fn has(&self, path: &str) -> bool {
        let paths = self.by_folder.get(folder(self.site, path).0);
        self.common(path).or_else(|| self.common(&format!("{path}/"))).is_some()
            || paths.is_some_and(|paths| paths.contains(inner(self.site, path)))
            || absence_reason(self.site, path) == Some(MissingReason::Reported)
    }

    /// Returns a path's folder if it is missing entirely and several dead links point into it.
    pub(crate) fn whole_folder(&self, path: &str) -> Option<&'a str> {
        let whole = format!("{path}/");
        [path, &whole].into_iter().find_map(|path| self.common(path).filter(|_| !folder(self.site, path).1))
    }

    /// Groups the diagnostic for a navigation entry with the dead links to `path`. It is only advice if the page has
    /// already been reported as ignored.
    pub(crate) fn group_entry(&self, problem: Diagnostic, path: &str) -> Diagnostic {
        Diagnostic { is_advice: self.is_reported(path), ..problem.one_of(self.cause(path)) }
    }

    fn is_reported(&self, path: &str) -> bool {
        self.site.absence(path) != Some(MissingReason::Generated)
            && absence_reason(self.site, path) == Some(MissingReason::Reported)
    }

    /// Returns the label under which diagnostics for dead links to `path` are grouped.
    pub(crate) fn cause(&self, path: &str) -> String {
        if self.site.absence(path) == Some(MissingReason::Generated) {
            "links to such pages".to_owned()
        } else if self.is_reported(path) {
            "entries for ignored pages".to_owned()
        } else if self.site.links.rejects_dead_links {
            "links to pages that have no Markdown source".to_owned()
        } else {
            self.place(path)
        }
    }

    /// Returns a label for grouping dead links that is based only on the target's folder or path. It is used for links
    /// that may be simple mistakes.
    pub(crate) fn place(&self, path: &str) -> String {
        let (folder, is_there) = folder(self.site, path);
        // Several missing subfolders suggest that a program was meant to generate the folder's contents.
        let around = parent_of_missing(folder, is_there)
            .or(is_there.then_some(folder))
            .filter(|around| self.gone.get(around).is_some_and(|gone| gone.len() > 1));
        match around.or_else(|| self.common(path)).or_else(|| self.common(&format!("{path}/"))) {
            Some(folder) => format!("dead links into `{folder}/`"),
            None => format!("links to `{}`", inner(self.site, path)),
        }
    }

    /// Returns a path's folder if enough targets are missing from it to suggest a common cause.
    fn common(&self, path: &str) -> Option<&'a str> {
        let (folder, is_there) = folder(self.site, path);
        let (folder, paths) = self.by_folder.get_key_value(folder)?;
        (!folder.is_empty() && paths.len() >= if is_there { COMMON_CAUSE_MIN } else { 2 }).then_some(*folder)
    }
}

/// Returns the parent of a missing folder, unless the parent is the root.
fn parent_of_missing(folder: &str, is_there: bool) -> Option<&str> {
    folder.rsplit_once('/').filter(|_| !is_there).map(|(around, _)| around)
}

/// The maximum number of a URL's leading folders to look up. The limit bounds the work for a deeply nested URL.
pub(in crate::site) const DEPTH_MAX: usize = 8;

/// The label that groups the notes for links to [`MissingReason::Tolerated`] targets.
pub(crate) const TOLERATED_LINKS: &str = "links to unpublished pages";

/// Returns the URLs that are known to have no page in this site, each with the reason. They belong to unpublished
/// pages, or to pages that the original generator serves from outside the content folder.
pub(in crate::site) fn unpublished_urls(
    selection: &Selection,
    config: &Config,
) -> BTreeMap<String, MissingReason> {
    let accepts_links = config.project.links.accepts_withheld_targets;
    let withheld = selection.verdicts.iter().filter_map(|(path, verdict)| match verdict {
        Verdict::Draft | Verdict::Withheld(_) | Verdict::Ignored(_)
            if accepts_links || selection.tolerated.contains(path) =>
        {
            Some((path, MissingReason::Tolerated))
        }
        Verdict::Draft => Some((path, MissingReason::Draft)),
        Verdict::Withheld(_) | Verdict::Ignored(_) if path.is_markdown() => {
            Some((path, MissingReason::Withheld))
        }
        _ => None,
    });
    let names = withheld.flat_map(|(path, absence)| {
        let url = if path.is_index() { path.folder().to_owned() } else { join(path.folder(), path.stem()) };
        [(path.as_str().to_owned(), absence), (url, absence)]
    });
    names.chain(config.project.links.absent.clone()).collect()
}

/// Returns the reason that a page is missing, if it is a draft or corresponds to one of the original generator's files
/// outside the content.
fn absence_reason(site: &Site, path: &str) -> Option<MissingReason> {
    let absence_at = |url: &Path| {
        let url = untranslated(site, url.to_str()?).trim_end_matches(".html");
        let whole = format!("{url}/");
        let folders = whole.match_indices('/').take(DEPTH_MAX).map(|(end, _)| &whole[..end]);
        // Skip folders that exist in the content, because a link to a missing page there is a real mistake.
        let mut folders = folders.filter(|folder| !site.folders.contains_key(*folder));
        let below = || folders.find_map(|folder| site.links.unpublished_urls.get(&format!("{folder}/")));
        site.links.unpublished_urls.get(url).or_else(below).copied()
    };

    // The link may lead into the generator's own folder next to the content folder, so also try the path without that
    // folder.
    let in_its_folder = || {
        let (_, rest) = path.strip_prefix("../")?.trim_start_matches("../").split_once('/')?;
        absence_at(Path::new(rest)).filter(|absence| *absence == MissingReason::Reported)
    };

    let mut url = Path::new(path.trim_start_matches("../"));
    let found = absence_at(url).or_else(|| {
        site.links.routes.iter().find_map(|route| {
            url = url.strip_prefix(route).ok()?;
            absence_at(url)
        })
    });

    // A draft or withheld page is always inside the content folder, so it can't explain a link that leads out of that
    // folder.
    found
        .filter(|absence| {
            !matches!(absence, MissingReason::Draft | MissingReason::Withheld | MissingReason::Tolerated)
                || !path.starts_with("../")
        })
        .or_else(in_its_folder)
}

/// Returns the targets of dead links that are not the author's mistakes, each with the reason that it is missing.
pub(in crate::site) fn absent(site: &Site, project: &Project) -> BTreeMap<String, MissingReason> {
    const FEEDS: [&str; 4] = ["atom.xml", "feed.xml", "index.xml", "rss.xml"];
    let absence = |path: &str| match project.is_migrated()
        && FEEDS.iter().any(|feed| Path::new(path).ends_with(feed))
    {
        true => Some(MissingReason::Generated),
        false => absence_reason(site, path),
    };
    site.dead_link_targets().into_iter().filter_map(|path| Some((path.to_owned(), absence(path)?))).collect()
}

/// Returns the URL that links use for a file, which may be in a folder that a generator publishes at the root.
pub(crate) fn published_at(file: &str) -> &str {
    ["public/", OUTSIDE].iter().find_map(|folder| file.strip_prefix(folder)).unwrap_or(file)
}

impl Site {
    /// Records that the files named in `reported` have already been reported as omitted, so that dead links to those
    /// files are attributed to the omission.
    pub(crate) fn mark_reported(&mut self, reported: &[Diagnostic]) {
        self.mark_reported_files(reported.iter().map(|problem| problem.file.as_str()));
    }

    /// Like [`Site::mark_reported`], but takes file paths.
    pub(in crate::site) fn mark_reported_files<'a>(&mut self, files: impl Iterator<Item = &'a str>) {
        let paths = files.flat_map(|file| {
            let url = ["/index.html", "/_index.html", ".html"].iter().find_map(|end| file.strip_suffix(end));
            url.into_iter().chain([file]).chain([published_at(file)])
        });
        self.links.absent.extend(paths.map(|path| (path.to_owned(), MissingReason::Reported)));
    }

    /// Returns the `[external]` key for a folder or hidden file. That is its outermost folder without Markdown, so that
    /// the key covers similar links, but no link to a page.
    pub(crate) fn external_key(&self, path: &str) -> String {
        let has_markdown = |folder: &str| {
            let later =
                self.publication.selection.verdicts.range(SourcePath::new(folder)..).map(|(file, _)| file);
            later.take_while(|file| file.as_str().starts_with(folder)).any(SourcePath::is_markdown)
        };
        let path = if self.has_only_files(path) { format!("{path}/") } else { path.to_owned() };
        let mut folders = path.match_indices('/').take(DEPTH_MAX).map(|(slash, _)| &path[..=slash]);
        folders.find(|folder| !has_markdown(folder)).unwrap_or(&path).to_owned()
    }

    /// Whether a source file exists at `path`, and is copied to the output.
    pub(crate) fn has_copied_file(&self, path: &str) -> bool {
        matches!(self.publication.selection.verdicts.get(&SourcePath::new(path)), Some(Verdict::File))
    }

    /// Whether a source file exists at `path`, but a rule withholds it.
    pub(crate) fn has_withheld_file(&self, path: &str) -> bool {
        let verdict = self.publication.selection.verdicts.get(&SourcePath::new(path));
        matches!(verdict, Some(Verdict::Withheld(_) | Verdict::Ignored(_)))
    }

    /// Whether a link to the unpublished file at `path` gets only a note.
    pub(crate) fn tolerates_links_to(&self, path: &str) -> bool {
        self.links.unpublished_urls.get(path) == Some(&MissingReason::Tolerated)
    }

    /// Returns the reason that a dead link's target is missing, if known.
    pub(crate) fn absence(&self, path: &str) -> Option<MissingReason> {
        self.links.absent.get(path).copied()
    }
}

/// Strips the language folder from a path.
fn untranslated<'a>(site: &Site, path: &'a str) -> &'a str {
    path[site.home(path).len()..].trim_start_matches('/')
}

/// Strips the route prefixes under which the site is published.
fn below_routes<'a>(site: &Site, path: &'a str) -> &'a str {
    let routes = site.links.routes.iter().filter(|route| !site.folders.contains_key(*route));
    routes.fold(path, |path, route| {
        path.strip_prefix(route).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path)
    })
}

/// Strips both the route prefixes and the language folder.
fn inner<'a>(site: &Site, path: &'a str) -> &'a str {
    untranslated(site, below_routes(site, path))
}

/// Returns the outermost folder in `path` that has no pages, with `false`. If every folder in `path` has pages, returns
/// the innermost folder, with `true`.
fn folder<'a>(site: &Site, path: &'a str) -> (&'a str, bool) {
    let path = below_routes(site, path);
    let mut folders = path.match_indices('/').map(|(end, _)| &path[..end]);
    let missing = folders.clone().find(|folder| !site.folders.contains_key(*folder));
    (untranslated(site, missing.or_else(|| folders.next_back()).unwrap_or_default()), missing.is_none())
}
