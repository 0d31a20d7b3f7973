//! Several replicas need the same port of the same node.
//!
//! ## Why
//!
//! A constraint allows only 1 node, and each replica publishes the same port of that node. 1
//! replica can use the port. The others stay pending forever.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       replicas: 2
//!       placement: {constraints: [node.hostname == edge-1]}
//! ```
//!
//! ## Fix
//!
//! Run 1 replica, or allow more nodes:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       replicas: 2
//!       placement:
//!         constraints: [node.labels.edge == true]
//!         max_replicas_per_node: 1
//! ```
//!
//! ## Source
//!
//! SwarmKit's `HostPortFilter` (`manager/scheduler/filter.go`): a node does not accept a second
//! task with the same port. Reported in docker/compose#3088.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{has_one_node, host_port, replicas};
use crate::models::words::code;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "host-port-replicas",
    summary: "several replicas need the same port of the same node",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { is_in_plan: true, ..Traits::STOPS_TASKS };

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(count) = replicas(service).filter(|it| *it > 1) else { return };
    let Some(port) = service.ports.iter().find_map(host_port) else { return };

    let is_confined = has_one_node(service) || stack.surroundings.nodes.probably_confine(service);
    if is_confined && let FieldValue::Known(at) = service.replicas() {
        found
            .draft()
            .assuming((!has_one_node(service)).then_some(Assumption::OneNode))
            .report(
                at,
                format!(
                    "only 1 of {count} replicas of {} can use port {port} of the node",
                    code(&service.name.value)
                ),
            )
            .help(
                SuggestedAction::RunOne(service, stack)
                    .in_help("run 1 replica, or allow more nodes"),
            );
        found.quote_docker("no suitable node (host-mode port already in use on 1 node)");
    }
}
