//! A host's rules in a form that is the same for every host, and the search for the rules that apply to a URL.

use std::collections::BTreeMap;

use super::HostFile;
use super::pattern::Pattern;
use super::reach::Reach;
use crate::base::web::url::{decoded, is_address};
use crate::site::config::Config;
use crate::{Diagnostic, Severity};

/// The audience of a URL that the host refuses to serve.
pub(super) const NOBODY: &str = "nobody";

/// The audience of a file that Apache denies to every visitor. Unlike [`NOBODY`], it is never overridden by the existence
/// of a file, so it is at least as strict as any other audience.
pub(super) const DENIED: &str = "denied";

/// Words that identify the target of a redirect as a page for visitors who lack access.
const SIGN_IN_WORDS: [&str; 9] =
    ["auth", "login", "signin", "sign-in", "sso", "forbidden", "unauthorized", "401", "403"];

/// The directives with which Apache asks for a password.
const APACHE_LOGINS: [&str; 3] = ["require valid-user", "require user ", "require group "];

/// A list of rules that the host searches in order, independently of the other lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum List {
    /// The redirects in `_redirects` and `netlify.toml`.
    Netlify,
    Passwords,
    Vercel,
    Azure,
    /// Apache's `Require` directives.
    Authorization,
    /// Apache's `Allow` and `Deny` directives.
    Addresses,
    /// Apache's `RewriteRule` directives.
    Rewrites,
    /// The `RewriteRule` directives that also apply in subfolders with rules of their own.
    InheritedRewrites,
    /// Apache's `Redirect` directives.
    Refusals,
    Headers,
}

/// Whether a redirect applies to a URL at which the site has a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Precedence {
    Rule,
    /// Cloudflare Pages applies the rule, but Netlify serves the file.
    DependsOnHost,
    File,
}

/// A redirect, a rewrite or an error response.
pub(super) struct Response {
    pub(super) target: String,
    pub(super) status: u64,
    pub(super) precedence: Precedence,
}

impl Response {
    fn is_redirect(&self) -> bool {
        (300..400).contains(&self.status)
    }

    /// Returns the audience of the URLs in `scope`, if this response keeps visitors away from the files there. A
    /// redirect that carries the path along only moves those files, but a forced one that sends them all to one place
    /// hides them.
    fn audience(&self, scope: &Pattern) -> Option<String> {
        let path = self.target.split(['?', '#']).next().unwrap_or_default();
        let is_sign_in = leads_to_sign_in(path, self.status);
        let is_proxy = self.status == 200 && (is_address(path) || path.starts_with("/.netlify/"));
        let is_fixed = scope.literal().is_none() && !scope.is_used_in(path);
        let is_gate = is_sign_in || is_proxy || is_fixed && self.precedence == Precedence::Rule;
        match self.status {
            401 | 403 => Some(NOBODY.to_owned()),
            // A redirect that also matches its own target is a fallback for missing pages.
            300..400 if is_sign_in && !scope.matches(path) => Some(format!("redirect {path}")),
            _ if self.precedence == Precedence::File => None,
            400.. => Some(NOBODY.to_owned()),
            _ => is_gate.then(|| format!("redirect {path}")),
        }
    }
}

/// Whether a response with this target and status sends visitors to a page for those who lack access.
pub(super) fn leads_to_sign_in(target: &str, status: u64) -> bool {
    let mut words = target.split(['?', '#']).next().unwrap_or_default().split(['/', '.']);
    ![301, 308].contains(&status) && words.any(|word| SIGN_IN_WORDS.contains(&word.to_lowercase().as_str()))
}

pub(super) struct Rule<'a> {
    pub(super) file: &'a HostFile,
    /// The byte offset of the rule in its file, if the parser knows it.
    pub(super) offset: Option<usize>,
    /// The rule's path or pattern, as it is written.
    pub(super) name: String,
    /// The URLs that the owner may have meant.
    pub(super) scope: Pattern,
    pub(super) reach: Reach,
    pub(super) list: List,
    /// Rules with a higher rank come first in their list.
    pub(super) rank: usize,
    /// Whether a match ends the search in this list.
    pub(super) is_final: bool,
    /// Whether the rule is known to apply to all of `scope`. Otherwise, it applies to an unknown part.
    pub(super) is_exact: bool,
    /// For an access rule, an identifier of the visitors that it admits. It may contain a password.
    pub(super) audience: Option<String>,
    pub(super) response: Option<Response>,
    /// A response header's name in lowercase, and its value. An empty value removes the header.
    pub(super) header: Option<(String, String)>,
}

impl<'a> Rule<'a> {
    /// Creates a rule that serves the requested file, which exempts `scope` from the rest of the list.
    pub(super) fn new(file: &'a HostFile, list: List, name: &str, scope: Pattern) -> Self {
        let (name, offset, audience, response, header) = (name.to_owned(), None, None, None, None);
        Self {
            file,
            offset,
            name,
            scope,
            reach: Reach::Scope,
            list,
            rank: 0,
            is_final: true,
            is_exact: true,
            audience,
            response,
            header,
        }
    }

    /// Makes this an access rule that applies in addition to later rules.
    pub(super) fn restricting(self, audience: String) -> Self {
        Self { audience: Some(audience), is_final: false, ..self }
    }

    /// Gives the rule a response. `condition` describes what the rule tests besides the path, such as a cookie. A
    /// conditional rule is kept only if it restricts access.
    pub(super) fn responding(self, response: Response, condition: Option<String>) -> Option<Self> {
        let audience = response.audience(&self.scope);
        match condition {
            Some(condition) => Some(self.restricting(format!("{} if {condition}", audience?))),
            None => Some(Self { audience, response: Some(response), ..self }),
        }
    }

    pub(super) fn with_header(self, name: &str, value: &str) -> Self {
        let header = Some((name.trim().to_lowercase(), value.trim().to_owned()));
        Self { header, list: List::Headers, is_final: false, ..self }
    }

    /// Whether the rule asks for a password or a role.
    pub(super) fn requires_login(&self) -> bool {
        self.audience.as_deref().is_some_and(|audience| match self.list {
            List::Passwords => true,
            List::Authorization => APACHE_LOGINS.iter().any(|directive| audience.contains(directive)),
            _ => audience.starts_with("roles "),
        })
    }

    /// Returns the response, if it is a redirect.
    pub(super) fn redirect(&self) -> Option<&Response> {
        self.response.as_ref().filter(|response| response.is_redirect())
    }

    /// Like [`Rule::warning`], for a rule that is known to leave its pages open.
    pub(super) fn error(&self, id: &'static str, message: String) -> Diagnostic {
        Diagnostic { severity: Severity::Error, ..self.warning(id, message) }
    }

    /// Creates a warning at the rule's line. It doesn't quote a line that may contain a password.
    pub(super) fn warning(&self, id: &'static str, message: String) -> Diagnostic {
        let (text, problem) = (&self.file.text, Diagnostic::warning(id, &self.file.path, message));
        let quoted = |quote: char| Some(text.find(&format!("{quote}{}{quote}", self.name))? + 1);
        let Some(start) = self.offset.or_else(|| quoted('"')).or_else(|| quoted('\'')) else {
            return problem;
        };
        let located = problem.clone().at(text, start..start + self.name.len());
        let line = text[text[..start].rfind('\n').map_or(0, |end| end + 1)..].lines().next();
        if line.is_some_and(|line| line.to_lowercase().replace(['-', '_'], "").contains("basicauth")) {
            problem
        } else {
            located
        }
    }
}

/// The positions in [`HostRules::all`] of the rules in one list.
#[derive(Default)]
struct Index {
    literal: BTreeMap<String, Vec<usize>>,
    patterns: Vec<usize>,
}

/// A list, and whether the host gets its files.
pub(super) type ListKey = (List, bool);

/// All rules of a project. Its methods take paths from the site's root, such as `guide/` or `guide/index.html`.
pub(super) struct HostRules<'a> {
    /// The rules, in order of precedence.
    pub(super) all: Vec<Rule<'a>>,
    /// Whether the project has a `netlify.toml`, which suggests that Netlify also reads its `_redirects`.
    pub(super) is_netlify: bool,
    lists: BTreeMap<ListKey, Index>,
    /// The URLs at which the site's root is or was published.
    base_urls: Vec<String>,
    /// The paths that a rule may use for the site's root, longest first.
    roots: Vec<String>,
    /// The folder of a site that is one of several versions. The host sees only paths that start with it.
    version_root: Option<String>,
}

impl<'a> HostRules<'a> {
    pub(super) fn new(files: &[&'a HostFile], config: &Config) -> Self {
        let is_netlify = files.iter().any(|file| file.url == "netlify.toml");
        let urls =
            config.base_url.iter().chain(&config.project.metadata.site_url).filter(|url| is_address(url));
        let base_urls = Vec::from_iter(urls.map(|url| format!("{}/", url.trim_end_matches('/'))));
        let own_root = config.base_path().filter(|path| *path != "/").unwrap_or("/latest/");
        let version_root = config.frame.versions.as_ref().map(|_| own_root.to_owned());
        let paths = base_urls.iter().map(|url| decoded(without_origin(url)));
        let mut roots = Vec::from_iter(paths.chain(version_root.clone()).chain(["/".to_owned()]));
        roots.sort_by_key(|root| std::cmp::Reverse(root.len()));
        roots.dedup();

        let mut all = Vec::from_iter(files.iter().flat_map(|file| file.rules(&config.project.host_files)));
        // A redirect for another domain doesn't affect this site, but a password or a role may.
        all.retain(|rule| {
            let origin = &rule.name[..rule.name.len() - without_origin(&rule.name).len()];
            origin.is_empty()
                || rule.response.is_none()
                || base_urls.iter().any(|url| url.starts_with(&format!("{origin}/")))
        });
        all.sort_by_key(|rule| std::cmp::Reverse(rule.rank));
        let mut lists: BTreeMap<ListKey, Index> = BTreeMap::new();
        for (position, rule) in all.iter().enumerate() {
            let index = lists.entry((rule.list, rule.file.is_deployed)).or_default();
            match rule.scope.literal() {
                Some(path) => index.literal.entry(path.to_owned()).or_default().push(position),
                None => index.patterns.push(position),
            }
        }
        Self { all, is_netlify, lists, base_urls, roots, version_root }
    }

    pub(super) fn lists(&self) -> impl Iterator<Item = ListKey> {
        self.lists.keys().copied()
    }

    /// Returns the positions of the rules in a list that were written for `path`, in order.
    pub(super) fn matching(&self, list: ListKey, path: &str) -> Vec<usize> {
        self.matching_below(&self.roots, list, path)
    }

    /// Like [`HostRules::matching`], but only with the rules that the host is known to apply to `path`.
    pub(super) fn enforced(&self, key @ (list, is_deployed): ListKey, path: &str) -> Vec<usize> {
        let mut positions = self.matching_below(self.enforced_roots(list), key, path);
        positions.retain(|position| is_deployed && self.all[*position].is_exact);
        positions
    }

    /// Returns the paths at which the host may see the site's root when it applies the rules in `list`.
    pub(super) fn enforced_roots(&self, list: List) -> &[String] {
        self.version_folder(list).map_or(&self.roots[..], std::slice::from_ref)
    }

    /// Returns the version's folder, if the rules in `list` must name it.
    pub(super) fn version_folder(&self, list: List) -> Option<&String> {
        // An `.htaccess` file applies to its own folder, wherever that is.
        let is_relative = matches!(
            list,
            List::Authorization | List::Addresses | List::Rewrites | List::InheritedRewrites | List::Refusals
        );
        self.version_root.as_ref().filter(|_| !is_relative)
    }

    /// Whether `rule` was written for `path`, even if an earlier rule takes precedence.
    pub(super) fn is_for(&self, rule: &Rule<'_>, path: &str) -> bool {
        self.roots.iter().any(|root| rule.scope.matches(&format!("{root}{path}")))
    }

    fn matching_below(&self, roots: &[String], list: ListKey, path: &str) -> Vec<usize> {
        let Some(index) = self.lists.get(&list) else { return Vec::new() };
        let mut positions = Vec::new();
        for path in roots.iter().map(|root| format!("{root}{path}")) {
            positions.extend(index.literal.get(path.trim_end_matches('/')).into_iter().flatten());
            positions
                .extend(index.patterns.iter().filter(|position| self.all[**position].scope.matches(&path)));
        }
        positions.sort_unstable();
        positions.dedup();
        positions
    }

    /// Returns the URL to which a rule leads from `path`, as a folder's path. A URL on another site keeps its origin.
    pub(super) fn target(&self, rule: &Rule<'_>, path: &str) -> Option<String> {
        let written = &rule.response.as_ref()?.target;
        let mut paths = self.roots.iter().rev().map(|root| format!("{root}{path}"));
        let url = paths.find_map(|path| rule.scope.substitute(&path, written))?;
        let url = format!("{}/", url.split(['?', '#']).next().unwrap_or_default().trim_end_matches('/'));
        let inside = self.base_urls.iter().chain(&self.roots).find_map(|base| url.strip_prefix(base));
        Some(as_folder(decoded(inside.unwrap_or(&url)).trim_end_matches('/')))
    }
}

/// Returns the path that readers request for an output file: `a/` for `a/index.html`, and for `a.html`.
pub(super) fn as_folder(file: &str) -> String {
    let folder = file.strip_suffix("index.html").filter(|rest| rest.is_empty() || rest.ends_with('/'));
    folder.map_or_else(
        || format!("{}/", file.trim_end_matches(".html")).trim_start_matches('/').to_owned(),
        str::to_owned,
    )
}

/// Returns the paths at which hosts serve an output file.
pub(super) fn request_paths(file: &str) -> Vec<String> {
    file.ends_with(".html").then(|| as_folder(file)).into_iter().chain([file.to_owned()]).collect()
}

/// Returns the path of an absolute URL. Any other text is unchanged.
pub(super) fn without_origin(url: &str) -> &str {
    match url.split_once("://").filter(|_| is_address(url)) {
        Some((_, rest)) => &rest[rest.find('/').unwrap_or(rest.len())..],
        None => url,
    }
}
