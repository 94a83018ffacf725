//! Reads rules that hide pages. If a rule cannot be evaluated, any page might be hidden by it, so that is an error.

use foldhash::HashMap;
use serde_json::Value;

use super::scripts::{Script, Scripts, literal};
use super::settings::Settings;
use crate::base::glob::{PatternError, PatternSyntax, Patterns};
use crate::base::javascript::{self, Node};
use crate::base::values;
use crate::site::project::{Exclusion, ExclusionScope};
use crate::{Diagnostic, Severity};

const HINT: &str =
    "use a list of simple patterns; the site is not built until the excluded pages can be determined";

/// How many expressions are evaluated for one setting. Variables can refer to each other.
const STEPS_MAX: usize = 10_000;
const DEPTH_MAX: usize = 32;

/// A setting that holds patterns.
#[derive(Clone, Copy)]
pub(in crate::adapters) struct Setting {
    /// Its name, for diagnostics.
    pub(in crate::adapters) key: &'static str,
    pub(in crate::adapters) syntax: PatternSyntax,
    pub(in crate::adapters) scope: ExclusionScope,
}

impl Setting {
    /// Reads a value that is a string or a list of strings. `expand` turns each string into patterns.
    pub(in crate::adapters) fn read(
        self,
        settings: &Settings,
        value: Option<&Value>,
        expand: impl Fn(&str) -> Vec<String>,
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<Exclusion> {
        let items = values::list(value.filter(|value| !value.is_null())?);
        let Some(strings) = items.iter().map(values::scalar).collect::<Option<Vec<_>>>() else {
            diagnostics.extend(self.not_literal(settings));
            return None;
        };
        let compiled = self.compile(strings.iter().flat_map(|text| expand(text)).collect());
        compiled
            .map_err(|error| {
                diagnostics.extend(
                    settings.error_at(self.key, self.message(&error)).map(|problem| problem.hint(HINT)),
                )
            })
            .ok()?
    }

    /// The error for a value that is computed, or has another form than expected.
    pub(in crate::adapters) fn not_literal(self, settings: &Settings) -> Option<Diagnostic> {
        Some(settings.error_at(self.key, self.computed_message())?.hint(HINT))
    }

    /// Reads a JavaScript expression in `script`. Of a conditional, both branches count.
    pub(in crate::adapters) fn evaluate(
        self,
        scripts: &Scripts,
        script: &Script,
        value: &[Node],
        diagnostics: &mut Vec<Diagnostic>,
    ) -> Option<Exclusion> {
        let declared =
            scripts.0.iter().chain([script]).flat_map(|script| javascript::declarations(script.nodes()));
        let declared = declared.filter(|(name, _)| !is_modified(script.nodes(), name)).collect();
        let mut evaluator = Evaluator { declared, patterns: Vec::new(), is_conditional: false, steps: 0 };
        let error = |message| script.file.error_at(self.key, message).hint(HINT);
        if evaluator.add(value, 0).is_none() {
            diagnostics.push(error(self.computed_message()));
            return None;
        }
        if evaluator.is_conditional {
            let problem = error(format!(
                "`{}` depends on a condition, so the patterns of all its branches apply",
                self.key
            ));
            diagnostics.push(Diagnostic {
                severity: Severity::Warning,
                ..problem.hint("remove the condition and keep only the patterns that you want")
            });
        }
        self.compile(evaluator.patterns)
            .map_err(|reason| diagnostics.push(error(self.message(&reason))))
            .ok()?
    }

    /// Returns `None` for an empty list.
    fn compile(self, patterns: Vec<String>) -> Result<Option<Exclusion>, PatternError> {
        let compiled = (!patterns.is_empty()).then(|| Patterns::new(self.syntax, patterns)).transpose()?;
        Ok(compiled.map(|patterns| Exclusion {
            patterns,
            scope: self.scope,
            is_allow_list: false,
            relative_to: None,
        }))
    }

    fn message(self, PatternError { pattern, reason }: &PatternError) -> String {
        format!("cannot evaluate the pattern `{pattern}` in `{}`: {reason}", self.key)
    }

    fn computed_message(self) -> String {
        format!("cannot evaluate `{}`: it is not a list of literal patterns", self.key)
    }
}

/// For [`Setting::read`]: each string is one pattern.
pub(in crate::adapters) fn verbatim(pattern: &str) -> Vec<String> {
    vec![pattern.to_owned()]
}

/// Whether some code adds to the array in a variable.
fn is_modified(nodes: &[Node], variable: &str) -> bool {
    let is_call = |nodes: &[Node]| matches!(nodes, [Node::Name(name), Node::Sign('.'), Node::Name(method)] if name == variable && matches!(&**method, "push" | "unshift" | "splice"));
    nodes.windows(3).any(is_call)
        || nodes.iter().any(|node| matches!(node, Node::Group(_, inside) if is_modified(inside, variable)))
}

/// Collects the strings that an expression may have.
struct Evaluator<'a> {
    declared: HashMap<&'a str, &'a [Node]>,
    patterns: Vec<String>,
    is_conditional: bool,
    steps: usize,
}

impl Evaluator<'_> {
    /// Returns `None` if the expression is computed.
    fn add(&mut self, value: &[Node], depth: usize) -> Option<()> {
        self.steps += 1;
        if self.steps > STEPS_MAX || depth > DEPTH_MAX {
            return None;
        }
        if let Some(question) = value.iter().position(|node| *node == Node::Sign('?')) {
            self.is_conditional = true;
            return value[question + 1..]
                .splitn(2, |node| *node == Node::Sign(':'))
                .try_for_each(|branch| self.add(branch, depth + 1));
        }
        match value {
            [] => Some(()),
            [Node::Text(_)] => literal(value).map(|pattern| self.patterns.push(pattern.to_owned())),
            [Node::Sign('.'), Node::Sign('.'), Node::Sign('.'), spread @ ..] => self.add(spread, depth + 1),
            [Node::Group('[' | '(', items)] => {
                javascript::items(items).try_for_each(|item| self.add(item, depth + 1))
            }
            [typed, Node::Name(word), ..] if word == "as" || word == "satisfies" => {
                self.add(std::slice::from_ref(typed), depth + 1)
            }
            // The last is the default of Docusaurus, which `underscore_partials` covers.
            [Node::Name(name)] if matches!(&**name, "undefined" | "null" | "GlobExcludeDefault") => Some(()),
            [Node::Name(name)] => self.add(self.declared.get(name.as_str()).copied()?, depth + 1),
            _ => None,
        }
    }
}
