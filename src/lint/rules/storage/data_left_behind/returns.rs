//! Finds deploys that bring a task back to a node on which it ran before.

use swarm_plan_core::plan::diff::{Change, Outcome};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::plan::moved::{allowed_nodes, is_return};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::finding::LeftData;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};

/// Reports a deploy that moves a service with a local volume back to a node on which it ran before, as when a
/// constraint goes from `node1` to `node2` and back. Returns whether it reported anything.
///
/// Both nodes then have a volume of that name. The usual advice to copy the volume would overwrite the older data.
pub(super) fn to_earlier_node(
    change: &Change,
    old: &ServiceSpec,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) -> bool {
    let cluster = deployment.cluster;
    let running = cluster.running.as_ref().and_then(|it| it.services.get(&old.name));
    let Some(running) = running else { return false };
    let Some(volume) = local_volumes(old).next() else { return false };
    let Some(new) = deployment.spec(service) else { return false };

    // Both are ids of nodes. Taking the first allowed one is enough, because `is_return` requires that it is the only
    // one, and that the service has left it before.
    let Some(target) = allowed_nodes(new, cluster).pop_first() else { return false };
    let Some(current) = running.versions().last_nodes().pop_first() else { return false };
    // The outcomes from `Unknown` on include all that may replace tasks.
    let moves = change.outcome >= Outcome::Unknown && current != target;
    if !moves || !is_return(running, new, target, cluster) {
        return false;
    }

    let name =
        |id: &str| cluster.node(id).map_or(id, |it| &cluster.nodes[it].name.value).to_owned();
    let earlier_node = backticked(&name(target));
    let current_node = backticked(&name(current));
    let message = format!(
        "{} will return to {earlier_node}, where it ran before: both that node and {current_node} have a volume {}",
        backticked_name(service),
        backticked(&volume.source)
    );
    let finding =
        context.draft().with_acceptance_keys([name(target)]).report(service.name.place, message);
    finding.service = Some(service.name.value.clone());
    finding.add_facts([LeftData::on_node(&volume.source, &old.name).into()]);
    finding.note(format!("What it has written since it moved stays on {current_node}."));
    finding.help(format!(
        "save what you need from {current_node}, but do not overwrite the volume on {earlier_node}"
    ));
    true
}
