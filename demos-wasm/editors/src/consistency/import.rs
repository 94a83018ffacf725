//! Converts a Jepsen history into a history that the demo can draw, or reports the line that prevents the conversion.

use super::history::{CLIENTS_MAX, History, ITEMS_MAX, LENGTH, OPERATIONS_MAX, Operation};
use crate::jepsen::{self, Log, Options};
use demos_engine::check::linearizability::{self as recorded, Kind, Outcome, Value};

/// The maximum length of a client's or key's name, in characters.
const NAME_MAX: usize = 40;

/// Reads a history in any format that [`jepsen`] supports, and returns it with notes on assumptions and omitted
/// operations.
///
/// Failed operations are left out, because they had no effect. A write with an unknown outcome is kept if a read
/// returned its value. Otherwise it may never have happened, so it is left out too.
///
/// # Errors
/// Reports the first line that can't be parsed or drawn, with the reason and a suggested fix.
pub(super) fn import_with_notes(input: &str) -> Result<(History, Vec<String>), String> {
    let log = jepsen::read(input, &Options::default())
        .map_err(|error| format!("line {}: {}", error.line, error.message))?;
    let all = log.history().operations();

    let mut was_read = Vec::new();
    for operation in all {
        if let Outcome::Saw(value) = operation.outcome
            && was_read.len() <= OPERATIONS_MAX
        {
            was_read.push((operation.key, value));
        }
    }

    let is_relevant = |operation: &&recorded::Operation| match (operation.kind, operation.outcome) {
        (_, Outcome::Failed) | (Kind::Read, Outcome::Unknown) => false,
        (Kind::Write(value), Outcome::Unknown) => was_read.contains(&(operation.key, value)),
        _ => true,
    };
    let kept: Vec<&recorded::Operation> = all.iter().filter(is_relevant).collect();
    if kept.is_empty() {
        return Err("no operation in this history succeeded".to_owned());
    }

    if let Some(problem) = impossible_read(&log) {
        return Err(problem);
    }

    let history = convert(&log, &kept).map_err(|(event, reason)| {
        format!(
            "line {}: {reason}. Remove that operation to check the rest here. The command-line checker, `demo linearizable`, has no such limit",
            log.line(event)
        )
    })?;

    let mut notes = log.notes().to_vec();
    match all.len() - kept.len() {
        0 => {}
        1 => notes.push("left out 1 operation that failed or had no visible effect".to_owned()),
        count => notes.push(format!("left out {count} operations that failed or had no visible effect")),
    }
    Ok((history, notes))
}

/// Describes the first read of a value that was never stored. Such a history can't be drawn, but its verdict is known.
fn impossible_read(log: &Log<'_>) -> Option<String> {
    let all = log.history().operations();
    // A longer history, or one with compare-and-set, is refused for that reason.
    let reads =
        all.iter().filter(|operation| matches!(operation.outcome, Outcome::Saw(_))).take(OPERATIONS_MAX);
    if all.iter().any(|operation| !matches!(operation.kind, Kind::Read | Kind::Write(_))) {
        return None;
    }

    for read in reads {
        let Outcome::Saw(value) = read.outcome else { continue };
        let mut writes = all.iter().filter(|write| write.key == read.key && write.kind == Kind::Write(value));
        if value == Value::INITIAL || writes.clone().any(|write| write.outcome != Outcome::Failed) {
            continue;
        }

        let (cause, advice) = match writes.next() {
            Some(write) => (
                format!("but the write of that value on line {} failed", log.line(write.invoked)),
                "If the write may have taken effect, mark it `:info` instead of `:fail`",
            ),
            None => ("which no client wrote".to_owned(), "If the log is incomplete, add that write"),
        };
        let (line, value) = (log.line(read.returned.unwrap_or(read.invoked)), log.value(value));
        return Some(format!(
            "line {line}: a read returns {value}, {cause}. No consistency model allows that. {advice}"
        ));
    }
    None
}

/// Converts the operations in `kept` to a history. On failure, returns the index of the event that can't be drawn, and
/// the reason.
fn convert(log: &Log<'_>, kept: &[&recorded::Operation]) -> Result<History, (usize, String)> {
    if let Some(extra) = kept.get(OPERATIONS_MAX) {
        let reason = format!(
            "the demo draws at most {OPERATIONS_MAX} operations, and this history has {}",
            kept.len()
        );
        return Err((extra.invoked, reason));
    }

    // Only the order of events matters, so space them evenly. An operation with an unknown outcome ends after all other
    // events.
    let events = || kept.iter().flat_map(|operation| [Some(operation.invoked), operation.returned]).flatten();
    let time = |event: usize| events().filter(|other| *other < event).fold(1, |time, _| time + LENGTH);

    let mut history = History { clients: Vec::new(), items: Vec::new(), operations: Vec::new() };
    for operation in kept {
        let refuse = |reason: String| (operation.invoked, reason);
        let (is_write, value) = match (operation.kind, operation.outcome) {
            (Kind::Write(value), _) => (true, value),
            (Kind::Read, Outcome::Saw(value)) => (false, value),
            _ => return Err(refuse("the demo draws reads and writes, but not compare-and-set".to_owned())),
        };
        let number = log.value(value).parse().ok();
        if number.is_none() && (is_write || value != Value::INITIAL) {
            let event = operation.returned.filter(|_| !is_write).unwrap_or(operation.invoked);
            return Err((event, format!("the demo draws only values from 0 to {}", u32::MAX)));
        }

        history.operations.push(Operation {
            client: index(&mut history.clients, log.process(operation.process), CLIENTS_MAX, "clients")
                .map_err(refuse)?,
            item: index(&mut history.items, log.key(operation.key), ITEMS_MAX, "keys").map_err(refuse)?,
            is_write,
            value: number,
            from: time(operation.invoked),
            to: time(operation.returned.unwrap_or(usize::MAX)),
        });
    }

    simplify(&mut history.clients);
    simplify(&mut history.items);
    match history.first_flaw() {
        Some((index, reason)) => Err((kept[index].invoked, reason)),
        None => Ok(history),
    }
}

/// Returns the index of `name` in `names`, appending it if it is new. Fails if the list is full or the name is too
/// long.
fn index(names: &mut Vec<String>, name: &str, limit: usize, what: &str) -> Result<usize, String> {
    if let Some(index) = names.iter().position(|known| known == name) {
        return Ok(index);
    }
    if names.len() == limit {
        return Err(format!("the demo draws at most {limit} {what}"));
    }
    if name.trim_matches('"').chars().count() > NAME_MAX {
        return Err(format!("the demo draws names of at most {NAME_MAX} characters"));
    }
    names.push(name.to_owned());
    Ok(names.len() - 1)
}

/// Simplifies names for display by removing EDN's quotes and colons and renaming `nil` to `x`. A name is left unchanged
/// if the result would be empty or a duplicate.
fn simplify(names: &mut [String]) {
    for index in 0..names.len() {
        let plain =
            if names[index] == "nil" { "x" } else { names[index].trim_matches(['"', ':']) }.to_owned();
        if !plain.is_empty() && !names.contains(&plain) {
            names[index] = plain;
        }
    }
}
