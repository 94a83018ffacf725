//! Evaluates the literal parts of a configuration script, following variables, spreads, conditions and the project's
//! own modules. No code is executed, so any other expression evaluates to [`Js::Unknown`].

use std::path::Path;
use std::rc::Rc;

use super::files::{ConfigFile, Folder};
use super::script_values::{JOINED_PATH, Js};
use crate::adapters::NamedFolder;
use crate::base::formats::javascript::{self, Node};

/// The maximum number of expressions evaluated for one project. The limit is needed because variables can refer to each
/// other.
const STEPS_MAX: usize = 20_000;
const DEPTH_MAX: usize = 48;

/// Properties that are skipped because they can be large and don't affect what is published.
const SKIPPED: [&str; 5] = ["customFields", "head", "redirects", "sidebar", "vite"];

/// Further properties that don't affect what is published. Only [`Evaluator::with_theme`] evaluates them.
const THEME: [&str; 2] = ["markdown", "themeConfig"];

/// The keywords that start a new statement and therefore end the preceding expression.
const STATEMENTS: [&str; 9] = ["const", "export", "for", "if", "import", "let", "module", "return", "var"];

/// The JavaScript methods that can add items to an array.
const MUTATORS: [&str; 3] = ["push", "splice", "unshift"];

/// A static evaluator for the configuration scripts of one project.
pub(in crate::adapters) struct Evaluator<'a> {
    folder: &'a Folder<'a>,
    /// The scripts that were evaluated, in order.
    pub(in crate::adapters) files: Vec<Rc<ConfigFile>>,
    /// Whether evaluation needed one of the project's modules but could not read it.
    pub(in crate::adapters) lacks_module: bool,
    reads_theme: bool,
    steps: usize,
    depth: usize,
}

impl<'a> Evaluator<'a> {
    pub(in crate::adapters) fn new(folder: &'a Folder<'a>) -> Self {
        Self { folder, files: Vec::new(), lacks_module: false, reads_theme: false, steps: 0, depth: 0 }
    }

    /// Creates an evaluator that also evaluates the settings of the theme and of Markdown.
    pub(in crate::adapters) fn with_theme(folder: &'a Folder<'a>) -> Self {
        Self { reads_theme: true, ..Self::new(folder) }
    }

    fn skips(&self, key: &str) -> bool {
        SKIPPED.contains(&key) || !self.reads_theme && THEME.contains(&key)
    }

    /// Adds a script to [`Evaluator::files`].
    pub(in crate::adapters) fn add(&mut self, file: &Rc<ConfigFile>) {
        if !self.files.iter().any(|other| Rc::ptr_eq(other, file)) {
            self.files.push(Rc::clone(file));
        }
    }

    /// Evaluates the value that a module exports under `name`, which may be `default`.
    pub(in crate::adapters) fn export(&mut self, file: &Rc<ConfigFile>, name: &str) -> Js {
        self.add(file);
        if let Some(value) = (name != "default").then(|| self.variable(file, name)).flatten() {
            return value;
        }
        let nodes = file.nodes();
        let exported = (0..nodes.len()).find_map(|at| match &nodes[at..] {
            [first, second, rest @ ..] if is(first, "export") && is(second, "default") => Some(rest),
            [first, Node::Sign('.'), second, Node::Sign('='), rest @ ..]
                if is(first, "module") && is(second, "exports") =>
            {
                Some(rest)
            }
            _ => None,
        });
        match exported {
            Some(rest) if name == "default" => self.value(file, expression(rest)),
            Some(rest) => self.value(file, expression(rest)).get(name),
            None if nodes.iter().any(|node| is(node, "export") || is(node, "exports")) => Js::Unknown,
            None => Js::Undefined,
        }
    }

    /// Returns the property `key` of `object`, or `Js::Unknown` if any statement modifies a property with that name.
    pub(in crate::adapters) fn setting(&self, object: &Js, key: &str) -> Js {
        if self.is_assigned(key) { Js::Unknown } else { object.get(key) }
    }

    /// Returns the folder that the setting `key` of `object` names, relative to `base`. Returns `None` if no script sets
    /// it.
    pub(in crate::adapters) fn folder(
        &self,
        object: &Js,
        key: &'static str,
        base: &Path,
    ) -> Option<NamedFolder> {
        let value = self.setting(object, key);
        let is_set = value != Js::Undefined && self.mention(key).is_some();
        let computed = || is_set.then_some(NamedFolder::Computed(key));
        value.path_from(base).map(NamedFolder::Literal).or_else(computed)
    }

    /// Whether a statement such as `config.key = …` or `config.key.push(…)` occurs.
    pub(in crate::adapters) fn is_assigned(&self, key: &str) -> bool {
        let changes = |code: &[Node]| match code {
            [Node::Name(_) | Node::Group(..), Node::Sign('.'), name, rest @ ..] => {
                is(name, key) && is_change(rest)
            }
            _ => false,
        };
        self.files.iter().any(|file| find(file.nodes(), &|code| changes(code).then_some(())).is_some())
    }

    /// Returns the first script that mentions `word`, falling back to the first script evaluated.
    pub(in crate::adapters) fn file_with(&self, word: &str) -> Option<&ConfigFile> {
        self.mention(word).or(self.files.first().map(Rc::as_ref))
    }

    /// Returns the first script in which the identifier `word` occurs outside comments and strings.
    pub(in crate::adapters) fn mention(&self, word: &str) -> Option<&ConfigFile> {
        let has_word =
            |file: &&ConfigFile| find(file.nodes(), &|code| is(code.first()?, word).then_some(())).is_some();
        self.files.iter().map(Rc::as_ref).find(has_word)
    }

    /// Evaluates the expression `code`, which appears in `file`.
    pub(in crate::adapters) fn value(&mut self, file: &Rc<ConfigFile>, code: &[Node]) -> Js {
        self.steps += 1;
        if self.steps > STEPS_MAX || self.depth > DEPTH_MAX {
            return Js::Unknown;
        }
        self.depth += 1;
        let value = self.function(file, code).or_else(|| self.operation(file, code));
        let value = value.unwrap_or_else(|| self.chain(file, code));
        self.depth -= 1;
        value
    }

    /// Evaluates a function expression to its return value. Returns `None` if `code` is not a function.
    fn function(&mut self, file: &Rc<ConfigFile>, code: &[Node]) -> Option<Js> {
        let code = if is(code.first()?, "async") { &code[1..] } else { code };
        let body = match split(code, "=>") {
            _ if is(code.first()?, "function") => &code[code.len() - 1..],
            Some((head, body)) if !head.contains(&Node::Sign('?')) => body,
            _ => return None,
        };
        let [Node::Group('{', block)] = body else { return Some(self.value(file, body)) };
        let values: Vec<_> = returned(block).into_iter().map(|code| self.value(file, code)).collect();
        Some(if values.is_empty() { Js::Unknown } else { Js::either(values) })
    }

    /// Evaluates an expression with an operator such as `?:`, `||` or `!`. Returns `None` if `code` has no supported
    /// operator.
    fn operation(&mut self, file: &Rc<ConfigFile>, code: &[Node]) -> Option<Js> {
        if let Some([condition, yes, no]) = ternary(code) {
            return Some(match self.value(file, condition) {
                Js::Bool(holds) => self.value(file, if holds { yes } else { no }),
                _ => Js::either([self.value(file, yes), self.value(file, no)]),
            });
        }

        let operator = ["||", "??", "&&", "!==", "===", "!=", "=="]
            .into_iter()
            .find_map(|symbol| Some((symbol, split(code, symbol)?)));
        if let Some((symbol, (left, right))) = operator {
            return Some(match (symbol, self.value(file, left), self.value(file, right)) {
                ("||" | "??", Js::Undefined, right)
                | ("||", Js::Bool(false), right)
                | ("&&", Js::Bool(true), right) => right,
                ("||" | "??", left, right) if left.is_unknown() || left.is_conditional() => {
                    Js::either([left, right])
                }
                ("||" | "??", left, _) | ("&&", left @ Js::Bool(false), _) => left,
                ("&&", _, right) => Js::either([right, Js::Bool(false)]),
                (_, Js::Text(left), Js::Text(right)) => Js::Bool((left == right) == symbol.starts_with('=')),
                _ => Js::Unknown,
            });
        }

        if let Some(at) = code.iter().skip(1).position(|node| is(node, "as") || is(node, "satisfies")) {
            return Some(self.value(file, &code[..=at]));
        }

        match code {
            [Node::Sign('!'), rest @ ..] => Some(if let Js::Bool(holds) = self.value(file, rest) {
                Js::Bool(!holds)
            } else {
                Js::Unknown
            }),
            [first, rest @ ..] if is(first, "await") => Some(self.value(file, rest)),
            _ => None,
        }
    }

    /// Evaluates a literal or a name, followed by any property accesses and calls.
    fn chain(&mut self, file: &Rc<ConfigFile>, code: &[Node]) -> Js {
        let Some((first, mut rest)) = code.split_first() else { return Js::Undefined };

        // `foreign` accumulates a dotted name that the project doesn't define, such as `process.env.NODE_ENV`.
        let mut foreign = None;
        let mut value = match first {
            Node::Text(text) if !text.contains("${") => Js::Text(text.clone()),
            Node::Group('(', inside) => self.value(file, inside),
            Node::Group('[', items) => Js::List(self.list(file, items)),
            Node::Group(_, members) => self.object(file, members),
            Node::Name(name) => self.variable(file, name).unwrap_or_else(|| {
                foreign = Some(imported_name(file, name).to_owned());
                Js::Unknown
            }),
            Node::Text(_) | Node::Sign(_) => return Js::Unknown,
        };

        loop {
            (value, rest) = match rest {
                [] if foreign.as_deref() == Some("process.env.NODE_ENV") => {
                    return Js::Text("production".to_owned());
                }
                // For reporting, a name from a package, such as a plugin, is more useful than an unknown value.
                [] if self.reads_theme
                    && let Some(name) = foreign =>
                {
                    return Js::Call(name, Vec::new());
                }
                [] => return value,
                [Node::Sign('.'), Node::Name(method), Node::Group('(', arguments), rest @ ..]
                    if foreign.is_none() =>
                {
                    let value = match (value, method.as_str(), &arguments[..]) {
                        (list @ Js::List(_), "filter", [test]) if is(test, "Boolean") => list,
                        (Js::List(items), "concat", _) => Js::List(
                            items
                                .into_iter()
                                .chain(self.list(file, arguments).iter().flat_map(spread))
                                .collect(),
                        ),
                        _ => Js::Unknown,
                    };
                    (value, rest)
                }
                [Node::Sign('.'), Node::Name(key), rest @ ..] => {
                    foreign = foreign.map(|name| format!("{name}.{key}"));
                    (value.get(key), rest)
                }
                [Node::Group('(', arguments), rest @ ..]
                    if let Some(parts) = joined_to_own_folder(foreign.as_deref(), arguments) =>
                {
                    let folder = Js::Text(file.path.with_file_name("").display().to_string());
                    foreign = None;
                    (Js::Call(JOINED_PATH.to_owned(), [vec![folder], self.list(file, parts)].concat()), rest)
                }
                [Node::Group('(', arguments), rest @ ..] => {
                    let arguments = self.list(file, arguments);
                    (self.call(file, foreign.take(), value, arguments), rest)
                }
                // Skip TypeScript type arguments before a call, as in `f<T>(…)`.
                [Node::Sign('<'), .., Node::Sign('>'), Node::Group('(', _)] => {
                    (value, &rest[rest.len() - 1..])
                }
                _ => return Js::Unknown,
            };
        }
    }

    /// Evaluates a function call. `foreign` is the callee's name if it is defined outside the project. Otherwise,
    /// `result` is the callee's return value.
    fn call(&mut self, file: &Rc<ConfigFile>, foreign: Option<String>, result: Js, arguments: Vec<Js>) -> Js {
        match (foreign.as_deref(), &arguments[..]) {
            (Some("require"), [Js::Text(path)]) => self.import(file, path, "default").unwrap_or(Js::Unknown),
            (Some("require.resolve"), [path]) => path.clone(),
            (Some(name), _) => Js::Call(name.to_owned(), arguments),
            // A local function may merge its object arguments into its result, so treat them as spread into it.
            (None, _) if arguments.iter().any(Js::may_be_object) => {
                let arguments = arguments.into_iter().filter(Js::may_be_object);
                Js::Object([result].into_iter().chain(arguments).map(|part| (None, part)).collect())
            }
            (None, _) => result,
        }
    }

    fn list(&mut self, file: &Rc<ConfigFile>, items: &[Node]) -> Vec<Js> {
        let mut values = Vec::new();
        for item in javascript::items(items).filter(|item| !item.is_empty()) {
            match without_dots(item) {
                Some(list) => values.extend(spread(&self.value(file, list))),
                None => values.push(self.value(file, item)),
            }
        }
        values
    }

    fn object(&mut self, file: &Rc<ConfigFile>, members: &[Node]) -> Js {
        let properties =
            javascript::items(members).filter(|member| !member.is_empty()).map(|member| match member {
                [Node::Name(key) | Node::Text(key), Node::Sign(':'), value @ ..] if !self.skips(key) => {
                    (Some(key.clone()), self.value(file, value))
                }
                [Node::Name(key)] if !self.skips(key) => (Some(key.clone()), self.value(file, member)),
                // A method or a skipped property gets an unknown value.
                [Node::Name(_), Node::Name(key), ..] | [Node::Name(key) | Node::Text(key), ..] => {
                    (Some(key.clone()), Js::Unknown)
                }
                _ => (None, without_dots(member).map_or(Js::Unknown, |object| self.value(file, object))),
            });
        Js::Object(properties.collect())
    }

    /// Evaluates the variable `name`. Returns `None` if the project does not define it.
    fn variable(&mut self, file: &Rc<ConfigFile>, name: &str) -> Option<Js> {
        match name {
            "undefined" | "null" => return Some(Js::Undefined),
            "true" | "false" => return Some(Js::Bool(name == "true")),
            // This constant holds the default exclusions of Docusaurus, which are always applied anyway.
            "GlobExcludeDefault" => return Some(Js::List(Vec::new())),
            _ => {}
        }
        let nodes = file.nodes();
        let Some((code, is_destructured)) = find(nodes, &|code| declaration(code, name)) else {
            let (_, exported, path) =
                javascript::imports(nodes).into_iter().find(|(local, ..)| *local == name)?;
            return self.import(file, path, exported);
        };
        let value = self.value(file, code);
        let value = if is_destructured { value.get(name) } else { value };
        Some(match (value, change_of(nodes, name)) {
            (value, None) => value,
            (Js::List(items), Some(Change::Items)) => {
                Js::List(items.into_iter().chain([Js::Unknown]).collect())
            }
            (value, Some(_)) => Js::either([value, Js::Unknown]),
        })
    }

    /// Evaluates the export `name` of the module at `path`. Returns `None` if `path` refers to a package.
    fn import(&mut self, file: &ConfigFile, path: &str, name: &str) -> Option<Js> {
        if !path.starts_with('.') {
            return None;
        }
        let module = self.folder.import(file, path);
        self.lacks_module |= module.is_none();
        self.depth += 1;
        let value =
            module.filter(|_| name != "*" && self.depth < DEPTH_MAX).map(|module| self.export(&module, name));
        self.depth -= 1;
        Some(value.unwrap_or(Js::Unknown))
    }
}

/// For a call such as `path.resolve(__dirname, 'a')`, returns the arguments after the first.
fn joined_to_own_folder<'a>(callee: Option<&str>, arguments: &'a [Node]) -> Option<&'a [Node]> {
    let first = javascript::items(arguments).next()?;
    let is_own_folder = match first {
        [name] => is(name, "__dirname"),
        [start, .., name] => is(start, "import") && is(name, "dirname"),
        [] => false,
    };
    let joins = matches!(callee?.trim_start_matches("path."), "join" | "resolve");
    (joins && is_own_folder).then(|| &arguments[first.len()..])
}

fn is(node: &Node, word: &str) -> bool {
    matches!(node, Node::Name(name) if name == word)
}

/// Calls `test` on the code starting at each token, and returns the first match. Outer tokens are tried before nested
/// tokens.
fn find<'a, T>(nodes: &'a [Node], test: &impl Fn(&'a [Node]) -> Option<T>) -> Option<T> {
    (0..nodes.len()).find_map(|at| test(&nodes[at..])).or_else(|| {
        nodes
            .iter()
            .find_map(|node| if let Node::Group(_, inside) = node { find(inside, test) } else { None })
    })
}

/// Splits `code` at the first occurrence of `operator`, and returns the parts before and after it.
fn split<'a>(code: &'a [Node], operator: &str) -> Option<(&'a [Node], &'a [Node])> {
    let is_operator =
        |nodes: &[Node]| nodes.iter().zip(operator.chars()).all(|(node, symbol)| *node == Node::Sign(symbol));
    let at = code.windows(operator.len()).position(is_operator)?;
    Some((&code[..at], &code[at + operator.len()..]))
}

/// Splits a conditional expression `a ? b : c` into its three operands.
fn ternary(code: &[Node]) -> Option<[&[Node]; 3]> {
    let has = |at: Option<usize>, symbol| at.and_then(|at| code.get(at)) == Some(&Node::Sign(symbol));
    let is_question = |at: usize| {
        has(Some(at), '?')
            && !has(at.checked_sub(1), '?')
            && !has(Some(at + 1), '?')
            && !has(Some(at + 1), '.')
    };
    let question = (0..code.len()).find(|at| is_question(*at))?;
    let mut open = 0usize;
    let colon = (question..code.len()).find(|at| {
        open = (open + usize::from(is_question(*at))).saturating_sub(usize::from(has(Some(*at), ':')));
        open == 0
    })?;
    Some([&code[..question], &code[question + 1..colon], &code[colon + 1..]])
}

/// Returns the operand of a spread expression (`...x`), or `None` if `code` is not a spread.
fn without_dots(code: &[Node]) -> Option<&[Node]> {
    code.strip_prefix(&[Node::Sign('.'), Node::Sign('.'), Node::Sign('.')])
}

/// Returns the items that spreading `value` adds to an array. Items from a conditional value are marked as possibly
/// absent.
fn spread(value: &Js) -> Vec<Js> {
    match value {
        Js::List(items) => items.clone(),
        Js::Either(branches) => {
            branches.iter().flat_map(spread).map(|item| Js::either([item, Js::Undefined])).collect()
        }
        other => vec![other.clone()],
    }
}

/// Returns the expression at the start of `code`. The tokens don't record line breaks, so an expression also ends where
/// two operands are adjacent.
fn expression(code: &[Node]) -> &[Node] {
    let is_any = |node: &Node, words: &[&str]| words.iter().any(|word| is(node, word));
    let ends = |pair: &[Node]| match pair {
        [_, Node::Sign(';' | ',')] => true,
        [Node::Sign(_), _] => false,
        [_, next] if is_any(next, &STATEMENTS) => true,
        [last, next @ Node::Name(_)] => {
            !is_any(last, &["as", "async", "await", "function", "new", "satisfies", "typeof"])
                && !is_any(next, &["as", "in", "instanceof", "satisfies"])
        }
        _ => false,
    };
    code.windows(2).position(ends).map_or(code, |last| &code[..=last])
}

/// The expressions that a function body returns, excluding returns in nested functions.
fn returned(block: &[Node]) -> Vec<&[Node]> {
    let mut found = Vec::new();
    for (at, node) in block.iter().enumerate() {
        match (&block[..at], node) {
            (_, node) if is(node, "return") => found.push(expression(&block[at + 1..])),
            ([.., keyword, Node::Group('(', _)] | [.., keyword], Node::Group('{', inner))
                if ["if", "else", "try", "catch"].iter().any(|word| is(keyword, word)) =>
            {
                found.extend(returned(inner));
            }
            _ => {}
        }
    }
    found
}

/// If `code` starts with a declaration of `name`, returns the declared value and whether `name` is destructured from
/// that value.
fn declaration<'a>(code: &'a [Node], name: &str) -> Option<(&'a [Node], bool)> {
    let [keyword, declared, rest @ ..] = code else { return None };
    if is(keyword, "function") && is(declared, name) {
        let body = rest.iter().position(|node| matches!(node, Node::Group('{', _)))?;
        return Some((&code[..body + 3], false));
    }
    let is_destructured = matches!(declared, Node::Group('{', names) if javascript::items(names).any(|item| matches!(item, [only] if is(only, name))));
    if !["const", "let", "var"].iter().any(|word| is(keyword, word))
        || !is(declared, name) && !is_destructured
    {
        return None;
    }
    let value = match rest.first()? {
        Node::Sign('=' | ':') => split(rest, "=").map_or(&[][..], |(_, value)| expression(value)),
        _ => &[],
    };
    Some((value, is_destructured))
}

/// A change that code makes to a variable after its declaration.
enum Change {
    /// The statement adds items to an array.
    Items,
    /// The statement replaces the value or merges another object into it.
    Whole,
}

fn change_of(nodes: &[Node], name: &str) -> Option<Change> {
    let in_statement = |code: &[Node]| match code {
        [before, variable, rest @ ..] if is(variable, name) && is_change(rest) => {
            let is_other =
                *before == Node::Sign('.') || ["const", "let", "var"].iter().any(|word| is(before, word));
            (!is_other).then(|| if rest[0] == Node::Sign('.') { Change::Items } else { Change::Whole })
        }
        [Node::Group('{', block), ..]
            if block.first().is_some_and(|first| is(first, name)) && is_change(&block[1..]) =>
        {
            Some(if block[1] == Node::Sign('.') { Change::Items } else { Change::Whole })
        }
        [method, Node::Group('(', arguments), ..] if is(method, "assign") && is(arguments.first()?, name) => {
            Some(Change::Whole)
        }
        _ => None,
    };
    find(nodes, &in_statement)
}

/// Whether the code after a variable's name assigns to the variable or adds items to it.
fn is_change(code: &[Node]) -> bool {
    match code {
        [Node::Sign('='), Node::Sign('=' | '>'), ..] => false,
        [Node::Sign('='), ..] | [Node::Sign('?' | '|'), Node::Sign('?' | '|'), Node::Sign('='), ..] => true,
        [Node::Sign('.'), method, ..] => MUTATORS.iter().any(|known| is(method, known)),
        _ => false,
    }
}

/// Returns the original name of the export that `file` imports as `local`, or `local` itself if it isn't a named
/// import.
fn imported_name<'a>(file: &'a ConfigFile, local: &'a str) -> &'a str {
    let imports = javascript::imports(file.nodes());
    let named = imports
        .into_iter()
        .find(|(name, exported, _)| *name == local && !["default", "*"].contains(exported));
    named.map_or(local, |(_, exported, _)| exported)
}
