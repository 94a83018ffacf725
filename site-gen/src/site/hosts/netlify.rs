//! Parses `_headers` and `_redirects`, which Netlify and Cloudflare Pages read, and `netlify.toml`.

use serde_json::Value;

use super::pattern::Pattern;
use super::reach::Reach;
use super::rules::{List, Precedence, Response, Rule, without_origin};
use super::{HostFile, items};
use crate::base::formats::values::{self, Format};
use crate::base::web::url::is_address;

/// The host that reads `_redirects`, as far as the project shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reader {
    Netlify,
    Cloudflare,
    Either,
}

/// The numbers of rules that Cloudflare reads. A rule is dynamic if it, or any rule before it, has a placeholder.
const STATIC_RULES_MAX: usize = 2_000;
const DYNAMIC_RULES_MAX: usize = 100;

/// Follows Cloudflare's parser through the lines of `_redirects`.
#[derive(Default)]
struct CloudflareParser {
    static_rules: usize,
    dynamic_rules: usize,
}

impl CloudflareParser {
    /// Reads the words of a line, and returns why Cloudflare discards it, if it does.
    fn discards(&mut self, words: &[&str]) -> Option<Reach> {
        let nothing = |cause, remedy| Some(Reach::Nothing { cause, remedy });
        let (&[from, target] | &[from, target, _]) = words else {
            return nothing(
                "Cloudflare discards a line with a condition",
                "keep only the two paths and the status",
            );
        };

        let is_static = self.dynamic_rules == 0 && !from.contains(['*', ':']);
        *if is_static { &mut self.static_rules } else { &mut self.dynamic_rules } += 1;
        if self.dynamic_rules > DYNAMIC_RULES_MAX || is_static && self.static_rules > STATIC_RULES_MAX {
            let cause = "Cloudflare reads only 2,000 static rules, and 100 from the first one with `*` or a placeholder";
            return nothing(
                cause,
                "move the rules without placeholders to the top, and this one directly below them",
            );
        }

        if words.get(2).is_some_and(|status| status.ends_with('!')) {
            return nothing("Cloudflare discards a status with `!`", "remove the `!`");
        }
        let leads_to_index =
            (target.ends_with("/index.html") || target.ends_with("/index")) && !is_address(target);
        if leads_to_index && (from.ends_with("/*") || from.ends_with('/')) {
            return nothing(
                "Cloudflare takes a redirect to `index.html` for a loop",
                "end the target with its folder's `/`",
            );
        }
        None
    }
}

/// A redirect in either syntax.
struct Entry<'a> {
    from: &'a str,
    response: Response,
    /// The roles of which a visitor needs one.
    roles: Vec<&'a str>,
    /// What the rule tests besides the path, such as the query or a cookie.
    condition: Option<String>,
}

impl Entry<'_> {
    fn into_rule(mut self, file: &HostFile, reader: Reader) -> Option<Rule<'_>> {
        let Response { precedence, .. } = self.response;
        let may_be_applied =
            precedence == Precedence::DependsOnHost && reader != Reader::Netlify && self.roles.is_empty();
        let has_inner_wildcard = self.from.trim_end_matches(['*', '/']).contains('*');
        let reach = if may_be_applied && reader == Reader::Cloudflare {
            Reach::Scope
        } else if has_inner_wildcard && !may_be_applied {
            Reach::Nothing {
                cause: "Netlify allows `*` only at the end of a path",
                remedy: "end the path with `/*`",
            }
        } else if precedence == Precedence::Rule {
            Reach::Scope
        } else {
            Reach::MissingFiles { may_be_applied }
        };
        let rule = Rule { reach, ..rule(file, List::Netlify, self.from)? };
        if !self.roles.is_empty() {
            self.roles.sort_unstable();
            return Some(Rule { audience: Some(format!("roles {}", self.roles.join(","))), ..rule });
        }
        // Where rules take precedence over files, a rule that matches its own target would loop.
        if self.response.precedence == Precedence::DependsOnHost && rule.scope.matches(&self.response.target)
        {
            self.response.precedence = Precedence::File;
        }
        rule.responding(self.response, self.condition)
    }
}

fn rule<'a>(file: &'a HostFile, list: List, path: &str) -> Option<Rule<'a>> {
    let inside = without_origin(path);
    let slash = if inside.starts_with('/') { "" } else { "/" };
    Some(Rule::new(file, list, path, Pattern::wildcards(&format!("{slash}{inside}"))?))
}

/// Returns the lines that are neither blank nor comments, trimmed, each with its offset.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.filter_map(|line| Some((text.substr_range(line)?.start, line)))
}

/// Parses `_redirects`.
pub(super) fn redirects(file: &HostFile, reader: Reader) -> Vec<Rule<'_>> {
    let is_netlify = reader == Reader::Netlify;
    let mut cloudflare = CloudflareParser::default();
    let rules = lines(&file.text).filter_map(|(offset, line)| {
        let mut words = line.split_whitespace().take_while(|word| !word.starts_with('#'));
        let discarded =
            cloudflare.discards(&Vec::from_iter(words.clone())).filter(|_| reader == Reader::Cloudflare);
        let from = words.next()?;
        let is_url = |word: &&str| word.starts_with('/') || is_address(word);
        let (conditions, others): (Vec<_>, Vec<_>) =
            words.partition(|word| word.contains('=') && !is_url(word));
        let code = |word: &str| word.trim_end_matches('!').parse::<u64>().ok();
        // Cloudflare's default is temporary, as a redirect to a sign-in page is.
        let status = others.iter().find_map(|word| code(word)).unwrap_or(if is_netlify { 301 } else { 302 });
        let is_forced = others.iter().any(|word| word.ends_with('!') && code(word).is_some());
        let precedence = match status {
            _ if is_forced => Precedence::Rule,
            300..400 if !is_netlify || !from.contains(['*', ':']) => Precedence::DependsOnHost,
            _ => Precedence::File,
        };
        let target = others.iter().find(|word| code(word).is_none()).copied();
        let roles = conditions.iter().filter_map(|condition| condition.split_once('='));
        let roles =
            roles.filter(|(key, _)| key.eq_ignore_ascii_case("role")).flat_map(|(_, it)| it.split(','));
        let entry = Entry {
            from,
            response: Response { target: target.unwrap_or(from).to_owned(), status, precedence },
            roles: roles.collect(),
            condition: (!conditions.is_empty()).then(|| conditions.join(" ")),
        };
        // Netlify reads this file before `netlify.toml`.
        let rule = Rule { offset: Some(offset), rank: 1, ..entry.into_rule(file, reader)? };
        match discarded {
            // It exempts nothing, either.
            Some(_) if rule.audience.is_none() => None,
            // `deployments` reports the responses that Cloudflare doesn't have.
            Some(reach) if rule.redirect().is_some() => Some(Rule { reach, ..rule }),
            _ => Some(rule),
        }
    });
    rules.collect()
}

/// Parses `_headers`.
pub(super) fn headers(file: &HostFile) -> Vec<Rule<'_>> {
    let mut path = None;
    let rules = lines(&file.text).filter_map(|(offset, line)| {
        if line.starts_with(['/', '*']) || is_address(line) {
            path = Some((offset, line));
            return None;
        }
        let (offset, path) = path?;
        // On Cloudflare Pages, `! Name` removes a header that an earlier rule has set.
        let (name, value) = line.strip_prefix('!').map(|name| (name, "")).or_else(|| line.split_once(':'))?;
        Some(Rule { offset: Some(offset), ..header(file, path, name, value)? })
    });
    rules.collect()
}

fn header<'a>(file: &'a HostFile, path: &str, name: &str, value: &str) -> Option<Rule<'a>> {
    let rule = rule(file, List::Passwords, path)?;
    let mut accounts = Vec::from_iter(value.split_whitespace());
    accounts.sort_unstable();
    Some(match name.trim().eq_ignore_ascii_case("basic-auth") {
        true => rule.restricting(format!("accounts {}", accounts.join(" "))),
        false => rule.with_header(name, value),
    })
}

/// Parses `netlify.toml`.
pub(super) fn configuration(file: &HostFile) -> Vec<Rule<'_>> {
    let settings = file.settings(Format::Toml);
    let redirects = items(&settings["redirects"]).filter_map(|entry| {
        let from = entry["from"].as_str()?;
        let roles = values::member(&entry["conditions"], "Role").into_iter().flat_map(values::list);
        let response = Response {
            target: entry["to"].as_str().unwrap_or(from).to_owned(),
            status: entry["status"].as_u64().unwrap_or(301),
            precedence: if entry["force"] == true { Precedence::Rule } else { Precedence::File },
        };
        let tests = [&entry["conditions"], &entry["query"]];
        let is_conditional = tests.iter().any(|test| test.as_object().is_some_and(|it| !it.is_empty()));
        let condition = is_conditional.then(|| format!("{tests:?}"));
        Entry { from, response, roles: roles.filter_map(Value::as_str).collect(), condition }
            .into_rule(file, Reader::Netlify)
    });
    let headers = items(&settings["headers"]).flat_map(|entry| {
        let values = entry["values"].as_object().into_iter().flatten();
        values.filter_map(move |(name, value)| header(file, entry["for"].as_str()?, name, value.as_str()?))
    });
    redirects.chain(headers).collect()
}
