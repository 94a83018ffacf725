//! Reads configuration files that are written in JavaScript or TypeScript. Only literal values are read, and no code is
//! executed.

use std::path::{Path, PathBuf};
use std::rc::Rc;

use foldhash::HashMap;

use super::files::{ConfigFile, Folder};
use super::javascript_syntax;
use crate::Diagnostic;
use crate::base::files::path::linked_path;
use crate::base::formats::javascript::{self, Node};
use crate::site::config::project::{Mount, Project, Redirect};

/// The extensions of scripts, in order of precedence.
pub(in crate::adapters) const EXTENSIONS: [&str; 6] = ["js", "ts", "mjs", "mts", "cjs", "json"];

/// The maximum number of path aliases to read from `tsconfig.json`. The limit matters because every alias is tried on
/// every import.
const ALIASES_MAX: usize = 200;

/// The maximum length of a redirect target, in bytes. The limit matters because many old URLs can share one target.
pub(in crate::adapters) const TARGET_MAX: usize = 512;

/// A configuration file written in JavaScript, TypeScript, or JSON.
#[derive(Debug)]
pub(in crate::adapters) struct Script {
    /// The path as a user would type it.
    pub(in crate::adapters) path: PathBuf,
    pub(in crate::adapters) file: Rc<ConfigFile>,
}

impl Script {
    pub(in crate::adapters) fn nodes(&self) -> &[Node] {
        self.file.nodes()
    }

    /// The file's name without its extension.
    pub(in crate::adapters) fn stem(&self) -> &str {
        self.path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
    }

    /// Whether this script configures the site, rather than a language or a plugin.
    pub(in crate::adapters) fn is_main(&self) -> bool {
        self.stem().ends_with("config") || matches!(self.stem(), "shared" | "index")
    }

    /// Returns the value of `key` in every object literal that has it, outermost object first.
    pub(in crate::adapters) fn values<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a [Node]> {
        javascript::objects(self.nodes()).filter_map(move |object| javascript::property(object, key))
    }

    /// Whether any object has this key, as a property or as a method.
    pub(in crate::adapters) fn has_key(&self, key: &str) -> bool {
        let mut members = javascript::objects(self.nodes()).flat_map(javascript::items);
        members
            .any(|member| matches!(member.first(), Some(Node::Name(name) | Node::Text(name)) if name == key))
    }

    /// Like [`Script::values`], with each variable replaced by its value.
    fn resolved<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a [Node]> {
        let declared: HashMap<_, _> = javascript::declarations(self.nodes()).collect();
        self.values(key).map(move |value| match value {
            [Node::Name(name)] => declared.get(name.as_str()).copied().unwrap_or(value),
            _ => value,
        })
    }

    /// Returns the opening bracket and contents of the outermost array or object that is the value of `key`.
    pub(in crate::adapters) fn group<'a>(&'a self, key: &'a str) -> Option<(char, &'a [Node])> {
        self.resolved(key).find_map(|value| match value.first()? {
            Node::Group(bracket, inside) => Some((*bracket, inside.as_slice())),
            _ => None,
        })
    }

    /// Returns the site title from the object that is passed to `function`, or else from the exported object. Other
    /// objects are ignored because authors and menus also have titles.
    fn title(&self, function: &str) -> Option<String> {
        let value = match javascript::property(javascript::configuration(self.nodes(), function)?, "title")? {
            [Node::Name(name)] => javascript::declarations(self.nodes()).find(|(other, _)| other == name)?.1,
            // The title is an object keyed by language, so use the English title or else the first.
            [Node::Group('{', all)] => javascript::property(all, "en")
                .or(javascript::properties(all).next().map(|(_, first)| first))?,
            value => value,
        };
        literal(value).map(str::to_owned)
    }

    /// The declared languages, each with its tag if one is given.
    fn locales(&self) -> Vec<(&str, Option<&str>)> {
        let tag =
            |value| javascript::objects(value).next().and_then(|locale| javascript::text(locale, "lang"));
        match self.group("locales") {
            Some(('{', table)) => javascript::properties(table)
                .map(|(name, value)| (name.trim_matches('/'), tag(value)))
                .collect(),
            Some((_, list)) => javascript::items(list).flat_map(strings).map(|name| (name, None)).collect(),
            None => Vec::new(),
        }
    }

    /// Reads `redirects: { from: to }` and `redirects: [{ from, to }]`.
    fn redirects(&self) -> Vec<Redirect> {
        match self.group("redirects") {
            Some(('{', table)) => javascript::properties(table)
                .filter_map(|(from, to)| match to {
                    [Node::Text(to)] => Some(Redirect::new(from, to)),
                    [Node::Group('{', inner)] => {
                        Some(Redirect::new(from, javascript::text(inner, "destination")?))
                    }
                    _ => None,
                })
                .collect(),
            Some((_, list)) => javascript::objects(list)
                .filter_map(|entry| {
                    let to = javascript::text(entry, "to").filter(|to| to.len() <= TARGET_MAX)?;
                    let sources = strings(javascript::property(entry, "from")?);
                    Some(sources.map(move |from| Redirect::new(from, to)))
                })
                .flatten()
                .collect(),
            None => Vec::new(),
        }
    }
}

/// The configuration scripts of one site generator in a project.
#[derive(Debug)]
pub(in crate::adapters) struct Scripts(pub(in crate::adapters) Vec<Script>);

impl Scripts {
    /// Reads the scripts with the given base names, trying each supported file extension.
    pub(in crate::adapters) fn read(folder: &Folder<'_>, names: &[&str]) -> Self {
        let paths = names
            .iter()
            .flat_map(|name| EXTENSIONS.map(|extension| folder.join(&format!("{name}.{extension}"))));
        Self::at(folder, paths)
    }

    /// Reads the files in `paths` that are scripts.
    pub(in crate::adapters) fn at(folder: &Folder<'_>, paths: impl Iterator<Item = PathBuf>) -> Self {
        let is_script =
            |path: &PathBuf| EXTENSIONS.iter().any(|extension| path.extension() == Some(extension.as_ref()));
        let scripts =
            paths.filter(is_script).filter_map(|path| Some(Script { file: folder.file_at(&path)?, path }));
        Self(scripts.collect())
    }

    /// The errors for scripts that could not be read or that have unbalanced brackets or quotes. An adapter must report
    /// these errors.
    pub(in crate::adapters) fn errors(&self) -> impl Iterator<Item = Diagnostic> {
        self.0.iter().filter_map(|Script { path, file }| {
            file.unreadable.clone().or_else(|| {
                let (at, reason) = javascript_syntax::first_error(&file.text)?;
                let message = format!("this file is not valid JavaScript: {reason}");
                let hint = "fix the syntax error; the site is not built until the configuration can be read";
                let problem = Diagnostic::error("config", path.display().to_string(), message);
                Some(problem.at(&file.text, at..at + 1).hint(hint))
            })
        })
    }

    /// Returns the main scripts, which configure the site as a whole rather than a language or a plugin.
    pub(in crate::adapters) fn main(&self) -> impl Iterator<Item = &Script> {
        self.0.iter().filter(|script| script.is_main())
    }

    /// Returns the path of the first script that configures the site as a whole.
    pub(in crate::adapters) fn main_path(&self) -> Option<&Path> {
        self.main().next().map(|script| script.path.as_path())
    }

    /// Returns the outermost value of `key` in the main configuration scripts, if it is a string literal.
    pub(in crate::adapters) fn text(&self, key: &str) -> Option<String> {
        self.main().find_map(|script| literal(script.resolved(key).next()?)).map(str::to_owned)
    }

    /// Returns the site's URL, from the settings that hold its `origin` and its `base` path.
    pub(in crate::adapters) fn site_url(&self, origin: &str, base: &str) -> Option<String> {
        let origin = self.text(origin)?;
        let origin = origin.trim_end_matches('/');
        let base = self.text(base).unwrap_or_default();
        let base = base.trim_matches('/');

        Some(if origin.ends_with(&format!("/{base}")) {
            origin.to_owned()
        } else {
            format!("{origin}/{base}")
        })
    }

    /// Returns every string literal that is a value of `key` in the main configuration scripts.
    pub(in crate::adapters) fn texts<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a str> {
        self.main().flat_map(|script| script.resolved(key)).filter_map(literal)
    }

    /// The path of the first script that contains `key`.
    pub(in crate::adapters) fn file_with_key(&self, key: &str) -> Option<String> {
        Some(self.0.iter().find(|script| script.has_key(key))?.path.display().to_string())
    }

    /// Whether any script sets a key to `true`.
    pub(in crate::adapters) fn is_true(&self, key: &str) -> bool {
        let mut values = self.0.iter().flat_map(|script| script.values(key));
        values.any(|value| matches!(value, [Node::Name(name)] if name == "true"))
    }

    /// Reads the settings that JavaScript-based tools have in common. `function` is the function that receives the
    /// configuration, if the configuration is not exported directly.
    pub(in crate::adapters) fn read_common(&self, function: &str, project: &mut Project) {
        project.metadata.title =
            self.main().find_map(|script| script.title(function)).or_else(|| self.text("title"));

        // In Starlight, `root` is the name of the locale that has no folder.
        let mut locales = self.main().flat_map(Script::locales).filter(|_| function == "starlight");
        let root = locales.find(|(name, _)| *name == "root").and_then(|(_, tag)| tag).map(str::to_owned);
        project.metadata.language = self.text("defaultLocale").filter(|name| name != "root").or(root);
        project.metadata.locales = super::locales(self.main().flat_map(Script::locales));
        project.redirects = self.0.iter().flat_map(Script::redirects).collect();

        let mentions = &mut project.navigation.mentions;
        for script in &self.0 {
            each_string(script.nodes(), &mut |text| mentions.extend([text.to_owned()]));
        }
        let loads_math = |text: &String| text.split('/').any(|name| name.starts_with("remark-math"));
        project.dialect.has_formulas = self.is_true("math") || mentions.iter().any(loads_math);
    }
}

/// Calls `visit` with every string literal.
fn each_string(nodes: &[Node], visit: &mut impl FnMut(&str)) {
    for node in nodes {
        match node {
            Node::Text(text) => visit(text),
            Node::Group(_, inside) => each_string(inside, visit),
            Node::Name(_) | Node::Sign(_) => {}
        }
    }
}

/// Returns the text of `value` if it is a string literal without interpolation.
pub(in crate::adapters) fn literal(value: &[Node]) -> Option<&str> {
    match value {
        [Node::Text(text)] if !text.contains("${") => Some(text),
        _ => None,
    }
}

/// Returns the string literals in `value`, which may be a single string or an array.
pub(in crate::adapters) fn strings(value: &[Node]) -> impl Iterator<Item = &str> {
    let list = if let [Node::Group('[', list)] = value { list } else { value };
    javascript::items(list)
        .filter_map(|item| if let [Node::Text(text)] = item { Some(text.as_str()) } else { None })
}

/// Reads the wildcard import aliases, such as `"@/*": ["src/*"]`, from `paths` in `tsconfig.json`. Only the first
/// target of each is used.
pub(in crate::adapters) fn path_aliases(folder: &Folder<'_>) -> Vec<Mount> {
    let scripts = Scripts::at(folder, [folder.join("tsconfig.json")].into_iter());
    let Some(config) = scripts.0.first() else { return Vec::new() };
    let base = config.values("baseUrl").find_map(literal).unwrap_or_default();
    let (_, paths) = config.group("paths").unwrap_or_default();

    let aliases = javascript::properties(paths).take(ALIASES_MAX).filter_map(|(name, targets)| {
        let target = strings(targets).next()?.strip_suffix('*')?;
        let source = folder.subfolder(&linked_path("", &format!("{base}/{target}")))?;
        Some(Mount { target: name.strip_suffix("/*")?.to_owned(), source })
    });
    aliases.collect()
}
