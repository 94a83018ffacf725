//! Applies a project's [`Layout`](crate::site::project::Layout) to the content: mounts and exclusions.

use std::path::Path;

use walkdir::WalkDir;

use super::{SourceTree, relative};
use crate::base::glob;
use crate::base::images::is_picture;
use crate::base::path::{SourcePath, is_hidden};
use crate::site::project::{Mount, Project};
use crate::{Diagnostic, Error};

impl SourceTree {
    /// Adds what the project mounts, and removes what it excludes.
    pub(crate) fn apply_layout(&mut self, project: &Project) -> Result<(), Error> {
        for Mount { target, source } in project.layout.translations.iter().chain(&project.layout.mounts) {
            if source.is_dir() {
                self.mount(target, Self::read(source, &[])?);
            } else {
                self.add_as(SourcePath::new(target), source);
            }
        }
        self.exclude(project);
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
                let message = format!("this page is shown in the place of `{path}` in the content folder");
                self.problems
                    .push(Diagnostic::warning("same-url", path.as_str(), message).hint("remove one of them"));
            }
        }
        self.files.extend(other.files.into_iter().map(|(path, bytes)| (moved(path), bytes)));
        let problems = other.problems.into_iter();
        self.problems.extend(problems.map(|found| Diagnostic { file: inside(&found.file), ..found }));
    }

    fn exclude(&mut self, project: &Project) {
        let is_kept = |path: &str| {
            let last = project.layout.exclusions.iter().rfind(|(pattern, _)| glob::matches(pattern, path));
            // A list of pages is excluded so that it does not become a page. It is still the navigation.
            last.is_none_or(|(_, is_kept)| *is_kept)
                || path.ends_with("SUMMARY.md")
                || project.navigation.list_page.as_deref() == Some(path)
        };
        self.pages.retain(|path, _| is_kept(path.as_str()));
        if project.layout.excludes_files {
            self.files.retain(|path, _| is_kept(path.as_str()));
            self.problems.retain(|problem| is_kept(&problem.file));
        }
    }

    fn remove_route_templates(&mut self) {
        let templates = self.pages.extract_if(.., |path, _| {
            path.as_str().split_once('[').is_some_and(|(_, rest)| rest.contains(']'))
        });
        self.problems.extend(templates.map(|(path, _)| {
            let message = "this is a template from which a script makes pages, and is left out";
            Diagnostic::warning("unsupported", path.as_str(), message).hint("write those pages as files")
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

/// Whether a folder contains Markdown, at any depth.
pub(crate) fn has_pages(folder: &Path) -> bool {
    const FILES_MAX: usize = 10_000;
    let files = WalkDir::new(folder).follow_root_links(false).into_iter().flatten().take(FILES_MAX);
    // `markdown-page.md` is a sample that comes with every new Docusaurus project.
    files
        .map(|file| SourcePath::new(file.file_name().to_string_lossy()))
        .any(|path| path.is_markdown() && path.name() != "markdown-page.md")
}
