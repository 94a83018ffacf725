//! Reports the plugins and hooks that are not run. One that probably hides something stops the build.

use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

use super::files::{ConfigFile, ProjectPaths};
use crate::Diagnostic;
use crate::base::formats::javascript::{self, Node};
use crate::site::publication::undecided::{LIST_FILES, Undecided};

/// Substrings that identify a plugin whose purpose is to hide content.
const HIDING_NAMES: [&str; 10] = [
    "draft",
    "encrypt",
    "exclude",
    "file-filter",
    "password",
    "private",
    "protect",
    "pub-meta",
    "select-files",
    "unpublish",
];

/// The plugins that have such a name, but only encode email addresses.
const HARMLESS: [&str; 2] = ["jekyll-email-protect", "jekyll-protect-email"];

/// The words, in the singular, with which a name or a script speaks of text that is not for readers.
const HIDING_WORDS: [&str; 9] = [
    "answer",
    "confidential",
    "draft",
    "instructor",
    "private",
    "redact",
    "solution",
    "teacher",
    "unpublished",
];

/// The settings that list the plugins which rewrite each page's syntax tree.
const TREE_PLUGINS: [&str; 4] =
    ["remarkPlugins", "rehypePlugins", "beforeDefaultRemarkPlugins", "beforeDefaultRehypePlugins"];

/// The functions in a JavaScript configuration that can rewrite a page.
const SCRIPT_HOOKS: [&str; 5] = ["config", "preConfig", "preprocessor", "transformHtml", "transformPageData"];

/// The number of variables that are followed to find a plugin.
const DEPTH_MAX: usize = 3;

/// Collects the plugins and hooks of one project that probably hide something.
pub(in crate::adapters) struct Plugins<'a> {
    site: &'a ProjectPaths<'a>,
    pub(in crate::adapters) undecided: Vec<Undecided>,
}

impl<'a> Plugins<'a> {
    pub(in crate::adapters) fn new(site: &'a ProjectPaths<'a>) -> Self {
        Self { site, undecided: Vec::new() }
    }

    /// Records that the code `name`, which is at `text` in `file`, may hide content, unless `[withhold]` has a list for
    /// it. `reason` completes the sentence "It may hide content, because …".
    pub(in crate::adapters) fn add_hiding(
        &mut self,
        name: &str,
        file: &ConfigFile,
        text: &str,
        reason: &str,
    ) {
        if self.site.config.withhold.contains_key(name) || self.undecided.iter().any(|it| it.name == name) {
            return;
        }
        let message = format!("cannot run `{name}`, which may hide content because {reason}");
        self.undecided.push(Undecided {
            name: name.to_owned(),
            problem: file.error_at(text, message),
            files: None,
            advice: LIST_FILES,
        });
    }

    /// Records a script of the project's own, if it speaks of private text. Returns whether it does.
    pub(in crate::adapters) fn add_script(&mut self, name: &str, script: &ConfigFile) -> bool {
        let found = if script.text.contains("def on_files") {
            Some(("def on_files", "it changes the list of files".to_owned()))
        } else {
            let word = hiding_word(&without_comments(script)).map(str::to_owned);
            let written = word.and_then(|word| script.text.matches(&word).next());
            written.map(|word| (word, format!("its code mentions `{word}`")))
        };
        found.map(|(text, reason)| self.add_hiding(name, script, text, &reason)).is_some()
    }

    /// Records the unknown plugins that `file` lists, each as its name and the command or path of its code. Returns one
    /// note for those that don't seem to hide anything.
    pub(in crate::adapters) fn add_listed<'n>(
        &mut self,
        file: &ConfigFile,
        plugins: impl IntoIterator<Item = (&'n str, &'n str)>,
    ) -> Option<Diagnostic> {
        let mut others = Vec::new();
        for (name, command) in BTreeMap::from_iter(plugins) {
            let scripts =
                Vec::from_iter(command.split_whitespace().filter_map(|path| self.script(file, path)));
            if has_hiding_name(name) && !HARMLESS.contains(&name) || hiding_word(command).is_some() {
                self.add_hiding(name, file, name, "of its name");
            } else if !scripts.iter().any(|script| self.add_script(name, script)) {
                others.push(name);
            }
        }

        let names = Vec::from_iter(others.iter().map(|name| format!("`{name}`"))).join(", ");
        let problem = file.error_at(others.first()?, format!("these plugins are not run: {names}"));
        let hint = "if one of them hides pages, list those in `[withhold]` in `site.toml`";
        Some(Diagnostic { rule: "ignored-setting", ..problem.hint(hint).note() })
    }

    /// Records the remark and rehype plugins and the hooks in a JavaScript configuration.
    pub(in crate::adapters) fn add_configured(&mut self, file: &ConfigFile) {
        for object in javascript::objects(file.nodes()) {
            for (key, list) in javascript::properties(object).filter(|(key, _)| TREE_PLUGINS.contains(key)) {
                self.add_tree_plugins(file, key, list, DEPTH_MAX);
            }
            for member in javascript::items(object) {
                let mut names = member.iter().filter_map(name_of).skip_while(|name| *name == "async");
                let is_table = matches!(member, [_, Node::Sign(':'), Node::Group('{' | '[', _)]);
                if let Some(hook) = names.next().filter(|name| SCRIPT_HOOKS.contains(name) && !is_table) {
                    self.add_hook(file, hook, member);
                }
            }
        }
    }

    /// Records the plugins that the expression `code` refers to. `owner` is the setting or variable that it belongs to.
    fn add_tree_plugins(&mut self, file: &ConfigFile, owner: &str, code: &[Node], depth: usize) {
        const OWN: &str = "it is the project's own plugin for rewriting pages";
        let is_arrow = code.windows(2).any(|pair| pair == [Node::Sign('='), Node::Sign('>')]);
        let is_declaration = matches!(code, [Node::Group('(', _), .., Node::Group('{', _)]);
        if is_arrow || is_declaration || code.iter().any(|node| name_of(node) == Some("function")) {
            return self.add_hiding(owner, file, owner, OWN);
        }

        for node in code {
            let module = match node {
                Node::Text(module) => Some(module.as_str()),
                Node::Name(name) => imported_module(file, name),
                // Braces hold a plugin's options.
                Node::Sign(_) | Node::Group('{', _) => None,
                Node::Group(_, inside) => {
                    javascript::items(inside)
                        .for_each(|item| self.add_tree_plugins(file, owner, item, depth));
                    None
                }
            };

            if let Some(module) = module {
                if module.starts_with('.') {
                    self.add_hiding(module.trim_start_matches(['.', '/']), file, module, OWN);
                } else if has_hiding_name(module) {
                    self.add_hiding(module, file, module, "of its name");
                }
            } else if let Some(name) = name_of(node).filter(|_| depth > 0)
                && let Some((_, value)) = javascript::declarations(file.nodes()).find(|(it, _)| *it == name)
            {
                self.add_tree_plugins(file, name, value, depth - 1);
            }
        }
    }

    /// Records a hook whose `code`, or a script or variable that it uses, speaks of private text.
    fn add_hook(&mut self, file: &ConfigFile, hook: &str, code: &[Node]) {
        let mut tokens = tokens(code);
        let used =
            javascript::declarations(file.nodes()).filter(|(name, _)| *name != hook && tokens.contains(name));
        let indirect = Vec::from_iter(used.flat_map(|(_, value)| self::tokens(value)));
        tokens.extend(indirect);

        for token in tokens {
            if let Some(word) = hiding_word(token) {
                self.add_hiding(hook, file, token, &format!("its code mentions `{word}`"));
            } else if let Some(script) = imported_module(file, token).and_then(|path| self.script(file, path))
            {
                self.add_script(hook, &script);
            }
        }
    }

    /// Returns the project's script at `path`, which is relative to `file` and may lack its extension.
    fn script(&self, file: &ConfigFile, path: &str) -> Option<Rc<ConfigFile>> {
        let base = file.path.with_file_name("").join(path.rsplit('=').next()?.trim_matches(['"', '\'']));
        let crate_root = base.ends_with("Cargo.toml").then(|| base.with_file_name("src/main.rs"));
        let script = crate_root.as_deref().unwrap_or(&base);
        let is_readable = |path: &Path| path.is_file() && self.site.root.contains(path);
        if is_readable(script) {
            return self.site.root.file_inside(script);
        }
        path.starts_with('.').then(|| self.site.root.import(file, path)).flatten()
    }
}

fn name_of(node: &Node) -> Option<&str> {
    if let Node::Name(name) = node { Some(name) } else { None }
}

/// Returns the names and strings in `code`, at any depth.
fn tokens(code: &[Node]) -> Vec<&str> {
    let mut found = Vec::new();
    for node in code {
        match node {
            Node::Name(text) | Node::Text(text) => found.push(text.as_str()),
            Node::Group(_, inside) => found.extend(tokens(inside)),
            Node::Sign(_) => {}
        }
    }
    found
}

/// Returns the module from which `file` imports `name`.
fn imported_module<'f>(file: &'f ConfigFile, name: &str) -> Option<&'f str> {
    javascript::imports(file.nodes())
        .into_iter()
        .find(|(local, ..)| *local == name)
        .map(|(.., module)| module)
}

fn has_hiding_name(name: &str) -> bool {
    let name = name.to_lowercase().replace('_', "-");
    HIDING_NAMES.iter().any(|part| name.contains(part)) || hiding_word(&name).is_some()
}

/// Returns the first of the [`HIDING_WORDS`] in `code`, as it is written. It may be a part of a name such as
/// `stripSolutions`, but not of `resolution`.
fn hiding_word(code: &str) -> Option<&str> {
    let lowercase = code.to_ascii_lowercase();
    HIDING_WORDS.iter().find_map(|word| {
        lowercase.match_indices(word).find_map(|(start, _)| {
            let (before, written) = (&code[..start], &code[start..start + word.len()]);
            let after = code[start + word.len()..].trim_start_matches(['s', 'S']);
            let starts_word = !before.ends_with(char::is_alphabetic)
                || before.ends_with(char::is_lowercase) && written.starts_with(char::is_uppercase);
            // In Ruby and TypeScript, `private` at the start of a line is a keyword.
            let is_keyword = written == "private"
                && before.trim_end_matches([' ', '\t']).ends_with('\n')
                && after.starts_with(char::is_whitespace);
            (starts_word && !after.starts_with(char::is_lowercase) && !is_keyword).then_some(written)
        })
    })
}

/// Removes a script's comments, in which such words are common.
fn without_comments(script: &ConfigFile) -> String {
    // In Python and Ruby, `/*` is a part of a glob. A docstring starts its line, unlike a regular expression.
    let has_docstrings = script.path.extension().is_some_and(|it| it == "py" || it == "rb");
    let (start, end) = if has_docstrings { (r#"""""#, r#"""""#) } else { ("/*", "*/") };
    let mut code = String::new();
    let mut rest = script.text.as_str();
    while let Some((before, opened)) = rest.split_once(start)
        && let Some((inside, after)) = opened.split_once(end)
    {
        let is_string = has_docstrings && !before.rsplit('\n').next().unwrap_or_default().trim().is_empty();
        code.extend([before, " ", if is_string { inside } else { "" }, " "]);
        rest = after;
    }
    code += rest;

    let lines =
        code.lines().filter(|line| !["#", "//"].iter().any(|mark| line.trim_start().starts_with(mark)));
    let lines = lines
        .map(|line| ["  # ", " // "].iter().find_map(|mark| line.split_once(mark)).map_or(line, |it| it.0));
    Vec::from_iter(lines).join("\n")
}
