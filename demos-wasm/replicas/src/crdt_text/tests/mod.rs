//! Tests both algorithms against all delivery orders, naive implementations, another library and random faults. Also
//! tests undo, the text box and the guided runs.

mod boxes;
mod guided;
mod histories;
#[cfg(feature = "comparisons")]
mod library;
mod oracle;
mod orders;
mod picture;
mod runs;
mod search;
mod undo;

use super::node::document::{Algorithm, Document, Edit};
use crate::crdt::node::broadcast::Operation;
use crate::crdt::{Context, Dot};
use demos_engine::sim::{NodeId, Rng};

const BOTH: [Algorithm; 2] = [Algorithm::Fugue, Algorithm::Rga];

/// Replicas without a network. A test can deliver any operation to any replica that has its dependencies.
#[derive(Debug, Clone)]
struct ReplicaGroup {
    algorithm: Algorithm,
    documents: Vec<Document>,
    applied: Vec<Context>,
    operations: Vec<Operation<Edit>>,
}

impl ReplicaGroup {
    fn of(replicas: usize, algorithm: Algorithm) -> Self {
        Self {
            algorithm,
            documents: vec![Document::default(); replicas],
            applied: vec![Context::default(); replicas],
            operations: Vec::new(),
        }
    }

    fn text(&self, who: usize) -> String {
        self.documents[who].text(self.algorithm)
    }

    fn announce(&mut self, who: usize, edit: Edit) -> Dot {
        let replica = NodeId(u8::try_from(who).unwrap());
        let dot = Dot { replica, number: self.applied[who].prefix(replica) + 1 };
        let past = self.applied[who].clone();
        self.operations.push(Operation { dot, past, body: edit });
        self.documents[who].apply(dot, &edit);
        self.applied[who].insert(dot);
        dot
    }

    /// Types a character after `at` visible characters.
    fn type_at(&mut self, who: usize, at: usize, letter: char) -> Dot {
        let left = at.checked_sub(1).map(|last| self.visible(who, last));
        let edit = self.documents[who].insert_after(left, letter);
        self.announce(who, edit)
    }

    fn visible(&self, who: usize, place: usize) -> Dot {
        self.documents[who].visible(self.algorithm).nth(place).unwrap().id
    }

    fn delete_at(&mut self, who: usize, place: usize) {
        self.announce(who, Edit::Delete(self.visible(who, place)));
    }

    /// Delivers up to `most` operations that the receiver lacks.
    fn deliver(&mut self, from: usize, to: usize, most: usize) {
        let known = self.applied[from].clone();
        let mut left = most;
        for operation in &self.operations {
            if left > 0 && known.contains(operation.dot) && !self.applied[to].contains(operation.dot) {
                assert!(self.applied[to].includes(&operation.past), "the list is in causal order");
                self.documents[to].apply(operation.dot, &operation.body);
                self.applied[to].insert(operation.dot);
                left -= 1;
            }
        }
    }

    fn meet(&mut self) {
        let all = self.documents.len();
        for (from, to) in (0..all).flat_map(|from| (0..all).map(move |to| (from, to))) {
            self.deliver(from, to, usize::MAX);
        }
    }

    /// Takes one random action. The caret tends to stay near recent edits, so that the histories contain runs of
    /// adjacent characters.
    fn random_step(&mut self, fate: &mut Rng) {
        let who = below(fate, self.documents.len());
        let count = self.documents[who].visible(self.algorithm).count();
        match below(fate, 8) {
            0 | 1 => {
                let from = below(fate, self.documents.len());
                let most = below(fate, 4) + 1;
                self.deliver(from, who, most);
            }
            2 if count > 0 => self.delete_at(who, below(fate, count)),
            _ => {
                let at = match below(fate, 3) {
                    0 => count,
                    1 => 0,
                    _ => below(fate, count + 1),
                };
                let letter = char::from(b'a' + u8::try_from(below(fate, 26)).unwrap());
                self.type_at(who, at, letter);
            }
        }
    }

    /// Makes a random replica undo or redo an operation, regardless of its author.
    fn undo(&mut self, fate: &mut Rng) {
        let who = below(fate, self.documents.len());
        let is_known = |it: &&Operation<Edit>| {
            self.applied[who].contains(it.dot) && !matches!(it.body, Edit::Undo { .. })
        };
        let known: Vec<Dot> = self.operations.iter().filter(is_known).map(|it| it.dot).collect();
        if !known.is_empty() {
            let edit = self.documents[who].undo(known[below(fate, known.len())]);
            self.announce(who, edit);
        }
    }

    fn at_random(seed: u64, replicas: usize, algorithm: Algorithm, steps: usize) -> Self {
        let mut fate = Rng::new(seed);
        let mut company = Self::of(replicas, algorithm);
        for _ in 0..steps {
            if below(&mut fate, 4) == 0 { company.undo(&mut fate) } else { company.random_step(&mut fate) }
        }
        company
    }
}

fn below(fate: &mut Rng, count: usize) -> usize {
    usize::try_from(fate.within(&(0..=count as u64 - 1))).unwrap()
}
