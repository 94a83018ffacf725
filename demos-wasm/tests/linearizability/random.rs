//! Random histories: of clients of a register that works, and of clients that return anything.

use demos::check::linearizability::{History, Key, Kind, Outcome, Value};
use demos::sim::Rng;

/// What to make.
#[derive(Clone, Copy)]
pub(crate) struct Shape {
    pub(crate) clients: u64,
    pub(crate) operations: u64,
    pub(crate) keys: u64,
    /// Values are drawn from 1 to this.
    pub(crate) values: u64,
    /// Operations whose outcome stays unknown, in percent.
    pub(crate) unknown: u8,
    /// Outcomes that are made up, in percent.
    pub(crate) made_up: u8,
}

/// What one client is doing.
#[derive(Clone, Copy)]
enum Client {
    Idle,
    /// Its operation hasn't taken effect.
    Waiting(usize),
    /// Its operation has.
    Served(usize, Outcome),
}

fn below(generator: &mut Rng, count: u64) -> usize {
    usize::try_from(generator.within(&(0..=count - 1))).unwrap()
}

fn value(generator: &mut Rng, shape: Shape) -> Value {
    Value(u32::try_from(generator.within(&(0..=shape.values))).unwrap())
}

fn ask(generator: &mut Rng, shape: Shape) -> Kind {
    match generator.within(&(0..=9)) {
        0..=3 => Kind::Read,
        4..=6 => Kind::Write(value(generator, shape)),
        _ => Kind::CompareAndSwap { from: value(generator, shape), to: value(generator, shape) },
    }
}

/// What an operation returns that takes effect now.
fn serve(held: &mut Value, kind: Kind) -> Outcome {
    match kind {
        Kind::Read => Outcome::Saw(*held),
        Kind::Write(new) => {
            *held = new;
            Outcome::Done
        }
        Kind::CompareAndSwap { from, .. } if from != *held => Outcome::Mismatch,
        Kind::CompareAndSwap { to, .. } => {
            *held = to;
            Outcome::Done
        }
    }
}

fn make_up(generator: &mut Rng, shape: Shape, kind: Kind) -> Outcome {
    match kind {
        Kind::Read => Outcome::Saw(value(generator, shape)),
        Kind::Write(_) if generator.chance(20) => Outcome::Failed,
        Kind::Write(_) => Outcome::Done,
        Kind::CompareAndSwap { .. } => match generator.within(&(0..=99)) {
            0..50 => Outcome::Mismatch,
            50..90 => Outcome::Done,
            _ => Outcome::Failed,
        },
    }
}

/// A history of this shape. Without made-up outcomes it is linearizable. A client whose outcome is unknown goes on with a
/// new operation, while the old one may still take effect at any time.
pub(crate) fn history(generator: &mut Rng, shape: Shape) -> History {
    let mut history = History::new();
    let mut held = vec![Value::INITIAL; usize::try_from(shape.keys).unwrap()];
    let mut clients = vec![Client::Idle; usize::try_from(shape.clients).unwrap()];
    let mut abandoned: Vec<usize> = Vec::new();
    let mut process: Vec<u32> = (0..u32::try_from(shape.clients).unwrap()).collect();
    let mut invoked = 0;
    loop {
        if !abandoned.is_empty() && generator.chance(2) {
            let late = abandoned.swap_remove(below(generator, abandoned.len() as u64));
            let operation = &history.operations()[late];
            serve(&mut held[operation.key.0 as usize], operation.kind);
        }
        let place = below(generator, shape.clients);
        clients[place] = match clients[place] {
            Client::Idle if invoked == shape.operations => {
                if clients.iter().all(|client| matches!(client, Client::Idle)) {
                    return history;
                }
                Client::Idle
            }
            Client::Idle => {
                invoked += 1;
                let key = Key(u32::try_from(below(generator, shape.keys)).unwrap());
                Client::Waiting(history.invoke(process[place], key, ask(generator, shape)))
            }
            Client::Waiting(number) if generator.chance(shape.unknown) => {
                if generator.chance(60) {
                    abandoned.push(number);
                }
                history.complete(number, Outcome::Unknown);
                process[place] += u32::try_from(shape.clients).unwrap();
                Client::Idle
            }
            Client::Waiting(number) => {
                let operation = &history.operations()[number];
                Client::Served(number, serve(&mut held[operation.key.0 as usize], operation.kind))
            }
            Client::Served(number, outcome) => {
                let kind = history.operations()[number].kind;
                let outcome =
                    if generator.chance(shape.made_up) { make_up(generator, shape, kind) } else { outcome };
                history.complete(number, outcome);
                Client::Idle
            }
        };
    }
}

/// Shapes small enough for brute force, from nearly always linearizable to nearly never.
pub(crate) fn small(generator: &mut Rng, operations_max: u64) -> Shape {
    Shape {
        clients: generator.within(&(2..=5)),
        operations: generator.within(&(2..=operations_max)),
        keys: generator.within(&(1..=2)),
        values: generator.within(&(1..=3)),
        unknown: [0, 10, 30, 60][below(generator, 4)],
        made_up: [0, 20, 50, 100][below(generator, 4)],
    }
}

/// The history with one of its late reads spoilt: it returned what nobody wrote.
pub(crate) fn spoilt(history: &History) -> History {
    let operations = history.operations();
    let is_late_read = |number: &usize| matches!(operations[*number].outcome, Outcome::Saw(_));
    let read = (operations.len() * 3 / 4..operations.len()).find(is_late_read).unwrap();
    let mut events: Vec<(usize, usize, bool)> = Vec::new();
    for (number, operation) in operations.iter().enumerate() {
        events.push((operation.invoked, number, false));
        events.extend(operation.returned.map(|returned| (returned, number, true)));
    }
    events.sort_unstable();
    let mut copy = History::new();
    for (_, number, is_return) in events {
        let operation = &operations[number];
        if is_return {
            let outcome = if number == read { Outcome::Saw(Value(u32::MAX)) } else { operation.outcome };
            copy.complete(number, outcome);
        } else {
            copy.invoke(operation.process, operation.key, operation.kind);
        }
    }
    copy
}
