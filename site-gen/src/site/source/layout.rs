//! Applies a project's [`Layout`] to the content: mounts and exclusions.

use std::path::{self, Path, PathBuf};

use walkdir::WalkDir;

use super::{SourceTree, relative};
use crate::base::images::is_picture;
use crate::base::path::{SourcePath, is_hidden};
use crate::site::config::Config;
use crate::site::project::{Exclusion, ExclusionScope, Layout, Mount};
use crate::{Diagnostic, Error};

impl SourceTree {
    /// Adds what the project mounts, and removes what it excludes.
    pub(crate) fn apply_layout(&mut self, content: &Path, config: &Config) -> Result<(), Error> {
        let project = &config.project;
        for Mount { target, source } in project.layout.translations.iter().chain(&project.layout.mounts) {
            if source.is_dir() {
                self.mount(target, Self::read(source, &[])?);
            } else {
                self.add_as(SourcePath::new(target), source);
            }
        }
        self.exclude(content, config);
        if project.pages.route_templates {
            self.remove_route_templates();
        }
        project.layout.image_folders.iter().for_each(|folder| self.add_images(folder));
        Ok(())
    }

    /// Takes in pages that lie elsewhere, such as those of a language, as if they were in a folder of the content.
    fn mount(&mut self, folder: &str, other: Self) {
        let inside = |path: &str| format!("{folder}/{path}").trim_start_matches('/').to_owned();
        let moved = |path: SourcePath| SourcePath::new(inside(path.as_str()));
        for (path, text) in other.pages.into_iter().map(|(path, text)| (moved(path), text)) {
            if self.pages.insert(path.clone(), text).is_some() {
                let message = format!("this page overrides `{path}` in the content folder");
                self.problems
                    .push(Diagnostic::warning("same-url", path.as_str(), message).hint("remove one of them"));
            }
        }
        self.files.extend(other.files.into_iter().map(|(path, bytes)| (moved(path), bytes)));
        let problems = other.problems.into_iter();
        self.problems.extend(problems.map(|found| Diagnostic { file: inside(&found.file), ..found }));
    }

    fn exclude(&mut self, content: &Path, config: &Config) {
        let layout = &config.project.layout;
        let is_kept = |path: &SourcePath| {
            let applies = |rule: &&Exclusion| match rule.scope {
                ExclusionScope::AllFiles => true,
                ExclusionScope::Pages => path.is_markdown(),
                ExclusionScope::Drafts => !config.drafts,
            };
            !layout
                .exclusions
                .iter()
                .filter(applies)
                .any(|rule| is_excluded(rule, layout, content, path.as_str()))
        };
        // A list of pages is excluded so that it does not become a page. It is still the navigation.
        let is_list = |path: &SourcePath| {
            path.name() == "SUMMARY.md"
                || config.project.navigation.list_page.as_deref() == Some(path.as_str())
        };
        self.pages.retain(|path, _| is_list(path) || is_kept(path));
        self.files.retain(|path, _| is_kept(path));
        self.problems.retain(|problem| is_kept(&SourcePath::new(&problem.file)));
    }

    fn remove_route_templates(&mut self) {
        let templates = self.pages.extract_if(.., |path, _| {
            path.as_str().split_once('[').is_some_and(|(_, rest)| rest.contains(']'))
        });
        self.problems.extend(templates.map(|(path, _)| {
            let message = "this file is ignored because it is a template for pages that a script generates";
            Diagnostic::warning("unsupported", path.as_str(), message)
                .hint("create those pages as Markdown files")
        }));
    }

    /// Adds the images in a folder, unless the content has a file at the same path.
    fn add_images(&mut self, folder: &Path) {
        let entries = WalkDir::new(folder).follow_root_links(false).min_depth(1).into_iter();
        let entries = entries.filter_entry(|entry| !is_hidden(entry.file_name())).flatten();
        for image in entries.filter(|entry| entry.file_type().is_file() && is_picture(entry.path())) {
            if let Ok(bytes) = std::fs::read(image.path()) {
                self.files.entry(SourcePath::new(relative(folder, image.path()))).or_insert(bytes);
            }
        }
    }
}

fn is_excluded(rule: &Exclusion, layout: &Layout, content: &Path, path: &str) -> bool {
    let subject = match &rule.relative_to {
        Some(folder) => path_in(folder, &layout.on_disk(content, path)),
        // A translation is excluded along with its original.
        None if layout.translation(path).is_some() => path.split_once('/').map(|(_, rest)| rest.to_owned()),
        None => Some(path.to_owned()),
    };
    subject.is_some_and(|subject| rule.patterns.covers(&subject) != rule.is_allow_list)
}

/// The path of a file relative to a folder that contains it, as written or after following symbolic links.
fn path_in(folder: &Path, file: &Path) -> Option<String> {
    let inside = |folder: PathBuf, file: PathBuf| file.starts_with(&folder).then(|| relative(&folder, &file));
    inside(path::absolute(folder).ok()?, path::absolute(file).ok()?)
        .or_else(|| inside(folder.canonicalize().ok()?, file.canonicalize().ok()?))
}

/// Whether a folder contains Markdown, at any depth.
pub(crate) fn has_pages(folder: &Path) -> bool {
    const FILES_MAX: usize = 10_000;
    let files = WalkDir::new(folder).follow_root_links(false).into_iter().flatten().take(FILES_MAX);
    // `markdown-page.md` is a sample that comes with every new Docusaurus project.
    files
        .map(|file| SourcePath::new(file.file_name().to_string_lossy()))
        .any(|path| path.is_markdown() && path.name() != "markdown-page.md")
}
