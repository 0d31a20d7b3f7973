//! Detects a resource reservation that is too large for every node.
//!
//! ## Why
//!
//! Swarm only starts a task on a node that can provide everything that the task reserves. If even the largest node
//! is too small, the task stays pending indefinitely.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, memory: 4GiB}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     deploy:
//!       resources:
//!         reservations: {memory: 8G}
//! ```
//!
//! ## Fix
//!
//! Reduce the reservation to fit the 4 GiB that `m1` has, or let the service run on a larger node:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     deploy:
//!       resources:
//!         reservations: {memory: 3G}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`. Reported in moby/moby#25069.

use swarm_plan_core::plan::Shortage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::{
    Obstacle, is_blocked_by, nodes_matching_constraints, oversized_reservation,
};
use crate::rules::placement::tried_help::tried_help;

pub(crate) const RULE: Rule = Rule {
    id: "reservation-exceeds-node",
    summary: "no node is large enough for the reservation",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Placement(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    if !is_blocked_by(service, deployment, Obstacle::OversizedReservation) {
        return;
    }
    let nodes = nodes_matching_constraints(service, deployment.cluster);
    let Some(oversized) = oversized_reservation(service, deployment, &nodes) else { return };

    let message = format!(
        "a task of {} needs {}, but the largest node, {}, has only {}",
        backticked(&service.name.value),
        oversized.reserved,
        backticked(oversized.node),
        oversized.capacity
    );
    let help = tried_help(Shortage::Now, service, deployment, context);
    let help = help.unwrap_or_else(|| {
        Help::from(format!("reserve at most {}", oversized.capacity))
            .or("let the service run on a larger node")
    });
    context.report(oversized.place.unwrap_or(service.name.place), message).help(help);
}
