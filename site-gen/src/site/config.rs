//! `site.toml`: every key known, a wrong one is a diagnostic with its line.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use toml::de::{DeTable, DeValue};

use crate::adapters::Tool;
use crate::base::diagnostic::alternatives;
use crate::base::language;
use crate::base::rules::RULES;
use crate::base::typography::Typography;
use crate::base::url::is_address;
use crate::markdown::{Dialect, Document};
use crate::site::{Contents, is_generic, sidebar};
use crate::{BuildOptions, Diagnostic};

/// What `site.toml` says. Every field has a default, so that a tree builds without the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Config {
    /// The site's title; empty for that of its first page.
    pub title: String,
    /// The folder of the Markdown, beside the file; none for the usual one.
    pub content: Option<String>,
    /// A folder beside the file with `templates/` and `static/` of the site's own, over those that lie there; none for none.
    pub theme: Option<String>,
    /// One sentence about it; may be empty.
    pub description: String,
    /// Language tag of the pages, such as `en`.
    pub language: String,
    /// Where the site will be published, ending with `/`; none when unknown.
    pub base_url: Option<String>,
    /// Plain text at the foot of every page; may be empty.
    pub footer: String,
    /// Where a page's source can be edited: its path is appended; none when nowhere.
    pub edit_url: Option<String>,
    /// Whether each track gets a page with all of its modules.
    pub one_page: bool,
    /// Whether raw HTML may run script and set styles.
    pub trust_raw_html: bool,
    /// Whether quotes, dashes and ellipses are set as printers set them.
    pub typography: bool,
    /// Path prefixes relative to the content folder that aren't ours → where they are published. Both end with `/`.
    pub external: BTreeMap<String, String>,
    /// Whether drafts are pages, too: asked for with a build, and no key.
    pub drafts: bool,
    /// The order that another tool's configuration has: no key either.
    pub contents: Contents,
    /// The tool that the project was written for: no key either.
    pub(crate) tool: Tool,
    /// The weights that its menu gives to pages and folders: no key either.
    pub(crate) menu: BTreeMap<String, i64>,
    /// What the project around the pages is called, for a site that has no other name: no key either.
    pub(crate) project: Option<String>,
    /// Whether the pages were written for this generator, and so are told matters of taste, too: no key either.
    pub wants_advice: bool,
    /// Whether somebody has said the language.
    pub has_language: bool,
    /// The syntax that another tool's configuration switches on: no key either.
    pub dialect: Dialect,
    /// Rules whose severity the author has set.
    pub rules: BTreeMap<String, Level>,
}

/// What becomes of a rule's diagnostics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Level {
    /// They fail the build.
    Error,
    /// They are shown.
    Warning,
    /// They are dropped.
    Off,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            title: String::new(),
            content: None,
            theme: None,
            description: String::new(),
            language: "en".to_owned(),
            base_url: None,
            footer: String::new(),
            edit_url: None,
            one_page: false,
            trust_raw_html: false,
            typography: true,
            external: BTreeMap::new(),
            drafts: false,
            contents: Contents::default(),
            tool: Tool::default(),
            menu: BTreeMap::new(),
            project: None,
            wants_advice: true,
            has_language: false,
            dialect: Dialect::default(),
            rules: BTreeMap::new(),
        }
    }
}

const KEYS: &[&str] = &[
    "content",
    "theme",
    "title",
    "description",
    "language",
    "base_url",
    "footer",
    "edit_url",
    "one_page",
    "trust_raw_html",
    "typography",
    "external",
    "rules",
];

impl Config {
    /// A text that stands by itself, such as a title, with the marks of its language.
    #[must_use]
    pub fn set(&self, language: &str, text: &str) -> String {
        self.marks(language).map_or_else(|| text.to_owned(), |marks| marks.text(text))
    }

    /// The marks of a language; none where authors want their own.
    #[must_use]
    pub fn marks(&self, language: &str) -> Option<Typography> {
        self.typography.then(|| Typography::of(language))
    }

    /// Whether a page is a translation whose file is outside the content folder.
    pub(crate) fn is_mounted_translation(&self, path: &str) -> bool {
        self.tool.translation(path).is_some()
    }

    /// With what was asked for with a build, and what other tools' files say.
    #[must_use]
    pub fn with(self, options: &BuildOptions) -> Self {
        let asked = options.base_url.as_deref().map(as_folder);
        let tool = Tool::of(options);
        let title = if self.title.is_empty() { tool.title().unwrap_or_default() } else { self.title };
        let language = tool.language().filter(|_| !self.has_language);
        Self {
            project: title.is_empty().then(|| project_name(options)).flatten(),
            title,
            wants_advice: tool.kind.is_none() && options.config.exists(),
            has_language: self.has_language || language.is_some(),
            language: language.unwrap_or(self.language),
            contents: tool.contents(),
            menu: tool.menu(),
            dialect: tool.dialect(options),
            tool,
            base_url: asked.or(self.base_url),
            drafts: options.drafts,
            ..self
        }
    }

    /// With what takes the pages to know: name, language, and another tool's sidebar. Warns of what can't be read of that.
    pub(crate) fn completed_by(mut self, documents: &[Arc<Document>]) -> (Self, Vec<Diagnostic>) {
        let originals = documents
            .iter()
            .filter(|document| !document.path.as_str().split(['/', '.']).any(language::is_tag));
        if let Some(tag) = language::by_letters(originals.map(|document| &*document.description))
            .filter(|_| !self.has_language)
        {
            tag.clone_into(&mut self.language);
        }
        let has_summary = documents.iter().any(|document| document.path.as_str() == "SUMMARY.md");
        let mut unread = Vec::from_iter(self.tool.unread_front_page());
        if let Some(script) = self.tool.sidebar_file().filter(|_| !has_summary) {
            let message =
                "this sidebar is computed, or names no page that is here: the navigation follows the folders";
            let hint = "list the pages in a `SUMMARY.md`, or give them an `order` in their front matter";
            match sidebar(&self.tool, &self.language, documents) {
                Some(read) => self.contents = read,
                None => unread.push(
                    Diagnostic::warning("unsupported", script.file.display().to_string(), message).hint(hint),
                ),
            }
        }
        (self.named_by(documents), unread)
    }

    /// With the name of the first page, where nobody gave the site one.
    fn named_by(self, documents: &[Arc<Document>]) -> Self {
        if !self.title.is_empty() {
            return self;
        }
        let depth = |document: &Document| document.path.as_str().matches('/').count();
        let summary =
            documents.iter().find_map(|document| Contents::of_summary(document)).unwrap_or_default();
        let first = documents.iter().min_by_key(|document| {
            let place = summary.place(document.path.as_str()).unwrap_or(usize::MAX);
            let path = &document.path;
            // Notes that lie about in a project come behind the front page of its documentation.
            let is_front = path.is_index() && matches!(path.folder(), "" | "docs" | "doc");
            let is_readme = path.stem().eq_ignore_ascii_case("readme");
            (path.name() == "SUMMARY.md", !is_front, depth(document), !path.is_index(), place, is_readme)
        });
        // What a front page without a title is called is no name for a site.
        let named = first.filter(|document| document.title != crate::markdown::title_of_name(""));
        let project = self.project.as_deref().filter(|name| !is_generic(name));
        let named = named.filter(|document| project.is_none_or(|project| names_site(document, project)));
        let title = named.map(|document| without_slogan(&document.title)).or(self.project.as_deref());
        let title = title.unwrap_or("Documentation").to_owned();
        Self { title, ..self }
    }

    /// Reads the text of a configuration. What is wrong is reported, and its default stands in.
    #[must_use]
    pub fn parse(file: &str, text: &str) -> (Self, Vec<Diagnostic>) {
        let mut reader = Reader { file, text, problems: Vec::new() };
        let mut config = Self::default();
        let (table, problems) = DeTable::parse_recoverable(text);
        for problem in problems {
            let message = format!("this isn't TOML: {}", problem.message());
            reader.problem(problem.span().unwrap_or_default(), message);
        }
        for (key, value) in table.get_ref() {
            reader.entry(&mut config, key.get_ref(), key.span(), value);
        }
        // The parser hands out keys by name; people read from the top.
        reader.problems.sort_by(|left, right| left.order().cmp(&right.order()));
        (config, reader.problems)
    }
}

/// The characters of a site's name that fit into the head of a page on a phone, roughly.
const NAME_MAX: usize = 32;

/// So many words above a heading are more than a remark, such as one about translations.
const REMARK_WORDS_MAX: usize = 15;

/// Whether the title of a first page is a better name than its project's, and not only that of a section.
fn names_site(document: &Document, project: &str) -> bool {
    let letters = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let heading = document.headings.iter().find(|heading| heading.id == document.title_id);
    let end =
        heading.filter(|_| document.front_matter.title.is_none()).map_or(0, |heading| heading.span.start);
    let text = document.text.get(document.start..).unwrap_or_default();
    let above = crate::base::guard::tried(|| {
        let events = Parser::new(text).into_offset_iter();
        Vec::from_iter(events.take_while(|(_, span)| document.start + span.start < end))
    });
    let (mut words, mut links) = (0, 0usize);
    for (event, _) in above.unwrap_or_default() {
        match event {
            Event::Start(Tag::Link { .. } | Tag::Image { .. }) => links += 1,
            Event::End(TagEnd::Link | TagEnd::Image) => links = links.saturating_sub(1),
            Event::Text(text) if links == 0 => {
                words += text.split_whitespace().filter(|word| word.contains(char::is_alphabetic)).count();
            }
            _ => {}
        }
    }
    letters(&document.title).contains(&letters(project))
        || words <= REMARK_WORDS_MAX && !is_generic(&document.title)
}

/// The name in a long title such as `Relay — messages that always arrive`.
fn without_slogan(title: &str) -> &str {
    let end = [" — ", " – ", " - ", " | "].into_iter().filter_map(|sign| title.find(sign)).min();
    end.filter(|end| *end > 0 && title.chars().count() > NAME_MAX).map_or(title, |end| &title[..end])
}

/// The name of a project's package, else of its folder. A site with a configuration of ours is the same in any folder.
fn project_name(options: &BuildOptions) -> Option<String> {
    let read = |name: &str| {
        let file = options.beside(name);
        file.symlink_metadata().ok().filter(std::fs::Metadata::is_file)?;
        std::fs::read_to_string(file).ok()
    };
    let places =
        [("package.json", "/name"), ("Cargo.toml", "/package/name"), ("pyproject.toml", "/project/name")];
    let package = places.into_iter().find_map(|(file, key)| {
        let text = read(file)?;
        let all: serde_json::Value =
            serde_json::from_str(&text).ok().or_else(|| toml::from_str(&text).ok())?;
        Some(all.pointer(key)?.as_str()?.rsplit('/').next()?.to_owned())
    });
    let module = || {
        let text = read("go.mod")?;
        let path = text.lines().find_map(|line| line.strip_prefix("module "))?.split_whitespace().next()?;
        let is_version = |step: &str| step.strip_prefix('v').is_some_and(|rest| rest.parse::<u32>().is_ok());
        path.trim_matches('"').rsplit('/').find(|step| !is_version(step)).map(str::to_owned)
    };
    let folder = || {
        let root = options.root().canonicalize().ok().filter(|_| !options.config.exists())?;
        Some(root.file_name()?.to_str()?.to_owned()).filter(|name| !name.starts_with('.'))
    };
    package.or_else(module).or_else(folder).filter(|name| (1..=2 * NAME_MAX).contains(&name.len()))
}

/// An address with one slash at its end.
fn as_folder(url: &str) -> String {
    format!("{}/", url.trim_end_matches('/'))
}

type Value<'a> = toml::Spanned<DeValue<'a>>;

struct Reader<'a> {
    file: &'a str,
    text: &'a str,
    problems: Vec<Diagnostic>,
}

impl Reader<'_> {
    fn entry(&mut self, config: &mut Config, key: &str, place: Range<usize>, value: &Value<'_>) {
        match key {
            "title" => self.text_into(&mut config.title, key, value),
            "content" => config.content = self.folder(key, value),
            "theme" => config.theme = self.folder(key, value),
            "description" => self.text_into(&mut config.description, key, value),
            "language" => {
                config.has_language = true;
                self.text_into(&mut config.language, key, value);
            }
            "footer" => self.text_into(&mut config.footer, key, value),
            "base_url" => config.base_url = self.url(key, value),
            "edit_url" => config.edit_url = self.url(key, value),
            "one_page" => self.flag_into(&mut config.one_page, key, value),
            "trust_raw_html" => self.flag_into(&mut config.trust_raw_html, key, value),
            "typography" => self.flag_into(&mut config.typography, key, value),
            "external" => self.external(config, value),
            "rules" => self.rules(config, value),
            unknown => {
                let problem = self.diagnostic(place, format!("unknown key `{unknown}`"));
                let problem = problem.did_you_mean(unknown, KEYS.iter().copied());
                self.problems.push(match problem.hint {
                    Some(_) => problem,
                    None => problem.hint(format!("known keys are {}", alternatives(KEYS.iter().copied()))),
                });
            }
        }
    }

    fn external(&mut self, config: &mut Config, value: &Value<'_>) {
        let Some(table) = value.get_ref().as_table() else {
            return self.problem(value.span(), "`external` must be a table of prefix = address".to_owned());
        };
        for (prefix, address) in table {
            if let Some(address) = self.url(prefix.get_ref(), address) {
                let prefix = prefix.get_ref().trim_start_matches("./").trim_end_matches('/');
                config.external.insert(format!("{prefix}/"), address);
            }
        }
    }

    fn rules(&mut self, config: &mut Config, value: &Value<'_>) {
        let Some(table) = value.get_ref().as_table() else {
            return self.problem(value.span(), "`rules` must be a table of rule = severity".to_owned());
        };
        for (rule, level) in table {
            let name: &str = rule.get_ref();
            if !RULES.contains(&name) {
                let problem = self.diagnostic(rule.span(), format!("unknown rule `{name}`"));
                self.problems.push(problem.did_you_mean(name, RULES.iter().copied()));
                continue;
            }
            let level = match level.get_ref().as_str() {
                Some("error") => Level::Error,
                Some("warning") => Level::Warning,
                Some("off") => Level::Off,
                _ => {
                    let message = format!("`{name}` must be `\"error\"`, `\"warning\"` or `\"off\"`");
                    self.problem(level.span(), message);
                    continue;
                }
            };
            config.rules.insert(name.to_owned(), level);
        }
    }

    fn text_into(&mut self, field: &mut String, key: &str, value: &Value<'_>) {
        match value.get_ref().as_str() {
            Some(text) => text.clone_into(field),
            None => self.problem(value.span(), format!("`{key}` must be a string")),
        }
    }

    fn folder(&mut self, key: &str, value: &Value<'_>) -> Option<String> {
        let mut folder = String::new();
        self.text_into(&mut folder, key, value);
        Some(folder).filter(|folder| !folder.is_empty())
    }

    fn flag_into(&mut self, field: &mut bool, key: &str, value: &Value<'_>) {
        match value.get_ref().as_bool() {
            Some(flag) => *field = flag,
            None => self.problem(value.span(), format!("`{key}` must be `true` or `false`")),
        }
    }

    fn url(&mut self, key: &str, value: &Value<'_>) -> Option<String> {
        match value.get_ref().as_str() {
            Some(url) if is_address(url) => Some(as_folder(url)),
            _ => {
                let message = format!("`{key}` must be an address that starts with `https://` or `http://`");
                self.problem(value.span(), message);
                None
            }
        }
    }

    fn problem(&mut self, place: Range<usize>, message: String) {
        let problem = self.diagnostic(place, message);
        self.problems.push(problem);
    }

    fn diagnostic(&self, place: Range<usize>, message: String) -> Diagnostic {
        Diagnostic::error("config", self.file, message).at(self.text, place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(text: &str) -> Vec<(usize, usize, String, Option<String>)> {
        let (_, problems) = Config::parse("site.toml", text);
        problems
            .into_iter()
            .map(|problem| {
                let place = problem.place.unwrap();
                (place.line, place.column, problem.message, problem.hint)
            })
            .collect()
    }

    #[test]
    fn every_wrong_key_is_reported_with_its_place_and_the_nearest_name() {
        let found = problems("titel = \"x\"\nlanguage = 7\n[rules]\ndead-lnik = \"off\"\n");
        assert_eq!(found.len(), 3);
        assert_eq!((found[0].0, found[0].1), (1, 1));
        assert_eq!(found[0].3.as_deref(), Some("did you mean `title`?"));
        assert_eq!((found[1].0, found[1].1), (2, 12));
        assert_eq!((found[2].0, found[2].1), (4, 1));
        assert_eq!(found[2].3.as_deref(), Some("did you mean `dead-link`?"));
    }

    #[test]
    fn a_syntax_error_has_its_line_and_the_rest_is_still_read() {
        let (config, problems) = Config::parse("site.toml", "title = \"Kept\"\nfooter = \n");
        assert_eq!(config.title, "Kept");
        assert_eq!(problems[0].place.as_ref().unwrap().line, 2);
    }

    #[test]
    fn addresses_and_prefixes_end_with_a_slash() {
        let (config, problems) = Config::parse(
            "site.toml",
            "base_url = \"https://a.example/b\"\n[external]\n\"../x\" = \"https://x.example\"\n",
        );
        assert!(problems.is_empty(), "{problems:?}");
        assert_eq!(config.base_url.as_deref(), Some("https://a.example/b/"));
        assert_eq!(config.external["../x/"], "https://x.example/");
    }

    #[test]
    fn an_address_that_is_none_is_refused() {
        assert_eq!(problems("base_url = \"example.org\"").len(), 1);
    }
}
