//! The adapter for Starlight, which reads `astro.config.mjs`.

mod branding;
mod keys;
mod publisher;

use serde_json::Value;

use super::shared::audit::Audit;
use super::shared::files::{Folder, ProjectPaths};
use super::shared::folders::{copy_folders, file_routes, other_routes, scripted_front_page};
use super::shared::frame::{ALL_LEVELS, content_path, edit_url, reference};
use super::shared::plugins::Plugins;
use super::shared::publisher::{Generator, lost_urls};
use super::shared::script_evaluator::Evaluator;
use super::shared::script_values::{Js, literal_text};
use super::shared::scripts::{Script, Scripts};
use super::shared::sidebar::{Context, Format, Reader};
use super::shared::{base_path, components, generated};
use super::{Adapter, Detection, NamedFolder};
use crate::Diagnostic;
use crate::base::files::path::normal;
use crate::base::formats::javascript::{self, Node};
use crate::base::formats::values;
use crate::markdown::{Concealment, IdStyle, Syntax, TemplateLanguage};
use crate::site::config::project::{MissingReason, Project, UrlNames};

const FILES: &[&str] = &["astro.config"];

const SIDEBAR: Format = Format {
    label: &["label"],
    link: &["link", "slug", "id"],
    folder: &["autogenerate.directory"],
    base: &[],
    known: "label link slug id items autogenerate.directory collapsed badge translations",
    is_decoration: |_| false,
};

pub(super) struct Starlight;

impl Adapter for Starlight {
    fn detect(&self, folder: &Folder<'_>) -> Detection {
        let scripts = Scripts::read(folder, FILES);
        let Some(main) = scripts.main().next() else { return Detection::default() };
        let named_content = match source_folder(folder, main) {
            Some(NamedFolder::Literal(name)) => (publisher::loader_folder(folder, &name))
                .or(Some(NamedFolder::Literal(format!("{name}/content/docs")))),
            named => named.or_else(|| publisher::loader_folder(folder, "src")),
        };
        Detection { named_content, default_content: &["src/content/docs"], ..Detection::of_scripts(&scripts) }
    }

    fn load(
        &self,
        site: &ProjectPaths<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<(Project, Generator)> {
        let scripts = Scripts::read(&site.folder, FILES);
        let main = scripts.main().next()?;
        let named = source_folder(&site.folder, main);
        let source = normal("", named.as_ref().and_then(NamedFolder::literal).unwrap_or("src"));
        let pages = site.folder.join(&normal(&source, "pages"));
        diagnostics.extend(scripts.errors());
        let mut project = Project::for_tool(Syntax {
            heading_ids: Some(IdStyle::Trimmed),
            hero_on_any_page: true,
            ..Syntax::default()
        });
        scripts.read_common("starlight", &mut project);
        project.metadata.site_url = scripts.site_url("site", "base");
        project.branding = branding::read(site, &scripts);
        let components = components::read(site, &site.folder.join(&source));
        project.includes.concealment =
            Some(Concealment { components, ..Concealment::new(TemplateLanguage::Mdx, Value::Null) });
        project.layout.host_folders.push(site.folder.join("public"));
        read_sidebar(&scripts, &mut project, diagnostics);
        project.navigation.groups_named_by_folder = true;
        project.navigation.orders_folders_by_pages = true;
        let audit = read_settings(site, main, &mut project);

        let links = &mut project.links;
        links.routes.extend(scripts.text("base").as_deref().map(base_path));
        links.absent = generated(&["sitemap-index.xml"]);
        links.absent.extend(file_routes(&pages, MissingReason::Generated));
        links.url_names = UrlNames::Slugs;
        links.parent_links_use_url = true;
        links.sibling_links_use_url = true;
        links.index_without_slash = true;
        links.has_fallback_urls = true;
        diagnostics.extend(scripted_front_page(site, &pages).into_iter().chain(other_routes(&pages, true)));

        let mut evaluator = Evaluator::new(&site.folder);
        let config = evaluator.export(&main.file, "default");
        let mut plugins = Plugins::new(site);
        let unknown = unknown_plugins(&config);
        diagnostics.extend(plugins.add_listed(&main.file, unknown.iter().map(|name| (name.as_str(), ""))));
        evaluator.files.iter().for_each(|file| plugins.add_configured(file));
        let public = evaluator.mention("publicDir").map_or(Js::Undefined, |_| config.get("publicDir"));
        copy_folders(site, &site.folder, public.texts_or("public").unwrap_or_default(), &mut project);
        let is_missing = |name: &&String| *name != "root" && !site.content.join(name).is_dir();
        diagnostics.extend(project.metadata.locales.keys().filter(is_missing).map(|name| {
            lost_urls(
                main.path.display().to_string(),
                &format!("the URLs in `/{name}/`, a language without pages,"),
            )
        }));
        let generator = publisher::read(site, &config, &source, diagnostics);
        Some((
            project,
            Generator {
                sitemap: scripts.file_with_key("site"),
                audit,
                undecided: plugins.undecided,
                ..generator
            },
        ))
    }
}

/// Reads the description, topics, line numbers and edit links, and finds the unsupported settings.
fn read_settings(site: &ProjectPaths<'_>, main: &Script, project: &mut Project) -> Audit {
    let mut evaluator = Evaluator::with_theme(&site.folder);
    let mut config = evaluator.export(&main.file, "default").to_value();
    let integrations = config.get_mut("integrations").and_then(Value::as_array_mut).into_iter().flatten();
    let options = integrations.filter_map(Value::as_object_mut).find_map(|it| it.remove("starlight"));
    let options = options.unwrap_or_default();
    project.metadata.description = literal_text(&options, "description").map(str::to_owned);
    project.code.line_numbers = values::at(&options, "expressiveCode.defaultProps.showLineNumbers")
        .is_some_and(|value| *value == true);
    project.frame = reference(Some(ALL_LEVELS));
    project.frame.navigation.tabs = topics(main.nodes()).is_some();
    let folder = content_path(site, &site.folder.path);
    project.frame.edit_url =
        literal_text(&options, "editLink.baseUrl").and_then(|base| edit_url(base, &folder));
    let all = serde_json::json!([config, { "starlight": options }]);
    Audit::new(&evaluator.files, &all, &keys::SETTINGS, &keys::FRONT_MATTER)
}

/// Reads Astro's `srcDir`, the folder that holds the collections and their configuration.
fn source_folder(folder: &Folder<'_>, main: &Script) -> Option<NamedFolder> {
    let mut evaluator = Evaluator::new(folder);
    let config = evaluator.export(&main.file, "default");
    evaluator.folder(&config, "srcDir", &folder.path)
}

/// Returns the names of the Starlight plugins that are not known to leave all pages published.
fn unknown_plugins(config: &Js) -> Vec<String> {
    const KNOWN: [&str; 6] =
        ["autodrafts", "docsearch", "imagezoom", "linksvalidator", "sidebartopics", "theme"];
    let mut names = Vec::new();
    for integration in
        config.get("integrations").items().filter(|it| matches!(it, Js::Call(name, _) if name == "starlight"))
    {
        for plugin in integration.get("plugins").items() {
            names.extend(if let Js::Call(name, _) = plugin { Some(name.clone()) } else { None });
        }
    }
    names.retain(|name| !KNOWN.iter().any(|known| name.to_lowercase().contains(known)));
    names
}

fn read_sidebar(scripts: &Scripts, project: &mut Project, diagnostics: &mut Vec<Diagnostic>) {
    let mut reader = Reader::new(scripts, &SIDEBAR);
    for (index, script) in scripts.0.iter().enumerate() {
        script.values("sidebar").for_each(|value| reader.add(value, Context::of(index)));
        if let Some(topics) = topics(script.nodes()) {
            reader.add(topics, Context::of_topics(index));
        }
    }
    reader.apply(project, diagnostics);
}

/// Returns the list of topics passed to the `starlight-sidebar-topics` plugin. The list is empty if the plugin is
/// imported but its call is not found.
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
