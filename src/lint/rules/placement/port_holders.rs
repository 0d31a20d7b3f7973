//! Finds the other services that hold the host ports which pending tasks need.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::belongs_to_stack;
use swarm_plan_core::plan::Reason;
use swarm_plan_core::scheduler::{
    HostPort, Schedule, Scheduled, TaskDisposition, UnmetNodeRequirement,
};
use swarm_plan_core::stack::neighbors::Neighbors;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::advice::{SuggestedAction, remove_service};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};

/// A task that has a port in host mode on a node.
pub(super) struct PortHolder<'a> {
    pub port: HostPort,
    pub node: u32,
    spec: &'a ServiceSpec,
}

/// Returns the tasks of other services that hold a host-mode port which the `pending` service needs.
///
/// `verdicts` are the groups of nodes that reject the service, with their reasons. Only nodes that lack nothing but
/// ports count, because freeing a port wouldn't help on the others.
pub(super) fn port_holders<'a>(
    schedule: &Schedule<'a>,
    pending: &Scheduled,
    verdicts: &[Reason],
) -> Vec<PortHolder<'a>> {
    let only_lack_ports = verdicts.iter().filter(|verdict| {
        let mut lacks = verdict.refusals.iter().flat_map(|it| &it.lacks);
        lacks.all(|it| matches!(it, UnmetNodeRequirement::HostPort(_)))
    });
    let nodes: BTreeSet<u32> = only_lack_ports.flat_map(|it| it.nodes.iter().copied()).collect();

    let mut holders = Vec::new();
    for other in schedule.services.iter().filter(|it| it.name != pending.name) {
        for port in
            other.demand.host_ports.iter().filter(|it| pending.demand.host_ports.contains(it))
        {
            let running = other
                .tasks
                .iter()
                .filter(|it| matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Placed));
            let on_nodes = running.filter_map(|it| it.node).filter(|it| nodes.contains(it));
            holders.extend(on_nodes.map(|node| PortHolder { port: *port, node, spec: other.spec }));
        }
    }
    holders
}

/// Returns the words that follow "is in use", or nothing if only the service's own tasks have the port.
pub(super) fn used_by<'a>(holders: impl Iterator<Item = &'a PortHolder<'a>>) -> String {
    let names: BTreeSet<&str> = holders.map(|it| it.spec.name.as_str()).collect();
    if names.is_empty() { String::new() } else { format!(" by {}", backticked_short_list(names)) }
}

/// Returns the help for a host port that is held by a single leftover service, which is no longer in any stack file.
///
/// For example, if `proxy` is renamed to `edge` and deployed without `--prune`, `shop_proxy` keeps running and keeps
/// its port. Another node would not help, because the clients use the address of this one.
pub(super) fn help_with_leftover(
    holders: &[PortHolder],
    deployment: &StackOnCluster,
    context: &RuleContext,
) -> Option<Help> {
    let holder = holders.first()?.spec;
    let is_only_holder = holders.iter().all(|it| it.spec.name == holder.name);
    if may_be_in_stack_file(holder, deployment) || !is_only_holder {
        return None;
    }

    let swarm = context.swarm_selection();
    let remove_holder = SuggestedAction::Replace(holder, deployment.all)
        .help_with_caveats(remove_service(&swarm, &holder.name, None, " just before the deploy"));
    let change_port = Help::from("publish a different port").provided("you need both");
    let condition = format!("this service replaces {}", backticked(&holder.name));
    Some(remove_holder.provided(&condition).or(change_port))
}

/// Whether a running service is in the files of this stack, or belongs to another stack whose files are known.
fn may_be_in_stack_file(spec: &ServiceSpec, deployment: &StackOnCluster) -> bool {
    if deployment.all.services.values().any(|it| it.name == spec.name) {
        return true;
    }
    if belongs_to_stack(&spec.labels, deployment.name) {
        return false;
    }

    let Neighbors(other_stacks) = deployment.stack.neighborhood().all();
    other_stacks.iter().any(|other| belongs_to_stack(&spec.labels, &other.stack.name))
}
