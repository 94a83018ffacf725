//! Splits a Jepsen history into events. The input can be a sequence of EDN or JSON maps, or lines of text.

use super::Problem;
use super::syntax::{Form, Scanner, integer};

/// The names of the event fields that affect the linearizability check, in the same order as in [`Event`].
const FIELDS: [&str; 5] = ["process", "type", "f", "key", "value"];

/// The raw fields of an operation's invocation or completion.
pub(super) struct Event<'a> {
    pub(super) text: &'a str,
    pub(super) offset: usize,
    pub(super) process: Form<'a>,
    /// The event's `:type` field, such as `:invoke` or `:ok`.
    pub(super) stage: Form<'a>,
    pub(super) function: Option<Form<'a>>,
    pub(super) key: Option<Form<'a>>,
    pub(super) value: Option<Form<'a>>,
}

/// The client events in a history, with counts of the entries that were skipped.
#[derive(Default)]
pub(super) struct Events<'a> {
    pub(super) list: Vec<Event<'a>>,
    /// The number of entries from the nemesis, the process that injects faults.
    pub(super) nemesis: usize,
    /// The number of log messages and continuation lines of errors.
    pub(super) other_lines: usize,
}

impl<'a> Events<'a> {
    /// Detects the input format and parses all events.
    pub(super) fn read(input: &'a str) -> Result<Self, Problem> {
        let start = input.len() - input.trim_start_matches('\u{feff}').len();
        let mut scanner = Scanner { input, offset: start, is_json: false };
        let mut events = Self::default();

        // Look past an opening bracket. A map, a `#` tag or an empty history means EDN or JSON.
        if matches!(scanner.peek(), Some(b'[' | b'(')) {
            scanner.offset += 1;
        }
        if matches!(scanner.peek(), None | Some(b'{' | b'#' | b']' | b')')) {
            // A quotation mark after the first map's opening brace indicates JSON.
            scanner.offset = (scanner.offset + 1).min(input.len());
            let is_json = scanner.peek() == Some(b'"');
            events.read_maps(Scanner { input, offset: start, is_json })?;
        } else {
            events.read_lines(input, start)?;
        }
        Ok(events)
    }

    /// Reads events in the form of EDN or JSON maps, which may be wrapped in one vector or list.
    fn read_maps(&mut self, mut scanner: Scanner<'a>) -> Result<(), Problem> {
        let mut opening = None;
        if matches!(scanner.peek(), Some(b'[' | b'(')) {
            opening = Some(scanner.offset);
            scanner.offset += 1;
        }

        while let Some(form) = scanner.next_form()? {
            self.add_map(form)?;
        }
        if let Some(opening) = opening {
            scanner.close(opening)?;
        }

        if scanner.peek().is_some() {
            let message = "unexpected text after the end of the history; check the brackets".to_owned();
            return Err(Problem { offset: scanner.offset, message });
        }
        Ok(())
    }

    /// Adds the event that one map describes, or only counts it if it comes from the nemesis.
    fn add_map(&mut self, form: Form<'a>) -> Result<(), Problem> {
        let text = form.text;
        let offset = form.offset;
        let problem = |message: &str| Problem { offset, message: message.to_owned() };
        let entries = form.into_entries().ok_or_else(|| {
            problem(
                "expected an event such as {:process 0, :type :invoke, :f :write, :value 1}, in EDN or JSON",
            )
        })?;

        let [_, _, _, key_and_value @ ..] = &FIELDS;
        let mut entries = entries.into_iter();
        let mut fields = [const { None }; FIELDS.len()];
        while let (Some(name), Some(value)) = (entries.next(), entries.next()) {
            if let Some(index) = FIELDS.iter().position(|field| *field == name.name()) {
                if fields[index].replace(value).is_some() {
                    return Err(name.problem(format!("duplicate field `{}`", name.name())));
                }
            } else if let Some(field) = key_and_value.iter().find(|field| is_misspelled(name.name(), field)) {
                // Jepsen tests may add custom fields, but ignoring a misspelled `key` or `value` would produce a wrong
                // verdict.
                return Err(name.problem(format!("unknown field `{}`; did you mean `{field}`?", name.name())));
            }
        }

        let [process, stage, function, key, value] = fields;
        let process = process.ok_or_else(|| problem("missing field `process`"))?;
        let stage = stage.ok_or_else(|| problem("missing field `type`"))?;

        if process.name() == "nemesis" {
            self.nemesis += 1;
        } else {
            self.list.push(Event { text, offset, process, stage, function, key, value });
        }
        Ok(())
    }

    /// Reads events in the line-based format of Jepsen's `history.txt` and log files. If any event has a log prefix,
    /// all must have one. Other text is allowed only in a log, in a `;` comment, or as the continuation of an error
    /// message.
    fn read_lines(&mut self, input: &'a str, start: usize) -> Result<(), Problem> {
        let lines = || input[start..].split(['\n', '\r']);
        let is_log = lines().any(|line| process_column(line).is_some_and(|at| has_prefix(line, at)));

        let mut next = start;
        let mut is_in_error = false;
        for line in lines() {
            let offset = next;
            next += line.len() + 1;
            let problem = |message: &str| Err(Problem { offset, message: message.to_owned() });

            match process_column(line) {
                Some(at) if is_log && !has_prefix(line, at) => {
                    return problem(
                        "this event lacks the log prefix that others have; use history.edn instead",
                    );
                }
                Some(at) => {
                    // The scanner stops at the end of the line, but its offsets refer to the whole input.
                    let line_end = offset + line.len();
                    let scanner = Scanner { input: &input[..line_end], offset: offset + at, is_json: false };
                    is_in_error = self.add_line(line, offset, scanner)?;
                }
                None if line.trim().is_empty() || line.trim_start().starts_with(';') => {}
                None if (is_log || is_in_error) && !resembles_event(line) => self.other_lines += 1,
                None => {
                    return problem(
                        "expected a process, a type (:invoke, :ok, :fail or :info), an operation and a value, \
                         such as `0 :invoke :write 1`",
                    );
                }
            }
        }
        Ok(())
    }

    /// Parses one line as an event. Returns whether the line ends in free text, such as an error message, that may
    /// continue on the next line.
    fn add_line(&mut self, text: &'a str, offset: usize, mut scanner: Scanner<'a>) -> Result<bool, Problem> {
        let (Some(process), Some(stage)) = (scanner.next_form()?, scanner.next_form()?) else {
            return Err(Problem { offset, message: "expected a process and a type".to_owned() });
        };
        if process.name() == "nemesis" {
            self.nemesis += 1;
            return Ok(true);
        }

        let function = scanner.next_form()?;
        let mut key = None;
        let mut value = None;
        // After `:fail` and `:info`, the value and the error don't affect the verdict and may not be valid EDN.
        if matches!(stage.name(), "invoke" | "ok") {
            value = scanner.next_form()?;
            // If one more value follows, the first one was the key.
            let last = scanner.input[scanner.offset..].trim();
            if last == "nil" || integer(last).is_some() {
                key = std::mem::replace(&mut value, scanner.next_form()?);
            }
        }

        // A completion may end in free text, unless that text contains another event. An invocation may not.
        let has_rest = scanner.peek().is_some_and(|byte| byte != b']');
        let rest = &scanner.input[scanner.offset..];
        if has_rest && (stage.name() == "invoke" || process_column(rest).is_some()) {
            let message = "unexpected text after the value; write one event per line".to_owned();
            return Err(Problem { offset: scanner.offset, message });
        }

        let may_continue = has_rest && stage.name() != "ok";
        self.list.push(Event { text, offset, process, stage, function, key, value });
        Ok(may_continue)
    }
}

/// Returns the byte offset of the process column, or `None` if the line doesn't contain an event.
fn process_column(line: &str) -> Option<usize> {
    let mut offset = 0;
    let mut previous = None;

    // The process is the word before the event's type.
    for word in line.split([' ', '\t', '[']) {
        if let Some((at, process)) = previous
            && matches!(word, ":invoke" | ":ok" | ":fail" | ":info" | ":mismatch")
        {
            // Without a log prefix, a process can have any name. But `:type :ok` is part of a map.
            let is_in_map = process == ":type" || line.starts_with('{');
            let is_unprefixed_name = at == 0 && !is_in_map;
            if is_unprefixed_name || is_integer(process) || process == ":nemesis" {
                return Some(at);
            }
        }

        if !word.is_empty() {
            previous = Some((offset, word));
        }
        offset += word.len() + 1;
    }
    None
}

/// Whether a log prefix precedes the process column, which starts at the offset `at`.
fn has_prefix(line: &str, at: usize) -> bool {
    !line[..at].trim_matches([' ', '\t', '[']).is_empty()
}

/// Returns whether an unrecognized line looks like a malformed event, which must be reported instead of skipped.
fn resembles_event(line: &str) -> bool {
    let words: Vec<&str> = line.split_ascii_whitespace().collect();
    words.windows(3).any(|three| is_integer(three[0]) && matches!(three[2], ":read" | ":write" | ":cas"))
}

fn is_integer(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether `name` differs from `field` only in letter order or case.
fn is_misspelled(name: &str, field: &str) -> bool {
    name.len() == field.len()
        && field.bytes().all(|wanted| name.bytes().any(|byte| byte.to_ascii_lowercase() == wanted))
}
