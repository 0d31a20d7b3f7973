//! Finds deploys that bring a task back to a node on which it ran before.

use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::RunningTask;
use swarm_plan_core::plan::diff::{Change, Outcome};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::rules::eligible;
use crate::rules::framework::rule::{Deployment, Findings};
use crate::rules::services::named;
use crate::rules::words::code;

/// Reports that both nodes have a volume if the only node that a service may use is one that it has left.
/// Returns whether it did. Copying the volume would overwrite the older data there.
pub(super) fn to_earlier_node(
    change: &Change,
    old: &ServiceSpec,
    service: &Named<Service>,
    deployment: &Deployment,
    found: &mut Findings,
) -> bool {
    let cluster = deployment.cluster;
    let running = cluster.running.as_ref().and_then(|it| it.services.get(&old.name));
    let (Some(volume), Some(running)) = (local_volumes(old).next(), running) else { return false };
    let [target] = eligible(service, cluster)[..] else { return false };
    let tasks = running.tasks.as_ref().map_or(&[][..], |it| &it.all);
    let is_there = |it: &&RunningTask| it.node == target.id.value;
    let current = tasks.iter().find(|it| it.state == TaskState::Running);
    let earlier = tasks
        .iter()
        .filter(is_there)
        .any(|it| it.state > TaskState::Running && it.state != TaskState::Rejected);
    let Some(current) =
        current.filter(|it| earlier && !is_there(it) && change.outcome >= Outcome::Unknown)
    else {
        return false;
    };
    let now = cluster.node(&current.node).map_or(&current.node, |it| &cluster.nodes[it].name.value);
    let (there, now) = (code(&target.name.value), code(now));
    let finding = found.report(
        service.name.place,
        format!(
            "{} returns to {there}, where it ran before: both that node and {now} have a volume {}",
            named(service),
            code(&volume.source)
        ),
    );
    finding.service = Some(service.name.value.clone());
    finding.note(format!("What it has written since it moved stays on {now}."));
    finding
        .help(format!("save what you need from {now}, but do not overwrite the volume on {there}"));
    true
}
