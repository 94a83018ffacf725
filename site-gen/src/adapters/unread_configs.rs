//! Finds the pages that are excluded or protected in a file that no adapter reads, such as Sphinx's `conf.py`. Only its
//! literal patterns are known, so they stop the build instead of being applied.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::shared::files::{ConfigFile, Files, Folder};
use super::shared::publisher::{Location, Source};
use super::shared::settings::strings;
use crate::base::files::glob::{PatternSyntax, Patterns};
use crate::base::formats::values;
use crate::site::config::Config;
use crate::site::is_non_documentation;
use crate::site::publication::undecided::{LIST_FILES, Undecided};

/// How a file lists the paths that it hides.
#[derive(Clone, Copy)]
enum Listing {
    /// The strings that a program assigns or appends to this name.
    Code(&'static str),
    /// The list at this dotted path, in YAML or TOML.
    Setting(&'static str),
    /// Like `Setting`, but only the entries that start with `!`.
    Negations(&'static str),
    /// The lines of a file like `.gitignore`.
    Lines,
    /// The paths in a host's middleware, if it asks who the visitor is.
    Middleware,
}

/// Each file, with a listing and the folder to which that is relative.
const LISTINGS: [(&str, Listing, Base); 15] = [
    ("conf.py", Listing::Code("exclude_patterns"), Base::Own),
    ("_config.yml", Listing::Setting("exclude_patterns"), Base::Own),
    ("myst.yml", Listing::Setting("project.exclude"), Base::Own),
    ("_quarto.yml", Listing::Negations("project.render"), Base::Own),
    ("_quarto.yml", Listing::Setting("website.drafts"), Base::Own),
    (".eleventyignore", Listing::Lines, Base::Own),
    (".mintignore", Listing::Lines, Base::Own),
    ("docfx.json", Listing::Code("exclude"), Base::Own),
    ("config.toml", Listing::Setting("ignored_content"), Base::Content),
    ("quartz.config.ts", Listing::Code("ignorePatterns"), Base::Content),
    ("pelicanconf.py", Listing::Code("IGNORE_FILES"), Base::Content),
    ("middleware.js", Listing::Middleware, Base::Content),
    ("middleware.ts", Listing::Middleware, Base::Content),
    ("functions/_middleware.js", Listing::Middleware, Base::Content),
    ("functions/_middleware.ts", Listing::Middleware, Base::Content),
];

/// A generator without an adapter, whose pages are Markdown.
struct UnreadTool {
    name: &'static str,
    /// The name of the list in `[withhold]` that settles it.
    list: &'static str,
    file: &'static str,
    /// Some of the ways in which it hides pages and passages.
    features: &'static str,
}

const TOOLS: [UnreadTool; 4] = [
    UnreadTool {
        name: "Jupyter Book",
        list: "jupyter_book",
        file: "_toc.yml",
        features: "`only_build_toc_files` and `hide_solutions`",
    },
    UnreadTool { name: "MyST", list: "myst", file: "myst.yml", features: "its `toc` and `no-web` blocks" },
    UnreadTool {
        name: "Quarto",
        list: "quarto",
        file: "_quarto.yml",
        features: "`project.render`, profiles and filters",
    },
    UnreadTool {
        name: "Sphinx",
        list: "sphinx",
        file: "conf.py",
        features: "`include_patterns`, `hide_solutions` and tags",
    },
];

/// Other programs have a `conf.py` too, but none of these settings.
const SPHINX_SETTINGS: [&str; 6] =
    ["exclude_patterns", "extensions", "html_theme", "master_doc", "root_doc", "source_suffix"];

impl UnreadTool {
    /// Asks about a project of this tool in `folder`, if the build would publish one of its pages.
    fn undecided(&self, folder: &Folder<'_>, sources: &[Source<'_>], config: &Config) -> Option<Undecided> {
        let file = folder.file_at(&folder.join(self.file))?;
        if self.name == "Sphinx" && !SPHINX_SETTINGS.iter().any(|setting| file.text.contains(setting)) {
            return None;
        }

        let base = Location::of(&folder.path);
        let mut pages = sources
            .iter()
            .filter(|source| source.path.is_markdown() && source.location.below(&base).is_some());
        pages.find(|page| {
            !is_non_documentation(page.path.as_str()) && !config.withholds(page.path.as_str())
        })?;

        let Self { name, list, features, .. } = self;
        let message = format!(
            "a {name} project can hide pages and passages in ways that are not read, such as {features}"
        );
        Some(Undecided {
            name: (*list).to_owned(),
            problem: file.error_at("", message),
            files: None,
            advice: LIST_FILES,
        })
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Base {
    /// The folder of the file.
    Own,
    /// The content folder. Such a file counts only at the project's root.
    Content,
}

/// Returns the listings and the projects that cover one of `sources`, and adds the files that were tried to `requested`.
pub(super) fn find(
    root: &Path,
    content: &Path,
    sources: &[Source<'_>],
    config: &Config,
    requested: &mut Vec<PathBuf>,
) -> Vec<Undecided> {
    let files = Files::new(root);
    let names = LISTINGS.iter().map(|(name, ..)| *name).chain(TOOLS.iter().map(|tool| tool.file));
    let configs = sources.iter().filter(|source| names.clone().any(|name| name == source.path.name()));
    let nested = configs.map(|source| content.join(source.path.folder()));
    let above = content.ancestors().take_while(|folder| folder.starts_with(root)).map(Path::to_owned);
    let mut seen = BTreeSet::new();

    let mut found = Vec::new();
    for (index, path) in
        [root.to_owned(), content.to_owned()].into_iter().chain(above).chain(nested).enumerate()
    {
        if !seen.insert(Location::of(&path).canonical) {
            continue;
        }
        let folder = Folder { path, files: &files };
        for (name, listing, base) in
            LISTINGS.into_iter().filter(|(.., base)| index == 0 || *base == Base::Own)
        {
            let Some(file) = folder.file_at(&folder.join(name)) else { continue };
            let base = Location::of(if base == Base::Own { &folder.path } else { content });
            found.extend(listing.undecided(&file, &base, sources));
        }
        found.extend(TOOLS.iter().filter_map(|tool| tool.undecided(&folder, sources, config)));
    }
    found.retain(|item| !config.withhold.contains_key(&item.name));
    requested.extend(files.requested().into_iter().filter(|path| path.exists()));
    found
}

impl Listing {
    fn undecided(self, file: &ConfigFile, base: &Location, sources: &[Source<'_>]) -> Option<Undecided> {
        let mut patterns = self.patterns(file);
        // A README is excluded because it is for contributors, and not because it is private.
        patterns.retain(|pattern| !pattern.trim_start_matches(['*', '.', '/']).starts_with("README"));
        let hidden = |pattern: &String| {
            let syntax = if matches!(self, Self::Lines) {
                PatternSyntax::LenientGitignore
            } else {
                PatternSyntax::Glob
            };
            let matcher = Patterns::new(syntax, vec![pattern.clone()]).ok();
            let is_hidden = move |source: &&Source<'_>| {
                matcher.as_ref().zip(source.location.below(base)).is_some_and(|(it, path)| it.covers(&path))
            };
            sources.iter().filter(is_hidden).map(|source| source.path.clone())
        };

        let pattern = patterns.iter().find(|pattern| hidden(pattern).any(|path| path.is_markdown()))?;
        let name = match self {
            Self::Code(key) | Self::Setting(key) | Self::Negations(key) => key.rsplit('.').next()?,
            Self::Lines => file.path.file_name()?.to_str()?.trim_start_matches('.'),
            Self::Middleware => "middleware",
        };
        let message = format!("`{name}` hides pages such as those in `{pattern}`, but it is not applied");
        let files = Some(patterns.iter().flat_map(hidden).collect());
        Some(Undecided {
            name: name.to_owned(),
            problem: file.error_at(pattern, message),
            files,
            advice: LIST_FILES,
        })
    }

    fn patterns(self, file: &ConfigFile) -> Vec<String> {
        let setting = |path: &str| {
            let settings = Value::Object(file.table());
            Vec::from_iter(strings(values::at(&settings, path)).map(str::to_owned))
        };
        let lines =
            file.text.lines().map(str::trim).filter(|line| !line.starts_with('#') && !line.starts_with("//"));

        match self {
            Self::Setting(path) => setting(path),
            Self::Negations(path) => {
                setting(path).iter().filter_map(|entry| entry.strip_prefix('!')).map(str::to_owned).collect()
            }
            Self::Lines => {
                lines.filter(|line| !line.is_empty() && !line.starts_with('!')).map(str::to_owned).collect()
            }
            Self::Code(key) => {
                let code = Vec::from_iter(lines.filter_map(|line| line.split(" #").next())).join("\n");
                let mentions = code.match_indices(key).filter(|(at, _)| !code[..*at].ends_with('_'));
                mentions.flat_map(|(at, _)| quoted(value_at(&code[at + key.len()..]))).collect()
            }
            Self::Middleware => {
                let code = Vec::from_iter(lines).join("\n");
                let words = ["401", "403", "authorization", "login", "password", "signin"];
                let checks_visitor = words.iter().any(|word| code.to_lowercase().contains(word));
                let paths = quoted(&code).into_iter().filter(|path| checks_visitor && path.starts_with('/'));
                let folders = paths.filter_map(|path| {
                    Some(path.split([':', '(', '*']).next()?.trim_matches('/').to_owned())
                });
                folders.filter(|folder| !folder.is_empty()).collect()
            }
        }
    }
}

/// Returns the rest of a statement such as `name = [ … ]` or `name.append( … )`, given the code after the name.
fn value_at(code: &str) -> &str {
    let code = code.trim_start_matches(['"', '\'']);
    let mut depth = 0;
    let end = code.find(|character| {
        depth += i32::from(matches!(character, '[' | '(')) - i32::from(matches!(character, ']' | ')'));
        depth < 0 || depth == 0 && matches!(character, '\n' | ',')
    });
    &code[..end.unwrap_or(code.len())]
}

/// Returns the strings in quotes.
fn quoted(code: &str) -> Vec<String> {
    let strings = code.lines().flat_map(|line| line.split(['"', '\'']).skip(1).step_by(2));
    strings.filter(|text| !text.is_empty()).map(str::to_owned).collect()
}
