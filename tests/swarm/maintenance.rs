//! Follows `plan --maintenance` on the five nodes, and compares each step with its prediction.

use std::collections::BTreeMap;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::swarm::docker::{Swarm, list, text};

/// The placement of these services does not depend on Swarm's choice among equal nodes, except that of `web`.
const STACK: &str = "services:
  agent: {image: lab/busybox:1, deploy: {mode: global}}
  store: {image: lab/busybox:1, deploy: {placement: {constraints: [node.hostname == n3]}}}
  pair: {image: lab/busybox:1, deploy: {replicas: 2, placement: {constraints: [node.labels.zone == b]}}}
  web: {image: lab/busybox:1, deploy: {replicas: 5}}
";

/// Returns the number of running tasks of a service on each node.
fn placement(swarm: &Swarm, service: &str) -> BTreeMap<String, u64> {
    let mut counts = BTreeMap::new();
    for task in
        swarm.tasks().into_iter().filter(|it| it.service == service && it.state == "running")
    {
        *counts.entry(task.node.unwrap()).or_default() += 1;
    }
    counts
}

/// Waits until the services of a step have the predicted number of tasks, none of them on `drained`.
fn wait_for(swarm: &Swarm, step: &Value, moment: &str, drained: &str) {
    let start = Instant::now();
    let is_reached = |it: &Value| {
        let counts = placement(swarm, &text(&it["service"]));
        !counts.contains_key(drained) && it[moment] == counts.values().sum::<u64>()
    };
    while !list(&step["services"]).all(is_reached) {
        assert!(start.elapsed() < Duration::from_secs(90), "not {moment}: {step:#}");
        sleep(Duration::from_millis(200));
    }
    swarm.settled();
    assert!(list(&step["services"]).all(is_reached), "not {moment} for long: {step:#}");
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_maintenance_goes_as_planned() {
    let (swarm, folder) = (Swarm::of_the_lab(), tempfile::tempdir().unwrap());
    let file = folder.path().join("stack.yml");
    std::fs::write(&file, STACK).unwrap();
    swarm.deploy("shop", &file).unwrap();
    swarm.settled();
    let host = format!("unix://{}", swarm.socket("n1").display());
    let done = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .args([
            "plan",
            "--maintenance",
            "--live",
            "--images=false",
            "--format",
            "json",
            "-H",
            &host,
        ])
        .args(["-c", "stack.yml", "shop"])
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert!(done.status.success(), "{done:?}");
    let report: Value = serde_json::from_slice(&done.stdout).unwrap();
    assert_eq!(report["steps"][4]["role"], "leader");
    let mut downtimes = Vec::new();
    for step in list(&report["steps"]) {
        let node = text(&step["node"]);
        let commands: Vec<&str> =
            list(&step["actions"]).filter_map(|it| it["run"].as_str()).collect();
        let run =
            |command: &str| swarm.docker(&command.split(' ').skip(1).collect::<Vec<_>>()).unwrap();
        let [spreading @ .., drain, activate] = &commands[..] else { panic!("{commands:?}") };
        for command in spreading {
            run(command);
            swarm.settled();
        }
        let mut down = Vec::new();
        for service in ["shop_agent", "shop_pair", "shop_store", "shop_web"] {
            if placement(&swarm, service).keys().all(|it| *it == node) {
                down.push(service.to_owned());
            }
        }
        let predicted = list(&step["services"]).filter(|it| it["at_once"] == 0);
        assert_eq!(down, predicted.map(|it| text(&it["service"])).collect::<Vec<_>>(), "{node}");
        downtimes.extend(down);
        run(drain);
        wait_for(&swarm, step, "drained", &node);
        run(activate);
        wait_for(&swarm, step, "restored", "");
    }
    assert_eq!(downtimes, ["shop_store"]);
    for moved in list(&report["moved"]) {
        let mut real: Vec<u64> =
            placement(&swarm, &text(&moved["service"])).into_values().collect();
        let counts = moved["after"].as_object().unwrap().values();
        let mut planned: Vec<u64> = counts.filter_map(Value::as_u64).collect();
        real.sort_unstable();
        planned.sort_unstable();
        assert_eq!(real, planned, "{moved}");
    }
    assert_eq!(list(&report["spread"]).count(), 2, "{report:#}");
    swarm.reset();
}
