//! Starlight: `astro.config.mjs`.

mod branding;

use super::shared::files::{Folder, Located};
use super::shared::folders::{file_routes, scripted_front_page};
use super::shared::scripts::Scripts;
use super::shared::sidebar::{Context, Format, Reader};
use super::shared::{base_path, generated};
use super::{Adapter, Detection};
use crate::Diagnostic;
use crate::base::javascript::{self, Node};
use crate::markdown::Syntax;
use crate::site::navigation::Sidebar;
use crate::site::project::{Absence, Project, UrlNames};

const FILES: &[&str] = &["astro.config"];

const SIDEBAR: Format = Format {
    label: &["label"],
    link: &["link", "slug", "id"],
    folder: &["autogenerate.directory"],
    base: &[],
    is_decoration: |_| false,
};

pub(super) struct Starlight;

impl Adapter for Starlight {
    fn detect(&self, folder: &Folder<'_>) -> Detection {
        Detection::of_scripts(&Scripts::read(folder, FILES))
    }

    fn load(&self, site: &Located<'_>, diagnostics: &mut Vec<Diagnostic>) -> Option<Project> {
        let scripts = Scripts::read(&site.folder, FILES);
        let pages = scripts.main_path()?.with_file_name("src/pages");
        diagnostics.extend(scripts.errors());
        let mut project = Project::for_tool(Syntax::default());
        scripts.read_common("starlight", &mut project);
        project.branding = branding::read(site, &scripts);
        project.layout.host_folders.push(site.folder.join("public"));
        project.pages.underscore_partials = true;
        project.navigation.sidebar = sidebar(&scripts);
        project.navigation.groups_named_by_folder = true;

        let links = &mut project.links;
        links.routes.extend(scripts.text("base").as_deref().map(base_path));
        links.absent = generated(&["sitemap-index.xml"]);
        links.absent.extend(file_routes(&pages, Absence::Generated));
        links.url_names = UrlNames::Slugs;
        links.parent_links_use_url = true;
        links.sibling_links_use_url = true;
        links.index_without_slash = true;
        diagnostics.extend(scripted_front_page(&site.folder, &pages));
        Some(project)
    }
}

fn sidebar(scripts: &Scripts) -> Option<Sidebar> {
    let mut reader = Reader::new(scripts, &SIDEBAR);
    for (index, script) in scripts.0.iter().enumerate() {
        script.values("sidebar").for_each(|value| reader.add(value, Context::of(index)));
        if let Some(topics) = topics(script.nodes()) {
            reader.add(topics, Context::of_topics(index));
        }
    }
    reader.finish()
}

/// The argument of the `starlight-sidebar-topics` plugin; empty if the plugin is imported but the call is not found.
fn topics(file: &[Node]) -> Option<&[Node]> {
    let (plugin, ..) =
        javascript::imports(file).into_iter().find(|(.., from)| from.ends_with("sidebar-topics"))?;
    let mut lists = javascript::objects(file).filter_map(|object| javascript::property(object, "plugins"));
    let argument = lists.find_map(|list| {
        let [Node::Group('[', calls)] = list else { return None };
        javascript::items(calls).find_map(|call| match call {
            [Node::Name(name), Node::Group('(', arguments)] if name == plugin => {
                javascript::items(arguments).next()
            }
            _ => None,
        })
    });
    Some(argument.unwrap_or_default())
}
