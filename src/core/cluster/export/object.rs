//! Writes the `networks`, `services` and `tasks` sections of an inventory.

use rustc_hash::FxHashSet;
use std::fmt::Write;

use crate::cluster::BUILT_IN_NETWORKS;
use crate::cluster::export::scalar::{cpus, list, memory, scalar};
use crate::cluster::{Cluster, ListedService, ListedTask, Network, TaskState};
use crate::swarm::spec::{GenericResource, Mode, PortConfig, Reservations};
use crate::value::keyword::ServiceMode;

/// Writes the `networks` section of an inventory, with each name once.
pub(super) fn networks(cluster: &Cluster, out: &mut String) {
    let Some(all) = &cluster.networks else { return out.push_str("# networks: not known\n") };
    let is_swarm = |it: &Network| it.scope.value == "swarm";
    let swarm_scoped: FxHashSet<&str> =
        all.iter().filter(|it| is_swarm(&it.value)).map(|it| it.name.value.as_str()).collect();

    let mut seen = FxHashSet::default();
    let mut lines = String::new();
    for entry in all {
        let name = entry.name.value.as_str();
        // Omit a local network that every host has, such as `bridge`, or whose name a swarm-scoped one has too.
        let is_listed = is_swarm(&entry.value)
            || !(BUILT_IN_NETWORKS.contains(&name) || swarm_scoped.contains(name));
        if is_listed && seen.insert(name) {
            let _ = writeln!(lines, "  {}: {{{}}}", scalar(name), network(&entry.value));
        }
    }
    block("networks", "{}", &lines, out);
}

fn block(key: &str, empty: &str, lines: &str, out: &mut String) {
    let _ = match lines {
        "" => writeln!(out, "{key}: {empty}"),
        _ => write!(out, "{key}:\n{lines}"),
    };
}

/// Formats the keys of a network for an inventory, such as `driver: overlay, attachable: true`.
fn network(network: &Network) -> String {
    let mut parts = vec![format!("driver: {}", scalar(&network.driver.value))];
    // An inventory infers a missing scope from the driver, and accepts no scope other than these two.
    let implied = if network.driver.value == "overlay" { "swarm" } else { "local" };
    let is_accepted = ["swarm", "local"].contains(&network.scope.value.as_str());
    if network.scope.value != implied && is_accepted {
        parts.push(format!("scope: {}", network.scope.value));
    }
    for (key, is_so) in [("attachable", network.attachable), ("encrypted", network.encrypted)] {
        if is_so {
            parts.push(format!("{key}: true"));
        }
    }
    if let Some(subnet) = network.subnet.as_ref().filter(|it| !it.value.is_empty()) {
        parts.push(format!("subnet: {}", scalar(&subnet.value)));
    }

    parts.join(", ")
}

/// Writes the services in the short form, with the fields that affect placement.
pub(super) fn services(cluster: &Cluster, out: &mut String) {
    let Some(all) = &cluster.services else { return out.push_str("# services: not known\n") };
    let mut seen = FxHashSet::default();
    let mut lines = String::new();
    for entry in all.iter().filter(|it| seen.insert(it.name.value.as_str())) {
        let _ = writeln!(lines, "  {}: {{{}}}", scalar(&entry.name.value), service(&entry.value));
    }
    block("services", "{}", &lines, out);
}

/// Formats a service in the inventory's short form, such as `image: nginx, replicas: 2`.
fn service(service: &ListedService) -> String {
    let task = &service.spec.task_template;
    let mut fields = Vec::new();
    let image = &task.container_spec.image;
    if !image.is_empty() {
        fields.push(format!("image: {}", scalar(image)));
    }

    let count = match &service.spec.mode {
        Mode::Replicated(mode) => Some(mode.replicas.unwrap_or(1)),
        Mode::ReplicatedJob(job) => job.total_completions.or(job.max_concurrent),
        Mode::Global(_) | Mode::GlobalJob(_) => None,
    };
    let mode = service.spec.mode.kind();
    if mode != ServiceMode::Replicated {
        fields.push(format!("mode: {}", mode.as_str()));
    }
    // The inventory's reader takes signed 64-bit integers, so a larger count would not read back.
    fields.extend(count.map(|it| format!("replicas: {}", it.min(i64::MAX as u64))));

    let placement = task.placement.clone().unwrap_or_default();
    if !placement.constraints.is_empty() {
        let constraints = list(placement.constraints.iter().map(String::as_str));
        fields.push(format!("constraints: {constraints}"));
    }
    if placement.max_replicas > 0 {
        let most = placement.max_replicas.min(i64::MAX as u64);
        fields.push(format!("max_replicas_per_node: {most}"));
    }

    let reserved = task.resources.as_ref().and_then(|it| it.reservations.as_ref());
    if let Some(reserved) = reserved.map(reservations).filter(|it| !it.is_empty()) {
        fields.push(format!("reservations: {{{}}}", reserved.join(", ")));
    }

    let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    let ports: Vec<_> = ports.filter_map(port).collect();
    if !ports.is_empty() {
        fields.push(format!("ports: [{}]", ports.join(", ")));
    }
    if !task.networks.is_empty() {
        let networks = list(task.networks.iter().map(|it| it.target.as_str()));
        fields.push(format!("networks: {networks}"));
    }

    fields.join(", ")
}

/// Formats what each task of a service reserves, as `key: value` entries for an inventory. An amount of 0 is unset.
fn reservations(reserved: &Reservations) -> Vec<String> {
    let mut parts = Vec::new();
    if reserved.nano_cpus > 0 {
        parts.push(cpus(reserved.nano_cpus));
    }
    if reserved.memory_bytes > 0 {
        parts.push(memory(reserved.memory_bytes));
    }

    // A service can only reserve a number of units, such as `gpu: 2`, and not a unit by its name.
    let kind = |resource: &GenericResource| {
        let counted = resource.discrete_resource_spec.as_ref()?;
        Some(format!("{}: {}", scalar(&counted.kind), counted.value.max(0)))
    };
    let generic: Vec<_> = reserved.generic_resources.iter().filter_map(kind).collect();
    if !generic.is_empty() {
        parts.push(format!("generic_resources: {{{}}}", generic.join(", ")));
    }
    parts
}

/// Formats a published port. Returns `None` if Swarm chooses the port.
fn port(port: &PortConfig) -> Option<String> {
    let is_port = |it: u32| (1..=65535).contains(&it);
    if !is_port(port.published_port) {
        return None;
    }

    let mut parts = vec![format!("published: {}", port.published_port)];
    if is_port(port.target_port) {
        parts.push(format!("target: {}", port.target_port));
    }
    if port.transport() != "tcp" {
        parts.push(format!("protocol: {}", port.transport()));
    }
    if !port.is_ingress() {
        parts.push("mode: host".to_owned());
    }
    Some(format!("{{{}}}", parts.join(", ")))
}

/// Writes the `tasks` section of an inventory, which says what runs on each node. `names` has the key of each node.
///
/// A task is omitted if its node is unknown, or if it has ended and Swarm no longer wants it to run. So are the
/// defaults `count: 1` and `running`.
pub(super) fn tasks(cluster: &Cluster, names: &[String], out: &mut String) {
    let Some(all) = &cluster.tasks else { return out.push_str("# tasks: not known\n") };
    let mut lines = String::new();
    for task in all.iter().filter(|it| !is_history(it)) {
        let Some(node) = task.node_index.and_then(|at| names.get(at)) else { continue };

        let _ =
            write!(lines, "  - {{service: {}, node: {}", scalar(&task.service.value), scalar(node));
        if let Some(slot) = task.slot {
            let _ = write!(lines, ", slot: {slot}");
        }
        if task.count != 1 {
            let _ = write!(lines, ", count: {}", task.count);
        }
        for (key, state) in [("state", task.state), ("desired_state", task.desired)] {
            if state != TaskState::Running {
                let _ = write!(lines, ", {key}: {}", state.as_str());
            }
        }
        lines.push_str("}\n");
    }

    block("tasks", "[]", &lines, out);
}

fn is_history(task: &ListedTask) -> bool {
    task.desired > TaskState::Complete && task.state > TaskState::Running
}
