//! A breadth-first search of every state of a bounded model.
//!
//! Only a state's fingerprint, its parent, and the action that led to it are stored, which takes 24 bytes. States are numbered in order
//! of discovery, so the numbers not yet expanded *are* the frontier. To expand a state, the search rebuilds it by replaying its path
//! from the root. That is cheap, because consecutive states share most of their path and the clusters along the current path are
//! cached: one per step of the path, not one per state.

use super::limitation::Limitation;
use super::shrink::seeded;
use super::used_bounds::UsedBounds;
use super::visited::Visited;
use crate::model::Bounds;
use crate::run::DemoRun;
use crate::sim::history::Violation;
use crate::sim::{Action, Cluster, EventKind, StepInputs};

/// The maximum number of outcomes to explore for one action. Each outcome is one combination of the choices that the
/// node makes.
pub(super) const OUTCOMES_MAX: usize = 100_000;

/// A state that was rebuilt by replaying its path.
struct RebuiltState {
    /// The state's number.
    state: u32,
    cluster: Box<dyn Cluster>,
    spent: UsedBounds,
}

/// An incremental search of every state of a bounded model.
pub struct Exhaustive {
    bounds: Bounds,
    visited: Visited,
    /// For each state number, the parent state and the action that leads from the parent to the state. The root, state
    /// 0, is its own parent and has a placeholder action.
    parents: Vec<(u32, Action)>,
    /// Pairs of a state number and the seed of the action that leads to that state, sorted by state number. Seeds of 0
    /// are omitted.
    seeds: Vec<(u32, u64)>,
    /// The number of nodes whose startup is part of the search. Every path begins by starting these nodes in order.
    starts: usize,
    limitations: Vec<Limitation>,
    /// The number of the next state to expand, and the current search depth.
    next: usize,
    depth: usize,
    /// The number of the first state at the next depth.
    level_end: usize,
    /// The path from the root to the most recently expanded state, indexed by depth.
    path: Vec<RebuiltState>,
    found: Option<(u32, Violation)>,
}

impl Exhaustive {
    /// Creates a search that starts from `root`.
    pub fn new(root: Box<dyn Cluster>, bounds: Bounds) -> Self {
        Self::with_starts(root, bounds, 0)
    }

    /// Creates a search that begins after all nodes of `run` have started. If any node makes a nondeterministic choice
    /// during startup, the search begins before startup instead, so that it covers every choice.
    pub(super) fn of_run(mut run: DemoRun, bounds: Bounds) -> Self {
        let roster = run.roster();
        run.seek(0);

        // Start the nodes in a copy of the cluster. A `next_seed` means that a start has another possible outcome.
        let mut probe = run.cluster().box_clone();
        let mut start = |node| probe.apply(Action::Start(node), seeded(0)).map(|_| probe.last_inputs());
        let inputs: Vec<StepInputs> = roster.ids().filter_map(&mut start).collect();
        if inputs.iter().any(|inputs| inputs.next_seed.is_some()) {
            return Self::with_starts(run.cluster().box_clone(), bounds, roster.len());
        }

        run.seek(roster.len());
        let mut search = Self::new(run.cluster().box_clone(), bounds);
        if inputs.iter().any(|inputs| inputs.used_random) {
            search.add_limitation(Limitation::RandomNumbers);
        }

        // If the run did anything but start its nodes, or has lost a message already, the root omits some runs.
        let has_started =
            run.records().iter().take(roster.len()).all(|record| record.happening == EventKind::Start);
        // The probe bypasses the network, so it still has every message that the nodes sent.
        let has_lost_message = run.cluster().flights().len() != probe.flights().len();
        if !has_started || has_lost_message {
            search.add_limitation(Limitation::Startup);
        }
        search
    }

    fn with_starts(root: Box<dyn Cluster>, bounds: Bounds, starts: usize) -> Self {
        let spent = UsedBounds::default();
        let mut visited = Visited::default();
        visited.insert(fingerprint(&*root, spent, starts));
        let found = root.violations().first().map(|violation| (0, violation.clone()));
        let placeholder = Action::Start(crate::sim::NodeId(0));

        Self {
            bounds,
            visited,
            parents: vec![(0, placeholder)],
            seeds: Vec::new(),
            starts,
            limitations: Vec::new(),
            next: 0,
            depth: 0,
            level_end: 1,
            path: vec![RebuiltState { state: 0, cluster: root, spent }],
            found,
        }
    }

    /// Expands states until about `actions` actions have been tried or the search ends.
    pub fn advance(&mut self, actions: usize) {
        let mut tried = 0;
        while tried < actions && !self.is_over() {
            if self.next == self.level_end {
                self.depth += 1;
                self.level_end = self.parents.len();
            }
            tried += 1 + self.expand_next();
            self.next += 1;
        }
    }

    /// Tries every outcome of every action that is possible in the next state, and returns the number of outcomes.
    fn expand_next(&mut self) -> usize {
        self.rebuild(self.next);
        // Take the state out of `path` while `visit` borrows `self`.
        let Some(parent) = self.path.pop() else { return 0 };
        // During startup, each step starts one node, so the depth is also the position of the next node to start.
        let actions = match parent.cluster.roster().ids().nth(self.depth) {
            Some(node) if self.depth < self.starts => vec![Action::Start(node)],
            _ => self.bounds.choices(&*parent.cluster, parent.spent),
        };

        let mut tried = 0;
        for action in actions {
            let limit = tried + OUTCOMES_MAX;
            let mut next_seed = Some(0);
            while self.found.is_none()
                && let Some(seed) = next_seed
            {
                if tried == limit {
                    self.add_limitation(Limitation::Outcomes);
                    break;
                }
                tried += 1;
                next_seed = self.visit(&parent, action, seed);
            }
        }

        self.path.push(parent);
        tried
    }

    /// Records the state that one outcome of an action leads to, unless it is known or out of bounds. Returns the seed
    /// of the action's next outcome, or `None` if there is none or the action isn't possible.
    fn visit(&mut self, parent: &RebuiltState, action: Action, seed: u64) -> Option<u64> {
        let (cluster, spent) = act(&self.bounds, parent, action, seed)?;
        let StepInputs { next_seed, used_random, read_clock, .. } = cluster.last_inputs();

        if used_random {
            self.add_limitation(Limitation::RandomNumbers);
        }
        let is_after_startup = self.depth >= self.starts;
        if read_clock && is_after_startup {
            self.add_limitation(Limitation::Clock);
        }

        // A violation counts even if the state exceeds the bounds.
        let violation = cluster.violations().first();
        if violation.is_none() && is_after_startup && !self.bounds.admits(&*cluster) {
            self.add_limitation(Limitation::InFlight(self.bounds.in_flight));
            return next_seed;
        }

        let unstarted = self.starts.saturating_sub(self.depth + 1);
        if self.visited.insert(fingerprint(&*cluster, spent, unstarted)) {
            let state = number(self.parents.len());
            self.parents.push((parent.state, action));
            if seed != 0 {
                self.seeds.push((state, seed));
            }
            self.found = violation.map(|violation| (state, violation.clone()));
            if cluster.has_undecided_invariant() {
                self.add_limitation(Limitation::Undecided);
            }
        }
        next_seed
    }

    fn add_limitation(&mut self, limitation: Limitation) {
        if !self.limitations.contains(&limitation) {
            self.limitations.push(limitation);
        }
    }

    /// The reasons, among those encountered so far, why the search misses some runs that are within its limits on
    /// requests, timeouts, and faults.
    pub fn limitations(&self) -> &[Limitation] {
        &self.limitations
    }

    /// The seed of the action that leads to a state.
    fn seed(&self, state: u32) -> u64 {
        self.seeds.binary_search_by_key(&state, |(state, _)| *state).map_or(0, |index| self.seeds[index].1)
    }

    /// Rebuilds the given state, which must be at the current depth, by replaying actions from its nearest ancestor in
    /// `path`. The state becomes the last entry of `path`.
    fn rebuild(&mut self, state: usize) {
        let mut missing = Vec::new();
        let mut ancestor = number(state);
        let mut depth = self.depth;
        while self.path.get(depth).is_none_or(|rebuilt| rebuilt.state != ancestor) {
            missing.push(ancestor);
            let (parent, _) = self.parents[ancestor as usize];
            ancestor = parent;
            depth -= 1;
        }
        self.path.truncate(depth + 1);

        for &state in missing.iter().rev() {
            let Some(parent) = self.path.last() else { return };
            let (_, action) = self.parents[state as usize];
            let Some((cluster, spent)) = act(&self.bounds, parent, action, self.seed(state)) else { return };
            self.path.push(RebuiltState { state, cluster, spent });
        }
    }

    /// The number of distinct states discovered.
    pub fn states(&self) -> usize {
        self.parents.len()
    }

    /// The depth of the most recently expanded state, in actions. All shallower states have been expanded.
    pub fn depth(&self) -> usize {
        self.depth
    }

    /// The number of states discovered but not yet expanded.
    pub fn frontier(&self) -> usize {
        self.parents.len() - self.next
    }

    /// Whether a violation was found or all states have been expanded.
    pub fn is_over(&self) -> bool {
        self.found.is_some() || self.next == self.parents.len()
    }

    /// The shortest path from the root to a state that violates an invariant, and the violation.
    pub fn found(&self) -> Option<(Vec<Action>, &Violation)> {
        let (steps, violation) = self.found_with_seeds()?;
        Some((steps.into_iter().map(|(action, _)| action).collect(), violation))
    }

    /// Like [`Exhaustive::found`], with the [seed](crate::sim::StepContext::seed) that reproduces each action's choices.
    pub(crate) fn found_with_seeds(&self) -> Option<(Vec<(Action, u64)>, &Violation)> {
        let (state, violation) = self.found.as_ref()?;

        let mut actions = Vec::new();
        let mut at = *state;
        while at != 0 {
            let (parent, action) = self.parents[at as usize];
            actions.push((action, self.seed(at)));
            at = parent;
        }

        actions.reverse();
        Some((actions, violation))
    }
}

/// The successor state after an action; `None` if the action isn't possible.
fn act(
    bounds: &Bounds,
    from: &RebuiltState,
    action: Action,
    seed: u64,
) -> Option<(Box<dyn Cluster>, UsedBounds)> {
    let mut cluster = from.cluster.box_clone();
    cluster.apply(action, seeded(seed))?;
    Some((cluster, bounds.spend(from.spent, action)))
}

/// Hashes a state in which `unstarted` nodes have yet to start. The count matters because starting a node may change nothing else.
fn fingerprint(cluster: &dyn Cluster, spent: UsedBounds, unstarted: usize) -> u64 {
    Bounds::fingerprint(cluster, spent).wrapping_add(unstarted as u64)
}

fn number(state: usize) -> u32 {
    u32::try_from(state).unwrap_or(u32::MAX)
}
