//! Front matter that a section passes down to its pages with `cascade`.

use foldhash::HashMap;
use serde_json::{Map, Value};

use crate::base::files::glob::{PatternSyntax, Patterns};
use crate::base::files::path::SourcePath;
use crate::base::formats::values;
use crate::base::locale::language;
use crate::site::config::Config;
use crate::site::{join, parent};

/// The maximum number of entries in a cascade for which the target is evaluated. The targets of later entries are
/// treated as unknown.
const RULES_MAX: usize = 200;

/// The keys of a cascade's target that `site-gen` can evaluate.
const TARGET_KEYS: [&str; 4] = ["path", "kind", "lang", "environment"];

/// One entry of a Hugo `cascade`: front matter values, and the conditions that select the pages that inherit them.
pub(crate) struct Rule<'a> {
    pub(crate) values: &'a Value,
    /// A part of the target that `site-gen` cannot evaluate. If this is set, the rule may match pages that it does not
    /// really apply to.
    pub(crate) unknown: Option<String>,
    target: Vec<(&'a str, Patterns)>,
}

impl<'a> Rule<'a> {
    /// Parses the entries of a `cascade` value, which is a table or a list of tables.
    pub(crate) fn all(cascade: &'a Value) -> Vec<Self> {
        values::list(cascade)
            .iter()
            .enumerate()
            .map(|(index, entry)| Self::new(entry, index < RULES_MAX))
            .collect()
    }

    fn new(entry: &'a Value, is_within_limit: bool) -> Self {
        let mut rule = Self { values: entry, unknown: None, target: Vec::new() };
        let Some(target) = values::member(entry, "target").or_else(|| values::member(entry, "_target"))
        else {
            return rule;
        };
        let Some(conditions) = target.as_object().filter(|_| is_within_limit) else {
            return Self { unknown: Some(target.to_string().chars().take(80).collect()), ..rule };
        };
        for (name, pattern) in conditions {
            let key = TARGET_KEYS.into_iter().find(|key| key.eq_ignore_ascii_case(name));
            let patterns = pattern.as_str().and_then(|pattern| {
                Patterns::new(PatternSyntax::CaselessGlob, vec![pattern.to_owned()]).ok()
            });
            match key.zip(patterns) {
                Some(condition) => rule.target.push(condition),
                None => rule.unknown = Some(name.clone()),
            }
        }
        rule
    }

    /// Returns whether a page meets all of the rule's target conditions. `page` must not start with a language folder.
    pub(crate) fn matches(&self, page: &SourcePath, language: &str) -> bool {
        let (kind, path) = match name_and_language(page).0 {
            "_index" if page.folder().is_empty() => ("home", String::new()),
            "_index" => ("section", page.folder().to_owned()),
            "index" => ("page", page.folder().to_owned()),
            name => ("page", join(page.folder(), name)),
        };
        self.target.iter().all(|(key, patterns)| match *key {
            // Try the source file's path as well as the page's logical path, because older versions of Hugo match
            // against the file.
            "path" => patterns.matches(&path) || patterns.matches(page.as_str()),
            "kind" => patterns.matches(kind),
            "lang" => patterns.matches(language),
            _ => patterns.matches("production"),
        })
    }
}

/// All cascades of a site.
pub(in crate::site) struct Cascades<'a> {
    /// Each section's rules, by the folder and the language suffix of its `_index.md`.
    sections: HashMap<(&'a str, &'a str), Vec<Rule<'a>>>,
    site: Vec<Rule<'a>>,
    config: &'a Config,
}

impl<'a> Cascades<'a> {
    /// Collects the cascades. `pages` yields the path and `cascade` value of each page whose front matter has that key.
    pub(in crate::site) fn new(
        pages: impl Iterator<Item = (&'a SourcePath, &'a Value)>,
        config: &'a Config,
    ) -> Self {
        let sections = pages.filter(|(path, _)| is_section(path));
        Self {
            sections: sections
                .map(|(path, cascade)| ((path.folder(), name_and_language(path).1), Rule::all(cascade)))
                .collect(),
            site: config.project.pages.cascade.as_ref().map(Rule::all).unwrap_or_default(),
            config,
        }
    }

    /// Returns the value of the parameter `name` that `page` inherits from the nearest matching cascade rule.
    pub(in crate::site) fn parameter(&'a self, page: &'a SourcePath, name: &str) -> Option<String> {
        let mut rules = self.rules(page).filter(|rule| rule.unknown.is_none());
        values::scalar(rules.find_map(|rule| {
            values::at(rule.values, &format!("params.{name}")).or_else(|| values::at(rule.values, name))
        })?)
    }

    /// Returns the front matter that `page` inherits. As for [`Cascades::parameter`], the keys of `params` count as
    /// top-level keys too.
    pub(in crate::site) fn inherited(&'a self, page: &'a SourcePath) -> Map<String, Value> {
        let mut inherited = Map::new();
        for rule in self.rules(page).filter(|rule| rule.unknown.is_none()) {
            let tables = values::member(rule.values, "params").into_iter().chain([rule.values]);
            let entries = tables.filter_map(Value::as_object).flatten();
            for (name, value) in entries.filter(|(name, _)| !matches!(name.as_str(), "target" | "_target")) {
                inherited.entry(name).or_insert_with(|| value.clone());
            }
        }
        inherited
    }

    /// Returns the cascade rules that apply to a page, from the nearest section to the site-wide rules.
    fn rules(&'a self, path: &'a SourcePath) -> impl Iterator<Item = &'a Rule<'a>> {
        let tag = name_and_language(path).1;
        let above = folders_above(path.as_str()).filter_map(move |folder| {
            self.sections.get(&(folder, tag)).or_else(|| self.sections.get(&(folder, "")))
        });
        // Strip the language folder, because cascade targets match paths without it.
        let in_folder = path
            .as_str()
            .split_once('/')
            .filter(|(first, _)| self.config.project.metadata.locales.contains_key(*first));
        let own = if tag.is_empty() { self.config.language.as_str() } else { tag };
        let (language, page) =
            in_folder.map_or((own, path.clone()), |(tag, rest)| (tag, SourcePath::new(rest)));
        above.flatten().chain(&self.site).filter(move |rule| rule.matches(&page, language))
    }
}

/// Whether a page is the index of a section.
pub(in crate::site) fn is_section(path: &SourcePath) -> bool {
    name_and_language(path).0 == "_index"
}

/// Returns the ancestor folders of a path, nearest first.
pub(crate) fn folders_above(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(parent(path), |folder| parent(folder))
}

/// Splits `a/index.uk.md` into `index` and `uk`.
pub(in crate::site) fn name_and_language(path: &SourcePath) -> (&str, &str) {
    path.stem().rsplit_once('.').filter(|(_, tag)| language::is_tag(tag)).unwrap_or((path.stem(), ""))
}
