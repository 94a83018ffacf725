//! Jekyll: `_config.yml`.

use super::shared::files::{Folder, Located};
use super::shared::generated;
use super::shared::settings::Settings;
use super::{Adapter, Detection};
use crate::Diagnostic;
use crate::markdown::Syntax;
use crate::site::project::Project;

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
        // Many repositories have this file only to choose a theme for GitHub Pages, next to a docsify site.
        project.navigation.ignores_sidebar_pages = false;
        project.links.absent = generated(&["sitemap.xml"]);
        Some(project)
    }
}
