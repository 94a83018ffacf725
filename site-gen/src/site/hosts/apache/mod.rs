//! Which access rules and headers does an `.htaccess` file set?
//!
//! Read `syntax` first, which splits the text into directives, and then this file. `authorization` evaluates who may
//! open a folder, and `rewrite` evaluates a `RewriteRule`.

mod authorization;
mod rewrite;
mod syntax;

use std::collections::{BTreeMap, BTreeSet};

use self::rewrite::Rewrite;
use self::syntax::{Condition, directives, matches_one_page, path_matches, section, words};
use super::HostFile;
use super::pattern::{Pattern, escaped};
use super::reach::Reach;
use super::rules::{List, NOBODY, Rule};

/// The maximum number of nested sections, and of conditions for one `RewriteRule`, that are evaluated.
const CONDITIONS_MAX: usize = 50;

/// Added to the rank of a section's authorization, so that it exceeds the rank of any folder.
const SECTION_RANK: usize = 1 << 16;

const OVERRIDDEN: Reach = Reach::Nothing {
    cause: "`Require all granted` beside it admits everyone",
    remedy: "remove `Require all granted`",
};

const SWITCHED_OFF: Reach = Reach::Nothing {
    cause: "Apache ignores a `RewriteRule` unless `RewriteEngine` is on",
    remedy: "add `RewriteEngine On` to this file",
};

/// The directives about authorization in one section, or outside all sections.
struct Block {
    /// The offset of the first directive.
    offset: usize,
    scope: Vec<Condition>,
    directives: Vec<String>,
    /// The innermost section around each `Require all granted` that admits everyone by itself.
    grants: Vec<Option<usize>>,
    /// The sections around the other `Require` directives. `None` is the file.
    restricted: BTreeSet<Option<usize>>,
}

struct Parser<'a> {
    file: &'a HostFile,
    /// The file's folder, with a leading and a trailing slash.
    folder: String,
    /// The offset and the condition of each open section, outermost first.
    sections: Vec<(usize, Condition)>,
    /// The words of each `RewriteCond` that precedes the next `RewriteRule`.
    rewrite_conditions: Vec<Vec<&'a str>>,
    /// The directives about authorization, by the offset of the innermost section that has a condition.
    authorization: BTreeMap<Option<usize>, Block>,
    /// The list for the file's rewrite rules.
    rewrites: List,
    /// Whether environment variables may depend on the URL.
    has_path_variables: bool,
}

/// Parses the file in `folder`, which is empty or ends with a slash. `all` includes the files of the folders above it.
pub(super) fn rules<'a>(file: &'a HostFile, folder: &str, all: &[HostFile]) -> Vec<Rule<'a>> {
    let find = |words: &[&str]| {
        let mut lines = directives(&file.text).map(|(_, line)| line);
        lines.find(|line| words.iter().all(|word| line.to_lowercase().contains(word)))
    };

    // With `InheritDown`, a subfolder's rewrite rules don't replace these.
    let inherits_down = find(&["rewriteoptions", "inheritdown"]).is_some();
    let mut parser = Parser {
        file,
        folder: format!("/{folder}"),
        sections: Vec::new(),
        rewrite_conditions: Vec::new(),
        authorization: BTreeMap::new(),
        rewrites: if inherits_down { List::InheritedRewrites } else { List::Rewrites },
        has_path_variables: find(&["setenvif", "request_uri"]).is_some(),
    };

    let is_rewriting = is_rewriting(folder, all);
    let mut rules = Vec::new();
    for (offset, line) in directives(&file.text) {
        if let Some(rule) = parser.directive(offset, line) {
            let reach =
                if rule.list == List::Rewrites && !is_rewriting { SWITCHED_OFF } else { Reach::Scope };
            rules.push(Rule { offset: Some(offset), reach, ..rule });
        }
    }

    let has_rewrites = directives(&file.text).any(|(_, line)| line.to_lowercase().starts_with("rewrite"));
    if has_rewrites && find(&["rewriteoptions", "inherit"]).is_none() {
        // The rewrite rules of the parent folders don't apply.
        rules.extend(parser.rule(List::Rewrites, &[]));
    }
    rules.extend(parser.authorization_rules(find(&["authuserfile"]).unwrap_or_default()));
    rules
}

/// Whether `RewriteEngine` is on in `folder`. The last setting in the nearest file that has one applies.
fn is_rewriting(folder: &str, files: &[HostFile]) -> bool {
    let mut above = Vec::from_iter(
        files
            .iter()
            .filter(|file| file.url.strip_suffix(".htaccess").is_some_and(|own| folder.starts_with(own))),
    );
    above.sort_by_key(|file| file.url.len());

    let mut is_on = false;
    for (_, line) in above.into_iter().flat_map(|file| directives(&file.text)) {
        if let ["rewriteengine", state, ..] = words(&line.to_lowercase())[..] {
            is_on = state == "on";
        }
    }
    is_on
}

/// Whether a redirect from `pattern` to `target` sends several pages to one.
fn is_gate(pattern: &str, target: &str) -> bool {
    !target.is_empty() && !target.contains(['$', '%']) && !matches_one_page(pattern)
}

/// Whether a response keeps visitors from files: it is an error, or a temporary redirect that [`is_gate`].
fn hides(status: &str, is_gate: bool) -> bool {
    match status.parse::<u16>() {
        Ok(code) => code >= 400 || is_gate && matches!(code, 302 | 303 | 307),
        Err(_) => status == "gone" || is_gate && matches!(status, "temp" | "seeother"),
    }
}

impl<'a> Parser<'a> {
    /// Returns the rule that a line creates, if any. Section tags, `RewriteCond` and authorization directives only
    /// update the parser's state, for rules that are created later.
    fn directive(&mut self, offset: usize, line: &'a str) -> Option<Rule<'a>> {
        if line.starts_with("</") {
            self.sections.pop();
            return None;
        }
        if let Some(tag) = line.strip_prefix('<') {
            self.sections.push((offset, section(tag.trim_end_matches('>'))));
            return None;
        }

        let words = words(line);
        let lowercase = line.to_lowercase();
        let keywords = self::words(&lowercase);
        let uses_path =
            lowercase.contains("request_uri") || self.has_path_variables && lowercase.contains(" env");
        let scope = self.scope(if uses_path { Condition::Unknown } else { Condition::Always });

        // Both lists have the same words: `keywords` in lowercase, and `words` as written, for paths and patterns.
        match (&keywords[..], &words[..]) {
            ([name, ..], _) if authorization::DIRECTIVES.contains(name) => {
                self.add_authorization(offset, keywords.join(" "), scope);
                None
            }
            (["redirect", status], _) if hides(status, false) => self.refusal(Condition::Always),
            (["redirect", status, _], [_, _, path]) if hides(status, false) => {
                self.refusal(path_matches(&format!("^{}(?:/|$)", escaped(path.trim_end_matches('/')))))
            }
            (["redirectmatch", status, ..], [_, _, path, target @ ..])
                if hides(status, is_gate(path, &target.concat())) =>
            {
                self.refusal(path_matches(path))
            }
            // Without a status, a redirect is temporary. The slash distinguishes a path from a status.
            (["redirectmatch", ..], [_, path, target]) if path.contains('/') && is_gate(path, target) => {
                self.refusal(path_matches(path))
            }
            (["rewritecond", ..], _) => {
                self.rewrite_conditions.push(words.clone());
                None
            }
            (["rewriterule", _, _, flags @ ..], [_, pattern, target, ..]) => {
                let flags = flags.iter().flat_map(|flags| flags.split(['[', ',', ']'])).collect();
                let conditions = std::mem::take(&mut self.rewrite_conditions);
                let (requests, audience) =
                    Rewrite { pattern, target, flags, conditions }.effect(&self.folder)?;
                let rule = self.rule(self.rewrites, &self.scope(requests))?;
                Some(match audience {
                    Some(audience) => rule.restricting(audience),
                    None => rule,
                })
            }
            (
                ["header", "always", "set" | "append", name, value, ..]
                | ["header", "set" | "append", name, value, ..],
                _,
            ) => Some(self.rule(List::Headers, &scope)?.with_header(name, value)),
            (["header", .., "unset", name], _) => {
                Some(self.rule(List::Headers, &scope)?.with_header(name, ""))
            }
            _ => None,
        }
    }

    /// Adds a directive to the block of the innermost section that has a condition, or else to the file's own block.
    fn add_authorization(&mut self, offset: usize, directive: String, scope: Vec<Condition>) {
        let section =
            self.sections.iter().take(CONDITIONS_MAX).rfind(|(_, condition)| *condition != Condition::Always);
        let block = self.authorization.entry(section.map(|(start, _)| *start));
        let block = block.or_insert(Block {
            offset,
            scope: Vec::new(),
            directives: Vec::new(),
            grants: Vec::new(),
            restricted: BTreeSet::new(),
        });

        // If one directive depends on the URL in an unknown way, so does the whole block. A block's directives share
        // their sections' conditions, so such a directive has the longest scope: it adds `Condition::Unknown`.
        if scope.len() > block.scope.len() {
            block.scope = scope;
        }

        // Outside `<RequireAll>`, a visitor needs to satisfy only one `Require`.
        let is_named = |start: usize, name: &str| {
            self.file.text.get(start..start + name.len()).is_some_and(|tag| tag.eq_ignore_ascii_case(name))
        };
        let starts = self.sections.iter().take(CONDITIONS_MAX).map(|(start, _)| *start);
        let mut around = starts.filter(|start| !is_named(*start, "<RequireAny"));
        if directive != "require all granted" {
            block
                .restricted
                .extend(around.map(Some).chain([None]).filter(|_| directive.starts_with("require")));
        } else if !around.clone().any(|start| is_named(start, "<Require")) {
            block.grants.push(around.next_back());
        }
        block.directives.push(directive);
    }

    /// Returns the rules of all blocks, starting with those whose conditions can't be evaluated. Apart from that, a
    /// later section comes first, because it overrides an earlier one. `accounts` is the `AuthUserFile` line, or empty.
    fn authorization_rules(&self, accounts: &str) -> Vec<Rule<'a>> {
        let mut rules = Vec::new();
        for Block { offset, scope, directives, grants, restricted } in self.authorization.values() {
            let is_open = grants.iter().any(|section| restricted.contains(section));
            for (list, audience) in authorization::audiences(directives, accounts) {
                if let Some(rule) = self.rule(list, scope) {
                    let reach =
                        if is_open && list == List::Authorization { OVERRIDDEN } else { Reach::Scope };
                    rules.push(Rule { offset: Some(*offset), audience, reach, ..rule });
                }
            }
        }

        rules.sort_by_key(|rule| std::cmp::Reverse((!rule.is_exact, rule.offset)));
        rules
    }

    fn refusal(&self, own: Condition) -> Option<Rule<'a>> {
        Some(self.rule(List::Refusals, &self.scope(own))?.restricting(NOBODY.to_owned()))
    }

    /// Returns the conditions of the open sections, and `own`.
    fn scope(&self, own: Condition) -> Vec<Condition> {
        let all =
            self.sections.iter().take(CONDITIONS_MAX).map(|(_, condition)| condition.clone()).chain([own]);
        all.filter(|condition| *condition != Condition::Always).collect()
    }

    /// Creates a rule for the requests that satisfy all `conditions`.
    ///
    /// Returns `None` if a condition never holds. The rule is inexact if a condition is unknown and therefore ignored,
    /// or if the pattern doesn't compile, in which case the rule covers the whole folder.
    fn rule(&self, list: List, conditions: &[Condition]) -> Option<Rule<'a>> {
        let mut lookaheads = String::new();
        let mut is_exact = true;
        let mut selects_files = false;
        for condition in conditions {
            match condition {
                Condition::Always => {}
                Condition::Never => return None,
                Condition::Unknown => is_exact = false,
                Condition::Path(lookahead) | Condition::File(lookahead) => lookaheads += lookahead,
            }
            selects_files |= matches!(condition, Condition::File(_));
        }

        let compile = if selects_files { Pattern::files } else { Pattern::regex };
        let folder = escaped(&self.folder);
        let exact = compile(&format!("^{lookaheads}{folder}"));
        let is_exact = is_exact && exact.is_some();
        let scope = exact.or_else(|| Pattern::regex(&format!("^{folder}")))?;

        // A subfolder overrides its parents, and a section overrides every folder's authorization.
        let depth = self.folder.matches('/').count();
        let is_conditional = !lookaheads.is_empty() || !is_exact;
        let rank = match list {
            List::Authorization | List::Addresses if is_conditional => depth + SECTION_RANK,
            List::Authorization | List::Addresses | List::Rewrites => depth,
            _ => 0,
        };
        Some(Rule { rank, is_exact, is_final: is_exact, ..Rule::new(self.file, list, &self.folder, scope) })
    }
}
