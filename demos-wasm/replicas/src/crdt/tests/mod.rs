//! Tests the types against their laws, all delivery orders, random faults and another library, and with each rule
//! disabled.

mod differential;
mod guided;
mod histories;
mod laws;
mod orders;
mod picture;
mod protocol;
mod violations;

use super::ghost::meaning::Record;
use super::node::broadcast::Operation;
use super::node::context::{Context, Dot};
use super::node::kind::Effect;
use super::node::kind::{Kind, Request, Rules, Update};
use super::node::payload::{Element, Payload};
use demos_engine::sim::NodeId;

const REPLICAS: u8 = 3;

/// Three replicas without a network. A test can merge any replica into any other.
#[derive(Debug, Clone)]
struct ReplicaGroup {
    rules: Rules,
    payloads: Vec<Payload>,
    seen: Vec<Context>,
    updates: Vec<u32>,
    records: Vec<Record>,
    operations: Vec<Operation<Effect>>,
    deltas: Vec<Payload>,
}

impl ReplicaGroup {
    fn of(kind: Kind) -> Self {
        Self {
            rules: Rules::of(kind),
            payloads: vec![Payload::default(); 3],
            seen: vec![Context::default(); 3],
            updates: vec![0; 3],
            records: Vec::new(),
            operations: Vec::new(),
            deltas: Vec::new(),
        }
    }

    /// Requests the update with index `choice` at a replica. Returns false if the replica rejects it.
    fn ask(&mut self, replica: usize, choice: usize, clock: u64) -> bool {
        let updates = self.rules.kind.updates(&[Element(1), Element(2)]);
        let request = Request { update: updates[choice % updates.len()], clock };
        self.update(replica, request).is_some()
    }

    fn update(&mut self, replica: usize, request: Request) -> Option<Update> {
        let id = NodeId(u8::try_from(replica).unwrap());
        let dot = Dot { replica: id, number: self.updates[replica] + 1 };
        let effect = self.rules.prepare(&self.payloads[replica], request, dot)?;
        let request = Request { clock: self.rules.time(&self.payloads[replica], request.clock), ..request };
        self.updates[replica] += 1;
        let past = self.seen[replica].clone();
        self.seen[replica].insert(dot);
        self.records.push(Record { dot, request, past: past.clone() });
        self.deltas.push(self.rules.mutate(&mut self.payloads[replica], id, &effect));
        self.operations.push(Operation { dot, past, body: effect });
        Some(request.update)
    }

    fn merge(&mut self, into: usize, from: usize) {
        let theirs = self.payloads[from].clone();
        let seen = self.seen[from].clone();
        self.payloads[into].join(&theirs, self.rules);
        self.seen[into].join(&seen);
    }

    /// Takes one step of a random history: replica `who` either merges the state of replica `whom` or makes an update,
    /// depending on `what`.
    fn random_step(&mut self, (what, who, whom): (u8, u8, u8), time: u64) {
        let who = usize::from(who % REPLICAS);
        let whom = usize::from(whom % REPLICAS);
        if what.is_multiple_of(3) {
            self.merge(who, whom);
        } else {
            self.ask(who, usize::from(what / 3), time);
        }
    }
}
