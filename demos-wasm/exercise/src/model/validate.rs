//! Validates what `model.js` declares. The reader's code runs in the same engine, so none of it is trusted.

use std::ops::RangeInclusive;

use demos_engine::sim::{Groups, NodeId};

use super::settings::{Model, NodeModel, SAFETY_MAX, Waypoint, command_id, is_words};

const NODES_MAX: u64 = 9;
const TESTS_MAX: u64 = 200;
const POINTS_MAX: u32 = 1_000;
const NAME_LENGTH_MAX: usize = 10;

pub(crate) fn model(model: &Model) -> Result<(), String> {
    limits(model)?;
    if model.safety.is_empty() && model.liveness.is_empty() && !model.linearizable {
        return Err("it has no `safety` or `liveness` property, so any solution would pass".to_owned());
    }
    if !(0.0..=f64::from(POINTS_MAX)).contains(&model.points) {
        return Err(format!("`points` must be from 0 to {POINTS_MAX}"));
    }
    if model.index > 0 && model.name.trim().is_empty() {
        return Err("the test needs a `name`".to_owned());
    }
    if !model.has_named_tests() && (model.untimed || model.ending.is_some() || model.min_requests != 1) {
        return Err("`untimed`, `ending` and `minRequests` need a list of `tests`".to_owned());
    }
    if !model.script.is_empty() && !model.untimed {
        return Err("a `script` needs `untimed: true`".to_owned());
    }
    if !model.script.is_empty() && !model.faults.partition.lasting().is_empty() {
        return Err("a `script` can't have a lasting `partition`; give its waypoints `groups`".to_owned());
    }
    if model.in_run && (!model.faults.is_empty() || model.untimed || model.ending.is_some()) {
        return Err(
            "Run has no faults, so `inRun` needs `faults: {}`, `untimed: false`, and no `ending`".to_owned()
        );
    }
    model.ids().try_for_each(|id| node(model.node(id), id))?;
    nodes_exist(model, "faults", model.faults.crash.iter().chain(&model.faults.pause))?;
    let groups = model.faults.partition.lasting();
    within("the number of groups in `partition`", groups.len() as u64, 0..=Groups::COUNT.into())?;
    nodes_exist(model, "faults", groups.iter().flatten())?;
    requests_exist(model, "run", &model.run)?;
    if let Some(ending) = &model.ending {
        within("the number of groups in `ending`", ending.groups.len() as u64, 0..=Groups::COUNT.into())?;
        nodes_exist(model, "ending", ending.crash.iter().chain(ending.groups.iter().flatten()))?;
        requests_exist(model, "ending", &ending.requests)?;
    }
    model.script.iter().try_for_each(|stage| waypoint(model, stage))
}

fn limits(model: &Model) -> Result<(), String> {
    within("the number of nodes", model.nodes.len() as u64, 1..=NODES_MAX)?;
    within("the number of tests", model.tests as u64, 0..=TESTS_MAX)?;
    within("the number of safety properties", model.safety.len() as u64, 0..=SAFETY_MAX as u64)?;
    within("`duration`", model.duration, 100..=120_000)?;
    within("`settle`", model.settle, 1..=120_000)?;
    within("`maxRequests`", model.max_requests, u64::from(!model.has_named_tests())..=1_000)?;
    within("`minRequests`", model.min_requests, 0..=model.max_requests.max(1))?;
    within("`maxMessages`", model.max_messages, 1..=200_000)?;
    within("`maxInFlight`", model.max_in_flight, 40..=5_000)?;
    within("`maxStateBytes`", model.max_state_bytes, 256..=1 << 18)?;
    within("`schedules`", model.schedules, if model.has_named_tests() { 1 } else { 2 }..=10_000)?;
    within("`steps`", model.untimed_steps(), 0..=20_000)?;
    within("the number of requests in `run`", model.run.len() as u64, 0..=model.duration / 100)
}

pub(crate) fn waypoint(model: &Model, waypoint: &Waypoint) -> Result<(), String> {
    let Waypoint { crash, restart, groups, block, timers, .. } = waypoint;
    let links = block.iter().flat_map(|(from, to)| [from, to]);
    let grouped = groups.iter().flatten().flatten();
    let names = crash.iter().chain(restart).chain(grouped).chain(links).chain(timers.iter().flatten());
    nodes_exist(model, "script", names)?;
    within("a waypoint's `steps`", waypoint.steps.unwrap_or(0), 0..=20_000)?;
    requests_exist(model, "script", &waypoint.requests)
}

fn nodes_exist<'a>(
    model: &Model,
    key: &str,
    mut names: impl Iterator<Item = &'a String>,
) -> Result<(), String> {
    match names.find(|name| model.find(name).is_none()) {
        Some(name) => Err(format!("`{key}` names the unknown node “{name}”")),
        None => Ok(()),
    }
}

fn requests_exist(model: &Model, key: &str, requests: &[(String, String)]) -> Result<(), String> {
    match requests.iter().find(|(node, request)| model.request(node, request).is_none()) {
        Some((node, request)) => Err(format!("`{key}` needs a node “{node}” with the request “{request}”")),
        None => Ok(()),
    }
}

fn node(node: &NodeModel, id: NodeId) -> Result<(), String> {
    let name = &node.name;
    // The engine writes names into HTML without escaping them.
    if !is_words(name, NAME_LENGTH_MAX) {
        return Err(format!("the name “{name}” must be 1 to {NAME_LENGTH_MAX} letters, digits, and spaces"));
    }
    if name.split(' ').any(|word| NodeId::read(word).is_some_and(|other| other != id || word != name)) {
        return Err(format!("the name “{name}” is reserved; call this node “{id}”, or use a word"));
    }
    match node.requests.iter().find(|request| command_id(request).is_none()) {
        Some(request) => Err(format!("the request “{request}” must be 1 to 15 letters, digits, and spaces")),
        None => Ok(()),
    }
}

fn within(what: &str, value: u64, range: RangeInclusive<u64>) -> Result<(), String> {
    if range.contains(&value) {
        return Ok(());
    }
    Err(format!("{what} must be from {} to {}, but is {value}", range.start(), range.end()))
}
