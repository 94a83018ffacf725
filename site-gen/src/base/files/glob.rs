//! Path patterns, in the syntaxes that other tools use to exclude files.

use std::borrow::Cow;
use std::fmt;

use globset::GlobBuilder;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use regex_automata::meta::Regex;
use regex_automata::util::syntax;

use super::path::case_folded;

/// The maximum number of patterns in a list.
const PATTERNS_MAX: usize = 2_000;
/// The maximum length of a pattern, in bytes.
const BYTES_MAX: usize = 1_024;

/// A placeholder for `**` inside a name, used while `globset` translates the rest of the pattern.
const ANYTHING: &str = "\u{1}";

/// A placeholder for `../`.
const PARENT: &str = "\u{2}/";

/// The syntax in which patterns are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PatternSyntax {
    /// The lines of a `.gitignore`, with `!` to include a file again.
    Gitignore,
    /// Like `Gitignore`, but regardless of case and Unicode form, with `./` for the root, and without comments.
    LenientGitignore,
    /// A glob in which `*` doesn't match `/`, `**` does, and `{a,b}` matches either alternative.
    Glob,
    /// Like `Glob`, but case-insensitive.
    CaselessGlob,
    /// A glob in which `*` also matches `/` and braces are ordinary characters.
    Fnmatch,
    /// A regular expression that may match anywhere in the path.
    Regex,
}

impl PatternSyntax {
    pub(crate) fn is_gitignore(self) -> bool {
        matches!(self, Self::Gitignore | Self::LenientGitignore)
    }

    /// Removes the differences that this syntax ignores from a pattern or a path.
    fn comparable(self, text: &str) -> Cow<'_, str> {
        if self != Self::LenientGitignore {
            return text.into();
        }
        let (negation, path) = text.split_at(usize::from(text.starts_with('!')));
        let path = path.strip_prefix('.').filter(|rest| rest.starts_with('/')).unwrap_or(path);
        // A pattern for hidden files, `.*`, must not match the parent folder.
        format!("{negation}{}", case_folded(path).replace("../", PARENT)).into()
    }
}

/// A pattern that cannot be evaluated.
#[derive(Debug)]
pub(crate) struct PatternError {
    pub(crate) pattern: String,
    pub(crate) reason: String,
}

/// A compiled list of patterns.
#[derive(Clone)]
pub(crate) struct Patterns {
    source: (PatternSyntax, Vec<String>),
    matcher: Matcher,
}

#[derive(Clone)]
enum Matcher {
    Gitignore(Gitignore),
    Regex(Regex),
}

impl Patterns {
    /// Compiles a list of patterns. A list that is too long is an error rather than being truncated.
    pub(crate) fn new(syntax: PatternSyntax, patterns: Vec<String>) -> Result<Self, PatternError> {
        let error = |pattern: &str, reason: String| PatternError {
            pattern: pattern.chars().take(80).collect(),
            reason,
        };
        if let Some(pattern) =
            patterns.get(PATTERNS_MAX).or(patterns.iter().find(|pattern| pattern.len() > BYTES_MAX))
        {
            return Err(error(
                pattern,
                format!("the limit is {PATTERNS_MAX} patterns of {BYTES_MAX} bytes each"),
            ));
        }

        let nth = |index: usize| patterns.get(index).map_or("", String::as_str);
        let matcher = if syntax.is_gitignore() {
            let mut builder = GitignoreBuilder::new(".");
            for pattern in &patterns {
                let escape = if syntax == PatternSyntax::LenientGitignore && pattern.starts_with('#') {
                    "\\"
                } else {
                    ""
                };
                builder
                    .add_line(None, &format!("{escape}{}", literal_braces(&syntax.comparable(pattern))))
                    .map_err(|reason| error(pattern, reason.to_string()))?;
            }
            Matcher::Gitignore(builder.build().map_err(|reason| error(nth(0), reason.to_string()))?)
        } else {
            let translated = patterns
                .iter()
                .map(|pattern| to_regex(syntax, pattern).map_err(|reason| error(pattern, reason)));

            let mut builder = Regex::builder();
            builder
                .syntax(syntax::Config::new().unicode(false).utf8(false))
                .configure(Regex::config().utf8_empty(false));
            let built = builder.build_many(&translated.collect::<Result<Vec<_>, _>>()?);
            Matcher::Regex(built.map_err(|reason| {
                error(
                    nth(reason.pattern().map_or(0, |id| id.as_usize())),
                    "it is invalid, too large, or uses look-around or backreferences".to_owned(),
                )
            })?)
        };
        Ok(Self { source: (syntax, patterns), matcher })
    }

    /// Iterates over the patterns, each as its text and a separate matcher. Negations and comments are skipped.
    pub(crate) fn each(&self) -> impl Iterator<Item = (&str, Self)> {
        let (syntax, patterns) = &self.source;
        let is_skipped = move |pattern: &str| {
            pattern.is_empty() || syntax.is_gitignore() && pattern.starts_with(['!', '#'])
        };
        let patterns = patterns.iter().filter(move |pattern| !is_skipped(pattern));
        patterns.filter_map(move |pattern| {
            Some((pattern.as_str(), Self::new(*syntax, vec![pattern.clone()]).ok()?))
        })
    }

    /// Whether a pattern matches this relative path. Patterns may start with `/`.
    pub(crate) fn matches(&self, path: &str) -> bool {
        match &self.matcher {
            Matcher::Gitignore(rules) => {
                rules.matched_path_or_any_parents(&*self.subject(path), false).is_ignore()
            }
            Matcher::Regex(regex) => regex.is_match(path) || regex.is_match(&format!("/{path}")),
        }
    }

    /// Whether a negated pattern, such as `!a.md`, has the last word on this relative path.
    pub(crate) fn exempts(&self, path: &str) -> bool {
        matches!(&self.matcher, Matcher::Gitignore(rules)
            if rules.matched_path_or_any_parents(&*self.subject(path), false).is_whitelist())
    }

    pub(crate) fn texts(&self) -> &[String] {
        &self.source.1
    }

    pub(crate) fn syntax(&self) -> PatternSyntax {
        self.source.0
    }

    fn subject<'a>(&self, path: &'a str) -> Cow<'a, str> {
        self.syntax().comparable(path.trim_start_matches('/'))
    }

    /// Whether a pattern matches a file or one of the folders that contain it.
    pub(crate) fn covers(&self, file: &str) -> bool {
        let mut folders = file.match_indices('/').map(|(end, _)| &file[..end]);
        self.matches(file)
            || matches!(self.matcher, Matcher::Regex(_)) && folders.any(|folder| self.matches(folder))
    }
}

impl fmt::Debug for Patterns {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.source.fmt(formatter)
    }
}

impl PartialEq for Patterns {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source
    }
}

impl Eq for Patterns {}

fn literal_braces(pattern: &str) -> String {
    pattern.replace("\\{", "{").replace("\\}", "}").replace('{', "\\{").replace('}', "\\}")
}

fn to_regex(syntax: PatternSyntax, pattern: &str) -> Result<String, String> {
    let glob = match syntax {
        PatternSyntax::Regex => return Ok(pattern.to_owned()),
        PatternSyntax::Gitignore | PatternSyntax::LenientGitignore | PatternSyntax::Fnmatch => {
            literal_braces(pattern)
        }
        PatternSyntax::Glob | PatternSyntax::CaselessGlob => {
            let is_extended =
                ["!(", "@(", "+(", "*(", "?(", "|"].iter().any(|operator| pattern.contains(operator));
            if is_extended || pattern.starts_with('!') || pattern.contains('{') && pattern.contains("..") {
                let reason = "negation (`!a`), brace ranges (`{1..3}`) and extended globs (`@(a|b)`) are not \
                              supported; list the pages to omit in a setting such as `exclude`";
                return Err(reason.to_owned());
            }
            let pattern = pattern.trim_start_matches("./").trim_end_matches('/').replace(", ", ",");
            let names = pattern
                .split_inclusive('/')
                .map(|name| if name == "**/" { name.to_owned() } else { name.replace("**", ANYTHING) });
            names.collect()
        }
    };
    let mut builder = GlobBuilder::new(&glob);
    builder
        .literal_separator(syntax != PatternSyntax::Fnmatch)
        .case_insensitive(syntax == PatternSyntax::CaselessGlob);
    let glob = builder
        .backslash_escape(true)
        .empty_alternates(true)
        .build()
        .map_err(|error| error.kind().to_string())?;
    Ok(glob.regex().replace(ANYTHING, ".*"))
}
