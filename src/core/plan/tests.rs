//! Tests that the work of planning grows linearly with the number of services.

use crate::cluster::{Cluster, inventory};
use crate::plan::{Assumptions, DeployedStacks, Policy, Request, WhatIf, after_deploys, plan};
use crate::scheduler::groups_so_far;
use crate::source::SourceId;
use crate::swarm::spec::Specs;
use serde_json::json;

fn specs(services: usize, image: &str, nano_cpus: usize) -> Specs {
    let service = |at| {
        let name = format!("service-{at:04}");
        let reserved = json!({ "NanoCPUs": nano_cpus, "MemoryBytes": 32 << 20 });
        // The search for other orders stops once every service has moved. Pinning one service
        // forces the worst case.
        let constraints = if at == 0 { vec!["node.hostname==n0"] } else { Vec::new() };
        let spec = json!({
            "Name": name,
            "Mode": { "Replicated": { "Replicas": 1 } },
            "TaskTemplate": {
                "ContainerSpec": { "Image": image },
                "Placement": { "Constraints": constraints },
                "Resources": { "Reservations": reserved },
            },
        });
        (name, serde_json::from_value(spec).expect("a service"))
    };
    Specs::of_services((0..services).map(service).collect())
}

fn nodes() -> Cluster {
    let node = |at| format!("  n{at}: {{role: manager, cpus: 16, memory: 64GiB}}\n");
    let text = "nodes:\n".to_owned() + &(0..5).map(node).collect::<String>();
    let (cluster, problems) = inventory::read(SourceId::default(), &text);
    assert!(problems.is_empty(), "{problems:?}");
    cluster
}

/// Plans a deploy and returns how many groups of tasks the scheduler placed.
fn work(specs: &Specs, cluster: &Cluster, waiting: usize) -> u64 {
    let before = groups_so_far();
    let policy = Policy::default();
    let what_if = WhatIf::default();
    let plan = plan(&Request {
        stack: "shop",
        specs,
        cluster,
        policy: &policy,
        what_if: &what_if,
        assumptions: Assumptions::default(),
    });
    assert_eq!((plan.succeeds(), plan.waiting()), (waiting == 0, waiting));
    assert_eq!(plan.services.len(), specs.services.len());
    groups_so_far() - before
}

#[test]
fn work_grows_linearly_with_services() {
    let works = |services| {
        let first = specs(services, "web:1", 10_000_000);
        let second = specs(services, "web:2", 10_000_000);
        let empty = Cluster { tasks: Some(Vec::new().into()), ..nodes() };
        let running = after_deploys(&DeployedStacks::one(&first), &first, empty, &[], None);
        (work(&first, &nodes(), 0), work(&second, &running, 0))
    };
    let few = works(40);
    let many = works(120);
    let grows = |few: u64, many: u64| many as f64 / few as f64;
    assert!(grows(few.0, many.0) < 3.1, "a first deploy: {few:?}, {many:?}");
    assert!(grows(few.1, many.1) < 3.3, "an update: {few:?}, {many:?}");
}

#[test]
fn work_grows_linearly_with_pending_services() {
    let works = |count| work(&specs(count, "web:1", 100_000_000_000 / count), &nodes(), count / 5);
    let few = works(100);
    let many = works(300);
    assert!((many as f64) < 3.3 * few as f64, "{few}, {many}");
}

#[test]
fn work_grows_linearly_with_distinct_reservations() {
    let works = |count| {
        let mut specs = specs(count, "web:1", 100_000_000_000 / count);
        for (it, bytes) in specs.services.values_mut().zip(0..) {
            let resources = it.task_template.resources.get_or_insert_default();
            resources.reservations.get_or_insert_default().memory_bytes += bytes;
        }
        work(&specs, &nodes(), count / 5)
    };
    let few = works(100);
    let many = works(300);
    assert!((many as f64) < 3.3 * few as f64, "{few}, {many}");
}
