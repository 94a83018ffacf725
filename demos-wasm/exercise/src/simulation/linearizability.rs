//! Passes the calls and returns that clients record to the engine's linearizability checker.

use demos_engine::check::linearizability::{self, History, Key, Kind, Outcome, Value, Verdict};
use demos_engine::sim::Fingerprint;
use serde_json::Value as Data;

use crate::model::citation::cite;
use crate::model::json::Json;
use crate::model::program::CodeError;
use crate::model::summary::plain;

/// The search budget after which the checker gives up on a key. The verdict is then unknown.
pub(crate) const CONFIGURATIONS_MAX: usize = 100_000;

/// The operations on a key-value store in one run.
#[derive(Clone, Default, Hash)]
pub(crate) struct Operations {
    pub(crate) history: History,
    /// For each operation of `history`, the record of its call, and the index and content of the record of its return.
    records: Vec<(Json, Option<(usize, Json)>)>,
    /// For each operation, the index of its call in the run's history.
    pub(crate) calls: Vec<usize>,
    /// For each operation, the hash of its client and sequence number.
    ids: Vec<u64>,
    /// Whether the last check gave up. A later one can still decide, because it covers the earlier operations too.
    pub(super) is_undecided: bool,
    /// The operation whose result made the history non-linearizable.
    pub(crate) culprit: Option<usize>,
}

impl Operations {
    /// Adds the record at this index of the run's history. Returns a description if it makes the history non-linearizable.
    pub(crate) fn observe(&mut self, index: usize, record: &Json) -> Result<Option<String>, CodeError> {
        let data = record.value();
        let id = Fingerprint::of(&(data["client"].to_string(), data["seq"].to_string()));
        let invalid = |problem| CodeError::invalid_model(&format!("the record {record} {problem}"));

        match data["type"].as_str().unwrap_or_default() {
            "call" => {
                let kind = match data["op"].as_str().unwrap_or_default() {
                    "get" => Kind::Read,
                    "put" => Kind::Write(value(&data["value"])),
                    "cas" => {
                        Kind::CompareAndSwap { from: value(&data["expected"]), to: value(&data["value"]) }
                    }
                    _ => return Err(invalid(r#"needs the op "get", "put" or "cas""#)),
                };

                self.history.invoke(value(&data["client"]).0, Key(value(&data["key"]).0), kind);
                self.records.push((record.clone(), None));
                self.calls.push(index);
                self.ids.push(id);
                Ok(None)
            }
            "return" => {
                let number = self.ids.iter().rposition(|known| *known == id);
                let number = number.ok_or_else(|| invalid("has no call with the same client and seq"))?;

                let (_, returned) = &mut self.records[number];
                returned.get_or_insert((index, record.clone()));
                self.complete(number, &data["value"]);
                Ok(self.culprit.map(|culprit| self.explain(culprit)))
            }
            _ => Ok(None),
        }
    }

    /// Records an operation's result, and checks whether some order of the operations explains it.
    fn complete(&mut self, number: usize, result: &Data) {
        let kind = self.history.operations()[number].kind;
        let outcome = match kind {
            Kind::Read => Outcome::Saw(value(result)),
            Kind::CompareAndSwap { .. } if *result != true => Outcome::Mismatch,
            Kind::Write(_) | Kind::CompareAndSwap { .. } => Outcome::Done,
        };
        self.history.complete(number, outcome);

        // A write can always be ordered last.
        if !matches!(kind, Kind::Write(_)) {
            let (verdict, _) = linearizability::check_within(&self.history, CONFIGURATIONS_MAX, &mut |_| {});
            self.is_undecided = matches!(verdict, Verdict::Undecided { .. });
            self.culprit = if matches!(verdict, Verdict::Not { .. }) { Some(number) } else { None };
        }
    }

    /// Describes a violation: the operation, and the last one on its key that returned before it began.
    fn explain(&self, number: usize) -> String {
        let operations = self.history.operations();
        let operation = &operations[number];
        let earlier = (0..number).filter(|other| {
            let other = &operations[*other];
            other.key == operation.key && other.returned.is_some_and(|event| event < operation.invoked)
        });

        let result = self.describe(number);
        match earlier.max_by_key(|other| operations[*other].returned) {
            Some(earlier) => format!(
                "{}, and in an operation that begins later, {result}; no order of the operations explains that",
                self.describe(earlier)
            ),
            None => format!("{result}, and no order of the operations explains that"),
        }
    }

    /// Describes a finished operation, such as “Ann reads x=1”.
    fn describe(&self, number: usize) -> String {
        let (call, Some((index, returned))) = &self.records[number] else { return String::new() };
        let call = call.value();
        let result = returned.value()["value"].take();
        let [client, key, written, expected] =
            ["client", "key", "value", "expected"].map(|name| plain(&call[name]));

        let action = match self.history.operations()[number].kind {
            Kind::Read if result.is_null() => format!("finds {key} unset"),
            Kind::Read => format!("reads {key}={}", plain(&result)),
            Kind::Write(_) => format!("finishes writing {key}={written}"),
            Kind::CompareAndSwap { .. } if result == true => {
                format!("swaps {key} from {expected} to {written}")
            }
            Kind::CompareAndSwap { .. } if result == false => {
                format!("fails to swap {key} from {expected} to {written}")
            }
            Kind::CompareAndSwap { .. } => {
                // A client records a missing value as `null`.
                let reply = if result.is_null() { "null or no value".to_owned() } else { result.to_string() };
                format!(
                    "gets {reply}, instead of true or false, for swapping {key} from {expected} to {written}"
                )
            }
        };
        format!("{client} {}", cite(*index, &action))
    }
}

/// Hashes JSON to a number that is equal for equal values. `null` stands for an unset key.
fn value(data: &Data) -> Value {
    if data.is_null() {
        return Value::INITIAL;
    }

    let mut data = data.clone();
    data.sort_all_objects();
    // Setting the lowest bit keeps the hash distinct from `Value::INITIAL`, which is 0.
    Value(u32::try_from(Fingerprint::of(&data.to_string()) >> 32).unwrap_or(0) | 1)
}
