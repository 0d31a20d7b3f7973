//! Compares plans with a real swarm for random stacks, updates and node availabilities. `STACKS`
//! sets the number of stacks, `UPDATES` the number of batches of five updates, and `STACKS_SEED`
//! the seed.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::conformance::Tally;
use crate::support::{Dice, number};
use crate::swarm::case::Case;
use crate::swarm::docker::Swarm;
use crate::swarm::{placement, update};

/// The number of stacks if `STACKS` is not set.
const DEFAULT_STACKS: usize = 12;
/// The number of batches of updates if `UPDATES` is not set.
const DEFAULT_UPDATES: usize = 3;

const CONSTRAINTS: &[&str] = &[
    "node.role == worker",
    "node.role != worker",
    "node.hostname != n3",
    "node.labels.zone == a",
    "node.labels.zone != b",
    "node.labels.disk == ssd",
    "node.labels.disk != hdd",
    "engine.labels.rack == r2",
    "engine.labels.storage != hdd",
    "node.platform.os == linux",
];

const PREFERENCES: &[&str] =
    &["node.labels.zone", "node.labels.disk", "engine.labels.rack", "node.labels.absent"];

const AVAILABILITIES: &[&str] = &["active", "active", "active", "pause", "drain"];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn random_stacks_are_placed_as_planned() {
    let mut dice = Dice::new(number("STACKS_SEED").unwrap_or(1) as u64);
    let swarm = Swarm::of_the_lab();
    let work = tempfile::tempdir().unwrap();
    let mut tally = Tally::default();
    for count in 0..number("STACKS").unwrap_or(DEFAULT_STACKS) {
        let folder = work.path().join(format!("random-{count}"));
        fs::create_dir(&folder).unwrap();
        write(&folder, &mut dice);
        swarm.reset();
        placement::run_case(&swarm, &Case::read(&folder), &mut tally);
    }
    swarm.reset();
    tally.finish();
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn random_updates_run_as_planned() {
    let mut dice = Dice::new(number("STACKS_SEED").unwrap_or(1) as u64);
    let swarm = Swarm::of_the_lab();
    let work = tempfile::tempdir().unwrap();
    let mut tally = Tally::default();
    for count in 0..number("UPDATES").unwrap_or(DEFAULT_UPDATES) {
        let (before, after) = (availabilities(&mut dice), availabilities(&mut dice));
        let mut cases = Vec::new();
        for at in 0..update::CONCURRENT_UPDATES {
            let folder = work.path().join(format!("random-{count}-{at}"));
            fs::create_dir(&folder).unwrap();
            write_update(&folder, at, (&before, &after), &mut dice);
            cases.push(Case::read(&folder));
        }
        update::run_with_retries(&swarm, &cases, &mut tally);
    }
    tally.finish();
}

/// Writes a random update case to `folder`.
fn write_update(folder: &Path, at: usize, nodes: (&Value, &Value), dice: &mut Dice) {
    let (before, after, has_fault) = updated(8200 + at, dice);
    let mut setup = json!({ "kind": "update", "nodes_before": nodes.0, "nodes": nodes.1 });
    if has_fault {
        setup["fault"] = json!({ "kind": "crash", "after_ms": 1000 });
    }
    println!("{}: {setup}\n{before}{after}", folder.file_name().unwrap().display());
    fs::write(folder.join("case.json"), setup.to_string()).unwrap();
    fs::write(folder.join("before.yml"), before).unwrap();
    fs::write(folder.join("stack.yml"), after).unwrap();
}

/// Generates the old and new stack files of an update, and whether the new tasks crash.
fn updated(port: usize, dice: &mut Dice) -> (String, String, bool) {
    let is_global = dice.one_in(6);
    let has_port = dice.one_in(5);
    let mut replicas = 1 + dice.below(6);
    let mut placement = placement_of(dice);
    let update_config = update_config(dice);
    let mut one = |image: &str, dice: &mut Dice, is_later: bool| {
        if is_later && dice.one_in(4) {
            replicas = 1 + dice.below(6);
        }
        if is_later && dice.one_in(4) {
            placement = placement_of(dice);
        }
        let mut text = "version: '3.13'\nservices:\n  web:\n".to_owned();
        let _ = write!(text, "    image: lab/{image}\n    networks: [node]\n");
        if has_port {
            let _ = writeln!(text, "    ports: [{{target: 80, published: {port}, mode: host}}]");
        }
        text += "    deploy:\n";
        if is_global {
            text += "      mode: global\n";
        } else {
            let _ = writeln!(text, "      replicas: {replicas}");
        }
        text + &placement + &update_config + "networks:\n  node: {external: true, name: host}\n"
    };
    let has_fault = dice.one_in(4);
    let before = one("busybox:1", dice, false);
    let after = one(if has_fault { "crash:1" } else { "busybox:2" }, dice, true);
    (before, after, has_fault)
}

/// Generates the `update_config` and `rollback_config` of a service.
fn update_config(dice: &mut Dice) -> String {
    let order = dice.of(&["start-first", "stop-first"]);
    let failure = dice.of(&["pause", "continue", "rollback"]);
    let (parallelism, delay) = (dice.below(4), 2 * dice.below(2));
    let rollback = dice.of(&["start-first", "stop-first"]);
    format!(
        "      update_config: {{parallelism: {parallelism}, delay: {delay}s, order: {order}, \
         failure_action: {failure}, monitor: 3s}}\n      \
         rollback_config: {{parallelism: {}, order: {rollback}, monitor: 2s}}\n",
        dice.below(3)
    )
}

/// Writes a random placement case: a stack, node availabilities, and sometimes a second stack.
fn write(folder: &Path, dice: &mut Dice) {
    let nodes = availabilities(dice);
    let setup = json!({ "nodes_before": nodes, "nodes": nodes });
    let mut files = vec!["stack.yml"];
    if dice.one_in(3) {
        files.push("beside.yml");
    }
    fs::write(folder.join("case.json"), setup.to_string()).unwrap();
    println!("{}: {setup}", folder.file_name().unwrap().display());
    for file in files {
        let text = stack(dice);
        println!("{file}\n{text}");
        fs::write(folder.join(file), text).unwrap();
    }
}

fn availabilities(dice: &mut Dice) -> Value {
    let one = |at: usize| (format!("n{at}"), json!(dice.of(AVAILABILITIES)));
    Value::Object((1..=5).map(one).collect())
}

fn stack(dice: &mut Dice) -> String {
    let mut text = "version: '3.13'\nservices:\n".to_owned();
    for name in ["a", "b", "c"].iter().take(1 + dice.index(3)) {
        let _ = write!(text, "  {name}:\n    image: lab/busybox:1\n    networks: [node]\n");
        if dice.one_in(6) {
            let port = 8100 + dice.below(2);
            let _ = writeln!(text, "    ports: [{{target: 80, published: {port}, mode: host}}]");
        }
        text += "    deploy:\n";
        if dice.one_in(5) {
            text += "      mode: global\n";
        } else {
            let _ = writeln!(text, "      replicas: {}", dice.below(9));
        }
        text += &placement_of(dice);
        text += &reservations(dice);
    }
    text + "networks:\n  node: {external: true, name: host}\n"
}

fn placement_of(dice: &mut Dice) -> String {
    let mut parts = Vec::new();
    if dice.one_in(2) {
        let mut chosen = vec![dice.of(CONSTRAINTS)];
        if dice.one_in(3) {
            chosen.push(dice.of(CONSTRAINTS));
        }
        parts.push(format!("constraints: [{}]", chosen.join(", ")));
    }
    if dice.one_in(3) {
        let mut chosen = vec![format!("{{spread: {}}}", dice.of(PREFERENCES))];
        if dice.one_in(3) {
            chosen.push(format!("{{spread: {}}}", dice.of(PREFERENCES)));
        }
        parts.push(format!("preferences: [{}]", chosen.join(", ")));
    }
    if dice.one_in(5) {
        parts.push(format!("max_replicas_per_node: {}", 1 + dice.below(2)));
    }
    if parts.is_empty() {
        return String::new();
    }
    format!("      placement: {{{}}}\n", parts.join(", "))
}

fn reservations(dice: &mut Dice) -> String {
    let mut parts = Vec::new();
    if dice.one_in(3) {
        parts.push(format!("memory: {}M", 300 + 400 * dice.below(6)));
    }
    if dice.one_in(6) {
        parts.push(format!("cpus: '0.{}'", 3 + dice.below(5)));
    }
    if dice.one_in(8) {
        let gpu =
            format!("{{discrete_resource_spec: {{kind: gpu, value: {}}}}}", 1 + dice.below(2));
        parts.push(format!("generic_resources: [{gpu}]"));
    }
    if parts.is_empty() {
        return String::new();
    }
    format!("      resources: {{reservations: {{{}}}}}\n", parts.join(", "))
}
