//! Compares the exhaustive search with the Stateright model checker. Both must find the same number of states in a
//! bounded model, although they use different search algorithms and state hashes.

#![expect(clippy::unwrap_used, reason = "a test that can't go on has failed")]

use std::any::Any;
use std::cell::RefCell;
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::marker::PhantomData;
use std::rc::Rc;

use demos::conformance::depth;
use demos::demo_cluster::DemoCluster;
use demos::explore::{Bounds, Exhaustive, UsedBounds};
use demos::figure::{Demo, Value, Values};
use demos::sim::{Action, Cluster, StepContext};
use demos_consensus::raft::demo::RaftElection;
use stateright::{Checker, Model, Property};

/// A bounded demo as a Stateright model.
struct Bounded<D> {
    off: &'static [&'static str],
    bounds: Bounds,
    demo: PhantomData<fn() -> D>,
}

impl<D: Demo> Bounded<D> {
    fn new(off: &'static [&'static str], bounds: Bounds) -> Self {
        Self { off, bounds, demo: PhantomData }
    }
}

/// A handle to a state of a demo. Stateright requires states that can move between threads, but the simulator's states
/// share data and cannot. The handle is therefore an index into a thread-local table, or `None` for the initial state,
/// which any thread can build. With a single search thread, all other states stay on the thread that created them.
struct State<D: Demo> {
    place: Option<usize>,
    off: &'static [&'static str],
    demo: PhantomData<fn() -> D>,
}

/// The data that a state's handle refers to: the cluster, and how much of the search bounds has been used to reach it.
struct StoredState {
    /// The cluster, as a type-erased `DemoCluster<D>`.
    stage: Box<dyn Any>,
    spent: UsedBounds,
}

thread_local! {
    /// The stored states, indexed by their handles. Free slots are `None`.
    static TABLE: RefCell<Vec<Option<Rc<StoredState>>>> = const { RefCell::new(Vec::new()) };
    static FREE: RefCell<Vec<usize>> = const { RefCell::new(Vec::new()) };
}

impl<D: Demo> State<D> {
    fn root(off: &'static [&'static str]) -> Self {
        Self { place: None, off, demo: PhantomData }
    }

    fn keep(&self, held: Rc<StoredState>) -> Self {
        let free = FREE.with_borrow_mut(Vec::pop);
        let place = TABLE.with_borrow_mut(|table| match free {
            Some(place) => {
                table[place] = Some(held);
                place
            }
            None => {
                table.push(Some(held));
                table.len() - 1
            }
        });
        Self { place: Some(place), ..*self }
    }

    fn held(&self) -> Rc<StoredState> {
        match self.place {
            None => {
                Rc::new(StoredState { stage: Box::new(started::<D>(self.off)), spent: UsedBounds::default() })
            }
            Some(place) => TABLE.with_borrow(|table| table[place].clone().unwrap()),
        }
    }
}

impl StoredState {
    fn stage<D: Demo>(&self) -> &DemoCluster<D> {
        self.stage.downcast_ref().unwrap()
    }
}

impl<D: Demo> Clone for State<D> {
    fn clone(&self) -> Self {
        match self.place {
            None => Self::root(self.off),
            Some(_) => self.keep(self.held()),
        }
    }
}

impl<D: Demo> Drop for State<D> {
    fn drop(&mut self) {
        let Some(place) = self.place else { return };
        let held = TABLE.with_borrow_mut(|table| table.get_mut(place).and_then(Option::take));
        if held.is_some() {
            FREE.with_borrow_mut(|free| free.push(place));
        }
    }
}

impl<D: Demo> PartialEq for State<D> {
    fn eq(&self, other: &Self) -> bool {
        hash(self) == hash(other)
    }
}

impl<D: Demo> fmt::Debug for State<D> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.held().stage::<D>().world().fmt(formatter)
    }
}

/// Hashes a state without the explorer's fingerprints, so that the comparison is independent. In-flight messages are
/// sorted by their standard library hashes.
impl<D: Demo> Hash for State<D> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let held = self.held();
        let stage = held.stage::<D>();
        let world = stage.world();
        world.nodes().hash(hasher);
        let in_flight = world.flights().iter().map(|flight| hash(&(flight.from, flight.to, &flight.message)));
        let mut in_flight: Vec<u64> = in_flight.collect();
        in_flight.sort_unstable();
        in_flight.hash(hasher);
        stage.ghost().hash(hasher);
        stage.requests().hash(hasher);
        held.spent.hash(hasher);
    }
}

fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

impl<D: Demo> Model for Bounded<D> {
    type State = State<D>;
    type Action = Action;

    fn init_states(&self) -> Vec<State<D>> {
        vec![State::root(self.off)]
    }

    fn actions(&self, state: &State<D>, actions: &mut Vec<Action>) {
        let held = state.held();
        actions.extend(self.bounds.choices(held.stage::<D>(), held.spent));
    }

    fn next_state(&self, state: &State<D>, action: Action) -> Option<State<D>> {
        let held = state.held();
        let mut stage = held.stage::<D>().clone();
        stage.apply(action, StepContext::default())?;
        let is_visited = !stage.violations().is_empty() || self.bounds.admits(&stage);
        let spent = self.bounds.spend(held.spent, action);
        is_visited.then(|| state.keep(Rc::new(StoredState { stage: Box::new(stage), spent })))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        let holds = |_: &Self, state: &State<D>| state.held().stage::<D>().violations().is_empty();
        vec![Property::always(HOLDS, holds)]
    }
}

const HOLDS: &str = "every invariant holds";

/// Creates a cluster with the rules in `off` disabled, in which all nodes have started and nothing else has happened.
fn started<D: Demo>(off: &[&str]) -> DemoCluster<D> {
    let off: Vec<_> = off.iter().map(|rule| ((*rule).to_owned(), Value::Flag(false))).collect();
    let values = Values::resolve(D::OPTIONS, D::MODEL.options, &off).unwrap();
    let mut stage = DemoCluster::new(D::new(&values), values, &D::scenarios()[0], None);
    for node in stage.roster().ids() {
        stage.apply(Action::Start(node), StepContext::default());
    }
    stage
}

fn ours<D: Demo>(off: &[&str], bounds: Bounds) -> Exhaustive {
    let mut search = Exhaustive::new(Box::new(started::<D>(off)), bounds);
    while !search.is_over() {
        search.advance(1_000);
    }
    search
}

/// Runs both searches to completion, asserts that neither finds a violation, and returns the number of states.
fn assert_same_state_count<D: Demo>(bounds: Bounds) -> usize {
    let ours = ours::<D>(&[], bounds);
    assert_eq!(ours.found(), None);
    let theirs = Bounded::<D>::new(&[], bounds).checker().spawn_dfs().join();
    theirs.assert_properties();
    println!("{} unique states for us, {} for Stateright", ours.states(), theirs.unique_state_count());
    assert_eq!(ours.states(), theirs.unique_state_count(), "ours, then Stateright's");
    ours.states()
}

/// Runs both searches until they find a violation, asserts that their counterexamples are equally long, and returns
/// that length in actions.
fn both_find_the_same_length<D: Demo>(off: &'static [&'static str], bounds: Bounds) -> usize {
    let ours = ours::<D>(off, bounds);
    let (actions, _) = ours.found().unwrap();
    let theirs = Bounded::<D>::new(off, bounds).checker().spawn_bfs().join();
    let path = theirs.discovery(HOLDS).unwrap();
    assert_eq!(actions.len(), path.into_actions().len(), "{off:?}: ours, then Stateright's");
    actions.len()
}

#[test]
fn a_small_raft_has_as_many_states_for_stateright_as_for_us() {
    let bounds = Bounds { timeouts: [1, 1, 0, 0], in_flight: 3, ..RaftElection::MODEL.bounds };
    assert_eq!(assert_same_state_count::<RaftElection>(bounds), 45_532);
}

#[test]
fn state_counts_match_with_losses_duplicates_and_power_failures() {
    let bounds = Bounds {
        timeouts: [1, 1, 0, 0],
        crashes: 0,
        power_failures: 1,
        losses: 1,
        duplications: 1,
        in_flight: 2,
        ..Bounds::SMALL.with_requests(1)
    };
    assert_eq!(assert_same_state_count::<RaftElection>(bounds), 17_380);
}

#[test]
fn state_counts_match_with_two_crashes() {
    let full = Bounds { crashes: 2, in_flight: 3, ..RaftElection::MODEL.bounds };
    let small = Bounds { timeouts: [1, 1, 0, 0], in_flight: 2, ..full };
    let (bounds, expected) = depth((small, 582), (full, 1_116_126));
    assert_eq!(assert_same_state_count::<RaftElection>(bounds), expected);
}

#[test]
#[ignore = "seven million states twice: cargo test --profile bench -p demos-wasm --features comparisons -- --ignored raft_of --nocapture"]
fn raft_of_three_servers_has_seven_million_states_and_each_keeps_every_invariant() {
    assert_eq!(assert_same_state_count::<RaftElection>(RaftElection::MODEL.bounds), 6_911_854);
}

#[test]
fn without_a_rule_both_find_a_shortest_way_to_break_an_invariant() {
    let bounds =
        Bounds { in_flight: Bounds::UNLIMITED, crashes: 0, ..RaftElection::MODEL.bounds.with_requests(0) };
    assert_eq!(both_find_the_same_length::<RaftElection>(&["one-vote"], bounds), 6);
    let with_power_failures = Bounds { power_failures: 1, ..bounds };
    assert_eq!(both_find_the_same_length::<RaftElection>(&["vote-durable"], with_power_failures), 8);
}
