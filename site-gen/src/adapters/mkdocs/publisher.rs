//! Determines which files MkDocs publishes: everything in `docs_dir`, except files that plugins withhold.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use super::blog::Blog;
use crate::Diagnostic;
use crate::adapters::shared::exclusions::undecided;
use crate::adapters::shared::files::ProjectPaths;
use crate::adapters::shared::layouts;
use crate::adapters::shared::publisher::{
    Context, Publisher, Source, Verdicts, each, folder_url, lost_urls, page, without_extension,
};
use crate::adapters::shared::settings::{self, COMPUTED, Settings, strings};
use crate::base::files::glob::{PatternSyntax, Patterns};
use crate::base::files::path::{SourcePath, normal};
use crate::base::formats::{text, values};
use crate::base::locale::language;
use crate::markdown::flags::Privacy;
use crate::site::publication::Verdict;

/// The plugins that are either supported or known not to hide pages.
const KNOWN_PLUGINS: &str = "autorefs awesome-nav awesome-pages blog encryptcontent exclude exclude-search exclude-unused-files \
    git-authors git-committers git-revision-date git-revision-date-localized glightbox group i18n include-markdown info literate-nav \
    macros markdownextradata meta meta-manager mike minify mkdocs-jupyter mkdocstrings mknotebooks offline optimize privacy redirects \
    search section-index social tags typeset";

/// The file extensions that MkDocs treats as Markdown but `site-gen` does not.
const OTHER_FORMATS: [&str; 3] = ["mdown", "mkd", "mkdn"];

#[derive(Debug)]
pub(super) struct MkDocsPublisher {
    /// The name of the configuration file.
    file: String,
    content: PathBuf,
    has_file_urls: bool,
    /// The options of each enabled plugin. Only the blog plugin can have several instances.
    plugins: BTreeMap<String, Value>,
    pub(super) blogs: Vec<Blog>,
    /// The patterns for the pages that the `exclude-search` plugin removes from the search index.
    unsearchable: Option<Patterns>,
    /// The templates in `theme.custom_dir` that never output a page's text, without their extension.
    textless_templates: Vec<String>,
}

impl MkDocsPublisher {
    /// Reads the publishing rules. In `settings`, values that come from environment variables must already be marked as
    /// computed.
    pub(super) fn read(
        site: &ProjectPaths<'_>,
        settings: &Settings,
        has_file_urls: bool,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Self {
        let all = super::plugins(settings);
        let plugins: BTreeMap<_, _> =
            all.iter().map(|(name, options)| ((*name).to_owned(), (*options).clone())).collect();
        let blogs = all
            .iter()
            .filter(|(name, _)| *name == "blog")
            .map(|(_, options)| Blog { options: (*options).clone() });

        if let Some(file) = settings.main() {
            let option =
                |path: &str| path.split_once('.').and_then(|(plugin, key)| plugins.get(plugin)?.get(key));
            let builds = option("i18n.languages")
                .into_iter()
                .flat_map(values::list)
                .map(|language| &language["build"]);
            let computed = [
                // A password file could protect any page.
                ("password_file", option("encryptcontent.password_file").is_some()),
                (
                    "build_only_locale",
                    option("i18n.build_only_locale").is_some_and(|value| *value == COMPUTED),
                ),
                ("build", builds.into_iter().any(|value| *value == COMPUTED)),
            ];
            for (key, _) in computed.into_iter().filter(|(_, is_computed)| *is_computed) {
                let message = format!("cannot evaluate `{key}`, which decides which pages are published");
                diagnostics.extend(undecided(site, settings.file_with(key).unwrap_or(file), key, message));
            }
        }

        let excluded = strings(plugins.get("exclude-search").and_then(|options| options.get("exclude")));
        let excluded = excluded
            .filter_map(|entry| entry.split('#').next())
            .flat_map(|page| [page.to_owned(), format!("*/{page}")]);

        let folder = settings.text(&["theme.custom_dir"]).map(|name| site.folder.join(&name));
        let templates = folder.into_iter().flat_map(|folder| layouts::read(site, &folder));
        Self {
            textless_templates: templates
                .filter(|(_, text)| !may_output_text(text))
                .map(|(name, _)| name)
                .collect(),
            file: settings.main().map(|file| file.path.display().to_string()).unwrap_or_default(),
            content: site.content.clone(),
            has_file_urls,
            unsearchable: Patterns::new(PatternSyntax::Fnmatch, excluded.collect()).ok(),
            blogs: blogs.collect(),
            plugins,
        }
    }

    fn verdict(
        &self,
        source: &Source<'_>,
        defaults: &mut FolderDefaults,
        context: &mut Context<'_>,
    ) -> Verdict {
        let (prefix, path) = match self.localized(&source.path) {
            Ok(localized) => localized,
            Err(language) => return Verdict::withheld(format!("its language, `{language}`, is not built")),
        };

        let extension = source.extension();
        let converts_notebooks =
            ["mkdocs-jupyter", "mknotebooks"].iter().any(|name| self.plugins.contains_key(*name));
        if OTHER_FORMATS.contains(&extension.as_str()) || extension == "ipynb" && converts_notebooks {
            return context.unconverted(source);
        }

        if !source.path.is_markdown() {
            let is_data = self.blogs.iter().any(|blog| blog.is_authors_file(path.as_str()))
                || Some(path.name()) == self.meta_file();
            return if is_data || self.plugins.contains_key("exclude-unused-files") {
                Verdict::IfLinked
            } else {
                Verdict::File
            };
        }

        let meta = self.meta(source, defaults, context);
        if self.is_encrypted(&meta) {
            let message = "this page is not published because it is protected by a password";
            let problem = Diagnostic::warning("lost-url", source.name(), message).one_of("such pages");
            context.diagnostics.push(
                problem.hint("to publish it as plain text, set `password: ''` in its front matter").note(),
            );
            return Verdict::withheld("it is protected by a password");
        }

        let blog = self.blogs.iter().find(|blog| blog.has(path.as_str()));
        let is_draft =
            meta["draft"] == true && !context.drafts && blog.is_none_or(|blog| blog.options["draft"] != true);
        if let Some(verdict) =
            blog.and_then(|blog| blog.refusal(&meta, context)).or(is_draft.then_some(Verdict::Draft))
        {
            return verdict;
        }

        if let Some(verdict) = context.inherited_flag(source, &[&meta], Privacy::Private) {
            return verdict;
        }

        let template = meta["template"].as_str().and_then(|name| name.strip_suffix(".html"));
        let textless = self.textless_templates.iter().find(|name| Some(name.as_str()) == template);
        if let Some(verdict) = textless.and_then(|name| layouts::withhold(source, name, context)) {
            return verdict;
        }

        let stem = match blog {
            Some(blog) => blog.path(source, &meta),
            None => Some(without_extension(path.as_str()).to_owned()),
        };
        if stem.is_none() {
            context.diagnostics.push(lost_urls(&self.file, "the URLs of some blog posts"));
        }

        let is_excluded = meta["search"]["exclude"] == true
            || self.unsearchable.as_ref().is_some_and(|patterns| patterns.matches(path.as_str()));
        page(stem.map(|stem| self.url(&normal(prefix, &stem))), !is_excluded)
    }

    fn url(&self, stem: &str) -> String {
        match stem.rsplit_once('/').unwrap_or(("", stem)) {
            (folder, "index" | "README") => folder_url(folder),
            _ if self.has_file_urls => format!("{stem}.html"),
            _ => folder_url(stem),
        }
    }

    /// Returns the URL prefix of a file's language, and the file's path without the language. If that language is not
    /// built, returns its tag as the error.
    fn localized<'a>(&self, path: &'a SourcePath) -> Result<(&'a str, SourcePath), &'a str> {
        let Some(options) = self.plugins.get("i18n") else { return Ok(("", path.clone())) };
        let split = if options["docs_structure"] == "folder" {
            path.as_str().split_once('/').map(|(tag, rest)| (tag, rest.to_owned()))
        } else {
            let renamed = |name: &str| normal(path.folder(), name) + &path.name()[path.stem().len()..];
            path.stem().rsplit_once('.').map(|(name, tag)| (tag, renamed(name)))
        };
        let Some((tag, rest)) = split else { return Ok(("", path.clone())) };
        let languages = &options["languages"];
        // Before version 1 of the `i18n` plugin, `languages` was a table instead of a list.
        let entry =
            values::list(languages).iter().find(|language| language["locale"] == tag).or(languages.get(tag));
        let is_default =
            entry.is_some_and(|entry| entry["default"] == true) || options["default_language"] == tag;
        let only = options["build_only_locale"].as_str().filter(|only| *only != COMPUTED);
        match entry {
            _ if only == Some(tag) || is_default => Ok(("", SourcePath::new(rest))),
            Some(entry) if entry["build"] != false && only.is_none() => Ok((tag, SourcePath::new(rest))),
            None if !language::is_tag(tag) || !path.is_markdown() => Ok(("", path.clone())),
            _ => Err(tag),
        }
    }

    /// Returns the name of the file that holds a folder's default front matter, such as `.meta.yml`, if a plugin that
    /// reads it is enabled.
    fn meta_file(&self) -> Option<&str> {
        let options = ["meta", "meta-manager"].iter().find_map(|name| self.plugins.get(*name))?;
        Some(options["meta_file"].as_str().or(options["meta_filename"].as_str()).unwrap_or(".meta.yml"))
    }

    /// Returns a page's front matter, merged with the defaults from the folders that contain the page.
    fn meta(&self, source: &Source<'_>, defaults: &mut FolderDefaults, context: &mut Context<'_>) -> Value {
        let mut meta = if source.front_matter.is_null() {
            plain_meta(source.text())
        } else {
            source.front_matter.clone()
        };
        let Some(name) = self.meta_file() else { return meta };
        for folder in crate::site::pages::cascade::folders_above(source.path.as_str()) {
            let inherited = defaults
                .entry(folder.to_owned())
                .or_insert_with(|| read_defaults(&self.content.join(folder).join(name), context));
            super::inherit(&mut meta, inherited.clone());
        }
        meta
    }

    fn is_encrypted(&self, meta: &Value) -> bool {
        let Some(options) = self.plugins.get("encryptcontent") else { return false };
        let is_set = |own: Option<&Value>, global: Option<&Value>| {
            own.or(global.filter(|it| !it.is_null())).is_some_and(|it| *it != "")
        };
        is_set(meta.get("password"), options.get("global_password"))
            || is_set(meta.get("level"), options["password_inventory"].get("_global"))
            || meta.get("use_secret").is_some()
    }
}

impl Publisher for MkDocsPublisher {
    fn publish(&self, sources: &[&Source<'_>], context: &mut Context<'_>) -> Verdicts {
        if !self.blogs.is_empty() {
            context.diagnostics.push(lost_urls(&self.file, "the archive and category pages of the blog"));
        }
        if self.plugins.contains_key("mkdocstrings") {
            context
                .diagnostics
                .push(lost_urls(&self.file, "the API anchors and their inventory, `objects.inv`,"));
        }
        let mut defaults = FolderDefaults::new();
        each(sources, |source| self.verdict(source, &mut defaults, context))
    }
}

pub(super) fn is_known(plugin: &str) -> bool {
    KNOWN_PLUGINS.split(' ').any(|known| known == plugin)
}

/// Whether a Jinja template mentions the page's text, or uses another template that might.
fn may_output_text(template: &str) -> bool {
    let tags = template.split('{').filter_map(|rest| Some(rest.split_once('}')?.0));
    tags.flat_map(|tag| tag.split(|c: char| !c.is_alphanumeric()))
        .any(|word| ["content", "markdown", "extends", "include", "import"].contains(&word))
}

/// The default front matter for the pages in each folder.
type FolderDefaults = BTreeMap<String, Value>;

/// Reads a `.meta.yml`. A parse failure is an error, because the file might hide pages.
fn read_defaults(file: &Path, context: &mut Context<'_>) -> Value {
    context.requested.push(file.to_owned());
    if !file.symlink_metadata().is_ok_and(|metadata| !metadata.is_dir()) {
        return Value::Null;
    }
    let name = file.display().to_string();
    let text = match file.is_symlink() {
        true => Err(Box::new(
            Diagnostic::error("config", name, "this file is a symbolic link")
                .hint("replace it with a copy of its target"),
        )),
        false => text::read(file).map_err(|error| Box::new(error.diagnostic(name))),
    };
    let table = text.and_then(|text| settings::parse(file, &text));
    table.map_err(|problem| context.diagnostics.push(*problem)).map_or(Value::Null, Value::Object)
}

/// Reads the `key: value` lines at the top of a page. MkDocs also accepts them without `---`, or closed by `...`.
fn plain_meta(text: &str) -> Value {
    let lines = text.trim_prefix("---\n").lines().take_while(|line| !line.trim().is_empty());
    let is_key = |key: &str| key.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-'));
    let pairs = lines
        .filter(|line| !line.starts_with(['\t', ' ']))
        .map_while(|line| line.split_once(':').filter(|(key, _)| is_key(key)));
    Value::Object(
        pairs.map(|(key, value)| (key.to_lowercase(), Value::from(value.trim()))).collect::<Map<_, _>>(),
    )
}
