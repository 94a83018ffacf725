//! Tests the text CRDTs on random histories with every kind of fault: loss, duplication, reordering, partitions and
//! crashes.

use std::rc::Rc;

use super::oracle::text;
use super::{Edit, Operation};
use crate::crdt::{Context, Dot};
use crate::crdt_text::ghost::{GhostState, INVARIANTS};
use crate::crdt_text::node::document::Algorithm;
use crate::crdt_text::node::{Config, Key, Message, Replica, Stroke};
use crate::crdt_text::requests::ask;
use demos_engine::conformance::cases;
use demos_engine::sim::{Action, Change, Event, MessageId, NodeId, Process, Rng, TimerId, World};

/// A world without a scheduler. The test chooses each action itself, so a history takes only microseconds.
struct FaultyWorld {
    world: World<Replica>,
    ghost: GhostState,
    /// All broadcast operations.
    operations: Vec<Operation<Edit>>,
    fate: Rng,
    /// The side of the partition that each replica is on.
    sides: [u8; 3],
}

/// The name of a violated invariant, and a description of the violation.
type LawViolation = (&'static str, String);

impl FaultyWorld {
    fn new(algorithm: Algorithm, seed: u64) -> Self {
        let config = Rc::new(Config { replicas: 3, algorithm, gossip: 1..=1 });
        let world = World::new(NodeId::all(3).map(|id| Replica::new(id, config.clone())));
        let ghost = GhostState::default();
        let fate = Rng::new(seed);
        Self { world, ghost, operations: Vec::new(), fate, sides: [0; 3] }
    }

    fn pick(&mut self, count: usize) -> usize {
        super::below(&mut self.fate, count)
    }

    fn replica(&mut self) -> NodeId {
        NodeId(u8::try_from(self.pick(3)).unwrap())
    }

    fn message(&mut self) -> Option<MessageId> {
        let count = self.world.flights().len();
        (count > 0).then(|| self.pick(count)).map(|place| self.world.flights()[place].id)
    }

    fn apply(&mut self, action: Action) -> Result<(), LawViolation> {
        let change = self.world.apply(action);
        self.judge(action, change)
    }

    fn judge(&mut self, action: Action, change: Option<Change<Replica>>) -> Result<(), LawViolation> {
        let Some(change) = change else { return Ok(()) };
        self.ghost.observe(&self.world, action, &change);
        let broken = INVARIANTS
            .iter()
            .find_map(|law| Some((law.info.name, (law.broken)(&self.world, &self.ghost, change.node)?)));
        broken.map_or(Ok(()), Err)
    }

    fn press(&mut self) -> Result<(), LawViolation> {
        let who = self.replica();
        let count = self.world.node(who).process.text().chars().count();
        let at = match self.pick(4) {
            0 => None,
            1 => Some(0),
            2 => Some(count),
            _ => Some(self.pick(count + 1)),
        };
        let key = match self.pick(10) {
            0 => Key::Backspace,
            1 => Key::Delete,
            2 | 3 => Key::Undo,
            4 => Key::Redo,
            _ => Key::Letter(char::from(b'a' + u8::try_from(self.pick(26)).unwrap())),
        };
        self.stroke(who, Stroke { at, key })
    }

    fn stroke(&mut self, who: NodeId, stroke: Stroke) -> Result<(), LawViolation> {
        let change = self.world.command(who, stroke);
        let sent = change.iter().find_map(|change| change.sent.first());
        if let Some(Message::Operation(operation)) = sent.map(|sent| &sent.message) {
            self.operations.push(operation.clone());
        }
        self.judge(Action::Request(who, ask(stroke)), change)
    }

    /// Delivers a message, or drops it if it crosses a partition or its receiver is down.
    fn deliver(&mut self, message: MessageId) -> Result<(), LawViolation> {
        let Some(flight) = self.world.flight(message) else { return Ok(()) };
        let meet = self.sides[flight.from.index()] == self.sides[flight.to.index()];
        let arrives = meet && self.world.is_up(flight.to);
        self.apply(if arrives { Action::Deliver(message) } else { Action::Lose(message) })
    }

    fn step(&mut self) -> Result<(), LawViolation> {
        match self.pick(20) {
            0..=5 => self.press(),
            6..=11 => self.message().map_or(Ok(()), |message| self.deliver(message)),
            12 => self.message().map_or(Ok(()), |message| self.apply(Action::Lose(message))),
            13 => self.message().map_or(Ok(()), |message| self.apply(Action::Duplicate(message))),
            14 | 15 => {
                let who = self.replica();
                self.apply(Action::Fire(who, TimerId(0)))
            }
            16 => {
                let who = self.replica();
                self.apply(Action::Crash(who))
            }
            17 => {
                let who = self.replica();
                self.apply(Action::PowerFailure(who))
            }
            18 => {
                let who = self.replica();
                self.apply(Action::Restart(who))
            }
            _ => {
                let who = self.replica();
                self.sides[who.index()] ^= 1;
                Ok(())
            }
        }
    }

    /// Takes `steps` random steps, then runs without faults until all replicas have every operation.
    fn run(&mut self, steps: usize) -> Result<(), LawViolation> {
        for id in NodeId::all(3) {
            self.apply(Action::Start(id))?;
        }
        for _ in 0..steps {
            self.step()?;
        }
        self.sides = [0; 3];
        for id in NodeId::all(3) {
            self.apply(Action::Restart(id))?;
        }
        for _ in 0..4 {
            for id in NodeId::all(3) {
                self.apply(Action::Fire(id, TimerId(0)))?;
            }
            while let Some(message) = self.message() {
                self.deliver(message)?;
            }
        }
        let documents: Vec<_> = self.world.nodes().iter().map(|node| node.process.document()).collect();
        assert!(documents.iter().all(|document| *document == documents[0]));
        let replica = &self.world.node(NodeId(0)).process;
        assert_eq!(replica.count(), self.operations.len(), "every operation is everywhere");
        let algorithm = replica.config().algorithm;
        assert_eq!(replica.text(), text(&self.operations, replica.applied(), algorithm), "{algorithm:?}");
        Ok(())
    }
}

fn play(seeds: std::ops::Range<u64>) {
    for seed in seeds {
        let outcome = FaultyWorld::new(Algorithm::Fugue, seed).run(60);
        assert_eq!(outcome, Ok(()), "Fugue, seed {seed}");
        if let Err((law, evidence)) = FaultyWorld::new(Algorithm::Rga, seed).run(60) {
            assert_eq!(law, "Backward non-interleaving", "RGA, seed {seed}: {evidence}");
        }
    }
}

#[test]
fn twenty_thousand_histories_with_every_fault_break_no_law_that_the_algorithm_promises() {
    play(0..cases(2_000, 20_000));
}

#[test]
#[ignore = "minutes; the same, five times as long"]
fn a_hundred_thousand_histories_with_every_fault_break_no_law_that_the_algorithm_promises() {
    play(20_000..120_000);
}

#[test]
fn the_laws_catch_rga_and_spare_what_is_expected() {
    let caught = (0..500).filter(|&seed| FaultyWorld::new(Algorithm::Rga, seed).run(60).is_err()).count();
    assert!(caught > 100, "only {caught} of 500 histories show RGA’s anomaly");
}

#[test]
fn three_letters_are_enough_to_be_interleaved_by_rga() {
    let mut faulty = FaultyWorld::new(Algorithm::Rga, 0);
    let press = |faulty: &mut FaultyWorld, who, letter| {
        faulty.stroke(NodeId(who), Stroke { at: Some(0), key: Key::Letter(letter) })
    };
    press(&mut faulty, 0, 'c').unwrap();
    press(&mut faulty, 0, 'a').unwrap();
    press(&mut faulty, 1, 'X').unwrap();
    let message = faulty.world.flights().iter().find(|flight| flight.from == NodeId(1)).unwrap().id;
    let (law, evidence) = faulty.apply(Action::Deliver(message)).unwrap_err();
    assert_eq!(law, "Backward non-interleaving");
    assert_eq!(evidence, "the concurrently typed “X” appears between “a” and “c”");
    assert_eq!(faulty.world.node(NodeId(0)).process.text(), "aXc");
}

/// Creates a replica that falsely records the operation `claimed` as already applied.
fn liar(id: NodeId, config: &Rc<Config>, claimed: Dot) -> Replica {
    let mut replica = Replica::new(id, config.clone());
    // Undoing a nonexistent operation leaves the document unchanged.
    let body = Edit::Undo { operation: Dot { number: 1_000, ..claimed }, length: 1 };
    let operation = Operation { dot: claimed, past: Context::default(), body };
    replica.react(Event::Receive { from: claimed.replica, message: Message::Operation(operation) });
    assert!(replica.applied().contains(claimed) && replica.text().is_empty());
    replica
}

/// Checks that an invariant catches a replica that falsely records an operation as applied. The replicas can't detect
/// this themselves: one either ignores the real operation as a duplicate, or waits for an operation that never arrives.
#[test]
fn an_operation_lost_to_a_false_claim_violates_an_invariant() {
    let typed = Dot { replica: NodeId(0), number: 1 };
    let never = Dot { replica: NodeId(1), number: 9 };
    for (who, claimed) in [(1, typed), (0, never)] {
        let mut faulty = FaultyWorld::new(Algorithm::Fugue, 0);
        let config = Rc::new(Config { replicas: 2, algorithm: Algorithm::Fugue, gossip: 1..=1 });
        faulty.world = World::new(NodeId::all(2).map(|id| {
            if id == NodeId(who) { liar(id, &config, claimed) } else { Replica::new(id, config.clone()) }
        }));
        faulty.stroke(NodeId(0), Stroke { at: None, key: Key::Letter('a') }).unwrap();
        let message = faulty.message().unwrap();
        let (law, _) = faulty.apply(Action::Deliver(message)).unwrap_err();
        assert_eq!(law, "Convergence", "S{} lies", who + 1);
        let here = faulty.world.node(NodeId(0));
        let there = faulty.world.node(NodeId(1));
        assert_eq!((here.process.text().as_str(), there.process.text().as_str()), ("a", ""));
    }
}

#[test]
fn inserting_the_wrong_letter_violates_an_invariant() {
    let mut faulty = FaultyWorld::new(Algorithm::Fugue, 0);
    let typist = NodeId(0);
    let pressed = Stroke { at: None, key: Key::Letter('b') };
    let taken = faulty.world.command(typist, Stroke { key: Key::Letter('a'), ..pressed });
    let change = taken.map(|change| Change { command: Some(pressed), ..change });
    let (law, _) = faulty.judge(Action::Request(typist, ask(pressed)), change).unwrap_err();
    assert_eq!(law, "Completeness");
}

#[test]
fn wiping_a_disk_does_not_count_as_losing_operations() {
    let typist = NodeId(0);
    let wiped = NodeId(1);
    let mut faulty = FaultyWorld::new(Algorithm::Fugue, 0);
    for letter in ['a', 'b'] {
        faulty.stroke(typist, Stroke { at: None, key: Key::Letter(letter) }).unwrap();
        while let Some(message) = faulty.message() {
            faulty.deliver(message).unwrap();
        }
        for action in [Action::Crash(wiped), Action::Wipe(wiped), Action::Restart(wiped)] {
            faulty.apply(action).unwrap();
        }
    }
    let texts = [typist, wiped].map(|id| faulty.world.node(id).process.text());
    assert_eq!(texts, ["ab", ""]);
}
