//! The adapter for VitePress, which reads the configuration scripts in `.vitepress/`.

mod branding;
mod keys;
mod publisher;
mod rewrites;

use std::path::{Path, PathBuf};

use serde_json::json;
use walkdir::WalkDir;

use super::shared::audit::Audit;
use super::shared::files::{Folder, ProjectPaths};
use super::shared::frame::{ALL_LEVELS, reference};
use super::shared::plugins::Plugins;
use super::shared::publisher::Generator;
use super::shared::script_evaluator::Evaluator;
use super::shared::script_values::literal_text;
use super::shared::scripts::{EXTENSIONS, Scripts};
use super::shared::sidebar::{BarItem, Context, Format, Reader};
use super::shared::{base_path, components, generated};
use super::{Adapter, Detection, NamedFolder};
use crate::Diagnostic;
use crate::base::files::path::real_path;
use crate::base::formats::javascript;
use crate::base::formats::values;
use crate::base::web::url::is_address;
use crate::markdown::{Concealment, IdStyle, Syntax, TemplateLanguage};
use crate::site::config::project::Project;
use crate::site::navigation::UnlistedPages;

const FOLDER: &str = ".vitepress";

const SIDEBAR: Format = Format {
    label: &["text"],
    link: &["link"],
    folder: &[],
    base: &["base"],
    known: "text link items base collapsed collapsible",
    is_decoration: |_| false,
};

pub(super) struct VitePress;

impl Adapter for VitePress {
    fn detect(&self, folder: &Folder<'_>) -> Detection {
        let nested =
            ["", "docs/"].into_iter().filter(|parent| folder.join(&format!("{parent}{FOLDER}")).is_dir());
        let nested = nested.map(|parent| {
            let own = folder.join(&format!("{parent}{FOLDER}"));
            let scripts = read(folder, &own);
            let named = publisher::source_folder(folder, &own.with_file_name(""), &scripts);
            Detection {
                has_pages_here: parent.is_empty(),
                config: Some(scripts.main_path().map_or(own, Path::to_owned)),
                named_content: named.map(|named| named.map(|name| format!("{parent}{name}"))),
                default_content: if parent.is_empty() { &[] } else { &["docs"] },
                ..Detection::default()
            }
        });
        // If there are two configurations, prefer one that names its pages, and otherwise the one in `docs/`.
        nested.max_by_key(|found| found.named_content.is_some()).unwrap_or_default()
    }

    fn load(
        &self,
        site: &ProjectPaths<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<(Project, Generator)> {
        let own = own_folder(site)?;
        let scripts = read(&site.folder, &own);
        diagnostics.extend(scripts.errors());
        let mut project =
            Project::for_tool(Syntax { heading_ids: Some(IdStyle::Dashed), ..Syntax::default() });
        scripts.read_common("", &mut project);
        project.metadata.site_url = scripts.site_url("hostname", "base");
        project.branding = branding::read(site, &own, &scripts);
        project.dialect.has_macros = true;
        project.dialect.has_components = true;
        let environment = json!({ "DEV": false, "PROD": true, "MODE": "production" });
        let variables = json!({ "$frontmatter": {}, "import": { "meta": { "env": environment } } });
        let mut components = components::read(site, &own);
        components.add_slots("VPTeamPageTitle", &["title", "lead"]);
        components.add_slots("VPTeamPageSection", &["title", "lead", "members"]);
        project.includes.concealment =
            Some(Concealment { components, ..Concealment::new(TemplateLanguage::Vue, variables) });
        project.layout.host_folders.push(site.content.join("public"));

        project.pages.readme_beside_index = true;
        project.pages.public_folder = true;
        project.pages.translations_are_not_fallbacks = !site.keeps_book_layout();
        let audit = read_settings(site, &own, &scripts, &mut project);
        read_sidebar(site, &scripts, &mut project, diagnostics);

        project.links.routes.extend(scripts.text("base").as_deref().map(base_path));
        project.links.absent = generated(&["sitemap.xml"]);
        project.links.rejects_dead_links = !scripts.is_true("ignoreDeadLinks");
        project.links.rewrites = scripts.0.iter().any(|script| script.has_key("rewrites"));
        let generator = publisher::read(site, &own.with_file_name(""), &scripts, &mut project, diagnostics);
        let mut plugins = Plugins::new(site);
        scripts.main().for_each(|script| plugins.add_configured(&script.file));
        Some((
            project,
            Generator {
                sitemap: scripts.file_with_key("sitemap"),
                audit,
                undecided: plugins.undecided,
                ..generator
            },
        ))
    }
}

/// The `.vitepress` folder for the content, which is either in the content folder or in one of its parents within the
/// project.
fn own_folder(site: &ProjectPaths<'_>) -> Option<PathBuf> {
    let candidates =
        [site.content.join(FOLDER), site.folder.join("docs/.vitepress"), site.folder.join(FOLDER)];
    let is_above_content = |own: &Path| own.parent().is_some_and(|parent| site.content.starts_with(parent));
    // `srcDir` may also name a folder beside the configuration's own.
    let names_content = |own: &Path| {
        let base = own.with_file_name("");
        match publisher::source_folder(&site.folder, &base, &read(&site.folder, own)) {
            Some(NamedFolder::Literal(name)) => {
                real_path(&site.content).starts_with(real_path(&base.join(name)))
            }
            named => named.is_some(),
        }
    };
    candidates.into_iter().find(|own| own.is_dir() && (is_above_content(own) || names_content(own)))
}

/// Reads the scripts in a `.vitepress` folder, and a `config` script next to it.
fn read(folder: &Folder<'_>, own: &Path) -> Scripts {
    let beside = EXTENSIONS.map(|extension| own.with_file_name(format!("config.{extension}")));
    let inside = WalkDir::new(own).follow_root_links(false).max_depth(3).sort_by_file_name().into_iter();
    let inside = inside
        .filter_entry(|entry| ["theme", "cache", "dist"].iter().all(|other| entry.file_name() != *other));
    Scripts::at(folder, beside.into_iter().chain(inside.flatten().map(walkdir::DirEntry::into_path)))
}

/// Reads the description, line numbers and edit links, and finds the unsupported settings.
fn read_settings(site: &ProjectPaths<'_>, own: &Path, scripts: &Scripts, project: &mut Project) -> Audit {
    let mut evaluator = Evaluator::with_theme(&site.folder);
    let main = publisher::evaluate(scripts, &mut evaluator).to_value();
    // A `config` script beside the pages adds to the main one.
    let beside = scripts.main().find(|script| !script.path.starts_with(own));
    let beside =
        beside.map(|script| evaluator.export(&script.file, "default").to_value()).unwrap_or_default();
    let parts = [&beside, &main["locales"]["root"], &main];
    let text = |path: &str| parts.iter().find_map(|part| literal_text(part, path));
    project.metadata.description = text("description").map(str::to_owned);
    project.code.line_numbers = values::at(&main, "markdown.lineNumbers").is_some_and(|value| *value == true);
    project.frame = reference(Some(ALL_LEVELS));
    let pattern = text("themeConfig.editLink.pattern").filter(|url| is_address(url));
    project.frame.edit_url = pattern.map(|url| url.replace(":path", "{path}"));
    Audit::new(&evaluator.files, &json!([main, beside]), &keys::SETTINGS, &keys::FRONT_MATTER)
}

/// Returns the top-level items of the navigation bars of all languages. An item with a menu leads to each of its links.
fn bar_items(scripts: &Scripts) -> Vec<BarItem<'_>> {
    let mut items = Vec::new();
    for script in &scripts.0 {
        let declared = javascript::declarations(script.nodes());
        let is_bar = |name: &str| name.to_lowercase().contains("nav") || script.stem().starts_with("nav");
        let lists =
            script.values("nav").chain(declared.filter(|(name, _)| is_bar(name)).map(|(_, value)| value));
        for item in lists.flat_map(super::shared::branding::entries) {
            let Some(label) = javascript::text(item, "text") else { continue };
            for object in std::iter::once(item).chain(javascript::objects(item)) {
                let link = javascript::text(object, "link");
                let targets = javascript::text(object, "activeMatch").into_iter().chain(link);
                items.extend(targets.map(|target| BarItem {
                    label,
                    target: target.trim_start_matches('^'),
                    link,
                }));
            }
        }
    }
    items
}

fn read_sidebar(
    site: &ProjectPaths<'_>,
    scripts: &Scripts,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    let mut reader = Reader::new(scripts, &SIDEBAR);
    if !site.keeps_book_layout() {
        reader.bar = Some(bar_items(scripts));
        reader.unlisted = UnlistedPages::Omitted;
    }
    for (index, script) in scripts.0.iter().enumerate() {
        script.values("sidebar").for_each(|value| reader.add(value, Context::of(index)));
        if script.stem().starts_with("sidebar") {
            reader.add_export(Context::of(index));
        }
    }
    reader.apply(project, diagnostics);
}
