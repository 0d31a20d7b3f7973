//! Detects a `start-first` update that `max_replicas_per_node` will block.
//!
//! ## Why
//!
//! With `order: start-first`, Swarm starts the new task while the old one is still running, and both count toward
//! `max_replicas_per_node`. If every node is already at the limit, the new task stays pending, and the update
//! neither fails nor rolls back.
//!
//! ## Example
//!
//! The swarm has one node, which already runs the one task that it is allowed.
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
//!       placement: {max_replicas_per_node: 1}
//!       update_config: {order: start-first}
//! ```
//!
//! ## Fix
//!
//! Use `order: stop-first`, or make room for the extra task by raising `max_replicas_per_node` or adding a node:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement: {max_replicas_per_node: 1}
//!       update_config: {order: stop-first}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`; moby/moby#40797.

use swarm_plan_core::plan::Cause;
use swarm_plan_core::rollout::DeadEndKind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, known_replica_count, start_first_setting};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::updating::report_blocked;

pub(crate) const RULE: Rule = Rule {
    id: "max-replicas-start-first",
    summary: "update with `start-first` exceeds `max_replicas_per_node`",
    group: Group::Placement,
    severity: Severity::of(Cause::NextUpdateStuck),
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Cluster(check), Check::Service(check_on_assumed_nodes)]),
    tags: &[RuleTag::InPlan],
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let is_meant = |service: &Named<Service>| {
        service
            .deploy
            .as_ref()
            .is_some_and(|deploy| deploy.placement.max_replicas_per_node.is_some())
    };
    let why = "no node can run 1 more replica";
    let help = "increase `max_replicas_per_node`";
    let causes = [(DeadEndKind::StartFirstMaxReplicas, why)];
    report_blocked(is_meant, deployment, &causes, help, context);
}

/// Reports a `start-first` update that probably can't start its extra task, because every node already runs
/// `max_replicas_per_node` of them. Swarm then waits forever.
///
/// This check has no inventory to simulate, so the finding states what it assumes: that only one node can run the
/// service (`probably_confine`), or that there is no spare node (`probably_fill`).
fn check_on_assumed_nodes(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(order) = start_first_setting(service) else { return };
    let FieldValue::Known(max_per_node) = service.max_replicas_per_node() else { return };

    let nodes = &stack.context.nodes;
    // With at most 2 on each node, 4 replicas fill 2 nodes. With 3 replicas, one node always has room for a new
    // task.
    let full_nodes = known_replica_count(service)
        .filter(|it| it.checked_rem(max_per_node.value) == Some(0))
        .map(|it| it / max_per_node.value);
    let assumption = match full_nodes {
        Some(1) if nodes.probably_confine(service) => Assumption::OneNode,
        Some(count @ 2..) if nodes.probably_fill(service, count) => Assumption::NoSpareNode,
        _ => return,
    };

    let message = format!(
        "the next update of {} cannot finish: no node can run 1 more replica",
        backticked_name(service)
    );
    let help = SuggestedAction::StopFirst(order.place, service)
        .help_with_caveats("use `order: stop-first`");
    context
        .draft()
        .assuming(assumption)
        .report(order, message)
        .help(help.or("increase `max_replicas_per_node`"));
}
