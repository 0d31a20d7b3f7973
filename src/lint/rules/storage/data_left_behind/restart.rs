//! Finds restarts that can put a task on another node than its local volume.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::{Cluster, TaskState};
use swarm_plan_core::plan::diff::{Change, Outcome};
use swarm_plan_core::plan::{local_volumes, replaces_all_tasks};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{RuleContext, StackOnCluster};

/// Checks a service whose change is known. `old` is the spec that runs.
pub(super) fn of_change(
    change: &Change,
    old: &ServiceSpec,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    if change.outcome == Outcome::Create
        || (change.outcome == Outcome::Restart && change.replaced() != Some(0))
    {
        check(old, service, deployment, context);
    }
}

/// Reports a deploy that can move a task away from its local volume, if only the inventory's list of tasks shows what
/// runs.
pub(super) fn of_listed_tasks(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let cluster = deployment.cluster;
    // If the running specs are known, `of_change` checks the service instead.
    if cluster.running.is_some() {
        return;
    }

    let Some(spec) = deployment.spec(service) else { return };
    // The old spec is unknown, so the new one stands for it too.
    if local_volumes(spec).next().is_some() && replaces_all_tasks(spec, cluster) {
        check(spec, service, deployment, context);
    }
}

/// Reports a deploy that replaces the tasks of a replicated service with a local volume, if a new task can start on
/// another node. The volume of that name is empty there. `old` is the spec that runs now. It has another name than the
/// new one if the service is renamed, or takes over the volume of another service.
fn check(
    old: &ServiceSpec,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let Some(new) = deployment.spec(service) else { return };
    // The tasks of a global service don't move. With 0 replicas before or after, no task is replaced.
    let has_tasks =
        |spec: &ServiceSpec| matches!(&spec.mode, Mode::Replicated(it) if it.replicas != Some(0));
    if !has_tasks(old) || !has_tasks(new) {
        return;
    }

    let mut kept =
        local_volumes(new).filter(|mount| local_volumes(old).any(|old| old.source == mount.source));
    let Some(volume) = kept.next() else { return };
    let current_nodes = nodes_with_tasks(&old.name, deployment);
    let can_move = can_move(service, &current_nodes, deployment);
    if can_move == HoldsOnNodes::No {
        return;
    }

    let written_mount = service.volumes.iter().find(|it| text(it.target.as_ref()) == volume.target);
    // A change of the files is not blamed for a risk that each restart of this service already had. That is the case if
    // the service keeps its name and its placement. `of_every_restart_if` then keeps the finding from counting as new.
    //
    // This only applies if the old side is earlier stack files. Against a real swarm,
    // the question is what this deploy does, and it does restart the service.
    let could_already_move = deployment.diff.is_some_and(|it| !it.running.is_real_swarm())
        && old.name == new.name
        && old.task_template.placement == new.task_template.placement;

    // An ignore comment has to name the volume with `(restart)`, so that it doesn't also accept replacing the volume.
    let finding = context
        .draft_assuming_nodes(can_move)
        .with_acceptance_keys([format!("{}(restart)", volume.source)])
        .of_every_restart_if(could_already_move)
        .report(
            written_mount.map_or(service.name.place, |it| it.place),
            format!(
                "this {} might move {} to another node, where its volume {} is empty",
                if old.name == new.name { "restart" } else { "deploy" },
                backticked_name(service),
                backticked(&volume.source)
            ),
        );
    finding.service = Some(service.name.value.clone());
    finding
        .note("Swarm does not keep a task on its node, and each node has its own local volumes.");
    advise_pin(finding, old, new, &current_nodes, deployment.cluster);
}

/// Whether a new task can start on a node without the data. `homes` are the nodes of the running tasks.
fn can_move(
    service: &Named<Service>,
    homes: &BTreeSet<usize>,
    deployment: &StackOnCluster,
) -> HoldsOnNodes {
    match deployment.schedule.zip(deployment.scheduled(service)) {
        Some((schedule, scheduled)) => {
            let nodes: Vec<usize> =
                schedule.candidates(scheduled).map(|it| it.node as usize).collect();
            let may_leave_homes = !homes.is_empty() && nodes.iter().any(|it| !homes.contains(it));
            // Without known tasks, assume that the data is on one node, so that a second candidate is a risk.
            if may_leave_homes || nodes.len() > homes.len().max(1) {
                HoldsOnNodes::Yes
            } else {
                HoldsOnNodes::No
            }
        }
        // Without an inventory of nodes, rely on what else suggests that the swarm has several.
        None if deployment.cluster.nodes.is_empty() => {
            deployment.stack.context.nodes.has_several_nodes_for(service)
        }
        // The nodes are known, but the service was not scheduled on them.
        None => HoldsOnNodes::No,
    }
}

/// Adds the help that keeps a service on the nodes with its local data. `homes` are the indexes of the nodes on which
/// its tasks run.
///
/// One node gets a constraint on its host name, and several get a label. If the nodes aren't known, the help has a
/// placeholder.
fn advise_pin(
    finding: &mut Finding<Stated>,
    old: &ServiceSpec,
    new: &ServiceSpec,
    homes: &BTreeSet<usize>,
    cluster: &Cluster,
) {
    // `homes` are real if they come from an inventory (no `running`) or from a running swarm. In a
    // comparison with earlier stack files, the tasks are only simulated, so their nodes must not be named.
    let is_real = cluster.running.as_ref().is_none_or(|it| it.is_real_swarm());
    let hosts: Vec<&str> =
        homes.iter().map(|it| cluster.nodes[*it].hostname.value.as_str()).collect();
    // If the service has a new name, say which service's data this is about.
    if is_real && old.name != new.name && !hosts.is_empty() {
        finding.note(format!(
            "The data of {} will stay on {}.",
            backticked(&old.name),
            hosts.join(", ")
        ));
    }

    finding.help(match hosts[..] {
        [host] if is_real => {
            format!("add the constraint {}", backticked(&format!("node.hostname == {host}")))
        }
        [_, _, ..] if is_real => format!(
            "give {} a label, and add a constraint such as `node.labels.data == true`",
            hosts.join(", ")
        ),
        _ => "add the constraint `node.hostname == NODE` for the node that has the data".to_owned(),
    });
}

/// Returns the indices of the nodes on which tasks of a service run.
fn nodes_with_tasks(service: &str, deployment: &StackOnCluster) -> BTreeSet<usize> {
    let cluster = deployment.cluster;
    let own = cluster.tasks.iter().flatten().filter(|it| it.service.value == service);
    let listed = own.filter(|it| it.state <= TaskState::Running).filter_map(|it| it.node_index);

    // The tasks of a service that the deploy removes first are only in the running state.
    let running = deployment
        .diff
        .map(|it| it.running)
        .into_iter()
        .filter(|it| it.is_real_swarm())
        .filter_map(|it| it.services.get(service)?.tasks.as_ref());
    let up = running.flat_map(|it| &it.all).filter(|it| it.is_up());
    listed.chain(up.filter_map(|it| cluster.node(&it.node))).collect()
}
