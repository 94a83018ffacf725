//! Parses `vercel.json`.

use serde_json::Value;

use super::pattern::Pattern;
use super::reach::{Reach, UrlForms};
use super::rules::{List, Precedence, Response, Rule};
use super::{HostFile, RULE, applies_to_get, items};
use crate::Diagnostic;
use crate::base::formats::values::{self, Format};
use crate::site::config::Config;
use crate::site::urls::url_style::UrlStyle;

/// Returns the rules that apply before Vercel looks for a file. `rewrites` apply only afterward.
pub(super) fn rules(file: &HostFile) -> Vec<Rule<'_>> {
    let settings = file.settings(Format::Json);
    let forms = UrlForms {
        trailing_slash: settings["trailingSlash"].as_bool(),
        is_clean: settings["cleanUrls"] == true,
    };

    let new_rule = |source: &str, scope: Pattern, pattern: Option<Pattern>| {
        let reach = Reach::Urls { pattern, forms, suggestion: whole_folder(source) };
        Rule { reach, ..Rule::new(file, List::Vercel, source, scope) }
    };
    let rule = |entry: &Value| {
        let source = entry["source"].as_str()?;
        // Vercel rejects a bare `*`, but its meaning is clear.
        let intended = source.replace("/*", "/(.*)");
        let exact = Pattern::exact_path_to_regexp(source).filter(|_| intended == source);
        Some(new_rule(source, Pattern::path_to_regexp(&intended)?, exact))
    };

    let redirects = items(&settings["redirects"]).filter_map(|entry| {
        let status =
            entry["statusCode"].as_u64().unwrap_or(if entry["permanent"] == false { 307 } else { 308 });
        respond(rule(entry)?, entry, entry["destination"].as_str()?, status)
    });

    let routes = items(&settings["routes"]).take_while(|entry| entry["handle"].is_null());
    let routes =
        routes.filter(|entry| entry["continue"] != true && applies_to_get(entry)).filter_map(|entry| {
            let either = |key: &str, alias: &str| entry.get(key).unwrap_or(&entry[alias]);
            let source = either("src", "source").as_str()?;
            let expression = format!("^(?:{source})$");
            let rule = new_rule(source, Pattern::regex(&expression)?, Pattern::regex(&expression));
            let target =
                values::member(&entry["headers"], "Location").unwrap_or(either("dest", "destination"));
            match (target.as_str(), either("status", "statusCode").as_u64()) {
                // The firewall denies or challenges the visitors that the route matches.
                _ if !entry["mitigate"].is_null() => respond(rule, entry, "", 403),
                (None, None) if entry["has"].is_null() && entry["missing"].is_null() => Some(rule),
                (None, None) => None,
                (target, status) => respond(rule, entry, target.unwrap_or_default(), status.unwrap_or(200)),
            }
        });

    let headers = items(&settings["headers"]).flat_map(|entry| {
        items(&entry["headers"]).filter_map(move |header| {
            Some(rule(entry)?.with_header(header["key"].as_str()?, header["value"].as_str()?))
        })
    });

    routes.chain(redirects).chain(headers).collect()
}

/// Returns a pattern for every URL of the folder that `source` names, such as `/a(.*)` for `/a/:path*`.
fn whole_folder(source: &str) -> String {
    let path = source.trim_start_matches('^');
    let end = path.find(['(', '[', '{', '*', '+', '?', '$', '\\']).unwrap_or(path.len());
    let path = path[..end].trim_end_matches(['.', '/']);
    let folder =
        path.rsplit_once('/').filter(|(_, name)| name.starts_with(':')).map_or(path, |(folder, _)| folder);
    format!("/{}(.*)", folder.trim_start_matches('/'))
}

fn respond<'a>(rule: Rule<'a>, entry: &Value, target: &str, status: u64) -> Option<Rule<'a>> {
    let tests = [&entry["has"], &entry["missing"]];
    let condition = tests.iter().any(|test| items(test).next().is_some()).then(|| format!("{tests:?}"));
    rule.responding(Response { target: target.to_owned(), status, precedence: Precedence::Rule }, condition)
}

/// Returns a warning if Vercel serves `a/index.html` at `/a`, where the page's relative links lead to the wrong folder.
pub(super) fn broken_links(file: &HostFile, config: &Config) -> Option<Diagnostic> {
    let is_relative = config.effective_url_style() == UrlStyle::IndexHtml;
    let settings = (file.url == "vercel.json" && is_relative).then(|| file.settings(Format::Json))?;
    let key = match settings["trailingSlash"].as_bool() {
        Some(true) => return None,
        _ if settings["cleanUrls"] == true => "cleanUrls",
        Some(false) => "trailingSlash",
        None => return None,
    };
    let message =
        format!("with this `{key}`, Vercel serves pages without a trailing slash, which breaks their links");
    let hint = "set `\"trailingSlash\": true` here, or set `base_url` and `url_style = \"no-trailing-slash\"` in `site.toml`";
    let start = file.text.find(key).unwrap_or(0);
    Some(Diagnostic::warning(RULE, &file.path, message).at(&file.text, start..start + key.len()).hint(hint))
}
