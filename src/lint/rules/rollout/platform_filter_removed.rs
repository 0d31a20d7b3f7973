//! Detects a deployment that will allow a service onto nodes that can't run its image.
//!
//! ## Why
//!
//! When you deploy, Docker looks up each image in its registry, and restricts the service to nodes with a CPU
//! architecture that the image supports. If a later deployment skips that lookup, it removes the restriction. Swarm
//! might then place the next task on a node that can't run the image, although running tasks aren't affected.
//!
//! Docker skips the lookup if you pass `--resolve-image never`, or if you pass `--resolve-image changed` and the image
//! is the same as before.
//!
//! ## Example
//!
//! This stack is deployed with `--resolve-image changed`. With `--live`, swarm-plan sees that `shop_web` is restricted to
//! `amd64` so far, and that the node `pi` has an ARM CPU.
//!
//! ```json registry.json
//! {"resolves_only_changed": true}
//! ```
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "nodes": [{
//!     "ID": "n1",
//!     "Spec": {"Role": "manager", "Availability": "active"},
//!     "Status": {"State": "ready"},
//!     "Description": {"Hostname": "m1", "Platform": {"Architecture": "x86_64", "OS": "linux"}}
//!   }, {
//!     "ID": "n2",
//!     "Spec": {"Role": "worker", "Availability": "active"},
//!     "Status": {"State": "ready"},
//!     "Description": {"Hostname": "pi", "Platform": {"Architecture": "aarch64", "OS": "linux"}}
//!   }],
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/web:1"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {"Image": "example/web:1"},
//!         "Placement": {"Platforms": [{"Architecture": "amd64", "OS": "linux"}]}
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }]
//! }
//! ```
//!
//! ```yaml bad also single-manager
//! services:
//!   web:
//!     image: example/web:1
//! ```
//!
//! ## Fix
//!
//! Deploy without `--resolve-image`. If you need that option, add a constraint that keeps the service on x86 nodes.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/web:1
//!     deploy: {placement: {constraints: [node.platform.arch == x86_64]}}
//! ```
//!
//! ## Source
//!
//! docker/cli, `cli/command/stack/swarm/deploy_composefile.go`. Seen with Docker Engine 28.5.2.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::{Placement, ServiceSpec};
use swarm_plan_core::value::constraint;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "platform-filter-removed",
    summary: "deploy removes the platform filter of a service",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports a deploy that lets a service onto nodes whose platform its image doesn't support.
///
/// Docker restricts a service to the platforms of its image when it looks the image up. `--resolve-image never`
/// skips the lookup and so drops the restriction, as does `changed` for an unchanged image.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let deploy = &deployment.stack.images.deploy;
    if !deploy.never_resolves && !deploy.resolves_only_changed {
        return;
    }

    for service in &deployment.stack.services {
        let Some(new) = deployment.spec(service) else { continue };
        let Some(image) = &service.image else { continue };
        let Some(old) = diff.running.service(&new.name).map(|it| &it.spec) else { continue };
        let Some(placement) = &old.task_template.placement else { continue };
        // The running service must have a filter, and keep its image. The filter says nothing about the platforms of
        // another one.
        if placement.platforms.is_empty() || old.labels.get(IMAGE_LABEL) != Some(&image.value) {
            continue;
        }
        // An unknown constraint may keep the tasks off those nodes.
        if has_unknown_constraint(service) {
            continue;
        }

        let node_names = newly_allowed_nodes(placement, new, deployment);
        if node_names.is_empty() {
            continue;
        }

        let flag = if deploy.never_resolves { "never" } else { "changed" };
        let message = format!(
            "this deploy will remove the platform filter of {}, so its tasks might run on {}",
            backticked(&new.name),
            backticked_short_list(node_names)
        );
        let finding = context.report(image, message);
        finding.service = Some(service.name.value.clone());
        finding.note("The image is not built for the platform of these nodes.").help(
            SuggestedAction::Move(Workload::of(service, deployment.stack))
                .help_with_caveats("add a constraint on `node.platform.arch`")
                .or(format!("omit `--resolve-image {flag}`")),
        );
    }
}

/// Returns the nodes that the platforms of `old` exclude, and the constraints of `new` do not.
fn newly_allowed_nodes<'a>(
    old: &Placement,
    new: &ServiceSpec,
    deployment: &StackOnCluster<'a>,
) -> Vec<&'a str> {
    let written = new.task_template.placement.iter().flat_map(|it| &it.constraints);
    let constraints: Vec<_> = written.filter_map(|it| constraint::read(it).ok()).collect();

    let foreign = deployment.cluster.nodes.iter().filter(|node| {
        let Some(own) = &node.platform else { return false };
        !old.platforms.iter().any(|it| it.admits(&own.os, &own.arch))
            && constraints.iter().all(|it| it.matches(&node.facts()))
    });
    foreign.map(|it| it.name.value.as_str()).collect()
}
