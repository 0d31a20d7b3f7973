//! Detects a service with a local volume whose constraints match more than one node.
//!
//! ## Why
//!
//! A local volume exists on a single node. If several nodes in your inventory match the constraints, Swarm can move
//! the task to another one, where the service starts with an empty volume.
//!
//! ## Example
//!
//! The constraint asks for an SSD, which all three nodes have.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, address: 192.0.2.1, labels: {disk: ssd}}
//!   m2: {role: manager, address: 192.0.2.2, labels: {disk: ssd}}
//!   m3: {role: manager, address: 192.0.2.3, labels: {disk: ssd, wiki: "true"}}
//! ```
//!
//! ```yaml bad
//! services:
//!   wiki:
//!     image: example/wiki:3.2
//!     volumes: ["pages:/var/wiki"]
//!     deploy: {placement: {constraints: [node.labels.disk == ssd]}}
//! volumes:
//!   pages: {}
//! ```
//!
//! ## Fix
//!
//! Use a label that only the node with the data has. In this example, only `m3` has the `wiki` label:
//!
//! ```yaml good
//! services:
//!   wiki:
//!     image: example/wiki:3.2
//!     volumes: ["pages:/var/wiki"]
//!     deploy: {placement: {constraints: [node.labels.wiki == true]}}
//! volumes:
//!   pages: {}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Volumes": a volume of the driver `local` is on one node.

use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::constraints::has_unread_constraint;
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{data_mount, is_writable, local_volume};
use crate::behavior::services::{known_replica_count, recognized_image};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::amounts::format_node_list;

pub(crate) const RULE: Rule = Rule {
    id: "local-volume-on-several-nodes",
    summary: "several nodes can run a task with a local volume",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Placement(check),
    covered_by: &[crate::rules::storage::volume_shared_by_services::RULE.id],
    can_be_info: true,
    in_table: Some("can move away from its data"),
    ..Rule::DEFAULT
};

/// Reports a single replica with a local volume whose constraints still allow several nodes, as
/// `node.role == worker` does with two workers.
fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    // `local-volume-unpinned` reports services without a constraint.
    if known_replica_count(service) != Some(1) || service.constraints().is_empty() {
        return;
    }

    // Prefer the data directory of a known program to any other writable volume. That of a cache or a proxy gets no
    // such weight, since they can create their files again.
    let known = recognized_image(service)
        .filter(|it| !matches!(it.product.kind, Kind::Cache | Kind::Proxy));
    let known_data_mount = known.and_then(|it| data_mount(service, &it));
    let writable = service.volumes.iter().filter(|it| is_writable(it));
    let mut mounts = known_data_mount.into_iter().chain(writable);
    let Some(volume) = mounts.find_map(|it| local_volume(it, deployment.stack)) else { return };

    let nodes = nodes_matching_constraints(service, deployment.cluster);
    // A constraint that is unknown or invalid may be meant to pin the service.
    if nodes.len() < 2 || has_unread_constraint(service) {
        return;
    }

    let names = format_node_list(nodes.iter().map(|it| it.name.value.as_str()));
    let message = format!(
        "{} is a separate volume on each of {} nodes",
        backticked(&volume.value),
        nodes.len()
    );
    // Only the data directory of a known program is certain to hold something worth keeping.
    let finding = context
        .draft()
        .assuming_if(known_data_mount.is_none(), Assumption::Possible)
        .report(volume, message);
    finding.note(format!("The constraints allow {names}.")).help(
        SuggestedAction::Move(Workload::of(service, deployment.stack))
            .help_with_caveats("add a constraint that only the node with the data meets"),
    );
}
