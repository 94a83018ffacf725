//! Finds the smallest counterexample to a law by enumerating all small histories, shortest first.
//!
//! A law must be tested on states that can coexist. Two payloads that give one dot different meanings would violate
//! every law and prove nothing. The search therefore enumerates histories of updates, merges and deliveries on a few
//! replicas, without a network or crashes.

use super::meaning::{Record, meaning};
use crate::crdt::node::broadcast::Operation;
use crate::crdt::node::context::{Context, Dot};
use crate::crdt::node::kind::{Breach, Effect, Kind, Replication, Request, Rules, Update};
use crate::crdt::node::payload::{Element, Payload};
use demos_engine::sim::{Fingerprint, NodeId};

/// A property that a correct CRDT satisfies, and that disabling a rule can violate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Law {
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
pub enum Move {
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
pub struct Counterexample {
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
pub struct Found {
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
pub fn smallest(rules: Rules, replication: Replication, moves: usize) -> Found {
    let replicas = usize::from(REPLICAS);
    let start = SearchState {
        payloads: vec![Payload::default(); replicas],
        seen: vec![Context::default(); replicas],
        ..SearchState::default()
    };

    let mut known: Vec<u64> = Vec::new();
    let mut frontier = vec![start];
    let mut hidden = None;
    for _ in 0..moves {
        let mut next = Vec::new();
        for situation in &frontier {
            for one in situation.moves(rules, replication) {
                let (after, breach) = situation.after(one, rules, replication);
                let fingerprint = after.fingerprint();
                let Err(place) = known.binary_search(&fingerprint) else { continue };
                known.insert(place, fingerprint);

                match breach.or_else(|| after.breach(rules, replication)) {
                    Some(breach) if breach.is_visible(rules.kind) => {
                        return Found { examined: known.len(), counterexample: Some(breach) };
                    }
                    Some(breach) => {
                        hidden.get_or_insert(breach);
                    }
                    None => {}
                }
                next.push(after);
            }
        }
        frontier = next;
    }

    Found { examined: known.len(), counterexample: hidden }
}

impl Counterexample {
    /// Whether a client could observe the violation, because the two sides have different values or the value
    /// contradicts the specification.
    pub fn is_visible(&self, kind: Kind) -> bool {
        let [left, right] = &self.sides;
        self.meant.is_some() || left.value(kind) != right.value(kind)
    }
}

impl SearchState {
    fn fingerprint(&self) -> u64 {
        Fingerprint::of(&(&self.payloads, &self.seen, &self.records))
    }

    fn moves(&self, rules: Rules, replication: Replication) -> Vec<Move> {
        let elements = match rules.kind {
            Kind::LwwRegister | Kind::MvRegister => &[Element(1), Element(2)][..],
            _ => &[Element(1)],
        };
        let updates = rules.kind.updates(elements);

        let mut moves = Vec::new();
        for replica in NodeId::all(REPLICAS) {
            moves.extend(updates.iter().map(|update| Move::Update(replica, *update)));
            if replication == Replication::Operation {
                let fresh =
                    self.operations.iter().filter(|operation| self.may_arrive(operation, replica, rules));
                moves.extend(fresh.map(|operation| Move::Deliver { dot: operation.dot, to: replica }));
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
        let again = rules.lacks(Breach::NoDeduplication) && operation.dot.replica != at;
        (is_new || again) && (rules.lacks(Breach::NoCausalOrder) || seen.includes(&operation.past))
    }

    /// Returns the state after a step, and a counterexample if the step is an update that isn't inflationary.
    fn after(&self, one: Move, rules: Rules, replication: Replication) -> (Self, Option<Counterexample>) {
        let mut after = self.clone();
        after.history.push(one);

        let mut breach = None;
        match one {
            Move::Update(id, update) => breach = after.update(id, update, rules, replication),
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
        (after, breach)
    }

    fn update(
        &mut self,
        id: NodeId,
        update: Update,
        rules: Rules,
        replication: Replication,
    ) -> Option<Counterexample> {
        let made = self.records.iter().filter(|record| record.dot.replica == id).count();
        let dot = Dot { replica: id, number: u32::try_from(made).unwrap_or(u32::MAX) + 1 };
        let request = Request { update, clock: CLOCK };
        let place = id.index();
        let before = self.payloads[place].clone();
        let effect = rules.prepare(&before, request, dot)?;

        let past = self.seen[place].clone();
        self.seen[place].insert(dot);
        let request = Request { clock: rules.time(&before, CLOCK), update };
        self.records.push(Record { dot, request, past: past.clone() });

        if replication == Replication::Operation {
            rules.apply(&mut self.payloads[place], &effect);
            self.operations.push(Operation { dot, past, body: effect });
            return None;
        }

        rules.mutate(&mut self.payloads[place], id, &effect);
        let after = &self.payloads[place];
        let both = before.joined(after, rules);
        (both != *after).then(|| self.breaks(Law::Inflating, &[&before, after], [both, after.clone()]))
    }

    fn breaks(&self, law: Law, states: &[&Payload], sides: [Payload; 2]) -> Counterexample {
        let states = states.iter().map(|state| (*state).clone()).collect();
        Counterexample { law, history: self.history.clone(), states, sides, meant: None }
    }

    /// Returns a counterexample for the first law that this state violates, if any.
    fn breach(&self, rules: Rules, replication: Replication) -> Option<Counterexample> {
        let laws = (replication != Replication::Operation).then(|| self.unlawful_merge(rules)).flatten();
        laws.or_else(|| self.divergence()).or_else(|| self.wrong_value(rules))
    }

    fn unlawful_merge(&self, rules: Rules) -> Option<Counterexample> {
        let all = &self.payloads;
        let unequal = |law, states: &[&Payload], left: Payload, right: Payload| {
            (left != right).then(|| self.breaks(law, states, [left, right]))
        };

        for a in all {
            let twice = unequal(Law::Idempotent, &[a], a.joined(a, rules), a.clone());
            if twice.is_some() {
                return twice;
            }

            for b in all {
                let both = a.joined(b, rules);
                let turned = unequal(Law::Commutative, &[a, b], both.clone(), b.joined(a, rules));
                if turned.is_some() {
                    return turned;
                }

                for c in all {
                    let last = a.joined(&b.joined(c, rules), rules);
                    let regrouped = unequal(Law::Associative, &[a, b, c], both.joined(c, rules), last);
                    if regrouped.is_some() {
                        return regrouped;
                    }
                }
            }
        }
        None
    }

    fn divergence(&self) -> Option<Counterexample> {
        let sights: Vec<_> = self.seen.iter().zip(&self.payloads).collect();
        sights.iter().enumerate().find_map(|(place, (seen, a))| {
            let (_, b) = sights[place + 1..].iter().find(|(other, b)| other == seen && b != a)?;
            Some(self.breaks(Law::Convergent, &[a, b], [(*a).clone(), (*b).clone()]))
        })
    }

    fn wrong_value(&self, rules: Rules) -> Option<Counterexample> {
        self.payloads.iter().zip(&self.seen).find_map(|(a, seen)| {
            let meant = meaning(rules.kind, &self.records, seen);
            (a.value(rules.kind) != meant).then(|| Counterexample {
                meant: Some(meant),
                ..self.breaks(Law::Meant, &[a], [a.clone(), a.clone()])
            })
        })
    }
}
