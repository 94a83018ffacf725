//! Parses JavaScript and TypeScript into a token tree, which is enough to read the lists and strings in a
//! configuration. No code is executed.
//!
//! A full parser would take longer to compile than everything else that a new user has to build.

/// A token or a bracketed group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Node {
    /// A string, without its quotes.
    Text(String),
    /// An identifier, a keyword, or a number.
    Name(String),
    Sign(char),
    /// A bracketed group, with its opening bracket.
    Group(char, Vec<Node>),
}

/// The maximum nesting depth. Deeper brackets are treated as plain punctuation.
const DEPTH_MAX: usize = 64;

/// Parses `text` into a token tree, skipping comments and regular expressions. Parsing never fails, even for invalid
/// code.
pub(crate) fn parse(mut text: &str) -> Vec<Node> {
    let mut nodes = Vec::new();
    while !text.is_empty() {
        nodes.extend(group(&mut text, 0));
    }
    nodes
}

/// Parses tokens from `rest` until the next unmatched closing bracket, and consumes that bracket.
fn group(rest: &mut &str, depth: usize) -> Vec<Node> {
    let is_letter = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
    let mut nodes = Vec::new();

    while let Some(first) = rest.chars().next() {
        let whole = *rest;
        *rest = &whole[first.len_utf8()..];

        match first {
            '/' if rest.starts_with('/') => *rest = rest.split_once('\n').unwrap_or_default().1,
            '/' if rest.starts_with('*') => *rest = rest.split_once("*/").unwrap_or_default().1,
            // Where a value is expected, a slash starts a regular expression.
            '/' if matches!(nodes.last(), None | Some(Node::Sign(',' | ':' | '=' | '!'))) => {
                drop(quoted(rest, first))
            }
            '"' | '\'' | '`' => nodes.push(Node::Text(quoted(rest, first))),
            '(' | '[' | '{' if depth < DEPTH_MAX => nodes.push(Node::Group(first, group(rest, depth + 1))),
            ')' | ']' | '}' => break,
            _ if first.is_whitespace() => {}
            _ if is_letter(first) => {
                *rest = whole.trim_start_matches(is_letter);
                nodes.push(Node::Name(whole[..whole.len() - rest.len()].to_owned()));
            }
            _ => nodes.push(Node::Sign(first)),
        }
    }

    nodes
}

/// Consumes the rest of a quoted literal, including its closing quote, and returns the contents. Only a template
/// literal can span lines.
fn quoted(rest: &mut &str, quote: char) -> String {
    let mut characters = rest.chars();
    let mut text = String::new();

    while let Some(next) = characters.next() {
        if next == quote || (next == '\n' && quote != '`') {
            break;
        }
        if next != '\\' {
            text.push(next);
            continue;
        }

        // `\uXXXX` stands for a code point. After any other backslash, the next character is taken literally.
        let digits = characters.as_str().strip_prefix('u').and_then(|rest| rest.get(..4));
        let escaped = match digits.and_then(|digits| u32::from_str_radix(digits, 16).ok()) {
            // `nth(4)` consumes the `u` and the four digits.
            Some(code_point) => characters.nth(4).and(char::from_u32(code_point)),
            None => characters.next(),
        };
        text.extend(escaped);
    }

    *rest = characters.as_str();
    text
}

/// Splits the contents of a bracketed group at its commas.
pub(crate) fn items(nodes: &[Node]) -> impl Iterator<Item = &[Node]> {
    nodes.split(|node| *node == Node::Sign(','))
}

/// Returns the keys and values of an object literal, including shorthand properties.
pub(crate) fn properties(object: &[Node]) -> impl Iterator<Item = (&str, &[Node])> {
    items(object).filter_map(|item| match item {
        [Node::Name(key) | Node::Text(key), Node::Sign(':'), value @ ..] => Some((key.as_str(), value)),
        [Node::Name(key)] => Some((key.as_str(), item)),
        _ => None,
    })
}

/// Returns the expressions that are spread into an object literal, such as `other` in `{ ...other }`.
pub(crate) fn spreads(object: &[Node]) -> impl Iterator<Item = &[Node]> {
    items(object).filter_map(|item| item.strip_prefix(&[Node::Sign('.'), Node::Sign('.'), Node::Sign('.')]))
}

/// Returns the value of the property `key` in an object literal.
pub(crate) fn property<'a>(object: &'a [Node], key: &str) -> Option<&'a [Node]> {
    properties(object).find_map(|(other, value)| (other == key).then_some(value))
}

/// Returns the string literal at a dotted path in an object, such as `link.id`.
pub(crate) fn text<'a>(object: &'a [Node], path: &str) -> Option<&'a str> {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    match (property(object, key)?, rest) {
        ([Node::Text(text)], "") => Some(text),
        ([Node::Group('{', inner)], _) => text(inner, rest),
        _ => None,
    }
}

/// Returns the contents of every `{ … }` group in `nodes`, outermost first.
pub(crate) fn objects(nodes: &[Node]) -> impl Iterator<Item = &[Node]> {
    let mut queue = std::collections::VecDeque::from_iter(nodes);
    std::iter::from_fn(move || {
        loop {
            if let Node::Group(bracket, inside) = queue.pop_front()? {
                queue.extend(inside);
                if *bracket == '{' {
                    return Some(inside.as_slice());
                }
            }
        }
    })
}

/// Returns the name and value of each top-level variable and function in a file. A function's value is the expression
/// that it returns, and the default export is named `default`.
pub(crate) fn declarations(file: &[Node]) -> impl Iterator<Item = (&str, &[Node])> {
    let is_word =
        |node: &Node, words: &[&str]| matches!(node, Node::Name(name) if words.contains(&name.as_str()));
    let statement_keywords = ["const", "let", "var", "function", "export", "import", "module"];

    // Semicolons are optional, so split before each keyword that starts a statement.
    file.chunk_by(move |_, next| !is_word(next, &statement_keywords)).filter_map(move |statement| {
        let statement = statement.strip_suffix(&[Node::Sign(';')]).unwrap_or(statement);
        let assigned = || statement.splitn(2, |node| *node == Node::Sign('=')).nth(1);
        let (name, value) = match statement {
            // `module.exports = value`
            [first, ..] if is_word(first, &["module"]) => ("default", assigned()?),
            // `const name = value`, `function name() { … }`, or `export default value`
            [_, Node::Name(name), rest @ ..] => (name.as_str(), assigned().unwrap_or(rest)),
            _ => return None,
        };

        // If the value ends in a function body, take everything after its first top-level `return`.
        let returned = match value.last()? {
            Node::Group('{', body) => body.splitn(2, |node| is_word(node, &["return"])).nth(1),
            _ => None,
        };
        Some((name, returned.unwrap_or(value)))
    })
}

/// Returns the members of a file's configuration object, which is the argument passed to `function`, or else the
/// default export.
pub(crate) fn configuration<'a>(file: &'a [Node], function: &str) -> Option<&'a [Node]> {
    let declared: foldhash::HashMap<_, _> = declarations(file).collect();
    let mut value = arguments(file, function).or_else(|| declared.get("default").copied())?;

    // Follow variables and calls such as `define(config)`.
    for _ in 0..DEPTH_MAX {
        value = match value {
            [Node::Group('{', object), ..] => return Some(object),
            [Node::Name(_), Node::Group('(', arguments), ..] => arguments,
            [Node::Name(name), ..] => declared.get(name.as_str())?,
            _ => return None,
        };
    }
    None
}

/// Returns the arguments of the first call to `function`, at any nesting depth.
fn arguments<'a>(nodes: &'a [Node], function: &str) -> Option<&'a [Node]> {
    nodes.iter().enumerate().find_map(|(index, node)| match (&nodes[..index], node) {
        ([.., Node::Name(name)], Node::Group('(', inside)) if name == function => Some(inside.as_slice()),
        (_, Node::Group(_, inside)) => arguments(inside, function),
        _ => None,
    })
}

/// Returns a file's imports, each as the local name, the exported name (`*` for the whole module), and the module
/// specifier.
pub(crate) fn imports(file: &[Node]) -> Vec<(&str, &str, &str)> {
    let mut imports = Vec::new();
    for statement in file.split(|node| matches!(node, Node::Name(word) if word == "import")).skip(1) {
        let mut parts = statement.splitn(2, |node| matches!(node, Node::Name(word) if word == "from"));
        let (Some(names), Some([Node::Text(from), ..])) = (parts.next(), parts.next()) else { continue };

        for item in items(names) {
            match item {
                [Node::Name(name)] => imports.push((name.as_str(), "default", from.as_str())),
                // `* as name`
                [Node::Sign('*'), _, Node::Name(name)] => imports.push((name, "*", from)),
                // `{ name, exported as local }`
                [Node::Group('{', list)] => {
                    for binding in items(list) {
                        if let Some(Node::Name(exported)) = binding.first()
                            && let Some(Node::Name(local)) = binding.last()
                        {
                            imports.push((local.as_str(), exported.as_str(), from.as_str()));
                        }
                    }
                }
                _ => {}
            }
        }
    }

    imports
}
