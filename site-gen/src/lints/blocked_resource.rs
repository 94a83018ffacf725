//! `blocked-resource`: the site's own templates, style sheets or scripts use a resource that the Content Security
//! Policy blocks.

use std::collections::BTreeSet;
use std::path::PathBuf;

use crate::Diagnostic;
use crate::base::web::allow_list::Resource;
use crate::base::web::css;
use crate::markdown::{Request, requests_in};
use crate::site::branding::FOLDER;
use crate::site::config::Config;
use crate::site::source::{Theme, is_built_in};

/// The JavaScript calls that open a network connection to the URL in their first argument.
const CONNECTING_CALLS: [&str; 4] = ["fetch(", "sendBeacon(", "WebSocket(", "EventSource("];

/// Checks the site's custom templates, style sheets and scripts for blocked resources. `folders` contains the pairs of
/// template and static folders that were passed to [`Theme::read_all`].
pub(crate) fn check(theme: &Theme, config: &Config, folders: &[(PathBuf, PathBuf)]) -> Vec<Diagnostic> {
    let (templates, statics): (Vec<_>, Vec<_>) = folders.iter().cloned().unzip();
    let mut found = Vec::new();
    let covered = under_policy(theme);
    for name in covered.iter().copied().filter(|name| theme.has_own_template(name)) {
        found.extend(in_template(&theme.templates[name], &located(name, &templates), config));
    }
    for (name, bytes) in &theme.statics {
        let is_linked = || covered.iter().any(|template| theme.templates[*template].contains(name.as_str()));
        let is_code = [".css", ".js", ".mjs"].iter().any(|extension| name.ends_with(extension));
        // Skip the branding files, which are checked when they are read.
        if is_code && !name.starts_with(FOLDER) && !is_built_in(name, bytes) && is_linked() {
            let (text, file) = (String::from_utf8_lossy(bytes), located(name, &statics));
            let check = if name.ends_with(".css") { in_style_sheet } else { in_script };
            found.extend(check(&text, &file, config));
        }
    }
    for (name, file) in &config.brand_assets.script_files {
        found.extend(in_script(&String::from_utf8_lossy(&theme.statics[name]), file, config));
    }
    found
}

fn located(name: &str, folders: &[PathBuf]) -> String {
    let file = folders.iter().rev().map(|folder| folder.join(name)).find(|file| file.exists());
    file.map_or_else(|| name.to_owned(), |file| file.display().to_string())
}

/// The templates that are used in pages with the generated Content Security Policy. A custom layout may omit the
/// policy.
fn under_policy(theme: &Theme) -> BTreeSet<&str> {
    let all = || theme.templates.iter().map(|(name, text)| (name.as_str(), text.as_str()));
    let mut covered: BTreeSet<&str> =
        all().filter(|(_, text)| text.contains("site.csp")).map(|(name, _)| name).collect();
    loop {
        let is_covered = |name: &str, text: &str| {
            covered.iter().any(|other| {
                theme.templates[*other].contains(&format!("\"{name}\""))
                    || text.contains("extends") && text.contains(other)
                    || *other == "base.html" && text.contains("endcomponent")
                    || (*other, name) == ("page.html", "playground.html")
            })
        };
        match all().find(|(name, text)| !covered.contains(name) && is_covered(name, text)) {
            Some((name, _)) => covered.insert(name),
            None => return covered,
        };
    }
}

fn in_template(text: &str, file: &str, config: &Config) -> Vec<Diagnostic> {
    let warning = |message: &str| Diagnostic::warning("blocked-resource", file, message);
    let reported = requests_in(&without_template_syntax(text)).into_iter().filter_map(|(request, span)| {
        let problem = match request {
            Request::Load(resource, url) => blocked(resource, &url, file, config)?,
            Request::InlineScript | Request::InlineStyle if config.trust_raw_html => return None,
            Request::InlineScript => warning("the Content Security Policy blocks inline scripts")
                .hint("move the code into a file, and list that in `extra_js` in `site.toml`"),
            Request::InlineStyle => warning("the Content Security Policy blocks inline styles")
                .hint("move the rules into a file, and list that in `extra_css` in `site.toml`"),
            Request::Forbidden(name) => warning(&format!("the Content Security Policy blocks `<{name}>`"))
                .hint("use a link instead, or an `<iframe>` whose host is in `allow.frames` in `site.toml`"),
        };
        Some(problem.at(text, span))
    });
    reported.collect()
}

/// Replaces Tera's comments, tags and expressions with spaces of the same length, so that quotes inside them do not end
/// an HTML attribute.
fn without_template_syntax(text: &str) -> String {
    let mut html = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(start) = rest.find('{') {
        html.push_str(&rest[..start]);
        rest = &rest[start..];
        let delimiters = [("{#", "#}"), ("{%", "%}"), ("{{", "}}")];
        let close = delimiters.into_iter().find(|(open, _)| rest.starts_with(open));
        let length = close.and_then(|(_, close)| rest.find(close)).map_or(1, |end| end + 2);
        html.push_str(&" ".repeat(length));
        rest = &rest[length..];
    }
    html + rest
}

fn in_style_sheet(text: &str, file: &str, config: &Config) -> Vec<Diagnostic> {
    let references = css::references(text).into_iter();
    references.filter_map(|it| Some(blocked(it.resource, &it.url, file, config)?.at(text, it.span))).collect()
}

/// Reports blocked network calls to literal URLs in a script. These are only notes, because the code may never run.
fn in_script(text: &str, file: &str, config: &Config) -> Vec<Diagnostic> {
    let calls = CONNECTING_CALLS.into_iter().flat_map(|call| text.match_indices(call));
    let reported = calls.filter_map(|(start, call)| {
        let quotes = ['"', '\'', '`'];
        let url = text[start + call.len()..].trim_start().strip_prefix(quotes)?.split(quotes).next()?;
        Some(
            blocked(Resource::Connections, url, file, config)?.at(text, start..start + call.len() - 1).note(),
        )
    });
    reported.collect()
}

fn blocked(resource: Resource, url: &str, file: &str, config: &Config) -> Option<Diagnostic> {
    let blocked = config.allow.blocked(resource, url, config.trust_raw_html)?;
    Some(Diagnostic::warning("blocked-resource", file, blocked.message()).one_of(blocked.cause()))
}
