//! Detects a published port that the nodes often need for themselves, such as the SSH port.
//!
//! ## Why
//!
//! The routing mesh publishes a port on every node, even if a node is already using that port. Before Docker 29.8, new
//! connections then go to the container, so publishing port 22 can lock you out of SSH on all your nodes.
//!
//! Since Docker 29.8, SSH keeps working, but the service doesn't: a node that already uses one of the service's ports
//! publishes none of them. The error only appears in that node's Docker log.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   git:
//!     image: gitea/gitea:1.23
//!     ports: ["22:22"]
//! ```
//!
//! ## Fix
//!
//! Publish a different port, unless you know that your nodes don't use this one:
//!
//! ```yaml good
//! services:
//!   git:
//!     image: gitea/gitea:1.23
//!     ports: ["2222:22"]
//! ```
//!
//! ## Details
//!
//! Publishing port 22 through the routing mesh is a warning. Port 53 (DNS) is also a warning if your nodes are known to
//! run Docker 29.8 or newer. In other cases, the finding is info-level.
//!
//! ## Source
//!
//! The usual ports of OpenSSH, systemd-resolved and rpcbind; moby/moby#39089 and moby/moby#53118.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::release::Version;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

const SSH_PORT: u32 = 22;
const DNS_PORT: u32 = 53;

/// Ports that nodes commonly use, each with the program that listens on it.
const NODE_PORTS: &[(u32, &str)] =
    &[(SSH_PORT, "the SSH server"), (DNS_PORT, "the name server"), (111, "`rpcbind`")];

pub(crate) const RULE: Rule = Rule {
    id: "node-service-port",
    summary: "published port is often used by the nodes themselves",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// The first release in which the routing mesh cannot take a port that a program on the node has.
const BINDS_HOST_PORT: Version = Version(29, 8, 0);

/// Reports a published port that a program on the node usually has, such as 22 for SSH.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // Older versions of Docker let the routing mesh take the port from that program, and newer ones don't. This is
    // `None` if the version is unknown.
    let node_keeps_port = stack.context.engine.map(|it| it >= BINDS_HOST_PORT);
    for port in &service.ports {
        let Some(published) = &port.published else { continue };
        let Some((number, program)) = NODE_PORTS.iter().find(|(it, _)| *it == published.value)
        else {
            continue;
        };

        // Only a port in the routing mesh can be a warning, because the mesh publishes it on every node.
        let is_ingress = !FieldValue::of(&port.mode).may_be(|it| it == "host");
        let is_harmful = match *number {
            // This either locks users out of SSH or breaks the service, depending on the version.
            SSH_PORT => is_ingress && is_tcp(port),
            // A node that keeps its port publishes none of the service's ports.
            DNS_PORT => is_ingress && node_keeps_port == Some(true),
            _ => false,
        };
        let blocks_ssh = *number == SSH_PORT && is_harmful && node_keeps_port == Some(false);
        let message = if blocks_ssh {
            "publishing port 22 will block SSH access to every node".to_owned()
        } else {
            format!("port {number} is usually used by {program} of the node")
        };
        let example = if *number == SSH_PORT { ", such as 2222" } else { "" };

        context
            .draft()
            .downgrade_if(!is_harmful, Severity::Info)
            .report(published.place, message)
            .note(effect(is_ingress, node_keeps_port))
            .help(format!("publish another port{example}, unless your nodes do not use this one"));
    }
}

/// Says what happens on a node that uses the port. `node_keeps_port` is `None` if the version of Docker is unknown.
fn effect(is_ingress: bool, node_keeps_port: Option<bool>) -> &'static str {
    match node_keeps_port {
        _ if !is_ingress => "The task cannot start on a node that uses this port.",
        Some(true) => "A node that uses this port will publish none of the ports of the service.",
        Some(false) => {
            "The routing mesh sends new connections on this port to the service, on all nodes."
        }
        None => {
            "Before Docker 29.8, the service takes the port from the node. Since then, that node \
             publishes none of the ports of the service."
        }
    }
}

fn is_tcp(port: &Port) -> bool {
    !FieldValue::of(&port.protocol).is_unknown() && port.transport() == "tcp"
}
