//! The ghost state: the clients’ requests and responses, and the prices that have reached each node.

use std::collections::{BTreeMap, BTreeSet};

use super::node::{Answer, Ask, Command, FIRST_PRICE, Node, Price};
use super::{ANN, BEN, SET_12};
use demos_engine::check::just_in_time::{Verdict, verdict_on};
use demos_engine::check::linearizability::{History, Key, Kind, Outcome, Value};
use demos_engine::figure::{Invariant, Liveness};
use demos_engine::sim::{Change, Intervention, NodeId, World};

/// The key of the price in the history. The demo has no other keys.
const PRICE: Key = Key(0);

/// The number of quorum timeouts after which a request counts as unanswered, which violates availability.
const TRIES_MAX: u8 = 2;

/// The timing of a client's latest request, and its index in the history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Latest {
    /// The operation's number in the history.
    operation: usize,
    /// The time of the request, by the client's local clock.
    asked_at: u64,
    /// The request's latency in milliseconds, and the number of servers that were down when it completed.
    answered: Option<(u64, usize)>,
}

/// The history of all requests, and the first violation of each invariant.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct GhostState {
    history: History,
    latest: BTreeMap<NodeId, Latest>,
    /// The prices that each node has set or received. All nodes know the initial price.
    heard: BTreeSet<(NodeId, Price)>,
    /// The violation message if the history is not linearizable.
    pub wrong: Option<String>,
    /// Whether too many operations are pending to decide linearizability.
    pub is_undecided: bool,
    /// The violation message if a request was rejected or got no response.
    pub unanswered: Option<String>,
    /// The violation message if a node sent a price that it had never received.
    pub guessed: Option<String>,
    /// Whether a message was lost before the first stale read. Gilbert and Lynch model a partition as lost messages.
    pub(super) was_partitioned: bool,
}

fn value(price: Price) -> Value {
    Value(price.abs_diff(FIRST_PRICE))
}

impl GhostState {
    /// The latency of a client's latest request in milliseconds, and the number of servers that were down when it
    /// completed. Both are 0 while the request is pending.
    pub(crate) fn latest(&self, client: NodeId) -> (u64, usize) {
        self.latest.get(&client).and_then(|latest| latest.answered).unwrap_or_default()
    }

    /// Updates the history and checks the invariants after a step. `world` is the state after that step.
    pub(crate) fn observe(&mut self, world: &World<Node>, change: &Change<Node>) {
        let (Some(id), Some(before)) = (change.node, &change.before) else { return };
        let node = &world.node(id).process;
        if let Some(ask) = node.asked.filter(|_| node.disk.numbers != before.disk.numbers) {
            let kind = match ask {
                Ask::Price => Kind::Read,
                Ask::Set(price) => Kind::Write(value(price)),
            };
            let operation = self.history.invoke(id.0.into(), PRICE, kind);
            self.latest.insert(id, Latest { operation, asked_at: change.clock, answered: None });
        }
        if let (Some(&response), Some(latest)) = (change.replies.first(), self.latest.get_mut(&id)) {
            let down = world.servers().filter(|&server| !world.is_up(server)).count();
            latest.answered = Some((change.clock.saturating_sub(latest.asked_at), down));
            let operation = latest.operation;
            self.judge(id, operation, response);
        }
        if let Some(pending) = node.pending.as_ref().filter(|pending| pending.tries >= TRIES_MAX) {
            let why = || format!("{id} couldn’t reach a majority and didn’t respond to {}", pending.ticket.0);
            self.unanswered.get_or_insert_with(why);
        }
        self.note_heard(id, change);
    }

    fn judge(&mut self, client: NodeId, operation: usize, response: Answer) {
        match response {
            Answer::Price(price) => self.history.complete(operation, Outcome::Saw(value(price))),
            Answer::Done => self.history.complete(operation, Outcome::Done),
            // A rejected write may still have been stored, so its outcome stays unknown.
            Answer::Refused => {
                self.unanswered.get_or_insert_with(|| format!("{client}’s request was rejected"));
            }
        }
        if self.wrong.is_none() {
            let verdict = verdict_on(&self.history, PRICE);
            self.is_undecided = verdict == Verdict::Undecided;
            self.wrong =
                (verdict == Verdict::NotLinearizable).then(|| self.explain(client, operation, response));
        }
    }

    /// Explains a linearizability violation. The usual cause is a read that missed a write that had completed before
    /// the read began.
    fn explain(&self, client: NodeId, operation: usize, response: Answer) -> String {
        let Answer::Price(price) = response else {
            return format!("no order of the writes explains the response to {client}");
        };
        let operations = self.history.operations();
        let asked = operations[operation].invoked;
        let changes = operations.iter().filter(|one| one.returned.is_some_and(|returned| returned < asked));
        let latest = changes.filter(|one| matches!(one.kind, Kind::Write(_))).max_by_key(|one| one.returned);
        match latest.map(|change| (change.kind, change.process)) {
            Some((Kind::Write(Value(more)), by)) if more != value(price).0 => format!(
                "{client} read €{price} after {} had set the price to €{}",
                NodeId(u8::try_from(by).unwrap_or(0)),
                FIRST_PRICE + more
            ),
            _ => format!("{client} read €{price}, which had been overwritten"),
        }
    }

    /// Records the prices that a node sets or receives in a step, and reports a validity violation if the node sends a
    /// price that it doesn't know.
    fn note_heard(&mut self, id: NodeId, change: &Change<Node>) {
        if let Some(Command::Ask(Ask::Set(price))) = change.command {
            self.heard.insert((id, price));
        }
        let received_price = change.envelope.as_ref().and_then(|envelope| envelope.message.price());
        self.heard.extend(received_price.map(|price| (id, price)));
        for price in change.sent.iter().filter_map(|sent| sent.message.price()) {
            if price != FIRST_PRICE && !self.heard.contains(&(id, price)) {
                let why = || format!("{id} returned €{price}, a price that it had never received");
                self.guessed.get_or_insert_with(why);
            }
        }
    }
}

pub(super) const INVARIANTS: [Invariant<Node, GhostState>; 3] = [
    Invariant::new(
        "Linearizability",
        "reads and writes behave as if there were a single copy of the price",
        "Gilbert and Lynch 2002, §2.1",
        |_, ghost, _| ghost.wrong.clone(),
    ),
    Invariant::new(
        "Availability",
        "every request that reaches a running server gets a result, even during a partition",
        "Gilbert and Lynch 2002, §2.2",
        |_, ghost, _| ghost.unanswered.clone(),
    ),
    Invariant::new(
        "Validity",
        "a server returns only prices that it has received",
        "Gilbert and Lynch 2002, §3.1",
        |_, ghost, _| ghost.guessed.clone(),
    ),
];

/// The progress that the protocol must make once faults stop.
pub(super) fn liveness() -> Liveness<Node, GhostState> {
    let liveness = Liveness::new("every request succeeds", 2_000, |world: &World<Node>, _, _| {
        let has_failed = |id: &NodeId| matches!(world.node(*id).process.told, None | Some(Answer::Refused));
        [ANN, BEN].into_iter().find(has_failed).map(|client| format!("{client}’s request has not succeeded"))
    });
    liveness.after(|_| vec![Intervention::Request(ANN, SET_12), Intervention::Request(BEN, super::PRICE)])
}
