//! Detects a monitoring or logging agent that doesn't run on every node.
//!
//! ## Why
//!
//! An agent such as node-exporter can only see the node that it runs on. Unless it has a task on every node, you
//! won't get metrics or logs from the others.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   node-metrics:
//!     image: prom/node-exporter:v1.10.2
//!     volumes: ["/proc:/host/proc:ro", "/sys:/host/sys:ro"]
//! ```
//!
//! ## Fix
//!
//! Set `mode: global` to run one task on each node. Swarm can't change the mode of an existing service, so remove
//! the service first if it is already deployed:
//!
//! ```yaml good
//! services:
//!   node-metrics:
//!     image: prom/node-exporter:v1.10.2
//!     volumes: ["/proc:/host/proc:ro", "/sys:/host/sys:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! The manuals of the programs; Docker's manual, "Deploy services to a swarm", global services.

use swarm_plan_core::image::program::Role;
use swarm_plan_core::image::{has_role, is_node_agent};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{bind_source, host_path, path_contains};
use crate::behavior::services::{host_port, may_be_global, resolved_image_text};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::node_agent::node_mounts;

pub(crate) const RULE: Rule = Rule {
    id: "node-agent-on-one-node",
    summary: "agent for every node runs on some of them",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    can_be_info: true,
    in_table: Some("it sees only one node"),
    ..Rule::DEFAULT
};

/// Directories with the logs of a node.
const LOGS: &[&str] = &["/var/lib/docker", "/var/log", "/run/log/journal"];

/// Reports an agent that only observes its own node, but is not global, so that the other nodes go unobserved.
///
/// Some images, such as node-exporter, are always such agents. A general collector of logs or metrics is one only if it
/// mounts files of its node (`reads_node`).
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(image) = resolved_image_text(service) else { return };
    let mut sources = service.volumes.iter().filter_map(bind_source);
    // Mounts of the node's state or logs count. The Docker socket doesn't, because a central collector mounts it too,
    // to discover services. For a program that ships logs, the socket and other likely paths of logs do count
    // (`may_read_logs`).
    let reads_node = node_mounts(service).any(|it| !it.ends_with("/docker.sock"))
        || sources.any(|source| LOGS.iter().any(|it| path_contains(it, source)))
        || (has_role(image, Role::LogShipper) && may_read_logs(service, stack));
    if may_be_global(service) || !is_node_agent(&image.value, reads_node) {
        return;
    }

    // If only one node can run the service, making it global would add no task.
    let can_move = stack.context.nodes.has_several_nodes_for(service);
    // If a global service has the same image but another config, that one covers the nodes, and this one probably has a
    // different job.
    let first_config = |it: &Service| Some(it.configs.first()?.source.as_ref()?.value.clone());
    let is_global_twin = |other: &Named<Service>| {
        may_be_global(other)
            && other.image.as_ref().is_some_and(|it| it.value == image.value)
            && first_config(other) != first_config(service)
    };
    if can_move == HoldsOnNodes::No || stack.services.iter().any(is_global_twin) {
        return;
    }

    let name = backticked(&service.name.value);
    context
        .draft_assuming_nodes(can_move)
        .report(image, format!("{name} only sees its own node, and does not run on every node"))
        .help(help(service));
}

/// Whether a service mounts something through which it gets logs of its node: the Docker socket, a directory above
/// those in [`LOGS`], or a path such as `/srv/shop/logs`.
fn may_read_logs(service: &Service, stack: &Stack) -> bool {
    // The target counts too, because the source can be a variable, or have any name.
    let binds = service.volumes.iter().filter(|mount| {
        host_path(mount, stack).is_some()
            || mount.source.as_ref().is_some_and(|source| source.place.is_interpolated())
    });
    let targets = binds.filter_map(|it| it.target.as_ref());
    let sources = service.volumes.iter().filter_map(|it| host_path(it, stack));
    sources.chain(targets).any(|source| {
        source.ends_with("/docker.sock")
            || LOGS.iter().any(|it| path_contains(source, it) || path_contains(it, source))
            || source
                .split(['/', '.', '-', '_'])
                .any(|it| matches!(it, "containers" | "log" | "logs"))
    })
}

/// Says how to run the agent on every node.
fn help(service: &Named<Service>) -> Help {
    let mode = if service.deploy.iter().any(|it| it.replicas.is_some()) {
        "replace `replicas` with `mode: global`"
    } else {
        "add `mode: global` under `deploy`"
    };
    if service.ports.iter().all(|it| host_port(it).is_some()) {
        SuggestedAction::RunEverywhere(service).help_with_caveats(mode)
    } else {
        SuggestedAction::UseHostPorts(service)
            .help_with_caveats(format!("{mode}, and publish its ports with `mode: host`"))
    }
}
