//! Evaluates the `rewrites` setting of VitePress, whose patterns, such as `packages/:name/:page*`, move pages to other
//! URLs.

use regex_automata::meta::Regex;
use regex_automata::util::syntax;

use crate::adapters::shared::script_values::Js;

/// The maximum number of rewrite rules.
const RULES_MAX: usize = 2_000;

/// A rewrite rule, which maps page paths that match a pattern to new paths.
#[derive(Debug)]
pub(super) struct Rewrite {
    from: Regex,
    /// The names of the groups in `from`, in order.
    names: Vec<String>,
    to: Vec<Token>,
}

#[derive(Debug)]
enum Token {
    Text(char),
    /// A parameter's name or number, and the regular expression for its value.
    Parameter(String, String),
}

/// Parses the `rewrites` setting. Returns `None` if it is computed or has an unsupported pattern.
pub(super) fn read(value: &Js) -> Option<Vec<Rewrite>> {
    match value {
        Js::Undefined => Some(Vec::new()),
        Js::Object(rules) if rules.len() <= RULES_MAX => {
            let each = rules.iter().map(|(from, to)| match from {
                Some(from) => Some(vec![Rewrite::new(from, to.text()?)?]),
                None => read(to),
            });
            Some(each.collect::<Option<Vec<_>>>()?.into_iter().flatten().collect())
        }
        _ => None,
    }
}

impl Rewrite {
    fn new(from: &str, to: &str) -> Option<Self> {
        let (mut pattern, mut names) = (String::new(), Vec::new());
        for token in tokens(Some(from).filter(|from| !from.starts_with('^'))?)? {
            match token {
                Token::Text(character) => {
                    pattern.extend(character.to_string().bytes().map(|byte| format!("\\x{byte:02x}")));
                }
                Token::Parameter(name, regex) => {
                    pattern += &format!("({regex})");
                    names.push(name);
                }
            }
        }
        let mut builder = Regex::builder();
        builder
            .syntax(syntax::Config::new().unicode(false).utf8(false))
            .configure(Regex::config().utf8_empty(false));
        Some(Self { from: builder.build(&format!("(?i)^{pattern}$")).ok()?, names, to: tokens(to)? })
    }

    /// Returns the rewritten path of a page, or `None` if the rule does not match.
    pub(super) fn apply(&self, path: &str) -> Option<String> {
        let mut groups = self.from.create_captures();
        self.from.captures(path, &mut groups);
        groups.get_match()?;
        let parts = self.to.iter().map(|token| match token {
            Token::Text(character) => Some(character.to_string()),
            Token::Parameter(name, _) => {
                let group = groups.get_group(self.names.iter().position(|other| other == name)? + 1)?;
                path.get(group.range()).map(str::to_owned)
            }
        });
        parts.collect()
    }
}

/// Splits a pattern into characters and parameters, such as `:name`, `:name*` and `(.*)`.
fn tokens(pattern: &str) -> Option<Vec<Token>> {
    let (mut tokens, mut rest, mut unnamed) = (Vec::new(), pattern, 0..);
    while let Some(first) = rest.chars().next() {
        if !matches!(first, ':' | '(') {
            tokens.push(Token::Text(Some(first).filter(|first| !"{}*+?\\".contains(*first))?));
            rest = &rest[first.len_utf8()..];
            continue;
        }
        let named = rest.trim_prefix(':');
        let (name, behind) =
            named.split_at(named.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(named.len()));
        let (own, behind) = match behind.strip_prefix('(') {
            Some(inside) => inside.split_once(')').filter(|(regex, _)| !regex.contains('('))?,
            None => ("[^/]+?", behind),
        };
        let (regex, behind) = match behind.split_at_checked(1) {
            Some(("*", behind)) => (".*".to_owned(), behind),
            Some(("+", behind)) => (".+".to_owned(), behind),
            Some(("?", behind)) => (format!("(?:{own})?"), behind),
            _ => (own.to_owned(), behind),
        };
        let name = if name.is_empty() { unnamed.next()?.to_string() } else { name.to_owned() };
        tokens.push(Token::Parameter(name, regex));
        rest = behind;
    }
    Some(tokens)
}
