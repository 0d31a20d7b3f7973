//! Detects a published port that the nodes often need for themselves, such as the SSH port.
//!
//! ## Why
//!
//! The routing mesh publishes a port on every node, even if a node is already using that port. New connections then
//! go to the container instead of the node. For example, publishing port 22 can lock you out of SSH on all your
//! nodes.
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
//! Publishing port 22 through the routing mesh is a warning. The finding is info-level for ports 53 and 111, and
//! for port 22 with `mode: host`.
//!
//! ## Source
//!
//! The usual ports of OpenSSH, systemd-resolved and rpcbind.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

const SSH_PORT: u32 = 22;

/// Ports that nodes commonly use, each with the program that listens on it.
const NODE_PORTS: &[(u32, &str)] =
    &[(SSH_PORT, "the SSH server"), (53, "the name server"), (111, "`rpcbind`")];

pub(crate) const RULE: Rule = Rule {
    id: "node-service-port",
    summary: "published port is often used by the nodes themselves",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::BREAKS };

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for port in &service.ports {
        let Some(published) = &port.published else { continue };
        let Some((_, what)) = NODE_PORTS.iter().find(|(number, _)| *number == published.value)
        else {
            continue;
        };

        if published.value == SSH_PORT && is_tcp_ingress(port) {
            found
                .report(published.place, "publishing port 22 will block SSH access to every node")
                .note("The routing mesh sends new connections on this port to the service, on all nodes.")
                .help("publish another port, such as 2222, unless SSH on your nodes uses a different one");
            continue;
        }

        let message = format!("port {} is usually used by {what} of the node", published.value);
        found
            .draft()
            .milder(Severity::Info)
            .report(published.place, message)
            .note("If so, connections to this port go to the container instead.")
            .help("publish a different port, unless the nodes do not use this one");
    }
}

fn is_tcp_ingress(port: &Port) -> bool {
    !FieldValue::of(&port.mode).may_be(|it| it == "host")
        && !FieldValue::of(&port.protocol).is_unknown()
        && port.transport() == "tcp"
}
