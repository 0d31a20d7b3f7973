//! Writes a cluster as a `nodes.yml` that reads back as the same cluster, with comments for users
//! who edit it.
//!
//! Start with `inventory`. It calls `node` and `object` for the sections, and `scalar` formats the values.

mod node;
mod object;
mod scalar;
#[cfg(test)]
mod tests;

use std::fmt::Write;

use crate::cluster::export::scalar::{comment, list, scalar};
use crate::cluster::{Cluster, Settings};
use crate::source::Spanned;

/// A comment that lists the settings that Swarm does not know and users can add.
const MANUAL_SETTINGS_HINT: &str = "\
# Swarm does not know these; write them where they hold, and plans and rules use them:
#   zone: a                              # what fails together
#   mtu: 1450                            # of the network between the nodes
#   reserved: {cpus: 0.2, memory: 512MiB}  # what the system keeps for itself
#   firewall: {default: deny, allow: [{from: cluster, ports: [2377/tcp, 7946/tcp, 7946/udp, 4789/udp]}]}
";

/// Returns the text of a `nodes.yml` for `cluster`, as `swarm-plan nodes export` prints it. `source` names the
/// swarm in the header. Services are written in the short form, which omits their environment and other container
/// settings.
pub fn inventory(cluster: &Cluster, source: &str) -> String {
    let source = comment(source);
    let mut out = format!("# The swarm of {source}, as `swarm-plan nodes export` found it.\n\n");

    settings(&cluster.settings, &mut out);
    out.push_str(MANUAL_SETTINGS_HINT);
    // Tasks refer to their nodes by these names, which differ from the hostnames if those are ambiguous.
    let node_names = node::all(cluster, &mut out);

    out.push_str(
        "\n# What exists. A list that is absent means \"not known\", an empty one \"none\".\n",
    );
    for (key, objects) in [("secrets", &cluster.secrets), ("configs", &cluster.configs)] {
        match objects {
            Some(objects) => {
                let names = list(objects.iter().map(|it| it.value.as_str()));
                let _ = writeln!(out, "{key}: {names}");
            }
            None => _ = writeln!(out, "# {key}: not known"),
        }
    }

    object::networks(cluster, &mut out);
    object::services(cluster, &mut out);
    object::tasks(cluster, &node_names, &mut out);
    out
}

/// Adds to `exported`, which was read from the [`inventory`] of `reported`, all that this text leaves out.
///
/// The result has the facts of the Engine, and locations in a text that findings can quote.
pub fn restore_omitted(exported: &mut Cluster, reported: &Cluster) {
    for (node, original) in exported.nodes.iter_mut().zip(&reported.nodes) {
        let version = original.engine.as_deref().cloned();
        node.value.engine = version.map(|it| Spanned::new(it, node.name.place));
        node.value.copy_manager_status(original);
    }
    for service in exported.services.as_deref_mut().into_iter().flatten() {
        if let Some(original) = reported.service(&service.name) {
            service.value = original.value.clone();
        }
    }
    exported.running.clone_from(&reported.running);
}

/// Writes the swarm-wide settings that are known.
fn settings(settings: &Settings, out: &mut String) {
    let mut lines = Vec::new();
    if let Some(port) = &settings.data_path_port {
        lines.push(format!("data_path_port: {}", port.value));
    }
    if !settings.default_addr_pool.is_empty() {
        let pools = settings.default_addr_pool.iter().map(|it| scalar(&it.value));
        let pools: Vec<_> = pools.collect();
        lines.push(format!("default_addr_pool: [{}]", pools.join(", ")));
    }
    if let Some(size) = &settings.subnet_size {
        lines.push(format!("subnet_size: {}", size.value));
    }

    if !lines.is_empty() {
        let _ = writeln!(out, "cluster:\n  {}\n", lines.join("\n  "));
    }
}
