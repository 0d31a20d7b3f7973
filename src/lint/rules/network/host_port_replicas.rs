//! Detects a service whose replicas all need the same host port on a single node.
//!
//! ## Why
//!
//! Only one task per node can publish a given port with `mode: host`. If a placement constraint limits the service
//! to one node, one replica starts and the others stay pending forever.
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
//! Run a single replica, or allow enough nodes for all replicas. Here, the service can run on any node with the
//! label `edge=true`, which you need to add to at least two nodes:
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

use crate::behavior::message_format::backticked;
use crate::behavior::services::{has_one_node, host_port, known_replica_count};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "host-port-replicas",
    summary: "several replicas need the same port of the same node",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::InPlan],
    ..Rule::DEFAULT
};

/// Reports a service that has several replicas and a port in host mode, but only one node. A node can give that port to
/// just one task, so the others stay pending.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(count) = known_replica_count(service).filter(|it| *it > 1) else { return };
    let Some(port) = service.ports.iter().find_map(host_port) else { return };

    // A constraint such as `node.hostname == edge-1` makes the single node certain (`has_one_node`). Otherwise, it is a
    // guess about a swarm without an inventory, and the finding says that it assumes so.
    let is_confined = has_one_node(service) || stack.context.nodes.probably_confine(service);
    if is_confined && let FieldValue::Known(at) = service.replicas() {
        // On another node, a replica would start without the data.
        let can_spread = Workload::of(service, stack).node_with_data().is_none();
        context
            .draft()
            .assuming((!has_one_node(service)).then_some(Assumption::OneNode))
            .report(
                at,
                format!(
                    "only 1 of {count} replicas of {} can use port {port} of the node",
                    backticked(&service.name.value)
                ),
            )
            .help(
                SuggestedAction::RunOne(service, stack)
                    .help_with_caveats("run 1 replica")
                    .or_maybe(can_spread.then_some("allow more nodes")),
            );
        context.quote_docker("no suitable node (host-mode port already in use on 1 node)");
    }
}
