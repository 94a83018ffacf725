//! Reads the access rules as strictly as their hosts do, and reports the URLs that they miss.
//!
//! The other modules read a rule as broadly as its owner could have meant it, and withhold text accordingly.

use std::collections::BTreeMap;

use super::access::{AccessRules, RULE};
use super::pattern::Pattern;
use super::rules::{HostRules, ListKey, Rule, request_paths};
use crate::Diagnostic;
use crate::site::Site;
use crate::site::config::Config;

/// The part of a rule's scope to which the host applies the rule.
pub(super) enum Reach {
    Scope,
    /// The URLs without a file, because Netlify serves a file unless the rule is forced.
    MissingFiles {
        /// Whether the host may be Cloudflare Pages, which applies the rule to files too.
        may_be_applied: bool,
    },
    /// None of it, because the host ignores the rule, or lets another directive override it.
    Nothing {
        /// Completes the sentence "The rule has no effect, because …".
        cause: &'static str,
        remedy: &'static str,
    },
    /// The URLs that match a pattern exactly, with or without their trailing slash.
    Urls {
        /// `None` if the host doesn't support the pattern.
        pattern: Option<Pattern>,
        forms: UrlForms,
        /// A pattern that matches every URL of the rule's folder.
        suggestion: String,
    },
}

/// The URLs at which a host serves a page, rather than redirecting to another of its URLs.
#[derive(Clone, Copy)]
pub(super) struct UrlForms {
    /// Whether the host adds or removes a folder's trailing slash. With `None`, it serves both forms.
    pub(super) trailing_slash: Option<bool>,
    /// Whether the host removes `.html` and `index.html`.
    pub(super) is_clean: bool,
}

impl UrlForms {
    /// Returns the forms of a request path that the host serves.
    fn of(self, path: &str) -> Vec<&str> {
        match (path.strip_suffix('/'), self.trailing_slash) {
            (None, _) if self.is_clean && path.ends_with(".html") => Vec::new(),
            (None, _) => vec![path],
            (Some(bare), Some(false)) => vec![bare],
            // Hosts may not add a slash to a name that looks like a file's.
            (Some(bare), Some(true)) if bare.rsplit('/').next().is_some_and(|name| !name.contains('.')) => {
                vec![path]
            }
            (Some(bare), _) => vec![path, bare],
        }
    }
}

impl HostRules<'_> {
    /// Returns the positions of the rules that the host tries for `url`, which is a form of `path`, in order.
    fn tried(&self, list: ListKey, path: &str, url: &str) -> Vec<usize> {
        let mut positions = self.enforced(list, path);
        positions.retain(|position| match &self.all[*position].reach {
            Reach::Urls { pattern, .. } => pattern.as_ref().is_some_and(|pattern| {
                self.enforced_roots(list.0)
                    .iter()
                    .any(|root| pattern.matches_exactly(&format!("{root}{url}")))
            }),
            Reach::Scope | Reach::MissingFiles { .. } => true,
            Reach::Nothing { .. } => false,
        });
        positions
    }

    /// Whether the host keeps everyone but `audience` from the file at `url`, which is a form of `path`.
    fn restricts(&self, list: ListKey, path: &str, url: &str, audience: &str) -> bool {
        for rule in self.tried(list, path, url).into_iter().map(|position| &self.all[position]) {
            // Visitors without a rule's role go on to the next rule.
            let is_for_everyone = rule.is_final && !rule.requires_login();
            let is_strict_enough =
                rule.audience.as_deref().is_some_and(|own| own == audience || is_for_everyone);
            if is_strict_enough && !matches!(rule.reach, Reach::MissingFiles { .. }) {
                return true;
            }
            if is_for_everyone {
                break;
            }
        }
        false
    }
}

impl Site {
    /// Reports each access rule that its host would not apply to a URL in its scope.
    pub(super) fn missed_urls(&self, access: &AccessRules<'_>, config: &Config) -> Vec<Diagnostic> {
        let rules = access.rules;
        let is_narrower = |rule: &Rule<'_>| rule.audience.is_some() && !matches!(rule.reach, Reach::Scope);
        if !rules.all.iter().any(is_narrower) {
            return Vec::new();
        }
        let pages = self.pages.iter().flat_map(|page| request_paths(&page.url));
        let copied = self.pages.iter().filter(|page| config.markdown_copies && page.document.is_some());
        let copies = copied.map(|page| page.url.replace(".html", ".md"));
        let mut missed = BTreeMap::new();
        for path in pages.chain(copies).chain(self.files.keys().cloned()) {
            for list in rules.lists() {
                for (audience, position) in access.in_list(rules.enforced(list, &path)) {
                    let urls = match &rules.all[position].reach {
                        Reach::Scope => continue,
                        Reach::MissingFiles { .. } | Reach::Nothing { .. } => vec![path.as_str()],
                        Reach::Urls { forms, .. } => forms.of(&path),
                    };
                    if let Some(url) =
                        urls.into_iter().find(|url| !rules.restricts(list, &path, url, audience))
                    {
                        let root = rules.version_folder(list.0).map_or("/", String::as_str);
                        missed.entry(position).or_insert_with(|| format!("{root}{url}"));
                    }
                }
            }
        }
        missed.into_iter().filter_map(|(position, url)| report(&rules.all[position], &url)).collect()
    }
}

fn report(rule: &Rule<'_>, url: &str) -> Option<Diagnostic> {
    let name = &rule.name;
    let error = |message: String, remedy: String| {
        rule.error(RULE, message)
            .hint(format!("{remedy}; then check that `{url}` is refused while you are signed out"))
    };

    Some(match &rule.reach {
        Reach::Scope => return None,
        Reach::MissingFiles { may_be_applied } => {
            let message = format!(
                "the rule for `{name}` is not forced, so Netlify would serve the existing file at `{url}` to everyone"
            );
            let remedy = match &rule.response {
                _ if rule.file.url == "netlify.toml" => "add `force = true` to the rule".to_owned(),
                Some(response) => format!("write the status as `{}!`", response.status),
                None => "add `!` to the rule's status, as in `200!`".to_owned(),
            };
            if *may_be_applied {
                error(message, format!("only if you use Netlify, {remedy}, which Cloudflare would discard"))
                    .note()
            } else {
                error(message, remedy)
            }
        }
        Reach::Nothing { cause, remedy } => error(
            format!("the access rule for `{name}` would not restrict `{url}`, because {cause}"),
            (*remedy).to_owned(),
        ),
        Reach::Urls { pattern: None, suggestion, .. } => error(
            format!("the host does not support the pattern `{name}`, so it would not restrict `{url}`"),
            format!("write `{suggestion}`"),
        ),
        Reach::Urls { suggestion, .. } => error(
            format!(
                "the access rule for `{name}` does not match `{url}`, so the host would serve that URL to everyone"
            ),
            format!("write `{suggestion}`"),
        ),
    })
}
