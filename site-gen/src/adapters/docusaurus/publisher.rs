//! Determines which files Docusaurus publishes: the docs plugin's documents in the configured languages, and the files
//! that they refer to.

use std::collections::BTreeSet;

use serde_json::Value;

use super::instances::{CURRENT, Configuration, is_default};
use crate::Diagnostic;
use crate::adapters::shared::exclusions::{Exclusion, Scope, Setting, undecided};
use crate::adapters::shared::files::ProjectPaths;
use crate::adapters::shared::publisher::{
    Context, Location, Publisher, Source, Verdicts, each, folder_url, lost_urls,
};
use crate::adapters::shared::script_values::Js;
use crate::base::files::glob::PatternSyntax;
use crate::base::files::path::{SourcePath, normal};
use crate::base::formats::values::{self, Format};
use crate::markdown::slug;
use crate::site::config::project::{Layout, Mount};
use crate::site::navigation::order::without_number;
use crate::site::publication::{Publication, Verdict, Visibility};

#[derive(Debug)]
pub(super) struct DocusaurusPublisher {
    /// The name of the configuration file.
    file: String,
    content: Location,
    instances: Vec<Instance>,
    /// The languages whose translations are published.
    locales: BTreeSet<String>,
    /// The path of the home page, if it comes from `src/pages`.
    home_page: Option<String>,
    /// Whether the whole site is marked `noindex`.
    is_noindex: bool,
}

/// A folder of documents that a docs plugin instance reads, with the rules for publishing them.
#[derive(Debug)]
struct Instance {
    folder: Location,
    exclusions: Vec<Exclusion>,
    /// The URL prefixes under which the folder is published; empty if they are unknown.
    routes: Vec<String>,
    /// Whether `01-intro.md` is published as `intro`.
    strips_numbers: bool,
    /// The reason that Docusaurus publishes none of this folder's documents, or `None` if the folder is published.
    refusal: Option<&'static str>,
}

impl DocusaurusPublisher {
    /// Creates an [`Instance`] for each version of each docs plugin whose folder overlaps the content folder.
    pub(super) fn read(
        site: &ProjectPaths<'_>,
        config: &Configuration<'_>,
        layout: &Layout,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Self {
        let content = Location::of(&site.content);
        let file =
            config.evaluator.files.first().map(|file| file.path.display().to_string()).unwrap_or_default();

        let mut instances = Vec::new();
        for options in &config.instances {
            let path = options.get("path").path_from(&config.folder.path);
            // If the path cannot be evaluated, only the default instance can be assumed to be in `docs/`.
            if path.is_none() && options.get("path").is_unknown() && !is_default(options) {
                continue;
            }

            let current = (path.unwrap_or_else(|| "docs".to_owned()), CURRENT);
            let released = config
                .released_versions(options)
                .into_iter()
                .map(|name| (format!("versioned_docs/version-{name}"), name));
            for (name, version) in [current].into_iter().chain(released) {
                let folder = Location::of(&config.folder.join(&name));
                if folder.overlaps(&content) {
                    instances.push(Instance::read(
                        site,
                        config,
                        options,
                        (folder, Some(version)),
                        diagnostics,
                    ));
                }
            }
        }

        // No known docs instance matches, so treat the content folder as one. Its original URLs are known only if it is
        // `docs/` and the configuration has no instance at all.
        if instances.is_empty() {
            let options = config.instances.first().cloned().unwrap_or_else(|| default_options(config));
            let is_standard = Location::of(&config.folder.join("docs")).canonical == content.canonical
                && config.instances.is_empty();
            let mut instance = Instance::read(
                site,
                config,
                &options,
                (content.clone(), is_standard.then_some(CURRENT)),
                diagnostics,
            );
            if config.disables_docs && config.instances.is_empty() && !site.is_content_overridden {
                instance.refusal = Some("the docs plugin is turned off");
            }
            instances.push(instance);
        }

        let is_noindex = config.values.get("noIndex") == Js::Bool(true);
        Self {
            file,
            content,
            instances,
            locales: locales(site, config, &layout.translations, diagnostics),
            home_page: layout.mounts.first().map(|mount| mount.target.clone()),
            is_noindex,
        }
    }

    /// Returns the docs instance that publishes a file and the file's path within it, or else the reason for
    /// withholding the file. A translation is looked up by the path of its original.
    fn locate<'a>(&'a self, source: &Source<'_>) -> Result<(&'a Instance, SourcePath), Verdict> {
        let original = self.content.join(source.untranslated().as_ref());
        let mut verdict = Verdict::withheld("it is outside the folders of the docs plugin");

        for instance in &self.instances {
            let Some(path) = original.below(&instance.folder) else { continue };
            let original = Source {
                path: SourcePath::new(path),
                location: original.clone(),
                is_translation: false,
                bytes: &[],
                front_matter: Value::Null,
            };

            let refusal = instance.refusal.map(Verdict::withheld);
            match refusal
                .or_else(|| instance.exclusions.iter().find_map(|rule| rule.verdict(&original, false)))
            {
                Some(refusal) => verdict = refusal,
                None => return Ok((instance, original.path)),
            }
        }

        Err(verdict)
    }

    /// Decides whether a file is published, and at which original URLs. `originals` has the paths of all files that
    /// aren't translations.
    fn verdict(&self, source: &Source<'_>, originals: &BTreeSet<&str>) -> Verdict {
        let language =
            source.path.as_str().split('/').next().filter(|_| source.is_translation).unwrap_or_default();
        if source.is_translation && !self.locales.contains(language) {
            return Verdict::withheld(format!("its language, `{language}`, is not in `i18n.locales`"));
        }
        if !source.path.is_markdown() {
            return Verdict::IfLinked;
        }

        let is_unlisted = source.get("unlisted").is_some_and(|value| *value == true || *value == "true");
        let visibility = if is_unlisted { Visibility::Unlisted } else { Visibility::Listed };
        let publication = Publication { visibility, is_noindex: self.is_noindex, ..Publication::default() };
        if self.home_page.as_deref() == Some(source.path.as_str()) {
            return Verdict::Page(publication);
        }

        let (instance, path) = match self.locate(source) {
            Ok(found) => found,
            Err(verdict) => return verdict,
        };
        if path.as_str().split('/').any(|name| name.starts_with('_')) {
            return Verdict::ignored("a name that starts with `_` marks a partial");
        }
        if source.extension() == "markdown" {
            return Verdict::ignored("Docusaurus reads only `.md` and `.mdx` files");
        }
        if !originals.contains(source.untranslated()) {
            return Verdict::withheld("it translates a document that does not exist");
        }

        let slug = instance.slug(&path, source);
        let urls = instance.routes.iter().map(|route| folder_url(&format!("{language}/{route}/{slug}")));
        Verdict::Page(Publication { original_urls: urls.collect(), ..publication })
    }

    /// Returns the URLs of the category index page that a `_category_` file generates, if any.
    fn category_urls(&self, source: &Source<'_>) -> Option<Vec<String>> {
        let category = Value::Object(values::parse("", source.text(), Format::Yaml).ok()?);
        let link = &category["link"];
        if link["type"] != "generated-index" {
            return None;
        }

        let (instance, path) = self.locate(source).ok()?;
        let label =
            category["label"].as_str().or_else(|| Some(without_number(path.folder().rsplit('/').next()?)))?;
        let category_slug =
            link["slug"].as_str().map_or_else(|| format!("category/{}", slug(label)), str::to_owned);
        Some(instance.routes.iter().map(|route| folder_url(&format!("{route}/{category_slug}"))).collect())
    }
}

impl Publisher for DocusaurusPublisher {
    fn publish(&self, sources: &[&Source<'_>], context: &mut Context<'_>) -> Verdicts {
        let originals = sources
            .iter()
            .filter(|source| !source.is_translation)
            .map(|source| source.path.as_str())
            .collect();
        let verdicts = each(sources, |source| self.verdict(source, &originals));

        let exclusions = self.instances.iter().flat_map(|instance| &instance.exclusions);
        context.note_unmatched(exclusions, sources);

        for source in
            sources.iter().filter(|source| source.path.stem() == "_category_" && !source.is_translation)
        {
            let urls = self.category_urls(source).into_iter().flatten();
            context.folder_urls.extend(urls.map(|url| (url, source.path.folder().to_owned())));
        }

        let is_tagged = |source: &&Source<'_>| {
            matches!(verdicts.get(&source.path), Some(Verdict::Page(_)))
                && source.get("tags").is_some_and(|tags| !values::list(tags).is_empty())
        };
        if sources.iter().any(is_tagged) {
            context.diagnostics.push(lost_urls(&self.file, "the tag pages"));
        }

        verdicts
    }
}

impl Instance {
    /// Reads the options for a folder. `version` is `None` if Docusaurus might not read the folder at all.
    fn read(
        site: &ProjectPaths<'_>,
        config: &Configuration<'_>,
        options: &Js,
        (folder, version): (Location, Option<&str>),
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Self {
        let mut instance =
            Self { folder, exclusions: Vec::new(), routes: Vec::new(), strips_numbers: true, refusal: None };
        let evaluator = &config.evaluator;
        let Some(main) = evaluator.files.first() else { return instance };

        let [exclude, include] = ["exclude", "include"].map(|key| evaluator.setting(options, key));
        // If both options are unknown, report only `exclude`, so that setting `withhold.exclude` resolves the error.
        let include = if exclude.is_unknown() && include.is_unknown() { Js::Undefined } else { include };
        for (key, scope, value) in
            [("exclude", Scope::Pages, exclude), ("include", Scope::OtherPages, include)]
        {
            let setting = Setting { key, syntax: PatternSyntax::Glob, scope };
            let rule = setting.evaluate(site, evaluator.file_with(key).unwrap_or(main), &value, diagnostics);
            instance.exclusions.extend(rule.map(|rule| rule.in_folder(&instance.folder)));
        }

        if version == Some(CURRENT) && !site.is_content_overridden {
            match config.publishes_current(options) {
                Ok(true) => {}
                Ok(false) => {
                    instance.refusal = Some("the current version is not among the published versions")
                }
                Err(key) => {
                    let message = format!(
                        "cannot evaluate `{key}`, which decides whether the current version is published"
                    );
                    let file = evaluator.file_with(key).unwrap_or(main);
                    diagnostics.extend(undecided(site, file, key, message));
                }
            }
        }

        // A custom parser is a function, which can't be evaluated, so the URLs are then unknown.
        let parser = options.get("numberPrefixParser");
        instance.strips_numbers = parser != Js::Bool(false);
        if let Some(version) = version {
            match config.routes(options, version) {
                Some(routes) if matches!(parser, Js::Undefined | Js::Bool(_)) => instance.routes = routes,
                _ => {
                    let what = "the original URLs, whose options cannot be evaluated,";
                    diagnostics.push(lost_urls(main.path.display().to_string(), what));
                }
            }
        }

        instance
    }

    /// Returns the URL of a document, relative to the URL prefix of its docs instance.
    fn slug(&self, path: &SourcePath, source: &Source<'_>) -> String {
        let strips = self.strips_numbers && source.get("parse_number_prefixes") != Some(&Value::Bool(false));
        let plain = |name| if strips { without_number(name) } else { name };
        let folder = Vec::from_iter(path.folder().split('/').map(plain)).join("/");
        let parent = path.folder().rsplit('/').next().unwrap_or_default();
        let is_index = ["index", "readme", parent].iter().any(|name| name.eq_ignore_ascii_case(path.stem()));

        match source.get("slug").and_then(values::scalar) {
            Some(slug) if slug.starts_with('/') => slug,
            Some(slug) => normal(&folder, &slug),
            None if is_index => folder,
            None => {
                let id = source.get("id").and_then(values::scalar);
                normal(&folder, &id.unwrap_or_else(|| plain(path.stem()).to_owned()))
            }
        }
    }
}

/// Returns the options to assume when no docs plugin is found. The result is `Js::Unknown` if an unevaluated preset or
/// plugin might exclude pages.
fn default_options(config: &Configuration<'_>) -> Js {
    let lists = ["presets", "plugins"].map(|key| config.values.get(key));
    let has_unknown_plugins = lists.iter().any(|list| list.is_unknown() || list.items().any(Js::is_unknown));
    let evaluator = &config.evaluator;
    let may_exclude =
        evaluator.lacks_module || ["exclude", "include"].iter().any(|key| evaluator.mention(key).is_some());
    if has_unknown_plugins && may_exclude { Js::Unknown } else { Js::Undefined }
}

/// Returns the languages of `translations` that may be listed in `i18n.locales`, and reports a diagnostic if the
/// setting cannot be fully evaluated.
fn locales(
    site: &ProjectPaths<'_>,
    config: &Configuration<'_>,
    translations: &[Mount],
    diagnostics: &mut Vec<Diagnostic>,
) -> BTreeSet<String> {
    const KEY: &str = "locales";
    let listed = config.evaluator.setting(&config.values.get("i18n"), KEY);
    let possible = listed.strings();

    let mut languages = translations.iter().map(|mount| &mount.target);
    let may_be_listed = |language: &&String| possible.as_ref().is_none_or(|names| names.contains(language));
    let published: BTreeSet<_> = languages.clone().filter(may_be_listed).cloned().collect();

    if let Some(language) = languages.find(|language| may_be_listed(language) && !listed.always_has(language))
    {
        let message = format!(
            "cannot evaluate `{KEY}`, which decides whether the pages in `{language}/` are published"
        );
        diagnostics
            .extend(config.evaluator.file_with(KEY).and_then(|file| undecided(site, file, KEY, message)));
    }
    published
}
