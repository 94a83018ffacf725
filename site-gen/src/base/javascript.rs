//! JavaScript and TypeScript as a tree of tokens: enough to read the lists and texts that stand in a configuration. Nothing is run.
//!
//! A parser of the whole language would take longer to compile than a newcomer waits for all the rest.

/// A token, or what stands between two brackets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Node {
    /// A string, without its quotes.
    Text(String),
    /// A name, a keyword or a number.
    Name(String),
    Sign(char),
    /// With its opening bracket.
    Group(char, Vec<Node>),
}

/// Brackets that lie deeper are signs.
const DEPTH_MAX: usize = 64;

/// Reads any text; comments and regular expressions are left out.
pub(crate) fn parse(mut text: &str) -> Vec<Node> {
    let mut nodes = Vec::new();
    while !text.is_empty() {
        nodes.extend(group(&mut text, 0));
    }
    nodes
}

/// Reads up to and with a closing bracket.
fn group(rest: &mut &str, depth: usize) -> Vec<Node> {
    let is_letter = |c: char| c.is_alphanumeric() || matches!(c, '_' | '$');
    let mut nodes = Vec::new();
    while let Some(first) = rest.chars().next() {
        let whole = *rest;
        *rest = &whole[first.len_utf8()..];
        match first {
            '/' if rest.starts_with('/') => *rest = rest.split_once('\n').unwrap_or_default().1,
            '/' if rest.starts_with('*') => *rest = rest.split_once("*/").unwrap_or_default().1,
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

/// Reads up to and with a closing quote. Only a template goes on behind its line.
fn quoted(rest: &mut &str, quote: char) -> String {
    let (mut characters, mut text) = (rest.chars(), String::new());
    while let Some(next) = characters.next().filter(|next| *next != quote && (*next != '\n' || quote == '`'))
    {
        let digits = characters.as_str().strip_prefix('u').and_then(|rest| rest.get(..4));
        text.extend(match (next, digits.and_then(|digits| u32::from_str_radix(digits, 16).ok())) {
            ('\\', Some(number)) => characters.nth(4).and(char::from_u32(number)),
            ('\\', None) => characters.next(),
            _ => Some(next),
        });
    }
    *rest = characters.as_str();
    text
}

/// What stands between the commas of a group.
pub(crate) fn items(nodes: &[Node]) -> impl Iterator<Item = &[Node]> {
    nodes.split(|node| *node == Node::Sign(','))
}

/// Keys and values of an object.
pub(crate) fn properties(object: &[Node]) -> impl Iterator<Item = (&str, &[Node])> {
    items(object).filter_map(|item| match item {
        [Node::Name(key) | Node::Text(key), Node::Sign(':'), value @ ..] => Some((key.as_str(), value)),
        [Node::Name(key)] => Some((key.as_str(), item)),
        _ => None,
    })
}

/// What an object takes over from others: `...other`.
pub(crate) fn spreads(object: &[Node]) -> impl Iterator<Item = &[Node]> {
    items(object).filter_map(|item| item.strip_prefix(&[Node::Sign('.'), Node::Sign('.'), Node::Sign('.')]))
}

/// The value of a key in an object.
pub(crate) fn property<'a>(object: &'a [Node], key: &str) -> Option<&'a [Node]> {
    properties(object).find_map(|(other, value)| (other == key).then_some(value))
}

/// The string under a path of keys, such as `link.id`.
pub(crate) fn text<'a>(object: &'a [Node], path: &str) -> Option<&'a str> {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    match (property(object, key)?, rest) {
        ([Node::Text(text)], "") => Some(text),
        ([Node::Group('{', inner)], _) => text(inner, rest),
        _ => None,
    }
}

/// All that stands in braces, the outermost first.
pub(crate) fn objects(nodes: &[Node]) -> impl Iterator<Item = &[Node]> {
    let mut waiting = std::collections::VecDeque::from_iter(nodes);
    std::iter::from_fn(move || {
        loop {
            if let Node::Group(bracket, inside) = waiting.pop_front()? {
                waiting.extend(inside);
                if *bracket == '{' {
                    return Some(inside.as_slice());
                }
            }
        }
    })
}

/// The value of each variable of a file, and what each function returns. What the file itself exports is called `default`.
pub(crate) fn declarations(file: &[Node]) -> impl Iterator<Item = (&str, &[Node])> {
    let is_word =
        |node: &Node, words: &[&str]| matches!(node, Node::Name(name) if words.contains(&name.as_str()));
    let starts = ["const", "let", "var", "function", "export", "import", "module"];
    file.chunk_by(move |_, next| !is_word(next, &starts)).filter_map(move |statement| {
        let statement = statement.strip_suffix(&[Node::Sign(';')]).unwrap_or(statement);
        let assigned = || statement.splitn(2, |node| *node == Node::Sign('=')).nth(1);
        let (name, value) = match statement {
            [first, ..] if is_word(first, &["module"]) => ("default", assigned()?),
            [_, Node::Name(name), rest @ ..] => (name.as_str(), assigned().unwrap_or(rest)),
            _ => return None,
        };
        let returned = match value.last()? {
            Node::Group('{', body) => body.splitn(2, |node| is_word(node, &["return"])).nth(1),
            _ => None,
        };
        Some((name, returned.unwrap_or(value)))
    })
}

/// The object that a file configures its tool with: what a function of some name is called with, else what the file exports.
pub(crate) fn configuration<'a>(file: &'a [Node], function: &str) -> Option<&'a [Node]> {
    let declared: foldhash::HashMap<_, _> = declarations(file).collect();
    let mut value = arguments(file, function).or_else(|| declared.get("default").copied())?;
    // Through calls such as `define(config)`, and variables.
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

/// What a function is first called with, at any depth.
fn arguments<'a>(nodes: &'a [Node], function: &str) -> Option<&'a [Node]> {
    nodes.iter().enumerate().find_map(|(place, node)| match (&nodes[..place], node) {
        ([.., Node::Name(name)], Node::Group('(', inside)) if name == function => Some(inside.as_slice()),
        (_, Node::Group(_, inside)) => arguments(inside, function),
        _ => None,
    })
}

/// What a file imports: its name there, its name in the other file (`*` for all of it), and that file as it is written.
pub(crate) fn imports(file: &[Node]) -> Vec<(&str, &str, &str)> {
    let mut imports = Vec::new();
    for statement in file.split(|node| matches!(node, Node::Name(word) if word == "import")).skip(1) {
        let mut parts = statement.splitn(2, |node| matches!(node, Node::Name(word) if word == "from"));
        let (Some(names), Some([Node::Text(from), ..])) = (parts.next(), parts.next()) else { continue };
        for item in items(names) {
            match item {
                [Node::Name(name)] => imports.push((name.as_str(), "default", from.as_str())),
                [Node::Sign('*'), _, Node::Name(name)] => imports.push((name, "*", from)),
                [Node::Group('{', list)] => {
                    imports.extend(items(list).filter_map(|item| match (item.last()?, item.first()?) {
                        (Node::Name(here), Node::Name(there)) => Some((&**here, &**there, &**from)),
                        _ => None,
                    }))
                }
                _ => {}
            }
        }
    }
    imports
}
