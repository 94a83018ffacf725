//! Adapts `site-gen init` to a folder that already has pages.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use site_gen::output::MARKER;
use site_gen::source::SourcePath;
use site_gen::{Build, BuildOptions, DemoMode, Error, Silent};
use walkdir::{DirEntry, WalkDir};

use super::DEFAULT_CONFIG;

fn options(folder: &Path) -> BuildOptions {
    let defaults = BuildOptions::new(folder.join(DEFAULT_CONFIG));
    BuildOptions { config_required: false, demos: DemoMode::None, ..defaults }
}

/// Returns the content folder that a build in `folder` would read, relative to `folder`.
pub(super) fn content_folder(folder: &Path) -> PathBuf {
    let content = options(folder).content_dir();
    content.strip_prefix(folder).unwrap_or(&content).to_owned()
}

/// Returns a Markdown file in the content folder that a build in `folder` would read.
pub(super) fn existing_page(folder: &Path) -> Option<PathBuf> {
    let is_content = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        let is_generated =
            [MARKER, "CACHEDIR.TAG", "pyvenv.cfg"].iter().any(|mark| entry.path().join(mark).exists());
        entry.depth() == 0 || !name.starts_with('.') && name != "node_modules" && !is_generated
    };
    let walk = WalkDir::new(options(folder).content_dir()).sort_by_file_name().into_iter();
    let mut entries = walk.filter_entry(is_content).flatten();
    entries
        .find(|entry| SourcePath::new(entry.file_name().to_string_lossy()).is_markdown())
        .map(DirEntry::into_path)
}

/// Creates a `site.toml` from the starter's, unless that would change what the site publishes. Returns whether it did.
///
/// # Errors
/// Returns an error if the file cannot be written, or the site cannot be read.
pub(super) fn configure(folder: &Path, starter: &str) -> Result<bool, Error> {
    let options = options(folder);
    let Some(before) = Publication::of(&options)? else { return Ok(false) };

    // Naming the folder enables `templates/` and `static/`, which is right unless they are an application's.
    let settings = without_sample_values(starter);
    let with_folder = options
        .is_whole_project()
        .then(|| settings.replacen("\n\n", "\n\n# The folder of the pages.\ncontent = \".\"\n\n", 1));
    for text in with_folder.into_iter().chain([settings]) {
        fs::write(&options.config, text).map_err(Error::io("write", &options.config))?;
        if Publication::of(&options).is_ok_and(|after| after.as_ref() == Some(&before)) {
            return Ok(true);
        }
    }
    fs::remove_file(&options.config).map_err(Error::io("remove", &options.config))?;
    Ok(false)
}

/// Comments out every setting but the layout, so that the site keeps its own title and language.
fn without_sample_values(starter: &str) -> String {
    let is_sample = |line: &str| line.starts_with(char::is_alphabetic) && !line.starts_with("layout ");
    starter.lines().flat_map(|line| [if is_sample(line) { "# " } else { "" }, line, "\n"]).collect()
}

/// What a site publishes.
#[derive(PartialEq, Eq)]
struct Publication {
    /// The URL of each file, and the URL that another generator gave it, which is redirected.
    urls: BTreeSet<(String, Option<String>)>,
    /// The folders that are not content, such as a theme's `static/`, which is published in another way.
    other_folders: BTreeSet<PathBuf>,
}

impl Publication {
    /// Returns `None` if errors in another generator's configuration leave that unknown.
    fn of(options: &BuildOptions) -> Result<Option<Self>, Error> {
        let list = Build::new(options).files(&Silent)?;
        let urls = list.files.into_iter().filter_map(|file| Some((file.url?, file.original_url))).collect();
        let other_folders = options.not_content().into_iter().filter(|path| path.is_dir()).collect();
        Ok(list.diagnostics.is_empty().then_some(Self { urls, other_folders }))
    }
}
