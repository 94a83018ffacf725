//! What clients saw: reads and writes, each with the time of its call and of its answer.
//!
//! What always holds, and what everything else here rests on: a client has one call at a time; every write to an item has a
//! value of its own, so that it is clear which write a read has seen; and a read returns what somebody writes, or nothing.

use std::fmt;

pub use super::import::import;

/// Calls that a history may have. A set of them fits into 32 bits.
pub const OPERATIONS_MAX: usize = 30;
/// Clients that a history may have.
pub const CLIENTS_MAX: usize = 5;
/// Items that clients may read and write.
pub const ITEMS_MAX: usize = 3;
/// How long a call takes that a reader adds, in the drawing's steps.
pub const LENGTH: u16 = 7;
/// The latest end of a call.
pub const TIME_MAX: u16 = 999;

/// One call of one client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Operation {
    /// Place of the client in [`History::clients`].
    pub client: usize,
    /// Place of the item in [`History::items`].
    pub item: usize,
    /// Whether it writes.
    pub is_write: bool,
    /// What it writes, or has read; none where nobody had written yet.
    pub value: Option<u32>,
    /// When it was called.
    pub from: u16,
    /// When it was answered, later than that.
    pub to: u16,
}

/// A history. See the module for what always holds.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct History {
    /// Who calls.
    pub clients: Vec<String>,
    /// What is read and written.
    pub items: Vec<String>,
    /// The calls, in no particular order.
    pub operations: Vec<Operation>,
}

impl Default for History {
    /// The shop's, in which nothing has happened.
    fn default() -> Self {
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
        Self {
            clients: names(&["payment", "cart", "stock"]),
            items: names(&["paid", "order"]),
            operations: Vec::new(),
        }
    }
}

impl History {
    /// A short label for an operation, such as `write paid = 1` or `read paid = nil`.
    pub fn label(&self, operation: &Operation) -> String {
        let verb = if operation.is_write { "write" } else { "read" };
        format!("{verb} {} = {}", self.items[operation.item], value_text(operation.value))
    }

    /// A clause that describes an operation, such as `cart reads paid = nil`.
    pub fn told(&self, place: usize) -> String {
        let Operation { client, item, is_write, value, .. } = self.operations[place];
        let verb = if is_write { "writes" } else { "reads" };
        format!("{} {verb} {} = {}", client_text(&self.clients[client]), self.items[item], value_text(value))
    }

    /// The write that a read has seen; none where it saw nothing.
    pub fn seen(&self, read: &Operation) -> Option<usize> {
        let is_it = |one: &Operation| one.is_write && (one.item, one.value) == (read.item, read.value);
        self.operations.iter().position(is_it).filter(|_| !read.is_write)
    }

    /// A value that nobody has written to an item yet.
    pub fn fresh(&self, item: usize) -> u32 {
        let written = self.operations.iter().filter(|one| one.is_write && one.item == item);
        written.filter_map(|one| one.value).max().unwrap_or(0).saturating_add(1)
    }

    /// The beginning nearest to `at` from which a call of this length fits between the others of its client; `but` doesn't count.
    pub fn room(&self, client: usize, length: u16, at: u16, but: Option<usize>) -> Option<u16> {
        let fits = |from: &u16| {
            let others = self.operations.iter().enumerate().filter(|(place, _)| Some(*place) != but);
            let mut own = others.filter(|(_, other)| other.client == client);
            own.all(|(_, other)| other.to < *from || from.saturating_add(length) < other.from)
        };
        (0..=TIME_MAX - length).filter(fits).min_by_key(|from| from.abs_diff(at))
    }

    /// Takes a call out; what had read its value has read nothing then.
    pub fn remove(&mut self, place: usize) {
        let gone = self.operations.remove(place);
        for one in &mut self.operations {
            if gone.is_write && !one.is_write && (one.item, one.value) == (gone.item, gone.value) {
                one.value = None;
            }
        }
    }

    /// Describes the first violation of the rules in the [module documentation](self), if there is one.
    pub fn flaw(&self) -> Option<String> {
        if self.clients.len() > CLIENTS_MAX
            || self.items.len() > ITEMS_MAX
            || self.operations.len() > OPERATIONS_MAX
        {
            return Some(format!(
                "the demo draws at most {CLIENTS_MAX} clients, {ITEMS_MAX} keys and {OPERATIONS_MAX} operations"
            ));
        }
        self.first_flaw().map(|(_, reason)| reason)
    }

    /// The index of the first invalid operation, and what is wrong with it.
    pub(super) fn first_flaw(&self) -> Option<(usize, String)> {
        self.operations.iter().enumerate().find_map(|(index, one)| {
            let mut earlier = self.operations[..index].iter();
            let repeats =
                |other: &Operation| other.is_write && (other.item, other.value) == (one.item, one.value);
            let overlaps = |other: &Operation| {
                other.client == one.client && other.from <= one.to && one.from <= other.to
            };
            let (client, key) = (self.clients.get(one.client), self.items.get(one.item));
            let (Some(client), Some(key), true) = (client, key, one.from < one.to && one.to <= TIME_MAX)
            else {
                return Some((index, format!("operation {} has an invalid client, key or time", index + 1)));
            };
            let value = one.value.unwrap_or_default();
            let reason = if one.is_write && (one.value.is_none() || earlier.clone().any(repeats)) {
                format!(
                    "{value} is written to {key} twice, and the demo needs a distinct value for each write"
                )
            } else if !one.is_write && one.value.is_some() && self.seen(one).is_none() {
                format!("a read of {key} returns {value}, which no client wrote")
            } else if earlier.any(overlaps) {
                format!("client {client} has two operations in progress at once")
            } else {
                return None;
            };
            Some((index, reason))
        })
    }
}

/// For a link: calls as `0w0.1.0.7` (client, write or read, item, value, from, to), with `-` between them; `n` for no value.
impl fmt::Display for History {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, one) in self.operations.iter().enumerate() {
            let (dash, kind) = (if place == 0 { "" } else { "-" }, if one.is_write { 'w' } else { 'r' });
            write!(formatter, "{dash}{}{kind}{}.", one.client, one.item)?;
            match one.value {
                Some(value) => write!(formatter, "{value}")?,
                None => formatter.write_str("n")?,
            }
            write!(formatter, ".{}.{}", one.from, one.to)?;
        }
        Ok(())
    }
}

/// Reads what [`History`] writes; none where it isn't one, or has a [flaw](History::flaw).
pub fn parse(text: &str, clients: Vec<String>, items: Vec<String>) -> Option<History> {
    let mut history = History { clients, items, operations: Vec::new() };
    for call in text.split('-').filter(|call| !call.is_empty()) {
        let mut parts = call.split('.');
        let (who, value, from, to) = (parts.next()?, parts.next()?, parts.next()?, parts.next()?);
        let is_write = who.contains('w');
        let (client, item) = who.split_once(if is_write { 'w' } else { 'r' })?;
        history.operations.push(Operation {
            client: client.parse().ok()?,
            item: item.parse().ok()?,
            is_write,
            value: if value == "n" { None } else { Some(value.parse().ok()?) },
            from: from.parse().ok()?,
            to: to.parse().ok()?,
        });
    }
    history.flaw().is_none().then_some(history)
}

/// Encodes names for a link, separated by commas. A byte other than a letter, a digit or `-` becomes `.` and two hex digits.
pub(super) fn encode_names(names: &[String]) -> String {
    let encode = |byte: u8| match byte.is_ascii_alphanumeric() || byte == b'-' {
        true => char::from(byte).to_string(),
        false => format!(".{byte:02x}"),
    };
    names.iter().map(|name| name.bytes().map(encode).collect()).collect::<Vec<String>>().join(",")
}

/// Reverses [`encode_names`].
pub(super) fn decode_names(text: &str) -> Option<Vec<String>> {
    let decode = |name: &str| {
        let mut pieces = name.split('.');
        let mut bytes = pieces.next()?.as_bytes().to_vec();
        for piece in pieces {
            let (hex, plain) = piece.split_at_checked(2)?;
            bytes.push(u8::from_str_radix(hex, 16).ok()?);
            bytes.extend(plain.bytes());
        }
        String::from_utf8(bytes).ok()
    };
    text.split(',').map(decode).collect()
}

/// A value as readers see it.
pub(super) fn value_text(value: Option<u32>) -> String {
    value.map_or_else(|| "nil".to_owned(), |value| value.to_string())
}

/// A client as readers see it. Jepsen's processes are bare numbers.
pub(super) fn client_text(name: &str) -> String {
    if name.starts_with(|letter: char| letter.is_ascii_digit()) {
        format!("client {name}")
    } else {
        name.to_owned()
    }
}
