//! Finds the invalid bytes of a history file that matter. Others are tolerated, because logs often have a few bytes in a
//! legacy encoding, in text that doesn't affect the result.

use demos::check::linearizability::{Kind, Operation, Outcome};
use demos_editors::jepsen::Log;

/// Returns the first line on which an invalid byte is part of a process, key or value. Such a line is an error, because
/// different values might compare as equal after decoding.
pub(super) fn first_damaged_line(log: &Log<'_>) -> Option<usize> {
    let is_damaged = |text: &str| text.contains(char::REPLACEMENT_CHARACTER);
    let event = |operation: &Operation| {
        let arguments = match operation.kind {
            Kind::Read => Vec::new(),
            Kind::Write(value) => vec![value],
            Kind::CompareAndSwap { from, to } => vec![from, to],
        };
        let names = [log.process(operation.process), log.key(operation.key)];
        if arguments.into_iter().map(|value| log.value(value)).chain(names).any(is_damaged) {
            return Some(operation.invoked);
        }
        operation
            .returned
            .filter(|_| matches!(operation.outcome, Outcome::Saw(value) if is_damaged(log.value(value))))
    };
    log.history().operations().iter().filter_map(event).min().map(|event| log.line(event))
}

/// Formats an error for the first invalid byte on a line, as `line:column: problem; fix`. Returns `None` if the line
/// has no invalid byte.
pub(super) fn error_on_line(input: &str, line: usize) -> Option<String> {
    let column =
        input.replace("\r\n", "\n").split(['\n', '\r']).nth(line - 1)?.find(char::REPLACEMENT_CHARACTER)? + 1;
    Some(format!("{line}:{column}: invalid UTF-8; save the history as UTF-8 text"))
}
