//! The adapter for Docusaurus, which reads `docusaurus.config.js` and `sidebars.js` from the project root or
//! `website/`.

mod branding;
mod instances;
mod keys;
mod publisher;
mod settings;

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::Value;
use walkdir::{DirEntry, WalkDir};

use self::instances::Configuration;
use self::publisher::DocusaurusPublisher;
use super::shared::exclusions::undecided;
use super::shared::files::{ConfigFile, Folder, ProjectPaths};
use super::shared::folders::{
    content_outside, copy_folders, file_routes, has_home_page, other_routes, scripted_front_page,
    use_static_folder,
};
use super::shared::plugins::Plugins;
use super::shared::publisher::{Generator, lost_urls};

use super::shared::script_values::Js;
use super::shared::scripts::{Script, Scripts, literal};
use super::shared::sidebar::{BarItem, Context, Format, Reader};
use super::shared::{base_path, components, generated};
use super::{Adapter, Detection, NamedFolder};
use crate::Diagnostic;
use crate::base::files::path::SourcePath;
use crate::base::formats::javascript;
use crate::base::locale::language;
use crate::markdown::{Concealment, Syntax, TemplateLanguage, is_plain, title_of_name};
use crate::site::config::project::{MissingReason, Mount, Project};
use crate::site::plain_title;
use crate::site::source::has_pages;

const FILES: &[&str] = &["docusaurus.config", "website/docusaurus.config", "sidebars", "website/sidebars"];

/// The folder below `i18n/<language>/` that holds the translated pages, with one subfolder per docs version.
const TRANSLATED_DOCS: &str = "docusaurus-plugin-content-docs";

/// Substrings that identify plugins that are either supported or known not to hide pages.
const KNOWN_PLUGINS: [&str; 6] = ["client-redirects", "content-", "ideal-image", "pwa", "sass", "search"];

const SIDEBAR: Format = Format {
    label: &["label"],
    link: &["link", "link.id", "id", "href"],
    folder: &["dirName"],
    base: &[],
    known: "type id label href items dirName collapsed collapsible link link.type link.id key translatable autoAddBaseUrl",
    is_decoration: |entry| javascript::text(entry, "type") == Some("html"),
};

pub(super) struct Docusaurus;

impl Adapter for Docusaurus {
    fn detect(&self, folder: &Folder<'_>) -> Detection {
        let scripts = Scripts::read(folder, FILES);
        let in_website = scripts.main().any(|script| script.path.starts_with(folder.join("website")));
        // Docusaurus 1 uses `siteConfig.js` as its configuration file.
        let has_docs = scripts.main_path().is_some() || folder.has("website/siteConfig.js");

        Detection {
            named_content: content_folder(folder, &scripts),
            default_content: match (has_docs, in_website) {
                (_, true) => &["website/docs", "docs"],
                (true, false) => &["docs"],
                (false, false) => &[],
            },
            ..Detection::of_scripts(&scripts)
        }
    }

    fn load(
        &self,
        site: &ProjectPaths<'_>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<(Project, Generator)> {
        let scripts = Scripts::read(&site.folder, FILES);
        if scripts.0.is_empty() {
            return None;
        }
        diagnostics.extend(scripts.errors());

        let mut project = Project::for_tool(Syntax::default());
        scripts.read_common("", &mut project);
        project.metadata.site_url = scripts.site_url("url", "baseUrl");
        project.branding = branding::read(site, &scripts);
        project.dialect.has_components = true;
        project.pages.translations_are_mounted = true;

        let audit = scripts.main().next().map(|main| settings::read(site, main, &mut project, diagnostics));
        read_sidebar(site, &scripts, &mut project, diagnostics);

        let links = &mut project.links;
        links.routes.extend(scripts.text("baseUrl").as_deref().map(base_path));
        links
            .routes
            .extend(["@site", "docs"].map(str::to_owned).into_iter().chain(scripts.text("routeBasePath")));
        links.absent = generated(&["sitemap.xml", "tags/", "search", "blog"]);
        links.rejects_dead_links = scripts.text("onBrokenLinks").is_none_or(|action| action == "throw");
        links.relative_to_root = true;
        links.index_without_slash = true;
        links.prefers_translations = true;
        links.has_fallback_urls = true;

        if let Some(main) = scripts.main().next() {
            let components = components::read(site, &main.path.with_file_name("src"));
            project.includes.concealment =
                Some(Concealment { components, ..Concealment::new(TemplateLanguage::Jsx, Value::Null) });

            let pages = main.path.with_file_name("src/pages");
            project.links.absent.extend(file_routes(&pages, MissingReason::Reported));
            let home = home_page(site, main).filter(|_| !site.is_whole_folder());
            diagnostics.extend(scripted_front_page(site, &pages).filter(|_| home.is_none()));
            diagnostics.extend(other_routes(&pages, false));

            if !site.is_whole_folder() {
                project.layout.translations = translations(site, &main.path, &project);
                project.layout.mounts.extend(home);
                report_unread_folders(site, &scripts, main, &mut project, diagnostics);
            } else if content_folder(&site.folder, &scripts).is_none() {
                diagnostics.extend(content_outside(&site.root, &main.path, "../docs"));
            }
        }

        use_static_folder(site, &mut project);
        let generator = generator(site, &scripts, &mut project, diagnostics)?;
        let sitemap = scripts.file_with_key("url");
        Some((project, Generator { sitemap, audit: audit.unwrap_or_default(), ..generator }))
    }
}

/// Returns the content folder: the `path` option of the docs plugin, or the folder of the newest release if the site
/// publishes only released versions or has no `docs` folder.
fn content_folder(folder: &Folder<'_>, scripts: &Scripts) -> Option<NamedFolder> {
    let main = scripts.main().next();
    let config = main.map(|main| Configuration::read(folder, main));
    let parent =
        if main.is_some_and(|main| main.path.starts_with(folder.join("website"))) { "website/" } else { "" };

    let evaluated = config.as_ref().and_then(|config| {
        let options = config.instances.first()?;
        match config.released_versions(options).first() {
            Some(newest) if config.publishes_current(options) == Ok(false) => {
                Some(NamedFolder::Literal(format!("versioned_docs/version-{newest}")))
            }
            _ => config.path(options),
        }
    });
    let literal_path = || {
        javascript::objects(main?.nodes())
            .find_map(|object| javascript::text(object, "docs.path"))
            .map(|path| NamedFolder::Literal(path.to_owned()))
    };
    if let Some(named) = evaluated.or_else(literal_path) {
        return Some(named.map(|path| parent.to_owned() + path.trim_start_matches("./")));
    }

    // Without a `docs` folder, use the newest release.
    let has_docs = folder.has("docs") || folder.has("../docs");
    let versions = folder.file_at(&folder.join("versions.json"))?;
    if has_docs {
        return None;
    }
    let versions: Vec<String> = serde_json::from_str(&versions.text).ok()?;
    Some(NamedFolder::Literal(format!("versioned_docs/version-{}", versions.first()?)))
}

/// Reads the settings that determine which files are published, and adds the static folders to the project. Reports
/// unknown plugins, and the settings whose drafts or URLs can't be reproduced.
fn generator(
    site: &ProjectPaths<'_>,
    scripts: &Scripts,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) -> Option<Generator> {
    let main = scripts.main().next().or(scripts.0.first())?;
    let config = Configuration::read(&site.folder, main);

    let names = config.plugin_names();
    let is_unknown = |name: &&str| {
        !name.is_empty()
            && !name.starts_with("@docusaurus/")
            && !KNOWN_PLUGINS.iter().any(|known| name.contains(known))
    };
    let mut plugins = Plugins::new(site);
    let unknown = names.iter().map(String::as_str).filter(is_unknown);
    diagnostics.extend(plugins.add_listed(&main.file, unknown.map(|name| (name, name))));
    config.evaluator.files.iter().for_each(|file| plugins.add_configured(file));

    let sets_visibility =
        |file: &&ConfigFile| ["draft", "unlisted"].iter().any(|key| file.text.contains(key));
    if let Some(file) = config.evaluator.mention("parseFrontMatter").filter(sets_visibility) {
        let message = "cannot evaluate `parseFrontMatter`, which may turn pages into drafts".to_owned();
        diagnostics.extend(undecided(site, file, "parseFrontMatter", message));
    }

    if main.is_main() {
        let named = config.values.get("staticDirectories");
        let names = if config.evaluator.mention("staticDirectories").is_none() {
            vec!["static".to_owned()]
        } else {
            named.strings().unwrap_or_default()
        };
        copy_folders(site, &config.folder, names.iter().map(String::as_str), project);
    }

    let generates_index =
        |script: &&Script| script.values("type").any(|kind| literal(kind) == Some("generated-index"));
    if let Some(script) = scripts.0.iter().find(generates_index) {
        diagnostics.push(lost_urls(
            script.path.display().to_string(),
            "the category pages that this sidebar generates",
        ));
    }
    for key in ["createRedirects", "fromExtensions", "toExtensions"] {
        if let Some(file) = config.evaluator.mention(key) {
            let what = format!("the redirects that `{key}` generates");
            diagnostics.push(lost_urls(file.path.display().to_string(), &what));
        }
    }

    let publisher = DocusaurusPublisher::read(site, &config, &project.layout, diagnostics);
    Some(Generator { undecided: plugins.undecided, ..Generator::new("Docusaurus", Vec::new(), publisher) })
}

/// Returns the Markdown home page in `src/pages`, unless the content has one of its own or the pages plugin has options,
/// which may exclude it.
fn home_page(site: &ProjectPaths<'_>, main: &Script) -> Option<Mount> {
    let config = Configuration::read(&site.folder, main);
    let presets = config.values.get("presets");
    // A preset with options is written as `[name, options]`.
    let has_default_pages = presets.items().any(|preset| {
        matches!(preset, Js::List(parts)
            if parts.get(1).is_some_and(|options| options.get("pages") == Js::Undefined))
    });

    let name =
        ["index.md", "index.mdx"].into_iter().find(|name| config.folder.has(&format!("src/pages/{name}")))?;
    let source = config.folder.entry(&format!("src/pages/{name}"))?;
    if !has_default_pages || has_home_page(site) || site.is_content_overridden {
        return None;
    }
    Some(Mount { target: name.to_owned(), source })
}

/// Returns a mount for each language in `i18n/` that has translated pages.
fn translations(site: &ProjectPaths<'_>, config: &Path, project: &Project) -> Vec<Mount> {
    if site.is_content_overridden {
        return Vec::new();
    }

    let default_language = project.metadata.language.as_deref().unwrap_or("en");
    let is_released = site.content.parent().is_some_and(|parent| parent.ends_with("versioned_docs"));
    let version = site.content.file_name().filter(|_| is_released).unwrap_or(instances::CURRENT.as_ref());

    let mut mounts = Vec::new();
    for entry in config.with_file_name("i18n").read_dir().into_iter().flatten().flatten() {
        let Ok(tag) = entry.file_name().into_string() else { continue };
        let source = entry.path().join(TRANSLATED_DOCS).join(version);
        let is_language = language::is_tag(&tag) || project.metadata.locales.contains_key(&tag);
        if is_language && tag != default_language && site.folder.contains(&source) && has_pages(&source) {
            mounts.push(Mount { target: tag, source });
        }
    }

    mounts.sort();
    mounts
}

/// Warns about page folders that are ignored because they are outside the content folder, and records their URL
/// prefixes as already reported.
fn report_unread_folders(
    site: &ProjectPaths<'_>,
    scripts: &Scripts,
    main: &Script,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    const MOVE: &str = "move it into the content folder";

    // Additional plugins specify their folders in `path`.
    let plugin_folders =
        scripts.texts("path").map(|path| path.trim_start_matches("./")).filter(|path| is_plain(path));
    let mut unread: BTreeMap<_, _> =
        plugin_folders.chain(["blog", "src/pages"]).map(|name| (name, MOVE)).collect();
    unread.insert("versioned_docs", "build each version separately with `--content`");
    if project.layout.translations.is_empty() {
        unread.insert(
            "i18n",
            "move each language's pages into a subfolder of the content folder, such as `docs/uk/`",
        );
    }

    unread.retain(|name, _| {
        let folder = main.path.with_file_name(name);
        // The home page may be mounted from `src/pages`, so that folder counts only if it has other Markdown files.
        let is_unread = |file: &DirEntry| {
            SourcePath::new(file.file_name().to_string_lossy()).is_markdown()
                && project.layout.mounts.iter().all(|mount| !file.path().ends_with(&mount.source))
        };
        if *name == "src/pages" && !WalkDir::new(&folder).into_iter().flatten().any(|file| is_unread(&file)) {
            return false;
        }
        !site.content.starts_with(&folder) && !folder.starts_with(&site.content) && has_pages(&folder)
    });

    let mut routes: Vec<String> = Vec::new();
    for (name, hint) in &unread {
        let message = format!("`{name}/` is ignored because it is outside the content folder");
        let file = main.path.with_file_name(name).display().to_string();
        diagnostics.push(Diagnostic::warning("unsupported", file, message).hint(*hint));
        routes.push((*name).to_owned());
    }

    for plugin in javascript::objects(main.nodes()) {
        if let Some(path) = javascript::text(plugin, "path")
            && unread.contains_key(path.trim_start_matches("./"))
            && let Some(route) = javascript::text(plugin, "routeBasePath")
        {
            routes.push(route.trim_matches('/').to_owned());
        }
    }
    if unread.contains_key("versioned_docs") {
        routes.extend(version_routes(main));
    }
    project
        .links
        .absent
        .extend(routes.into_iter().map(|route| (format!("{route}/"), MissingReason::Reported)));
}

/// Returns the URL prefixes of the released docs versions: their names, and any paths that the configuration sets for
/// them.
fn version_routes(main: &Script) -> Vec<String> {
    let (_, versions) = main.group("versions").unwrap_or_default();
    let released = javascript::properties(versions).filter(|(name, _)| *name != "current");
    let configured =
        released.filter_map(|(_, version)| javascript::text(javascript::objects(version).next()?, "path"));

    let folders = main.path.with_file_name("versioned_docs").read_dir().into_iter().flatten().flatten();
    let names =
        folders.filter_map(|folder| Some(folder.file_name().to_str()?.strip_prefix("version-")?.to_owned()));
    names.chain(configured.map(str::to_owned)).collect()
}

/// Reads the sidebar scripts into the project's navigation. A sidebar's heading is the label of its item in the
/// navigation bar, or else is derived from its ID.
fn read_sidebar(
    site: &ProjectPaths<'_>,
    scripts: &Scripts,
    project: &mut Project,
    diagnostics: &mut Vec<Diagnostic>,
) {
    let labels: Vec<_> = scripts.0.iter().flat_map(navbar_labels).collect();
    let heading = |id: &str| {
        labels
            .iter()
            .find(|(key, _)| *key == id)
            .map(|(_, label)| plain_title(label))
            .or_else(|| heading_from_id(id))
    };

    let items =
        scripts.main().flat_map(|main| javascript::objects(main.values("navbar").next().unwrap_or_default()));
    let bar = items.filter_map(|item| {
        let target = ["sidebarId", "docId", "to"].iter().find_map(|key| javascript::text(item, key))?;
        let link = ["docId", "to"].iter().find_map(|key| javascript::text(item, key));
        Some(BarItem { label: javascript::text(item, "label")?, target, link })
    });

    let mut reader = Reader::new(scripts, &SIDEBAR);
    reader.bar = (!site.keeps_book_layout()).then(|| bar.collect());
    for (index, _) in scripts.0.iter().enumerate().filter(|(_, script)| !script.is_main()) {
        reader.add_export(Context::of_ids(index, &heading));
    }
    reader.apply(project, diagnostics);
}

/// Returns the labels of the navigation bar items, each keyed by the item's sidebar ID or by the last segment of its
/// URL.
fn navbar_labels(script: &Script) -> impl Iterator<Item = (&str, &str)> {
    javascript::objects(script.values("navbar").next().unwrap_or_default()).filter_map(|item| {
        let key = ["sidebarId", "to"].iter().find_map(|key| javascript::text(item, key))?;
        Some((key.trim_end_matches('/').rsplit('/').next()?, javascript::text(item, "label")?))
    })
}

/// Derives a heading from a sidebar ID. For example, `apiGuideSidebar` becomes `Api Guide`.
fn heading_from_id(id: &str) -> Option<String> {
    let mut words = String::new();
    for letter in id.replace("Sidebar", "").replace("sidebar", "").chars() {
        let starts_word = letter.is_uppercase() && words.ends_with(char::is_lowercase);
        if starts_word {
            words.push(' ');
        }
        words.push(letter);
    }
    words.contains(char::is_alphabetic).then(|| title_of_name(&words))
}
