//! What the author saved: the watched folders, and changes gathered until the disk is quiet.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use notify::event::ModifyKind;
use notify::{EventKind, RecommendedWatcher, RecursiveMode, Watcher as _};
use walkdir::WalkDir;

use super::Event;
use crate::base::images;
use crate::base::path::{SourcePath, linked_path};
use crate::demos::packs::CrateSources;
use crate::demos::widget;
use crate::markdown::includes;
use crate::pipeline::discover::discover_leniently;
use crate::site::branding;
use crate::site::project::Project;
use crate::site::source::{WELL_KNOWN, include_candidates};
use crate::{BuildOptions, Error};

/// How long no file must change before a build starts, because editors write a file in several steps.
const QUIET: Duration = Duration::from_millis(15);
/// But no longer than this after the first change, however busy the disk is.
const PATIENCE: Duration = Duration::from_secs(1);

/// Watches as long as it lives.
pub(super) struct Watcher {
    system: RecommendedWatcher,
    options: BuildOptions,
    sources: Sources,
    watched: Vec<String>,
}

impl Watcher {
    /// What is watched, for people.
    pub(super) fn watched(&self) -> String {
        self.watched.join(", ")
    }

    /// Whether the site has a pack or widget that is compiled from a crate.
    pub(super) fn has_crates(&self) -> bool {
        self.sources.pack_files.iter().any(|file| file.ends_with("Cargo.toml"))
    }

    /// Whether these changes may have added sources, such as a pack or one of its dependencies.
    pub(super) fn is_outdated_by(&self, changed: &[PathBuf]) -> bool {
        changed.iter().any(|path| {
            *path == self.sources.config || self.sources.pack_files.iter().any(|file| file.starts_with(path))
        })
    }

    /// Follows source folders that came, or came back, with these changes; the system lets go of one that is removed.
    pub(super) fn follow(&mut self, changed: &[PathBuf]) {
        for folder in self.sources.folders.iter().filter(|folder| changed.contains(folder) && folder.is_dir())
        {
            // What was saved is built all the same; if this fails, so will the next start, and say why.
            let _ = self.system.watch(folder, RecursiveMode::Recursive);
        }
        for path in changed {
            self.follow_outside(path);
        }
        if changed.iter().any(|path| !SourcePath::new(path.to_string_lossy()).is_markdown()) {
            self.follow_branding();
        }
    }

    /// Follows the logo and the other files that the configuration names. They and their folders need not exist yet.
    fn follow_branding(&mut self) {
        let found = discover_leniently(&self.options);
        for file in branding::watched_files(&found.config, self.options.root(), &found.folders.content) {
            let file = std::path::absolute(&file).unwrap_or(file);
            let nearest =
                file.ancestors().find_map(|it| Some((it.parent()?.canonicalize().ok()?, it.file_name()?)));
            let Some((folder, name)) = nearest else { continue };
            if let Ok(mut outside) = self.sources.outside.lock() {
                outside.insert(folder.join(name));
            }
            if !self.sources.folders.iter().any(|watched| folder.starts_with(watched)) {
                // If this fails, the file is still read with the next save of a page.
                let _ = self.system.watch(&folder, RecursiveMode::NonRecursive);
            }
        }
    }

    /// Follows what the pages at or below a path take from the project around the content.
    fn follow_outside(&mut self, path: &Path) {
        let sources = &self.sources;
        let entries = WalkDir::new(path).into_iter().filter_entry(|entry| sources.covers(entry.path()));
        let pages = entries
            .flatten()
            .filter(|entry| SourcePath::new(entry.file_name().to_string_lossy()).is_markdown());
        let files: BTreeSet<PathBuf> = pages.flat_map(|page| sources.named_outside(page.path())).collect();
        if let Ok(mut outside) = sources.outside.lock() {
            outside.extend(files.iter().cloned());
        }
        for folder in files.iter().filter_map(|file| file.parent()).collect::<BTreeSet<_>>() {
            // If this fails, the file is still read anew with the next save of a page.
            let _ = self.system.watch(folder, RecursiveMode::NonRecursive);
        }
    }
}

/// Watches everything the site is made of.
pub(super) fn start(options: &BuildOptions, sender: Sender<Event>) -> Result<Watcher, Error> {
    let root = options.root();
    let sources = Sources::new(options)?;
    let cannot = |error: notify::Error| Error::Environment(format!("cannot watch for changes: {error}"));
    let filter = sources.clone();
    let mut system = notify::recommended_watcher(move |event: notify::Result<notify::Event>| {
        // An error here means that changes may have been missed; the next save is seen all the same.
        let Ok(event) = event else { return };
        if !writes(event.kind) {
            return;
        }
        for path in event.paths.into_iter().filter(|path| filter.covers(path)) {
            // Nobody listens any more when the server is stopping.
            let _ = sender.send(Event::Changed(path));
        }
    })
    .map_err(cannot)?;
    // The root itself, for the configuration and for folders that don't exist yet; editors replace files, so that
    // watching a file would follow the old one.
    system.watch(&sources.root, RecursiveMode::NonRecursive).map_err(cannot)?;
    let mut watched = vec![options.config.display().to_string()];
    for folder in sources.folders.iter().filter(|folder| folder.is_dir()) {
        system.watch(folder, RecursiveMode::Recursive).map_err(cannot)?;
        let shown =
            root.canonicalize().ok().and_then(|root| folder.strip_prefix(root).ok().map(Path::to_path_buf));
        watched.push(shown.unwrap_or_else(|| folder.clone()).display().to_string());
    }
    // A pack may be enabled before its folder exists.
    let parents =
        sources.pack_files.iter().filter_map(|file| file.ancestors().skip(1).find(|it| it.is_dir()));
    // Watching a folder again would replace its recursive watch.
    for parent in parents.filter(|parent| !sources.folders.iter().any(|folder| parent.starts_with(folder))) {
        system.watch(parent, RecursiveMode::NonRecursive).map_err(cannot)?;
    }
    let content = sources.content.clone();
    let mut watcher = Watcher { system, options: options.clone(), sources, watched };
    watcher.follow_branding();
    watcher.follow_outside(&content);
    Ok(watcher)
}

/// Where the sources lie, as absolute paths.
#[derive(Debug, Clone)]
struct Sources {
    root: PathBuf,
    config: PathBuf,
    folders: Vec<PathBuf>,
    content: PathBuf,
    /// Other tools' configurations, and files beyond the folders that pages have named since the start; shared with the thread that hears of changes.
    outside: Arc<Mutex<BTreeSet<PathBuf>>>,
    /// Compiled packs, and the manifests, lock files and build scripts of the packs that are crates.
    pack_files: Vec<PathBuf>,
    /// What compiling a crate writes.
    pack_outputs: Vec<PathBuf>,
    out: PathBuf,
}

impl Sources {
    fn new(options: &BuildOptions) -> Result<Self, Error> {
        let root = options.root().canonicalize().map_err(Error::io("find", options.root()))?;
        let absolute = |path: PathBuf| match path.canonicalize() {
            Ok(path) => path,
            Err(_) => std::path::absolute(&path).unwrap_or(path),
        };
        let found = discover_leniently(options);
        let content = absolute(found.folders.content);
        let mut folders = vec![content.clone(), root.join("templates"), root.join("static")];
        folders.extend(found.folders.theme.map(absolute));
        if !crate::demos::are_embedded(options)
            && let Ok(workspace) = crate::demos::workspace(&root)
        {
            folders.push(workspace.join("demos-wasm"));
        }
        let (mut pack_files, mut pack_outputs) = (Vec::new(), Vec::new());
        for path in found.config.packs.iter().map(|pack| absolute(root.join(&pack.path))) {
            if path.is_dir() {
                let sources = CrateSources::find(&path);
                folders.extend(sources.folders());
                pack_files.extend(sources.files().chain([path.join("Cargo.lock")]));
                pack_outputs.extend(["target", "pack.wasm"].map(|name| path.join(name)));
            } else {
                pack_files.push(path);
            }
        }
        pack_outputs.extend(widget::outputs(&found.config, options));
        for path in widget::sources(&found.config, options).into_iter().map(absolute) {
            pack_files.extend(Some(path.join("Cargo.toml")).filter(|manifest| manifest.is_file()));
            if path.is_dir() { folders.push(path) } else { pack_files.push(path) }
        }
        let Project { layout, includes, .. } = found.config.project;
        let mounts = layout.translations.into_iter().chain(layout.mounts).map(|mount| mount.source);
        let (mounted_folders, mounted_files): (Vec<_>, Vec<_>) = mounts.partition(|source| source.is_dir());
        folders.extend(mounted_folders.into_iter().chain(layout.watched).map(absolute));
        let files = found.files.into_iter().chain(mounted_files).chain(includes.tex_macros);
        let outside = Arc::new(Mutex::new(files.map(absolute).collect()));
        let config = root.join(options.config.file_name().unwrap_or_default());
        Ok(Self {
            config,
            folders,
            content,
            outside,
            pack_files,
            pack_outputs,
            out: absolute(options.out_dir()),
            root,
        })
    }

    /// The files of the project, beyond the watched folders, that a page may bring in or show. They needn't exist yet, and
    /// one too many only costs a build.
    fn named_outside(&self, page: &Path) -> Vec<PathBuf> {
        let text = crate::base::text::read(page).unwrap_or_default();
        let beside = page.parent().unwrap_or(page);
        let included =
            includes(&text).flat_map(|line| include_candidates(line.file, beside, &self.content, &self.root));
        let shown = images::named_in(&text).chain(images::downloads_in(&text));
        let words = text.split(|c: char| c.is_whitespace() || "()<>\"'#?".contains(c));
        let above = words.filter(|word| word.contains("../")).map(|word| beside.join(linked_path("", word)));
        let files = included
            .chain(above)
            // The page itself may be a symbolic link.
            .chain(page.canonicalize())
            .chain(shown.flat_map(|written| images::shared_files(&self.root, written)))
            .filter_map(|file| Some(file.parent()?.canonicalize().ok()?.join(file.file_name()?)));
        let is_known =
            |file: &Path| self.folders.iter().chain([&self.out]).any(|folder| file.starts_with(folder));
        files.filter(|file| file.starts_with(&self.root) && !is_known(file) && !file.is_dir()).collect()
    }

    /// Whether a changed path is one the site is made of: not the output, nor what editors and tools leave about.
    fn covers(&self, path: &Path) -> bool {
        if path == self.config || self.outside.lock().is_ok_and(|outside| outside.contains(path)) {
            return true;
        }
        if self.pack_files.iter().any(|file| file.starts_with(path)) {
            return true;
        }
        if self.pack_outputs.iter().any(|output| path.starts_with(output)) {
            return false;
        }
        let Some(folder) = self.folders.iter().find(|folder| path.starts_with(folder)) else { return false };
        let inside = path.strip_prefix(folder).unwrap_or(path);
        let mut demos = self.folders.iter().filter(|folder| folder.ends_with("demos-wasm"));
        let is_compiled = demos.any(|folder| path.starts_with(folder.join("target")));
        let is_hidden = inside.iter().enumerate().any(|(depth, part)| {
            part.to_string_lossy().starts_with('.') && (depth > 0 || part != WELL_KNOWN)
        });
        // What editors write beside a file: `a.md~`, `#a.md#`, `4913`. Folders may be called so.
        let name = inside.file_name().unwrap_or_default().to_string_lossy();
        let left_about =
            name.ends_with('~') || (name.starts_with('#') && name.ends_with('#')) || name == "4913";
        !is_compiled && !is_hidden && !left_about && !path.starts_with(&self.out)
    }
}

/// Whether a file's content or name can have changed; reading a file is an event as well.
fn writes(kind: EventKind) -> bool {
    match kind {
        EventKind::Create(_) | EventKind::Remove(_) | EventKind::Any => true,
        EventKind::Modify(kind) => !matches!(kind, ModifyKind::Metadata(_)),
        EventKind::Access(_) | EventKind::Other => false,
    }
}

/// Waits for the next change and gathers those that follow at once, each path once, in order. None to stop.
pub(super) fn next_batch(events: &Receiver<Event>) -> Option<Vec<PathBuf>> {
    let mut changed = match events.recv() {
        Ok(Event::Changed(path)) => vec![path],
        Ok(Event::Stop) | Err(_) => return None,
    };
    let deadline = Instant::now() + PATIENCE;
    loop {
        let wait = QUIET.min(deadline.saturating_duration_since(Instant::now()));
        match events.recv_timeout(wait) {
            Ok(Event::Changed(path)) if Instant::now() < deadline => changed.push(path),
            Ok(Event::Changed(path)) => {
                changed.push(path);
                break;
            }
            Ok(Event::Stop) | Err(RecvTimeoutError::Disconnected) => return None,
            Err(RecvTimeoutError::Timeout) => break,
        }
    }
    changed.sort_unstable();
    changed.dedup();
    Some(changed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::mpsc;

    fn sources() -> Sources {
        Sources {
            root: PathBuf::from("/book"),
            config: PathBuf::from("/book/site.toml"),
            folders: vec![PathBuf::from("/book/content"), PathBuf::from("/book/demos-wasm")],
            content: PathBuf::from("/book/content"),
            outside: Arc::default(),
            pack_files: Vec::new(),
            pack_outputs: Vec::new(),
            out: PathBuf::from("/book/content/dist"),
        }
    }

    #[test]
    fn what_pages_take_from_outside_the_content_is_watched() {
        let project = tempfile::tempdir().unwrap();
        let root = project.path().canonicalize().unwrap();
        let save = |name: &str, text: &str| std::fs::write(root.join(name), text).unwrap();
        for folder in ["content", "code", "art"] {
            std::fs::create_dir(root.join(folder)).unwrap();
        }
        save("content/a.md", "{{#include ../code/a.rs:main}}");
        let (sender, events) = mpsc::channel();
        let mut watcher = start(&BuildOptions::new(root.join("site.toml")), sender).unwrap();
        save("content/b.md", "![b](../art/b.png)");
        watcher.follow(&[root.join("content/b.md")]);
        for name in ["code/a.rs", "art/b.png"] {
            save(name, "new");
            let mut heard = std::iter::from_fn(|| events.recv_timeout(Duration::from_secs(10)).ok());
            assert!(
                heard.any(|event| matches!(event, Event::Changed(path) if path.ends_with(name))),
                "{name}"
            );
        }
        assert!(!watcher.sources.covers(&root.join("code/other.rs")));
    }

    #[test]
    fn the_output_and_what_editors_leave_about_is_not_a_source() {
        for path in [
            "/book/site.toml",
            "/book/content/a.md",
            "/book/content/a/b.png",
            "/book/content/C#/a.md",
            "/book/content/C#",
            "/book/content/#1/a.md",
            "/book/content/target/a.md",
            "/book/content/4913/a.md",
            "/book/content/.well-known/security.txt",
            "/book/demos-wasm/src/lib.rs",
        ] {
            assert!(sources().covers(Path::new(path)), "{path}");
        }
        for path in [
            "/book/dist/index.html",
            "/book/content/dist/index.html",
            "/book/content/.a.md.swp",
            "/book/content/a.md~",
            "/book/content/C#/#a.md#",
            "/book/content/4913",
            "/book/content/a/.well-known/x",
            "/book/content/.git/index",
            "/book/demos-wasm/target/x",
            "/book/README.md",
            "/elsewhere/a.md",
        ] {
            assert!(!sources().covers(Path::new(path)), "{path}");
        }
    }

    #[test]
    fn what_the_demos_are_compiled_to_is_no_source_even_where_everything_is_content() {
        let sources = Sources { folders: vec!["/book".into(), "/book/demos-wasm".into()], ..sources() };
        assert!(sources.covers(Path::new("/book/demos-wasm/src/lib.rs")));
        assert!(!sources.covers(Path::new("/book/demos-wasm/target/x")));
    }

    #[test]
    fn changes_in_quick_succession_are_one_batch_with_each_path_once() {
        let (sender, events) = mpsc::channel();
        for path in ["b", "a", "b"] {
            sender.send(Event::Changed(PathBuf::from(path))).unwrap();
        }
        assert_eq!(next_batch(&events).unwrap(), [PathBuf::from("a"), PathBuf::from("b")]);
    }

    #[test]
    fn stopping_wins_over_changes_that_wait() {
        let (sender, events) = mpsc::channel();
        sender.send(Event::Changed(PathBuf::from("a"))).unwrap();
        sender.send(Event::Stop).unwrap();
        assert_eq!(next_batch(&events), None);
    }
}
