//! The names and values that demo fences and links contain.

use demos::figure::OptionKind;
use serde_json::Value;

use crate::all_releases;

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn accepts(kind: OptionKind, released: &Value) -> bool {
    match kind {
        OptionKind::Flag { .. } => released["type"] == "flag",
        OptionKind::Integer { min, max, .. } => ["min", "max"]
            .iter()
            .all(|end| released[end].as_i64().is_some_and(|it| (min..=max).contains(&it))),
        OptionKind::Choice { values } => {
            released["type"] == "choice"
                && list(&released["values"]).iter().all(|value| values.contains(&value.as_str().unwrap()))
        }
    }
}

#[test]
fn every_released_demo_keeps_its_options_scenarios_questions_and_missions() {
    let mut missing = Vec::new();
    for line in all_releases("demos.jsonl").lines() {
        let released: Value = serde_json::from_str(line).unwrap();
        let id = released["id"].as_str().unwrap();
        let demo = demos::demos::find(id).unwrap_or_else(|| panic!("the demo {id} is gone"));
        for option in list(&released["options"]) {
            if !demo.options().iter().any(|spec| option["name"] == spec.name && accepts(spec.kind, option)) {
                missing.push(format!("{id}: option {option}"));
            }
        }
        let scenarios = demo.scenarios();
        for scenario in list(&released["scenarios"]) {
            let current = scenarios.iter().find(|current| scenario["id"] == current.id);
            let is_asked = |id: &Value| current.is_some_and(|it| it.questions.iter().any(|it| id == it.id));
            if current.is_none() || !list(&scenario["questions"]).iter().all(is_asked) {
                missing.push(format!("{id}: scenario {scenario}"));
            }
        }
        for mission in released.get("missions").map(list).unwrap_or_default() {
            if !demo.missions().iter().any(|current| mission == current.id) {
                missing.push(format!("{id}: mission {mission}"));
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}
