//! The data that an exercise's `model.js` declares, excluding its functions.
//!
//! Each named test is a whole [`Model`], because it can override any setting. One of them is selected at a time.

use std::cell::{Cell, OnceCell};

use demos_engine::sim::{CommandId, NodeId};
use serde::Deserialize;

use super::json::Json;

/// The maximum number of safety properties.
pub(crate) const SAFETY_MAX: usize = 32;

/// The settings of one test.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub(crate) struct Model {
    /// The test's position in [`tests`].
    #[serde(skip)]
    pub(crate) index: usize,
    pub(crate) name: String,
    pub(crate) group: String,
    /// What the grader awards for passing the test.
    pub(crate) points: f64,
    /// The number of named tests in the exercise. Without any, the model gets a simpler search.
    pub(crate) tests: usize,
    pub(crate) nodes: Vec<NodeModel>,
    /// The requests of the fault-free run, each as a node name and a request name.
    pub(crate) run: Vec<(String, String)>,
    /// Whether Run plays this named test too. Such a test has no faults.
    pub(crate) in_run: bool,
    pub(crate) faults: Faults,
    /// The names of the safety properties.
    pub(crate) safety: Vec<String>,
    pub(crate) liveness: Vec<String>,
    pub(crate) linearizable: bool,
    /// The length of the period in which requests and faults occur, in milliseconds.
    pub(crate) duration: u64,
    /// The time that the nodes have to recover after faults stop and before liveness is checked, in milliseconds.
    pub(crate) settle: u64,
    pub(crate) min_requests: u64,
    pub(crate) max_requests: u64,
    pub(crate) max_messages: u64,
    pub(crate) max_in_flight: u64,
    pub(crate) max_state_bytes: u64,
    pub(crate) schedules: u64,
    /// Whether safety must hold for any order of deliveries and timeouts.
    pub(crate) untimed: bool,
    /// The length of an untimed schedule.
    pub(crate) steps: Option<u64>,
    pub(crate) script: Vec<Waypoint>,
    pub(crate) ending: Option<Ending>,
    pub(crate) has_abstract: bool,
    pub(crate) has_explain: bool,
    /// Whether `explain` is also asked about the model's own safety properties.
    pub(crate) explains_safety: bool,
    /// Whether `init` draws random numbers, so that it must run again at every start.
    pub(crate) has_random_init: bool,
    /// The nodes' names, in the form that the engine needs.
    #[serde(skip)]
    pub(crate) names: OnceCell<Vec<(NodeId, &'static str)>>,
}

impl Default for Model {
    fn default() -> Self {
        Self {
            index: 0,
            name: String::new(),
            group: String::new(),
            points: 1.0,
            tests: 0,
            nodes: Vec::new(),
            run: Vec::new(),
            in_run: false,
            faults: Faults::default(),
            safety: Vec::new(),
            liveness: Vec::new(),
            linearizable: false,
            duration: 600,
            settle: 1_000,
            min_requests: 1,
            max_requests: 4,
            max_messages: 500,
            max_in_flight: 200,
            max_state_bytes: 16 << 10,
            schedules: 300,
            untimed: false,
            steps: None,
            script: Vec::new(),
            ending: None,
            has_abstract: false,
            has_explain: false,
            explains_safety: false,
            has_random_init: false,
            names: OnceCell::new(),
        }
    }
}

#[derive(Deserialize)]
pub(crate) struct NodeModel {
    pub(crate) name: String,
    pub(crate) shape: Shape,
    pub(crate) requests: Vec<String>,
    /// The initial state.
    pub(crate) state: Json,
    /// The names of the node's members that are functions.
    pub(crate) functions: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Shape {
    Server,
    Store,
    Person,
    Phone,
    Laptop,
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Faults {
    pub(crate) loss: bool,
    pub(crate) duplication: bool,
    pub(crate) delay: bool,
    pub(crate) partition: Partitions,
    /// The names of the nodes that can crash. `pause` lists the nodes that can pause.
    pub(crate) crash: Vec<String>,
    pub(crate) pause: Vec<String>,
}

impl Faults {
    pub(crate) fn is_empty(&self) -> bool {
        let Self { loss, duplication, delay, partition, crash, pause } = self;
        let has_partition = partition.are_random() || !partition.lasting().is_empty();
        !(*loss || *duplication || *delay || has_partition) && crash.is_empty() && pause.is_empty()
    }
}

#[derive(Deserialize)]
#[serde(untagged, expecting = "`partition` must be true, false, or a list of groups of nodes")]
pub(crate) enum Partitions {
    /// Whether the search chooses partitions.
    Random(bool),
    /// The groups of a partition that lasts for the whole period of faults.
    Lasting(Vec<Vec<String>>),
}

impl Default for Partitions {
    fn default() -> Self {
        Self::Random(false)
    }
}

impl Partitions {
    pub(crate) fn are_random(&self) -> bool {
        matches!(self, Self::Random(true))
    }

    pub(crate) fn lasting(&self) -> &[Vec<String>] {
        if let Self::Lasting(groups) = self { groups } else { &[] }
    }
}

/// One stage of a test's script. `docs/exercise-reference.md` describes the fields.
#[derive(Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields, default)]
pub(crate) struct Waypoint {
    pub(crate) crash: Vec<String>,
    pub(crate) restart: Vec<String>,
    pub(crate) lose: bool,
    pub(crate) requests: Vec<(String, String)>,
    pub(crate) groups: Option<Vec<Vec<String>>>,
    pub(crate) block: Vec<(String, String)>,
    pub(crate) timers: Option<Vec<String>>,
    pub(crate) steps: Option<u64>,
    pub(crate) optional: bool,
    pub(crate) has_until: bool,
    pub(crate) has_plan: bool,
}

/// The faults that remain during the settling period, and the requests made at its start.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Ending {
    pub(crate) crash: Vec<String>,
    pub(crate) groups: Vec<Vec<String>>,
    pub(crate) requests: Vec<(String, String)>,
}

thread_local! {
    static TESTS: Cell<&'static [Model]> = const { Cell::new(&[]) };
    static SELECTED: Cell<usize> = const { Cell::new(0) };
}

pub(super) fn install(tests: Vec<Model>) {
    TESTS.set(tests.leak());
}

/// The model itself, followed by its named tests.
pub(crate) fn tests() -> &'static [Model] {
    TESTS.get()
}

/// Makes [`model`] return this test.
pub(crate) fn select(test: &Model) {
    SELECTED.set(test.index);
}

/// Returns the selected test. It is global because the engine's callbacks are plain functions, which can't capture it.
pub(crate) fn model() -> &'static Model {
    tests().get(SELECTED.get()).expect("`exercise.load` is the first operation")
}

impl Model {
    pub(crate) fn has_named_tests(&self) -> bool {
        self.tests > 0
    }

    /// Whether Run plays this test: the model itself, for its `run`, or a test that asks for it.
    pub(crate) fn is_part_of_run(&self) -> bool {
        self.index == 0 || self.in_run
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..).map(NodeId).take(self.nodes.len())
    }

    pub(crate) fn node(&self, id: NodeId) -> &NodeModel {
        &self.nodes[id.index()]
    }

    pub(crate) fn name(&self, id: NodeId) -> &str {
        &self.node(id).name
    }

    pub(crate) fn find(&self, name: &str) -> Option<NodeId> {
        self.ids().find(|id| self.name(*id) == name)
    }

    pub(crate) fn find_all(&self, names: &[String]) -> Vec<NodeId> {
        names.iter().filter_map(|name| self.find(name)).collect()
    }

    /// Whether the node is a person or a device that uses servers.
    pub(crate) fn is_client(&self, id: NodeId) -> bool {
        let serves = |node: &NodeModel| matches!(node.shape, Shape::Server | Shape::Store);
        !serves(self.node(id)) && self.nodes.iter().any(serves)
    }

    pub(crate) fn allows_loss(&self) -> bool {
        self.faults.loss || self.faults.partition.are_random()
    }

    /// The time at which a timed schedule ends, in milliseconds.
    pub(crate) fn deadline(&self) -> u64 {
        self.duration + self.settle
    }

    /// The number of steps in an untimed schedule.
    pub(crate) fn untimed_steps(&self) -> u64 {
        self.steps.unwrap_or((8 * self.max_requests).max(150))
    }

    /// Looks up a request that a node accepts.
    pub(crate) fn request(&self, node: &str, request: &str) -> Option<(NodeId, CommandId)> {
        let id = self.find(node).filter(|id| self.node(*id).requests.iter().any(|known| known == request))?;
        Some((id, command_id(request)?))
    }

    /// All requests that any node accepts.
    pub(crate) fn requests(&self) -> Vec<(NodeId, CommandId)> {
        let of_node =
            |id| self.node(id).requests.iter().filter_map(move |name| Some((id, command_id(name)?)));
        self.ids().flat_map(of_node).collect()
    }
}

/// Returns the ID by which shared links and buttons refer to a request, or `None` if the request's name is invalid.
pub(crate) fn command_id(request: &str) -> Option<CommandId> {
    CommandId::read(&request.replace(' ', "-")).filter(|_| is_words(request, 15))
}

pub(super) fn is_words(text: &str, length_max: usize) -> bool {
    (1..=length_max).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b' ')
}
