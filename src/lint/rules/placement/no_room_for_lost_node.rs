//! Detects tasks that would have nowhere to run if one node failed.
//!
//! ## Why
//!
//! When a node fails or is drained, Swarm moves its tasks to other nodes. If none of them has enough unreserved
//! resources, a free port or the right labels, the tasks stay pending until the node comes back.
//!
//! ## Example
//!
//! The three replicas reserve one CPU each. If either node fails, the other has only two CPUs for them.
//!
//! ```yaml nodes.yml
//! nodes:
//!   w1: {cpus: 2}
//!   w2: {cpus: 2}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! ## Fix
//!
//! Run fewer replicas, as shown here. You can also reserve less, or add a node.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 2
//!       resources:
//!         reservations: {cpus: "1"}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/restart` and `manager/scheduler`. To check only certain
//! failures, use the setting `survive`: see survive-policy.

use swarm_plan_core::plan::{Lost, Plan};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{has_one_node, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::SimulationView;
use crate::rules::framework::rule::{
    Check, Group, Preset, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::placement::unknown::has_unknown_placement;
use rustc_hash::FxHashSet;

pub(crate) const RULE: Rule = Rule {
    id: "no-room-for-lost-node",
    summary: "remaining nodes cannot run all tasks if one node fails",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Cluster(check),
    in_table: Some("no room if its node fails"),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    if let Some(plan) = context.simulation.and_then(SimulationView::plan) {
        report(&plan, deployment, context);
    }
}

/// Reports the services with a task that no other node can take when its node fails.
fn report(plan: &Plan, deployment: &StackOnCluster, context: &mut RuleContext) {
    // Report each service once, for the first failure that affects it.
    let mut reported: FxHashSet<usize> = FxHashSet::default();
    for failure in &plan.failures {
        let Lost::Node(node) = failure.lost else { continue };
        for moved in &failure.moves {
            // This is the scheduler's error for a task that stays pending.
            let Some(message) = moved.outcome.message() else { continue };
            // A task that `max_replicas_per_node` keeps off any of the other nodes is not expected to move.
            if moved.is_limited || !reported.insert(moved.service) {
                continue;
            }

            // Only the services of this stack have a key.
            let Some(key) = plan.services[moved.service].key else { continue };
            // A service that is pinned to a node isn't meant to move either. If an unknown variable decides its size or
            // its nodes, the simulation is only a guess.
            let service = deployment
                .stack
                .service(key)
                .filter(|it| !has_one_node(it) && !has_unknown_placement(it));
            let Some(service) = service else { continue };

            let node = backticked(plan.node(node));
            context
                .report(
                    service_report_location(service),
                    format!(
                        "if {node} fails or is drained, a task of {} will stay pending",
                        backticked(key)
                    ),
                )
                .help("reserve less, or add a node");
            context.quote_docker(message);
        }
    }
}
