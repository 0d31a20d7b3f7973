//! A service has more replicas than its nodes can run.

use crate::rule::{Deployment, Findings};
use crate::rules::amounts::count;
use crate::rules::placement::placing::{Cause, eligible, has_cause, most_replicas};
use crate::rules::services::has_one_node;
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::Service;

pub(super) fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    // Of one node it is told without an inventory.
    if has_one_node(service) || !has_cause(service, deployment, Cause::MaxReplicas) {
        return;
    }
    let nodes = eligible(service, deployment.cluster);
    let Some((most, replicas)) = most_replicas(service, deployment, &nodes) else { return };
    let Some(deploy) = &service.deploy else { return };
    let limit = deploy.placement.max_replicas_per_node.as_ref();
    let at = deploy.replicas.as_ref().or(limit).map_or(service.name.place, |it| it.place);
    let (name, nodes) = (code(&service.name.value), count(nodes.len() as u64, "node"));
    let message = format!("{name} has {replicas} replicas, but {nodes} can run only {most}");
    let finding = found.report(at, message);
    finding.help(format!(
        "run at most {}, increase `max_replicas_per_node`, or allow more nodes",
        count(most, "replica")
    ));
    if let Some(limit) = limit {
        finding.related(limit.place.span, "the limit for each node");
    }
}
