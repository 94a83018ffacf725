//! `404.md`: the author's text for the page that hosts show at a missing URL.

use std::sync::Arc;

use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::base::locale::language;
use crate::markdown::Document;
use crate::site::config::Config;
use crate::site::{Page, PageKind, Site, Target, relative_url};

const URL: &str = "404.html";

/// Whether a file is the 404 page, in any language.
pub(in crate::site) fn is_not_found(path: &SourcePath, config: &Config) -> bool {
    let name = path
        .stem()
        .split_once('.')
        .filter(|(_, tag)| language::is_tag(tag))
        .map_or(path.stem(), |(name, _)| name);
    name == "404" && (path.folder().is_empty() || language::is_tag(path.folder()))
        || config.project.pages.not_found.as_deref() == Some(path.as_str())
}

impl Site {
    /// Removes the 404 page from `documents`. A host serves only one 404 page, so its translations are reported as
    /// unused.
    pub(in crate::site) fn take_not_found_page(
        &mut self,
        documents: &mut Vec<Arc<Document>>,
        config: &Config,
    ) -> Vec<Diagnostic> {
        // If `404.md` is next to a page such as `403.md`, it documents a status code and is an ordinary page.
        let is_status = |path: &SourcePath| {
            path.stem().len() == 3
                && path.stem().bytes().all(|byte| byte.is_ascii_digit())
                && path.stem() != "404"
        };
        let status_folders: Vec<_> = documents
            .iter()
            .filter(|document| is_status(&document.path))
            .map(|document| document.path.folder().to_owned())
            .collect();
        let is_match = |path: &SourcePath| {
            is_not_found(path, config) && !status_folders.iter().any(|folder| folder == path.folder())
        };

        let mut found: Vec<_> = documents.extract_if(.., |document| is_match(&document.path)).collect();
        found.sort_by_key(|document| {
            let mut names = document.path.as_str().split(['/', '.']);
            let is_translation = names.any(|name| language::is_tag(name) && name != config.language);
            (is_translation, document.path.stem() == "404")
        });

        let mut found = found.into_iter();
        if !self.files.contains_key(URL) {
            self.not_found = found.next().map(|document| Page {
                url: URL.to_owned(),
                title: config.set(&config.language, &document.title),
                label: None,
                introduction: String::new(),
                language: config.language.clone(),
                is_borrowed: false,
                is_outdated: false,
                kind: PageKind::Page,
                folder: String::new(),
                place: "404".to_owned(),
                document: Some(document),
                targets: Vec::new(),
            });
        }

        let used = self.not_found.as_ref().map_or(URL, Page::file);
        let message =
            format!("this page is not published because the site already uses `{used}` as its 404 page");
        found
            .map(|unused| Diagnostic::warning("unsupported", unused.path.as_str(), &message).note())
            .collect()
    }

    /// Stores the targets of the 404 page's links. The link resolver can't look up the 404 page, so links to anchors
    /// within that page are left as written.
    pub(in crate::site) fn set_not_found_targets(&mut self, mut targets: Vec<Target>) {
        let Some(page) = &mut self.not_found else { return };
        for (link, target) in page.document.iter().flat_map(|document| &document.links).zip(&mut targets) {
            if link.destination.starts_with('#') {
                *target = Target::Other(link.destination.clone());
            }
        }
        page.targets = targets;
    }

    /// Returns the custom 404 page with its internal links prefixed by `root`, because a host serves that page at URLs
    /// of any depth.
    pub(crate) fn not_found_at(&self, root: &str) -> Option<Page> {
        let mut page = self.not_found.clone()?;
        let links = page.document.iter().flat_map(|document| &document.links);
        for (link, target) in links.zip(&mut page.targets) {
            let (file, fragment) = match &*target {
                Target::Page { page, anchor } => {
                    (&self.pages[*page].url, anchor.as_ref().map(|anchor| format!("#{}", anchor.id)))
                }
                Target::File(file) => (file, Some(self.link_suffix(file, &link.destination))),
                _ => continue,
            };
            *target =
                Target::Other(format!("{root}{}{}", relative_url(URL, file), fragment.unwrap_or_default()));
        }
        Some(page)
    }
}
