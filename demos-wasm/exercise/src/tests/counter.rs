//! A small exercise that answers the requests of `harness.js` in Rust: Ann asks a store for numbers, which must be unique.

use std::cell::OnceCell;
use std::thread;

use serde_json::{Value, json};

use crate::model::{self, program};
use crate::search::{Finding, Search, Status};
use crate::simulation::Simulation;

/// The mistakes of the solution and the gaps of the model.
#[derive(Clone, Copy, Default)]
pub(super) struct Flaws {
    /// The store keeps its counter in memory.
    pub(super) is_volatile: bool,
    /// Ann never repeats a request.
    pub(super) never_retries: bool,
    /// Ann repeats a request after a random time, which is often longer than the settling period.
    pub(super) is_sluggish: bool,
    /// The model can't decide this kind of property once Ann has three numbers.
    pub(super) undecided: Option<&'static str>,
}

thread_local! {
    static EXERCISE: OnceCell<(Flaws, Value)> = const { OnceCell::new() };
}

/// Loads the exercise with these named tests, and calls `act`. A thread can load only one exercise.
pub(super) fn with<T: Send>(flaws: Flaws, tests: Value, act: impl FnOnce() -> T + Send) -> T {
    let load = || {
        EXERCISE.with(|exercise| _ = exercise.set((flaws, tests)));
        program::connect(respond);
        model::load().unwrap();
        act()
    };
    thread::scope(|scope| scope.spawn(load).join().unwrap())
}

/// Runs a whole search, `stride` steps at a time.
pub(super) fn search(options: Value, stride: u64) -> Search {
    let mut search = Search::new(serde_json::from_value(options).unwrap()).unwrap();
    while !search.is_over() {
        search.advance(stride);
    }
    search
}

pub(super) fn check() -> Search {
    search(json!({ "mode": "check" }), 1000)
}

pub(super) fn statuses(search: &Search) -> Vec<Status> {
    search.results.iter().map(|result| result.status).collect()
}

/// The run of the first failure.
pub(super) fn failure(search: &Search) -> &Simulation {
    match &search.results[search.failure.expect("a test fails")].finding {
        Some(Finding::Run(run)) => run,
        _ => panic!("the failure has no run"),
    }
}

fn respond(request: &str) -> String {
    let lines: Vec<&str> = request.split('\n').collect();
    let parse = |text: &str| serde_json::from_str::<Value>(text).unwrap();
    let response = EXERCISE.with(|exercise| {
        let (flaws, tests) = exercise.get().unwrap();
        match lines[..] {
            ["describe", index] => describe(tests, index.parse().unwrap()).to_string(),
            ["step", _, node, handler, _, state, values] => {
                let mut state = parse(state);
                let effects = step(*flaws, (node, handler), &mut state, &parse(values));
                format!("{state}\nfalse\n{}", effects.join("\n"))
            }
            ["check", _, kind, _, history, ann, _] => {
                evaluate(*flaws, kind, &parse(&format!("[{history}]")), &parse(ann)).to_string()
            }
            ["check-logs", ..] => "[]".to_owned(),
            ["trace", ..] => r#"{"lines":[1]}"#.to_owned(),
            _ => panic!("unexpected request {request:?}"),
        }
    });
    format!("+{response}")
}

fn describe(tests: &Value, index: usize) -> Value {
    let node = |name, shape, requests: &[&str], state: Value| json!({ "name": name, "shape": shape, "requests": requests, "state": state.to_string(), "functions": [] });
    let mut model = json!({
        "tests": tests.as_array().unwrap().len(),
        "nodes": [node("Ann", "person", &["count"], json!({ "waiting": [] })), node("store", "store", &[], json!({}))],
        "run": [["Ann", "count"], ["Ann", "count"]],
        "safety": ["Unique"],
        "liveness": ["Answered"],
        "schedules": 40,
    });
    for (key, value) in index.checked_sub(1).and_then(|index| tests[index].as_object()).into_iter().flatten()
    {
        model[key] = value.clone();
    }
    model
}

fn step(flaws: Flaws, event: (&str, &str), state: &mut Value, values: &Value) -> Vec<String> {
    let ask = |id: &Value| format!("send\tstore\t{}", json!({ "type": "ask", "id": id }));
    let longest = if flaws.is_sluggish { 1300 } else { 100 };
    let retry = (!flaws.never_retries).then(|| format!("set\t\"retry\"\t100\t{longest}"));
    match (event, state["waiting"].as_array_mut()) {
        (("Ann", "onRequest"), Some(waiting)) => {
            waiting.push(values[0]["number"].clone());
            [ask(&values[0]["number"])].into_iter().chain(retry).collect()
        }
        (("Ann", "onTimer"), Some(waiting)) if !waiting.is_empty() => {
            waiting.iter().map(ask).chain(retry).collect()
        }
        (("Ann", "onMessage"), Some(waiting)) if waiting.contains(&values[1]["id"]) => {
            waiting.retain(|id| *id != values[1]["id"]);
            vec![format!("record\t{}", values[1]["number"])]
        }
        (("store", "onMessage"), _) => {
            let last = &mut state[if flaws.is_volatile { "last" } else { "disk" }];
            *last = (last.as_u64().unwrap_or(0) + 1).into();
            vec![format!("send\tAnn\t{}", json!({ "type": "number", "id": values[1]["id"], "number": last }))]
        }
        _ => Vec::new(),
    }
}

fn evaluate(flaws: Flaws, kind: &str, history: &Value, ann: &Value) -> Value {
    let numbers = history.as_array().unwrap();
    let has_repeat = (0..numbers.len()).any(|index| numbers[..index].contains(&numbers[index]));
    let violation = match kind {
        "safety" => has_repeat.then_some("Ann gets a number twice"),
        _ => (ann["waiting"] != json!([])).then_some("Ann still waits"),
    };
    let is_undecided = flaws.undecided == Some(kind) && numbers.len() == 3;
    let undecided = is_undecided.then(|| json!({ "property": kind, "reason": "three is too many" }));
    json!({ "violations": [violation], "undecided": undecided, "hasReadNodes": false })
}
