//! Replays deploys that were recorded on Engine 20.10.24. A recording has one line for each change.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::watch::{Answers, Progress, State, Watch, WatchContext, WatchedService, WatchedTask};

/// The polling interval, in milliseconds.
const POLL_INTERVAL: u64 = 500;

/// Loads a recording: the manager's responses, each with its time.
fn recorded(name: &str) -> Vec<(u64, Answers)> {
    let path = format!("{}/../../fixtures/watch/{name}.jsonl", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("a recording");
    let mut tasks = BTreeMap::new();
    let mut answers = Answers::default();
    let ids = |it: &Value| -> Vec<String> {
        let ids = it.as_array().into_iter().flatten().filter_map(Value::as_str);
        ids.map(str::to_owned).collect()
    };
    let moment = |line: &str| {
        let it: Value = serde_json::from_str(line).expect("JSON");
        if let Some(service) = WatchedService::read(&it["service"]) {
            answers.services = vec![service];
        }
        for task in it["tasks"].as_array().into_iter().flatten().filter_map(WatchedTask::read) {
            tasks.insert(task.id.clone(), task);
        }
        tasks.retain(|id, _| !ids(&it["gone"]).contains(id));
        if it["current"].is_array() {
            answers.current = ids(&it["current"]).into_iter().collect();
        }
        answers.tasks = tasks.values().cloned().collect();
        (it["at"].as_u64().expect("a time"), answers.clone())
    };
    text.lines().map(moment).collect()
}

/// Replays a recording until the state is final. Returns that time and the result.
fn replay(name: &str) -> (u64, Progress) {
    let recorded = recorded(name);
    let mut watch = Watch::new(&recorded[0].1.services);
    let last = recorded[recorded.len() - 1].0;
    for now in (0..last + 20_000).step_by(POLL_INTERVAL as usize) {
        let seen = recorded.iter().rfind(|it| it.0 <= now).expect("the first is at 0");
        let (found, _) = watch.observe(now, &seen.1, &WatchContext::default()).remove(0);
        if found.state.is_final() {
            return (now, found);
        }
    }
    panic!("{name} does not end");
}

#[test]
fn recorded_deploys_end_in_the_expected_state() {
    let mut wrong = Vec::new();
    for (name, state) in [
        ("good", State::Converged),
        ("same", State::Converged),
        ("zero", State::Converged),
        ("pause", State::Paused),
        ("image", State::Paused),
        ("ends", State::Paused),
        ("back", State::RolledBack),
        ("sick", State::RolledBack),
        ("loop", State::Crashing),
        ("later", State::Crashing),
        ("new", State::Crashing),
        ("none", State::NoImage),
        ("wait", State::Pending),
        ("stuck", State::Pending),
    ] {
        let (at, found) = replay(name);
        if found.state != state {
            wrong.push((name, state, at, found));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
