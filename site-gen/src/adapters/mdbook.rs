//! mdBook: `book.toml`. Its navigation, `SUMMARY.md`, is a page of the content and is read in any project.

use super::shared::branding::Collector;
use super::shared::files::{Folder, Located};
use super::shared::settings::{Settings, strings};
use super::shared::{base_path, generated};
use super::{Adapter, Detection};
use crate::Diagnostic;
use crate::base::path::{SourcePath, linked_path};
use crate::base::url::is_address;
use crate::markdown::{Brackets, Syntax};
use crate::site::branding::Branding;
use crate::site::project::{Project, Redirect, UrlForm};

const FILES: &[&str] = &["book.toml"];

pub(super) struct MdBook;

impl Adapter for MdBook {
    fn detect(&self, folder: &Folder<'_>) -> Detection {
        let settings = Settings::read(folder, FILES);
        Detection::of(&settings, settings.text(&["book.src", "src"]), &[])
    }

    fn load(&self, site: &Located<'_>, diagnostics: &mut Vec<Diagnostic>) -> Option<Project> {
        let settings = Settings::read(&site.folder, FILES);
        settings.main()?;
        diagnostics.extend(settings.errors());
        let mut project = Project::for_tool(Syntax {
            tab_and_term_ids: true,
            preprocessor_directives: true,
            ..Syntax::default()
        });
        project.metadata.title = settings.text(&["book.title", "title"]);
        project.metadata.language = settings.text(&["book.language", "language"]);

        let has_mathjax = settings.get("output.html.mathjax-support").is_some_and(|value| *value == true);
        let mut plugins = settings.entries("preprocessor").chain(settings.entries("output"));
        project.dialect.brackets = has_mathjax.then_some(Brackets::Escaped);
        project.dialect.has_formulas = plugins.any(|(name, _)| name.contains("katex"));
        project.includes.tex_macros =
            settings.text(&["preprocessor.katex.macros", "macros"]).map(|name| site.folder.join(&name));
        let prefixes = settings.entries("output.html.code.hidelines");
        project.includes.hidden_lines = prefixes
            .filter_map(|(language, prefix)| Some((language.clone(), prefix.as_str()?.to_owned())))
            .collect();

        project.layout.host_folders.push(site.content.clone());
        project.pages.summary_defines_pages = true;
        project.pages.not_found = settings.text(&["output.html.input-404"]);
        project.navigation.ignores_nested_summaries = false;
        project.links.routes.extend(settings.text(&["output.html.site-url"]).as_deref().map(base_path));
        project.links.published_urls = Some(UrlForm::File);
        project.links.absent = generated(&["print"]);
        // Books are often published next to each other, and link to each other with `../`.
        project.links.stops_at_root = false;
        project.redirects = redirects(&settings);
        project.branding = branding(&site.folder, &settings);
        Some(project)
    }
}

fn branding(folder: &Folder<'_>, settings: &Settings) -> Branding {
    let theme = settings.text(&["output.html.theme"]).unwrap_or_else(|| "theme".to_owned());
    let mut found = Collector::of(settings);
    found.favicon(None, &["favicon.svg", "favicon.png"], &[folder.join(&theme)]);
    found.repository(settings.text(&["output.html.git-repository-url"]).as_deref());
    found.styles(strings(settings.get("output.html.additional-css")), &[folder.join("")]);
    found.scripts(strings(settings.get("output.html.additional-js")));
    found.branding
}

/// Reads `output.html.redirect`. A relative target is relative to the old URL.
fn redirects(settings: &Settings) -> Vec<Redirect> {
    let entries =
        settings.entries("output.html.redirect").filter_map(|(from, to)| Some((from, to.as_str()?)));
    let redirects = entries.map(|(from, to)| match is_address(to) || to.starts_with('/') {
        true => Redirect::new(from, to),
        false => Redirect::new(from, linked_path(SourcePath::new(from).folder(), to)),
    });
    redirects.collect()
}
