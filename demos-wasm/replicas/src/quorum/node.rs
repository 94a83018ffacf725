//! Leaderless replicas that store delivery addresses, and clients that read and write them (DeCandia et al., “Dynamo”, 2007).
//!
//! A client sends each request to all three replicas. A read waits for [`Rules::read`] responses, and a write for [`Rules::write`]
//! acknowledgments. In the background, replicas compare Merkle trees to find the writes that they missed (anti-entropy, §4.7).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::RangeInclusive;

use demos_engine::explain;
use demos_engine::sim::{Effects, Event, Fingerprint, NodeId, Process};

/// The three replicas, each of which stores every key.
pub(crate) const OWNERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
/// The fallback node, which replaces an unreachable replica in a sloppy quorum.
pub(crate) const HELPER: NodeId = NodeId(3);

/// The time that a client waits for a quorum before it retries, in milliseconds.
const RETRY_AFTER: RangeInclusive<u64> = 400..=400;
/// The time for which a client collects late responses before background read repair, in milliseconds (§5).
const REPAIR_AFTER: RangeInclusive<u64> = 100..=100;
/// The interval at which a replica compares its Merkle tree with the next replica's, in milliseconds.
const COMPARE_EVERY: RangeInclusive<u64> = 500..=700;

/// The number of keys, one per order. It must be a power of [`BRANCHES`].
const ORDERS: u16 = 1_024;
/// The number of children of each inner node of a Merkle tree.
const BRANCHES: u16 = 4;

/// An order's delivery address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Address {
    /// The initial address of every order.
    Home,
    /// The alternative delivery address.
    Office,
}

impl Address {
    /// Returns the address as a single word.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Home => "home",
            Self::Office => "office",
        }
    }
}

/// Formats the address as the end of the phrase “the order goes …”.
impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(if *self == Self::Home { "home" } else { "to the office" })
    }
}

/// An address with its version. Later versions compare as greater.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Entry {
    /// The entry's version, which consists of a counter, the ID of the writing client, and that client's request
    /// number.
    pub change: (u32, NodeId, u32),
    /// The delivery address.
    pub address: Address,
}

impl Entry {
    /// The initial value.
    pub(crate) const FIRST: Self = Self { change: (0, NodeId(0), 0), address: Address::Home };

    /// Returns the version number that the demo displays. The initial value has version 1.
    pub(super) fn version(self) -> u64 {
        u64::from(self.change.0) + 1
    }

    /// Formats the address and its version, such as `office v2`.
    pub(super) fn label(self) -> String {
        format!("{} v{}", self.address.word(), self.version())
    }
}

/// A range of keys, given as the first order number and the length.
pub(crate) type Part = (u16, u16);

/// A message between nodes. A `u32` field is the client's request number, or 0 for a background repair. A `u16` field
/// is an order number.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    /// Reads an order’s address.
    Get(u32, u16),
    /// The response to a read.
    Got(u32, Entry),
    /// Writes an address. The last field is a hint that names the replica on whose behalf the receiver stores the
    /// write.
    Put(u32, u16, Entry, Option<NodeId>),
    /// Acknowledges a write.
    Stored(u32, u16, Entry),
    /// A step of a Merkle tree comparison, with the number of hashes compared so far and the next hashes to compare.
    Compare(usize, Vec<(Part, u64)>),
    /// The result of a Merkle tree comparison, with the number of hashes compared and the sender's version of each
    /// entry that differs.
    Differ(usize, Vec<(u16, Entry)>),
}

/// A client’s request to read or write an order’s address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Command {
    /// The order number.
    pub order: u16,
    /// The new address, or `None` for a read.
    pub change: Option<Address>,
}

/// The result of a request.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Reply {
    /// The request.
    pub command: Command,
    /// The address read or written.
    pub entry: Entry,
    /// The replicas in the request's quorum.
    pub servers: BTreeSet<NodeId>,
}

/// The quorum settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Rules {
    /// R: the number of responses that a read needs.
    pub read: usize,
    /// W: the number of acknowledgments that a write needs.
    pub write: usize,
    /// Whether read repair is blocking, so that a read writes its result to W replicas before it returns.
    pub repair_first: bool,
    /// Whether quorums are strict, so that only the three replicas count toward them and the fallback node never does.
    pub strict: bool,
}

/// The state that survives a crash.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Disk {
    /// The addresses that have been changed, by order number.
    pub entries: BTreeMap<u16, Entry>,
    /// The keys that the node stores on behalf of other replicas, for hinted handoff.
    pub hints: BTreeSet<(NodeId, u16)>,
    /// The number of requests that this node has made. Only clients use this field.
    pub asked: u32,
}

/// A client’s request in progress.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Operation {
    /// The request.
    pub command: Command,
    found: BTreeMap<NodeId, Entry>,
    /// The entry to write, once the read phase is complete.
    entry: Option<Entry>,
    stored: BTreeSet<NodeId>,
    is_answered: bool,
}

impl Operation {
    /// Returns whether the operation is still collecting its read quorum.
    pub(super) fn is_reading(&self) -> bool {
        self.entry.is_none() && !self.is_answered
    }

    /// Returns the number of replicas that have responded in the current phase.
    pub(super) fn responses(&self) -> usize {
        if self.entry.is_none() { self.found.len() } else { self.stored.len() }
    }
}

/// A replica or a client.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Node {
    /// The quorum settings.
    pub rules: Rules,
    /// Whether the node is a client.
    pub is_customer: bool,
    /// Whether this is the fallback node, [`HELPER`], which owns no keys.
    pub is_helper: bool,
    /// The node's stored state.
    pub disk: Disk,
    /// The number of hashes compared and the number of differences found in this replica's last comparison that found a
    /// difference.
    pub compared: Option<(usize, usize)>,
    /// The request in progress, if this node is a client.
    pub operation: Option<Operation>,
    /// The result of the latest request, if this node is a client and the request has completed.
    pub told: Option<Reply>,
}

impl Node {
    /// Creates a node in its initial state.
    pub(crate) fn new(rules: Rules, is_customer: bool) -> Self {
        Self {
            rules,
            is_customer,
            is_helper: false,
            disk: Disk::default(),
            compared: None,
            operation: None,
            told: None,
        }
    }

    /// Returns the replica's entry for an order, or the initial value if the order has never been written.
    pub(crate) fn entry(&self, order: u16) -> Entry {
        self.disk.entries.get(&order).copied().unwrap_or(Entry::FIRST)
    }

    /// Returns the hash of the entries in a range of keys.
    pub(crate) fn checksum(&self, (from, count): Part) -> u64 {
        Fingerprint::of(&(from, count, self.disk.entries.range(from..from + count).collect::<Vec<_>>()))
    }

    // ---------------------------------------------------------------- clients

    /// Starts an operation in place of any unfinished one. Even a write begins by reading, to learn the current
    /// version.
    fn begin(&mut self, command: Command, out: &mut Effects<Self>) {
        self.disk.asked += 1;
        out.persist(self.disk.clone());

        let abandons_write = self.operation.take().is_some_and(|previous| previous.command.change.is_some());
        self.operation = Some(Operation {
            command,
            found: BTreeMap::new(),
            entry: None,
            stored: BTreeSet::new(),
            is_answered: false,
        });
        self.told = None;

        if abandons_write {
            explain!(out, "abandons an unfinished write");
        }
        match command.change {
            None => {
                explain!(routine, out, "asks all three replicas for the address of order {}", command.order)
            }
            Some(address) => {
                explain!(routine, out, "looks up the current version, to write “{}”", address.word())
            }
        }

        self.send_requests(false, out);
    }

    /// Sends the request to the replicas that haven't responded. After a timeout, a sloppy quorum also includes the
    /// fallback node.
    fn send_requests(&self, is_retry: bool, out: &mut Effects<Self>) {
        let Some(Operation { command: Command { order, .. }, found, entry, stored, .. }) = &self.operation
        else {
            return;
        };

        // `entry` is `None` in the read phase, and holds the entry to write after it.
        let number = self.disk.asked;
        let message = |hint| match entry {
            None => Message::Get(number, *order),
            Some(entry) => Message::Put(number, *order, *entry, hint),
        };

        let has_responded =
            |id: &NodeId| if entry.is_none() { found.contains_key(id) } else { stored.contains(id) };
        let mut missing = OWNERS.into_iter().filter(|id| !has_responded(id));
        for owner in missing.clone() {
            out.send(owner, message(None));
        }

        if is_retry && !self.rules.strict && !has_responded(&HELPER) {
            explain!(out, "times out without a quorum and tries the fallback node");
            // A write's hint names the last of the replicas that haven't responded.
            out.send(HELPER, message(missing.next_back()));
        } else if is_retry {
            explain!(out, "still has no quorum, and retries the replicas that haven’t responded");
        }

        out.set_timer((), RETRY_AFTER);
    }

    /// Records a replica's entry. The response that completes the read quorum starts the write phase, or completes an
    /// operation that needs none.
    fn handle_read_response(&mut self, from: NodeId, entry: Entry, out: &mut Effects<Self>) {
        let Rules { read, repair_first, .. } = self.rules;
        let request_number = self.disk.asked;
        let Some(operation) = &mut self.operation else { return };

        operation.found.insert(from, entry);
        let completes_quorum = operation.is_reading() && operation.found.len() == read;
        if !completes_quorum {
            let remark =
                if operation.is_reading() { "and needs more responses" } else { "too late to count" };
            return explain!(routine, out, "receives {} from {from}, {remark}", entry.label());
        }

        let newest = operation.found.values().copied().max().unwrap_or(entry);
        operation.entry = match operation.command.change {
            Some(address) => {
                explain!(out, "knows the current version, and sends the write to all three replicas");
                Some(Entry { change: (newest.change.0 + 1, out.id(), request_number), address })
            }
            None if repair_first => {
                explain!(out, "has a read quorum and writes the newest version back before returning it");
                Some(newest)
            }
            None => {
                let servers = operation.found.keys().copied().collect();
                self.complete_operation(newest, servers, out);
                return out.set_timer((), REPAIR_AFTER);
            }
        };

        self.send_requests(false, out);
    }

    /// Records a replica's acknowledgment, and completes the operation once it has a write quorum.
    fn handle_acknowledgment(&mut self, from: NodeId, out: &mut Effects<Self>) {
        let Some(Operation { command, found, entry: Some(entry), stored, .. }) = &mut self.operation else {
            return;
        };

        if stored.insert(from) && stored.len() == self.rules.write {
            // A read that wrote its result back still reports its read quorum.
            let servers =
                if command.change.is_some() { stored.clone() } else { found.keys().copied().collect() };
            let entry = *entry;
            self.complete_operation(entry, servers, out);
            self.operation = None;
            out.cancel_timer(());
        }
    }

    /// Reports the result and its quorum, `servers`. The operation stays in place, since read repair needs its
    /// responses.
    fn complete_operation(&mut self, entry: Entry, servers: BTreeSet<NodeId>, out: &mut Effects<Self>) {
        let Some(operation) = &mut self.operation else { return };
        operation.is_answered = true;

        let command = operation.command;
        match command.change {
            None => {
                explain!(out, "reads “{}” as the address of order {}", entry.address.word(), command.order)
            }
            Some(_) => explain!(out, "has a write quorum, so the write of {} succeeds", entry.label()),
        }

        let reply = Reply { command, entry, servers };
        self.told = Some(reply.clone());
        out.reply(reply);
    }

    /// Performs background read repair by sending the newest version to the replicas that returned an older version.
    fn repair(&mut self, out: &mut Effects<Self>) {
        let Some(Operation { command, found, .. }) = self.operation.take() else { return };
        let newest = found.values().copied().max().unwrap_or(Entry::FIRST);
        for (server, _) in found.into_iter().filter(|(_, entry)| *entry < newest) {
            explain!(out, "sends the newer version to {server} (read repair)");
            out.send(server, Message::Put(0, command.order, newest, None));
        }
    }

    // ---------------------------------------------------------------- servers

    /// Stores `entry` if it is newer than the local one, and returns whether it was.
    fn store(&mut self, order: u16, entry: Entry, out: &mut Effects<Self>) -> bool {
        let is_newer = entry > self.entry(order);
        if is_newer {
            self.disk.entries.insert(order, entry);
            out.persist(self.disk.clone());
        }
        is_newer
    }

    /// Sends any hinted writes to the replicas that they were meant for, and starts a Merkle tree comparison with the
    /// next replica. The fallback node skips the comparison.
    fn hand_off_and_compare(&self, out: &mut Effects<Self>) {
        out.set_timer((), COMPARE_EVERY);

        for &(owner, order) in &self.disk.hints {
            explain!(out, "hands off order {order} to {owner}");
            out.send(owner, Message::Put(0, order, self.entry(order), None));
        }

        if out.id() != HELPER {
            explain!(routine, out, "sends its root hash to the next replica");
            let next = OWNERS[(out.id().index() + 1) % OWNERS.len()];
            let all_keys = (0, ORDERS);
            out.send(next, Message::Compare(0, vec![(all_keys, self.checksum(all_keys))]));
        }
    }

    /// Compares the sender's hashes with the local hashes. For each range that differs, replies with the hashes of its
    /// subranges, or with the entry itself if the range is a single key.
    fn compare(&self, from: NodeId, compared: usize, theirs: Vec<(Part, u64)>, out: &mut Effects<Self>) {
        let compared = compared + theirs.len();
        let mut parts = Vec::new();
        let mut entries = Vec::new();
        for ((first, count), _) in theirs.into_iter().filter(|(part, hash)| self.checksum(*part) != *hash) {
            if count == 1 {
                entries.push((first, self.entry(first)));
                continue;
            }

            let size = count / BRANCHES;
            let subranges = (0..BRANCHES).map(|index| (first + index * size, size));
            parts.extend(subranges.map(|part| (part, self.checksum(part))));
        }

        if !parts.is_empty() {
            explain!(routine, out, "finds a mismatch and sends {} hashes from the next level", parts.len());
            out.send(from, Message::Compare(compared, parts));
        }
        if !entries.is_empty() {
            out.send(from, Message::Differ(compared, entries));
        }
    }

    /// Stores the sender's newer entries, and replies with the local entries that are newer than the sender's.
    fn reconcile(
        &mut self,
        from: NodeId,
        compared: usize,
        theirs: Vec<(u16, Entry)>,
        out: &mut Effects<Self>,
    ) {
        self.compared = Some((compared, theirs.len()));

        let mut newer = Vec::new();
        for (order, entry) in theirs {
            if self.store(order, entry, out) {
                explain!(out, "copies {} from {from} after comparing {compared} hashes", entry.label());
            } else if self.entry(order) > entry {
                newer.push((order, self.entry(order)));
            }
        }

        if !newer.is_empty() {
            out.send(from, Message::Differ(compared, newer));
        }
    }
}

impl Process for Node {
    type Message = Message;
    type Timer = ();
    type Command = Command;
    type Reply = Reply;
    type Disk = Disk;
    const TIMERS: &'static [()] = &[()];

    fn disk(&self) -> Disk {
        self.disk.clone()
    }

    fn recover(&self, disk: &Disk) -> Self {
        Self { disk: disk.clone(), is_helper: self.is_helper, ..Self::new(self.rules, self.is_customer) }
    }

    fn step(&mut self, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            // A client starts by reading order 1.
            Event::Start if self.is_customer => self.begin(Command { order: 1, change: None }, out),
            Event::Start => out.set_timer((), COMPARE_EVERY),
            Event::Command(command) => self.begin(command, out),
            Event::Timeout(()) if !self.is_customer => self.hand_off_and_compare(out),
            Event::Timeout(()) => match &self.operation {
                Some(operation) if operation.is_answered => self.repair(out),
                _ => self.send_requests(true, out),
            },
            Event::Receive { from, message } => match message {
                Message::Get(number, order) => {
                    explain!(routine, out, "responds to {from} with {}", self.entry(order).label());
                    out.send(from, Message::Got(number, self.entry(order)));
                }
                Message::Put(number, order, entry, hint) => {
                    if let Some(owner) = hint {
                        explain!(out, "stores order {order} with a hint for {owner}");
                        self.disk.hints.insert((owner, order));
                        out.persist(self.disk.clone());
                    }

                    let is_newer = self.store(order, entry, out);
                    let stored = self.entry(order).label();
                    if !is_newer {
                        explain!(routine, out, "acknowledges {from}’s write but keeps {stored}");
                    } else if number == 0 {
                        explain!(out, "is repaired and now stores {stored}");
                    } else {
                        explain!(routine, out, "stores {stored} and acknowledges it");
                    }
                    out.send(from, Message::Stored(number, order, entry));
                }
                // A repair or handoff has arrived. Any hint for it is dropped, unless the local entry has changed
                // since.
                Message::Stored(0, order, entry) => {
                    if entry == self.entry(order) && self.disk.hints.remove(&(from, order)) {
                        out.persist(self.disk.clone());
                    }
                }
                Message::Got(number, entry) if number == self.disk.asked => {
                    self.handle_read_response(from, entry, out)
                }
                Message::Stored(number, ..) if number == self.disk.asked => {
                    self.handle_acknowledgment(from, out)
                }
                Message::Compare(compared, theirs) => self.compare(from, compared, theirs, out),
                Message::Differ(compared, theirs) => self.reconcile(from, compared, theirs, out),
                Message::Got(..) | Message::Stored(..) => {
                    explain!(routine, out, "ignores {from}’s response to an earlier request");
                }
            },
        }
    }
}
