//! Detects a swarm in which no node accepts new tasks.
//!
//! ## Why
//!
//! If every node is drained, paused or down, Swarm has nowhere to run new tasks. They stay pending with an error
//! such as `no suitable node (3 nodes not available for new tasks)`.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, availability: drain}
//! ```
//!
//! ## Fix
//!
//! Reactivate a node with `docker node update --availability active m1`, then record the change in your inventory:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, availability: active}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`.

use swarm_plan_core::cluster::{Availability, NodeStatus};

use crate::behavior::message_format::backticked;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "every-node-drained",
    summary: "no node accepts new tasks",
    group: Group::Inventory,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

/// Reports a swarm in which no node accepts tasks, at the node that is easiest to bring back.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let nodes = &deployment.cluster.nodes;
    if nodes.iter().any(|it| it.is_ready()) {
        return;
    }

    // A node that is up needs only a command.
    let node_up = nodes.iter().find(|it| it.state.value == NodeStatus::Ready);
    let Some(node) = node_up.or(nodes.first()) else { return };
    let (at, how) = match node.availability.value {
        Availability::Drain => (node.availability.place, "drained"),
        Availability::Pause => (node.availability.place, "paused"),
        Availability::Active => (node.state.place, node.state.value.as_str()),
    };
    let rest = if nodes.len() == 1 { "" } else { ", and no other node accepts new tasks" };

    let activate =
        SuggestedCommand::docker(&context.swarm_selection(), "node update --availability active")
            .argument(&node.hostname.value);
    let help = if node_up.is_some() {
        format!("run `{activate}`")
    } else if node.availability.value == Availability::Active {
        "bring the node back up".to_owned()
    } else {
        format!("bring the node back up, and run `{activate}`")
    };

    context.report(at, format!("node {} is {how}{rest}", backticked(&node.name.value))).help(help);
}
