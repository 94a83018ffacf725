//! Loads and checks the grammars that the `syntaxes` setting names.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use syntect::parsing::syntax_definition::{ContextReference, MatchOperation, Pattern};
use syntect::parsing::{ParseSyntaxError, SyntaxDefinition, SyntaxReference, SyntaxSet, SyntaxSetBuilder};

use crate::base::caching::hash::Parts;
use crate::base::caching::memo::Memo;
use crate::base::files::path::displayed;
use crate::base::formats::text;
use crate::site::branding::NamedFile;
use crate::{BuildOptions, Diagnostic};

/// A site's own grammars.
#[derive(Clone, Default)]
pub(crate) struct Syntaxes {
    /// A hash of their files, for cache keys. Empty if there are none.
    pub(crate) key: String,
    /// The site's grammars are the last `count` in this set.
    set: Option<Arc<SyntaxSet>>,
    count: usize,
}

// The configuration's `Debug` output is part of cache keys, so it must be stable and reflect every edit.
impl fmt::Debug for Syntaxes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.key)
    }
}

impl PartialEq for Syntaxes {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Eq for Syntaxes {}

impl Syntaxes {
    /// Reads the grammars, and reports those that are missing or invalid.
    pub(crate) fn load(files: &[NamedFile], options: &BuildOptions, problems: &mut Vec<Diagnostic>) -> Self {
        static COMPILED: Memo<Result<Arc<SyntaxSet>, Vec<Diagnostic>>> = Memo::new();

        let sources = files.iter().map(|file| Source::read(file, &path_of(file, options)));
        let sources =
            Vec::from_iter(sources.filter_map(|read| read.map_err(|error| problems.push(*error)).ok()));
        if sources.is_empty() {
            return Self::default();
        }

        let key = Parts::default().add_value(&sources).key();
        let compiled = COMPILED.get(key, || compile(&sources).map(Arc::new));
        let set = (*compiled).clone().map_err(|errors| problems.extend(errors)).ok();
        Self { key: blake3::Hash::from(key).to_string(), set, count: sources.len() }
    }

    /// Returns the last grammar that has `label` as its name or as a file extension, and the set that it belongs to.
    pub(crate) fn find(&self, label: &str) -> Option<(&SyntaxReference, &SyntaxSet)> {
        let set = self.set.as_deref()?;
        let syntax = set.syntaxes().iter().rev().take(self.count).find(|syntax| {
            syntax.file_extensions.iter().chain([&syntax.name]).any(|name| name.eq_ignore_ascii_case(label))
        })?;
        Some((syntax, set))
    }
}

/// Returns the path of a grammar, whether or not it exists.
pub(crate) fn path_of(file: &NamedFile, options: &BuildOptions) -> PathBuf {
    options.beside(&file.written.replace('\\', "/"))
}

/// A grammar's file.
#[derive(Hash)]
struct Source {
    file: String,
    text: String,
}

impl Source {
    fn read(named: &NamedFile, path: &Path) -> Result<Self, Box<Diagnostic>> {
        let refuse = |reason: &str, hint: &str| {
            let message = format!("cannot use `{}` as a grammar: {reason}", named.written);
            Err(Box::new(named.source.invalid("syntaxes", &message, hint)))
        };
        if path.extension().is_none_or(|extension| extension != "sublime-syntax") {
            let hint = "name each grammar's file; Sublime Text can convert a TextMate grammar";
            return refuse("its name must end in `.sublime-syntax`", hint);
        }
        if !path.is_file() {
            return refuse("the file does not exist", "paths are relative to this file");
        }

        let file = displayed(path);
        let text = text::read(path).map_err(|error| error.diagnostic(&file))?;
        Ok(Self { file, text })
    }

    fn parse(&self) -> Result<SyntaxDefinition, Box<Diagnostic>> {
        // syntect would ignore this key, and with it all inherited rules.
        if let Some(offset) = self.line_of(|line| line.starts_with("extends:")) {
            return Err(self.error("`extends` is not supported", Some(offset)).into());
        }

        let name = Path::new(&self.file).file_stem().and_then(|stem| stem.to_str());
        SyntaxDefinition::load_from_str(&self.text, true, name).map_err(|error| {
            let offset = match &error {
                ParseSyntaxError::InvalidYaml(error) => {
                    self.text.char_indices().nth(error.marker().index()).map(|(offset, _)| offset)
                }
                ParseSyntaxError::RegexCompileError(pattern, _) => self.text.find(pattern),
                _ => None,
            };
            self.error(&error.to_string(), offset).into()
        })
    }

    /// Returns the byte offset of the first matching line.
    fn line_of(&self, is_wanted: impl Fn(&str) -> bool) -> Option<usize> {
        let earlier = self.text.split_inclusive('\n').take_while(|line| !is_wanted(line));
        let offset: usize = earlier.map(str::len).sum();
        (offset < self.text.len()).then_some(offset)
    }

    fn error(&self, reason: &str, offset: Option<usize>) -> Diagnostic {
        let error = Diagnostic::error("config", &self.file, format!("invalid grammar: {reason}"))
            .hint("correct the grammar, or remove it from `syntaxes` in `site.toml`");
        match offset {
            Some(offset) => error.at(&self.text, offset..offset),
            None => error,
        }
    }
}

fn compile(sources: &[Source]) -> Result<SyntaxSet, Vec<Diagnostic>> {
    let mut errors = Vec::new();
    let parsed = sources.iter().filter_map(|source| source.parse().map_err(|error| errors.push(*error)).ok());
    let grammars = Vec::from_iter(parsed);
    if !errors.is_empty() {
        return Err(errors);
    }

    let needs_built_in = check_references(&grammars).map_err(|((grammar, name), reason)| {
        let source = &sources[grammar];
        let offset =
            source.line_of(|line| line.split([' ', ':', '[', ']', ',', '\r', '\n']).any(|word| word == name));
        vec![source.error(&format!("the context `{name}` {reason}"), offset)]
    })?;

    // Linking the built-in grammars again is slow, so only a site that embeds one pays for it.
    let mut builder = match needs_built_in {
        true => two_face::syntax::extra_newlines().into_builder(),
        false => SyntaxSetBuilder::new(),
    };
    grammars.into_iter().for_each(|grammar| builder.add(grammar));
    Ok(builder.build())
}

/// The index of a grammar, and the name of one of its contexts.
type ContextName<'a> = (usize, &'a str);

/// Returns whether the grammars refer to any others. Fails with a context that is undefined, or that includes itself, on
/// which syntect would never return.
fn check_references(grammars: &[SyntaxDefinition]) -> Result<bool, (ContextName<'_>, &'static str)> {
    let mut refers_to_others = false;
    let mut includes: BTreeMap<ContextName<'_>, Vec<ContextName<'_>>> = BTreeMap::new();
    for (index, grammar) in grammars.iter().enumerate() {
        for (name, context) in BTreeMap::from_iter(&grammar.contexts) {
            for pattern in &context.patterns {
                for reference in references(pattern) {
                    let Some(target @ (owner, target_name)) = resolve(reference, index, grammars) else {
                        refers_to_others = true;
                        continue;
                    };
                    if !grammars[owner].contexts.contains_key(target_name) {
                        return Err(((index, target_name), "is not defined"));
                    }
                    if matches!(pattern, Pattern::Include(_)) {
                        includes.entry((index, name.as_str())).or_default().push(target);
                    }
                }
            }
        }
    }

    for (start, included) in &includes {
        let mut reached = BTreeSet::new();
        let mut pending = included.clone();
        while let Some(context) = pending.pop() {
            if reached.insert(context) {
                pending.extend(includes.get(&context).into_iter().flatten().copied());
            }
        }
        if reached.contains(start) {
            return Err((*start, "includes itself"));
        }
    }
    Ok(refers_to_others)
}

fn references(pattern: &Pattern) -> &[ContextReference] {
    match pattern {
        Pattern::Include(reference) => std::slice::from_ref(reference),
        Pattern::Match(rule) => match &rule.operation {
            MatchOperation::Push(references) | MatchOperation::Set(references) => references,
            MatchOperation::Pop | MatchOperation::None => &[],
        },
    }
}

/// Returns the target of a reference in the grammar with the index `from`, unless it is outside `grammars`.
fn resolve<'a>(
    reference: &'a ContextReference,
    from: usize,
    grammars: &[SyntaxDefinition],
) -> Option<ContextName<'a>> {
    let (grammar, context) = match reference {
        ContextReference::Named { 0: name, .. } | ContextReference::Inline { 0: name, .. } => {
            (from, (name != "$top_level_main").then_some(name.as_str()))
        }
        ContextReference::ByScope { scope, sub_context, .. } => {
            (grammars.iter().rposition(|grammar| grammar.scope == *scope)?, sub_context.as_deref())
        }
        ContextReference::File { name, sub_context, .. } => {
            (grammars.iter().rposition(|grammar| grammar.name == *name)?, sub_context.as_deref())
        }
        _ => return None,
    };
    Some((grammar, context.unwrap_or("main")))
}
