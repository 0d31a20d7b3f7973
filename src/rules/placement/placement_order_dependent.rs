//! Order of the deploy decides whether all tasks can run.
//!
//! ## Why
//!
//! `docker stack deploy` creates the services in random order, and Swarm chooses nodes for each
//! service immediately. On a nearly full swarm, a service that can run anywhere can use the
//! resources that another service needs.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   w1: {cpus: 2, labels: {disk: ssd}}
//!   w2: {cpus: 2}
//! ```
//!
//! ```yaml bad also unplaceable-task
//! services:
//!   api:
//!     image: registry.example.com/api:1.4
//!     deploy:
//!       replicas: 2
//!       resources:
//!         reservations: {cpus: "1"}
//!   db:
//!     image: postgres:17
//!     deploy:
//!       placement:
//!         constraints: [node.labels.disk == ssd]
//!       resources:
//!         reservations: {cpus: "2"}
//! ```
//!
//! ## Fix
//!
//! Add constraints that keep other services off the nodes that `db` needs, reserve less, or add a
//! node:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: registry.example.com/api:1.4
//!     deploy:
//!       replicas: 2
//!       placement:
//!         constraints: [node.labels.disk != ssd]
//!       resources:
//!         reservations: {cpus: "1"}
//!   db:
//!     image: postgres:17
//!     deploy:
//!       placement:
//!         constraints: [node.labels.disk == ssd]
//!       resources:
//!         reservations: {cpus: "2"}
//! ```
//!
//! ## Source
//!
//! Docker CLI, `cli/command/stack/deploy_composefile.go`; moby/moby#38322.

use swarm_plan_core::plan::Cause;

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Simulated;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::placement::unknown::disturbs_others;
use crate::rules::shared::amounts::count;

pub(crate) const RULE: Rule = Rule {
    id: "placement-order-dependent",
    summary: "order of the deploy decides whether all tasks can run",
    group: Group::Placement,
    severity: Severity::of(Cause::OrderMatters),
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

/// The maximum total of nodes and tasks for which different orders are simulated.
const MAX_NODES_AND_TASKS: usize = 20_000;

fn check(deployment: &Deployment, found: &mut Findings) {
    let Some(schedule) = deployment.schedule else { return };
    if deployment.stack.services.iter().any(|it| disturbs_others(it)) {
        return;
    }

    let tasks: usize = schedule.services.iter().map(|it| it.tasks.len()).sum();
    let is_too_large = tasks + deployment.cluster.nodes.len() > MAX_NODES_AND_TASKS;
    // With a single service, the order cannot matter, and `unplaceable-task` reports its pending
    // tasks.
    let waits = schedule.services.iter().any(|it| it.pending() > 0);
    let waits_alone = waits && deployment.specs.services.len() < 2;
    if waits_alone || is_too_large {
        return;
    }

    let Some(order) = found.simulation.and_then(Simulated::order) else { return };
    if order.better_pending > 0 {
        return;
    }

    let keys: Vec<&str> = deployment.specs.services.keys().map(String::as_str).collect();
    let names = |order: &[usize]| {
        order.iter().map(|&index| code(keys[index])).collect::<Vec<_>>().join(", ")
    };
    let Some(&last) = order.worse.last() else { return };
    let service = deployment.stack.services.iter().find(|it| it.name.value == keys[last]);
    let Some(service) = service else { return };

    found
        .report(
            service.name.place,
            "some tasks can stay pending, because Docker creates the services in random order",
        )
        .note(format!(
            "Order {}: {} pending.",
            names(&order.worse),
            count(order.worse_pending as u64, "task")
        ))
        .note(format!("Order {}: all tasks run.", names(&order.better)))
        .help(
            "reserve less, or add constraints that keep other services off the nodes that this one \
             needs",
        );
}
