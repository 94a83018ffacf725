//! How do the owner's rules for the web host interact with the site's URLs?
//!
//! Read in this order:
//!
//! 1. [`rules`] and `pattern` describe the rules in a form that is the same for every host.
//! 2. `netlify`, `vercel`, `azure` and `apache` each parse one host's files. The other modules don't know their syntax.
//! 3. `access` keeps protected text inside its access rules.
//! 4. `attachments`, `reach`, `oversights` and `deployments` find what those rules leave unprotected.
//! 5. `redirects` and `headers` find the rules that conflict with the site's pages and features.

mod access;
mod apache;
mod attachments;
mod azure;
mod deployments;
mod headers;
mod netlify;
mod oversights;
mod pattern;
mod reach;
mod redirects;
mod rules;
mod vercel;

use std::collections::BTreeSet;

use serde_json::Value;

pub(super) use self::access::Restrictions;
pub(crate) use self::deployments::HOSTS;
use self::rules::{HostRules, Rule};
use super::Site;
use super::config::Config;
use super::source::Theme;
use crate::Diagnostic;
use crate::base::formats::values::{self, Format};

const RULE: &str = "host-file";

/// The name of the configuration file of Azure Static Web Apps.
pub(crate) const AZURE: &str = "staticwebapp.config.json";

/// The [`HostFile::url`] of a file that only shows which host the project deploys to, such as a workflow.
pub(crate) const DEPLOYMENT: &str = "";

/// A file with rules for the host.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HostFile {
    /// The path as a user would type it.
    pub(crate) path: String,
    /// The path at which the host expects the file, such as `_headers` or `staff/.htaccess`.
    pub(crate) url: String,
    pub(crate) text: String,
    /// Whether the host gets the file, because it is published or because the host reads it from the repository.
    pub(crate) is_deployed: bool,
}

impl HostFile {
    /// Parses the file. `all` are the project's files for its hosts.
    fn rules(&self, all: &[HostFile]) -> Vec<Rule<'_>> {
        match self.url.as_str() {
            "_headers" => netlify::headers(self),
            "_redirects" => netlify::redirects(self, deployments::redirects_reader(all)),
            "netlify.toml" => netlify::configuration(self),
            "vercel.json" => vercel::rules(self),
            AZURE => azure::rules(self),
            url => url
                .strip_suffix(".htaccess")
                .map(|folder| apache::rules(self, folder, all))
                .unwrap_or_default(),
        }
    }

    /// Returns the file's settings, or null if it is invalid.
    fn settings(&self, format: Format) -> Value {
        values::parse(&self.path, &self.text, format).map_or(Value::Null, Value::Object)
    }
}

/// Returns the items of a list, or nothing for any other value.
fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Whether a route applies to the requests of readers.
fn applies_to_get(route: &Value) -> bool {
    let is_get = |method: &Value| method.as_str().is_some_and(|method| method.eq_ignore_ascii_case("GET"));
    route["methods"].is_null() || items(&route["methods"]).any(is_get)
}

/// Returns the old URL of each redirect that Netlify performs only if the site has no file at that URL.
pub(super) fn redirected_by_host(config: &Config) -> BTreeSet<String> {
    let files = config.project.host_files.iter().filter(|file| file.is_deployed);
    let rules = files.flat_map(|file| file.rules(&[]));
    let redirects = rules.filter(|rule| rule.list == rules::List::Netlify && rule.redirect().is_some());
    redirects.map(|rule| rule.name).collect()
}

impl Site {
    /// Keeps protected text inside its access rules, and reports the host's rules that conflict with the site.
    pub(crate) fn apply_host_rules(&mut self, config: &Config, theme: &Theme) -> Vec<Diagnostic> {
        let files = Vec::from_iter(config.project.host_files.iter().filter(|file| file.url != DEPLOYMENT));
        let rules = HostRules::new(&files, config);
        if files.is_empty() {
            return config.ignore_access_rules.values().cloned().collect();
        }
        let mut original_urls = vec![Vec::new(); self.pages.len()];
        for (url, page) in self.original_urls(&config.project) {
            original_urls[page].push(url);
        }
        let mut problems = self.restrict_access(&rules, &original_urls, config, theme);
        // A reference to a figure may have the title of a page that is now protected.
        self.name_figures(&theme.words);

        problems.extend(access::unused_exceptions(self, &rules, config));
        problems.extend(self.check_redirects(&rules, &original_urls));
        problems.extend(oversights::misspelled_passwords(&rules));
        problems.extend(headers::check(self, &rules));
        problems.extend(files.iter().filter_map(|file| vercel::broken_links(file, config)));
        problems
    }
}
