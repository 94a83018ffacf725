//! `demo linearizable`: checks a Jepsen history.

use std::io::{IsTerminal, Read};
use std::path::Path;

use demos::check::linearizability::{Kind, Operation, Outcome, Value, Verdict, check_within};
use demos::cli::commands::Answer;
use demos_editors::jepsen::{self, Log, Options};

use super::encoding;

/// Checks a file, or standard input for `-`. Gives up on a key after `states_max` states.
///
/// # Errors
/// If the file can't be read or contains an invalid event. The first such event is reported as `file:line:column:
/// problem; fix`.
pub(super) fn check_file(file: &Path, options: &Options, states_max: usize) -> Result<Answer, String> {
    let (name, bytes) = if file == Path::new("-") {
        let mut bytes = Vec::new();
        ("standard input".to_owned(), std::io::stdin().read_to_end(&mut bytes).map(|_| bytes))
    } else {
        (file.display().to_string(), std::fs::read(file))
    };
    let bytes = bytes.map_err(|problem| format!("{name} can't be read: {problem}"))?;

    // A byte order mark selects UTF-16.
    let (input, _, has_invalid_bytes) = encoding_rs::UTF_8.decode(&bytes);
    let invalid_on = |line| encoding::error_on_line(&input, line).filter(|_| has_invalid_bytes);
    let log = jepsen::read(&input, options)
        .map_err(|error| format!("{name}:{}", invalid_on(error.line).unwrap_or_else(|| error.to_string())))?;
    if has_invalid_bytes && let Some(line) = encoding::first_damaged_line(&log) {
        // If the event spans several lines, the invalid byte may not be on the first line.
        let error = invalid_on(line).unwrap_or_else(|| {
            format!("{line}:1: invalid UTF-8 in this event; save the history as UTF-8 text")
        });
        return Err(format!("{name}:{error}"));
    }

    let mut answer = verdict(&name, &log, states_max);
    for note in log.notes() {
        answer.text.push_str(&format!("note: {note}\n"));
    }
    if has_invalid_bytes {
        answer.text.push_str("note: ignored invalid UTF-8 in text that does not affect the verdict\n");
    }
    if log.has_independent_keys() && options.independent_keys.is_none() {
        answer.text.push_str("note: pass `--independent-keys no` if the pairs are plain values\n");
    }
    Ok(answer)
}

fn verdict(name: &str, log: &Log<'_>, states_max: usize) -> Answer {
    let mut progress_line = ProgressLine::default();
    let events = log.history().events();
    let (verdict, states) = check_within(log.history(), states_max, &mut |progress| {
        progress_line.show(&format!(
            "{} states visited, at event {} of {events}",
            progress.configurations, progress.event
        ));
    });
    drop(progress_line);

    match verdict {
        Verdict::Linearizable { .. } => Answer::new("linearizable\n".to_owned()),
        Verdict::Not { smallest_prefix, operation, .. } => {
            let operation = &log.history().operations()[operation];
            let is_nil_read = matches!(operation.outcome, Outcome::Saw(value) if log.value(value) == "nil");
            let note = is_nil_read.then(|| "note: this read returned nil, which Knossos accepts in any state; pass --ignore-nil-reads to do the same".to_owned());
            let mut answer = Answer::new(violation(name, log, smallest_prefix, operation)).with_code(1);
            answer.remark = note;
            answer
        }
        Verdict::Undecided { reached } => {
            let text = format!(
                "undecided: gave up after {states} states, at event {} of {events} (line {} of {name}); raise the limit \
                 with --states\n",
                reached + 1,
                log.line(reached)
            );
            Answer::new(text).with_code(3)
        }
    }
}

/// Formats a report of the shortest prefix of the history that isn't linearizable. The prefix ends with the completion
/// of `operation`.
fn violation(name: &str, log: &Log<'_>, prefix: usize, operation: &Operation) -> String {
    let mut text = format!(
        "not linearizable: no order explains the first {prefix} events, up to line {} of {name}, where the operation \
         invoked on line {} completes:\n",
        log.line(prefix - 1),
        log.line(operation.invoked)
    );
    for event in 0..prefix {
        text.push_str(log.source(event));
        text.push('\n');
    }
    if log.has_independent_keys() {
        text.push_str(&format!("note: the violation is on key {}\n", log.key(operation.key)));
    }
    if let Some(value) = possible_initial_value(log, prefix, operation) {
        let value = log.value(value);
        text.push_str(&format!(
            "note: no earlier operation wrote {value}; if registers start with that value, pass it with --initial\n"
        ));
    }
    text
}

/// The value that `operation` observed, if it could be the register's initial value: no write to the key can have
/// produced it, and no write had succeeded earlier.
fn possible_initial_value(log: &Log<'_>, prefix: usize, operation: &Operation) -> Option<Value> {
    let found = match (operation.kind, operation.outcome) {
        (Kind::Read, Outcome::Saw(value)) | (Kind::CompareAndSwap { from: value, .. }, Outcome::Done) => {
            value
        }
        _ => return None,
    };
    let rules_out = |other: &Operation| match other.kind {
        Kind::Read => false,
        Kind::Write(to) | Kind::CompareAndSwap { to, .. } => {
            let is_earlier = other.outcome == Outcome::Done && other.returned < Some(operation.invoked);
            is_earlier || (to == found && other.outcome != Outcome::Failed)
        }
    };
    let operations = log.history().operations().iter();
    let mut others = operations
        .filter(|other| other.key == operation.key && other.invoked < prefix && *other != operation);
    (!others.any(rules_out)).then_some(found)
}

/// Shows progress on one line of a terminal, and clears that line when dropped.
#[derive(Default)]
struct ProgressLine {
    width: usize,
}

impl ProgressLine {
    fn show(&mut self, text: &str) {
        if std::io::stderr().is_terminal() {
            eprint!("\r{text:0$}", self.width);
            self.width = text.len();
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.width > 0 {
            eprint!("\r{}\r", " ".repeat(self.width));
        }
    }
}
