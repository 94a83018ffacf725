//! One call of a JavaScript handler, and the effects that it asks for.

use std::collections::BTreeMap;
use std::rc::Rc;

use demos_engine::sim::NodeId;
use serde::{Deserialize, Serialize};

use super::json::Json;
use super::program::{self, CodeError};
use super::settings::model;

/// The arguments and the result of a handler.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(crate) struct Call {
    node: NodeId,
    handler: &'static str,
    /// The seed of `Math.random`.
    seed: u32,
    state: Json,
    /// The arguments between `state` and `out`, as a JSON array.
    values: String,
    pub(crate) result: Result<Response, CodeError>,
}

#[derive(Debug, PartialEq, Eq, Hash)]
pub(crate) struct Response {
    pub(crate) state: Json,
    /// Whether the handler drew a random number.
    pub(crate) has_drawn: bool,
    pub(crate) effects: Vec<Effect>,
}

/// One call to a method of `out`.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(crate) enum Effect {
    Send(NodeId, Json),
    /// The delays are in milliseconds.
    SetTimer {
        name: Rc<str>,
        min: u32,
        max: u32,
    },
    CancelTimer(String),
    Record(Json),
    /// The event kind that the model passed to `out.mark`.
    Mark(Json),
    Note(String),
    Log(String),
}

/// What the reader's code did in a call.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Trace {
    pub(crate) calls: Vec<FunctionCall>,
    pub(crate) lines: Vec<u32>,
    pub(crate) logs: Vec<String>,
    /// The values that were assigned to each path in the state and then overwritten, as JSON.
    pub(crate) overwritten: BTreeMap<String, Vec<String>>,
}

/// A call that the model made to one of the reader's functions. Values are JSON.
#[derive(Serialize, Deserialize)]
pub(crate) struct FunctionCall {
    name: String,
    pub(crate) arguments: Vec<String>,
    pub(crate) result: Option<String>,
}

impl Call {
    /// Runs a handler, or returns the cached call with the same arguments.
    pub(crate) fn new(
        node: NodeId,
        handler: &'static str,
        seed: u32,
        state: &Json,
        values: &str,
    ) -> Rc<Self> {
        let perform = || {
            let state = state.clone();
            let values = values.to_owned();
            // The result is a placeholder until the call has been evaluated.
            let mut call = Self { node, handler, seed, state, values, result: Err(CodeError::default()) };

            let response = call.evaluate("step");
            let size = call.values.len() + response.as_ref().map_or(0, String::len);
            call.result = response.and_then(|text| {
                Response::parse(&text, &call)
                    .ok_or_else(|| CodeError::new("its result is invalid".to_owned()))
            });
            (call, size)
        };

        // Most calls draw no random number, so their result holds for every seed.
        let key = ("step", model().index, node, handler, state, values);
        let call = program::cached(&key, perform);
        let holds_for_seed =
            call.seed == seed || call.result.as_ref().is_ok_and(|response| !response.has_drawn);
        if holds_for_seed { call } else { program::cached(&(key, seed), perform) }
    }

    fn evaluate(&self, operation: &str) -> Result<String, CodeError> {
        let name = model().name(self.node);
        let seed = self.seed.to_string();
        program::evaluate(
            operation,
            model().index,
            &[name, self.handler, &seed, self.state.as_str(), &self.values],
        )
    }

    /// Repeats the call with tracing.
    pub(crate) fn trace(&self) -> Trace {
        self.evaluate("trace").and_then(|response| program::parse(&response)).unwrap_or_default()
    }

    pub(crate) fn effects(&self) -> &[Effect] {
        self.result.as_ref().map_or(&[], |response| &response.effects)
    }
}

impl Response {
    /// Parses a line with the new state, a line that says whether a random number was drawn, and a line for each effect.
    fn parse(text: &str, call: &Call) -> Option<Self> {
        let mut lines = text.split('\n');
        let state = Json::new(lines.next()?);
        // Sharing an unchanged state saves memory.
        let state = if state == call.state { call.state.clone() } else { state };

        let has_drawn = lines.next()? == "true";
        let effects = lines.filter(|line| !line.is_empty()).map(|line| Effect::parse(line, call.node));
        Some(Self { state, has_drawn, effects: effects.collect::<Option<_>>()? })
    }
}

impl Effect {
    /// Parses an effect of `node`: its kind and its arguments, separated by tabs. Returns `None` if it is invalid.
    fn parse(line: &str, node: NodeId) -> Option<Self> {
        let (kind, rest) = line.split_once('\t')?;
        Some(match kind {
            "send" => {
                let (to, message) = rest.split_once('\t')?;
                // The engine delivers a node's message to itself within the same step, which might then never end.
                Self::Send(model().find(to).filter(|to| *to != node)?, Json::new(message))
            }
            "set" => {
                let mut fields = rest.split('\t');
                let name = unquoted(fields.next()?).into();
                let mut delay = || fields.next()?.parse().ok().filter(|delay| *delay > 0);
                Self::SetTimer { name, min: delay()?, max: delay()? }
            }
            "cancel" => Self::CancelTimer(unquoted(rest)),
            "record" => Self::Record(Json::new(rest)),
            "mark" => Self::Mark(Json::new(rest)),
            "note" => Self::Note(unquoted(rest)),
            "log" => Self::Log(unquoted(rest)),
            _ => return None,
        })
    }
}

/// Parses a JSON string. One with an unpaired surrogate, which Rust can't represent, keeps its escapes.
fn unquoted(text: &str) -> String {
    serde_json::from_str(text).unwrap_or_else(|_| text.trim_matches('"').to_owned())
}
