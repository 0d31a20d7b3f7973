//! Detects a `start-first` update that can't finish because no node has room for the new task.
//!
//! ## Why
//!
//! With `order: start-first`, Swarm starts the new task before it stops the old one. If the old tasks hold the
//! memory or the port that the new task needs, the new task stays pending. Swarm waits indefinitely, so the update
//! neither fails nor rolls back.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, memory: 2GiB}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       update_config: {order: start-first}
//!       resources:
//!         reservations: {memory: 2G}
//! ```
//!
//! ## Fix
//!
//! In this example, the old task reserves all of the node's memory. Use `order: stop-first`, or leave enough
//! resources free for one extra task:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       update_config: {order: stop-first}
//!       resources:
//!         reservations: {memory: 2G}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/update/updater.go`.

use swarm_plan_core::plan::Cause;
use swarm_plan_core::rollout::DeadEndKind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    CapacityRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::placement::updating::report_blocked;
use crate::rules::rollout::host_port_start_first;

pub(crate) const RULE: Rule = Rule {
    id: "update-start-first-blocked",
    summary: "update with `start-first` cannot finish",
    group: Group::Placement,
    severity: Severity::of(Cause::NextUpdateStuck),
    impact: RuleImpact::StopsTasks,
    check: Check::Cluster(check),
    capacity: CapacityRole::Room,
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    // `host-port-start-first` already reports the cases that need no inventory.
    let is_meant = |it: &Named<Service>| host_port_start_first::blocked(it).is_none();
    let causes = [
        (DeadEndKind::StartFirstHostPort, "the old tasks use the port that it needs"),
        (DeadEndKind::StartFirstNoRoom, "no node can run 1 more task"),
        (DeadEndKind::Pending, "no node can run the new task"),
    ];
    let help = "keep resources free for 1 more task";
    report_blocked(is_meant, deployment, &causes, help, context);
}
