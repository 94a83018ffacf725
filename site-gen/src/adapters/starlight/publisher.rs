//! Determines which files Starlight publishes: the entries that the `docs` collection's loader finds, and the files
//! that they refer to.

use crate::Diagnostic;
use crate::adapters::NamedFolder;
use crate::adapters::shared::exclusions::{Exclusion, Scope, Setting, undecided};
use crate::adapters::shared::files::{ConfigFile, Folder, ProjectPaths};
use crate::adapters::shared::publisher::{
    Context, Generator, Location, Publisher, Source, Verdicts, each, folder_url, lost_urls, page,
    without_extension,
};
use crate::adapters::shared::script_evaluator::Evaluator;
use crate::adapters::shared::script_values::Js;
use crate::adapters::shared::scripts::Scripts;
use crate::base::files::glob::PatternSyntax;
use crate::base::files::path::normal;
use crate::base::formats::values;
use crate::markdown::slug;
use crate::site::publication::Verdict;

/// The file extensions of page formats that Starlight supports but `site-gen` does not.
const OTHER_FORMATS: [&str; 5] = ["mdoc", "mdown", "mdwn", "mkd", "mkdn"];

#[derive(Debug)]
struct StarlightPublisher {
    /// The folder that the loader of the `docs` collection reads.
    base: Location,
    /// Whether entry ids, which determine the URLs, are generated in the default way.
    has_default_ids: bool,
    /// Whether `a.md` is written as `a.html`.
    has_file_urls: bool,
    /// Whether the collection has a loader. Without one, Astro also skips the folders whose names start with `_`.
    has_loader: bool,
}

/// Reads the scripts that may define Astro's content collections. `source` is Astro's `srcDir`.
fn collection_scripts(folder: &Folder<'_>, source: &str) -> Scripts {
    Scripts::read(folder, &[&normal(source, "content.config"), &normal(source, "content/config")])
}

/// Returns the folder that the `docs` collection reads, if its loader is `glob`.
pub(super) fn loader_folder(folder: &Folder<'_>, source: &str) -> Option<NamedFolder> {
    let scripts = collection_scripts(folder, source);
    let loader = Evaluator::new(folder).export(&scripts.0.first()?.file, "collections").get("docs.loader");
    let base = loader.get("base").path_from(&folder.path);
    base.filter(|_| matches!(&loader, Js::Call(name, _) if name == "glob")).map(NamedFolder::Literal)
}

/// Reads the publishing rules of a Starlight project. `config` is the value that `astro.config.mjs` exports, and
/// `source` is its `srcDir`.
pub(super) fn read(
    site: &ProjectPaths<'_>,
    config: &Js,
    source: &str,
    diagnostics: &mut Vec<Diagnostic>,
) -> Generator {
    let format = config.get("build.format");
    let has_file_urls = matches!(format.text(), Some("file" | "preserve"));
    let mut publisher = StarlightPublisher {
        base: Location::of(&site.content),
        has_default_ids: true,
        has_file_urls,
        has_loader: false,
    };

    let scripts = collection_scripts(&site.folder, source);
    diagnostics.extend(scripts.errors());
    let mut exclusions = Vec::new();
    if let Some(script) = scripts.0.first() {
        let mut evaluator = Evaluator::new(&site.folder);
        let docs = evaluator.export(&script.file, "collections").get("docs");
        exclusions = publisher.read_loader(site, &script.file, &docs.get("loader"), diagnostics);

        // A schema that mentions `draft` might make pages drafts by default.
        if let Some(file) = evaluator.mention("draft").filter(|_| docs.get("schema").mentions("draft")) {
            let message = "cannot evaluate how the schema changes `draft`".to_owned();
            diagnostics.extend(undecided(site, file, "draft", message));
        }
        if !publisher.has_default_ids {
            let what = "the original URLs, which a custom loader or `generateId` computes,";
            diagnostics.push(lost_urls(script.path.display().to_string(), what));
        }
    }

    Generator::new("Starlight", exclusions, publisher)
}

impl StarlightPublisher {
    /// Applies the options of the `docs` collection's loader to this publisher, and returns the loader's patterns as
    /// exclusions.
    fn read_loader(
        &mut self,
        site: &ProjectPaths<'_>,
        file: &ConfigFile,
        loader: &Js,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Vec<Exclusion> {
        let options = if let Js::Call(_, arguments) = loader { arguments.first() } else { None };
        let option = |key| options.map_or(Js::Undefined, |options| options.get(key));
        self.has_loader = *loader != Js::Undefined;
        self.has_default_ids = option("generateId") == Js::Undefined;

        let base = option("base");
        let patterns = option("pattern");
        let literal = patterns.strings().filter(|_| !patterns.is_conditional());
        match (loader, base.text().zip(literal)) {
            (Js::Undefined, _) => Vec::new(),
            (Js::Call(name, _), _) if name == "docsLoader" => Vec::new(),
            (Js::Call(name, _), Some((base, patterns))) if name == "glob" => {
                let named = Location::of(&site.folder.join(base));
                if named.overlaps(&self.base) || !site.is_content_overridden {
                    self.base = named;
                }

                let (negated, plain): (Vec<_>, Vec<_>) =
                    patterns.into_iter().partition(|pattern| pattern.starts_with('!'));
                let negated = negated.iter().map(|pattern| pattern[1..].to_owned()).collect();
                let rules = [(Scope::Pages, negated), (Scope::OtherPages, plain)].map(|(scope, patterns)| {
                    let setting = Setting { key: "pattern", syntax: PatternSyntax::Glob, scope };
                    Some(setting.compile(site, file, Some(patterns), diagnostics)?.in_folder(&self.base))
                });
                rules.into_iter().flatten().collect()
            }
            _ => {
                self.has_default_ids = false;
                let message = "cannot evaluate the `loader` of the `docs` collection".to_owned();
                diagnostics.extend(undecided(site, file, "loader", message));
                Vec::new()
            }
        }
    }

    fn url(&self, path: &str, source: &Source<'_>) -> String {
        let derived = || Vec::from_iter(without_extension(path).split('/').map(slug)).join("/");
        let id = normal("", &source.get("slug").and_then(values::scalar).unwrap_or_else(derived));
        match id.trim_suffix("/index") {
            "" | "index" => folder_url(""),
            id if self.has_file_urls => format!("{id}.html"),
            id => folder_url(id),
        }
    }
}

impl Publisher for StarlightPublisher {
    fn publish(&self, sources: &[&Source<'_>], context: &mut Context<'_>) -> Verdicts {
        each(sources, |source| {
            if !source.path.is_markdown() && !OTHER_FORMATS.contains(&source.extension().as_str()) {
                return Verdict::IfLinked;
            }
            let Some(path) = source.location.below(&self.base) else {
                return Verdict::withheld("it is outside the folder that the loader reads");
            };
            let levels = if self.has_loader { 1 } else { usize::MAX };
            if path.rsplit('/').take(levels).any(|name| name.starts_with('_')) {
                return Verdict::ignored("a name that starts with `_` marks a partial");
            }
            if !source.path.is_markdown() {
                return context.unconverted(source);
            }
            let url = self.has_default_ids.then(|| self.url(&path, source));
            page(url, source.get("pagefind").is_none_or(|value| *value != false))
        })
    }
}
