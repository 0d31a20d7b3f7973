//! What a service needs from a node. A plan shows this in place of the nodes if those are not known.

use swarm_plan_core::amount::{format_cpus_with_unit, format_memory};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_lint::behavior::constraints::with_spaces;

use crate::review::text::join_abbreviated;

/// Lists what a node must offer a task: its constraints, its reservations, and its ports in host mode.
///
/// Without known nodes, `plan` shows this in place of the placement.
pub(super) fn node_needs(spec: &ServiceSpec) -> Vec<String> {
    let task = &spec.task_template;
    let constraints = task.placement.iter().flat_map(|it| &it.constraints);
    let mut needs: Vec<_> = constraints.map(|it| with_spaces(it)).collect();

    if let Some(reserved) = task.resources.as_ref().and_then(|it| it.reservations.as_ref()) {
        needs.extend((reserved.nano_cpus > 0).then(|| format_cpus_with_unit(reserved.nano_cpus)));
        needs.extend((reserved.memory_bytes > 0).then(|| format_memory(reserved.memory_bytes)));
        let generic = reserved.generic_resources.iter();
        let generic = generic.filter_map(|it| it.discrete_resource_spec.as_ref());
        needs.extend(generic.map(|it| format!("{} {}", it.value, it.kind)));
    }

    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    let on_host = ports.filter(|it| !it.is_ingress() && it.published_port > 0);
    let mut numbers: Vec<_> = on_host.map(|it| it.published_port.to_string()).collect();
    // TCP and UDP often share a number.
    numbers.dedup();
    match &numbers[..] {
        [] => {}
        [only] => needs.push(format!("free port {only}")),
        several => needs.push(format!("free ports {}", join_abbreviated(several))),
    }

    // `max_replicas_per_node` also demands a number of nodes: 5 replicas with at most 2 on each need 3. A limit of 0
    // means none.
    let max_per_node = task.placement.as_ref().map_or(0, |it| it.max_replicas);
    if let Mode::Replicated(mode) = &spec.mode
        && max_per_node > 0
        && let Some(replicas) = mode.replicas.filter(|it| *it > max_per_node)
    {
        needs.push(format!("at least {}", format_count(replicas.div_ceil(max_per_node), "node")));
    }
    needs
}
