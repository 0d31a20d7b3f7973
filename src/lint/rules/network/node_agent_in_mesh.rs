//! Detects a per-node agent, such as a metrics exporter, whose port is published through the routing mesh.
//!
//! ## Why
//!
//! A global service that mounts the Docker socket, `/`, `/proc` or `/sys` usually reports on the node where each
//! task runs. The routing mesh forwards requests to any of the tasks, so a request to one node might return another
//! node's data.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   exporter:
//!     image: example/exporter:1.8
//!     ports: ["9100:9100"]
//!     volumes: ["/proc:/host/proc:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Publish the port with `mode: host`, so that each node's own task answers its requests:
//!
//! ```yaml good
//! services:
//!   exporter:
//!     image: example/exporter:1.8
//!     ports: [{target: 9100, published: 9100, mode: host}]
//!     volumes: ["/proc:/host/proc:ro"]
//!     deploy: {mode: global}
//! ```
//!
//! ## Details
//!
//! Reverse proxies and ports that receive logs or traces aren't reported.
//!
//! ## Source
//!
//! Docker manual, "Use Swarm mode routing mesh".

use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, published_port_location};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::network::mesh::mesh_ports;
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::shared::node_agent::speaks_for_node;

pub(crate) const RULE: Rule = Rule {
    id: "node-agent-in-mesh",
    summary: "any node answers for the agent of a node",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports a global service that answers for its own node, such as a metrics exporter, but publishes its port through
/// the routing mesh. A request to one node can then get the data of another.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A mount such as `/proc` is what makes the tasks give different answers.
    let with_node_mount = |(port, target)| Some((port, speaks_for_node(service, Some(target))?));
    let Some((port, mount)) = mesh_ports(service).find_map(with_node_mount) else { return };
    let moves = stack.context.nodes.has_several_nodes_for(service);
    // It does no harm on a single node, or if each task can answer for all nodes, as those of Portainer's agent do.
    if moves == HoldsOnNodes::No
        || FieldValue::of(&service.image).may_be(|it| has_role(it, Role::Relay))
    {
        return;
    }

    let message = format!(
        "the routing mesh sends requests for one node to {} on any node",
        backticked_name(service)
    );

    // The long syntax for ports needs `version` 3.2.
    let help = format!("publish the port with `mode: host`{}", raise_version_hint(2, context));
    context
        .draft_assuming_nodes(moves)
        .report(published_port_location(port), message)
        .related(mount.span(), "each task sees only its own node")
        .help(SuggestedAction::UseHostPorts(service).help_with_caveats(help));
}
