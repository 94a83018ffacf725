//! Finds the smallest counterexample to a law by enumerating all small histories, shortest first.
//!
//! A law must be tested on states that can coexist. Two payloads that give one dot different meanings would violate
//! every law and prove nothing. The search therefore enumerates histories of updates, merges and deliveries on a few
//! replicas, without a network or crashes.

use super::meaning::{Record, meaning};
use crate::crdt::node::broadcast::Operation;
use crate::crdt::node::context::{Context, Dot};
use crate::crdt::node::kind::{DisabledRule, Effect, Kind, Replication, Request, Rules, Update};
use crate::crdt::node::payload::{Element, Payload};
use demos_engine::sim::{Fingerprint, NodeId};

/// A property that a correct CRDT satisfies, and that disabling a rule can violate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Law {
    /// Merging a state with itself changes nothing: a ⊔ a = a.
    Idempotent,
    /// The order of a merge's operands doesn't matter: a ⊔ b = b ⊔ a.
    Commutative,
    /// The grouping of merges doesn't matter: (a ⊔ b) ⊔ c = a ⊔ (b ⊔ c).
    Associative,
    /// An update only adds information: a ⊔ u(a) = u(a) for every update u.
    Inflating,
    /// Replicas that have seen the same updates are in the same state.
    Convergent,
    /// A replica's value matches the type's specification, given the updates that the replica has seen.
    Meant,
}

/// One step of a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Move {
    /// A client requests an update at a replica.
    Update(NodeId, Update),
    /// A replica merges the payload of another.
    Merge {
        /// The replica that merges.
        into: NodeId,
        /// The replica whose payload is merged.
        from: NodeId,
    },
    /// An operation arrives at a replica.
    Deliver {
        /// The operation's ID.
        dot: Dot,
        /// The receiving replica.
        to: NodeId,
    },
}

/// A violation of a law.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Counterexample {
    /// The violated law.
    pub law: Law,
    /// The sequence of updates, merges and deliveries that leads to the violation.
    pub history: Vec<Move>,
    /// The states that the law refers to as a, b and c. Some laws need fewer than three.
    pub states: Vec<Payload>,
    /// The two sides of the law's equation, which should be equal. For [`Law::Meant`], both are the same payload, and
    /// `meant` holds the expected value.
    pub sides: [Payload; 2],
    /// The expected value, for [`Law::Meant`].
    pub meant: Option<crate::crdt::node::payload::Value>,
}

/// The result of a search.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Found {
    /// The number of distinct states examined.
    pub examined: usize,
    /// The first violation that a client can observe, meaning that the two sides have different values. If no violation
    /// is observable, this is the first one found. `None` if all laws hold in all the histories.
    pub counterexample: Option<Counterexample>,
}

/// The number of replicas in the search.
const REPLICAS: u8 = 3;
/// The clock reading for all updates. It is constant so that timestamps tie whenever possible.
const CLOCK: u64 = 1;

/// The state of a few replicas, and the history that produced it.
#[derive(Debug, Clone, Default)]
struct SearchState {
    payloads: Vec<Payload>,
    seen: Vec<Context>,
    records: Vec<Record>,
    operations: Vec<Operation<Effect>>,
    history: Vec<Move>,
}

/// Searches all histories of at most `moves` steps for the shortest one that violates a law.
///
/// The search is breadth-first. It prefers a violation that a client can observe to a shorter one that it can't.
pub(crate) fn smallest(rules: Rules, replication: Replication, moves: usize) -> Found {
    let replicas = usize::from(REPLICAS);
    let start = SearchState {
        payloads: vec![Payload::default(); replicas],
        seen: vec![Context::default(); replicas],
        ..SearchState::default()
    };

    let mut visited: Vec<u64> = Vec::new();
    let mut frontier = vec![start];
    let mut first_invisible = None;
    for _ in 0..moves {
        let mut next = Vec::new();
        for state in &frontier {
            for step in state.moves(rules, replication) {
                let (after, violation) = state.after(step, rules, replication);
                let fingerprint = after.fingerprint();
                let Err(index) = visited.binary_search(&fingerprint) else { continue };
                visited.insert(index, fingerprint);

                match violation.or_else(|| after.violation(rules, replication)) {
                    Some(violation) if violation.is_visible(rules.kind) => {
                        return Found { examined: visited.len(), counterexample: Some(violation) };
                    }
                    Some(violation) => {
                        first_invisible.get_or_insert(violation);
                    }
                    None => {}
                }
                next.push(after);
            }
        }
        frontier = next;
    }

    Found { examined: visited.len(), counterexample: first_invisible }
}

impl Counterexample {
    /// Whether a client could observe the violation, because the two sides have different values or the value
    /// contradicts the specification.
    pub(crate) fn is_visible(&self, kind: Kind) -> bool {
        let [left, right] = &self.sides;
        self.meant.is_some() || left.value(kind) != right.value(kind)
    }
}

impl SearchState {
    fn fingerprint(&self) -> u64 {
        Fingerprint::of(&(&self.payloads, &self.seen, &self.records))
    }

    /// The possible next steps: each update at each replica, and each allowed delivery or merge.
    fn moves(&self, rules: Rules, replication: Replication) -> Vec<Move> {
        // A conflict needs two values in a register, but only one element, added and removed, in a set.
        let elements = match rules.kind {
            Kind::LwwRegister | Kind::MvRegister => &[Element(1), Element(2)][..],
            _ => &[Element(1)],
        };
        let updates = rules.kind.updates(elements);

        let mut moves = Vec::new();
        for replica in NodeId::all(REPLICAS) {
            moves.extend(updates.iter().map(|update| Move::Update(replica, *update)));
            if replication == Replication::Operation {
                let deliverable =
                    self.operations.iter().filter(|operation| self.may_arrive(operation, replica, rules));
                moves.extend(deliverable.map(|operation| Move::Deliver { dot: operation.dot, to: replica }));
            } else {
                let others = NodeId::all(REPLICAS).filter(|other| *other != replica);
                moves.extend(others.map(|from| Move::Merge { into: replica, from }));
            }
        }
        moves
    }

    /// Whether the delivery guarantees allow an operation to arrive at a replica.
    fn may_arrive(&self, operation: &Operation<Effect>, at: NodeId, rules: Rules) -> bool {
        let seen = &self.seen[at.index()];
        let is_new = !seen.contains(operation.dot);
        let may_repeat = rules.lacks(DisabledRule::NoDeduplication) && operation.dot.replica != at;
        (is_new || may_repeat) && (rules.lacks(DisabledRule::NoCausalOrder) || seen.includes(&operation.past))
    }

    /// Returns the state after a step, and a counterexample if the step is an update that isn't inflationary.
    fn after(&self, step: Move, rules: Rules, replication: Replication) -> (Self, Option<Counterexample>) {
        let mut after = self.clone();
        after.history.push(step);

        let mut violation = None;
        match step {
            Move::Update(id, update) => violation = after.update(id, update, rules, replication),
            Move::Merge { into, from } => {
                let theirs = self.seen[from.index()].clone();
                after.payloads[into.index()].join(&self.payloads[from.index()], rules);
                after.seen[into.index()].join(&theirs);
            }
            Move::Deliver { dot, to } => {
                after.seen[to.index()].insert(dot);
                if let Some(operation) = self.operations.iter().find(|operation| operation.dot == dot) {
                    rules.apply(&mut after.payloads[to.index()], &operation.body);
                }
            }
        }
        (after, violation)
    }

    /// Applies and records an update at a replica, unless the replica rejects it. Returns a counterexample if the
    /// update isn't inflationary, a law that doesn't apply to operation-based replication.
    fn update(
        &mut self,
        id: NodeId,
        update: Update,
        rules: Rules,
        replication: Replication,
    ) -> Option<Counterexample> {
        let update_count = self.records.iter().filter(|record| record.dot.replica == id).count();
        let dot = Dot { replica: id, number: u32::try_from(update_count).unwrap_or(u32::MAX) + 1 };
        let request = Request { update, clock: CLOCK };
        let index = id.index();
        let before = self.payloads[index].clone();
        let effect = rules.prepare(&before, request, dot)?;

        let past = self.seen[index].clone();
        self.seen[index].insert(dot);
        let request = Request { clock: rules.time(&before, CLOCK), update };
        self.records.push(Record { dot, request, past: past.clone() });

        if replication == Replication::Operation {
            rules.apply(&mut self.payloads[index], &effect);
            self.operations.push(Operation { dot, past, body: effect });
            return None;
        }

        rules.mutate(&mut self.payloads[index], id, &effect);
        let after = &self.payloads[index];
        let joined = before.joined(after, rules);
        if joined == *after {
            return None;
        }
        Some(self.counterexample(Law::Inflating, &[&before, after], [joined, after.clone()]))
    }

    fn counterexample(&self, law: Law, states: &[&Payload], sides: [Payload; 2]) -> Counterexample {
        let states = states.iter().map(|state| (*state).clone()).collect();
        Counterexample { law, history: self.history.clone(), states, sides, meant: None }
    }

    /// Returns a counterexample for the first law that this state violates, if any.
    fn violation(&self, rules: Rules, replication: Replication) -> Option<Counterexample> {
        if replication != Replication::Operation
            && let Some(violation) = self.merge_violation(rules)
        {
            return Some(violation);
        }
        self.divergence().or_else(|| self.wrong_value(rules))
    }

    /// Checks that merging the replicas' payloads is idempotent, commutative and associative.
    fn merge_violation(&self, rules: Rules) -> Option<Counterexample> {
        let check = |law, states: &[&Payload], left: Payload, right: Payload| {
            (left != right).then(|| self.counterexample(law, states, [left, right]))
        };

        for a in &self.payloads {
            if let Some(violation) = check(Law::Idempotent, &[a], a.joined(a, rules), a.clone()) {
                return Some(violation);
            }

            for b in &self.payloads {
                let ab = a.joined(b, rules);
                if let Some(violation) = check(Law::Commutative, &[a, b], ab.clone(), b.joined(a, rules)) {
                    return Some(violation);
                }

                for c in &self.payloads {
                    let a_bc = a.joined(&b.joined(c, rules), rules);
                    if let Some(violation) = check(Law::Associative, &[a, b, c], ab.joined(c, rules), a_bc) {
                        return Some(violation);
                    }
                }
            }
        }
        None
    }

    /// Finds two replicas that have seen the same updates but have different payloads.
    fn divergence(&self) -> Option<Counterexample> {
        let replicas: Vec<_> = self.seen.iter().zip(&self.payloads).collect();
        for (index, &(seen_by_a, a)) in replicas.iter().enumerate() {
            for &(seen_by_b, b) in &replicas[index + 1..] {
                if seen_by_a == seen_by_b && a != b {
                    return Some(self.counterexample(Law::Convergent, &[a, b], [a.clone(), b.clone()]));
                }
            }
        }
        None
    }

    /// Finds a replica whose value contradicts the specification.
    fn wrong_value(&self, rules: Rules) -> Option<Counterexample> {
        for (payload, seen) in self.payloads.iter().zip(&self.seen) {
            let expected = meaning(rules.kind, &self.records, seen);
            if payload.value(rules.kind) != expected {
                let violation =
                    self.counterexample(Law::Meant, &[payload], [payload.clone(), payload.clone()]);
                return Some(Counterexample { meant: Some(expected), ..violation });
            }
        }
        None
    }
}
