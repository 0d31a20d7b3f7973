//! Detects a service that uses its node's `host` network.
//!
//! ## Why
//!
//! A service on the `host` network shares the node's network interfaces, so every port that it listens on is open on
//! the node. In addition, other services can't find it by name, and two of its tasks can't use the same port on one
//! node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     networks: [outside]
//!     deploy: {mode: global}
//! networks:
//!   outside: {external: true, name: host}
//! ```
//!
//! ## Fix
//!
//! Remove the `host` network, and publish only the ports that you need with `mode: host`. This example assumes that the
//! agent listens on port 9100.
//!
//! ```yaml good
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     ports: [{target: 9100, published: 9100, mode: host}]
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Host network driver". Reported in moby/moby#25873.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::network;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "host-network",
    summary: "service uses the network of its node",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a service on the node's own network, which a stack file declares as an external network named `host`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for attached in &service.networks {
        let Some(network) = network(stack, &attached.name.value) else { continue };
        let name = network.value.name.as_ref().unwrap_or(&network.name);
        if is_true(&network.external) && name.value == "host" {
            let message = format!(
                "every port that {} opens is open on its node",
                backticked(&service.name.value)
            );
            context.report(attached.name.place, message).help(
                "replace the network with ports in `mode: host`, unless the application \
                     needs broadcasts, mDNS or the interfaces of the node",
            );
        }
    }
}
