//! A service has more replicas than its nodes can run.

use swarm_plan_core::plan::Shortage;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::backticked;
use crate::behavior::services::has_one_node;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::placing::{
    Obstacle, ReplicaLimit, is_blocked_by, nodes_matching_constraints, replica_limit,
};
use crate::rules::placement::tried_help::tried_help;
use crate::rules::shared::amounts::format_count;

/// Reports more replicas than `max_replicas_per_node` allows on the nodes that meet the constraints, such as 5 replicas
/// with at most 2 on each of 2 nodes. The rest stay pending.
pub(super) fn check(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    // The `one_node` check reports services that are pinned to a single node.
    if has_one_node(service) || !is_blocked_by(service, deployment, Obstacle::ReplicaLimit) {
        return;
    }
    let nodes = nodes_matching_constraints(service, deployment.cluster);
    let Some(ReplicaLimit { allowed, desired }) = replica_limit(service, deployment, &nodes) else {
        return;
    };

    let Some(deploy) = &service.deploy else { return };
    let limit = deploy.placement.max_replicas_per_node.as_ref();
    let place = deploy.replicas.as_ref().or(limit).map_or(service.name.place, |it| it.place);
    let name = backticked(&service.name.value);
    let nodes = format_count(nodes.len() as u64, "node");
    let message = format!("{name} has {desired} replicas, but {nodes} can run only {allowed}");

    // Prefer advice that the simulation has shown to work.
    let help = tried_help(Shortage::Now, service, deployment, context);
    let finding = context.report(place, message);
    finding.help(help.unwrap_or_else(|| {
        Help::from(format!("run at most {}", format_count(allowed, "replica")))
            .or("increase `max_replicas_per_node`")
    }));
    if let Some(limit) = limit {
        finding.related(limit.place.span, "the limit for each node");
    }
}
