//! Jekyll: `_config.yml`.

use super::shared::exclusions::{Setting, verbatim};
use super::shared::files::{Folder, Located};
use super::shared::generated;
use super::shared::settings::Settings;
use super::{Adapter, Detection};
use crate::Diagnostic;
use crate::base::glob::PatternSyntax;
use crate::markdown::Syntax;
use crate::site::project::{Exclusion, ExclusionScope, Project};

const CONFIG: &str = "_config.yml";

pub(super) struct Jekyll;

impl Adapter for Jekyll {
    /// The pages are among the project's other files, so the configuration says nothing about their folder.
    fn detect(&self, _: &Folder<'_>) -> Detection {
        Detection::default()
    }

    fn load(&self, site: &Located<'_>, diagnostics: &mut Vec<Diagnostic>) -> Option<Project> {
        let settings = Settings::read(&site.folder, &[CONFIG]);
        settings.main()?;
        diagnostics.extend(settings.errors());
        let mut project = Project::for_tool(Syntax::default());
        project.dialect.has_macros = true;
        project.pages.published_key = true;
        // Another content folder is not the site that this configuration describes.
        if site.content == site.folder.path {
            project.layout.exclusions = exclusions(&settings, diagnostics);
        }
        // Many repositories have this file only to choose a theme for GitHub Pages, next to a docsify site.
        project.navigation.ignores_sidebar_pages = false;
        project.links.absent = generated(&["sitemap.xml"]);
        Some(project)
    }
}

/// Reads `exclude`, whose entries match the start of a path, and adds `_drafts/`.
fn exclusions(settings: &Settings, diagnostics: &mut Vec<Diagnostic>) -> Vec<Exclusion> {
    let setting = |scope| Setting { key: "exclude", syntax: PatternSyntax::Fnmatch, scope };
    let with_prefix = |entry: &str| match entry.trim_start_matches("./") {
        "" => Vec::new(),
        glob if glob.contains(['*', '?', '[']) => verbatim(glob.trim_end_matches('/')),
        prefix => vec![format!("{prefix}*")],
    };
    let excluded =
        setting(ExclusionScope::AllFiles).read(settings, settings.get("exclude"), with_prefix, diagnostics);
    let drafts =
        setting(ExclusionScope::Drafts).read(settings, Some(&"_drafts".into()), verbatim, diagnostics);
    excluded.into_iter().chain(drafts).collect()
}
