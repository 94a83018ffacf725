//! Projects of other generators inside a repository that is built as a whole, such as `packages/docs` in a monorepo.
//!
//! Their pages are published like the repository's other files, except for those that their own generator withholds.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::discovery::{Discovery, discover_nested};
use super::shared::publisher::{Context, Location, Source, Verdicts};
use crate::site::config::Config;
use crate::site::is_non_documentation;
use crate::site::pages::cascade::folders_above;
use crate::site::publication::Verdict;
use crate::site::source::SourceTree;
use crate::{Diagnostic, Severity};

/// The names, without extension, of the files that may configure a generator.
pub(super) const CONFIGS: [&str; 8] =
    ["_config", "astro.config", "book", "config", "docusaurus.config", "hugo", "mkdocs", "zensical"];

/// A repository that may contain nested projects of other generators.
#[derive(Debug)]
pub(super) struct Nested {
    pub(super) root: PathBuf,
    pub(super) content: PathBuf,
}

impl Nested {
    /// Applies the publishing restrictions of each nested project to `verdicts`, and reports the nested projects in
    /// diagnostics.
    pub(super) fn withhold(
        &self,
        sources: &[Source<'_>],
        config: &Config,
        verdicts: &mut Verdicts,
        context: &mut Context<'_>,
    ) {
        for folder in self.candidates(sources) {
            let path = self.content.join(folder);
            let path = path.trim_prefix(".");
            let Some(found) = discover_nested(&self.root, path, config) else { continue };
            context.requested.extend(found.files.iter().cloned());

            let name = found.rules.generators.first().map_or("", |generator| generator.name);
            let content = Location::of(&found.content);
            let nested_verdicts = self.verdicts(&found, context);
            for source in sources {
                let verdict = match &nested_verdicts {
                    Some(nested_verdicts) => nested_verdicts.get(&source.location.canonical).cloned(),
                    None => source.location.below(&content).map(|_| {
                        Verdict::withheld(format!(
                            "the configuration of its {name} project cannot be evaluated"
                        ))
                    }),
                };
                let verdict = verdict.filter(|_| {
                    verdicts.get(&source.path).is_some_and(|current| current.refusal().is_none())
                });
                verdicts.extend(verdict.map(|verdict| (source.path.clone(), verdict)));
            }

            if !is_non_documentation(&format!("{folder}/")) {
                context.diagnostics.push(report(
                    &path.display().to_string(),
                    name,
                    nested_verdicts.is_some(),
                ));
            }
        }
    }

    /// Returns the folders that may be nested projects, because they contain both pages and a file or folder named like
    /// a generator's configuration.
    fn candidates<'a>(&self, sources: &'a [Source<'_>]) -> BTreeSet<&'a str> {
        let pages = sources.iter().filter(|source| source.path.is_markdown());
        let mut folders: BTreeSet<_> = pages.flat_map(|page| folders_above(page.path.as_str())).collect();
        let configs = sources
            .iter()
            .filter(|source| !source.path.is_markdown() && CONFIGS.contains(&source.path.stem()));
        let configured: BTreeSet<_> = configs
            .map(|config| config.path.folder())
            .flat_map(|folder| [folder, folder.trim_end_matches("/config/_default")])
            .collect();
        let has_config = |folder: &str| {
            configured.contains(folder) || self.content.join(folder).join(".vitepress").is_dir()
        };
        folders.retain(|folder| !folder.is_empty() && has_config(folder));
        folders
    }

    /// Returns the verdicts for the files that a nested project withholds or restricts, keyed by canonical path.
    /// Returns `None` if the project cannot be evaluated.
    fn verdicts(&self, found: &Discovery, outer: &mut Context<'_>) -> Option<BTreeMap<PathBuf, Verdict>> {
        let has_errors =
            |problems: &[Diagnostic]| problems.iter().any(|problem| problem.severity == Severity::Error);
        let mut tree = SourceTree::read(&found.content, &[])
            .ok()
            .filter(|_| !has_errors(&found.diagnostics) && !found.rules.has_undecided_code())?;
        tree.apply_layout(&found.content, &self.root, &found.project).ok()?;
        let sources = found.rules.sources(&tree, &found.content, &found.project.layout);
        let mut context = Context::new(outer.drafts, outer.clock);
        let mut verdicts = found.rules.verdicts(&sources, &mut context);
        outer.requested.append(&mut context.requested);
        let restricted = sources.iter().filter_map(|source| {
            let verdict = match verdicts.remove(&source.path)? {
                // Discard the page's original URLs, because they are relative to the nested site rather than the site
                // being built.
                Verdict::Page(mut page) => {
                    page.original_urls.clear();
                    (page != Default::default()).then_some(Verdict::Page(page))
                }
                Verdict::File => None,
                verdict => Some(verdict),
            };
            Some((source.location.canonical.clone(), verdict?))
        });
        let restricted = restricted.collect();
        (!has_errors(&context.diagnostics)).then_some(restricted)
    }
}

/// Returns a diagnostic that explains how the project in `folder` is treated, and how to build it separately.
fn report(folder: &str, generator: &str, is_evaluated: bool) -> Diagnostic {
    let hint = format!("to build that project by itself, run `site-gen` in `{folder}`");
    let problem = |what: &str| {
        let message = format!("this folder is a {generator} project; {what}");
        Diagnostic::warning("ignored-setting", folder, message).hint(&hint)
    };
    match is_evaluated {
        true => problem("its exclusions apply, but its navigation and URLs do not").note(),
        false => problem("its pages are withheld because its configuration cannot be evaluated"),
    }
}
