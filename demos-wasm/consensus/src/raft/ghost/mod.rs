//! Checks the five safety properties in figure 3 of the Raft paper, as well as quorum overlap and linearizability.
//!
//! With snapshots, two logs are compared over the range in which both still have entries. A server's state is compared
//! with a reference store to which all committed entries are applied. With membership changes, each server's quorums
//! are determined by that server's configuration.

pub(super) mod invariants;
pub(super) mod liveness;

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use super::node::configuration::{Configuration, Servers};
use super::node::log::{Entry, Log, LogIndex, Payload, Term};
use super::node::server::Server;
use super::node::store::Store;
use super::node::{Command, Member, Reply};
use demos_engine::check::just_in_time::{Verdict, verdict_on};
use demos_engine::check::linearizability::{History, Key, Outcome};
use demos_engine::sim::{Change, Fingerprint, NodeId, World};

/// A safety property.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Property {
    /// At most one leader can be elected in a term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries in its log; it only appends (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, they are identical up to it (§5.3).
    LogMatching,
    /// An entry committed in a term is in the logs of the leaders of all later terms (§5.4).
    LeaderCompleteness,
    /// No two servers apply different entries at one index (§5.4.3).
    StateMachineSafety,
    /// Any two quorums have a server in common (§6).
    QuorumsOverlap,
    /// The responses to clients could have come from a single copy of the data (dissertation §6.3, §6.4).
    Linearizability,
}

/// A violation of a property.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Violation {
    /// A violation of [`Property::ElectionSafety`].
    TwoLeaders {
        /// The term with two leaders.
        term: Term,
        /// The server that was elected first.
        first: NodeId,
        /// The server that was elected second. It can be the same server, if that server lost its record of the first
        /// election.
        second: NodeId,
    },
    /// A violation of [`Property::LeaderAppendOnly`].
    Overwritten {
        /// The leader that changed its own log.
        leader: NodeId,
    },
    /// A violation of [`Property::LogMatching`].
    Mismatch {
        /// One of the two servers whose logs differ.
        one: NodeId,
        /// The other server.
        other: NodeId,
        /// The first index at which the logs differ, although they match at a later index.
        index: LogIndex,
    },
    /// A violation of [`Property::LeaderCompleteness`].
    Incomplete {
        /// The leader.
        leader: NodeId,
        /// The index of a committed entry that the leader lacks.
        index: LogIndex,
    },
    /// A violation of [`Property::StateMachineSafety`].
    Different {
        /// The server that applied a different entry than an earlier server did, or whose state doesn't match the
        /// committed entries.
        server: NodeId,
        /// The index at which the server diverged.
        index: LogIndex,
    },
    /// A violation of [`Property::QuorumsOverlap`].
    Apart {
        /// One of two servers that can each win an election or commit entries, using disjoint quorums.
        one: NodeId,
        /// The other of the two servers whose quorums are disjoint.
        other: NodeId,
    },
    /// A violation of [`Property::Linearizability`].
    Unexplained {
        /// The index in the history of the operation whose response cannot be linearized.
        operation: usize,
    },
}

impl Violation {
    /// The violated property.
    pub fn property(self) -> Property {
        match self {
            Self::TwoLeaders { .. } => Property::ElectionSafety,
            Self::Overwritten { .. } => Property::LeaderAppendOnly,
            Self::Mismatch { .. } => Property::LogMatching,
            Self::Incomplete { .. } => Property::LeaderCompleteness,
            Self::Different { .. } => Property::StateMachineSafety,
            Self::Apart { .. } => Property::QuorumsOverlap,
            Self::Unexplained { .. } => Property::Linearizability,
        }
    }
}

/// A committed entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Committed {
    /// The entry that was first committed at this index.
    pub entry: Entry,
    /// The term of the server that committed the entry.
    pub term: Term,
    /// A fingerprint of the state after applying this entry and all earlier ones.
    state: u64,
}

/// An operation that has not completed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct PendingOperation {
    at: NodeId,
    /// The request's serial number, or its log index if a server accepted it from a local client.
    ticket: u32,
    operation: usize,
}

/// A record of a won election.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Elected {
    /// The term of the election.
    pub term: Term,
    /// The elected server.
    pub id: NodeId,
    /// The server's log when it was elected. The log must contain every entry committed in earlier terms, even if the
    /// server crashes immediately afterward.
    log: Log,
}

/// The entries that the last step removed from a log. They are used only for drawing, so they are excluded from the
/// state's hash.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Erased {
    /// The server whose log was truncated.
    pub server: Option<NodeId>,
    /// The index of the first removed entry.
    pub first: LogIndex,
    /// The removed entries, through the end of the old log.
    pub entries: Vec<Entry>,
}

impl Hash for Erased {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Erased {
    /// Collects the entries that are in the log of `earlier` but in neither the log nor the snapshot of `later`.
    fn between(earlier: &Server, later: &Server) -> Self {
        let old = earlier.log();
        let new = later.log();
        let mut first = old.base_index().max(new.base_index()).next();
        while old.get(first).is_some() && old.get(first) == new.get(first) {
            first = first.next();
        }

        let entries = old.after(first.previous()).unwrap_or_default().to_vec();
        Self { server: Some(later.id), first, entries }
    }
}

/// The history of a run, which is needed to check safety properties that span more than one state. Clones share their
/// data.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct GhostState {
    /// The leaders and their terms, in order of election.
    leaders: Rc<Vec<Elected>>,
    /// The committed entries, starting at index 1.
    committed: Rc<Vec<Committed>>,
    /// The state that results from applying the committed entries.
    store: Rc<Store>,
    operations: Rc<History>,
    open: Vec<PendingOperation>,
    /// The first violation of each property.
    violations: Vec<Violation>,
    /// The keys that had too many concurrent operations to check, as of the latest response.
    undecided: Vec<Key>,
    erased: Erased,
}

impl GhostState {
    /// Returns the entries that the last step removed from a log, if any.
    pub fn erased(&self) -> &Erased {
        &self.erased
    }

    /// The leaders and their terms, in order of election.
    pub fn leaders(&self) -> &[Elected] {
        &self.leaders
    }

    /// The committed entries, starting at index 1.
    pub fn committed(&self) -> &[Committed] {
        &self.committed
    }

    /// The history of client requests and responses.
    pub fn operations(&self) -> &History {
        &self.operations
    }

    /// Returns the first violation of `property`, if any.
    pub fn violation(&self, property: Property) -> Option<Violation> {
        self.violations.iter().copied().find(|violation| violation.property() == property)
    }

    /// Returns the first violation of each violated property, in the order in which the violations occurred.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Returns the keys whose linearizability is undecided because they had too many concurrent operations.
    pub fn undecided(&self) -> &[Key] {
        &self.undecided
    }

    fn record_violation(&mut self, violation: Violation) {
        if self.violation(violation.property()).is_none() {
            self.violations.push(violation);
        }
    }

    /// Updates the ghost state and checks the safety properties after a simulation step. `world` is the state after the
    /// step.
    pub fn observe(&mut self, world: &World<Member>, change: &Change<Member>) {
        self.erased = Erased::default();
        let Some(id) = change.node else { return };
        let node = world.node(id);
        if !node.up {
            return;
        }

        self.record_operations(id, &node.process, change);
        let (Some(after), Some(Member::Server(before))) = (node.process.server(), &change.before) else {
            return;
        };

        let is_new_leader = self.record_leader(before, after);
        let is_new_commit = self.record_committed(before, after);
        if is_new_leader || is_new_commit {
            self.check_leader_completeness();
        }

        if before.log() != after.log() {
            self.erased = Erased::between(before, after);
            // Leader Append-Only applies even if the server is no longer the leader after the step.
            if before.is_leader() && before.term() == after.term() && !is_extended(before.log(), after.log())
            {
                self.record_violation(Violation::Overwritten { leader: id });
            }
            self.check_log_matching(world, after);
        }

        if (before.log(), before.term(), before.is_leader()) != (after.log(), after.term(), after.is_leader())
        {
            self.check_quorum_overlap(world);
        }
    }

    /// Records a new leader, and checks Election Safety. Returns whether the server became the leader in this step.
    fn record_leader(&mut self, before: &Server, after: &Server) -> bool {
        let id = after.id;
        let term = after.term();
        if !after.is_leader() || (before.is_leader() && before.term() == term) {
            return false;
        }

        if let Some(first) = self.leaders.iter().find(|elected| elected.term == term) {
            let first = first.id;
            self.record_violation(Violation::TwoLeaders { term, first, second: id });
        }

        Rc::make_mut(&mut self.leaders).push(Elected { term, id, log: after.log().clone() });
        true
    }

    /// Records committed entries, and checks State Machine Safety. Returns whether any entry was committed for the
    /// first time.
    fn record_committed(&mut self, before: &Server, after: &Server) -> bool {
        let known = self.committed.len();

        // Skip entries covered by a snapshot. They are checked below by comparing the state that they produce.
        let mut index = before.commit_index.max(after.log().base_index());
        while index < after.commit_index {
            index = index.next();
            let Some(&entry) = after.log().get(index) else { break };
            match self.committed.get(index.0 as usize - 1) {
                Some(first) if first.entry != entry => {
                    self.record_violation(Violation::Different { server: after.id, index });
                }
                Some(_) => {}
                None => {
                    if let Payload::Request(request) = &entry.payload {
                        let deduplicate = after.config.rules.session_deduplication;
                        Store::apply(&mut self.store, request, deduplicate);
                    }
                    let state = Fingerprint::of(&self.store);
                    Rc::make_mut(&mut self.committed).push(Committed { entry, term: after.term(), state });
                }
            }
        }

        // The server's state must equal that of the reference store at the same index.
        if before.commit_index != after.commit_index
            && let Some(last) = after.commit_index.0.checked_sub(1)
            && let Some(committed) = self.committed.get(last as usize)
            && committed.state != Fingerprint::of(&after.store)
        {
            self.record_violation(Violation::Different { server: after.id, index: after.commit_index });
        }

        self.committed.len() > known
    }

    /// Checks Leader Completeness for every leader ever elected.
    fn check_leader_completeness(&mut self) {
        let find_violation = |leader: &Elected| {
            let mut index = LogIndex(0);
            for committed in self.committed.iter() {
                index = index.next();
                // Entries before the end of the leader's snapshot have no term left to compare.
                let is_required = committed.term < leader.term && index >= leader.log.base_index();
                if is_required && leader.log.term_at(index) != Some(committed.entry.term) {
                    return Some(Violation::Incomplete { leader: leader.id, index });
                }
            }
            None
        };

        if let Some(violation) = self.leaders.iter().find_map(find_violation) {
            self.record_violation(violation);
        }
    }

    /// Checks Log Matching for a server whose log has changed.
    fn check_log_matching(&mut self, world: &World<Member>, changed: &Server) {
        for server in servers(world) {
            if server.id != changed.id
                && let Some(index) = first_mismatch(changed.log(), server.log())
            {
                self.record_violation(Violation::Mismatch { one: changed.id, other: server.id, index });
            }
        }
    }

    /// Checks that all possible quorums overlap. A leader's quorums consist of servers that would still follow it. Any
    /// other server's quorums consist of servers whose logs would allow them to elect it, regardless of how they have
    /// already voted.
    fn check_quorum_overlap(&mut self, world: &World<Member>) {
        let all: Vec<&Server> = servers(world).collect();
        let mut deciding: Vec<(NodeId, Configuration, Servers)> = Vec::with_capacity(all.len());
        for &server in &all {
            // Usually all configurations are the same, and majorities of a single configuration always overlap.
            let are_all_equal = all.iter().all(|other| other.configuration == server.configuration);
            if are_all_equal || !server.can_campaign() {
                continue;
            }

            let agreeing = Self::supporters(world, server, &all);
            if server.configuration.is_quorum(agreeing) {
                deciding.push((server.id, server.configuration, agreeing));
            }
        }

        // Two servers that can each decide must not be able to do so with disjoint quorums.
        for (place, &(one, ours, our_supporters)) in deciding.iter().enumerate() {
            for &(other, theirs, their_supporters) in &deciding[place + 1..] {
                if ours != theirs && can_be_disjoint((ours, our_supporters), (theirs, their_supporters)) {
                    self.record_violation(Violation::Apart { one, other });
                }
            }
        }
    }

    /// The servers that would accept the entries of `server` if it leads, or else vote for it.
    fn supporters(world: &World<Member>, server: &Server, all: &[&Server]) -> Servers {
        let leads = server.is_leader() && world.is_up(server.id);
        let last_term = server.log().last_term();
        let last_index = server.log().last_index();

        let mut agreeing = Servers::NONE;
        for &other in all {
            let agrees = if leads {
                other.term() <= server.term()
            } else {
                other.log().is_at_most_as_up_to_date_as(last_term, last_index)
            };
            if agrees {
                agreeing = agreeing.with(other.id);
            }
        }
        agreeing
    }

    /// Records invocations and responses, and checks them for linearizability.
    fn record_operations(&mut self, id: NodeId, process: &Member, change: &Change<Member>) {
        self.record_invocation(id, process, change);
        self.record_responses(id, change);
    }

    /// Adds the operation that this step began, if any, to the history.
    fn record_invocation(&mut self, id: NodeId, process: &Member, change: &Change<Member>) {
        let Some(Command::Operate(operation)) = change.command else { return };
        let is_refused = matches!(change.replies.first(), Some(Reply::Busy | Reply::NotLeader(_)));
        if is_refused {
            return;
        }

        // The reply will identify the operation by a client's serial number, or by the index of a leader's new entry.
        let ticket = match (process, &change.before) {
            (Member::Client(client), _) => client.requests.serial(),
            (Member::Server(_), Some(Member::Server(before))) => before.log().last_index().next().0,
            (Member::Server(_), Some(Member::Client(_)) | None) => 0,
        };

        // Discard any pending operation at the same log index, because its entry was truncated and it will never
        // complete.
        self.open.retain(|open| open.at != id || open.ticket != ticket);

        let history = Rc::make_mut(&mut self.operations);
        let operation = history.invoke(u32::from(id.0), operation.key, operation.kind);
        self.open.push(PendingOperation { at: id, ticket, operation });
    }

    /// Completes the operations that this step answered, and checks that the history is still linearizable.
    fn record_responses(&mut self, id: NodeId, change: &Change<Member>) {
        for reply in &change.replies {
            let (ticket, outcome) = match *reply {
                Reply::Ended { serial, outcome } => (serial, outcome),
                Reply::Done { index, outcome } => (index.0, outcome),
                Reply::Busy | Reply::NotLeader(_) | Reply::Refused(_) | Reply::Reconfigured(_) => continue,
            };

            let position = self.open.iter().position(|open| open.at == id && open.ticket == ticket);
            let Some(position) = position else { continue };
            let operation = self.open.remove(position).operation;
            Rc::make_mut(&mut self.operations).complete(operation, outcome);

            // Linearizability is checked per key, so only this operation's key needs to be checked again.
            let key = self.operations.operations().get(operation).map(|operation| operation.key);
            let needs_check =
                outcome != Outcome::Unknown && self.violation(Property::Linearizability).is_none();
            if needs_check && let Some(key) = key {
                // Clear any undecided verdict for this key, because a late response can make the history easier to
                // check.
                self.undecided.retain(|&undecided| undecided != key);
                match verdict_on(&self.operations, key) {
                    Verdict::Linearizable => {}
                    Verdict::Undecided => self.undecided.push(key),
                    Verdict::NotLinearizable => self.record_violation(Violation::Unexplained { operation }),
                }
            }
        }
    }
}

fn servers(world: &World<Member>) -> impl Iterator<Item = &Server> {
    world.nodes().iter().filter_map(|node| node.process.server())
}

/// Returns whether `later` contains all of the entries in `earlier`, except for compacted entries.
fn is_extended(earlier: &Log, later: &Log) -> bool {
    let base = later.base_index().max(earlier.base_index());
    match (earlier.after(base), later.after(base)) {
        (Some(before), Some(after)) => after.starts_with(before),
        // The snapshot covers all of the earlier entries.
        (None, Some(_)) => earlier.last_index() <= base,
        (_, None) => false,
    }
}

/// Finds a violation of Log Matching: the first index at which two logs differ although their terms match at that index
/// or a later one. Only the range that both logs retain is compared.
fn first_mismatch(left: &Log, right: &Log) -> Option<LogIndex> {
    let base = left.base_index().max(right.base_index());
    let (Some(ours), Some(theirs)) = (left.after(base), right.after(base)) else { return None };

    let mut first_difference = if left.term_at(base) == right.term_at(base) { None } else { Some(base) };
    let mut index = base;
    for (one, other) in ours.iter().zip(theirs) {
        index = index.next();
        if one != other {
            first_difference = first_difference.or(Some(index));
        }
        if one.term == other.term && first_difference.is_some() {
            return first_difference;
        }
    }
    None
}

/// Returns whether two configurations can form disjoint quorums. Each configuration is paired with the servers that are
/// available to it.
fn can_be_disjoint(
    (ours, our_supporters): (Configuration, Servers),
    (theirs, their_supporters): (Configuration, Servers),
) -> bool {
    let shared = our_supporters.and(their_supporters);
    let mut subset = shared;
    loop {
        // Try giving this subset of the shared servers to the first configuration, and the rest to the second.
        let our_side = our_supporters.except(shared).or(subset);
        if ours.is_quorum(our_side) && theirs.is_quorum(their_supporters.except(our_side)) {
            return true;
        }
        if subset.is_empty() {
            return false;
        }

        // Count down to the next bit pattern that is a subset of `shared`.
        subset = Servers((subset.0 - 1) & shared.0);
    }
}

/// Returns the running leader with the highest term, if any.
pub(crate) fn acting_leader(world: &World<Member>) -> Option<NodeId> {
    servers(world)
        .filter(|server| world.is_up(server.id) && server.is_leader())
        .max_by_key(|server| server.term())
        .map(|server| server.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::node::config::Config;
    use demos_engine::check::linearizability::{Kind, Value};

    #[test]
    fn majorities_of_three_and_of_five_can_be_disjoint() {
        let three = Servers::first(3);
        let five = Servers::first(5);
        let of = Configuration::of;
        assert!(can_be_disjoint((of(three), three), (of(five), five)));
        assert!(!can_be_disjoint((of(three), three), (of(Servers::first(4)), Servers::first(4))));
        assert!(!can_be_disjoint((of(three), three), (of(five), three)), "the other one lacks a majority");
        let joint = Configuration { outgoing: three, ..of(five) };
        assert!(!can_be_disjoint((joint, five), (of(three), three)));
        assert!(!can_be_disjoint((joint, five), (of(five), five)));
    }

    #[test]
    fn a_log_is_extended_by_one_that_only_has_a_snapshot_of_it() {
        let entries =
            |count| (0..count).map(|_| Entry { term: Term(1), payload: Payload::NoOp }).collect::<Log>();
        let mut compacted = entries(3);
        compacted.compact(Rc::new(crate::raft::node::snapshot::Snapshot {
            last_index: LogIndex(3),
            last_term: Term(1),
            configuration: Configuration::of(Servers::first(3)),
            configuration_index: LogIndex(0),
            store: Rc::default(),
        }));
        assert!(is_extended(&entries(2), &compacted) && is_extended(&entries(3), &compacted));
        assert!(!is_extended(&entries(4), &compacted), "the fourth is gone");
        assert!(!is_extended(&compacted, &entries(2)));
    }

    #[test]
    fn erased_entries_are_in_neither_the_log_nor_its_snapshot() {
        let server = |terms: &[u32]| {
            let mut server = Server::new(NodeId(1), Rc::new(Config::new(3)));
            server.persistent.log =
                terms.iter().map(|&term| Entry { term: Term(term), payload: Payload::NoOp }).collect();
            server
        };
        let terms = |erased: &Erased| erased.entries.iter().map(|entry| entry.term.0).collect::<Vec<_>>();
        let before = server(&[1, 1, 2, 2]);
        let replaced = Erased::between(&before, &server(&[1, 1, 3]));
        assert_eq!((replaced.first, terms(&replaced)), (LogIndex(3), vec![2, 2]));
        assert!(Erased::between(&before, &server(&[1, 1, 2, 2, 3])).entries.is_empty(), "only added to");
        assert_eq!(terms(&Erased::between(&before, &server(&[]))), [1, 1, 2, 2], "another disk");
        let mut compacted = server(&[1, 1, 2, 2]);
        compacted.persistent.log.compact(Rc::new(crate::raft::node::snapshot::Snapshot {
            last_index: LogIndex(3),
            last_term: Term(2),
            configuration: Configuration::of(Servers::first(3)),
            configuration_index: LogIndex(0),
            store: Rc::default(),
        }));
        assert!(Erased::between(&before, &compacted).entries.is_empty(), "the snapshot covers them");
    }

    #[test]
    fn a_decidable_response_clears_only_its_own_undecided_key() {
        let mut operations = History::default();
        let operation = operations.invoke(0, Key(1), Kind::Write(Value(5)));
        let at = NodeId::client(0);
        let mut ghost = GhostState {
            operations: Rc::new(operations),
            open: vec![PendingOperation { at, ticket: 1, operation }],
            undecided: vec![Key(0), Key(1), Key(2)],
            ..GhostState::default()
        };
        let reply = Reply::Ended { serial: 1, outcome: Outcome::Done };
        let server = Member::Server(Server::new(NodeId(0), Rc::new(Config::new(1))));
        ghost.record_operations(at, &server, &Change { replies: vec![reply], ..Change::default() });
        assert_eq!(ghost.undecided(), [Key(0), Key(2)]);
    }
}
