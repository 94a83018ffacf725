//! A breadth-first search of every state of a bounded model.
//!
//! Only a state's fingerprint, its parent, and the action that led to it are stored, which takes 24 bytes. States are numbered in order
//! of discovery, so the numbers not yet expanded *are* the frontier. To expand a state, the search rebuilds it by replaying its path
//! from the root. That is cheap, because consecutive states share most of their path and the clusters along the current path are
//! cached: one per step of the path, not one per state.

use super::used_bounds::UsedBounds;
use super::visited::Visited;
use crate::model::Bounds;
use crate::sim::history::Violation;
use crate::sim::{Action, Cluster, StepContext};

/// A state that was rebuilt by replaying its path.
struct Standing {
    /// The state's number.
    state: u32,
    cluster: Box<dyn Cluster>,
    spent: UsedBounds,
}

/// An incremental search of every state of a bounded model.
pub struct Exhaustive {
    bounds: Bounds,
    visited: Visited,
    /// Each state's parent and the action that leads from it, indexed by state number. The root, state 0, is its own parent and has a
    /// placeholder action.
    ways: Vec<(u32, Action)>,
    /// The next state to expand, and its depth.
    next: usize,
    depth: usize,
    /// The first state of the next depth level.
    level_end: usize,
    /// The path from the root to the most recently expanded state, indexed by depth.
    path: Vec<Standing>,
    found: Option<(u32, Violation)>,
}

impl Exhaustive {
    /// Creates a search that starts from `root`.
    pub fn new(root: Box<dyn Cluster>, bounds: Bounds) -> Self {
        let spent = UsedBounds::default();
        let mut visited = Visited::default();
        visited.insert(Bounds::fingerprint(&*root, spent));
        let found = root.violations().first().map(|violation| (0, violation.clone()));
        let anything = Action::Start(crate::sim::NodeId(0));
        Self {
            bounds,
            visited,
            ways: vec![(0, anything)],
            next: 0,
            depth: 0,
            level_end: 1,
            path: vec![Standing { state: 0, cluster: root, spent }],
            found,
        }
    }

    /// Expands states until about `actions` actions have been tried or the search ends.
    pub fn advance(&mut self, actions: usize) {
        let mut tried = 0;
        while tried < actions && !self.is_over() {
            if self.next == self.level_end {
                self.depth += 1;
                self.level_end = self.ways.len();
            }
            tried += 1 + self.look();
            self.next += 1;
        }
    }

    /// Tries every action that is possible in the next state, and returns the number of actions.
    fn look(&mut self) -> usize {
        self.stand_at(self.next);
        let Some(here) = self.path.last() else { return 0 };
        let choices = self.bounds.choices(&*here.cluster, here.spent);
        for &action in &choices {
            let Some((cluster, spent)) = act(&self.bounds, here, action) else { continue };
            // A violation counts even if the state exceeds the bounds.
            let violation = cluster.violations().first();
            let is_admitted = violation.is_some() || self.bounds.admits(&*cluster);
            if !is_admitted || !self.visited.insert(Bounds::fingerprint(&*cluster, spent)) {
                continue;
            }
            self.ways.push((here.state, action));
            if let Some(violation) = violation {
                self.found = Some((number(self.ways.len() - 1), violation.clone()));
                break;
            }
        }
        choices.len()
    }

    /// Rebuilds a state at the current depth.
    fn stand_at(&mut self, state: usize) {
        let mut missing = Vec::new();
        let mut at = number(state);
        let mut depth = self.depth;
        while self.path.get(depth).is_none_or(|standing| standing.state != at) {
            missing.push(at);
            at = self.ways[at as usize].0;
            depth -= 1;
        }
        self.path.truncate(depth + 1);
        for &state in missing.iter().rev() {
            let Some(parent) = self.path.last() else { return };
            let action = self.ways[state as usize].1;
            let Some((cluster, spent)) = act(&self.bounds, parent, action) else { return };
            self.path.push(Standing { state, cluster, spent });
        }
    }

    /// The number of distinct states discovered.
    pub fn states(&self) -> usize {
        self.ways.len()
    }

    /// The depth of the most recently expanded state, in actions. All shallower states have been expanded.
    pub fn depth(&self) -> usize {
        self.depth
    }

    /// The number of states discovered but not yet expanded.
    pub fn frontier(&self) -> usize {
        self.ways.len() - self.next
    }

    /// Whether a violation was found or all states have been expanded.
    pub fn is_over(&self) -> bool {
        self.found.is_some() || self.next == self.ways.len()
    }

    /// The shortest path from the root to a state that violates an invariant, and the violation.
    pub fn found(&self) -> Option<(Vec<Action>, &Violation)> {
        let (state, violation) = self.found.as_ref()?;
        let mut actions = Vec::new();
        let mut at = *state;
        while at != 0 {
            let (parent, action) = self.ways[at as usize];
            actions.push(action);
            at = parent;
        }
        actions.reverse();
        Some((actions, violation))
    }
}

/// The successor state after an action; `None` if the action isn't possible.
fn act(bounds: &Bounds, from: &Standing, action: Action) -> Option<(Box<dyn Cluster>, UsedBounds)> {
    let mut cluster = from.cluster.box_clone();
    cluster.apply(action, StepContext::default())?;
    Some((cluster, bounds.spend(from.spent, action)))
}

fn number(state: usize) -> u32 {
    u32::try_from(state).unwrap_or(u32::MAX)
}
