//! Detects a reservation for a generic resource, such as a GPU, that no suitable node offers.
//!
//! ## Why
//!
//! Each node lists its generic resources in its Docker daemon's configuration. If no suitable node offers the
//! resource that a service reserves, the tasks stay pending indefinitely.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, generic_resources: {GPU: 2}}
//! ```
//!
//! ```yaml bad
//! services:
//!   train:
//!     image: tensorflow/tensorflow:2.16.1
//!     deploy:
//!       resources:
//!         reservations:
//!           generic_resources:
//!             - discrete_resource_spec: {kind: gpu, value: 1}
//! ```
//!
//! ## Fix
//!
//! Resource names are case-sensitive, so change `gpu` to `GPU`:
//!
//! ```yaml good
//! services:
//!   train:
//!     image: tensorflow/tensorflow:2.16.1
//!     deploy:
//!       resources:
//!         reservations:
//!           generic_resources:
//!             - discrete_resource_spec: {kind: GPU, value: 1}
//! ```
//!
//! If the name is correct, add the resource to `node-generic-resources` in the node's `daemon.json`.
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;

use crate::behavior::message_format::{backticked, closest_spelling, did_you_mean_help};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::placement::placing::{
    Obstacle, is_blocked_by, missing_generic_resources, nodes_matching_constraints,
};

pub(crate) const RULE: Rule = Rule {
    id: "generic-resource-missing",
    summary: "no node has the reserved resource",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Placement(check),
    tags: &[RuleTag::SuggestsSpelling, RuleTag::NamesInventoryItem],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    if !is_blocked_by(service, deployment, Obstacle::MissingGenericResource) {
        return;
    }

    let nodes = nodes_matching_constraints(service, deployment.cluster);
    let known = || nodes.iter().flat_map(|it| &it.generic_resources).map(|it| it.kind.as_str());
    for resource in missing_generic_resources(service, &nodes) {
        let Some(kind) = &resource.kind else { continue };
        let message = format!(
            "no node that can run {} has the resource {}",
            backticked(&service.name.value),
            backticked(&kind.value)
        );
        let finding = context.report(kind, message);
        match closest_spelling(&kind.value, known()) {
            Some(meant) => finding.help(did_you_mean_help(meant)),
            None => finding.help(format!(
                "add `\"node-generic-resources\": [\"{}=1\"]` to the `daemon.json` of a node",
                kind.value
            )),
        };
    }
}
