//! Writes the `nodes` section of an inventory.

use rustc_hash::FxHashMap;
use std::collections::BTreeMap;
use std::fmt::Write;

use crate::amount;
use crate::cluster::export::scalar::{cpus, list, map, memory, scalar};
use crate::cluster::{Amount, Availability, Cluster, Csi, Generic, Node, NodeStatus};
use crate::value::constraint::Role;

/// Writes the `nodes` section of an inventory, and returns the name that each node has in it.
pub(super) fn all(cluster: &Cluster, out: &mut String) -> Vec<String> {
    let names = names(cluster);
    let address_owners = owners(cluster);
    if cluster.nodes.is_empty() {
        out.push_str("nodes: {}\n");
        return names;
    }

    out.push_str("nodes:\n");
    for (at, (node, name)) in cluster.nodes.iter().zip(&names).enumerate() {
        let address = node.value.address.value.as_str();
        // A machine that has rejoined the swarm is listed twice. Only its current entry gets the address.
        let own = if address_owners.get(address) == Some(&at) { address } else { "" };
        let lines = node_lines(&node.value, name, own);
        let _ = writeln!(out, "  {}:\n    {}", scalar(name), lines.join("\n    "));
    }
    names
}

/// Returns the key of each node in an exported inventory. That is its name, which is usually its hostname. Its ID is
/// appended if the name is empty or several nodes have it, as after a machine has rejoined the swarm.
fn names(cluster: &Cluster) -> Vec<String> {
    let mut counts: FxHashMap<&str, usize> = FxHashMap::default();
    for node in &cluster.nodes {
        *counts.entry(&node.name.value).or_default() += 1;
    }

    let name = |node: &crate::source::Named<Node>| {
        let name = &node.name.value;
        let id = &node.value.id.value;
        let is_unique = counts.get(name.as_str()) == Some(&1);
        if is_unique && !name.is_empty() { name.clone() } else { format!("{name}-{id}") }
    };
    cluster.nodes.iter().map(name).collect()
}

/// Maps each address to the node that currently has it. A machine that rejoined the swarm is listed
/// twice, and the old entry is down.
fn owners(cluster: &Cluster) -> BTreeMap<&str, usize> {
    let mut owners: BTreeMap<&str, usize> = BTreeMap::new();
    for (at, node) in cluster.nodes.iter().enumerate() {
        let is_ready = node.value.state.value == NodeStatus::Ready;
        let address = node.value.address.value.as_str();
        if is_ready || !owners.contains_key(address) {
            owners.insert(address, at);
        }
    }
    owners
}

/// Returns the lines of one node's entry in `nodes.yml`, such as `role: manager`. It omits the values that the
/// inventory's reader assumes anyway.
///
/// `name` is the entry's key, and the default for both `id` and `hostname`. `address` is empty if another entry has
/// it, as after a machine has rejoined the swarm.
fn node_lines(node: &Node, name: &str, address: &str) -> Vec<String> {
    let mut lines = Vec::new();
    let mut add_unless_default = |key: &str, value: &str, default_value: &str| {
        if value != default_value {
            lines.push(format!("{key}: {}", scalar(value)));
        }
    };

    let platform = node.platform.clone().unwrap_or_default();
    add_unless_default("id", &node.id.value, name);
    add_unless_default("hostname", &node.hostname.value, name);
    let role = if node.role.value == Role::Manager { "manager" } else { "worker" };
    // With an empty default, the role is always written, even for a worker.
    add_unless_default("role", role, "");
    add_unless_default(
        "availability",
        node.availability.value.as_str(),
        Availability::Active.as_str(),
    );
    add_unless_default("state", node.state.value.as_str(), NodeStatus::Ready.as_str());
    add_unless_default("address", address, "");
    add_unless_default("os", &platform.os, "linux");
    add_unless_default("arch", &platform.arch, "x86_64");

    lines.extend(node.nano_cpus.as_ref().map(|it| cpus(it.value)));
    lines.extend(node.memory_bytes.as_ref().map(|it| memory_line(it.value)));

    for (key, labels) in [("labels", &node.labels), ("engine_labels", &node.engine_labels)] {
        if !labels.is_empty() {
            lines.push(format!("{key}: {}", map(labels)));
        }
    }

    if !node.generic_resources.is_empty() {
        let generic: Vec<_> = node.generic_resources.iter().map(generic_entry).collect();
        lines.push(format!("generic_resources: {{{}}}", generic.join(", ")));
    }

    if let Some(plugins) = &node.plugins {
        let plugins = plugins.iter().map(|it| format!("{}/{}", it.kind.to_lowercase(), it.name));
        let plugins: Vec<_> = plugins.collect();
        lines.push(format!("plugins: {}", list(plugins.iter().map(String::as_str))));
    }

    if !node.csi.is_empty() {
        let csi: Vec<_> = node.csi.iter().map(csi_entry).collect();
        lines.push(format!("csi: [{}]", csi.join(", ")));
    }

    lines
}

/// Formats the memory of a node. A number of bytes gets a comment with the rounded amount.
fn memory_line(bytes: i64) -> String {
    let rounded = amount::format_memory(bytes);
    let line = memory(bytes);
    if line.starts_with("memory_bytes") { format!("{line}  # {rounded}") } else { line }
}

fn generic_entry(resource: &Generic) -> String {
    let kind = scalar(&resource.kind);
    match &resource.amount {
        Amount::Count(count) => format!("{kind}: {}", count.max(&0)),
        Amount::Named(names) => format!("{kind}: {}", list(names.iter().map(String::as_str))),
    }
}

fn csi_entry(driver: &Csi) -> String {
    format!("{{plugin: {}, topology: {}}}", scalar(&driver.plugin), map(&driver.topology))
}
