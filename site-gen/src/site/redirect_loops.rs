//! Prevents loops between the site's redirect pages and the host's own redirects.
//!
//! A project may redirect `/` to `/docs/`, where its original generator put the home page. That page is now at `/`, so
//! `/docs/` redirects back.

use std::collections::{BTreeMap, BTreeSet};

use super::Site;
use super::config::Config;
use super::project::Redirect;
use crate::Diagnostic;
use crate::base::url::decoded;

/// The file of redirects that Netlify and Cloudflare Pages read.
const FILE: &str = "_redirects";

/// The number of redirects after which browsers give up.
const HOPS_MAX: usize = 20;

/// The maximum number of rules with patterns that are followed. Each is tried on every page.
const PATTERNS_MAX: usize = 500;

/// A redirect that the host performs.
struct Rule<'a> {
    file: &'a str,
    /// The index of the rule's line in [`FILE`], or `None` if the rule is in a file that the build does not publish.
    line: Option<usize>,
    written: Redirect,
    /// The rule, with URLs in the form that [`site_path`] returns.
    paths: Redirect,
}

impl Rule<'_> {
    /// Returns the target for `path` if the rule matches it. `:name` matches a segment, and `*` or `:name*` the rest.
    fn target(&self, path: &str) -> Option<String> {
        let (mut target, mut segments) = (self.paths.to.clone(), path.split('/'));
        for pattern in self.paths.from.split('/') {
            if pattern.ends_with('*') {
                let rest = Vec::from_iter(segments).join("/");
                let (placeholder, rest) = match pattern.starts_with(':') {
                    true => (pattern, rest.as_str()),
                    false => (":splat", rest.strip_prefix(pattern.trim_end_matches('*'))?),
                };
                return Some(without_index(&target.replace(placeholder, rest)).to_owned());
            }
            match segments.next()? {
                segment if pattern.starts_with(':') && !segment.is_empty() => {
                    target = target.replace(pattern, segment);
                }
                segment if segment == pattern => {}
                _ => return None,
            }
        }
        segments.next().is_none().then_some(target)
    }
}

/// The host's rules, in order of precedence.
struct Rules<'a> {
    all: Vec<Rule<'a>>,
    /// The first rule for each literal path.
    literal: BTreeMap<String, usize>,
    patterns: Vec<usize>,
}

impl<'a> Rules<'a> {
    fn new(published: &str, config: &'a Config) -> Self {
        let lines = published.lines().enumerate();
        let listed = lines.filter_map(|(line, text)| Some((FILE, Some(line), Redirect::parse(text)?)));
        let others =
            config.project.host_redirects.iter().map(|(file, rule)| (file.as_str(), None, rule.clone()));
        let all = listed.chain(others).map(|(file, line, written)| {
            let paths = Redirect::new(site_path(&written.from, config), site_path(&written.to, config));
            Rule { file, line, written, paths }
        });
        let mut rules = Self { all: all.collect(), literal: BTreeMap::new(), patterns: Vec::new() };
        for (index, Rule { paths, .. }) in rules.all.iter().enumerate() {
            if !paths.from.contains(['*', ':']) {
                rules.literal.entry(paths.from.clone()).or_insert(index);
            } else if !paths.from.contains("://") && rules.patterns.len() < PATTERNS_MAX {
                rules.patterns.push(index);
            }
        }
        rules
    }

    /// Returns the first rule that leads from `path` to another path, and that path.
    fn follow(&self, path: &str) -> Option<(usize, String)> {
        let candidates = self.patterns.iter().chain(self.literal.get(path));
        let matching = candidates.filter_map(|index| Some((*index, self.all[*index].target(path)?)));
        matching.min().filter(|(_, target)| target != path)
    }
}

impl Site {
    /// Finds the host's rules that lead from a page back to that page through one of the site's redirects. Such a rule
    /// is commented out if it is in the published `_redirects`, and reported in any case.
    pub(crate) fn break_redirect_loops(&mut self, config: &Config) -> Vec<Diagnostic> {
        let published = self.files.get(FILE).map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        let mut published = published.unwrap_or_default();
        let mut problems = Vec::new();
        // Disabling a rule may expose a later one for the same page.
        for _ in 0..HOPS_MAX {
            let rules = Rules::new(&published, config);
            let pages = self.pages.iter().filter(|_| !rules.all.is_empty());
            let looping: BTreeSet<_> =
                pages.filter_map(|page| self.looping_rule(&page.url, &rules)).collect();
            problems.extend(looping.iter().map(|index| report(&rules.all[*index], &published)));
            let disabled: BTreeSet<_> = looping.iter().filter_map(|index| rules.all[*index].line).collect();
            if disabled.is_empty() {
                break;
            }
            let lines = published.split_inclusive('\n').enumerate();
            let lines = lines.map(|(index, line)| [if disabled.contains(&index) { "# " } else { "" }, line]);
            published = lines.flatten().collect();
            self.files.insert(FILE.to_owned(), published.clone().into());
        }
        problems
    }

    /// Returns the rule that leads away from the page at `url`, if the redirects then return to that page.
    fn looping_rule(&self, url: &str, rules: &Rules<'_>) -> Option<usize> {
        let start = without_index(url);
        let (first, mut path) = rules.follow(start)?;
        for _ in 0..HOPS_MAX {
            let files = [format!("{path}/index.html"), format!("{path}.html"), path.clone()];
            let redirect = files.iter().find_map(|file| self.redirects.get(file));
            let own = redirect.map(|page| without_index(&self.pages[*page].url).to_owned());
            // Some hosts prefer an existing file to a rule, and others the rule.
            if path == start || own.as_deref() == Some(start) {
                return Some(first);
            }
            path = rules.follow(&path).map(|(_, target)| target).or(own)?;
        }
        None
    }
}

fn report(rule: &Rule<'_>, published: &str) -> Diagnostic {
    let Redirect { from, to } = &rule.written;
    let cause = format!("the redirect from `{from}` to `{to}` leads back to a page at `{from}`");
    let problem = |effect: &str| {
        Diagnostic::warning("lost-url", rule.file, format!("{cause}, so {effect}"))
            .hint("remove the rule; the site already redirects its old URLs")
    };
    let Some(line) = rule.line else { return problem("the host would redirect in a loop") };
    let start: usize = published.split_inclusive('\n').take(line).map(str::len).sum();
    problem("it is disabled in the published file").at(published, start..start + 1).note()
}

/// Converts the URL in a rule to a path from the site's root, without a query, `index.html` or outer slashes.
fn site_path(url: &str, config: &Config) -> String {
    let url = url.split(['?', '#']).next().unwrap_or_default();
    let mut bases = config.base_url.as_deref().into_iter().chain(config.base_path());
    let inside = bases.find_map(|base| url.strip_prefix(base)).unwrap_or(url);
    decoded(without_index(inside))
}

fn without_index(path: &str) -> &str {
    let folder = path.strip_suffix("index.html").filter(|rest| rest.is_empty() || rest.ends_with('/'));
    folder.unwrap_or(path).trim_matches('/')
}
