//! Determines whether a shortcode's Go template shows the body (the text between the shortcode's tags) in a production
//! build.

use std::collections::BTreeMap;

use crate::markdown::BodyVisibility::{self, Always, Conditional, Never, PreviewOnly};

/// Suffixes of template variables that are false in a production build.
const PREVIEW_FLAGS: [&str; 5] = [".IsServer", ".IsDevelopment", ".BuildDrafts", ".Draft", ".draft"];

/// The value that `.` refers to at a point in a Go template.
#[derive(Clone, Copy)]
enum Dot {
    Shortcode,
    /// A value other than the shortcode itself. The field records whether the value contains the shortcode's body.
    Value(BodyVisibility),
}

/// The circumstances in which a part of a template runs. The scale is that of a body's visibility, which is ordered
/// from `Never` to `Always`.
type When = BodyVisibility;

/// Combines two circumstances with “and”: the more restrictive one decides.
fn both(left: When, right: When) -> When {
    left.min(right)
}

/// Combines two circumstances with “or”: the less restrictive one decides.
fn either(left: When, right: When) -> When {
    left.max(right)
}

/// An `if`, `with` or `range` block whose `end` hasn't been reached yet.
#[derive(Clone, Copy)]
struct Block {
    /// The circumstances in which the current branch runs, such as always or only in a preview.
    branch: When,
    /// The circumstances in which the block's remaining `else` branches are reached.
    rest: When,
    dot: Dot,
    /// Whether the current branch outputs the body whenever it runs.
    shows_body: bool,
    /// Whether all earlier branches do so.
    others_show_body: bool,
    /// Whether the current branch is a plain `else`.
    is_last: bool,
}

/// The state outside all blocks. Its three flags are also the initial ones of a new block.
const ROOT: Block = Block {
    branch: Always,
    rest: Always,
    dot: Dot::Shortcode,
    shows_body: false,
    others_show_body: true,
    is_last: false,
};

/// Returns the value of the site parameter that a word names, which is empty if the parameter is not set. Returns
/// `None` for any other word.
type Parameters<'a> = &'a dyn Fn(&str) -> Option<String>;

struct Reader<'a> {
    parameters: Parameters<'a>,
    blocks: Vec<Block>,
    /// For each template variable, the circumstances in which it contains the shortcode's body.
    variables: BTreeMap<&'a str, BodyVisibility>,
}

/// Determines whether a shortcode template shows its body, by tracking `.Inner` through the template's conditions and
/// variables.
pub(super) fn visibility(template: &str, parameters: Parameters<'_>) -> BodyVisibility {
    let mut reader = Reader { parameters, blocks: Vec::new(), variables: BTreeMap::new() };
    let mut shown = Never;
    let mut rest = template;
    let mut is_in_comment = false;

    while let Some((text, opened)) = rest.split_once("{{") {
        // Go removes HTML comments from a template, including the output of any actions inside them.
        let comment_start = text.rfind("<!--");
        let comment_end = text.rfind("-->");
        if comment_start.is_some() || comment_end.is_some() {
            is_in_comment = comment_start > comment_end;
        }

        // Skip the trim marker of `{{-`, and any `/* … */` comment, which may contain `}}`.
        let opened = opened.trim_start_matches('-').trim_start();
        let comment = opened.strip_prefix("/*").and_then(|comment| comment.split_once("*/"));
        let Some((action, after)) = comment.map_or(opened, |(_, after)| after).split_once("}}") else {
            break;
        };

        let words = action.trim_end_matches('-').split(|c: char| c.is_whitespace() || "()|,".contains(c));
        let output = reader.action(&Vec::from_iter(words.filter(|word| !word.is_empty())));
        if !is_in_comment {
            shown = either(shown, output);
            if let Some(block) = reader.blocks.last_mut() {
                // A branch that fails the build hides nothing in a site that builds.
                block.shows_body |= output == block.branch || action.contains("errorf ");
            }
        }
        rest = after;
    }

    shown
}

impl<'a> Reader<'a> {
    fn block(&self) -> Block {
        self.blocks.last().copied().unwrap_or(ROOT)
    }

    /// Processes one template action (`{{ … }}`), and returns whether its output contains the shortcode's body.
    fn action(&mut self, words: &[&'a str]) -> BodyVisibility {
        match words {
            ["end"] => {
                // If every branch shows the body, the condition doesn't matter.
                let closed = self.blocks.pop();
                if closed.is_some_and(|block| block.is_last && block.shows_body && block.others_show_body) {
                    return self.block().branch;
                }
            }
            ["else", condition @ ..] => {
                let previous = self.blocks.pop().unwrap_or(ROOT);
                self.open(condition, previous.rest);
                if let Some(block) = self.blocks.last_mut() {
                    block.others_show_body = previous.others_show_body && previous.shows_body;
                    block.is_last = condition.is_empty();
                }
            }
            ["if" | "with" | "range" | "define" | "block", ..] => self.open(words, self.block().branch),
            [_, ":=" | "=", ..] => _ = self.evaluate(words),
            _ => return self.evaluate(words),
        }

        Never
    }

    /// Pushes a block for a new branch. `reached` gives the circumstances in which the branch is reached.
    ///
    /// `words` is the keyword and its arguments, as in `if .Inner`, and is empty for a plain `else`. A branch without a
    /// condition (`else`, `define` or `block`) runs whenever it is reached.
    fn open(&mut self, words: &[&'a str], reached: When) {
        let mut block = Block { branch: reached, rest: reached, dot: self.block().dot, ..ROOT };

        if let [keyword @ ("if" | "with" | "range"), condition @ ..] = words {
            let contains_body = self.evaluate(condition);
            let (holds, fails) = self.outcomes(condition, contains_body);
            block.branch = both(reached, holds);
            block.rest = both(reached, fails);

            // `with` and `range` rebind `.`.
            if *keyword != "if" {
                block.dot = Dot::Value(contains_body);
            }
        }

        self.blocks.push(block);
    }

    /// Returns when a condition holds, and when it fails. `contains_body` says when its value contains the body.
    fn outcomes(&self, condition: &[&str], contains_body: BodyVisibility) -> (When, When) {
        match in_production(condition, self.parameters) {
            Some(true) => (Always, PreviewOnly),
            Some(false) => (PreviewOnly, Always),
            // The condition depends on the build but can't be evaluated, so either branch may be for previews.
            None if condition.iter().any(|word| is_about_build(word)) => (PreviewOnly, PreviewOnly),
            // A test of the body itself, or of how the shortcode is written, is not treated as hiding it.
            None if contains_body == Always || is_about_usage(condition) => (Always, Always),
            None => (Conditional, Conditional),
        }
    }

    /// Determines whether a pipeline's value contains the shortcode's body, and records the result for any variables
    /// that the pipeline assigns.
    fn evaluate(&mut self, words: &[&'a str]) -> BodyVisibility {
        let assignment = words.iter().position(|word| [":=", "="].contains(word));
        let (names, value) = words.split_at(assignment.unwrap_or(0));
        let in_any_word = value.iter().map(|word| self.body_in(word)).fold(Never, either);
        let body = both(in_any_word, self.block().branch);

        for name in names.iter().copied() {
            let known = self.variables.entry(name).or_insert(Never);
            *known = either(body, *known);
        }
        body
    }

    /// The circumstances in which one word of a pipeline, such as `.Inner` or `$text`, contains the shortcode's body.
    fn body_in(&self, word: &str) -> BodyVisibility {
        // Treat the shortcode's store like `.Inner`, because nested shortcodes, such as tabs, pass their bodies to the
        // parent through it.
        if [".Inner", ".Scratch", ".Store"].iter().any(|name| word.contains(name)) {
            return Always;
        }

        match (word, self.block().dot) {
            // A partial that receives the whole shortcode may show the body.
            ("$", _) | (".", Dot::Shortcode) => Always,
            (_, Dot::Value(body)) if word.starts_with('.') => body,
            _ => self.variables.get(word.split('.').next().unwrap_or(word)).copied().unwrap_or(Never),
        }
    }
}

/// Evaluates a simple condition on the build environment or a site parameter, assuming a production build.
fn in_production(condition: &[&str], parameters: Parameters<'_>) -> Option<bool> {
    let negations = condition.iter().take_while(|word| **word == "not").count();
    let value = match &condition[negations..] {
        ["hugo.IsProduction"] => true,
        [flag] if is_preview_flag(flag) => false,
        [operator @ ("eq" | "ne"), "hugo.Environment", name]
        | [operator @ ("eq" | "ne"), name, "hugo.Environment"]
            if name.starts_with('"') =>
        {
            (*name == "\"production\"") == (*operator == "eq")
        }
        [name] => !["", "0", "false"].contains(&parameters(name)?.as_str()),
        [operator @ ("eq" | "ne"), name, value] | [operator @ ("eq" | "ne"), value, name]
            if let Some(actual) = parameters(name)
                && !value.starts_with(['.', '$']) =>
        {
            (actual == value.trim_matches('"')) == (*operator == "eq")
        }
        _ => return None,
    };

    Some(if negations.is_multiple_of(2) { value } else { !value })
}

fn is_preview_flag(word: &str) -> bool {
    PREVIEW_FLAGS.iter().any(|flag| word.ends_with(flag))
}

fn is_about_build(word: &str) -> bool {
    is_preview_flag(word)
        || ["hugo.IsProduction", "hugo.Environment", "getenv", "os.Getenv"].contains(&word)
        || ["Site.Params.", "site.Params.", "Page.Params."].iter().any(|table| word.contains(table))
}

/// Whether a condition only asks how the shortcode is written: whether it is nested, or has named arguments.
fn is_about_usage(condition: &[&str]) -> bool {
    matches!(condition, [word] | ["not", word] if [".Parent", ".IsNamedParams"].contains(&word.trim_start_matches('$')))
}
