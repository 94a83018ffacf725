//! Parses the access rules in `staticwebapp.config.json`.

use std::collections::BTreeSet;

use serde_json::Value;

use super::pattern::{Pattern, escaped};
use super::reach::{Reach, UrlForms};
use super::rules::{List, NOBODY, Rule, leads_to_sign_in};
use super::{HostFile, applies_to_get, items};
use crate::base::formats::values::Format;
use crate::base::web::url::decoded;

pub(super) fn rules(file: &HostFile) -> Vec<Rule<'_>> {
    let settings = file.settings(Format::Json);
    let trailing_slash = settings["trailingSlash"].as_str().map(|mode| !mode.eq_ignore_ascii_case("never"));
    let forms = UrlForms { trailing_slash, is_clean: trailing_slash.is_some() };
    let rules = items(&settings["routes"]).filter(|entry| applies_to_get(entry)).filter_map(|entry| {
        let route = entry["route"].as_str()?;
        let path = format!("/{}", route.trim_start_matches('/'));
        let expression = expression(&decoded(&path));
        let folder = path.split('*').next().unwrap_or_default().trim_end_matches("index.html");
        let reach = Reach::Urls {
            pattern: expression.as_deref().and_then(Pattern::regex),
            forms,
            suggestion: format!("/{}*", folder.trim_matches('/')),
        };
        // An owner who names a page's file means the page, at all of its URLs.
        let scope = match expression.filter(|_| path.contains("*.") || path.ends_with("/index.html")) {
            Some(expression) => Pattern::files(&expression)?,
            None => Pattern::wildcards(&path)?,
        };
        Some(Rule { audience: audience(entry), reach, ..Rule::new(file, List::Azure, route, scope) })
    });
    rules.collect()
}

fn audience(entry: &Value) -> Option<String> {
    let roles = BTreeSet::from_iter(items(&entry["allowedRoles"]).filter_map(Value::as_str));
    match entry["statusCode"].as_u64().unwrap_or(302) {
        400.. => Some(NOBODY.to_owned()),
        _ if !roles.is_empty() && !roles.contains("anonymous") => Some(format!("roles {roles:?}")),
        status => {
            let target = entry["redirect"].as_str().filter(|target| leads_to_sign_in(target, status))?;
            Some(format!("redirect {target}"))
        }
    }
}

/// Returns a regular expression for the URLs that Azure documents a route to match. Returns `None` for a wildcard that
/// is neither at the end nor before file extensions, as in `/a/*.md` and `/a/*.{html,md}`.
fn expression(route: &str) -> Option<String> {
    let Some((prefix, filter)) = route.split_once('*') else {
        return Some(match route.strip_suffix("/index.html") {
            Some(folder) => format!(r"^{}(?:/|/index\.html)?$", escaped(folder)),
            None => format!("^{}/?$", escaped(route.trim_end_matches('/'))),
        });
    };
    if filter.is_empty() {
        return Some(format!("^{}", escaped(prefix)));
    }
    let list = filter.strip_prefix('.').filter(|list| !list.contains(['*', '/']))?;
    let extensions = Vec::from_iter(list.trim_matches(['{', '}']).split(',').map(|it| escaped(it.trim())));
    Some(format!(r"^{}.*\.(?:{})$", escaped(prefix), extensions.join("|")))
}
